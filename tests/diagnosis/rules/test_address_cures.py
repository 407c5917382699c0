"""The facts of a node decide why an address does not start, and which command comes first.  tests/cures/ runs them."""

import pytest

from ha_report.cluster.nodes.node_network import network_at
from ha_report.diagnosis.advice.interfaces import remove_address
from ha_report.diagnosis.engine import findings_of
from ha_report.results.step import StepKind, commands_in
from reports.findings.remedy_steps import StepCommand
from tests.support.cluster_data import data_of
from tests.support.excerpts import agent, result, row, start, status, stop

V4, V6 = "ip=192.0.2.50 cidr_netmask=24", "ip=2001:db8:1::50 cidr_netmask=64"
NO_ROUTE = "Unable to find nic or netmask.\n[findif] failed"
ROUTE = "192.0.2.0/24 dev eth1 proto kernel scope link\n"
OTHER_ROUTES = "10.0.0.0/24 dev eth0 proto kernel scope link\nfe80::/64 dev eth0 proto kernel metric 256\n"
DEBIAN = "bash\t5.2\ncoreutils\t9.1\npacemaker\t2.1.5-1+deb12u1\ncorosync\t3.1.7-1\nresource-agents\t1:4.12.0-2\n"
AGENT = "/usr/lib/ocf/resource.d/heartbeat/IPaddr2"


def link(name, *addresses, flags="UP,LOWER_UP", mtu=1500, more=""):
    lines = (f"    inet{'6' * (':' in each)} {each} scope global\n" for each in addresses)
    return f"2: {name}: <BROADCAST,{flags}> mtu {mtu} {more} state UP\n    link/ether 02:00:00:00:00:01 brd ff:ff:ff:ff:ff:ff\n{''.join(lines)}"


def node(*links, routes="", name="red"):
    return {
        f"{name}/ip_addr.txt": link("eth0", "10.0.0.1/24") + "".join(links),
        f"{name}/ip_route.txt": OTHER_ROUTES + routes,
    }


def without_ipv6(*names):
    lines = (f"net.ipv6.conf.{name}.disable_ipv6 = 1\n" for name in names)
    return {"red/sysctl.txt": "# ha-report: sysctl\n" + "".join(lines)}


def packages(*names):
    return {"red/versions.txt": DEBIAN + "".join(f"{name}\t1.0\n" for name in names)}


@pytest.fixture
def diagnosed(tmp_path):
    """Return the title and the lines of the first repair, for vip, which fails to start on red."""

    def diagnose(parameters, files, said=NO_ROUTE, *, runs_on=None, ran=False, ending=None):
        log = start(1, "vip") + stop(2, "vip") if ran else ""
        log += "".join(agent(100, f"ERROR: {each}", "vip", program="IPaddr2") for each in said.splitlines())
        log += result(100, "start", 1, "vip")
        shown = status(row("vip", f"Started {runs_on}" if runs_on else "Stopped", "ocf::heartbeat:IPaddr2"), second=110)
        if ending:
            log, shown = "", f"{shown}\nFailed Resource Actions:\n* vip_start_0 on red {ending}\n"
        configuration = f"node 1: red\nnode 2: blue\nprimitive vip IPaddr2 \\\n\tparams {parameters}\n"
        for name, text in {
            "red/messages": log,
            "red/crm_mon.txt": shown,
            "red/crm.txt": configuration,
            **files,
        }.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(text)
        with data_of(tmp_path) as data:
            finding = next(each for each in findings_of(data) if each.claim.failures)
        repairs = [step for step in finding.steps if step.kind is StepKind.TASK and not step.is_clean_up]
        first = [each for step in repairs for each in step.commands if each.tool != "pcs" and each.effect != "reads"]
        return finding, [
            ("# " if each.blanks else "") + each.text.removeprefix("crm resource param vip ") for each in first
        ]

    return diagnose


SOUND = node(link("eth1", "192.0.2.1/24", "2001:db8:1::1/64"), routes=ROUTE + "2001:db8:1::/64 dev eth1 metric 256\n")
ONLY_V4 = node(link("eth1", "192.0.2.1/24"), routes=ROUTE)
RESTORE = "ip route replace 192.0.2.0/24 dev eth1 scope link"
ROUTE_FAULTS = {
    "a typo": ("ip=192.0.20.50", SOUND, "may be a typo for 192.0.2.50", ["# set ip 192.0.2.50"]),
    "a typo in IPv6": ("ip=2001:db8:7::50", SOUND, "typo for 2001:db8:1::50", ["# set ip 2001:db8:1::50"]),
    "another network": ("ip=172.16.9.50", SOUND, "has no interface in", ["# set ip ADDRESS"]),
    "a lost address": ("ip=192.0.2.50", node(link("eth1")), "no interface in", ["# set nic eth1", "# set cidr_netmask 24"]),
    "a port of a bond": (V4, node(link("eth1", more="master bond0")), "no interface in", ["# set ip ADDRESS"]),
    "a narrow prefix": (V4, node(link("eth1", "192.0.2.1/28")), "eth1 has 192.0.2.1/28", ["# set nic eth1"]),
    "a wide netmask": ("ip=192.0.2.50 cidr_netmask=16", SOUND, "cidr_netmask=16 is wider", ["set cidr_netmask 24"]),
    "its old name": ("ip=192.0.2.50 netmask=16", SOUND, ": netmask=16 is wider", ["set cidr_netmask 24"]),
    "no route": (V4, node(link("eth1", "192.0.2.1/24")), "route to 192.0.2.0/24 on eth1 is missing", [RESTORE]),
    "a route in another table": (
        V4, node(link("eth1", "192.0.2.1/24"), routes="192.0.2.0/24 dev eth1 table 7 scope link\n"), "is missing", [RESTORE],
    ),
    "IPv6 on a link that is down": (
        V6, node(link("eth1", "192.0.2.1/24", flags="MULTICAST")), "eth1 is down", ["# ip link set eth1 up", "# set nic eth1"],
    ),
    "no carrier": ("ip=192.0.2.50 nic=eth1", node(link("eth1", flags="UP")), "eth1 has no link", ["# set cidr_netmask 24"]),
    "a small MTU": (
        V6, node(link("eth1", "192.0.2.1/24", mtu=1200)), "MTU of eth1", ["# ip link set eth1 mtu 1500", "# set nic eth1"],
    ),
    "IPv6 off": (
        V6, ONLY_V4 | without_ipv6("eth1"), "turned off on eth1",
        ["# sysctl -w net/ipv6/conf/eth1/disable_ipv6=0", "# set nic eth1"],
    ),
    "IPv6 off on its own interface": (
        "ip=2001:db8:1::50 nic=eth1", ONLY_V4 | without_ipv6("eth1"), "turned off on eth1",
        ["sysctl -w net/ipv6/conf/eth1/disable_ipv6=0", "# set cidr_netmask 64"],
    ),
    "IPv6 off everywhere": (
        V6, ONLY_V4 | without_ipv6("all", "eth0", "eth1"), "IPv6 is turned off",
        ["sysctl -w net/ipv6/conf/all/disable_ipv6=0", "# set nic INTERFACE"],
    ),
    "a namespace": (f"{V4} network_namespace=blue", SOUND, "namespace blue has no", ["delete network_namespace"]),
    "three colons": ("ip=2001:db8:1:::50", SOUND, "is not a valid address", ["# set ip 2001:db8:1::50"]),
}  # fmt: skip


@pytest.mark.parametrize("fault", ROUTE_FAULTS)
def test_the_facts_decide_why_findif_failed(diagnosed, fault):
    parameters, files, words, commands = ROUTE_FAULTS[fault]
    finding, first = diagnosed(parameters, files)
    assert words in finding.title
    assert first == commands


@pytest.mark.parametrize(
    ("gateway", "own", "added"),
    [
        ("192.0.2.254", "", ["ip route add default via 192.0.2.254 dev eth1"]),
        ("10.0.0.254", "", []),
        ("192.0.2.254", "default via 10.0.0.254 dev eth0\n", []),
    ],
)
def test_an_interface_comes_up_with_the_default_route_that_it_lost(diagnosed, gateway, own, added):
    peer = node(link("eth1", "192.0.2.2/24"), routes=f"{ROUTE}default via {gateway} dev eth1\n", name="blue")
    _, first = diagnosed(V4, node(link("eth1", "192.0.2.1/24", flags="MULTICAST"), routes=own) | peer)
    assert [command for command in first if command.startswith("ip ")] == ["ip link set eth1 up", *added]


@pytest.mark.parametrize(
    ("own", "has_peer", "is_told"),
    [("", False, True), ("default via 10.0.0.254 dev eth0\n", False, False), ("", True, False)],
    ids=["no peer", "it has one", "the peer has none either"],
)
def test_a_default_route_that_no_peer_shows_is_left_to_the_reader(diagnosed, own, has_peer, is_told):
    files = node(link("eth1", "192.0.2.1/24", flags="MULTICAST"), routes=f"10.0.0.0/24 dev eth0 scope link\n{own}")
    peer = node(link("eth1", "192.0.2.2/24"), routes=ROUTE, name="blue") if has_peer else {}
    finding, first = diagnosed(V4, files | peer)
    assert first[0] == "ip link set eth1 up"
    assert ("has no default route" in finding.remedy[0]) is is_told


@pytest.mark.parametrize(
    ("removed", "promotes", "programs"),
    [("192.0.2.50", 0, ["sysctl", "ip"]), ("192.0.2.50", 1, ["ip"]), ("192.0.2.1", 0, ["ip"]), ("10.0.0.1", 0, ["ip"])],
)
def test_a_primary_address_is_removed_without_its_secondaries(tmp_path, removed, promotes, programs):
    files = node(link("eth1", "192.0.2.50/24") + "    inet 192.0.2.1/24 scope global secondary eth1\n")
    files["red/sysctl.txt"] = f"# ha-report: sysctl\nnet.ipv4.conf.all.promote_secondaries = {promotes}\n"
    (tmp_path / "red").mkdir()
    for name, text in (files | {"red/messages": start(1, "vip")}).items():
        (tmp_path / name).write_text(text)
    with data_of(tmp_path) as data:
        network = network_at(data, "red", None)
        commands = remove_address(data, network, network.find_address(removed))
    assert [command.text.split()[0] for command in commands] == programs


REFUSED, NO_IP = "Failed to add 2001:db8:1::50", "Setup problem: couldn't find command: ip"
OTHER_FAULTS = {
    "two interfaces": (f'{V6} nic="eth0 eth1"', SOUND, REFUSED, "contains white space", ["delete nic"]),
    "a broadcast address": (f"{V6} broadcast=192.0.2.255", SOUND, REFUSED, "broadcast is set", ["delete broadcast"]),
    "a small MTU": (f"{V6} nic=eth1", node(link("eth1", mtu=1200)), REFUSED, "MTU", ["# ip link set eth1 mtu 1500"]),
    "an address that the node has, and the resource never had": (
        V6, node(link("eth1", "2001:db8:1::1/64", "2001:db8:1::50/128")), f"Error: ipv6: address already assigned.\n{REFUSED}",
        "eth1 already has", ["# set ip ADDRESS"],
    ),
    "a gateway taken for the interface": (
        V6, node(link("eth1", "2001:db8:1::1/64"), routes="2001:db8:1::/64 via fe80::1 dev eth0\n"),
        f'Cannot find device "fe80::1"\n{REFUSED}', "is missing", ["ip route replace 2001:db8:1::/64 dev eth1 scope link"],
    ),
    "a renamed interface that is down": (
        f"{V4} nic=eth1", node(link("ens4", "192.0.2.1/24", flags="MULTICAST")), "Invalid interface name [eth1]",
        "no interface eth1", ["ip link set ens4 up", "delete nic"],
    ),
    "a renamed interface without an address": (
        f"{V4} nic=eth1", node(link("ens4")), "Invalid interface name [eth1]", "no interface eth1", ["# set nic ens4"],
    ),
    "a prefix in ip": ("ip=192.0.2.50/24", {}, "IP address [192.0.2.50/24] not valid.", "valid", ["set ip 192.0.2.50"]),
    "a comma in ip": ("ip=192,0.2.50", {}, "IP address [192,0.2.50] not valid.", "valid", ["# set ip 192.0.2.50"]),
    "ip under another name": (
        "ipaddr=192.0.2.50", {}, "IP address (the ip parameter) is mandatory", "not set", ["# set ip 192.0.2.50"],
    ),
    "a bad netmask": (
        "ip=192.0.2.50 cidr_netmask=33", SOUND, "Invalid netmask specification [33].", "33", ["set cidr_netmask 24"],
    ),
    "a long label": (
        f"{V4} nic=eth1:production_web", SOUND, "Interface label [eth1:production_web] exceeds maximum character limit of 15",
        "label", ["# set nic eth1:production"],
    ),
    "no which": (V4, SOUND | packages("iproute2"), NO_IP, "`which`, which", ["apt-get install debianutils"]),
    "a deleted which": (
        V4, SOUND | packages("iproute2", "debianutils"), NO_IP, "may be missing", ["apt-get install --reinstall debianutils"],
    ),
    "no ip": (V4, packages(), NO_IP, "ip is not installed", ["apt-get install iproute2"]),
    "a deleted ip": (V4, packages("iproute2"), NO_IP, "cannot be run", ["apt-get install --reinstall iproute2"]),
    "a deleted library": (
        V4, packages(), "cannot open /usr/lib/ocf/lib/heartbeat/findif.sh: No such file", "findif.sh is missing",
        ["apt-get install --reinstall resource-agents"],
    ),
    "another host": (V4, SOUND, "IPv4 address collision 192.0.2.50 [DAD]", "another host", ["# set ip ADDRESS"]),
}  # fmt: skip


@pytest.mark.parametrize("fault", OTHER_FAULTS)
def test_other_errors_get_their_cure(diagnosed, fault):
    parameters, files, said, words, commands = OTHER_FAULTS[fault]
    finding, first = diagnosed(parameters, files, said)
    assert words in finding.title
    assert first == commands


@pytest.mark.parametrize(
    ("addresses", "has_run", "removes"),
    [
        (["2001:db8:1::50/112"], False, [False]),
        (["2001:db8:1::1/64", "2001:db8:1::50/112"], False, [False, True]),
        (["2001:db8:1::50/112"], True, [True]),
    ],
)
def test_an_address_is_removed_first_only_if_the_resource_may_have_left_it(diagnosed, addresses, has_run, removes):
    files = node(link("eth1", *addresses))
    if has_run:
        files["red/syslog"] = start(-600, "vip") + stop(-300, "vip")
    finding, _ = diagnosed(V6, files, f"Error: ipv6: address already assigned.\n{REFUSED}")
    choices = (finding.steps[0], *finding.steps[0].alternatives)
    assert [any("addr del" in command.text for command in choice.commands) for choice in choices] == removes


@pytest.mark.parametrize("address", ["10.x.x.50", "xxx.xxx.xxx.xxx", "a.b.c.d", "10.0.***.50", "2001:db8:xxxx::50"])
def test_an_address_that_somebody_has_hidden_is_not_called_invalid(diagnosed, address):
    finding, _ = diagnosed(f"ip={address}", {})
    assert "valid" not in finding.title


@pytest.mark.parametrize("nic", ["eth1", "enP1s0"])
def test_a_guess_is_to_be_confirmed_whatever_its_case(nic):
    command = StepCommand(f"ip address add NODE_ADDRESS dev {nic}", "reads", None, None, blanks=("NODE_ADDRESS", nic))
    assert command.labels[:2] == ("replace NODE_ADDRESS first", f"confirm {nic} first")


def test_a_name_that_is_made_from_a_blank_is_no_guess():
    assert (
        StepCommand("crm resource start RESOURCE-clone", "reads", None, None, blanks=("RESOURCE-clone",)).guesses == ()
    )


def test_an_agent_that_may_not_be_executed_gets_its_mode_back(diagnosed):
    paths = f"# ha-report: paths\n-rw-r--r--\tuid=0(root)\tgid=0(root)\t1681415032\t1681415032\t39481\t-\t{AGENT}\n"
    ending = "'insufficient privileges' (4): call=5, status=complete, exitreason='Permission denied'"
    assert diagnosed(V4, {"red/paths.txt": paths}, ending=ending)[1] == [f"chmod 755 {AGENT}"]


@pytest.mark.parametrize(("count", "commands"), [(100, ["set arp_bg true"]), (5, [])])
def test_a_timeout_is_blamed_only_on_announcements_that_fill_it(diagnosed, count, commands):
    ending = "'unknown error' (1): call=5, status=Timed Out, exitreason='', queued=0ms, exec=20002ms"
    _, first = diagnosed(f"{V4} arp_bg=false arp_count={count}", SOUND, ending=ending)
    assert [each for each in first if "arp_bg" in each] == commands


@pytest.mark.parametrize(
    ("parameters", "files", "commands"),
    [
        (V4, node(link("eth1")), ["# ip address add NODE_ADDRESS/24 dev eth1"]),
        (V4, node(link("eth1", "192.0.2.1/24")), [RESTORE]),
        (V4, node(link("eth1", "192.0.2.1/25"), routes=ROUTE.replace("/24", "/25")), []),
        (V4, {}, ["# ip link set INTERFACE up"]),
    ],
)
def test_parameters_that_work_on_another_node_are_left_alone(diagnosed, parameters, files, commands):
    finding, first = diagnosed(parameters, files, runs_on="blue")
    assert first == commands
    assert not any(command.action.name in ("ip", "nic", "cidr_netmask") for command in commands_in(finding.steps))


def test_an_address_that_has_worked_is_no_typo(diagnosed):
    finding, _ = diagnosed("ip=192.0.20.50", SOUND, ran=True)
    assert "typo" not in finding.title
    assert not any(command.action.name == "ip" for command in commands_in(finding.steps))


def test_without_facts_one_command_tells_the_causes_apart_and_nic_never_comes_alone(diagnosed):
    look, choice, _clean_up = diagnosed("ip=192.0.2.50", {})[0].steps
    assert [command.text for command in look.commands] == ["ip address show"]
    changed = [[action.name for action in each.actions] for each in (choice, *choice.alternatives)]
    assert changed == [["INTERFACE"], ["ip"], ["nic", "cidr_netmask"]]


def test_a_route_that_came_too_late_is_not_waited_for_again(diagnosed):
    finding, first = diagnosed(V4, SOUND)
    assert "When the files were collected red had such an interface." in finding.cause
    assert first == ["# set nic eth1"]


def test_the_first_quotation_is_the_line_with_the_cause(diagnosed):
    finding, _ = diagnosed(f"{V4} nic=eth7", SOUND, "Invalid interface name [eth7]: gone\n[findif] failed")
    assert "eth7" in next(part.words for part in finding.wording.parts if part.words)


@pytest.mark.parametrize(("other_nic", "is_offered"), [("eth1", False), ("eth7", True)])
def test_an_interface_that_another_address_names_is_not_renamed(diagnosed, other_nic, is_offered):
    parameters = f"{V4} nic=eth7\nprimitive other IPaddr2 params ip=192.0.2.51 nic={other_nic}"
    finding, _ = diagnosed(parameters, SOUND, "Invalid interface name [eth7]")
    assert "Remove nic from vip" in repr(finding.steps)
    assert ("same name on every node" in repr(finding.steps)) is is_offered


def test_a_guess_is_commented_out_and_to_be_confirmed():
    command = StepCommand("ip link set eth1 mtu 1500", "changes", None, None, blanks=("1500",))
    assert (command.labels[0], command.paste_safe_text) == ("confirm 1500 first", "# ip link set eth1 mtu 1500")
