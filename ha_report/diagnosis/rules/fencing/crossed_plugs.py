"""Reports fence devices that power off the wrong machine."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of, resource_of
from ha_report.cluster.event_lookups import events_of, has_time_and_node, logged_during, quotes
from ha_report.cluster.model.timed_event import NodeEvent
from ha_report.cluster.nodes.fence_devices import fence_devices, host_map
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import list_fence_plugs, set_parameter
from ha_report.diagnosis.findings.fact_sentences import fact_parts
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import facts_made_from
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.episodes import episodes, reset_span
from ha_report.facts.model import ids_of
from ha_report.history.nodes.departures import Departure
from ha_report.history.nodes.fencing import fencing_succeeded
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.claim import Claim, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step

_HOST_MAP = "pcmk_host_map"
_RESULT_KINDS = ("fencing-device-result", "fencing-result")


@rule("wrong-node-fenced", topic=Topic.FENCING)
def wrong_node_fenced(data: ClusterData) -> Iterator[Finding]:
    """Say that a fence device fenced a healthy node because pcmk_host_map maps the target to that node's plug."""
    for device in fence_devices(data):
        plugs = host_map(parameters_of(data, device) or {})
        if hit := next(_misdirected_fencings(data, device, plugs), None):
            yield _finding(data, device, plugs, *hit)


def _misdirected_fencings(
    data: ClusterData, device: str, plugs: dict[str, str]
) -> Iterator[tuple[NodeEvent, Departure]]:
    """Yield each successful fencing after which a different node was lost, together with that loss."""
    if not plugs:
        return
    writers = dict.fromkeys(event.writer for event in events_of(data, *_RESULT_KINDS))
    if not writers:
        return
    for victim, episode in episodes(data).items():
        results = (
            event for node in writers for event in logged_during(data, node, reset_span(data, episode), *_RESULT_KINDS)
        )
        successes = [
            result for result in results if fencing_succeeded(result) or (result.rc == 0 and result.value == device)
        ]
        if victim.kind == "shutdown" or any(result.node == victim.node for result in successes):
            continue
        for result in filter(has_time_and_node, successes):
            if plugs.get(result.node) and plugs[result.node] in (victim.node, plugs.get(victim.node)):
                yield result, victim


def _finding(data: ClusterData, name: str, plugs: dict[str, str], result: NodeEvent, loss: Departure) -> Finding:
    target, victim, device = result.node, loss.node, resource_of(data, name)
    words = {"target": target, "victim": victim, "device": name, "plug": plugs[target]}
    map_source = device.parameter_sources.get(_HOST_MAP) if device else None
    trouble = trouble_of_state(
        TroubleKind.FENCING,
        node=victim,
        time_us=min(result.time_us, loss.time_us),
        context=(*ids_of(episodes(data)[loss].fact), *facts_made_from(data, [result])),
    )
    offer = state_cause(
        Phrase("Fencing {target} hit {victim}: pcmk_host_map of {device} has the wrong plug", **words),
        CERTAIN if plugs[target] == victim else LIKELY,
        Phrase('The map has "{target}:{plug}", and {device} reported success.', **words),
    )
    draft = Finding(
        wording=FindingWording(
            parts=(
                *fact_parts(data, [episodes(data)[loss].fact]),
                Part(Aspect.MEANING, Phrase("A node that this device reports as fenced may still be running.")),
            )
        ),
        claim=Claim(nodes=(victim, target)),
        evidence=quotes(data, [map_source, result, loss.reports[0]]),
        steps=(
            Step(Phrase("Make sure that {target} is really off, or that it runs no resources.", target=target)),
            *_correction_steps(data, name, plugs),
        ),
    )
    return decided_finding(data, trouble, draft, offer)


def _correction_steps(data: ClusterData, name: str, plugs: dict[str, str]) -> Iterator[Step]:
    """Yield the steps to correct the map, with the exact value if the plugs are just the node names mixed up."""
    if set(plugs) == set(plugs.values()):
        yield Step.run(
            Phrase(
                "Give each node the plug that matches its name. The cluster can then fence an unclean node at once:"
            ),
            *set_parameter(data, name, _HOST_MAP, ";".join(f"{node}:{node}" for node in plugs)),
        )
    else:
        yield from list_fence_plugs(data, name)
        yield Step(Phrase("In pcmk_host_map of {device}, give each node the plug of its own machine.", device=name))
