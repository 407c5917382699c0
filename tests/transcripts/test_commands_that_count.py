"""A command explains only what it has done.  Each case has its near miss."""

import pytest

from ha_report.knowledge.typed_commands import meaning_of
from tests.transcripts.sessions import ALPHA_OFFLINE, BETA_OFFLINE, ON_BETA, failed, look, screen_of, status, typed

STOP = "pcs cluster stop beta"
WEB_DIED = look(2, below=failed(2, "web 10s-interval monitor", "alpha", "'not running'"))
VIP_GONE = look(2, below=failed(2, "vip 10s-interval monitor", "alpha", "'not running'"))
CREATED = typed("pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.50 nic=eth0")


@pytest.mark.parametrize(
    "text",
    [
        typed("cat failover.sh", f"#!/bin/sh\n\n{STOP}\n"),
        typed("cat notes", f"# {STOP}\n# rm /etc/hosts\n"),
        typed("tail -1 .bash_history", f"{STOP}\n"),
        f"You could try\n{STOP}\nbut I did not.\n",
        f"# {STOP}\n",
    ],
    ids=["script", "comment", "history", "prose", "hash"],
)
def test_text_between_prompts_was_not_run(tmp_path, text):
    screen = screen_of(tmp_path, look(0), text, look(2, BETA_OFFLINE))
    assert "beta is offline (cause not known)" in screen
    assert 'ran "' not in screen


@pytest.mark.parametrize(
    ("prompt", "before", "verdict"),
    [
        ("", "", "The cluster was stopped on beta (likely)"),
        ("# ", "", "The cluster was stopped on beta (certain)"),
        ("# ", "# cat /etc/hosts\n", "The cluster was stopped on beta (certain)"),
        ("", "$ cat failover.sh\n", "beta is offline (cause not known)"),
    ],
)
def test_without_hosts_a_command_is_as_sure_as_its_prompt(tmp_path, prompt, before, verdict):
    assert verdict in screen_of(tmp_path, status(0), before, f"{prompt}{STOP}\n\n", status(2, BETA_OFFLINE))


def test_a_bare_command_counts_if_its_result_has_no_prompt_either(tmp_path):
    assert "stopped on beta (likely)" in screen_of(tmp_path, look(0), f"{STOP}\n\n", status(2, BETA_OFFLINE))


@pytest.mark.parametrize(
    ("command", "is_cause"),
    [
        ("systemctl stop firewalld", False),
        ("killall -HUP httpd", False),
        ("kill -CONT 3318", False),
        ("systemctl stop httpd", True),
        ("kill -9 $(pidof httpd)", True),
        ("pkill apache2; systemctl stop firewalld", True),
    ],
)
def test_a_kill_is_blamed_only_for_its_own_service(tmp_path, command, is_cause):
    screen = screen_of(tmp_path, look(0), typed(command), WEB_DIED)
    assert ("no longer running after root ran" in screen) is is_cause
    assert ("To find the cause" in screen) is not is_cause


def test_the_search_goes_on_after_the_kill_of_an_unknown_process(tmp_path):
    screen = screen_of(tmp_path, look(0), typed("kill -9 3318"), WEB_DIED)
    assert 'no longer running after root ran "kill -9 3318" (likely)' in screen
    assert "Search the system log on alpha" in screen


def test_the_stop_of_another_service_leaves_a_fresh_failure_in_doubt(tmp_path):
    just_now = WEB_DIED.replace("10:01:30", "10:01:58")
    assert screen_of(tmp_path, look(0), typed("systemctl stop firewalld"), just_now).startswith("In doubt: web")


@pytest.mark.parametrize(
    ("command", "is_cause"),
    [
        ("ip link set eth0 up", False),
        ("ip addr add 192.0.2.50/24 dev eth0", False),
        ("iptables -F", False),
        ("iptables -A INPUT -i eth0 -j DROP", False),
        ("ip link set eth9 down", False),
        ("ip addr del 192.0.2.5/24 dev eth0", False),
        ("ip addr del 192.0.2.50/24 dev eth0", True),
        ("ifdown eth0", True),
    ],
)
def test_a_network_command_is_blamed_only_for_its_own_address(tmp_path, command, is_cause):
    screen = screen_of(tmp_path, CREATED, look(0), typed(command), VIP_GONE)
    assert ("was gone after root ran" in screen) is is_cause


@pytest.mark.parametrize(
    ("answer", "was_run"),
    [
        ("bob is not in the sudoers file.  This incident will be reported.\n", False),
        ("sudo: 3 incorrect password attempts\n", False),
        ("sudo: unable to send audit message\n", True),
        ("", True),
    ],
)
def test_a_command_that_sudo_refused_did_nothing(tmp_path, answer, was_run):
    stop = f"[bob@alpha ~]$ sudo systemctl stop pacemaker\n[sudo] password for bob:\n{answer}"
    screen = screen_of(tmp_path, look(0), stop, look(2, ALPHA_OFFLINE, ON_BETA, host="beta"))
    assert ('bob ran "systemctl stop pacemaker"' in screen) is was_run


@pytest.mark.parametrize(
    ("idle", "real"),
    [
        ("shutdown -c now", "shutdown -h now"),
        ("shutdown -k now", "shutdown -r now"),
        ("reboot -w", "reboot"),
        ("pcs cluster stop -h", "pcs cluster stop"),
    ],
)
def test_help_and_cancellations_change_nothing(idle, real):
    assert meaning_of(*idle.split()) is None
    assert meaning_of(*real.split()).interrupts


@pytest.mark.parametrize(
    ("command", "nodes"),
    [
        ("pcs cluster stop --request-timeout 60", ()),
        ("pcs cluster stop --request-timeout 60 beta", ("beta",)),
        ("pcs cluster stop --force beta", ("beta",)),
        ("systemctl stop pacemaker -H root@beta", ("beta",)),
    ],
)
def test_the_value_of_an_option_is_no_node(command, nodes):
    meaning = meaning_of(*command.split())
    assert (meaning.nodes, meaning.is_local) == (nodes, not nodes)


@pytest.mark.parametrize(
    ("command", "is_disabled"),
    [
        ("pcs resource update vip cidr_netmask=24", True),
        ("pcs resource update web port=81", True),
        ("pcs property set no-quorum-policy=ignore", True),
        ("pcs resource enable vip", True),
        ("pcs resource enable vip web", False),
        ("crm resource start g_web", False),
        ("pcs resource enable g_web", True),
        ("pcs resource meta web target-role=Started", False),
        ("crm configure load update web.crm", False),
    ],
)
def test_a_disable_holds_until_a_command_may_have_undone_it(tmp_path, command, is_disabled):
    without_flags = look(2, web="Stopped").replace("2.1.5", "1.1.10")
    screen = screen_of(tmp_path, look(0), typed("pcs resource disable web"), typed(command), without_flags)
    assert ("Disabled: web" in screen) is is_disabled
    assert screen.startswith("Down now: g_web (only web)") is not is_disabled
