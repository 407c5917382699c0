import re

import pytest

from parsers.logs.formats import FORMATS, LogTimestamp
from parsers.logs.line_headers import LineReader
from parsers.text.plain_text import without_terminal_codes

# What the example of each format gives, in their order.
EXPECTED = (
    {"host": "node02", "program": "pacemaker-controld", "level": "notice", "message": "Result of start operation"},
    {
        "host": "node02",
        "program": "crmd",
        "level": "notice",
        "message": "process_lrm_event:\tResult of start operation",
    },
    {
        "host": "node01",
        "program": "corosync",
        "level": "notice",
        "message": "[TOTEM ] Initializing transport (UDP/IP Multicast).",
    },
    {
        "host": "node01",
        "program": "corosync",
        "level": "warning",
        "message": "[MAIN  ] Totem is unable to form a cluster",
    },
    {"host": None, "program": "corosync", "message": "[TOTEM ] Invalid packet data"},
    {"host": None, "program": "crmd", "level": "info", "message": "msg"},
    {
        "host": None,
        "program": "IPaddr2",
        "instance": "r_ip",
        "level": "error",
        "message": "Unable to find nic or netmask.",
    },
    {"host": None, "program": "IPaddr2", "instance": "r_ip", "level": "error"},
    {"host": None, "program": "IPaddr2", "instance": "VIP", "level": "error"},
    {"host": None, "program": "pgsqlms", "instance": "pgsqld", "level": "error"},
    {
        "host": None,
        "program": "external/labpower",
        "level": "error",
        "message": "labpower: cannot connect to the power switch",
    },
    {"host": "node01", "program": "pacemaker-controld", "level": "warning", "message": "Quorum lost"},
    {"host": "node01", "program": "pacemaker-controld", "level": "notice", "message": "Peer node02 was terminated"},
    {"host": "node01", "program": "pacemaker-controld", "level": "notice", "message": "Quorum lost"},
    {"host": "node01", "program": "corosync", "level": None, "message": "[QUORUM] Members[1]: 1"},
    {"host": None, "program": None, "level": "error"},
    {"host": "node02", "program": "crmd", "level": "info", "message": "process_lrm_event: LRM operation r_ip_start_0"},
    {"host": None, "program": "drbd", "instance": "p_drbd", "level": "error", "message": "r0: Exit code 20"},
    {
        "host": None,
        "program": "pacemaker-schedulerd",
        "level": "warning",
        "message": "Unexpected result (error) was recorded",
    },
    {"host": "node01", "program": "pacemaker-controld", "level": "warning", "message": "Quorum lost"},
    {"host": None, "program": None, "level": "error", "message": "Could not connect to the controller"},
    {"host": None, "program": "pacemaker-controld", "level": "warning", "message": "Quorum lost"},
    {"host": None, "program": "corosync", "level": None, "message": "[QUORUM] Members[1]: 1"},
    {"host": None, "program": None, "message": "node02 last message repeated 2 times"},
    {"host": None, "program": None, "message": "node02 last message repeated 2 times"},
)


@pytest.mark.parametrize(("row", "expected"), [*zip(FORMATS, EXPECTED, strict=True)], ids=[row.name for row in FORMATS])
def test_a_format_reads_its_own_example(row, expected):
    line = LineReader().read(row.example)
    assert line.format == row.name
    assert {name: getattr(line, name) for name in expected} == expected


@pytest.mark.parametrize("row", FORMATS, ids=lambda row: row.name)
def test_the_sign_of_a_format_is_part_of_its_expression(row):
    """With any line of it in which that does not stand, the expression must not match: here with a blank in its place."""
    assert row.marker in row.example
    if row.marker:
        assert (
            re.match(row.time.pattern + row.after.pattern, row.example.replace(row.marker, " " * len(row.marker)))
            is None
        )


@pytest.mark.parametrize(
    ("text", "stamp"),
    [
        ("Feb 29 23:59:59 n crmd[1]: x", LogTimestamp(0, 2, 29, 86399, 0, None)),
        ("Nov  3 02:01:35.5 n crmd[1]: x", LogTimestamp(0, 11, 3, 7295, 500_000, None)),
        ("2019-03-22T10:57:27.930481+0800 n crmd[1]: x", LogTimestamp(2019, 3, 22, 39447, 930_481, 28_800)),
        ("2019-03-22T10:57:27Z n crmd[1]: x", LogTimestamp(2019, 3, 22, 39447, 0, 0)),
        ("2019-03-22 10:57:27,123-03:30 n crmd[1]: x", LogTimestamp(2019, 3, 22, 39447, 123_000, -12_600)),
        ("crmd[1]: 2011/12/01_16:55:21 info: x", LogTimestamp(2011, 12, 1, 60_921, 0, None)),
    ],
)
def test_times_are_read_as_written(text, stamp):
    assert LineReader().read(text).stamp == stamp


@pytest.mark.parametrize("text", ["Feb 30 25:00:00 n crmd[1]: x", "Foo 12 10:00:00 n crmd[1]: x"])
def test_an_invalid_time_is_none_and_never_guessed(text):
    assert LineReader().read(text).stamp is None


def test_a_line_of_another_format_in_between_is_still_read():
    reader = LineReader()
    written = [
        "Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: one",
        "Nov 23 02:01:35  IPaddr2(r_ip)[158]:    ERROR: two",
        "Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: three",
    ]
    assert [reader.read(text).format for text in written] == ["pacemaker-2", "agent", "pacemaker-2"]


@pytest.mark.parametrize("time", ["23:59:58", "23:59:61", "23:59:58.25"])
@pytest.mark.parametrize("row", FORMATS, ids=lambda row: row.name)
def test_a_line_that_differs_only_in_time_is_parsed_like_a_new_one(row, time):
    reader, later = LineReader(), re.sub(r"\d\d:\d\d:\d\d", time, row.example, count=1)
    for _ in range(2):
        reader.read(row.example)
    assert reader.read(later) == LineReader().read(later)
    assert reader.split(later)[1:] == LineReader().split(later)[1:]


def test_levels_of_all_eras_are_named_alike():
    reader = LineReader()
    levels = [
        reader.read(f"Nov 23 02:59:03 n crmd: [1]: {word}: x").level
        for word in ("WARN", "warning", "ERROR", "err", "CRIT")
    ]
    assert levels == ["warning", "warning", "error", "error", "crit"]


def test_colours_carriage_returns_and_nuls_are_no_part_of_a_line():
    assert (
        without_terminal_codes("\0\0\x1b[32mDec 16 11:53:23 n crmd[1]: x\x1b[0;10m\r") == "Dec 16 11:53:23 n crmd[1]: x"
    )


def test_text_without_any_known_format_is_all_message():
    line = LineReader().read("Result of start operation for r on n: error")
    assert (line.format, line.stamp, line.message) == ("unknown", None, "Result of start operation for r on n: error")


LEADS = (
    "25167 ",
    "  25167\t",
    "354307:",
    "/var/log/messages-20261123:",
    "ha-log:17:",
    "> ",
    "> > ",
    "daemon.info<30>: ",
)
EXAMPLES = [row.example for row in FORMATS if row.name in ("syslog-bsd", "syslog-iso", "pacemaker-2", "agent")]


@pytest.mark.parametrize("lead", LEADS)
@pytest.mark.parametrize("example", EXAMPLES)
def test_prefixes_from_grep_and_cat_are_skipped(lead, example):
    reader = LineReader()
    for number in range(2):  # the second time the format is known
        assert reader.read(lead + example) == reader.read(example), number


@pytest.mark.parametrize(("digits", "pid"), [("123456789", 123_456_789), ("1234567890", None)])
def test_a_number_of_more_than_nine_digits_is_no_pid(digits, pid):
    assert LineReader().read(f"Nov 23 02:01:35 n crmd[{digits}]: x").pid == pid


@pytest.mark.parametrize(("zone", "offset_s"), [("UTC", 0), ("+08", 28_800), ("CST", None)])
def test_an_abbreviation_that_several_zones_share_gives_no_offset(zone, offset_s):
    line = LineReader().read(f"Mon 2026-11-23 02:01:35 {zone} n crmd[1]: x")
    assert line.stamp == LogTimestamp(2026, 11, 23, 7295, 0, offset_s)


def test_lines_that_differ_only_in_their_time_have_the_same_text_around_it():
    reader = LineReader()
    reader.split("Nov 23 02:01:35 n crmd[1]: x")
    around = ("syslog-bsd", "", " n crmd[1]: x")
    assert reader.split_at_time("Nov 23 02:01:35 n crmd[1]: x") == (around, "Nov 23 02:01:35", None)
    assert reader.split_at_time("Dec 24 18:00:00.5 n crmd[1]: x") == (around, "Dec 24 18:00:00", "5")


@pytest.mark.parametrize("head", ["2026-11-27T02:00:00Z - crmd[3]:", "<29>1 2026-11-27T02:00:00Z - crmd 3 - -"])
def test_a_dash_is_no_host(head):
    line = LineReader().read(f"{head} notice: Quorum lost")
    assert (line.host, line.program, line.message) == (None, "crmd", "Quorum lost")
