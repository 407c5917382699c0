"""Reports reboots that the other nodes' logs do not explain, and machines that are up but outside the cluster."""

from collections.abc import Iterator
from functools import partial

from ha_report.cluster.cluster_data import Incident
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.nodes.boots import Boot
from ha_report.cluster.nodes.daemon_deaths import causing_death
from ha_report.diagnosis.advice import system, watch
from ha_report.diagnosis.advice.absent_nodes import rejoin, unexplained_reset_steps
from ha_report.diagnosis.causes.daemon_problems import daemon_problems
from ha_report.diagnosis.findings.fact_sentences import fact_parts, headline, ids_of, with_reason
from ha_report.diagnosis.findings.from_cause import investigate_draft
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.state_clauses import outside_clause
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.nodes.shutdown_sentences import (
    abrupt_log_end_part,
    loss_headline,
    no_rejoin_parts,
    not_enabled_clause,
    with_requester_named,
)
from ha_report.facts.all_facts import facts_during
from ha_report.facts.episodes import fact_of_boot, lasting_absence
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_nodes import absent_facts
from ha_report.files.safe_regex import lazy_compile
from ha_report.history.absences import absence_at
from ha_report.history.last_state import cluster_nodes, state_before
from ha_report.history.model import AWAY_STATES, Membership
from ha_report.history.reboot_causes import BootEnd, ShutdownKind, ShutdownRequest, boot_ends
from ha_report.history.remaining_effects import NodeOutsideCluster, outside_cluster, rejoined_after_boot
from ha_report.history.service_state import down_resources
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.logs.lines.system_log import system_lines, without_header
from ha_report.results.finding import Aspect, Claim, Depth, Finding, Part, Topic
from ha_report.times import utc
from ha_report.translation import Phrase
from ha_report.troubles.from_lost_nodes import trouble_of_boot

_UNIT_DISABLED = lazy_compile(r"(?:Created symlink|Removed) .*/(?:pacemaker|corosync)\.service\W*(?:/dev/null\W*)?$")


@rule("node-rebooted", topic=Topic.LOST_NODE, until_node_returns=True, repeats=True)
def node_rebooted(incident: Incident) -> Iterator[Finding]:
    """Say how a machine went down before a boot, where the finding on its loss or shutdown does not.

    That is so if no other node saw it go, as when it was the only member, or if it had left the cluster before.
    """
    for end in boot_ends(incident).values():
        previous_state, departure = state_before(incident, end.boot.node, end.boot.time_us), end.departure
        was_member = previous_state is not None and (
            previous_state not in AWAY_STATES or previous_state == Membership.CUT_OFF
        )
        has_cause = end.how in (ShutdownKind.PANIC, ShutdownKind.WATCHDOG)
        if departure is None and end.request:
            if previous_state:
                yield _requested_reboot_finding(incident, end)
        elif departure is None and (has_cause or (was_member and not _was_fenced(incident, end))):
            yield _unplanned_reboot_finding(incident, end, "error")
        elif departure and has_cause and (departure.kind != "lost" or causing_death(incident, departure)):
            yield _unplanned_reboot_finding(incident, end, "error" if end.panic else "warning")


def _was_fenced(incident: Incident, end: BootEnd) -> bool:
    """Say whether a machine was fenced between its last line and its boot."""
    results = facts_during(incident, (end.time_us, end.boot.time_us), FactKind.FENCED, FactKind.DEVICE_TRIED)
    return end.how is ShutdownKind.FENCING or any(
        fact.node == end.boot.node and fact.how != "failed" for fact in results
    )


def _absence_or_boot_fact(incident: Incident, end: BootEnd) -> Fact:
    """Return the absence that began when the machine went down.

    If the node had already left the cluster, return its boot instead.
    """
    absence = absence_at(incident, end.boot.node, end.boot.time_us)
    is_first = absence is not None and absence.boots[:1] == (end,)
    if absence and is_first and absence.onset.value == end.how.value and end.how is not ShutdownKind.UNKNOWN:
        return absent_facts(incident)[absence]
    return fact_of_boot(incident, end.boot)


def _title(incident: Incident, fact: Fact, why: str) -> Phrase:
    if fact.kind is FactKind.ABSENT:
        return loss_headline(incident, fact, why)
    return Phrase("{title} after {why}", title=headline(incident, fact), why=why)


def _requested_reboot_finding(incident: Incident, end: BootEnd) -> Finding:
    fact = _absence_or_boot_fact(incident, end)
    draft = Finding(
        severity="notice",
        confidence=CERTAIN,
        title=headline(incident, fact),
        node=end.boot.node,
        time=utc(end.time_us),
        evidence=quotes(incident, end.sources),
        claim=Claim(facts=ids_of(fact)),
    )
    return with_requester_named(incident, draft, trouble_of_boot(end), fact)


def _unplanned_reboot_finding(incident: Incident, end: BootEnd, severity: str) -> Finding:
    node, fact, has_last_lines = (
        end.boot.node,
        _absence_or_boot_fact(incident, end),
        end.how is not ShutdownKind.UNKNOWN,
    )
    frame = FindingFrame(partial(_title, incident, fact), after=tuple(rejoin(incident, node, end.boot.time_us)))
    if has_last_lines:
        why = Phrase("it crashed, was reset or lost power")
    else:
        why = Phrase("it went down as a cluster member")
    draft = Finding(
        severity=severity if has_last_lines else "warning",
        confidence=CAUSE_UNKNOWN,
        title=frame.title_for(why),
        parts=(abrupt_log_end_part(incident, end), *no_rejoin_parts(incident, end)),
        node=node,
        time=utc(end.time_us),
        evidence=quotes(incident, [*end.sources, end.boot.source]),
        remedy=(*unexplained_reset_steps(incident, end), *frame.after),
        verify=(watch(incident),),
        claim=Claim(
            depth=Depth.FAILURE, over_us=rejoined_after_boot(incident, node, end.boot.time_us), facts=ids_of(fact)
        ),
    )
    return investigate_draft(incident, draft, trouble_of_boot(end), frame)


@rule("node-outside", until_node_returns=True)
def node_outside(incident: Incident) -> Iterator[Finding]:
    """Say that a machine is up, and Pacemaker has not started there since it booted, and why."""
    for node in cluster_nodes(incident):
        outside = outside_cluster(incident, node)
        if outside and (
            outside.disabled or not (outside.is_refused_by_sbd or _has_failed_to_start(incident, node, outside))
        ):
            yield _not_rejoined_finding(incident, node, outside)


def _has_failed_to_start(incident: Incident, node: str, outside: NodeOutsideCluster) -> bool:
    since_us = outside.boot.time_us if outside.boot else 0
    problems = (
        problem for problem in daemon_problems(incident) if problem.node == node and problem.severity == "error"
    )
    return any((problem.last_us or since_us) >= since_us for problem in problems)


def _not_rejoined_finding(incident: Incident, node: str, outside: NodeOutsideCluster) -> Finding:
    boot = outside.boot
    request = boot_ends(incident)[boot].request if boot else None
    job = request.job if request and outside.disabled else None
    job_steps = (
        Phrase("Check what the job {unit} does to the cluster's units, or this will happen again:", unit=job),
        system.UNIT_FILE.fill(unit=job).on(node),
    )
    why = not_enabled_clause(outside) if outside.disabled else Phrase("Pacemaker has not started there since the boot")
    parts: list[Part] = []
    if boot:
        parts += _boot_context_parts(incident, boot, request)
    if not outside.disabled:
        if outside.is_unit_state_known:
            unknown = Phrase("Pacemaker is enabled at boot, so it may still be waiting for other units.")
        else:
            unknown = Phrase("These files do not show whether it is enabled at boot.")
        parts.append(Part(Aspect.OPEN, unknown))
        confidence = CAUSE_UNKNOWN
    elif boot:
        confidence = CERTAIN
    else:
        confidence = LIKELY
    remedy = list(rejoin(incident, node))
    if job:
        remedy += job_steps
    return Finding(
        severity="error" if outside.disabled and down_resources(incident) else "warning",
        confidence=confidence,
        title=with_reason(outside_clause(incident, node), why),
        parts=tuple(parts),
        node=node,
        time=utc(boot.time_us if boot else None),
        evidence=quotes(incident, [*(unit.source for unit in outside.disabled), boot.source if boot else None]),
        remedy=tuple(remedy),
        verify=(watch(incident),),
        claim=Claim(
            depth=Depth.CAUSE if outside.disabled else Depth.STATE, stated=ids_of(lasting_absence(incident, node))
        ),
    )


def _boot_context_parts(incident: Incident, boot: Boot, request: ShutdownRequest | None) -> Iterator[Part]:
    """Yield who asked for a boot, and the line about a unit that was masked or disabled just before."""
    if request:
        for line in system_lines(incident, boot.node, request.time_us, _UNIT_DISABLED)[:1]:
            yield Part(
                Aspect.CAUSE, Phrase("Before the boot, the log says: {line}.", line=without_header(line)), (line,)
            )
    if request and request.reason:
        sentence = Phrase("The reason for the boot: {why}.", why=request.reason)
        yield Part(Aspect.CAUSE, sentence, quotes(incident, request.sources[:1]))
    yield from fact_parts(incident, [fact_of_boot(incident, boot)], Aspect.IMPACT)
