"""The verdict on a port beside the peers' rules, and the commands for firewalld and ufw."""

from datetime import UTC, datetime

import pytest

from ha_report.cluster.nodes.firewall import Packet
from ha_report.cluster.nodes.port_access import Access, peer_openings, port_access
from ha_report.diagnosis.advice.open_port import Opening, step_to_admit_nodes, steps_to_open_port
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
jump filter_IN_internal_allow
}
chain filter_IN_internal_pre {
}
chain filter_IN_internal_allow {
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


def cluster(folder, own, peer=""):
    for node, rules in (("oak", own), ("elm", peer)):
        (folder / node).mkdir()
        (folder / node / "firewall.txt").write_text(rules)
        (folder / node / "ip_addr.txt").write_text(LINKS)
    (folder / "oak/unit_files.txt").write_text("# ha-report: unit-files\nnetfilter-persistent.service enabled\n")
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
    now, record = datetime.now(UTC), NodeRecord("oak", COMPLETE, items=[ItemRecord("firewall.txt", result)])
    Manifest(version="1", cluster=None, begin=now, end=now, created=now, nodes=[record]).save(tmp_path)
    with cluster(tmp_path, "") as data:
        assert port_access(data, "oak", *WEB).access is access


ZONE = "firewall-cmd --permanent --zone=internal"
BLOCKED = "ip saddr 203.0.113.9 drop"
COMMANDS = {
    "the zone of the address": (firewalld(), "", "everybody", f"{ZONE} --add-port=80/tcp"),
    "the peer's zone": (firewalld(), firewalld("tcp dport 80 accept"), "everybody (like elm)", f"{ZONE} --add-port=80/tcp"),
    "behind the zone's block list": (firewalld(BLOCKED), OPEN, "everybody (like elm)", f"{ZONE} --add-port=80/tcp"),
    "the peer's clients": (firewalld(), FOR_CLIENTS, "203.0.113.0/24 (like elm)", f"{ZONE} --add-rich-rule='rule family=ipv4 source address=203.0.113.0/24 port port=80 protocol=tcp accept'"),
    "the peer's address": (firewalld(), nft("ip daddr 192.0.2.50 accept", policy="drop"), "everybody (like elm)", f"{ZONE} --add-rich-rule='rule family=ipv4 destination address=192.0.2.50 port port=80 protocol=tcp accept'"),
    "ahead of a rich rule": (firewalld("tcp dport 80 reject"), "", "everybody", f"{ZONE} --add-rich-rule='rule priority=-32768 port port=80 protocol=tcp accept'"),
    "ufw": (UFW.replace("RULE", ""), "", "everybody", "ufw allow in proto tcp from any to any port 80"),
    "ufw on the peer's interface": (UFW.replace("RULE", ""), UFW.replace("RULE", "-A ufw-user-input -i eth0 -p tcp --dport 80 -j ACCEPT"), "everybody on eth0 (like elm)", "ufw allow in on eth0 proto tcp from any to any port 80"),
    "ahead of ufw's rule": (UFW.replace("RULE", "-A ufw-user-input -p tcp --dport 80 -j DROP"), "", "everybody", "ufw prepend allow in proto tcp from any to 192.0.2.50 port 80"),
}  # fmt: skip


@pytest.mark.parametrize("name", COMMANDS)
def test_the_step_says_whom_it_admits_and_its_last_command_makes_that_permanent(tmp_path, name):
    own, peer, clients, command = COMMANDS[name]
    with cluster(tmp_path, own, peer) as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert step.sentence == f"Open 80/tcp in the firewall of oak for {clients}, now and permanently:"
    assert (step.commands[-1].text, step.commands[-1].nodes) == (command, ("oak",))


@pytest.mark.parametrize("rules", [CLOSED, iptables(policy="DROP")])
def test_the_running_rules_are_never_saved_as_a_whole(tmp_path, rules):
    with cluster(tmp_path, rules) as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert "lasts only until a reboot" in step.sentence
    assert len(step.commands) == 1


MANY_CLIENTS = ", ".join(f"10.0.{number}.1" for number in range(60))


@pytest.mark.parametrize(
    ("own", "peer"),
    [
        (CLOSED, nft("ip saddr @dynamic tcp dport 80 accept", policy="drop")),
        (CLOSED, nft('iifname "eth1" tcp dport 80 accept', policy="drop")),
        (CLOSED, nft(f"ip saddr {{ {MANY_CLIENTS} }} tcp dport 80 accept", policy="drop")),
        (CLOSED, nft(BLOCKED)),
        (CLOSED, nft("ip saddr { 203.0.113.7, 203.0.113.8%;flush ruleset;-x } tcp dport 80 accept", policy="drop")),
        (firewalld(f"{BLOCKED}\ntcp dport 80 reject"), OPEN),
        (iptables("-m set --match-set bad src -j DROP", "-j REJECT"), OPEN),
        (nft("ip saddr @bad drop", "tcp dport 80 drop", policy="drop"), FOR_CLIENTS),
    ],
)  # fmt: skip
def test_without_a_rule_that_admits_just_the_clients_of_the_peer_there_is_no_command(tmp_path, own, peer):
    with cluster(tmp_path, own, peer) as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert (step.sentence.endswith("only for those whom elm admits."), step.commands) == (True, ())


def test_a_block_list_that_both_nodes_have_need_not_be_understood(tmp_path):
    rule = "-m set --match-set bad src -j DROP"
    peer = iptables(rule, "-p tcp --dport 80 -j ACCEPT", policy="DROP")
    with cluster(tmp_path, iptables(rule, policy="DROP"), peer) as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert [each.text for each in step.commands] == ["iptables -t filter -A INPUT -p tcp --dport 80 -j ACCEPT"]


@pytest.mark.parametrize(
    ("peer", "hosts", "ending"),
    [
        (CLOSED, ("192.0.2.2",), "--add-service=high-availability"),
        (nft("ip saddr 192.0.2.1 accept", policy="drop"), ("192.0.2.2",), "address=192.0.2.2 port port=5405 protocol=udp accept'"),
        (nft("ip saddr 192.0.2.1 accept", policy="drop"), (), "only for those whom elm admits."),
    ],
)  # fmt: skip
def test_the_port_of_corosync_is_opened_to_everybody_only_if_no_peer_limits_it(tmp_path, peer, hosts, ending):
    opening = Opening(Packet("in", "udp", 5405, "192.0.2.2", interfaces=("eth0",)), hosts, "high-availability")
    with cluster(tmp_path, firewalld(), peer) as data:
        step = step_to_admit_nodes(data, "oak", [opening])
    assert (step.commands[-1].text if step.commands else step.sentence).endswith(ending)
    assert ("for everybody" in step.sentence) == (peer == CLOSED)


def test_a_name_that_nft_would_run_gets_no_command(tmp_path):
    with cluster(tmp_path, CLOSED.replace("chain c", "chain c;flush")) as data:
        [step] = steps_to_open_port(data, "oak", *WEB)
    assert (step.sentence, step.commands) == ("Open 80/tcp in the firewall of oak, and in its saved rules.", ())
