"""What a service itself said it was waiting for when one of its operations timed out."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.statements import is_addition, joined_statements
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.voice import voice_of
from ha_report.history.operations.failed_and_healthy_periods import timed_out_run
from ha_report.logs.reader.message import LogMessage
from ha_report.logs.reader.node_messages import node_messages

# An idle server waits for its clients, too.
_WAITING = lazy_compile(
    r"(?i)\bwaiting (?:up to \d+ ?\w* )?(?:for|on|until) "
    r"(?!(?:new |incoming |a |the next )?(?:client )?(?:connection|request|client|job|message|event|work|input)s?\W*(?:$|on ))"
)
# A pause of a fixed length that begins now: neither a limit ("up to"), nor time that has passed, nor a wait to retry.
# An idle worker sleeps, too, so any pause but a drain must say what it precedes.
_PAUSE = lazy_compile(
    r"(?i)^(?:\w+: )?(?:draining|(?:sleeping|pausing|waiting)(?=.* before ))"
    r"(?: (?:\w+ )?(?:connections|requests|sessions|clients))?"
    r" (?:for )?(?P<seconds>\d{1,5}) ?(?:s|secs?|seconds)(?: before (?:stopping|starting|shutdown|shutting down))?\W*$"
)


def says_it_waits(text: str) -> bool:
    """Say whether a message reports a wait for something other than work."""
    return _WAITING.search(text, 0, MAX_QUOTE_LENGTH) is not None


def stated_wait_in(data: ClusterData, trouble: Trouble) -> LogMessage | None:
    """Return the first message of the timed-out run that reports a wait, and is the last word of its process."""
    waits = (message for message in _last_words(data, trouble) if says_it_waits(message.text))
    return min(waits, key=lambda message: message.time_us, default=None)


def pause_beyond(data: ClusterData, trouble: Trouble, timeout_ms: int) -> tuple[LogMessage, int] | None:
    """Return the message in which the service of `trouble` announced a pause of `timeout_ms` or more, and its seconds."""
    for message in _last_words(data, trouble):
        if (pause := _PAUSE.search(message.text.strip())) and int(pause["seconds"]) * 1000 >= timeout_ms:
            return message, int(pause["seconds"])
    return None


def _last_words(data: ClusterData, trouble: Trouble) -> Iterable[LogMessage]:
    """Return the last message of each of the service's processes during the timed-out run of `trouble`."""
    run = timed_out_run(data, trouble.failure)
    if run is None:
        return ()
    voice = voice_of(data, trouble)
    logged = filter(voice.wrote, node_messages(data, trouble.node, run, voice.may_have_written))
    own = joined_statements(message for message in logged if not message.resource and message.program != "systemd")
    return {(message.program, message.pid): message for message in own if not is_addition(message)}.values()
