"""Steps that bring back the nodes whose votes a partition lacks."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import corosync_node_list
from ha_report.cluster.model.configuration import StackFacts
from ha_report.common.command_effects import Effect
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import LINKS, start_cluster
from ha_report.diagnosis.advice.absent_nodes import rejoin
from ha_report.history.last_state import cluster_nodes
from ha_report.history.nodes.idle_nodes import is_idle_outsider
from ha_report.history.nodes.node_views import separate_memberships, unjoined_nodes
from ha_report.history.nodes.partitions import partitions
from ha_report.history.remaining_effects import outside_cluster
from ha_report.history.transcripts import present_departure
from ha_report.knowledge.actions import Place
from ha_report.results.step import REACH_NODES, Step, Steps


def steps_to_regain_quorum(data: ClusterData, missing: list[str], votes: StackFacts | None) -> Iterator[Step]:
    """Yield the steps for a partition that has no majority."""
    if missing:
        yield from _steps_to_bring_up(data, missing)
    elif separate_memberships(data) or any(partition.end_us is None for partition in partitions(data)):
        yield Step(Phrase("Repair the network between the nodes. They regain quorum once they see each other."))
    else:
        yield Step(Phrase("Power the missing nodes on, or repair the network to them."))
    if votes and _expects_more_votes_than_nodes(data, votes):
        yield Step(
            Phrase(
                "If corosync also counts nodes that no longer exist, remove them from the cluster with its tools, and from"
                " corosync.conf on all nodes."
            )
        )


def _expects_more_votes_than_nodes(data: ClusterData, votes: StackFacts) -> bool:
    if votes.device_votes is not None:  # a quorum device has votes, too
        return False
    return (votes.expected_votes or 0) > len(cluster_nodes(data) or corosync_node_list(data))


def _steps_to_bring_up(data: ClusterData, nodes: list[str]) -> Iterator[Step]:
    starting = [node for node in nodes if node in unjoined_nodes(data)]
    if starting:
        yield from _steps_for_starting_nodes(starting)
    stopped = [node for node in nodes if node not in starting]
    if not stopped:
        return
    silent = [node for node in stopped if not _is_powered_on(data, node)]
    if silent:
        sentence = Phrase("Power {nodes} on, or repair the cluster network.", nodes=listed(silent))
        yield Step(sentence).named(REACH_NODES, *silent)
    yield Step.run(Phrase("Start the cluster on {nodes}:", nodes=listed(stopped)), start_cluster(data).on(stopped))


def _is_powered_on(data: ClusterData, node: str) -> bool:
    command = present_departure(data, node)
    was_only_stopped = command is not None and command.effect is Effect.STOP
    return bool(was_only_stopped or outside_cluster(data, node) or is_idle_outsider(data, node))


def steps_to_start_other_nodes(data: ClusterData, missing: Sequence[str]) -> Steps:
    """Return the steps for a cluster that waits for its `missing` nodes, which is empty if their names are not known."""
    if missing and unjoined_nodes(data).issuperset(missing):
        return _steps_for_starting_nodes(missing)
    rejoin_steps = [tuple(rejoin(data, node)) for node in missing]
    if missing and all(rejoin_steps):  # each of them is up, but outside the cluster
        return tuple(step for node_steps in rejoin_steps for step in node_steps)
    start = Step.run(
        Phrase("Start the cluster on {nodes}:", nodes=listed(missing) or Phrase("the other nodes")),
        start_cluster(data).on(missing or Place.UNKNOWN),
    )
    if missing and data.stray_nodes.keys() >= set(missing):
        return (start,)
    return (
        start,
        Step.search(
            Phrase(
                "If the cluster is already running there, the nodes cannot reach each other. On each node, check"
                " which links are down:"
            ),
            LINKS.on(Place.EACH_NODE),
        ),
    )


def _steps_for_starting_nodes(nodes: Sequence[str]) -> Steps:
    sentence = Phrase(
        "The cluster has only just started on {nodes}. Wait a minute, and if the nodes still do not see each other,"
        " check the links and the firewall between them:",
        nodes=listed(nodes),
    )
    return (Step.run(sentence, LINKS.on(Place.EACH_NODE)),)
