"""A routing rule counts only if it surely drops the packet."""

import pytest

from ha_report.cluster.model.core import Evidence
from ha_report.cluster.nodes.firewall import Packet
from ha_report.cluster.nodes.routing_rules import rejecting_rule

REPLY = Packet("out", "tcp", sender="10.0.0.1", receiver="10.0.0.2", sender_port=5432)


@pytest.mark.parametrize(
    ("rules", "drops"),
    [
        ("from all to 10.0.0.2 prohibit", True),
        ("from 10.0.0.0/24 ipproto tcp sport 5000-6000 unreachable proto static", True),
        ("from 10.9.0.0/16 lookup 7; from all blackhole", True),
        ("from all to 10.0.1.0/24 blackhole", False),
        ("from all ipproto udp blackhole", False),
        ("from all dport 5432 blackhole", False),
        ("from all fwmark 0x1 blackhole", False),
        ("not from all to 10.0.0.2 blackhole", False),
        ("from all lookup main; from all blackhole", False),
    ],
)
def test_a_packet_is_followed_through_the_rules(rules, drops):
    texts = ["from all lookup local", *rules.split("; ")]
    lines = [Evidence("rules", number + 1, f"{number}:\t{text}") for number, text in enumerate(texts)]
    assert bool(rejecting_rule(lines, REPLY)) == drops
