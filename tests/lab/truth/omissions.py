"""The other direction: outages, absences, fencings and bans that the recording holds and the files show."""

from collections.abc import Iterator
from dataclasses import dataclass

from tests.lab.truth import tolerances
from tests.lab.truth.claims import Claim
from tests.lab.truth.of_fencing import answer_of, confirmations
from tests.lab.truth.of_resources import PROMOTED, known_until
from tests.lab.truth.plan import SERVICES
from tests.lab.truth.spans import Moment
from tests.lab.truth.world import World


@dataclass(frozen=True)
class Wanted:
    """A fact of one of these kinds must touch this time.  Whether its bounds are right is a matter of its own check."""

    kinds: tuple[str, ...]
    time: Moment
    resource: str = ""
    node: str = ""

    def __str__(self) -> str:
        return " ".join(filter(None, [self.kinds[0], self.resource, self.node, str(self.time)]))

    def is_stated_by(self, claim: Claim) -> bool:
        return (
            claim.kind in self.kinds
            and self.resource in ("", claim.resource)
            and self.node in ("", claim.node)
            and self.time.meets(claim.span.widest, tolerances.LINE_S)
        )


def outages(world: World, logged: set[str]) -> Iterator[Wanted]:
    machines = world.recording.machines
    excuse = () if set(machines) <= logged else ("unseen",)
    for service, role in [*((service, "") for service in SERVICES), ("db", PROMOTED)]:
        for outage in world.down(service, role).surely:
            begin = Moment(outage.earliest, outage.earliest).widened(tolerances.UNTIMED_LOOK_S)
            hosts = [node for node in machines if world.runs(service, node, role).may_hold(begin)]
            is_noticed = all(outage.earliest < known_until(world, node) for node in hosts)
            is_watched = not world.maintenance().may_hold(begin)
            if is_noticed and is_watched and is_shown(world, logged, hosts, outage):
                yield Wanted(("not-promoted", "down", *excuse) if role else ("down", *excuse), outage, service)


def is_shown(world: World, logged: set[str], nodes: list[str], time: Moment) -> bool:
    """Say whether what happened on some nodes is in their own logs or in that of the DC, or lasts to the last status."""
    dcs = {node for node in world.recording.nodes if world.dc(node).may_hold(time)}
    return set(nodes) <= logged or dcs <= logged or time.latest > world.recording.collected.latest


def absences(world: World, logged: set[str]) -> Iterator[Wanted]:
    for node in world.recording.machines:
        member = world.member(node)
        first = member.surely[0].earliest if member.surely else world.end
        for away in (~member).surely:
            is_long = away.latest - away.earliest > world.notice_s(node)
            witnesses = [each for each in logged - {node} if not (~world.member(each)).may_hold(away)]
            if first < away.earliest < world.end - world.notice_s(node) and (node in logged or (is_long and witnesses)):
                yield Wanted(("absent",), away, node=node)


def fencings(world: World, logged: set[str]) -> Iterator[Wanted]:
    for node in world.recording.machines:
        yield from (Wanted(("fencing-confirmed",), time, node=node) for time in confirmations(world, node))
        for call in world.recording.switchings(node):
            answer = answer_of(call)
            survived = not (~world.up("pacemaker", call.node)).may_hold(answer)
            if call.node in logged and survived and answer.latest < world.end:
                if call.status == 0:
                    yield Wanted(("fenced",), answer, node=node)
                elif call.status:
                    verdict = answer.widened(after_s=tolerances.FENCE_VERDICT_S)
                    yield Wanted(("fencing-failed", "device-tried"), verdict, node=node)


def bans(world: World, logged: set[str]) -> Iterator[Wanted]:
    recording = world.recording
    truths = [(s, node, world.banned_by_failures(s, node)) for s in SERVICES for node in recording.machines]
    for resource, node in sorted({action.words[1:] for action in world.done("ban")}):
        truths.append((resource, node, world.constrained(f"cli-ban-{resource}-on-{node}")))
    for resource, node, truth in truths:
        for ban in truth.surely:
            began = ban.earliest if recording.views or resource not in SERVICES else world.end - tolerances.SHOWN_S
            if min(ban.latest, world.end) - began >= tolerances.SHOWN_S and is_shown(
                world, logged, recording.nodes, ban
            ):
                yield Wanted(("banned",), ban, resource, node)


def missing(claims: list[Claim], world: World, logged: set[str]) -> list[Wanted]:
    """Return what no fact tells.  `logged` are the nodes whose logs are in the bundle."""
    wanted = (each for find in (outages, absences, fencings, bans) for each in find(world, logged))
    return [each for each in wanted if not any(map(each.is_stated_by, claims))]
