"""Offers to run without nodes that stay dead, where the rest waits for them or has no majority.

This is the only advice that weakens safety, so its commands are commented out, and signs of life withhold it.
Sources: `are_we_quorate()` in exec/votequorum.c of corosync, where wait_for_all also ends once the expected votes are
present; `quorum_unblock_cmd()` of pcs, for the order of the commands; cman_tool(8).
"""

from collections.abc import Iterator, Sequence
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import corosync_node_list, known_nodes, stack_facts
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.nodes.drbd_status import drbd_connections, is_connected
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.software_versions import package_version
from ha_report.cluster.time_tolerances import SHUTDOWN_DELAY
from ha_report.common.numerals import whole_number
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.tools_and_versions import is_pacemaker_1_0, runs_pacemaker
from ha_report.history.last_state import current_away_periods, has_node_list, has_stopped_cluster, is_node_up
from ha_report.history.model import Membership
from ha_report.history.nodes.node_views import last_views, separate_memberships, unjoined_nodes
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum, is_quorum_known, partitions
from ha_report.knowledge.actions import Action, Place, Tool, Verb
from ha_report.knowledge.base import daemon_symptoms
from ha_report.plan.procedures import started_nodes
from ha_report.plan.signs_of_isolation import may_be_isolated
from ha_report.results.claim import Topic
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step

_RUNNING_STATES = (Membership.STARTING, Membership.PENDING, Membership.CUT_OFF, Membership.BOOTED)
_VOTE_COMMANDS = {"corosync": "corosync-quorumtool -e", "cman": "cman_tool expected -e"}


def with_way_without_dead_nodes(
    data: ClusterData, steps: list[Step], shown: Sequence[Finding], findings: Sequence[Finding]
) -> list[Step]:
    """Return `steps` with the offer to run without the missing nodes, unless there are signs of life.

    The offer is an alternative to starting those nodes, or else follows the restoring steps. `shown` are the findings
    of the answer, which tell whether the cluster waits for votes. `findings` are those of all incidents, any of which
    may point to a network fault.
    """
    if not _waits_for_votes(data, shown) or _vote_command(data) is None:
        return steps
    nodes = [node for node in known_nodes(data) if node not in remote_nodes(data)]
    present = [node for node in nodes if is_node_up(data, node)]
    missing = [node for node in nodes if node not in present and (present or current_away_periods(data, node))]
    if _may_be_split(data, present, findings) or any(_shows_life(data, node) for node in missing):
        return steps
    if may_be_isolated(data, len(present)) or (has_node_list(data) and not (present and missing)):
        return steps
    offer = _offer(data, present, missing)
    for index, step in enumerate(steps):
        if started_nodes([step]) & {*missing, None}:
            return [*steps[:index], step.or_else(offer), *steps[index + 1 :]]
    if end := sum(step.purpose is Purpose.RESTORE for step in steps):
        return [*steps[:end], offer.in_place_of(steps[end - 1]).with_purpose(Purpose.RESTORE), *steps[end:]]
    return [*steps, offer]


def _waits_for_votes(data: ClusterData, shown: Sequence[Finding]) -> bool:
    """Say whether a trouble in `shown` lasts, and the cluster is held up by a lack of quorum."""
    lasting = [finding.claim for finding in shown if finding.claim.over_us is None]
    if not lasting:
        return False
    if is_quorum_known(data):
        return is_blocked_by_lost_quorum(data)
    return any(claim.topic is Topic.HELD_BACK and claim.scope.includes_quorum for claim in lasting)


def _vote_command(data: ClusterData) -> str | None:
    """Return the command that sets the expected votes.  Heartbeat and the plugin for corosync 1 have none."""
    stack = (data.cluster.stack or "corosync").lower()
    if is_pacemaker_1_0(data) or (stack == "corosync" and package_version(data, "corosync")[:1] == (1,)):
        return None
    return _VOTE_COMMANDS.get(stack)


def _may_be_split(data: ClusterData, present: Sequence[str], findings: Sequence[Finding]) -> bool:
    """Say whether the missing nodes may be alive, and only unable to reach the `present` ones.

    Any of these signs is enough:
    - A node has started without joining, nodes have separate memberships, or a partition has not ended.
    - A present node does not list all present nodes as members.
    - DRBD is connected to a node that is not present, or to any peer although at most one node is present.
    - corosync counts fewer votes than there are present nodes.
    - One of the lasting `findings` blames the network.
    """
    if (
        unjoined_nodes(data)
        or separate_memberships(data)
        or any(partition.end_us is None for partition in partitions(data))
    ):
        return True
    if any(view.node in present and not set(present) <= set(view.members) for view in last_views(data)):
        return True
    drbd_peers = {row.peer for _, row in drbd_connections(data) if is_connected(row)}
    if drbd_peers - {*present, None} or (drbd_peers and len(present) <= 1):
        return True
    votes = _counted_votes(data)
    if votes is not None and votes < len(present):
        return True
    return any(_blames_network(finding) for finding in findings if finding.claim.over_us is None)


def _blames_network(finding: Finding) -> bool:
    """Say whether `finding` suggests that the nodes cannot hear each other, rather than that one is dead."""
    if finding.claim.topic is Topic.SPLIT or finding.rule == "cluster-network-setup":
        return True
    if finding.claim.topic is Topic.NETWORK:
        return finding.basis.names_cause  # the links to a dead node are down, too
    programs = next((row.programs for row in daemon_symptoms() if row.id == finding.symptom), ())
    # An error of corosync may mean that its messages do not arrive, with two exceptions.  Errors that cman also logs
    # are a mere result of the missing node.  And corosync still communicates if it cannot raise its priority.
    return "corosync" in programs and "cman" not in programs and finding.symptom != "corosync-no-priority"


def _shows_life(data: ClusterData, node: str) -> bool:
    """Say whether the machine of the missing `node` may have been running after the node left the cluster.

    - It was if the cluster was found stopped on it, or if it was last seen booting, joining or cut off.
    - If it is not known when the node left, any file or log line from the node counts as a sign of life.
    - Otherwise, a file collected from the node counts, and so does a line from more than `SHUTDOWN_DELAY` after it
      left.
    """
    away = current_away_periods(data, node)
    if has_stopped_cluster(data, node) or (away and away[-1].state in _RUNNING_STATES):
        return True
    left_us = away[0].begin_us if away and away[0].is_exact else None
    own_files = [file for file in data.inputs if file.node == node]
    times = [
        *(file.last_time_us for file in own_files),
        *(row.time_us for row in data.event_rows if row.writer == node),
    ]
    if left_us is None:
        return bool(times)
    is_collected = any(file.path in data.collected for file in own_files)
    return is_collected or any(time_us > left_us + SHUTDOWN_DELAY for time_us in filter(None, times))


def _counted_votes(data: ClusterData) -> int | None:
    """Return the number of votes present, according to corosync's last status without quorum."""
    counts = (stack.total_votes for stack in reversed(stack_facts(data)) if stack.quorate is False)
    return next(filter(None, counts), None)


def _present_votes(data: ClusterData, present: Sequence[str]) -> int | None:
    """Return how many votes the `present` nodes have; None if unknown.

    The sources are, in order: corosync's status, the list of nodes, and the last message that it is waiting for quorum.
    """
    if counted := _counted_votes(data):
        return counted
    if has_node_list(data):
        votes = {member.name: member.votes for member in corosync_node_list(data) if member.votes is not None}
        return sum(votes.get(node, 1) for node in present)
    waits = events_of(data, "quorum-waiting")
    has_had_quorum = any(event.value not in NO_QUORUM_VALUES for event in events_of(data, "quorum"))
    return whole_number(waits[-1].value_text) if waits and not has_had_quorum else None


def _offer(data: ClusterData, present: Sequence[str], missing: Sequence[str]) -> Step:
    """Return the step that lets the `present` nodes run without the `missing` ones, with the warnings."""
    named = missing if has_node_list(data) else ()  # logs need not name all nodes
    sentences = [
        Phrase(
            "If {nodes|the missing nodes} cannot be brought back, the rest of the cluster can run alone. First check on"
            " the console, BMC or hypervisor that every missing node is powered off, and keep it off until it can reach"
            " the others: if one is still running, data will be destroyed.",
            nodes=listed(named) or None,
        ),
        Phrase("A replica that takes over may lack the latest changes."),
    ]
    votes = _present_votes(data, present)
    if not votes:
        sentences.append(Phrase("VOTES is the total that the remaining nodes have, usually one each."))
    sentences.append(Phrase("Only then remove the # and run:"))
    where = present[0] if present else Place.ANY_NODE
    return Step.run(Phrase.joined(sentences), *(command.on(where) for command in _commands(data, named, votes)))


def _commands(data: ClusterData, missing: Sequence[str], votes: int | None) -> Iterator[Command]:
    """Yield the commands, commented out, that confirm the `missing` nodes as off and set the expected `votes`.

    The confirmation comes first: with quorum, the cluster would try to fence the nodes, and might power them on.
    """
    if runs_pacemaker(data):
        for node in missing or [""]:
            yield _commented_out("stonith_admin --confirm", "pacemaker", node, "NODE")
    yield _commented_out(f"{_vote_command(data)}", "system", str(votes) if votes else None, "VOTES")


def _commented_out(command: str, tool: Tool, value: str | None, blank: str) -> Command:
    """Return `command`, commented out, with `value` as the argument or else the placeholder `blank`."""
    action = Action(Verb.CHANGE_CLUSTER, name=command, value=value)
    if not (value and value.isprintable()):  # outputs comment out every command with a blank
        return Command(f"{command} {blank}", tool, action, "destroys", blanks=(blank,))
    return Command(f"# {command} {quote(value)}", tool, action, "destroys")
