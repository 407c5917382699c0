"""The single questions on the way to an address: what proves a fault, and what leaves the answer open."""

import re

import pytest

from ha_report.answer.address_checks import address_lines
from ha_report.cluster.model.client_path import Question, Verdict
from ha_report.files.bundle_format import ADDRESS_LOOK_FILE, ADDRESS_TRIES_FILE
from ha_report.history.client_path.node_look import all_sockets_on, sampled_status
from ha_report.history.client_path.paths import present_paths, spare_paths
from ha_report.history.client_path.tried import failed_connections, taken_addresses
from ha_report.history.client_path.unreachable import cuts_of, start_of, with_whole_groups
from ha_report.history.nodes.address_look import unconfirmed_note
from tests.diagnosis.checks.healthy import add, cib, data_with, drop, edit, primitive
from tests.diagnosis.checks.served import (
    APART,
    FLUSHED,
    LOOPBACK,
    LOOSE,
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
    together,
    wrapped,
)

pytestmark = pytest.mark.bulk

HOLDS, BROKEN, DIFFERS, NOTED, UNKNOWN = Verdict
HEAD = (
    "Cluster Summary:\n  * Stack: corosync\n  * Current DC: node01 (version 2.1.5) - partition with quorum\n"
    "  * Last updated: Mon Mar  2 {} 2026\n\nNode List:\n  * Online: [ node01 node02 ]\n"
)
ROWS = (
    "\nActive Resources:\n  * vip\t(ocf:heartbeat:IPaddr2):\t Started node01\n"
    "  * web\t(ocf:heartbeat:apache):\t Started node01\n"
)
STATUS = add("node01/crm_mon.txt", HEAD.format("10:00:00") + ROWS)
COLLECTED = add("sysinfo.txt", "Platform: Linux\n")
PROXY = "tcp 0.0.0.0:443 pid=9 program=nginx unit=nginx.service"
FRONT = "tcp 0.0.0.0:7000 pid=4 program=front"
IFCONFIG = [
    drop("ip_addr"),
    add(
        "ifconfig.txt",
        "eth0: flags=4163<UP,BROADCAST,RUNNING,MULTICAST>  mtu 1500\n        inet 10.0.1.1  netmask 255.255.255.0\n\n"
        "lo: flags=73<UP,LOOPBACK,RUNNING>  mtu 65536\n        inet 127.0.0.1  netmask 255.0.0.0\n",
    ),
]
MANY_PORTS = [WEB.replace(":80", f":{port}") for port in range(9000, 9021)]
ADMIN = WEB.replace(":80", ":7500")
ON_NODE = WEB.replace("0.0.0.0:", "10.0.1.1:")
NO_LOOPBACK = edit("node01/ip_addr.txt", LOOPBACK, "")
SHUT = [firewall(), firewall(node="node02")]
CLIENT = [cib("resources", primitive("app", "systemd:app", server="10.0.1.5:7500")), started("app", 2)]
SECOND_ADDRESS = [
    *beside("vip2", "ocf:heartbeat:IPaddr2", ip="10.0.1.6"),
    edit("node01/ip_addr.txt", VIP, VIP + VIP.replace(".5/", ".6/")),
]


def nat(rule, node="node01"):
    return add(f"{node}/firewall.txt", f"table ip nat {{\n chain pre {{\n  type nat hook prerouting priority dstnat;\n  {rule}\n }}\n}}\n")  # fmt: skip


def unblocked(**parameters):
    """Return the changes that leave a rule on port 7500, beside a portblock resource."""
    named = {"protocol": "tcp", "portno": "7500", "action": "unblock"} | parameters
    rule = firewall("ip daddr 10.0.1.5 tcp dport 7500 drop", policy="accept")
    return [listening(ADMIN), *beside("gate", "ocf:heartbeat:portblock", **named), rule]


CASES = {
    Question.HELD: {
        "missing": ([FLUSHED], BROKEN),
        "missing in an excerpt beside a status": ([FLUSHED, NO_LOOPBACK, STATUS], DIFFERS),
        "missing in an excerpt beside a CIB": ([FLUSHED, NO_LOOPBACK], UNKNOWN),
        "an output that ends after loopback": ([add("node01/ip_addr.txt", LOOPBACK)], UNKNOWN),
        "an interface that only a route names": ([FLUSHED, edit("node01/ip_route.txt", "24 dev eth0", "24 dev eth7")], UNKNOWN),
        "a labelled address that ifconfig does not show": ([*IFCONFIG, edit("cib.xml", 'type="IPaddr2"', 'type="IPaddr"')], BROKEN),
        "the same without a label": (IFCONFIG, UNKNOWN),
        "on the peer, while its service has stayed": ([FLUSHED, TWICE], BROKEN),
        "on the peer, while its service has no socket": ([FLUSHED, TWICE, listening()], DIFFERS),
        "nowhere, while its service has no socket": ([FLUSHED, listening()], BROKEN),
    },
    Question.ALONE: {
        "twice": ([TWICE], BROKEN),
        "twice, but seen an hour apart": ([TWICE, STATUS, add("node02/crm_mon.txt", HEAD.format("09:00:00") + ROWS)], UNKNOWN),
        "a peer that was not seen": ([drop("node02/ip_")], UNKNOWN),
        "a peer whose interface is down": ([TWICE, edit("node02/ip_addr.txt", "BROADCAST,UP,LOWER_UP", "BROADCAST")], HOLDS),
    },
    Question.CARRIER: {
        "lost": ([no_carrier()], BROKEN),
        "lost on the peer": ([no_carrier("node02")], HOLDS),
        "lost, as an old ip states": ([no_carrier(), edit("node01/ip_addr.txt", "LOOPBACK,UP,LOWER_UP", "LOOPBACK,UP")], BROKEN),
        "no flag, unlike loopback": ([edit("node01/ip_addr.txt", "BROADCAST,UP,LOWER_UP", "BROADCAST,UP")], BROKEN),
    },
    Question.ROUTE: {
        "missing": ([no_route()], DIFFERS),
        "routes that were not collected": ([drop("node01/ip_route")], UNKNOWN),
        "one for the other family": ([edit("node01/ip_route.txt", "via 10.0.1.254", "via fe80::1")], DIFFERS),
        "one without a gateway": ([edit("node01/ip_route.txt", "via 10.0.1.254 ", "")], HOLDS),
        "another route that the cluster sets": ([no_route(), *beside("gw", "ocf:heartbeat:Route", destination="10.9.0.0/16")], DIFFERS),
    },
    Question.LISTENER: {
        "on the node's address": ([listening(ON_NODE)], BROKEN),
        "the web port as the last of many": ([listening(*(each.replace("0.0.0.0:", "127.0.0.1:") for each in MANY_PORTS), ON_NODE)], BROKEN),
        "beside a proxy on the node's address": ([listening(ON_NODE, PROXY.replace("0.0.0.0:", "10.0.1.1:"))], BROKEN),
        "beside ntpd on the address": ([listening(ON_NODE, "udp 10.0.1.5:123 pid=4 program=ntpd")], BROKEN),
        "beside an unknown server on the address": ([listening(ON_NODE, "tcp 10.0.1.5:7000 pid=4 program=front")], NOTED),
        "beside a proxy on another port": ([listening(ON_NODE, PROXY.replace(":443", ":8443"))], NOTED),
        "on loopback beside an unknown server": ([listening(WEB.replace("0.0.0.0:", "127.0.0.1:"), FRONT)], NOTED),
        "a used port on an address that may be routed": ([*CLIENT, listening(ADMIN.replace("0.0.0.0:", "10.0.1.66:"))], DIFFERS),
        "a port that a rule opens for the address": ([listening(ADMIN.replace("0.0.0.0:", "10.0.1.1:")), firewall("ip daddr 10.0.1.5 tcp dport 7500 accept")], BROKEN),
        "beside sshd on the address": ([listening(ON_NODE, "tcp 10.0.1.5:22 pid=4 program=sshd")], NOTED),
        "only UDP": ([listening(ON_NODE.replace("tcp", "udp"))], DIFFERS),
        "on all addresses of both families": ([bound_to("[::]:80")], UNKNOWN),
    },
    Question.FIREWALL: {
        "closed everywhere": (SHUT, BROKEN),
        "closed like the proxy in front": ([*SHUT, listening(WEB, PROXY)], BROKEN),
        "closed behind an open proxy": ([*SHUT, listening(WEB, PROXY), firewall("tcp dport 443 accept")], NOTED),
        "closed beside an open proxy for another address": ([*SHUT, *SECOND_ADDRESS, listening(WEB, PROXY.replace("0.0.0.0:", "10.0.1.6:")), firewall("tcp dport 443 accept")], BROKEN),
        "closed beside a container": ([*SHUT, *beside("box", "ocf:heartbeat:podman")], NOTED),
        "closed behind a balancer": ([*SHUT, *beside("lb", "ocf:heartbeat:azure-lb")], NOTED),
        "the web port as the last of many": ([listening(*MANY_PORTS, WEB), firewall("tcp dport 80 drop", policy="accept")], DIFFERS),
        "a rule that portblock has left": (unblocked(), BROKEN),
        "the same at the begin of a range": (unblocked(portno="7500:7600"), BROKEN),
        "the same for the address": (unblocked(ip="10.0.1.5/32"), BROKEN),
        "portblock for another port": (unblocked(portno="7501"), NOTED),
        "portblock for another address": (unblocked(ip="10.0.1.6"), NOTED),
        "portblock for another protocol": (unblocked(protocol="udp"), NOTED),
        "a dead end": ([nat("tcp dport 80 redirect to :8443")], BROKEN),
        "a dead end beside an unknown server": ([nat("tcp dport 80 redirect to :8443"), listening(WEB, FRONT)], BROKEN),
        "the same for a port that may be a backend's": ([nat("ip daddr 10.0.1.5 tcp dport 7500 redirect to :8443"), listening(ADMIN, FRONT)], DIFFERS),
        "a dead end behind a balancer": ([nat("tcp dport 80 redirect to :8443"), *beside("lb", "ocf:heartbeat:azure-lb")], UNKNOWN),
        "closed, and open only for the other family": ([*beside("vip6", "ocf:heartbeat:IPaddr2", ip="fd00::5"), *(firewall("ip6 daddr fd00::5 tcp dport 80 accept", node=node) for node in ("node01", "node02"))], BROKEN),
        "a dead end beside a proxy": ([nat("tcp dport 80 redirect to :8443"), listening(WEB, PROXY)], DIFFERS),
        "a dead end for a port that nobody may use": ([nat("tcp dport 7500 redirect to :8443"), listening(ADMIN)], NOTED),
    },
}  # fmt: skip


@pytest.mark.parametrize(("question", "name"), [(question, name) for question, own in CASES.items() for name in own])
def test_a_question_is_answered_only_as_far_as_the_files_prove(tmp_path, question, name):
    changes, verdict = CASES[question][name]
    with data_with(tmp_path, *SERVED, *changes) as (data, _):
        assert present_paths(data)[0].check(question).verdict is verdict


@pytest.mark.parametrize(
    ("changes", "verdict"),
    [
        pytest.param([], BROKEN, id="the only pair"),
        pytest.param([drop("node01/listeners")], UNKNOWN, id="sockets that were not collected"),
        pytest.param([nat("tcp dport 80 dnat to 10.0.1.2:80")], UNKNOWN, id="forwarded"),
        pytest.param([listening(FRONT)], DIFFERS, id="an unknown server"),
        pytest.param([cib("resources", primitive("vip2", "ocf:heartbeat:IPaddr2", ip="10.0.1.6"))], DIFFERS, id="a second lone address"),
        pytest.param(beside("source", "ocf:heartbeat:IPsrcaddr"), UNKNOWN, id="a source address"),
    ],
)  # fmt: skip
def test_an_address_is_apart_from_its_service_only_if_nothing_else_may_use_it(tmp_path, changes, verdict):
    with data_with(tmp_path, *LOOSE, *APART, *changes) as (data, _):
        assert present_paths(data)[0].check(Question.TOGETHER).verdict is verdict


@pytest.mark.parametrize(("changes", "verdict"), [([], DIFFERS), ([together("web")], HOLDS), ([listening()], UNKNOWN)])
def test_only_a_constraint_takes_an_address_and_its_service_to_the_same_spare(tmp_path, changes, verdict):
    with data_with(tmp_path, *LOOSE, *changes) as (data, _):
        [spare] = spare_paths(data, present_paths(data)[0])
        assert (spare.node, spare.check(Question.TOGETHER).verdict) == ("node02", verdict)


def test_a_later_status_without_resources_does_not_hide_a_missing_address(tmp_path):
    nodes_only = add("node02/crm_mon.txt", HEAD.format("10:00:01"))
    with data_with(tmp_path, *SERVED, FLUSHED, STATUS, nodes_only) as (data, _):
        assert sampled_status(data).file.endswith("node01/crm_mon.txt")


@pytest.mark.parametrize(("port", "owner"), [(3306, "db"), (3307, "db2"), (3308, None)])
def test_the_port_tells_two_servers_with_one_program_apart(tmp_path, port, owner):
    servers = [
        *beside("db", "ocf:heartbeat:pgsql", pgport="3306"),
        *beside("db2", "ocf:heartbeat:pgsql", pgport="3307"),
    ]
    socket = f"tcp 0.0.0.0:{port} pid=9 program=postgres unit=pacemaker.service"
    with data_with(tmp_path, *SERVED, *servers, listening(socket)) as (data, _):
        assert [each.resource for each in all_sockets_on(data, "node01") if each.port == port] == [owner]


def tried(arp="unanswered", connect="connected", prober="node01"):
    rows = {"node01": "", "node02": f"connect 10.0.1.5 80 {connect}\n"}
    rows[prober] += f"arp 10.0.1.5 eth0 {arp}\n"
    return [
        COLLECTED,
        *(add(f"{node}/{ADDRESS_TRIES_FILE}", f"# ha-report: address tries\n{text}") for node, text in rows.items()),
    ]


ANSWERED, REFUSED = "answered: 02:00:00:00:00:07", "failed: Connection refused"


@pytest.mark.parametrize(
    ("changes", "is_taken", "is_unexplained"),
    [
        (tried(), False, False),
        (tried(connect=REFUSED), False, True),
        (tried(ANSWERED, REFUSED), True, False),
        (tried(ANSWERED, prober="node02"), False, False),
        ([*tried(ANSWERED), TWICE], False, False),
        ([*tried(connect=REFUSED), TWICE], False, False),
        ([*tried(connect=REFUSED), no_carrier()], False, False),
    ],
)
def test_a_bad_try_is_a_fault_of_its_own_only_if_no_other_explains_it(tmp_path, changes, is_taken, is_unexplained):
    with data_with(tmp_path, *SERVED, STATUS, *changes) as (data, _):
        assert (any(taken_addresses(data)), any(failed_connections(data))) == (is_taken, is_unexplained)


@pytest.mark.parametrize(
    ("changes", "is_alone", "is_reached"),
    [([], False, False), (tried(), True, True), (tried(connect=REFUSED), True, False), (tried(ANSWERED), False, True)],
)
def test_only_a_try_that_went_well_is_listed_as_passed(tmp_path, changes, is_alone, is_reached):
    with data_with(tmp_path, *SERVED, STATUS, *changes) as (data, _):
        [checked] = address_lines(data, ())
    assert ("answers ARP" in checked.text, "can connect" in checked.text) == (is_alone, is_reached)
    assert "on no other node" in checked.text
    assert "checked for" not in checked.text
    assert (checked.brief_text is None) is bool(changes)


@pytest.mark.parametrize(
    ("changes", "brief"),
    [
        ([], "2 addresses are up. Listening on node01: web (80)"),
        ([listening()], "2 addresses are up"),
        ([bound_to("10.0.1.5:80")], "2 addresses are up. Listening on node01: web (80). The firewall could be checked for only 1 of the addresses"),
        ([FLUSHED], None),
    ],
)  # fmt: skip
def test_the_short_all_clear_counts_only_the_addresses_that_passed(tmp_path, changes, brief):
    with data_with(tmp_path, *SERVED, *SECOND_ADDRESS, *changes) as (data, _):
        assert next(address_lines(data, ())).brief_text == brief


def test_the_addresses_that_could_not_be_checked_are_named_from_the_first(tmp_path):
    names = [f"ip-{letter}" for letter in "abcdefghij"]
    note = add(f"node01/{ADDRESS_LOOK_FILE}", unconfirmed_note(names[::-1]).decode())
    with data_with(tmp_path, *SERVED, STATUS, COLLECTED, note) as (data, _):
        [unchecked] = [line.text for line in address_lines(data, ()) if line.label == "Not checked"]
    assert re.findall(r"ip-\w", unchecked) == names[:3]


@pytest.mark.parametrize("is_logged", [True, False])
def test_a_status_does_not_date_the_start_of_an_address(tmp_path, is_logged):
    start = "2026-03-02T09:00:00+00:00 node01 pacemaker-controld[7]: notice: Result of start operation for vip on node01: ok\n"
    with data_with(tmp_path, *SERVED, FLUSHED, STATUS, *[add("node01/syslog", start)] * is_logged) as (data, _):
        assert (start_of(data, present_paths(data)[0]) is not None) is is_logged


def test_a_rule_that_portblock_has_left_cuts_off_only_the_owner_of_its_port(tmp_path):
    database = [*beside("db", "systemd:mariadb"), listening(ADMIN, "tcp 0.0.0.0:3306 pid=9 unit=mariadb.service")]
    with data_with(tmp_path, *SERVED, *unblocked(), *database) as (data, _):
        assert list(cuts_of(data)) == ["web"]


def test_blocked_ports_are_listed_in_order(tmp_path):
    ports = [80, 443, 8080, 8443, 9000]
    sockets = (WEB.replace("0.0.0.0:80", f"10.0.1.5:{port}") for port in ports[::-1])
    with data_with(tmp_path, *SERVED, *SHUT, listening(*sockets)) as (data, _):
        [path] = present_paths(data)
    assert [port.number for port in path.ports] == ports
    assert path.check(Question.FIREWALL).ports == path.ports


@pytest.mark.parametrize(("port", "nodes"), [(8443, ("node02",)), (9443, ())])
def test_only_a_peer_with_the_same_redirection_shares_a_dead_end(tmp_path, port, nodes):
    rules = nat("tcp dport 80 redirect to :8443"), nat(f"tcp dport 80 redirect to :{port}", "node02")
    with data_with(tmp_path, *SERVED, *rules) as (data, _):
        check = present_paths(data)[0].check(Question.FIREWALL)
    assert (check.services, check.nodes) == (("web",), nodes)


@pytest.mark.parametrize(("changes", "unreachable"), [([], set()), ([FLUSHED], {"vip", "web"})])
def test_a_member_without_a_socket_is_unreachable_with_the_address_of_its_group(tmp_path, changes, unreachable):
    with data_with(tmp_path, *LOOSE, wrapped("group", "g", "vip", "web"), listening(), *changes) as (data, _):
        assert set(with_whole_groups(data, cuts_of(data))) == unreachable
