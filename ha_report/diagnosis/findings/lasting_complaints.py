"""The dated sentence of a finding on a running service that has paused.  Rules do not format times."""

from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.logs.reader.message import LogMessage


def still_paused_sentence(pause: LogMessage) -> Phrase:
    """Say that no later message ends a pause."""
    return Phrase("Its log does not say that it has resumed since {time}.", time=format_time(pause.time_us))
