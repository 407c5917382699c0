"""Says what an incident cost: the first sentence of the summary, and the section on its impact.

All downtime is that of the list.
"""

from collections.abc import Iterator, Sequence

from ha_report.answer.data_at_risk import is_part_of
from ha_report.answer.healthy_headline import has_logs
from ha_report.answer.outage_names import service_name
from ha_report.answer.remaining_risks import NO_REPLICA
from ha_report.cluster.config.lookups import is_promotable, primitives_in
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME
from ha_report.common.phrases import abbreviated_list
from ha_report.common.times import SECOND, instant
from ha_report.common.translation import Phrase
from ha_report.copies.data_warnings import DataRisk, data_warnings
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum
from ha_report.history.periods import history_of
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.model import ServiceOutage
from ha_report.incidents.service_downtime import with_planned_stop
from ha_report.views.postmortem.blocks import (
    Blocks,
    ListItem,
    Row,
    SummarySentence,
    bullets,
    gap,
    labelled,
    retold,
    table,
)
from ha_report.views.postmortem.review import Review
from ha_report.wording.times import for_how_long, length_text, when_phrase
from reports.incident_list.model import IncidentEntry
from reports.summary.summary_data import is_state_unknown

MONTHS = (
    *(Phrase("January"), Phrase("February"), Phrase("March"), Phrase("April"), Phrase("May"), Phrase("June")),
    *(Phrase("July"), Phrase("August"), Phrase("September"), Phrase("October"), Phrase("November"), Phrase("December")),
)


def impact_sentence(review: Review) -> SummarySentence:
    """Return what was down, when and for how long, and whether data is at stake."""
    if review.entry and review.entry.downtimes:
        text = _with_other_services(review.entry, _outage_clause(review, review.entry))
        if review.return_time and review.is_about_present and (services := services_without_replica(review)):
            text = Phrase("{first}; {later}", first=text, later=_left_without_replica(services))
    else:
        text = _clause_without_downtime(review)
    if danger := _danger_to_data(review):
        text = Phrase("{first}; {later}", first=text, later=danger)
    return SummarySentence(text, _question_on_downtime(review))


def _question_on_downtime(review: Review) -> str:
    if review.entry is None or not review.entry.downtimes:
        return ""
    if review.was_found_down:
        return Phrase("Had it been running before, and if so, when did it go down?")
    least_us, most_us = review.entry.downtimes[0].length
    is_wide = most_us is None or most_us - (least_us or 0) > max(APPROXIMATE_TIME, (least_us or 0) // 2)
    if is_wide and not review.is_still_down:
        return Phrase("The records give no exact figure. How long was it down according to your monitoring?")
    return ""


def _on_day(review: Review, time_us: int | None) -> str:
    if time_us is None:
        return ""
    day = instant(time_us).astimezone(review.report.zone)
    return Phrase("on {day} {month} {year}", day=str(day.day), month=MONTHS[day.month - 1], year=str(day.year))


def is_certain(outage: ServiceOutage) -> bool:
    """Say whether the files show that a service was down, rather than losing sight of it."""
    return any(fact.kind is not FactKind.UNSEEN for fact in outage.facts)


def _outage_clause(review: Review, entry: IncidentEntry) -> str:
    (service, length), outage = entry.downtimes[0], review.outage
    begin = review.interruptions[0].begin if outage else entry.begin
    words = {"service": service, "day": _on_day(review, begin.time_us or review.onset_us)}
    when = when_phrase(begin, review.clock)
    if outage is None or not is_certain(outage):
        return Phrase("The service {service} may have gone down {when|} {day|}", when=when, **words)
    count = len(review.interruptions)
    if not review.is_still_down:
        text = Phrase("The service {service} was down {length|} {day|}", length=for_how_long(length), **words)
        return Phrase("{what}, in {count} interruptions", what=text, count=f"{count:,}") if count > 1 else text
    words["service"] = _stopped_part(review, outage)
    so_far = _at_least(entry.so_far)
    if review.was_found_down:
        words["day"] = _on_day(review, review.end_us or begin.time_us)
        text = Phrase("The service {service} was not running when the records were taken {day|}", **words)
        return Phrase("{what}, and had been down for {length}", what=text, length=so_far) if so_far else text
    text = Phrase("The service {service} went down {when|} {day|}", when=when, **words)
    if so_far is None:
        return Phrase("{what}, and was still down when the records were taken", what=text)
    if count > 1:
        return Phrase(
            "{what}, and had been down for {length} in all when the records were taken", what=text, length=so_far
        )
    return Phrase("{what}, and had been down for {length} when the records were taken", what=text, length=so_far)


def _at_least(so_far: Bounds | None) -> str | None:
    """Return the length of an outage that is not over, for which only a lower bound holds."""
    return length_text(Bounds(so_far.earliest_us, None)) if so_far and (so_far.earliest_us or 0) >= SECOND else None


def _stopped_part(review: Review, outage: ServiceOutage) -> str:
    """Return the name of a service, or of what is down if the group that gives it that name is running."""
    stopped = list(dict.fromkeys(fact.resource for fact in outage.facts if fact.lasts and fact.resource))
    members = set(primitives_in(review.data, outage.service))
    if not (stopped and members and members.isdisjoint(stopped)) or is_promotable(review.data, outage.service):
        return outage.service
    return Phrase("{resources} (part of {service})", resources=abbreviated_list(stopped), service=outage.service)


def _with_other_services(entry: IncidentEntry, text: str) -> str:
    if others := [service for service, _ in entry.downtimes[1:]]:
        return Phrase.counted(
            "{what}; {services} was also affected",
            "{what}; {services} were also affected",
            len(others),
            what=text,
            services=abbreviated_list(others),
        )
    return text


def _clause_without_downtime(review: Review) -> str:
    state, day = review.report.state, _on_day(review, review.onset_us or review.end_us)
    if review.entry is None and (down := [each.name for each in state.outages if each.trouble == "down"]):
        names = list(dict.fromkeys(service_name(review.data, name) for name in down))
        return Phrase.counted(
            "The service {service} was down when the records were taken",
            "The services {service} were down when the records were taken",
            len(names),
            service=abbreviated_list(names),
        )
    failing = [lapse.resource for lapse in review.lapses if lapse.is_certain]
    failing += (each.resource for each in state.ailing if each.stops_clients and review.is_about_present)
    if failing:
        return Phrase("The service {service} kept running {day|} but failed its users", service=failing[0], day=day)
    losses = _lasting_quorum_losses(review)
    if losses and not any(row.runs for row in review.data.resources):
        nodes = abbreviated_list(sorted({node for fact in losses for node in fact.others}))
        return Phrase("{nodes|The cluster} had no quorum {day|}, and so could not start services", nodes=nodes, day=day)
    text = Phrase("The cluster recorded no outage in this incident {day|}", day=day)
    if risk := next(_risks(review), None):
        return Phrase("{what}, but {risk}", what=text, risk=risk)
    if has_logs(review.data) and (history_of(review.data).periods or not is_state_unknown(state)):
        return text
    return Phrase("The records do not show whether a service was interrupted {day|}", day=day)


def _lasting_quorum_losses(review: Review) -> list[Fact]:
    """Return the facts on nodes that the incident has left without a quorum that they need."""
    losses = [fact for fact in review.incident_facts(FactKind.NO_QUORUM) if fact.lasts]
    return losses if losses and is_blocked_by_lost_quorum(review.data) else []


def _risks(review: Review) -> Iterator[str]:
    """Yield what may have harmed users although no service stopped, and then what protection was lost."""
    state, fault = review.report.state, review.fault
    for lapse in review.lapses:
        yield Phrase("{resource} may have failed its users", resource=lapse.resource)
    if review.is_about_present and (services := services_without_replica(review)):
        yield _left_without_replica(services)
    if review.is_about_present and state.ailing:
        yield Phrase("{resource} may not have been working on {node}", **state.ailing[0]._asdict())
    if fault and fault.claim.at_end.is_live_warning:
        yield Phrase("a service was not working properly on {node|a node}", node=fault.node)
    if absent := [str(fact.node) for fact in review.incident_facts(FactKind.ABSENT)]:
        yield Phrase("it had to do without {nodes}", nodes=abbreviated_list(list(dict.fromkeys(absent))))
    if review.is_about_present and (
        unwatched := [each.name for each in state.outages if each.trouble == "not monitored"]
    ):
        yield Phrase("it was not monitoring {services}", services=abbreviated_list(unwatched))


def _left_without_replica(services: str) -> str:
    return Phrase("{services} was left without a replica that could take over", services=services)


def services_without_replica(review: Review) -> str | None:
    """Return those of the services in question that no replica could take over at the end of the files."""
    texts = (line.text for line in review.report.answer.risk_lines if line.label == NO_REPLICA)
    return next((text for text in texts if text and review.is_about(text)), None)


def _danger_to_data(review: Review) -> str | None:
    risks = {each.kind for each in data_warnings(review.data) if is_part_of(review.incident, each.time_us)}
    if DataRisk.ERASED in risks:
        return Phrase("the only current copy of its data went missing")
    if DataRisk.LOST_WRITES in risks:
        return Phrase("recent changes to the data may have been lost")
    twice = [str(fact.resource) for fact in review.incident_facts(FactKind.RAN_TWICE)]
    if twice and review.incident_facts(FactKind.SPLIT):
        names = abbreviated_list(list(dict.fromkeys(twice)))
        return Phrase("{resources} ran on two nodes at once, which can damage data", resources=names)
    return None


def impact_section(review: Review) -> Blocks:
    """Return the downtime of each service, what else was at stake, and the gap for the effect on users."""
    warnings = (ListItem(retold(text)) for text in review.report.answer.data_warnings if review.is_about(text))
    items = [*_planned_stop_items(review), *_lapse_items(review), *warnings, *_concurrent_items(review)]
    return (
        *_downtime_table(review),
        *bullets(items),
        *gap(Phrase("What did users notice, and how many were affected?")),
    )


def _downtime_table(review: Review) -> Blocks:
    if review.entry is None:
        return ()
    by_service = grouped(review.outages, lambda outage: outage.service)
    rows: list[Row] = []
    for service, length in review.entry.downtimes:
        outages = by_service.get(service, [])
        facts = [fact for outage in outages for fact in outage.facts]
        parts = abbreviated_list(list(dict.fromkeys(fact.resource for fact in facts if fact.resource)))
        text = _downtime_cell(review, review.entry, service, length, outages)
        rows.append(Row((service, text, parts), ids_of(*facts) or review.entry.facts))
    return table((Phrase("Service"), Phrase("Downtime"), Phrase("Parts affected")), rows)


def _downtime_cell(
    review: Review, entry: IncidentEntry, service: str, length: Bounds, outages: Sequence[ServiceOutage]
) -> str:
    """Return a service's downtime.  The list's "so far" becomes a time, since the postmortem is read later."""
    if review.incident is None or review.end_us is None or all(outage.end is not None for outage in outages):
        return length_text(length)
    if service == entry.downtimes[0].service:
        so_far = _at_least(entry.so_far)
    else:
        so_far = _at_least(review.incident._replace(outages=tuple(outages)).downtime_so_far(service))
    if so_far is None:
        return Phrase("not known")
    return Phrase("{length}, counted up to {time}", length=so_far, time=review.clock(review.end_us))


def _planned_stop_items(review: Review) -> Iterator[ListItem]:
    if review.outage is None:
        return
    whole = with_planned_stop(review.data, review.outage)
    if whole.includes_planned_stop and (when := when_phrase(whole.begin, review.clock)):
        text = Phrase(
            "{service} had been stopped on purpose {when}; that planned stop is not counted as downtime",
            service=whole.service,
            when=when,
        )
        yield ListItem(text, ids_of(*whole.facts))


def _lapse_items(review: Review) -> Iterator[ListItem]:
    for lapse in review.lapses:
        text = Phrase("{what}, beginning {when}", what=retold(lapse.why), when=when_phrase(lapse.begin, review.clock))
        yield ListItem(labelled(Phrase("Unnoticed by the cluster"), text if lapse.begin.time_us else retold(lapse.why)))


def _concurrent_items(review: Review) -> Iterator[ListItem]:
    """Yield the services that other incidents affected at the same time."""
    entries = review.concurrent_entries
    if services := list(dict.fromkeys(service for entry in entries for service, _ in entry.downtimes)):
        text = Phrase.counted(
            "{services} also had an outage at that time, which this report does not cover (incident {numbers})",
            "{services} also had outages at that time, which this report does not cover (incidents {numbers})",
            len(entries),
            services=abbreviated_list(services),
            numbers=abbreviated_list([str(entry.number) for entry in entries]),
        )
        yield ListItem(text)
