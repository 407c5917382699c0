"""Decides what an answer says about causes: the headline, the troubles beside it, and the obstacles on each node.

The words used here:
- subject: what the answer is about, either an incident with its findings or a lone finding. A `Choice` has the subject,
  the other subjects that are going on, and all findings `considered`. It `is_chosen` if the user named the incident.
- fault: the headline on how the subject began, such as "node01 was lost".
- lead: a headline that outranks the fault, such as "web is banned from node02" if that is why web is still down.
- related trouble: a finding shown beside the headline under a label, such as "Also blocking" or "Earlier".
- other trouble: a finding on something else that is wrong at the same time.
- survived: said of a finding whose resources have all run again since the trouble.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.answer.headline import finding_on_fault, headline_of, headline_on, related_troubles_of
from ha_report.answer.healthy_headline import no_failure_headline
from ha_report.answer.lost_writes import lost_writes_headline
from ha_report.answer.present_obstacle import (
    does_fault_outrank,
    is_fault_over,
    is_unrelated_past_failure,
    present_obstacle,
)
from ha_report.answer.subject import Choice, Subject
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.model.service_state import ServiceState
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind, order_of
from ha_report.incidents.client_services import ClientService, service_of
from ha_report.incidents.failure_records import explained_records
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_records import ServiceRecord, service_record, with_findings
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from reports.summary.answer_data import DataLoss, Headline, RelatedTrouble

ALSO_BLOCKING = Phrase("Also blocking")


class Causes(NamedTuple):
    """The findings that an answer shows, each in its role."""

    headline: Headline
    fault: Headline  # on how the subject began; it is the headline, too, unless something else is more urgent
    related_troubles: tuple[RelatedTrouble, ...]  # of the same incident, or in the way of the same services
    other_troubles: tuple[Finding, ...]
    findings: tuple[Finding, ...]  # the headline's finding, then the related troubles, then the other troubles
    data_loss: DataLoss | None
    services: tuple[ServiceRecord, ...]  # those of the incident, and all that are down
    survived: frozenset[int | None]  # the numbers of the findings whose services have run since

    @property
    def first_fault(self) -> Headline | None:
        """The fault, if the headline is on a later trouble."""
        return None if self.fault is self.headline else self.fault

    @property
    def of_outages(self) -> list[Finding]:
        """The findings that say why a service is down, rather than why one node cannot run the service."""
        return [each for each in self.findings if each.claim.outages and each.number not in self.survived]


class _Lead(NamedTuple):
    """A headline that takes precedence over the first fault, and the label under which that fault is then shown."""

    headline: Headline
    fault_label: str
    data_loss: DataLoss | None = None
    passed: tuple[Finding, ...] = ()  # troubles between the fault and this headline that are over, and are not shown


def causes_of(data: ClusterData, choice: Choice, findings: Sequence[Finding], state: ServiceState) -> Causes:
    """Decide the headline and the other causes to show for `choice`.  `findings` cover all incidents."""
    fault = headline_of(data, choice.subject) or no_failure_headline(data, choice.considered, findings, state)
    services = with_findings([service_record(data, service) for service in _services_of(data, choice)], findings)
    related = list(related_troubles_of(data, choice.subject, fault.finding))
    others = _other_troubles(data, choice, fault, related)
    # Findings from outside the incident may keep services down too.  Those on the subject's services count as related.
    behind_obstacles = _numbers_of_findings_behind(services)
    down = choice.subject.down_resources
    for finding in _earlier_obstacles(choice, services, others):
        if down.isdisjoint(finding.claim.outages):
            others.append(finding)
        elif finding.claim.was_survived and finding.number not in behind_obstacles:
            related.append(RelatedTrouble(Phrase("Earlier"), finding))
        else:
            related.append(RelatedTrouble(ALSO_BLOCKING, finding))
    lead = _lead(data, choice, fault, related, others)
    if lead:  # the fault gives up the headline, and becomes the first related trouble
        related = [each for each in related if not _is_among(each.finding, (lead.headline.finding, *lead.passed))]
        if fault.finding:  # a fault without a finding appears only in the events
            related.insert(0, RelatedTrouble(lead.fault_label, fault.finding))
    headline = lead.headline if lead else fault
    placed = {finding.number for finding in _findings_in(headline, related, ())}
    others = _without_duplicates(others, excluded=placed)
    shown = _findings_in(headline, related, others)
    survived = (each.number for each in shown if each is not headline.finding and each.claim.was_survived)
    return Causes(
        headline=headline,
        fault=fault,
        related_troubles=tuple(related),
        other_troubles=tuple(others),
        findings=shown,
        data_loss=lead.data_loss if lead else None,
        services=services,
        survived=frozenset(survived),
    )


def _numbers_of_findings_behind(services: Sequence[ServiceRecord]) -> set[int | None]:
    """Return the numbers of the findings that explain an obstacle of any of the services."""
    numbers = set()
    for service in services:
        for hold in service.holds:
            if hold.finding:
                numbers.add(hold.finding.number)
    return numbers


def _without_duplicates(findings: Sequence[Finding], excluded: set[int | None]) -> list[Finding]:
    """Return `findings` with each number once, omitting the numbers in `excluded`."""
    by_number = {}
    for finding in findings:
        if finding.number not in excluded:
            by_number[finding.number] = finding
    return list(by_number.values())


def _findings_in(
    headline: Headline, related: Sequence[RelatedTrouble], others: Sequence[Finding]
) -> tuple[Finding, ...]:
    leading = [headline.finding] if headline.finding else []
    return *leading, *(each.finding for each in related), *others


def _is_among(finding: Finding, findings: Sequence[Finding | None]) -> bool:
    return any(finding is each for each in findings)


def _services_of(data: ClusterData, choice: Choice) -> list[ClientService]:
    """Return the services whose present state belongs to the answer on `choice`.

    If the user named the incident, these are only its services that are still down. Otherwise they are all services of
    the incident, and any others that should be running but are not.
    """
    incident = choice.subject.incident
    if choice.is_chosen:
        resources = sorted(choice.subject.down_resources)
    else:
        resources = []
        if incident:
            resources = [fact.resource for fact in incident.facts if fact.resource]
        resources += sorted(present_state(data).unintended_outages)
    services: dict[str, ClientService] = {}
    for name in dict.fromkeys(resources):
        if service := service_of(data, name):
            services.setdefault(service.name, service)
    return list(services.values())


def _lead(
    data: ClusterData, choice: Choice, fault: Headline, related: Sequence[RelatedTrouble], others: Sequence[Finding]
) -> _Lead | None:
    """Return the headline that outranks `fault`; None if the fault stays the headline.

    The candidates are, in order:
    1. the obstacle that matters now (see `present_obstacle`), unless it only describes the effect of a certain fault;
    2. without such an obstacle, the disabling of a service after it had recovered;
    3. a loss of data, once nothing is down.

    The fault is then labelled "Earlier" if it is over, and otherwise "How it began".
    """
    incident = choice.subject.incident
    if incident is None:
        return None
    if obstacle := present_obstacle(data, choice):
        if is_fault_over(data, incident, obstacle):
            passed = []
            for trouble in related:
                if is_unrelated_past_failure(data, trouble.finding, obstacle):
                    passed.append(trouble.finding)
            return _Lead(headline_on(obstacle), Phrase("Earlier"), passed=tuple(passed))
        fault_outranks_obstacle = does_fault_outrank(fault.finding, obstacle, related)
        if not fault_outranks_obstacle:
            return _Lead(headline_on(obstacle), Phrase("How it began"))
    elif disabling := _later_disabling(data, choice, incident, others):
        return _Lead(headline_on(disabling), Phrase("Earlier"))
    if loss := lost_writes_headline(data, incident, fault.finding, _findings_in(fault, related, others)):
        headline, data_loss = loss
        return _Lead(headline, Phrase("How it began"), data_loss)
    return None


def _later_disabling(
    data: ClusterData, choice: Choice, incident: Incident, others: Sequence[Finding]
) -> Finding | None:
    """Return the finding among `others` that a service was disabled after recovering from `incident`, if any.

    For example, web failed and was restarted, and then somebody set its target-role to Stopped.
    """
    if incident.lasts or choice.is_chosen:
        return None
    disabled = set()
    for outage in incident.outages:
        for fact in outage.facts:
            # A HELD fact says that the cluster leaves the resource alone or stopped; an intended one was asked for.
            holds = present_state(data).facts_of_resource(str(fact.resource), FactKind.HELD)
            if any(hold.is_intended and order_of(hold) > order_of(fact) for hold in holds):
                disabled.add(fact.resource)
    for finding in others:
        if finding.claim.topic is Topic.HELD_BACK and not disabled.isdisjoint(finding.claim.resources):
            return finding
    return None


def _earlier_obstacles(choice: Choice, services: Sequence[ServiceRecord], others: Sequence[Finding]) -> list[Finding]:
    """Return the findings from outside the incident that keep one of `services` down, such as a leftover ban.

    They are the `others` that a service has survived, the failures that still ban a service from a node, and the
    findings on outages that nothing else would end.
    """
    survived = [each for each in others if each.claim.was_survived]
    found = [*survived, *_findings_behind_bans(services), *_findings_on_remaining_outages(choice, others)]
    own = {finding.number for finding in choice.subject.findings}
    return _without_duplicates(found, excluded=own)


def _findings_behind_bans(services: Sequence[ServiceRecord]) -> list[Finding]:
    """Return the findings on the failures for which a service that is down is banned from a node."""
    found = []
    for service in services:
        for hold in service.holds:
            is_blocking_ban = service.is_down and hold.kind is HoldKind.FAILURES
            if not is_blocking_ban:
                continue
            if hold.finding and hold.finding.claim.outages:
                found.append(hold.finding)
    return found


def _findings_on_remaining_outages(choice: Choice, others: Sequence[Finding]) -> list[Finding]:
    """Return the findings that restore a service which neither the subject's findings nor `others` restore.

    The considered findings of `choice` are taken in turn, and one is kept only if its steps bring back a resource that
    no finding before it does.
    """
    found = []
    restored: set[str] = set()
    for finding in (*choice.subject.findings, *others):
        if finding.restores_service and not finding.claim.was_survived:
            restored.update(finding.claim.outages)
    for finding in choice.considered:
        is_off_topic = choice.is_chosen and choice.subject.down_resources.isdisjoint(finding.claim.outages)
        if is_off_topic or not finding.restores_service:
            continue
        if not restored.issuperset(finding.claim.outages):
            restored.update(finding.claim.outages)
            found.append(finding)
    return found


def _other_troubles(
    data: ClusterData, choice: Choice, fault: Headline, related: Sequence[RelatedTrouble]
) -> list[Finding]:
    """Return the causes of the ongoing troubles outside the subject of `choice`.

    If there is no subject and the cluster is not healthy, any finding may be the clue, so all but advice are returned.
    """
    has_no_subject = choice.subject == Subject()  # an empty subject: nothing was worth a headline
    if has_no_subject and not fault.is_healthy:
        return [each for each in choice.considered if not each.claim.is_about_future]
    own = {finding.number for finding in choice.subject.findings}
    shown = set(fault.evidence)
    for trouble in related:
        shown.update(trouble.finding.evidence)
    others = []
    for subject in choice.others:
        for finding in _main_causes(data, subject):
            if finding.resource in choice.subject.down_resources and _was_put_right_by_restart(data, finding):
                continue
            is_told = finding.number in own or _repeats_shown_proof(finding, shown)
            if not is_told and not _is_past_lag_from_same_cause(finding, fault.finding):
                others.append(finding)
    return others


def _was_put_right_by_restart(data: ClusterData, finding: Finding) -> bool:
    """Say whether `finding` keeps nothing down, and its resource has started again wherever it had failed."""
    records = explained_records(data, finding)
    return bool(records) and not finding.claim.outages and all(record.was_restarted for record in records)


def _is_past_lag_from_same_cause(finding: Finding, leading: Finding | None) -> bool:
    """Say whether `finding` is on a replica's past lag, with the same symptom and node as `leading`."""
    # The finding on a lag names its resource only while the lag lasts.
    is_past_gap = finding.claim.scope.is_about_replicas and finding.resource is None
    if leading is None or not is_past_gap:
        return False
    return finding.symptom is not None and (finding.symptom, finding.node) == (leading.symptom, leading.node)


def _repeats_shown_proof(finding: Finding, shown: set[Evidence]) -> bool:
    """Say whether `finding` is a mere warning that quotes one of the lines already `shown` as proof."""
    has_nothing_to_do = finding.severity == "warning" and not finding.steps
    is_mere_warning = finding.claim.at_end.is_live_warning or has_nothing_to_do
    return is_mere_warning and not shown.isdisjoint(finding.evidence)


def _main_causes(data: ClusterData, subject: Subject) -> list[Finding]:
    """Return the findings that stand for `subject` when the answer is about another subject.

    Of the subject's fault and related troubles, only the current ones count. All that keep a service down are
    returned, the present obstacle first. If none does, only the first is returned.
    """
    fault = finding_on_fault(data, subject)
    findings = [fault] if fault else []
    findings += [related.finding for related in related_troubles_of(data, subject, fault)]
    current = [finding for finding in findings if finding.is_current]
    with_outages = [finding for finding in current if finding.claim.outages]
    if not with_outages:
        return current[:1]
    obstacle = present_obstacle(data, Choice(subject))
    with_outages.sort(key=lambda finding: finding is not obstacle)  # the obstacle first
    return with_outages
