"""Extracts an agent's own words from its log line."""

from ha_report.cluster.model.core import (
    Event,
)
from ha_report.common.message_clarity import without_harmless_errors
from ha_report.common.phrases import join_escaped_lines
from ha_report.common.safe_regex import lazy_compile

_TIMESTAMP = lazy_compile(r"^\d{4}-\d\d-\d\d [\d:,]+ \w+: (?:Failed: )?")


def agent_message(event: Event) -> str:
    """Return the message in an agent's line, without what the log and fence agents add."""
    return without_harmless_errors(_TIMESTAMP.sub("", join_escaped_lines(event.reason or event.value or event.text)))
