"""Condenses the steps of a postmortem for readers who know services, but not their parts."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import group_of
from ha_report.content.postmortem.scope import PostmortemScope
from ha_report.facts.all_facts import facts_during
from ha_report.facts.effects import TRANSFERS
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.story.model import FactStep
from ha_report.wording.statements import Statement, describe_start, displayed_time


def condensed(scope: PostmortemScope, steps: Sequence[FactStep]) -> Iterator[FactStep]:
    """Yield the steps that no other implies.  A move stands at its end, without the downtime of single parts."""
    previous: dict[tuple[str | None, str | None], Fact] = {}
    for step in steps:
        place = step.facts[0].resource, step.facts[0].node
        before = previous.get(place)
        previous[place] = step.facts[0]
        if step.kind == "stopped" and len(step.facts) == 1 and before and _is_failed_start(before):
            continue  # this stop only tidies up
        is_repeat = len({fact.resource for fact in step.facts}) < len(step.facts)
        if step.facts[0].kind in TRANSFERS and step.facts[0].how != "found" and not is_repeat:
            time_us = max(filter(None, (displayed_time(fact).time_us for fact in step.facts)), default=step.time_us)
            yield step._replace(time_us=time_us, statement=arrival_statement(scope.data, step.facts))
        elif not _is_implied(scope, step):
            yield step


def _is_failed_start(fact: Fact) -> bool:
    return fact.kind is FactKind.FAILED and fact.detail == "start"


def arrival_statement(data: ClusterData, facts: Sequence[Fact]) -> Statement:
    """Say where resources started; a group that did so as a whole stands for its members."""
    names, renamed = {fact.resource for fact in facts}, []
    for fact in facts:
        name = fact.resource
        if name and (group := group_of(data, name)) and names.issuperset(group.children):
            name = group.id
        renamed.append(fact._replace(resource=name, follows=None))
    return describe_start(data, renamed, None)


def _is_implied(scope: PostmortemScope, step: FactStep) -> bool:
    """Say whether a step only repeats that a resource failed its monitor, or went down with its node."""
    first = step.facts[0]
    if step.time_us is None or not (first.kind is FactKind.DOWN or step.kind in ("stopped", "demoted")):
        return False
    for fact in facts_during(scope.data, (step.time_us, step.time_us), FactKind.ABSENT, FactKind.FAILED):
        if fact.node != first.node:
            continue
        if fact.kind is FactKind.ABSENT:
            if first.kind is not FactKind.DOWN and order_of(fact) <= step.time_us:
                return True
        elif (
            fact.detail == "monitor"
            and fact.time_us == step.time_us
            and all(other.resource == fact.resource for other in step.facts)
        ):
            return True
    return False
