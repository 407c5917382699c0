from datetime import UTC, datetime

import pytest
from dateutil import tz

from ha_report.common.times import SECOND
from parsers.logs.formats import LogTimestamp
from parsers.logs.timestamps_and_year_rollover import CachedZone, FileClock, add_years, years_to_add


def us(*parts):
    return int(datetime(*parts, tzinfo=UTC).timestamp()) * SECOND


def stamp(month, day, second=0, year=0, offset_s=None):
    return LogTimestamp(year, month, day, second, 0, offset_s)


def settled(stamps, collected):
    """Return the years that the times of one file get, collected at `collected`."""
    clock = FileClock()
    naive = [clock.read(stamp)[0] for stamp in stamps]
    years = years_to_add(max(naive), collected)
    return [datetime.fromtimestamp(add_years(time, years) / SECOND, UTC).year for time in naive]


def test_the_last_line_gets_the_latest_year_before_the_collection():
    assert settled([stamp(11, 22), stamp(11, 23)], us(2026, 11, 23)) == [2026, 2026]
    assert settled([stamp(12, 22), stamp(12, 23)], us(2026, 11, 23)) == [2025, 2025]


def test_a_log_runs_over_new_year():
    assert settled([stamp(12, 31, 86_399), stamp(1, 1, 4)], us(2027, 1, 1)) == [2026, 2027]


def test_lines_of_two_hosts_may_step_back_over_new_year():
    assert settled([stamp(12, 31), stamp(1, 1), stamp(12, 31), stamp(1, 1)], us(2027, 1, 2)) == [2026, 2027, 2026, 2027]


def test_a_leap_day_stays_the_29th():
    assert add_years(FileClock().read(stamp(2, 29, 60))[0], 24) == us(2024, 2, 29) + 60 * SECOND


def test_a_leap_day_in_another_year_is_the_last_of_february():
    assert add_years(FileClock().read(stamp(2, 29))[0], 23) == us(2023, 2, 28)


def test_a_line_with_an_offset_is_absolute():
    assert FileClock().read(stamp(3, 22, 3600, 2019, 28_800)) == (us(2019, 3, 21, 17), True, True)


def test_summer_time_of_a_zone_is_kept():
    berlin = CachedZone(tz.gettz("Europe/Berlin"))
    assert berlin.to_utc(us(2026, 7, 1, 12)) == us(2026, 7, 1, 10)
    assert berlin.to_utc(us(2026, 12, 1, 12)) == us(2026, 12, 1, 11)


def test_a_line_without_a_year_is_not_dated_and_dates_no_other():
    clock = FileClock()
    assert clock.read(stamp(3, 22)) == (us(2000, 3, 22), False, False)
    assert clock.latest_us is None


@pytest.mark.parametrize("time", ["25:01:35", "02:61:35", "02:01:75"])
def test_an_invalid_time_has_no_timestamp(time):
    assert FileClock().read_text(f"Nov 23 {time}", None, None) is None


@pytest.mark.parametrize(
    ("earlier", "later", "years"),
    [([11, 12], [1, 2], 1), ([10], [11], 0), ([12, 1], [], 1), ([], [12, 1], 0)],
)
def test_a_continued_clock_matches_a_single_clock_for_all_lines(earlier, later, years):
    def clock_after(months):
        clock = FileClock()
        for month in months:
            clock.read(stamp(month, 1))
        return clock

    joined = clock_after(later)
    assert joined.continue_from(clock_after(earlier)) == years
    assert joined == clock_after(earlier + later)
