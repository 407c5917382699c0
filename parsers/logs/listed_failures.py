"""Reads a failed action in the wording of crm_mon behind the header of a log line.

Scripts send the status to syslog, and people who type an example mix the two.  Without a header, `parsers.status` reads it.
"""

from ha_report.common.safe_regex import lazy_compile
from parsers.logs.line_headers import LineHeader
from parsers.status.failed_actions import ENTRY_START, read_failure

KIND = "operation-failed"  # like the scheduler, a list repeats a failure long after it happened
ANCHORS = ("0 (node=", "): call=", " returned '", " could not be executed (")
# A function's name, the heading of the list, a bullet.
_LEAD_IN = lazy_compile(r"\s*(?:(?:\w+|Failed (?:[Rr]esource )?[Aa]ctions):\s+)?(?:[*+]\s+)?")
_CTIME = lazy_compile(r"\w{3}\s+([A-Z][a-z]{2} +\d{1,2} [\d:]{8} \d{4})")
_MAX_LENGTH = 8192  # characters of a message


def listed_failure(header: LineHeader, message: str) -> dict[str, str] | None:
    """Return the fields of a failed action, named like the groups of a pattern row; None for any other message."""
    if header.host is None or not any(map(message.__contains__, ANCHORS)):
        return None
    entry = _LEAD_IN.sub("", message[:_MAX_LENGTH], count=1)
    failure = read_failure(entry) if ENTRY_START.match(entry) else None
    if failure is None:
        return None
    failed_at = _CTIME.fullmatch(failure.time or "")
    fields = {
        "node": failure.node,
        "resource": failure.resource,
        "operation": failure.operation,
        "interval_ms": failure.interval_ms,
        "call": failure.call,
        "rc": failure.rc,
        "rc_text": failure.rc_text,
        "status": failure.status,
        "reason": failure.exit_reason,
        "exec_ms": failure.exec_ms,
        "failed_at": failed_at and failed_at[1],
    }
    return {name: str(value) for name, value in fields.items() if value is not None}
