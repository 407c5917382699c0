"""Events, steps, cards and results as all outputs get them."""

import errno
from datetime import timedelta, timezone
from pathlib import Path

import pytest

from ha_report.answer.event_importance import by_column, event_table
from ha_report.cluster.model.core import FailCount, NodeState, ResourceState, Snapshot
from ha_report.errors import UserError
from ha_report.incidents.input_record import input_record
from ha_report.views.event_excerpt import excerpt_of
from ha_report.views.node_cards import node_cards
from reports.content.node_cards import counts_by_node, counts_by_resource
from reports.report_folder import check_destination, write_error
from reports.text.formatting import iso_time, result_text, window_text
from tests.reports.sample_data import BEGIN, FAILED_START, cluster_data, event, log, result
from tests.reports.timeline.timelines import second


@pytest.mark.parametrize(
    ("operation", "interval_ms", "weight"), [("start", 0, 2), ("monitor", 10_000, 2), ("monitor", 0, 1)]
)
def test_the_result_of_a_probe_matters_less_than_that_of_other_operations(operation, interval_ms, weight):
    assert event_table(by_column([result(1, "node01", operation, 0, 1, interval_ms=interval_ms)])).weight == (weight,)


def test_an_event_is_about_its_node_or_else_about_its_writer():
    assert event_table(by_column([event(1, "x", node="node02"), event(2, "x", node=None)])).node == ("node02", "node01")


def test_the_duplicate_with_subsecond_time_wins_over_a_longer_one():
    [merged] = excerpt_of(
        event_table(by_column([event(1, "Quorum lost | members=1"), event(1.5, "Quorum lost", line=2)]))
    ).shown
    assert (merged.row.time, merged.row.text) == (second(1.5), "Quorum lost")


def test_an_excerpt_prefers_the_events_of_any_incident_and_is_in_order_of_time():
    events = [event(minute * 60, f"event {minute}", resource=f"r{minute}") for minute in range(100)]
    excerpt = excerpt_of(
        event_table(by_column(events)), [(events[first].time_us, events[first + 2].time_us) for first in (90, 60)]
    )
    assert [merged.numbers[0] for merged in excerpt.shown] == [*range(100)]
    assert [merged.numbers[0] for merged in excerpt.key_events] == [60, 61, 90, 91]


def test_a_time_of_another_zone_is_written_in_utc():
    assert iso_time(BEGIN.astimezone(timezone(timedelta(hours=9)))) == "2026-11-23T02:01:00+00:00"


def test_a_window_within_one_second_is_one_time():
    assert window_text((second(1.1), second(1.9))) == "2026-11-23 02:01:01 UTC"


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, "error (rc 1)"),
        ({"status": "Timed Out"}, "Timed Out (rc 1)"),
        ({"rc": 7, "rc_text": None}, "not running (rc 7)"),
        ({"rc": None, "rc_text": None}, "result unknown"),
    ],
)
def test_a_result_is_its_status_or_else_the_words_of_its_code(changes, expected):
    assert result_text(FAILED_START._replace(**changes)) == expected


def test_a_card_knows_whether_a_snapshot_shows_its_node():
    made = cluster_data(nodes=[NodeState("node01", "online")], inputs=[log("node02/ha-log", "node02", events=1)])
    assert [(card.node.name, card.from_snapshot) for card in node_cards(made, ())] == [
        ("node01", True),
        ("node02", False),
    ]


def test_neither_a_cib_nor_a_status_without_nodes_shows_which_failures_are_still_listed():
    nodes = [NodeState("node01", "online")]
    snapshots = [
        Snapshot("cib.xml", "cib", nodes=nodes),
        Snapshot("part.txt", "crm_mon-text"),
        Snapshot("crm_mon.txt", "crm_mon-text", nodes=nodes),
    ]
    assert input_record(cluster_data(snapshots=snapshots)).status_files == {"crm_mon.txt"}


def test_an_instance_has_its_fail_counts_and_those_of_its_clone_in_the_order_of_the_status():
    counts = [FailCount("db", "node01", "1"), FailCount("db:0", "node02", "2"), FailCount("db", "node03", "3")]
    found = counts_by_node(ResourceState("db:0"), counts_by_resource(counts))
    assert list(found.items()) == [("node01", "1"), ("node02", "2"), ("node03", "3")]


def test_a_folder_that_is_in_the_way_is_refused_with_the_name_of_its_first_file(tmp_path):
    for name in "mnoapqrstuvw":
        (tmp_path / f"{name}.txt").touch()
    with pytest.raises(UserError, match=r"other things than a report \(a\.txt\)"):
        check_destination(tmp_path, force=True)


@pytest.mark.parametrize(("file", "place"), [(None, ""), ("out", ""), ("out/report.md", " (out/report.md)")])
def test_an_error_of_writing_names_the_file_unless_it_is_the_folder_itself(file, place):
    error = write_error(Path("out"), OSError(errno.ENOSPC, "No space left on device", file))
    assert str(error).splitlines()[0] == f"out could not be written: No space left on device{place}."
