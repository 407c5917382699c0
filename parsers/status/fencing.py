"""Reads crm_mon's failed, pending and past fencing actions (lib/fencing/st_output.c, tools/crm_mon.c).

reboot of node02 by node01 for pacemaker-controld.95@node01 last failed (No such device) at 2026-11-23 02:50:50Z
reboot of node02 failed: delegate=node01, client=crmd.95, origin=node01, last-failed='Mon Nov 23 02:50:50 2026'
reboot of node02 for pacemaker-controld.95@node01 last pending
"""

from collections.abc import Iterator, Sequence
from datetime import tzinfo

from ha_report.cluster.model.core import Event, Source
from ha_report.common.safe_regex import lazy_compile
from parsers.status.pasted_lines import StatusLine
from parsers.status.printed_times import read_time
from parsers.text.xml_tree import XmlElement

_ENTRY = lazy_compile(
    r"(?P<action>turning off|\S+) of (?P<node>\S+) (?:by (?P<by>\S+) )?(?:for \S+ )?(?:last )?(?P<ended>failed|successful)"
    r"(?: \((?P<reason>[^()]*(?:\([^()]*\)[^()]*)*)\))?(?::| at (?P<time>\d\S* \S+)|$)(?P<more>.*)"
)
_PENDING = lazy_compile(r"(?:reboot|turning off|off|fencing) of (?P<node>\S+) (?:for \S+ )?(?:last )?pending(?::.*)?")
# The beginning of an entry's second line, if it has one.
_SECOND_LINE = lazy_compile(r"(?:delegate|client|origin|completed|last-failed|last-successful)=")
_DELEGATE = lazy_compile(r"\bdelegate=([^\s,]+)")
_TIME = lazy_compile(r"(?:completed|last-failed|last-successful)='([^']+)'")
_LATER_SUCCESS = lazy_compile(r"\(a later attempt from (\S+) succeeded\)")
_ACTION_BY_WORDS = {"turning off": "off", "unfencing": "on"}
_STATUS_BY_OUTCOME = {"failed": "failed", "successful": "OK", "success": "OK"}


def is_entry(text: str) -> bool:
    """Return whether a line begins the result of a fencing."""
    return _ENTRY.match(text) is not None


def read_entry(lines: Sequence[StatusLine], position: int, file: str, zone: tzinfo) -> tuple[list[Event], int]:
    """Return the fencing results in the entry at `position`, and the number of lines used: 0 for other text.

    A failure with the remark "a later attempt from NODE succeeded" gives two results: the failure and the success.
    """
    text, line_count = lines[position].bare, 1
    while position + line_count < len(lines) and _SECOND_LINE.match(lines[position + line_count].bare):
        text, line_count = f"{text} {lines[position + line_count].bare}", line_count + 1
    match = _ENTRY.fullmatch(text)
    if match is None:
        return [], 0
    delegate, time = _DELEGATE.search(match["more"]), _TIME.search(match["more"])
    time_field = time[1] if time else None
    delegate_field = delegate[1] if delegate else None
    action = _ACTION_BY_WORDS.get(match["action"], match["action"])
    event = _fencing_event(match["node"], action, match["ended"], text, Source(file, lines[position].number))
    result = event._replace(
        time_us=read_time(match["time"] or time_field, zone),
        reason=match["reason"] or None,
        value=match["by"] or delegate_field,
    )
    later = _LATER_SUCCESS.search(text)
    if later:
        return [result, result._replace(status="OK", value=later[1], reason=None)], line_count
    return [result], line_count


def pending_target(text: str) -> str | None:
    """Return the node that is being fenced according to a line."""
    match = _PENDING.fullmatch(text)
    return match["node"] if match else None


def pending_targets(history: XmlElement | None, file: str) -> dict[str, Source]:
    """Return the nodes that are being fenced according to `<fence_history>`."""
    targets = {}
    for element in history.findall("fence_event") if history else ():
        outcome, node = element.get("status") or element.get("state"), element.get("target")
        if node and outcome == "pending" and element.get("action") != "on":
            targets[node] = Source(file, element.line)
    return targets


def fencing_events(history: XmlElement | None, file: str, zone: tzinfo) -> Iterator[Event]:
    """Yield the fencing results in `<fence_history>`."""
    if not history:
        return
    for element in history.findall("fence_event"):
        outcome, node = element.get("status") or element.get("state"), element.get("target")
        if outcome in _STATUS_BY_OUTCOME and node:
            action = element.get("action")
            event = _fencing_event(node, action, outcome, f"{action} of {node} {outcome}", Source(file, element.line))
            yield event._replace(
                time_us=read_time(element.get("completed"), zone),
                reason=element.get("exit-reason") or None,
                value=element.get("delegate") or None,
            )


def _fencing_event(node: str, action: str | None, outcome: str, text: str, source: Source) -> Event:
    """Return a fencing result for `node`; the caller adds the time, the reason and who fenced."""
    return Event(
        time_us=None,
        writer=None,
        node=node,
        program="crm_mon",
        level="error" if outcome == "failed" else "notice",
        kind="fencing-result",
        resource=None,
        operation=action,
        interval_ms=None,
        call=None,
        rc=None,
        status=_STATUS_BY_OUTCOME[outcome],
        reason=None,
        value=None,
        text=text,
        file=source.file,
        line=source.line,
    )
