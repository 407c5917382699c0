"""Nodes that joined or left corosync's membership, by name if any line shows the name of their id.

Sources: `memb_state_operational_enter()` of exec/totemsrp.c in corosync, which names members by their ids only.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import consensus_wait_us
from ha_report.cluster.event_lookups import between, events_of, timed_events_of, written_by
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.cluster.time_order import follows_within
from ha_report.cluster.time_tolerances import CLOCK_SKEW, PROPAGATION_DELAY, ROUNDING
from ha_report.common.safe_regex import lazy_compile

LOST_STATES, MEMBER_STATES = ("lost", "dead"), ("member", "active", "up")  # as a node reports the state of another
NO_QUORUM_VALUES = ("lost", "non-primary")  # of an event of the kind "quorum"
_LEFT = lazy_compile(r"\bleft: ([\d ]+)")
_JOINED = lazy_compile(r"\bjoined: ([\d ]+)")
_NODE_ID = lazy_compile(r"\b(?:node)?id=([1-9]\d*)\b|(?:^|: )Node \S+\[(\d+)\]")
_FENCING_KINDS = ("fencing-scheduled", "fencing-requested", "fencing-result")


def label_for_node_id(node_id: str) -> str:
    """Return a label for a node of which only the id is known; unlike a host name, it has a blank."""
    return f"node {node_id}"


def name_if_known(node: str) -> str | None:
    """Return the name of a node; None if only its id is known."""
    return None if " " in node else node


@per_cluster
def join_times(data: ClusterData, node: str) -> list[int]:
    """Return in order when other nodes reported that a node had become a member."""
    reports = _joins_by_node(data).get(node, ())
    return [event.time_us for event in reports if event.time_us is not None and event.writer != node]


@per_cluster
def _joins_by_node(data: ClusterData) -> dict[str | None, list[Event]]:
    return grouped(
        (event for event in events_of(data, "node-state") if event.value in MEMBER_STATES), lambda event: event.node
    )


def corosync_only_changes(data: ClusterData, reported: list[Event]) -> list[Event]:
    """Return the changes of membership that only corosync reports, as "node-state" events.

    `reported` are the states that Pacemaker logged, in order of time; they take precedence.
    """
    names = node_names(data)
    changes = (
        event._replace(kind="node-state", node=names.get(node_id) or label_for_node_id(node_id), value=state)
        for event in timed_events_of(data, "membership", "node-left-unclean")
        for node_id, state in member_changes_in(event)
    )
    return [change for change in changes if not _is_reported_by_pacemaker(data, change, reported)]


def _is_reported_by_pacemaker(data: ClusterData, change: TimedEvent, reported: list[Event]) -> bool:
    """Say whether Pacemaker reports a change, too.  Without names in corosync.conf, it has none for a node that joins."""
    time_us = change.time_us
    near = between(reported, time_us - ROUNDING, time_us + consensus_wait_us(data))
    if change.value in MEMBER_STATES and change.node and name_if_known(change.node):
        return any(report.node != change.writer for report in near)
    return bool(near)


def member_changes_in(event: Event) -> Iterator[tuple[str, str]]:
    """Yield the ids that a line names, and the state that it gives them."""
    if event.kind == "node-left-unclean":
        yield from ((node_id, "lost") for node_id in event.value_text.split())
        return
    for pattern, state in ((_LEFT, "lost"), (_JOINED, "member")):
        if match := pattern.search(event.reason_text):
            yield from ((node_id, state) for node_id in match[1].split())


@per_cluster
def node_names(data: ClusterData) -> dict[str, str]:
    """Return the known names of nodes by their ids."""
    names: dict[str, str] = {}
    states = events_of(data, "node-state")
    for event in events_of(data, "membership"):
        members = event.value_text.split()
        # A node that is alone sees only itself.  Other lines have the number of the ring as their value.
        if len(members) == 1 and "Members[" in event.text and event.writer:
            names[members[0]] = event.writer
        names |= _name_of_lost_node(event, states)
    names |= dict(_ids_and_names(data))
    for file in data.facts:
        if isinstance(file.facts, StackFacts):
            names_in_file = {str(member.id): member.name for member in file.facts.nodes if member.id and member.name}
            # crm_report has corosync-quorumtool print addresses in place of names.
            names |= {number: name for number, name in names_in_file.items() if number not in names or not ip_of(name)}
    return names | (_name_of_fenced_node(data, names) or _name_by_elimination(data, names))


def _name_by_elimination(data: ClusterData, names: dict[str, str]) -> dict[str, str]:
    """Return the name of the only id that has none, if corosync and Pacemaker list the same members otherwise."""
    lists = (event.value_text for event in events_of(data, "membership") if "Members[" in event.text)
    ids = {*members.split() for members in lists}
    nodes = {node for node in _joins_by_node(data) if node}
    unnamed, without_id = ids - names.keys(), nodes - set(names.values())
    if len(ids) == len(nodes) and len(unnamed) == len(without_id) == 1:
        return {unnamed.pop(): without_id.pop()}
    return {}


def _name_of_fenced_node(data: ClusterData, names: dict[str, str]) -> dict[str, str]:
    """Return the name of the only id that has none, if exactly one fenced node has no id: they are the same node."""
    ids = {node_id for event in events_of(data, "membership") for node_id, _ in member_changes_in(event)} - names.keys()
    fenced = {event.node for event in events_of(data, *_FENCING_KINDS) if event.node} - set(names.values())
    return {ids.pop(): fenced.pop()} if len(ids) == len(fenced) == 1 else {}


def _name_of_lost_node(event: Event, states: list[Event]) -> dict[str, str]:
    """Return the name of the only member that a membership lost, if Pacemaker then reports exactly one lost node."""
    ids = [node_id for node_id, state in member_changes_in(event) if state == "lost"]
    if len(ids) != 1 or event.time_us is None:
        return {}
    near = between(states, event.time_us, event.time_us + PROPAGATION_DELAY)
    lost = {report.node for report in near if report.value == "lost" and report.writer == event.writer and report.node}
    return {ids[0]: lost.pop()} if len(lost) == 1 else {}


@per_cluster
def _joint_memberships(data: ClusterData, node: str, other: str) -> list[Event]:
    """Return the new memberships that two nodes logged at the same time: their clocks agreed then."""
    others = written_by(data, other, ("membership",))
    return [
        event
        for event in written_by(data, node, ("membership",))
        if event.time_us is not None
        and "new membership" in event.text
        and any(
            other_event.value == event.value
            for other_event in between(others, event.time_us - ROUNDING, event.time_us + ROUNDING)
        )
    ]


def joined_between(data: ClusterData, first: Event, second: Event) -> bool:
    """Say whether the nodes that logged two lines formed a new membership between them."""
    if first.time_us is None or second.time_us is None or not first.writer or not second.writer:
        return False
    memberships = _joint_memberships(data, first.writer, second.writer)
    return bool(between(memberships, *sorted((first.time_us, second.time_us))))


def other_names(data: ClusterData, node: str) -> frozenset[str]:
    """Return the other names of the node's id: the machine was renamed, or two nodes have the same id."""
    pairs = _ids_and_names(data)
    ids = {node_id for node_id, name in pairs if name == node}
    return frozenset(name for node_id, name in pairs if node_id in ids and name != node)


@per_cluster
def _ids_and_names(data: ClusterData) -> list[tuple[str, str]]:
    """Return each id and name that Pacemaker logged together, in order of the last time that it did."""
    states = reversed(events_of(data, "node-state"))
    pairs = (
        (match[1] or match[2], event.node) for event in states if event.node and (match := _NODE_ID.search(event.text))
    )
    return [*dict.fromkeys(pairs)][::-1]


def second_losses(reports: list[Event]) -> Iterator[Event]:
    """Yield the losses that look like a repeated line: within a moment, a daemon lost a node, saw it, and lost it again."""
    for daemon_reports in grouped(
        reports, lambda report: (report.file, report.writer, report.program, report.node)
    ).values():
        for first, back, second in zip(daemon_reports, daemon_reports[1:], daemon_reports[2:], strict=False):
            is_immediate = follows_within(first, second, CLOCK_SKEW)
            if (
                is_immediate
                and first.value in LOST_STATES
                and back.value in MEMBER_STATES
                and second.value in LOST_STATES
            ):
                yield second
