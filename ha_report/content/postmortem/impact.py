"""The postmortem's Impact section: the downtime of each service."""

from collections.abc import Collection, Iterator, Sequence

from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME
from ha_report.content.answer.healthy_headline import has_logs
from ha_report.content.answer.past_outages import including_planned_stop
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.facts.all_facts import facts_during, facts_of
from ha_report.facts.effects import INTENDED_DOWNTIME, OUTAGES
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.time_bounds import is_later
from ha_report.incidents.all_incidents import planned_work_of
from ha_report.incidents.client_services import service_of
from ha_report.incidents.model import ServiceOutage, total_length
from ha_report.incidents.service_downtime import with_planned_stop
from ha_report.translation import Phrase
from ha_report.vendors.enqueue_replicas import enqueue_replicas
from ha_report.wording.resource_sentences import describe_total_downtime
from ha_report.wording.slots import Slots
from ha_report.wording.statements import Statement, describe_facts, statement_of
from ha_report.wording.times import for_how_long, since_phrase, time_formatter, when_phrase

_NOT_OVER = Phrase("The outage is not over")


def outages(scope: PostmortemScope) -> list[ServiceOutage]:
    """Return the outages of the incident's services that the files prove."""
    if scope.incident is None:
        return []
    return [each for each in scope.incident.outages if any(fact.kind is not FactKind.UNSEEN for fact in each.facts)]


def interruption_statement(scope: PostmortemScope) -> Statement | None:
    """Say for how long the service that was hit hardest was interrupted."""
    main = scope.incident.main_outage if scope.incident else None
    if scope.incident is None or main is None or main not in outages(scope):
        return None
    whole = [with_planned_stop(scope.data, each) for each in scope.incident.outages if each.service == main.service]
    length = including_planned_stop(for_how_long(total_length(each.elapsed for each in whole)), whole)
    if main.end is None and length and len(whole) > 1:
        text = Phrase("Service has been interrupted {length} in all, and is still down", length=length)
    elif main.end is None:
        text = Phrase("The outage has lasted {length} and is not over", length=length) if length else _NOT_OVER
    elif length and _hit_only_replicas(scope):
        text = Phrase("The replication of SAP's locks was interrupted {length}", length=length)
    elif length:
        text = Phrase("Service was interrupted {length}", length=length)
    else:
        text = Phrase("Service became available {when|}", when=when_phrase(main.end, time_formatter(scope.data)))
    return statement_of(text, main.facts)


def _hit_only_replicas(scope: PostmortemScope) -> bool:
    """Say whether nothing was down but enqueue replicas, which serve no clients, and what belongs to them."""
    replicas = set()
    for central, replica in enqueue_replicas(scope.data).items():
        service = service_of(scope.data, replica)
        if service and central not in service.resources:
            replicas.add(service.name)
    return all(outage.service in replicas for outage in outages(scope))


def impact_statements(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield how long each service was down, then which others may have been."""
    proven = outages(scope)
    for service_outages in grouped(proven, lambda outage: (outage.service, outage.end is None)).values():
        whole = [with_planned_stop(scope.data, outage) for outage in service_outages]
        yield _downtime_statement(scope, whole)
        if whole[0].includes_planned_stop:
            yield _planned_stop_statement(scope, whole[0], service_outages[0])
    unproven = _ended_unproven_outages(scope, {outage.service for outage in proven})
    for service, own in grouped(unproven, lambda outage: outage.service).items():
        length = for_how_long(total_length(outage.length for outage in own))
        text = Phrase("{service} may have been down {length|}", service=service, length=length)
        yield statement_of(text, [fact for outage in own for fact in outage.facts])
    down = {fact.resource for outage in (*proven, *unproven) for fact in outage.facts}
    facts = scope.incident.facts if scope.incident else ()
    possible_outages = {
        fact.resource: fact
        for fact in facts
        if fact.kind in OUTAGES and fact.resource not in down and is_user_service(scope.data, str(fact.resource))
    }
    unintended = (fact for fact in possible_outages.values() if fact.how not in INTENDED_DOWNTIME)
    yield from describe_facts(unintended, time_formatter(scope.data))


def _ended_unproven_outages(scope: PostmortemScope, told_services: Collection[str]) -> list[ServiceOutage]:
    outages = scope.incident.outages if scope.incident else ()
    lasting = {outage.service for outage in outages if outage.end is None}
    return [outage for outage in outages if outage.service not in told_services and outage.service not in lasting]


def _planned_stop_statement(scope: PostmortemScope, whole: ServiceOutage, unplanned: ServiceOutage) -> Statement:
    clock = time_formatter(scope.data)
    text = Phrase(
        "{service} was stopped as planned at {stopped}; the downtime from {enabled} on, when it was told to start, was unplanned",
        service=whole.service,
        stopped=clock(order_of(whole.facts[0])),
        enabled=clock(order_of(unplanned.facts[0])),
    )
    return statement_of(text, whole.facts)


def _downtime_statement(scope: PostmortemScope, service_outages: Sequence[ServiceOutage]) -> Statement:
    last = service_outages[-1]
    slots = Slots(
        fact=last.facts[0]._replace(begin=last.begin, end=last.end, occurrences=len(service_outages)),
        resources=last.service,
        number=1,
        nodes=(),
        length=for_how_long(total_length(outage.length for outage in service_outages)),
        since=since_phrase(last.begin, time_formatter(scope.data)),
    )
    is_dated = last.end or slots.length or slots.since
    text = describe_total_downtime(slots) if is_dated else Phrase("{service} is out of service", service=last.service)
    if last.end and last.end.latest_us and slots.length:
        text = Phrase("{what}, until {time}", what=text, time=time_formatter(scope.data)(last.end.latest_us))
    return statement_of(text, [fact for outage in service_outages for fact in outage.facts])


def range_explanation(scope: PostmortemScope) -> Iterator[str]:
    """Yield why the downtime is a range, if that is because the outage began unnoticed."""
    main = scope.incident.main_outage if scope.incident else None
    if main is None or main not in outages(scope):
        return
    first_us, last_us = main.begin
    if first_us and last_us and main.elapsed.latest_us and last_us - first_us > APPROXIMATE_TIME:
        clock = time_formatter(scope.data)
        yield Phrase(
            "The outage began at some time between {earliest} and {latest}.",
            earliest=clock(first_us),
            latest=clock(last_us),
        )


def isolation_caveat(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield that clients may have lost a service before it stopped, if it ran on a node that was cut off."""
    main = scope.incident.main_outage if scope.incident else None
    if scope.incident is None or main is None or not (node := main.facts[0].node):
        return
    split = next((fact for fact in scope.incident.troubles if fact.kind is FactKind.SPLIT), None)
    if split and split.time_us and is_later(main.begin.earliest_us, split.time_us + APPROXIMATE_TIME):
        text = Phrase(
            "If the loss of contact also cut clients off from {node}, their outage began by {time}",
            node=node,
            time=time_formatter(scope.data)(split.time_us),
        )
        yield statement_of(text, [split])


def planned_interruptions(scope: PostmortemScope) -> Iterator[Statement]:
    """Yield for how long planned work interrupted each service."""
    ended = (outage for work in planned_work_of(scope.data) for outage in work.outages if outage.end)
    proven = (outage for outage in ended if outage.facts[0].kind is not FactKind.UNSEEN)
    for service_outages in grouped(proven, lambda outage: outage.service).values():
        yield _downtime_statement(scope, service_outages)


def running_services(scope: PostmortemScope) -> list[Fact]:
    """Return the RAN facts of the services that are still running when the files end."""
    runs = facts_of(scope.data, FactKind.RAN)
    return [run for run in runs if run.lasts and run.resource and is_user_service(scope.data, run.resource)]


def is_uninterrupted(scope: PostmortemScope) -> bool:
    """Return whether logs and status together show that the services ran throughout."""
    data, state, finding = scope.data, scope.report.state, scope.finding
    has_status_and_logs = (
        state.has_status and running_services(scope) and not state.resources_unknown and has_logs(data)
    )
    kinds = (*OUTAGES, FactKind.FAILED, FactKind.RAN_TWICE, FactKind.SPLIT, FactKind.NO_QUORUM)
    troubles = facts_during(data, scope.incident.span if scope.incident else (START_OF_TIME, END_OF_TIME), *kinds)
    has_service_trouble = any(
        (fact.resource is None or is_user_service(data, fact.resource)) and fact.how != "disabled" for fact in troubles
    )
    has_service_error = (
        finding and finding.severity == "error" and finding.resource and is_user_service(data, finding.resource)
    )
    lacks_quorum = scope.report.cluster.quorum is False
    return bool(has_status_and_logs) and not (
        state.outages or state.hidden or has_service_trouble or has_service_error or lacks_quorum
    )
