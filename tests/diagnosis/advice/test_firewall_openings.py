"""A command that opens a port admits those who are meant, in the right place, and is withheld if it would not help."""

import pytest

from ha_report.cluster.nodes.firewall import Packet
from ha_report.diagnosis.advice.open_port import Opening, step_to_admit_nodes
from tests.history.nodes.firewalls.listings import iptables, nft
from tests.support.timed_logs import logs

OWN, PEER = "192.0.2.1", "192.0.2.2"
IN, OUT = Packet("in", "udp", 5405, PEER, OWN), Packet("out", "udp", 5405, OWN, PEER)
CLOSED = nft(policy="drop")
LIMITED = nft("ip saddr 203.0.113.1 udp dport 5405 accept", policy="drop")
ZONE = "public (active)\n  target: default\n  services: ssh\n"


def ufw(rule="", chain="INPUT", before=""):
    side = chain.lower()
    return (
        f"*filter\n:{chain} DROP [0:0]\n:ufw-before-{side} - [0:0]\n:ufw-user-{side} - [0:0]\n"
        f"-A {chain} -j ufw-before-{side}\n{before}\n-A ufw-before-{side} -j ufw-user-{side}\n{rule}\nCOMMIT\n"
    )


def step_for(folder, opening, own, peer=None):
    files = {
        "oak/firewall.txt": [own],
        "oak/crm_mon.txt": ["Current DC: oak - partition with quorum", "Online: [ oak elm ]"],
    }
    with logs(folder, files | ({"elm/firewall.txt": [peer]} if peer else {})) as data:
        return step_to_admit_nodes(data, "oak", [opening])


@pytest.mark.parametrize(
    ("own", "peer", "is_limited"),
    [
        (CLOSED, LIMITED, True),
        (CLOSED, nft("udp dport 5405 accept", policy="drop"), False),
        (CLOSED, None, False),
        (LIMITED, nft(), False),
    ],
    ids=["limiting peer", "open peer", "no rules of the peer", "only the node itself limits"],
)
def test_only_the_known_rules_of_another_node_keep_a_port_from_being_opened_to_all(tmp_path, own, peer, is_limited):
    step = step_for(tmp_path, Opening(IN), own, peer)
    assert ("admits" in step.sentence, not step.commands) == (is_limited, is_limited)


OPENINGS = {
    "nft, in": (CLOSED, Opening(IN, (PEER,)), f"nft insert rule inet t c 'ip saddr {PEER} udp dport 5405 accept'"),
    "nft, out": (nft(policy="drop", hook="output"), Opening(OUT, (PEER,)), f"nft insert rule inet t c 'ip daddr {PEER} udp dport 5405 accept'"),
    "nft, two hosts": (CLOSED, Opening(IN, (PEER, "192.0.2.3")), f"nft insert rule inet t c 'ip saddr {{ {PEER}, 192.0.2.3 }} udp dport 5405 accept'"),
    "nft, IPv6": (CLOSED, Opening(Packet("in", "udp", 5405, "2001:db8::2"), ("2001:db8::2",)), "nft insert rule inet t c 'ip6 saddr 2001:db8::2 udp dport 5405 accept'"),
    "last before a policy": (CLOSED, Opening(IN, is_last=True), "nft add rule inet t c 'udp dport 5405 accept'"),
    "never behind a dropping rule": (nft("udp dport 5405 drop"), Opening(IN, is_last=True), "nft insert rule inet t c 'udp dport 5405 accept'"),
    "other hosts than the blocked one": (CLOSED, Opening(IN, ("192.0.2.9",)), None),
    "another address of the node": (CLOSED, Opening(IN, address="192.0.2.9"), None),
    "the address of the node": (CLOSED, Opening(IN, address=OWN), f"nft insert rule inet t c 'ip daddr {OWN} udp dport 5405 accept'"),
    "nothing in the way": (nft(), Opening(IN), None),
    "iptables, in": (iptables(policy="DROP"), Opening(IN, (PEER,)), f"iptables -t filter -I INPUT -s {PEER} -p udp --dport 5405 -j ACCEPT"),
    "iptables, out": ("*filter\n:INPUT ACCEPT [0:0]\n:OUTPUT DROP [0:0]\nCOMMIT", Opening(OUT, (PEER,)), f"iptables -t filter -I OUTPUT -d {PEER} -p udp --dport 5405 -j ACCEPT"),
    "ufw, in": (ufw(), Opening(IN, (PEER,)), f"ufw allow in proto udp from {PEER} to any port 5405"),
    "ufw, out": (ufw(chain="OUTPUT"), Opening(OUT, (PEER,)), f"ufw allow out proto udp from any to {PEER} port 5405"),
    "ufw with a denial": (ufw("-A ufw-user-input -p udp --dport 5405 -j DROP"), Opening(IN), f"ufw prepend allow in proto udp from any to {OWN} port 5405"),
    "ufw would skip the rule": (ufw("-A ufw-user-input -p udp --dport 5405 -j DROP"), Opening(IN._replace(receiver=None)), None),
    "dropped before ufw's rules": (ufw(before="-A ufw-before-input -p udp --dport 5405 -j DROP"), Opening(IN), "iptables -t filter -I INPUT -p udp --dport 5405 -j ACCEPT"),
    "a zone": (ZONE, Opening(IN), "firewall-cmd --zone=public --add-port=5405/udp"),
    "a zone's service": (ZONE, Opening(IN, (PEER,), "high-availability"), "firewall-cmd --zone=public --add-service=high-availability"),
    "a zone, for one host": (ZONE, Opening(IN, (PEER,)), f"firewall-cmd --zone=public --add-rich-rule='rule family=ipv4 source address={PEER} port port=5405 protocol=udp accept'"),
    "a zone, for one interface": (ZONE, Opening(IN, interface="eth0"), None),
}  # fmt: skip


@pytest.mark.parametrize("name", OPENINGS)
def test_a_rule_is_proposed_only_in_a_form_that_lets_the_packet_pass(tmp_path, name):
    own, opening, command = OPENINGS[name]
    assert next((each.text for each in step_for(tmp_path, opening, own).commands), None) == command


@pytest.mark.parametrize(
    ("own", "is_saved"), [(ufw(), True), (ZONE, True), (CLOSED, False)], ids=["ufw", "firewalld", "nft"]
)
def test_a_rule_is_called_permanent_only_if_its_program_saves_it(tmp_path, own, is_saved):
    assert ("permanently" in step_for(tmp_path, Opening(IN), own).sentence) is is_saved


def test_the_zone_of_the_sender_comes_before_that_of_the_interface(tmp_path):
    rules = """table inet firewalld {
chain filter_INPUT {
type filter hook input priority filter + 10; policy accept;
jump filter_INPUT_ZONES_SOURCE
jump filter_INPUT_ZONES
reject with icmpx admin-prohibited
}
chain filter_INPUT_ZONES {
goto filter_IN_public
}
chain filter_INPUT_ZONES_SOURCE {
ip saddr 203.0.113.0/24 goto filter_IN_guests
ip saddr 192.0.2.0/24 goto filter_IN_internal
}
"""
    for zone in ("public", "guests", "internal"):
        rules += f"chain filter_IN_{zone} {{\njump filter_IN_{zone}_allow\n}}\nchain filter_IN_{zone}_allow {{\n}}\n"
    commands = step_for(tmp_path, Opening(IN), rules + "}").commands
    assert [each.text for each in commands] == [
        "firewall-cmd --zone=internal --add-port=5405/udp",
        "firewall-cmd --permanent --zone=internal --add-port=5405/udp",
    ]


def test_nothing_is_proposed_for_a_table_whose_name_nft_would_misread(tmp_path):
    step = step_for(tmp_path, Opening(IN), CLOSED.replace("inet t", "inet t$x"))
    assert (step.commands, "admits" in step.sentence) == ((), False)
