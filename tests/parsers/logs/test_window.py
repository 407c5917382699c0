"""A log that is entered in the middle gives of a window what it gives when it is read from its beginning."""

import gzip
import os
from datetime import UTC, datetime, timedelta, timezone

import pytest
from dateutil import tz

from ha_report.cluster.cluster_data import Window
from ha_report.common.times import HOUR
from ha_report.reading.read_sources import read_cluster_data
from parsers.logs import window
from parsers.logs.window import ReadWindow, count_lines_before, find_section
from parsers.read import ReadOptions, read
from tests.parsers.logs.generated_logs import make
from tests.support.long_cases import first_is_quick
from tests.support.scheduler_inputs import node, primitive, scheduler_input

pytestmark = pytest.mark.bulk

NEVER = 1 << 60


@pytest.fixture(autouse=True)
def small_logs_count(monkeypatch):
    monkeypatch.setattr(window, "MIN_SIZE", 0)
    monkeypatch.setattr(window, "_PRECISION_BYTES", 1 << 10)


@pytest.fixture(scope="module", params=first_is_quick(["syslog", "syslog-iso", "detail"]))
def log(request, tmp_path_factory):
    """A log of two days and more, and when it begins and ends."""
    path = tmp_path_factory.mktemp("log") / "log"
    options = {} if request.param == "detail" else {"cluster_lines": 2000}
    begin, end = make(request.param, 4_000_000, path, a_second=0.2, **options)
    return path, begin, end


def us(moment):
    return None if moment is None else int(moment.timestamp()) * 1_000_000


def events_of(path, begin, end, zone=UTC, local=UTC):
    """Return the events of a window, and the entry of the file."""
    readings = read([(path, "log")], zone, local, ReadOptions(Window(us(begin), us(end))))
    return [event for event in readings.events if Window(us(begin), us(end)).holds(event.time_us)], readings.inputs[0]


def in_whole(monkeypatch, *arguments):
    with monkeypatch.context() as patched:
        patched.setattr(window, "MIN_SIZE", NEVER)
        return events_of(*arguments)


@pytest.mark.in_turns
@pytest.mark.parametrize(
    "hours", [(10, 11), (30, 40), (0, 1), (-5, -3), (None, 4), (40, None), (2000, 2001), (-30, 2000)]
)
@pytest.mark.long
def test_reading_a_window_matches_filtering_the_whole_log(log, monkeypatch, hours):
    path, begin, _ = log
    span = [None if hour is None else begin + timedelta(hours=hour) for hour in hours]
    found, entry = events_of(path, *span)
    expected, whole = in_whole(monkeypatch, path, *span)
    assert found == expected
    assert (entry.first_time_us, entry.last_time_us) == (whole.first_time_us, whole.last_time_us)
    assert entry.bytes == whole.bytes
    assert entry.gaps_us == []


def test_little_more_than_the_window_is_read(log):
    path, begin, _ = log
    cut = find_section(
        path, ReadWindow(us(begin + timedelta(hours=20)), us(begin + timedelta(hours=21)), UTC), us(datetime.now(UTC))
    )
    assert 0 < cut.begin < cut.end < path.stat().st_size
    assert cut.end - cut.begin < path.stat().st_size / 4


def test_an_unknown_zone_excludes_no_lines(log, monkeypatch):
    path, begin, _ = log
    span = begin + timedelta(hours=20), begin + timedelta(hours=21)
    for zone in (tz.gettz("Asia/Tokyo"), tz.gettz("America/Los_Angeles")):
        assert events_of(path, *span, None, zone)[0] == in_whole(monkeypatch, path, *span, None, zone)[0]


def test_the_year_from_another_file_wins_although_the_log_seems_newer(tmp_path, monkeypatch):
    make("syslog", 2_000_000, tmp_path / "log", a_second=0.2, cluster_lines=800)
    now = datetime(2031, 5, 1, tzinfo=UTC).timestamp()
    os.utime(tmp_path / "log", (now, now))
    (tmp_path / "date.txt").write_text("Mon Nov 23 02:01:35 UTC 2026\n")
    span = datetime(2026, 9, 1, 8, tzinfo=UTC), datetime(2026, 9, 1, 9, tzinfo=UTC)
    found = events_of(tmp_path, *span)[0]
    assert found == in_whole(monkeypatch, tmp_path, *span)[0]
    assert len(found) > 5


def lines_at(moments, form="%b %e %H:%M:%S", text="node01 crmd[7]:   error: The moon is full"):
    return "".join(f"{moment.strftime(form)} {text}\n" for moment in moments)


@pytest.mark.parametrize("end", [datetime(2027, 1, 9, tzinfo=UTC), datetime(2024, 3, 9, tzinfo=UTC)])
def test_a_log_without_years_runs_over_new_year_and_the_leap_day(tmp_path, monkeypatch, end):
    path = tmp_path / "log"
    moments = [end - timedelta(minutes=5 * number) for number in range(12 * 24 * 20)]
    path.write_text(lines_at(reversed(moments)))
    os.utime(path, (end.timestamp(), end.timestamp()))
    for days in (1, 7, 8, 9, 10, 15):
        span = end - timedelta(days=days), end - timedelta(days=days - 0.5)
        found = events_of(path, *span)[0]
        assert found == in_whole(monkeypatch, path, *span)[0]
        assert len(found) == 145


def test_unordered_lines_force_a_full_read(tmp_path):
    path, begin = tmp_path / "log", datetime(2026, 9, 1, tzinfo=UTC)
    two = [begin + timedelta(minutes=number) for number in range(9000)]
    path.write_text(lines_at(two) + lines_at(two))
    assert (
        find_section(path, ReadWindow(us(two[100]), us(two[200]), UTC), us(datetime(2026, 12, 1, tzinfo=UTC))) is None
    )


def test_a_little_disorder_and_lines_without_time_hide_nothing(tmp_path, monkeypatch):
    path, begin = tmp_path / "log", datetime(2026, 9, 1, tzinfo=UTC)
    moments = [begin + timedelta(seconds=30 * number - 200 * (number % 3)) for number in range(30_000)]
    path.write_text(lines_at(moments).replace(":30 ", ":30 node01 x: torn\n<xml>\n" + "y" * 3000 + "\n"))
    os.utime(path, (moments[-1].timestamp(),) * 2)
    span = begin + timedelta(days=4), begin + timedelta(days=4, hours=2)
    found, whole = (
        [event for event in events if event.time_us is not None]  # the rest of a torn line has no time
        for events, _ in (events_of(path, *span), in_whole(monkeypatch, path, *span))
    )
    assert found == whole
    assert len(found) > 50


@pytest.mark.parametrize("jobs", [1, 3])
def test_lines_are_counted_up_to_any_place(tmp_path, jobs):
    path = tmp_path / "log"
    path.write_bytes(b"one\ntwo\n\nfour" * 1000)
    for place in (0, 1, 4, 5000, 13_000):
        assert count_lines_before(path, place, jobs) == path.read_bytes()[:place].count(b"\n")


MIDNIGHT = datetime(2026, 9, 1, tzinfo=UTC)
TOKYO = timezone(timedelta(hours=9))
WIDTH = 256  # bytes of a line
MINUTES = 6000


def log_of_minutes(path, minutes, zone=""):
    """Write a line for each of these minutes after midnight."""
    starts = (f"2026-09-{1 + minute // 1440:02}T{minute // 60 % 24:02}:{minute % 60:02}:00{zone}" for minute in minutes)
    path.write_text("".join(f"{start} node01 cron[7]: ".ljust(WIDTH - 1, "x") + "\n" for start in starts))
    return path


def section_of(path, begin, end, zone=UTC):
    """Return the section for a window in minutes after midnight."""
    begin_us, end_us = (us(MIDNIGHT + timedelta(minutes=minute)) for minute in (begin, end))
    return find_section(path, ReadWindow(begin_us, end_us, zone), us(MIDNIGHT + timedelta(days=30)))


@pytest.mark.parametrize(
    ("written_zone", "given_zone", "first", "last"),
    [
        pytest.param("Z", None, 2940, 3120, id="lines with a zone"),
        pytest.param("Z", TOKYO, 2940, 3120, id="their zone counts before the user's"),
        pytest.param("", TOKYO, 2940 + 540, 3120 + 540, id="the user's zone"),
        pytest.param("", None, 2940 - 900, 3120 + 900, id="any zone"),
    ],
)
def test_a_section_is_the_window_and_an_hour_around_it(tmp_path, written_zone, given_zone, first, last):
    section = section_of(log_of_minutes(tmp_path / "log", range(MINUTES), written_zone), 3000, 3060, given_zone)
    assert first - 8 <= section.begin / WIDTH < first
    assert last <= section.end / WIDTH <= last + 8


def test_a_window_beyond_an_end_of_the_log_reaches_that_end(tmp_path):
    path = log_of_minutes(tmp_path / "log", range(1000))
    assert section_of(path, -100, 100).begin == 0
    assert section_of(path, 2000, 2100).end == 1000 * WIDTH


def test_a_section_has_all_lines_of_the_second_in_which_it_begins(tmp_path):
    path = log_of_minutes(tmp_path / "log", sorted([*range(MINUTES), *[2940] * 100]))
    assert section_of(path, 3000, 3060).begin <= 2940 * WIDTH


def test_a_section_begins_before_a_long_line_in_which_its_time_is_searched(tmp_path):
    path = log_of_minutes(tmp_path / "log", range(MINUTES))
    text = path.read_text()
    path.write_text(text[: 2940 * WIDTH] + "x" * 20 * WIDTH + "\n" + text[2940 * WIDTH :])
    assert 2900 <= section_of(path, 3000, 3060).begin / WIDTH < 2940


def test_a_log_with_too_few_times_to_show_its_order_is_read_as_a_whole(tmp_path):
    assert section_of(log_of_minutes(tmp_path / "log", range(100)), 70, 80) is None


def test_a_compressed_log_is_always_read_from_the_start(tmp_path):
    text = lines_at(MIDNIGHT + timedelta(minutes=minute) for minute in range(1500))
    path = tmp_path / "log.gz"
    path.write_bytes(gzip.compress(text.encode(), compresslevel=0))  # its lines stand in it as they are
    os.utime(path, ((MIDNIGHT + timedelta(days=2)).timestamp(),) * 2)
    events, _ = events_of(path, MIDNIGHT + timedelta(minutes=600), MIDNIGHT + timedelta(minutes=601))
    assert [event.line for event in events] == [601, 602]


@pytest.fixture
def medium_log(tmp_path, monkeypatch):
    """A folder with a log that is too small to be cut at both ends."""
    monkeypatch.setattr(window, "MIN_SIZE", NEVER)
    monkeypatch.setattr(window, "MIN_SIZE_BESIDE_STATUS", 0)
    moments = [MIDNIGHT + timedelta(minutes=20 * number) for number in range(300)]
    failure = "node01 pacemaker-controld[7]: notice: Result of monitor operation for web on node01: not running"
    (tmp_path / "log").write_text(lines_at(moments, "%Y-%m-%dT%H:%M:%SZ", failure.ljust(WIDTH)))
    return tmp_path


def hours_read_for_third_day(folder):
    """Return the hours of the first and the last event that are read, and the caveats."""
    third_day = Window(us(MIDNIGHT + timedelta(days=2)), us(MIDNIGHT + timedelta(days=3)))
    with read_cluster_data([str(folder)], UTC, lambda _: None, third_day) as (data, _):
        hours = [(event.time_us - us(MIDNIGHT)) // HOUR for event in data.whole.event_rows]
        return min(hours), max(hours), " ".join(data.caveats)


def test_a_medium_log_alone_is_read_whole_as_only_it_shows_what_still_lasts(medium_log):
    assert hours_read_for_third_day(medium_log) == (0, 99, "")


def test_beside_a_status_it_is_read_from_the_window_to_its_end_and_the_answer_says_so(medium_log):
    (medium_log / "cib.xml").write_bytes(scheduler_input(primitive("web"), node("red")))
    first, last, caveat = hours_read_for_third_day(medium_log)
    assert 44 <= first <= 47
    assert last == 99
    assert "counts and start times cover only the hours around the period" in caveat
