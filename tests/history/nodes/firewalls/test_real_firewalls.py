"""The kernel judges the verdict on a port, and the commands that open it."""

import pytest

from ha_report.cluster.nodes.port_access import Access, port_access
from ha_report.diagnosis.advice.open_port import steps_to_open_port
from ha_report.results.step import commands_in
from tests.history.nodes.firewalls.machines import (
    ADDRESS,
    ADDRESS_V6,
    CLIENT,
    OTHER_CLIENT,
    PEER,
    PORT,
    admitted,
    network,
)
from tests.support.cluster_data import data_of

pytestmark = [pytest.mark.firewall, pytest.mark.long]


def nft(*rules, policy="drop", hook="input", kind="filter", table="inet site", before=""):
    lines = "\n".join(rules)
    chain = f"chain on_{hook} {{\ntype {kind} hook {hook} priority 0; policy {policy};\n{lines}\n}}"
    return f"nft -f - <<'END'\ntable {table} {{\n{before}\n{chain}\n}}\nEND\n"


def iptables(*arguments, program="iptables"):
    return "".join(f"{program} {each}\n" for each in arguments)


STATEFUL = "ct state vmap { invalid : drop, established : accept, related : accept }"
PORTS = "set ports {{ type inet_service; elements = {{ 1, 2, 3, 4, 5, 6, 7, 22, {} }} }}"
REDIRECT = nft("tcp dport 80 redirect to :8080", policy="accept", hook="prerouting", kind="nat", table="ip moved")
RULESETS = {
    "a policy": (nft(STATEFUL, "iif lo accept", "tcp dport { 22, 443 } accept", "udp dport 8080 accept"), "dropped"),
    "an open port": (nft(STATEFUL, "tcp dport 8000-8100 accept"), "open"),
    "a reject": (nft("tcp dport 8080 counter reject with tcp reset", policy="accept"), "dropped"),
    "two tables": (nft() + nft("tcp dport 8080 drop", policy="accept", table="ip more"), "dropped"),
    "before the routing": (nft(f"ip daddr {ADDRESS} drop", policy="accept", hook="prerouting"), "dropped"),
    "only the node's own address": (nft("ip daddr 192.0.2.1 tcp dport 8080 accept"), "dropped"),
    "a set with the port": (nft("tcp dport @ports accept", before=PORTS.format(8080)), "open"),
    "a set without it": (nft("tcp dport @ports accept", before=PORTS.format(443)), "dropped"),
    "only the clients": (nft("ip saddr 192.0.2.128/25 tcp dport 8080 accept"), "restricted"),
    "all but the clients": (nft("ip saddr != 192.0.2.128/25 drop", policy="accept"), "restricted"),
    "a range of clients": (nft("ip saddr 192.0.2.129-192.0.2.140 accept"), "restricted"),
    "all interfaces": (nft('iifname "eth*" accept'), "open"),
    "an absent interface": (nft('iifname "docker0" accept'), "dropped"),
    "a mark": (nft("meta mark 0 accept"), "unknown"),
    "a redirection": (REDIRECT + nft("ct status dnat accept"), "unknown"),
    "untracked": (nft("notrack", policy="accept", hook="prerouting", table="ip early").replace("ty 0", "ty raw") + nft("ct state untracked accept"), "unknown"),
    "iptables' reject": (iptables("-A INPUT -p tcp --dport 22 -j ACCEPT", "-A INPUT -j REJECT"), "dropped"),
    "iptables' syn": (iptables("-P INPUT DROP", "-A INPUT -p tcp ! --syn -j ACCEPT"), "dropped"),
    "iptables' ports": (iptables("-P INPUT DROP", "-A INPUT -p tcp -m multiport --dports 22,8080 -j ACCEPT"), "open"),
    "iptables' raw table": (iptables("-t raw -A PREROUTING -p tcp --dport 8080 -j DROP"), "dropped"),
    "legacy": (iptables("-P INPUT DROP", "-A INPUT -p tcp ! --syn -j ACCEPT", program="iptables-legacy"), "dropped"),
    "legacy beside nft": (nft() + iptables("-A INPUT -j DROP", program="iptables-legacy"), "dropped"),
    "legacy redirection": (iptables("-t nat -A PREROUTING -p tcp --dport 80 -j REDIRECT --to-ports 8080", "-A INPUT -m conntrack --ctstate DNAT -j ACCEPT", "-P INPUT DROP", program="iptables-legacy"), "unknown"),
    "IPv6: rules for IPv4": (nft(table="ip site"), "open"),
    "IPv6: a policy": (nft("ip saddr 0.0.0.0/0 accept"), "dropped"),
    "IPv6: ip6tables": (iptables("-A INPUT -p tcp -j DROP", program="ip6tables"), "dropped"),
}  # fmt: skip


def examined(server, folder, address):
    """Return the verdict on the port, and the commands that open it."""
    server.save(folder / "oak")
    (folder / "oak/crm_mon.txt").write_text("Current DC: oak - partition with quorum\nOnline: [ oak elm ]\n")
    with data_of(folder) as data:
        steps = steps_to_open_port(data, "oak", "tcp", PORT, address)
        return port_access(data, "oak", "tcp", PORT, address).access, [command.text for command in commands_in(steps)]


@pytest.mark.parametrize("name", RULESETS)
def test_the_verdict_agrees_with_real_connections_and_the_commands_open_the_port(tmp_path, name):
    rules, expected = RULESETS[name]
    address = ADDRESS_V6 if name.startswith("IPv6") else ADDRESS
    with network() as (server, clients):
        server.run(f"set -e\n{rules}")
        access, commands = examined(server, tmp_path, address)
        results = set(admitted(server, clients, address).values())
        assert access.value == expected
        assert results == {"dropped": {False}, "restricted": {True, False}}.get(expected, {True})
        if access is Access.DROPPED:
            server.run(" && ".join(commands))
            assert all(admitted(server, clients, address).values())
            assert examined(server, tmp_path, address)[0] is Access.OPEN


@pytest.mark.parametrize(("trusted", "expected"), [("eth0", Access.OPEN), ("eth1", Access.DROPPED)])
def test_the_verdict_is_that_for_clients_on_the_interface_of_the_address(tmp_path, trusted, expected):
    with network() as (server, clients):
        server.run(nft(f'iifname "{trusted}" accept'))
        assert examined(server, tmp_path, ADDRESS)[0] is expected
        assert admitted(server, clients, ADDRESS)[CLIENT] == (expected is Access.OPEN)


CLIENTS = "192.0.2.128/25"
PEERS = {
    "named clients": (nft(f"ip saddr {{ {CLIENTS}, 203.0.113.7 }} tcp dport 8080 accept"), {CLIENT}),
    "a range": (nft("ip saddr 192.0.2.129-192.0.2.140 tcp dport 8080 accept"), {CLIENT}),
    "an interface": (nft('iifname "eth0" tcp dport 8080 accept'), {CLIENT, OTHER_CLIENT}),
    "a trusted subnet": (iptables("-P INPUT DROP", f"-A INPUT -s {CLIENTS} -j ACCEPT"), {CLIENT}),
    "an allow list": (nft("tcp dport 8080 jump web", before=f"chain web {{ ip saddr {CLIENTS} accept; }}"), {CLIENT}),
    "a chain for a subnet": (nft(f"ip saddr {CLIENTS} jump lan", before="chain lan { tcp dport 8080 accept; }"), {CLIENT}),
    "all others dropped": (nft(f"ip saddr != {CLIENTS} drop", policy="accept"), {CLIENT}),
    "only the address": (nft(f"ip daddr {ADDRESS} tcp dport 8080 accept"), {CLIENT, OTHER_CLIENT, PEER}),
    "only IPv4": (iptables("-P INPUT DROP", program="ip6tables"), {CLIENT, OTHER_CLIENT, PEER}),
}  # fmt: skip
CLOSED = {"nft": nft(), "iptables": iptables("-A INPUT -j REJECT") + iptables("-P INPUT DROP", program="ip6tables")}


def who_gets_in(server, clients):
    """Return the clients that reach the service's address, the node's own, and one of IPv6."""
    results = (admitted(server, clients, address) for address in (ADDRESS, "192.0.2.1", ADDRESS_V6))
    return [{client for client, is_in in each.items() if is_in} for each in results]


@pytest.mark.parametrize("closed", CLOSED)
@pytest.mark.parametrize("name", PEERS)
def test_a_port_is_opened_to_those_whom_the_peer_admits_and_to_nobody_else(tmp_path, name, closed):
    rules, expected = PEERS[name]
    with network() as (peer, its_clients), network() as (server, clients):
        peer.run(f"set -e\n{rules}")
        peer.save(tmp_path / "elm")
        server.run(CLOSED[closed])
        server.run(" && ".join(examined(server, tmp_path, ADDRESS)[1]))
        on_node, on_peer = who_gets_in(server, clients), who_gets_in(peer, its_clients)
    assert on_node[0] == on_peer[0] == expected
    assert all(own <= peers for own, peers in zip(on_node, on_peer, strict=True))


BLOCK_LISTS = {
    "a rule": nft(f"ip saddr {OTHER_CLIENT} drop"),
    "a set that changes": nft("ip saddr @bad drop", before=f"set bad {{ type ipv4_addr; flags timeout; elements = {{ {OTHER_CLIENT} timeout 1h }} }}"),
    "a chain": iptables("-P INPUT DROP", "-N bad", "-A INPUT -j bad", f"-A bad -s {OTHER_CLIENT} -j REJECT"),
    "a chain that logs": iptables("-P INPUT DROP", "-N log", f"-A INPUT -s {OTHER_CLIENT} -j log", "-A log -j DROP"),
}  # fmt: skip


@pytest.mark.parametrize("has_peer", [True, False])
@pytest.mark.parametrize("name", BLOCK_LISTS)
def test_the_own_block_list_of_the_node_still_holds(tmp_path, name, has_peer):
    with network() as (peer, _), network() as (server, clients):
        if has_peer:
            peer.run(nft("tcp dport 8080 accept"))
            peer.save(tmp_path / "elm")
        server.run(f"set -e\n{BLOCK_LISTS[name]}")
        server.run(" && ".join(examined(server, tmp_path, ADDRESS)[1]))
        assert admitted(server, clients, ADDRESS) == {CLIENT: True, OTHER_CLIENT: False, PEER: True}
