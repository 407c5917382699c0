"""Moves the commands on a file system of the cluster to the node that has it mounted."""

from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, known_nodes
from ha_report.cluster.nodes.node_paths import cluster_mounts, provider_of
from ha_report.cluster.nodes.shared_volumes import mounted_by_node, shared_volume_of
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.command_template import CommandTemplate
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import CLUSTER_TOOLS, Place
from ha_report.results.command import Command
from ha_report.results.step import Step


def where_mounted(data: ClusterData, step: Step, resource: str | None) -> Step:
    """Return a step whose commands run where the files that they touch are mounted.

    The steps of a Filesystem resource stay as they are, since they are about the mount points.
    """
    if not cluster_mounts(data) or (resource and agent_type(agent_of(data, resource)) == "Filesystem"):
        return step
    step = replace(step, alternatives=tuple(where_mounted(data, other, resource) for other in step.alternatives))
    for command in step.commands:
        directory = _volume_reached(data, command)
        if directory is None:
            continue
        mounted = _mounted_now(data, directory)
        holders = [node for node, is_mounted in mounted.items() if is_mounted]
        runs_where_unmounted = any(mounted.get(node) is False for node in command.nodes)
        if not runs_where_unmounted:
            continue
        if not holders:
            return _postponed(data, step, directory)
        if resource and _changes_files_in_use(data, step, resource, directory, holders[0]):
            sentence = Phrase(
                "Leave the files in {directory} as they are: {resource} now runs with them on {node}.",
                directory=directory,
                resource=resource,
                node=holders[0],
            )
            return Step.caution(sentence)
        return _moved(data, step, directory, holders[0])
    return step


def _changes_files_in_use(data: ClusterData, step: Step, resource: str, directory: str, holder: str) -> bool:
    """Say whether a repair that was meant for another node would change the files of the running service."""
    if holder not in present_state(data).location(resource).running:
        return False
    return any(_volume_reached(data, each) == directory and not each.action.only_reads for each in step.commands)


def _mounted_now(data: ClusterData, directory: str) -> dict[str, bool]:
    """Go by a node's table of mounts, or else by where the cluster runs the file system.  If they clash, nothing is known."""
    by_tables = mounted_by_node(data, directory)
    provider = provider_of(data, directory, None)
    running = present_state(data).location(provider.id).running if provider else ()
    if any(by_tables.get(node) is False for node in running):
        return {}
    by_status = {}
    if running:
        by_status = {node: node in running for node in known_nodes(data)}
    return by_status | by_tables


def _volume_reached(data: ClusterData, command: Command) -> str | None:
    """Return the file system in which a command reads or changes a file.  A look at the mount point is fine anywhere."""
    if not isinstance(command, CommandTemplate) or command.tool in CLUSTER_TOOLS:
        return None
    for value in command.values.values():
        directory = shared_volume_of(data, value)
        if directory and (value.rstrip("/") != directory or not command.action.only_reads):
            return directory
    return None


def _moved(data: ClusterData, step: Step, directory: str, holder: str) -> Step:
    sentence = step.sentence
    if isinstance(sentence, Phrase) and sentence.template:
        nodes = {name: holder for name in ("node", "nodes") if name in sentence.words}
        sentence = Phrase(sentence.template, **{**sentence.words, **nodes}) if nodes else sentence
    commands = (each.on(holder) if _volume_reached(data, each) == directory else each for each in step.commands)
    return replace(step, sentence=sentence, commands=tuple(dict.fromkeys(commands)))


def _postponed(data: ClusterData, step: Step, directory: str) -> Step:
    """Leave the choice of the node to the reader, who has to get the file system mounted first."""
    warning = Phrase(
        "ha-report found {directory} mounted on no node. Do the following only where the cluster has mounted it.",
        directory=directory,
    )
    commands = []
    for command in step.commands:
        is_inside = _volume_reached(data, command) == directory
        commands.append(command.on(Place.UNKNOWN).with_warning(warning) if is_inside else command)
    return replace(step, commands=tuple(dict.fromkeys(commands)))
