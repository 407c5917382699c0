"""When `status` looks beyond a CIB that shows nothing wrong."""

import tarfile
from functools import partial
from pathlib import Path

import pytest

from collectors import look
from collectors.collect import CollectionRun
from ha_report.files.bundle_format import COMPLETE
from tests.commands import fake_node as fake_node_module
from tests.commands.fake_node import CIB, fake_node
from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk


@pytest.fixture
def status(tmp_path, monkeypatch):
    monkeypatch.setattr(fake_node_module, "CIB", CIB.replace("Dummy", "redis"))
    return partial(fake_node(tmp_path, monkeypatch), "status")


def answer_with(monkeypatch, lines):
    text = "# ha-report: databases\n" + f"==> web redis\n{lines}\n" * 2
    monkeypatch.setattr(look, "outputs_by_node", lambda *_: {"red": {"databases.txt": text.encode()}})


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
    result = status()
    assert result.stdout.startswith("The cluster is not managing web, so the nodes are asked.")
    assert "not looked at in full" in result.stderr
    assert result.exit_code == status("--format=prometheus").exit_code == 0
    assert status(rc=1).exit_code == 3
    assert Path("sent").exists()


def test_a_pending_start_needs_no_ssh_for_its_exit_status(status, monkeypatch):
    pending = CIB.replace('op-status="0"', 'op-status="-1"').replace('call-id="5"', 'call-id="-1"')
    monkeypatch.setattr(fake_node_module, "CIB", pending)
    assert status(rc=193).exit_code == 0
    assert Path("sent").exists()


def test_the_answers_are_saved_with_the_cib_and_masked(status, monkeypatch):
    answer_with(monkeypatch, "replica password=Kq7madeup\nresult answered")
    assert status("--save", "a.tar").exit_code == 0
    assert "a status query to web" in unwrapped(printed("show", "a.tar"))
    with tarfile.open("a.tar") as archive:
        assert not any(b"Kq7madeup" in archive.extractfile(each).read() for each in archive if each.isfile())


@pytest.mark.parametrize(("result", "words"), [("full", "no connection slot left"), ("silent", "did not answer two")])
def test_the_collection_keeps_the_answers_and_does_not_ask_again(status, monkeypatch, result, words):
    programs = []

    def send_cib(_run, receiver, text, _begin):
        programs.append(text)
        receiver.record.state = COMPLETE
        receiver.adopt("cib.xml", Path("cib.xml").read_bytes(), 0)

    monkeypatch.setattr(CollectionRun, "run_program", send_cib)
    answer_with(monkeypatch, f"result {result}")
    assert words in unwrapped(status().stdout)
    assert ["with_databases=yes" in text for text in programs] == [False]
