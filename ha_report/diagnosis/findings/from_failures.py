"""Builds findings for failed operations: groups the failures by cause, and adds evidence and consequences."""

from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Evidence
from ha_report.common.phrases import format_date_time, format_time, listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds, utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clean_up_step, cleanup, status_check
from ha_report.diagnosis.advice.absent_nodes import rejoin_after_fencing
from ha_report.diagnosis.advice.repair_by_hand import steps_for_data
from ha_report.diagnosis.cause import Cause, CauseKind, Decision
from ha_report.diagnosis.causes.decide import decide, precedence_of
from ha_report.diagnosis.causes.triggers.search import triggers_of
from ha_report.diagnosis.causes.triggers.wording import trigger_clause, trigger_parts, with_trigger_step
from ha_report.diagnosis.findings.equal_failures import are_investigated_together, cause_key, series_ends
from ha_report.diagnosis.findings.from_cause import completed, draft_for, with_support
from ha_report.diagnosis.findings.gist import gist_of_failures
from ha_report.diagnosis.findings.postponed_failures import are_passed_over, are_postponed
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.same_cause import group_by_cause
from ha_report.diagnosis.findings.title import open_question_of, title_of_failures, title_of_trouble
from ha_report.diagnosis.impact.spare_nodes import failover_limit_parts
from ha_report.diagnosis.impact.untested_repairs import steps_after_shared_repair, untested_repair_steps
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.from_states import as_state
from ha_report.facts.of_failures import failure_ids
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.operations.failure_wording import NO_RESULT, failure_title, on_nodes_phrase
from ha_report.history.operations.folded_failures import failures, lines_of_agent, result_lines
from ha_report.history.operations.model import Failure
from ha_report.history.operations.old_records import shutdown_beside_repeat
from ha_report.history.periods import history_of
from ha_report.history.remaining_effects import end_of_failures, is_cleaned_up, may_still_run
from ha_report.history.run_gaps import is_superseded
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, rank_of
from ha_report.results.claim import Basis, Claim
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps, without_void

_FENCING_WORD = lazy_compile(r"(?i)fence|fencing|stonith")
_MAX_EVIDENCE_LINES = 12
_AGENT_LINES = 3  # quoted for each failure


class _Investigation(NamedTuple):
    findings: list[Finding]
    causes: list[Hashable]  # a key for the cause of each


def related_failures(
    data: ClusterData, is_relevant: Callable[[Failure], bool], *, whole: bool = False
) -> Iterator[list[Failure]]:
    """Yield the relevant failures, grouped by resource and operation across all nodes.

    Each incident starts a new group. With `whole`, a group covers all operations of a resource.
    """
    groups: dict[tuple[str, str], list[list[Failure]]] = {}
    for failure in failures(data):
        if not is_relevant(failure):
            continue
        operation = "" if whole else failure.operation
        runs = groups.setdefault((failure.resource, operation), [])
        if runs and are_investigated_together(data, runs[-1][-1], failure):
            runs[-1].append(failure)
        else:
            runs.append([failure])
    for runs in groups.values():
        yield from runs


def findings_on(
    data: ClusterData,
    failures: list[Failure],
    conclude: partial[Cause],
    consequences_of: Callable[[list[Failure]], Iterable[Failure]] = lambda _failures: (),
) -> Iterator[Finding]:
    """Yield one finding for each distinct cause of the failures.

    `conclude` returns the cause that the rule offers for a group of failures.
    `consequences_of` returns the failures that the group caused.
    """
    if are_passed_over(data, failures):
        return
    if are_postponed(data, failures):
        offer = Cause(CauseKind.RULE, Basis.NONE, CAUSE_UNKNOWN, "", headline=failure_title(failures, ""))
        conclusion = Finding(severity="error", claim=Claim(over_us=end_of_failures(data, failures)))
        yield _uninvestigated(data, failures, offer, _draft(data, failures, conclusion, consequences_of(failures)))
        return
    reusable = _reusable_findings(data, failures, conclude, consequences_of)
    for group, first in reusable:
        yield _repeat_finding(data, group, first, consequences_of(group))
    if not reusable:
        yield from _investigated_once(data, failures, conclude, consequences_of).findings


def _reusable_findings(
    data: ClusterData,
    failures: list[Failure],
    conclude: partial[Cause],
    consequences_of: Callable[[list[Failure]], Iterable[Failure]],
) -> list[tuple[list[Failure], Finding]]:
    """Pair the failures with earlier findings: one for all of them, or one each if each has its own cause.

    The list is empty if the failures must be investigated.
    """
    if first := _reusable_finding(data, failures, conclude, consequences_of):
        return [(failures, first)]
    pairs = [
        ([failure], first)
        for failure in failures
        if (first := _reusable_finding(data, [failure], conclude, consequences_of))
    ]
    causes = {cause_key(finding) for _, finding in pairs}
    return pairs if len(causes) == len(failures) else []


def _reusable_finding(
    data: ClusterData,
    failures: list[Failure],
    conclude: partial[Cause],
    consequences_of: Callable[[list[Failure]], Iterable[Failure]],
) -> Finding | None:
    """Return the finding for the first failure of a long series, if it can be reused for `failures`.

    It can if they are in the middle of the series, and the first and the latest failure have the same cause.
    """
    ends = [pair for failure in failures if (pair := series_ends(data, failure))]
    if len(ends) < len(failures):
        return None
    first_failures = tuple(dict.fromkeys(first for first, _ in ends))
    latest_failures = tuple(dict.fromkeys(latest for _, latest in ends))
    first = _investigated_once(data, first_failures, conclude, consequences_of)
    latest = _investigated_once(data, latest_failures, conclude, consequences_of)
    if len(first.findings) == 1 and first.causes == latest.causes:
        return first.findings[0]
    return None


def _investigated_once(
    data: ClusterData,
    failures: Sequence[Failure],
    conclude: partial[Cause],
    consequences_of: Callable[[list[Failure]], Iterable[Failure]],
) -> _Investigation:
    """Return what a rule finds on failures.  It is cached, as each failure in a series asks for the series' two ends."""
    cache = _investigations(data)
    key = (conclude.func, *conclude.keywords.items(), *failures)
    if key not in cache:
        findings = [*_investigate_failures(data, [*failures], conclude, consequences_of)]
        cache[key] = _Investigation(findings, [(finding.confidence, cause_key(finding)) for finding in findings])
    return cache[key]


@per_cluster
def _investigations(_data: ClusterData) -> dict[Hashable, _Investigation]:
    return {}


def _repeat_finding(
    data: ClusterData, failures: list[Failure], first: Finding, consequences: Iterable[Failure]
) -> Finding:
    """Return a finding that marks `failures` as repeats of `first`, without investigating them."""
    time_us = microseconds(first.time) if first.time else None
    clause = Phrase(
        "its result and messages are the same as at {time}",
        time=format_date_time(time_us),
    )
    offer = Cause(CauseKind.COMPARED, first.basis, first.confidence, clause, headline=failure_title(failures, clause))
    conclusion = Finding(
        severity=first.severity,
        steps=_steps_still_needed(data, failures, cleanup_steps(data, failures)),
        symptom=first.symptom,
        claim=first.claim._replace(facts=(), over_us=end_of_failures(data, failures)),
        links=first.links,
        wording=FindingWording(
            parts=tuple(Part(part.aspect, "", words=part.words) for part in first.wording.parts if part.words)
        ),
    )
    finding = _uninvestigated(data, failures, offer, _draft(data, failures, conclusion, consequences))
    chosen = (tested for tested in first.claim.reasoning.tested if tested.is_chosen)
    reasoning = finding.claim.reasoning._replace(tested=(*finding.claim.reasoning.tested, *chosen))
    return finding._replace(claim=finding.claim._replace(reasoning=reasoning))


def _uninvestigated(data: ClusterData, failures: list[Failure], offer: Cause, draft: Finding) -> Finding:
    """Complete a draft with the offered cause, without reading logs or asking probes."""
    trouble = as_state(from_failures.trouble_of_failure(data, failures[0]), facts=draft.claim.facts)
    decision, frame = decide(data, trouble, offer), FindingFrame()
    return completed(data, draft, decision, frame, title_of_trouble(decision, frame))


def _investigate_failures(
    data: ClusterData,
    failures: list[Failure],
    conclude: Callable[[list[Failure]], Cause],
    consequences_of: Callable[[list[Failure]], Iterable[Failure]],
) -> Iterator[Finding]:
    """Decide the cause of each failure by itself, and yield one finding for each group with the same cause."""
    offer = _with_clean_up(data, failures, conclude(failures))
    draft = _draft(data, failures, draft_for(offer), consequences_of(failures))
    supported = with_support(offer, draft)
    decisions = [decide(data, from_failures.trouble_of_failure(data, failure), supported) for failure in failures]
    for group in group_by_cause(data, decisions):
        members = {decision.trouble.failure for decision in group}
        group_failures = [failure for failure in failures if failure in members]
        if group_failures == failures:
            group_offer, group_draft = offer, draft
        else:
            group_offer = _with_clean_up(data, group_failures, conclude(group_failures))
            group_draft = _draft(data, group_failures, draft_for(group_offer), consequences_of(group_failures))
        best = min(group, key=lambda decision: (precedence_of(decision.cause), rank_of(decision.cause.confidence)))
        if len(failures) > 1:  # decide again, to get the same cause with steps for all nodes
            nodes = listed(failure.node or Phrase("the node") for failure in group_failures)
            best = decide(data, best.trouble, with_support(group_offer, group_draft), nodes=nodes)
        yield _finding_of(data, group_failures, group_draft, best, group)


def _finding_of(
    data: ClusterData,
    failures: list[Failure],
    draft: Finding,
    decision: Decision,
    peers: list[Decision],
    earlier: Sequence[Failure] = (),
) -> Finding:
    """Word the decision on failures that have one cause."""
    trigger = next(iter(triggers_of(data, decision)), None)
    title = title_of_failures(data, failures, decision, trigger)
    gist = gist_of_failures(data, failures, decision, trigger)
    frame, with_textbook = _frame(data, failures, decision.cause), not (trigger and trigger.outranks_textbook)
    finding = completed(data, draft, decision, frame, title, peers, gist=gist, with_textbook=with_textbook)
    if trigger:
        finding = finding._replace(steps=with_trigger_step(data, finding.steps, trigger, decision))
        finding = finding.reworded(
            parts=(*finding.wording.parts, *trigger_parts(data, trigger, decision.trouble)),
            open_question=open_question_of(decision, names_change=bool(trigger_clause(trigger, decision))),
        )
    faults = filter(None, (decision.row, decision.cause, decision.fact))
    also_on = [*fault.also_on for fault in faults]
    return _with_consequences(data, [*earlier, *failures], finding, also_on)


def finding_from(
    data: ClusterData, failures: list[Failure], offer: Cause, earlier: Sequence[Failure] = (), *, cleans_up: bool = True
) -> Finding:
    """Return one finding for failures that a rule has found to have one cause, so that the first stands for all.

    `earlier` failures have the same cause, but are not in the title.  Without `cleans_up`, no clean-up follows the offer's fix.
    """
    if cleans_up:
        offer = _with_clean_up(data, failures, offer)
    draft = _draft(data, [*earlier, *failures], draft_for(offer))
    nodes = listed(failure.node or Phrase("the node") for failure in failures)
    decision = decide(
        data, from_failures.trouble_of_failure(data, failures[0]), with_support(offer, draft), nodes=nodes
    )
    return _finding_of(data, failures, draft, decision, [decision], earlier)


def _with_clean_up(data: ClusterData, failures: list[Failure], offer: Cause) -> Cause:
    """End a rule's repair with the clean-up of its failures, unless the rule needs a special one."""
    if offer.fix and offer.fix[-1].is_clean_up:
        return offer
    return offer._replace(fix=(*offer.fix, *cleanup_steps(data, failures)))


def _frame(data: ClusterData, failures: list[Failure], cause: Cause) -> FindingFrame:
    """Return the steps that go before and after the fix of a cause."""
    before: Steps = ()
    after = cleanup_steps(data, failures)
    if cause.symptom is None and not cause.rests_on_rule:  # rows and rules have these steps of their own
        after = *steps_for_data(data, failures[0]), *after
        if failures[0].operation == "stop":
            before = still_running_warning(data, failures)
    elif cause.symptom and failures[0].agent_type == "pgsql" and failures[0].operation == "monitor":
        after = *steps_for_data(data, failures[0]), *after
    return FindingFrame(before=before, after=after)


def still_running_warning(data: ClusterData, failures: list[Failure]) -> Steps:
    """Return a warning if the failures may have left the resource running."""
    unsettled = [failure for failure in failures if may_still_run(data, failure)]
    if not unsettled or failures[0].operation not in ("stop", "monitor", "demote", "migrate_to", "migrate_from"):
        return ()
    words = {"resource": failures[0].resource, "where": on_nodes_phrase(unsettled)}
    return (Step.caution(Phrase("{resource} may still be running{where}. Do not start it anywhere by hand.", **words)),)


def _draft(
    data: ClusterData, failures: list[Failure], conclusion: Finding, consequences: Iterable[Failure] = ()
) -> Finding:
    """Add the resource, node, time and log lines of the failures to a rule's conclusion."""
    lines = [*_failure_evidence(data, failure) for failure in failures]
    followed = list(consequences)
    lines += [*result_lines(data, failure) for failure in followed]
    facts = *conclusion.claim.facts, *failure_ids(data, failures)
    return conclusion._replace(
        claim=conclusion.claim._replace(facts=facts, failures=failure_ids(data, followed)),
        resource=failures[0].first.resource,
        node=failures[0].node,
        time=utc(failures[0].time_us),
        evidence=(*lines, *conclusion.evidence),
        checks=conclusion.checks or (status_check(data),),
    )


def _with_consequences(data: ClusterData, failures: list[Failure], finding: Finding, also_on: Sequence[str]) -> Finding:
    """Add the consequences of the failures.  `also_on` lists other nodes with the same fault."""
    first, last = failures[0], failures[-1]
    last_time = last.operations[-1].time
    last_us = microseconds(last_time) if last_time else None
    is_obsolete = last_us is not None and is_superseded(data, first.resource, last_us)
    limits = () if is_obsolete else failover_limit_parts(data, first, last_us)
    unknown = () if first.has_result else (Part(Aspect.OPEN, NO_RESULT),)
    hints = () if finding.basis.names_cause else _hints_from_name(first)
    remedy = _steps_still_needed(data, failures, finding.steps)
    if not finding.basis.names_cause:  # a cause of its own may have outlasted the repair
        remedy = steps_after_shared_repair(data, failures) or remedy
    if last.operation == "stop" and last.node and last_us is not None:
        remedy += tuple(rejoin_after_fencing(data, last.node, last_us))
    repair = finding.claim.repair._replace(faulty_nodes=_faulty_nodes(data, failures, also_on))
    finding = finding._replace(
        evidence=merge_evidence(finding.evidence),
        steps=remedy,
        claim=finding.claim._replace(over_us=end_of_failures(data, failures), repair=repair),
    )
    return finding.reworded(
        outcome=_outcome(data, failures),
        parts=(*finding.wording.parts, *unknown, *hints, *_repeat_parts(data, first), *limits),
    )


def _hints_from_name(failure: Failure) -> Iterator[Part]:
    """Yield a hint if only its name suggests that a resource is a fence device.  Nothing is concluded from that."""
    is_of_unknown_kind = failure.agent is None and not failure.is_fence_device
    if is_of_unknown_kind and _FENCING_WORD.search(failure.resource):
        sentence = Phrase("Its name suggests a fence device, but no file names its agent. Add the configuration.")
        yield Part(Aspect.OPEN, sentence)


def _repeat_parts(data: ClusterData, failure: Failure) -> Iterator[Part]:
    """Yield what did happen at the time of a line that only repeats a failure."""
    if (shutdown := shutdown_beside_repeat(data, failure.first)) and shutdown.time_us:
        sentence = Phrase(
            "Its time is not known: the scheduler only repeated this failure at {time}, when {node} asked to shut down.",
            time=format_time(shutdown.time_us),
            node=shutdown.node,
        )
        yield Part(Aspect.CAUSE, sentence, quotes(data, [shutdown]))


def _faulty_nodes(data: ClusterData, failures: list[Failure], also_on: Sequence[str]) -> tuple[str, ...]:
    """Return the nodes on which the cause of the failures may still hold."""
    troubles = (from_failures.trouble_of_failure(data, failure) for failure in failures)
    lasting = (trouble.node for trouble in troubles if trouble.node and trouble.lasts is not False)
    return tuple(dict.fromkeys((*lasting, *also_on)))


def _steps_still_needed(data: ClusterData, failures: list[Failure], steps: Steps) -> Steps:
    """Return the steps that still apply, given that the resource may have been deleted, restarted or cleaned up."""
    if history_of(data).disabled_or_removed(failures[0].resource) == REMOVED:
        return ()
    if not all(is_cleaned_up(data, failure) for failure in failures):
        return steps
    starts = failures if failures[0].operation == "start" else []
    restarted = {failure.node for failure in starts if not from_failures.trouble_of_failure(data, failure).lasts}
    untried = {failure.node for failure in starts if failure.node} - restarted
    if restarted and untried and present_state(data).location(failures[0].resource).runs:
        return untested_repair_steps(data, failures[0], set(filter(None, restarted)), untried)
    clean_up = cleanup(data, failures[0].resource, None).action

    def unless_clean_up(command: Command) -> Command | None:
        return None if command.action == clean_up else command

    return without_void(step.with_commands(unless_clean_up) for step in steps)


def _failure_evidence(data: ClusterData, failure: Failure) -> Iterator[Evidence]:
    """Yield the agent's lines and the result of a failure."""
    yield from quotes(data, lines_of_agent(data, failure)[:_AGENT_LINES])
    yield from result_lines(data, failure)


def merge_evidence(*parts: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Concatenate evidence, without duplicates and up to a limit."""
    return tuple(dict.fromkeys(line for part in parts for line in part))[:_MAX_EVIDENCE_LINES]


def cleanup_steps(data: ClusterData, failures: Iterable[Failure]) -> Steps:
    """Return the clean-up that ends a remedy, unless it has been done."""
    return without_void([clean_up_step(*cleanup_commands(data, failures))])


def cleanup_commands(data: ClusterData, failures: Iterable[Failure]) -> tuple[Command, ...]:
    """Return the distinct clean-up commands for the failures that the cluster still records."""
    recorded = (failure for failure in failures if not is_cleaned_up(data, failure))
    return tuple(dict.fromkeys(cleanup(data, failure.resource, failure.node) for failure in recorded))


def _outcome(data: ClusterData, failures: list[Failure]) -> str | None:
    """Return where a resource runs that could not start on other nodes."""
    last = failures[-1]
    if last.operation != "start" or last.node is None or not (last.has_result and last.knows_operation):
        return None
    present = present_state(data)
    running = present.location(last.resource).running
    if not running or any(failure.node in running for failure in failures):
        return None
    if last.resource in present.promoted_nowhere:  # its other instances serve nobody
        return None
    return Phrase("it runs on {nodes}", nodes=listed(running))
