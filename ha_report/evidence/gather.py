"""Gathers the four parts of the evidence on a trouble, and adds them to the findings that a report shows."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import chain

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.model.core import InputFile, Source, base_name
from ha_report.cluster.operations.folded_failures import failures_between, failures_of_resource
from ha_report.cluster.time_tolerances import LINK_DETECTION_TIME
from ha_report.evidence.clues import passage_clues, unusual_clues
from ha_report.evidence.differs import differences_for
from ha_report.evidence.done import done_before, is_activity
from ha_report.evidence.said import end_of_moment, said_in, since_known_well, undated_log_ends
from ha_report.evidence.unusual import messages_before, unusual_among
from ha_report.evidence.used_things import used_things
from ha_report.evidence.voice import voice_of
from ha_report.facts.episodes import episodes, fact_of_boot
from ha_report.files.safe_regex import lazy_compile
from ha_report.history.reboot_causes import boot_ends
from ha_report.logs.reader.message import LogMessage
from ha_report.results.finding import Finding, Topic
from ha_report.results.trouble_evidence import TroubleEvidence
from ha_report.times import instant, microseconds
from ha_report.troubles.from_failures import trouble_of_failure
from ha_report.troubles.from_lost_nodes import trouble_of_boot, trouble_of_episode
from ha_report.troubles.model import TimeRange, Trouble

_UNIT_ENDS = lazy_compile(r"Stopping |\S+: \w+ process exited")


def with_evidence(data: ClusterData, findings: Sequence[Finding], most: int | None = None) -> list[Finding]:
    """Add the evidence to each finding on a failed operation or a lost node, or to the `most` that an output shows.

    Like failures are one finding, so their evidence is gathered once.
    """
    completed = list(findings)
    for index, finding in enumerate(findings[:most]):
        if finding.observed is None and (trouble := _trouble_of(data, finding)):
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


def _trouble_of(data: ClusterData, finding: Finding) -> Trouble | None:
    """Return the failure or the loss of a node that a finding is about."""
    if finding.time is None or finding.claim.is_about_future or finding.claim.topic is Topic.HELD_BACK:
        return None
    time_us, cited = microseconds(finding.time), {Source(line.file, line.line) for line in finding.evidence}
    if finding.resource:
        resource = base_name(finding.resource)
        at_time = (failure for failure in failures_between(data, time_us, time_us) if failure.resource == resource)
        quoted = (failure for failure in failures_of_resource(data, resource) if not cited.isdisjoint(failure.sources))
        for failure in chain(at_time, quoted):
            if finding.node in (failure.node, None):
                return trouble_of_failure(data, failure)
    return _loss_of_node(data, finding)


def _loss_of_node(data: ClusterData, finding: Finding) -> Trouble | None:
    facts = {*finding.claim.facts, *finding.claim.stated}
    for episode in episodes(data).values():
        if episode.fact.id in facts and finding.node in (episode.node, None):
            return trouble_of_episode(data, episode)
    for end in boot_ends(data).values():
        if end.boot.node == finding.node and (
            fact_of_boot(data, end.boot).id in facts or finding.time == instant(end.time_us)
        ):
            return replace(trouble_of_boot(end), period=TimeRange(end.time_us - LINK_DETECTION_TIME, end.time_us))
    return None
