"""What the program does without a command, and with a misspelt one."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.commands.sample_log import FAILED_START


def run(*arguments):
    return CliRunner().invoke(main, arguments)


@pytest.fixture(autouse=True)
def _log(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name in ("ha-log", "rules"):
        (tmp_path / name).write_text(FAILED_START)


@pytest.mark.parametrize("arguments", [("ha-log",), ("ha-log", "--brief"), ("--lang", "ja", "ha-log")])
def test_a_path_is_shown(arguments):
    done = run(*arguments)
    assert (done.exit_code, done.output) == (0, run("show", *arguments).output)


def test_a_command_wins_over_a_file_of_its_name():
    assert "--schema" in run("rules", "--help").output


@pytest.mark.parametrize(("word", "hint"), [("analyse", " Did you mean 'analyze'?\n"), ("/no/where", "\n")])
def test_an_unknown_word_is_a_wrong_command_line(word, hint):
    done = run(word, "ha-log")
    assert done.exit_code == 2
    assert done.stderr.endswith(f"No such command or file {word!r}.{hint}")


def test_without_a_path_or_a_pipe_there_is_help():
    assert "Commands:" in run().output
    assert run("show").exit_code == 2
