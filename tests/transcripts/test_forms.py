"""A session gives the same answer however it was saved."""

import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

from parsers.text.forms.recording import RECORDING
from tests.support.outputs import unwrapped
from tests.support.paths import ROOT
from tests.transcripts.sessions import ALPHA_OFFLINE, ON_BETA, look, screen_of, status, typed

STOP = look(0) + typed("pcs cluster stop")
SESSION = STOP + look(2, ALPHA_OFFLINE, ON_BETA, host="beta")
HEADER = 'Script started on 2026-05-04 10:00:00+00:00 [TERM="xterm" TTY="/dev/pts/0" COLUMNS="{}" LINES="40"]\n'
FORMS = {
    "crlf": lambda text: text.replace("\n", "\r\n"),
    "colours": lambda text: text.replace("[root@", "\x1b[1;32m[root@").replace("]# ", "]#\x1b[0m "),
    "fences": lambda text: f"フェイルオーバーの試験です。\n\n```console\n{text}```\n\nこれで正しいですか。\n",
    "quoted": lambda text: "".join(f"> {line}\n" for line in text.splitlines()),
    "script": lambda text: (
        HEADER.format(120) + text.replace("\n", "\r\n").replace("[root", "\x1b[?2004h\x1b]0;t\x07[root")
    ),
}


def shown_by(recording, columns=80):
    lines = enumerate((HEADER.format(columns) + recording).split("\n"), 1)
    return [text.rstrip() for _, text in RECORDING.undo(lines) if text.strip()]


@pytest.mark.parametrize("form", FORMS)
def test_the_form_does_not_matter(tmp_path, form):
    plain = screen_of(tmp_path, SESSION)
    assert "The cluster was stopped on alpha" in plain
    assert screen_of(tmp_path, FORMS[form](SESSION)) == plain


@pytest.mark.parametrize(
    ("keys", "line"),
    [
        ("# pcs node onlinx\b\x1b[Ke", "# pcs node online"),
        ("# pcs node standby\b\b\b\b\b\b\b\x1b[2@un", "# pcs node unstandby"),
        ("# pcs node unstandby\x1b[9D\x1b[2P", "# pcs node standby"),
        ("# crm_mon -1rf\r\x1b[C\x1b[Cpcs status\x1b[K", "# pcs status"),
    ],
    ids=["rubbed-out", "inserted", "deleted", "recalled"],
)
def test_a_recorded_line_counts_as_it_stood_at_the_end(keys, line):
    assert shown_by(f"{keys}\r\n") == [line]


def test_a_command_that_is_wider_than_the_window_stays_one_line():
    assert shown_by("# pcs resource move g_web beta\r\n", columns=20) == ["# pcs resource move g_web beta"]


def test_clearing_the_window_loses_nothing():
    assert shown_by("# date\r\n# clear\r\n\x1b[H\x1b[2J# exit\r\n") == ["# date", "# clear", "# exit"]


def test_the_last_picture_of_watch_counts(tmp_path):
    rows = status(1, ALPHA_OFFLINE, "Stopped").expandtabs().splitlines()
    picture = "".join(f"\x1b[{number};1H{row}" for number, row in enumerate(rows, 3))
    for number, row in enumerate(rows, 3):
        if "Stopped" in row:
            picture += f"\x1b[{number};{row.index('Stopped') + 3}Harted beta"
    watch = typed("watch -n 1 'crm_mon -1r'", f"\x1b[?1049h\x1b[H\x1b[2J{picture}\x1b[?1049l", "beta")
    screen = screen_of(tmp_path, FORMS["script"](STOP + watch + typed("exit")))
    assert "10:01:00 alpha was offline; g_web ran on beta" in screen


def test_the_example_of_the_guide_is_what_standard_input_gives():
    section = (ROOT / "docs/reading.md").read_text().partition("## A transcript")[2].partition("\n## ")[0]
    before, _, after = section.partition("`ha-report show test.txt`")
    session, answer = (
        "\n".join(line for line in part.split("\n") if line.startswith("  ")) for part in (before, after)
    )
    command = [Path(sys.executable).with_name("ha-report"), "show", "-"]
    printed = subprocess.run(
        command, input=textwrap.dedent(session) + "\n", capture_output=True, text=True, check=True
    ).stdout
    assert unwrapped(printed) == unwrapped(f"{answer} Add --all for the rest.")


@pytest.mark.parametrize("keys", ["\x1b[250B", "\x1b[250B\r\n", "\x1b[H\x1b[250B."], ids=["down", "lines", "pictures"])
def test_moving_the_cursor_down_does_not_inflate_a_recording(keys):
    recording = f"{HEADER.format(80)}# date\r\n{keys * 500}\r\n# exit"
    lines = [text for _, text in RECORDING.undo(enumerate(recording.split("\n"), 1))]
    assert (lines[0], lines[-1]) == ("# date", "# exit")
    assert len(lines) < 1100


def test_the_cursor_stops_at_the_bottom_of_the_window_and_not_before():
    assert shown_by("top\x1b[5B\rfoot\x1b[5A\rTOP\x1b[5B\r\n") == ["TOP", "foot"]
    assert shown_by("\x1b[250B\rfirst\x1b[250B\rlater\r\n") == ["later"]


def test_the_empty_lines_of_an_output_stay():
    lines = enumerate((HEADER.format(80) + "one\r\n\r\n\r\ntwo").split("\n"), 1)
    assert [text for _, text in RECORDING.undo(lines)] == ["one", "", "", "two"]
