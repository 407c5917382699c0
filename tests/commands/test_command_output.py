"""Small things that commands print, and how they take their options."""

import io
import sys
from datetime import timedelta, timezone
from pathlib import Path

import pytest
from click.testing import CliRunner

import ha_report
from ha_report import demo
from ha_report.commands.main import main
from ha_report.commands.options import parse_time_option, window_of
from ha_report.commands.screen import replace_unknown_characters

TOKYO = timezone(timedelta(hours=9))
NOON_US = 1_795_435_200_000_000  # 2026-11-23 12:00:00 UTC
RESULT = (
    "2026-11-23T{time}+00:00 {node} pacemaker-controld[96]: notice: Result of start operation for r_db on {node}: error"
    " | call=6 key=r_db_start_0 rc=1\n"
)


@pytest.fixture
def log(tmp_path, monkeypatch):
    """A log with a failed start on each of two nodes."""
    monkeypatch.chdir(tmp_path)
    lines = RESULT.format(time="11:00:00", node="node01"), RESULT.format(time="13:00:00", node="node02")
    (tmp_path / "ha-log").write_text("".join(lines))
    return "ha-log"


def run(*arguments):
    return CliRunner().invoke(main, arguments)


def test_analyze_counts_in_the_singular_and_the_plural(log):
    Path("one-log").write_text(RESULT.format(time="11:00:00", node="node01"))
    done = run("analyze", "one-log", "-o", "out")
    assert done.stdout.endswith("\nWrote out/index.html: 1 failed operation, 1 node.\n")
    assert run("analyze", log, "-o", "all").stdout.endswith("\nWrote all/index.html: 2 failed operations, 2 nodes.\n")


def test_analyze_prints_the_state_and_the_headline_unless_it_is_quiet(log):
    state, _, headline = run("show", "--brief", log).stdout.partition("\n\n")
    assert run("analyze", log, "-o", "out").stdout.startswith(f"{state}\n{headline.splitlines()[0]}\n")
    assert "r_db could not start" in headline
    assert run("analyze", log, "-o", "quiet", "-q").output == ""


def test_show_draws_with_blocks_where_the_terminal_has_them():
    assert "\N{FULL BLOCK}" in run("show", "--all", str(demo.path("nic"))).stdout


def test_the_page_of_a_diff_keeps_the_ending_that_it_is_given(log, tmp_path):
    assert run("diff", log, log, "-o", "changes.htm").exit_code == 0
    assert (tmp_path / "changes.htm").is_file()


def test_a_window_may_be_a_single_moment():
    window = window_of("2026-11-23 21:00", "2026-11-23 21:00", TOKYO).today()
    assert (window.begin_us, window.end_us) == (NOON_US, NOON_US)


def test_a_moment_is_in_the_zone_that_is_given():
    assert parse_time_option("--at", "2026-11-23 21:00", TOKYO) == NOON_US


def test_the_window_of_a_notebook_is_in_the_zone_that_is_given(log):
    loaded = ha_report.load(log, timezone="+09:00", begin="2026-11-23 21:00")
    assert [failed.node for failed in loaded.incident.failed_operations] == ["node02"]


def test_a_character_that_the_terminal_lacks_becomes_a_simpler_one_or_a_question_mark(monkeypatch):
    terminal = io.TextIOWrapper(io.BytesIO(), encoding="ascii", write_through=True)
    with monkeypatch.context() as patch:
        patch.setattr(sys, "stdout", terminal)
        patch.setattr(sys, "stderr", terminal)
        replace_unknown_characters()
    terminal.write("node01 → 東京")
    assert terminal.buffer.getvalue() == b"node01 -> ??"
