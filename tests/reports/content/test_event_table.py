import pytest

from ha_report.answer.event_importance import by_column, event_table, severity_of, weight_of
from ha_report.cluster.model.core import Source
from ha_report.views.event_excerpt import excerpt_of
from tests.reports.sample_data import BEGIN, BEGIN_US, FAILED_START, START, event, result


def row(logged):
    return event_table(by_column([logged])).row(0)


def merged(*events):
    return excerpt_of(event_table(by_column(events), [FAILED_START])).shown


def test_an_event_keeps_its_own_words_and_its_place():
    made = row(START)
    assert made.text == START.text
    assert made.source == Source("node02/pacemaker.log", 365)
    assert made.time == BEGIN.replace(second=35, microsecond=575_000)


def test_fields_missing_from_a_line_are_none():
    made = row(event(1, "Quorum acquired", node=None, writer=None)._replace(time_us=None))
    assert (made.time, made.node, made.resource, made.operation) == (None, None, None, None)


def test_a_message_that_names_no_node_is_about_its_writer():
    assert row(event(1, "Quorum acquired", node=None)).node == "node01"


@pytest.mark.parametrize(
    ("logged", "severity"),
    [
        (START, "error"),
        (START._replace(line=366), "notice"),
        (START._replace(kind="fail-count"), "notice"),
        (START._replace(operation="stop", rc=8), "error"),  # a stop that left it promoted, which a monitor may find
    ],
)
def test_a_result_is_an_error_where_the_data_has_its_line_among_those_of_a_failure(logged, severity):
    assert event_table(by_column([logged]), [FAILED_START]).severity == (severity,)


@pytest.mark.parametrize(
    ("logged", "severity"),
    [
        (START, "notice"),
        (result(1, "node02", "monitor", 7, 1), "notice"),
        (event(1, "x", level="error"), "error"),
        (event(1, "x", level="crit"), "error"),
        (event(1, "x", level="warning"), "warning"),
        (event(1, "x", kind="node-left-unclean"), "warning"),
        (event(1, "x", kind="fencing-result"), "warning"),
        (event(1, "x", level=None), "notice"),
    ],
)
def test_without_a_failure_severity_comes_from_level_and_kind(logged, severity):
    assert row(logged).severity == severity


def test_a_line_in_two_logs_is_one_event_with_the_more_precise_text():
    coarse = START._replace(time_us=BEGIN_US + 35_000_000, file="node02/ha-log", text=START.text.split(" | ")[0])
    [entry] = merged(coarse, START)
    assert entry.row.text == START.text
    assert entry.row.time.microsecond == 575_000
    assert entry.sources == (Source("node02/pacemaker.log", 365), Source("node02/ha-log", 365))


def test_lines_without_a_time_are_never_the_same():
    timeless = START._replace(time_us=None)
    assert len(merged(timeless, timeless._replace(line=9))) == 2


def test_an_undated_line_comes_last():
    [first, last] = merged(START._replace(time_us=None), event(59, "later"))
    assert (first.row.text, last.row.time) == ("later", None)


def test_what_is_said_at_every_start_is_routine_whatever_its_level():
    """Heartbeat calls it an error each time that it may not lock its memory."""
    assert severity_of("setup-limit", "error", failed=False) == "notice"
    assert weight_of("setup-limit", "error", "notice", is_probe=False) == 0
