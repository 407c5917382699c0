"""Selects the kernel messages from just before a failure; they often show a cause that no rule recognises."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.time_tolerances import STALL_REPORTED
from ha_report.logs.lines.system_log import hosts_near, lines_between
from ha_report.results.finding import Finding
from ha_report.times import microseconds
from ha_report.troubles.model import TimeRange

MAX_LINES = 8


def kernel_lines(data: ClusterData, finding: Finding | None) -> tuple[Evidence, ...]:
    """Return the last messages of the kernel on the node of an error, each once."""
    if finding is None or finding.time is None or finding.severity != "error":
        return ()
    period = TimeRange(microseconds(finding.time) - STALL_REPORTED, microseconds(finding.time))
    hosts = hosts_near(data, finding.node, period)
    by_message: dict[str, Evidence] = {}
    for _, line in sorted(lines_between(data, finding.node, *period)):
        fields = data.fields_of(line.text) if "kernel" in line.text else None
        if fields and fields.program == "kernel" and fields.node in hosts:
            by_message.setdefault(fields.message, line)
    return tuple(by_message.values())[-MAX_LINES:]
