"""The verdict on a port beside the peers' rules, and the commands for firewalld, ufw and saved rules."""

from datetime import datetime, timezone

import pytest

from ha_report.cluster.nodes.port_access import Access, peer_openings, port_access
from ha_report.diagnosis.advice.open_port import steps_to_open_port
from ha_report.files.bundle_format import COMPLETE, EMPTY, FAILED, ItemRecord, Manifest, NodeRecord
from tests.history.nodes.firewalls.listings import iptables, nft
from tests.support.cluster_data import data_of

WEB = ("tcp", 80, "192.0.2.50")
LINKS = """2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500
    inet 192.0.2.1/24 scope global eth0
3: eth1: <BROADCAST,UP,LOWER_UP> mtu 1500
    inet 198.51.100.1/24 scope global eth1
"""
FIREWALLD = """table inet firewalld {
chain filter_INPUT {
type filter hook input priority filter + 10; policy accept;
jump filter_INPUT_ZONES
reject with icmpx admin-prohibited
}
chain filter_INPUT_ZONES {
iifname "eth0" goto filter_IN_internal
goto filter_IN_public
}
chain filter_IN_internal {
jump filter_IN_internal_pre
INTERNAL
}
chain filter_IN_internal_pre {
}
chain filter_IN_public {
PUBLIC
}
}
"""
UFW = """*filter
:INPUT DROP [0:0]
:ufw-before-input - [0:0]
:ufw-user-input - [0:0]
-A INPUT -j ufw-before-input
-A ufw-before-input -j ufw-user-input
RULE
COMMIT
"""
OPEN, CLOSED = nft("tcp dport 80 accept", policy="drop"), nft(policy="drop")
FOR_CLIENTS = nft("ip saddr 203.0.113.0/24 tcp dport 80 accept", policy="drop")


def firewalld(internal="", public=""):
    return FIREWALLD.replace("INTERNAL", internal).replace("PUBLIC", public)


def cluster(folder, own, peer="", units=""):
    for node, rules in (("oak", own), ("elm", peer)):
        (folder / node).mkdir()
        (folder / node / "firewall.txt").write_text(rules)
        (folder / node / "ip_addr.txt").write_text(LINKS)
    (folder / "oak/unit_files.txt").write_text(f"# ha-report: unit-files\n{units}\n")
    (folder / "oak/crm_mon.txt").write_text("Current DC: oak - partition with quorum\nOnline: [ oak elm ]\n")
    return data_of(folder)


@pytest.mark.parametrize(
    ("own", "peer", "access", "lacks_rule"),
    [
        (CLOSED, OPEN, "dropped", True),
        (CLOSED, FOR_CLIENTS, "dropped", True),
        (CLOSED, CLOSED, "dropped", False),
        (FOR_CLIENTS, OPEN, "restricted", False),
        (nft(), OPEN, "open", False),
        (nft("ip saddr 203.0.113.9 drop"), OPEN, "restricted", False),
        (nft("ip saddr 203.0.113.0/24 accept", policy="drop"), FOR_CLIENTS, "restricted", False),
        (nft('iifname "eth1" accept', policy="drop"), OPEN, "dropped", True),
        (firewalld(public="tcp dport 80 accept"), firewalld("tcp dport 80 accept"), "dropped", True),
        (nft("meta mark 1 accept", policy="drop"), nft("meta mark 1 accept", "tcp dport 80 accept", policy="drop"), "unknown", True),
        (nft("tcp dport http accept", policy="drop"), OPEN, "unknown", False),
        ("", OPEN, "unknown", False),
    ],
)  # fmt: skip
def test_a_node_lacks_a_rule_only_if_that_keeps_out_whom_its_peer_admits(tmp_path, own, peer, access, lacks_rule):
    with cluster(tmp_path, own, peer) as data:
        assert port_access(data, "oak", *WEB).access.value == access
        assert list(peer_openings(data, "oak", *WEB)) == ["elm"] * lacks_rule


@pytest.mark.parametrize(("result", "access"), [(EMPTY, Access.OPEN), (FAILED, Access.UNKNOWN)])
def test_a_node_without_rules_is_open_only_if_the_collector_could_list_them(tmp_path, result, access):
    now, record = datetime.now(timezone.utc), NodeRecord("oak", COMPLETE, items=[ItemRecord("firewall.txt", result)])
    Manifest(version="1", cluster=None, begin=now, end=now, created=now, nodes=[record]).save(tmp_path)
    with cluster(tmp_path, "") as data:
        assert port_access(data, "oak", *WEB).access is access


COMMANDS = {
    "the zone of the address": (firewalld(), "", "", "firewall-cmd --permanent --zone=internal --add-port=80/tcp"),
    "the peer's clients": (firewalld(), FOR_CLIENTS, "", "firewall-cmd --permanent --zone=internal --add-rich-rule='rule family=ipv4 source address=203.0.113.0/24 port port=80 protocol=tcp accept'"),
    "ahead of a rich rule": (firewalld("tcp dport 80 reject"), "", "", "firewall-cmd --permanent --zone=internal --add-rich-rule='rule priority=-32768 port port=80 protocol=tcp accept'"),
    "ufw": (UFW.replace("RULE", ""), "", "", "ufw allow in proto tcp from any to any port 80"),
    "ahead of ufw's rule": (UFW.replace("RULE", "-A ufw-user-input -p tcp --dport 80 -j DROP"), "", "", "ufw prepend allow in proto tcp from any to 192.0.2.50 port 80"),
    "Red Hat's service": (iptables(policy="DROP"), "", "iptables.service enabled", "service iptables save"),
    "Debian's service": (iptables(policy="DROP"), "", "netfilter-persistent.service enabled", "netfilter-persistent save"),
}  # fmt: skip


@pytest.mark.parametrize("name", COMMANDS)
def test_the_last_command_makes_the_opening_permanent(tmp_path, name):
    *files, command = COMMANDS[name]
    with cluster(tmp_path, *files) as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert step.sentence == "Open 80/tcp in the firewall of oak, now and permanently:"
    assert (step.commands[-1].text, step.commands[-1].nodes) == (command, ("oak",))


@pytest.mark.parametrize("rules", [CLOSED, iptables(policy="DROP")])
def test_an_opening_that_does_not_last_says_so(tmp_path, rules):
    with cluster(tmp_path, rules, units="iptables.service disabled") as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert "lasts only until a reboot" in step.sentence


def test_a_name_that_nft_would_run_gets_no_command(tmp_path):
    with cluster(tmp_path, CLOSED.replace("chain c", "chain c;flush")) as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert (step.sentence, step.commands) == ("Open 80/tcp in the firewall of oak, and in its saved rules.", ())


def test_an_address_that_nft_would_run_is_left_out_of_the_command(tmp_path):
    peer = nft("ip saddr { 203.0.113.7, 203.0.113.8%;flush ruleset;-203.0.113.9 } tcp dport 80 accept", policy="drop")
    with cluster(tmp_path, CLOSED, peer) as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert step.commands[0].text.endswith("'ip saddr 203.0.113.7 tcp dport 80 accept'")
