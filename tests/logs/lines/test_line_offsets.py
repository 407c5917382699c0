"""Quotes are read from the nearest place at which a line is known to begin."""

from array import array

import pytest

from ha_report.cluster.model.core import Source
from ha_report.logs.lines.quotes import LineOffsets, Quotes


def places():
    """Return the places in a file with ten bytes a line: a block ended after line 20, and line 50 has an event."""
    return LineOffsets(checkpoints=[(0, 0), (200, 20)], lines=array("q", [50]), begins=array("q", [490]), total=60)


@pytest.mark.parametrize(("line", "distance"), [(1, 0), (20, 19), (21, 0), (49, 28), (50, 0), (53, 3)])
def test_the_distance_of_a_line_is_from_the_last_known_begin_of_a_line(line, distance):
    assert Quotes({}, {"log": places()}).distance("log", line) == distance


@pytest.mark.parametrize(("line", "place"), [(45, (490, 49)), (50, (490, 49)), (51, None)])
def test_the_place_behind_a_line_is_that_of_the_next_event(line, place):
    assert places().after(line) == place


def test_lines_are_right_after_a_later_one_was_quoted(tmp_path):
    lines = [f"line {number} ".ljust(1500, ".") for number in range(1, 101)]
    (tmp_path / "log").write_text("\n".join(lines))
    quotes = Quotes({"log": tmp_path / "log"})
    assert [quotes.evidence(Source("log", number)).text for number in range(100, 0, -1)] == lines[::-1]


def test_a_log_that_was_emptied_since_it_was_read_gives_no_text(tmp_path):
    (tmp_path / "log").touch()
    assert Quotes({"log": tmp_path / "log"}, {"log": places()}).evidence(Source("log", 48)).text == ""


def quotes_of(folder, lines):
    (folder / "log").write_text("".join(f"{line}\n" for line in lines))
    return Quotes({"log": folder / "log"}, {"log": LineOffsets(checkpoints=[(0, 0)], total=len(lines))})


@pytest.mark.parametrize(("first", "last"), [(1, 101), (100, 200), (101, 300), (137, 350), (340, 350)])
def test_a_stretch_has_its_lines_wherever_pages_begin(tmp_path, first, last):
    stretch = quotes_of(tmp_path, range(1, 351)).line_range("log", first, last)
    assert [(line.line, line.text) for line in stretch] == [(number, str(number)) for number in range(first, last + 1)]


def test_lines_replace_routine_ones_only_while_they_are_near(tmp_path):
    session = "Nov 23 02:00:00 node01 systemd-logind[1]: New session 7 of user root."
    quotes = quotes_of(tmp_path, ["near", "far", "near", *[session] * 3, "failure", *[session] * 3, "far", "near"])
    around = quotes.around(Source("log", 7), 3, 3, lambda line: line.text == "near")
    assert [line.line for line in around] == [3, 7]
