"""Bundles from Heartbeat 3 without Pacemaker.  tests/lab/heartbeatlab made them, and says what was done in each."""

import pytest

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.present_state import present_state
from tests.support.all_cases import each_case
from tests.support.outputs import full_screen, screen

pytestmark = pytest.mark.bulk

ADDRESS = "IPaddr2_192.168.200.50"
GROUP = (ADDRESS, "badapp")
PLACES = {"clean-stop": "node02", "dead-node": "node02", "ipfail": "node02", "failed-start": "node01"}


def bundles(*names):
    return each_case(f"heartbeat/{name}.tar.xz" for name in names)


def troubles(case):
    return [(each.rule, each.severity, each.node) for each in case.findings if each.rule != "known-issue"]


def stop_causes(case):
    return {fact.resource: fact.stop_cause for fact in facts_of(case.data, FactKind.DOWN)}


@bundles(*PLACES)
def test_the_group_runs_where_heartbeat_left_it(case):
    node = PLACES[case.name.removeprefix("heartbeat/").removesuffix(".tar.xz")]
    assert {(row.id, row.node) for row in case.data.resources if row.runs} == {(name, node) for name in GROUP}
    assert not present_state(case.data).unintended_outages


@bundles(*PLACES)
def test_no_step_needs_pacemaker_or_the_logs_of_the_ping_node(case):
    text = full_screen(case)
    assert not [words for words in ("$ crm", "$ pcs", "No logs from 192", "and 192.168", "as fatal") if words in text]


@bundles("clean-stop")
def test_a_clean_stop_moves_the_group_on_request(case):
    assert troubles(case) == [("node-shutdown", "notice", "node01")]
    assert stop_causes(case) == dict.fromkeys(GROUP, StopCause.REQUEST)


@bundles("dead-node")
def test_the_survivors_log_tells_the_takeover_from_a_dead_node(case):
    assert troubles(case)[0] == ("node-lost", "error", "node01")
    [incident] = incidents_of(case.data)
    assert {fact.resource for fact in incident.facts} >= set(GROUP)
    assert "cl_status rscstatus" in screen(case)


@bundles("ipfail")
def test_a_lost_ping_node_is_the_cause_of_the_move(case):
    assert troubles(case) == [("network-link-lost", "error", "node01")]
    assert "node01 lost its ping node 192.168.200.250" in screen(case)
    moves = facts_of(case.data, FactKind.MOVED)
    assert {(move.resource, *move.others, move.node) for move in moves} == {
        (name, "node01", "node02") for name in GROUP
    }
    assert StopCause.REQUEST not in stop_causes(case).values()


@bundles("failed-start")
def test_a_failed_address_gets_its_cause_and_needs_no_restart_once_the_group_is_back(case):
    assert troubles(case) == [("ipaddr2-nic-missing", "error", "node02")]
    assert "restart it" not in screen(case)
    [outage] = (fact for fact in facts_of(case.data, FactKind.DOWN) if fact.resource == ADDRESS)
    assert 50 < outage.length.latest_us / 1e6 < 55
