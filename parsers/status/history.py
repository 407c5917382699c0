"""Reads node attributes, fail counts and operation histories in crm_mon's output (options -A, -f, -o, -t).

    * Node node01:                                    1.x; `* Node: node01 (1):` from 2.0.3 on
        + default_ping_set                      : 0             : Connectivity is lost
       r_ip: migration-threshold=1 fail-count=1000000 last-failure='Mon Jul  8 11:36:13 2013'
        + (7) monitor: interval=30000ms last-rc-change='...' exec-time=20ms queue-time=0ms rc=14 (status: unknown)

Sources: tools/crm_mon.c (print_rsc_history, print_op_history), lib/pengine/pe_output.c (op_history_string).

An argument `bare` is a line without its indentation and bullet.
"""

import re
from collections.abc import Iterable, Mapping
from datetime import tzinfo

from ha_report.cluster.model.core import FailCount, OcfRc, OperationRecord, Source
from ha_report.cluster.model.return_codes import is_masked_probe
from ha_report.common.numerals import integer
from ha_report.common.safe_regex import lazy_compile
from parsers.status.operation_results import PENDING_RCS, is_failure
from parsers.status.printed_times import duration_ms, read_time

INFINITY = "INFINITY"
_SCORE_INFINITY = 1_000_000

_ATTRIBUTE = lazy_compile(r"(?P<name>\S(?:.*?\S)?)\s+:(?: (?P<value>.*?))?(?:\s+: Connectivity is .*)?")
_SUMMARY = lazy_compile(
    r"(?P<resource>\S+?): (?:migration-threshold=(?P<threshold>\S+?)|orphan)(?:\s+fail-count=(?P<count>\S+?))?"
    r"(?:\s+last-failure='?(?P<last>[^']*?)'?)?:?"
)
_ORPHAN = lazy_compile(r"Orphan resource: (?P<resource>\S+?):?|(?P<name>\S+?):")
_OPERATION = lazy_compile(r"\((?P<call>-?\d{1,12})\) (?P<task>[a-z][\w-]*):?(?P<rest>.*)")
_PAIR = lazy_compile(r"""(?<![a-z-])([a-z-]+)=(?:'([^']*)'|"([^"]*)"|(\S+))""")
_RESULT = lazy_compile(r"\brc=(?P<rc>-?\d{1,6}) \((?P<rc_text>.*)\)")


def read_attribute(bare: str) -> tuple[str, str] | None:
    """Read `name    : value`, without the remark on connectivity."""
    match = _ATTRIBUTE.fullmatch(bare)
    if match is None:
        return None
    name, value = match.groups(default="")
    return name, value.strip()


def read_summary(bare: str, node: str) -> tuple[str, list[FailCount]] | None:
    """Read `bare` as the line above a resource's history; return the resource and any fail count on `node`."""
    if orphan := _ORPHAN.fullmatch(bare):
        return orphan["resource"] or orphan["name"], []
    match = _SUMMARY.fullmatch(bare)
    if match is None:
        return None
    resource, count, last = match["resource"], fail_count(match["count"]), match["last"] or None
    if not count and not last:
        return resource, []
    return resource, [FailCount(resource, node, count or "0", match["threshold"], last)]


def read_operation(bare: str) -> dict[str, str] | None:
    """Read `(call) task: interval=.. rc=N (text)` in `bare`; return the fields, named as in crm_mon's XML."""
    match = _OPERATION.fullmatch(bare)
    if match is None:
        return None
    result = _RESULT.search(match["rest"])
    pairs = {name: first or second or third for name, first, second, third in _PAIR.findall(match["rest"])}
    result_fields = result.groupdict() if result else {"rc": ""}
    return pairs | {"call": match["call"], "task": match["task"]} | result_fields


def failure_in_history(
    fields: Mapping[str, str], node: str, resource: str, zone: tzinfo, source: Source
) -> OperationRecord | None:
    """Return the record of an operation that certainly failed; histories do not show the expected result.

    "Not running" is the right result of a monitor on a stopped resource.  Times without a zone are in `zone`.
    """
    call, rc, task = integer(fields.get("call")), integer(fields.get("rc")), fields.get("task")
    if call is None or not task or rc is None or rc in PENDING_RCS:
        return None
    operation = "monitor" if task == "probe" else task
    interval_ms = duration_ms(fields.get("interval")) or 0
    if (operation == "monitor" and rc == OcfRc.NOT_RUNNING) or not is_failure(operation, interval_ms, rc, None, None):
        return None
    time_us, exec_ms = read_time(fields.get("last-rc-change"), zone), duration_ms(fields.get("exec-time"))
    return OperationRecord(
        node,
        resource,
        operation,
        interval_ms,
        call=call,
        rc=rc,
        rc_text=fields.get("rc_text"),
        status=None,
        exit_reason=None,
        time_us=time_us,
        exec_ms=exec_ms,
        expected_rc=None,
        reported_by="crm_mon",
        source=source,
    )


def fail_count(value: str | None) -> str | None:
    """Return the fail count `value` with one spelling of INFINITY; None if missing or zero."""
    if value is None or not re.fullmatch(r"\+?(?:INFINITY|\d{1,18})", value):
        return None
    bare = value.lstrip("+")
    if bare == INFINITY or int(bare) >= _SCORE_INFINITY:
        return INFINITY
    return str(int(bare)) if int(bare) else None


def merge_with_history(
    records: list[OperationRecord], history: Iterable[OperationRecord | None]
) -> list[OperationRecord]:
    """Return `records`, the listed failed actions, followed by the failures that only the operation `history` has.

    None in `history` is an operation that did not fail. Since 2.1.2 the list has no call numbers; they are taken from
    the history, so that the records match those of logs.
    """
    listed_keys = {_operation_key(record) for record in records}
    failed = [record for record in history if record]
    calls = {_operation_key(record): record.call for record in failed}
    listed_records = [
        record if record.call is not None else record._replace(call=calls.get(_operation_key(record)))
        for record in records
    ]
    return listed_records + [
        record
        for record in failed
        if _operation_key(record) not in listed_keys
        and not is_masked_probe(record.operation, record.interval_ms, record.rc, record.status)
    ]


def _operation_key(record: OperationRecord) -> tuple[str | None, str, str, int | None]:
    return record.node, record.resource, record.operation, record.interval_ms
