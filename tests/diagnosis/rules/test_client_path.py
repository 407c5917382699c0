"""A started address: which faults make its service down, which are warnings, and what only looks like one."""

import pytest

from ha_report.cluster.model.client_path import Question, Verdict
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.files.bundle_format import ADDRESS_LOOK_FILE
from ha_report.history.client_path.paths import present_paths, spare_paths
from ha_report.history.nodes.address_look import unconfirmed_note
from ha_report.incidents.lapses import lapses_of
from ha_report.incidents.service_state import service_state
from ha_report.wording.statements import all_facts
from reports.exports.nagios_and_prometheus import PluginStatus, status_of
from tests.diagnosis.checks.healthy import add, cib, data_with, drop, edit, pairs, primitive
from tests.diagnosis.checks.served import (
    APART,
    FLUSHED,
    LOOSE,
    ORDER,
    SERVED,
    TWICE,
    VIP,
    WEB,
    beside,
    bound_to,
    firewall,
    listening,
    no_carrier,
    no_route,
    started,
    substitute,
    together,
    wrapped,
)
from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk

BAN = "crm_resource --resource vip --ban --node node01"
OPEN = "nft insert rule inet filter input 'tcp dport 80 accept'"
REDIS = "tcp 127.0.0.1:6379 pid=7 program=redis-server unit=pacemaker.service resource=web"
NGINX = "tcp 0.0.0.0:443 pid=9 program=nginx unit=nginx.service"
BACKEND = WEB.replace("0.0.0.0:80", "127.0.0.1:8080")
DATABASE = "tcp 0.0.0.0:3306 pid=9 program=mariadbd unit=mariadb.service"
WITH_DATABASE = beside("db", "systemd:mariadb")
ETH1 = "3: eth1: <BROADCAST,UP,LOWER_UP> mtu 1500\n    inet 10.0.1.11/24 scope global eth1\n"
IPV6 = [edit("cib.xml", "10.0.1.5", "fd00::5"), edit("node01/ip_addr.txt", VIP, "    inet6 fd00::5/64 scope global\n")]
STANDBY = cib("node2", pairs("instance_attributes", standby="on"))
REDIRECT = "table ip nat {\n chain pre {\n  type nat hook prerouting priority dstnat;\n  tcp dport 80 dnat to 10.0.1.1:8080\n }\n}\n"
OTHER_NAT = substitute("node01/firewall.txt", r"\Z", REDIRECT.replace("dport 80 ", "dport 443 "))
STALE = "ip daddr 10.0.1.5 tcp dport 80 dnat to 10.0.1.5:8443"
MASQUERADE = (
    "table ip nat {\n chain post {\n  type nat hook postrouting priority srcnat;\n  oifname eth1 masquerade\n }\n}\n"
)
ADMIN = WEB.replace(":80", ":7500")  # a port that need not be the clients'
ADMIN_ON_NODE = ADMIN.replace("0.0.0.0:", "10.0.1.1:")
HIGH_UDP = WEB.replace("tcp", "udp").replace(":80", ":51820")
OTHER_FRONT = "tcp 0.0.0.0:1521 pid=9 program=tnslsnr"
OPEN_PEER = firewall(node="node02", policy="accept")
NODES = ("node01", "node02")
LINK = edit(
    "ip_addr.txt", "2: eth0", "9: eth9: <UP,LOWER_UP> mtu 1500\n    inet 10.9.0.1/24 scope global eth9\n2: eth0"
)
CLIENT = [cib("resources", primitive("app", "systemd:app", server="10.0.1.5:7500")), started("app", 2)]
LEFT_RULE = firewall("ip daddr 10.0.1.5 tcp dport 7500 drop", policy="accept")
PROMOTED = [
    wrapped("clone", "web-clone", "web", promotable="true"),
    substitute("node01/cib.xml", '(id="web_last_0" operation=")start', r"\1promote"),
    started("web", 2),
]


def parameter(resource, name, value):
    return substitute(
        "node01/cib.xml",
        rf'id="{resource}" .*?<instance_attributes>\n',
        rf'\g<0><nvpair name="{name}" value="{value}"/>\n',
    )


def portblock(action, port=7500):
    return beside(action, "ocf:heartbeat:portblock", protocol="tcp", portno=str(port), action=action)


def peer_binds(endpoint):
    rows = f"begin\t-\tneeds\nservice\tweb\tocf\nbinds\tweb\t{endpoint} /etc/web.conf\nend\t-\tneeds\n"
    return add("node02/needs.txt", f"# ha-report: needs\n{rows}")


def nat(*rules, node="node01"):
    return add(f"{node}/firewall.txt", REDIRECT.replace("tcp dport 80 dnat to 10.0.1.1:8080", "\n".join(rules)))


def legacy_nat(target):
    rule = f"-A PREROUTING -p tcp -m tcp --dport 80 -j {target}"
    return add("node01/firewall.txt", f"*nat\n:PREROUTING ACCEPT [0:0]\n:INPUT ACCEPT [0:0]\n{rule}\nCOMMIT\n")


def second_address(number=6):
    line = VIP.replace(".5/", f".{number}/")
    return [
        *beside("vip2", "ocf:heartbeat:IPaddr2", ip=f"10.0.1.{number}"),
        edit("node01/ip_addr.txt", VIP, VIP + line),
    ]


def status(rows="vip web", time="10:00:00", node="node01"):
    """Return the change that adds crm_mon's text, with which the files have a time."""
    agents = {"vip": "IPaddr2", "web": "apache"}
    lines = "".join(f"  * {name}\t(ocf:heartbeat:{agents[name]}):\t Started node01\n" for name in rows.split())
    return add(
        f"{node}/crm_mon.txt",
        "Cluster Summary:\n  * Stack: corosync\n  * Current DC: node01 (version 2.1.5) - partition with quorum\n"
        f"  * Last updated: Mon Mar  2 {time} 2026\n\nNode List:\n  * Online: [ node01 node02 ]\n\nActive Resources:\n{lines}",
    )


def log(*lines):
    result = "pacemaker-controld[7]: notice: Result of start operation for {} on node01: ok"
    rows = [("09:00:00", result.format("vip")), ("09:00:01", result.format("web")), *lines]
    return add("node01/syslog", "".join(f"2026-03-02T{time}+00:00 node01 {text}\n" for time, text in rows))


def shown(folder, *changes, command="show", options=()):
    with data_with(folder, *changes) as (data, _):
        return status_of(service_state(data)), unwrapped(printed(command, *options, folder))


LATE_START = log(
    ("09:59:50", "pacemaker-controld[7]: notice: Result of stop operation for vip on node01: ok"),
    ("09:59:55", "pacemaker-controld[7]: notice: Result of start operation for vip on node01: ok"),
)
# What is down, the headline, and a part of the plan.
DOWN = {
    "a flushed address": ([*SERVED, FLUSHED], "web", "node01 does not have 10.0.1.5", "crm_resource --refresh --resource vip"),
    "a flushed address and route": ([*SERVED, FLUSHED, no_route()], "web", "does not have", "ip route add default via 10.0.1.254 dev eth0"),
    "an address on the wrong node": ([*SERVED, FLUSHED, TWICE], "web", "node02 has it", "--refresh"),
    "a flushed address without a monitor": ([*SERVED, FLUSHED, edit("cib.xml", 'vip-monitor" name="monitor', 'vip-stop" name="stop')], "web", "none is configured", "Give vip a monitor"),
    "a flushed address in maintenance": ([*SERVED, FLUSHED, cib("defaults", is_managed="false")], "web", "does not have", "until it manages it again"),
    "a duplicate in IPv6": ([*SERVED, *IPV6, edit("node01/ip_addr.txt", "64 scope global", "64 scope global dadfailed tentative"), bound_to("[::]:80")], "web", "another host answered for it first", "--restart --resource vip"),
    "no carrier": ([*SERVED, no_carrier()], "web", "eth0 of node01 has no carrier, so 10.0.1.5 cannot be reached", f"{BAN} The cluster then moves vip and web to node02"),
    "no carrier under a group": ([*LOOSE, wrapped("group", "g", "vip", "web"), no_carrier()], "g", "has no carrier", "--resource g --ban"),
    "no carrier under two addresses": ([*SERVED, *second_address(), no_carrier()], "web", "so 10.0.1.5 and 10.0.1.6 cannot", BAN),
    "an interface that is down": ([*SERVED, edit("node01/ip_addr.txt", "BROADCAST,UP,LOWER_UP", "BROADCAST")], "web", "eth0 of node01 is down", "ip link set eth0 up"),
    "a server on the node's address": ([*SERVED, bound_to("10.0.1.1:80")], "web", "web listens on 10.0.1.1:80, but not on 10.0.1.5", "listen on 10.0.1.5 or on all addresses, in its configuration"),
    "the same beside an agent of the node": ([*SERVED, listening(WEB.replace("0.0.0.0:", "10.0.1.1:"), "tcp 0.0.0.0:4949 pid=4 program=munin")], "web", "but not on 10.0.1.5", "--restart --resource web"),
    "the same by a parameter": ([*SERVED, bound_to("10.0.1.1:80"), parameter("web", "bind", "10.0.1.1")], "web", "but not on", "Make web listen on 10.0.1.5"),
    "the same without an order": ([*LOOSE, together("web"), bound_to("10.0.1.1:80")], "web", "but not on", "make web listen on all addresses"),
    "the same with an overwritten environment": ([*SERVED, listening("tcp 10.0.1.1:80 pid=7 program=httpd unit=pacemaker.service")], "web", "but not on", "--restart"),
    "a web server on loopback": ([*SERVED, bound_to("127.0.0.1:80")], "web", "listens on 127.0.0.1:80", "--restart"),
    "a cache on loopback with an open port": ([*SERVED, listening(REDIS), firewall("tcp dport 6379 accept")], "web", "127.0.0.1:6379", "--restart"),
    "a cache on loopback with a client": ([*SERVED, listening(REDIS), cib("resources", primitive("app", "systemd:app", cache="10.0.1.5:6379")), started("app", 2)], "web", "127.0.0.1:6379", "--restart"),
    "a port that only the peer opens": ([*SERVED, firewall()], "web", "firewall of node01 blocks port 80/tcp of web", OPEN),
    "a port that no node opens": ([*SERVED, firewall(), firewall(node="node02")], "web", "blocks port 80/tcp", OPEN),
    "a closed web port beside an open backend": ([*SERVED, *WITH_DATABASE, listening(WEB, DATABASE), firewall("tcp dport 3306 accept")], "web", "blocks port 80/tcp of web", OPEN),
    "any port that only the peer opens": ([*SERVED, listening(ADMIN, OTHER_FRONT), firewall("tcp dport 1521 accept"), firewall("tcp dport 7500 accept", node="node02")], "web", "blocks port 7500/tcp", "7500"),
    "a port translated to one without a listener": ([*SERVED, nat(STALE), nat(STALE, node="node02")], "web", "redirects port 80/tcp of web to port 8443, where nothing listens", "On node01 and node02, remove the NAT rule"),
    "a port redirected to one without a listener": ([*SERVED, nat("tcp dport 80 redirect to :8443")], "web", "to port 8443", "On node01, remove"),
    "a port translated by iptables": ([*SERVED, legacy_nat("DNAT --to-destination 10.0.1.1:8443")], "web", "to port 8443", "NAT rule"),
    "a port redirected by iptables": ([*SERVED, legacy_nat("REDIRECT --to-ports 8443")], "web", "to port 8443", "NAT rule"),
    "a port on the node's address that a resource names": ([*SERVED, *CLIENT, listening(ADMIN_ON_NODE)], "web", "listens on 10.0.1.1:7500", "--restart"),
    "a port that a peer would bind to the address": ([*SERVED, listening(ADMIN_ON_NODE), peer_binds("10.0.1.5:7500")], "web", "listens on 10.0.1.1:7500", "--restart"),
    "a closed port that is bound to the address": ([*SERVED, bound_to("10.0.1.5:7500")], "web", "blocks port 7500/tcp", "7500"),
    "a web server on an address that no node has": ([*SERVED, bound_to("10.0.1.66:80")], "web", "listens on 10.0.1.66:80", "--restart"),
    "a closed port beside a trusted link": ([*SERVED, LINK, firewall('iifname "eth9" accept')], "web", "policy drop", "dport 80"),
    "a rule that portblock has left": ([*SERVED, listening(ADMIN), *portblock("unblock"), LEFT_RULE], "web", "blocks port 7500/tcp", "7500"),
    "the same for a socket of the kernel": ([*SERVED, listening("tcp 0.0.0.0:7500"), *portblock("unblock"), LEFT_RULE], "web", "blocks port 7500/tcp", "7500"),
    "no constraint": ([*LOOSE, *APART], "vip and web", "vip and web run on different nodes (likely)", "colocation add web with vip"),
    "a weak colocation": ([*LOOSE, *APART, together("web", score="50")], "vip and web", "Their colocation does not keep", "colocation add web with vip"),
}  # fmt: skip
WARNINGS = {
    "a port that only a peer admits, beside a NAT rule": ([*SERVED, firewall(), OTHER_NAT, OPEN_PEER], "does not admit port 80/tcp"),
    "a rule that portblock has left, beside a NAT rule": ([*SERVED, listening(ADMIN), *portblock("unblock"), LEFT_RULE, OTHER_NAT], "blocks port 7500/tcp"),
    "the same behind a balancer": ([*SERVED, listening(ADMIN), *portblock("unblock"), LEFT_RULE, *beside("lb", "ocf:heartbeat:azure-lb")], "blocks port 7500/tcp"),
    "no default route": ([*SERVED, no_route()], "node01 has no default route, unlike node02", "ip route add default via 10.0.1.254 dev eth0"),
    "a gateway out of reach": ([*SERVED, no_route(), edit("node02/ip_route.txt", "10.0.1.254", "10.9.9.9")], "no default route", "Give node01 a default route, as node02 has"),
    "another link in the network": ([*SERVED, no_carrier(), edit("node01/ip_addr.txt", VIP, VIP + ETH1)], "10.0.1.5 may not be reachable there", "Restore the link"),
    "one translated port of two": ([*SERVED, listening(WEB, ADMIN), nat(STALE)], "to port 8443, where nothing listens"),
    "one port of two": ([*SERVED, listening(WEB, WEB.replace(":80", ":8443")), firewall("tcp dport { 80, 8443 } accept", node="node02")], "does not admit port 8443/tcp of web as that of node02 does", "8443"),
    "a second server on the node's address": ([*SERVED, *WITH_DATABASE, listening(WEB.replace("0.0.0.0:", "10.0.1.1:"), DATABASE), firewall(policy="accept")], "web listens on 10.0.1.1:80", "only if no client connects"),
    "only IPv4 for an IPv6 address": ([*SERVED, *IPV6], "web listens on 0.0.0.0:80, but not on fd00::5"),
    "two services for one address": ([*LOOSE, *APART, cib("resources", primitive("db", "systemd:mariadb")), started("db", 2), listening(WEB, DATABASE.replace("0.0.0.0:", "10.0.1.5:"), WEB.replace("0.0.0.0:80", "10.0.1.5:443"), node="node02")], "vip runs on a different node from web and db (unconfirmed)"),
    "a server on the node's address behind an unknown listener": ([*SERVED, *CLIENT, listening(ADMIN_ON_NODE, OTHER_FRONT)], "only if no client connects"),
    "the same beside a service without a socket": ([*SERVED, *CLIENT, *beside("vpn", "systemd:wg-quick@wg0"), listening(ADMIN_ON_NODE)], "only if no client connects"),
    "the same with a high port of UDP": ([*SERVED, *CLIENT, listening(ADMIN_ON_NODE, HIGH_UDP)], "only if no client connects"),
    "the same on a router": ([*SERVED, *CLIENT, listening(ADMIN_ON_NODE), add("node01/firewall.txt", MASQUERADE)], "only if no client connects"),
    "a cloned address without a link": ([*SERVED, wrapped("clone", "vips", "vip"), started("vip", 2), TWICE, no_carrier()], "may not be reachable there", "Restore the link"),
}  # fmt: skip
NOTES = {
    "a port that a rule closes": ([*SERVED, listening(ADMIN, OTHER_FRONT), firewall("tcp dport 7500 drop", policy="accept"), OPEN_PEER], "blocks port 7500/tcp"),
    "any server on the node's address": ([*SERVED, listening(ADMIN_ON_NODE)], "web listens on 10.0.1.1:7500, but not on 10.0.1.5"),
    "a closed port behind a listener, and a peer without rules": ([*SERVED, listening(ADMIN, OTHER_FRONT), firewall("tcp dport 1521 accept"), OPEN_PEER], "blocks port 7500/tcp"),
    "a closed port beside a high port of UDP": ([*SERVED, listening(ADMIN, HIGH_UDP), firewall("udp dport 51820 accept")], "blocks port 7500/tcp"),
    "a port that is open on one address of two": ([*SERVED, *second_address(), *(firewall("ip daddr 10.0.1.5 tcp dport 80 accept", node=node) for node in ("node01", "node02"))], "blocks port 80/tcp of web on 10.0.1.6"),
    "a closed port for metrics": ([*SERVED, listening(ADMIN)], "blocks port 7500/tcp"),
    "the same within a wide range of a peer": ([*SERVED, listening(ADMIN), firewall("tcp dport 1024-65535 accept", node="node02")], "blocks port 7500/tcp"),
    "an open port on the node's address": ([*SERVED, listening(ADMIN_ON_NODE), firewall("tcp dport 7500 accept")], "web listens on 10.0.1.1:7500, but not on 10.0.1.5"),
    "a peer that binds its own address": ([*SERVED, listening(ADMIN_ON_NODE), peer_binds("10.0.1.2:7500")], "web listens on 10.0.1.1:7500, but not on 10.0.1.5"),
    "a source address in the configuration": ([*SERVED, listening(BACKEND), peer_binds("10.0.1.5")], "listens on 127.0.0.1:8080"),
    "loopback": ([*SERVED, listening(BACKEND)], "listens on 127.0.0.1:8080"),
    "loopback beside an unrelated listener": ([*SERVED, listening(BACKEND, OTHER_FRONT)], "listens on 127.0.0.1:8080"),
    "a web port behind a possible proxy": ([*SERVED, listening(WEB.replace("0.0.0.0:", "10.0.1.1:"), NGINX)], "listens on 10.0.1.1:80"),
    "a web port on loopback beside another port": ([*SERVED, listening(WEB.replace("0.0.0.0:", "127.0.0.1:"), ADMIN)], "127.0.0.1:80 of web cannot be reached directly"),
    "a web port for clients in a tunnel": ([*SERVED, LINK, *(firewall('iifname "eth9" tcp dport 80 accept', node=node) for node in NODES)], "blocks port 80/tcp"),
    "a web port that portblock only blocks": ([*SERVED, *portblock("block", 80), firewall("tcp dport 80 drop")], "blocks port 80/tcp"),
    "a weak colocation with any server": ([*LOOSE, *APART, together("web", score="50"), listening(ADMIN, node="node02")], "run on different nodes"),
}  # fmt: skip
LOOK_ALIKES = {
    "a closed port that the kernel chose": [*SERVED, bound_to("0.0.0.0:41873")],
    "a lone address and a port that the kernel chose": [*LOOSE, *APART, listening(WEB.replace(":80", ":41873"), node="node02")],
    "a lone address and a lone job": [*LOOSE, *APART, listening(ADMIN, node="node02")],
    "a port that portblock has yet to unblock": [*SERVED, listening(ADMIN), *portblock("unblock")[::2], LEFT_RULE],
    "a port that portblock has unblocked": [*SERVED, listening(ADMIN), *portblock("unblock"), firewall(policy="accept")],
    "a proxy that binds an address of another node": [*SERVED, cib("resources", primitive("vip2", "ocf:heartbeat:IPaddr2", ip="10.0.1.6")), bound_to("10.0.1.6:80")],
    "an address on a dummy interface": [*SERVED, edit("node01/ip_addr.txt", VIP, f"3: dummy0: <NOARP,UP,LOWER_UP> mtu 1500\n{VIP.replace('eth0', 'dummy0')}"), firewall('iifname "eth0" accept')],
    "a worker without a port": [*SERVED, listening()],
    "a worker with a local cache": [*SERVED, *beside("worker", "systemd:worker"), listening(BACKEND)],
    "a backend behind a listener of the cluster": [*SERVED, *beside("proxy", "systemd:nginx"), listening(BACKEND, NGINX), firewall("tcp dport 443 accept")],
    "a backend on the node's address behind it": [*SERVED, *beside("proxy", "systemd:nginx"), listening(WEB.replace("0.0.0.0:80", "10.0.1.1:8080"), NGINX), firewall("tcp dport 443 accept")],
    "a backend behind a listener outside the cluster": [*SERVED, listening(BACKEND, NGINX)],
    "a backend behind an unknown listener": [*SERVED, listening(BACKEND, "tcp 0.0.0.0:7000 pid=9 program=front")],
    "a filter behind a mail server outside": [*SERVED, listening(BACKEND, "tcp 0.0.0.0:25 pid=9 program=master unit=postfix.service")],
    "a backend beside sshd on the address": [*SERVED, listening(BACKEND, "tcp 10.0.1.5:22 pid=9 program=sshd unit=sftp.service")],
    "a worker with a local port that the kernel chose": [*SERVED, bound_to("127.0.0.1:41873")],
    "a director with a closed port": [*SERVED, *beside("lvs", "ocf:heartbeat:ldirectord"), listening(ADMIN)],
    "an address that came after its node was seen": [*SERVED, FLUSHED, listening(), status(time="09:59:45"), status(node="node02"), LATE_START],
    "a backend behind the kernel": [*SERVED, listening(BACKEND, "tcp 0.0.0.0:2049")],
    "a backend whose listener is stopped": [*SERVED, cib("resources", primitive("proxy", "systemd:nginx")), together("proxy"), listening(BACKEND)],
    "a backend behind another address": [*SERVED, *second_address(), *beside("proxy", "systemd:nginx"), listening(BACKEND, NGINX.replace("0.0.0.0:", "10.0.1.6:")), firewall(policy="accept")],
    "a backend behind a translated port": [*SERVED, listening(BACKEND), add("node01/firewall.txt", REDIRECT)],
    "a port translated to a listener": [*SERVED, listening(WEB, NGINX.replace(":443", ":8443")), nat(STALE)],
    "a port translated to another host": [*SERVED, nat("tcp dport 80 dnat to 172.17.0.2:8443")],
    "a port translated to a range": [*SERVED, nat(f"{STALE}-8450")],
    "a port translated for some clients": [*SERVED, nat(f"ip saddr 192.0.2.0/24 {STALE}")],
    "a port translated to another host for some": [*SERVED, nat("ip saddr 192.0.2.0/24 dnat to 172.17.0.2", STALE)],
    "a translated port that another leads to": [*SERVED, nat(STALE, "tcp dport 81 redirect to :80")],
    "a translated port of another address": [*SERVED, nat(STALE.replace(".5 ", ".6 "))],
    "a backend that the firewall hides": [*SERVED, *WITH_DATABASE, listening(WEB, DATABASE)],
    "the same, on one node only": [*SERVED, *WITH_DATABASE, listening(WEB, DATABASE), firewall(node="node02", policy="accept")],
    "a hidden backend of a listener outside": [*SERVED, listening(WEB.replace(":80", ":8080"), NGINX), firewall("tcp dport 443 accept")],
    "a cache as its package sets it up": [*SERVED, listening(REDIS)],
    "a server on the address alone": [*SERVED, bound_to("10.0.1.5:80")],
    "a server on all addresses of IPv6": [*SERVED, bound_to("[::]:80")],
    "a list of sockets that is cut short": [*SERVED, bound_to("10.0.1.1:80"), edit("node01/listeners.txt", "end\n", "")],
    "a program of that name in another unit": [*SERVED, listening("tcp 10.0.1.1:81 pid=8 program=httpd unit=admin.service")],
    "a firewall that admits only the clients": [*SERVED, *(firewall("ip saddr 192.0.2.0/24 tcp dport 80 accept", node=node) for node in ("node01", "node02"))],
    "a rule that cannot be decided": [*SERVED, *(firewall("meta mark 0x7 accept", node=node) for node in ("node01", "node02"))],
    "a firewall that was not collected": [*SERVED, drop("node01/firewall")],
    "a cloned address": [*SERVED, wrapped("clone", "vips", "vip"), started("vip", 2), TWICE],
    "a cloud's address": [*SERVED, *beside("route", "ocf:heartbeat:aws-vpc-move-ip"), TWICE],
    "a cloud's load balancer": [*SERVED, *beside("lb", "ocf:heartbeat:azure-lb"), bound_to("10.0.1.1:80")],
    "a director": [*SERVED, *beside("lvs", "ocf:heartbeat:ldirectord"), bound_to("10.0.1.1:80")],
    "a real server's loopback": [*SERVED, edit("node02/ip_addr.txt", "host lo\n", "host lo\n    inet 10.0.1.5/32 scope global lo\n")],
    "a source address": [*SERVED, *beside("source", "ocf:heartbeat:IPsrcaddr"), listening(BACKEND)],
    "an address in a namespace": [*SERVED, parameter("vip", "network_namespace", "blue"), FLUSHED],
    "an address that ifconfig does not show": [*SERVED, drop("ip_addr"), add("ifconfig.txt", "eth0: flags=4163<UP,BROADCAST,RUNNING,MULTICAST>  mtu 1500\n        inet 10.0.1.1  netmask 255.255.255.0\n\nlo: flags=73<UP,LOOPBACK,RUNNING>  mtu 65536\n        inet 127.0.0.1  netmask 255.0.0.0\n")],
    "an ip too old for LOWER_UP": [*SERVED, edit("ip_addr.txt", "LOWER_UP", "10000")],
    "a node on its way into standby": [*SERVED, FLUSHED, cib("node1", pairs("instance_attributes", standby="on"))],
    "a move that the log shows": [*SERVED, FLUSHED, status(), log(("10:00:02", "pacemaker-controld[7]: notice: Result of stop operation for vip on node01: ok"))],
    "a service that is being stopped": [*SERVED, FLUSHED, status(), edit("crm_mon.txt", "apache):\t Started", "apache):\t Stopping")],
    "no default route anywhere": [*SERVED, no_route(), no_route("node02")],
    "a default route that the cluster sets": [*SERVED, no_route(), cib("resources", primitive("gw", "ocf:heartbeat:Route", destination="default")), started("gw", 2)],
    "a default route in another table": [*SERVED, edit("node01/ip_route.txt", "254 dev eth0", "254 dev eth0 table 7")],
    "loose resources on one node": LOOSE,
    "a lone address of a listener outside": [*LOOSE, *APART, listening(NGINX)],
    "an address that is meant to be elsewhere": [*LOOSE, *APART, together("web", score="-INFINITY")],
    "a lone address beside a worker": [*LOOSE, *APART, listening(node="node02")],
}  # fmt: skip


def test_a_whole_path_answers_every_question(tmp_path):
    with data_with(tmp_path, *SERVED) as (data, _):
        [path] = present_paths(data)
    assert {check.question: check.verdict for check in path.checks} == dict.fromkeys(Question, Verdict.HOLDS)
    assert (path.node, path.services, path.ports) == ("node01", ("web",), (("tcp", 80),))


@pytest.mark.parametrize("name", DOWN)
def test_a_proof_makes_the_service_down_and_the_plan_restores_it(name, tmp_path):
    changes, service, headline, step = DOWN[name]
    state, screen = shown(tmp_path, *changes)
    assert state is PluginStatus.CRITICAL
    assert screen.startswith(f"Down now: {service} ")
    assert headline in screen
    assert step in screen.partition("To restore")[2]


@pytest.mark.parametrize("name", WARNINGS)
def test_a_difference_is_told_and_nothing_is_down(name, tmp_path):
    changes, *said = WARNINGS[name]
    state, screen = shown(tmp_path, *changes)
    assert state is not PluginStatus.CRITICAL
    assert [words for words in said if words not in screen] == [], screen
    assert "interrupts " not in screen


def test_notes_beyond_the_limit_are_only_counted(tmp_path, monkeypatch):
    monkeypatch.setattr("ha_report.answer.address_checks._MAX_NOTES", 0)
    _, screen = shown(tmp_path, *SERVED, listening(ADMIN))
    assert "`ha-report audit` lists 1 more" in screen
    assert screen.count("7500") == screen.count("web (7500)") == 1  # among the ports, and in no note


@pytest.mark.parametrize("name", NOTES)
def test_a_port_that_may_be_meant_so_gets_one_neutral_line_and_no_step(name, tmp_path):
    changes, said = NOTES[name]
    state, screen = shown(tmp_path, *changes)
    assert state is PluginStatus.OK
    assert screen.count(said) == screen.partition("Seen, and may be intended: ")[2].count(said) == 1, screen
    assert "$ " not in screen


def test_the_neutral_line_stays_short(tmp_path):
    changes, sockets = [], []
    for number in range(6, 10):
        vip, job = f"vip{number}", f"job{number}"
        resources = primitive(vip, "ocf:heartbeat:IPaddr2", ip=f"10.0.1.{number}") + primitive(job, f"systemd:{job}")
        changes += [cib("resources", resources), started(vip), started(job), together(job, vip)]
        changes += [edit("node01/ip_addr.txt", VIP, VIP + VIP.replace(".5/", f".{number}/"))]
        sockets += [f"tcp 127.0.0.1:800{number} pid=9{number} unit={job}.service"]
    _, screen = shown(tmp_path, *SERVED, *changes, listening(WEB, *sockets))
    assert screen.count("listens on") == 3
    assert "lists 1 more" in screen


@pytest.mark.parametrize(
    ("change", "options", "claim"),
    [
        (listening(), [], "Listening on node01: web (80)"),
        (listening(), ["--all"], "Listening on node01: web (80)"),
        (firewall("ip saddr 10.0.1.2 tcp dport 80 accept"), ["--all"], "not blocked"),
    ],
)
def test_the_all_clear_claims_only_what_was_established(change, options, claim, tmp_path):
    assert claim in shown(tmp_path / "sure", *SERVED, options=options)[1]
    assert claim not in shown(tmp_path / "unsure", *SERVED, change, options=options)[1]


def test_audit_leaves_the_choice_between_two_web_servers_to_the_reader(tmp_path):
    proxy = [cib("resources", primitive("proxy", "systemd:nginx")), started("proxy"), listening(WEB, NGINX)]
    assert "is for one of web and proxy" in shown(tmp_path, *LOOSE, *proxy, command="audit")[1]


@pytest.mark.parametrize(("vlan", "is_missing"), [("53", False), ("54", True)])
def test_an_interface_that_the_service_creates_is_not_missing_on_a_spare(vlan, is_missing, tmp_path):
    maker = beside("vlan", "ocf:heartbeat:iface-vlan", vlan_interface="eth0", vlan_id=vlan)
    order = cib("constraints", '<rsc_order id="vlan-first" first="vlan" then="vip"/>')
    _, screen = shown(tmp_path, *SERVED, *maker, order, parameter("vip", "nic", "eth0.53"), command="audit")
    assert ("no interface eth0.53" in screen) == is_missing


@pytest.mark.parametrize("name", LOOK_ALIKES)
def test_a_look_alike_is_no_fault(name, tmp_path):
    with data_with(tmp_path, *LOOK_ALIKES[name]) as (data, _):
        assert [path.faults for path in present_paths(data) if path.faults] == []


def test_an_address_on_two_nodes_is_in_doubt_and_is_announced_again(tmp_path):
    state, screen = shown(tmp_path, *SERVED, TWICE)
    assert state is PluginStatus.WARNING
    assert screen.startswith("Running, but may not work: vip on node01")
    assert screen.index("ip addr del 10.0.1.5/24 dev eth0") < screen.index("arping -U -c 3 -I eth0 10.0.1.5")


def test_an_address_on_two_nodes_is_no_fault_if_a_second_sample_did_not_show_that(tmp_path):
    note = add(f"node01/{ADDRESS_LOOK_FILE}", unconfirmed_note(["vip"]).decode())
    state, screen = shown(tmp_path, *SERVED, TWICE, note)
    assert state is PluginStatus.OK
    assert "ip addr del" not in screen


@pytest.mark.parametrize(("seen", "is_told"), [("09:59:45", False), ("09:59:58", True)])
def test_an_address_that_moved_between_the_looks_at_two_nodes_is_not_held_twice(seen, is_told, tmp_path):
    _, screen = shown(tmp_path, *SERVED, TWICE, status(), status(time=seen, node="node02"), LATE_START)
    assert screen.startswith("Running, but may not work") == is_told


@pytest.mark.parametrize(("first", "second"), [("node01", "node02"), ("node02", "node01")])
def test_the_holders_of_an_address_are_listed_by_name_whichever_was_seen_first(first, second, tmp_path):
    _, screen = shown(tmp_path, *SERVED, TWICE, status(time="09:59:58", node=first), status(node=second))
    assert "is up on node01 and node02 at once" in screen


def test_an_address_that_left_with_its_service_may_have_moved_after_the_status(tmp_path):
    state, _ = shown(tmp_path, *SERVED, FLUSHED, TWICE, listening(), listening(WEB, node="node02"))
    assert state is PluginStatus.OK


def test_a_service_stays_up_while_one_of_its_addresses_works(tmp_path):
    _, screen = shown(tmp_path, *SERVED, *second_address(), FLUSHED)
    assert screen.startswith("Down now: web (only vip) ")


@pytest.mark.parametrize("obstacle", [no_carrier("node02"), firewall(node="node02"), no_route("node02"), STANDBY])
def test_nothing_is_moved_to_a_node_that_is_no_better(obstacle, tmp_path):
    _, screen = shown(tmp_path, *SERVED, no_carrier(), obstacle)
    assert "To restore the service 1. Restore the link of eth0 on node01" in screen
    assert "--ban" not in screen
    assert "node standby" not in screen


def test_a_standby_moves_a_service_that_a_ban_would_leave_behind(tmp_path):
    _, screen = shown(tmp_path, *LOOSE, together("web", score="50"), no_carrier())
    assert "Put node01 in standby" in screen
    assert "Once that is repaired, take node01 out of standby" in screen


def test_one_standby_moves_many_services(tmp_path):
    changes = []
    for number in range(6, 10):
        changes += [cib("resources", primitive(f"vip{number}", "ocf:heartbeat:IPaddr2", ip=f"10.0.1.{number}"))]
        changes += [started(f"vip{number}"), edit("node01/ip_addr.txt", VIP, VIP + VIP.replace(".5/", f".{number}/"))]
    _, screen = shown(tmp_path, *SERVED, *changes, no_carrier())
    assert screen.count("has no carrier") == 1
    assert "Put node01 in standby" in screen


def test_an_address_goes_to_the_promoted_instance(tmp_path):
    replica = [
        substitute("node01/cib.xml", r'<lrm_resource id="vip">.*?</lrm_resource>', ""),
        started("vip", 2),
        FLUSHED,
        TWICE,
    ]
    _, screen = shown(tmp_path, *LOOSE, *PROMOTED, *replica)
    assert "colocation add vip with master web-clone" in screen.replace("Promoted web", "master web")


def test_an_order_tells_which_service_an_address_is_for(tmp_path):
    database = [cib("resources", primitive("db", "systemd:mariadb")), started("db", 2)]
    _, screen = shown(
        tmp_path, *LOOSE, *APART, *database, listening(WEB, DATABASE.replace(":3306", ":443"), node="node02"), ORDER
    )
    assert screen.startswith("Down now: vip and web ")


@pytest.mark.parametrize(
    ("fault", "line", "since"),
    [
        (no_carrier(), "kernel: igb 0000:01:00.1 eth0: igb: eth0 NIC Link is Down", "since 09:30:00"),
        (no_carrier(), "kernel: igb 0000:01:00.1 eth1: igb: eth1 NIC Link is Down", "since some time between 09:00:00 and 10:00:00"),
        (FLUSHED, "avahi-daemon[5]: Withdrawing address record for 10.0.1.5 on eth0.", "since 09:30:00"),
        (FLUSHED, "avahi-daemon[5]: Withdrawing address record for 10.0.1.50 on eth0.", "since some time between 09:00:00 and 10:00:00"),
    ],
)  # fmt: skip
def test_a_line_on_the_same_object_dates_the_outage(fault, line, since, tmp_path):
    _, screen = shown(tmp_path, *SERVED, status(), log(("09:30:00", line)), fault)
    assert screen.startswith(f"Down now: web, {since} ")


def test_a_restart_of_the_network_is_named_but_dates_nothing(tmp_path):
    stop = "systemd[1]: Stopping networking.service - Raise network interfaces..."
    _, screen = shown(tmp_path, *SERVED, status(), log(("09:30:00", stop)), FLUSHED)
    assert "The networking service of node01 was stopped or restarted at 09:30:00" in screen
    assert screen.startswith("Down now: web, since some time between")


@pytest.mark.parametrize(
    ("changes", "how", "why"),
    [
        ([*SERVED, FLUSHED], "held", "its node lacked the address"),
        ([*SERVED, no_carrier()], "carrier", "had no link"),
        (
            [*LOOSE, *APART, edit("crm_mon.txt", "apache):\t Started node01", "apache):\t Started node02")],
            "together",
            "ran on different nodes",
        ),
        ([*SERVED, bound_to("10.0.1.1:80")], "listener", "the service did not listen on its address"),
        ([*SERVED, firewall()], "firewall", "blocked its ports"),
    ],
)
def test_a_proof_is_a_fact_and_counts_as_downtime(changes, how, why, tmp_path):
    with data_with(tmp_path, status(), log(), *changes) as (data, _):
        facts, lapses = facts_of(data, FactKind.UNREACHABLE), lapses_of(data)
        sentences = [text for _, text in all_facts(data)]
    assert "clients cannot reach vip on node01" in sentences
    assert why in unwrapped(printed("list", tmp_path))
    assert all(lapse.why.startswith(f"clients could not reach {lapse.resource}: ") for lapse in lapses)
    assert {(fact.resource, fact.how, fact.detail) for fact in facts} == {
        (name, how, "10.0.1.5") for name in ("vip", "web")
    }
    assert {(lapse.resource, lapse.is_certain, lapse.end) for lapse in lapses} == {
        ("vip", True, None),
        ("web", True, None),
    }


def test_a_port_that_the_cluster_blocks_on_a_spare_is_no_fault(tmp_path):
    unblock = beside("unblock", "ocf:heartbeat:portblock", protocol="tcp", portno="80", action="unblock")
    blocked = firewall("tcp dport 80 drop", "tcp dport 80 accept", node="node02")
    with data_with(tmp_path, *SERVED, *unblock, blocked) as (data, _):
        assert [spare.faults for path in present_paths(data) for spare in spare_paths(data, path)] == [()]


def test_audit_tells_a_fault_of_a_spare_once_also_while_that_is_in_standby(tmp_path):
    for name, more in (("online", []), ("standby", [STANDBY])):
        _, screen = shown(tmp_path / name, *SERVED, firewall(node="node02"), *more, command="audit")
        assert screen.count("firewall of node02 blocks port 80/tcp of web") == 1
