"""The state lines on services that were down and run again."""

from collections.abc import Iterator, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, RECENT_PAST
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind, ids_of, order_of
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.model import Incident, ServiceOutage, common_name, outermost, total_length, worst_outage
from ha_report.incidents.service_downtime import with_planned_stop
from ha_report.wording.resource_sentences import how_often
from ha_report.wording.times import for_how_long, time_formatter
from reports.summary.answer_data import StateLine
from reports.text.formatting import list_text


def recovered_lines(data: ClusterData, headline_incident: Incident | None, *, is_healthy: bool) -> Iterator[StateLine]:
    """Yield the lines on the past outages of `headline_incident`.

    Without such an incident, yield all outages, provided that one was planned or had no failure.  Beside a
    present trouble, only those of the last day count.
    """
    if headline_incident:
        yield from outage_lines_of(data, Phrase("Was down"), [headline_incident])
        return
    since_us = START_OF_TIME if is_healthy else (data.window_us[1] or 0) - RECENT_PAST
    work = [each for each in planned_work_of(data) if _has_outage_since(each, since_us)]
    planned = list(outage_lines_of(data, Phrase("Interrupted on request"), work))
    incidents = [incident for incident in incidents_of(data) if _has_outage_since(incident, since_us)]
    # If any outage is listed, so are those after failures, or the listed ones would seem to be all.
    if not planned and not ended_outages(data, [incident for incident in incidents if not incident.troubles]):
        return
    has_failure = any(incident.troubles for incident in incidents)
    label = Phrase("Interrupted") if is_healthy and not has_failure else Phrase("Was down")
    yield from outage_lines_of(data, label, incidents)
    yield from planned


def _has_outage_since(incident: Incident, since_us: int) -> bool:
    return any(outage.span[1] >= since_us for outage in incident.outages)


def outage_lines_of(data: ClusterData, label: str, incidents: Sequence[Incident]) -> Iterator[StateLine]:
    """Yield a line on the services that `incidents` interrupted, and that are running again."""
    outages = ended_outages(data, incidents)
    if not outages:
        return
    untold = _untold_main_outage(incidents, outages)
    if untold and untold.is_certain:  # of a service that had never run; beside others, it must not be missing
        outages = [untold, *outages]
    facts: list[Fact] = []
    for outage in outages:
        facts += outage.facts
    text = _text(data, outages, incidents[0])
    if untold and not untold.is_certain:
        length = for_how_long(incidents[0].downtimes[untold.service])
        doubt = Phrase("{service} may have been down {length|}", service=untold.name, length=length)
        text = Phrase.joined([text, doubt], "; ")
        facts += untold.facts
    yield StateLine("plain", label, text, ids_of(*facts))


def _untold_main_outage(incidents: Sequence[Incident], proven: Sequence[ServiceOutage]) -> ServiceOutage | None:
    """Return the past outage with which the list's row on a single incident begins, if `proven` lacks its service."""
    main = incidents[0].main_outage if len(incidents) == 1 else None
    if main is None or any(outage.service == main.service for outage in proven):
        return None
    return main if main.end else None


def ended_outages(data: ClusterData, incidents: Sequence[Incident]) -> Sequence[ServiceOutage]:
    """Return the proven outages of `incidents`, omitting services that are still down."""
    outages = []
    for incident in incidents:
        for outage in incident.outages:
            outages.append(with_planned_stop(data, outage))
    still_down = {outage.service for outage in outages if outage.end is None}
    ended = [outage for outage in outages if outage.service not in still_down and _is_proven(data, outage)]
    return outermost(ended)


def _is_proven(data: ClusterData, outage: ServiceOutage) -> bool:
    """Say whether the files show that the service of `outage` had been running, and then was not."""
    for fact in outage.facts:
        follows_failure = fact.follows and fact_with_id(data, fact.follows).kind is FactKind.FAILED
        never_ran = follows_failure and not fact.node  # the resource failed its very first start
        if fact.kind is not FactKind.UNSEEN and not never_ran:
            return True
    return False


def _text(data: ClusterData, outages: Sequence[ServiceOutage], first: Incident) -> str:
    """Describe `outages`: the service with the longest one and that service's downtime, then the other services.

    `first` is the first of the incidents that the outages belong to.
    """
    longest = worst_outage(outages, first.troubles)
    by_service = grouped((longest, *outages), attrgetter("service"))
    names = [common_name(own) for own in by_service.values()]
    down_us = longest.begin.latest_us or order_of(longest.facts[0])  # it was surely down then
    own = [outage for outage in outages if outage.service == longest.service]
    length = _including_planned_stop(for_how_long(total_length(outage.length for outage in own)), own)
    words = {"names": names[0], "length": length, "time": time_formatter(data)(down_us)}
    began_later = longest in first.outages and down_us - (first.begin.time_us or END_OF_TIME) > APPROXIMATE_TIME
    up_us = longest.end.latest_us if longest.end else None
    # The list of incidents dates each by its first trouble.  A later beginning here would seem to contradict that.
    # Such an outage is therefore dated by its end.
    is_dated_by_end = len(own) == 1 and began_later and length
    if is_dated_by_end and up_us:
        what = Phrase.joined([names[0], length], ", ")
        text = Phrase("{what}, until {time}", what=what, time=time_formatter(data)(up_us))
    elif len(own) == 1:
        text = Phrase("{names}, {length|} around {time}", **words)
    elif length:
        text = Phrase("{names}, {often}, {length} in all, longest around {time}", often=how_often(len(own)), **words)
    else:
        text = Phrase.joined([names[0], how_often(len(own))], ", ")
    if len(names) == 1:
        return text
    return Phrase("{what}; also {names}", what=text, names=list_text(names[1:]))


def _including_planned_stop(length: str, outages: Sequence[ServiceOutage]) -> str:
    """Return the phrase `length`, with a remark if any of `outages` includes a planned stop."""
    if length and any(outage.includes_planned_stop for outage in outages):
        return Phrase("{time} (including a planned stop)", time=length)
    return length
