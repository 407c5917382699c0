"""What still holds at the end of a session.  Each case has its near miss."""

import pytest

from tests.transcripts.sessions import ALPHA_OFFLINE, BETA_OFFLINE, BOTH, NOT_RUNNING, ON_BETA, look, screen_of, typed

ALPHA_ALONE = look(1, BETA_OFFLINE)
BETA_ALONE = look(2, ALPHA_OFFLINE, ON_BETA, host="beta")
SPLIT_BRAIN = "This is a split brain"
NO_ANSWER = typed("pcs status", NOT_RUNNING)
STANDALONE = typed("drbdadm status", "r0 role:Primary\n  disk:UpToDate\n  beta connection:StandAlone\n\n")
CONNECTED = typed(
    "drbdadm status", "r0 role:Primary\n  disk:UpToDate\n  beta role:Secondary\n    peer-disk:UpToDate\n\n"
)
CLEAR = typed("pcs resource clear vip")


def links(state):
    link = "LINK ID {0} udp\n\taddr\t= 192.0.{0}.1\n\tstatus:\n\t\tnodeid:   1:\tlocalhost\n\t\tnodeid:   2:\t{1}\n"
    both = link.format(0, "connected") + link.format(1, state)
    return typed("corosync-cfgtool -s", f"Local node ID 1, transport knet\n{both}")


def configuration(web="", rest=""):
    head = "node 1: alpha\nnode 2: beta\nprimitive vip IPaddr2 params ip=192.0.2.50\n"
    return typed("crm configure show", f"{head}primitive web apache{web}\n{rest}")


@pytest.mark.parametrize(
    ("between", "is_split"),
    [
        (typed("pcs resource cleanup", host="beta"), True),
        (typed("systemctl stop firewalld"), True),
        (typed("pcs cluster start", host="beta"), True),
        (typed("pcs resource enable web", host="beta") + BETA_ALONE + CLEAR, True),
        (typed("pcs cluster stop") + typed("pcs cluster start", host="beta"), False),
        (typed("pcs stonith fence alpha", host="beta"), False),
        (typed("pcs resource disable g_web"), False),
        (typed("iptables -F") + look(1) + CLEAR, False),
        ("I went on with\npcs cluster stop alpha\n", False),
    ],
    ids=["clean-up", "firewall", "start", "twice", "stop", "fence", "disable", "joined", "mentioned"],
)
def test_the_view_of_one_side_holds_until_that_side_changes(tmp_path, between, is_split):
    assert (SPLIT_BRAIN in screen_of(tmp_path, ALPHA_ALONE, between, BETA_ALONE)) is is_split


def test_a_view_from_while_the_other_node_was_stopped_is_no_side_of_a_split(tmp_path):
    stop, start = typed("pcs cluster stop beta"), typed("pcs cluster start beta")
    assert SPLIT_BRAIN not in screen_of(tmp_path, look(0), stop, ALPHA_ALONE, start, BETA_ALONE)


@pytest.mark.parametrize(
    ("fault", "alarm", "ends"),
    [
        (STANDALONE, "r0 is not replicated", [CONNECTED, typed("drbdadm connect r0"), typed("pcs node standby beta")]),
        (links("disconnected"), "is down on link 1", [links("connected"), typed("systemctl stop firewalld")]),
    ],
    ids=["drbd", "link"],
)
def test_a_broken_connection_outlasts_commands_that_do_not_touch_it(tmp_path, fault, alarm, ends):
    moved = typed("pcs resource move vip beta"), look(2, BOTH, ON_BETA)
    assert alarm in screen_of(tmp_path, look(0), fault, CLEAR, *moved)
    for end in (*ends, typed("ip link set eth1 up"), typed("systemctl restart corosync")):
        assert alarm not in screen_of(tmp_path, look(0), fault, CLEAR, end, *moved)


@pytest.mark.parametrize(
    ("command", "is_banned"),
    [
        ("pcs node unstandby beta", True),
        ("pcs resource enable web", True),
        ("pcs resource clear vip", True),
        ("pcs resource clear web", False),
        ("pcs resource clear g_web", True),
    ],
)
def test_a_ban_outlasts_commands_that_do_not_touch_it(tmp_path, command, is_banned):
    bans = "".join(f"location cli-ban-web-on-{node} web role=Started -inf: {node}\n" for node in ("alpha", "beta"))
    screen = screen_of(tmp_path, configuration(rest=bans), typed(command), look(2, web="Stopped"))
    assert ("banned from alpha and beta" in screen) is is_banned


@pytest.mark.parametrize(("resource", "is_disabled"), [("vip", True), ("web", False)])
def test_an_enable_outdates_the_target_role_of_its_own_resource(tmp_path, resource, is_disabled):
    shown = configuration(web=" \\\n\tmeta target-role=Stopped")
    screen = screen_of(
        tmp_path, shown, typed(f"crm resource start {resource}"), look(2, web="Stopped").replace("2.1.5", "1.1.10")
    )
    assert ("Disabled: web" in screen or "target-role" in screen) is is_disabled


def test_an_unstandby_outdates_the_standby_in_a_configuration(tmp_path):
    shown = configuration().replace("alpha\nnode 2: beta", "alpha \\\n\tattributes standby=on\nnode 2: beta")
    screen = screen_of(tmp_path, shown, typed("crm node online alpha"), look(2), arguments=["show", "--all"])
    assert "in standby" not in screen


@pytest.mark.parametrize(
    ("before", "headline"),
    [
        ("", "The cluster is not running on alpha (cause not known)"),
        (typed("pcs cluster stop beta") + ALPHA_ALONE, "The cluster is not running on alpha (cause not known)"),
        (typed("killall -9 corosync"), 'not running on alpha after root ran "killall -9 corosync" (likely)'),
    ],
    ids=["alone", "last-node", "crash"],
)
def test_a_last_status_command_that_finds_no_cluster_outdates_the_status(tmp_path, before, headline):
    screen = screen_of(tmp_path, look(0), before, NO_ANSWER)
    assert headline in screen
    assert "Nothing is down" not in screen
    assert "Still running" not in screen


@pytest.mark.parametrize(
    "end",
    [
        NO_ANSWER + look(2),
        typed("pcs status", NOT_RUNNING, host="laptop"),
        typed("pcs status", NOT_RUNNING.replace("Connection refused", "Permission denied")),
        look(1, BETA_OFFLINE) + typed("pcs status", NOT_RUNNING, host="beta"),
    ],
    ids=["answered-later", "no-node", "no-access", "known-offline"],
)
def test_other_failed_status_commands_leave_the_status(tmp_path, end):
    screen = screen_of(tmp_path, look(0), end)
    assert "The cluster is not running" not in screen
    assert "of 2 nodes online" in screen


@pytest.mark.parametrize(
    ("command", "interrupts"),
    [
        ("pcs node standby --all", True),
        ("pcs resource ban web alpha", True),
        ("pcs resource move web beta", True),
        ("pcs resource delete web", True),
        ("killall -9 httpd", True),
        ("ip link set eth0 down", True),
        ("systemctl restart pacemaker", True),
        ("pcs property set maintenance-mode=false", True),
        ("pcs node unstandby --all", False),
        ("pcs resource clear web", False),
        ("pcs property set no-quorum-policy=ignore", False),
        ("ip link set eth0 up", False),
    ],
)
def test_the_state_is_unknown_after_a_last_command_that_may_interrupt_a_service(tmp_path, command, interrupts):
    screen = screen_of(tmp_path, look(0), typed(command))
    first, _, rest = screen.partition(", so the result is not known ")
    assert first.startswith("The paste shows no status after")
    assert rest.startswith("Current state not known" if interrupts else "Nothing is down")
