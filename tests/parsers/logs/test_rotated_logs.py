"""Logs that were rotated and compressed are unpacked only when they may hold something of the window."""

import gzip
import os
from datetime import UTC, datetime, timedelta

import pytest

from ha_report.cluster.cluster_data import Window
from ha_report.cluster.model.core import OUTSIDE_WINDOW
from ha_report.cluster.time_tolerances import AROUND_WINDOW
from parsers.logs.rotated_logs import LogHead, logs_outside
from parsers.logs.window import ReadWindow
from parsers.read import ReadOptions, read

pytestmark = pytest.mark.bulk

BEGIN = datetime(2026, 9, 6, tzinfo=UTC)
NAMES = ("messages-{}.gz", "messages.{}.gz", "syslog.{}.gz")


def weeks(folder, form, name="messages-{}.gz", count=5, begin=BEGIN):
    """Write a log of some weeks, of which all but the last are compressed, a file each."""
    for week in range(count):
        first = begin + timedelta(weeks=week)
        moments = [first + timedelta(minutes=30 * number) for number in range(7 * 48)]
        text = "".join(f"{moment.strftime(form)} node01 crmd[7]:   error: The moon is full\n" for moment in moments)
        last = week == count - 1
        path = folder / (name.partition("{")[0].rstrip("-.") if last else name.format(count - week))
        path.write_bytes(text.encode() if last else gzip.compress(text.encode()))
        os.utime(path, (moments[-1].timestamp(),) * 2)


def us(moment):
    return None if moment is None else int(moment.timestamp()) * 1_000_000


def read_window(folder, begin, end):
    window = Window(us(begin), us(end))
    readings = read([(folder, "")], None, UTC, ReadOptions(window))
    events = sorted(event.time_us for event in readings.events if window.holds(event.time_us))
    return events, sum(entry.skipped == OUTSIDE_WINDOW for entry in readings.inputs)


def expected(begin, end, count=5, first=BEGIN):
    moments = [us(first + timedelta(minutes=30 * number)) for number in range(count * 7 * 48)]
    return [moment for moment in moments if Window(us(begin), us(end)).holds(moment)]


@pytest.mark.parametrize("form", ["%b %e %H:%M:%S", "%Y-%m-%dT%H:%M:%S+00:00", "%Y-%m-%dT%H:%M:%S"])
@pytest.mark.parametrize("name", NAMES)
@pytest.mark.parametrize(
    ("days", "passed_over"), [((10, 10.5), 3), ((6.9, 7.1), 2), ((30, None), 4), ((None, 1), 3), ((-9, -8), 4)]
)
def test_only_logs_outside_the_window_are_skipped(tmp_path, form, name, days, passed_over):
    weeks(tmp_path, form, name)
    span = [None if day is None else BEGIN + timedelta(days=day) for day in days]
    events, skipped = read_window(tmp_path, *span)
    assert events == expected(*span)
    year_matters = form.startswith("%b") and days[0] is None  # only the beginning tells which year may be meant
    assert skipped == (0 if year_matters else passed_over)


def test_a_log_without_years_over_new_year(tmp_path):
    first = datetime(2026, 12, 13, tzinfo=UTC)
    weeks(tmp_path, "%b %e %H:%M:%S", begin=first)
    for day in (1, 16, 18, 20, 23, 30):
        span = first + timedelta(days=day), first + timedelta(days=day, hours=5)
        events, skipped = read_window(tmp_path, *span)
        assert events == expected(*span, first=first)
        assert skipped >= 2


def test_file_times_that_give_no_order_are_not_trusted(tmp_path):
    weeks(tmp_path, "%b %e %H:%M:%S")
    for path in tmp_path.iterdir():
        os.utime(path, (1.8e9, 1.8e9))
    assert read_window(tmp_path, BEGIN + timedelta(days=10), BEGIN + timedelta(days=11))[1] == 0


def test_without_a_window_all_is_read(tmp_path):
    weeks(tmp_path, "%b %e %H:%M:%S")
    events, skipped = read_window(tmp_path, None, None)
    assert (len(events), skipped) == (5 * 7 * 48, 0)


def heads(first_time, second_time):
    """Return a compressed log and the one after it, which begin at these times."""
    return [
        LogHead(0, (), "messages.1.gz", f"{first_time} node01 cron[7]: x\n", 1, compressed=True),
        LogHead(1, (), "messages", f"{second_time} node01 cron[7]: x\n", 2, compressed=False),
    ]


@pytest.mark.parametrize(("beyond_us", "outside"), [(0, set()), (1, {0})])
def test_a_log_is_read_if_it_comes_within_an_hour_of_the_window(beyond_us, outside):
    end = BEGIN + timedelta(weeks=1)
    logs = heads(BEGIN.isoformat(), end.isoformat())
    assert logs_outside(logs, ReadWindow(None, us(BEGIN) - AROUND_WINDOW - beyond_us, None)) == outside
    assert logs_outside(logs, ReadWindow(us(end) + AROUND_WINDOW + beyond_us, None, None)) == outside


def test_no_log_is_skipped_if_only_some_files_have_years():
    window = ReadWindow(us(BEGIN - timedelta(days=3)), us(BEGIN - timedelta(days=2)), None)
    assert logs_outside(heads("Sep  6 00:00:00", "Sep 13 00:00:00"), window) == {0}
    assert logs_outside(heads("Sep  6 00:00:00", "2026-09-13T00:00:00Z"), window) == set()
