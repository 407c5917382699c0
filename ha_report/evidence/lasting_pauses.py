"""Finds the message in which a running service says that it has paused or takes no writes, if nothing takes that back."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import ONE_BURST
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.repeated_errors import collected_us
from ha_report.evidence.voice import voice_of_resource
from ha_report.history.run_intervals import RunInterval
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import service_messages

_PAUSE = lazy_compile(
    r"(?i)\b(?:provider|server|service|database|broker|recovery|replication|writes?|writing) (?:has |is |are |now )*(?:been )?"
    r"(?:paused|suspended)\b"
    r"|\b(?:writes?|publishers) (?:are|will be) (?:now )?(?:blocked|disabled|refused|rejected)"
    r"|\b(?:refusing|rejecting|no longer accepting) (?:all |new )?writes"
    r"|\b(?:entering|entered|switch(?:ed|ing) (?:in)?to) read-?only mode"
)
_LENGTH = lazy_compile(r"(?i)\b(?:paused|suspended) (?:for )?\d")  # of a pause that is over
_RESUMPTION = lazy_compile(
    r"(?i)\b(?:resum(?:e|ed|ing)|(?<!if recovery is )un(?:paus|block)(?:ed|ing)|alarms? .{0,80}cleared|(?:leaving|left|exiting) read-?only"
    r"|(?<!longer )accepting writes|writes? (?:are )?(?:re-?)?enabled|ready (?:for|to accept) (?:read.only )?connections|shutting down)\b"
)


def lasting_pause(data: ClusterData, run: RunInterval) -> LogMessage | None:
    """Return the first message of a pause that began in this run, and had lasted a while when the log was collected."""
    voice, end_us = voice_of_resource(data, run.resource), end_of_logs(data)
    begin_us = run.begin_us if run.first.is_exact else 0
    pause = None
    logged = service_messages(data, run.node, TimeRange(begin_us, end_us), voice.has_log)
    for message in (each for each in logged if each.node == run.node and voice.wrote(each)):
        text = message.text[:MAX_QUOTE_LENGTH]
        if _PAUSE.search(text) and not _LENGTH.search(text):
            pause = pause or message
        elif pause and _RESUMPTION.search(text) and "HINT: " not in text:
            pause = None
    has_lasted = pause is not None and (collected_us(data) or end_us) - pause.time_us >= ONE_BURST
    return pause if has_lasted else None
