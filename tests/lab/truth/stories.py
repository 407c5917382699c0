"""The story that a seed must tell, and the random events before and after it.

resources                    an action fails, and a service is killed
fencing-fails, confirmed     a node loses power while the fence agent fails or hangs; in the second, somebody confirms
one-link, both-links, cut-off    a node loses one of two links, one after the other, or all at once
remote-lost, promoted-lost   the remote node or the promoted instance goes away
twice                        one node goes away twice
log-missing                  the node that went away is left out of the collection
mid-recovery                 the collection begins before the cluster has recovered
absent-at-start              the cluster starts without one node, and fences it
"""

import time
from collections.abc import Callable

from tests.lab.truth import node_events as nodes
from tests.lab.truth import resource_events as resources
from tests.lab.truth.plan import REMOTE
from tests.lab.truth.stage import Stage

Event = Callable[[Stage], None]

EVENTS_S = 55  # no random event begins later than this
SMALL: dict[Event, float] = {
    resources.kill: 4,
    resources.fault: 5,
    resources.clean_up: 0.5,
    resources.standby: 2,
    resources.move: 1.5,
    resources.ban: 1.5,
    resources.disable: 1.5,
}
ANY: dict[Event, float] = SMALL | {
    resources.maintenance: 1.5,
    nodes.stop_cluster: 1.5,
    nodes.reboot: 1.5,
    nodes.power_off: 0.7,
    nodes.power_cycle: 0.7,
    nodes.crash_corosync: 0.5,
    nodes.cut_off: 1,
}


def step(stage: Stage, weights: dict[Event, float]) -> None:
    if stage.undo and stage.dice.random() < 0.35:
        stage.undo.pop(stage.dice.choice(sorted(stage.undo)))()
    else:
        stage.dice.choices(list(weights), list(weights.values()))[0](stage)
    stage.pause(3, 7)
    if stage.dice.random() < 0.8:  # otherwise the next event overlaps the recovery
        stage.settle(quiet_s=1)


def resources_fail(stage: Stage) -> None:
    for event in (resources.fault, resources.kill):
        event(stage)
        stage.settle(quiet_s=3)


def lose_unfenced(stage: Stage) -> str:
    node = stage.busy_node()
    nodes.break_fencing(stage)
    nodes.power_off(stage, node)
    stage.pause(nodes.LOSS_S + 5, nodes.LOSS_S + 12)
    return node


def fencing_fails(stage: Stage) -> None:
    """It stays broken, or is repaired, or the node comes back by itself."""
    node = lose_unfenced(stage)
    if undo := stage.undo.pop(stage.dice.choice(["", "fencing", f"power {node}"]), None):
        undo()
        stage.busy_for(8)


def confirmed(stage: Stage) -> None:
    nodes.confirm(stage, lose_unfenced(stage))


def one_link(stage: Stage) -> None:
    node, link = stage.member(), stage.dice.choice(["link", "link1"])
    nodes.cut(stage, node, link)
    stage.undo[f"heal {node}"] = lambda: nodes.heal(stage, node, link)
    stage.pause(6, 10)


def both_links(stage: Stage) -> None:
    """A node loses one link, and a while later the other."""
    node, links = stage.busy_node(), stage.dice.sample(["link", "link1"], 2)
    for link, seconds in zip(links, (stage.dice.choice([1, 8, 14]), nodes.LOSS_S), strict=True):
        nodes.cut(stage, node, link)
        stage.pause(seconds, seconds + 3)
    for link in links:
        nodes.heal(stage, node, link)


def cut_off(stage: Stage) -> None:
    """If fencing fails too, the node keeps running, and there are two partitions."""
    if stage.dice.random() < 0.5:
        nodes.break_fencing(stage)
    nodes.cut_off(stage, seconds=nodes.LOSS_S + 5)


def remote_lost(stage: Stage) -> None:
    stage.dice.choice([nodes.power_off, nodes.power_off, nodes.power_cycle, nodes.stop_cluster, nodes.reboot])(
        stage, REMOTE
    )


def twice(stage: Stage) -> None:
    node, events = stage.busy_node(), [nodes.reboot, nodes.power_off, nodes.power_cycle, nodes.crash_corosync]
    first, second = stage.dice.choices(events, k=2)
    first(stage, node)
    stage.settle(quiet_s=4)
    stage.until(lambda: node in stage.recorder.having("pacemaker"), 20)
    second(stage, node)


def log_missing(stage: Stage) -> None:
    node = stage.busy_node()
    stage.dice.choice([nodes.reboot, nodes.power_off, nodes.power_cycle, nodes.cut_off])(stage, node)
    stage.left_out.append(node)


def promoted_lost(stage: Stage) -> None:
    node = stage.host("db:promoted")
    if stage.dice.random() < 0.5:
        resources.kill(stage, "db", node)
    else:
        stage.dice.choice([nodes.power_off, nodes.reboot])(stage, node)


def mid_recovery(stage: Stage) -> None:
    """The collection begins before the loss is noticed, during the fencing, or while the services start."""
    stage.dice.choice([nodes.power_off, nodes.power_off, nodes.reboot])(stage)
    stage.pause(1, nodes.LOSS_S - 3)


STORIES: dict[str, Event] = {
    "resources": resources_fail,
    "fencing-fails": fencing_fails,
    "both-links": both_links,
    "remote-lost": remote_lost,
    "twice": twice,
    "confirmed": confirmed,
    "mid-recovery": mid_recovery,
    "one-link": one_link,
    "log-missing": log_missing,
    "promoted-lost": promoted_lost,
    "cut-off": cut_off,
    "absent-at-start": resources_fail,  # the absence is a matter of the start
}


def tell(stage: Stage) -> None:
    """Let all events of a run happen."""
    end, hurried = time.time() + EVENTS_S, stage.plan.story == "mid-recovery"
    for _ in range(stage.dice.randint(2, 4) if hurried else stage.dice.randint(0, 2)):
        step(stage, SMALL)
    STORIES[stage.plan.story](stage)
    if hurried:
        return
    stage.settle(quiet_s=3)
    for _ in range(stage.dice.randint(1, 4)):
        if time.time() < end:
            step(stage, ANY)
    stage.settle()
