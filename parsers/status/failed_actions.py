"""Reads one entry of a list of failed actions, in the wording of every Pacemaker from 1.0 to 3.0.

crm_mon prints three shapes, here called old, detail and friendly (tools/crm_mon.c, later pe_output.c):

- to 1.1.11: `KEY (node=N, call=C, rc=R, status=S): TEXT`, from 1.1.8 on with times before the
  bracket closes, and a newline that ctime() left behind; heartbeat 2 has the status as TEXT.
- 1.1.12 to 2.1.1, later with --show-detail: `KEY on N 'TEXT' (R): call=C, status=S, exitreason='..', ...`
- from 2.1.2 on: `RSC 10s-interval monitor on N returned 'TEXT' (REASON) at TIME after 35ms`, or
  `... could not be executed (STATUS: REASON) at TIME`.

An exit reason is free text that may contain quotes and brackets, so the text after it shows where it ends.
People cut entries short, so the first two shapes are accepted as long as they reach the result.
"""

import re
from datetime import UTC, tzinfo
from typing import NamedTuple

from ha_report.cluster.model.core import COMPLETE, OperationRecord, Source
from ha_report.cluster.model.return_codes import normalised_status
from ha_report.common.numerals import integer
from ha_report.common.safe_regex import lazy_compile
from parsers.status.operation_results import STATUS_WORDS, rc_of, split_key
from parsers.status.printed_times import duration_ms, read_time

BULLET = lazy_compile(r"\s*(?:[*+•·-]\s+|\*(?=\w))?")

_DATE = r"\w{3}\s+\w{3}\s+\d{1,2}\s+\d\d:\d\d:\d\d\s+\d{4}|\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:\.\d+)?\s*(?:Z|[+-]\d\d:?\d\d)?"
_DURATION = r"[\d.]+(?:ms|[dhms])[\d.dhms]*"
_CUT = r"[\s,:]*(?:\.\.\.|…)?$"

OLD_SHAPE = lazy_compile(
    r"(?P<key>\S+_\d+) \(node=(?P<node>[^\s,]+), call=(?P<call>-?\w+), rc=(?P<rc>-?\d{1,6})"
    r"(?:, status=(?P<status>[^,)]*))?"
    rf"(?:, last-(?:run|rc-change)='?(?P<time>{_DATE})'?)?"
    # Until 1.1.11 the values of exec and queued were printed in each other's place.
    r"(?:\s*, queued=(?P<exec>\d+)ms, exec=\d+ms)?"
    rf"(?:\s*\): ?(?P<text>.*)|\)?{_CUT})"
)
DETAIL_SHAPE = lazy_compile(
    r"(?P<key>\S+_\d+) on (?P<node>\S+) '(?P<text>[^']*)'"
    rf"(?: \((?P<rc>-?\d{{1,6}})\))?(?::\s*(?P<rest>call=.*)|{_CUT})"
)
FRIENDLY_SHAPE = lazy_compile(
    r"(?P<resource>\S+) (?:(?P<interval>\S+)-interval )?(?P<operation>[a-z][a-z_-]*) on (?P<node>\S+) "
    r"(?:returned '(?P<text>[^']*)'|could not be executed \((?P<status>[^():]*))(?P<rest>.*)"
)
_FRIENDLY_TIMED = lazy_compile(rf"(?P<remark>.*) at (?P<time>{_DATE})(?: after (?P<after>{_DURATION}))?(?![\w.]).*")
# A terminal may show no more than the beginning of the time: "at Mon Nov 23 02:>".  People replace or translate it.
_FRIENDLY_UNTIMED = lazy_compile(
    rf"(?P<remark>.*?)(?: after (?P<after>{_DURATION})| at \w{{3}}(?: \w{{3}}[\w: ]{{0,20}})?[>$]?| at?[>$]"
    r"|(?: at)? (?:\.\.\.|…)(?: .*)?|(?:^|(?<=[)'])) at [^()']{1,60})?"
)
# The exit reason after the result.  A bracket that is closed here was opened before the status; "because" is 2.1.2's.
_FRIENDLY_REASON = lazy_compile(r"(?: \((?P<reason>.*)\)|: (?P<status_reason>.*)\)|\))?(?: because '(?P<because>.*)')?")

# The beginning of an entry, long enough to distinguish it from other text.
ENTRY_START = lazy_compile(
    r"\S+_\d+ \(node=\S+, call="
    rf"|\S+_\d+ on \S+ '[^']*'(?: \(-?\d+\)|{_CUT})"
    r"|\S+ (?:\S+-interval )?[a-z][a-z_-]* on \S+ (?:returned '|could not be executed \()"
)
# The beginning of an entry's second or later line.
CONTINUATION = lazy_compile(
    r"\s*(?:,\s*)?(?:exit-?reason|last-rc-change|last-run|queued|exec|status|call)=|\s*\): \S|\s*\(\S"
    r"|\s*(?:because '|at |after \d(?!\w{0,20}-interval ))"
)

# Where somebody's remark after an entry begins.
_REMARK = lazy_compile(r"\s{2,}|\s+(?=#|<|/|\()(?!\(failed\)|\(degraded\))")
_STATUS = lazy_compile(r"status='?(.*?)'?(?=,|$)")
_REASON = lazy_compile(
    r"exit-?reason='(.*?)'(?=\s*,(?:\s*(?:#|<|//).*?)?\s*(?:last-rc-change|last-run|queued|exec)=|\s*,?\s*$)"
)
_REASON_THEN_REMARK = lazy_compile(r"exit-?reason='([^']*)'")
_CALL = lazy_compile(r"call=(-?\d+)")
_TIME = lazy_compile(r"last-(?:rc-change|run)='([^']*)'")
_EXEC = lazy_compile(r"\bexec=(\d+)ms")


class FailedAction(NamedTuple):
    """An entry of the list of failed actions; fields that could not be read are None."""

    node: str | None
    resource: str
    operation: str
    interval_ms: int | None
    call: int | None
    rc: int | None
    rc_text: str | None
    status: str | None
    exit_reason: str | None
    time: str | None  # as printed
    exec_ms: int | None
    is_complete: bool  # nothing can follow it on another line

    @property
    def completeness(self) -> int:
        """The number of valid fields; the correct way to join an entry's lines gives the highest."""
        present = sum(value is not None for value in self) + self.is_complete
        has_status = self.status is not None and self.status.lower() in STATUS_WORDS
        has_time = read_time(self.time, UTC) is not None
        return present + has_status + has_time

    def record(self, zone: tzinfo, source: Source) -> OperationRecord:
        """Return the operation record; times without a zone are in `zone`."""
        node = None if self.node == "(null)" else self.node  # a C program printed a null pointer
        return OperationRecord(
            node,
            self.resource,
            self.operation,
            self.interval_ms,
            call=self.call,
            rc=self.rc,
            rc_text=self.rc_text,
            status=normalised_status(self.status),
            exit_reason=self.exit_reason,
            time_us=read_time(self.time, zone),
            exec_ms=self.exec_ms,
            expected_rc=None,
            reported_by="crm_mon",
            source=source,
        )


def read_failure(text: str) -> FailedAction | None:
    """Return the failure in an entry that is joined to one line; None for other text, or if too much is missing."""
    bare = BULLET.sub("", text, count=1).strip()
    if match := OLD_SHAPE.match(bare):
        return _parse_old_format(match)
    if match := DETAIL_SHAPE.match(bare):
        return _parse_detailed_format(match)
    match = FRIENDLY_SHAPE.match(bare)
    return _parse_friendly_format(match) if match else None


def reason_of(text: str | None) -> str | None:
    """Return an exit reason; None for an empty one and for the word "none"."""
    if text is None:
        return None
    bare = " ".join(text.split())
    return None if bare in ("", "none") else bare


def _parse_old_format(match: re.Match[str]) -> FailedAction | None:
    key = split_key(match["key"])
    if key is None:
        return None
    resource, operation, interval_ms = key
    text, status = _REMARK.split((match["text"] or "").strip())[0], match["status"]
    if status is None and text.lower() in STATUS_WORDS:  # heartbeat 2 prints the status in place of the result
        text, status = "", text
    return FailedAction(
        node=match["node"],
        resource=resource,
        operation=operation,
        interval_ms=interval_ms,
        call=integer(match["call"]),
        rc=int(match["rc"]),
        rc_text=text or None,
        status=status and status.strip(),
        exit_reason=None,
        time=match["time"],
        exec_ms=integer(match["exec"]),
        is_complete=match["text"] is not None and (rc_of(text) is not None or not text),
    )


def _parse_detailed_format(match: re.Match[str]) -> FailedAction | None:
    key = split_key(match["key"])
    rc = rc_of(match["text"]) if match["rc"] is None else int(match["rc"])
    if key is None or rc is None:
        return None
    resource, operation, interval_ms = key
    rest = match["rest"] or ""
    reason = _first_group(_REASON, rest) or _first_group(_REASON_THEN_REMARK, rest)
    fields = _REASON.sub("", rest)  # the reason itself may contain "status=" or "exec="
    exec_ms = _first_group(_EXEC, fields)
    return FailedAction(
        node=match["node"],
        resource=resource,
        operation=operation,
        interval_ms=interval_ms,
        call=integer(_first_group(_CALL, rest)),
        rc=rc,
        rc_text=match["text"] or None,
        status=_first_group(_STATUS, fields),
        exit_reason=reason_of(reason),
        time=_first_group(_TIME, fields),
        exec_ms=integer(exec_ms),
        is_complete=exec_ms is not None,
    )


def _parse_friendly_format(match: re.Match[str]) -> FailedAction | None:
    ending = _FRIENDLY_TIMED.match(match["rest"]) or _FRIENDLY_UNTIMED.fullmatch(match["rest"])
    reasons = ending and _FRIENDLY_REASON.fullmatch(ending["remark"])
    interval_ms = duration_ms(match["interval"]) if match["interval"] else 0
    if ending is None or reasons is None or interval_ms is None or (match["status"] and not ending["remark"]):
        return None  # other text, or a reason that continues on the next line
    operation = "monitor" if match["operation"] == "probe" else match["operation"]
    reason = reason_of(reasons["reason"] or reasons["status_reason"] or reasons["because"])
    return FailedAction(
        node=match["node"],
        resource=match["resource"],
        operation=operation,
        interval_ms=interval_ms,
        call=None,
        rc=rc_of(match["text"]),
        rc_text=match["text"],
        status=match["status"] or COMPLETE,
        exit_reason=reason,
        time=ending.groupdict().get("time"),
        exec_ms=duration_ms(ending["after"]),
        is_complete=ending["after"] is not None and ending["after"].endswith("s"),
    )


def _first_group(pattern: re.Pattern[str], text: str) -> str | None:
    match = pattern.search(text)
    return match[1].strip() if match else None
