"""Says why the recovery from an incident took as long as it did, and what ended the outage."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of, logged_about
from ha_report.cluster.model.changes import COMMAND, CONFIGURATION_KINDS, TICKET
from ha_report.cluster.model.core import TIMED_OUT
from ha_report.cluster.nodes.token_timeout import SECOND_MS, TOKEN_AND_CONSENSUS, token_timeout_at
from ha_report.cluster.service_names import has_sap
from ha_report.cluster.time_tolerances import CLOCK_SKEW, QUICK_RECOVERY, ROUNDING, SLOW_COMMAND
from ha_report.common.phrases import duration_text
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, distinct_sources, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.of_failures import failed_facts
from ha_report.facts.specifics import FailureMode, Operation
from ha_report.history.operations.monitor_durations import failed_run_us
from ha_report.history.time_bounds import Bounds, at
from ha_report.incidents.action_targets import can_have_repaired
from ha_report.incidents.course_model import PhaseKind, RecoveryCourse
from ha_report.incidents.fence_races import (
    delay_s,
    delay_statement,
    delays_between,
    race_statements,
    watchdog_statement,
)
from ha_report.incidents.model import Incident, ServiceOutage, likely_length_us, of_kind
from ha_report.incidents.nowhere_to_run import change_at, obstacles_during, why_nowhere
from ha_report.incidents.outage_phases import (
    OutagePhase,
    PhaseStretch,
    maintenance_before,
    noticed_trouble,
    phase_weight_us,
    phases_of,
)
from ha_report.wording.statements import Statement, describe_end, describe_start, statement_of
from ha_report.wording.times import time_formatter

MAX_OTHER_COURSES = 20  # each may take runs of the scheduler
_WAITS = (PhaseKind.NOWHERE_TO_RUN, PhaseKind.FENCING)  # which can last until somebody steps in
_NOTABLE_SHARE = 0.2  # of an outage or a phase; a quick operation or a delay that took less does not explain it
_REPAIR_COMMAND = lazy_compile(r"\b(?:crm\w*|pcs|stonith_admin) .*\b(?:cleanup|refresh|confirm|C)\b")


def course_of(data: ClusterData, incident: Incident) -> RecoveryCourse:
    """Return the course of an incident's longest outage, as far as the logs show it."""
    outage = incident.main_outage
    course = _course_of_outage(data, incident, outage) if outage else RecoveryCourse()
    return course._replace(race=tuple(race_statements(data, incident)), replication=_replication(data, incident))


def with_trigger(data: ClusterData, incident: Incident, course: RecoveryCourse, trigger_us: int) -> RecoveryCourse:
    """Recompute the course if the change that triggered a failure came after the last good check."""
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
    phases = phases_of(data, incident, outage)
    if not phases:
        return RecoveryCourse()
    weights_us = {phase.kind: phase_weight_us(phase.kind, phase.length) for phase in phases}
    if since_trigger_us:
        weights_us[PhaseKind.DETECTION] = since_trigger_us
    longest = max(phases, key=lambda phase: weights_us[phase.kind])
    reasons = {}
    stranded_us = None
    for phase in phases:
        if phase.kind is PhaseKind.NOWHERE_TO_RUN:
            stranded_us = phase.longest.begin_us
        if outage.end is None:  # what matters is what it still waits for
            needs_reasons = phase.kind in _WAITS and phase.last.end_us == data.window_us[1]
        else:
            needs_reasons = phase is longest or _is_notable(phase, weights_us[phase.kind])
        if needs_reasons:
            reasons[phase.kind] = tuple(_reasons(data, incident, outage, _stretch_to_explain(phase, outage)))
    return RecoveryCourse(
        service=outage.service,
        begin=outage.begin,
        phases=tuple((phase.kind, phase.length) for phase in phases),
        longest=None if _is_close_call(phases, weights_us, since_trigger_us) else longest.kind,
        reasons=(*_earlier_wait(data, outage, phases), *chain.from_iterable(reasons.values())),
        obstacles=reasons.get(PhaseKind.NOWHERE_TO_RUN, ()),
        stranded=at(stranded_us),
        ended_by=_ending(data, incident, outage, phases) if outage.end else None,
    )


def _is_close_call(
    phases: Sequence[OutagePhase], weights_us: Mapping[PhaseKind, int], since_trigger_us: int | None
) -> bool:
    """Say whether the longest of `phases` depends on when the service failed, which a monitor only bounds."""
    detection = next((phase.length for phase in phases if phase.kind is PhaseKind.DETECTION), None)
    others_us = [weight_us for kind, weight_us in weights_us.items() if kind is not PhaseKind.DETECTION]
    if detection is None or not others_us:
        return False
    return (detection.earliest_us or 0) < max(others_us) < (since_trigger_us or detection.latest_us or END_OF_TIME)


def _stretch_to_explain(phase: OutagePhase, outage: ServiceOutage) -> PhaseStretch:
    """Return the longest part of a phase.  For a service that is still stranded, only the last moment counts."""
    if outage.end is None and phase.kind is PhaseKind.NOWHERE_TO_RUN:
        return phase.last._replace(begin_us=phase.last.end_us)
    return phase.longest


def _earlier_wait(data: ClusterData, outage: ServiceOutage, phases: Sequence[OutagePhase]) -> Iterator[Statement]:
    """Yield the reasons for the longest wait of a service that is still down, if they differ from the present ones."""
    if outage.end is not None:
        return
    for phase in phases:
        wait = phase.longest
        if phase.kind is not PhaseKind.NOWHERE_TO_RUN or wait.end_us == data.window_us[1]:
            continue
        span = wait.begin_us, wait.end_us
        obstacles = obstacles_during(data, outage, span)
        if any(fact.end and fact.follows is None for fact in obstacles):
            text = Phrase(
                "Until {time}, {service} had nowhere to run: {why}",
                time=time_formatter(data)(min(wait.end_us, *(fact.span[1] for fact in obstacles))),
                service=outage.service,
                why=Phrase.joined((reason.text for reason in why_nowhere(data, outage, span)), "; "),
            )
            yield statement_of(text, obstacles)


def _is_notable(phase: OutagePhase, weight_us: int) -> bool:
    return phase.kind is PhaseKind.NOWHERE_TO_RUN or min(weight_us, likely_length_us(phase.length)) >= QUICK_RECOVERY


def _replication(data: ClusterData, incident: Incident) -> tuple[Statement, ...]:
    if not (has_sap(data) or replicated_resources(data)):
        return ()
    from ha_report.incidents.replicas import replica_statements  # noqa: PLC0415 - only with replicas

    return replica_statements(data, incident)


def _reasons(
    data: ClusterData, incident: Incident, outage: ServiceOutage, stretch: PhaseStretch
) -> Iterator[Statement]:
    if stretch.kind is PhaseKind.NOWHERE_TO_RUN:
        yield from why_nowhere(data, outage, (stretch.begin_us, stretch.end_us))
    elif stretch.kind is PhaseKind.FENCING:
        yield from _fencing_reasons(data, incident, stretch)
    elif stretch.kind is PhaseKind.DETECTION:
        trouble = noticed_trouble(incident, outage)
        if trouble is None:
            return
        if trouble.kind is FactKind.ABSENT:
            yield from _membership_timeouts(data, trouble, stretch)
        elif not maintenance_before(data, trouble, outage):  # the account has that as an obstacle
            yield from _monitor_settings(data, trouble)
    elif stretch.result and _is_slow(stretch.operation_us, outage):
        result = stretch.result
        length = duration_text(stretch.operation_us / SECOND)
        words = {"operation": result.operation, "resource": result.resource, "length": length}
        if result.status == TIMED_OUT:
            text = Phrase("The {operation} operation of {resource} ran into its timeout after {length}", **words)
        else:
            text = Phrase("The {operation} operation of {resource} took {length}", **words)
        yield Statement(text, (outage.facts[0].id,), distinct_sources(result))


def _is_slow(operation_us: int, outage: ServiceOutage) -> bool:
    share_us = _NOTABLE_SHARE * (outage.length.earliest_us or 0)
    return operation_us >= QUICK_RECOVERY or operation_us > max(ROUNDING, share_us)


def _fencing_reasons(data: ClusterData, incident: Incident, stretch: PhaseStretch) -> Iterator[Statement]:
    delays = delays_between(data, stretch.begin_us, stretch.end_us)
    notable_us = _NOTABLE_SHARE * stretch.length_us
    for fact in incident.troubles:
        if not stretch.begin_us <= order_of(fact) <= stretch.end_us:
            continue
        if fact.kind is FactKind.FENCING_FAILED:
            yield describe_start([fact], None)
        elif fact.kind is FactKind.FENCED:
            for node in fact.others:
                if node in delays and delay_s(delays[node]) * SECOND >= notable_us:
                    yield delay_statement(delays[node], fact)
            waits = logged_about(data, fact.node, stretch.begin_us, stretch.end_us, "fencing-by-watchdog")
            if waits:
                yield watchdog_statement(waits[0], fact)


def _membership_timeouts(data: ClusterData, absence: Fact, stretch: PhaseStretch) -> Iterator[Statement]:
    """Yield the timeouts that corosync logged then, or else the configured one."""
    lines = between(events_of(data, "token-lost"), stretch.begin_us, stretch.end_us)
    for line in lines:
        match = TOKEN_AND_CONSENSUS.search(line.text)
        if match:
            token, consensus = (duration_text(int(number) / SECOND_MS) for number in match.groups())
            text = Phrase(
                "Before it declares a node lost, corosync waits {token} for the token and {consensus} for consensus",
                token=token,
                consensus=consensus,
            )
            yield Statement(text, (absence.id,), distinct_sources(line))
            return
    timeout = token_timeout_at(data, absence.node, absence.time_us)
    if timeout is None:
        return
    if lines or not timeout.is_token:  # without a lost token in the log, corosync may not have waited for it
        text = Phrase('The setting "{setting}" decides how long a node may be silent', setting=timeout.setting)
        yield Statement(text, (absence.id,), (timeout.source,))


def _monitor_settings(data: ClusterData, failure: Fact) -> Iterator[Statement]:
    interval_ms = _intervals_by_failure(data).get(failure.id)
    if interval_ms:
        length = duration_text(interval_ms / SECOND_MS)
        text = Phrase("{resource} was checked every {length}", resource=failure.resource, length=length)
        yield statement_of(text, [failure])
    if failure.failure_mode is FailureMode.TIMED_OUT:
        yield statement_of(Phrase("The check hung, and counted as failed only at its timeout"), [failure])
        return
    run_us = failed_run_us(data, str(failure.resource), failure.node, order_of(failure))
    if run_us >= QUICK_RECOVERY:
        text = Phrase("The check that failed took {length}", length=duration_text(run_us / SECOND))
        yield statement_of(text, [failure])


@per_cluster
def _intervals_by_failure(data: ClusterData) -> dict[str, int | None]:
    return {fact.id: failure.first.interval_ms for failure, fact in failed_facts(data).items()}


def _ending(
    data: ClusterData, incident: Incident, outage: ServiceOutage, phases: Sequence[OutagePhase]
) -> Statement | None:
    """Return what ended the last wait for a fencing or for a node to run on."""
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
        change = change_at(data, lifted.span[1], lifted.constraint)
        if change:
            return describe_start([change], clock)
        return describe_end([lifted], clock)
    span = max(wait.begin_us, wait.end_us - SLOW_COMMAND), wait.end_us + ROUNDING
    actions = [*facts_during(data, span, FactKind.CLEANED_UP), *facts_during(data, span, FactKind.CHANGED)]
    repairs = [fact for fact in actions if _may_release(data, fact)]
    repairs = [fact for fact in repairs if can_have_repaired(data, fact, incident, outage.service)]
    if repairs:
        if lifted:
            # What is left is a ban for failures.  An action on a resource, such as a clean-up, is likelier to have
            # lifted it than a change to a node or the cluster, so it is sorted last and chosen.
            repairs.sort(key=lambda fact: bool(fact.resource) or fact.change_kind == COMMAND)
        return describe_start(repairs[-1:], clock)
    return describe_end([lifted], clock) if lifted else None


def _lifted_obstacle(data: ClusterData, outage: ServiceOutage, wait: PhaseStretch) -> Fact | None:
    """Return the first obstacle of a wait that was gone when the wait ended."""
    for obstacle in obstacles_during(data, outage, (wait.begin_us, wait.end_us)):
        if obstacle.span[1] <= wait.end_us + CLOCK_SKEW:
            return obstacle
    return None


def _failed_to_start_after(incident: Incident, outage: ServiceOutage, time_us: int) -> bool:
    ends_us = {fact.resource: fact.span[1] for fact in outage.facts}
    for fact in incident.troubles:
        back_us = ends_us.get(fact.resource, 0)
        if fact.operation is Operation.START and time_us < fact.span[1] < back_us:
            return True
    return False


def _may_release(data: ClusterData, action: Fact) -> bool:
    if action.change_kind == COMMAND:
        return _REPAIR_COMMAND.search(change_of(data, action).command_text) is not None
    return action.kind is FactKind.CLEANED_UP or action.change_kind in (*CONFIGURATION_KINDS, TICKET)
