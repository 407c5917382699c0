"""Fragments of a status, as people paste them: when they count as one, and what is read of them."""

from datetime import UTC, datetime, timedelta, timezone

import pytest

from ha_report.cluster.model.core import ResourceState
from parsers.status.failed_actions import read_failure
from parsers.status.operation_results import is_failure, status_text
from parsers.status.pasted_lines import has_control_characters, restore_lines
from parsers.status.printed_times import read_time
from parsers.status.recognise import has_hints, looks_like_status
from parsers.status.resources import without_duplicates
from parsers.status.text import read, read_all

NODES = "Online: [ node01 node02 ]"
FENCED = "  * reboot of node02 failed: delegate=node01, client=crmd.95, origin=node01"
FAILURE = "* r_ip_start_0 on node01 'unknown error' (1): call=6, status=complete"
TIMES = "last-rc-change='Mon Nov 23 02:01:35 2026', queued=0ms, exec=35ms"


def snapshot_of(*lines):
    return read(lines, "status.txt", UTC)


def undecoded(*lines):
    return [source.line for source in snapshot_of(*lines).undecoded]


@pytest.mark.parametrize(
    ("text", "is_status"),
    [
        (f"Failed Fencing Actions:\n{FENCED}", True),
        ("Failed Fencing Actions:\nthere were none", False),
        ("The script returned 'ok' at last.", False),
    ],
)
def test_typical_words_make_a_status_only_in_typical_lines(text, is_status):
    assert looks_like_status(text) is is_status


@pytest.mark.parametrize(
    ("text", "expected"), [(NODES, False), (f"Stack: corosync\n{NODES}", True), ("On\x1b[1mline", True)]
)
def test_a_text_may_be_a_status_with_two_kinds_of_hints_or_with_colours(text, expected):
    assert has_hints(text) is expected


@pytest.mark.parametrize(
    ("text", "expected"), [("Online", False), ("On\x08line", True), ("^[[1mOnline", True), ("press ^[ to leave", False)]
)
def test_control_characters_are_found_also_as_a_pager_shows_them(text, expected):
    assert has_control_characters(text) is expected


def node_line(width):
    return "Online: [ ".ljust(width, "n")


@pytest.mark.parametrize(
    ("width", "joint"), [(79, " "), (80, ""), (99, " "), (119, " "), (131, " "), (132, ""), (90, "")]
)
def test_a_line_that_is_one_column_short_of_a_usual_width_was_broken_at_a_space(width, joint):
    assert [line.bare for line in restore_lines([node_line(width), "m ]"])] == [f"{node_line(width)}{joint}m ]"]


@pytest.mark.parametrize(("rest", "count"), [(" node02", 1), ("  node02", 2)])
def test_the_rest_of_a_broken_line_is_indented_by_one_space_at_most(rest, count):
    assert len(restore_lines(["  * r_ip (ocf:heartbeat:IPaddr2): Started".rjust(80), rest])) == count


def test_a_long_line_that_is_not_broken_does_not_set_the_width():
    lines = restore_lines([node_line(80), "m ]", node_line(110) + " ]", "OFFLINE: [ node03 ]"])
    assert [line.bare for line in lines] == [node_line(80) + "m ]", node_line(110) + " ]", "OFFLINE: [ node03 ]"]


def test_a_list_that_is_cut_off_does_not_swallow_the_next_line():
    nodes = snapshot_of("Online: [ node01", "OFFLINE: [ node02 ]").nodes
    assert [(node.name, node.state) for node in nodes] == [("node01", "online"), ("node02", "offline")]


def test_a_reason_that_a_mail_broke_between_words_gets_its_space_back():
    [record] = snapshot_of(
        "* r_fs_start_0 on node01 'error' (1): call=6, exitreason='No such", f"disk', {TIMES}"
    ).operations
    assert record.exit_reason == "No such disk"


def test_text_after_an_empty_line_is_no_part_of_a_failed_action():
    [record] = snapshot_of(f"{FAILURE}, exitreason='No such", "", "disk'").operations
    assert record.exit_reason is None


def test_a_line_that_adds_nothing_to_a_failed_action_is_undecoded():
    assert undecoded(f"{FAILURE},", "  what nobody knows") == [2]


@pytest.mark.parametrize(("whole", "broken"), [("complete", "comp lete"), ("02:01:35", "02:0 1:35")])
def test_a_failed_action_is_less_complete_with_a_space_in_its_status_or_time(whole, broken):
    text = f"{FAILURE}, {TIMES}"
    assert read_failure(text.replace(whole, broken)).completeness == read_failure(text).completeness - 1


def test_the_id_of_a_history_entry_names_no_failed_action():
    assert read_failure("r_ip_last_0 (node=node01, call=6, rc=1, status=complete): unknown error") is None


def test_a_fencing_in_the_very_last_line_is_read():
    [fencing] = snapshot_of("Failed Fencing Actions:", FENCED).fencings
    assert (fencing.node, fencing.status, fencing.value) == ("node02", "failed", "node01")


def test_the_name_of_a_cluster_may_begin_with_a_digit():
    cluster = snapshot_of("Cluster name: 2node", "Version: unknown").cluster
    assert (cluster.name, cluster.versions) == ("2node", {})


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        pytest.param(["Current DC: NONE", "  what nobody knows"], [2], id="after a header"),
        pytest.param([f"{FAILURE}, {TIMES}", "  what nobody knows"], [2], id="after a failed action"),
        pytest.param(["WARNINGS:", "Corosync and pacemaker node names do not match"], [], id="a warning of pcs"),
        pytest.param(["Active Resources:", "  * 2 (ocf:heartbeat:IPaddr2): Active node01"], [], id="a count by agent"),
        pytest.param(["Active Resources:", "  * Replica[0]"], [], id="a replica"),
        pytest.param(["Node Attributes:", "* Node node01:", "  + what nobody knows"], [3], id="among attributes"),
    ],
)
def test_only_unknown_lines_within_a_status_are_undecoded(lines, expected):
    assert undecoded(*lines) == expected


def test_an_empty_line_ends_the_resources_of_a_node_but_not_its_attributes():
    snapshot = snapshot_of(
        "Node node01: online", "", "r_ip (ocf::heartbeat:IPaddr2): Stopped",
        "Node Attributes:", "* Node node01:", "", "  + site : east",
    )  # fmt: skip
    assert [(resource.id, resource.node) for resource in snapshot.resources] == [("r_ip", None)]
    assert snapshot.attributes == {"node01": {"site": "east"}}


def test_only_the_name_of_a_guest_loses_the_host_behind_it():
    snapshot = snapshot_of(
        "GuestOnline: [ vm@node01 ]",
        "RemoteOnline: [ db@east ]",
        "Node Attributes:",
        "* Node vm@node01:",
        "* Node db@east:",
    )
    assert [node.name for node in snapshot.nodes] == list(snapshot.attributes) == ["vm", "db@east"]


@pytest.mark.parametrize("heading", ["r_ip: migration-threshold=3", "Orphan resource: r_ip", "r_ip:"])
def test_a_history_without_a_fail_count_still_has_its_failures(heading):
    snapshot = snapshot_of("Operations:", "* Node node01:", f"   {heading}", "    + (6) start: rc=1 (unknown error)")
    assert [(record.resource, record.call) for record in snapshot.operations] == [("r_ip", 6)]
    assert snapshot.fail_counts == []


@pytest.mark.parametrize(("later", "count"), [(["Online: [ b ]", "OFFLINE: [ a c ]"], 2), (["Online: [ a b c ]"], 1)])
def test_an_earlier_status_is_kept_if_each_shows_the_nodes_of_the_other_offline(later, count):
    lines = ["Stack: corosync", "Online: [ a ]", "OFFLINE: [ b c ]", "Stack: corosync", *later]
    assert len(read_all(lines, "status.txt", UTC)) == count


def test_a_resource_that_is_listed_twice_has_what_either_line_says():
    first = ResourceState("r_ip", role="Started", node="node01")
    second = ResourceState("r_ip", "ocf:heartbeat:IPaddr2", None, "node01", "g_web", blocked=True)
    assert without_duplicates([first, second]) == [second._replace(role="Started")]


def test_an_execution_status_of_a_later_version_is_unknown_and_a_failure():
    assert status_text(99) == "UNKNOWN!"
    assert is_failure("start", 0, 0, 99, 0)


@pytest.mark.parametrize(("rc", "status"), [(1, -1), (1, 1), (193, 0), (193, 4)])
def test_a_pending_or_cancelled_operation_is_no_failure(rc, status):
    assert not is_failure("start", 0, rc, status, 0)


def test_an_iso_time_without_an_offset_is_in_the_zone_of_the_node():
    tokyo = timezone(timedelta(hours=9))
    assert read_time("2026-11-23 11:00:00", tokyo) == datetime(2026, 11, 23, 2, tzinfo=UTC).timestamp() * 1e6
