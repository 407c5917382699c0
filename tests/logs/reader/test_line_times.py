"""The lines of a masked text, and their times."""

from array import array
from datetime import UTC, datetime, timedelta, timezone

import pytest

from ha_report.cluster.cluster_data import Window
from ha_report.cluster.quotes import LineOffsets
from ha_report.common.times import microseconds
from ha_report.logs.reader.line_times import LineTimes
from ha_report.logs.reader.text_file import PAGE_BYTES, TextFile, page_in_memory, pages_of

TOKYO = timezone(timedelta(hours=9))


def at(text):
    return microseconds(datetime.fromisoformat(f"{text}+00:00"))


def file_of(tmp_path, text):
    (tmp_path / "log").write_bytes(text.encode())
    return TextFile("log", pages=list(pages_of(tmp_path / "log")))


def times_of(tmp_path, text, events=()):
    return LineTimes(file_of(tmp_path, text), events, TOKYO, at("2027-01-01 03:00:00"))


@pytest.mark.parametrize("width", [PAGE_BYTES - 2, PAGE_BYTES - 1, PAGE_BYTES])
@pytest.mark.parametrize("end", ["", "\n", "\r\n"])
def test_lines_are_the_same_wherever_a_page_ends(tmp_path, width, end):
    lines = ["x" * width, "", "y" * width, "last"]
    file = file_of(tmp_path, (end or "\n").join(lines) + end)
    assert [file.line(number) for number in range(1, file.length + 1)] == lines


@pytest.mark.parametrize(
    ("line", "time"),
    [
        ("Jan  1 11:00:00 node01 shop: in the zone of the logs", "2027-01-01 02:00:00"),
        ("Dec 31 23:00:00 node01 shop: before New Year", "2026-12-31 14:00:00"),
        ("Mar  1 09:00:00 node01 shop: ten months ago", "2026-03-01 00:00:00"),
        ("2025-06-01T10:00:00.25-03:30 node01 shop: a year and a zone", "2025-06-01 13:30:00.250"),
        ("2027-01-01 02:00:00.123 UTC [7] LOG:  PostgreSQL", "2027-01-01 02:00:00.123"),
        ("7:M 01 Jan 2027 11:00:00.500 * Redis", "2027-01-01 02:00:00.500"),
        ('10.0.0.1 - - [01/Jan/2027:03:00:00 +0100] "GET /"', "2027-01-01 02:00:00"),
        ("1798768800.500 Squid", "2027-01-01 02:00:00.500"),
        ("23:59:00 only a time of day", "2026-12-31 14:59:00"),
    ],
)
def test_the_time_of_a_line_of_any_program_is_read(tmp_path, line, time):
    assert times_of(tmp_path, line).time_of_line(1) == at(time)


@pytest.mark.parametrize("line", ["Feb 30 10:00:00 no such day", "link/ether 52:54:00:12:34:56", "took 00:10:00"])
def test_a_time_lookalike_is_not_parsed(tmp_path, line):
    assert times_of(tmp_path, line).time_of_line(1) is None


def test_a_line_takes_year_and_zone_from_the_event_before_it(tmp_path):
    text = "Mar 10 01:00:00 event\nMar 10 01:30:00 other\nMar 10 03:00:00 event in summer time\nMar 10 03:30:00 other\n"
    times = times_of(tmp_path, text, [(1, at("2024-03-10 06:00:00")), (3, at("2024-03-10 07:00:00"))])
    assert (times.time_of_line(2), times.time_of_line(4)) == (at("2024-03-10 06:30:00"), at("2024-03-10 07:30:00"))


def test_a_line_without_a_time_continues_the_one_before_it_up_to_a_heading(tmp_path):
    times = times_of(tmp_path, "Jan  1 11:00:00 error\n  at main\n==> /var/log/other\nwords\n")
    assert [times.time_of_line(number) for number in (2, 3, 4)] == [at("2027-01-01 02:00:00"), None, None]


def test_only_the_pages_in_the_period_are_read_from_a_long_log(tmp_path):
    times = times_of(tmp_path, "".join(f"Jan  1 10:{minute:02}:00 {'x' * 9000}\n" * 4 for minute in range(60)))
    moment = at("2027-01-01 01:30:00")
    numbers = {number for page in times.pages(Window(moment, moment)) for number in page.numbers}
    assert {121, 122, 123, 124} <= numbers <= set(range(100, 145))


def test_only_the_excerpts_near_a_period_are_searched():
    texts = (f"2026-11-23T{hour:02}:00:00+00:00 red shop: tick\n".encode() for hour in range(24))
    pages = [page_in_memory(1 + 100 * hour, bytearray(text)) for hour, text in enumerate(texts)]
    noon_us = int(datetime(2026, 11, 23, 12, tzinfo=UTC).timestamp()) * 1_000_000
    times = LineTimes(TextFile("syslog", pages=pages), [], UTC, noon_us)
    assert [section.numbers for section in times.sections_in(Window(noon_us, noon_us))] == [range(1201, 1202)]
    assert len(times.sections_in(Window(None, None))) == 24


@pytest.mark.parametrize("event", ["short", "long " * 1000], ids=["short", "long"])
@pytest.mark.parametrize("end", ["", "\n", "\r\nlast\r\n"])
def test_the_line_of_an_event_is_read_whole_from_its_offset(tmp_path, event, end):
    file = file_of(tmp_path, f"one\ntwo\n{event}{end}")
    file.offsets = LineOffsets(checkpoints=[(0, 0)], lines=array("q", [3]), begins=array("q", [8]))
    assert [file.line_of_event(number) for number in (1, 2, 3)] == ["one", "two", event]


def test_lines_that_are_dated_together_have_the_times_that_they_have_one_by_one(tmp_path):
    """The event in the fourth line shows another zone, in the middle of a second."""
    lines = [
        "Jan  1 11:00:00.1 node01 crmd: an event in Tokyo",
        "Jan  1 11:00:00.25 node01 shop: in the same second",
        "Jan  1 11:00:01 node01 shop: in the next",
        "Jan  1 11:00:01.5 node01 crmd: an event in UTC",
        "Jan  1 11:00:01.75 node01 shop: after the event",
        "  no time",
        "1798768800.500 Squid",
        "2027-01-01T11:00:01+01:00 node01 shop: one zone",
        "2027-01-01T11:00:01+02:00 node01 shop: and another",
    ]
    events = [(1, at("2027-01-01 02:00:00.100")), (4, at("2027-01-01 11:00:01.500"))]
    clocks = "02:00:00.100 02:00:00.250 02:00:01 11:00:01.500 11:00:01.750 - 02:00:00.500 10:00:01 09:00:01".split()
    expected = [None if clock == "-" else at(f"2027-01-01 {clock}") for clock in clocks]
    together, one_by_one = (times_of(tmp_path, "\n".join(lines), events) for _ in range(2))
    assert together.written_times(range(1, 10)) == expected
    assert [one_by_one.written_time(number) for number in range(1, 10)] == expected
