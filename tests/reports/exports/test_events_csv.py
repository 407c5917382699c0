import csv
import io
import re

import pytest

from ha_report.answer.event_importance import by_column
from ha_report.cluster.model.core import Event
from reports.exports.events_csv import formula_safe, render
from tests.reports.sample_data import START, event, hostile


def cells(events):
    return list(csv.DictReader(io.StringIO("".join(render(by_column(events))))))


def test_the_columns_are_those_of_an_event():
    [row] = cells([START])
    assert list(row) == ["time", *Event._fields[1:]]


def test_an_event_round_trips():
    [row] = cells([START])
    assert row["time"] == "2026-11-23T02:01:35.575000+00:00"
    assert (row["resource"], row["rc"], row["text"], row["line"]) == ("r_ip", "1", START.text, "365")


def test_missing_values_are_empty_cells():
    [row] = cells([event(1, "Quorum acquired")._replace(time_us=None)])
    assert (row["time"], row["rc"], row["resource"], row["value"]) == ("", "", "", "")


@pytest.mark.parametrize("text", ["a, b", 'say "no"', '"', ",", "it's; fine"])
def test_delimiters_are_quoted(text):
    [row] = cells([event(1, text)._replace(resource=text)])
    assert (row["text"], row["resource"]) == (text, text)


@pytest.mark.parametrize("text", ["=1+1", "+1", "-1", "@SUM(A1)", "\t=1", "\r\n=1", " =1", "＝1+1"])
def test_no_cell_is_a_formula(text):
    assert formula_safe(text).startswith("'")


def test_no_hostile_cell_is_a_formula_or_a_second_line():
    rows = cells(hostile().event_rows)
    assert len(rows) == len(hostile().event_rows)
    texts = [cell for row in rows for cell in row.values()]
    assert not [text for text in texts if text.lstrip()[:1] in {"=", "+", "@"}]
    assert "\x1b" not in "".join(texts)


def test_without_events_there_is_still_a_header():
    assert "".join(render(by_column([]))).strip() == ",".join(["time", *Event._fields[1:]])


@pytest.mark.parametrize("text", ["x;=HYPERLINK(A1);y", 'x; "=1+1"', "x\t@SUM(1)", "a;b;-1+1"])
def test_text_behind_a_semicolon_is_no_formula_where_semicolons_separate_cells(text):
    assert not any(re.match(r'[\s"]*[=+\-@]', cell) for cell in re.split("[;\t]", formula_safe(text)))
