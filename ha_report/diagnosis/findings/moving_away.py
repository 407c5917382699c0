"""Finds the commands that take an address and its service to a node where the path is whole."""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import outermost_resource
from ha_report.cluster.model.client_path import Path, Question, Verdict
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clear_bans, node_command
from ha_report.diagnosis.advice.resources import ban
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.history.client_path.paths import spare_paths
from ha_report.history.client_path.ties import tie_of
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.placement.rehearsal.settled_cluster import SettledCluster, settled
from ha_report.results.step import Step

_MAX_BANNED = 3  # with more services, a standby is simpler


class Move(NamedTuple):
    """A way to leave a node."""

    away: Step
    back: Step  # lets the services return after the repair


def move_for(data: ClusterData, paths: Sequence[Path]) -> Move | None:
    """Return how to take the addresses of one node elsewhere; None unless a rehearsal ends well."""
    whole = {
        path.resource: {spare.node for spare in spare_paths(data, path) if _is_whole(data, spare)} for path in paths
    }
    evaluation = latest_evaluation(data) if paths and all(whole.values()) else None
    if evaluation is None:
        return None
    before = settled(evaluation.placement)
    for move in filter(None, (_by_bans(data, paths, before, whole), _by_standby(data, paths[0].node))):
        after = before.after(move.away.actions)
        if after is None or not _has_lost_nothing(before, after):
            continue
        if all(_arrives(data, path, after, whole[path.resource]) for path in paths):
            return move
    return None


def _by_bans(
    data: ClusterData, paths: Sequence[Path], state: SettledCluster, whole: dict[str, set[str]]
) -> Move | None:
    """Ban one address of each service, first from the spare nodes that are no better."""
    leading = {tie_of(data, path.resource): path for path in reversed(paths)}.values()
    if len(leading) > _MAX_BANNED:
        return None
    node, spares = paths[0].node, [each.name for each in state.cluster.nodes if each.is_available]
    avoided = {
        outermost_resource(data, path.resource): [
            *(name for name in spares if name not in {node, *whole[path.resource]}),
            node,
        ]
        for path in reversed(leading)
    }
    bans = (command for top, names in avoided.items() for name in names for command in ban(data, top, name))
    words = {"resources": listed(avoided), "node": node}
    return Move(
        Step.run(Phrase("Move {resources} away from {node}:", **words), *bans),
        Step.run(
            Phrase("Once that is repaired, let {resources} run on {node} again:", **words),
            *(clear_bans(data, top) for top in avoided),
        ),
    )


def _by_standby(data: ClusterData, node: str) -> Move:
    return Move(
        Step.run(Phrase("Put {node} in standby:", node=node), *node_command(data, "standby", node)),
        Step.run(
            Phrase("Once that is repaired, take {node} out of standby:", node=node),
            *node_command(data, "unstandby", node),
        ),
    )


def _is_whole(data: ClusterData, spare: Path) -> bool:
    has_link = spare.check(Question.CARRIER).verdict is Verdict.HOLDS
    has_fault = any(check.question is not Question.TOGETHER for check in spare.faults)
    obstacles = (fault for name in (spare.resource, *spare.services) for fault in start_faults(data, name, spare.node))
    return has_link and not has_fault and not any(fault.rc for fault in obstacles)


def _has_lost_nothing(before: SettledCluster, after: SettledCluster) -> bool:
    return after.is_certain and all(after.serves(name) for name in before.places if before.serves(name))


def _arrives(data: ClusterData, path: Path, after: SettledCluster, whole: set[str]) -> bool:
    """Say whether an address ends up on a whole node with its services, each in the role that it has now."""
    node = next(iter(after.places.get(path.resource, ())), "")
    is_promoted = {name: path.node in present_state(data).promoted_nodes(name) for name in path.services}
    return node in whole and all(after.places.get(name, {}).get(node) == role for name, role in is_promoted.items())
