"""Merges the copies of an event that several logs hold."""

from ha_report.cluster.model.core import Source
from ha_report.common.times import SECOND
from reports.content.event_table import EventTable
from reports.content.report_data import MergedEvent
from reports.text.formatting import message_text


def duplicate_groups(events: EventTable) -> list[tuple[int, ...]]:
    """Return the groups of row numbers that repeat one message in the same second, each with the most precise row first.

    Pacemaker writes most messages both to its own log and to syslog; those in syslog lack the text after "|" and the
    fraction of the second.
    """
    messages = {text: message_text(text) for text in set(events.text)}
    seconds = (object() if time_us is None else time_us // SECOND for time_us in events.time_us)  # no time, no copies
    columns = seconds, events.node, events.kind, events.resource, events.operation, map(messages.get, events.text)
    first_rows: dict[tuple[object, ...], int] = {}
    groups: dict[int, list[int]] = {}
    for number, key in enumerate(zip(*columns, strict=True)):
        if (first := first_rows.setdefault(key, number)) != number:
            groups.setdefault(first, [first]).append(number)

    def precision(number: int) -> tuple[bool, int]:
        time_us = events.time_us[number]
        return time_us is not None and time_us % SECOND > 0, len(events.text[number])

    return [tuple(dict.fromkeys((max(group, key=precision), *group))) for group in groups.values()]


def merge_duplicates(events: EventTable, copies: tuple[int, ...]) -> MergedEvent:
    """Return the rows with the numbers `copies` as one event: the text of the first, the highest severity."""
    worst = events.most_severe_row(copies)
    row = events.row(copies[0])._replace(severity=events.severity[worst], weight=events.weight[worst])
    sources = (Source(events.file[number], events.line[number]) for number in copies)
    return MergedEvent(row, tuple(dict.fromkeys(sources)), copies)
