"""A silent 5 from the monitor of IPaddr2 is a dead link, and the report names it as far as the files do."""

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.diagnosis.advice.small_clusters import cluster_of, sentences, texts
from tests.support.cluster_data import errors
from tests.support.excerpts import controller, line, start

FAILURE = start(0, "vip") + controller(600, "red", "Result of monitor operation for vip on red: Not installed")
UP, NO_CARRIER, DOWN = "BROADCAST,UP,LOWER_UP", "NO-CARRIER,BROADCAST,UP", "BROADCAST"


def link(name, flags, master=None):
    return f"2: {name}: <{flags}> mtu 1500 {f'master {master} ' if master else ''}state DOWN\n"


def kernel(second, nic, state):
    return line(second, "red", "kernel", f"ixgbe 0000:3b:00.0 {nic}: NIC Link is {state}")


def finding_on(nic="eth1", links="", logged="", **files):
    resource = f"primitive vip IPaddr2 params ip=10.0.0.50 {f'nic={nic}' if nic else ''} op monitor interval=10s"
    first, failure = FAILURE.splitlines(keepends=True)
    given = {"red/messages": first + logged + failure, "red/ip_addr.txt": links or None, **files}
    with cluster_of(given, resource) as data:
        [finding] = errors(findings_of(data))
        return finding


@pytest.mark.parametrize(
    ("nic", "links", "cause", "command"),
    [
        ("eth1", link("eth1", NO_CARRIER), "eth1 of red has no carrier", "ethtool eth1"),
        ("eth1", link("eth1", DOWN), "eth1 of red is down", "ip link set eth1 up"),
        (
            "eth1.7",
            link("eth1", NO_CARRIER) + link("eth1.7@eth1", NO_CARRIER),
            "there is no carrier on eth1, below eth1.7 of red",
            "ethtool eth1",
        ),
        (
            "eth1.7",
            link("eth1", DOWN) + link("eth1.7@eth1", NO_CARRIER),
            "eth1.7 of red has no carrier, with eth1 below it down",
            "ip link set eth1 up",
        ),
        (
            "front",
            link("eth1", NO_CARRIER, "bond0")
            + link("eth2", NO_CARRIER, "bond0")
            + link("bond0", NO_CARRIER)
            + link("front@bond0", NO_CARRIER),
            "there is no carrier on eth1 and eth2, below front of red",
            "ethtool eth2",
        ),
        (
            "bond0",
            link("eth1", UP, "bond0") + link("eth2", NO_CARRIER, "bond0") + link("bond0", NO_CARRIER),
            "bond0 of red has no carrier",
            "ethtool bond0",
        ),
    ],
)
def test_the_state_of_the_interfaces_names_the_dead_link(nic, links, cause, command):
    finding = finding_on(nic, links)
    assert finding.title.endswith(cause)
    assert finding.confidence == "certain"
    assert command in [text.replace(" dev ", " ") for text in texts(finding.steps)]


@pytest.mark.parametrize(("nic", "confidence"), [("eth1", "certain"), ("eth1.7", "certain"), (None, "likely")])
def test_the_line_of_the_kernel_names_it(nic, confidence):
    finding = finding_on(nic, logged=kernel(595, "eth1", "Down"))
    assert (finding.title.endswith("eth1 of red lost its link"), finding.confidence) == (True, confidence)


def test_the_state_and_the_line_are_both_cited():
    finding = finding_on(links=link("eth1", NO_CARRIER), logged=kernel(595, "eth1", "Down"))
    assert "The link of eth1 went down at 10:09:55." in [part.sentence for part in finding.wording.parts]


@pytest.mark.parametrize(
    "logged",
    [
        "",
        kernel(595, "eth2", "Down"),
        kernel(100, "eth1", "Down"),
        kernel(590, "eth1", "Down") + kernel(592, "eth1", "Up"),
    ],
    ids=["nothing", "another card", "long before", "back in time"],
)
def test_without_a_fitting_line_the_link_is_only_the_first_suspect(logged):
    finding = finding_on(links=link("eth1", UP) + link("eth2", NO_CARRIER), logged=logged)
    assert (finding.title.endswith("eth1 on red had no link"), finding.confidence) == (True, "likely")
    assert "shows DOWN or NO-CARRIER" in sentences(finding.steps)


def test_a_link_that_is_back_is_not_to_be_restored():
    advice = sentences(finding_on(links=link("eth1", UP), logged=kernel(595, "eth1", "Down")).steps)
    assert "is back" in advice
    assert "Restore the link" not in advice


@pytest.mark.parametrize(("flags", "is_back"), [(NO_CARRIER, False), (UP, True)])
def test_a_port_is_not_back_merely_because_its_bond_is(flags, is_back):
    links = link("eth1", flags, "bond0") + link("eth2", UP, "bond0") + link("bond0", UP)
    advice = sentences(finding_on("bond0", links, kernel(595, "eth1", "Down") + kernel(596, "eth2", "Down")).steps)
    assert ("The link of eth1 on red is back" in advice) is is_back
    assert ("Restore the link of eth1" in advice) is not is_back


@pytest.mark.parametrize(
    ("version", "links", "rule"),
    [
        ("4.12.0", "", "agent-missing"),
        ("4.18.0", "", "ipaddr2-no-link"),
        ("4.12.0", link("eth1", NO_CARRIER), "ipaddr2-no-link"),
    ],
)
def test_an_older_agent_is_taken_to_check_the_link_only_if_that_is_dead(version, links, rule):
    assert finding_on(links=links, **{"red/versions.txt": f"resource-agents\t{version}-1\n"}).rule == rule
