"""Reports failures that could not be parsed: log lines, and text under "Failed Actions", which rules out an all-clear."""

from collections.abc import Iterable, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.core import Evidence, Source, base_name
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from reports.summary.answer_data import StateLine

NOT_UNDERSTOOD = Phrase("Listed as failed, but not understood")
_MAX_QUOTED = 3
_OPERATION = "(?:start|stop|monitor|promote|demote)"
# An operation's key or a return code sets these apart from the many other lines in which something "failed".
_LOOSE_FAILURE = lazy_compile(
    rf"\w_{_OPERATION}_\d+ (?:\S+ ){{0,3}}failed\b|\b{_OPERATION} (?:\S+ ){{0,3}}failed\b.{{0,80}}\brc=[1-9]"
)
_NAME = lazy_compile(r"[\w.:-]+")
_END_OF_KEY = lazy_compile(rf"_{_OPERATION}_\d+:?$|[.:]$")


def unread_failures(data: ClusterData) -> list[Source]:
    """Return the lines under "Failed Actions" that could not be parsed."""
    sources: list[Source] = []
    for snapshot in data.current_snapshots:
        sources += snapshot.unread_failures
    return sources


def unread_failure_lines(data: ClusterData) -> Iterator[StateLine]:
    """Yield the state line that quotes the unparsed lines under "Failed Actions"."""
    texts = [f"“{line.text.strip()}”" for line in quotes(data, unread_failures(data))]
    if texts:
        yield StateLine("doubtful", NOT_UNDERSTOOD, listed(dict.fromkeys(texts), _MAX_QUOTED))


def unread_log_failures(data: ClusterData, shown: Iterable[Evidence]) -> str | None:
    """Return a sentence on the cluster's lines that seem to report a failed operation, but that no pattern knows.

    Those that are `shown` as evidence need none, nor do those on a resource whose failure was read from other lines.
    """
    lines = [Evidence(event.file, event.line, event.text) for event in events_of(data, "unexplained", "daemon-warning")]
    if not any(data.asked):  # undecoded lines have no time, so they count only if no period was asked for
        for entry in data.inputs:
            if entry.is_log:
                lines += entry.undecoded
    failed = {fact.resource for fact in facts_of(data, FactKind.FAILED) if fact.resource}
    distinct_texts = {line.text for line in lines}
    texts = {text for text in distinct_texts if _reports_other_failure(text, failed)}
    unread = {Source(line.file, line.line) for line in lines if line.text in texts}
    unread -= {Source(line.file, line.line) for line in shown}
    if not unread:
        return None
    return Phrase.counted(
        "{count} line seems to report a failed operation, but was not understood: {places}",
        "{count} lines seem to report failed operations, but were not understood: {places}",
        len(unread),
        places=listed((f"{file}:{line}" for file, line in sorted(unread)), _MAX_QUOTED),
    )


def _reports_other_failure(text: str, failed: set[str]) -> bool:
    """Say whether a line seems to report a failed operation, and names none of the resources known to have `failed`."""
    if "failed" not in text or not _LOOSE_FAILURE.search(text):
        return False
    names = (base_name(_END_OF_KEY.sub("", word)) for word in _NAME.findall(text))  # web_start_0 names web
    return failed.isdisjoint(names)
