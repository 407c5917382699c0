"""The evidence on failed starts of an address that the rules on routes and on interfaces share."""

import re
from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.node_network import network_at
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase, with_words
from ha_report.diagnosis.cause import MessageOrigin, ProgramMessage
from ha_report.diagnosis.causes.address_attempts import (
    Attempt,
)
from ha_report.diagnosis.causes.shared_fixes import merged_steps
from ha_report.diagnosis.messages.program_messages import messages_of
from ha_report.diagnosis.rules.addresses.suspect_interfaces import Suspect, suspect_interface
from ha_report.evidence.troubles import from_failures
from ha_report.results.finding_wording import Part
from ha_report.results.step import Steps


def evidence_of(
    data: ClusterData, attempts: list[Attempt], parameter: str
) -> tuple[tuple[Part, ...], tuple[Source, ...]]:
    """Return the faults' additional parts, and the sources of their evidence and of the parameter."""
    faults = [attempt.fault for attempt in attempts if attempt.fault]
    sources = [Source(line.file, line.line) for fault in faults for line in fault.parts[0].proof]
    if resource := resource_of(data, attempts[0].failure.resource):
        sources.append(resource.parameter_sources.get(parameter, resource.source))
    return tuple(dict.fromkeys(_parts_of_nodes(attempts))), tuple(sources)


def _parts_of_nodes(attempts: list[Attempt]) -> Iterator[Part]:
    """Yield the additional parts of each node's fault.  A node that has the same as the first is only named."""
    parts = {attempt.node: attempt.fault.parts[1:] for attempt in attempts if attempt.fault}
    first, alike = next(iter(parts), ""), []
    for node, own in parts.items():
        if own and node != first and _as_told_of(first, node, own) == [part.sentence for part in parts[first]]:
            alike.append(node)
        else:
            yield from own
    if alike:
        sentence = Phrase("The same is true of {nodes}.", nodes=listed(alike))
        proof = tuple(line for node in alike for part in parts[node] for line in part.proof)
        yield Part(parts[first][0].aspect, sentence, proof, needs_context=True)


def _as_told_of(other: str, node: str, parts: Iterable[Part]) -> list[str]:
    return [with_words(part.sentence, lambda word: other if word == node else word) for part in parts]


def fixes_of(attempts: list[Attempt]) -> Steps:
    """Return the repairs of the nodes' faults."""
    return merged_steps({attempt.node: attempt.fault.fix for attempt in attempts if attempt.fault})


def suspect_of(data: ClusterData, attempt: Attempt) -> Suspect | None:
    """Return the interface for an address whose network, or whose nic, the node does not have."""
    network = network_at(data, attempt.failure.node, attempt.failure.time_us)
    if network is None or attempt.had_segment or attempt.kind not in ("no-segment", "no-interface"):
        return None
    return suspect_interface(data, attempt, network)


def line_with_cause(data: ClusterData, attempt: Attempt, words: re.Pattern[str]) -> ProgramMessage | None:
    """Return the agent's line that says why findif failed."""
    lines = messages_of(data, from_failures.trouble_of_failure(data, attempt.failure))
    return next((line for line in lines if line.origin is MessageOrigin.AGENT and words.search(line.words)), None)
