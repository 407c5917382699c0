"""Which node asks which fence device for the power state of which other node, and what the answers mean."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.audit.failover_obstacle import FailoverObstacle
from ha_report.diagnosis.advice import Command, list_fence_plugs, try_fence_device
from ha_report.diagnosis.checks.cluster import allowed_nodes, instances_of
from ha_report.diagnosis.checks.fencing import devices_for, fencing_timeout_ms, plug_of
from ha_report.incident.cluster_config.lookups import agent_type, resource_of
from ha_report.incident.incident import Incident
from ha_report.incident.results.audit import FenceTrialResult, Trial
from ha_report.incident.wording.phrases import listed
from ha_report.placement.cib.resources import parameters_on
from ha_report.placement.cib_at_time import scheduled
from ha_report.translation import Phrase


class Question(NamedTuple):
    """What a node is to ask a fence device.  The node looks up the values of the parameters, so no secret travels."""

    device: str
    agent: str
    target: str
    node: str
    plug: str
    parameters: tuple[str, ...]
    timeout_s: int  # of a fencing, which begins with the same question


def questions_of(incident: Incident) -> Iterator[Question]:
    """Yield a question for each device, each of its targets that is up, and the nodes that would have to fence it."""
    if (cib := scheduled(incident)) is None:
        return
    online = [node for node in cib.moment.nodes if node.online and not node.unclean and not node.is_guest]
    for target in online:
        for device in devices_for(incident, target.name):
            for instance in instances_of(incident).get(device.id, [])[:1]:
                allowed = allowed_nodes(incident, instance)
                able = [node for node in online if node is not target and node.name in allowed]
                # The fencer prefers the node that monitors the device; each other one is asked for some target.
                following = sorted(able, key=lambda node: (node.name < target.name, node.name))[:1]
                for node in dict.fromkeys([*(node for node in able if node in instance.active_on), *following]):
                    names = tuple(parameters_on(cib.moment, instance, node))
                    agent, plug = agent_type(device.agent) or "", plug_of(device, target.name)
                    timeout_s = max(fencing_timeout_ms(incident, device) // 1000, 1)
                    yield Question(device.id, agent, target.name, node.name, plug, names, timeout_s)


def refusal(incident: Incident, trials: Sequence[Trial], *, is_listed: bool) -> FailoverObstacle | None:
    """Return what is wrong by the answers of one device on one node; `is_listed` says that it is meant for that node."""
    wrong = [trial for trial in trials if trial.answer in (FenceTrialResult.OFF, FenceTrialResult.FAILED)]
    if not wrong:
        return None
    first, resource = wrong[0], resource_of(incident, wrong[0].device)
    words = {"device": first.device, "target": first.target, "nodes": listed(trial.node for trial in wrong)}
    sources = (resource.source if resource else None,)
    if first.answer is FenceTrialResult.OFF:
        sentence = Phrase(
            "{device} reports that {target} is off, although it is running: it is querying a different machine.",
            **words,
        )
        fix = tuple(list_fence_plugs(incident, first.device))
        return FailoverObstacle("device-refused", sentence, sources, fix, is_certain=False, resource=first.device)
    sentence = Phrase(
        'Asked on {nodes} for the power state of {target}, {device} failed: "{detail}".', detail=first.detail, **words
    )
    steps = try_fence_device(incident, first.device, first.target)
    fix = tuple(step.on(first.node) if isinstance(step, Command) else step for step in steps)
    return FailoverObstacle(
        "device-refused", sentence, sources, fix, is_listed and len(wrong) == len(trials), first.device
    )
