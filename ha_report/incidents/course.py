"""Gives the phases of an outage, why the service had nowhere to run, and what ended the outage.

Together, these are the *course* of the outage.  A service is *stranded* while it has nowhere to run, and the
*obstacles* are the bans, standbys and absent nodes that strand it.
"""

from collections.abc import Mapping, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.changes import COMMAND, CONFIGURATION_KINDS, TICKET
from ha_report.cluster.service_names import has_sap
from ha_report.cluster.time_tolerances import CLOCK_SKEW, ROUNDING, SLOW_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import Bounds, at
from ha_report.copies.replicated import replicated_resources
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.specifics import Operation
from ha_report.incidents.action_targets import can_have_repaired
from ha_report.incidents.course_model import PhaseKind, RecoveryCourse
from ha_report.incidents.fence_races import (
    race_statements,
)
from ha_report.incidents.holds.changes_behind import change_that_ended
from ha_report.incidents.model import Incident, ServiceOutage, of_kind
from ha_report.incidents.nowhere_to_run import obstacles_during, why_nowhere
from ha_report.incidents.outage_phases import (
    OutagePhase,
    PhaseStretch,
    phase_weight_us,
    phases_of,
)
from ha_report.incidents.typed_requests import actions_of, clears_other_operation
from ha_report.wording.statements import Statement, describe_end, describe_start
from ha_report.wording.times import time_formatter
lazy from ha_report.incidents.replicas import replica_statements

MAX_OTHER_COURSES = 20  # each may take runs of the scheduler
_WAITS = (PhaseKind.NOWHERE_TO_RUN, PhaseKind.FENCING)  # which can last until somebody steps in
_REPAIR_COMMAND = lazy_compile(r"\b(?:crm\w*|pcs|stonith_admin) .*\b(?:cleanup|refresh|confirm|C)\b")


def course_of(data: ClusterData, incident: Incident) -> RecoveryCourse:
    """Return the recovery course of the longest outage of `incident`, as far as the logs show."""
    outage = incident.main_outage
    course = _course_of_outage(data, incident, outage) if outage else RecoveryCourse()
    return course._replace(race=tuple(race_statements(data, incident)), replication=_replication(data, incident))


def with_trigger(data: ClusterData, incident: Incident, course: RecoveryCourse, trigger_us: int) -> RecoveryCourse:
    """Return `course`, recomputed if the triggering change at `trigger_us` came after the last good monitor."""
    outage, begin_us = incident.main_outage, course.begin.earliest_us
    if not (outage and begin_us):
        return course
    detection_us = dict(course.phases).get(PhaseKind.DETECTION, Bounds()).latest_us or 0
    if not begin_us < trigger_us < begin_us + detection_us:
        return course
    dated = _course_of_outage(data, incident, outage, since_trigger_us=begin_us + detection_us - trigger_us)
    return dated._replace(race=course.race, replication=course.replication)


def other_courses_of(data: ClusterData, incident: Incident) -> tuple[RecoveryCourse, ...]:
    """Return the courses of an incident's other outages, in order of time."""
    main = incident.main_outage
    others = [outage for outage in incident.outages if outage is not main]
    courses = []
    for outage in others[:MAX_OTHER_COURSES]:
        course = _course_of_outage(data, incident, outage)
        if course.phases:
            courses.append(course)
    return tuple(courses)


def _course_of_outage(
    data: ClusterData, incident: Incident, outage: ServiceOutage, since_trigger_us: int | None = None
) -> RecoveryCourse:
    """Return the course of `outage`; an empty one if the logs show no phases.

    `since_trigger_us` is the time from the change that caused the fault until the fault was detected.  If given, it
    replaces the estimated length of the detection when the longest phase is chosen.
    """
    phases = phases_of(data, incident, outage)
    if not phases:
        return RecoveryCourse()
    weights_us = {phase.kind: phase_weight_us(phase.kind, phase.length) for phase in phases}
    if since_trigger_us:
        weights_us[PhaseKind.DETECTION] = since_trigger_us
    longest = max(phases, key=lambda phase: weights_us[phase.kind])
    obstacles: tuple[Statement, ...] = ()
    states: list[Fact] = []
    stranded = next((phase for phase in phases if phase.kind is PhaseKind.NOWHERE_TO_RUN), None)
    # In a lasting outage, a wait before the present one does not count.
    is_last_wait = stranded and (outage.end or stranded.last.end_us == data.window_us[1])
    if stranded and is_last_wait:
        obstacles = tuple(why_nowhere(data, outage, _span_to_explain(stranded, outage)))
        states = obstacles_during(data, outage, _span_to_explain(stranded, outage))
    return RecoveryCourse(
        service=outage.service,
        begin=outage.begin,
        phases=tuple((phase.kind, phase.length) for phase in phases),
        longest=None if _is_close_call(phases, weights_us, since_trigger_us) else longest.kind,
        obstacles=obstacles,
        obstacle_facts=ids_of(*states),
        stranded=at(stranded.longest.begin_us if stranded else None),
        ended_by=_ending(data, incident, outage, phases) if outage.end else None,
    )


def _is_close_call(
    phases: Sequence[OutagePhase], weights_us: Mapping[PhaseKind, int], since_trigger_us: int | None
) -> bool:
    """Say whether the files leave open which of `phases` was the longest, so that none should be named.

    A monitor only bounds the time of a failure.  If the detection took 0 to 30 s and the start 12 s, either may have
    been the longest.  `weights_us` has the lengths to compare.  `since_trigger_us`, if given, replaces the upper bound
    of the detection.
    """
    detection = next((phase.length for phase in phases if phase.kind is PhaseKind.DETECTION), None)
    others_us = [weight_us for kind, weight_us in weights_us.items() if kind is not PhaseKind.DETECTION]
    if detection is None or not others_us:
        return False
    most_us = since_trigger_us or detection.latest_us
    return (detection.earliest_us or 0) < max(others_us) < (most_us or END_OF_TIME)


def _span_to_explain(wait: OutagePhase, outage: ServiceOutage) -> tuple[int, int]:
    """Return the longest part of `wait`.  For a service that is still stranded, only the last moment counts."""
    if outage.end is None:
        return wait.last.end_us, wait.last.end_us
    return wait.longest.begin_us, wait.longest.end_us


def _replication(data: ClusterData, incident: Incident) -> tuple[Statement, ...]:
    if not (has_sap(data) or replicated_resources(data)):
        return ()
    return replica_statements(data, incident)


def _ending(
    data: ClusterData, incident: Incident, outage: ServiceOutage, phases: Sequence[OutagePhase]
) -> Statement | None:
    """Return a statement on what ended the last wait in `phases` for a fencing, or for a node to run on.

    A wait for a fencing is explained only if somebody confirmed the fencing by hand.  For a wait for a node, the answer
    is the first of these, unless a start failed afterwards:

    1. The end of an obstacle that no failure caused, such as a standby, or the edit that ended it.
    2. The last clean-up or change just before the wait ended, if it concerns the service.
    3. The end of any other obstacle, such as a ban for failures that expired.
    """
    waits = [phase.last for phase in phases if phase.kind in _WAITS]
    if not waits:
        return None
    wait = max(waits, key=attrgetter("end_us"))
    clock = time_formatter(data)
    if wait.kind is PhaseKind.FENCING:
        confirmed = of_kind(incident.troubles, FactKind.FENCING_CONFIRMED)
        return describe_start(confirmed[-1:], clock) if confirmed else None
    if _failed_to_start_after(incident, outage, wait.end_us):
        return None
    lifted = _lifted_obstacle(data, outage, wait)
    if lifted and lifted.follows is None:
        change = change_that_ended(data, lifted)
        if change:
            return describe_start([change], clock)
        return describe_end([lifted], clock)
    span = max(wait.begin_us, wait.end_us - SLOW_COMMAND), wait.end_us + ROUNDING
    actions = [*facts_during(data, span, FactKind.CLEANED_UP), *facts_during(data, span, FactKind.CHANGED)]
    repairs = [fact for fact in actions if _may_release(data, fact)]
    repairs = [fact for fact in repairs if can_have_repaired(data, fact, incident, outage.service)]
    if lifted:
        repairs = [fact for fact in repairs if not _spares_ban(data, fact, lifted)]
    if repairs:
        if lifted:
            # What is left is a ban for failures.  An action on a resource, such as a clean-up, is likelier to have
            # lifted it than a change to a node or the cluster, so it is sorted last and chosen.
            repairs.sort(key=lambda fact: bool(fact.resource) or fact.change_kind == COMMAND)
        return describe_start(repairs[-1:], clock)
    return describe_end([lifted], clock) if lifted else None


def _spares_ban(data: ClusterData, command: Fact, ban: Fact) -> bool:
    """Say whether `command` cleans up only another operation than the one whose failure led to `ban`."""
    return any(clears_other_operation(data, action, ban) for action in actions_of(data, command))


def _lifted_obstacle(data: ClusterData, outage: ServiceOutage, wait: PhaseStretch) -> Fact | None:
    """Return the first obstacle of a wait that was gone when the wait ended."""
    for obstacle in obstacles_during(data, outage, (wait.begin_us, wait.end_us)):
        if obstacle.span[1] <= wait.end_us + CLOCK_SKEW:
            return obstacle
    return None


def _failed_to_start_after(incident: Incident, outage: ServiceOutage, time_us: int) -> bool:
    """Say whether a resource of `outage` failed to start after `time_us`, before that resource was back."""
    ends_us = {fact.resource: fact.span[1] for fact in outage.facts}
    for fact in incident.troubles:
        back_us = ends_us.get(fact.resource, 0)
        if fact.operation is Operation.START and time_us < fact.span[1] < back_us:
            return True
    return False


def _may_release(data: ClusterData, action: Fact) -> bool:
    """Say whether `action` can free a stranded service: a clean-up, an edit, a ticket, or a `_REPAIR_COMMAND`."""
    if action.change_kind == COMMAND:
        return _REPAIR_COMMAND.search(change_of(data, action).command_text) is not None
    return action.kind is FactKind.CLEANED_UP or action.change_kind in (*CONFIGURATION_KINDS, TICKET)
