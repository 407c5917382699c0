"""The report says once that an encoding is a guess or does not fit, and the user can name it."""

import json
from pathlib import Path

import pytest

import ha_report
from ha_report.assistant.open_bundle import BundleOptions, open_bundle
from parsers.recognise import HEAD_BYTES
from tests.support.outputs import printed, unwrapped

LOG = """\
2026-05-04T10:00:00Z oak Filesystem(data)[8]: ERROR: mount: /srv/経理: failed
2026-05-04T10:00:01Z oak pacemaker-controld[9]: notice: Result of start operation for data on oak: error
"""
ROUTINE = "2026-05-04T09:00:00Z oak sshd[7]: Connection closed\n"


def shown(folder, *options, **files):
    for name, content in files.items():
        (folder / name).write_bytes(content)
    return unwrapped(printed("show", folder, *options))


def test_a_guess_is_told_once_for_all_files(tmp_path):
    screen = shown(tmp_path, messages=LOG.encode("euc-jp"), syslog=(ROUTINE + LOG).encode("euc-jp"))
    assert screen.count("--encoding") == 1
    assert "encoding of messages and syslog is a guess" in screen


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "iso2022_jp"])
@pytest.mark.parametrize("options", [(), ("--encoding", "cp1252")])
def test_a_certain_encoding_is_neither_told_nor_overruled(tmp_path, encoding, options):
    screen = shown(tmp_path, *options, messages=LOG.encode(encoding))
    assert "/srv/経理" in screen
    assert "encoding of" not in screen
    assert "decoded" not in screen


@pytest.mark.parametrize("lines_before", [0, 2 * HEAD_BYTES // len(ROUTINE)])
def test_a_named_encoding_decodes_the_whole_file(tmp_path, lines_before):
    screen = shown(tmp_path, "--encoding", "EUC-JP", messages=(ROUTINE * lines_before + LOG).encode("euc-jp"))
    assert "/srv/経理" in screen
    assert "guess" not in screen
    assert "/srv/経理" in ha_report.load(tmp_path, encoding="euc-jp").events.text.str.cat()


def test_lines_that_could_not_be_decoded_are_told(tmp_path):
    late = (ROUTINE * (2 * HEAD_BYTES // len(ROUTINE)) + LOG).encode("euc-jp")
    assert "Some characters in messages could not be decoded" in shown(tmp_path, messages=late)
    assert "Some characters in messages could not be decoded" in shown(tmp_path, "--encoding", "ascii")


@pytest.mark.parametrize("name", ["klingon", "base64", "utf-16", "idna", ""])
def test_a_name_that_will_not_do_is_refused(tmp_path, name):
    assert "is not an encoding that can be named" in shown(tmp_path, "--encoding", name, messages=LOG.encode())


@pytest.fixture
def _in_euc_jp(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("messages").write_bytes(LOG.encode("euc-jp"))


@pytest.mark.usefixtures("_in_euc_jp")
@pytest.mark.parametrize("command", ["lines", "why", "diff messages"])
def test_an_output_without_notes_tells_the_guess_too(command):
    assert printed(*command.split(), "messages").count("the encoding of messages is a guess") == 1
    named = printed(*command.split(), "messages", "--encoding", "euc-jp")
    assert ("/srv/経理" in named, "encoding of" in named) == (True, False)


@pytest.mark.usefixtures("_in_euc_jp")
def test_audit_and_load_tell_the_guess():
    assert "the encoding of messages is a guess" in printed("audit", "messages")
    assert "encoding of" not in printed("audit", "messages", "--encoding", "euc-jp")
    assert "the encoding of messages is a guess" in ha_report.load("messages").problems[0]


@pytest.mark.usefixtures("_in_euc_jp")
def test_share_maps_the_word_in_the_named_encoding():
    assert "the encoding of messages is a guess" in printed("share", "messages", "-o", "guessed")
    printed("share", "messages", "-o", "named", "--encoding", "euc-jp")
    assert "経理" in json.loads(Path("named.map.json").read_text())["stand_ins"]


@pytest.mark.usefixtures("_in_euc_jp")
def test_redact_hides_a_word_in_the_named_encoding():
    printed("redact", "messages", "clean", "--hide", "srv/経理", "--encoding", "euc-jp")
    assert b"mount: /word1: failed" in Path("clean").read_bytes()


@pytest.mark.usefixtures("_in_euc_jp")
def test_an_assistant_reads_the_named_encoding():
    with open_bundle(["messages"], BundleOptions(encoding="euc_jp")) as bundle:
        assert "/srv/経理" in bundle.data.event_rows[0].text
        assert "/srv/経理" in bundle.files["messages"].line(1)


@pytest.mark.long
@pytest.mark.usefixtures("_in_euc_jp")
def test_a_fleet_reads_the_named_encoding():
    Path("bundle/oak").mkdir(parents=True)
    Path("messages").rename("bundle/oak/messages")
    printed("fleet", "index", "bundle", "--into", "index", "--processes", "1", "--encoding", "euc-jp")
    assert "/srv/経理" in printed("fleet", "query", "index", "--format", "csv", "--sql", "SELECT headline FROM bundles")
    printed("fleet", "report", "index", "-o", "page", "--encoding", "euc-jp")
    [report] = Path("page").glob("clusters/*/report.md")
    assert "/srv/経理" in report.read_text()
