"""A step of the story, and its kinds as report.json names them."""

from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import FailureMode, NodeExit, Relocation
from ha_report.wording.statements import Statement

_ERROR_KINDS = frozenset({
    "failed", "failed-often", "agent-error", "timed-out", "lost", "cut-off", "not-fenced", "not-fenced-often", "split", "double",
    "down-for-good", "not-seen", "panic", "watchdog", "abrupt", "no-quorum", "link-down", "daemon-died",
    "ping-lost", "fencing-notified", "hung", "not-promoted",
})  # fmt: skip
_RECOVERY_KINDS = frozenset({"started", "restarted", "promoted", "back", "whole", "fenced", "link-up", "ping-back"})
_ABSENCE_STEP_KINDS = {
    Onset.REQUEST: "shutdown",
    Onset.FENCED: "fenced-alive",
    Onset.CUT_OFF: "cut-off",
    Onset.UNKNOWN: "left",
}
_START_STEP_KINDS = {
    FactKind.RAN: "started",
    FactKind.UNSEEN: "not-seen",
    FactKind.RAN_TWICE: "double",
    FactKind.BANNED: "barred",  # the released name
    FactKind.CLEANED_UP: "cleaned",
}
END_STEP_KINDS = {
    FactKind.RAN: "stopped",
    FactKind.PROMOTED: "demoted",
    FactKind.ABSENT: "back",
    FactKind.SPLIT: "whole",
    FactKind.LINK_DOWN: "link-up",
    FactKind.PING_LOST: "ping-back",
    FactKind.BANNED: "ban-ended",
    FactKind.STANDBY: "standby-ended",
    FactKind.MAINTENANCE: "maintenance-ended",
}


class FactStep(NamedTuple):
    """One entry of the story: facts of one kind that began or ended together."""

    time_us: int | None
    kind: str
    facts: tuple[Fact, ...]
    statement: Statement
    reason: str | None = None  # of a failure, in the agent's words

    @property
    def severity(self) -> str:
        """Return "error" for a problem, "good" for something that works again, else "notice"."""
        if self.kind in _ERROR_KINDS:
            return "error"
        return "good" if self.kind in _RECOVERY_KINDS else "notice"

    @property
    def node(self) -> str | None:
        """The node that this step is about; None unless all facts have the same node."""
        nodes = {fact.node for fact in self.facts}
        return nodes.pop() if len(nodes) == 1 else None

    @property
    def source(self) -> Source | None:
        """The first line that shows this step, if any."""
        sources = self.statement.sources
        return sources[0] if sources else None

    @property
    def sentence(self) -> Phrase:
        """The text of the statement, followed by any reason in brackets."""
        text = self.statement.text
        if self.reason:
            return Phrase("{what} ({why})", what=text, why=self.reason)
        return text


def start_step_kind(fact: Fact) -> str:
    """Return the kind of the step in which a fact begins."""
    suffix = "-often" if fact.occurrences > 1 else ""
    if fact.kind is FactKind.FAILED:
        special: dict[FailureMode | None, str] = {
            FailureMode.TIMED_OUT: "timed-out",
            FailureMode.REPORTED: "agent-error",
        }
        return special.get(fact.failure_mode, f"failed{suffix}")
    if fact.kind is FactKind.FENCING_FAILED:
        return f"not-fenced{suffix}"
    if fact.kind is FactKind.ABSENT:
        onset, shutdown, _ = fact.specifics_as(NodeExit)
        return shutdown.value if shutdown else _ABSENCE_STEP_KINDS.get(onset, onset.value)
    if fact.kind is FactKind.DOWN and fact.lasts:
        return "down-for-good"
    if fact.kind is FactKind.MOVED and not fact.specifics_as(Relocation).is_fully_logged:
        return "seen-elsewhere"
    return _START_STEP_KINDS.get(fact.kind, fact.kind.value)
