"""Compares an incident with the way in which other files tell it, if they cover all of it."""

import math

from tests.incidents.hindsight.row_judge import SLACK_S, Falsehood
from tests.lab.truth.spans import Moment


def is_outage(row):
    return not row.is_planned and any(length.earliest > SLACK_S for length in row.downtimes.values())


def twin_of(row, listing):
    """Return the row that shares a service and a time with another, if possible an incident."""
    twins = [
        other
        for other in listing.rows
        if other.downtimes.keys() & row.downtimes.keys()
        and Moment(other.begin.earliest, other.end).meets(row.begin, SLACK_S)
    ]
    return min(twins, key=lambda other: (other.is_planned, abs(other.begin.latest - row.begin.latest)), default=None)


def differences(row, listing):
    """Yield how a listing loses an incident, calls it planned, excludes its downtime, or gives it another fault."""
    twin = twin_of(row, listing)
    if twin is None:
        yield Falsehood("lost", "no row has it")
        return
    if twin.is_planned:
        yield Falsehood("planned", str(twin))
        return
    for service, length in row.downtimes.items():
        if length.earliest > _longest_downtime(service, row, twin, listing) + SLACK_S:
            yield Falsehood("downtime", str(twin))
    if row.fault and twin.fault and row.fault != twin.fault:
        yield Falsehood("fault", f"{row.fault} became {twin.fault}")
    elif row.cause and twin.cause and _are_other_causes(row.cause, twin.cause):
        yield Falsehood("cause", f"{row.cause} became {twin.cause}")


def _longest_downtime(service, row, twin, listing):
    """Without the DC's log, nothing may tie the services of an incident together, so that each has a row of its own."""
    if service in twin.downtimes:
        return twin.downtimes[service].latest
    beginnings = [outage.span.begin for outage in row.outages if outage.service == service]
    incidents = (other for other in listing.rows if service in other.downtimes and not other.is_planned)
    same = (other for other in incidents if any(other.begin.meets(begin, SLACK_S) for begin in beginnings))
    return max((other.downtimes[service].latest for other in same), default=0)


def _are_other_causes(cause, other):
    """A cause without a symptom is a checked fact, which only the bundle of its time has."""
    (rule, symptom), (other_rule, other_symptom) = cause, other
    return symptom != other_symptom if symptom and other_symptom else rule != other_rule


def vaguer_aspects(row, listing):
    """Yield what a listing knows less exactly of a row."""
    twin = twin_of(row, listing)
    if twin is None:
        return
    for aspect in ("cause", "fault", "recovery_node"):
        if getattr(row, aspect) and not getattr(twin, aspect):
            yield aspect
    if _width(twin.begin) > _width(row.begin) + SLACK_S:
        yield "beginning"
    unknown = Moment(0, math.inf)
    if any(_width(twin.downtimes.get(name, unknown)) > _width(each) + SLACK_S for name, each in row.downtimes.items()):
        yield "downtime"


def _width(moment):
    return moment.latest - moment.earliest
