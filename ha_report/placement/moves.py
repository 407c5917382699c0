"""Finds each decision of the cluster to start, stop or move a resource, and why it decided so."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.configured_tolerances import one_fencing_us
from ha_report.cluster.event_lookups import distinct_events, timed_events_of
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import SCHEDULER_RUN
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of_node
from ha_report.facts.model import FactKind
from ha_report.history.run_intervals import moves as moves_of_history
from ha_report.placement.cib_at_time import evaluate_cib, scheduler_inputs, state_at
from ha_report.placement.model import Node, Resource, Role
from ha_report.placement.reasons.explain import Explainer, units_of
from ha_report.placement.reasons.reason import NodeVerdict, Reason, SchedulerResult
from ha_report.wording.failure_reasons import common_reason
from ha_report.wording.statements import Statement, describe_start

_NODE_UNAVAILABLE_KINDS = (FactKind.ABSENT, FactKind.FENCED, FactKind.STANDBY)  # after which a node runs nothing
_MAX_INPUTS = 200  # only the latest scheduler inputs are evaluated
_PLACEMENT_ACTIONS = ("Start", "Stop", "Move", "Migrate", "Recover")
_NO_DECISION = Phrase("The DC's log and the scheduler's input for this time are missing")
_ROLES = lazy_compile(r"\b(?:Started|Stopped|Master|Slave|Promoted|Unpromoted|FAILED|blocked)\b|->")


class Move(NamedTuple):
    """A decision about where a resource runs."""

    time_us: int
    before: str | None  # the node on which it ran; None: on none
    after: str | None  # the node to which it goes; None: it is stopped
    reasons: tuple[Reason, ...]
    source: Source  # the scheduler's input, or the log line


def moves(data: ClusterData, name: str) -> list[Move]:
    """Return the moves of a resource in order of time: from scheduler inputs if possible, else from the logs."""
    planned = _planned_actions(data, name)
    inputs = [time_us for time_us, _ in scheduler_inputs(data)]
    if planned:
        times = [event.time_us for event in planned]
        inputs = [
            input_us for input_us in inputs if any(-SECOND <= time_us - input_us <= SCHEDULER_RUN for time_us in times)
        ]
    all_moves = [*_moves_from_input(data, name, time_us) for time_us in inputs[-_MAX_INPUTS:]]
    all_moves += [
        move
        for event in planned
        if (move := _move_from_log(data, name, event))
        and not any(abs(move.time_us - known.time_us) <= SCHEDULER_RUN for known in all_moves)
    ]
    all_moves += _moves_without_decision(data, name, all_moves)
    return sorted(all_moves, key=lambda move: move.time_us)


def _moves_without_decision(data: ClusterData, name: str, decided: Sequence[Move]) -> list[Move]:
    """Return the moves that the history has and no decision explains, as the DC's files are missing."""
    first = next(iter(primitives_in(data, name)), name)
    unexplained = []
    for before, after in moves_of_history(data, first):
        end_us = before.end_us or before.begin_us
        if not any(
            move.after == after.node and before.begin_us <= move.time_us <= after.begin_us + SCHEDULER_RUN
            for move in decided
        ):
            cause = _preceding_event(data, {name, first}, before.node, end_us + SCHEDULER_RUN)
            reason = Reason("event", cause.text) if cause else Reason("log", _NO_DECISION)
            source = (cause and cause.sources[0]) or after.source
            moved_us = end_us if after.first.is_exact else after.begin_us
            unexplained.append(Move(moved_us, before.node, after.node, (reason,), source))
    return unexplained


def _planned_actions(data: ClusterData, name: str) -> list[TimedEvent]:
    """Return the logged scheduler actions that start, stop or move a resource or its members."""
    names = {name, *primitives_in(data, name)}
    events = distinct_events(timed_events_of(data, "action-planned"))
    return [event for event in events if event.operation in _PLACEMENT_ACTIONS and event.base_resource in names]


def _moves_from_input(data: ClusterData, name: str, time_us: int) -> Iterator[Move]:
    """Yield the moves of a resource that result from the scheduler input at `time_us`."""
    state = state_at(data, time_us)
    if state is None or state.time_us != time_us:
        return
    placement = evaluate_cib(data, state).placement
    for unit in units_of(placement.cluster.resources, name):
        before, after = unit[0].current_node, _target_node(placement, unit)
        if before is after or (before is None and unit[0].removed):
            continue
        if before is not None:
            reasons = Explainer(placement).why_not(unit, before)
        else:
            reasons = _lifted_obstacle(data, name, after, time_us)
        line = reasons[0].line if reasons else None
        from_node = before.name if before else None
        to_node = after.name if after else None
        yield Move(time_us, from_node, to_node, reasons, Source(state.file, line or 1))


def _target_node(placement: SchedulerResult, unit: list[Resource]) -> Node | None:
    """Return the node to which all of a unit goes; None if a part of it cannot run."""
    blocks = placement.blocks.starts
    if any(member in blocks or member.next_role == Role.STOPPED for member in unit):
        return None
    nodes = {member.assigned_to for member in unit}
    return nodes.pop() if len(nodes) == 1 else None


def _lifted_obstacle(data: ClusterData, name: str, node: Node | None, time_us: int) -> tuple[Reason, ...]:
    """Return what kept a resource off `node` in the previous scheduler input."""
    state = state_at(data, time_us - 1)
    if state is None or node is None:
        return ()
    answers = Explainer(evaluate_cib(data, state).placement).answers(name)
    if not answers:
        text = Phrase("The resource had just been added")
        return (Reason("new", text),)
    before = next(
        (answer for answer in answers if answer.node == node.name and answer.verdict == NodeVerdict.MAY_NOT_RUN), None
    )
    if before is None or not before.reasons:
        return ()
    text = Phrase("Until then it could not run there: {reason}", reason=before.reasons[0].text)
    return (Reason("no-longer", text),)


def _move_from_log(data: ClusterData, name: str, event: TimedEvent) -> Move | None:
    """Return a move as the log has it, such as "Move r_ip (node01 -> node02) due to node availability"."""
    nodes = _ROLES.sub(" ", event.value_text).split()
    if not nodes or _is_blocked(event):
        return None
    before = nodes[0] if event.operation != "Start" else None
    after = None if event.operation == "Stop" else nodes[-1]
    if before == after:
        return None
    cause = _preceding_event(data, {name, event.base_resource}, before, event.time_us)
    if cause is not None:
        reason = Reason("event", cause.text, cause.sources[0].line)
        return Move(event.time_us, before, after, (reason,), cause.sources[0])
    if event.reason:
        text = Phrase('The scheduler\'s log gives the reason "{reason}"', reason=event.reason)
    else:
        text = Phrase("ha-report found no reason in the scheduler's log, and its input for this time is missing")
    source = Source(event.file, event.line)
    return Move(event.time_us, before, after, (Reason("log", text),), source)


def _is_blocked(plan: TimedEvent) -> bool:
    """Say whether the scheduler lists an action that cannot run: "due to no quorum (blocked)", or "(node01 - blocked)"."""
    return plan.reason_text.removesuffix(")").endswith("blocked") or plan.value_text.endswith("- blocked")


def _preceding_event(data: ClusterData, names: set[str], node: str | None, time_us: int) -> Statement | None:
    """Return what happened to a resource or its node just before the scheduler's decision."""
    if node is None:
        return None
    facts = [
        fact
        for fact in facts_of_node(data, node, FactKind.FAILED, *_NODE_UNAVAILABLE_KINDS)
        if fact.time_us is not None and 0 <= time_us - fact.time_us <= one_fencing_us(data)
        if fact.sources and (fact.kind in _NODE_UNAVAILABLE_KINDS or fact.resource in names)
    ]
    if not facts:
        return None
    statement, reason = describe_start(facts[-1:], None), common_reason(data, facts[-1:])
    if reason:
        return statement._replace(text=Phrase("{what} ({why})", what=statement.text, why=reason))
    return statement
