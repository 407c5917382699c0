"""A text is changed only if it has the signs of a form; what merely looks like one stays as it is."""

import json
import textwrap

import pytest

from parsers.text.forms.known_text import has_known_format
from tests.parsers.text.saved_texts import CIB, LINES, LOG, STATUS, restored_in

HEADER = "2026-11-23T02:01:36.000000+00:00 node02 app[7]: "
IP_ADDR = """\
2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 state UP
    inet 192.168.100.101/24 scope global eth0
3: eth1: <BROADCAST,MULTICAST> mtu 1500 state DOWN
    link/ether 9a:0c:31:5b:1a:02 brd ff:ff:ff:ff:ff:ff
"""
JSON_ENTRY = json.dumps({"time": "2026-11-23T02:01:35Z", "host": "db01", "message": "connection to the peer was lost"})
TERMINAL = "a terminal's record"

PLAIN = {
    "letters beyond ASCII": f"{HEADER}Größe überschritten\n",
    "letters that could begin a misread one": f"{HEADER}le groupe «café» est arrêté\n",
    "typographic quotes beside plain ones": LOG + f"{HEADER}mkdir: cannot create directory ‘/srv/data’\n",
    "a reference in XML": CIB.replace('type="IPaddr2"', 'type="IPaddr2" description="the shop&apos;s"'),
    "one escaped asterisk": f"{HEADER}find /srv -name \\*.pid\n",
    "escaped newlines in a line among others": LOG + f"{HEADER}stderr: one\\ntwo\\nthree\\n\n",
    "one escaped newline in the only line": f"{HEADER}stderr: no such device\\n\n",
    "an indented first line": "    " + STATUS,
    "the name of a field of the journal": f"{HEADER}going on after __CURSOR=s=1;i=7\n",
    "entries in JSON as messages": f"{HEADER}{JSON_ENTRY}\n" * 4,
    "what looks like the end of a colour": f"{HEADER}waiting [0m] for [mysqld]\n",
    "what looks like a colour, and does not end": f"{HEADER}timeout [5m] reached\n",
    "Windows line ends": LOG.replace("\n", "\r\n"),
    "two returns before the only newline": f"{HEADER}stopped\r\r\n",
    "headers of a mail without an encoding": "From: admin@example.com\nContent-Language: en\n\n" + STATUS,
    "an equals sign at the end of a short line": f"{HEADER}OCF_RESKEY_nic=\n",
    "=3D beside plain equals signs": f"{HEADER}mode=3D rc=0\n",
    "an element that is not ended": "<snip>\n" + LOG,
    "an end tag in a message": f"{HEADER}got </cib>\n",
    "elements side by side in short lines": CIB.replace("<configuration>\n", "<configuration>"),
    "a long line that is no XML": f"{HEADER}{'<a><b>' * 700}\n",
    "XML that a message quotes in full lines": f"{HEADER}diff: + <nvpair id='status-1-fail-count' name\n" * 3,
    "a small document in a script": "#!/bin/sh\n" + "echo making the configuration\n" * 8 + "cat <<END\n" + CIB + "END\n",
    "a declaration before a document": '<?xml version="1.0"?>\n' + CIB,
}  # fmt: skip


@pytest.mark.parametrize("case", PLAIN)
def test_plain_text_is_not_converted(tmp_path, case):
    assert restored_in(tmp_path, PLAIN[case]) is None


@pytest.mark.parametrize(
    ("saved", "form", "message"),
    [
        ("GrÃ¶ÃŸe", "text in a misread encoding", "Größe"),
        ("returned ‘error’ – twice", "text with typographic quotes", "returned 'error' - twice"),
        ("no “eth1”", "text with typographic quotes", 'no "eth1"'),
        ("after\u00a056\u200bms", "text with non-breaking spaces", "after 56ms"),
        ("0 -&gt; 1", "text with HTML escapes", "0 -> 1"),
        ("[31mfailed[0m", TERMINAL, "failed"),
        ("[1;31mfailed[m", TERMINAL, "failed"),
        ("failed[m[K", TERMINAL, "failed"),
        ("failex\bd", TERMINAL, "failed"),
        (f"wait\r{HEADER}failed", TERMINAL, "failed"),
    ],
)
def test_characters_that_a_program_changed_are_restored(tmp_path, saved, form, message):
    assert restored_in(tmp_path, f"{HEADER}{saved}\n") == ((form,), [HEADER + message], [1])


@pytest.mark.parametrize("end", ["", "\n"])
def test_carriage_returns_end_lines_if_newlines_are_rare(tmp_path, end):
    assert restored_in(tmp_path, "\r".join(LINES) + end) == (("text with Mac line endings",), LINES, [1, 2, 3, 4])


def test_escaped_newlines_end_lines_in_a_text_of_one_line(tmp_path):
    assert restored_in(tmp_path, "\\n".join(LINES)) == (("text with escaped newlines",), LINES, [1, 1, 1, 1])


def test_blanks_before_each_line_are_an_indentation_and_no_prefix(tmp_path):
    lines = ["Quorum information", "Nodes:            2", "Quorate:          Yes"]
    saved = textwrap.indent("\n".join(lines), "    ")
    assert restored_in(tmp_path, saved) == (("indented text",), lines, [1, 2, 3])


@pytest.mark.parametrize("bullet", ["o ", "o\t", "▪ "])
def test_the_bullets_of_an_office_program_become_asterisks(tmp_path, bullet):
    assert restored_in(tmp_path, STATUS.replace("* ", bullet)).lines == STATUS.splitlines()


def test_a_prefix_of_any_kind_ends_before_a_number_that_only_some_lines_have(tmp_path):
    saved = "".join(f"job{number}~{line}\n" for number, line in enumerate(IP_ADDR.splitlines(), 8))
    assert restored_in(tmp_path, saved) == (("lines with a prefix",), IP_ADDR.splitlines(), [1, 2, 3, 4])


def test_a_form_is_found_behind_the_nuls_that_a_file_begins_with(tmp_path):
    saved = "\0" * 100 + LOG.replace("r_ip", "\x1b[31mr_ip\x1b[0m")
    assert restored_in(tmp_path, saved) == ((TERMINAL,), LINES, [1, 2, 3, 4])


def test_a_binary_file_is_in_no_form(tmp_path):
    assert restored_in(tmp_path, b"\x7fELF\x02\x01\x01\x1b[0m\x08" * 20) is None


@pytest.mark.parametrize("text", [LOG, STATUS, IP_ADDR, CIB, "$ cibadmin -Q\n" + CIB, "<html><body>Cluster status"])
def test_a_text_that_has_a_reader_is_known(text):
    assert has_known_format(text)


@pytest.mark.parametrize("text", ["Dear support,\nour cluster is down.\n", "<ticket>the cluster is down</ticket>"])
def test_other_text_is_not_known(text):
    assert not has_known_format(text)
