"""Judges each row of `list` in a history by the recording, whichever part of the bundle it was made from."""

from collections.abc import Iterator

from tests.incidents.hindsight.row_judge import Episode, Reference, falsehoods
from tests.incidents.hindsight.rows import Listing, Outage, Start
from tests.lab.truth.judge import Grade, Verdict
from tests.lab.truth.of_incidents import CLIENT_SERVICES, periods_of_incidents, time_down
from tests.lab.truth.of_resources import PROMOTED
from tests.lab.truth.plan import MEMBERS
from tests.lab.truth.spans import Moment, Span
from tests.lab.truth.world import World


def real_outages(world: World, service: str, period: Moment) -> Iterator[Outage]:
    down = time_down(world, service)
    for hull in (each for each in down.possibly if period.earliest < each.latest <= period.latest):
        cores = [core for core in down.surely if hull.meets(core)]
        span = Span(hull, hull)
        if cores:
            span = Span(Moment(hull.earliest, cores[0].earliest), Moment(cores[-1].latest, hull.latest))
        least = sum(core.latest - core.earliest for core in cores)
        yield Outage(service, span, Moment(least, hull.latest - hull.earliest))


def real_starts(world: World) -> Iterator[Start]:
    for service in CLIENT_SERVICES:
        things = [part + role for part in MEMBERS.get(service, [service]) for role in ("", PROMOTED)]
        for node in world.recording.machines:
            runs = (run for thing in things for run in world.recording.up(thing, node))
            yield from (Start(service, node, run.begin) for run in runs)


def recorded_reference(world: World) -> Reference:
    """Return what happened.  No planned work precedes the collection of a history."""
    episodes = [
        Episode(period, tuple(each for service in CLIENT_SERVICES for each in real_outages(world, service, period)))
        for period in periods_of_incidents(world.recording)
    ]
    return Reference(episodes, list(real_starts(world)), frozenset(world.recording.bystanders))


def judge_rows(listing: Listing, reference: Reference) -> Iterator[Verdict]:
    for row in listing.rows:
        faults = dict.fromkeys(falsehoods(row, reference))
        yield from (Verdict(Grade.FALSE, f"{fault.aspect} of the row {row}", fault.reason) for fault in faults)
        if not faults:
            yield Verdict(Grade.TRUE, f"the row {row}")
