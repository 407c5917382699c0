"""The formats of monitoring systems: the line of a Nagios plugin, and Prometheus's text format.

Both report the state when the files end.  A failure that is over raises no alarm.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import tzinfo
from enum import IntEnum
from typing import NamedTuple

from ha_report.cluster.model.service_state import ServiceState
from ha_report.common.times import SECOND, is_known
from reports.findings.labelled_parts import short_title
from reports.summary.answer_data import Answer
from reports.summary.summary_data import CERTAIN_TROUBLES, Summary, is_state_unknown
from reports.text.control_characters import one_line

LONGEST_STATUS_TEXT = 100  # characters of the first line, without its performance data
MAX_LONG_OUTPUT = (
    800  # characters of the long output, so that all fits into the 1,024 that old versions of NRPE pass on
)
_ALERT_KINDS = ("bad", "doubtful", "good")  # of the state lines
STATUS_HELP = "0 OK, 1 warning, 2 critical, 3 unknown."
STATE_HELP = f"The state of the cluster: {STATUS_HELP}"
AUDIT_STATUS_HELP = f"Whether the next failover will work: {STATUS_HELP}"


class PluginStatus(IntEnum):
    """The exit status of a monitoring plugin."""

    OK = 0
    WARNING = 1
    CRITICAL = 2
    UNKNOWN = 3


class Gauge(NamedTuple):
    """A metric with its samples."""

    name: str  # without "ha_report_"
    help: str
    samples: Sequence[tuple[Mapping[str, str | None], float]]  # labels and value


def status_of(state: ServiceState) -> PluginStatus:
    """Return CRITICAL if a service is down or the cluster is split, and WARNING for any lesser problem."""
    if (
        state.members.is_split
        or state.drbd_blocked
        or any(instance.stops_clients for instance in state.ailing)
        or any(outage.trouble in CERTAIN_TROUBLES for outage in state.outages)
    ):
        return PluginStatus.CRITICAL
    lacks_copy = state.drbd_degraded or state.out_of_sync
    if state.has_trouble or state.hidden or state.fence_devices_down or lacks_copy or state.failing_daemons:
        return PluginStatus.WARNING
    return PluginStatus.UNKNOWN if is_state_unknown(state) else PluginStatus.OK


def summary_status(summary: Summary) -> PluginStatus:
    """Return the status of the cluster in `summary`; OK requires that all of the input could be read."""
    status = status_of(summary.state)
    return PluginStatus.UNKNOWN if summary.unread and status is PluginStatus.OK else status


def plugin_line(status: PluginStatus, texts: Iterable[str], numbers: Mapping[str, int] | None = None) -> str:
    """Return the output of a plugin: the texts that fit into its first line, and the others in a line each.

    "|" begins the performance data, so no text may have one.
    """
    parts = [one_line(text).replace("|", "/") for text in texts if text]
    head = f"CLUSTER {status.name} - "
    room = LONGEST_STATUS_TEXT - len(head)
    fitting = sum(len("; ".join(parts[: count + 1])) <= room for count in range(len(parts)))
    first = head + _truncate("; ".join(parts[: fitting or 1]), room)
    if numbers:
        first += " | " + " ".join(f"{name}={number}" for name, number in numbers.items())
    long_output = _truncate("\n".join(parts[fitting:]), MAX_LONG_OUTPUT)
    return f"{first}\n{long_output}" if long_output else first


def _truncate(text: str, most: int) -> str:
    return text if len(text) <= most else f"{text[: most - 3]}..."


def nagios(summary: Summary) -> str:
    """Return what is down, then why, then the counts and the time."""
    summary = summary.in_local_time
    state, status = summary.state, summary_status(summary)
    alerts = [part.short_text for part in summary.state_lines if part.kind in _ALERT_KINDS]
    rest = [part.full_text for part in summary.state_lines if part.kind not in _ALERT_KINDS and not part.lists_checks]
    why = _current_causes(summary.answer) if status in (PluginStatus.WARNING, PluginStatus.CRITICAL) else []
    if status is PluginStatus.UNKNOWN:
        return plugin_line(status, [*summary.unread, *alerts, *rest], _counts(state))
    return plugin_line(status, [*alerts, *why, *rest, *summary.unread], _counts(state))


def _current_causes(answer: Answer) -> list[str]:
    """Return the headline and one more trouble that is not over, unless all of the incident is over."""
    if answer.headline.finding is None:  # as for a loss of data that is past repair
        answer = answer.from_first_fault
    fault = answer.headline.finding
    related_troubles = [finding.title for _, finding in answer.related_troubles if finding.claim.over_us is None][:1]
    if not related_troubles and (fault is None or fault.claim.over_us is not None):
        return [short_title(finding.title) for finding in answer.other_troubles[:1]]
    return [short_title(title) for title in (answer.headline.sentence, *related_troubles)]


def _counts(state: ServiceState) -> dict[str, int]:
    """Return the numbers of nodes and resources, or {} if the state is unknown: zeros would mislead."""
    if is_state_unknown(state):
        return {}
    return {
        "nodes": state.members.total,
        "nodes_online": state.members.online,
        "resources": state.resources,
        "resources_running": state.resources_running,
    }


def prometheus(summary: Summary) -> str:
    """Return the metrics of a summary."""
    return format_gauges(_gauges(summary), summary.cluster.name)


def unknown_status_metrics(command: str | None) -> str:
    """Return the metrics of `show` or `audit` when it could read nothing, as when the cluster is stopped."""
    name, description = ("audit_status", AUDIT_STATUS_HELP) if command == "audit" else ("status", STATE_HELP)
    return format_gauges([Gauge(name, description, [({}, PluginStatus.UNKNOWN.value)])], None)


def zone_gauges(zone: tzinfo) -> list[Gauge]:
    """Return the metric which says that the timestamps rest on a guess, if they do."""
    return [] if is_known(zone) else [Gauge("zone_guessed", "1 if no file gives the time zone.", [({}, 1)])]


def _gauges(summary: Summary) -> Iterator[Gauge]:
    state, finding = summary.state, summary.answer.leading_finding
    yield Gauge("status", STATE_HELP, [({}, summary_status(summary).value)])
    if state.time_us is not None:
        yield Gauge("state_timestamp_seconds", "When the files end.", [({}, state.time_us // SECOND)])
        yield from zone_gauges(summary.zone)
    for name, count in _counts(state).items():
        yield Gauge(name, f"The number of {name.replace('_', ' ')}.", [({}, count)])
    running = [({"resource": name}, int(runs)) for name, runs in summary.running_by_resource]
    yield Gauge("resource_running", "1 if a resource runs on any node, else 0.", running)
    if not is_state_unknown(state):
        yield Gauge("resources_hidden", "Stopped resources that the status does not name.", [({}, state.hidden)])
    outages = [({"resource": outage.name, "trouble": outage.trouble}, outage.since_us) for outage in state.outages]
    nodes = [({"node": node.name}, node.since_us) for node in state.members.down]
    for name, description, samples in (("outage", "service that does not run as it should", outages), ("node_down", "node that is down or lost", nodes)):  # fmt: skip
        yield Gauge(name, f"1 for each {description}.", [(labels, 1) for labels, _ in samples])
        times = [(labels, since_us // SECOND) for labels, since_us in samples if since_us is not None]
        yield Gauge(f"{name}_since_timestamp_seconds", f"Since when, for each {description}.", times)
    counts = Counter(other.severity for other in summary.findings)
    by_severity = [({"severity": severity}, counts[severity]) for severity in ("error", "warning", "notice")]
    yield Gauge("findings", "The number of findings, with those that are over.", by_severity)
    if finding:
        labels = {name: getattr(finding, name) for name in ("rule", "symptom", "resource", "node")}
        labels["confidence"] = finding.confidence_in_cause
        yield Gauge("cause_info", "The leading finding.", [(labels, 1)])


def format_gauges(gauges: Iterable[Gauge], cluster: str | None) -> str:
    """Return gauges in the text format; samples have no time, as node_exporter rejects files with one."""
    lines = []
    for name, description, samples in gauges:
        if samples:
            lines += [f"# HELP ha_report_{name} {description}", f"# TYPE ha_report_{name} gauge"]
        values = {_format_labels({"cluster": cluster, **labels}): value for labels, value in samples}
        lines += [f"ha_report_{name}{labels} {value}" for labels, value in values.items()]
    return "\n".join(lines)


def _format_labels(labels: Mapping[str, str | None]) -> str:
    escaped = {name: one_line(text).replace("\\", r"\\").replace('"', r"\"") for name, text in labels.items() if text}
    if not escaped:
        return ""
    return "{" + ",".join(f'{name}="{text}"' for name, text in escaped.items()) + "}"
