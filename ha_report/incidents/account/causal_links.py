"""Links each finding to the one that caused it.  The account follows these links back to the fault.

Findings are referred to by number.  The *link table* is knowledge/data/links.toml.  Each row names possible causes and
effects, and a condition in `link_conditions.py` that must hold between the two.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from math import inf

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.node_paths import path_ancestors
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, EFFECTS_APART
from ha_report.common.times import SECOND, microseconds
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.specifics import Operation
from ha_report.incidents.account.link_conditions import CONDITIONS
from ha_report.incidents.claim_order import can_follow, quoted_messages, seconds_between
from ha_report.knowledge.base import causal_links
from ha_report.knowledge.confidence import finding_rank
from ha_report.logs.lines.named_things import Message
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding


def with_causes(data: ClusterData, findings: Mapping[int, Finding]) -> dict[int, Finding]:
    """Return `findings` with `caused_by` set on each finding that another one caused.

    The cause that each finding states for itself is unchanged.
    """
    linked = dict(findings)
    for effect, cause in _causes(data, findings):
        claim = linked[effect].claim
        linked[effect] = linked[effect].with_links(linked[effect].links._replace(caused_by=cause))
        if claim.is_cause_unknown and claim.topic is Topic.FAULT:
            linked[cause] = _with_outages(linked[cause], claim.outages)
    return linked


def _with_outages(cause: Finding, outages: Iterable[str]) -> Finding:
    """Return `cause` with the `outages` of an unexplained effect added, unless the cause is over."""
    if cause.claim.over_us is not None:
        return cause
    return cause._replace(claim=cause.claim._replace(outages=tuple(sorted({*cause.claim.outages, *outages}))))


def _causes(data: ClusterData, findings: Mapping[int, Finding]) -> Iterator[tuple[int, int]]:
    """Yield pairs of numbers of `findings`: each effect, with the most confident of the effect's causes.

    Causes come from the link table, or from a faulty path or address that the finding's messages mention.
    """
    by_object: dict[tuple[str | None, str], list[int]] = defaultdict(list)
    by_rule_or_symptom: dict[str | None, list[int]] = defaultdict(list)
    for number, finding in findings.items():
        by_rule_or_symptom[finding.rule].append(number)
        by_rule_or_symptom[finding.symptom].append(number)
        for object_name in _faulty_objects(data, finding):
            by_object[finding.node, object_name].append(number)
    for target, effect in findings.items():
        sources = list(_causes_in_table(data, findings, by_rule_or_symptom, target))
        for object_name in _mentioned_objects(effect):
            providers = by_object.get((effect.node, object_name), ())
            sources += [source for source in providers if _was_broken_then(data, findings[source], effect)]
        if sources:
            sources.sort()  # of equally confident causes, the first counts
            yield target, min(sources, key=lambda source: finding_rank(findings[source].confidence))


def _causes_in_table(
    data: ClusterData, findings: Mapping[int, Finding], by_rule_or_symptom: Mapping[str | None, list[int]], target: int
) -> Iterator[int]:
    """Yield the numbers of the findings that a row of the link table makes a cause of the finding `target`."""
    effect = findings[target]
    for link in causal_links():
        if effect.rule not in link.effects:
            continue
        for name in link.causes:
            for source in by_rule_or_symptom.get(name, ()):
                if source != target and CONDITIONS[link.test](data, findings[source], effect):
                    yield source


def _faulty_objects(data: ClusterData, finding: Finding) -> list[str]:
    """Return the mount point or address that a failed resource provides, and the object proved to be faulty."""
    if finding.severity != "error" or finding.claim.topic is not Topic.FAULT:
        return []
    objects = [finding.claim.reasoning.faulty_object]
    parameters = parameters_of(data, base_name(finding.resource)) if finding.resource else None
    if parameters:
        objects = [parameters.get("directory"), parameters.get("ip"), *objects]
    return [name for name in objects if name]


def _mentioned_objects(finding: Finding) -> Iterator[str]:
    """Yield the addresses, paths and parent directories in the messages of a failure that has no proven fault."""
    if not finding.resource or finding.claim.reasoning.faulty_object:
        return
    for message in map(Message, quoted_messages(finding)):
        yield from map(str, message.addresses)
        for path in message.paths:
            yield from (part for part in path_ancestors(path) if part != "/")


def _was_broken_then(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether the fault in `cause` was present when `effect` began.

    A monitor can notice a fault later than a service does.  A stop that fails later is part of the recovery.
    """
    operations = {fact_with_id(data, fact_id).operation for fact_id in cause.claim.facts}
    is_failed_stop = bool(operations) and operations <= {None, Operation.STOP}
    if is_failed_stop and seconds_between(cause, effect) < 0:
        return False
    is_over = effect.time is not None and (cause.claim.over_us or inf) < microseconds(effect.time)
    # A shared object ties services that no constraint does, and that therefore have separate incidents.
    is_near = -EFFECTS_APART // SECOND <= seconds_between(cause, effect) <= CAUSE_TO_EFFECT // SECOND
    is_in_time = is_near or can_follow(cause, effect, EFFECTS_APART // SECOND)
    was_broken = is_in_time and not is_over
    return was_broken and cause.resource != effect.resource
