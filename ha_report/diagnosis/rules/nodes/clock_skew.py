"""Clocks of nodes that differ: measured while a bundle was collected, or derived from the order of log lines."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from statistics import median, median_low

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import collected_nodes
from ha_report.cluster.event_lookups import distinct_events, events_of, has_time_and_writer, quotes
from ha_report.cluster.model.configuration import CollectedNode
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import WriterEvent
from ha_report.cluster.nodes.membership_changes import joined_between
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LONGEST_OPERATION, NOTABLE_CLOCK_SKEW
from ha_report.common.phrases import duration_text, plural
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import system
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step

_CLOCKS_FAR_APART_S = 60  # a larger difference is an error
_TWO_NODES = 2
_MIN_SAMPLES = 2  # pairs of lines that must agree


def _measured_skew_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the nodes whose clock differs from the median.

    With two nodes, the one closer to the collector is the reference.
    """
    clocks = {node: node.clock_offset_s for node in collected_nodes(data) if node.clock_offset_s is not None}
    offsets = list(clocks.values())
    reference_s = median_low(offsets) if len(offsets) > _TWO_NODES else min(offsets, key=abs, default=0)
    for node, offset_s in clocks.items():
        if abs(offset_s - reference_s) >= NOTABLE_CLOCK_SKEW // SECOND:
            yield _clock_finding(data, node, offset_s - reference_s)


def _clock_finding(data: ClusterData, node: CollectedNode, difference_s: float) -> Finding:
    impact = Phrase(
        "The times in the logs from {node} are also wrong from the moment its clock drifted. Time-based rules and"
        " failure-timeout do not work as configured.",
        node=node.name,
    )
    trouble = trouble_of_state(node=node.name)
    offer = state_cause(
        Phrase(
            "The clock on {node} is {duration} {direction} the clocks of the other nodes",
            node=node.name,
            duration=duration_text(abs(difference_s)),
            direction=Phrase("ahead of") if difference_s > 0 else Phrase("behind"),
        ),
        CERTAIN,
    )
    draft = Finding(
        severity="error" if abs(difference_s) >= _CLOCKS_FAR_APART_S else "warning",
        wording=FindingWording(parts=(Part(Aspect.MEANING, impact),)),
        evidence=quotes(data, [node.source]),
        steps=(
            Step.run(
                Phrase(
                    "On {node}, check whether a time service controls the clock. Slew the clock; never step it:",
                    node=node.name,
                ),
                system.CLOCK_SOURCE,
            ),
        ),
        checks=(Step.run(Phrase("All nodes must show the same time:"), system.CLOCK.on(Place.EACH_NODE)),),
    )
    return decided_finding(data, trouble, draft, offer)


def _logged_skew_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the nodes that, by their clock, began operations before the DC requested them, or much later."""
    differences: dict[tuple[str, str], list[int]] = defaultdict(list)
    lines: dict[tuple[str, str], tuple[Event, Event]] = {}
    for request, start in _request_pairs(data):
        pair = request.writer, start.writer
        if not joined_between(data, request, start):  # else the operation had another request
            corrected_us = data.clock_shifts.get(start.writer, 0) - data.clock_shifts.get(request.writer, 0)
            differences[pair].append(start.time_us - request.time_us - corrected_us)
            lines.setdefault(pair, (request, start))
    for (dc, node), offsets in differences.items():
        skew_us = median(offsets)
        is_ahead = (
            min(offsets) > NOTABLE_CLOCK_SKEW and min(differences.get((node, dc), [0])) <= 0
        )  # if both directions lag, the nodes are just slow
        if len(offsets) >= _MIN_SAMPLES and (skew_us < -CLOCK_SKEW or is_ahead):
            clocks = {"node": node, "dc": dc, "length": duration_text(round(abs(skew_us) / SECOND))}
            trouble = trouble_of_state(node=node, time_us=lines[dc, node][0].time_us)
            offer = state_cause(
                Phrase(
                    "The clock on {node} is {length} {direction} the one on {dc}",
                    direction=Phrase("behind") if skew_us < 0 else Phrase("ahead of"),
                    **clocks,
                ),
                LIKELY,
                Phrase(
                    "{dc} requested {operations} on {node}, and their times in the two logs differ by that much.",
                    operations=plural(len(offsets), "operation"),
                    dc=dc,
                    node=node,
                ),
            )
            draft = Finding(
                severity="warning",
                wording=FindingWording(
                    parts=(
                        Part(Aspect.MEANING, Phrase("Log lines of the two nodes are therefore in the wrong order.")),
                    )
                ),
                evidence=quotes(data, lines[dc, node]),
                steps=(
                    Step.run(
                        Phrase(
                            "On {node}, check whether a time service controls the clock. Slew the clock; never step it:",
                            node=node,
                        ),
                        system.CLOCK_SOURCE,
                    ),
                ),
                checks=(Step.run(Phrase("All nodes must show the same time:"), system.CLOCK.on(Place.EACH_NODE)),),
            )
            yield decided_finding(data, trouble, draft, offer)


def _request_pairs(data: ClusterData) -> Iterator[tuple[WriterEvent, WriterEvent]]:
    """Pair each request of a DC to another node with that node's log line for the start of the operation."""
    remote = (event for event in events_of(data, "action-requested") if event.node != event.writer)
    # The cancellation of a monitor has the key of that monitor.
    requests = _by_operation((event for event in remote if "Initiating cancel " not in event.text), "node")
    if not requests:
        return
    starts = _by_operation(events_of(data, "operation-requested", "operation-started"), "writer")
    for key, requested in requests.items():
        events = [event for event in starts.get(key, []) if event.kind == "operation-requested"] or starts.get(key, [])
        if len(events) == len(requested):  # so that they can be paired by their order, without a clock
            yield from (
                (first, second)
                for first, second in zip(requested, events, strict=True)
                if has_time_and_writer(first)
                and has_time_and_writer(second)
                and abs(second.time_us - first.time_us) < LONGEST_OPERATION
            )


def _by_operation(events: Iterable[Event], node_field: str) -> dict[tuple[object, ...], list[Event]]:
    groups: dict[tuple[object, ...], list[Event]] = defaultdict(list)
    for event in distinct_events(events):
        groups[getattr(event, node_field), event.resource, event.operation, event.interval_ms or 0].append(event)
    return groups


@rule("clock-skew")
def clock_skew(data: ClusterData) -> Iterator[Finding]:
    """Say that the clocks of two nodes differ, so that times in their logs cannot be compared.

    The collector measures the difference.  Without that, it is derived from operations that a node started, by its own
    clock, before another node requested them.
    """
    measured = list(_measured_skew_findings(data))
    yield from measured or _logged_skew_findings(data)
