"""Reads a failed action that somebody has typed from memory: a resource, an operation and a result are enough."""

from ha_report.cluster.model.core import COMPLETE, TIMED_OUT
from ha_report.common.safe_regex import lazy_compile
from parsers.status.failed_actions import FailedAction, reason_of
from parsers.status.operation_results import rc_of

_MAX_LENGTH = 500
# The resource and operation with which the line begins: "web_start_0", "web start" or "web: start".
SUBJECT = lazy_compile(
    r"(?P<resource>[\w.:-]{1,128}?)(?:_|:? )(?P<operation>start|stop|monitor|probe|promote|demote|migrate_to|migrate_from)"
    r"(?:_(?P<interval>\d{1,15}))?(?![\w-])"
)
_NODE = lazy_compile(r"(?:\bnode ?= ?|^(?: failed| timed out)? on (?:node )?)([\w.-]*\w)")
# Prose has these before an operation: "the start failed on node02".
_NO_NAMES = frozenset(
    {"a", "the", "this", "that", "its", "my", "our", "each", "every", "no", "one", "another", "first", "second", "last", "next",
     "and", "but", "then", "also", "to", "not", "cannot", "failed", "resource", "service", "cluster"}
)  # fmt: skip
_RC = lazy_compile(r"\brc ?[=:]? ?(\d{1,3})\b|\((\d{1,3})\)")
_RESULT = lazy_compile(
    r"(?i)\b(?:not (?:running|installed|configured)|invalid parameter|insufficient privileges|unknown error)\b"
    r"|(?<!\bno )(?<!\bwithout )\berror(?=['\"]| ?\(\d|[.,;]? ?$|, (?:call|rc|status)\b)"  # as a result, not in prose
)
_TIMEOUT = lazy_compile(r"(?i)\btimed out\b")
_REASON = lazy_compile(r"exit-?reason='([^']*)'?")


def read_retyped(text: str, resources: set[str]) -> FailedAction | None:
    """Return the failure in the line `text`, such as "web start failed on node01, rc=1"; None for other text.

    The line must begin with a resource and an operation, and give a result other than success, or say "timed out".
    Unless it has a whole operation key, or one of the known `resources`, it must also name the node.
    """
    subject = SUBJECT.match(text)
    if subject is None:
        return None
    reason = _REASON.search(text, 0, _MAX_LENGTH)
    rest = _REASON.sub("", text[subject.end() : _MAX_LENGTH])
    node, number, result, timeout = (each.search(rest) for each in (_NODE, _RC, _RESULT, _TIMEOUT))
    is_known = subject["interval"] or subject["resource"] in resources
    if not is_known and (node is None or subject["resource"].lower() in _NO_NAMES):
        return None
    rc_text = result[0] if result else None
    rc = int(number[1] or number[2]) if number else rc_of(rc_text)
    if not (rc or timeout):
        return None
    is_recurring = subject["operation"] == "monitor" and not subject["interval"]
    return FailedAction(
        node=node[1] if node else None,
        resource=subject["resource"],
        operation=subject["operation"].replace("probe", "monitor"),
        interval_ms=None if is_recurring else int(subject["interval"] or 0),
        call=None,
        rc=rc,
        rc_text=rc_text if rc_of(rc_text) == rc else None,
        status=TIMED_OUT if timeout else COMPLETE,
        exit_reason=reason_of(reason[1]) if reason else None,
        time=None,
        exec_ms=None,
        is_complete=True,
    )
