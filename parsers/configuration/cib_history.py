"""Reads the fail counts and the history of operations in a CIB.

The history keeps the last result of each operation and the last failure (`X_last_failure_0`), so that a failed operation
may be in it twice.  Source of the attributes: Pacemaker's lib/pengine/unpack.c (unpack_rsc_op).
"""

from collections.abc import Iterator, Mapping

from ha_report.cluster.model.core import FailCount, LastAction, OcfRc, OperationRecord, Source, base_name
from ha_report.cluster.model.return_codes import is_masked_probe
from ha_report.common.numerals import integer
from ha_report.common.safe_regex import lazy_compile
from parsers.status.failed_actions import reason_of
from parsers.status.history import INFINITY, fail_count
from parsers.status.operation_results import is_failure, split_key, status_text
from parsers.status.printed_times import duration_ms, epoch_us
from parsers.text.xml_tree import XmlElement

_FAIL_ATTRIBUTE = lazy_compile(
    r"(?P<what>fail-count|last-failure)-(?P<resource>.+?)(?:#(?P<operation>[a-z_-]+)_(?P<interval>\d+))?"
)
# action:transition:expected result:uuid of the DC; heartbeat 2 and before had no expected result.
_TRANSITION_KEY = lazy_compile(r"-?\d+:-?\d+:(?P<expected>-?\d{1,6}):[0-9a-zA-Z-]+")
_RESULTS_OF_SUCCESS = (OcfRc.OK, OcfRc.NOT_RUNNING, OcfRc.RUNNING_PROMOTED)
_ACTIONS = ("start", "stop", "promote", "demote", "migrate_from")


def fail_counts(attributes: dict[str, dict[str, str]], thresholds: dict[str, str]) -> list[FailCount]:
    """Return the fail count of each resource and node: since 1.1.17, the sum of an attribute for each operation."""
    counts: dict[tuple[str, str], list[str]] = {}
    latest: dict[tuple[str, str], str] = {}
    settings = ((node, name, value) for node, pairs in attributes.items() for name, value in pairs.items())
    for node, name, value in settings:
        match = _FAIL_ATTRIBUTE.fullmatch(name)
        if match and match["what"] == "last-failure":
            key = (match["resource"], node)
            latest[key] = max(latest.get(key, ""), value, key=lambda text: integer(text) or 0)
        elif match and (count := fail_count(value)):
            counts.setdefault((match["resource"], node), []).append(count)
    return [
        FailCount(
            resource,
            node,
            _sum_of_counts(values),
            thresholds.get(resource.partition(":")[0]),
            latest.get((resource, node)),
        )
        for (resource, node), values in counts.items()
    ]


def _sum_of_counts(values: list[str]) -> str:
    return INFINITY if INFINITY in values else str(sum(map(int, values)))


def _histories(root: XmlElement, names: Mapping[str, str]) -> Iterator[tuple[XmlElement, str | None]]:
    """Yield each `lrm_resource` with its node; `names` has the nodes' names by their ids."""
    for state in root.iter("node_state"):
        node = state.get("uname") or names.get(state.attrib.get("id", ""))
        yield from ((resource, node) for resource in state.iter("lrm_resource"))


def failed_operations(root: XmlElement, names: Mapping[str, str], file: str) -> list[OperationRecord]:
    """Return a record for each failure in the history."""
    return [*failures_in(resource, node, file) for resource, node in _histories(root, names)]


def failures_in(resource: XmlElement, node: str | None, file: str) -> list[OperationRecord]:
    """Return a record for each failure in `resource`, an `lrm_resource` of `node` in `file`."""
    records = (_failure_record(entry, resource, node, file) for entry in resource.findall("lrm_rsc_op"))
    return [record for record in records if record is not None]


def has_succeeded(entry: XmlElement) -> bool:
    """Say whether the operation `entry` has ended, and left its resource running or stopped as was expected."""
    rc = integer(entry.get("rc-code"))
    return entry.get("op-status") == "0" and rc in _RESULTS_OF_SUCCESS and rc == _expected_rc(entry)


def last_actions(root: XmlElement, names: Mapping[str, str], file: str) -> dict[tuple[str, str], LastAction | None]:
    """Return the last start, stop or change of role that succeeded, for each resource and node in the history."""
    actions: dict[tuple[str, str], LastAction | None] = {}
    for resource, node in _histories(root, names):
        if resource.find("lrm_rsc_op"):
            key = base_name(resource.attrib.get("id", "")), node or ""
            actions[key] = later_action(actions.get(key), last_action(resource, file))
    return actions


def last_action(resource: XmlElement, file: str) -> LastAction | None:
    """Return the last start, stop or change of role that succeeded in the `lrm_resource` `resource`."""
    last = None
    for entry in resource.findall("lrm_rsc_op"):
        operation = entry.attrib.get("operation", "")
        is_action = operation in _ACTIONS and integer(entry.get("rc-code")) == OcfRc.OK
        if is_action and (time_us := epoch_us(entry.get("last-rc-change"))) is not None:
            took_ms, is_unit = integer(entry.get("exec-time")) or 0, resource.get("class") == "systemd"
            is_dated_by_end = is_unit and entry.get("last-run") != entry.get("last-rc-change")
            last = later_action(
                last, LastAction(time_us, operation, Source(file, entry.line), took_ms, is_dated_by_end)
            )
    return last


def later_action(first: LastAction | None, second: LastAction | None) -> LastAction | None:
    """Return the later of the actions `first` and `second`; within one second, that is `second`."""
    return first if second is None or (first and first.time_us > second.time_us) else second


def last_operation_us(root: XmlElement) -> int | None:
    """Return the time of the latest entry in the history."""
    times = map(integer, {entry.attrib.get("last-rc-change") for entry in root.iter("lrm_rsc_op")})
    latest = max(filter(None, times), default=0)
    return epoch_us(str(latest))


def _failure_record(entry: XmlElement, resource: XmlElement, node: str | None, file: str) -> OperationRecord | None:
    """Return the record of a failure; None for any other result."""
    rc, status, expected = integer(entry.get("rc-code")), integer(entry.get("op-status")), _expected_rc(entry)
    if rc == expected and status == 0:  # nearly all entries
        return None
    name, operation, interval_ms = _operation_key(entry, resource)
    if not operation or not is_failure(operation, interval_ms, rc, status, expected):
        return None
    if is_masked_probe(operation, interval_ms, rc, status_text(status)):
        return None
    return OperationRecord(
        node=node,
        resource=name,
        operation=operation,
        interval_ms=interval_ms,
        call=integer(entry.get("call-id")),
        rc=rc,
        rc_text=None,
        status=status_text(status),
        exit_reason=reason_of(entry.get("exit-reason")),
        time_us=epoch_us(entry.get("last-rc-change")),
        exec_ms=integer(entry.get("exec-time")),
        expected_rc=expected,
        reported_by="cib",
        source=Source(file, entry.line),
    )


def _expected_rc(entry: XmlElement) -> int | None:
    """Return the result that the transition expected."""
    key = entry.get("transition-key") or entry.attrib.get("transition-magic", "").partition(";")[2]
    match = _TRANSITION_KEY.fullmatch(key)
    return int(match["expected"]) if match and int(match["expected"]) >= 0 else None


def _operation_key(entry: XmlElement, resource: XmlElement) -> tuple[str, str, int]:
    """Return resource, operation and interval; the entry's id (`X_last_failure_0`) may not contain them."""
    key = split_key(entry.get("operation_key"))
    if key is not None:
        return key
    interval = integer(entry.get("interval"))
    if interval is None:
        interval = duration_ms(entry.get("interval")) or 0
    return resource.attrib.get("id", ""), entry.attrib.get("operation", ""), interval
