"""Services that run as far as the cluster knows, but keep logging an error or say that they have paused."""

from collections.abc import Iterator, Sequence
from functools import partial

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import GALERA
from ha_report.copies.gaps import lasting_gaps
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.causes.complaint_causes import confirmed_cause, failed_save, stated_cause
from ha_report.diagnosis.causes.triggers.model import Complaint
from ha_report.diagnosis.causes.triggers.search import triggers_of
from ha_report.diagnosis.causes.triggers.wording import complaint_part
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.lasting_complaints import still_paused_sentence
from ha_report.diagnosis.findings.state_clauses import running_clause
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.symptom_match import error_class_symptom
from ha_report.evidence.clues import clue_of
from ha_report.evidence.lasting_pauses import lasting_pause
from ha_report.evidence.repeated_errors import repeated_error
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.evidence.unnoticed.all_faults import unnoticed_faults
from ha_report.evidence.unnoticed.model import Ailment
from ha_report.evidence.unnoticed.refused_clients import refusal_runs
from ha_report.history.run_intervals import RunInterval, all_run_intervals
from ha_report.knowledge.confidence import LIKELY
from ha_report.logs.lines.message_form import clause_of
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage
from ha_report.results.claim import Basis, Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Step, StepKind

_CANNOT_WRITE = ("agent-no-space", "agent-read-only")


@rule("service-repeats-error", after_others=True)
def service_repeats_error(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Quote an error that a running service has begun to repeat, and still repeats at the end of the files."""
    if not any(name.endswith(SERVICE_LOGS_FILE) for name in log_reader(data).logs):
        return
    # The errors of a broken replication belong to the finding on it.
    explained = {finding.resource for finding in findings if finding.claim.at_end.lacks_redundancy}
    explained &= {gap.resource for gap in lasting_gaps(data)}
    errors = []
    for run in all_run_intervals(data):
        if run.end_us is not None or run.resource in explained or _has_known_fault(data, run):
            continue
        repeats = repeated_error(data, run, partial(_is_fault, data, run))
        if repeats and not _is_told_as_refusal(data, run, repeats[-1]):
            errors.append((run, repeats))
    for run, repeats in errors:
        of_peers = (each[-1] for peer, each in errors if peer.resource == run.resource)
        if not any(_passes_on(error, repeats[-1]) for error in of_peers):
            yield _finding(data, run, repeats, *_causes(data, run, repeats))


@rule("service-paused")
def service_paused(data: ClusterData) -> Iterator[Finding]:
    """Quote a running service that has paused or takes no writes, and has not resumed by the end of the files."""
    if not any(name.endswith(SERVICE_LOGS_FILE) for name in log_reader(data).logs):
        return
    for run in all_run_intervals(data):
        if (
            run.end_us is None
            and (run.resource, run.node) not in unnoticed_faults(data)
            and (pause := lasting_pause(data, run))
        ):
            state = running_clause(data, [run.resource], [run.node])
            clause = Phrase("{state}, but has logged: {words}", state=state, words=clause_of(clue_of(pause).text))
            details = still_paused_sentence(pause)
            finding = _finding(data, run, [pause], inferred_cause(clause, LIKELY, details, basis=Basis.QUOTED))
            yield finding._replace(steps=tuple(_steps_to_end_jobs(data, run, pause)) or finding.steps)


def _passes_on(error: LogMessage, original: LogMessage) -> bool:
    """Say whether a server's error only wraps one that another has sent to it, as a standby does with its primary's."""
    words, sent = (" ".join(clause_of(each.text.partition("\n")[0]).split()) for each in (error, original))
    return words != sent and words.endswith(f": {sent}")


def _has_known_fault(data: ClusterData, run: RunInterval) -> bool:
    """Say whether its errors only follow from what another rule reports."""
    fault = unnoticed_faults(data).get((run.resource, run.node))
    if fault and fault.ailment is Ailment.CANNOT_SAVE:
        return failed_save(data, run.resource, run.node) is not None
    told = Ailment.COMMITS_WAIT, Ailment.NO_SLOTS, Ailment.AT_LIMIT, Ailment.NO_SPACE, Ailment.SETTING_TOO_LOW
    return fault is not None and fault.ailment in told


def _is_told_as_refusal(data: ClusterData, run: RunInterval, error: LogMessage) -> bool:
    lasting = (
        each for each in refusal_runs(data) if (each.resource, each.node, each.end) == (run.resource, run.node, None)
    )
    return any(anchor in error.text for each in lasting for anchor in each.first.row.anchors)


def _steps_to_end_jobs(data: ClusterData, run: RunInterval, pause: LogMessage) -> Iterator[Step]:
    """Yield the steps against the jobs that began with a pause.  Only the time ties them to it, so there is no command."""
    activities = (trigger.activity for trigger in triggers_of(data, _complaint(run, pause)))
    jobs = listed(activity.name for activity in activities if activity.is_job)
    if not jobs:
        return
    words = {"resource": run.resource, "jobs": jobs, "node": run.node}
    yield Step(Phrase("If clients cannot use {resource}, end {jobs} on {node}, which began with the pause.", **words))
    if replicated_resources(data).get(run.resource) is GALERA:
        yield Step(Phrase("If {node} stays desynced after that, run SET GLOBAL wsrep_desync=OFF there.", node=run.node))


def _complaint(run: RunInterval, first: LogMessage) -> Complaint:
    trouble = trouble_of_state(TroubleKind.MESSAGE, resource=run.resource, node=run.node, time_us=first.time_us)
    return Complaint(trouble, first)


def _is_fault(data: ClusterData, run: RunInterval, message: LogMessage) -> bool:
    """Say whether a message is one that no healthy service keeps logging."""
    of_class = error_class_symptom(message.text)
    cannot_write = of_class is not None and of_class.id in _CANNOT_WRITE
    return cannot_write or stated_cause(data, run.resource, run.node, message) is not None


def _causes(data: ClusterData, run: RunInterval, repeats: Sequence[LogMessage]) -> Iterator[Cause]:
    """Offer the words and steps of the message's row, if it has one, and the message itself."""
    state = running_clause(data, [run.resource], [run.node])
    count = Phrase("The error appears at least {count} times, and continues to the end of the log.", count=len(repeats))
    row = stated_cause(data, run.resource, run.node, repeats[-1])
    if row and row.basis.names_cause:
        clause = Phrase("{state}, but {why}", state=state, why=row.clause)
        fault = confirmed_cause(data, run.resource, run.node, repeats[-1])
        yield state_cause(clause, LIKELY, Phrase.joined([row.details, count]), basis=row.basis)._replace(
            message=row.message, fix=fault.fix if fault and fault.fix else row.fix
        )
    clause = Phrase("{state}, but keeps logging: {words}", state=state, words=clause_of(clue_of(repeats[0]).text))
    yield inferred_cause(clause, LIKELY, count, basis=Basis.QUOTED)


def _finding(data: ClusterData, run: RunInterval, repeats: Sequence[LogMessage], *causes: Cause) -> Finding:
    first, last = clue_of(repeats[0]), clue_of(repeats[-1])
    complaint = _complaint(run, repeats[0])
    trouble, triggers = complaint.trouble, triggers_of(data, complaint)
    draft = Finding(
        severity="warning",
        node=run.node,  # and no resource, as it explains none of its failures or outages
        time=utc(repeats[0].time_us),
        evidence=tuple(dict.fromkeys((*first.proof, *last.proof))),
        wording=FindingWording(parts=tuple(complaint_part(data, trigger, trouble) for trigger in triggers)),
        steps=(
            Step(
                Phrase("Check whether clients can use {resource}; its monitor may not notice.", resource=run.resource),
                kind=StepKind.SEARCH,
            ),
        ),
        claim=Claim(at_end=StateAtEnd(is_live_warning=True)),
    )
    return decided_finding(data, trouble, draft, *causes)
