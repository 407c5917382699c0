"""Chooses the subject of a report: an incident, or a finding outside any.  The headline and the plan follow from it.

`choose_subject` turns the user's `Question` into a `Choice`: the `Subject` that gets the headline, and the other
subjects that are going on at the same time. Unless the user names an incident, the most urgent candidate wins:
1. a service that is down, or a node that is lost;
2. harm to a running service, such as repeated failures or a broken replica;
3. a past outage, unless another trouble followed it a day later or more;
4. any other present trouble, then any other past trouble, and last a mere notice.
"""

from collections.abc import Mapping, Sequence
from itertools import chain

from ha_report.answer.remaining_risks import resources_without_replica
from ha_report.answer.subject import Choice, Question, Subject
from ha_report.answer.subject_candidates import Candidates, is_recovered_fence_device, time_order, was_disruptive
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData
from ha_report.cluster.model.service_state import ServiceState
from ha_report.cluster.model.state_causes import Onset
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import HoldCause
from ha_report.incidents.account.fault import is_harmless_hold
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.their_findings import finding_in_place_of, findings_by_number
from ha_report.results.finding import Finding


def choice_of_incident(
    incident: Incident, findings: Sequence[Finding], by_number: Mapping[int | None, Sequence[Finding]]
) -> Choice:
    """Return the choice for an `incident` that the user named.  `by_number` groups `findings` by incident."""
    subject = Subject(incident, by_number.get(incident.number, ()))
    if stand_in := finding_in_place_of(incident, by_number):
        subject = Subject(None, [stand_in])
    return Choice(subject, considered=findings if incident.lasts else (), is_chosen=True)


def choose_subject(
    data: ClusterData,
    findings: Sequence[Finding],
    state: ServiceState,
    question: Question,
) -> Choice:
    """Return what the answer to `question` is about.

    1. If the user has named an incident, that is the subject.
    2. If the question is about the whole history, but the last status shows trouble or maintenance, the subject is the
       one that `status` would have chosen at the end of the files. That subject must have a current finding, and be more
       than a fence device that works again.
    3. Otherwise, it is the most urgent candidate, in the order given at the top of this module.
    """
    if question.incident:
        return choice_of_incident(question.incident, findings, findings_by_number(data, findings))
    if question.asked_us is None and _is_unsettled(data, state):
        # Lead with what `status` would have led with at the end of the files.
        present = _most_urgent(data, findings, state, Question(asked_us=data.window_us[1]))
        is_current = any(finding.is_current for finding in present.subject.findings)
        if is_current and not is_recovered_fence_device(data, present.subject.findings[0]):
            return _most_urgent(data, findings, state, question, preferred=present.subject)
    return _most_urgent(data, findings, state, question)


def _is_unsettled(data: ClusterData, state: ServiceState) -> bool:
    """Say whether the last status shows trouble or maintenance, so that the present matters more than any past incident."""
    if not state.has_status or (data.whole or data).asked != ALL_TIMES:  # a period was asked for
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
    preferred: Subject | None = None,
) -> Choice:
    """Choose the `preferred` subject or else the most urgent one, and list the other troubles that go on.

    A subject that explains too little is replaced, if there is a better one:
    - Nodes that are offline for no known reason give way to a resource that a pasted command has disabled.
    - An incident without findings gives way to a finding that may be its cause.
    """
    candidates = Candidates(data, findings, state, question)
    urgent = [*candidates.lasting(), *candidates.harming_a_running_service()]
    subjects = chain(
        urgent,
        candidates.past_interruptions(),
        candidates.other_present_troubles(),
        candidates.other_past_troubles(),
        candidates.notices(),
    )
    subject = preferred or next(subjects, Subject())
    if _is_only_absence(subject):
        subject = next(candidates.disabled_in_session(), subject)
    if subject.incident and not subject.findings:
        causes = candidates.possible_causes_of(subject.incident)
        subject = next((each for each in causes if not all(map(is_harmless_hold, each.findings))), subject)
    ongoing = chain(
        urgent, candidates.errors_outside_incidents(), candidates.stopped_nodes(), candidates.broken_links()
    )
    others: dict[int, Subject] = {}  # by identity, as a subject may be listed twice and is not hashable
    for other in ongoing:
        if other != subject:
            others[id(other)] = other
    return Choice(
        subject,
        list(others.values()),
        candidates.findings,
        is_about_present=question.asked_us is not None,
        has_old_failures=bool(question.old_failures),
    )


def likely_subjects(data: ClusterData, question: Question) -> list[Incident]:
    """Return the incidents that `choose_subject` will probably choose, judging without the findings."""
    if question.incident and not question.incident.lasts:
        return [question.incident]
    lasting = [incident for incident in incidents_of(data) if incident.lasts]
    if lasting:
        return lasting
    disruptive = [incident for incident in incidents_of(data) if was_disruptive(data, incident)]
    return sorted(disruptive, key=time_order)[-1:]


def _is_only_absence(subject: Subject) -> bool:
    """Say whether `subject` is only that nodes are offline, since a time and for a reason that the files do not show."""
    incident = subject.incident
    if incident is None or incident.outages:
        return False
    if any(finding.basis.names_cause for finding in subject.findings):
        return False
    return all(fact.onset is Onset.UNKNOWN and fact.begin.earliest_us is None for fact in incident.troubles)
