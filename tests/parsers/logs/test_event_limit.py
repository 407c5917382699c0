"""Beyond a number of events the routine is left out, and said to be."""

from datetime import UTC

import pytest

from ha_report.cluster.model.core import InputFile
from parsers.logs import event_limit
from parsers.logs.event_limit import dropped_event_notes, trim_events
from parsers.logs.log_file import read_log
from parsers.logs.parsed_log import ParsedLog
from parsers.read import ReadOptions, read
from tests.parsers.logs.naive_events import naive_events

LINE = "Nov 23 02:{:02}:{:02} node02 pacemaker-controld[96]:  notice: {}\n"
MONITOR = (
    "Result of monitor operation for r_ip on node02: ok | graph action confirmed; call={} key=r_ip_monitor_10000 rc=0"
)
FAILED = "Result of start operation for r_ip on node02: error | graph action confirmed; call={} key=r_ip_start_0 rc=1"
RARE = "State transition S_IDLE -> S_POLICY_ENGINE | input=I_PE_CALC cause=C_FSA_INTERNAL origin=abort_transition_graph"
NOTE = (
    "1,610 events are left out, as no more than 200 are kept: operation-result 1,610. Failures, rare kinds and the"
    " latest of the rest are kept. Use --from and --to to see everything in a shorter period."
)


@pytest.fixture
def log(tmp_path):
    """900 results, of which 30 are failures, and five changes of state, all at the beginning."""
    texts = [RARE] * 5 + [(FAILED if number % 30 == 0 else MONITOR).format(number) for number in range(900)]
    path = tmp_path / "log"
    path.write_text("".join(LINE.format(number // 60, number % 60, text) for number, text in enumerate(texts)))
    return path


def reading_of(path):
    reading = ParsedLog(InputFile("log"))
    read_log(path, reading)
    return reading


def test_failures_rare_kinds_and_the_latest_other_events_are_kept(log):
    reading, whole = reading_of(log), reading_of(log)
    trim_events([reading], 100)
    assert [record for _, record, _ in reading.records] == [record for _, record, _ in whole.records]
    assert len(reading.records) == 30
    assert [event.kind for event in reading.event_fields].count("controller-state") == 5
    assert len(reading.times) == len(naive_events(reading)) == 100
    assert reading.lines[-30:] == list(range(876, 906))
    assert reading.left_out == {"operation-result": 805}


def test_records_stay_aligned_with_their_events(log):
    reading = reading_of(log)
    trim_events([reading], 50)
    assert all(reading.lines[index] == record.source.line for index, record, _ in reading.records)


def test_more_failures_than_there_is_room_for_are_cut_too(log):
    reading = reading_of(log)
    trim_events([reading], 10)
    assert len(reading.times) == len(reading.records) == 10


def test_events_within_the_limit_are_unchanged(log):
    reading = reading_of(log)
    trim_events([reading], 905)
    assert (naive_events(reading), reading.left_out) == (naive_events(reading_of(log)), {})


@pytest.mark.parametrize("jobs", [1, 3])
def test_a_report_says_what_is_left_out(log, tmp_path, monkeypatch, jobs):
    monkeypatch.setattr(event_limit, "MAX_EVENTS", 200)
    (tmp_path / "other").write_text(log.read_text().replace("node02", "node03"))
    readings = read([(tmp_path, "")], None, UTC, ReadOptions(jobs=jobs))
    assert len(readings.events) == 200
    assert len(readings.records) == 60
    assert readings.notes[0] == NOTE


def test_room_that_a_rare_kind_at_the_end_does_not_need_goes_to_the_others(tmp_path):
    path = tmp_path / "log"
    path.write_text("".join(LINE.format(0, 0, text) for text in [*map(MONITOR.format, range(20)), RARE]))
    reading = reading_of(path)
    trim_events([reading], 10)
    assert reading.lines == list(range(12, 22))


def test_there_is_no_note_if_nothing_is_left_out():
    assert dropped_event_notes([ParsedLog(InputFile("log"))], 200) == []


@pytest.mark.parametrize(("count", "rest"), [(5, ""), (7, " and 2 other kinds")])
def test_the_note_names_five_kinds_and_counts_the_rest(count, rest):
    reading = ParsedLog(InputFile("log"))
    reading.left_out.update("abcdefg"[:count])
    [note] = dropped_event_notes([reading], 200)
    assert f"are kept: a 1, b 1, c 1, d 1, e 1{rest}. Failures" in note
