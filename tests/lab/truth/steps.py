"""The steps of a history as the recording has them, each with the roles that an account may give it."""

import math
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import product

from tests.lab.truth import tolerances
from tests.lab.truth.of_fencing import answer_of
from tests.lab.truth.of_resources import PROMOTED
from tests.lab.truth.plan import MEMBERS, SERVICES
from tests.lab.truth.recording import Action
from tests.lab.truth.spans import Moment
from tests.lab.truth.timeline import Timeline, all_of
from tests.lab.truth.views import INFINITY
from tests.lab.truth.world import World

TRIGGER, FAULT, RESPONSE = ("trigger",), ("fault",), ("response",)
OBSTACLE, REPAIR, AFTERMATH = ("obstacle",), ("repair",), ("aftermath",)
LOSSES = ("absent", "link-down", "split")
RETURNS = tuple(f"end of {kind}" for kind in LOSSES)
ARRIVALS = ("ran", "moved", "restarted")


@dataclass(frozen=True)
class Step:
    what: str
    moment: Moment  # from when it happened to when the cluster must have noticed
    kinds: tuple[str, ...]  # of the facts that can tell it
    roles: tuple[str, ...]
    node: str = ""
    resource: str = ""
    is_needed: bool = False  # an account from the whole bundle must have it

    def __str__(self) -> str:
        return f"'{self.what}' at {self.moment} ({' or '.join(self.roles)})"


def steps_of(world: World) -> list[Step]:
    sources = (crashes, failed_calls, failed_unit_starts, fencings, late_news, returns, arrivals, bans, repairs, states)
    return [step for source in sources for step in source(world)]


def parent_of(resource: str) -> str:
    return next((parent for parent, members in MEMBERS.items() if resource in members), resource)


def crashes(world: World) -> Iterator[Step]:
    for action in world.done("kill"):
        _, service, node = action.words
        moment = action.moment.widened(after_s=tolerances.MONITOR_S)
        yield Step(" ".join(action.words), moment, ("failed monitor",), FAULT, node, service, is_needed=True)
    for action in world.done("freeze") + world.done("power-off"):
        moment = action.moment.widened(after_s=world.loss_s)
        yield Step(" ".join(action.words), moment, LOSSES, FAULT, action.words[1], is_needed=True)


def failed_calls(world: World) -> Iterator[Step]:
    """In a history, a stop fails only as the first trouble, and any other action only during a recovery."""
    seen = set()
    for call in world.recording.agent_calls:
        if call.status and call.action != "monitor":
            incident = sum(action.moment.earliest < call.begin for action in world.done("incident"))
            what = f"{call.action} of {call.subject} failed on {call.node}"
            moment = Moment(call.begin, (call.end or call.begin) + tolerances.RESULT_S)
            roles = FAULT if call.action == "stop" else OBSTACLE
            is_needed = call.action != "demote" and (incident, what) not in seen  # a dead instance cannot be demoted
            seen.add((incident, what))
            yield Step(what, moment, (f"failed {call.action}",), roles, call.node, call.subject, is_needed)


def failed_unit_starts(world: World) -> Iterator[Step]:
    """A unit notes no calls, so only its fail count proves that a start was tried while it was broken."""
    for node in world.recording.nodes:
        broken = world.switched(("break", "shop", node, "start"), ("repair", "shop", node, "start"))
        counted = has_failed_to_start(world, "shop", node).surely
        for period in (broken & world.down("shop")).doubted(after_s=tolerances.OPERATION_S).possibly:
            proofs = [each.earliest for each in counted if period.meets(Moment(each.earliest, each.earliest))]
            what = f"start of shop failed on {node}"
            yield Step(what, period, ("failed start",), OBSTACLE, node, "shop", is_needed=bool(proofs))


def has_failed_to_start(world: World, service: str, node: str) -> Timeline:
    return world.agreed(lambda view: view["fail_counts"].get(service, {}).get(node, 0) >= INFINITY)


def fencings(world: World) -> Iterator[Step]:
    for node in world.recording.nodes:
        for call in world.recording.switchings(node):
            asked = Moment(call.begin - tolerances.FENCE_VERDICT_S, call.begin)
            yield Step(f"{node} was to be fenced", asked, ("fencing-requested",), RESPONSE, node)
            if call.status == 0:
                yield Step(f"{node} was fenced", answer_of(call), ("fenced",), RESPONSE, node, is_needed=True)
                yield Step(f"{node} was reset", Moment(call.begin, call.begin + world.loss_s), LOSSES, RESPONSE, node)


def late_news(world: World) -> Iterator[Step]:
    """Yield each exit of Pacemaker on a node that had booted before its fencing was confirmed."""
    for node in world.recording.nodes:
        for call, run in product(world.recording.switchings(node), world.recording.up("pacemaker", node)):
            answer = answer_of(call).widened(after_s=world.loss_s)
            if call.begin < run.begin.earliest and run.end.meets(answer):
                moment = Moment(answer.earliest, run.end.latest + tolerances.RESULT_S)
                kinds = ("fencing-notified", "absent", "daemon-died")
                yield Step(f"{node} stopped Pacemaker", moment, kinds, AFTERMATH, node, is_needed=True)


def returns(world: World) -> Iterator[Step]:
    for node in world.recording.nodes:
        by_hand = world.done("start-cluster", node)
        for run in world.recording.up("corosync", node) + world.recording.up("pacemaker", node):
            is_repair = any(run.begin.meets(action.moment, tolerances.BOOT_S) for action in by_hand)
            roles = RESPONSE + REPAIR if is_repair else RESPONSE
            yield Step(f"{node} joined", run.begin.widened(after_s=world.join_s), RETURNS, roles, node)


def arrivals(world: World) -> Iterator[Step]:
    for service, node in product(SERVICES, world.recording.nodes):
        for role, kinds in (("", ARRIVALS), (PROMOTED, ("promoted",))):
            for run in world.recording.up(service + role, node):
                moment = run.begin.widened(after_s=tolerances.OPERATION_S + tolerances.RESULT_S)
                yield Step(f"{service}{role} came up on {node}", moment, kinds, RESPONSE, node, service)


def ended_a_wait(world: World, action: Action) -> bool:
    """Say whether a service had been banned from all nodes for a while when something was done to it."""
    parent = parent_of(action.words[1])
    service = MEMBERS.get(parent, [parent])[-1]
    banned = all_of(
        world.banned_by_failures(service, node) | world.constrained(f"cli-ban-{parent}-on-{node}")
        for node in world.recording.nodes
    )
    waits = (banned & world.down(service)).surely
    return any(
        wait.latest - wait.earliest > tolerances.SHOWN_S and action.moment.meets(wait, tolerances.SHOWN_S)
        for wait in waits
    )


def bans(world: World) -> Iterator[Step]:
    """A ban from the node of a service asks for its stop.  Any other waits to become an obstacle."""
    for action in world.done("ban"):
        _, resource, node = action.words
        what, kinds, begin = " ".join(action.words), ("banned", "changed"), action.moment.earliest
        clear = next(each for each in world.done("clear", resource) if each.moment.earliest > begin)
        is_request = world.runs(resource, node).may_hold(action.moment)
        if is_request:
            moment = action.moment.widened(after_s=tolerances.RESULT_S)
            yield Step(what, moment, kinds, TRIGGER, node, resource, is_needed=True)
        else:
            yield Step(
                what, Moment(begin, clear.moment.latest), kinds, OBSTACLE, node, resource, ended_a_wait(world, clear)
            )


def repairs(world: World) -> Iterator[Step]:
    kinds_by_verb = {
        "clear": ("changed", "end of banned"),
        "cleanup": ("cleaned-up", "changed"),
        "repair": ("changed",),
    }
    # Only pacemaker.log tells a clean-up from the expiry of a failure.
    shown = ("clear", "cleanup") if world.recording.chosen["logs"] == "all" else ("clear",)
    for verb, kinds in kinds_by_verb.items():
        for action in world.done(verb):
            moment = action.moment.widened(after_s=tolerances.RESULT_S)
            is_needed = verb in shown and ended_a_wait(world, action)
            yield Step(" ".join(action.words), moment, kinds, REPAIR, "", parent_of(action.words[1]), is_needed)


def states(world: World) -> Iterator[Step]:
    """Yield what can keep a service from a node, for as long as it did."""
    for node in world.recording.nodes:
        for period in (~world.member(node)).possibly:
            yield Step(f"{node} was away", period, ("still absent",), OBSTACLE, node)
        for service in SERVICES:
            for ban in world.banned_by_failures(service, node).readings():
                what = f"the failures of {service} on {node}"
                yield Step(f"{what} banned it", ban.widest, ("banned",), OBSTACLE, node, service)
                if ban.end.earliest < math.inf:
                    yield Step(f"{what} were erased", ban.end, ("end of banned",), RESPONSE, node, service)
    for period in all_of(world.without_quorum(node) | ~world.member(node) for node in world.recording.nodes).possibly:
        yield Step("no node had quorum", period, ("no-quorum",), RESPONSE + OBSTACLE)
