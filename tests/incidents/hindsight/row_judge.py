"""Judges one row of `list` by what really happened, as a recording or a whole bundle shows it.  "Unknown" always passes."""

from typing import NamedTuple

from tests.incidents.hindsight.rows import Outage, Start, length_text
from tests.lab.truth.spans import Moment

SLACK_S = 3  # for whole seconds, and for the time between an operation and the line on it


class Episode(NamedTuple):
    """An incident or a piece of planned work."""

    period: Moment
    outages: tuple[Outage, ...]
    is_planned: bool = False


class Reference(NamedTuple):
    episodes: list[Episode]
    starts: list[Start]
    unknown_services: frozenset[str] = frozenset()

    def outages_during(self, service, period):
        """Return the outages of a service that may touch a period, each with its episode."""
        return [
            (episode, outage)
            for episode in self.episodes
            for outage in episode.outages
            if outage.service == service and outage.span.widest.meets(period, SLACK_S)
        ]


class Falsehood(NamedTuple):
    aspect: str
    reason: str


def reference_of(whole):
    episodes = [Episode(Moment(row.begin.earliest, row.end), row.outages, row.is_planned) for row in whole.rows]
    return Reference(episodes, whole.starts)


def falsehoods(row, reference):
    """Yield what is false in a row: a service, its beginning, a downtime, the node of recovery, or that it was planned."""
    for service in row.downtimes:
        if service not in reference.unknown_services:
            yield from _on_service(row, service, reference)
    yield from _on_recovery(row, reference)
    yield from _on_grouping(row, reference)


def _core(outage):
    """Return the time for which an outage is certain, or else the moment by which it had begun."""
    begun = outage.span.begin.latest
    return Moment(begun, begun + outage.length.earliest)


def _on_service(row, service, reference):
    claimed, length = [outage for outage in row.outages if outage.service == service], row.downtimes[service]
    possible = {real for outage in claimed for _, real in reference.outages_during(service, outage.span.widest)}
    slack_s = SLACK_S * max(1, len(claimed))
    most = sum(real.length.latest for real in possible)
    if length.earliest > most + slack_s or (length.earliest and not possible):
        yield Falsehood("downtime" if possible else "service", f"{service} was down for at most {most:.1f} s")
    for outage in claimed:
        if same := reference.outages_during(service, _core(outage)):
            yield from _on_outage(row, outage, same, slack_s)


def _on_outage(row, outage, same, slack_s):
    """Compare an outage with the real ones that it touches.  It may be any of them."""
    shortest = min(real.length for _, real in same)
    if row.downtimes[outage.service].latest + slack_s < shortest.earliest:
        yield Falsehood("downtime", f"{outage.service} was down for {length_text(shortest)}")
    last_begin = max(real.span.begin for _, real in same)
    if row.begin.earliest > last_begin.latest + SLACK_S:
        yield Falsehood("beginning", f"{outage.service} was down from {last_begin}")
    if row.is_planned and shortest.earliest > SLACK_S and not any(episode.is_planned for episode, _ in same):
        yield Falsehood("planned", f"{outage.service} was down in the incident at {same[0][0].period}")


def _on_recovery(row, reference):
    service = next(iter(row.downtimes), None)
    if row.recovery_node is None or service in reference.unknown_services:
        return
    outages = (outage for outage in row.outages if outage.service == service)
    periods = [episode.period for outage in outages for episode, _ in reference.outages_during(service, _core(outage))]
    nodes = {
        start.node
        for start in reference.starts
        if start.service == service and any(start.time.meets(period, SLACK_S) for period in periods)
    }
    if nodes and row.recovery_node not in nodes:
        yield Falsehood("recovery", f"{service} came back on {', '.join(sorted(nodes))}, not on {row.recovery_node}")


def _on_grouping(row, reference):
    """Each trouble of a row belongs to a real episode, and one real episode has them all."""
    holders = [
        {episode for episode in reference.episodes if episode.period.meets(Moment(time, time), SLACK_S)}
        for time in row.trouble_times
    ]
    known = [episodes for episodes in holders if episodes]
    if known and not set.intersection(*known):
        periods = sorted({min(episodes).period for episodes in known})
        yield Falsehood("joined", f"these were apart: {', '.join(map(str, periods))}")
    if not row.is_planned and not any(episode.period.meets(row.begin, SLACK_S) for episode in reference.episodes):
        yield Falsehood("beginning", "nothing happened then")
