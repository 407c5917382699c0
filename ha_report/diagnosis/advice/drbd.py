"""Steps that reconnect DRBD, as after a split brain. Data is discarded only if the last state of every copy is known.

Sources: the DRBD User's Guide, "Manual split brain recovery"; ctx_by_name() in user/v9 of drbd-utils.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, configurations
from ha_report.cluster.model.core import ResourceState
from ha_report.cluster.nodes.drbd_status import STANDALONE, DrbdStatus, are_all_copies_known, drbd_statuses
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.drbd_health import cluster_resource_of, is_numbered
from ha_report.copies.drbd_recovery import cannot_have_diverged, copy_to_discard
from ha_report.diagnosis.advice.fixed_commands import storage
from ha_report.diagnosis.advice.recipes import filled_recipe
from ha_report.diagnosis.advice.resources import constraints_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Means, Place
from ha_report.knowledge.recipes import recipe_for
from ha_report.results.command import Blank, Command
from ha_report.results.step import Step, Steps


def show_drbd(device: str) -> Command:
    """Return the command that shows a device in the form that the files have: DRBD 9 lists none in /proc/drbd."""
    if is_numbered(device):
        return storage.DRBD_STATE
    return storage.DRBD_STATUS.fill(drbd_resource=device)


def node_of(status: DrbdStatus) -> str:
    """Return the node of a status, or else where that status is."""
    return status.node or Phrase("the node of {file}", file=f"{status.source.file}:{status.source.line}")


def steps_before_promotion(data: ClusterData, resource: str, instances: Sequence[ResourceState]) -> Iterator[Step]:
    """Yield the look at what keeps the `instances` of `resource` from a promotion, if that is DRBD of unknown state.

    A status does not name the agent of a clone, so the resource's name has to do.
    """
    is_drbd = "drbd" in (agent_type(agent_of(data, resource)) or resource).lower()
    nodes = sorted({instance.node for instance in instances if instance.node})
    if not is_drbd or not nodes or drbd_statuses(data):
        return
    sentence = Phrase(
        "Check DRBD's disk on {nodes}. Unless it is UpToDate, bring back the node with the newer data; do not force a promotion:",
        nodes=listed(nodes),
    )
    yield Step.search(sentence, storage.DRBD_DISKS.on(nodes)).asking_for_change()
    if next(configurations(data), None) is None:
        sentence = Phrase(
            "Look for a constraint named drbd-fence-by-handler. Do not remove it: DRBD does so once the data is in sync:"
        )
        yield Step.search(sentence, constraints_of(data, instances[0].parent or resource))


def steps_to_reconnect(data: ClusterData, device: str) -> Iterator[Step]:
    """Yield the steps to reconnect the node that has split off, or to find out which one that is."""
    statuses, resource = drbd_statuses(data)[device], cluster_resource_of(data, device)
    if cannot_have_diverged(data, device):
        name = resource.parameters.get("drbd_resource") if resource else None
        if not name:
            name = Blank("DRBD_RESOURCE") if is_numbered(device) else device
        yield from _steps_to_resume(statuses, name)
        return
    victim = copy_to_discard(data, device)
    yield Step.run(
        Phrase("Do not force a node to become primary. Compare all nodes:"),
        show_drbd(device).on(Place.EACH_NODE),
    )
    if victim is None and are_all_copies_known(statuses):
        yield Step(
            Phrase(
                "These states do not show whose data to keep. Decide that, back up both sides, and have the cluster"
                " demote the other one. Then follow the manual split brain recovery in the DRBD User's Guide."
            )
        )
    elif victim is None or (resource and victim.node in present_state(data).promoted_nodes(resource.id)):
        yield Step.caution(
            Phrase(
                "Discard nothing until you have the current status of every node. With those, ha-report names the steps."
            )
        )
    elif resource:
        yield from _steps_to_discard(data, resource.parameters.get("drbd_resource"), victim)
    else:
        drbd_resource = None if is_numbered(device) else device
        yield from _steps_to_discard(data, drbd_resource, victim)


def _steps_to_resume(statuses: list[DrbdStatus], name: str) -> Iterator[Step]:
    for status in statuses:
        if any(row.state == STANDALONE for row in status.connections):
            sentence = Phrase(
                "Reconnect {node}. DRBD then resumes the synchronization, and discards nothing:", node=node_of(status)
            )
            yield Step.run(sentence, storage.CONNECT_DRBD.fill(drbd_resource=name).on(status.node or Place.UNKNOWN))


def _steps_to_discard(data: ClusterData, name: str | None, victim: DrbdStatus) -> Steps:
    values = {"node": node_of(victim), "drbd_resource": name or Blank("DRBD_RESOURCE")}
    return filled_recipe(data, recipe_for("drbd"), Means.DISCARD, values)
