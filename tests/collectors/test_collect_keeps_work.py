"""`collect` destroys neither what a person has written nor another run's bundle, and old scripts still run."""

import tarfile
from datetime import UTC, datetime

import pytest

from collectors.description import description
from ha_report.commands import collect as command
from ha_report.commands import kept_edits
from ha_report.errors import DestinationExists
from ha_report.files.bundle_format import Manifest, NodeRecord
from ha_report.files.edited_texts import marked_as_draft
from ha_report.files.reservation import reserved
from tests.collectors.collecting import nodes_of

NOTE = "Customers could not order.\n"


@pytest.fixture
def bundles(tmp_path):
    """A bundle, and the one that is to replace it, each with a draft."""
    for name in ("incident", "new"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "postmortem.md").write_text(marked_as_draft(f"# Draft of {name}\n"))
    return tmp_path / "incident", tmp_path / "new"


def test_an_untouched_draft_gives_way_to_the_new_one(bundles, capsys):
    kept_edits.carry_over(*bundles)
    assert (bundles[1] / "postmortem.md").read_text().startswith("# Draft of new\n")
    assert not capsys.readouterr().err


@pytest.mark.parametrize(
    "edit",
    [lambda text: text + NOTE, lambda text: text.replace("Draft", "Story"), lambda _: NOTE],
    ids=["appended", "same length", "no checksum"],
)
def test_any_edit_is_kept(bundles, edit, capsys):
    old, new = (folder / "postmortem.md" for folder in bundles)
    old.write_text(edit(old.read_text()))
    kept_edits.carry_over(*bundles)
    assert new.read_text() == old.read_text()
    assert "so it was kept" in capsys.readouterr().err


def test_an_edit_is_kept_outside_an_anonymized_bundle(bundles, tmp_path):
    (bundles[0] / "postmortem.md").write_text(NOTE)
    (tmp_path / "incident.postmortem-1.md").write_text("earlier")
    kept_edits.save_beside(bundles[0])
    assert NOTE not in (bundles[1] / "postmortem.md").read_text()
    assert [path.read_text() for path in sorted(tmp_path.glob("*.md"))] == ["earlier", NOTE]


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.parametrize("options", [[], ["--no-report"]])
def test_a_retry_keeps_the_edited_postmortem_in_the_bundle_and_its_archive(collect_in_process, collect, log, options):
    assert collect_in_process("-n", "node01 refused", "-l", str(log), "x").exit_code == 3
    postmortem = collect.here / "x/postmortem.md"
    edited = postmortem.read_text() + NOTE
    postmortem.write_text(edited)
    (collect.fake / "mended").touch()
    collect_in_process("--retry", "x", *options)
    assert nodes_of(collect.here / "x")["refused"]["state"] == "complete"
    assert postmortem.read_text() == edited
    with tarfile.open(collect.here / "x.tar.xz") as archive:
        assert archive.extractfile("x/postmortem.md").read().decode() == edited


@pytest.mark.parametrize("old", ["[...]\n", "[short problem description]", "Please", "  cluster:"])
def test_a_description_is_saved_only_if_it_was_filled_in(tmp_path, old):
    now = datetime.now(UTC)
    blank = description(Manifest("1", None, now, now, now, nodes=[NodeRecord("node01")]))
    (tmp_path / "x").mkdir()
    for text in (blank, blank.replace(old, NOTE + old)):
        (tmp_path / "x/description.txt").write_text(text)
        kept_edits.save_description(tmp_path / "x")
    assert [path.read_text() for path in tmp_path.glob("x.description-*.txt")] == [text]


def test_a_retry_saves_an_edited_ticket_beside_the_bundle(bundles, tmp_path):
    (bundles[0] / "report.md").write_text(NOTE)
    kept_edits.carry_over(*bundles)
    assert (tmp_path / "incident.report-1.md").read_text() == NOTE


def test_a_destination_is_reserved_only_while_a_run_writes_it(tmp_path):
    with reserved(tmp_path / "x"), reserved(tmp_path / "y"):
        locks = list(tmp_path.iterdir())
        with pytest.raises(DestinationExists, match="Another run"), reserved(tmp_path / "x"):
            pass
    assert not list(tmp_path.iterdir())
    for lock in locks:  # as after a crash
        lock.touch()
    with reserved(tmp_path / "x"):
        pass


@pytest.mark.parametrize("options", [[], ["-Z"]])
def test_a_second_run_fails_before_it_logs_in(collect_in_process, collect, options):
    with reserved(collect.here / "x"):
        result = collect_in_process("-n", "node01", *options, "x")
    assert result.exit_code == 1
    assert "Another run of ha-report is writing x." in result.stderr
    assert not (collect.fake / "arguments").exists()


def test_what_appears_while_the_nodes_are_looked_up_is_not_replaced(collect_in_process, collect, monkeypatch):
    plan = command.fresh_job

    def slow_plan(*arguments):
        job = plan(*arguments)
        (collect.here / "x").mkdir()
        (collect.here / "x/notes").write_text(NOTE)
        return job

    monkeypatch.setattr(command, "fresh_job", slow_plan)
    assert collect_in_process("-n", "node01", "x").exit_code == 1
    assert (collect.here / "x/notes").read_text() == NOTE


def test_the_needless_options_of_hb_report_get_a_note_each(capsys):
    options = command.parse_options(["-ACDM", "-L", "CRIT:", "-L", "ERROR:", "-e", "vim", "-n", "a", "incident"])
    assert options == command.parse_options(["-n", "a", "incident"])
    notes = {line.split()[1]: line for line in capsys.readouterr().err.splitlines()}
    assert sorted(notes) == ["-A", "-C", "-D", "-L", "-M", "-e"]
    assert "--ssh-command" in notes["-e"]
