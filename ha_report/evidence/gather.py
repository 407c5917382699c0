"""Gathers the four parts of the evidence on a trouble, and adds them to the findings that a report shows."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.model.core import InputFile
from ha_report.evidence.clues import passage_clues, unusual_clues
from ha_report.evidence.differs import differences_for
from ha_report.evidence.done import done_before, is_activity
from ha_report.evidence.said import end_of_moment, said_in, since_known_well, undated_log_ends
from ha_report.evidence.unusual import messages_before, unusual_among
from ha_report.evidence.used_things import used_things
from ha_report.evidence.voice import voice_of
from ha_report.files.safe_regex import lazy_compile
from ha_report.logs.reader.message import LogMessage
from ha_report.results.finding import Finding
from ha_report.results.trouble_evidence import TroubleEvidence
from ha_report.times import instant
from ha_report.troubles.by_fact import trouble_with_id
from ha_report.troubles.model import TimeRange, Trouble

_UNIT_ENDS = lazy_compile(r"Stopping |\S+: \w+ process exited")


def with_evidence(data: ClusterData, findings: Sequence[Finding], most: int | None = None) -> list[Finding]:
    """Add the evidence to each finding on a failed operation or a lost node, or to the `most` that an output shows.

    Like failures are one finding, so their evidence is gathered once.
    """
    completed = list(findings)
    for index, finding in enumerate(findings[:most]):
        trouble_id = finding.claim.trouble_id
        if finding.observed is None and trouble_id and (trouble := trouble_with_id(data, trouble_id)):
            completed[index] = finding._replace(observed=evidence_of(data, trouble))
    return completed


@per_cluster
def evidence_of(data: ClusterData, trouble: Trouble) -> TroubleEvidence | None:
    """Return the evidence on a trouble; None if it has no time."""
    if trouble.period is None or trouble.time_us is None:
        return None
    passage = list(said_in(data, trouble))
    quoted = {line for message in passage for line in message.lines}
    passage += [message for message in undated_log_ends(data, trouble) if quoted.isdisjoint(message.lines)]
    said = passage_clues(passage)
    begin_us, _ = since_known_well(data, trouble, trouble.period)
    period = TimeRange(begin_us, _end_of_service(trouble, passage) or trouble.time_us)
    before, shapes = messages_before(data, trouble, period), {message.shape for message in passage}
    texts = (*trouble.reasons, *(clue.text for clue in said))
    used = used_things(data, voice_of(data, trouble), texts, before)
    others = (message for message in before if not is_activity(message) and message.shape not in shapes)
    done = done_before(data, trouble, period, used, before)
    return TroubleEvidence(
        time=instant(trouble.time_us),
        has_logs=any(_covers(entry, trouble.time_us) for entry in data.inputs),
        said=said,
        unusual=unusual_clues(unusual_among(data, trouble, period, used, others)),
        done=done,
        differs=differences_for(data, trouble, period, used, done),
    )


def _end_of_service(trouble: Trouble, passage: Sequence[LogMessage]) -> int | None:
    """Return when systemd saw the end that a monitor found later.  What came in between did not bring it about."""
    if trouble.operation != "monitor":
        return None
    for message in reversed(passage):
        if message.program == "systemd" and _UNIT_ENDS.match(message.text):
            return end_of_moment(message.time_us)
    return None


def _covers(entry: InputFile, time_us: int) -> bool:
    return (
        entry.is_log
        and entry.first_time_us is not None
        and Window(entry.first_time_us, entry.last_time_us).holds(time_us)
    )
