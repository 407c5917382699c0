"""The firewall's probe follows a packet through the rules in their order, and says when it cannot."""

import pytest

from ha_report.cluster.nodes.firewall import Packet, blocked_only_on, packets_for_address, probe_firewall
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from tests.history.nodes.firewalls.listings import iptables, nft

PACKET = Packet("in", "udp", 5405, sender="192.0.2.2", receiver="192.0.2.1")
DROP = "udp dport 5405 drop"
COROSYNC = (
    "totem {\n version: 2\n}\nnodelist {\n"
    + "".join(
        f" node {{\n  ring0_addr: 192.0.2.{number}\n  name: {name}\n }}\n" for number, name in ((1, "oak"), (2, "elm"))
    )
    + "}\n"
)


def cluster(folder, **firewalls):
    for node, rules in firewalls.items():
        (folder / node).mkdir()
        (folder / node / "firewall.txt").write_text(rules)
        (folder / node / "corosync.conf").write_text(COROSYNC)
    (folder / "oak/crm_mon.txt").write_text(
        "Current DC: oak - partition with quorum\nOnline: [ oak ]\nOFFLINE: [ elm ]\n"
    )
    with read_cluster_data([str(folder)], None, lambda _line: None) as (data, _):
        findings_of(data)
        return data


ANSWERS = {
    "a drop": (nft(DROP), "broken"),
    "a logged reject": (nft('udp dport 5400-5410 log prefix "no accept" reject with icmpx admin-prohibited'), "broken"),
    "an allow list": (nft("ip saddr { 192.0.2.1, 192.0.2.2 } udp dport 5405 accept", DROP), "sound"),
    "an allow list without the peer": (nft("ip saddr 192.0.2.9 accept", DROP), "broken"),
    "an accept that comes too late": (nft(DROP, "udp dport 5405 accept"), "broken"),
    "a negation": (nft(f"ip saddr != 192.0.2.0/24 {DROP}"), "sound"),
    "a named set": (nft("ip saddr @nodes accept", DROP), "unknown"),
    "a concatenation": (nft("ip saddr . udp dport { 192.0.2.2 . 5405 } accept", DROP), "unknown"),
    "an interface": (nft('iifname "eth1" accept', DROP), "unknown"),
    "a rate": (nft("udp dport 5405 limit rate over 9/second drop"), "unknown"),
    "a rule that is too long": (nft("ip saddr { " + "10.0.0.1, " * 300 + "192.0.2.2 } accept", DROP), "unknown"),
    "a counter at zero": (nft("udp dport 5405 counter packets 0 bytes 0 drop"), "unknown"),
    "forwarding": (nft(DROP, hook="forward") + nft(), "sound"),
    "another family": (nft(DROP, family="ip6"), "sound"),
    "a chain that nothing calls": (nft(other=DROP), "sound"),
    "a jump": (nft("jump other", DROP, other="return"), "broken"),
    "a goto": (nft("goto other", DROP, other="return"), "sound"),
    "a loop": (nft("jump other", other="jump other"), "unknown"),
    "a second table": (nft("accept") + nft(DROP), "broken"),
    "a verdict map": (nft("ct state vmap { invalid : drop, established : accept }", policy="drop"), "broken"),
    "iptables' allow list": (iptables("-s 192.0.2.0/24 -j ACCEPT", "-p udp -j DROP"), "sound"),
    "iptables' negation": (iptables("! -s 192.0.2.2/32 -j DROP"), "sound"),
    "a comment": (iptables('-p udp -m comment --comment "a -j ACCEPT" -j DROP'), "broken"),
    "a policy": (iptables("-i lo -j ACCEPT", "-j LOG", policy="DROP"), "broken"),
    "a chain that is not listed": (iptables("-j site", policy="DROP"), "unknown"),
    "no rules": ("", "unknown"),
}


@pytest.mark.parametrize("name", ANSWERS)
def test_a_firewall_is_blamed_only_if_it_stops_the_packet(tmp_path, name):
    rules, state = ANSWERS[name]
    data = cluster(tmp_path, oak=rules)
    assert probe_firewall(data, "oak", PACKET).state.value == state
    assert any(finding.rule == "cluster-network-setup" for finding in findings_of(data)) == (state == "broken")


@pytest.mark.parametrize(
    ("active", "spare", "is_blocked"),
    [
        (nft(), nft("tcp dport 22 accept", "ip daddr 192.0.2.50 counter packets 0 bytes 0 drop"), True),
        (nft("ip daddr 192.0.2.50 tcp dport 80 accept", "drop"), nft("ip saddr 192.0.2.1 accept", "drop"), True),
        (nft("ip daddr 192.0.2.50 tcp dport 80 accept", "drop"), nft("tcp dport 1-1024 accept", "drop"), False),
        (nft("ip daddr 192.0.2.50 drop"), nft("drop"), False),
    ],
)
def test_a_spare_is_compared_by_what_its_rules_do(tmp_path, active, spare, is_blocked):
    data = cluster(tmp_path, oak=active, elm=spare)
    (packet,) = packets_for_address(data, "192.0.2.50")
    assert bool(blocked_only_on(data, "elm", "oak", packet)) == is_blocked
