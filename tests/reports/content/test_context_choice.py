"""Which lines stand around a proof where there are more than a page has room for."""

import pytest

from ha_report.cluster.model.core import Evidence, InputFile
from ha_report.cluster.quotes import CONTEXT_LINES
from ha_report.views.context_lines import (
    LONGEST_NEIGHBOUR,
    ContextReader,
    TimedLine,
    context_line,
    nearest_by_line,
    nearest_by_time,
    range_around,
)
from reports.content.report_data import ContextLine
from tests.reports.sample_data import BEGIN_US, START, cluster_data, event

SECOND = 1_000_000


def reader_of(**logs):
    """Return the reader of some logs of node02, each given as the seconds of its lines."""
    events = [
        event(second, "x", writer="node02", file=file, line=line)
        for file, seconds in logs.items()
        for line, second in enumerate(seconds, 1)
    ]
    inputs = [InputFile(file, "node02") for file in logs]
    return ContextReader(cluster_data(sorted(events, key=lambda entry: entry.time_us), inputs=inputs))


def timed(second=0, node="node01", line=1, *, quoted=False):
    return TimedLine(BEGIN_US + second * SECOND, node, ContextLine(Evidence(f"{node}/messages", line, "x"), quoted))


@pytest.mark.parametrize(("line", "first"), [(1, 1), (100, 100 - CONTEXT_LINES)])
def test_the_surroundings_of_a_line_do_not_begin_before_the_file(line, first):
    assert range_around(Evidence("messages", line, "x")) == ("messages", first, line + CONTEXT_LINES)


@pytest.mark.parametrize(("line", "expected"), [(1, 10), (12, 10), (18, 20), (99, 20)])
def test_the_nearest_known_line_may_be_above_or_below(line, expected):
    assert nearest_by_line([START._replace(line=10), START._replace(line=20)], line).line == expected


@pytest.mark.parametrize(
    ("seconds", "expected"), [((8.9, 9, 11, 11.1), [2, 3]), ((9.1, 9.2, 9.7, 10, 10.1), [4, 5, 3])], ids=["few", "many"]
)
def test_of_another_node_the_three_closest_lines_within_a_second_are_shown(seconds, expected):
    known = [START._replace(line=line, time_us=round(second * SECOND)) for line, second in enumerate(seconds, 1)]
    assert [line.line for line in nearest_by_time(known, 10 * SECOND)] == expected


@pytest.mark.parametrize(
    ("more", "quoted", "is_cut"),
    [(0, False, False), (1, False, True), (1, True, False)],
    ids=["fits", "long", "quoted"],
)
def test_a_long_line_is_cut_unless_it_is_quoted(more, quoted, is_cut):
    line = Evidence("messages", 1, "x" * (LONGEST_NEIGHBOUR + more))
    assert context_line(line, quoted=quoted).line.text == ("x" * LONGEST_NEIGHBOUR + " …" if is_cut else line.text)


def test_the_lines_of_a_log_whose_clock_was_set_back_are_found_by_number_and_by_time():
    reader = reader_of(messages=(50, 60, 10, 20))
    assert [known.line for known in reader.events_in_file("messages")] == [1, 2, 3, 4]
    assert list(reader.ranges_on_other_nodes([timed(60, quoted=True)])) == [("messages", 2, 2)]


def test_another_node_is_quoted_from_its_longest_log_with_neighbouring_lines_together():
    reader = reader_of(detail=(0, 1, 2, 3, 4, 5, 30, 30, 30), messages=(30,))
    assert list(reader.ranges_on_other_nodes([timed(30, quoted=True)])) == [("detail", 7, 9)]
