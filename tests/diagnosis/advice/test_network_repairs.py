"""A route, an address or a listener is changed only where the node's facts show that the change fits."""

import pytest

from ha_report.cluster.model.client_path import Check, Path, Question
from ha_report.cluster.model.node_system import Listener
from ha_report.cluster.nodes.node_network import network_at
from ha_report.diagnosis.advice.client_path import colocation_step, link_step, listener_steps, route_step
from ha_report.diagnosis.advice.interfaces import remove_address, step_to_bring_up
from ha_report.diagnosis.advice.nodes import remove_stray_address
from ha_report.history.client_path.network import check_route
from tests.diagnosis.advice.clusters import HERE
from tests.diagnosis.advice.small_clusters import cluster_of, interface, sentences, texts
from tests.support.excerpts import row, start, status

CONNECTED = "10.0.0.0/24 dev eth0 proto kernel scope link\n"
DEFAULT = "default via 192.0.2.254 dev eth1\n"
ADD_ROUTE = "via 192.0.2.254 dev eth1"


def network(on_peer, flags="UP,LOWER_UP", own=""):
    """Return the files of red, and of blue if its routes are given."""
    files = {
        "red/ip_addr.txt": interface("eth0", "10.0.0.1/24") + interface("eth1", "192.0.2.1/24", flags=flags),
        "red/ip_route.txt": own + CONNECTED,
    }
    if on_peer is not None:
        files |= {"blue/ip_addr.txt": interface("eth1", "192.0.2.2/24"), "blue/ip_route.txt": on_peer + CONNECTED}
    return files


@pytest.mark.parametrize(
    ("on_peer", "own", "nic", "adds_route", "warns"),
    [
        (DEFAULT, "", "eth1", True, False),
        (DEFAULT, "", "eth2", False, False),
        (DEFAULT, "default via 10.0.0.254 dev eth0\n", "eth1", False, False),
        (DEFAULT.replace("\n", " table 7\n"), "", "eth1", False, False),
        (DEFAULT.replace("192.0.2", "198.51.100"), "", "eth1", False, False),
        ("default dev eth1\n", "", "eth1", False, False),
        ("", "", "eth1", False, False),
        (None, "", "eth1", False, True),
        (None, "default via 10.0.0.254 dev eth0\n", "eth1", False, False),
    ],
)
def test_a_link_comes_up_with_the_default_route_only_if_it_has_lost_that(on_peer, own, nic, adds_route, warns):
    with cluster_of(network(on_peer, "MULTICAST", own)) as data:
        step = step_to_bring_up(data, "red", nic)
    up, *route = texts(step)
    assert up == f"ip link set {nic} up"
    assert [ADD_ROUTE in each for each in route] == [True] * adds_route
    assert ("has no default route" in step.sentence) is warns


@pytest.mark.parametrize(
    ("on_peer", "is_added"),
    [
        (DEFAULT, True),
        (DEFAULT.replace("\n", " table 7\n"), False),
        (DEFAULT.replace("192.0.2", "198.51.100"), False),
        ("default dev eth1\n", False),
    ],
)
def test_a_peers_default_route_is_copied_only_from_the_main_table_and_with_a_gateway_in_reach(on_peer, is_added):
    with cluster_of(network(on_peer)) as data:
        check = check_route(data, network_at(data, "red", None), "10.0.0.50", ["blue"])
        step = route_step(data, Path("vip", "10.0.0.50", "red", None, (), (), ()), check)
    assert [ADD_ROUTE in each for each in texts(step)] == [True] * is_added


@pytest.mark.parametrize(("flags", "is_set_up"), [("MULTICAST", True), ("NO-CARRIER,UP", False)])
def test_a_link_without_a_carrier_is_not_set_up(flags, is_set_up):
    with cluster_of(network(None, flags)) as data:
        card = next(each for each in network_at(data, "red", None).interfaces if each.name == "eth1")
        step = link_step(data, Path("vip", "192.0.2.50", "red", card, (), (), ()))
    assert ("ip link set eth1 up" in texts(step)) is is_set_up


@pytest.mark.parametrize(
    ("services", "colocation"),
    [(("web",), "inf: web vip"), (("db",), "inf: vip copies:"), (("web", "db"), None)],
)
def test_an_address_follows_a_promoted_instance_and_is_tied_to_no_service_on_a_guess(services, colocation):
    resources = "primitive vip IPaddr2\nprimitive web apache\nprimitive db pgsql\nms copies db"
    with cluster_of({}, resources) as data:
        commands = texts(colocation_step(data, "vip", services))
    assert [colocation in each for each in commands] == [True] * bool(colocation)


@pytest.mark.parametrize(
    ("nic", "other", "promotes", "is_protected"),
    [
        ("eth1", "192.0.2.51/24 scope global secondary", None, True),
        ("eth1", "192.0.2.51/24 scope global secondary", "0", True),
        ("eth1", "192.0.2.51/24 scope global secondary", "1", False),
        ("eth1", "198.51.100.51/24 scope global secondary", None, False),
        ("eth2", "192.0.2.51/24 scope global secondary", None, False),
        ("eth1", "192.0.2.51/25 scope global", None, False),
    ],
)
def test_the_kernel_is_told_to_keep_secondaries_only_if_one_would_go_with_the_address(
    nic, other, promotes, is_protected
):
    second = "" if nic == "eth1" else interface(nic)
    files = {"red/ip_addr.txt": f"{interface('eth1', '192.0.2.50/24')}{second}    inet {other} {nic}\n"}
    if promotes:
        files["red/messages"] = start(1, "vip")
        files["red/sysctl.txt"] = f"# ha-report: sysctl\nnet.ipv4.conf.all.promote_secondaries = {promotes}\n"
    with cluster_of(files) as data:
        own = network_at(data, "red", None)
        *before, removal = texts(remove_address(data, own, own.find_address("192.0.2.50")))
    assert "192.0.2.50/24 dev eth1" in removal
    assert ["promote_secondaries" in each for each in before] == [True] * is_protected


@pytest.mark.parametrize(("state", "nodes"), [("Started red", ("blue",)), ("Started blue", ("red",)), ("Stopped", ())])
def test_a_doubled_address_is_removed_from_a_named_node_only_if_the_cluster_runs_it_on_another(state, nodes):
    files = {f"{node}/ip_addr.txt": interface("eth1", "192.0.2.50/24") for node in ("red", "blue")}
    with cluster_of(files | {"red/crm_mon.txt": status(row("vip", state, "ocf::heartbeat:IPaddr2"))}) as data:
        (command,) = remove_stray_address(
            data, "vip", "192.0.2.50", [network_at(data, node, None) for node in ("red", "blue")]
        )
    assert command.nodes == nodes
    assert bool(command.blanks) is not bool(nodes)


ORDER = "order first Mandatory: vip web"


@pytest.mark.parametrize(
    ("parameter", "more", "sets_parameter", "may_bind"),
    [
        ("bind=127.0.0.1", ORDER, True, True),
        ("bind=10.0.0.9", ORDER, False, True),
        ("upstream=127.0.0.1", ORDER, False, True),
        ("bind=127.0.0.1", "", False, False),
        ("bind=127.0.0.1", "clone webs web\norder first Mandatory: vip webs", False, False),
    ],
)
def test_a_service_is_bound_to_an_address_only_if_it_starts_after_that(parameter, more, sets_parameter, may_bind):
    sockets = (Listener("tcp", "127.0.0.1", 80, HERE, resource="web"), Listener("tcp", "10.0.0.9", 25, HERE))
    path = Path("vip", "192.0.2.50", "red", None, ("web",), (), ())
    with cluster_of({}, f"primitive vip IPaddr2\nprimitive web apache params {parameter}\n{more}") as data:
        steps = listener_steps(data, path, Check(Question.LISTENER, listeners=sockets), "web")
    (command,) = texts(steps)
    assert ("set bind 192.0.2.50" in command) is sets_parameter
    assert ("listen on 192.0.2.50" in sentences(steps)) is may_bind
    assert ("webs" in command) is ("clone" in more)


@pytest.mark.parametrize(("bound", "is_replaced"), [("192.0.2.66", True), ("192.0.2.1", False), ("127.0.0.1", False)])
def test_a_bound_address_that_no_node_has_is_replaced(bound, is_replaced):
    check = Check(Question.LISTENER, listeners=(Listener("tcp", bound, 80, HERE, resource="web"),))
    path = Path("vip", "192.0.2.50", "red", None, ("web",), (), ())
    files = {"red/ip_addr.txt": interface("eth0", "192.0.2.1/24")}
    with cluster_of(files, "primitive vip IPaddr2\nprimitive web apache\nclone webs web") as data:
        text = sentences(listener_steps(data, path, check, "web"))
    assert (f"replace {bound} with 192.0.2.50" in text) is is_replaced
    assert ("all addresses" in text) is not is_replaced
