"""The first screen has the state, the cause with its proof, the events and the steps, and nothing that earns no place."""

import re

import pytest

from tests.support.all_cases import each_case
from tests.support.excerpts import row, status
from tests.support.outputs import full_screen, printed, screen, screen_lines, ticket, unwrapped

pytestmark = pytest.mark.bulk

BARE_ERROR = """\
Failed actions:
    res_IPaddr2_start_0 (node=red, call=9, rc=1, status=complete): unknown error
"""


@pytest.fixture(scope="module")
def nic():
    return printed("show", "sample:nic")


@pytest.fixture(scope="module")
def typo():
    return printed("show", "sample:heartbeat")


def test_a_lost_spare_is_in_the_first_line_and_nowhere_else(nic):
    assert nic.splitlines()[0] == "Nothing is down, but r_ip on node01 has no node left to fail over to"
    assert nic.count("fail over") == 1
    assert "Client access was not tested" in unwrapped(nic)


def test_facts_about_the_cluster_stay_and_a_general_lesson_is_left_to_all(nic):
    assert "node02 has only eth0 in 192.168.100.0/24" in unwrapped(nic)
    assert "routing table" not in unwrapped(nic)
    assert "routing table" in unwrapped(printed("show", "--all", "sample:nic"))


def test_the_brackets_of_a_headline_have_only_the_confidence(nic):
    assert "and nic is not set (certain) " in unwrapped(nic)


def test_a_check_comes_before_the_step_that_relies_on_it_and_that_names_what_it_interrupts(nic):
    text = unwrapped(nic)
    assert text.index("$ ip -o -f inet route") < text.index("[on any online node, interrupts r_ip] $ crm_resource")
    assert "This interrupts" not in text


def test_a_change_is_the_first_event_and_equal_nodes_are_told_once(typo):
    assert re.search(r"\n\n  03:15:17  .*added the resource r_ip2\n  03:15:19  r_ip2 failed", typo)
    assert unwrapped(typo).count("eth0 in 192.168.100.0/24") == 1
    assert "The same is true of node01" in unwrapped(typo)


def test_choices_are_lettered_and_two_keep_their_commands(typo):
    assert re.search(r"1\. Do one of these a\. .* set ip 192\.168\.200\.60 b\. If .* 2\. Clear", unwrapped(typo))


def test_another_incident_is_told_once_and_last(typo):
    last = unwrapped(typo.split("\n\n")[-1])
    assert last == "Recent outage: g_svc, for 4 s to 10 s around 03:14:13 (--incident 1). Add --all for the rest."
    assert typo.count("03:14:13") == 1


def test_open_choices_leave_their_commands_to_all(tmp_path):
    (tmp_path / "paste").write_text(BARE_ERROR)
    text, whole = unwrapped(printed("show", tmp_path)), unwrapped(printed("show", "--all", tmp_path))
    assert "--all has the commands [may interrupt res_IPaddr2] a. If the interface" in text
    assert "$ #" not in text
    assert "[on red, reads only] $ crm_resource --resource res_IPaddr2 --query-xml $ ip address show" in text
    assert text.endswith("On a node, ha-report status can narrow this down.")
    assert "set ip <ADDRESS> [or with pcs] $ # pcs resource update" in whole


def test_without_a_known_shell_a_step_has_only_pacemakers_own_tool(tmp_path):
    nodes = "Node blue: standby\nNode red: standby"
    (tmp_path / "status.txt").write_text(status(row("web", "Stopped"), nodes=nodes))
    commands = re.findall(r"\$ (\w+) .*standby", printed("show", tmp_path))
    assert set(commands) == {"crm_attribute"}
    assert "$ pcs node unstandby" in printed("show", "--all", tmp_path)


@each_case(["field/live/health-red"])
def test_the_events_reach_the_stop_that_lasts(case):
    rows = re.findall(r"(?m)^  (\d\d:\d\d:\d\d)  (.*)", screen_lines(case))
    assert rows[-1] == ("23:15:42", "app and vip went down")
    assert "**23:15:42** app and vip went down" in ticket(case)


@each_case(["field/live/health-red"])
def test_a_bare_place_is_left_to_all(case):
    assert ("cib.xml:" in screen(case), "cib.xml:" in full_screen(case)) == (False, True)


def test_a_line_that_does_not_state_the_claim_is_not_quoted(tmp_path):
    nodes = "Node blue: standby\nOFFLINE: [ red ]"
    (tmp_path / "status.txt").write_text(status(row("web", "Stopped"), nodes=nodes, dc="blue"))
    text = printed("show", tmp_path)
    assert "blue is in standby" in text
    assert "Current DC" not in text


def in_maintenance(folder, web):
    (folder / "status.txt").write_text(status(row("web", web)))
    settings = "primitive web apache\nproperty cib-bootstrap-options: maintenance-mode=true\n"
    (folder / "crm.txt").write_text(f"node 1: red\nnode 2: blue\n{settings}")
    return folder


def test_a_maintenance_is_no_alarm_and_is_told_once(tmp_path):
    text = printed("show", in_maintenance(tmp_path, "Started red (unmanaged)"))
    assert text.startswith("The cluster is in maintenance: nothing is monitored or recovered\nIn maintenance: web\n")
    assert "\nTo end the maintenance\n" in text
    assert text.lower().count("the work is done") == 1
    assert ("May be down" in text, "(certain)" in text) == (False, False)


@each_case(["field/night/12-maintenance"])
def test_a_maintenance_has_its_time_and_its_author(case):
    assert screen(case).startswith("The cluster has been in maintenance since 23:04:02 (mira): nothing is monitored")


def test_a_service_that_is_down_during_a_maintenance_comes_first(tmp_path):
    assert printed("show", in_maintenance(tmp_path, "Stopped (unmanaged)")).startswith("Down now: web")
