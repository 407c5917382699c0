"""A finding: a rule's conclusion, with its wording and its links to other findings kept apart."""

from datetime import datetime
from typing import Any, NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.results.claim import Basis, Claim
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Purpose, StepKind, Steps, lines_of
from ha_report.results.trouble_evidence import TroubleEvidence

SEVERITIES = ("error", "warning", "notice")


class Links(NamedTuple):
    """Where a finding stands among the other findings and the incidents.  No rule sets this."""

    number: int | None = None  # among all claims of the diagnosis
    caused_by: int | None = None  # the number of the claim that caused it
    repeats: tuple[Finding, ...] = ()  # the findings on earlier incidents with the same fault, which it sums up
    incidents: tuple[int, ...] = ()  # the incidents that it is about, as numbered without a window
    placed_by: tuple[str, ...] = ()  # ids of the facts by which it belongs to these
    long_standing: tuple[str, ...] = ()  # those of them that had long held when its trouble began


class Finding(NamedTuple):
    """What a rule concluded: what failed, where, why, and what to do about it."""

    rule: str = ""  # the `Rule` that yields a finding sets its own id
    severity: str = "error"  # "error", "warning", "notice"
    confidence: str = "possible"  # in the cause: "certain" (the evidence proves it), "likely", "possible"
    resource: str | None = None
    node: str | None = None
    time: datetime | None = None
    symptom: str | None = None  # id of the row of ha_report.knowledge that has the cause
    claim: Claim = Claim()
    evidence: tuple[Evidence, ...] = ()
    observed: TroubleEvidence | None = None  # added for reports, by answer/chosen_evidence.py
    steps: Steps = ()  # against its own cause; the planner chooses from them
    checks: Steps = ()  # they show whether the steps have worked
    references: tuple[str, ...] = ()

    wording: FindingWording = FindingWording()
    links: Links = Links()

    @property
    def number(self) -> int | None:
        """The number of its claim, which identifies the finding and its copies within one diagnosis."""
        return self.links.number

    @property
    def resources(self) -> tuple[str, ...]:
        """Its resource, and those that failed alike."""
        return (self.resource, *self.claim.alike) if self.resource else ()

    @property
    def is_current(self) -> bool:
        """Whether it explains something that holds at the end of the files; see diagnosis/claims/current.py."""
        return self.claim.over_us is None and not self.claim.is_past

    @property
    def keeps_down(self) -> bool:
        """Whether resources are down because of it, and have not all run again since."""
        return bool(self.claim.outages) and not self.claim.was_survived

    @property
    def title(self) -> str:
        """A sentence with subject, place and cause."""
        return self.wording.title

    @property
    def cause(self) -> str:
        """The explanation below the title."""
        return self.wording.cause

    @property
    def headline(self) -> str:
        """The cause alone; without one, what happened."""
        return self.wording.gist.headline or self.title

    @property
    def remedy(self) -> tuple[str, ...]:
        """The finding's own steps as sentences and commands (which begin with "$ ").  Reports print those of the plan."""
        return lines_of(self.steps)

    @property
    def verify(self) -> tuple[str, ...]:
        """The checks in the same form."""
        return lines_of(self.checks)

    @property
    def restores_service(self) -> bool:
        """Whether a step brings a service back, and not only a node."""
        return any(step.purpose is Purpose.RESTORE or step.kind is StepKind.WORKAROUND for step in self.steps)

    @property
    def restores_only_nodes(self) -> bool:
        """Whether a step starts a node, and no affected service is down."""
        return any(step.purpose is Purpose.REJOIN for step in self.steps)

    @property
    def is_explained(self) -> bool:
        """Whether it names a cause that is certain or likely."""
        return self.basis.names_cause and self.confidence != "possible"

    @property
    def is_cause_certain(self) -> bool:
        """Whether it names a cause, and the files prove it."""
        return self.basis.names_cause and self.confidence == "certain"

    @property
    def is_cause_settled(self) -> bool:
        """Whether more evidence would add little: a fact confirms the cause, or the cluster's own records state it."""
        if self.basis is Basis.STATED:
            return self.confidence == "certain" and self.symptom is None
        return self.basis is Basis.CONFIRMED

    @property
    def confidence_in_cause(self) -> str | None:
        """The confidence, for exports; None if the finding names no cause."""
        return None if self.claim.lacks_cause else self.confidence

    @property
    def basis(self) -> Basis:
        """What its cause rests on."""
        if self.claim.reasoning.basis:
            return self.claim.reasoning.basis
        return Basis.NONE if self.claim.is_cause_unknown else Basis.STATED

    def with_links(self, links: Links) -> Finding:
        """Return the same conclusion and wording with other `links`."""
        return self._replace(links=links)

    def reworded(self, **texts: Any) -> Finding:
        """Return the same conclusion and links with other `texts`, which are fields of `FindingWording`."""
        return self._replace(wording=self.wording._replace(**texts))
