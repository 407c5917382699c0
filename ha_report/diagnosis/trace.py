"""Formats the output of `--trace`: each claim with its hypotheses, its edges and the reason for its rank; and the grouping."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import tzinfo
from enum import Enum
from itertools import pairwise

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.common.times import TimeWord, instant
from ha_report.common.translation import with_words
from ha_report.diagnosis.claims.list_order import Rank
from ha_report.diagnosis.engine import Diagnosis
from ha_report.diagnosis.rule_definition import with_shown_confidence
from ha_report.facts.model import Fact
from ha_report.incidents.claim_subjects import affected_resources
from ha_report.incidents.grouping import grouping_decisions
from ha_report.knowledge.confidence import CONFIDENCES
from ha_report.results.finding import SEVERITIES, Finding
from ha_report.wording.statements import describe_start


def trace_of(data: ClusterData, diagnosis: Diagnosis, claims: Sequence[Finding]) -> Iterator[str]:
    """Yield the lines of the trace, in the order of the findings. `claims` are masked copies of `diagnosis.claims`."""
    edges: dict[int, list[str]] = defaultdict(list)
    for source, relation, target in diagnosis.edges:
        for number in (source, target):
            edges[number].append(f"#{source + 1} {relation.value} #{target + 1}")
    for effect in diagnosis.ranks:
        if (cause := claims[effect].links.caused_by) is not None:
            for number in (cause, effect):
                edges[number].append(f"#{cause + 1} causes #{effect + 1}")
    explanations = dict(_rank_explanations(diagnosis.ranks, data.zone))
    dropped = [number for number in range(len(claims)) if number not in explanations]
    for number in (*explanations, *dropped):
        finding = with_shown_confidence(claims[number])
        names = sorted(affected_resources(data, finding))
        symptom = f" ({finding.symptom})" if finding.symptom else ""
        yield f"#{number + 1} {finding.rule}{symptom}: {finding.title}"
        yield f"  claim: {finding.severity}, {finding.confidence}, {finding.claim.topic.value}, {_format_enum(finding.claim.depth)}"
        if names:
            yield f"  affects: {', '.join(names)}"
        for kind, confidence, clause, is_chosen in finding.claim.reasoning.tested:
            chosen = ", chosen" if is_chosen else ""
            yield f"  hypothesis: {confidence}, {kind}{chosen}: {clause}"
        yield from (f"  edge: {edge}" for edge in edges[number])
        if number in explanations:
            rank = diagnosis.ranks[number]
            yield f"  rank: {'; '.join(_format_rank_field(rank, name, data.zone) for name in Rank._fields)}"
        reason = "dropped" if edges[number] else "dropped: it does not explain the outage, or is outside the window"
        yield f"  result: {explanations.get(number, reason)}"


def grouping_trace_of(data: ClusterData) -> Iterator[str]:
    """Yield which rule put two troubles or outages into one incident, or kept them apart."""
    for decision in grouping_decisions(data.whole or data):
        verb = "joined" if decision.has_joined else "split"
        yield f"{verb}, as {decision.rule}:"
        yield f"  {_fact_line(decision.first, data.zone)}"
        yield f"  {_fact_line(decision.second, data.zone)}"


def _time_text(time_us: int, zone: tzinfo) -> str:
    return f"{instant(time_us).astimezone(zone):%Y-%m-%d %H:%M:%S %Z}"


def _fact_line(fact: Fact, zone: tzinfo) -> str:
    time = "no time" if fact.time_us is None else _time_text(fact.time_us, zone)
    text = with_words(
        describe_start([fact], None).text, lambda word: word.in_zone(zone) if isinstance(word, TimeWord) else word
    )
    return f"{fact.id}, {time}: {text}"


def _rank_explanations(ranks: dict[int, Rank], zone: tzinfo) -> Iterator[tuple[int, str]]:
    """Yield each kept claim's number, and the first rank field on which it loses to the previous claim."""
    if ranks:
        yield next(iter(ranks)), "leads"
    for before, number in pairwise(ranks):
        keys = (name for name in Rank._fields if getattr(ranks[before], name) != getattr(ranks[number], name))
        key = next(keys, None)
        if key:
            yield number, f"follows #{before + 1} by {_format_rank_field(ranks[number], key, zone)}"
        else:
            yield number, f"ties with #{before + 1}"


def _format_rank_field(rank: Rank, name: str, zone: tzinfo) -> str:
    words = {
        "urgency": _format_enum(rank.urgency),
        "severity": SEVERITIES[rank.severity],
        "later_incidents": str(rank.later_incidents),
        "bearing": _format_enum(rank.bearing),
        "confidence": CONFIDENCES[rank.confidence],
        "time_us": "unknown" if rank.time_us == END_OF_TIME else _time_text(rank.time_us, zone),
    }
    return f"{name.removesuffix('_us').replace('_', ' ')}: {words[name]}"


def _format_enum(value: Enum) -> str:
    return value.name.lower().replace("_", " ")
