"""Links each finding to the one that caused it.  The account follows these links back to the fault.

Findings are referred to by number.  A cause is found in one of two ways:

- By the *link table*, knowledge/data/links.toml.  Each row names possible causes and effects, and a condition in
  `link_conditions.py` that must hold between the two.
- By an *object*, such as a path or an address.  If the file system on /srv failed, and a web server on the same node
  logs "cannot open /srv/www/index.html", the first finding is the cause of the second.
"""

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
    """Return `findings` with `caused_by` set on each effect, and with some effects' outages added to their causes.

    `claim.outages` lists the resources that a finding keeps down at the end of the files.  If an effect is a fault with
    no known cause of its own, its outages are also added to the finding that caused it, unless that problem is over.
    So if web fails for no known reason because a file system is missing, the finding on the file system keeps web down,
    too.
    """
    linked = dict(findings)
    for effect, cause in _causes(data, findings):
        claim = linked[effect].claim
        linked[effect] = linked[effect].with_links(linked[effect].links._replace(caused_by=cause))
        is_unexplained_fault = claim.is_cause_unknown and claim.topic is Topic.FAULT
        is_cause_over = linked[cause].claim.over_us is not None
        if is_unexplained_fault and not is_cause_over:
            linked[cause] = _with_outages(linked[cause], claim.outages)
    return linked


def _with_outages(cause: Finding, outages: Iterable[str]) -> Finding:
    """Return `cause` with `outages` added to the resources that the finding keeps down."""
    return cause._replace(claim=cause.claim._replace(outages=tuple(sorted({*cause.claim.outages, *outages}))))


def _causes(data: ClusterData, findings: Mapping[int, Finding]) -> Iterator[tuple[int, int]]:
    """Yield (effect, cause) as numbers of `findings`.  Of several possible causes, the most confident one is chosen."""
    by_object: dict[tuple[str | None, str], list[int]] = defaultdict(list)
    by_rule_or_symptom: dict[str | None, list[int]] = defaultdict(list)
    for number, finding in findings.items():
        by_rule_or_symptom[finding.rule].append(number)
        by_rule_or_symptom[finding.symptom].append(number)
        for object_name in _faulty_objects(data, finding):
            by_object[finding.node, object_name].append(number)
    for effect_number, effect in findings.items():
        candidates = list(_causes_in_table(data, findings, by_rule_or_symptom, effect_number))
        for object_name in _mentioned_objects(effect):
            with_faulty_object = by_object.get((effect.node, object_name), ())
            candidates += [
                candidate for candidate in with_faulty_object if _was_broken_then(data, findings[candidate], effect)
            ]
        if candidates:
            candidates.sort()  # of equally confident causes, the lowest number wins
            yield effect_number, min(candidates, key=lambda candidate: finding_rank(findings[candidate].confidence))


def _causes_in_table(
    data: ClusterData,
    findings: Mapping[int, Finding],
    by_rule_or_symptom: Mapping[str | None, list[int]],
    effect_number: int,
) -> Iterator[int]:
    """Yield the numbers of the findings that the link table gives as causes of the finding `effect_number`."""
    effect = findings[effect_number]
    for link in causal_links():
        if effect.rule not in link.effects:
            continue
        for name in link.causes:
            for candidate in by_rule_or_symptom.get(name, ()):
                if candidate != effect_number and CONDITIONS[link.test](data, findings[candidate], effect):
                    yield candidate


def _faulty_objects(data: ClusterData, finding: Finding) -> list[str]:
    """Return the objects that `finding` shows to be broken; none unless the finding is an error about a fault.

    These are the resource's `directory` and `ip` parameters, and the object that the diagnosis proved faulty.
    """
    if finding.severity != "error" or finding.claim.topic is not Topic.FAULT:
        return []
    objects = [finding.claim.reasoning.faulty_object]
    parameters = parameters_of(data, base_name(finding.resource)) if finding.resource else None
    if parameters:
        objects = [parameters.get("directory"), parameters.get("ip"), *objects]
    return [name for name in objects if name]


def _mentioned_objects(finding: Finding) -> Iterator[str]:
    """Yield the addresses and paths that the messages in `finding` name, and the directories above each path.

    A finding yields nothing if it has no resource, or if its own faulty object is known, which already explains it.
    """
    if not finding.resource or finding.claim.reasoning.faulty_object:
        return
    for message in map(Message, quoted_messages(finding)):
        yield from map(str, message.addresses)
        for path in message.paths:
            yield from (part for part in path_ancestors(path) if part != "/")


def _was_broken_then(data: ClusterData, cause: Finding, effect: Finding) -> bool:
    """Say whether the object that `cause` shows to be broken was already broken at the time of `effect`.

    The two findings must be about different resources, both must have a time, and `cause` must not have ended before
    `effect`.  Then the order decides:

    - `cause` came first.  It counts if `effect` is in the same incident, or came within CAUSE_TO_EFFECT.  The time
      alone is enough because services that share a path, but no constraint, get separate incidents.
    - `cause` came later, by at most EFFECTS_APART, and is no failed stop.  It still counts: a service fails as soon as
      its file system is gone, while the cluster notices the loss only at the next monitor of that file system.
    - `cause` came later, and is a failed stop.  It does not count: the cluster tried that stop while it was recovering
      from `effect`, so the failure says nothing about the time before.
    """
    operations = {fact_with_id(data, fact_id).operation for fact_id in cause.claim.facts}
    is_failed_stop = bool(operations) and operations <= {None, Operation.STOP}
    if is_failed_stop and seconds_between(cause, effect) < 0:
        return False
    is_over = effect.time is not None and (cause.claim.over_us or inf) < microseconds(effect.time)
    is_near = -EFFECTS_APART // SECOND <= seconds_between(cause, effect) <= CAUSE_TO_EFFECT // SECOND
    is_in_time = is_near or can_follow(cause, effect, EFFECTS_APART // SECOND)
    was_broken = is_in_time and not is_over
    return was_broken and cause.resource != effect.resource
