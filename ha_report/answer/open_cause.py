"""Says how to pursue a cause that is still open: which files to attach, and where to read the logs.

A cause is "open" if no finding names it, if it is only possible, or if the finding has a part of the aspect OPEN: a
sentence on a cause that the files neither confirm nor rule out.
"""

from collections.abc import Iterable
from datetime import datetime

from ha_report.cluster.model.core import InputFile
from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect
from reports.content.report_data import Report


def attachment_request(report: Report) -> str | None:
    """Return a sentence on which files would reveal the cause of an error; None if the cause is known.

    The sentence asks for the first thing that is missing: for a lost node, what it logged last and its BMC's log; for
    any other trouble, a log of that time, then the cluster's configuration, and then the program's own files.
    """
    headline, finding = report.answer.main_headline, report.answer.main_finding
    if finding is None or headline.severity != "error":
        return None
    has_open_question = (
        any(part.aspect is Aspect.OPEN for part in finding.wording.parts) and headline.confidence != "certain"
    )
    has_probable_cause = headline.confidence not in (None, "possible")
    if has_probable_cause and not has_open_question:
        return None
    node = finding.node or Phrase("each node")
    if finding.claim.topic is Topic.LOST_NODE and finding.node:
        if _has_end_of_journal(report, finding):
            return Phrase("To determine the cause, attach the event log of the BMC or hypervisor of {node}.", node=node)
        return Phrase(
            "To determine the cause, attach what {node} logged before the loss (`journalctl -b -1 -e`, or /var/log/messages),"
            " and the event log of its BMC or hypervisor.",
            node=node,
        )
    if not _has_log(report, finding):
        return Phrase(
            "To determine the cause, attach the cluster's log and the system log of {node} from that time."
            " `ha-report collect` collects them.",
            node=node,
        )
    if finding.resource is None:
        return Phrase("To determine the cause, attach the journal of {node} with the kernel's messages.", node=node)
    if not report.settings:
        return Phrase("To determine the cause, attach the cluster's configuration (`cibadmin --query`).")
    return Phrase(
        "To determine the cause, attach the log and the configuration files of the program behind {resource}, from {node}.",
        resource=finding.resource,
        node=node,
    )


def _has_end_of_journal(report: Report, finding: Finding) -> bool:
    """Return whether a finding on a lost node quotes where the node's own log breaks off."""
    own_files = {entry.path for entry in report.inputs if entry.node == finding.node}
    for part in finding.wording.parts:
        if part.aspect is Aspect.OPEN and any(line.file in own_files for line in part.proof):
            return True
    return False


def _has_log(report: Report, finding: Finding) -> bool:
    """Return whether a log from the node of `finding` covers the time of `finding`."""
    logs = [entry for entry in report.inputs if finding.node is None or entry.node in (finding.node, None)]
    periods = [(first_us, last_us) for first_us, last_us in _periods(logs) if first_us < last_us]
    if finding.time is None:
        return bool(periods)
    time_us = microseconds(finding.time)
    return any(first_us <= time_us <= last_us + ONE_COLLECTION for first_us, last_us in periods)


def _periods(files: Iterable[InputFile]) -> list[tuple[int, int]]:
    """Return the times of the first and the last line of each file that has any."""
    return [(file.first_time_us, file.last_time_us) for file in files if file.first_time_us and file.last_time_us]


def time_to_look_at(report: Report) -> datetime | None:
    """Return the time around which the user should read the logs, to find the cause of the main finding of `report`.

    Returns None if reading on would add little, or if no log covers that time.
    """
    finding = report.answer.main_finding
    if finding is None or finding.is_cause_settled:
        return None
    if finding.observed:  # the clues around the trouble were collected, so their time and their logs are known
        return finding.observed.time if finding.observed.has_logs else None
    # Without clues, a cause that is certain is enough, even if it falls short of the stricter `is_cause_settled`.
    if finding.time is None or finding.is_cause_certain:
        return None
    time_us = microseconds(finding.time)
    logs = [entry for entry in report.inputs if entry.is_log]
    for first_us, last_us in _periods(logs):
        if first_us <= time_us <= last_us:
            return finding.time
    return None
