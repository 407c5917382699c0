"""Failed fencing: nodes that could not be fenced, fence devices that do not work, and why.

Sources: daemons/fenced of Pacemaker 1.1 to 3.0, stonithd of 1.0, fence-agents' lib/fencing.py.
"""

from collections.abc import Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, fencing_option
from ha_report.cluster.event_lookups import START_OF_TIME, events_of, quotes
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.fence_devices import device_has_worked
from ha_report.common.phrases import listed
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    add_fence_devices,
    allow_more_time,
    clean_up_step,
    confirm_off,
    fence_again,
    fencing_history,
)
from ha_report.diagnosis.advice.fencing import is_online, timeout_parameter
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.triggers.search import triggers_of
from ha_report.diagnosis.causes.triggers.wording import trigger_parts
from ha_report.diagnosis.findings.fact_sentences import awaiting_fencing_part, fact_parts, state_headline
from ha_report.diagnosis.findings.from_cause import decided_finding, decision_on, worded
from ha_report.diagnosis.findings.from_failures import cleanup_commands, merge_evidence
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.title import cause_clause
from ha_report.diagnosis.probes.agent_files import was_fence_agent_refused
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.fencing.device_attempts import (
    DeviceAttempt,
    device_attempts,
    give_up_events,
    stated_reason,
)
from ha_report.diagnosis.rules.fencing.disabled_device import disabled_device_cause
from ha_report.diagnosis.rules.fencing.fence_device_failures import (
    broken_device_findings,
    device_frame,
    device_repair_steps,
    failed_unfencing_findings,
    has_device_error,
    standalone_error_findings,
    test_only_agent_type,
)
from ha_report.diagnosis.rules.fencing.fencing_by_others import (
    CMAN_RELAY_AGENT,
    broken_handler_events,
    broken_handler_findings,
    broken_handler_sentence,
    steps_to_repair_handler,
    targets_unknown_node,
    unknown_node_finding,
)
from ha_report.evidence.troubles.from_states import as_state, trouble_of_state
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.facts.all_facts import facts_during
from ha_report.facts.episodes import (
    episodes,
    fact_of_fencing,
    failure_of_fencing,
    fencing_wait_end_us,
    lasting_absence,
)
from ha_report.facts.fence_device_lapses import is_lapse_of_fence_device
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.facts.of_failures import failed_facts, failure_ids
from ha_report.facts.specifics import DeviceAnswer
from ha_report.history.nodes.absences import absence_at
from ha_report.history.nodes.fence_agent_messages import agent_or_device_of
from ha_report.history.nodes.fencing import Fencing, fencings
from ha_report.history.operations.folded_failures import failures, result_lines
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, finding_rank
from ha_report.results.claim import Basis, Claim, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT, Aspect, FindingWording, Part
from ha_report.results.step import Purpose, Step, Steps
from ha_report.wording.statements import describe_start

# Agents for a first fencing level that is expected to fail, unless a crash dump is being saved or a heuristic passes.
_AGENTS_EXPECTED_TO_FAIL = ("fence_kdump", "external/kdumpcheck", "fence_heuristics_ping")


@rule("fencing-failed", topic=Topic.FENCING, until_node_returns=True, repeats=True)
def fencing_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that a node could not be fenced, or a fence device does not work, and why.

    Until a lost node is fenced, the cluster cannot start its resources on other nodes.
    """
    covered: set[int] = set()
    failed_fencings = [
        fencing
        for fencing in fencings(data)
        if _failure_fact(data, fencing) and (fencing.succeeded or not fencing.no_device)
    ]
    unknown_targets = [fencing for fencing in failed_fencings if targets_unknown_node(data, fencing)]
    yield from (unknown_node_finding(data, fencing) for fencing in unknown_targets)
    for fencing in [fencing for fencing in failed_fencings if fencing not in unknown_targets]:
        failed = _failure_fact(data, fencing) or fact_of_fencing(data, fencing)
        attempts = device_attempts(data, fencing, failed)
        finding = _failed_fencing_finding(data, attempts, failed)
        if finding.claim.over_us is None:
            covered.update(map(id, _device_failures(data, attempts)))
        yield finding
    yield from broken_device_findings(data, covered)
    yield from _still_off_findings(data)
    yield from failed_unfencing_findings(data)
    if not any(_is_unresolved(fencing) for fencing in failed_fencings):
        yield from broken_handler_findings(data)
    if not (failed_fencings or events_of(data, "unfencing-failed")):
        yield from standalone_error_findings(data)


def _is_unresolved(fencing: Fencing) -> bool:
    return not fencing.succeeded and not fencing.is_from_status_only


def _still_off_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the nodes that were fenced but not switched on again.

    For a reboot, fence agents report that as a success (`fence_action()` of lib/fencing.py), as the node is safely off.
    """
    for fencing in fencings(data):
        lines = [event for event in fencing.agent_lines if "waiting to power ON" in event.text]
        if fencing.succeeded and lines and not is_online(data, fencing.node):
            fenced = fact_of_fencing(data, fencing)
            trouble = trouble_of_state(
                TroubleKind.FENCING, node=fencing.node, time_us=fencing.end_us, context=ids_of(fenced)
            )
            offer = state_cause(
                Phrase(
                    "{fencing} but not powered back on: it may still be off",
                    fencing=state_headline([fenced._replace(others=())]),
                ),
                LIKELY,
                Phrase("The device did not confirm in time that the machine was back on."),
            )
            draft = Finding(
                severity="warning",
                claim=Claim(stated=trouble.context),
                evidence=quotes(data, [*lines[:2], fencing.results[0]]),
                steps=(
                    Step(Phrase("Check whether {node} is running, and power it on if it is not.", node=fencing.node)),
                ),
            )
            yield decided_finding(data, trouble, draft, offer)


def _failure_fact(data: ClusterData, fencing: Fencing) -> Fact | None:
    """Return the fact that a fencing failed, or that one of its levels did before the next one succeeded."""
    if failed := failure_of_fencing(data, fencing):
        return failed
    for answer in fencing.device_lines:
        agents: set[str | None] = set(map(agent_or_device_of, fencing.agent_lines))
        if answer.value:
            agents.add(agent_type(agent_of(data, answer.value)))
        agents.discard(None)
        if agents and agents.isdisjoint(_AGENTS_EXPECTED_TO_FAIL):
            time_us = answer.time_us or START_OF_TIME  # only undated attempts reach back that far
            tried = facts_during(data, (time_us, time_us), FactKind.DEVICE_TRIED)
            refusals = (fact for fact in tried if not fact.specifics_as(DeviceAnswer).has_succeeded)
            return next((fact for fact in refusals if fact.node == fencing.node), None)
    return None


def _device_failures(data: ClusterData, attempts: list[DeviceAttempt]) -> list[Failure]:
    """Return the failed starts and monitors of the devices that were tried.

    If the node was not fenced, include the failures of all other fence devices, unless they worked again at once.
    """
    tried_failures = [*attempt.failures for attempt in attempts]
    others = (failure for failure in failures(data) if failure.is_fence_device and not attempts[0].fencing.succeeded)
    broken = (failure for failure in others if not is_lapse_of_fence_device(data, failed_facts(data)[failure]))
    return list(dict.fromkeys((*tried_failures, *broken)))


def _failed_fencing_finding(data: ClusterData, attempts: list[DeviceAttempt], failed: Fact) -> Finding:
    """Return the finding about a failed fencing: the verdict on each device, and what the node is waiting for."""
    fencing = attempts[0].fencing
    heading = describe_start([failed._replace(occurrences=1)], None).text
    levels = [_device_finding(data, attempt, heading) for attempt in attempts]
    finding = levels[0][1] if len(levels) == 1 else _finding_on_levels(data, attempts[0].trouble, levels, heading)
    absence = absence_at(data, fencing.node, fencing.begin_us)
    loss = absence.departure if absence and absence.onset is not Onset.REQUEST else None
    sources = [*give_up_events(data, fencing)[:1], *fencing.results[:1]]
    parts = [*finding.wording.parts, *_circumstance_parts(data, attempts, failed)]
    if loss:
        sources += [loss.reports[0], *loss.proof[:1]]
        parts += fact_parts(data, [episodes(data)[loss].fact])
    broken = (line for failure in _device_failures(data, attempts) for line in result_lines(data, failure))
    finding = finding._replace(
        severity=_severity(data, fencing, failed),
        node=fencing.node,
        time=utc(fencing.begin_us),
        evidence=(*merge_evidence(finding.evidence, quotes(data, sources)), *merge_evidence(broken)),
        steps=(
            *finding.steps,
            *(step for step in _steps_after_repair(data, attempts, failed) if step not in finding.steps),
        ),
        claim=finding.claim._replace(
            failures=failure_ids(data, _device_failures(data, attempts)), over_us=fencing_wait_end_us(data, fencing)
        ),
    )
    return finding.reworded(parts=tuple(parts))


def _device_finding(data: ClusterData, attempt: DeviceAttempt, heading: Phrase) -> tuple[str, Finding]:
    """Return the clause that says why one device failed, and a finding on how to repair it."""
    device, trouble, why = attempt.device, attempt.trouble, stated_reason(data, attempt)
    is_for_tests = not has_device_error(data, trouble) and test_only_agent_type(data, device)
    after = tuple(_longer_timeout_steps(data, attempt))
    if why is None or device is None or attempt.was_orphaned:
        confidence = LIKELY
    elif is_for_tests:
        confidence = CERTAIN
    else:
        confidence = CAUSE_UNKNOWN
    was_never_tried = attempt.fencing.no_device and not (attempt.failures or has_device_error(data, trouble))
    if attempt.was_orphaned or was_never_tried:
        repair: Steps = ()
    elif is_for_tests:
        repair = tuple(add_fence_devices(data))
    else:
        repair = tuple(device_repair_steps(data, device, attempt.fencing.node))
    is_device_blamed = not (attempt.fencing.no_device or attempt.was_orphaned)
    question = Phrase("why the device failed is not known") if is_device_blamed else WHAT_LED_TO_IT
    offer = Cause(
        kind=CauseKind.STATE if device == CMAN_RELAY_AGENT else CauseKind.RULE,
        basis=Basis.STATED if why and confidence != CAUSE_UNKNOWN else Basis.NONE,
        confidence=confidence,
        clause=why or "",
        open_question=question if why else None,
        evidence=quotes(data, [*trouble.reports[:2], *attempt.answers[:1]]),
        fix=(*repair, *after),
    )
    disabled = disabled_device_cause(data, attempt)
    draft = Finding(
        wording=FindingWording(parts=() if disabled else tuple(_earlier_failure_parts(data, attempt))),
        resource=device,
        checks=(Step.run(Phrase("Check that the last fencing succeeded:"), fencing_history(data)),),
        references=("Pacemaker Explained: a node whose state is unknown is UNCLEAN until fenced",),
    )

    def title_for(clause: str) -> str:
        if device:
            return Phrase("{why} ({device})", device=device, why=clause)
        return clause

    frame = device_frame(data, trouble, title_for, after)._replace(heading=heading)
    decision = decision_on(data, trouble, draft, *filter(None, (disabled, offer)))
    device_finding = worded(data, draft, decision, frame)
    changes = [*trigger_parts(data, trigger, trouble) for trigger in triggers_of(data, decision)]
    device_finding = device_finding.reworded(parts=(*device_finding.wording.parts, *changes))
    return cause_clause(decision, frame), device_finding._replace(steps=tuple(dict.fromkeys(device_finding.steps)))


def _finding_on_levels(
    data: ClusterData, trouble: Trouble, levels: list[tuple[str, Finding]], heading: Phrase
) -> Finding:
    """Combine the findings for several devices into one, keeping each device's cause, message and steps."""
    clauses, device_findings = zip(*levels, strict=True)
    first = device_findings[0]
    devices = tuple(finding.resource for finding in device_findings if finding.resource)
    causes = [
        Phrase("First, {why}.", why=clauses[0]),
        *(Phrase("Then {why}.", why=clause) for clause in clauses[1:]),
    ]
    why = Phrase("the devices {devices} failed one after the other", devices=listed(devices))
    confidence = max(
        (device_finding.confidence for device_finding in device_findings),
        key=lambda confidence: (finding_rank(confidence), confidence == CAUSE_UNKNOWN),
    )
    offer = Cause(
        CauseKind.STATE, first.basis, confidence, why, Phrase.joined(causes), open_question=first.wording.open_question
    )
    draft = Finding(
        resource=first.resource,
        symptom=first.symptom,
        checks=first.checks,
        references=first.references,
        wording=FindingWording(
            parts=tuple(
                _attributed_to(part, device_finding.resource)
                for device_finding in device_findings
                for part in device_finding.wording.parts
            )
        ),
        evidence=tuple(line for device_finding in device_findings for line in device_finding.evidence),
        steps=tuple(step for device_finding in device_findings for step in _remedy_naming_device(device_finding)),
        claim=first.claim._replace(resources=devices),
    )
    return decided_finding(
        data, as_state(trouble, facts=trouble.facts), draft, offer, frame=FindingFrame(heading=heading)
    )


def _attributed_to(part: Part, device: str | None) -> Part:
    if part.words:
        return part._replace(sentence=Phrase("{device} says: {words}.", device=device, words=part.words))
    return part


def _remedy_naming_device(device_finding: Finding) -> Steps:
    first = next((step for step in device_finding.steps if step.purpose is not Purpose.PROTECT), None)
    if first is None:
        return device_finding.steps
    sentence = Phrase("Repair {device}. {step}", device=device_finding.resource, step=first.sentence)
    named = replace(first, sentence=sentence).asking_for_change()
    return tuple(named if step is first else step for step in device_finding.steps)


def _severity(data: ClusterData, fencing: Fencing, failed: Fact) -> str:
    """Return the severity.  Once nothing waits for the fencing, it is no error, unless it was a test of the device."""
    if fencing.succeeded:
        if fencing.is_from_status_only and is_online(data, fencing.node):
            return "notice"
        return "warning"
    if not (failed.lasts or fencing.client):
        return "warning"
    may_be_up = is_online(data, fencing.node) or not _is_state_known(data, fencing.node)
    return "warning" if fencing.is_from_status_only and may_be_up else "error"


def _is_state_known(data: ClusterData, name: str) -> bool:
    """Say whether a status output shows a node's state; an excerpt may omit it."""
    return any(node.name == name and node.state for node in data.nodes)


def _earlier_failure_parts(data: ClusterData, attempt: DeviceAttempt) -> Iterator[Part]:
    if attempt.earlier_failure is not None and not (attempt.device and device_has_worked(data, attempt.device)):
        yield from fact_parts(data, [failed_facts(data)[attempt.earlier_failure]])


def _circumstance_parts(data: ClusterData, attempts: list[DeviceAttempt], failed: Fact) -> Iterator[Part]:
    """Yield the other failed devices, who requested the fencing, and what is blocked until it succeeds."""
    fencing, tried = attempts[0].fencing, {*attempt.failures for attempt in attempts}
    if others := listed(failure.resource for failure in _device_failures(data, attempts) if failure not in tried):
        yield Part(Aspect.CAUSE, Phrase("These fence devices also failed: {devices}.", devices=others))
    if fencing.client:
        yield Part(Aspect.CAUSE, Phrase("An administrator requested it with {program}.", program=fencing.client))
    if _is_unresolved(fencing):
        for handler in broken_handler_events(data):
            yield Part(Aspect.CAUSE, broken_handler_sentence(handler), quotes(data, [handler]))
    if failed.occurrences == 1:  # else the impact says how often, and when
        yield from fact_parts(data, [failed], Aspect.IMPACT)
    if failed.kind is FactKind.DEVICE_TRIED:
        yield from fact_parts(data, [fact_of_fencing(data, fencing)], Aspect.IMPACT)
    elif failed.lasts and not is_online(data, fencing.node):
        is_fencing_needed = lasting_absence(data, fencing.node) or not (fencing.client or fencing.is_from_status_only)
        if is_fencing_needed:
            yield awaiting_fencing_part(data, fencing.node)


def _longer_timeout_steps(data: ClusterData, attempt: DeviceAttempt) -> Iterator[Step]:
    if attempt.device and attempt.timed_out and (parameter := timeout_parameter(data)):
        sentence = Phrase(
            "If {device} is merely slow, give it more time, and set the cluster's stonith-timeout to more than that:",
            device=attempt.device,
        )
        waited = fencing_option(data, "timeout")[1] or ""
        yield Step.run(sentence, *allow_more_time(data, attempt.device, parameter, "120s", waited))


def _steps_after_repair(data: ClusterData, attempts: list[DeviceAttempt], failed: Fact) -> Iterator[Step]:
    fencing = attempts[0].fencing
    # Such a device is sound, and works again as soon as its agent can run.
    of_sound_devices = [*attempt.failures for attempt in attempts if was_fence_agent_refused(attempt.trouble)]
    if failed.lasts and (clean_ups := cleanup_commands(data, of_sound_devices)):
        yield clean_up_step(*clean_ups)
    if _is_unresolved(fencing) and broken_handler_events(data):
        yield from steps_to_repair_handler()
    if failed.lasts and (choices := (*fence_again(data, fencing.node), *confirm_off(data, fencing.node))):
        yield Step.or_else(*choices)
