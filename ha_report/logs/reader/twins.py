"""Finds messages that stand in several logs of a node, such as syslog, the journal and pacemaker.log."""

from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import groupby

from ha_report.cluster.time_tolerances import LOGGERS_APART
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.logs.reader.message import LogMessage

_UPTIME = lazy_compile(
    r"^(?:\[ *\d+\.\d+\] ?)(?:\[ *[TC]\d+\])?"
)  # with the thread or processor; the journal has neither
_Key = tuple[str | None, str]
_Copies = dict[tuple[_Key, int], list[LogMessage]]  # by key, and by how often a log has had that key in the second


def twin_key(message: LogMessage) -> _Key:
    """Return what is the same in each log that has a message."""
    text = message.text
    if message.is_from_cluster:
        # Only in its own log does Pacemaker add details after a bar, and 1.1 the function before a tab.
        text = text.partition("\n")[0].partition("| ")[0].split(":\t", 1)[-1]
    elif message.program == "kernel":
        text = _UPTIME.sub("", text)
    return message.node, " ".join(text.split())


def without_twins(messages: Iterable[LogMessage], *, backwards: bool) -> Iterator[LogMessage]:
    """Yield each of the ordered messages once.  What one log repeats is no twin."""
    previous: _Copies = {}
    for _, of_second in groupby(messages, lambda message: message.time_us // SECOND):
        current: _Copies = {}
        seen: Counter[tuple[_Key, str, str | None]] = Counter()
        for message in of_second:
            key = twin_key(message)
            in_log = key, message.lines[0].file, message.origin
            if (copies := previous.get((key, 0))) and _is_late_twin(message, copies):
                copies.append(message)
                if _best_copy(copies).source == message.source:
                    current[key, -1] = previous.pop((key, 0))
            else:
                current.setdefault((key, seen[in_log]), []).append(message)
                seen[in_log] += 1
        yield from _merged(previous, backwards=backwards)
        previous = current
    yield from _merged(previous, backwards=backwards)


def _is_late_twin(message: LogMessage, copies: list[LogMessage]) -> bool:
    """Say whether a new second began while a message was on its way to another log."""
    is_close = any(abs(message.time_us - copy.time_us) <= LOGGERS_APART for copy in copies)
    return is_close and all(copy.lines[0].file != message.lines[0].file for copy in copies)


def _merged(copies: _Copies, *, backwards: bool) -> list[LogMessage]:
    messages = map(_best_copy, copies.values())
    return sorted(messages, key=lambda message: (message.time_us, message.lines[0]), reverse=backwards)


def _best_copy(copies: list[LogMessage]) -> LogMessage:
    """Prefer a whole log to an excerpt, and an exact time to one in seconds."""
    if len(copies) == 1:
        return copies[0]
    best, *others = sorted(
        copies, key=lambda copy: (copy.origin is not None, copy.time_us % SECOND == 0, -len(copy.lines), copy.source)
    )
    origin = next((copy.origin for copy in copies if copy.origin), None)
    return best._replace(twins=tuple(copy.source for copy in others), origin=origin)
