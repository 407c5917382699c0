"""Chooses what a report is about.  Nothing else does: the headline and the plan follow from this choice."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import chain
from typing import NamedTuple

from ha_report.answer.healthy_headline import is_healthy, signs_of_trouble
from ha_report.answer.remaining_risks import resources_without_replica
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.cluster.time_tolerances import PERIODIC_REPORT, QUICK_RECOVERY, RECENT_PAST
from ha_report.common.times import microseconds
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.fence_device_lapses import is_lapse_of_fence_device
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_failures import failures_by_fact
from ha_report.facts.specifics import HoldCause
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.absences import Onset
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.history.service_state_model import ServiceState
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.story.outdated import is_older_than_logs, is_outdated
from ha_report.incidents.survived_troubles import was_survived
from ha_report.incidents.their_findings import findings_by_number, incidents_about
from ha_report.results.finding import Depth, Finding, Topic
from ha_report.results.step import LOCK_NOTICE, Purpose

_LOSSES = (FactKind.ABSENT, FactKind.FENCED, FactKind.SPLIT, FactKind.RAN_TWICE)


class Question(NamedTuple):
    """What the user asks about."""

    incident: Incident | None = None  # given with --incident
    # When `status` was asked about the present.  What was over by then counts only while the CIB records its failure.
    asked_us: int | None = None
    old_failures: tuple[FailedOperation, ...] = ()  # `status` tells these by itself


class Subject(NamedTuple):
    """An incident, or a trouble that belongs to none.  It has neither if nothing is worth a headline."""

    incident: Incident | None = None
    findings: Sequence[Finding] = ()  # all of the incident, or that on the trouble

    @property
    def down_resources(self) -> set[str]:
        """The resources that are still out of service in its incident."""
        outages = self.incident.outages if self.incident else ()
        return {fact.resource for outage in outages for fact in outage.facts if fact.resource and fact.lasts}


class Choice(NamedTuple):
    """What an answer is about, and what else it has to mention."""

    subject: Subject
    others: Sequence[Subject] = ()  # that are going on at the same time
    considered: Sequence[Finding] = ()  # all findings that were in question
    is_about_present: bool = False  # nobody asked what happened before
    is_chosen: bool = False  # the user has named the incident
    has_old_failures: bool = False  # the logs may not reach back to them

    def with_each_finding(self, replaced: Callable[[Finding], Finding]) -> "Choice":
        """Return the same choice with other versions of its findings, such as those that carry their evidence."""
        subject, *others = (
            each._replace(findings=tuple(map(replaced, each.findings))) for each in (self.subject, *self.others)
        )
        return self._replace(subject=subject, others=others, considered=tuple(map(replaced, self.considered)))


def choice_of_incident(
    incident: Incident, findings: Sequence[Finding], by_number: Mapping[int | None, Sequence[Finding]]
) -> Choice:
    """Return the choice of one incident, given all findings and those of each incident."""
    subject = Subject(incident, by_number.get(incident.number, ()))
    return Choice(subject, considered=findings if incident.lasts else (), is_chosen=True)


def choose_subject(
    data: ClusterData,
    findings: Sequence[Finding],
    state: ServiceState,
    question: Question,
) -> Choice:
    """Return the incident that the user has chosen, or else the first subject in the order of urgency."""
    if question.incident:
        return choice_of_incident(question.incident, findings, findings_by_number(data, findings))
    if question.asked_us is None and _is_unsettled(data, state):
        present = _most_urgent(data, findings, state, Question(asked_us=data.window_us[1]))
        if present.subject.findings and not _is_mere_lapse(data, present.subject.findings[0]):
            return _most_urgent(data, findings, state, question, present.subject)
    return _most_urgent(data, findings, state, question)


def _is_unsettled(data: ClusterData, state: ServiceState) -> bool:
    """Say whether the last status shows trouble or maintenance, so that the present matters more than any past incident."""
    if not state.has_status or (data.whole or data).asked != ALL_TIMES:
        return False
    present = present_state(data)
    is_unmanaged = any(fact.hold_cause is HoldCause.UNMANAGED for fact in present.facts(FactKind.HELD))
    is_in_maintenance = is_unmanaged or bool(present.facts(FactKind.MAINTENANCE))
    lacks_something = state.has_trouble or bool(resources_without_replica(data))
    return is_in_maintenance or lacks_something


def _most_urgent(
    data: ClusterData,
    findings: Sequence[Finding],
    state: ServiceState,
    question: Question,
    first: Subject | None = None,
) -> Choice:
    candidates = _Candidates(data, findings, state, question)
    urgent = [*candidates.lasting(), *candidates.harming_a_running_service()]
    subjects = chain(
        urgent,
        candidates.past_interruptions(),
        candidates.other_present_troubles(),
        candidates.other_past_troubles(),
        candidates.notices(),
    )
    subject = first or next(subjects, Subject())
    if subject.incident and not subject.findings:
        subject = next(candidates.possible_causes_of(subject.incident), subject)
    ongoing = chain(
        urgent, candidates.errors_outside_incidents(), candidates.stopped_nodes(), candidates.broken_links()
    )
    others = {id(each): each for each in ongoing}
    besides = [each for each in others.values() if each != subject]
    return Choice(
        subject,
        besides,
        candidates.findings,
        is_about_present=question.asked_us is not None,
        has_old_failures=bool(question.old_failures),
    )


def likely_subjects(data: ClusterData, question: Question) -> list[Incident]:
    """Return the incidents that `choose_subject` will probably name, as far as that shows without any finding."""
    lasting = [each for each in incidents_of(data) if each.lasts]
    if chosen := question.incident:
        return lasting if chosen.lasts else [chosen]
    return lasting or sorted(filter(_was_disruptive, incidents_of(data)), key=_last_trouble_us)[-1:]


class _Candidates:
    """The possible subjects.  Each method yields those of one degree of urgency, the best first."""

    def __init__(self, data: ClusterData, findings: Sequence[Finding], state: ServiceState, question: Question) -> None:
        self._data, self._state = data, state
        by_number = findings_by_number(data, findings)
        self.old_incidents = [each for each in incidents_of(data) if _has_only(data, each, question.old_failures)]
        incidents = [each for each in incidents_of(data) if each not in self.old_incidents]
        asked_us = question.asked_us
        if asked_us is not None:
            incidents = [
                each for each in incidents if _matters_now(data, each, by_number.get(each.number, ()), asked_us)
            ]
        self._incidents = {each.number: Subject(each, by_number.get(each.number, [])) for each in incidents}
        self._latest_first = sorted(incidents, key=_last_trouble_us, reverse=True)
        self._outside = {
            finding.number: Subject(None, [finding])
            for finding in by_number.get(None, ())
            if asked_us is None or _is_current(finding, asked_us)
        }
        self._all_findings = findings
        self.findings = [each for each in findings if self._subject_of(each) and not is_outdated(data, each)]

    def lasting(self) -> Iterator[Subject]:
        """A service is down, a service is in doubt, or a node is lost.  A ban that is left over does not count."""
        lasting = sorted((each for each in self._latest_first if each.lasts), key=_is_only_in_doubt)
        subjects = [self._incidents[self._latest_alike(each).number] for each in lasting]
        yield from subjects
        explained = {name for subject in subjects for finding in subject.findings for name in finding.claim.outages}
        yield from self._of(each for each in self.findings if not explained.issuperset(each.claim.outages))
        yield from (self._incidents[each.number] for each in self._latest_first if _has_lost_node(self._data, each))

    def harming_a_running_service(self) -> Iterator[Subject]:
        """It keeps failing its checks or repeating an error, or has no usable replica."""
        failing = {service.name for service in self._state.flapping} | {each.name for each in self._state.in_doubt}
        for incident in self._latest_first:
            if failed := failing.intersection(fact.resource for fact in incident.troubles):
                failing -= failed
                yield self._incidents[incident.number]
        without_replica = resources_without_replica(self._data)
        for finding in self._present():
            has_cost_replica = finding.severity == "error" and base_name(finding.resource or "") in without_replica
            if has_cost_replica or _harms_service(finding):
                yield from self._of([finding])
        others = (each for each in self._present() if each.number in self._outside)
        if not any(map(_is_understood_trouble, others)):  # it only outranks what is over
            yield from self._of(each for each in self._present() if _hides_locked_copy(each))

    def past_interruptions(self) -> Iterator[Subject]:
        """The incidents that interrupted a service or lost a node."""
        subjects = (self._incidents[each.number] for each in self._past_incidents() if _was_disruptive(each))
        return (each for each in subjects if not _may_be_harmless(each))

    def other_present_troubles(self) -> Iterator[Subject]:
        """Such as a broken fence device, or maintenance mode."""
        troubles = filter(_is_understood_trouble, self._present())
        return self._of(sorted(troubles, key=lambda each: _is_mere_lapse(self._data, each)))

    def other_past_troubles(self) -> Iterator[Subject]:
        """The other incidents, and the errors and warnings that belong to none."""
        subjects = (self._incidents[each.number] for each in self._past_incidents() if each.troubles)
        yield from (each for each in subjects if not _are_only_notices(each.findings))
        yield from self._of(
            each for each in self.findings if each.severity != "notice" and each.claim.depth is not Depth.ADVICE
        )

    def notices(self) -> Iterator[Subject]:
        """The first notice, if it explains what a status shows, or if nothing else can be said."""
        first = next(iter(self.findings), None)
        if first is None or first.claim.depth is Depth.ADVICE:
            return
        data, state = self._data, self._state
        is_on_absent_node = first.node in {node.name for node in state.members.down}
        is_listed_failure = first.claim.topic is Topic.OLD_RECORD and first.claim.over_us is None
        has_other_news = is_healthy(state, self.findings) or signs_of_trouble(data, self._all_findings)
        explains_status = is_on_absent_node or is_listed_failure
        is_only_news = not (has_other_news or _is_old_notice(data, first))
        if explains_status or is_only_news:
            yield from self._of([first])

    def errors_outside_incidents(self) -> Iterator[Subject]:
        """The errors that are not over, and that no incident explains."""
        return self._of(each for each in self._present() if each.severity == "error" and each.number in self._outside)

    def stopped_nodes(self) -> Iterator[Subject]:
        """The nodes that are out of the cluster, and that a step would bring back."""
        return self._of(each for each in self._present() if each.restores_only_nodes)

    def broken_links(self) -> Iterator[Subject]:
        """The faults of the cluster's network that last."""
        for finding in self._present():
            if finding.claim.topic is Topic.NETWORK and finding.severity != "notice":
                facts = (fact_with_id(self._data, each) for each in (*finding.claim.facts, *finding.claim.stated))
                if any(fact.lasts and fact.kind in (FactKind.LINK_DOWN, FactKind.PING_LOST) for fact in facts):
                    yield from self._of([finding])

    def possible_causes_of(self, unexplained: Incident) -> Iterator[Subject]:
        """The errors outside all incidents.  For a mere state, such as a stopped resource, a lesser finding will do."""
        yield from self.errors_outside_incidents()
        if unexplained.lasts and not unexplained.troubles:  # a known obstacle says more than a bare outage
            obstacles = (each for each in self._present() if each.claim.outages)
            yield from self._of(each for each in obstacles if not was_survived(self._data, each))
        if all(fact.onset is Onset.UNKNOWN for fact in unexplained.troubles):
            lesser = chain(self.other_present_troubles(), self.notices())
            yield from (subject for subject in lesser if subject.incident is None)

    def _latest_alike(self, incident: Incident) -> Incident:
        """Return the latest loss of the same node, if an incident lasts only because the files lose sight of a service."""
        nodes = _lost_nodes(incident) if _is_only_in_doubt(incident) else set()
        alike = (each for each in self._latest_first if not nodes.isdisjoint(_lost_nodes(each)))
        return next(alike) if nodes else incident

    def _present(self) -> Iterator[Finding]:
        return (finding for finding in self.findings if finding.claim.over_us is None)

    def _past_incidents(self) -> Iterator[Incident]:
        return (each for each in self._latest_first if not is_older_than_logs(self._data, each.span[1]))

    def _of(self, findings: Iterable[Finding]) -> Iterator[Subject]:
        return (subject for finding in findings if (subject := self._subject_of(finding)))

    def _subject_of(self, finding: Finding) -> Subject | None:
        """Return the finding's latest incident, or itself if it has none; None if that is out of the question."""
        if incidents := incidents_about(self._data, finding):
            return self._incidents.get(incidents[-1].number)
        return self._outside.get(finding.number)


def _has_only(data: ClusterData, incident: Incident, old: Sequence[FailedOperation]) -> bool:
    """Say whether an incident is over, and consists of the `old` failures."""
    if not old or incident.lasts:
        return False
    calls = {(each.resource, each.node, each.call) for each in old}
    failures = [failures_by_fact(data).get(fact.id) for fact in incident.troubles]
    latest = (failure and failure.operations[-1] for failure in failures)
    return bool(failures) and all(each and (each.resource, each.node, each.call) in calls for each in latest)


def _matters_now(data: ClusterData, incident: Incident, findings: Sequence[Finding], asked_us: int) -> bool:
    """Say whether an incident was going on, had a node or a replica missing, or has a failure that is still on record."""
    absences = (fact for fact in incident.troubles if fact.kind is FactKind.ABSENT)
    was_going_on = incident.lasts or (incident.end_us or 0) >= asked_us
    if was_going_on or any(fact.span[1] >= asked_us for fact in absences):
        return True
    unresolved = (each for each in findings if each.claim.over_us is None)
    if any(_harms_service(each) or _endangers_data(each) for each in unresolved):
        return True
    failures = (failures_by_fact(data).get(fact.id) for fact in incident.troubles)
    return any(failure and not is_cleaned_up(data, failure) for failure in failures)


def _is_current(finding: Finding, asked_us: int) -> bool:
    """Say whether a trouble was not over.  Nothing ends a message of unknown meaning, so only its age counts."""
    if finding.claim.depth is Depth.QUOTATION and finding.time:
        return asked_us - microseconds(finding.time) <= PERIODIC_REPORT
    return (finding.claim.over_us or asked_us) >= asked_us


def _last_trouble_us(incident: Incident) -> tuple[int, int]:
    """Return the key for the order of time.  An incident without a time counts as the oldest."""
    times_us = [order_of(fact) for fact in incident.troubles if fact.time_us]
    return max(times_us, default=incident.begin.time_us or 0), -(incident.number or 0)


def _is_only_in_doubt(incident: Incident) -> bool:
    lasting = (fact for outage in incident.outages for fact in outage.facts if fact.lasts)
    return all(fact.kind is FactKind.UNSEEN for fact in lasting)


def _is_loss(trouble: Fact) -> bool:
    """Say whether a node was lost.  One that is simply offline may have been shut down long ago."""
    return trouble.kind in _LOSSES and trouble.onset is not Onset.UNKNOWN


def _lost_nodes(incident: Incident) -> set[str | None]:
    return {fact.node for fact in incident.troubles[:1] if fact.kind is FactKind.ABSENT and _is_loss(fact)}


def _may_be_harmless(subject: Subject) -> bool:
    """Say whether no service stopped, no operation failed, and no rule found fault with an incident."""
    if subject.incident is None or subject.findings:
        return False
    has_failed_operation = any(fact.kind is FactKind.FAILED for fact in subject.incident.troubles)
    return not (subject.incident.outages or has_failed_operation)


def _has_lost_node(data: ClusterData, incident: Incident) -> bool:
    """Say whether a node that an incident took out of the cluster is known to be away still."""
    absences = (fact for fact in incident.troubles if fact.kind is FactKind.ABSENT and fact.lasts)
    return any(is_node_up(data, fact.node) is not True for fact in absences if fact.node and _is_loss(fact))


def _was_disruptive(incident: Incident) -> bool:
    if not incident.troubles:  # a short stop for no visible reason is most likely a move that somebody asked for
        was_long = any((outage.length.earliest_us or 0) >= QUICK_RECOVERY for outage in incident.outages)
        return was_long and not incident.may_be_planned
    return bool(incident.outages) or any(map(_is_loss, incident.troubles))


def _harms_service(finding: Finding) -> bool:
    """Say whether a running service keeps logging an error, or its replica is broken."""
    has_broken_replica = finding.claim.scope.is_about_replicas and finding.severity != "notice"
    return finding.claim.at_end.is_live_warning or has_broken_replica


def _hides_locked_copy(finding: Finding) -> bool:
    """Say whether a node is held back, and its copy of replicated data could not start even if it were not."""
    return finding.claim.topic is Topic.HELD_BACK and any(step.name[:1] == (LOCK_NOTICE,) for step in finding.steps)


def _endangers_data(finding: Finding) -> bool:
    """Say whether a copy has to be saved before its node rejoins, as after the promotion of an outdated one."""
    return any(step.purpose is Purpose.PROTECT for step in finding.steps)


def _is_understood_trouble(finding: Finding) -> bool:
    return finding.severity != "notice" and finding.claim.depth < Depth.QUOTATION


def _is_mere_lapse(data: ClusterData, finding: Finding) -> bool:
    """Say whether a finding is about a fence device that works again, though its failure is still on record."""
    facts = [fact_with_id(data, fact_id) for fact_id in finding.claim.facts]
    return bool(facts) and all(is_lapse_of_fence_device(data, fact) for fact in facts)


def _are_only_notices(findings: Sequence[Finding]) -> bool:
    return bool(findings) and all(finding.severity == "notice" for finding in findings)


def _is_old_notice(data: ClusterData, notice: Finding) -> bool:
    """Say whether a notice is on a node that is up, and from long before the end of the files."""
    if notice.node is None or not is_node_up(data, notice.node):
        return False
    end_us = data.window_us[1]
    if notice.time is None or end_us is None:
        return False
    return end_us - microseconds(notice.time) > RECENT_PAST
