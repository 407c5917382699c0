"""The answer as plain data.  Every output lays it out or shortens it, and adds no sentence about the cluster."""

from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import AccountLink
from ha_report.incidents.chronicle.model import Chronicle
from ha_report.incidents.model import ServiceOutage
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from ha_report.results.step import Steps

_MAX_REASONS = 2
_WORST_FIRST = ("bad", "data", "doubtful", "good", "plain")


class StateLine(NamedTuple):
    """One of the state lines above the headline: "Down: web, since 21:16:49"."""

    # "bad", "doubtful", "good", "plain"; "data" for a warning on data; "source" for the time; "caveat" for a doubt
    # about the input
    kind: str
    label: str | None
    text: str | None
    facts: tuple[str, ...] = ()  # ids of the facts that it states
    names: tuple[str, ...] = ()  # of the services or nodes that it lists
    since: str | None = None  # what `text` adds to them, if that is the same for all
    basis: str | None = None  # what an all-clear rests on
    lists_checks: bool = False  # too long for a monitoring system
    trouble: str | None = None  # of a line on services that are down, or may be: that of their `Outage`
    brief_basis: str | None = None  # a sentence that will do for `basis` above a trouble
    clause: str | None = None  # the line as it continues "Nothing is down, but"
    brief_text: str | None = None  # stands for the whole line on the first screen
    counts_resources: bool = False
    is_of_other_incident: bool = False
    comes_first: bool = False  # a caveat without which the lines below it would mislead

    @property
    def full_text(self) -> str:
        """The whole line, including its label and its basis."""
        return Phrase.joined([self.short_text, self.basis], ", ") if self.basis else self.short_text

    @property
    def short_text(self) -> str:
        """The line without its basis, for a monitoring system."""
        if self.label and self.text:
            return Phrase("{label}: {text}", label=self.label, text=self.text)
        return self.label or self.text or ""


class Headline(NamedTuple):
    """What failed, where and why."""

    sentence: str
    severity: str  # "error", "warning", "notice"
    confidence: str | None  # None: no rule found a cause
    cause: str | None  # a few more sentences
    finding: Finding | None  # the source of the sentence, if it is from a rule
    evidence: tuple[Evidence, ...] = ()
    is_healthy: bool = False  # a status output shows that all is well
    reminder: Finding | None = None  # of a healthy cluster: what an administrator may want to end, such as a standby
    missing_spare: str | None = None  # stands for all other words, if a planned stop met a closed spare

    @property
    def text(self) -> str:
        """The cause alone, where `sentence` also has what failed and a program's words."""
        return self.missing_spare or (self.finding.headline if self.finding else self.sentence)


class RelatedTrouble(NamedTuple):
    """A further trouble of the headline's incident: how it began, or one that is not over."""

    label: str  # "Also blocking"
    finding: Finding

    @property
    def reasons(self) -> list[str]:
        """The first sentences on its cause, if it keeps a service down."""
        causes = [part.sentence for part in self.finding.wording.parts if part.aspect is Aspect.CAUSE]
        return causes[:_MAX_REASONS] if self.finding.claim.outages else []


class AlikeTroubles(NamedTuple):
    """The findings on resources that failed in the same way as one that the answer explains."""

    first: Finding
    others: tuple[Finding, ...]
    sentence: str  # that stands for them


class DataLoss(NamedTuple):
    """The loss of data that a headline is about."""

    warning: str  # one of the answer's warnings on data
    brief: str  # what stands for that warning above the headline


class NodeLine(NamedTuple):
    """What keeps a service off one node, or off several for one reason."""

    nodes: tuple[str, ...]
    text: str
    facts: tuple[str, ...] = ()  # ids of the facts that it states
    finding: Finding | None = None  # on the failure or the loss behind it
    tells_cause: bool = False  # that of the finding, which is then not the headline
    without_cause: str | None = None  # `text` without the cause at its end, if it has one


class NodeLines(NamedTuple):
    """Why no node runs a service, where its nodes are out for different reasons."""

    heading: str
    lines: tuple[NodeLine, ...]
    is_complete: bool  # the obstacle of every node is known


class Block(NamedTuple):
    """One cause, with the services that it keeps down and their steps."""

    incident: int | None
    services: tuple[str, ...]  # empty if nothing is down because of it
    state: StateLine | None  # of these services, or of those that were down
    headline: Headline
    related_troubles: tuple[RelatedTrouble, ...] = ()
    steps: Steps = ()  # in the order of the plan; a step is in each block that needs it
    resources: tuple[str, ...] = ()  # those that are down, or may be
    node_lines: NodeLines | None = None
    is_past: bool = False  # its service has recovered, while the state above it tells of something else that is wrong

    def heading(self, headline: str) -> str:
        """Return `headline`, with a label if the failure is over."""
        if self.is_past:
            return Phrase("{label}: {text}", label=Phrase("Earlier, recovered"), text=headline)
        return headline

    @property
    def findings(self) -> tuple[Finding, ...]:
        """The findings that it shows, the headline's first."""
        related = (each.finding for each in self.troubles_beside_nodes)
        leading = [self.headline.finding] if self.headline.finding else []
        return *leading, *related, *self.causes_on_nodes

    @property
    def causes_on_nodes(self) -> list[Finding]:
        """The findings whose causes the lines on its nodes tell."""
        lines = self.node_lines.lines if self.node_lines else ()
        return [line.finding for line in lines if line.finding and line.tells_cause]

    @property
    def troubles_beside_nodes(self) -> list[RelatedTrouble]:
        """The related troubles that no line on a node tells."""
        told = {finding.number for finding in self.causes_on_nodes}
        return [related for related in self.related_troubles if related.finding.number not in told]


class Answer(NamedTuple):
    """What is down, why, and what to do."""

    incident: int | None  # the number of the incident that it is about
    state_lines: tuple[StateLine, ...]
    risk_lines: tuple[StateLine, ...]  # what still runs, what protection is gone, and another recent outage
    headline: Headline  # on what keeps a service down, or else on a loss of data or the fault of the incident
    related_troubles: tuple[RelatedTrouble, ...] = ()
    other_troubles: tuple[Finding, ...] = ()  # that hold now, outside the incident
    first_fault: Headline | None = None  # if the headline is on a later trouble
    data_loss: DataLoss | None = None  # if that trouble is one
    survived: frozenset[int | None] = frozenset()  # the numbers of the findings whose services have run since
    # A monitoring plugin needs none of the following.
    data_warnings: tuple[str, ...] = ()
    background: int | None = None  # without an incident: the one that its trouble began with, or prolonged
    unnoticed: tuple[ServiceOutage, ...] = ()  # the outages of its subject that the cluster did not notice
    chronicle: Chronicle = Chronicle()
    events: tuple[AccountLink, ...] = ()  # the best of the chronicle; a link keeps its `title` only to print it
    undated_failures: tuple[AccountLink, ...] = ()  # the events of the failures that have no time
    notes: tuple[tuple[str, str], ...] = ()  # labels and texts: a fence race, the replicas
    plan: Steps = ()
    other_incidents: str | None = None  # a sentence on the latest outage among them, or on the only one
    gaps: tuple[str, ...] = ()  # what the files lack
    alike: tuple[AlikeTroubles, ...] = ()
    blocks: tuple[Block, ...] = ()  # the first has the headline, the events and the notes
    maintenance: str | None = None  # stands for the headline, above the state, if that is all that is wrong
    omits_outages: bool = False  # other services are down than those of the chosen incident
    is_of_excerpt: bool = False  # the whole logs may give other incidents other numbers and lengths

    def heading(self, headline: str) -> str:
        """Return `headline` with the label of the first block.  The short answer has no blocks."""
        return self.blocks[0].heading(headline) if self.blocks else headline

    @property
    def cluster_events(self) -> list[AccountLink]:
        """The events without the changes and jobs that only a finding names."""
        return [link for link in self.events if not link.is_from_finding]

    @property
    def news(self) -> list[StateLine]:
        """The labelled state lines and the warnings on data, the worst first."""
        warnings = (StateLine("data", None, text) for text in self.warnings_above_headline)
        labelled = (line for line in (*self.state_lines, *self.risk_lines) if line.label)
        return sorted((*labelled, *warnings), key=lambda line: _WORST_FIRST.index(line.kind))

    @property
    def warnings_above_headline(self) -> list[str]:
        """The warnings on data, with only a few words for the one that the headline tells."""
        loss = self.data_loss
        return [loss.brief if loss and text == loss.warning else text for text in self.data_warnings]

    @property
    def main_headline(self) -> Headline:
        """The headline, or that of the fault behind a loss of data."""
        return self.from_first_fault.headline if self.data_loss else self.headline

    @property
    def main_finding(self) -> Finding | None:
        """The finding of the headline, or that of the fault behind a loss of data."""
        return self.main_headline.finding

    @property
    def distinct_troubles(self) -> list[Finding]:
        """The other troubles, without those that a sentence of `alike` stands for."""
        told = {finding.number for group in self.alike for finding in group.others}
        return [finding for finding in self.other_troubles if finding.number not in told]

    @property
    def remaining_troubles(self) -> list[Finding]:
        """The other troubles that no block tells."""
        told = {finding.number for block in self.blocks for finding in block.findings}
        return [finding for finding in self.distinct_troubles if finding.number not in told]

    @property
    def findings(self) -> tuple[Finding, ...]:
        """The findings that it shows, the headline's first."""
        own = self.headline.finding, *(related.finding for related in self.related_troubles)
        return *(finding for finding in own if finding), *self.other_troubles

    @property
    def from_first_fault(self) -> Answer:
        """The same answer with the first fault as its headline, as the postmortem and the verdict have it."""
        if self.first_fault is None:
            return self
        label = Phrase("Then") if self.data_loss else Phrase("Also blocking")
        leading = [RelatedTrouble(label, self.headline.finding)] if self.headline.finding else []
        later = (each for each in self.related_troubles if each.finding is not self.first_fault.finding)
        return self._replace(headline=self.first_fault, first_fault=None, related_troubles=(*leading, *later))

    @property
    def leading_finding(self) -> Finding | None:
        """The finding on the first fault.  If no rule explains that, the one on what came of it."""
        answer = self.from_first_fault
        later = (each.finding for each in answer.related_troubles if each.finding.number not in self.survived)
        return answer.headline.finding or next(later, None)

    @property
    def keeps_down(self) -> Finding | None:
        """The first of its findings that keeps a service down, and does not just bar one of its nodes."""
        return next((each for each in self.findings if each.claim.outages and each.number not in self.survived), None)


def finding_of(subject: Headline | Finding) -> Finding | None:
    """Return the finding behind a headline, or the finding itself."""
    return subject.finding if isinstance(subject, Headline) else subject
