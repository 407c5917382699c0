"""An output holds until the next change.  Each case that raises no alarm has a near miss that does."""

import pytest

from ha_report.diagnosis.checks.run import violations_of
from tests.support.cluster_data import data_of
from tests.transcripts.sessions import ALPHA_IN_STANDBY, BOTH, ON_BETA, look, screen_of, typed

STANDBY = typed("pcs node standby alpha")
MOVED = look(1, ALPHA_IN_STANDBY, ON_BETA)
CREATED = typed("pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.50 cidr_netmask=24")
REFUSED = typed("curl http://192.0.2.50/", "curl: (7) Failed to connect to 192.0.2.50 port 80: Connection refused\n")
NO_FAILURE = "The paste shows no failure"


def addresses(host, *own):
    lines = "".join(f"    inet {address}/24 scope global eth0\n" for address in own)
    return typed("ip addr show", f"2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 state UP\n{lines}", host)


ON_ALPHA_TOO = addresses("alpha", "192.0.2.11", "192.0.2.50")
ON_BETA_TOO = addresses("beta", "192.0.2.12", "192.0.2.50")


def test_an_address_is_on_two_nodes_only_if_no_change_lies_between_the_listings(tmp_path):
    assert NO_FAILURE in screen_of(tmp_path, CREATED, look(0), ON_ALPHA_TOO, STANDBY, MOVED, ON_BETA_TOO)
    assert "at once" in screen_of(tmp_path, CREATED, look(0), STANDBY, MOVED, ON_ALPHA_TOO, ON_BETA_TOO)


def test_addresses_tell_the_story_if_there_is_no_status(tmp_path):
    before = ON_ALPHA_TOO, addresses("beta", "192.0.2.12")
    screen = screen_of(tmp_path, *before, typed("service heartbeat stop"), ON_BETA_TOO)
    assert 'first alpha had 192.0.2.50 then root ran "service heartbeat stop" on alpha then beta had' in screen


def test_a_lost_reply_is_told(tmp_path):
    replies = "".join(f"64 bytes from 192.0.2.50: icmp_seq={number} ttl=64 time=0.3 ms\n" for number in (1, 2, 4))
    ping = typed("ping 192.0.2.50", f"PING 192.0.2.50 (192.0.2.50) 56(84) bytes of data.\n{replies}", "client")
    assert "The ping to 192.0.2.50 lost 1 reply (icmp_seq 3)" in screen_of(tmp_path, look(0), STANDBY, MOVED, ping)


def test_a_client_error_is_over_after_a_change_or_a_second_try(tmp_path):
    start = look(0), STANDBY, MOVED
    assert NO_FAILURE in screen_of(tmp_path, *start, REFUSED, typed("pcs node unstandby alpha"), look(2))
    assert NO_FAILURE in screen_of(tmp_path, *start, REFUSED, typed("curl http://192.0.2.50/", "<h1>shop</h1>\n"))
    assert "Connection refused" in screen_of(tmp_path, *start, REFUSED, look(2, ALPHA_IN_STANDBY, ON_BETA))


@pytest.mark.parametrize(("vip", "is_told"), [("Started alpha", False), ("Stopped", True)])
def test_a_message_before_a_change_counts_while_something_is_stopped(tmp_path, vip, is_told):
    message = typed("shopd --check", "shopd: error: the licence has expired\n")
    screen = screen_of(tmp_path, look(0), message, typed("pcs resource cleanup"), look(1, vip=vip))
    assert ("licence has expired" in screen) is is_told


@pytest.mark.parametrize(
    "noise",
    [
        typed("pcs node stanby beta", "\nUsage: pcs node <command>\n    option should be in format name=value\n"),
        typed("psc status", "-bash: psc: command not found\n"),
        typed("ssh root@beta", "There was 1 failed login attempt since the last successful login.\n"),
        typed("ssh beta ip -br a", "lo               UNKNOWN        127.0.0.1/8\n"),
    ],
    ids=["usage", "no-command", "login", "addresses"],
)
def test_the_noise_of_a_terminal_is_no_failure(tmp_path, noise):
    assert NO_FAILURE in screen_of(tmp_path, look(0), STANDBY, MOVED, noise)


def test_a_ban_in_a_configuration_holds_until_it_is_cleared(tmp_path):
    shown = typed(
        "crm configure show",
        "node 1: alpha\nnode 2: beta\nprimitive vip IPaddr2 params ip=192.0.2.50\nprimitive web apache\n"
        "group g_web vip web\nlocation cli-ban-g_web-on-alpha g_web role=Started -inf: alpha\n",
    )
    banned = look(0), typed("crm resource ban g_web alpha"), look(1, BOTH, ON_BETA), shown
    assert "banned from alpha" in screen_of(tmp_path, *banned)
    assert "banned" not in screen_of(tmp_path, *banned, typed("crm resource clear g_web"), look(2, BOTH, ON_BETA))


def test_a_typed_ban_explains_a_stop_until_it_is_cleared(tmp_path):
    ban, rest = typed("pcs resource ban g_web beta"), (STANDBY, look(1, ALPHA_IN_STANDBY, "Stopped"))
    assert "banned from beta" in screen_of(tmp_path, look(0), ban, *rest)
    assert "banned" not in screen_of(tmp_path, look(0), ban, typed("pcs resource clear g_web"), *rest)


CRM_WITH_BAN = typed(
    "crm configure show",
    "node 1: alpha\nnode 2: beta\nprimitive vip IPaddr2 params ip=192.0.2.50\nprimitive web apache\n"
    "group g_web vip web\nlocation not-beta g_web -inf: beta\n",
)


@pytest.mark.parametrize(
    ("edit", "is_banned"),
    [
        ("crm resource param vip set ip 192.0.2.51", True),
        ("pcs resource update vip cidr_netmask=24", True),
        ("pcs resource create mail ocf:heartbeat:Dummy", True),
        ("crm configure delete not-beta", False),
        ("pcs constraint location remove not-beta", False),
        ("pcs constraint delete not-beta", False),
        ("crm configure edit", False),
    ],
)
def test_a_ban_in_a_configuration_outlasts_the_edits_of_other_things(tmp_path, edit, is_banned):
    screen = screen_of(tmp_path, CRM_WITH_BAN, typed(edit), STANDBY, look(1, ALPHA_IN_STANDBY, "Stopped"))
    assert ("banned from beta" in screen) is is_banned


def test_a_ban_without_an_id_may_be_the_one_that_was_removed(tmp_path):
    shown = typed(
        "pcs constraint",
        "Location Constraints:\n  Resource: g_web\n    Disabled on:\n      Node: beta (score:-INFINITY)\n"
        "Ordering Constraints:\nColocation Constraints:\n",
    )
    rest = STANDBY, look(1, ALPHA_IN_STANDBY, "Stopped")
    assert "banned from beta" in screen_of(tmp_path, shown, *rest)
    assert "banned" not in screen_of(tmp_path, shown, typed("pcs constraint delete not-beta"), *rest)


@pytest.mark.parametrize(
    ("setting", "end"),
    [
        ("property maintenance-mode=true", "crm configure property maintenance-mode=false"),
        ("primitive mail Dummy meta is-managed=false", "crm resource manage mail"),
    ],
)
def test_check_does_not_report_a_maintenance_that_has_been_ended(tmp_path, setting, end):
    def is_reported(*parts):
        (tmp_path / "session.txt").write_text("".join(parts))
        with data_of(tmp_path) as data:
            return bool(violations_of(data, "failover", "maintenance"))

    shown = f"{CRM_WITH_BAN}{setting}\n"
    assert is_reported(shown)
    assert not is_reported(look(0), shown, typed(end), look(1))
