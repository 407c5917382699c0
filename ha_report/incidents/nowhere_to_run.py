"""Says why a service could run on no node at some time, also if the reason has gone since.

There are three sources, tried in this order: facts such as bans and standbys that together close every node (the
*obstacles*); our model of the scheduler, run on the CIB of that time; and, without such a CIB, the DC's log.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import MANUAL_BAN_PREFIXES, name_and_parent_names
from ha_report.cluster.config.lookups import known_nodes, properties_of
from ha_report.cluster.event_lookups import between, events_of
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.state_causes import BanCause
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.facts.specifics import Operation, StopCause
from ha_report.history.changes.earlier_settings import was_quorum_ignored
from ha_report.history.nodes.partitions import ignores_quorum
from ha_report.incidents.holds.changes_behind import change_that_began
from ha_report.incidents.model import ServiceOutage
from ha_report.incidents.planned_work import request_before
from ha_report.incidents.present_state import present_state
from ha_report.incidents.trouble_pieces import onset_us
from ha_report.placement.cib_at_time import evaluate_cib, latest_evaluation, state_at
from ha_report.placement.reasons.for_all_nodes import merge_across_nodes
from ha_report.placement.reasons.reason import (
    PROMOTION_BLOCKERS,
    NodeVerdict,
    PlacementAnswer,
    Reason,
    links_of,
    without_dependencies,
)
from ha_report.wording.statements import Statement, describe_start, describe_state, statement_of
from ha_report.wording.times import time_formatter

_MAX_REASONS = 4
_Span = tuple[int, int]


@per_cluster
def why_nowhere(data: ClusterData, outage: ServiceOutage, span: _Span) -> list[Statement]:
    """Return what kept the service of `outage` off every node in the middle of `span`; nothing unless all is known."""
    obstacles = obstacles_during(data, outage, span)
    if obstacles:
        return [_obstacle_statement(data, fact, outage) for fact in obstacles[:_MAX_REASONS]]
    return list(_reasons_of_scheduler(data, outage, span))[:_MAX_REASONS]


def obstacles_during(data: ClusterData, outage: ServiceOutage, span: _Span) -> list[Fact]:
    """Return the bans, standbys and the like that left `outage` no node in the middle of `span`; else nothing."""
    time_us = sum(span) // 2
    names: set[str] = set()
    for part in _down_at(outage, time_us):
        names.update(name_and_parent_names(data, str(part.resource)))
    kinds = FactKind.BANNED, FactKind.HELD, FactKind.STANDBY, FactKind.ABSENT, FactKind.NO_QUORUM, FactKind.MAINTENANCE
    is_now = outage.end is None and time_us == data.window_us[1]
    candidates = present_state(data).facts(*kinds) if is_now else facts_during(data, (time_us, time_us), *kinds)
    open_nodes = set(known_nodes(data))
    obstacles = []
    for fact in candidates:
        is_for_other_resource = bool(fact.resource) and fact.resource not in names
        had_begun = is_now or _had_begun(fact, time_us)
        if is_for_other_resource or not had_begun:
            continue
        if fact.kind is FactKind.NO_QUORUM:
            banned = set(fact.others) if _needed_quorum(data, time_us) else set()
        elif fact.kind is FactKind.HELD or fact.node is None:
            return [fact]  # this alone keeps the resource off every node
        else:
            banned = {fact.node}
        if banned & open_nodes:
            obstacles.append(fact)
            open_nodes -= banned
    return [] if open_nodes else obstacles


def _needed_quorum(data: ClusterData, time_us: int) -> bool:
    """Say whether a partition without quorum started nothing.  Without a setting, the scheduler's log may tell."""
    if "no-quorum-policy" in properties_of(data):
        return not was_quorum_ignored(data, time_us)
    return not ignores_quorum(data)


def _had_begun(obstacle: Fact, time_us: int) -> bool:
    """Say whether `obstacle` was already in force at `time_us`."""
    is_by_hand = obstacle.ban_cause is BanCause.CONSTRAINT or obstacle.kind is FactKind.STANDBY
    # Somebody set it before the logs begin, so they show only its end.
    is_older_than_logs = is_by_hand and obstacle.time_us is None and not obstacle.lasts
    return is_older_than_logs or order_of(obstacle) <= time_us


def _down_at(outage: ServiceOutage, time_us: int) -> list[Fact]:
    return [fact for fact in outage.facts if fact.span[0] <= time_us <= fact.span[1]]


def _obstacle_statement(data: ClusterData, fact: Fact, outage: ServiceOutage) -> Statement:
    """Return the sentence on the obstacle `fact`, naming the edit that created the obstacle if the files show one."""
    is_undated_mode = fact.kind in (FactKind.STANDBY, FactKind.MAINTENANCE) and fact.begin.earliest_us is None
    if is_undated_mode and outage.end is None:
        state = describe_state([fact], None)
        if state:
            return state
    if fact.kind is FactKind.ABSENT:
        return statement_of(Phrase("{node} was out of the cluster", node=fact.node), [fact])
    if fact.ban_cause is BanCause.FAILURES:
        return statement_of(_failure_ban_text(data, fact), [fact])
    if fact.ban_cause is BanCause.FATAL_ERROR:
        text = Phrase(
            "The cluster treated the error of {resource} as fatal, and tried no other node", resource=fact.resource
        )
        return statement_of(text, [fact])
    change = change_that_began(data, fact) if fact.follows is None else None
    made = describe_start([change or fact], time_formatter(data))
    is_past_standby = fact.kind is FactKind.STANDBY and not fact.lasts
    if is_past_standby and fact.id not in made.facts:  # the sentence is on the edit, and does not mention the standby
        return made._replace(text=Phrase("{node} was still in standby ({why})", node=fact.node, why=made.text))
    if fact.constraint and fact.constraint.startswith(MANUAL_BAN_PREFIXES):
        return made._replace(
            text=Phrase("{what}; a manual move or ban stays in force until it is cleared", what=made.text)
        )
    return made


def _failure_ban_text(data: ClusterData, ban: Fact) -> Phrase:
    words = {"resource": ban.resource, "node": ban.node}
    if ban.follows and fact_with_id(data, ban.follows).operation is Operation.START:
        return Phrase("After its failed start, {resource} was banned from {node}", **words)
    return Phrase("{resource} had reached its limit of failures (migration-threshold) on {node}", **words)


def _reasons_of_scheduler(data: ClusterData, outage: ServiceOutage, span: _Span) -> Iterator[Statement]:
    """Yield the scheduler's root reasons for `outage` in the middle of `span`, each with any causing change."""
    time_us = sum(span) // 2
    saved = state_at(data, time_us)
    parts = _down_at(outage, time_us)
    if outage.end is None and span[1] == data.window_us[1]:
        state = latest_evaluation(data)
    elif saved and _is_input_for(saved.time_us, outage):
        state = evaluate_cib(data, saved)
    else:
        yield from _reasons_in_logs(data, outage, span)
        return
    if state is None or not parts:
        return
    answers = state.explainer().answers(str(parts[0].resource))
    if not all(map(_is_refusal, answers)):
        return
    reasons: list[Reason] = []
    for answer in answers:
        for root in without_dependencies(answer.reasons[0]):
            reasons += links_of(root)
    for reason in merge_across_nodes(reasons):
        sources = (Source(state.file, reason.line),) if reason.line else ()
        yield Statement(_as_of_then(reason.text, outage), (parts[0].id,), sources)
        change = _last_change_to(data, reason.element, time_us)
        if change:
            yield describe_start([change], time_formatter(data))


def _last_change_to(data: ClusterData, element: str | None, until_us: int) -> Fact | None:
    last = None
    for change, fact in change_facts(data).items():
        if change.subject == element and order_of(fact) <= until_us:
            last = fact
    return last


def _is_input_for(saved_us: int | None, outage: ServiceOutage) -> bool:
    """Say whether a pe-input saved at `saved_us` is recent enough to explain `outage`.

    The input that ordered a stop precedes the outage, and no later input need exist.
    """
    return saved_us is not None and saved_us >= onset_us(outage.begin) - SETTLED


def _reasons_in_logs(data: ClusterData, outage: ServiceOutage, span: _Span) -> Iterator[Statement]:
    """Yield the change after which the scheduler stopped the service of `outage`, if the DC then fell idle."""
    time_us, first = sum(span) // 2, outage.facts[0]
    request = request_before(data, outage.facts[0])
    if request is None or request.kind is not FactKind.CHANGED:
        return
    # No failure or lost node took it down, and it did not just follow a resource that it depends on.
    was_stopped_by_scheduler = (
        first.kind is FactKind.DOWN and not first.follows and first.stop_cause in (StopCause.PLACEMENT, None)
    )
    if not was_stopped_by_scheduler:
        return
    lines = between(events_of(data, "transition-calculated", "transition-ended"), span[0], time_us)
    # The DC's last word is "Transition 7 (... Incomplete=0, ...): Complete", so no start was pending.
    was_idle = bool(lines) and lines[-1].text.endswith("Complete") and "Incomplete=0," in lines[-1].text
    if was_idle:
        text = Phrase("The scheduler left {resource} stopped after a change", resource=first.resource)
        yield Statement(text, (first.id,), distinct_sources(lines[-1]))
        yield describe_start([request], time_formatter(data))


def _as_of_then(reason: str, outage: ServiceOutage) -> Phrase:
    """Return `reason`, which is in the present tense, with "at that time" added if `outage` is over."""
    if outage.end is None:
        return Phrase.joined([reason])
    return Phrase("{what} (at that time)", what=reason)


def _is_refusal(answer: PlacementAnswer) -> bool:
    """Say whether the scheduler's `answer` has a reason why the resource cannot run, stay or be promoted there."""
    if not answer.reasons:
        return False
    if answer.verdict == NodeVerdict.RUNS and not answer.stays:
        return True
    return answer.verdict == NodeVerdict.MAY_NOT_RUN or answer.reasons[0].kind in PROMOTION_BLOCKERS
