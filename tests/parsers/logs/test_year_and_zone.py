"""The year and the zone of a log follow from clues; with them its times become instants."""

from datetime import UTC, datetime, timedelta, timezone
from itertools import accumulate

import pytest

from ha_report.cluster.model.core import InputFile
from ha_report.common.times import SECOND
from parsers.logs.convert_to_utc import DatedLog, DatingParameters, clues_of
from parsers.logs.guess_year import year_shift_of
from parsers.logs.log_file import read_blocks
from parsers.logs.parsed_log import ParsedLog
from parsers.logs.window import LogSection

TOKYO = timezone(timedelta(hours=9))
ERROR = "node01 crmd[7]:   error: The moon is full"
FAILED = "node01 crmd[7]:  notice: Result of start operation for r_ip on node01: error | call=6 key=r_ip_start_0 rc=1"
REPEATED = (
    "node01 pacemaker-schedulerd[7]:  warning: Unexpected result (error) was recorded for start of r_ip on node02"
    " at Mar  3 04:05:06 2025 | rc=1 id=r_ip_last_failure_0"
)


def us(text):
    return int(datetime.fromisoformat(text).replace(tzinfo=UTC).timestamp()) * SECOND


def log_of(*lines):
    log = ParsedLog(InputFile("log"))
    read_blocks(["".join(f"{line}\n" for line in lines).encode()], log)
    return log


def dated(log, zone=UTC):
    return DatedLog(log, "node09", DatingParameters(zone, year_shift_of(log, None, us("2026-11-24"))), {})


@pytest.mark.parametrize(
    ("written", "failed_utc", "hours"),
    [
        pytest.param("Nov 23 11:01:35", "2026-11-23 02:01:30", [9], id="nine hours ahead"),
        pytest.param("Jan  1 05:00:00", "2026-12-31 20:00:00", [9], id="already in the new year"),
        pytest.param("Dec 31 21:00:00", "2027-01-01 02:00:00", [-5], id="still in the old year"),
        pytest.param("Nov 23 11:07:35", "2026-11-23 02:01:30", [], id="minutes after the failure"),
        pytest.param("2026-11-23T11:01:35", "2025-11-23 02:01:35", [], id="a year after the failure"),
        pytest.param("2026-11-23T11:01:35+09:00", "2026-11-23 02:01:35", [9], id="a line with its own zone"),
    ],
)
def test_a_line_that_gives_the_time_of_a_failure_in_seconds_shows_the_zone(written, failed_utc, hours):
    update = f"attrd_perform_update: Sent update 12: last-failure-r_ip={us(failed_utc) // SECOND}"
    clues = clues_of(log_of(f"{written} node01 attrd[7]:  notice: {update}"))
    assert clues.offsets == [hour * 3600 for hour in hours]


@pytest.mark.parametrize(
    ("written", "instant"),
    [
        ("Nov 23 11:00:00", "2026-11-23 02:00"),
        ("2019-11-23T11:00:00", "2019-11-23 02:00"),
        ("2019-11-23T11:00:00+01:00", "2019-11-23 10:00"),
    ],
)
def test_an_event_and_its_record_get_only_the_year_and_the_zone_that_their_line_lacks(written, instant):
    log = dated(log_of(f"{written} {FAILED}"), TOKYO)
    assert [row.time_us for row in (*log.events(), *log.records())] == [us(instant)] * 2


def test_a_failure_has_the_year_in_its_message_though_the_line_has_none():
    [record] = dated(log_of(f"Nov 23 11:00:00 {REPEATED}")).records()
    assert record.time_us == us("2025-03-03 04:05:06")


def test_lines_without_a_year_are_dated_also_between_lines_that_have_one():
    log = dated(log_of(f"Nov 22 11:00:00 {ERROR}", f"2026-11-23T11:00:00 {ERROR}"))
    assert [event.time_us for event in log.events()] == [us("2026-11-22 11:00"), us("2026-11-23 11:00")]


def test_a_line_that_is_no_event_gets_its_year_although_all_events_have_one():
    log = dated(log_of("Nov 23 10:59:00 node01 shop: ready", f"2026-11-23T11:00:00 {ERROR}"))
    assert log.span() == (us("2026-11-23 10:59"), us("2026-11-23 11:00"))


def test_a_line_without_a_host_is_of_the_node_of_its_file():
    log = dated(log_of(f"Nov 23 02:01:34 {ERROR}", "Nov 23 02:01:35  IPaddr2(r_ip)[158]:    ERROR: [findif] failed"))
    assert [event.node for event in log.events()] == ["node01", "node09"]


@pytest.mark.parametrize(("years", "wrong"), [(26, False), (None, False), (31, True)])
def test_a_section_is_wrong_if_it_was_chosen_by_another_year(years, wrong):
    log = log_of(f"Nov 23 11:00:00 {ERROR}")
    log.section = LogSection(0, 1, log.first, log.last, years)
    assert dated(log).has_wrong_section is wrong


@pytest.mark.parametrize(
    ("pauses", "silent"),
    [
        pytest.param([1, 1, 59, 1], [], id="less than an hour"),
        pytest.param([1, 1, 60, 1], [2], id="an hour"),
        pytest.param([10, 10, 199, 10], [], id="less than twenty usual pauses"),
        pytest.param([200, 300, 10, 10, 9], [0, 1], id="twenty usual pauses"),
        pytest.param([1, 10, 100, 1, 1, 10, 10], [], id="the usual pause is the median"),
        pytest.param([1, 2, 100, 3, 4], [2], id="a long pause in the middle"),
        pytest.param([1, 1, 10, 60], [3], id="half of the pauses are short"),
    ],
)
def test_a_log_is_silent_where_a_pause_is_long_and_unusual(pauses, silent):
    times = [f"2026-11-23T{minute // 60:02}:{minute % 60:02}:00" for minute in accumulate(pauses, initial=0)]
    log = dated(log_of(*(f"{time} {ERROR}" for time in times)))
    assert log.gaps(log.events()) == [(us(times[pause]), us(times[pause + 1])) for pause in silent]
