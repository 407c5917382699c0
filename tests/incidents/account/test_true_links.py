"""Links that are easily placed at the wrong time, in the wrong role or twice."""

import pytest

from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.course_model import PhaseKind
from ha_report.views.incident_list.entries import incident_entries
from tests.support.all_cases import Diagnosed, each_case
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def links(case, role=None):
    return [link for entry in case.report.incidents for link in entry.account if role in (None, link.role)]


def facts_by_id(case):
    return {worded.fact.id: worded.fact for worded in case.report.facts}


@each_case(
    [
        "field/machines/unit-sandbox",
        "field/machines/unit-sandbox--collect",
        "field/live/apache-port-taken-after-cleanup",
    ]
)
def test_what_keeps_a_service_down_is_judged_at_the_end_of_the_files(case):
    obstacles = [link for link in links(case, LinkRole.OBSTACLE) if link.holds and link.title is None]
    assert obstacles
    assert all(facts_by_id(case)[link.statement.facts[0]].lasts for link in obstacles)
    assert not any("is offline" in link.statement.text for link in obstacles)


@each_case(["field/recorded/10"])
def test_an_obstacle_is_not_dated_before_it_arose(case):
    [link] = (link for link in links(case, LinkRole.OBSTACLE) if link.kind is FactKind.CHANGED)
    assert link.time == facts_by_id(case)[link.statement.facts[0]].begin


@each_case(["field/recorded/10"])
def test_a_crash_after_the_return_from_a_fencing_has_its_own_link(case):
    fencing, *later = links(case)
    assert (fencing.kind, fencing.title) == (FactKind.FENCED, None)
    assert {"absent-2", "fenced-2"} <= {fact for link in later for fact in link.statement.facts}


@each_case(["field/recorded/19"])
def test_a_standby_does_not_trigger_a_failed_monitor(case):
    first, *later = case.report.incidents[-1].account
    assert (first.role, first.kind) == (LinkRole.FAULT, FactKind.FAILED)
    assert any(link.role is LinkRole.OBSTACLE and "standby" in link.statement.text for link in later)


@each_case(["field/machines/oom-kill", "field/machines/xfs-shutdown", "field/clusters/qnetd-blocked-then-node-lost"])
def test_the_cluster_gets_no_credit_for_a_ban_that_a_person_ended(case):
    assert any(fact.kind is FactKind.BANNED and fact.end for fact in facts_by_id(case).values())
    assert FactKind.BANNED not in [link.kind for link in links(case, LinkRole.RESPONSE)]


@each_case(["field/replicated/pgsql-agent-cannot-set-score"])
def test_a_service_that_is_still_starting_is_not_stranded(case):
    course = case.report.main_incident.course
    assert PhaseKind.STARTING in dict(course.phases)
    assert not course.obstacles


@each_case(["field/timeouts/share-hangs"])
def test_the_pause_of_a_requested_restart_is_no_wait_for_a_node(case):
    assert case.report.main_incident.response == "moved portal to node02"


@each_case(["field/cts/twelve-tests"])
def test_the_fault_is_about_the_daemon_that_its_title_names(case):
    [link] = (link for link in links(case, LinkRole.FAULT) if link.title and "pacemaker-based" in link.title)
    assert "pacemaker-based" in link.statement.text


@each_case(["field/live/firewall-one-way"])
def test_running_twice_is_no_response(case):
    assert FactKind.RAN_TWICE in [link.kind for link in links(case, LinkRole.AFTERMATH)]
    assert not links(case, LinkRole.RESPONSE)


@each_case(["field/clusters/two-links-two-levels"])
def test_a_trouble_whose_end_set_a_move_off_is_not_its_cause(case):
    trigger, fault, *_ = case.report.incidents[-1].account
    assert (trigger.kind, trigger.is_about_end) == (FactKind.PING_LOST, True)
    assert fault.title.startswith("The fencing of node01 failed")  # which is why it cannot start again


def recorded_account(run, number=1):
    folder = ROOT / f"tests/data/recorded/{run}/in"
    with data_of(folder) as data:
        return incident_entries(data, Diagnosed(folder, data).findings)[number - 1].account


def test_links_to_two_peers_are_not_one_link_that_failed_twice():
    broken = [link for link in recorded_account("both-links-2066") if link.kind is FactKind.LINK_DOWN]
    assert [len(link.statement.facts) for link in broken] == [1, 1]
    assert all(link.statement.text.startswith("Link 1") for link in broken)  # link 0 went with the split


def test_a_second_crash_of_a_node_is_counted():
    assert "twice" in recorded_account("twice-2068")[0].statement.text


def test_a_shutdown_begins_before_the_stops_that_it_causes():
    trigger, fault, *_ = recorded_account("resources-24", 3)
    assert trigger.kind is FactKind.ABSENT
    assert trigger.time.latest_us <= fault.time.latest_us


def test_a_repair_is_credited_only_with_a_start_that_the_files_show():
    [repair] = (link for link in recorded_account("confirmed-17") if link.role is LinkRole.REPAIR)
    assert "start" not in repair.statement.text


def test_a_split_after_the_return_of_a_node_has_its_own_end():
    assert [link.kind for link in recorded_account("absent-at-start-2063") if link.is_about_end] == [
        FactKind.ABSENT,
        FactKind.SPLIT,
    ]


def test_the_failed_stop_of_a_healthy_resource_is_a_further_fault():
    assert [link.role for link in recorded_account("fencing-fails-2101", 2) if link.kind is FactKind.FAILED] == [
        LinkRole.FAULT
    ]


def test_bans_that_one_command_clears_are_each_reported_once():
    repairs = [link for link in recorded_account("history-10111", 2) if link.role is LinkRole.REPAIR]
    assert [(link.kind, link.is_decisive) for link in repairs] == [(FactKind.CHANGED, True), (FactKind.CHANGED, False)]
