"""The manifest of a bundle says what its files are, and how long."""

import hashlib
import json

import pytest

from parsers import file_kinds
from tests.reading.sources import RESULT, failed, inputs, manifest, read, shown, write

FSTAB_COMMAND = "grep -v '^[[:space:]]*#' /etc/fstab"  # ^[[ is also how a pager shows a terminal's escape
LOG = {"pacemaker.log": RESULT * 20}
DESCRIPTION = {"description.txt": "Date: Mon Nov 23 02:05:03 UTC 2026\nBy: ha-report 0.5.0, as root@node02\n"}


def bundle(folder, files):
    content = json.loads(manifest()["manifest.json"])
    content["nodes"][0]["items"] = [
        {
            "name": name,
            "status": "ok",
            "bytes": len(text.encode()),
            "sha256": hashlib.sha256(text.encode()).hexdigest(),
            "command": FSTAB_COMMAND,
        }
        for name, text in files.items()
    ]
    node_files = {f"node02/{name}": text for name, text in files.items()}
    return write(folder, node_files | DESCRIPTION | {"manifest.json": json.dumps(content, indent=1)})


def save_on_windows(path, encoding):
    path.write_bytes(path.read_text().replace("\n", "\r\n").encode(encoding))


@pytest.fixture
def converted(monkeypatch):
    """The names of the files whose text was converted."""
    names, restore = [], file_kinds.restore

    def recording_restore(path, *arguments):
        text = restore(path, *arguments)
        names.extend([path.name] if text else [])
        return text

    monkeypatch.setattr(file_kinds, "restore", recording_restore)
    return names


@pytest.mark.parametrize("encoding", [None, "utf-8", "utf-8-sig", "utf-16"])
def test_a_shortened_log_is_named_however_the_manifest_was_saved(tmp_path, encoding):
    write(bundle(tmp_path, LOG), {"node02/pacemaker.log": RESULT})
    if encoding:
        save_on_windows(tmp_path / "manifest.json", encoding)
    status, text = shown(tmp_path)
    assert status == 3
    assert "shorter than when they were collected: node02/pacemaker.log" in text


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_bundle_that_passed_through_windows_is_read(tmp_path, encoding):
    for path in bundle(tmp_path, LOG).rglob("*.*"):
        save_on_windows(path, encoding)
    data, problems = read(tmp_path)
    assert (failed(data), problems) == (["r_ip"], [])


@pytest.mark.parametrize(
    "damage",
    [lambda text: text[:200], lambda _: "", lambda text: "\0" * len(text), lambda text: text.replace('"node02"', "[]")],
    ids=["cut", "emptied", "zeroed", "wrong type"],
)
def test_a_damaged_manifest_gets_a_warning(tmp_path, damage):
    path = bundle(tmp_path, LOG) / "manifest.json"
    path.write_text(damage(path.read_text()))
    status, text = shown(tmp_path)
    assert status == 3
    assert "manifest.json: damaged, so files that are missing or shortened go unnoticed" in text
    assert "r_ip" in text


def test_the_manifest_of_another_program_is_not_called_damaged(tmp_path):
    assert read(write(tmp_path, {"manifest.json": '{"name": "shop', "node02/pacemaker.log": RESULT}))[1] == []


def test_collected_outputs_are_not_taken_for_terminal_recordings(tmp_path, converted):
    read(bundle(tmp_path, LOG | {"jobs.txt": f"0 3 * * * root {FSTAB_COMMAND}\n"}))
    assert converted == []


def test_colours_are_removed_from_a_collected_log(tmp_path):
    data, _ = read(bundle(tmp_path, {"pacemaker.log": RESULT.replace("r_ip on", "\x1b[1mr_ip\x1b[0m on")}))
    assert failed(data) == ["r_ip"]


def test_a_file_that_was_replaced_by_a_paste_is_restored(tmp_path, converted):
    write(bundle(tmp_path, LOG), {"node02/pacemaker.log": f"<html><body><pre>\n{RESULT * 20}</pre></body></html>\n"})
    assert failed(read(tmp_path)[0]) == ["r_ip"]
    assert converted == ["pacemaker.log"]


def test_an_earlier_report_is_skipped_without_being_converted(tmp_path, converted):
    events = "time,node,message\n" + "2026-11-23T02:01:35+00:00,node02,Result of start operation\n" * 5
    read(write(tmp_path / "alone", {"events.csv": events, "pacemaker.log": RESULT}))
    assert converted == ["events.csv"]
    data, _ = read(write(bundle(tmp_path / "bundle", LOG), {"events.csv": events}))
    assert converted == ["events.csv"]
    assert "ha-report" in inputs(data)["events.csv"].skipped
