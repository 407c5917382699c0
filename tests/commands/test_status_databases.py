"""When `status` looks beyond a CIB that shows nothing wrong."""

from functools import partial
from pathlib import Path

import pytest

from collectors import database_look
from tests.commands import fake_node as fake_node_module
from tests.commands.fake_node import CIB, fake_node
from tests.support.outputs import unwrapped


@pytest.fixture
def status(tmp_path, monkeypatch):
    monkeypatch.setattr(fake_node_module, "CIB", CIB.replace("Dummy", "redis"))
    return partial(fake_node(tmp_path, monkeypatch), "status")


def answer_with(monkeypatch, lines):
    text = "# ha-report: databases\n" + f"==> web redis\n{lines}\n" * 2
    monkeypatch.setattr(database_look, "database_samples", lambda *_: {"red": text.encode()})


def test_missing_ssh_changes_no_exit_status(status):
    result = status("--check")
    assert result.exit_code == 0
    assert "Not looked at: web on red" in result.stdout


@pytest.mark.parametrize("option", ["--no-ask-databases", "--format=nagios", "--format=prometheus", "--format=json"])
def test_only_the_text_format_asks(status, option):
    assert status(option).exit_code == 0
    assert not Path("sent").exists()


def test_a_good_answer_needs_no_logs(status, monkeypatch):
    answer_with(monkeypatch, "result answered")
    assert "a status query to web" in unwrapped(status().stdout)
    assert not Path("sent").exists()


def test_a_bad_answer_leads_even_if_no_logs_can_be_had(status, monkeypatch):
    answer_with(monkeypatch, "aof_last_write_status err")
    screen = status().stdout
    assert screen.startswith("Running, but failing its clients: web on red")
    assert "it cannot save its data" in screen
    assert Path("sent").exists()


def test_the_nodes_are_asked_about_an_unmanaged_service(status, monkeypatch):
    meta = '<meta_attributes id="m"><nvpair id="n" name="maintenance" value="true"/></meta_attributes>'
    monkeypatch.setattr(fake_node_module, "CIB", CIB.replace("/></resources>", f">{meta}</primitive></resources>"))
    assert status().stdout.startswith("Not managed: web;")
    assert Path("sent").exists()
