"""Entries of the journal and of log servers become syslog lines, each at the line of the file that has its message."""

import json

import pytest

from parsers.text.forms.journal import value_text
from parsers.text.forms.log_line import journal_line
from tests.parsers.text.saved_texts import LINES, LOG, restored_in

FIELDS = {
    "__CURSOR": "s=1;i=7", "__REALTIME_TIMESTAMP": "1795399295041130", "_HOSTNAME": "node02", "MESSAGE": "link is down",
    "SYSLOG_IDENTIFIER": "corosync", "_PID": "61",
}  # fmt: skip
HEADER = "2026-11-23T02:01:35.041130+00:00 node02 corosync[61]: "
LINE = HEADER + "link is down"
VERBOSE = f"""\
Mon 2026-11-23 02:01:35.041130 UTC [s=1;i=7;b=2;m=3;t={1795399295041130:x};x=4]
    _HOSTNAME=node02
    MESSAGE=link is down
            on host 2
    RETRYING
    SYSLOG_IDENTIFIER=corosync
    _PID=61
"""


def without(name):
    return {key: value for key, value in FIELDS.items() if key != name}


def exported(fields):
    return "".join(f"{name}={value}\n" for name, value in fields.items())


@pytest.mark.parametrize(
    ("value", "text"),
    [
        ("down", "down"),
        (None, ""),
        ([], ""),
        (list("größe".encode()), "größe"),
        (["first", "last"], "last"),
        ([61, 4711], "4711"),
    ],
)
def test_a_list_in_a_field_is_its_bytes_or_else_its_last_value(value, text):
    assert value_text(value) == text


def test_an_entry_without_a_time_is_its_message_alone():
    assert journal_line(without("__REALTIME_TIMESTAMP")) == "link is down"


def test_an_entry_without_a_message_keeps_its_header():
    assert journal_line(without("MESSAGE")) == HEADER


def test_a_json_pretty_entry_has_the_line_number_of_its_message(tmp_path):
    saved = f"{json.dumps(FIELDS, indent=8)}\n" * 2
    assert restored_in(tmp_path, saved) == (("journal-json",), [LINE, LINE], [5, 13])


@pytest.mark.parametrize("layout", ["{0}\n{1}\n", "[\n{0},\n{0},\n{0},\n{1}\n]\n"], ids=["lines", "list"])
def test_a_deeply_nested_entry_does_not_stop_the_others(tmp_path, layout):
    nested = json.dumps(FIELDS).replace('"link is down"', "[" * 3000 + "]" * 3000)
    _, lines, _ = restored_in(tmp_path, layout.format(json.dumps(FIELDS), nested))
    assert lines[0] == LINE


def test_an_exported_entry_stands_at_its_message_or_else_at_its_first_field(tmp_path):
    saved = "\n".join([exported(FIELDS), exported(without("MESSAGE")), exported(FIELDS)])
    assert restored_in(tmp_path, saved) == (("journal-export",), [LINE, HEADER, LINE], [4, 8, 17])


def test_a_verbose_entry_has_all_lines_of_its_message_and_other_lines_stay(tmp_path):
    line = f"{LINE} on host 2 RETRYING"
    assert restored_in(tmp_path, f"{VERBOSE}\n-- Reboot --\n{VERBOSE}") == (
        ("journal-verbose",),
        [line, "-- Reboot --", line],
        [3, 9, 12],
    )


def test_lines_between_the_json_of_a_log_viewer_stay(tmp_path):
    entry = json.dumps({"log": LINES[0], "time": "2026-11-23T11:00:00Z"})
    assert restored_in(tmp_path, f"{entry}\n{LINES[1]}\n") == (("JSON of a log viewer",), LINES[:2], [1, 2])


def test_an_entry_in_the_answer_of_a_log_server_stands_where_its_object_begins(tmp_path):
    hits = [{"host": "node02", "message": line} for line in LINES]
    assert restored_in(tmp_path, json.dumps({"hits": hits}, indent=1)) == (("a JSON document",), LINES, [3, 7, 11, 15])


def test_only_the_printed_lines_of_an_ansible_result_are_read_once(tmp_path):
    result = {"cmd": "journalctl", "stdout": LOG.rstrip(), "stdout_lines": LINES}
    saved = f"ok: [node02] => {json.dumps(result, indent=4)}\n"
    assert restored_in(tmp_path, saved) == (("a JSON document",), LINES, [3, 3, 3, 3])
