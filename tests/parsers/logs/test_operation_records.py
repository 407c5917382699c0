"""What a message says of a failed operation, and which event it makes."""

import pytest

from ha_report.cluster.model.core import InputFile
from ha_report.knowledge.model import Pattern
from parsers.logs.log_file import read_blocks
from parsers.logs.message_matching import MessageMatcher, anchors_of, pattern_table
from parsers.logs.parsed_log import ParsedLog
from tests.parsers.logs.naive_events import naive_events

RESULT = "Result of start operation for r_ip on node02: error | call=6 key=r_ip_start_0 rc=1"


def log_of(line):
    log = ParsedLog(InputFile("log"))
    read_blocks([f"{line}\n".encode()], log)
    return log


def records_of(message):
    return [record for _, record, _ in log_of(f"Nov 23 02:01:35 node02 crmd[7]:  notice: {message}").records]


@pytest.mark.parametrize(
    ("message", "interval_ms", "exec_ms", "moment"),
    [
        (RESULT, 0, None, "end"),
        ("LRM operation r_ip_monitor_10000 (3) Timed Out (timeout=5000ms)", 10_000, 5000, "end"),
        ("r_ip start (call 78, PID 16393) exited with status 7 (execution time 23.488s)", 0, 23_488, "end"),
        ("r_ip start (call 78, PID 16393) exited with status 7 (execution time 1m23.488s)", 0, 83_488, "end"),
        ("r_ip start (call 78, PID 16393) exited with status 7 (execution time 23)", 0, 23_000, "end"),
        (
            "Result of start operation for r_ip on node02: Timed Out after 1m30s (Resource agent did not complete in time)",
            0,
            90_000,
            "end",
        ),
        ("Processing failed op start for r_ip on node02: unknown error (1)", 0, None, "reported"),
        (
            "Unexpected result (error) was recorded for start of r_ip on node02 at Nov 23 02:01:35 2026 | rc=1",
            0,
            None,
            "start",
        ),
    ],
)
def test_a_record_has_the_interval_the_duration_and_the_moment_of_its_message(message, interval_ms, exec_ms, moment):
    [record] = records_of(message)
    assert (record.interval_ms, record.exec_ms, record.moment) == (interval_ms, exec_ms, moment)


@pytest.mark.parametrize(("output", "reasons"), [("ocf-exit-reason:No such disk", ["No such disk"]), ("Hello", [])])
def test_the_output_of_an_agent_is_a_record_only_with_an_exit_reason(output, reasons):
    records = records_of(rf"node02-r_fs_start_0:46 [ {output}\n ]")
    assert [record.exit_reason for record in records] == reasons


def test_a_message_about_no_operation_reports_no_failure():
    message = MessageMatcher().match("Node node02 state is now lost | nodeid=2", anchors_of("node-state"))
    assert (message.event.node, message.record(None)) == ("node02", None)


def test_equal_messages_are_matched_once():
    matcher, anchors = MessageMatcher(), anchors_of("operation-result")
    message = matcher.match(RESULT, anchors)
    assert message.event.kind == "operation-result"
    assert matcher.match(RESULT, anchors) is message


def test_a_row_matches_only_messages_with_its_anchor():
    row = Pattern("operation-result", "2.0", "Result of ", r"(?P<operation>\w+) operation", RESULT)
    assert row.match(RESULT) == {"operation": "start"}
    assert row.match("Initiating start operation r_ip_start_0 on node02") is None


@pytest.mark.parametrize(
    ("line", "kinds"),
    [
        ("Nov 23 02:01:35 node02 fence_ipmilan[7]: Error: Unable to establish LAN session", ["agent-error"]),
        ("Error: Unable to establish LAN session", ["fence-agent-output"]),
        ("Nov 23 02:01:35 node02 watchdog-mux[7]: Failed to start Corosync", ["daemon-warning"]),
        ("Nov 23 02:01:35 node02 backup[7]: Failed to start Corosync", []),
    ],
)
def test_the_kind_of_an_event_depends_on_the_program_that_wrote_its_words(line, kinds):
    assert [event.kind for event in naive_events(log_of(line))] == kinds


@pytest.mark.parametrize(
    ("line", "expected"), [("2026-11-23 02:01:35 backup begins", "dated"), ("backup begins", None)]
)
def test_lines_of_no_known_format_are_called_dated_only_if_they_have_a_time(line, expected):
    assert log_of(line).input.format == expected


def test_lines_around_events_are_not_kept_unless_that_is_asked_for():
    assert not log_of(f"Nov 23 02:01:35 node02 crmd[7]:  notice: {RESULT}").line_offsets.kept


@pytest.mark.parametrize(("kind", "expected"), [("operation-result", True), ("node-state", False)])
def test_the_anchors_of_a_kind_are_those_of_its_messages(kind, expected):
    anchors = [pattern_table()[0][number] for number in anchors_of(kind)]
    assert any(anchor in RESULT.encode() for anchor in anchors) is expected
