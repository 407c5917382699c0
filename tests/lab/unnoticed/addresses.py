"""Faults between a started address and its server, each with the words by which `status` must name it.

They are staged on the service `web`, which is added to the lab of `shop`.  Its client is outside the nodes' network.
"""

import re
from typing import NamedTuple

from tests.lab.plans.cluster import Cluster, until
from tests.lab.plans.scenario import Deed, Scenario, everywhere, nothing, on
from tests.lab.truth.lab import LabBroke
from tests.lab.unnoticed.faults import SHOP

ADDRESS, PORT = "192.168.200.60", 80
CLIENT, ROUTER = "192.168.210.7", "192.168.200.250"
STRANGER_MAC = "02:00:c0:a8:c8:3c"  # the lab derives it from the address
SOUND_CONFIGURATION = "/root/sound.xml"
# What `status` says of any fault of an address.
ALARM = re.compile(
    "Running, but|does not have|no carrier|be reach|no default route|different nodes|listens? on|firewall of|at once"
)

WEB = f"""
primitive web-ip IPaddr2 params ip={ADDRESS} cidr_netmask=24 nic=eth1
primitive web systemd:web op monitor interval=60s
colocation web-with-ip inf: web web-ip
order web-after-ip Mandatory: web-ip web
"""


class AddressFault(NamedTuple):
    scenario: Scenario
    patterns: tuple[str, ...]
    options: tuple[str, ...] = ()
    is_error: bool = True  # a mere difference between the nodes is a warning


def install_unit(cluster: Cluster, name: str, command: str) -> None:
    unit = f"[Service]\nEnvironmentFile=-/etc/default/{name}\nExecStart={command}\nSuccessExitStatus=143\n"
    for node in cluster.nodes:
        cluster.on(node, f"cat >/etc/systemd/system/{name}.service; systemctl daemon-reload", stdin=unit)


def server(port: int, address: str = "0.0.0.0") -> str:  # noqa: S104 - in the lab
    """Return the command of a server that answers with the name of its node."""
    return f"/usr/bin/socat -U TCP-LISTEN:{port},bind={address},reuseaddr,fork OPEN:/etc/hostname"


def configure(cluster: Cluster, statements: str) -> None:
    cluster.on("node01", "crm -F configure load update -; crm_resource --wait", stdin=statements)


def is_served(cluster: Cluster, address: str = ADDRESS, port: int = PORT) -> bool:
    return cluster.holds("ws", f"socat -T 5 -u TCP:{address}:{port},bind={CLIENT},connect-timeout=3 - | grep -q ^node")


def add_web(cluster: Cluster) -> None:
    cluster.on("ws", f"ip address add {CLIENT}/32 dev lo")
    cluster.lab("serve", "stranger", "unshare", "--net", "sleep", "infinity")
    install_unit(cluster, "web", server(PORT, "${BIND}"))
    mend_machines(cluster)
    configure(cluster, WEB)
    cluster.on("node01", f"cibadmin --query --scope configuration >{SOUND_CONFIGURATION}")
    return_to_first_node(cluster)


def mend_machines(cluster: Cluster) -> None:
    cluster.lab("link", "node01", "up", "eth1")
    cluster.lab("nic", "stranger", "eth1", "del")
    for node in cluster.nodes:
        cluster.on(
            node, f"nft flush ruleset; ip route replace default via {ROUTER}; echo BIND=0.0.0.0 >/etc/default/web"
        )


def return_to_first_node(cluster: Cluster) -> None:
    cluster.on(
        "node01",
        """for name in g_shop web-ip; do
            crm_resource --locate -r $name | grep -q node01 || crm_resource --move -r $name -N node01
        done
        crm_resource --wait; crm_resource --clear -r g_shop; crm_resource --clear -r web-ip""",
    )
    cluster.on("ws", "ip neighbour flush dev eth1")
    if not until(lambda: is_served(cluster)):
        raise LabBroke("web does not answer without a fault")


def undo(cluster: Cluster) -> None:
    """Remove any of the faults, and whatever a plan has changed."""
    mend_machines(cluster)
    cluster.on("node01", f"cibadmin --replace --scope configuration --xml-file {SOUND_CONFIGURATION}")
    cluster.on("node01", "crm_resource --wait; crm_resource --refresh -r web-ip; crm_resource --wait")
    if not cluster.having(f"ss -Hltn | grep -qF 0.0.0.0:{PORT}"):
        cluster.on("node01", "crm_resource --restart -r web")
    return_to_first_node(cluster)


def fail_over(cluster: Cluster) -> None:
    cluster.on("node01", "crm_standby --node node01 --update on; crm_resource --wait")


def announce(cluster: Cluster, machine: str) -> None:
    cluster.on(machine, f"arping -U -c 1 -I eth1 {ADDRESS}")


def hold_on_spare(cluster: Cluster) -> None:
    cluster.on("node02", f"ip address add {ADDRESS}/24 dev eth1")
    announce(cluster, "node02")


def plug_in_stranger(cluster: Cluster) -> None:
    cluster.lab("nic", "stranger", "eth1", f"{ADDRESS}/24")
    announce(cluster, "stranger")


def close_port_on_spare(cluster: Cluster) -> None:
    for node, ports in (("node01", f"22, {PORT}"), ("node02", "22")):
        rules = f"""table inet filter {{
            chain input {{
                type filter hook input priority 0; policy drop
                ct state established,related accept
                iifname "lo" accept
                udp dport 5405 accept
                tcp dport {{ {ports} }} accept
            }}
        }}"""
        cluster.on(node, "nft -f -", stdin=rules)
    fail_over(cluster)


def remove_route_on_spare(cluster: Cluster) -> None:
    cluster.on("node02", "ip route del default")
    fail_over(cluster)


def bind_to_node(cluster: Cluster) -> None:
    cluster.on("node01", "echo BIND=192.168.200.101 >/etc/default/web; crm_resource --restart -r web")


def part_server_from_address(cluster: Cluster) -> None:
    cluster.on(
        "node01",
        """cibadmin --delete-all --force --xpath '//constraints/*[starts-with(@id, "web-")]'
        crm_resource --move -r web -N node02; crm_resource --wait; crm_resource --clear -r web""",
    )


def scenario(name: str, stage: Deed, by_hand: Deed = nothing) -> Scenario:
    """`by_hand` stands in for a step that no command on a node can do; without it, the plan has to end the fault."""
    return Scenario(name, SHOP, stage, is_served, by_hand, unreachable=("web-ip", "web"))


SOUND = scenario("web", add_web)

ADDRESS_FAULTS = (
    AddressFault(
        scenario("dead-link", lambda cluster: cluster.lab("link", "node01", "down", "eth1")),
        ("^Down now: g_shop and web", "eth1 of node01 has no carrier"),
    ),
    AddressFault(
        scenario("flushed", on("node01", f"ip address del {ADDRESS}/24 dev eth1")),
        ("^Down now: web", f"node01 does not have {ADDRESS}"),
    ),
    AddressFault(
        scenario("held-twice", hold_on_spare),
        ("^Running, but may not work: web-ip", f"{ADDRESS} of web-ip is up on node01 and node02"),
    ),
    AddressFault(
        scenario("held-by-stranger", plug_in_stranger, lambda cluster: cluster.lab("nic", "stranger", "eth1", "del")),
        ("^Running, but may not work: web-ip", rf"\({STRANGER_MAC}\) also answers for {ADDRESS}"),
        options=("--try-addresses",),
    ),
    AddressFault(
        scenario("firewall-on-spare", close_port_on_spare),
        ("^Down now: web", f"firewall of node02 blocks port {PORT}/tcp"),
    ),
    AddressFault(
        scenario("route-on-spare", remove_route_on_spare),
        ("node02 has no default route",),
        is_error=False,
    ),
    AddressFault(
        scenario("bound-to-node", bind_to_node, everywhere(f"echo BIND={ADDRESS} >/etc/default/web")),
        ("^Down now: web", f"web listens on 192.168.200.101:{PORT}, but not on {ADDRESS}"),
    ),
    AddressFault(
        scenario("apart", part_server_from_address), ("^Down now: web", "web-ip and web run on different nodes")
    ),
)
