"""Quotes are read from the nearest place at which a line is known to begin."""

from array import array

import pytest

from ha_report.cluster.model.core import Source
from ha_report.cluster.quotes import LineOffsets, Quotes


def places():
    """Return the places in a file with ten bytes a line: a block ended after line 20, and line 50 has an event."""
    return LineOffsets(checkpoints=[(0, 0), (200, 20)], lines=array("q", [50]), begins=array("q", [490]), total=60)


@pytest.mark.parametrize(("line", "distance"), [(1, 0), (20, 19), (21, 0), (49, 28), (50, 0), (53, 3)])
def test_a_line_s_distance_is_measured_from_the_last_known_line_start(line, distance):
    assert Quotes({}, {"log": places()}).distance("log", line) == distance


@pytest.mark.parametrize(("line", "place"), [(45, (490, 49)), (50, (490, 49)), (51, None)])
def test_the_offset_after_a_line_is_that_of_the_next_event(line, place):
    assert places().after(line) == place


def test_lines_are_right_after_a_later_one_was_quoted(tmp_path):
    lines = [f"line {number} ".ljust(1500, ".") for number in range(1, 101)]
    (tmp_path / "log").write_text("\n".join(lines))
    quotes = Quotes({"log": tmp_path / "log"})
    assert [quotes.evidence(Source("log", number)).text for number in range(100, 0, -1)] == lines[::-1]


def test_a_log_that_was_emptied_since_it_was_read_gives_no_text(tmp_path):
    (tmp_path / "log").touch()
    assert Quotes({"log": tmp_path / "log"}, {"log": places()}).evidence(Source("log", 48)).text == ""
