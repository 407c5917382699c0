"""Services that run as far as the cluster knows, but keep logging an error."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.time_tolerances import TROUBLE_ONSET
from ha_report.copies.gaps import lasting_gaps
from ha_report.diagnosis.findings.state_clauses import running_clause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.clues import clue_of
from ha_report.evidence.done import done_before
from ha_report.evidence.repeated_errors import repeated_error
from ha_report.evidence.used_things import used_things
from ha_report.evidence.voice import voice_of_resource
from ha_report.history.run_intervals import RunInterval, all_run_intervals
from ha_report.logs.lines.message_form import clause_of
from ha_report.logs.reader.line_times import SERVICE_LOGS_FILE
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import LogMessage
from ha_report.results.finding import Aspect, Basis, Claim, Finding, Part
from ha_report.times import utc
from ha_report.translation import Phrase
from ha_report.troubles.model import TimeRange, Trouble, TroubleKind

_MAX_CHANGES = 2


@rule("service-repeats-error", after_others=True)
def service_repeats_error(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Quote an error that a running service has begun to repeat, and still repeats at the end of the files."""
    if not any(name.endswith(SERVICE_LOGS_FILE) for name in log_reader(data).logs):
        return
    # The errors of a broken replication belong to the finding on it.
    explained = {finding.resource for finding in findings if finding.claim.lacks_redundancy}
    explained &= {gap.resource for gap in lasting_gaps(data)}
    for run in all_run_intervals(data):
        if run.end_us is None and run.resource not in explained and (repeats := repeated_error(data, run)):
            yield _finding(data, run, repeats)


def _finding(data: ClusterData, run: RunInterval, repeats: Sequence[LogMessage]) -> Finding:
    first, last = clue_of(repeats[0]), clue_of(repeats[-1])
    return Finding(
        severity="warning",
        confidence="likely",
        title=Phrase(
            "{state}, but keeps logging: {words}",
            state=running_clause(data, [run.resource], [run.node]),
            words=clause_of(first.text),
        ),
        cause=Phrase(
            "The error appears at least {count} times, and continues to the end of the log.", count=len(repeats)
        ),
        node=run.node,  # and no resource, as it explains none of its failures or outages
        time=utc(repeats[0].time_us),
        evidence=(*first.proof, *last.proof),
        parts=tuple(_changes_before(data, run, repeats[0])),
        remedy=(
            Phrase("Check whether clients can use {resource}; its monitor may not notice.", resource=run.resource),
        ),
        claim=Claim(basis=Basis.QUOTED, is_live_warning=True),
    )


def _changes_before(data: ClusterData, run: RunInterval, error: LogMessage) -> list[Part]:
    """Return the last changes that name the service or something in its error."""
    period = TimeRange(error.time_us - TROUBLE_ONSET, error.time_us)
    trouble = Trouble(TroubleKind.MESSAGE, run.resource, run.node, error.time_us, period)
    used = used_things(data, voice_of_resource(data, run.resource), (error.text,), ())
    done = [clue for clue in done_before(data, trouble, period, used, ()) if used.is_named_in(clue.text)]
    return [Part(Aspect.CHANGED, Phrase("{change}.", change=clue.text), clue.proof) for clue in done[-_MAX_CHANGES:]]
