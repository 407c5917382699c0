"""The fast reading gives what a slow one gives, line by line: of real logs, and of any that can be made of their lines."""

import io
from bisect import bisect_right
from functools import lru_cache
from itertools import accumulate

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from ha_report.cluster.model.core import InputFile
from parsers.logs.log_file import read_blocks
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.scan import blocks_of
from parsers.logs.timestamps_and_year_rollover import LineTime, add_rollovers, rollovers_before
from parsers.recognise import is_binary
from tests.parsers.logs.slow_reader import ANCHORS, Slow, matches_of, read_candidates
from tests.support.outside import outside_cases
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

DATA = ROOT / "tests/data/rules"
DEMO = ROOT / "ha_report" / "demo"
LOGS = ("pacemaker.log", "corosync.log", "ha-log", "ha-log.txt", "syslog", "messages", "journal.log")


def lines_with_anchors(data):
    """Return the lines that have an anchor, with their numbers; searching each line for each anchor is slow."""
    lines = data.split(b"\n")
    ends = list(accumulate(len(line) + 1 for line in lines))
    indexes = set()
    for anchor in ANCHORS:
        offset = data.find(anchor)
        while offset >= 0:
            index = bisect_right(ends, offset)
            indexes.add(index)
            offset = data.find(anchor, ends[index])
    return [(index + 1, lines[index]) for index in sorted(indexes)]


@lru_cache(maxsize=20_000)  # the logs of a lab repeat the same messages
def all_matches_of(text):
    return list(matches_of(text))


def columns(reading):
    """Return a fast reading in the shape of a slow one."""
    rows = zip(
        reading.times,
        reading.absolute,
        reading.dated,
        reading.lines,
        reading.headers,
        reading.event_fields,
        strict=True,
    )
    events = [
        (time, bool(absolute), bool(dated), line, head.host, head.program, head.level, head.pid, *event)
        for time, absolute, dated, line, head, event in rows
    ]
    return Slow(events, reading.records, reading.epochs, None)


def read_fast(data):
    reading = ParsedLog(InputFile("log"))
    read_blocks(blocks_of(io.BytesIO(data).readinto), reading)
    return reading


def without_years(slow):
    """Leave out the years that lines do not tell: lines that are no events count New Years, too."""
    events = [(in_2000(time, dated), absolute, dated, *rest) for time, absolute, dated, *rest in slow.events]
    records = [
        (
            index,
            record._replace(time_us=in_2000(record.time_us, time_in_message or slow.events[index][2])),
            time_in_message,
        )
        for index, record, time_in_message in slow.records
    ]
    return slow._replace(events=events, records=records)


def in_2000(time_us, dated):
    return (
        time_us
        if dated or time_us is None
        else add_rollovers(time_us, -rollovers_before(LineTime(time_us, False, False)))
    )


def assert_agree(data, seen=lambda slow: slow):
    slow, reading = seen(read_candidates(lines_with_anchors(data), all_matches_of)), read_fast(data)
    fast = seen(columns(reading))
    assert fast.events == slow.events
    assert fast.records == slow.records
    assert fast.epochs == slow.epochs
    assert reading.input.undecoded_count == len(slow.undecoded)
    assert [example.line for example in reading.input.undecoded] == slow.undecoded[:20]
    assert reading.input.lines == data.count(b"\n") + (data[-1:] not in (b"", b"\n"))


def logs_below(folder):
    paths = sorted(path for path in folder.rglob("*") if path.name in LOGS and path.is_file())
    return [path for path in paths if not is_binary(path.read_bytes()[:4096])]


@pytest.mark.sweeps
def test_both_readers_agree_on_the_rule_cases():
    for path in logs_below(DATA) + logs_below(DEMO):
        assert_agree(path.read_bytes())


@pytest.mark.lab
@pytest.mark.in_turns
@pytest.mark.parametrize("number", range(16))
@pytest.mark.long
def test_both_readers_agree_on_lab_logs(number):
    for case in outside_cases("lab")[number::16]:
        for path in logs_below(case):
            assert_agree(path.read_bytes())


@pytest.mark.corpus
@pytest.mark.long
def test_both_readers_agree_on_third_party_logs():
    for path in (path for case in outside_cases("corpus") for path in logs_below(case)):
        assert_agree(path.read_bytes()[: 1 << 20])


LINES = sorted(
    {line for path in logs_below(DEMO) + logs_below(DATA)[::9] for line in path.read_bytes().split(b"\n")[::5]}
)
DAMAGE = [
    b"",
    b"\0\0\0",
    b"\xff\xfe",
    b"#011",
    b"\x1b[1m",
    b"Dec 31 23:59:59 n crmd[1]: error: x",
    b"Jan  1 00:00:01 n crmd[1]: ERROR: x",
]


@settings(max_examples=60, suppress_health_check=list(HealthCheck))
@given(st.lists(st.one_of(st.sampled_from(LINES), st.sampled_from(DAMAGE)), max_size=30), st.randoms())
def test_both_readers_agree_on_any_mixture_of_lines(lines, random):
    torn = [line[random.randrange(len(line)) :] if line and random.random() < 0.2 else line for line in lines]
    assert_agree(b"\n".join(torn), without_years)
