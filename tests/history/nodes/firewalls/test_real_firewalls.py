"""The kernel judges the verdict on a port, and the commands that open it."""

import pytest

from ha_report.cluster.nodes.port_access import Access, port_access
from ha_report.diagnosis.advice.open_port import steps_to_open_port
from ha_report.results.step import commands_in
from tests.history.nodes.firewalls.machines import ADDRESS, ADDRESS_V6, CLIENT, PORT, admitted, network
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


@pytest.mark.parametrize("closed", [nft(), iptables("-P INPUT DROP")], ids=["nft", "iptables"])
def test_a_port_is_opened_only_to_those_whom_the_peer_admits(tmp_path, closed):
    with network() as (peer, _), network() as (server, clients):
        peer.run(nft("ip saddr { 192.0.2.128/25, 203.0.113.7 } tcp dport 8080 accept"))
        peer.save(tmp_path / "elm")
        server.run(closed)
        server.run(" && ".join(examined(server, tmp_path, ADDRESS)[1]))
        assert [client for client, is_in in admitted(server, clients, ADDRESS).items() if is_in] == [CLIENT]
