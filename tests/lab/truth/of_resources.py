"""Checks of the facts on resources.  Each returns what the recording says if it contradicts, and otherwise None."""

from collections.abc import Callable

from tests.lab.truth import tolerances
from tests.lab.truth.claims import Claim, Undecided, none_at
from tests.lab.truth.plan import MEMBERS, SERVICES
from tests.lab.truth.spans import Moment
from tests.lab.truth.timeline import Timeline, any_of
from tests.lab.truth.world import World

PROMOTED = ":promoted"
ORDERLY = ("request", "dependency", "placement", "no quorum", "disabled", "removed")


def role_of(claim: Claim) -> str:
    return PROMOTED if claim.kind in ("promoted", "not-promoted") else ""


def known_until(world: World, node: str) -> float:
    """Return the time after which a service may have died on a node without the cluster's notice."""
    lately = Moment(world.end - world.notice_s(node), world.end)
    if (~world.member(node)).may_hold(lately):
        return lately.earliest
    is_harmed = any(world.harmed(service, node).may_hold(lately) for service in SERVICES)
    return world.end - (tolerances.MONITOR_S if is_harmed else tolerances.OPERATION_S)


def ran(claim: Claim, world: World) -> str | None:
    truth = world.runs(claim.resource, claim.node, role_of(claim))
    return claim.against(truth, "it was so there", known_until(world, claim.node))


def ends_at(truth: Timeline, moment: Moment) -> bool:
    return any(moment.meets(period.end) for period in truth.readings())


def down(claim: Claim, world: World) -> str | None:
    truth = world.down(claim.resource, role_of(claim))
    if wrong := claim.against(truth, "it was so", world.end - tolerances.OPERATION_S):
        return wrong
    last = world.runs(claim.resource, claim.node or None, role_of(claim))
    if claim.node and not ends_at(last, claim.begin):
        return f"it ran on {claim.node} {last.near(claim.begin)}"
    return wrong_reason(claim, world) if claim.node else None


def wrong_reason(claim: Claim, world: World) -> str | None:
    before = Moment(claim.begin.earliest - world.notice_s(claim.node), claim.begin.latest)
    in_trouble = any_of(~world.member(node) for node in {claim.node, *world.recording.nodes}).may_hold(before)
    if claim.how == "lost node" and not (~world.member(claim.node)).may_hold(claim.begin):
        return f"{claim.node} was a member then"
    harmed = any_of(world.harmed(service, node) for service in SERVICES for node in world.recording.machines)
    if claim.how == "failure" and not harmed.may_hold(claim.begin) and not in_trouble:
        return "nothing had failed"
    endings = [span.end for span in world.recording.up(claim.resource, claim.node) if span.end.meets(claim.begin)]
    accidents = world.done("kill", claim.resource, claim.node) + world.done("power-off", claim.node)
    accidents = [a for a in accidents if not is_during_good_stop(claim, world, a.moment)]
    struck = [[a for a in accidents if a.moment.meets(ending, tolerances.LINE_S / 2)] for ending in endings]
    if claim.how in ORDERLY and struck and all(struck):
        return f"it ended through '{' '.join(struck[0][0].words)}'"
    return None


def is_during_good_stop(claim: Claim, world: World, moment: Moment) -> bool:
    """Say whether the agent was already stopping the resource at a moment, and completed that."""
    stop = (claim.resource, claim.node, "stop", 0)
    calls = (
        call for call in world.recording.agent_calls if (call.subject, call.node, call.action, call.status) == stop
    )
    return any(call.begin < moment.earliest <= (call.end or 0) for call in calls)


def moved(claim: Claim, world: World) -> str | None:
    origin = claim.others[0] if claim.others else claim.node
    before, after = world.runs(claim.resource, origin), world.runs(claim.resource, claim.node)
    if not ends_at(before, claim.begin):
        return f"it ran on {origin} {before.near(claim.begin)}"
    if not any(claim.end.meets(period.begin) for period in after.readings()):
        return f"it ran on {claim.node} {after.near(claim.end)}"
    between = Moment(claim.begin.latest, claim.end.earliest)
    if claim.how != "found" and claim.resource not in ("db", "db-clone") and between.earliest < between.latest:
        elsewhere = world.runs(claim.resource)
        if any(core.meets(between) for core in elsewhere.surely):
            return f"in between it ran {elsewhere.near(between)}"
    return None


def ran_twice(claim: Claim, world: World) -> str | None:
    both = world.runs(claim.resource, claim.node) & any_of(world.runs(claim.resource, node) for node in claim.others)
    return claim.against(both, "it ran on both", known_until(world, claim.node))


def failed(claim: Claim, world: World) -> str | None:
    recording = world.recording
    if claim.node in recording.remotes and (~world.member(claim.node)).may_hold(claim.begin):
        raise Undecided  # the cluster makes up results for a remote node that it cannot reach
    calls = [call for call in recording.agent_calls if call.subject == claim.resource]
    if not calls:  # a unit, or an agent that noted nothing
        harmed = any_of(world.harmed(service, claim.node) for service in MEMBERS.get(claim.resource, [claim.resource]))
        # The lab takes the power of a node away process by process, and a monitor may notice that.
        is_dying = any(claim.begin.meets(power.end) for power in recording.up("power", claim.node))
        return None if harmed.may_hold(claim.begin) or is_dying else "nothing had been done to it there"
    action = "monitor" if claim.detail == "probe" else claim.detail
    own = [call for call in calls if call.node == claim.node and call.status and action in ("", call.action)]
    times = [Moment(call.begin, (call.end or call.begin) + tolerances.RESULT_S) for call in own]
    if claim.count > len(own) > 0:
        return f"it failed there only {len(own)} times"
    return none_at(claim.begin, times, "it failed there") or none_at(claim.end, times, "it failed there")


def banned(claim: Claim, world: World) -> str | None:
    known = world.end - tolerances.RESULT_S
    if claim.how == "constraint":
        if claim.detail.startswith("cli-ban-") and not claim.detail.endswith(f"-on-{claim.node}"):
            return "that constraint is about another node"
        return claim.against(world.constrained(claim.detail), "the constraint was there", known)
    services = MEMBERS.get(claim.resource, [claim.resource])
    nodes = [claim.node] if claim.node else world.recording.machines
    if claim.how == "failures":
        truth = any_of(world.banned_by_failures(service, node) for service in services for node in nodes)
        return claim.against(truth, "its fail count was at the threshold", known)
    harmed = any_of(world.harmed(service, node) for service in services for node in nodes)
    return claim.against(harmed, "it may have failed there", known)


def held(claim: Claim, world: World) -> str | None:
    known = world.end - tolerances.RESULT_S
    if claim.how == "disabled":
        return claim.against(world.disabled(claim.resource), "it was disabled", known)
    if claim.how == "unmanaged":
        return claim.against(world.maintenance(), "the cluster was in maintenance mode", known)
    if claim.how == "no quorum":
        truth = any_of(map(world.without_quorum, world.recording.nodes)).doubted(after_s=tolerances.RESULT_S)
        return claim.against(truth, "a node had no quorum", known)
    if claim.how == "removed":
        return "nothing was removed"
    wanted = "stop" if claim.how == "stopped by on-fail" else "block"
    return claim.against(world.failed_with(wanted), f"an operation with on-fail={wanted} may have failed", known)


def cleaned_up(claim: Claim, world: World) -> str | None:
    services = MEMBERS.get(claim.resource, [claim.resource])
    family = {"all", *services, *(each for own in MEMBERS.values() if set(services) & set(own) for each in own)}
    times = [
        a.moment.widened(after_s=tolerances.RESULT_S) for a in world.recording.did("cleanup") if a.words[1] in family
    ]
    return none_at(claim.begin, times, "it was cleaned up")


CHECKS: dict[str, Callable[[Claim, World], str | None]] = {
    "ran": ran,
    "promoted": ran,
    "failed": failed,
    "down": down,
    "not-promoted": down,
    "moved": moved,
    "restarted": moved,
    "ran-twice": ran_twice,
    "banned": banned,
    "held": held,
    "cleaned-up": cleaned_up,
}
