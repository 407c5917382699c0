"""Checks that the node of the primary wins when two nodes try to fence each other."""

import re
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    is_promotable,
    properties_of,
    property_source,
)
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.software_versions import accepts
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import set_default, set_meta, set_property
from ha_report.diagnosis.checks import fencing
from ha_report.diagnosis.checks.cluster import (
    TWO_NODES,
    devices,
    format_seconds,
    full_nodes,
    is_configuration_complete,
    meta_of,
    needs_configuration,
    primitives,
    resources_with_agent,
)
from ha_report.diagnosis.checks.fencing import PRIORITY_DELAY, devices_for, has_priorities, needs_fencing
from ha_report.diagnosis.checks.sap_lookups import ENSA2, enqueue_version, sap_instances
from ha_report.diagnosis.checks.verdicts import (
    NO_CIB,
    PASSED,
    Verdicts,
    Violation,
    check,
)
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.checks import check_texts
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib.values import milliseconds, score_of
from ha_report.results.command import Command
from ha_report.results.step import Purpose, Step

_SHORTEST_PRIORITY_DELAY_S = 15  # that is advised


@check("fence-race", needs_configuration, needs_fencing)
def _check_fence_race(data: ClusterData) -> Verdicts:
    primary = _replicated_service(data)
    if primary is None or PASSED not in fencing.check_fence_delay(data):  # there is no race, or nothing decides it
        return
    nodes = full_nodes(data)
    if len(nodes) != TWO_NODES or not is_configuration_complete(data):
        yield NO_CIB
        return
    delays = {node: _delay_range_ms(data, node) for node in nodes}
    present = present_state(data)
    serving = list(present.location(primary.id).running)
    if is_promotable(data, primary.id):
        serving = present.promoted_nodes(primary.id)
    if len(serving) > 1 or not set(serving) <= set(nodes):
        return
    # How much earlier the primary can be fenced than its peer.
    lead_ms = max(delays[peer][1] - delays[node][0] for node in serving or nodes for peer in nodes if peer != node)
    priority_ms = milliseconds(properties_of(data).get(PRIORITY_DELAY))
    is_weighted = has_priorities(data)
    are_delays_equal = len(set(delays.values())) == 1
    if (lead_ms <= 0 and not are_delays_equal) or (is_weighted and priority_ms >= lead_ms):
        yield PASSED
    elif priority_ms or not are_delays_equal or not _guide_leaves_it_to_chance(data):
        yield _violation(data, primary, lead_ms, priority_ms)


def _violation(data: ClusterData, primary: ConfiguredResource, lead_ms: int, priority_ms: int) -> Violation:
    steps: list[Command] = []
    if priority_ms <= lead_ms:
        steps += set_property(data, PRIORITY_DELAY, _priority_delay(lead_ms))
    if not score_of(meta_of(data, primary, "priority")[0]):
        steps += set_meta(data, primary.id, "priority", "100")
    if not priority_ms:
        kind = "unprotected"
    elif has_priorities(data):
        kind = "short"
    else:
        kind = "no-priority"
    sources = [property_source(data, PRIORITY_DELAY), *(device.source for device in devices(data))]
    return Violation(kind, sources, steps, resource=primary.id, seconds=format_seconds(lead_ms))


def _guide_leaves_it_to_chance(data: ClusterData) -> bool:
    agents = check_texts("fence_winner")["fence-race"].values["random-delay-agents"]
    return bool(resources_with_agent(data, *agents))


def _replicated_service(data: ClusterData) -> ConfiguredResource | None:
    """Return a promotable resource, or an ASCS with ENSA2.  With ENSA1, the guides give the priority to the ERS."""
    resources = [row for row in primitives(data) if is_promotable(data, row.id)]
    resources += [row.resource for row in sap_instances(data) if enqueue_version(data, row) == ENSA2]
    return next(iter(resources), None)


def _delay_range_ms(data: ClusterData, node: str) -> tuple[int, int]:
    """Return the shortest and the longest time that the devices wait before they fence a node."""
    ranges = [(0, 0)]
    for device in devices_for(data, node):
        base = device.parameters.get("pcmk_delay_base", "")
        if ":" in base:
            base = dict(re.findall(r"([^\s;:]+):([^\s;]*)", base.lower())).get(node.lower(), "")
        longest = milliseconds(device.parameters.get("pcmk_delay_max")) or milliseconds(base)
        of_agent = milliseconds(device.parameters.get("delay"))
        ranges.append((of_agent + min(milliseconds(base), longest), of_agent + longest))
    return max(ranges)


def delay_advice(data: ClusterData) -> Iterator[Step]:
    """Yield the steps that let one node win a fence race, or let the right one win; nothing if a delay sees to that."""
    undecided = [each for each in fencing.check_fence_delay(data) if isinstance(each, Violation)]
    if undecided:
        sentence = Phrase("Add a random delay, so that the nodes cannot fence each other at the same moment:")
        yield Step.run(sentence, *undecided[0].commands).with_purpose(Purpose.PREVENT)
    elif accepts(data, Form.PRIORITY_DELAY) and is_configuration_complete(data) and not has_priorities(data):
        lead_ms = max((_delay_range_ms(data, node)[1] for node in full_nodes(data)), default=0)
        sentence = Phrase("To let the node with the most resources win the next race, delay its fencing:")
        is_too_short = milliseconds(properties_of(data).get(PRIORITY_DELAY)) <= lead_ms
        delay = set_property(data, PRIORITY_DELAY, _priority_delay(lead_ms)) if is_too_short else ()
        yield Step.run(sentence, *delay, *set_default(data, "priority", "1")).with_purpose(Purpose.PREVENT)


def _priority_delay(lead_ms: int) -> str:
    """Return a delay that outweighs those of the fence devices."""
    return f"{max(2 * lead_ms // 1000, _SHORTEST_PRIORITY_DELAY_S)}s"
