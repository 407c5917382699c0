"""The list and the chart claim no more than the files show.  Each bundle's truth.md says what happened."""

import json
from functools import cache

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.history.run_intervals import possibly_running_periods
from tests.reports.postmortem.web_cluster import report_of
from tests.support.cluster_data import copied, data_of, unpack_archives
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def folder_of(case):
    [folder] = ROOT.glob(f"tests/data/{case}-*/in")
    return folder


def run(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False).stdout


def listing_of(folder):
    return json.loads(run("list", folder, "--format", "json"))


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
    move, shutdown = listing_of(folder_of("waterworks/03"))["planned"]
    assert "imke told the cluster to move g_plant" in move["title"]
    assert move["response"] == "moved it to node02"
    assert "node01 left" in shutdown["title"]
    assert shutdown["services"] == []


@pytest.mark.parametrize("setting", ['name="maintenance" value="true"', 'name="is-managed" value="false"'])
def test_an_unmanaged_service_is_planned_work_of_unknown_downtime(setting):
    with copied(folder_of("waterworks/09")) as folder:
        rewrite_logs(folder, 'name="maintenance" value="true"', setting)
        listing = listing_of(folder)
    assert [row["service"] for row in listing["planned"][0]["services"]] == ["metering"]
    assert most_planned(listing) == {"metering": None, "g_plant": 0}


def test_unseen_time_is_not_booked_as_planned_without_planned_work():
    assert most_planned(listing_of(folder_of("waterworks/06"))) == {"metering": None, "g_plant": None}


@pytest.mark.parametrize("command", ["list", "show"])
def test_a_node_that_could_not_be_collected_is_named(command):
    assert "files of node01 are missing" in " ".join(run(command, folder_of("waterworks/06")).split())
    assert "missing" not in run(command, folder_of("waterworks/03"))


@pytest.mark.parametrize(
    ("case", "group"), [("waterworks/03", "g_plant"), ("ski_resort/02", "g_lifts"), ("ski_resort/12", "g_lifts")]
)
def test_a_group_does_not_run_in_part_because_a_member_has_not_been_seen_yet(case, group):
    assert "part" not in chart_of(case)[group]


def test_the_view_of_a_former_dc_makes_no_node_unclean():
    chart = chart_of("waterworks/11")
    assert {*chart["node02"], *chart["node03"]} == {"online"}
    assert "fenced" in chart["node01"]


@pytest.mark.parametrize(("case", "lane"), [("01", "g_plant"), ("07", "g_plant"), ("12", "metering")])
def test_a_unit_that_exited_in_its_start_is_down(case, lane):
    states = chart_of(f"waterworks/{case}")[lane]
    assert "down" in states
    assert "possibly" not in states


def test_the_exit_of_another_unit_leaves_it_possibly_running():
    with copied(folder_of("waterworks/01")) as folder:
        rewrite_logs(folder, "Cluster Controlled dosing", "Cluster Controlled other")
        with data_of(folder) as data:
            assert [period.resource for period in possibly_running_periods(data)] == ["dosing"]
