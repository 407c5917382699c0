"""Finds messages that stand in several logs of a node, such as syslog, the journal and pacemaker.log."""

from collections.abc import Iterable, Iterator
from itertools import groupby
from operator import attrgetter

from ha_report.cluster.time_tolerances import LOGGERS_APART
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.logs.reader.message import LogMessage

_UPTIME = lazy_compile(
    r"^(?:\[ *\d+\.\d+\] ?)(?:\[ *[TC]\d+\])?"
)  # with the thread or processor; the journal has neither
_Key = tuple[str | None, str]
_Copies = dict[tuple[_Key, int], list[LogMessage]]  # by key, and by how often a log has had that key in the second
_LogOfNode = tuple[str | None, str, str | None]  # the node, the file, and the origin
_ORDER = attrgetter("time_us", "lines")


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
    previous = _Second([])
    for _, of_second in groupby(messages, lambda message: message.time_us // SECOND):
        # Repeats are paired in the order of their lines, however the reader has cut a log.
        current = _Second(sorted(of_second, key=_ORDER, reverse=backwards))
        logs = previous.logs | current.logs
        if len(logs) > len({node for node, _, _ in logs}):  # only two logs of one node can have twins
            current.pair_with(previous)
        yield from previous.merged(backwards=backwards)
        previous = current
    yield from previous.merged(backwards=backwards)


class _Second:
    """The messages of one second, in order."""

    def __init__(self, messages: list[LogMessage]) -> None:
        self.messages = messages
        self.copies: _Copies | None = None  # None: the messages have not been compared
        self.logs: set[_LogOfNode] = {(message.node, message.lines[0].file, message.origin) for message in messages}

    def pair_with(self, previous: _Second) -> None:
        """Find the twins in this second, and in the `previous` one."""
        if previous.copies is None:
            previous.copies = _copies_in(previous.messages, {})
        self.copies = _copies_in(self.messages, previous.copies)

    def merged(self, *, backwards: bool) -> list[LogMessage]:
        """Return one of each set of twins, in order of time or `backwards`."""
        if self.copies is None:
            return self.messages
        return sorted(map(_best_copy, self.copies.values()), key=_ORDER, reverse=backwards)


def _copies_in(messages: Iterable[LogMessage], previous: _Copies) -> _Copies:
    """Group the `messages` of one second.  A late twin joins the `previous` second, or takes its copies from there."""
    current: _Copies = {}
    seen: dict[tuple[_Key, str, str | None], int] = {}
    for message in messages:
        key = twin_key(message)
        if (copies := previous.get((key, 0))) and _is_late_twin(message, copies):
            copies.append(message)
            if _best_copy(copies).source == message.source:
                current[key, -1] = previous.pop((key, 0))
        else:
            in_log = key, message.lines[0].file, message.origin
            repeats = seen.get(in_log, 0)
            current.setdefault((key, repeats), []).append(message)
            seen[in_log] = repeats + 1
    return current


def _is_late_twin(message: LogMessage, copies: list[LogMessage]) -> bool:
    """Say whether a new second began while a message was on its way to another log."""
    is_close = any(abs(message.time_us - copy.time_us) <= LOGGERS_APART for copy in copies)
    return is_close and all(copy.lines[0].file != message.lines[0].file for copy in copies)


def _best_copy(copies: list[LogMessage]) -> LogMessage:
    """Prefer a whole log to an excerpt, and an exact time to one in seconds."""
    if len(copies) == 1:
        return copies[0]
    best, *others = sorted(
        copies, key=lambda copy: (copy.origin is not None, copy.time_us % SECOND == 0, -len(copy.lines), copy.source)
    )
    origin = next((copy.origin for copy in copies if copy.origin), None)
    return best._replace(twins=tuple(copy.source for copy in others), origin=origin)
