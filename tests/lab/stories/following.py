"""Follows a plan on a model of the cluster: a set of what keeps the service off each node."""

from tests.lab.stories.drawing import NODES
from tests.lab.stories.story import DISABLED, Story

Hold = tuple[str, str | None]  # its kind, and its node


def holds_after(story: Story, *purposes: str) -> set[Hold]:
    """Return what is left after the steps with these purposes."""
    failed_starts = {failure["node"] for failure in story.failures if failure["action"] == "start"}
    left = set(story.holds)
    for node in story.end["no_interface"]:
        if node in failed_starts or story.view == "full":
            left.add(("no interface", node))
    for step in story.report["plan"]:
        if step["purpose"] not in purposes:
            continue
        if step["kind"] == "task" and not step["commands"]:
            left -= _ended_by_hand(step["text"], _nodes_without_power(story))
        for command in step["commands"]:
            if step["kind"] == "search" and command["command"].startswith("ip "):  # whoever looks will repair it
                left -= {("no interface", node) for node in command["nodes"]}
            left -= _ended_by_command(command, left, _nodes_without_power(story))
    return left


def _nodes_without_power(story: Story) -> set[str]:
    nodes = {death["node"] for death in story.deaths}
    if story.truth["setup"]["fencing"]:
        nodes.update(failure["node"] for failure in story.failures if failure["action"] == "stop")
    return nodes


def _ended_by_hand(text: str, without_power: set[str]) -> set[Hold]:
    """A step without commands has no action, so only its text names the node."""
    ended = set()
    for node in NODES:
        if node in text and "interface" in text:
            ended.add(("no interface", node))
        if node in text and "power" in text and node in without_power:
            ended.add(("offline", node))
    return ended


def _ended_by_command(command: dict, left: set[Hold], without_power: set[str]) -> set[Hold]:
    action = command["action"]
    verb, name = action["verb"], action["name"]
    nodes = [action["node"]] if action["node"] else command["nodes"] or NODES
    ended: set[Hold] = set()
    for node in nodes:
        if verb == "clear failures" and ("no interface", node) not in left:  # or else the start fails again
            ended |= {("failures", node), ("blocked", node)}
        elif verb == "clear bans":
            ended |= {("ban", node), ("move", node)}
        elif verb == "start node" and node not in without_power:
            ended.add(("offline", node))
        elif verb == "change machine":
            ended.add(("no interface", node))
        if name == "standby" and action["value"] in (None, "off"):
            ended.add(("standby", node))
    if verb == "remove constraint":
        ended |= {("move", node) for node in NODES if "prefer" in name}
        ended |= {("ban", node) for node in NODES if name.endswith(node)}
    if name == "target-role":
        ended.add(DISABLED)
    return ended
