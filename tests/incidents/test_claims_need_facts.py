"""The list and the chart claim no more than the files show.  Each bundle's truth.md says what happened."""

import json
from functools import cache

import pytest

from ha_report.history.run_intervals import possibly_running_periods
from tests.reports.postmortem.web_cluster import report_of
from tests.support.cluster_data import copied, data_of, unpack_archives
from tests.support.outputs import printed, unwrapped
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def folder_of(case):
    return ROOT / "tests/data/incidents" / case / "in"


def listing_of(folder):
    return json.loads(printed("list", folder, "--format", "json"))


def most_planned(listing):
    return {row["service"]: row["planned_seconds"]["most"] for row in listing["services"]}


@cache
def chart_of(case):
    timeline = report_of(folder_of(case)).timeline
    return {lane.name: [bar.state for bar in lane.bars] for lane in (*timeline.nodes, *timeline.resources)}


def rewrite_logs(folder, old, new):
    unpack_archives(folder)
    for file in [*folder.rglob("*.log"), *folder.rglob("*.txt")]:
        file.write_text(file.read_text().replace(old, new))


def test_a_move_is_not_put_down_to_a_later_shutdown():
    move, shutdown = listing_of(folder_of("healthy-move-then-shutdown"))["planned"]
    assert "imke told the cluster to move g_plant" in move["title"]
    assert move["response"] == "moved g_plant to node02"
    assert "node01 left" in shutdown["title"]
    assert shutdown["services"] == []


@pytest.mark.parametrize("setting", ['name="maintenance" value="true"', 'name="is-managed" value="false"'])
def test_an_unmanaged_service_is_planned_work_of_unknown_downtime(setting):
    with copied(folder_of("healthy-resource-maintenance")) as folder:
        rewrite_logs(folder, 'name="maintenance" value="true"', setting)
        listing = listing_of(folder)
    assert [row["service"] for row in listing["planned"][0]["services"]] == ["metering"]
    assert most_planned(listing) == {"metering": None, "g_plant": 0}


def test_unseen_time_is_not_booked_as_planned_without_planned_work():
    assert most_planned(listing_of(folder_of("power-loss-lock-file-on-spare"))) == {"metering": None, "g_plant": None}


@pytest.mark.parametrize("command", ["list", "show"])
def test_a_node_that_could_not_be_collected_is_named(command):
    assert "files of node01 are missing" in unwrapped(printed(command, folder_of("power-loss-lock-file-on-spare")))
    assert "missing" not in printed(command, folder_of("healthy-move-then-shutdown"))


@pytest.mark.parametrize("command", ["list", "show"])
def test_missing_files_are_mentioned_once(command):
    text = unwrapped(printed(command, folder_of("wrong-node-powered-off")))
    assert text.count("files of node01 are missing") == 1
    assert "No logs from node01" not in text
    assert "no cluster messages from node02" in unwrapped(printed(command, folder_of("read-only-disk-no-spare")))


@pytest.mark.parametrize(
    ("case", "group"),
    [
        ("healthy-move-then-shutdown", "g_plant"),
        ("power-loss-name-unresolved-on-spare", "g_lifts"),
        ("file-moved-then-crash", "g_lifts"),
    ],
)
def test_a_group_does_not_run_in_part_because_a_member_has_not_been_seen_yet(case, group):
    assert "part" not in chart_of(case)[group]


def test_the_view_of_a_former_dc_makes_no_node_unclean():
    chart = chart_of("link-lost-then-service-killed")
    assert {*chart["node02"], *chart["node03"]} == {"online"}
    assert "fenced" in chart["node01"]


@pytest.mark.parametrize(
    ("case", "lane"),
    [
        ("port-taken-standby-ended", "g_plant"),
        ("file-unreadable-on-all-nodes", "g_plant"),
        ("three-nodes-three-obstacles", "metering"),
    ],
)
def test_a_unit_that_exited_in_its_start_is_down(case, lane):
    states = chart_of(case)[lane]
    assert "down" in states
    assert "possibly" not in states


def test_the_exit_of_another_unit_leaves_it_possibly_running():
    with copied(folder_of("port-taken-standby-ended")) as folder:
        rewrite_logs(folder, "Cluster Controlled dosing", "Cluster Controlled other")
        with data_of(folder) as data:
            assert [period.resource for period in possibly_running_periods(data)] == ["dosing"]
