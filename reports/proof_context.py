"""The context of each quoted line: its neighbours, and what other nodes logged at that moment, in one order of time.

It is made while the inputs are still open, as a page that is sent by mail has to contain it.
"""

from __future__ import annotations

from heapq import merge
from itertools import islice
from typing import TYPE_CHECKING

from ha_report.incident.model import Source
from ha_report.times import instant
from reports.context_lines import ContextReader, Stretch, TimedLine
from reports.report_data import LineContext

if TYPE_CHECKING:
    from collections.abc import Iterable

    from ha_report.incident.incident import Incident
    from ha_report.incident.model import Evidence

# What a page has room for.
MOST_LINES = 80
MOST_OTHER_NODES = 2


def line_contexts(incident: Incident, quoted: Iterable[Evidence]) -> dict[Evidence, LineContext]:
    """Return the context of each of the first quoted lines."""
    sources = {line: Source(line.file, line.line) for line in islice(dict.fromkeys(quoted), MOST_LINES)}
    reader = ContextReader(incident)
    reader.read_ahead(stretch for source in sources.values() for stretch in reader.log_stretches({source}))
    near = {line: list(reader.log_lines_near({source})) for line, source in sources.items()}
    elsewhere = {line: list(islice(reader.other_stretches(lines), MOST_OTHER_NODES)) for line, lines in near.items()}
    reader.read_ahead(stretch for stretches in elsewhere.values() for stretch in stretches)
    contexts = {
        line: _in_log(reader, near[line], elsewhere[line])
        if near[line]
        else LineContext(None, None, reader.lines_in_document(source))
        for line, source in sources.items()
    }
    return {line: context for line, context in contexts.items() if context.lines}


def _in_log(reader: ContextReader, near: list[TimedLine], elsewhere: Iterable[Stretch]) -> LineContext:
    """Return the lines `near` a quoted one in their order, with those of other nodes between them."""
    others = sorted((line for stretch in elsewhere for line in reader.timed_lines(stretch)), key=_time)
    quoted = next((line for line in near if line.context.quoted), near[0])
    lines = tuple(line.context._replace(node=line.node) for line in merge(near, others, key=_time))
    return LineContext(instant(quoted.time_us), quoted.node, lines)


def _time(line: TimedLine) -> int:
    return line.time_us
