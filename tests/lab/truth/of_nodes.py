"""Checks of the facts on nodes, links and quorum.  Each returns what the recording says if it contradicts."""

from collections.abc import Callable, Iterator
from itertools import combinations, product

from tests.lab.truth import tolerances
from tests.lab.truth.claims import Claim, Undecided, none_at
from tests.lab.truth.spans import Moment
from tests.lab.truth.timeline import all_of, any_of
from tests.lab.truth.world import World


def member(claim: Claim, world: World) -> str | None:
    return claim.against(world.member(claim.node), "it was a member", world.end - world.notice_s(claim.node))


def onsets(world: World, node: str) -> Iterator[tuple[str, Moment]]:
    """Yield how and when a node went away, in the words of an absence."""
    recording = world.recording
    exits = recording.up("remoted" if node in recording.remotes else "corosync", node)
    for action in recording.did("reboot", node) + recording.did("stop-cluster", node):
        gone = min((run.end.latest for run in exits if run.end.latest > action.moment.earliest), default=0)
        for how in ("request", "left", *(["reboot"] if action.words[0] == "reboot" else [])):
            yield how, Moment(action.moment.earliest, max(gone, action.moment.latest))
    freezes = recording.did("freeze", node)
    yield from (("abrupt", action.moment) for action in freezes)
    for run in exits:  # Pacemaker stops by itself if it learns, after a quick boot, that its node was fenced
        is_killed = any(
            a.moment.meets(run.end, tolerances.LINE_S) for a in recording.did("kill", "corosync", node) + freezes
        )
        if not is_killed and not (~world.up("power", node)).may_hold(run.end.widened(after_s=tolerances.LINE_S / 2)):
            yield "left", run.end.widened(tolerances.EXIT_S)
    for power in recording.up("power", node):
        calls = [Moment(c.begin, c.end or c.begin + tolerances.FENCE_TIMEOUT_S) for c in recording.switchings(node)]
        is_fenced = any(call.meets(power.end) for call in calls)
        if is_fenced:
            yield "fenced", power.end
        if is_fenced or any(a.moment.meets(power.end, tolerances.LINE_S) for a in recording.did("power-off", node)):
            yield "abrupt", power.end
    for cut in (world.cut(node) & world.up("power", node)).surely:
        yield "cut off", Moment(cut.earliest, cut.earliest).widened(tolerances.LINE_S)


def absent(claim: Claim, world: World) -> str | None:
    truth, known = ~world.member(claim.node), world.end - tolerances.OPERATION_S
    if claim.how == "lost" and claim.node in world.recording.nodes:  # all that it says is that others lost contact
        observers = [node for node in claim.others if node in world.recording.nodes]
        if any(claim.fits(truth | world.apart(claim.node, node), known) for node in observers):
            return None
        if any(claim.fits(truth | ~world.member(node), known) for node in observers):
            return None
    if wrong := claim.against(truth, "it was away", known):
        return wrong
    real = {how for how, moment in onsets(world, claim.node) if moment.meets(claim.begin)}
    said = {claim.how, claim.detail} - {"lost", "unknown", ""}
    return None if said <= real else f"how it went away then: {', '.join(sorted(real)) or 'in none of these ways'}"


def standby(claim: Claim, world: World) -> str | None:
    known = world.end - tolerances.RESULT_S
    if claim.how == "on-fail":
        return claim.against(world.failed_with("standby", claim.node), "such an operation may have failed", known)
    truth = world.switched(("standby", claim.node, "on"), ("standby", claim.node, "off"))
    return claim.against(truth, "it was in standby", known)


def maintenance(claim: Claim, world: World) -> str | None:
    return claim.against(world.maintenance(), "the cluster was in maintenance mode", world.end - tolerances.RESULT_S)


def booted(claim: Claim, world: World) -> str | None:
    boots = [power.begin.widened(after_s=tolerances.BOOT_S) for power in world.recording.up("power", claim.node)]
    if boots and boots[0].latest < world.recording.samples[0][0].latest:  # it booted before the recording began
        boots[0] = Moment(boots[0].earliest, world.recording.samples[0][0].latest)
    return none_at(claim.begin, boots, "it booted")


def dc(claim: Claim, world: World) -> str | None:
    return claim.against(world.dc(claim.node), "it was the DC", world.end - world.loss_s)


def link_down(claim: Claim, world: World) -> str | None:
    link, ends = {"0": "link", "1": "link1"}.get(claim.detail, claim.detail), [claim.node, *claim.others]
    cut = any_of(~world.up(link, node) for node in ends)
    stopped = any_of(~world.up("corosync", node) for node in ends)
    truth = cut & ~stopped | (cut | stopped).doubted(after_s=world.join_s)
    return claim.against(truth, "the link was down", world.end)


def split(claim: Claim, world: World) -> str | None:
    pairs = [pair for sides in combinations(claim.sides, 2) for pair in product(*sides)]
    pairs = [pair for pair in pairs if set(pair) <= set(world.recording.nodes)]
    truth = all_of(world.apart(a, b) & world.up("corosync", a) & world.up("corosync", b) for a, b in pairs)
    return claim.against(truth, "they ran and were apart", world.end - world.loss_s)


def no_quorum(claim: Claim, world: World) -> str | None:
    verdicts = (
        claim.against(world.without_quorum(node), f"{node} had no quorum", world.end - tolerances.RESULT_S)
        for node in claim.others
    )
    return next(filter(None, verdicts), None)


def daemon_died(claim: Claim, world: World) -> str | None:
    if claim.detail != "corosync":
        raise Undecided  # Pacemaker's daemons are not recorded one by one
    ends = [run.end for run in world.recording.up("corosync", claim.node)]
    requests = [moment for how, moment in onsets(world, claim.node) if how == "request"]
    unasked = [end for end in ends if claim.how == "stopped" or not any(map(end.meets, requests))]
    return none_at(claim.begin, unasked, "corosync died")


CHECKS: dict[str, Callable[[Claim, World], str | None]] = {
    "member": member,
    "absent": absent,
    "standby": standby,
    "maintenance": maintenance,
    "booted": booted,
    "dc": dc,
    "daemon-died": daemon_died,
    "ping-lost": lambda _claim, _world: "the cluster has no ping resource",
    "link-down": link_down,
    "split": split,
    "no-quorum": no_quorum,
    "ticket": lambda _claim, _world: "the cluster has no tickets",
}
