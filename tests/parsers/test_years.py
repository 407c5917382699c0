"""A log without years is dated by the other files, whose dates need not be its end."""

import os
from datetime import UTC, datetime

import pytest

from ha_report.common.times import instant
from ha_report.reading.read_sources import read_cluster_data

RESULT = "node01 crmd[7]:  notice: Result of start operation for r_ip on node01: ok"
STATUS = "Last updated: {}\nCurrent DC: node01 - partition with quorum\nOnline: [ node01 ]\n"
GUESS = "the year is a guess"


def read(folder, days, others, written="2026-12-01"):
    modified = datetime.fromisoformat(written).replace(tzinfo=UTC).timestamp()
    for name, text in {"messages": "".join(f"{day} 12:00:00 {RESULT}\n" for day in days), **others}.items():
        (folder / name).write_text(text)
        os.utime(folder / name, (modified, modified))
    with read_cluster_data([str(folder)], UTC, print) as (data, _):
        return data


def dates(data):
    return [f"{instant(event.time_us):%F}" for event in data.event_rows]


@pytest.mark.parametrize(
    ("status", "written", "date", "is_guess"),
    [
        pytest.param("Nov 23 12:05:00 2026", "2026-12-01", "2026-11-23", False, id="a current status"),
        pytest.param("Nov 23 12:05:00 2019", "2026-12-01", "2019-11-23", False, id="old files, copied later"),
        pytest.param("Nov 13 12:00:00 2026", "2026-12-01", "2026-11-23", False, id="a status of ten days before"),
        pytest.param("Oct  2 12:00:00 2026", "2026-12-01", "2026-11-23", True, id="a status of seven weeks before"),
        pytest.param("Oct  2 12:00:00 2026", "2026-10-02", "2025-11-23", True, id="no line is newer than its file"),
        pytest.param("Feb  2 12:00:00 2026", "2026-12-01", "2025-11-23", True, id="a status of ten weeks after"),
    ],
)
def test_a_log_gets_the_year_that_is_nearest_to_a_status(tmp_path, status, written, date, is_guess):
    data = read(tmp_path, ["Nov 23"], {"status": STATUS.format(f"Mon {status}")}, written)
    assert (dates(data), GUESS in data.caveats) == ([date], is_guess)


def test_a_log_may_begin_with_another_that_has_years_and_go_on_for_months(tmp_path):
    data = read(
        tmp_path, ["Feb  4", "Jun  1", "Oct 30"], {"other.log": "2026-02-04T10:00:00+00:00 node01 app[1]: up\n"}
    )
    assert dates(data) == ["2026-02-04", "2026-06-01", "2026-10-30"]


def test_no_log_of_a_bundle_is_later_than_its_collection(tmp_path):
    others = {"description.txt": "Date: Fri Oct  2 12:00:00 UTC 2026\nBy: hb_report\n", "analysis.txt": ""}
    data = read(tmp_path, ["Nov 23"], others)
    assert (dates(data), GUESS in data.caveats) == (["2025-11-23"], False)


@pytest.mark.parametrize("others", [{}, {"status": STATUS.format("Thu Feb 29 12:05:00 2024")}], ids=["alone", "status"])
def test_a_leap_day_after_new_year_stays_the_29th(tmp_path, others):
    data = read(tmp_path, ["Dec 30", "Feb 28", "Feb 29"], others)
    assert dates(data) == ["2023-12-30", "2024-02-28", "2024-02-29"]


def test_a_status_with_an_absurd_year_has_no_time(tmp_path):
    data = read(tmp_path, ["Nov 23"], {"status": STATUS.format("Tue Jun 27 12:34:49 9999")})
    assert (dates(data), data.snapshots[0].time_us) == (["2026-11-23"], None)
