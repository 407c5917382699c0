"""Reads ping's output or parts of it: which replies arrived, which are missing, and which were late.

    PING 192.168.200.200 (192.168.200.200) 56(84) bytes of data.
    64 bytes from 192.168.200.200: icmp_seq=15 ttl=64 time=0.163 ms
    64 bytes from 192.168.200.200: icmp_seq=17 ttl=64 time=2.87 ms
    20 packets transmitted, 19 received, 5% packet loss, time 19022ms

If a number is missing between two adjacent lines, that ping got no reply.  If other text appears between them, lines
may have been left out, and the missing numbers prove nothing.  Sources: ping of iputils (2002 on), busybox, BSD.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from statistics import median

from ha_report.cluster.model.configuration import Ping, Reply
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import parse_any_prompt

LATE_FACTOR = 10  # a reply is late if it takes this many times as long as the median
LATE_MS = 1.0  # and at least this long, as a busy processor explains shorter delays
MIN_REPLIES_FOR_MEDIAN = 3  # with fewer timed replies, none counts as late
MAX_LOST = 100_000  # lost sequence numbers kept per run, since a damaged file may contain any number
_WRAP = 1 << 16  # the sequence number has 16 bits

_HEAD = lazy_compile(r"PING6? ?(?P<name>[^\s(]+?):?(?: ?\((?P<address>[^()\s]+)\))?(?P<rest>:? .*)?")
_ZERO_BASED_HEADING = lazy_compile(r": \d+ data bytes")  # BSD and busybox, which begin with 0
_STAMP = r"(?:\[(?P<stamp>\d{1,12}(?:\.\d+)?)\] )?"
_REPLY = lazy_compile(
    _STAMP + r"\d+ bytes from (?P<sender>.+?):? (?:icmp_[sr]eq|icmp_req|seq)=(?P<number>\d{1,5})\b(?P<rest>.*)"
)
_LOST = lazy_compile(
    _STAMP + r"(?:From .+ icmp_seq=(?P<refused>\d{1,5}) .*|no answer yet for icmp_seq=(?P<none>\d{1,5})"
    r"|Request timeout for icmp_seq (?P<timeout>\d{1,5}))"
)
_TIME = lazy_compile(r"time[=<](?P<ms>\d+(?:\.\d+)?) ?ms")
_SUMMARY = lazy_compile(r"(?P<sent>\d{1,9}) packets transmitted, (?P<received>\d{1,9})(?: packets)? received.*")
_TOTAL_TIME = lazy_compile(r", time (?P<ms>\d{1,12})ms")
_IGNORED_LINE = lazy_compile(r"--- .+ ping statistics ---|(?:rtt|round-trip) min/avg/max.*|pipe \d+")


@dataclass(eq=False, repr=False)
class _Run:
    """A run of ping, as far as it was read."""

    target: str
    source: Source
    first: int | None = None  # number of its first ping; None if lines may be missing
    last: int | None = None  # number of the latest line, or the number before the first; None if lines may be missing
    replies: list[Reply] = field(default_factory=list)
    lost: set[int] = field(default_factory=set)
    stamps: list[tuple[int, float]] = field(default_factory=list)  # sequence number, and seconds since 1970
    wrap_offset: int = 0
    sent: int | None = None
    received: int | None = None
    duration_s: float | None = None
    host: str | None = None

    def unwrapped(self, number: int) -> int:
        """Return a sequence number that keeps growing where ping's own starts again at 0."""
        highest = self.replies[-1].sequence if self.replies else 0
        if number + self.wrap_offset < highest - _WRAP // 2:
            self.wrap_offset += _WRAP
        return number + self.wrap_offset

    def skip_to(self, number: int) -> None:
        """Continue at `number`; the numbers before it are missing."""
        if self.last is not None and len(self.lost) < MAX_LOST:
            self.lost.update(range(self.last + 1, number))
        self.last = number if self.last is None else max(number, self.last)

    def add_lost(self, printed_number: int) -> None:
        """Note that no reply came, or that another machine reports the target as unreachable."""
        number = self.unwrapped(printed_number)
        self.skip_to(number)
        self.lost.add(number)

    def add_summary(self, match: re.Match[str]) -> None:
        """Read how many pings were sent; if no lines are left out, those after the last reply are missing."""
        self.sent, self.received = int(match["sent"]), int(match["received"])
        duration = _TOTAL_TIME.search(match[0])
        self.duration_s = int(duration["ms"]) / 1000 if duration else None
        if self.first is not None and self.sent <= MAX_LOST:
            self.skip_to(self.first + self.sent)

    def build(self) -> Ping:
        """Return the facts about the run."""
        answered = {reply.sequence for reply in self.replies}
        return Ping(
            target=self.target,
            replies=tuple(self.replies),
            lost_sequence=tuple(sorted(self.lost - answered)),
            late=tuple(_late_replies(self.replies)),
            sent=self.sent,
            received=self.received,
            interval_s=self._interval_s(),
            source=self.source,
            host=self.host,
        )

    def _interval_s(self) -> float | None:
        if self.duration_s is not None and self.sent is not None and self.sent > 1:
            return round(self.duration_s / (self.sent - 1), 2)
        if len(self.stamps) > 1 and self.stamps[-1][0] > self.stamps[0][0]:
            (first, begin), (last, end) = self.stamps[0], self.stamps[-1]
            return round((end - begin) / (last - first), 2)
        return None


def _late_replies(replies: list[Reply]) -> Iterator[Reply]:

    times = [reply.time_ms for reply in replies if reply.time_ms is not None]
    if len(times) < MIN_REPLIES_FOR_MEDIAN:
        return
    threshold_ms = max(LATE_MS, LATE_FACTOR * median(times))
    yield from (reply for reply in replies if reply.time_ms is not None and reply.time_ms >= threshold_ms)


class PingReader:
    """Reads lines in order; they belong to the last of `runs`."""

    def __init__(self) -> None:
        self.runs: list[_Run] = []
        self._host: str | None = None  # of the last prompt

    def take(self, text: str, source: Source) -> bool:
        """Read a line; return whether ping prints such lines."""
        run = self.runs[-1] if self.runs else None
        if match := _REPLY.fullmatch(text):
            self._read_reply(match, source)
        elif match := _LOST.fullmatch(text):
            if run:
                run.add_lost(int(match["refused"] or match["none"] or match["timeout"]))
        elif text.startswith("PING") and (match := _HEAD.fullmatch(text)):
            first = 0 if _ZERO_BASED_HEADING.search(text) else 1
            self.runs.append(_Run(match["address"] or match["name"], source, first, first - 1, host=self._host))
        elif run and (match := _SUMMARY.fullmatch(text)):
            run.add_summary(match)
        elif not _IGNORED_LINE.fullmatch(text):
            if prompt := parse_any_prompt(text):
                self._host = prompt.host
            if run:  # lines of ping may be missing here
                run.last = run.first = None
            return False
        return True

    def _read_reply(self, match: re.Match[str], source: Source) -> None:
        """Read a reply; it begins a run if the lines before it are missing."""
        sender = match["sender"]
        address = sender[sender.rfind("(") + 1 : -1] if sender.endswith(")") else sender
        if not self.runs or self.runs[-1].sent is not None:
            self.runs.append(_Run(address, source, host=self._host))
        if "DUP!" in match["rest"]:
            return
        run = self.runs[-1]
        number = run.unwrapped(int(match["number"]))
        duration = _TIME.search(match["rest"])
        run.skip_to(number)
        round_trip_ms = float(duration["ms"]) if duration else None
        run.replies.append(Reply(number, round_trip_ms, source))
        if match["stamp"]:
            run.stamps.append((number, float(match["stamp"])))
