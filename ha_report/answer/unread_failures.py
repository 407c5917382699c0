"""Quotes the text under "Failed Actions" that could not be read, which rules out an all-clear."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from reports.summary.answer_data import StateLine

NOT_UNDERSTOOD = Phrase("Listed as failed, but not understood")
_MAX_QUOTED = 3


def unread_failures(data: ClusterData) -> list[Source]:
    """Return those lines."""
    return [source for snapshot in data.current_snapshots for source in snapshot.unread_failures]


def unread_failure_lines(data: ClusterData) -> Iterator[StateLine]:
    """Yield the line that quotes them."""
    if texts := dict.fromkeys(f"“{line.text.strip()}”" for line in quotes(data, unread_failures(data))):
        yield StateLine("doubtful", NOT_UNDERSTOOD, listed(texts, _MAX_QUOTED))
