"""Offers to run without nodes that stay dead, where the rest waits for them or has no majority.

This is the only advice that weakens safety, so its commands are commented out, and signs of life withhold it.
Sources: `are_we_quorate()` in exec/votequorum.c of corosync, where wait_for_all also ends once the expected votes are
present; `quorum_unblock_cmd()` of pcs, for the order of the commands; cman_tool(8).
"""

from collections.abc import Iterator, Sequence
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.software_versions import package_version
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.tools_and_versions import is_pacemaker_1_0, runs_pacemaker
from ha_report.incidents.quorum_record import QuorumRecord, quorum_record
from ha_report.knowledge.actions import Action, Place, Tool, Verb
from ha_report.knowledge.base import daemon_symptoms
from ha_report.plan.procedures import started_nodes
from ha_report.results.claim import Topic
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step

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
    quorum = quorum_record(data)
    is_network_blamed = any(_blames_network(finding) for finding in findings if finding.is_current)
    if is_network_blamed or not quorum.are_missing_silent:
        return steps
    offer = _offer(data, quorum)
    for index, step in enumerate(steps):
        if started_nodes([step]) & {*quorum.missing, None}:
            return [*steps[:index], step.or_else(offer), *steps[index + 1 :]]
    if end := sum(step.purpose is Purpose.RESTORE for step in steps):
        return [*steps[:end], offer.in_place_of(steps[end - 1]).with_purpose(Purpose.RESTORE), *steps[end:]]
    return [*steps, offer]


def _waits_for_votes(data: ClusterData, shown: Sequence[Finding]) -> bool:
    """Say whether a trouble in `shown` lasts, and the cluster is held up by a lack of quorum."""
    lasting = [finding.claim for finding in shown if finding.is_current]
    if not lasting:
        return False
    if (is_blocked := quorum_record(data).is_blocked) is not None:
        return is_blocked
    return any(claim.topic is Topic.HELD_BACK and claim.scope.includes_quorum for claim in lasting)


def _vote_command(data: ClusterData) -> str | None:
    """Return the command that sets the expected votes.  Heartbeat and the plugin for corosync 1 have none."""
    stack = (data.cluster.stack or "corosync").lower()
    if is_pacemaker_1_0(data) or (stack == "corosync" and package_version(data, "corosync")[:1] == (1,)):
        return None
    return _VOTE_COMMANDS.get(stack)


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


def _offer(data: ClusterData, quorum: QuorumRecord) -> Step:
    """Return the step that lets the present nodes run without the missing ones, with the warnings."""
    named, votes = quorum.missing if quorum.names_all_nodes else (), quorum.present_votes
    sentences = [
        Phrase(
            "If {nodes|the missing nodes} cannot be brought back, the rest of the cluster can run alone. First check on"
            " the console, BMC or hypervisor that every missing node is powered off, and keep it off until it can reach"
            " the others: if one is still running, data will be destroyed.",
            nodes=listed(named) or None,
        ),
        Phrase("A replica that takes over may lack the latest changes."),
    ]
    if not votes:
        sentences.append(Phrase("VOTES is the total that the remaining nodes have, usually one each."))
    sentences.append(Phrase("Only then remove the # and run:"))
    where = quorum.present[0] if quorum.present else Place.ANY_NODE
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
