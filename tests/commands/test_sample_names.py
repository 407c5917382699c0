"""`sample:NAME` names an installed sample, from any directory."""

import pytest
from click.testing import CliRunner

from ha_report import demo
from ha_report.commands.main import main

pytestmark = pytest.mark.bulk


@pytest.fixture(autouse=True)
def _empty_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run(*arguments):
    return CliRunner().invoke(main, arguments, catch_exceptions=False)


@pytest.mark.parametrize("before", [["show"], [], ["--brief"]])
def test_a_file_of_a_sample_is_shown_with_or_without_the_command(before):
    shown = run(*before, "sample:nic/node01/cib.xml")
    assert shown.exit_code == 0
    assert "r_ip" in shown.stdout


def test_a_suggested_command_repeats_the_name_of_the_sample():
    assert "ha-report show sample:morning --incident" in run("list", "sample:morning").stdout


def test_a_file_with_the_name_of_a_sample_is_read_instead(tmp_path):
    assert demo.resolve("sample:nic") == str(demo.path("nic"))
    (tmp_path / "sample:nic").mkdir()
    assert demo.resolve("sample:nic") == "sample:nic"


def test_an_unknown_sample_gets_the_list_of_samples():
    shown = run("show", "sample:evening")
    assert shown.exit_code == 1
    assert all(name in shown.output for name in demo.SAMPLES)
