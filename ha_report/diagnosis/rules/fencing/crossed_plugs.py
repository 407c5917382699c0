"""Fence devices that switch another machine than the one that is to be fenced."""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.diagnosis.advice import list_fence_plugs, set_parameter
from ha_report.diagnosis.rule import rule
from ha_report.incident.configuration_lookups import parameters_of, resource_of
from ha_report.incident.event_lookups import between, events_of, quotes
from ha_report.incident.finding import Aspect, Claim, Finding, Part, Topic
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.incident.nodes.fence_devices import fence_devices, host_map
from ha_report.incident.nodes.fencing import worked
from ha_report.incident.nodes.lost_nodes import Departure, departures
from ha_report.incident.phrases import clock
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_MAP = "pcmk_host_map"
_AROUND = 30 * SECOND  # the device answers when the machine is off or on again, and the others notice the loss later


class _Hit(NamedTuple):
    """A fencing after which another node was gone."""

    device: str
    plugs: dict[str, str]  # by node
    result: Event
    victim: Departure


@rule("wrong-node-fenced", topic=Topic.FENCING)
def wrong_node_fenced(incident: Incident) -> Iterator[Finding]:
    """Say that a fence device fenced a healthy node because pcmk_host_map maps the target to that node's plug."""
    for device in fence_devices(incident):
        plugs = host_map(parameters_of(incident, device) or {})
        if hit := next(_hits(incident, device, plugs), None):
            yield _finding(incident, hit)


def _hits(incident: Incident, device: str, plugs: dict[str, str]) -> Iterator[_Hit]:
    results = events_of(incident, "fencing-device-result", "fencing-result") if plugs else []
    for victim in departures(incident) if results else ():
        near = [
            result
            for result in between(results, victim.time_us - _AROUND, victim.time_us + _AROUND)
            if worked(result) or (result.rc == 0 and result.value == device)
        ]
        if victim.kind == "shutdown" or any(result.node == victim.node for result in near):
            continue
        for result in near:
            if result.node and plugs.get(result.node) and plugs[result.node] in (victim.node, plugs.get(victim.node)):
                yield _Hit(device, plugs, result, victim)


def _finding(incident: Incident, hit: _Hit) -> Finding:
    target, victim, device = hit.result.node or "", hit.victim.node, resource_of(incident, hit.device)
    words = {"target": target, "victim": victim, "device": hit.device, "plug": hit.plugs[target]}
    return Finding(
        confidence="certain" if hit.plugs[target] == victim else "likely",
        title=Phrase("Fencing {target} hit {victim}: pcmk_host_map of {device} has the wrong plug", **words),
        cause=Phrase(
            'The map has "{target}:{plug}". {device} reported success at {time}, and {victim} left the cluster at'
            " {left} without a shutdown.",
            time=clock(hit.result.time_us),
            left=clock(hit.victim.time_us),
            **words,
        ),
        parts=(Part(Aspect.IMPACT, Phrase("A node that this device reports as fenced may still be running.")),),
        node=victim,
        time=utc(min(hit.result.time_us or 0, hit.victim.time_us)),
        claim=Claim(nodes=(victim, target)),
        evidence=quotes(
            incident, [device.parameter_sources.get(_MAP) if device else None, hit.result, hit.victim.reports[0]]
        ),
        remedy=(
            Phrase("Make sure that {target} is really off, or that it runs no resources.", target=target),
            *_correction(incident, hit),
        ),
        verify=(
            Phrase("Each node must be mapped to the plug of its own machine."),
            *list_fence_plugs(incident, hit.device),
        ),
    )


def _correction(incident: Incident, hit: _Hit) -> Iterator[str]:
    """Yield the right map if the plugs are the names of the nodes, in another order."""
    if set(hit.plugs) == set(hit.plugs.values()):
        yield Phrase(
            "Give each node the plug that matches its name. The cluster can then fence an unclean node at once:"
        )
        yield from set_parameter(incident, hit.device, _MAP, ";".join(f"{node}:{node}" for node in hit.plugs))
    else:
        yield Phrase("Correct pcmk_host_map of {device}. These are its plugs:", device=hit.device)
        yield from list_fence_plugs(incident, hit.device)
