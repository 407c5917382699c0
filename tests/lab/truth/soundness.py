"""Finds out whether the lab itself broke during a run, which a busy machine can cause."""

from collections.abc import Iterator

from tests.lab.truth.recording import Recording
from tests.lab.truth.spans import Moment

WIRING_S = 5  # from the power of a node to its link
LOSS_S = 20  # from the cause of a node's loss to the new membership
BLIND_S = 3  # the longest time between two looks of the recorder


def accidents(recording: Recording) -> Iterator[str]:
    """Yield what happened although no event asked for it, and what the recorder cannot have seen."""
    for moment, _ in recording.samples:
        if moment.latest - moment.earliest > BLIND_S:
            yield f"the recorder did not look {moment}"
    for node in recording.machines:
        for boot in recording.up("power", node):
            wired = any(boot.begin.widened(after_s=WIRING_S).meets(link.begin) for link in recording.up("link", node))
            is_in_use = boot.begin.latest > recording.actions[0].moment.earliest  # the cluster has been started
            if is_in_use and not wired and boot.shortest_s > WIRING_S:
                yield f"{node} booted at {boot.begin} without its link"
    yield from losses_without_cause(recording)


def losses_without_cause(recording: Recording) -> Iterator[str]:
    needed = {"corosync", *recording.links}
    troubled = recording.while_(lambda sample: not all(needed <= sample[node] for node in recording.nodes))
    for node in recording.nodes:
        for whole in recording.seen(node, "corosync", lambda view: len(view["members"]) == len(recording.nodes)):
            before = Moment(whole.end.earliest - LOSS_S, whole.end.latest + BLIND_S)
            if whole.end.latest < recording.collected.latest and not any(s.widest.meets(before) for s in troubled):
                yield f"{node} lost a member at {whole.end} without a cause"
