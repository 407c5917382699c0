"""Divides an answer into blocks: one for each cause that keeps services down, with that cause's proof and steps.

The "leading" block is that of the headline. It always exists, even if nothing is down, and takes whatever belongs to no
other block. A `Subject` is an incident with its findings, and the `Choice` says which subject the answer is about (see
`subject.py`). `Causes` has the findings that the answer shows (see `causes.py`).
"""

from collections.abc import Hashable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ha_report.answer.alike_troubles import alike_troubles, by_cause
from ha_report.answer.causes import Causes
from ha_report.answer.headline import finding_on_fault, headline_of, headline_on
from ha_report.answer.node_lines import node_lines_of
from ha_report.answer.past_outages import recovered_lines
from ha_report.answer.present_obstacle import present_obstacle
from ha_report.answer.subject import Choice, Subject
from ha_report.answer.trouble_lines import outage_lines
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.service_state import Outage, ServiceState
from ha_report.cluster.model.state_causes import Onset
from ha_report.common.time_bounds import is_later
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.incidents.client_services import service_name
from ha_report.incidents.present_state import present_state
from ha_report.incidents.survived_troubles import have_run_since
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, Steps
from reports.summary.answer_data import Block, Headline, NodeLines, RelatedTrouble

_OUT_OF_SERVICE = ("down", "not promoted")
MAX_BLOCKS = 20  # further causes get a line each
_MAX_WITH_CLUES = 3  # each takes a search of the logs


class _DownService(NamedTuple):
    name: str
    outages: Sequence[Outage]
    resources: frozenset[str]  # those that are down, or may be

    @property
    def is_surely_down(self) -> bool:
        return any(outage.trouble in _OUT_OF_SERVICE for outage in self.outages)


@dataclass(eq=False)
class _Draft:
    """A block in the making: a cause, with the services that the cause keeps down."""

    headline: Headline
    incident: int | None
    services: list[_DownService] = field(default_factory=list)
    related_troubles: list[RelatedTrouble] = field(default_factory=list)
    steps: list[Step] = field(default_factory=list)

    def advised_work(self) -> set[Hashable]:
        """Return the work that the steps of this block's findings call for, as keys from `_work_in`."""
        findings = [related.finding for related in self.related_troubles]
        if self.headline.finding:
            findings.append(self.headline.finding)
        work: set[Hashable] = set()
        for finding in findings:
            for step in finding.steps:
                work.update(_work_in(step))
        return work


def _work_in(step: Step) -> Sequence[Hashable]:
    """Return the keys that match `step` between a finding and the plan: the actions, or else the sentence.

    Actions with a blank to fill in match only if they are for the same resources.
    """
    if step.has_blank and step.actions:
        return [(action, step.resources) for action in step.actions]
    return step.actions or (step.sentence,)


def blocks_of(
    data: ClusterData, choice: Choice, causes: Causes, state: ServiceState, plan: Steps
) -> tuple[tuple[Block, ...], bool]:
    """Return the blocks of the answer on `choice`, and whether a service that is down was left out.

    Services are left out only if the user has named an incident, and they are down because of another.
    The headline's block comes first.  The others follow in the order in which the plan restores their services.
    """
    division = _Division(data, choice, causes, plan)
    down = _down_services(data, state)
    wanted = down
    if choice.is_chosen:
        own_resources = choice.subject.down_resources
        wanted = [service for service in down if service.resources & own_resources]
    for service in wanted:
        division.add(service)
    division.share_out_troubles()
    division.share_out_steps()
    blocks = tuple(_block(data, choice, causes, state, draft) for draft in division.in_order())
    return blocks, wanted != down


def findings_that_need_clues(data: ClusterData, choice: Choice) -> list[Finding]:
    """Return the finding of the headline, and the first few findings on other outages whose cause is unknown."""
    leading = present_obstacle(data, choice) or finding_on_fault(data, choice.subject)
    explained = set(leading.claim.outages if leading else ())
    unexplained = []
    for subject in (choice.subject, *choice.others):
        for finding in subject.findings:
            if not explained.issuperset(finding.claim.outages) and not finding.basis.names_cause:
                unexplained.append(finding)
    findings = unexplained[:_MAX_WITH_CLUES]
    if leading:
        findings.insert(0, leading)
    return findings


def _down_services(data: ClusterData, state: ServiceState) -> list[_DownService]:
    """Return the services that `state` shows as down, not promoted or possibly down, each with the outages."""
    outages = [outage for outage in state.outages if outage.trouble in (*_OUT_OF_SERVICE, "unsure")]
    by_service = grouped(outages, lambda outage: service_name(data, outage.name))
    services = []
    for name, own_outages in by_service.items():
        resources: set[str] = set()
        for outage in own_outages:
            resources.add(outage.name)
            resources.update(primitives_in(data, outage.name))
        services.append(_DownService(name, own_outages, frozenset(resources)))
    return services


def _key_of(cause: Finding | Subject) -> Hashable:
    """Return the key of the block for `cause`: the finding's number, or for a subject the incident's number."""
    if isinstance(cause, Finding):
        return cause.number
    return "incident", cause.incident.number if cause.incident else None


class _Division:
    """Gives each service, trouble and step of an answer to the block of its cause."""

    def __init__(self, data: ClusterData, choice: Choice, causes: Causes, plan: Steps) -> None:
        self._data, self._choice, self._causes, self._plan = data, choice, causes, plan
        incident = choice.subject.incident
        self._leading = _Draft(causes.headline, incident.number if incident else None)
        self._by_cause = {_key_of(causes.headline.finding or choice.subject): self._leading}
        self._by_resource: dict[str, _Draft] = {}
        self._left_over: set[str] = set()  # the resources whose finding got no block for lack of room
        self._outage_findings = causes.of_outages
        self._positions: dict[str, int] = {}  # by resource: the index of the first of these that keeps it down
        for position, finding in enumerate(self._outage_findings):
            for name in finding.claim.outages:
                self._positions.setdefault(name, position)
        self._first_alike: dict[int | None, Finding] = {}  # the first finding with the same cause, by number
        for first, *others in by_cause(causes.findings):
            for other in others:
                self._first_alike[other.number] = first

    def add(self, service: _DownService) -> None:
        """Add `service` to the block of the finding, or else of the incident, that explains the outage."""
        positions = [self._positions[name] for name in service.resources if name in self._positions]
        if positions:
            draft = self._draft_of_finding(self._outage_findings[min(positions)])
            if draft is None:
                self._left_over |= service.resources
        else:
            draft = self._draft_of_incident(service)
        if draft:
            draft.services.append(service)
            self._by_resource |= dict.fromkeys(service.resources, draft)

    def _draft_of_finding(self, finding: Finding) -> _Draft | None:
        """Return the block for a service whose outage `finding` explains; None if there is no room for one."""
        finding = self._first_alike.get(finding.number, finding)
        if self._follows_from_headline(finding):
            return self._leading
        incident_number = None
        if self._choice.is_chosen:
            incident_number = self._leading.incident
        elif incidents := incidents_about(self._data, finding):
            incident_number = incidents[-1].number
        return self._existing_or_new(finding, _Draft(headline_on(finding), incident_number))

    def _follows_from_headline(self, finding: Finding) -> bool:
        """Say whether `finding` belongs in the headline's block.

        It does if the headline's finding caused it, or if it is a related trouble and the headline explains no outage.
        """
        leading = self._causes.headline.finding
        cause = finding.links.caused_by
        leading_number = leading.number if leading else None
        if cause is not None and cause == leading_number:
            return True
        if leading and leading.claim.outages:
            return False
        return any(finding is related.finding for related in self._causes.related_troubles)

    def _draft_of_incident(self, service: _DownService) -> _Draft | None:
        """Return the block for `service`, whose outage no finding explains; None if the service gets no block.

        The first case that applies decides:
        1. The outage is part of the answer's incident: the leading block.
        2. The service only may be down: no block.
        3. No finding explains any outage, and the answer's subject has none: the leading block, as its headline was
           chosen as the possible cause of this outage.
        4. Otherwise: a block for the other incident that has the outage, if there is one and there is room.
        """
        subject = self._subject_with_outage_of(service)
        if subject is self._choice.subject:
            return self._leading
        if not service.is_surely_down:
            return None
        if not self._outage_findings and not self._choice.subject.down_resources:
            return self._leading
        headline = headline_of(self._data, subject)
        if headline is None or subject.incident is None:
            return None
        return self._existing_or_new(headline.finding or subject, _Draft(headline, subject.incident.number))

    def _subject_with_outage_of(self, service: _DownService) -> Subject:
        for subject in (self._choice.subject, *self._choice.others):
            if service.resources & subject.down_resources:
                return subject
        return Subject()

    def _existing_or_new(self, cause: Finding | Subject, new: _Draft) -> _Draft | None:
        """Return the block of `cause`, adding `new` if there is none yet; None if `MAX_BLOCKS` leaves no room."""
        if len(self._by_cause) < MAX_BLOCKS:
            self._by_cause.setdefault(_key_of(cause), new)
        return self._by_cause.get(_key_of(cause))

    def share_out_troubles(self) -> None:
        """Add each trouble that leads no block to the block of a service which that trouble also keeps down."""
        self._share_out_related_troubles()
        self._share_out_other_troubles()

    def _share_out_related_troubles(self) -> None:
        """Place the related troubles.  One that keeps no block's service down goes to the headline's block."""
        explained = {finding.number for finding in self._causes.findings if finding.basis.names_cause} - {None}
        for related in self._causes.related_troubles:
            if _is_bare_node_trouble(related.finding) and related.finding.links.caused_by in explained:
                continue  # it would say "cause unknown" right next to its cause
            if related.finding.number not in self._by_cause:
                drafts = self._drafts_of(related.finding.claim.outages) or [self._leading]
                drafts[0].related_troubles.append(related)

    def _share_out_other_troubles(self) -> None:
        """Add each other trouble to the block of a service that the trouble keeps down, omitting repeats."""
        repeats: set[int | None] = set()
        for group in alike_troubles(self._causes.findings, self._causes.other_troubles):
            repeats.update(finding.number for finding in group.others)
        for finding in self._causes.other_troubles:
            drafts = self._drafts_of(finding.claim.outages)
            is_told = finding.number in self._by_cause or finding.number in repeats
            if drafts and not is_told:
                drafts[0].related_troubles.append(RelatedTrouble(Phrase("Also"), finding))

    def share_out_steps(self) -> None:
        """Distribute the plan's steps among the blocks.

        A step that protects data goes to every block, and one that restores a service or repairs a fault to the blocks
        concerned.  A step that only restores services without a block is left to their findings.  The leading block
        gets the rest.
        """
        advised = {draft: draft.advised_work() for draft in self._by_cause.values()}
        # The steps that rejoin a replica keep it stopped during the repairs, so all repairs stay in one block.
        rejoins_replica = any(step.rejoin for step in self._plan)
        for step in self._plan:
            if step.purpose is Purpose.PROTECT:
                drafts = [*advised]
            elif step.restores and self._left_over.issuperset(step.restores):
                continue
            elif step.restores:
                drafts = self._drafts_of(step.restores)
            elif step.purpose is Purpose.REPAIR and not rejoins_replica:
                drafts = [draft for draft, work in advised.items() if not work.isdisjoint(_work_in(step))]
            else:
                drafts = []
            for draft in drafts or [self._leading]:
                draft.steps.append(step)

    def in_order(self) -> list[_Draft]:
        """Return the leading block, then the blocks in the order in which the plan restores services, then the rest."""
        drafts = [self._leading]
        for step in self._plan:
            drafts += self._drafts_of(step.restores)
        drafts += self._by_cause.values()
        return list(dict.fromkeys(drafts))

    def _drafts_of(self, resources: Sequence[str]) -> list[_Draft]:
        """Return the blocks to which the services of `resources` were added, each once."""
        drafts = [self._by_resource[name] for name in resources if name in self._by_resource]
        return list(dict.fromkeys(drafts))


def _is_bare_node_trouble(finding: Finding) -> bool:
    """Say whether `finding` has no evidence for a cause, and is about neither a resource nor an outage."""
    is_about_service = finding.resource or finding.claim.outages
    return finding.basis is Basis.NONE and not is_about_service


def _block(data: ClusterData, choice: Choice, causes: Causes, state: ServiceState, draft: _Draft) -> Block:
    """Return the finished block for `draft`, with the state line and the reasons node by node."""
    outages: list[Outage] = []
    resources: list[str] = []
    for service in draft.services:
        outages += service.outages
        resources += service.resources
    states = outage_lines(data, outages)
    # A block without services shows the past outage of the incident, unless its headline is on a later trouble.
    is_later_trouble = causes.first_fault is not None and causes.data_loss is None
    shows_past_outage = not draft.services and not is_later_trouble
    if shows_past_outage and choice.subject.incident:
        states = recovered_lines(data, choice.subject.incident, is_healthy=False)
    return Block(
        incident=draft.incident,
        services=tuple(service.name for service in draft.services if service.is_surely_down),
        state=next(states, None),
        headline=draft.headline,
        related_troubles=tuple(draft.related_troubles),
        steps=tuple(draft.steps),
        resources=tuple(sorted(resources)),
        node_lines=_node_lines(data, causes, state, draft),
        is_past=_is_past_beside_idle_node(data, state, draft),
    )


def _is_past_beside_idle_node(data: ClusterData, state: ServiceState, draft: _Draft) -> bool:
    """Say whether the headline of `draft` is on a failure that is over, while a node is down or in standby on request.

    Such a headline would read as the reason why the node runs nothing.
    """
    finding = draft.headline.finding
    if draft.services:
        return False
    if finding is None or finding.resource is None:
        return False
    if not finding.claim.failures or not have_run_since(data, [finding.resource], finding):
        return False
    if not state.members.down:
        return _has_only_later_standbys(data, state, finding)
    absences = present_state(data).facts(FactKind.ABSENT)
    return bool(absences) and all(absence.onset is Onset.REQUEST for absence in absences)


def _has_only_later_standbys(data: ClusterData, state: ServiceState, finding: Finding) -> bool:
    """Say whether nodes are in standby, and each only since the incidents of `finding` were over."""
    ends_us = (incident.end_us or END_OF_TIME for incident in incidents_about(data, finding))
    over_us = max(ends_us, default=END_OF_TIME)
    standbys = present_state(data).facts(FactKind.STANDBY)
    later = {standby.node for standby in standbys if is_later(standby.begin.earliest_us, over_us)}
    return bool(later) and later.issuperset(state.members.standby)


def _node_lines(data: ClusterData, causes: Causes, state: ServiceState, draft: _Draft) -> NodeLines | None:
    """Return the node-by-node reasons for the first service of `draft` that needs any; None if none does."""
    names = {service.name for service in draft.services}
    for own in causes.services:
        if own.service.name in names:
            lines = node_lines_of(data, own, state, causes.findings, draft.headline.finding)
            if lines:
                return lines
    return None
