"""Lists the possible subjects of a report, by degree of urgency.  `subject_choice.py` chooses among them."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from typing import NamedTuple

from ha_report.answer.healthy_headline import is_healthy, signs_of_trouble
from ha_report.answer.remaining_risks import resources_without_replica
from ha_report.answer.subject import Question, Subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import FailedOperation, base_name
from ha_report.cluster.model.service_state import ServiceState
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import PERIODIC_REPORT, QUICK_RECOVERY, RECENT_PAST
from ha_report.common.times import microseconds
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.fence_device_lapses import is_lapse_of_fence_device
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_failures import failures_by_fact
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.failure_records import failure_record
from ha_report.incidents.model import Incident
from ha_report.incidents.node_records import node_record
from ha_report.incidents.present_state import present_state
from ha_report.incidents.story.outdated import is_older_than_logs, is_outdated
from ha_report.incidents.their_findings import findings_by_number, incidents_about
from ha_report.incidents.unseen_interruptions import services_interrupted_unseen
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.step import LOCK_NOTICE, Purpose

_LOSSES = (FactKind.ABSENT, FactKind.FENCED, FactKind.SPLIT, FactKind.RAN_TWICE)


class Candidates:
    """The possible subjects.  Each method yields those of one degree of urgency, the best first."""

    def __init__(self, data: ClusterData, findings: Sequence[Finding], state: ServiceState, question: Question) -> None:
        self._data, self._state = data, state
        by_number = findings_by_number(data, findings)
        asked_us = question.asked_us
        incidents = []
        self._incidents: dict[int | None, Subject] = {}
        for incident in incidents_of(data):
            if _has_only_old_failures(data, incident, question.old_failures):
                continue
            own_findings = by_number.get(incident.number, [])
            if asked_us is None or _matters_now(data, incident, own_findings, asked_us):
                incidents.append(incident)
                self._incidents[incident.number] = Subject(incident, own_findings)
        self._latest_first = sorted(incidents, key=time_order, reverse=True)
        self._outside: dict[int | None, Subject] = {}  # the findings that belong to no incident
        for finding in by_number.get(None, ()):
            if asked_us is None or _was_going_on(finding, asked_us):
                self._outside[finding.number] = Subject(None, [finding])
        self._all_findings = findings
        self.findings: list[Finding] = []
        for finding in findings:
            if self._subject_of(finding) and not is_outdated(data, finding):
                self.findings.append(finding)
        self._current = [finding for finding in self.findings if finding.is_current]

    def lasting(self) -> Iterator[Subject]:
        """Yield the subjects whose harm lasts at the end of the files.

        They come in this order:
        1. the lasting incidents, the latest first, but those with a confirmed outage before the others;
        2. the subjects of findings that keep down a resource which no finding of those incidents does;
        3. the incidents that lost a node which is not back.
        """
        lasting = [incident for incident in self._latest_first if incident.lasts]
        lasting.sort(key=_is_outage_unconfirmed)  # the confirmed ones first
        explained: set[str] = set()
        for incident in lasting:
            subject = self._incidents[self._latest_alike(incident).number]
            for finding in subject.findings:
                explained.update(finding.claim.outages)
            yield subject
        for finding in self.findings:
            if not explained.issuperset(finding.claim.outages):
                yield from self._of([finding])
        for incident in self._latest_first:
            if _has_lost_node(self._data, incident):
                yield self._incidents[incident.number]

    def harming_a_running_service(self) -> Iterator[Subject]:
        """Yield the subjects in which a running service keeps failing monitors, logs errors, or lacks a replica."""
        failing = {service.name for service in self._state.flapping}
        failing.update(service.name for service in self._state.in_doubt)
        for incident in self._latest_first:
            failed = failing.intersection(fact.resource for fact in incident.troubles)
            if failed:
                failing -= failed
                yield self._incidents[incident.number]
        without_replica = resources_without_replica(self._data)
        for finding in self._current:
            has_cost_replica = finding.severity == "error" and base_name(finding.resource or "") in without_replica
            if has_cost_replica or _harms_service(finding):
                yield from self._of([finding])
        has_trouble_outside_incidents = any(
            finding.number in self._outside and _is_understood_trouble(finding) for finding in self._current
        )
        if not has_trouble_outside_incidents:  # a locked copy outranks only trouble that is over
            yield from self._of(filter(_hides_locked_copy, self._current))

    def past_interruptions(self) -> Iterator[Subject]:
        """The incidents that interrupted a service or lost a node, unless they ended a day before a later trouble."""
        since_us = 0
        for incident in self._past_incidents():
            subject = self._incidents[incident.number]
            if _last_sign_us(incident) < since_us:
                continue
            if was_disruptive(self._data, incident) and not _may_be_harmless(subject):
                yield subject
            elif _is_trouble(subject) and incident.begin.time_us:
                since_us = max(since_us, incident.begin.time_us - RECENT_PAST)

    def other_present_troubles(self) -> Iterator[Subject]:
        """The other errors and warnings that are not over, such as a broken fence device or maintenance mode."""
        troubles = [finding for finding in self._current if _is_understood_trouble(finding)]
        troubles.sort(key=lambda finding: is_recovered_fence_device(self._data, finding))
        return self._of(troubles)

    def other_past_troubles(self) -> Iterator[Subject]:
        """The other incidents, and the errors and warnings that belong to none."""
        for incident in self._past_incidents():
            subject = self._incidents[incident.number]
            if _is_trouble(subject):
                yield subject
        for finding in self.findings:
            if finding.severity != "notice" and finding.claim.depth is not Depth.ADVICE:
                yield from self._of([finding])

    def notices(self) -> Iterator[Subject]:
        """Yield the subject of the first finding, as the last resort for a headline.  Mere advice never qualifies.

        The finding qualifies in either of two cases:
        - It explains something in the status: a node that is down, or an old failure that is still listed.
        - There is nothing else to say: the cluster is not shown to be healthy, there are no other signs of trouble, and
          the finding is not an old notice on a node that is up.
        """
        first = next(iter(self.findings), None)
        if first is None or first.claim.depth is Depth.ADVICE:
            return
        data, state = self._data, self._state
        is_on_absent_node = first.node in {node.name for node in state.members.down}
        is_listed_failure = first.claim.topic is Topic.OLD_RECORD and first.is_current
        has_other_news = is_healthy(state, self.findings) or signs_of_trouble(data, self._all_findings)
        explains_status = is_on_absent_node or is_listed_failure
        is_only_news = not (has_other_news or _is_old_notice(data, first))
        if explains_status or is_only_news:
            yield from self._of([first])

    def disabled_in_session(self) -> Iterator[Subject]:
        """The resources that a command of a pasted session has stopped."""
        for finding in self._current:
            is_typed = any(map(present_state(self._data).settings.is_disabled_by_command, finding.claim.resources))
            if is_typed and finding.claim.topic is Topic.HELD_BACK:
                yield from self._of([finding])

    def errors_outside_incidents(self) -> Iterator[Subject]:
        """The errors that are not over, and that no incident explains."""
        for finding in self._current:
            if finding.severity == "error" and finding.number in self._outside:
                yield from self._of([finding])

    def stopped_nodes(self) -> Iterator[Subject]:
        """The nodes that are out of the cluster, and that a step would bring back."""
        for finding in self._current:
            if finding.restores_only_nodes:
                yield from self._of([finding])

    def broken_links(self) -> Iterator[Subject]:
        """The faults of the cluster's network that are not over."""
        for finding in self._current:
            if finding.claim.topic is not Topic.NETWORK or finding.severity == "notice":
                continue
            for fact_id in (*finding.claim.facts, *finding.claim.stated):
                fact = fact_with_id(self._data, fact_id)
                if fact.lasts and fact.kind in (FactKind.LINK_DOWN, FactKind.PING_LOST):
                    yield from self._of([finding])
                    break

    def possible_causes_of(self, unexplained: Incident) -> Iterator[Subject]:
        """Yield the subjects that may replace `unexplained`, an incident without findings, the best first.

        1. The lasting errors that belong to no incident.
        2. If the incident is a lasting outage with no trouble, such as a failure: the findings that keep a resource
           down.
        3. If none of its troubles has a known onset, as with a node that is simply offline: the present warnings and
           the notices that belong to no incident.
        """
        yield from self.errors_outside_incidents()
        if unexplained.lasts and not unexplained.troubles:
            for finding in self._current:
                if finding.keeps_down:
                    yield from self._of([finding])
        if all(fact.onset is Onset.UNKNOWN for fact in unexplained.troubles):
            for subject in chain(self.other_present_troubles(), self.notices()):
                if subject.incident is None:
                    yield subject

    def _latest_alike(self, incident: Incident) -> Incident:
        """Return the incident to show in place of the lasting `incident`; usually that is the same one.

        An incident that began with the loss of a node may last only because the files never show where its resources
        run. The latest incident that began with the loss of the same node then stands for it.
        """
        nodes = _lost_nodes(incident)
        if nodes and _is_outage_unconfirmed(incident):
            for other in self._latest_first:
                if not nodes.isdisjoint(_lost_nodes(other)):
                    return other
        return incident

    def _past_incidents(self) -> Iterator[Incident]:
        for incident in self._latest_first:
            if not is_older_than_logs(self._data, incident.span[1]):
                yield incident

    def _of(self, findings: Iterable[Finding]) -> Iterator[Subject]:
        """Yield the subject of each finding that has one."""
        for finding in findings:
            subject = self._subject_of(finding)
            if subject:
                yield subject

    def _subject_of(self, finding: Finding) -> Subject | None:
        """Return the subject of `finding`: the latest incident concerned, or else the lone finding.

        Returns None if that subject is not a candidate.
        """
        incidents = incidents_about(self._data, finding)
        if incidents:
            return self._incidents.get(incidents[-1].number)
        return self._outside.get(finding.number)


def _has_only_old_failures(data: ClusterData, incident: Incident, old: Sequence[FailedOperation]) -> bool:
    """Say whether `incident` is over, and consists only of the `old` failures."""
    if not old or not incident.troubles:
        return False
    if incident.lasts:
        return False
    old_calls = {(operation.resource, operation.node, operation.call) for operation in old}
    for fact in incident.troubles:
        failure = failures_by_fact(data).get(fact.id)
        if failure is None:
            return False
        latest = failure.operations[-1]
        if (latest.resource, latest.node, latest.call) not in old_calls:
            return False
    return True


def _matters_now(data: ClusterData, incident: Incident, findings: Sequence[Finding], asked_us: int) -> bool:
    """Say whether `incident` still matters at `asked_us`.

    It does if it is going on, if a node is missing, if `findings` show harm to a service or its data, or if a failure
    is still on record.
    """
    if incident.lasts or (incident.end_us or 0) >= asked_us:
        return True
    for fact in incident.troubles:
        if fact.kind is FactKind.ABSENT and fact.span[1] >= asked_us:
            return True
    if any(_harms_service(each) or _endangers_data(each) for each in findings if each.is_current):
        return True
    records = (failure_record(data, fact.id) for fact in incident.troubles)
    return any(record and record.is_unattended for record in records)


def _was_going_on(finding: Finding, asked_us: int) -> bool:
    """Say whether the trouble in `finding` was still going on at `asked_us`.

    It was unless it is known to have ended earlier. A finding that only quotes a message of unknown meaning has no
    known end, so it counts as going on for `PERIODIC_REPORT` after its time.
    """
    if finding.claim.depth is Depth.QUOTATION and finding.time:
        return asked_us - microseconds(finding.time) <= PERIODIC_REPORT
    return not finding.claim.over_us or finding.claim.over_us >= asked_us


class _TimeOrder(NamedTuple):
    last_trouble_us: int
    negated_number: int  # in a tie, the incident with the lower number counts as the later one


def time_order(incident: Incident) -> _TimeOrder:
    """Return the key that sorts `incident` by the time of the last trouble.  An undated incident sorts first."""
    times_us = [order_of(fact) for fact in incident.troubles if fact.time_us]
    last_trouble_us = max(times_us, default=incident.begin.time_us or 0)
    return _TimeOrder(last_trouble_us, negated_number=-(incident.number or 0))


def _last_sign_us(incident: Incident) -> int:
    """Return until when `incident` certainly went on.  Its end may be bounded only by a status of days later."""
    ends_us = (outage.end.earliest_us or 0 for outage in incident.outages if outage.end)
    return max([time_order(incident).last_trouble_us, *ends_us]) or END_OF_TIME


def _is_outage_unconfirmed(incident: Incident) -> bool:
    """Say whether `incident` lasts only because the files do not show where the resources run."""
    for outage in incident.outages:
        for fact in outage.facts:
            if fact.lasts and fact.kind is not FactKind.UNSEEN:
                return False
    return True


def _is_loss(trouble: Fact) -> bool:
    """Say whether `trouble` is the loss of a node.  A node that is simply offline may have been shut down long ago."""
    return trouble.kind in _LOSSES and trouble.onset is not Onset.UNKNOWN


def _lost_nodes(incident: Incident) -> set[str | None]:
    """Return the node with whose loss an incident began, if any."""
    if incident.troubles:
        first = incident.troubles[0]
        if first.kind is FactKind.ABSENT and _is_loss(first):
            return {first.node}
    return set()


def _may_be_harmless(subject: Subject) -> bool:
    """Say whether the incident of `subject` has no outage, no failed operation and no finding."""
    if subject.incident is None or subject.findings:
        return False
    has_failed_operation = any(fact.kind is FactKind.FAILED for fact in subject.incident.troubles)
    return not (subject.incident.outages or has_failed_operation)


def _has_lost_node(data: ClusterData, incident: Incident) -> bool:
    """Say whether an incident lost a node that is not known to be back."""
    for fact in incident.troubles:
        if fact.kind is not FactKind.ABSENT or not fact.node:
            continue
        is_lasting_loss = fact.lasts and _is_loss(fact)
        if is_lasting_loss and not node_record(data, fact.node).is_up:
            return True
    return False


def was_disruptive(data: ClusterData, incident: Incident) -> bool:
    """Say whether `incident` interrupted a service or lost a node.

    An incident with a trouble, such as a failure, did so if it has any outage, a lost node or a failed takeover. One
    without may be just a move that somebody asked for. It counts only if an outage surely took `QUICK_RECOVERY` or
    longer, and nothing suggests that the stop was planned.
    """
    if not incident.troubles:
        was_long = any((outage.length.earliest_us or 0) >= QUICK_RECOVERY for outage in incident.outages)
        return was_long and not incident.may_be_planned
    if incident.outages:
        return True
    return any(map(_is_loss, incident.troubles)) or bool(services_interrupted_unseen(data, incident))


def _harms_service(finding: Finding) -> bool:
    """Say whether `finding` is on a running service that keeps logging an error, a pending operation or a broken replica."""
    has_broken_replica = finding.claim.scope.is_about_replicas and finding.severity != "notice"
    return finding.claim.at_end.is_live_warning or finding.claim.at_end.is_pending or has_broken_replica


def _hides_locked_copy(finding: Finding) -> bool:
    """Say whether `finding` is on a node held back, where a lock file would also keep the replica from starting."""
    return finding.claim.topic is Topic.HELD_BACK and any(step.name[:1] == (LOCK_NOTICE,) for step in finding.steps)


def _endangers_data(finding: Finding) -> bool:
    """Say whether a step of `finding` protects data, as after the promotion of an outdated copy."""
    return any(step.purpose is Purpose.PROTECT for step in finding.steps)


def _is_understood_trouble(finding: Finding) -> bool:
    """Say whether `finding` is an error or warning that says more than a quoted message or advice."""
    return finding.severity != "notice" and finding.claim.depth < Depth.QUOTATION


def is_recovered_fence_device(data: ClusterData, finding: Finding) -> bool:
    """Say whether `finding` is only about a fence device that works again, with the failure still on record."""
    facts = [fact_with_id(data, fact_id) for fact_id in finding.claim.facts]
    return bool(facts) and all(is_lapse_of_fence_device(data, fact) for fact in facts)


def _is_trouble(subject: Subject) -> bool:
    """Say whether something went wrong in the incident of `subject` that is worth more than a notice."""
    has_only_notices = subject.findings and all(finding.severity == "notice" for finding in subject.findings)
    return bool(subject.incident and subject.incident.troubles and not has_only_notices)


def _is_old_notice(data: ClusterData, notice: Finding) -> bool:
    """Say whether a notice is on a node that is up, and from long before the end of the files."""
    if notice.node is None or not node_record(data, notice.node).is_up:
        return False
    end_us = data.window_us[1]
    if notice.time is None or end_us is None:
        return False
    return end_us - microseconds(notice.time) > RECENT_PAST
