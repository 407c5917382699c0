"""Reports reboots that the other nodes' logs do not explain, and machines that are up but outside the cluster."""

from collections.abc import Iterator
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import one_fencing_us
from ha_report.cluster.event_lookups import START_OF_TIME, quotes
from ha_report.common.reasons import with_reason
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import status_check, system
from ha_report.diagnosis.advice.absent_nodes import rejoin, unexplained_reset_steps
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.fact_sentences import fact_parts, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.state_clauses import outside_clause
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.nodes.rebooted_together import joined_reboots
from ha_report.diagnosis.rules.nodes.shutdown_sentences import (
    abrupt_log_end_part,
    log_end_of,
    loss_headline,
    no_rejoin_parts,
    not_enabled_clause,
    with_requester_named,
)
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.from_lost_nodes import absence_or_boot_fact, trouble_of_boot
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.episodes import fact_of_boot, lasting_absence
from ha_report.facts.model import Fact, FactKind, ids_of, order_of
from ha_report.facts.specifics import DeviceAnswer
from ha_report.history.last_state import cluster_nodes, state_before
from ha_report.history.model import AWAY_STATES, Membership
from ha_report.history.nodes.boots import Boot
from ha_report.history.nodes.daemon_deaths import causing_death
from ha_report.history.nodes.reboot_causes import BootEnd, ShutdownKind, ShutdownRequest, boot_ends
from ha_report.history.remaining_effects import NodeOutsideCluster, outside_cluster, rejoined_after_boot
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.logs.lines.message_form import without_header
from ha_report.results.claim import Basis, Claim, Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Purpose, Step
from ha_report.wording.recorded_absences import broken_off_clause

_UNIT_DISABLED = lazy_compile(r"(?:Created symlink|Removed) .*/(?:pacemaker|corosync)\.service\W*(?:/dev/null\W*)?$")


@rule("node-rebooted", topic=Topic.LOST_NODE, until_node_returns=True, repeats=True)
def node_rebooted(data: ClusterData) -> Iterator[Finding]:
    """Say how a machine went down before a boot, where the finding on its loss or shutdown does not.

    That is so if no other node saw it go, as when it was the only member, or if it had left the cluster before.
    """
    unseen = []
    for end in boot_ends(data).values():
        previous_state, departure = state_before(data, end.boot.node, end.boot.time_us), end.departure
        was_member = previous_state is not None and (
            previous_state not in AWAY_STATES or previous_state == Membership.CUT_OFF
        )
        has_cause = end.how in (ShutdownKind.PANIC, ShutdownKind.WATCHDOG)
        if departure is None and end.request:
            if previous_state:
                yield _requested_reboot_finding(data, end)
        elif departure is None and (has_cause or (was_member and not _was_fenced(data, end))):
            unseen.append((end, _unplanned_reboot_finding(data, end, "error")))
        elif departure and has_cause and (departure.kind != "lost" or causing_death(data, departure)):
            yield _unplanned_reboot_finding(data, end, "error" if end.panic else "warning")
    yield from joined_reboots(data, unseen)


def _was_fenced(data: ClusterData, end: BootEnd) -> bool:
    """Say whether a machine was fenced between its last line and its boot."""
    results = facts_during(data, (end.time_us, end.boot.time_us), FactKind.FENCED, FactKind.DEVICE_TRIED)
    successes = (
        fact for fact in results if fact.kind is FactKind.FENCED or fact.specifics_as(DeviceAnswer).has_succeeded
    )
    has_result = end.how is ShutdownKind.FENCING or any(fact.node == end.boot.node for fact in successes)
    return has_result or _was_due_to_be_fenced(data, end)


def _was_due_to_be_fenced(data: ClusterData, end: BootEnd) -> bool:
    """Say whether a machine went down while its fencing for a failure was pending.  Its own log has no result of that."""
    span = end.time_us - one_fencing_us(data), end.boot.time_us
    facts = facts_during(data, span, FactKind.FENCING_REQUESTED, FactKind.FENCING_FAILED)
    last = max((fact for fact in facts if fact.node == end.boot.node), key=order_of, default=None)
    if last is None or last.kind is not FactKind.FENCING_REQUESTED or last.follows is None:
        return False
    return fact_with_id(data, last.follows).kind is FactKind.FAILED


def _title(fact: Fact, why: str) -> Phrase:
    if fact.kind is FactKind.ABSENT:
        return loss_headline(fact, why)
    return Phrase("{title} after {why}", title=headline(fact), why=why)


def _requested_reboot_finding(data: ClusterData, end: BootEnd) -> Finding:
    fact = absence_or_boot_fact(data, end)
    draft = Finding(
        severity="notice",
        node=end.boot.node,
        time=utc(end.time_us),
        evidence=quotes(data, end.sources),
    )
    return with_requester_named(data, draft, trouble_of_boot(data, end), fact)


def _unplanned_reboot_finding(data: ClusterData, end: BootEnd, severity: str) -> Finding:
    node, fact, log_end = end.boot.node, absence_or_boot_fact(data, end), log_end_of(end)
    frame = FindingFrame(partial(_title, fact), after=tuple(rejoin(data, node, end.boot.time_us)))
    why = broken_off_clause([log_end]) if log_end else Phrase("it went down as a cluster member")
    offer = Cause(kind=CauseKind.RULE, basis=Basis.NONE, confidence=CAUSE_UNKNOWN, clause=frame.title_for(why))
    draft = Finding(
        severity=severity if log_end else "warning",
        wording=FindingWording(parts=(abrupt_log_end_part(data, end), *no_rejoin_parts(data, end))),
        node=node,
        time=utc(end.time_us),
        evidence=quotes(data, [*end.sources, end.boot.source]),
        steps=(*unexplained_reset_steps(data, end), *frame.after),
        checks=(status_check(data),),
        claim=Claim(
            depth=Depth.FAILURE,
            over_us=rejoined_after_boot(data, node, end.boot.time_us),
        ),
    )
    return decided_finding(data, trouble_of_boot(data, end), draft, offer, frame=frame)


@rule("node-outside", until_node_returns=True)
def node_outside(data: ClusterData) -> Iterator[Finding]:
    """Say that a machine is up, and Pacemaker has not started there since it booted, and why."""
    for node in cluster_nodes(data):
        outside = outside_cluster(data, node)
        if outside and (
            outside.disabled or not (outside.is_refused_by_sbd or _has_failed_to_start(data, node, outside))
        ):
            yield _not_rejoined_finding(data, node, outside)


def _has_failed_to_start(data: ClusterData, node: str, outside: NodeOutsideCluster) -> bool:
    since_us = outside.boot.time_us if outside.boot else START_OF_TIME
    problems = (problem for problem in daemon_problems(data) if problem.node == node and problem.severity == "error")
    return any((problem.last_us or since_us) >= since_us for problem in problems)


def _not_rejoined_finding(data: ClusterData, node: str, outside: NodeOutsideCluster) -> Finding:
    boot = outside.boot
    request = boot_ends(data)[boot].request if boot else None
    job = request.job if request and outside.disabled else None
    job_steps = (
        Step.run(
            Phrase("Check what the job {unit} does to the cluster's units, or this will happen again:", unit=job),
            system.UNIT_FILE.fill(unit=job).on(node),
        ).with_purpose(Purpose.PREVENT),
    )
    why = not_enabled_clause(outside) if outside.disabled else Phrase("Pacemaker has not started there since the boot")
    parts: list[Part] = []
    if boot:
        parts += _boot_context_parts(data, boot, request)
    if not outside.disabled:
        if outside.is_unit_state_known:
            unknown = Phrase("Pacemaker is enabled at boot, so it may still be waiting for other units.")
        else:
            unknown = Phrase("ha-report could not tell from these files whether it is enabled at boot.")
        parts.append(Part(Aspect.OPEN, unknown))
        confidence = CAUSE_UNKNOWN
    elif boot:
        confidence = CERTAIN
    else:
        confidence = LIKELY
    remedy = list(rejoin(data, node))
    if job:
        remedy += job_steps
    trouble = trouble_of_state(
        node=node, time_us=boot.time_us if boot else None, context=ids_of(lasting_absence(data, node))
    )
    offer = state_cause(with_reason(outside_clause(data, node), why), confidence)
    draft = Finding(
        severity="error" if outside.disabled and present_state(data).down else "warning",
        wording=FindingWording(parts=tuple(parts)),
        evidence=quotes(data, [*(unit.source for unit in outside.disabled), boot.source if boot else None]),
        steps=tuple(remedy),
        checks=(status_check(data),),
        claim=Claim(depth=Depth.CAUSE if outside.disabled else Depth.STATE, stated=trouble.context),
    )
    return decided_finding(data, trouble, draft, offer)


def _boot_context_parts(data: ClusterData, boot: Boot, request: ShutdownRequest | None) -> Iterator[Part]:
    """Yield who asked for a boot, and the line about a unit that was masked or disabled just before."""
    if request:
        for line in evidence_on(data, trouble_of_boot(data, boot_ends(data)[boot])).lines_near(
            _UNIT_DISABLED, time_us=request.time_us
        )[:1]:
            yield Part(
                Aspect.CAUSE, Phrase("Before the boot, the log says: {line}.", line=without_header(line)), (line,)
            )
    if request and request.reason:
        sentence = Phrase("The reason for the boot: {why}.", why=request.reason)
        yield Part(Aspect.CAUSE, sentence, quotes(data, request.sources[:1]))
    yield from fact_parts(data, [fact_of_boot(data, boot)], Aspect.IMPACT)
