"""A firewall that refuses what no rule accepts: which UDP ports it leaves open."""

import pytest

from parsers.machine.firewall import listings, zones

NFT = """table inet firewalld { # handle 1
    chain filter_INPUT { # handle 2
        type filter hook input priority filter + 10; policy accept;
        ct state { established, related } accept # handle 3
        iifname "lo" accept
        jump filter_IN_public
        reject with icmpx admin-prohibited # handle 4
    }
    chain filter_IN_trusted {
        accept
    }
    chain filter_IN_public {
        meta l4proto { icmp, ipv6-icmp } accept
        RULE
    }
}"""
SAVED = "*filter\n:INPUT DROP [0:0]\n:OUTPUT ACCEPT [0:0]\n-A INPUT -i lo -j ACCEPT\n-A OUTPUT -j ACCEPT\nRULE\nCOMMIT"
LISTED = """Chain INPUT (policy ACCEPT 0 packets, 0 bytes)
    pkts      bytes target     prot opt in     out     source               destination
      12      800 ACCEPT     all  --  *      *       0.0.0.0/0            0.0.0.0/0            ctstate RELATED,ESTABLISHED
       0        0 ACCEPT     17   --  *      *       0.0.0.0/0            0.0.0.0/0            RULE
       3      180 REJECT     all  --  *      *       0.0.0.0/0            0.0.0.0/0            reject-with icmp-host-prohibited"""
ZONES = "trusted\n  target: ACCEPT\n  services: \n\npublic (default, active)\n  target: default\n  services: ssh RULE"
FORMS = {"nft": NFT, "saved": SAVED, "listed": LISTED, "zones": ZONES}


@pytest.mark.parametrize(
    ("form", "rule", "is_open"),
    [
        ("nft", "tcp dport 5405 accept", False),
        ("nft", "udp dport 546 ct state { new, untracked } accept", False),
        ("nft", "udp dport { 53, 5404-5412 } ct state { new, untracked } accept", True),
        ("nft", "ip saddr 192.0.2.0/24 accept", True),
        ("nft", 'iifname "eth1" goto filter_IN_trusted', True),
        ("nft", "udp dport != 53 accept", True),
        ("saved", "-A INPUT -p udp -m udp --dport 123 -j ACCEPT", False),
        ("saved", "-A INPUT -p udp -m multiport --dports 5404,5405 -j ACCEPT", True),
        ("listed", "udp dpt:123", False),
        ("listed", "udp dpts:5404:5412", True),
        ("zones", "cockpit\n  ports: 5405/tcp", False),
        ("zones", "high-availability", True),
        ("zones", "our-own", True),
        ("zones", "\n  ports: 5400-5410/udp", True),
        ("zones", '\n  rich rules:\n\trule family="ipv4" source address="192.0.2.1" accept', True),
    ],
)
def test_the_port_of_corosync_is_open_if_any_rule_may_accept_it(form, rule, is_open):
    read = zones.read if form == "zones" else listings.read
    (closed,) = read(FORMS[form].replace("RULE", rule).split("\n"), "file").closed_firewalls
    assert any(5405 in ports for ports in closed.open_udp_ports) == is_open


def test_a_chain_that_accepts_by_default_closes_nothing():
    assert not listings.read(SAVED.replace("DROP", "ACCEPT").split("\n"), "file").closed_firewalls


def test_a_blocking_rule_is_read_in_the_forms_that_sos_saves():
    listed = LISTED.replace("ACCEPT     17", "DROP       17").replace("RULE", "udp dpt:5405")
    for text in (listed, NFT.replace("RULE", "udp dport 5405 drop # handle 9")):
        assert [rule.ports for rule in listings.read(text.split("\n"), "file").blocking_rules] == [range(5405, 5406)]
