"""Times as hb_report and crm report take them at -f and -t."""

import time
from datetime import UTC, datetime, timedelta

import pytest
from dateutil import tz

from ha_report.common.times import local_zone, named_zone, parse_time

TOKYO = tz.gettz("Asia/Tokyo")
NOW = datetime(2026, 11, 23, 3, 30, tzinfo=UTC)  # 12:30 in Tokyo

MEANINGS = {
    "2:00": "2026-11-23T02:00:00+09:00",
    "2am": "2026-11-23T02:00:00+09:00",
    "2pm": "2026-11-22T14:00:00+09:00",  # today's is still to come
    "14:00": "2026-11-22T14:00:00+09:00",
    "12:30:00": "2026-11-23T12:30:00+09:00",
    "2007/9/5 12:30": "2007-09-05T12:30:00+09:00",
    "2007-09-05": "2007-09-05T00:00:00+09:00",
    "20070905": "2007-09-05T00:00:00+09:00",
    "09sep07 2:00": "2007-09-09T02:00:00+09:00",
    "Nov 23 02:01:35": "2026-11-23T02:01:35+09:00",
    "2d": "2026-11-21T12:30:00+09:00",
    "75H": "2026-11-20T09:30:00+09:00",
    "-12H": "2026-11-23T00:30:00+09:00",
    "10M": "2026-11-23T12:20:00+09:00",
    "1m": "2026-10-23T12:30:00+09:00",
    "1Y": "2025-11-23T12:30:00+09:00",
    "now": "2026-11-23T12:30:00+09:00",
    "0": "2026-11-23T12:30:00+09:00",
    "2026-11-23T01:23:20+01:00": "2026-11-23T01:23:20+01:00",
    "2026-11-23T01:23:20Z": "2026-11-23T01:23:20+00:00",
    "2026-11-23T01:23:20": "2026-11-23T01:23:20+09:00",
    "@1795410056": "2026-11-23T14:00:56+09:00",
}


@pytest.mark.parametrize(("text", "meant"), MEANINGS.items(), ids=MEANINGS)
def test_time_arguments_are_parsed(text, meant):
    assert parse_time(text, NOW, TOKYO).isoformat() == meant


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("foo", "is not a time"),
        ("", "is not a time"),
        ("25:00", "is not a time"),
        ("05/09/2007", "is ambiguous"),
        ("3", "needs a unit"),
        ("cts:7", "CTS"),
        ("99999999Y", "too long ago"),
        ("999999999999H", "too long ago"),
    ],
)
def test_an_invalid_time_gets_a_readable_error(text, words):
    with pytest.raises(ValueError, match=words):
        parse_time(text, NOW, TOKYO)


def test_a_day_and_a_month_that_cannot_be_mixed_up_are_read():
    assert parse_time("23/11/2026", NOW, TOKYO).isoformat() == "2026-11-23T00:00:00+09:00"


def test_hours_ago_are_real_hours_where_clocks_change():
    """At 3:00 summer time two hours ago it was 0:59:59 and a second, winter time."""
    berlin = tz.gettz("Europe/Berlin")
    now = datetime(2026, 3, 29, 2, 0, tzinfo=UTC)
    assert parse_time("2H", now, berlin).astimezone(UTC).hour == 0


@pytest.mark.parametrize(("name", "hours"), [("+09:00", 9), ("-0330", -3.5), ("Asia/Tokyo", 9), ("UTC", 0)])
def test_a_zone_is_given_by_its_name_or_its_offset(name, hours):
    assert NOW.astimezone(named_zone(name)).utcoffset() == timedelta(hours=hours)


@pytest.mark.parametrize("name", ["+24:00", "+9", "", ":UTC", "/etc/localtime", "Mars/Base"])
def test_an_invalid_zone_is_refused(name):
    assert named_zone(name) is None


@pytest.mark.parametrize(("rule", "hours"), [("JST-9", [9, 9]), ("CET-1CEST,M3.5.0,M10.5.0/3", [1, 2])])
def test_the_zone_of_the_machine_has_summer_time_where_its_clocks_change(rule, hours):
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("TZ", rule)
            time.tzset()
            offsets = [datetime(2026, month, 1, tzinfo=local_zone()).utcoffset() for month in (1, 7)]
    finally:
        time.tzset()
    assert offsets == [timedelta(hours=number) for number in hours]


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("yesterday", "2026-10-24T00:00:00+02:00"),
        ("Today", "2026-10-25T00:00:00+02:00"),
        ("yesterday 14:00", "2026-10-24T14:00:00+02:00"),
        ("yesterday at 11pm", "2026-10-24T23:00:00+02:00"),
        ("1 hour ago", "2026-10-25T08:30:00+01:00"),
        ("an hour ago", "2026-10-25T08:30:00+01:00"),
        ("10 hours ago", "2026-10-25T00:30:00+02:00"),
        ("45 minutes ago", "2026-10-25T08:45:00+01:00"),
        ("45min ago", "2026-10-25T08:45:00+01:00"),
        ("2 days ago", "2026-10-23T09:30:00+02:00"),
        ("1 week ago", "2026-10-18T09:30:00+02:00"),
    ],
)
def test_times_in_words_hold_across_the_end_of_summer_time(text, meant):
    berlin = named_zone("Europe/Berlin")
    assert parse_time(text, datetime(2026, 10, 25, 9, 30, tzinfo=berlin), berlin).isoformat() == meant


@pytest.mark.parametrize("text", ["yesterday evening", "3 fortnights ago", "yesterday 25:00", "99999999999 weeks ago"])
def test_other_words_are_refused(text):
    with pytest.raises(ValueError, match=r"is not a time|too long ago"):
        parse_time(text, datetime(2026, 10, 25, tzinfo=UTC), UTC)
