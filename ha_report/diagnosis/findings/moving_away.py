"""Finds the commands that take an address and its service to a node where the path is whole."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import outermost_resource
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clear_bans, node_command
from ha_report.diagnosis.advice.resources import ban
from ha_report.diagnosis.probes.can_start import start_faults
from ha_report.history.client_path.model import Path, Question, Verdict
from ha_report.history.client_path.paths import spare_paths
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.placement.rehearsal.settled_cluster import SettledCluster, settled
from ha_report.results.step import Step


def steps_to_move(data: ClusterData, path: Path) -> tuple[Step, Step] | None:
    """Return the step that moves a service and the one that lets it return; None unless a rehearsal ends well."""
    evaluation, spares = latest_evaluation(data), spare_paths(data, path)
    whole = {spare.node for spare in spares if _is_whole(data, spare)}
    if evaluation is None or not whole:
        return None
    before, top = settled(evaluation.placement), outermost_resource(data, path.resource)
    available = {node.name for node in before.cluster.nodes if node.is_available}
    avoided = [path.node, *(spare.node for spare in spares if spare.node in available - whole)]
    words = {"resource": top, "node": path.node}
    choices = (
        (
            Step.run(Phrase("Move {resource} away from {node}:", **words), *(command for node in avoided[::-1] for command in ban(data, top, node))),
            Step.run(Phrase("Once that is repaired, let {resource} run on {nodes} again:", nodes=listed(avoided), **words), clear_bans(data, top)),
        ),
        (
            Step.run(Phrase("Put {node} in standby:", **words), *node_command(data, "standby", path.node)),
            Step.run(Phrase("Once that is repaired, take {node} out of standby:", **words), *node_command(data, "unstandby", path.node)),
        ),
    )  # fmt: skip
    return next((pair for pair in choices if _arrives(path, before, before.after_each(pair[0].actions), whole)), None)


def _is_whole(data: ClusterData, spare: Path) -> bool:
    has_link = spare.check(Question.CARRIER).verdict is Verdict.HOLDS
    has_fault = any(check.question is not Question.TOGETHER for check in spare.faults)
    obstacles = (fault for name in (spare.resource, *spare.services) for fault in start_faults(data, name, spare.node))
    return has_link and not has_fault and not any(fault.rc for fault in obstacles)


def _arrives(path: Path, before: SettledCluster, after: SettledCluster | None, whole: set[str]) -> bool:
    """Say whether the address ends up on a whole node with its services in their roles, and nothing else is lost."""
    if after is None or not after.is_certain:
        return False
    node = next(iter(after.places.get(path.resource, ())), "")
    roles = (
        (before.places.get(name, {}).get(path.node), after.places.get(name, {}).get(node)) for name in path.services
    )
    has_followed = all(old == new for old, new in roles)
    return node in whole and has_followed and all(after.serves(name) for name in before.places if before.serves(name))
