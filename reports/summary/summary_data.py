"""The summary as plain data: what the short outputs show, and the base class of the full report.

Times are aware datetimes in UTC; unknown is None.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, tzinfo
from functools import cached_property
from typing import TYPE_CHECKING, NamedTuple

from ha_report.cluster.model.core import ClusterFacts, Evidence, FailedOperation, Source
from ha_report.history.service_state_model import ServiceState
from ha_report.results.finding import Finding
from ha_report.translation import Phrase
from reports.text.local_times import in_zone

CERTAIN_TROUBLES = ("down", "runs twice", "not promoted")

if TYPE_CHECKING:
    from typing_extensions import Self

FIRST_LINES = 3  # the lines of a proof that are shown first; of different kinds if possible


class FailureGroup(NamedTuple):
    """Failed executions of one operation with one result on one node."""

    first: FailedOperation
    count: int  # type: ignore[assignment]  # in place of the method of tuples
    last_time: datetime | None
    exit_reasons: tuple[str, ...]  # distinct, in order of time
    sources: tuple[Source, ...]


class Verdict(NamedTuple):
    """The headline of the report: what failed, where and why."""

    sentence: str
    severity: str  # "error", "warning", "notice"
    confidence: str | None  # None: no rule found a cause
    cause: str | None  # a few more sentences
    finding: Finding | None  # the source of the sentence, if it is from a rule
    evidence: tuple[Evidence, ...] = ()
    is_healthy: bool = False  # a status output shows that all is well, and there is nothing to do
    reminder: Finding | None = None  # of a healthy cluster: what an administrator may want to end, such as a standby
    fault: Finding | None = None  # how the incident began, if `finding` is about an obstacle or the aftermath

    @property
    def headline(self) -> str:
        """The sentence on the fault.  Outputs for pagers lead with `sentence`, which is about what is wrong now."""
        return self.fault.title if self.fault else self.sentence

    @property
    def sequel(self) -> str:
        """The sentence as it stands below the headline of a `fault`."""
        claim = self.finding.claim if self.finding else None
        label = Phrase("Still in the way") if claim and claim.outages else Phrase("Then")
        return Phrase("{label}: {text}", label=label, text=self.sentence)


class StateLine(NamedTuple):
    """One of the state lines above the headline: "Down: web, since 21:16:49"."""

    kind: str  # "bad", "doubtful", "good", "plain"; "source" for the time and the source of the answer
    label: str | None
    text: str | None
    facts: tuple[str, ...] = ()  # ids of the facts that it states

    @property
    def full_text(self) -> str:
        """The whole line, including its label."""
        if self.label and self.text:
            return Phrase("{label}: {text}", label=self.label, text=self.text)
        return self.label or self.text or ""


class Proof(NamedTuple):
    """The lines of a proof, in the order in which they are shown."""

    first: tuple[Evidence, ...]  # at most FIRST_LINES, the deciding line first
    rest: tuple[Evidence, ...]
    highlighted_words: tuple[str, ...]  # the deciding words

    @property
    def deciding(self) -> tuple[Evidence, ...]:
        """The one line that is shown by default; empty if the first lines are all XML, which is hard to read."""
        return tuple(line for line in self.first if not line.text.lstrip().startswith("<"))[:1]

    @property
    def supporting(self) -> tuple[Evidence, ...]:
        """All other lines."""
        return tuple(line for line in (*self.first, *self.rest) if line not in self.deciding)


@dataclass(kw_only=True, eq=False, repr=False)
class Summary:
    """What the short outputs show of a cluster."""

    version: str  # of the program that made it
    zone: tzinfo  # of the cluster's logs
    window: tuple[datetime | None, datetime | None]
    state_lines: tuple[StateLine, ...]
    state: ServiceState
    verdict: Verdict
    cluster: ClusterFacts
    node_names: frozenset[str]  # of all nodes that a snapshot, a failure or a log names
    findings: tuple[Finding, ...]
    proofs: Mapping[tuple[Evidence, ...], Proof]  # by the lines of a finding or verdict
    told: int | None  # the number of the incident that the verdict is about
    risk_lines: tuple[StateLine, ...] = ()  # what still runs, and what protection is gone
    pressing_findings: tuple[Finding, ...] = ()  # the other findings for the first screen
    running_by_resource: tuple[tuple[str, bool], ...] = ()  # each resource whose state is known, and whether it runs

    def proof(self, evidence: tuple[Evidence, ...]) -> Proof:
        """Return the lines of a finding or a verdict in the order in which they are shown."""
        return self.proofs.get(evidence) or Proof(evidence[:FIRST_LINES], evidence[FIRST_LINES:], ())

    @property
    def other_findings(self) -> tuple[Finding, ...]:
        """The findings without the one that is the verdict."""
        return tuple(finding for finding in self.findings if finding is not self.verdict.finding)

    @cached_property
    def wrong_now(self) -> frozenset[str]:
        """The ids of the facts that the state lines report as bad."""
        return frozenset(fact for line in self.state_lines if line.kind == "bad" for fact in line.facts)

    @cached_property
    def in_local_time(self) -> "Self":
        """A copy with all times, including those in sentences, in the time zone of the cluster's logs."""
        return in_zone(self, self.zone)


def is_state_unknown(state: ServiceState) -> bool:
    """Return whether the files lack a complete status output that lists nodes or resources."""
    return state.is_cut_off or not (state.has_status and (state.members.total or state.resources))
