"""Tells the user what a page holds, since it is often passed on unopened."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed

_LOG_LINES_BY_CHOICE = {
    "incidents": ("cluster and system logs", "errors of the affected services"),
    "nearby": ("every program's log lines around the incidents",),
    "all": ("every program's log lines",),
}


def page_contents_text(data: ClusterData, logs: str, *, is_masked: bool = True) -> str:
    """Return one line on a page that was written from `data` with this choice of --logs."""
    secrets = "" if is_masked else " Secrets are not masked."
    contents = _contents(data, logs)
    return f"The page contains {listed(contents, len(contents))}.{secrets} Review it before you share it."


def _contents(data: ClusterData, logs: str) -> list[str]:
    if logs == "none":
        return ["the cluster's events", "its settings", "quoted lines"]
    contents = []
    has_only_statuses = all(snapshot.format.startswith("crm_mon") for snapshot in data.snapshots)
    if data.facts or not has_only_statuses:
        contents.append("configuration files")
    if data.snapshots:
        contents.append("the cluster's status")
    if any(entry.is_log for entry in data.inputs):
        contents += _LOG_LINES_BY_CHOICE[logs]
    return [*contents, "quoted lines"]
