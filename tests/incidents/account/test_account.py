"""The roles and the order of links, and that the outputs tell the same account."""

import json
import re

import pytest
from click.testing import CliRunner

from ha_report import demo
from ha_report.commands.main import main
from reports.postmortem.as_markdown import render
from tests.reports.postmortem.web_cluster import report_of
from tests.support.all_cases import STAGED, each_case
from tests.support.outputs import section
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

MORNING = demo.path("morning")
EARLY_RETURN = ROOT / "tests/data/units/back-before-the-token"
LIVE = ROOT / "tests/data/field/live"


def run(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False).stdout


def roles_and_kinds(row):
    return [(link["role"], link["facts"][0].rpartition("-")[0]) for link in row["account"]]


def test_a_crash_a_forgotten_ban_and_a_move_have_their_roles():
    listed = json.loads(run("list", MORNING, "--format", "json"))
    crash, stranded = map(roles_and_kinds, listed["incidents"])
    assert crash[:3] == [("fault", "absent"), ("response", "fenced"), ("response", "moved")]
    assert stranded == [
        ("fault", "failed"), ("obstacle", "banned"), ("obstacle", "changed"),
        ("repair", "changed"), ("response", "moved"), ("repair", "cleaned-up"),
    ]  # fmt: skip
    assert roles_and_kinds(listed["planned"][-1]) == [("trigger", "changed"), ("response", "moved")]


def test_the_timeline_of_the_postmortem_shows_each_link_once():
    text = section(render(report_of(MORNING)), "Timeline")
    for words in ("banned g_shop", "allowed g_shop", "moved from node01", "cleaned up"):
        assert text.count(words) == 1, words


def test_every_output_leads_with_the_fault_and_then_says_what_is_wrong_now():
    shown = " ".join(run("show", EARLY_RETURN).split())
    assert (
        shown.index(report_of(EARLY_RETURN).headline.text)
        < shown.index("was back before its fencing")
        < shown.index(" 1. ")
    )
    assert "spool could not stop" in json.loads(run("list", EARLY_RETURN, "--format", "json"))["incidents"][-1]["title"]
    verdict = json.loads(run("show", EARLY_RETURN, "--format", "json"))
    assert "spool could not stop" in verdict["headline"]
    assert "was back before" in verdict["other_errors"][0]


def test_the_triggers_of_a_failed_restart_are_its_two_orders():
    listed = json.loads(run("list", ROOT / "tests/data/field/live/recorded-share-hangs/in", "--format", "json"))
    stop, start = listed["incidents"][-1]["account"][:2]
    assert (stop["role"], start["role"]) == ("trigger", "trigger")
    assert "stop" in stop["text"]
    assert "to start portal" in start["text"]


def last_incident(case):
    return json.loads(run("list", LIVE / case / "in", "--format", "json"))["incidents"][-1]


def test_a_standby_is_an_obstacle_after_the_crash_of_another_node_and_not_its_trigger():
    links = roles_and_kinds(last_incident("standby-forgotten-node-dies"))
    assert links[0] == ("fault", "absent")
    assert ("obstacle", "standby") in links


def test_the_shutdowns_that_cost_the_quorum_are_its_triggers():
    links = roles_and_kinds(last_incident("two-of-three-patched"))
    assert links[:3] == [("trigger", "absent"), ("trigger", "absent"), ("fault", "no-quorum")]
    assert "cause not known" not in render(report_of(LIVE / "two-of-three-patched/in"))


def test_a_fault_on_all_nodes_names_them_all():
    assert "node01 and node02" in last_incident("pingd-gateway-gone")["account"][0]["text"]


def test_planned_work_that_went_wrong_points_to_its_incident():
    assert "see incident 1" in run("list", LIVE / "fs-held-by-loop-mount/in").partition("Planned work")[2]


def test_a_blocked_service_is_said_to_be_blocked():
    assert "fs is blocked on node01" in render(report_of(LIVE / "fs-held-by-loop-mount/in"))


def test_time_that_the_files_do_not_cover_is_told_beside_the_totals():
    assert "leaves out up to" in run("list", STAGED["incidents/second-link-taken-down"])
    assert "leaves out up to" not in run("list", LIVE / "pingd-gateway-gone/in")


def test_the_downtime_of_a_service_that_is_still_down_is_that_so_far():
    assert re.search(
        r"(?s)still down at 21:24:06.*g_c has been down for [^|]+ so far",
        render(report_of(LIVE / "starts-then-dies/in")),
    )


def test_the_loss_of_a_second_node_is_a_link_of_its_own():
    incident = last_incident("fence-map-swapped")
    assert incident["title"].startswith("node03 was lost")
    assert roles_and_kinds(incident)[:2] == [("fault", "absent")] * 2


@each_case(["field/faults/list-fence-history-merged"])
def test_incidents_of_other_days_have_their_dates(case):
    assert "2025-03-10 15:00:00" in run("show", "--all", case.folder).partition("Other incidents")[2]
