"""The reader gives the messages of a period from all logs: in order, once, whole, and without reading the rest."""

import random

import pytest

from ha_report.cluster.cluster_data import Window
from ha_report.evidence.routine import baseline
from ha_report.logs.reader import input_texts
from ha_report.logs.reader.merged_logs import complete_log_reader, log_reader, thorough_log_reader
from ha_report.logs.reader.message import text_and_level
from tests.scaling.line_counts import lines_run
from tests.support.timed_logs import at, failed, line, logs, started


def texts(messages):
    return [message.text for message in messages if not message.is_from_cluster]


@pytest.mark.parametrize("backwards", [False, True])
def test_any_period_has_the_lines_that_a_full_read_finds(tmp_path, backwards):
    """The lines are slightly out of order, and the clock is set back by an hour."""
    chance = random.Random(1)  # noqa: S311 - test data
    seconds = [second + chance.randrange(20) for second in (*range(0, 6000, 2), *range(2400, 5000, 2))]
    rows = [line(second, f"shop[7]: order {number} {'x' * 40}") for number, second in enumerate(seconds)]
    with logs(tmp_path, {"node01/syslog": [*started(0), *rows]}) as data:
        for begin in chance.sample(range(6000), 12):
            found = thorough_log_reader(data).messages(Window(at(begin), at(begin + 90)), backwards=backwards)
            expected = sorted((at(second) for second in seconds if begin <= second <= begin + 90), reverse=backwards)
            assert [message.time_us for message in found if message.program == "shop"] == expected


def test_only_the_lines_near_a_period_are_dated(tmp_path):
    rows = [line(second, "shop[7]: order") for second in range(20_000)]
    with logs(tmp_path, {"node01/syslog": [*started(0), *rows]}) as data:
        with lines_run() as counts:
            assert len([*log_reader(data).messages(Window(at(9000), at(9009)))]) == 10
        assert 0 < sum(lines for code, lines in counts.items() if code.co_name == "_times_in") < 4000


def test_duplicates_are_merged_but_repeats_and_other_nodes_stay(tmp_path):
    twice = [*started(0), line(5.1, "shop[7]: retry"), line(5.2, "shop[7]: retry")]
    files = {
        "node01/journal.log": [*twice, line(6.99, "shop[7]: late")],
        "node01/syslog": [*twice, line(7.01, "shop[7]: late")],
        "node02/syslog": [*started(0, "node02"), line(5.15, "shop[7]: retry", "node02")],
    }
    with logs(tmp_path, files) as data:
        found = [(each.node, each.text, len(each.twins)) for each in log_reader(data).messages(Window(at(5)))]
    assert found == [("node01", "retry", 1), ("node02", "retry", 0), ("node01", "retry", 1), ("node01", "late", 1)]


@pytest.mark.parametrize("before", [0, 27, 28, 29, 30])
def test_a_message_stays_whole_wherever_a_range_ends(tmp_path, before):
    trace = ["Traceback (most recent call last):", '  File "shop.py", line 1', "KeyError: 'port'"]
    rows = [*started(0), *[line(3, "other[3]: filler")] * before, *(line(5, f"shop[7]: {text}") for text in trace)]
    rows += [line(6, "shop[7]: first"), "      second"]
    with logs(tmp_path, {"node01/syslog": rows}) as data:
        assert texts(log_reader(data).messages(Window(at(5)))) == ["\n".join(trace), "first\nsecond"]
        assert "\n".join(trace) in texts(log_reader(data).messages(near_words=["keyerror"]))


def test_a_compressed_log_is_unpacked_once(tmp_path):
    with logs(tmp_path, {"node01/syslog.1.gz": [*started(0), line(9, "shop[7]: a"), line(99, "shop[7]: b")]}) as data:
        assert texts(log_reader(data).messages(Window(at(9), at(9)))) == ["a"]
        (tmp_path / "node01/syslog.1.gz").unlink()
        assert texts(log_reader(data).messages(Window(at(99)))) == ["b"]


@pytest.mark.parametrize(("free_bytes", "found"), [(10**6, {"500", "990"}), (10**5, {"990"})])
def test_a_large_compressed_log_is_read_whole_if_there_is_room(tmp_path, monkeypatch, free_bytes, found):
    monkeypatch.setattr(input_texts, "ALWAYS_UNPACKED_BYTES", 1000)
    monkeypatch.setattr(input_texts, "free_temporary_bytes", lambda: free_bytes)
    rows = [*started(0), *(line(second, f"shop[7]: {second}") for second in range(5, 1000)), failed(1000)]
    with logs(tmp_path, {"node01/syslog.1.gz": rows}) as data:
        assert {"500", "990"} & {*texts(log_reader(data).messages())} == found
        assert bool(log_reader(data).problems()) == ("500" not in found)


def test_a_service_log_in_json_is_merged_by_its_time_field(tmp_path):
    record = '{"level":"error","logger":"a.name.that.is.long.enough.to.hide.the.time","ts":"2026-11-23T00:00:05Z","msg":"no"}'
    files = {"node01/syslog": started(0), "node01/service_logs.txt": ["==> /var/log/shop.log", record]}
    with logs(tmp_path, files) as data:
        [message] = log_reader(data).messages(Window(at(5), at(5)))
    assert (message.node, message.program, message.level) == ("node01", "shop.log", "error")


@pytest.mark.parametrize(
    ("message", "text", "level"),
    [
        (
            '{"level":"fatal","ts":1,"msg":"no start","error":"disk full","dir":"/x"}',
            "no start: disk full dir=/x",
            "crit",
        ),
        (r'ts=1 level=warn msg="bad \"key\"" file=/a', 'bad "key" file=/a', "warning"),
        ('level=info msg="ERROR count is 0"', "ERROR count is 0", "info"),
        ('{"msg": "cut off', '{"msg": "cut off', None),
        ("time=5 is too short", "time=5 is too short", None),
        ("2026/11/23 00:00:05 [emerg] no socket", "[emerg] no socket", "crit"),
        ("2026-06-14 09:12:02.123 CEST [3050] FATAL:  no socket", "FATAL:  no socket", "crit"),
        ("2026-06-14 09:12:02.123 IST [3050] FATAL:  no socket", "FATAL:  no socket", "crit"),
        ("2026-06-14 09:12:02 POST /orders failed", "POST /orders failed", None),
        ("2026-06-14 09:12:02 CRIT [3050] no socket", "CRIT [3050] no socket", "crit"),
    ],
)
def test_text_and_level_are_read(message, text, level):
    assert text_and_level(message) == (text, level)


def test_what_only_incidents_log_is_not_routine(tmp_path):
    rows = [*started(0), *(line(second, f"backup[3]: cannot reach tape {second}") for second in range(10, 9000, 60))]
    for second in (3000, 5000, 7000, 8900):
        rows += [line(second - 5, "lookup[4]: slow answer"), failed(second), *started(second + 5)]
    with logs(tmp_path, {"node01/syslog": sorted(rows)}) as data:
        others = [message for message in log_reader(data).messages() if not message.is_from_cluster]
        assert {message.program for message in others if not baseline(data).is_routine(message)} == {"lookup"}


@pytest.mark.parametrize("backwards", [False, True])
@pytest.mark.parametrize("reader", [log_reader, complete_log_reader])
def test_repeats_within_a_second_are_paired_in_the_order_of_their_lines(tmp_path, reader, backwards):
    """The reader cuts syslog in the middle of the second, and all its lines have the same time."""
    files = {
        "node01/journal.log": [*started(0), *(line(5.001 + number / 1000, "shop[7]: retry") for number in range(100))],
        "node01/syslog": [*started(0), *[line(5, "shop[7]: retry")] * 100],
    }
    with logs(tmp_path, files) as data:
        messages = reader(data).messages(Window(at(5)), backwards=backwards)
        pairs = sorted((message.source.line, message.twins[0].line) for message in messages)
    assert pairs == [(number, number) for number in range(3, 103)]
