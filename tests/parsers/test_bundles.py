"""Which files are read, and whose they are."""

import os

import pytest

from parsers.bundle_layouts import LAYOUTS, layout_of
from parsers.source_files import files_of


@pytest.mark.parametrize("row", LAYOUTS, ids=lambda row: row.name)
def test_a_layout_is_known_by_its_example_and_no_earlier_row_claims_it(row):
    assert layout_of(["README", *row.example.split("/")]) == row


def test_a_file_also_reached_by_a_link_is_read_once(tmp_path):
    (tmp_path / "a").write_text("x")
    os.link(tmp_path / "a", tmp_path / "b")
    (tmp_path / "c").symlink_to("a")
    assert [(file.name, file.same_as) for file in files_of(tmp_path, "")] == [("a", None), ("b", "a"), ("c", "a")]


def test_deduplicated_files_of_two_nodes_are_both_read(tmp_path):
    for node in ("node01", "node02"):
        (tmp_path / node).mkdir()
    (tmp_path / "node01/cib.xml").write_text("<cib/>")
    os.link(tmp_path / "node01/cib.xml", tmp_path / "node02/cib.xml")
    assert [file.same_as for file in files_of(tmp_path, "")] == [None, None]


def test_a_link_out_of_the_bundle_is_named_and_not_followed(tmp_path):
    (tmp_path / "in").mkdir()
    (tmp_path / "secret").write_text("x")
    (tmp_path / "in" / "link").symlink_to("../secret")
    [file] = files_of(tmp_path / "in", "")
    assert file.unreadable == "a link that points outside the bundle"


def test_a_link_that_is_named_itself_is_followed(tmp_path):
    """/var/log/ha-log may lead to a larger disk."""
    (tmp_path / "in").mkdir()
    (tmp_path / "disk").write_text("x")
    (tmp_path / "in" / "ha-log").symlink_to("../disk")
    [file] = files_of(tmp_path / "in" / "ha-log", "")
    assert file.unreadable is None


def test_links_to_nowhere_and_to_themselves_are_named(tmp_path):
    (tmp_path / "lost").symlink_to("gone")
    (tmp_path / "round").symlink_to("round")
    assert all(file.unreadable for file in files_of(tmp_path, ""))


def test_a_pipe_is_not_opened(tmp_path):
    """crm report hung on a named pipe in /var/log once (bsc#1121912)."""
    os.mkfifo(tmp_path / "pipe")
    [file] = files_of(tmp_path, "")
    assert file.unreadable == "not a regular file"


def test_folders_are_read_in_the_order_of_their_names(tmp_path):
    for number in (3, 7, 1, 5, 2, 6, 4):
        (tmp_path / f"node{number}").mkdir()
        (tmp_path / f"node{number}" / "ha-log").write_text("x")
    assert [file.name for file in files_of(tmp_path, "")] == [f"node{number}/ha-log" for number in range(1, 8)]


def test_a_single_file_has_the_name_that_is_given_or_else_its_path(tmp_path):
    path = tmp_path / "ha-log"
    path.write_text("x")
    assert [file.name for name in ("log", "") for file in files_of(path, name)] == ["log", str(path)]


@pytest.mark.parametrize("copied", ["crm.conf", "crmsh.log", "ha-log.txt", "hb_uuid.txt"])
def test_a_file_that_collect_copies_does_not_make_a_node_the_bundle_of_another_collector(tmp_path, copied):
    for name in ("manifest.json", f"node01/{copied}", "node01/permissions.txt", "sos/sos_commands/date/date"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).touch()
    files = {file.name: file for file in files_of(tmp_path, "")}
    assert files["node01/permissions.txt"].kind == "system-listing"
    assert files["sos/sos_commands/date/date"].bundles[-1].layout.name == "sos report"
