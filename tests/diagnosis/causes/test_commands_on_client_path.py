"""The command that took an address, its link or its port from the clients is named, if nothing has undone it."""

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.diagnosis.checks.healthy import add, data_with, edit
from tests.diagnosis.checks.served import FLUSHED, SERVED, TWICE, firewall
from tests.support.outputs import printed, unwrapped

STATUS = add(
    "node01/crm_mon.txt",
    "Cluster Summary:\n  * Stack: corosync\n  * Current DC: node01 (version 2.1.5) - partition with quorum\n"
    "  * Last updated: Mon Mar  2 10:00:00 2026\n\nNode List:\n  * Online: [ node01 node02 ]\n\nActive Resources:\n"
    "  * vip\t(ocf:heartbeat:IPaddr2):\t Started node01\n  * web\t(ocf:heartbeat:apache):\t Started node01\n",
)
RESULT = (
    "2026-03-02T09:00:00+00:00 node01 pacemaker-controld[7]: notice: Result of start operation for {} on node01: ok\n"
)
STARTS = add("node01/syslog", RESULT.format("vip") + RESULT.format("web"))
LINK_DOWN = edit("node01/ip_addr.txt", "BROADCAST,UP,LOWER_UP", "BROADCAST")
BLOCKED = firewall("tcp dport 80 drop", policy="accept")
ADD, DROP = "ip addr add 10.0.1.5/24 dev eth0", "iptables -I INPUT -p tcp --dport 80 -j DROP"
USUAL_CAUSES = "a failed stop"


def ran(node, *commands):
    entry = "2026-03-02T09:5{}:00+00:00 {} sudo[9]: mara : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND={}\n"
    paths = (command if command.startswith("/") else f"/usr/sbin/{command}" for command in commands)
    return add(f"{node}/messages", "".join(entry.format(5 + number, node, path) for number, path in enumerate(paths)))


# The fault, the commands, and whether the first is the trigger.
CASES = {
    "an added address": (TWICE, ran("node02", ADD), True),
    "the same with ifconfig": (TWICE, ran("node02", "ifconfig eth0:1 10.0.1.5"), True),
    "another address": (TWICE, ran("node02", ADD.replace(".5/", ".50/")), False),
    "one that was removed again": (TWICE, ran("node02", ADD, ADD.replace("add 10", "del 10")), False),
    "one on the node that runs it": (TWICE, ran("node01", ADD), False),
    "a removed address": (FLUSHED, ran("node01", "ip addr del 10.0.1.5/24 dev eth0"), True),
    "a link": (LINK_DOWN, ran("node01", "ip link set eth0 down"), True),
    "another link": (LINK_DOWN, ran("node01", "ip link set eth1 down"), False),
    "a link that was brought up again": (LINK_DOWN, ran("node01", "ifdown eth0", "ifup eth0"), False),
    "a closed port": (BLOCKED, ran("node01", DROP), True),
    "another port": (BLOCKED, ran("node01", DROP.replace("80", "8080")), False),
    "a rule that was deleted again": (BLOCKED, ran("node01", DROP, DROP.replace("-I", "-D")), False),
}


@pytest.mark.parametrize("name", CASES)
def test_which_command_is_the_trigger(tmp_path, name):
    fault, commands, is_trigger = CASES[name]
    with data_with(tmp_path, *SERVED, STATUS, STARTS, fault, commands) as (data, _):
        finding = findings_of(data)[0]
    assert finding.resource in ("vip", "web")
    assert any(part.is_trigger and "mara ran" in part.sentence for part in finding.wording.parts) is is_trigger


def screen_on(folder, *changes):
    with data_with(folder, *SERVED, STATUS, STARTS, *changes):
        return unwrapped(printed("show", folder))


def test_who_added_an_address_is_in_the_headline_and_the_events(tmp_path):
    screen = screen_on(tmp_path, TWICE, ran("node02", ADD))
    assert "at once, as mara added it on node02 (certain)" in screen
    assert f"09:55:00 mara ran sudo {ADD} on node02" in screen
    assert USUAL_CAUSES not in screen


@pytest.mark.parametrize(("node", "is_shown"), [("node02", True), ("node01", False)])
def test_a_script_on_the_stray_node_takes_the_place_of_the_usual_causes(tmp_path, node, is_shown):
    screen = screen_on(tmp_path, TWICE, ran(node, "/opt/site/bring-up"))
    assert ("mara ran sudo bring-up" in screen) is is_shown
    assert (USUAL_CAUSES in screen) is not is_shown


@pytest.mark.parametrize(("command", "is_shown"), [("/opt/site/harden", True), ("useradd heron", False)])
def test_beside_a_known_cause_only_a_script_of_the_site_may_have_done_it(tmp_path, command, is_shown):
    assert ("mara ran" in screen_on(tmp_path, BLOCKED, ran("node01", command))) is is_shown
