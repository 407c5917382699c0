"""For each kind of fault on the path to an address: what makes it, and a near miss."""
# fmt: off

from tests.diagnosis.checks.healthy import Case, add, cib, edit, pairs, state
from tests.diagnosis.checks.served import (
    LOOPBACK,
    LOOSE,
    SERVED,
    TWICE,
    WEB,
    bound_to,
    firewall,
    listening,
    no_carrier,
    no_route,
    together,
)

NEVER_THERE = cib("constraints", '<rsc_location id="never" rsc="vip" node="node02" score="-INFINITY"/>')
VOTER = [
    cib("nodes", f'<node id="3" uname="node03">{pairs("instance_attributes", standby="on")}</node>'),
    edit("cib.xml", "</status>", f"{state(3)}</status>"),
    add("node03/ip_addr.txt", f"{LOOPBACK}2: eth0: <UP,LOWER_UP> mtu 1500\n    inet 10.9.0.3/24 scope global eth0\n"),
]
CASES = [
    Case("client-path.cut", "will fail", "web listens on 10.0.1.1:80, but not on 10.0.1.5", [*SERVED, bound_to("10.0.1.1:80")], bound_to("10.0.1.5:80")),
    Case("client-path.doubtful", "at risk", "node01 has no default route", [*SERVED, no_route()], no_route("node02")),
    Case("client-path.doubtful", "at risk", "is up on node01 and node02", [*SERVED, TWICE], edit("node02/ip_addr.txt", "10.0.1.5", "10.0.1.6")),
    Case("client-path.local", "advice", "listens on 127.0.0.1:5432, but not on 10.0.1.5", [*SERVED, bound_to("127.0.0.1:5432", "postgres")], listening(WEB)),
    Case("client-path-on-spares.broken", "at risk", "eth0 of node02 has no carrier", [*SERVED, no_carrier("node02")], NEVER_THERE),
    Case("client-path-on-spares.broken", "at risk", "node02 has no default route, unlike node01", [*SERVED, no_route("node02")], no_route()),
    Case("client-path-on-spares.broken", "at risk", "firewall of node02 blocks port 80/tcp of web", [*SERVED, firewall(node="node02")], firewall(node="node02", policy="accept")),
    Case("client-path-on-spares.closed", "advice", "node02 blocks port 9404/tcp", [*SERVED, bound_to("0.0.0.0:9404"), firewall(policy="accept")], firewall(node="node02", policy="accept")),
    Case("spare-node.voter", "advice", "node03 only votes", [*SERVED, *VOTER], edit("cib.xml", '"standby" value="on"', '"standby" value="off"')),
    Case("address-with-service.none", "at risk", "keeps vip on the same node as web", LOOSE, together("web")),
]
