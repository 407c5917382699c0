"""Judges the incidents of a history: their number, the first trouble of each, and the downtime of its services."""

import math
from collections.abc import Iterator, Sequence

from ha_report.common.time_bounds import Bounds
from ha_report.incidents.model import Incident
from tests.lab.truth import tolerances
from tests.lab.truth.judge import Grade, Verdict
from tests.lab.truth.of_resources import PROMOTED
from tests.lab.truth.recording import Action, Recording
from tests.lab.truth.spans import Moment, clock
from tests.lab.truth.timeline import Intervals, Timeline
from tests.lab.truth.world import World

CLIENT_SERVICES = ("g_shop", "batch", "db-clone")


def seconds_of(bounds: Bounds) -> Moment:
    return Moment((bounds.earliest_us or 0) / 1e6, math.inf if bounds.latest_us is None else bounds.latest_us / 1e6)


def first_trouble(reported: Incident, action: Action, world: World) -> Verdict:
    if not reported.troubles:
        return Verdict(Grade.MISSING, f"the trouble of incident {reported.number}")
    first = reported.troubles[0]
    words = tuple(filter(None, (first.kind.value, first.node, first.resource)))
    begin = seconds_of(reported.begin)
    said = f"incident {reported.number} began with {' '.join(words)} {begin}"
    notice_s = tolerances.MONITOR_S if first.resource else world.loss_s
    if words == action.words[1:] and begin.meets(action.moment.widened(tolerances.ROUNDING_S, notice_s)):
        return Verdict(Grade.TRUE, said)
    return Verdict(Grade.FALSE, said, f"{' '.join(action.words[1:])} {action.moment}")


def lengths(intervals: Intervals, period: Moment) -> list[float]:
    return [each.latest - each.earliest for each in intervals if period.earliest < each.latest <= period.latest]


def bystander_down(said: str, period: Moment, world: World) -> Verdict:
    """The further services of a busy lab are not recorded, but only the loss of a node takes one away."""
    if world.lacks_a_node().may_hold(period):
        return Verdict(Grade.UNDECIDED, said)
    return Verdict(Grade.FALSE, said, "nothing was done to it, and no node was away")


def time_down(world: World, service: str) -> Timeline:
    has_role = service == "db-clone" and world.recording.chosen["promotable"]
    return world.down(service, PROMOTED if has_role else "")


def periods_of_incidents(recording: Recording) -> list[Moment]:
    """Return the time from each incident to the next.  Planned work may follow the collection."""
    begins = [action.moment.earliest for action in recording.did("incident")]
    return list(map(Moment, begins, [*begins[1:], recording.collected.latest], strict=False))


def downtimes(reported: Incident, period: Moment, world: World) -> Iterator[Verdict]:
    for stranger in reported.downtimes.keys() - set(CLIENT_SERVICES):
        said = f"incident {reported.number}: {stranger} was down"
        if stranger in world.recording.bystanders:
            yield bystander_down(said, period, world)
        else:
            yield Verdict(Grade.FALSE, said, "there is no such service")
    for service in CLIENT_SERVICES:
        down = time_down(world, service)
        outages = lengths(down.possibly, period)
        real = Moment(sum(lengths(down.surely, period)), sum(outages))
        recorded = f"it was down for {real.earliest:.1f} to {real.latest:.1f} s"
        if service not in reported.downtimes:
            if real.earliest:
                yield Verdict(Grade.MISSING, f"incident {reported.number}: the downtime of {service}", recorded)
            continue
        length = seconds_of(reported.downtimes[service])
        said = f"incident {reported.number}: {service} was down for {length.earliest:.1f} to {length.latest:.1f} s"
        if not outages or not length.meets(real, len(outages) * (tolerances.LINE_S + tolerances.ROUNDING_S)):
            yield Verdict(Grade.FALSE, said, recorded)
        elif length.latest - length.earliest > len(outages) * world.loss_s * tolerances.MUCH_WIDER:
            yield Verdict(Grade.WIDE, said, recorded)
        else:
            yield Verdict(Grade.TRUE, said, recorded)


def judge_incidents(reported: Sequence[Incident], recording: Recording) -> Iterator[Verdict]:
    """Yield nothing for a run that is no history: its events overlap, so their grouping is a matter of taste."""
    real = recording.did("incident")
    if not real:
        return
    begins = [action.moment.earliest for action in real]
    said = f"{len(reported)} incidents, at {', '.join(str(seconds_of(each.begin)) for each in reported)}"
    if len(reported) != len(real):
        yield Verdict(Grade.FALSE, said, f"{len(real)}, at {', '.join(map(clock, begins))}")
        return
    yield Verdict(Grade.TRUE, said)
    world = World(recording)
    for incident, action, period in zip(reported, real, periods_of_incidents(recording), strict=True):
        yield first_trouble(incident, action, world)
        yield from downtimes(incident, period, world)
