"""Services that end soon after their start: the cluster starts them again and again, or does not notice."""

import math
from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import failure_timeout_of
from ha_report.cluster.event_lookups import has_time, quotes, results_of
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_tolerances import TROUBLE_ONSET
from ha_report.common.phrases import duration_text, listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND, microseconds, utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import diagnostic_steps, watch
from ha_report.diagnosis.advice.fixed_commands import system
from ha_report.diagnosis.advice.resources import restart
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.equal_failures import series_ends
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import cleanup_steps, merge_evidence
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.trouble_context import lasting_outages
from ha_report.diagnosis.messages.deciding_line import leads_of
from ha_report.diagnosis.messages.symptom_search import symptom_of_failure
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.facts.model import ids_of
from ha_report.facts.of_failures import failed_facts
from ha_report.history.nodes.unnoticed_failed_starts import UnnoticedFailedStart, unnoticed_failed_starts
from ha_report.history.operations.address_failures import is_address
from ha_report.history.operations.failure_wording import failure_title, reported_reason
from ha_report.history.operations.folded_failures import failures, result_lines
from ha_report.history.operations.model import Failure
from ha_report.incidents.all_incidents import are_of_one_incident
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.claim import Basis, Claim
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps

_MIN_SHORT_RUNS = 2  # short runs on one node
_MAX_QUOTED = 4  # starts or lines
_ENDED = lazy_compile(r"[Nn]o such process|not running|no longer|isn't running|is dead|not active|exited|terminated")


class ShortRun(NamedTuple):
    """A successful start, and the monitor that failed soon after it."""

    start: TimedEvent
    end_us: int
    failure: Failure

    @property
    def seconds(self) -> int:
        """Return the longest time that the service can have run."""
        return max(round((self.end_us - self.start.time_us) / SECOND), 1)


@rule("ends-after-start", general=True)
def ends_after_start(data: ClusterData) -> Iterator[Finding]:
    """Say that a service exits within two minutes of each start.

    The starts succeed, so the reason is not in the cluster or the agent's parameters, but in the service's own log.
    """
    by_resource: dict[str, list[Failure]] = defaultdict(list)
    for failure in failures(data):
        if _has_service_exited(data, failure):
            by_resource[failure.resource].append(failure)
    for resource, resource_failures in by_resource.items():
        unexplained = (
            run for run in _short_runs(data, resource, resource_failures) if not _has_symptom(data, run.failure)
        )
        ordered = sorted(unexplained, key=lambda run: run.end_us)
        for runs in in_runs(ordered, partial(_is_in_same_incident, data)):
            if max(Counter(run.start.node for run in runs).values()) >= _MIN_SHORT_RUNS:
                yield _finding(data, resource, runs)


@per_cluster
def _has_symptom(data: ClusterData, failure: Failure) -> bool:
    """Say whether a known message explains a failure.  In a long series of equal ones, the ends decide if they agree."""
    answers = {_has_symptom(data, end) for end in series_ends(data, failure) or ()}
    if len(answers) == 1:
        return answers.pop()
    return symptom_of_failure(data, failure) is not None


def _is_in_same_incident(data: ClusterData, runs: list[ShortRun], run: ShortRun) -> bool:
    return are_of_one_incident(data, runs[-1].failure, run.failure)


def _has_service_exited(data: ClusterData, failure: Failure) -> bool:
    """Say whether a recurring monitor found the service stopped."""
    if failure.operation != "monitor" or failure.is_probe or failure.timed_out or is_address(failure):
        return False
    if failure.is_fence_device or failure.is_remote_connection:
        return False
    if failure.rc == OcfRc.NOT_RUNNING:
        return True
    reason = reported_reason(data, failure)
    return reason is not None and _ENDED.search(reason) is not None


def _short_runs(data: ClusterData, resource: str, resource_failures: list[Failure]) -> Iterator[ShortRun]:
    """Yield the short runs, each start once."""
    starts: dict[str | None, list[TimedEvent]] = defaultdict(list)
    for event in filter(has_time, results_of(data, resource)):
        if event.operation == "start" and event.rc == OcfRc.OK:
            starts[event.node].append(event)
    used: set[tuple[str | None, int]] = set()
    for failure in resource_failures:
        for operation in failure.operations:
            if operation.time is None:
                continue
            end_us = microseconds(operation.time)
            index = bisect_right(starts[failure.node], end_us, key=lambda event: event.time_us)
            start = starts[failure.node][index - 1] if index else None
            if start and end_us - start.time_us <= TROUBLE_ONSET and (start.node, start.time_us) not in used:
                used.add((start.node, start.time_us))
                yield ShortRun(start, end_us, failure)


def _finding(data: ClusterData, resource: str, runs: list[ShortRun]) -> Finding:
    first = runs[0]
    failures = list(dict.fromkeys(run.failure for run in runs))
    nodes = listed(run.start.node for run in runs if run.start.node)
    expiry = failure_timeout_of(data, resource)
    expiry_note = Phrase(
        "failure-timeout ({time}) clears each failure, so the cluster never stops trying.", time=expiry
    )
    trouble = from_failures.trouble_of_failure(data, failures[0])
    sentences = [Phrase("Each start succeeded, but the next monitor found that the service was no longer running.")]
    search: list[Step] = []
    if not leads_of(data, trouble):
        sentences.append(Phrase("Look for the reason in the service's own log, or in what it prints when it starts."))
        search += diagnostic_steps(data, resource, trouble.node, trouble.time_us)
    offer = Cause(
        kind=CauseKind.RULE,
        basis=Basis.NONE,
        confidence=CAUSE_UNKNOWN,
        clause=Phrase(
            "{resource} exits within {length} of each start: {count} times on {nodes}",
            resource=resource,
            length=duration_text(max(run.seconds for run in runs), math.ceil),
            count=len(runs),
            nodes=nodes,
        ),
        details=Phrase.joined(sentences),
    )
    draft = Finding(
        wording=FindingWording(parts=(Part(Aspect.MEANING, expiry_note),) if expiry else ()),
        claim=Claim(facts=ids_of(*(failed_facts(data)[failure] for failure in failures))),
        resource=resource,
        node=first.start.node,
        time=utc(first.end_us),
        evidence=merge_evidence(
            *(result_lines(data, failure) for failure in failures),
            quotes(data, (run.start for run in runs[:_MAX_QUOTED])),
        ),
        checks=(
            Step.run(
                Phrase("{resource} must still be running two minutes after it starts:", resource=resource), watch(data)
            ),
        ),
        steps=(*search, *cleanup_steps(data, failures)),
    )
    frame = FindingFrame(partial(failure_title, failures), after=cleanup_steps(data, failures))
    return decided_finding(data, trouble, draft, offer, frame=frame)


@rule("start-failed-unnoticed")
def start_failed_unnoticed(data: ClusterData) -> Iterator[Finding]:
    """Say that a service is shown as started, though its unit's start command failed and left no process."""
    for failed in unnoticed_failed_starts(data).values():
        trouble = trouble_of_state(
            resource=failed.resource,
            node=failed.node,
            time_us=failed.since_us,
            context=lasting_outages(data, [failed.resource]),
        )
        offer = state_cause(
            Phrase(
                "{resource} is not running on {node}, though the cluster shows it as started",
                resource=failed.resource,
                node=failed.node,
            ),
            CAUSE_UNKNOWN,
            Phrase.joined(list(_cause_sentences(data, failed))),
        )
        draft = Finding(
            evidence=(*failed.output[-_MAX_QUOTED:], *quotes(data, failed.sources)),
            steps=_remedy(data, failed),
            checks=(
                Step.run(
                    Phrase('The unit must be "active (running)":'), system.UNIT.fill(unit=failed.unit).on(failed.node)
                ),
            ),
        )
        yield decided_finding(data, trouble, draft, offer)


def _cause_sentences(data: ClusterData, failed: UnnoticedFailedStart) -> Iterator[str]:
    yield Phrase(
        'Its start command exited with status {status} and left no process, but systemd keeps {unit} "active (exited)".',
        status=failed.exit_status,
        unit=failed.unit,
    )
    if lines := [data.fields_of(line.text) for line in failed.output[-_MAX_QUOTED:]]:
        words = " / ".join(line.message for line in lines)
        yield Phrase("{program} logged: {words}", program=lines[0].program, words=words)


def _remedy(data: ClusterData, failed: UnnoticedFailedStart) -> Steps:
    return (
        Step(
            Phrase(
                "On {node}, correct the error that {unit} logged when it started.", node=failed.node, unit=failed.unit
            )
        ),
        Step.run(
            Phrase(
                "Then restart {resource}, as a clean-up does not start it. This interrupts whatever depends on it:",
                resource=failed.resource,
            ),
            *restart(data, failed.resource, failed.node),
        ),
    )
