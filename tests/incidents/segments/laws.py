"""What must hold for the segments of any cluster.  Each function yields the places where it does not."""

from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME
from ha_report.common.times import SECOND, microseconds
from ha_report.facts.unwatched_stops import unwatched_lines
from ha_report.history.coverage.collected_period import covered_period
from ha_report.incidents.client_services import services_of
from ha_report.incidents.segments.model import Served, clipped
from ha_report.incidents.segments.of_resources import resource_segments
from ha_report.incidents.segments.of_services import service_segments
from tests.lab.truth import tolerances
from tests.lab.truth.plan import SERVICES
from tests.lab.truth.spans import Moment, clock
from tests.lab.truth.timeline import all_of

SLACK_S = tolerances.ROUNDING_S + tolerances.LINE_S


def histories(data):
    """Return the segments of each resource and each service, by the names of their primitives."""
    services = services_of(data)
    by_parts = {(name,): resource_segments(data, name) for service in services for name in service.resources}
    return by_parts | {tuple(sorted(service.resources)): service_segments(data, service) for service in services}


def text_of(parts, segment):
    begin, end = (clock(time_us / SECOND) for time_us in segment.span)
    return f"{'+'.join(parts)} from {begin} to {end}: {segment.served.value} ({segment.why.value})"


def gaps_and_overlaps(data):
    for parts, segments in histories(data).items():
        edges = [START_OF_TIME, *(time_us for segment in segments for time_us in segment.span), END_OF_TIME]
        if edges[::2] != edges[1::2] or any(each.begin_us >= each.end_us for each in segments):
            yield f"the segments of {'+'.join(parts)} do not cover all time once"


def contradictions_of(data, world):
    """Yield each "yes" and "no" that a recording refutes.  The cluster cannot yet know of its last seconds."""
    known_s = world.end - max(tolerances.MONITOR_S, *map(world.notice_s, world.recording.machines))
    period = covered_period(data, data.asked)
    period = int(max(period[0], world.recording.valid_from * SECOND)), min(period[1], int(known_s * SECOND))
    role = {"db": ":promoted" if world.recording.up("db:promoted") else ""}
    for parts, segments in histories(data).items():
        if not set(parts) <= set(SERVICES):
            continue
        served = all_of(world.runs(name, role=role.get(name, "")) for name in parts)
        refuting = {Served.YES: (~served).surely, Served.NO: served.surely, Served.UNKNOWN: ()}
        for segment in clipped(segments, period):
            moment = Moment(segment.begin_us / SECOND, segment.end_us / SECOND)
            if any(overlap_s(moment, each) > SLACK_S for each in refuting[segment.served]):
                yield text_of(parts, segment)


def overlap_s(first, second):
    return min(first.latest, second.latest) - max(first.earliest, second.earliest)


def reversals(whole, part):
    """Yield where fewer files turn "yes" into "no", or the reverse.

    "Yes" rests on Pacemaker's monitors, so it may hide an outage that only a service's own log or answer shows.
    """
    period, known = covered_period(part, part.asked), histories(whole)
    for parts, segments in histories(part).items() if period else ():
        for segment in clipped(segments, period):
            opposite = {Served.YES: Served.NO, Served.NO: Served.YES}.get(segment.served)
            others = (each for each in clipped(known.get(parts, []), segment.span) if each.served is opposite)
            others = (each for each in others if not is_unnoticed(whole, each))
            if any(each.end_us - each.begin_us > SLACK_S * SECOND for each in others):
                yield text_of(parts, segment)


def is_unnoticed(data, segment):
    return bool(segment.lapse or (segment.fact and not unwatched_lines(data).isdisjoint(segment.fact.sources)))


def times_outside_period(data, report):
    """Yield the totals that are longer than the segments in their period, and a timeline that begins before `--from`."""
    if report.timeline and microseconds(report.timeline.begin) < (data.asked.begin_us or START_OF_TIME):
        yield "the timeline begins before the period"
    for row in report.overview.services:
        drawn_us = sum(span.length_us for span in row.spans if span.kind in ("down", "planned"))
        if sum(length.earliest_us for length in row.listed) > drawn_us + SLACK_S * SECOND:
            yield f"the totals of {row.service} include time from outside the period"
