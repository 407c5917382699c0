"""Rows of a log viewer become syslog lines, whatever the columns are called and however it writes times."""

import pytest

from parsers.text.forms.export import ExportFacts, log_lines
from parsers.text.forms.log_columns import Columns, columns_by_content, columns_by_name, row_entry
from parsers.text.written_times import interpretations_of
from tests.parsers.text.saved_texts import restored_in

TIME = "2026-11-23T02:01:35"
TABLE = ("table of a log viewer",)
TIME_HOST_MESSAGE = Columns(message=2, time=0, host=1, program=None, pid=None)


@pytest.mark.parametrize(
    ("written", "time"),
    [
        ("1795399295", f"{TIME}+00:00"),
        ("1795399295.25", f"{TIME}.250000+00:00"),
        ("1795399295041", f"{TIME}.041000+00:00"),
        ("1795399295041130999", f"{TIME}.041130+00:00"),
        ("23.11.2026 02:01:35", TIME),
        ("11/23/2026 2:01:35 AM", TIME),
        ("November 23rd, 2026 @ 02:01:35", TIME),
        ("3 Nov 02:01:35", "Nov  3 02:01:35"),
        ("03/11/2026 02:01:35", "2026-11-03T02:01:35 2026-03-11T02:01:35"),
        ("03/11/2026 2:01:35 AM", "2026-03-11T02:01:35 2026-11-03T02:01:35"),
        ("31/02/2026 02:01:35", ""),
        ("23 apples 2026 02:01:35", ""),
    ],
)
def test_a_time_is_written_as_in_a_log_in_each_way_that_it_can_be_read(written, time):
    assert " ".join(reading.text for reading in interpretations_of(written)) == time


@pytest.mark.parametrize(
    ("row", "line"),
    [
        ([TIME, "node02", "corosync[61]: link is down"], f"{TIME} node02 corosync[61]: link is down"),
        ([TIME, "node02", "kernel: link is down"], f"{TIME} node02 kernel[]: link is down"),
        ([TIME, "node02", "link is down"], f"{TIME} node02 -[]: link is down"),
        ([TIME, "node02", "[TOTEM ] failed"], f"{TIME} node02 -[]: [TOTEM ] failed"),
        ([TIME, "node02", ""], f"{TIME} node02"),
        ([TIME, "node02"], f"{TIME} node02"),
    ],
)
def test_a_row_names_a_program_only_if_its_message_begins_with_one(row, line):
    assert [*log_lines([row_entry(1, row, TIME_HOST_MESSAGE)], ExportFacts())] == [(1, line)]


def test_of_two_columns_that_may_be_the_message_the_one_with_more_text_is_taken():
    rows = [[TIME, "down", "link 0 to host 2 is down"], [TIME, "up"]]
    assert columns_by_name(["time", "message", "text"], rows).message == 2


@pytest.mark.parametrize(
    ("tag", "columns"),
    [("corosync", Columns(3, 0, 1, 2, None)), ("IPaddr2(r_ip)", Columns(3, 0, 1, 2, None)), ("backup", None)],
)
def test_columns_without_names_are_a_log_if_they_name_a_program_of_the_cluster(tag, columns):
    assert columns_by_content([[TIME, "node02", tag, "the link to the other host is down"]] * 2) == columns


def test_a_table_with_a_header_in_another_language_is_read_by_its_cells(tmp_path):
    saved = "Zeit;Rechner;Dienst;Meldung\n" + "23.11.2026 02:01:35;node02;corosync;link 0 to host 1 is down\n" * 2
    found = restored_in(tmp_path, saved)
    assert (found.forms, found.lines[1:]) == (TABLE, [f"{TIME} node02 corosync[]: link 0 to host 1 is down"] * 2)


def test_a_row_with_a_cell_of_several_lines_stands_where_it_begins(tmp_path):
    saved = f'time,host,program,pid,message\n{TIME},node02,app,7,"no\nroute"\n{TIME},node02,app,7,stopped\n'
    lines = [f"{TIME} node02 app[7]: no route", f"{TIME} node02 app[7]: stopped"]
    assert restored_in(tmp_path, saved) == (TABLE, lines, [2, 4])


def test_a_log_with_commas_in_each_line_is_no_table(tmp_path):
    assert restored_in(tmp_path, f"{TIME},041 node02 corosync[61]: link is down,corosync\n" * 3) is None
