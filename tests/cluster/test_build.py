"""The data has the last known state of the cluster: that of the best status, else what follows from the logs."""

import pytest

from ha_report.cluster.cluster_data import FileFacts, Readings, with_original_lines
from ha_report.cluster.line_map import LineMap, in_original_lines
from ha_report.cluster.model.core import ClusterFacts, FailCount, InputFile, NodeState, ResourceState, Snapshot, Source
from ha_report.incidents.story.outdated import is_older_than_logs, is_outdated
from ha_report.reading.build import build
from tests.reports.sample_data import NO_ROUTE, START
from tests.support.excerpts import BEGIN, at, controller, corosync, line, result, start, stop

RED = [NodeState("red", "online")]
BLUE = [NodeState("blue", "online")]
WEB = [ResourceState("web", role="Started", node="red")]
COUNTS = [FailCount("web", "red", "1")]


def of_snapshots(*snapshots):
    return build([], Readings(snapshots=list(snapshots)))


def test_snapshots_are_sorted_by_time_and_then_by_precision():
    data = of_snapshots(
        Snapshot("a", "cib", at(60)),
        Snapshot("b", "crm_mon-xml", at(0)),
        Snapshot("c", "crm_mon-text", at(0)),
        Snapshot("d", "cib", at(0)),
        Snapshot("e", "crm_mon-xml"),
    )
    assert [snapshot.file for snapshot in data.snapshots] == ["e", "d", "c", "b", "a"]


def test_the_nodes_are_those_of_crm_mon_though_a_cib_or_an_excerpt_is_later():
    data = of_snapshots(
        Snapshot("status", "crm_mon-text", at(0), nodes=RED),
        Snapshot("cib", "cib", at(60), nodes=BLUE),
        Snapshot("excerpt", "crm_mon-text", at(120)),
    )
    assert data.nodes == RED


def test_an_excerpt_without_nodes_gives_the_resources():
    assert of_snapshots(Snapshot("excerpt", "crm_mon-text", resources=WEB)).resources == WEB


@pytest.mark.parametrize(("later", "counts"), [({}, COUNTS), ({"nodes": RED}, [])])
def test_fail_counts_hold_until_a_later_status_shows_the_nodes_without_them(later, counts):
    earlier = Snapshot("a", "crm_mon-text", at(0), fail_counts=COUNTS)
    assert of_snapshots(earlier, Snapshot("b", "crm_mon-text", at(60), **later)).fail_counts == counts


def test_quorum_is_that_of_the_last_snapshot_that_shows_it():
    states = enumerate([True, False, None])
    snapshots = [Snapshot("a", "crm_mon-text", at(second), ClusterFacts(quorum=quorum)) for second, quorum in states]
    assert of_snapshots(*snapshots).cluster.quorum is False


def test_events_are_in_order_of_time_and_those_without_one_last():
    events = [START._replace(time_us=time_us, line=number) for number, time_us in enumerate([None, at(9), at(1)], 1)]
    assert [event.line for event in build([], Readings(events=events)).event_rows] == [3, 2, 1]


def test_facts_are_in_order_of_time_and_those_without_one_first():
    facts = [FileFacts(file, None, time_us, None) for file, time_us in (("a", at(9)), ("b", at(1)), ("c", None))]
    assert [file.file for file in build([], Readings(facts=facts)).facts] == ["c", "b", "a"]


def test_the_window_is_from_the_first_to_the_last_time_of_any_file():
    inputs = [
        InputFile("a", first_time_us=at(5), last_time_us=at(90)),
        InputFile("b", first_time_us=at(0), last_time_us=at(60)),
        InputFile("hosts"),
    ]
    assert build([], Readings(inputs=inputs)).window_us == (at(0), at(90))


@pytest.mark.parametrize(
    ("file", "marks"),
    [(InputFile("red/STOPPED"), True), (InputFile("a.txt", format="cluster-stopped"), True), (InputFile("a"), False)],
)
def test_a_file_marks_a_stopped_cluster_by_its_name_or_by_its_content(file, marks):
    assert file.marks_stopped_cluster is marks


@pytest.mark.parametrize(
    ("role", "node", "runs"),
    [("Started", None, True), ("Stopping", "red", True), ("Stopped", "red", False), (None, None, False)],
)
def test_an_instance_runs_by_its_role_or_while_it_has_a_node_and_is_not_stopped(role, node, runs):
    assert ResourceState("web", role=role, node=node).runs is runs


def test_without_a_status_nodes_and_resources_are_listed_by_name(read):
    data = read(start(0, "web", "red"), start(5, "web", "blue"), start(9, "db", "red"))
    assert [node.name for node in data.nodes] == ["blue", "red"]
    assert [(state.id, state.node) for state in data.resources] == [("db", "red"), ("web", "blue"), ("web", "red")]


@pytest.mark.parametrize(("rc", "role"), [(0, "Started"), (7, None), (8, "Promoted")])
def test_without_a_status_the_last_monitor_gives_the_role(read, rc, role):
    assert [state.role for state in read(start(0), result(10, "monitor", rc)).resources] == [role]


def test_the_latest_result_gives_the_role_wherever_it_stands_in_the_files():
    results = [("stop", at(9)), ("start", at(1))]
    events = [START._replace(operation=operation, rc=0, time_us=time_us) for operation, time_us in results]
    assert [state.role for state in build([], Readings(events=events)).resources if state.runs] == []


@pytest.mark.parametrize(
    ("lines", "stack"),
    [
        ([], None),
        ([corosync(1, "red", "[QUORUM] Members[2]: 1 2")], "corosync"),
        ([controller(1, "red", "Connecting to corosync cluster layer")], "corosync"),
        ([line(1, "red", "heartbeat", "WARN: node blue: is dead")], "Heartbeat"),
        (
            [corosync(1, "red", "[QUORUM] Members[2]: 1 2"), line(2, "red", "heartbeat", "WARN: node blue: is dead")],
            None,
        ),
    ],
)
def test_the_stack_is_the_only_one_that_logs_or_is_named(read, lines, stack):
    assert read(start(0), *lines).cluster.stack == stack


@pytest.mark.parametrize(
    ("text", "quorum"),
    [
        ("Quorum lost | membership=20 members=1", False),
        ("Quorum acquired | membership=24 members=2", True),
        ("crmd_ccm_msg_callback: Quorum (re)attained after event=NEW MEMBERSHIP (id=4)", True),
    ],
)
def test_without_a_status_quorum_is_what_was_logged_last(read, text, quorum):
    assert read(controller(0, "red", "Quorum lost"), controller(9, "red", text)).cluster.quorum is quorum


def test_what_happened_with_the_first_line_of_the_logs_is_neither_older_nor_outdated(read):
    data = read(start(0), stop(10), start(20))
    assert [is_older_than_logs(data, time_us) for time_us in (at(0) - 1, at(0))] == [True, False]
    assert not is_outdated(data, NO_ROUTE._replace(resource="web", time=BEGIN))
    assert not is_outdated(data, NO_ROUTE._replace(resource="web", time=None))


def test_lines_that_kept_their_position_can_still_be_quoted(read):
    data = with_original_lines(read(start(0)))
    assert data.quotes.evidence(Source("messages", 1)).text == start(0).rstrip()


def line_map(*originals):
    lines = LineMap()
    for original in originals:
        lines.add(original)
    return lines


@pytest.mark.parametrize(("originals", "needed"), [([1, 2, 3], False), ([1, 3, 4, 4, 9], True)])
def test_a_map_gives_the_original_lines_and_is_needed_only_if_one_differs(originals, needed):
    lines = line_map(*originals)
    assert [lines.original(number) for number in range(1, len(originals) + 1)] == originals
    assert lines.is_needed is needed


def test_only_rows_of_a_restored_file_get_other_lines():
    rows = [Source("mail.txt", 2), Source("messages", 2)]
    assert in_original_lines(rows, {"mail.txt": line_map(1, 5)}) == [Source("mail.txt", 5), Source("messages", 2)]
