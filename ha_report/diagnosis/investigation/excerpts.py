"""The clearest line where no operation bounds the search: in a pasted excerpt, and before a daemon's message."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import chain
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.investigation.pasted_lines import PastedLine, pasted_lines
from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.event_lookups import events_of
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import bare_message
from ha_report.incident.lines.system_log import clock_of
from ha_report.incident.lines.whole_text import whole_text
from ha_report.incident.model import Source
from ha_report.incident.operations.failures import agent_message, sources_of
from ha_report.incident.resource_names import base_name
from ha_report.knowledge.base import is_harmless
from ha_report.knowledge.model import CLUSTER_DAEMONS

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident
    from ha_report.incident.model import Event, Evidence
    from ha_report.incident.operations.failure import Failure

_BEFORE_S, _JUST_BEFORE_S, _AFTER_S, _DAY_S = 600, 30, 5, 86400
_LINES_BEFORE = 60
_ERROR = when_used(r"\s(?:ERROR|error|CRIT|crit):\s")


class Clue(NamedTuple):
    """A line that most likely shows why an operation failed."""

    source: Source
    words: str
    clarity: int


def clearest_pasted(incident: Incident, failure: Failure, known: re.Pattern[str] | None) -> Clue | None:
    """Return the clearest line that somebody pasted with a failure, except those that match `known`."""
    return _clearest(list(_of_paste(incident, failure)), known)


def clearest_of_other_runs(incident: Incident, failure: Failure, known: re.Pattern[str] | None) -> Clue | None:
    """Return the clearest line of the agent in any run, if somebody chose the few lines for this failure."""
    return _clearest(list(_of_other_runs(incident, failure)), known)


def clearest_before(
    incident: Incident, event: Event, known: re.Pattern[str], *, of_itself: bool = False
) -> Clue | None:
    """Return the clearest line shortly before a daemon's message; with `of_itself`, only of the same program.

    If no line names a reason, it is the last trouble that the daemon itself reported.
    """
    reported_at = clock_of(event.text) or clock_of(incident.quotes.evidence(Source(event.file, event.line)).text)
    lines = incident.quotes.around(Source(event.file, event.line), _LINES_BEFORE, -1)
    near = [line for line in lines if _is_before(line.text, reported_at, _JUST_BEFORE_S) and not is_harmless(line.text)]
    of_daemon = [line for line in near if (event.program or "") in line.text]
    if of_itself:
        errors = [line for line in of_daemon if _ERROR.search(line.text)]
        return _clearest(_clues(incident, of_daemon), known, Clarity.EVENT + 2) or _clearest(
            _clues(incident, errors), known
        )
    last_words = _clues(incident, reversed(of_daemon)) if event.program in CLUSTER_DAEMONS else []
    return _clearest(_clues(incident, near), known) or _clearest(last_words, known, Clarity.TROUBLE)


def _clues(incident: Incident, lines: Iterable[Evidence]) -> list[Clue]:
    return [_clue(Source(line.file, line.line), incident.fields_of(line.text).message, line.text) for line in lines]


def _clearest(clues: list[Clue], known: re.Pattern[str] | None, least: int = Clarity.EVENT) -> Clue | None:
    useful = [clue for clue in clues if known is None or not known.search(clue.words)]
    best = max(useful, key=lambda clue: clue.clarity, default=None)
    return best if best is not None and best.clarity >= least else None


def _of_other_runs(incident: Incident, failure: Failure) -> Iterator[Clue]:
    for event in events_of(incident, "agent-error", "agent-output") if whole_text(incident) else ():
        if base_name(event.resource or "") == failure.resource and not _is_of_other_node(incident, event, failure):
            words = event.reason or event.value or agent_message(event)
            yield _clue(Source(event.file, event.line), words, words)


def _is_of_other_node(incident: Incident, event: Event, failure: Failure) -> bool:
    """Say whether a line is of another node that a status or a failure names; people replace the host in lines."""
    named = {node.name for snapshot in incident.snapshots for node in snapshot.nodes}
    named |= {other.node for other in incident.failed_operations if other.node}
    return event.node != failure.node and event.node in named


def _of_paste(incident: Incident, failure: Failure) -> Iterator[Clue]:
    for line in lines_pasted_with(incident, failure):
        yield _clue(Source(line.line.file, line.line.line), line.message, line.line.text)


def lines_pasted_with(incident: Incident, failure: Failure) -> Iterator[PastedLine]:
    """Yield the lines of a short text that another node, another resource or another time do not rule out."""
    resource, failed_at = base_name(failure.resource), _clock_of_failure(incident, failure)
    lines = _lines_of_others(incident)
    nodes_of_files = {file.path: file.node for file in incident.inputs} if lines else {}
    for line in lines:
        node = line.node or nodes_of_files.get(line.line.file)
        is_of_other_node = node is not None and failure.node not in (node, None)
        if is_of_other_node or not _is_before(line.line.text, failed_at):
            continue
        source = Source(line.line.file, line.line.line)
        if source not in failure.sources and line.writer not in named_resources(incident) - {resource}:
            yield line


@per_incident
def _lines_of_others(incident: Incident) -> list[PastedLine]:
    """Return the lines of short texts that are not of the cluster's daemons."""
    if not pasted_lines(incident):
        return []
    events = (event for event in incident.event_rows if event.program in CLUSTER_DAEMONS)
    reported = {(event.file, event.line) for event in events}
    return [line for line in pasted_lines(incident) if (line.line.file, line.line.line) not in reported]


@per_incident
def named_resources(incident: Incident) -> frozenset[str]:
    """Return the resources that the cluster names; in an agent's line, people forget to replace a name that they hide."""
    named = (event.resource for event in incident.event_rows if event.kind != "agent-error")
    failed = (operation.resource for operation in incident.failed_operations)
    shown = (state.id for state in incident.resources)
    return frozenset(base_name(name) for name in chain(named, failed, shown) if name)


def _clue(source: Source, words: str, text: str) -> Clue:
    return Clue(source, bare_message(words), clarity(text))


def _clock_of_failure(incident: Incident, failure: Failure) -> int | None:
    texts = (incident.quotes.evidence(source).text for source in sources_of(failure)[:1])
    return next((clock for text in texts if (clock := clock_of(text)) is not None), None)


def _is_before(text: str, failed_at: int | None, before_s: int = _BEFORE_S) -> bool:
    """Say whether a line was written shortly before a failure, as far as both have a time of day."""
    written = clock_of(text)
    if written is None or failed_at is None:
        return True
    return -_AFTER_S <= (failed_at - written + _DAY_S // 2) % _DAY_S - _DAY_S // 2 <= before_s
