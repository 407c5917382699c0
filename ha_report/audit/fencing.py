"""Whether the other nodes can fence a lost one.

Sources: `register_if_fencing_device()`, `can_fence_host_with_device()` and `topology_matches()` in daemons/fenced of Pacemaker.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.audit.failover_obstacle import FailoverObstacle, in_cib
from ha_report.audit.fence_trial_plan import trial_obstacle
from ha_report.audit.last_success import last_success_of_device
from ha_report.audit.simulated_cluster import Baseline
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
from ha_report.incident.cluster_config.cib_tree import Element
from ha_report.incident.cluster_config.lookups import machine_facts
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.fence_devices import listed_hosts
from ha_report.incident.nodes.node_lookups import agent_on
from ha_report.incident.results.audit import FenceTrial, FenceTrialResult, Precondition, PreconditionState
from ha_report.incident.wording.phrases import listed
from ha_report.placement.cib.elements import children
from ha_report.placement.cib.fail_counts import fail_count
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.resources import parameters_on, target_role
from ha_report.placement.cib.values import INFINITY, line_of
from ha_report.placement.model import Node, Role
from ha_report.placement.reasons.banned_from_node import locations_of
from ha_report.placement.reasons.reason import configured_id
from ha_report.translation import Phrase

_SBD_AGENTS = ("external/sbd", "fence_sbd")
_PLUGIN_HOST_PARAMETERS = ("hostlist", "hostname")  # parameters from which the plugins of cluster-glue make their list


class DeviceForTarget(NamedTuple):
    """Whether a fence device can fence one particular node."""

    name: str
    covers: bool | None  # None: the cluster asks the device
    fault: FailoverObstacle | None
    hosts: FailoverObstacle | None = None  # the host list that lacks the node, if `covers` is false
    has_answered: bool = False  # when it was asked for the node's power state


class FencingSetup:
    """The fence devices of a cluster."""

    def __init__(self, incident: Incident, baseline: Baseline, file: str, trials: Sequence[FenceTrial] = ()) -> None:
        self._incident, self._baseline, self._file, self._trials = incident, baseline, file, trials
        parts = (part for top in baseline.cluster.resources for part in top.walk())
        self._devices = {configured_id(part): part for part in parts if part.is_fence_device and not part.removed}

    def after_loss(self, lost: Node) -> tuple[Precondition, list[FailoverObstacle]]:
        """Return whether a node can be fenced, and why not."""
        if not is_on(self._baseline.cluster.options, "fencing-enabled"):
            return Precondition(PreconditionState.NOT_USED, Phrase("Fencing is turned off.")), []
        if uses_watchdog_fencing(self._incident, lost.name):
            return Precondition(PreconditionState.YES, Phrase("The watchdog resets {node}.", node=lost.name)), []
        survivors = [node for node in self._baseline.members if node is not lost]
        devices = {name: self._device(name, lost, survivors) for name in self._devices} if survivors else {}
        levels = self._levels(lost, devices) or [[device] for device in devices.values()]
        levels = [
            self._with_switch_check(level) for level in levels if all(device.covers is not False for device in level)
        ]
        working = [level for level in levels if not any(device.fault for device in level)]
        if working and any(lost.name in nodes for _, nodes in wrong_targets(self._incident)):  # a check reports that
            return Precondition(
                PreconditionState.NOT_KNOWN, Phrase("The fencing of {node} may fail.", node=lost.name)
            ), []
        if working:
            return self._fenced_by(max(working, key=_level_rank), lost), []
        causes = list(dict.fromkeys(device.fault for level in levels for device in level if device.fault))
        if any(all(device.fault is None or not device.fault.is_certain for device in level) for level in levels):
            doubts = [cause._replace(is_certain=False) for cause in causes]
            return Precondition(
                PreconditionState.NOT_KNOWN, Phrase("The fencing of {node} may fail.", node=lost.name)
            ), doubts
        sentence = Phrase("{node} cannot be fenced.", node=lost.name)
        return Precondition(PreconditionState.NO, sentence), causes or [self._uncovered(lost, list(devices.values()))]

    def _with_switch_check(self, level: list[DeviceForTarget]) -> list[DeviceForTarget]:
        """Return the devices of a fencing level, marked as faulty if none of them can cut off a hung node."""
        elements = [self._devices[device.name].element for device in level if device.name in self._devices]
        if not elements or any(element.attrib.get("type") not in NON_POWER_AGENTS for element in elements):
            return level
        words = {"device": level[0].name, "agent": elements[0].attrib["type"]}
        sentence = Phrase("{device} uses {agent}, which cannot fence a node that hangs or has lost power.", **words)
        fix = tuple(add_fence_devices(self._incident))
        cause = FailoverObstacle(
            "no-switch", sentence, in_cib(self._file, elements[0].line), fix, resource=level[0].name
        )
        return [device._replace(fault=cause) for device in level]

    def _fenced_by(self, level: list[DeviceForTarget], lost: Node) -> Precondition:
        """Return the precondition for a node that `level` would fence, with the evidence that its devices work."""
        names = [device.name for device in level]
        words = {"devices": listed(names), "node": lost.name}
        if all(device.has_answered for device in level):
            sentence = Phrase("{devices} has just reported the power state of {node}. Nothing was switched.", **words)
            return Precondition(PreconditionState.YES, sentence, is_tried=True)
        proof = Phrase.joined(last_success_of_device(self._incident, name) for name in names)
        if all(device.covers for device in level):
            return Precondition(
                PreconditionState.YES, Phrase("{devices} is configured to fence {node}.", **words), proof=proof
            )
        sentence = Phrase(
            "{devices} has no list of hosts, so the files do not show whether it can fence {node}.", **words
        )
        return Precondition(PreconditionState.NOT_KNOWN, sentence, proof=proof)

    def _levels(self, lost: Node, devices: dict[str, DeviceForTarget]) -> list[list[DeviceForTarget]]:
        """Return the devices of each fencing level of a node: all of one level have to succeed."""
        found = []
        for level in children(self._baseline.document.section("configuration", "fencing-topology"), "fencing-level"):
            if _level_targets(level, lost):
                names = re.findall(r"[^\s,]+", level.attrib.get("devices", ""))
                found.append([devices.get(name) or self._unconfigured_device(name, level, lost) for name in names])
        return found

    def _unconfigured_device(self, name: str, level: Element, lost: Node) -> DeviceForTarget:
        sentence = Phrase(
            "A fencing level of {node} names {device}, which is not configured.", node=lost.name, device=name
        )
        fix = (Phrase("Correct the fencing level {id}.", id=level.attrib.get("id", "")),)
        return DeviceForTarget(
            name, None, FailoverObstacle("unknown-device", sentence, in_cib(self._file, level.line), fix)
        )

    def _device(self, name: str, lost: Node, survivors: list[Node]) -> DeviceForTarget:
        device = self._devices[name]
        parameters = parameters_on(self._baseline.cluster, device, survivors[0])
        lists = [parameter for parameter in HOST_LISTS if parameter in parameters]
        check = parameters.get("pcmk_host_check", "static-list" if lists else "").lower()
        if check == "static-list" and lost.key not in map(str.lower, listed_hosts(parameters)):
            return DeviceForTarget(name, covers=False, fault=None, hosts=self._hosts(name, parameters, lists, lost))
        named = (
            host
            for key in _PLUGIN_HOST_PARAMETERS
            for host in parameters.get(key, "").lower().replace(",", " ").split()
        )
        covers = True if check in ("static-list", "none") or lost.key in named else None
        if device.element.attrib.get("type") in _SBD_AGENTS and not lists:
            covers = _has_slot(self._incident, lost) or covers
        answers = [trial for trial in self._trials if (trial.device, trial.target) == (name, lost.name)]
        fault = next(self._faults(name, lost, survivors), None) or trial_obstacle(
            self._incident, answers, is_listed=bool(covers)
        )
        has_answered = bool(answers) and all(trial.answer is FenceTrialResult.ON for trial in answers)
        return DeviceForTarget(name, covers or has_answered or None, fault, has_answered=has_answered)

    def _hosts(self, name: str, parameters: dict[str, str], lists: list[str], lost: Node) -> FailoverObstacle:
        lines = in_cib(self._file, *(line_of(parameters[parameter]) for parameter in lists))
        fix: tuple[str, ...] = ()
        if lists == ["pcmk_host_list"] and len(self._devices) == 1:
            value = f"{parameters['pcmk_host_list']} {lost.name}"
            fix = (
                Phrase("If {device} can switch {node}, add the node to its list:", device=name, node=lost.name),
                *set_parameter(self._incident, name, "pcmk_host_list", value),
            )
        return FailoverObstacle("hosts", "", lines, fix)

    def _faults(self, name: str, lost: Node, survivors: list[Node]) -> Iterator[FailoverObstacle]:
        """Yield why no surviving node can use a device, the certain reasons first."""
        device, incident = self._devices[name], self._incident
        if target_role(device) == Role.STOPPED:
            sentence = Phrase("The fence device {device} is disabled (target-role=Stopped).", device=name)
            fix = Phrase("Enable the device:"), enable_fence_device(incident, name)
            lines = in_cib(self._file, line_of(device.meta.get("target-role")))
            yield FailoverObstacle("device-disabled", sentence, lines, fix, resource=name)
        allowed = [node for node in survivors if node.name in allowed_nodes(incident, device)]
        if not allowed:
            sentence = Phrase(
                "No node other than {node} may use the fence device {device}.", node=lost.name, device=name
            )
            lines = in_cib(
                self._file, *(found.line for node in survivors for _, found, _ in locations_of(device, node))
            )
            fix = Phrase("Allow the device on the other nodes. See its constraints:"), constraints_of(incident, name)
            yield FailoverObstacle("device-banned", sentence, lines, fix, resource=name)
            return
        yield from self._not_installed(name, allowed)
        counts = [fail_count(self._baseline.cluster, device, node) for node in allowed]
        if all(count.failures >= INFINITY for count in counts):
            nodes = listed(node.name for node in allowed)
            sentence = Phrase("The fence device {device} failed to start on {nodes}.", device=name, nodes=nodes)
            lines = in_cib(self._file, *(count.line for count in counts))
            steps = tuple(try_fence_device(incident, name, lost.name))
            yield FailoverObstacle("device-failed", sentence, lines, steps, is_certain=False, resource=name)

    def _not_installed(self, name: str, nodes: list[Node]) -> Iterator[FailoverObstacle]:
        program = self._devices[name].element.attrib.get("type", "")
        rows = [agent_on(self._incident, node.name, f"stonith:{program}") for node in nodes]
        if all(row is not None and not row.installed for row in rows):
            names = listed(node.name for node in nodes)
            sentence = Phrase("The agent {agent} is not installed on {node}.", agent=program, node=names)
            fix = (
                Phrase("Install {agent} on {node}. It must then be listed here:", agent=program, node=names),
                installed_fence_agents(self._incident).on(nodes[0].name),
            )
            yield FailoverObstacle("no-agent", sentence, tuple(row.source for row in rows if row), fix, resource=name)

    def _uncovered(self, lost: Node, devices: list[DeviceForTarget]) -> FailoverObstacle:
        lists = [device.hosts for device in devices if device.hosts]
        fix = [step for hosts in lists for step in hosts.fix]
        if not fix and lists:
            fix = [
                Phrase(
                    "Add a fence device for {node}, or add it to the hosts of one that can switch it:", node=lost.name
                ),
                show_resource(self._incident, devices[0].name),
            ]
        return FailoverObstacle(
            "no-device",
            Phrase("No fence device is configured for {node}.", node=lost.name),
            tuple(source for hosts in lists for source in hosts.sources),
            tuple(fix or add_fence_devices(self._incident)),
            node=lost.name,
        )


def _level_rank(level: list[DeviceForTarget]) -> tuple[bool, bool]:
    return all(device.has_answered for device in level), all(device.covers for device in level)


def _has_slot(incident: Incident, node: Node) -> bool:
    """Return whether a node has a slot on each disk of sbd whose slots are known."""
    slots = [slot for _, facts in machine_facts(incident) for slot in facts.sbd_slots]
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
