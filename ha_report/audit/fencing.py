"""Whether the other nodes can fence a lost one.

Sources: `register_if_fencing_device()`, `can_fence_host_with_device()` and `topology_matches()` in daemons/fenced of Pacemaker.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.audit.failover_obstacle import FailoverObstacle, cib_sources
from ha_report.audit.fence_trial_plan import trial_obstacle
from ha_report.audit.last_success import device_success_sentences
from ha_report.audit.simulated_cluster import Baseline
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.nodes.fence_devices import listed_hosts
from ha_report.cluster.nodes.node_lookups import agent_on
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    add_fence_devices,
    constraints_of,
    enable_fence_device,
    installed_fence_agents,
    set_parameter,
    show_resource,
    try_fence_device,
)
from ha_report.diagnosis.checks.cluster import allowed_nodes
from ha_report.diagnosis.checks.fencing import HOST_LISTS, NON_POWER_AGENTS, uses_watchdog_fencing, wrong_targets
from ha_report.placement.cib.elements import children
from ha_report.placement.cib.fail_counts import fail_count
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.resources import parameters_on, target_role
from ha_report.placement.cib.values import INFINITY, line_of
from ha_report.placement.model import Node, Role
from ha_report.placement.reasons.banned_from_node import locations_of
from ha_report.placement.reasons.reason import configured_id
from ha_report.results.audit import FenceTrial, FenceTrialResult, Precondition, PreconditionState
from ha_report.results.step import Step, Steps

_SBD_AGENTS = ("external/sbd", "fence_sbd")
_PLUGIN_HOST_PARAMETERS = ("hostlist", "hostname")  # parameters from which the plugins of cluster-glue make their list


class DeviceForTarget(NamedTuple):
    """Whether a fence device can fence one particular node."""

    name: str
    covers_target: bool | None  # None: the cluster asks the device
    fault: FailoverObstacle | None
    host_list_fault: FailoverObstacle | None = None  # the host list that lacks the node, if `covers_target` is false
    has_answered: bool = False  # when it was asked for the node's power state


class FencingSetup:
    """The fence devices of a cluster."""

    def __init__(self, data: ClusterData, baseline: Baseline, file: str, trials: Sequence[FenceTrial] = ()) -> None:
        self._data, self._baseline, self._file, self._trials = data, baseline, file, trials
        parts = (part for top in baseline.cluster.resources for part in top.walk())
        self._devices = {configured_id(part): part for part in parts if part.is_fence_device and not part.removed}

    def assess_node_loss(self, lost: Node) -> tuple[Precondition, list[FailoverObstacle]]:
        """Return whether a node can be fenced, and why not."""
        if not is_on(self._baseline.cluster.options, "fencing-enabled"):
            return Precondition(PreconditionState.NOT_USED, Phrase("Fencing is turned off.")), []
        if uses_watchdog_fencing(self._data, lost.name):
            return Precondition(PreconditionState.YES, Phrase("The watchdog resets {node}.", node=lost.name)), []
        survivors = [node for node in self._baseline.members if node is not lost]
        devices = {}
        if survivors:
            devices = {name: self._assess_device(name, lost, survivors) for name in self._devices}
        levels = self._topology_levels(lost, devices) or [[device] for device in devices.values()]
        levels = [
            self._with_switch_check(level)
            for level in levels
            if all(device.covers_target is not False for device in level)
        ]
        working = [level for level in levels if not any(device.fault for device in level)]
        if working and any(lost.name in nodes for _, nodes in wrong_targets(self._data)):  # a check reports that
            return Precondition(
                PreconditionState.NOT_KNOWN, Phrase("The fencing of {node} may fail.", node=lost.name)
            ), []
        if working:
            return self._precondition_for_level(max(working, key=_level_rank), lost), []
        causes = list(dict.fromkeys(device.fault for level in levels for device in level if device.fault))
        if any(all(device.fault is None or not device.fault.is_certain for device in level) for level in levels):
            doubts = [cause._replace(is_certain=False) for cause in causes]
            return Precondition(
                PreconditionState.NOT_KNOWN, Phrase("The fencing of {node} may fail.", node=lost.name)
            ), doubts
        sentence = Phrase("{node} cannot be fenced.", node=lost.name)
        return Precondition(PreconditionState.NO, sentence), causes or [
            self._no_device_obstacle(lost, list(devices.values()))
        ]

    def _with_switch_check(self, level: list[DeviceForTarget]) -> list[DeviceForTarget]:
        """Return the devices of a fencing level, marked as faulty if none of them can cut off a hung node."""
        elements = [self._devices[device.name].element for device in level if device.name in self._devices]
        if not elements or any(element.attrib.get("type") not in NON_POWER_AGENTS for element in elements):
            return level
        words = {"device": level[0].name, "agent": elements[0].attrib["type"]}
        sentence = Phrase("{device} uses {agent}, which cannot fence a node that hangs or has lost power.", **words)
        fix = tuple(add_fence_devices(self._data))
        cause = FailoverObstacle(
            "no-switch", sentence, cib_sources(self._file, elements[0].line), fix, resource=level[0].name
        )
        return [device._replace(fault=cause) for device in level]

    def _precondition_for_level(self, level: list[DeviceForTarget], lost: Node) -> Precondition:
        """Return the precondition for a node that `level` would fence, with the evidence that its devices work."""
        names = [device.name for device in level]
        words = {"devices": listed(names), "node": lost.name}
        if all(device.has_answered for device in level):
            sentence = Phrase("{devices} has just reported the power state of {node}. Nothing was switched.", **words)
            return Precondition(PreconditionState.YES, sentence, is_tried=True)
        proof = Phrase.joined(device_success_sentences(self._data, name) for name in names)
        if all(device.covers_target for device in level):
            return Precondition(
                PreconditionState.YES, Phrase("{devices} is configured to fence {node}.", **words), proof=proof
            )
        sentence = Phrase(
            "{devices} has no list of hosts, so the files do not show whether it can fence {node}.", **words
        )
        return Precondition(PreconditionState.NOT_KNOWN, sentence, proof=proof)

    def _topology_levels(self, lost: Node, devices: dict[str, DeviceForTarget]) -> list[list[DeviceForTarget]]:
        """Return the devices of each fencing level of a node: all of one level have to succeed."""
        levels = []
        for level in children(self._baseline.document.section("configuration", "fencing-topology"), "fencing-level"):
            if _level_targets(level, lost):
                names = re.findall(r"[^\s,]+", level.attrib.get("devices", ""))
                levels.append([devices.get(name) or self._unconfigured_device(name, level, lost) for name in names])
        return levels

    def _unconfigured_device(self, name: str, level: Element, lost: Node) -> DeviceForTarget:
        sentence = Phrase(
            "A fencing level of {node} names {device}, which is not configured.", node=lost.name, device=name
        )
        fix = (Step(Phrase("Correct the fencing level {id}.", id=level.attrib.get("id", ""))),)
        return DeviceForTarget(
            name, None, FailoverObstacle("unknown-device", sentence, cib_sources(self._file, level.line), fix)
        )

    def _assess_device(self, name: str, lost: Node, survivors: list[Node]) -> DeviceForTarget:
        device = self._devices[name]
        parameters = parameters_on(self._baseline.cluster, device, survivors[0])
        host_lists = [parameter for parameter in HOST_LISTS if parameter in parameters]
        default_check = "static-list" if host_lists else ""
        check = parameters.get("pcmk_host_check", default_check).lower()
        if check == "static-list" and lost.key not in map(str.lower, listed_hosts(parameters)):
            return DeviceForTarget(
                name,
                covers_target=False,
                fault=None,
                host_list_fault=self._host_list_obstacle(name, parameters, host_lists, lost),
            )
        plugin_hosts = (
            host
            for key in _PLUGIN_HOST_PARAMETERS
            for host in parameters.get(key, "").lower().replace(",", " ").split()
        )
        covers_target = True if check in ("static-list", "none") or lost.key in plugin_hosts else None
        if device.element.attrib.get("type") in _SBD_AGENTS and not host_lists:
            covers_target = _has_sbd_slot(self._data, lost) or covers_target
        answers = [trial for trial in self._trials if (trial.device, trial.target) == (name, lost.name)]
        fault = next(self._device_obstacles(name, lost, survivors), None) or trial_obstacle(
            self._data, answers, covers_target=bool(covers_target)
        )
        has_answered = bool(answers) and all(trial.answer is FenceTrialResult.ON for trial in answers)
        return DeviceForTarget(name, covers_target or has_answered or None, fault, has_answered=has_answered)

    def _host_list_obstacle(
        self, name: str, parameters: dict[str, str], host_lists: list[str], lost: Node
    ) -> FailoverObstacle:
        lines = cib_sources(self._file, *(line_of(parameters[parameter]) for parameter in host_lists))
        fix: Steps = ()
        if host_lists == ["pcmk_host_list"] and len(self._devices) == 1:
            value = f"{parameters['pcmk_host_list']} {lost.name}"
            sentence = Phrase("If {device} can switch {node}, add the node to its list:", device=name, node=lost.name)
            fix = (Step.run(sentence, *set_parameter(self._data, name, "pcmk_host_list", value)),)
        return FailoverObstacle("hosts", "", lines, fix)

    def _device_obstacles(self, name: str, lost: Node, survivors: list[Node]) -> Iterator[FailoverObstacle]:
        """Yield why no surviving node can use a device, the certain reasons first."""
        device, data = self._devices[name], self._data
        if target_role(device) == Role.STOPPED:
            sentence = Phrase("The fence device {device} is disabled (target-role=Stopped).", device=name)
            fix = (Step.run(Phrase("Enable the device:"), enable_fence_device(data, name)),)
            lines = cib_sources(self._file, line_of(device.meta.get("target-role")))
            yield FailoverObstacle("device-disabled", sentence, lines, fix, resource=name)
        allowed = [node for node in survivors if node.name in allowed_nodes(data, device)]
        if not allowed:
            sentence = Phrase(
                "No node other than {node} may use the fence device {device}.", node=lost.name, device=name
            )
            lines = cib_sources(
                self._file, *(location.line for node in survivors for _, location, _ in locations_of(device, node))
            )
            advice = Phrase("Allow the device on the other nodes. See its constraints:")
            fix = (Step.run(advice, constraints_of(data, name)),)
            yield FailoverObstacle("device-banned", sentence, lines, fix, resource=name)
            return
        yield from self._missing_agent_obstacles(name, allowed)
        counts = [fail_count(self._baseline.cluster, device, node) for node in allowed]
        if all(count.failures >= INFINITY for count in counts):
            nodes = listed(node.name for node in allowed)
            sentence = Phrase("The fence device {device} failed to start on {nodes}.", device=name, nodes=nodes)
            lines = cib_sources(self._file, *(count.line for count in counts))
            steps = tuple(try_fence_device(data, name, lost.name))
            yield FailoverObstacle("device-failed", sentence, lines, steps, is_certain=False, resource=name)

    def _missing_agent_obstacles(self, name: str, nodes: list[Node]) -> Iterator[FailoverObstacle]:
        program = self._devices[name].element.attrib.get("type", "")
        rows = [agent_on(self._data, node.name, f"stonith:{program}") for node in nodes]
        if all(row is not None and not row.installed for row in rows):
            names = listed(node.name for node in nodes)
            sentence = Phrase("The agent {agent} is not installed on {node}.", agent=program, node=names)
            advice = Phrase("Install {agent} on {node}. It must then be listed here:", agent=program, node=names)
            fix = (Step.run(advice, installed_fence_agents(self._data).on(node.name for node in nodes)),)
            yield FailoverObstacle("no-agent", sentence, tuple(row.source for row in rows if row), fix, resource=name)

    def _no_device_obstacle(self, lost: Node, devices: list[DeviceForTarget]) -> FailoverObstacle:
        host_lists = [device.host_list_fault for device in devices if device.host_list_fault]
        fix = [*host_list_fault.fix for host_list_fault in host_lists]
        if not fix and host_lists:
            advice = Phrase(
                "Add a fence device for {node}, or add it to the hosts of one that can switch it:", node=lost.name
            )
            fix = [Step.run(advice, show_resource(self._data, devices[0].name))]
        return FailoverObstacle(
            "no-device",
            Phrase("No fence device is configured for {node}.", node=lost.name),
            tuple(source for host_list_fault in host_lists for source in host_list_fault.sources),
            tuple(fix or add_fence_devices(self._data)),
            node=lost.name,
        )


def _level_rank(level: list[DeviceForTarget]) -> tuple[bool, bool]:
    return all(device.has_answered for device in level), all(device.covers_target for device in level)


def _has_sbd_slot(data: ClusterData, node: Node) -> bool:
    """Return whether a node has a slot on each disk of sbd whose slots are known."""
    slots = [*facts.sbd_slots for _, facts in machine_facts(data)]
    return bool(slots) and {slot.disk for slot in slots} == {
        slot.disk for slot in slots if slot.node.lower() == node.key
    }


def _level_targets(level: Element, node: Node) -> bool:
    attributes = level.attrib
    if "target-attribute" in attributes:
        return node.attributes.get(attributes["target-attribute"]) == attributes.get("target-value")
    if "target-pattern" in attributes:
        try:
            return re.search(attributes["target-pattern"], node.name) is not None
        except re.error:  # the fencer ignores such a level
            return False
    return attributes.get("target", "").lower() == node.key
