"""Builds the findings on failed operations: groups them by their explanation, and adds proof and consequences."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator
from functools import partial

from ha_report.diagnosis.advice import cleanup, watch
from ha_report.diagnosis.advice.repair_by_hand import steps_for_data
from ha_report.diagnosis.advice.resources import CLEAN_UP
from ha_report.diagnosis.findings.equal_failures import cause_of, first_and_latest
from ha_report.diagnosis.findings.from_explanation import FindingFrame, explained, hypothesis_of
from ha_report.diagnosis.impact.from_facts import explaining
from ha_report.diagnosis.impact.spare_nodes import failover_limits, workaround
from ha_report.diagnosis.investigation.explain import explain
from ha_report.diagnosis.investigation.hypothesis import Basis, Explanation
from ha_report.diagnosis.investigation.trigger_in_headline import LONGEST_HEADLINE
from ha_report.incident.event_lookups import quotes
from ha_report.incident.facts.all_facts import facts_of
from ha_report.incident.facts.model import FactKind
from ha_report.incident.facts.of_failures import failed_facts
from ha_report.incident.history.disabled_periods import REMOVED
from ha_report.incident.history.downtime import is_history
from ha_report.incident.history.last_state import whereabouts
from ha_report.incident.history.periods import history_of
from ha_report.incident.history.remaining_effects import end_of_failures, is_cleaned_up, may_still_run
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import Evidence
from ha_report.incident.nodes.unit_setup import unit_name
from ha_report.incident.operations.failure_wording import NO_RESULT, failure_title, where
from ha_report.incident.operations.fenced_for_failure import decision_to_fence
from ha_report.incident.operations.folded_failures import failures, lines_of_agent, result_lines
from ha_report.incident.operations.model import Failure
from ha_report.incident.results.finding import Aspect, Finding, Part, Tested
from ha_report.incident.tolerances import FAILURES_APART
from ha_report.incident.troubles import from_failures
from ha_report.incident.wording.phrases import format_date_time, listed
from ha_report.knowledge.confidence import CERTAIN, LIKELY, rank_of
from ha_report.times import microseconds, utc
from ha_report.translation import Phrase

_MOST_EVIDENCE = 12
_AGENT_LINES = 3  # quoted for each failure


def related_failures(
    incident: Incident, is_relevant: Callable[[Failure], bool], *, whole: bool = False
) -> Iterator[list[Failure]]:
    """Yield groups of the relevant failures: those of the same resource and operation, on all nodes.

    With `whole`, a group has all operations of a resource.
    """
    groups: dict[tuple[str, str], list[list[Failure]]] = {}
    for failure in failures(incident):
        if not is_relevant(failure):
            continue
        runs = groups.setdefault((failure.resource, "" if whole else failure.operation), [])
        if runs and not _is_long_after(runs[-1][-1], failure):
            runs[-1].append(failure)
        else:
            runs.append([failure])
    for runs in groups.values():
        yield from runs


def _is_long_after(before: Failure, after: Failure) -> bool:
    if before.time_us is None or after.time_us is None:
        return False
    return after.time_us - before.time_us > FAILURES_APART


def findings_on(
    incident: Incident,
    failures: list[Failure],
    conclude: partial[Finding],
    following: Callable[[list[Failure]], Iterable[Failure]] = lambda _failures: (),
) -> Iterator[Finding]:
    """Yield a finding for each explanation among the failures.

    `conclude` says what the rule sees in failures with the same explanation, and `following` which others followed from them.
    """
    if first := _first_of_equal(incident, failures, conclude, following):
        yield _draft(incident, failures, _as_before(incident, failures, first), following(failures))
    else:
        yield from _explained(incident, failures, conclude, following)


def _first_of_equal(
    incident: Incident,
    failures: list[Failure],
    conclude: partial[Finding],
    following: Callable[[list[Failure]], Iterable[Failure]],
) -> Finding | None:
    """Return the finding on the first of many equal failures, if these lie in between and the latest has the same cause."""
    ends_of = first_and_latest(incident)
    if not all(failure in ends_of for failure in failures):
        return None
    ends = tuple(tuple(dict.fromkeys(end)) for end in zip(*(ends_of[each] for each in failures), strict=True))
    cache, key = _findings_on_ends(incident), (conclude.func, *conclude.keywords.items(), ends)
    if key not in cache:
        cache[key] = [each for end in ends for each in _explained(incident, [*end], conclude, following)]
    findings = cache[key]
    have_one_cause = len({(each.confidence, cause_of(each)) for each in findings}) == 1
    return findings[0] if have_one_cause and len(findings) == len(ends) else None


@per_incident
def _findings_on_ends(_incident: Incident) -> dict[Hashable, list[Finding]]:
    """Return where the findings of each rule on the first and the latest of equal failures are kept."""
    return {}


def _as_before(incident: Incident, failures: list[Failure], first: Finding) -> Finding:
    """Return the claim on failures that were only compared.  It has no words of the first, but counts as a recurrence."""
    time_us = microseconds(first.time) if first.time else None
    clause = Phrase(
        "its result and messages are the same as at {time}",
        time=format_date_time(time_us),
    )
    chosen = (each for each in first.claim.tested if each.is_chosen)
    tested = (Tested(Basis.COMPARED.value, LIKELY, clause, is_chosen=True), *chosen)
    return Finding(
        severity=first.severity,
        confidence=first.confidence,
        title=failure_title(failures, clause),
        remedy=_still_needed(incident, failures, clean_up(incident, failures)),
        symptom=first.symptom,
        claim=first.claim._replace(tested=tested, facts=(), over_us=end_of_failures(incident, failures)),
        parts=tuple(Part(part.aspect, "", words=part.words) for part in first.parts if part.words),
    )


def _explained(
    incident: Incident,
    failures: list[Failure],
    conclude: Callable[[list[Failure]], Finding],
    following: Callable[[list[Failure]], Iterable[Failure]],
) -> Iterator[Finding]:
    draft = _draft(incident, failures, conclude(failures), following(failures))
    explanations = [
        explain(incident, from_failures.trouble_of_failure(incident, each), hypothesis_of(draft)) for each in failures
    ]
    for alike in _grouped(explanations):
        members = {each.trouble.failure for each in alike}
        same = [failure for failure in failures if failure in members]
        own = draft if same == failures else _draft(incident, same, conclude(same), following(same))
        best = min(
            alike,
            key=lambda each: (each.cause.basis is not Basis.FAULT, each.known is None, rank_of(each.cause.confidence)),
        )
        if len(failures) > 1:
            nodes = listed(failure.node or Phrase("the node") for failure in same)
            best = explain(incident, best.trouble, hypothesis_of(own), nodes=nodes)
        finding = explained(incident, own, best, _frame(incident, same, best), alike)
        waiting = (node for each in (best.known, best.fault) if each for node in each.also_on)
        yield _with_aftermath(incident, same, finding, tuple(waiting))


def finding_from(incident: Incident, failures: list[Failure], why: Finding) -> Finding:
    """Return the finding on failures that a state of the cluster explains, whatever their agents said."""
    return _with_aftermath(incident, failures, _draft(incident, failures, why), ())


def _grouped(explanations: Iterable[Explanation]) -> list[list[Explanation]]:
    """Return the explanations in groups of equal ones: two nodes can fail for two reasons."""
    groups: list[list[Explanation]] = []
    for each in sorted(explanations, key=lambda each: each.known is None):
        if group := next((group for group in groups if all(_is_alike(each, other) for other in group)), None):
            group.append(each)
        else:
            groups.append([each])
    return groups


def _is_alike(one: Explanation, other: Explanation) -> bool:
    """Say whether two failures have the same cause; one whose message no row knows joins any with its return code.

    A unit fails with the same code for any reason, so for one only the explanation counts.
    """
    is_unit = unit_name(one.trouble.agent) is not None and one.trouble.node != other.trouble.node
    proved = [each.cause.basis is Basis.FAULT and each.cause.confidence == CERTAIN for each in (one, other)]
    if all(proved) or (is_unit and all(each.cause.basis is Basis.FAULT for each in (one, other))):
        return one.cause.key == other.cause.key
    if is_unit and (any(proved) or _has_cause(one) != _has_cause(other)):
        return one.trouble.node in other.cause.also_on or other.trouble.node in one.cause.also_on
    if one.known and other.known:
        return one.known.key == other.known.key
    have_no_reason = not (one.known or other.known or one.reason or other.reason)
    return have_no_reason or one.trouble.rc == other.trouble.rc


def _has_cause(explanation: Explanation) -> bool:
    cause = explanation.cause
    return cause.basis is not Basis.RULE and not (cause.row and cause.row.restates)


def _frame(incident: Incident, failures: list[Failure], explanation: Explanation) -> FindingFrame:
    def title_for(clause: str) -> str:
        title = failure_title(failures, clause)
        of_device = Phrase("The fence device {title}", title=title)
        return of_device if failures[0].is_fence_device and len(of_device) <= LONGEST_HEADLINE else title

    is_fault = explanation.fault is not None and (explanation.known is None or explanation.fault is explanation.cause)
    before = possibly_running(incident, failures) if is_fault and failures[0].operation == "stop" else ()
    for_data = steps_for_data(incident, failures[0]) if is_fault else ()
    return FindingFrame(title_for, before, (*for_data, *clean_up(incident, failures)))


def possibly_running(incident: Incident, failures: list[Failure]) -> tuple[str, ...]:
    """Return the warning that the resource may still be running, after failures that leave this open."""
    unsettled = [failure for failure in failures if may_still_run(incident, failure)]
    if not unsettled or failures[0].operation not in ("stop", "monitor", "demote", "migrate_to", "migrate_from"):
        return ()
    words = {"resource": failures[0].resource, "where": where(unsettled)}
    return (Phrase("{resource} may still be running{where}. Do not start it anywhere by hand.", **words),)


def _draft(incident: Incident, failures: list[Failure], why: Finding, also: Iterable[Failure] = ()) -> Finding:
    """Return what a rule sees in failures, with their subject, time and lines."""
    lines = [line for failure in failures for line in _proof(incident, failure)]
    lines += [line for failure in also for line in result_lines(incident, failure)]
    return explaining(why, (failed_facts(incident).get(failure) for failure in failures))._replace(
        resource=failures[0].first.resource,
        node=failures[0].node,
        time=utc(failures[0].time_us),
        evidence=(*lines, *why.evidence),
        verify=why.verify or (watch(incident),),
    )


def _with_aftermath(incident: Incident, failures: list[Failure], finding: Finding, also_on: Iterable[str]) -> Finding:
    """Return a finding as it stands after its failures; their cause also waits on the nodes `also_on`."""
    first, last_time = failures[0], failures[-1].operations[-1].time
    is_superseded = last_time is not None and is_history(incident, first.resource, microseconds(last_time))
    steps = () if is_superseded else workaround(incident, first, tuple(also_on))
    limits = () if is_superseded else failover_limits(incident, first)
    unknown = () if first.has_result else (Part(Aspect.OPEN, NO_RESULT),)
    return finding._replace(
        title=finding.title + _and_fenced(incident, failures),
        evidence=joined(finding.evidence),
        remedy=(*_still_needed(incident, failures, finding.remedy), *steps),
        workaround=steps,
        parts=(*finding.parts, *unknown, *limits),
        claim=finding.claim._replace(over_us=end_of_failures(incident, failures)),
    )


def _still_needed(incident: Incident, failures: list[Failure], steps: tuple[str, ...]) -> tuple[str, ...]:
    """Return the steps, as far as the resource and the record of its failures still exist."""
    if history_of(incident).unwanted_now(failures[0].resource) == REMOVED:
        return (
            Phrase("There is nothing to do, unless you want to add {resource} again.", resource=failures[0].resource),
        )
    restarted = {failure.node for failure in failures if not from_failures.trouble_of_failure(incident, failure).lasts}
    untried = {failure.node for failure in failures if failure.node} - restarted
    is_repaired = failures[0].operation == "start" and whereabouts(incident, failures[0].resource).runs
    if is_repaired and restarted and untried and not cleanups(incident, failures):
        step = Phrase(
            "{resource} has since started on {nodes}, but not on {others}. Check that the same repair was made there.",
            resource=failures[0].resource,
            nodes=listed(sorted(filter(None, restarted))),
            others=listed(sorted(untried)),
        )
        return (step,)
    needless = () if cleanups(incident, failures) else (CLEAN_UP, cleanup(incident, failures[0].resource, None))
    return tuple(step for step in steps if step not in needless)


def _and_fenced(incident: Incident, failures: list[Failure]) -> str:
    """Return the end of a title for on-fail=fence; after a failed stop or demote only if no fact tells the fencing."""
    is_told = bool(facts_of(incident, FactKind.FENCING_REQUESTED))
    unusual = (failure for failure in failures if not (is_told and failure.operation in ("stop", "demote")))
    nodes = [failure.node for failure in unusual if failure.node and decision_to_fence(incident, failure)]
    return Phrase("; {nodes} had to be fenced", nodes=listed(nodes)) if nodes else ""


def _proof(incident: Incident, failure: Failure) -> Iterator[Evidence]:
    """Yield the agent's lines and the result of a failure."""
    yield from quotes(incident, lines_of_agent(incident, failure)[:_AGENT_LINES])
    yield from result_lines(incident, failure)


def joined(*parts: Iterable[Evidence]) -> tuple[Evidence, ...]:
    """Return the lines of all parts, each once, up to a limit."""
    return tuple(dict.fromkeys(line for part in parts for line in part))[:_MOST_EVIDENCE]


def clean_up(incident: Incident, failures: Iterable[Failure]) -> tuple[str, ...]:
    """Return the last steps of a remedy."""
    return CLEAN_UP, *cleanups(incident, failures)


def cleanups(incident: Incident, failures: Iterable[Failure]) -> tuple[str, ...]:
    """Return the clean-up commands for `failures`, each once; what was cleaned up or deleted since needs none."""
    listed_still = (failure for failure in failures if not is_cleaned_up(incident, failure))
    return tuple(dict.fromkeys(cleanup(incident, failure.resource, failure.node) for failure in listed_still))
