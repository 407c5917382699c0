"""-Z replaces what ha-report wrote, but neither a person's edits nor the command's own input."""

import json
import os
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.errors import DestinationExists
from ha_report.files.edited_texts import is_edited, marked_as_draft
from ha_report.files.reservation import reserved
from ha_report.fleet.report import check_destination as check_fleet_destination
from ha_report.fleet.report_page import SCHEMA
from tests.fleet.indexing import index
from tests.fleet.small_bundles import DEMO, result, small_bundle
from tests.reading.sources import write

NOTE = "Customers could not order.\n"


def run(*words):
    return CliRunner().invoke(main, words, catch_exceptions=False)


@pytest.fixture(autouse=True)
def _inputs(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    small_bundle(tmp_path / "bundle", result())
    shutil.copy(DEMO / "node01/cib.xml", "bundle")


def test_an_edited_postmortem_is_saved_and_a_mere_draft_is_not():
    run("analyze", "bundle", "-o", "out")
    assert "edited" not in run("analyze", "bundle", "-o", "out", "-Z").stderr
    assert not list(Path().glob("*.md"))
    edited = Path("out/postmortem.md").read_text() + NOTE
    Path("out/postmortem.md").write_text(edited)
    assert "saved as out.postmortem-1.md" in run("analyze", "bundle", "-o", "out", "-Z").stderr
    assert Path("out.postmortem-1.md").read_text() == edited
    assert NOTE not in Path("out/postmortem.md").read_text()


@pytest.mark.parametrize(
    ("command", "text", "copy"),
    [("analyze", "out/report.md", "out.report-1.md"), ("share", "out.txt", "out.edited-1.txt")],
)
def test_a_text_for_pasting_is_saved_only_if_it_was_edited(command, text, copy):
    words = command, "bundle/pacemaker.log", "-o", "out", "-Z", "-q"
    run(*words)
    assert "edited" not in run(*words).stderr
    assert not Path(copy).exists()
    edited = NOTE + Path(text).read_text()
    Path(text).write_text(edited)
    assert f"saved as {copy}" in run(*words).stderr
    assert Path(copy).read_text() == edited
    assert NOTE not in Path(text).read_text()


def test_a_text_whose_checksum_is_gone_is_saved():
    run("analyze", "bundle", "-o", "out")
    Path("out/index.html").unlink()
    assert "saved as out.report-1.md" in run("analyze", "bundle", "-o", "out", "-Z").stderr


@pytest.mark.parametrize(
    ("words", "taken"),
    [
        ("analyze bundle -o out -Z", "out"),
        ("analyze bundle -o out --anonymize", "out.map.json"),
        ("demo out", "out"),
        ("share bundle -o out -Z", "out.tar.gz"),
        ("share bundle -o out", "out.map.json"),
        ("redact bundle out.tar.gz", "out.tar.gz"),
        ("redact bundle out.tar.xz --anonymize", "out.map.json"),
        ("audit bundle -o out.html", "out.html"),
        ("diff bundle bundle -o out", "out.html"),
        ("fleet report index -o out", "out"),
    ],
)
def test_no_command_writes_what_another_run_is_writing(words, taken):
    with reserved(Path(taken)):
        done = run(*words.split())
    assert (done.exit_code, f"Another run of ha-report is writing {taken}." in done.stderr) == (1, True)
    assert list(Path().iterdir()) == [Path("bundle")]


def test_a_directory_is_reserved_even_if_nothing_can_be_put_beside_it(monkeypatch):
    monkeypatch.setattr(os, "access", lambda *_: False)  # root may write anywhere
    with reserved(Path("bundle")):
        assert list(Path().iterdir()) == [Path("bundle")]
        with pytest.raises(DestinationExists, match="Another run"), reserved(Path("bundle")):
            pass


def test_a_reservation_inside_the_source_is_no_input():
    run("analyze", "bundle", "-o", "bundle/out")
    assert ".lock" not in Path("bundle/out/report.json").read_text()
    run("redact", "bundle", "bundle/clean")
    assert not list(Path().rglob("*.lock"))


def test_the_draft_of_an_earlier_release_is_recognised():
    Path("old.md").write_text(marked_as_draft("# Draft\n").replace("keeps it", "collect keeps it on a retry"))
    assert not is_edited(Path("old.md"))


@pytest.mark.long
def test_the_report_on_a_fleet_saves_edited_postmortems_and_spares_its_index():
    index(Path("index"), "bundle")
    run("fleet", "report", "index", "-o", "out")
    [postmortem] = Path("out").rglob("postmortem.md")
    postmortem.write_text(NOTE)
    assert run("fleet", "report", "index", "-o", "out", "-Z", "-q").exit_code == 0
    assert Path("out.postmortem-1.md").read_text() == NOTE
    shutil.move("index", "out")
    assert "no part of the page (index/" in run("fleet", "report", "out/index", "-o", "out", "-Z").stderr


@pytest.mark.parametrize("name", ["notes.txt", "bundles/shop.tar.gz", "clusters/1-shop/notes.txt"])
def test_the_report_on_a_fleet_is_not_replaced_with_the_files_that_were_added_to_it(name):
    write(Path("out"), {"fleet.json": json.dumps({"schema": SCHEMA}), "clusters/1-shop/report.md": "", name: NOTE})
    with pytest.raises(DestinationExists, match=name):
        check_fleet_destination(Path("out"), force=True)
    Path("out", name).unlink()
    check_fleet_destination(Path("out"), force=True)


@pytest.mark.parametrize(
    "words",
    [["audit", "bundle/cib.xml"], ["audit", "bundle"], ["audit", "link.xml"], ["diff", "bundle", "bundle/cib.xml"]],
    ids=" ".join,
)
def test_a_page_is_not_written_over_a_source(words):
    Path("link.xml").symlink_to("bundle/cib.xml")
    done = run(*words, "-o", "bundle/cib.xml", "-Z")
    assert (done.exit_code, "is among the sources" in done.stderr) == (1, True)
    assert Path("bundle/cib.xml").read_bytes() == (DEMO / "node01/cib.xml").read_bytes()


def test_an_earlier_page_inside_the_source_is_replaced():
    for _ in range(2):
        assert "Wrote bundle/audit.html" in run("audit", "bundle", "-o", "bundle", "-Z").stderr


def test_an_index_needs_a_directory_of_its_own():
    done = run("fleet", "index", "bundle", "--into", "bundle")
    assert (done.exit_code, "Choose an empty or new directory" in done.stderr) == (1, True)


def test_a_name_that_is_not_in_utf8_is_accepted_or_explained():
    name = os.fsdecode(b"caf\xe9")
    assert "is not in UTF-8" in run("fleet", "index", "bundle", "--into", name).stderr
    assert not Path(name).exists()
    assert run("share", "bundle/pacemaker.log", "-o", name, "-q").exit_code == 0
    assert Path(f"{name}.tar.gz").exists()


@pytest.mark.parametrize("out", ["clean", "clean.tar.gz"])
def test_redact_replaces_its_earlier_copy_only_with_force(out):
    run("redact", "bundle", out, "--anonymize")
    Path("bundle/later.txt").write_text("password=Marigold-77\n")
    refused = run("redact", "bundle", out, "--anonymize")
    assert (refused.exit_code, "--force" in refused.stderr) == (1, True)
    assert run("redact", "bundle", out, "--anonymize", "--force").exit_code == 0
    if out != "clean":
        shutil.unpack_archive(out, filter="data")
    assert Path("clean/later.txt").read_text() == "password=******\n"


@pytest.mark.parametrize("out", ["bundle", "bundle/cib.xml", ".", "other", "clean"])
def test_redact_replaces_neither_its_source_nor_a_directory_with_other_files(out):
    run("redact", "bundle", "clean")
    run("redact", "bundle", "other")
    Path("other/redaction.json").unlink()
    while not Path("clean/notes.txt").exists() or not is_newer("clean/notes.txt", "clean/redaction.json"):
        Path("clean/notes.txt").write_text(NOTE)
    files = {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}
    assert run("redact", "bundle", out, "--force").exit_code == 1
    assert {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()} == files


def test_redact_keeps_a_directory_that_was_moved_into_its_copy():
    Path("notes").mkdir()
    Path("notes/calls.txt").write_text(NOTE)
    run("redact", "bundle", "clean")
    Path("notes").rename("clean/notes")
    while not is_newer("clean/notes", "clean/redaction.json"):
        Path("clean/notes").touch()
    assert run("redact", "bundle", "clean", "--force").exit_code == 1
    assert Path("clean/notes/calls.txt").read_text() == NOTE


def is_newer(path, other):
    return Path(path).stat().st_ctime_ns > Path(other).stat().st_ctime_ns
