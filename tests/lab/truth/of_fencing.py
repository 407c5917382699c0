"""Checks of the facts on fencing.  Each returns what the recording says if it contradicts."""

from collections.abc import Callable

from tests.lab.truth import tolerances
from tests.lab.truth.claims import Claim, Undecided, none_at
from tests.lab.truth.recording import Call
from tests.lab.truth.spans import Moment
from tests.lab.truth.world import World


def answer_of(call: Call) -> Moment:
    """Return when the result of a call can have been logged."""
    ended = Moment(call.end, call.end) if call.end else Moment(call.begin, call.begin + tolerances.FENCE_TIMEOUT_S)
    return ended.widened(after_s=tolerances.RESULT_S)


def answers(world: World, node: str, *, succeeded: bool, by: tuple[str, ...] = ()) -> list[Moment]:
    calls = (call for call in world.recording.switchings(node) if not by or call.node in by)
    return [answer_of(call) for call in calls if (call.status == 0) == succeeded]


def confirmations(world: World, node: str) -> list[Moment]:
    return [action.moment.widened(after_s=tolerances.RESULT_S) for action in world.recording.did("confirm", node)]


def requested(claim: Claim, world: World) -> str | None:
    """A request leaves no trace outside the cluster, but a call of the agent follows it, or it has a reason."""
    soon = claim.begin.widened(after_s=tolerances.FENCE_VERDICT_S)
    if any(soon.meets(Moment(call.begin, call.begin)) for call in world.recording.switchings(claim.node)):
        return None
    others = [node for node in world.recording.nodes if node != claim.node]
    reasons = [~world.member(claim.node), world.failed_with("fence", claim.node)]
    reasons += [world.cut(node) & world.up("corosync", node) for node in others]
    lately = claim.begin.widened(world.notice_s(claim.node))
    return None if any(reason.may_hold(lately) for reason in reasons) else "it was a sound member, and no call followed"


def device_tried(claim: Claim, world: World) -> str | None:
    times = answers(world, claim.node, succeeded=claim.how == "succeeded")
    if claim.count > len(times) > 0:
        return f"the agent {claim.how} only {len(times)} times"
    return none_at(claim.begin, times, f"the agent {claim.how}") or none_at(claim.end, times, f"the agent {claim.how}")


def fenced(claim: Claim, world: World) -> str | None:
    by = f" by {' or '.join(claim.others)}" if claim.others else ""
    return none_at(claim.begin, answers(world, claim.node, succeeded=True, by=claim.others), f"it was fenced{by}")


def fencing_failed(claim: Claim, world: World) -> str | None:
    failures = answers(world, claim.node, succeeded=False)
    verdicts = [time.widened(after_s=tolerances.FENCE_VERDICT_S) for time in failures]
    if wrong := none_at(claim.begin, verdicts, "an attempt can have been given up"):
        if claim.how == "error" or requested(claim, world):
            return wrong
        raise Undecided  # it failed before any agent was called
    cures = [*answers(world, claim.node, succeeded=True), *confirmations(world, claim.node)]
    away = ~world.member(claim.node)
    joins = [period.end for period in away.readings() if period.end.latest > claim.begin.earliest]
    if not claim.lasts and claim.end.meets(claim.begin) and not away.may_hold(claim.begin):
        return None  # it had joined while the attempt was under way
    if not claim.lasts:
        return none_at(claim.end, [*cures, *joins], "it was fenced or joined")
    known = world.end - tolerances.OPERATION_S
    over = [time for time in cures if claim.begin.latest < time.earliest and time.latest < known]
    if away.may_hold(claim.begin) and not claim.fits(away.doubted(), known):
        return f"it was away only {away.near(claim.begin)}"
    return f"it was fenced at {over[0]}" if over else None


def confirmed(claim: Claim, world: World) -> str | None:
    return none_at(claim.begin, confirmations(world, claim.node), "it was confirmed")


def notified(claim: Claim, world: World) -> str | None:
    """The notice itself is not recorded, but the fencing before it is, and so is the boot."""
    fencings = [*answers(world, claim.node, succeeded=True), *confirmations(world, claim.node)]
    earlier = [time for time in fencings if time.earliest <= claim.begin.latest]
    if not earlier:
        return "it had not been fenced"
    answered = max(time.earliest for time in earlier)
    begins = [call.begin for call in world.recording.switchings(claim.node) if call.end == answered]
    since = Moment(min([answered - tolerances.FENCE_TIMEOUT_S, *begins]), claim.begin.latest)
    has_booted = any(power.begin.meets(since) for power in world.recording.up("power", claim.node))
    truth = "after boot" if has_booted else "kept running"
    return None if claim.how in ("", truth) else f"it was notified so: {truth}"


CHECKS: dict[str, Callable[[Claim, World], str | None]] = {
    "fencing-requested": requested,
    "device-tried": device_tried,
    "fenced": fenced,
    "fencing-failed": fencing_failed,
    "fencing-confirmed": confirmed,
    "fencing-notified": notified,
}
