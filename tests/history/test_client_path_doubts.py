"""Which sockets, services and interfaces count on the way to an address, and which must be left out."""

import pytest

from ha_report.cluster.model.client_path import Question, Verdict
from ha_report.history.client_path.node_look import all_sockets_on
from ha_report.history.client_path.paths import present_paths, spare_paths
from tests.diagnosis.checks.healthy import add, data_with, drop, edit, pairs
from tests.diagnosis.checks.served import (
    APART,
    FLUSHED,
    SERVED,
    WEB_LEFT,
    beside,
    firewall,
    listening,
    no_carrier,
)

pytestmark = pytest.mark.bulk

HOLDS, BROKEN, DIFFERS, NOTED, UNKNOWN = Verdict


def moved_to_another_bundle(files):
    return {name.replace("node02/", "earlier/node02/"): text for name, text in files.items()}


@pytest.mark.parametrize(("changes", "ports"), [([], [22]), ([moved_to_another_bundle], [])])
def test_sockets_count_only_if_they_were_collected_with_the_status(tmp_path, changes, ports):
    with data_with(tmp_path, *SERVED, *changes) as (data, _):
        assert [each.port for each in all_sockets_on(data, "node02")] == ports


def test_the_output_of_ss_shows_a_server_that_misses_its_address(tmp_path):
    table = add(
        "node01/sockets.txt",
        "Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process\n"
        'tcp LISTEN 0 9 10.0.1.1:80 0.0.0.0:* users:(("apache2",pid=7,fd=5))\n',
    )
    with data_with(tmp_path, *SERVED, drop("listeners"), table) as (data, _):
        check = present_paths(data)[0].check(Question.LISTENER)
    assert (check.verdict, check.services) == (BROKEN, ("web",))


@pytest.mark.parametrize(
    ("bound", "verdict"), [("*", HOLDS), ("0.0.0.0%eth0", HOLDS), ("0.0.0.0%lo", UNKNOWN), ("*%eth7", UNKNOWN)]
)
def test_a_socket_that_is_bound_to_an_interface_does_not_count_for_the_others(tmp_path, bound, verdict):
    table = add(
        "node01/sockets.txt",
        "Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process\n"
        f'tcp LISTEN 0 9 {bound}:80 0.0.0.0:* users:(("apache2",pid=7,fd=5))\n',
    )
    with data_with(tmp_path, *SERVED, table) as (data, _):
        assert present_paths(data)[0].check(Question.LISTENER).verdict is verdict


@pytest.mark.parametrize(
    ("unit", "verdict"),
    [("pacemaker.service", BROKEN), ("user@33.service", BROKEN), ("intranet.service", UNKNOWN)],
)
def test_a_resource_is_not_blamed_for_the_same_program_in_another_unit(tmp_path, unit, verdict):
    with data_with(tmp_path, *SERVED, listening(f"tcp 10.0.1.1:80 pid=7 program=apache2 unit={unit}")) as (data, _):
        assert present_paths(data)[0].check(Question.LISTENER).verdict is verdict


@pytest.mark.parametrize(
    ("changes", "verdict"),
    [
        pytest.param([], HOLDS, id="present"),
        pytest.param([FLUSHED], DIFFERS, id="missing"),
        pytest.param([drop("node01/ip_addr")], UNKNOWN, id="not collected"),
    ],
)
def test_a_service_that_has_left_casts_doubt_only_on_a_missing_address(tmp_path, changes, verdict):
    with data_with(tmp_path, *SERVED, WEB_LEFT, listening(), *changes) as (data, _):
        assert present_paths(data)[0].check(Question.HELD).verdict is verdict


@pytest.mark.parametrize(
    ("agent", "verdict"),
    [
        ("systemd:app", HOLDS),
        ("ocf:heartbeat:Filesystem", BROKEN),
        ("ocf:heartbeat:MailTo", BROKEN),
        ("stonith:fence_apc", BROKEN),
    ],
)
def test_a_helper_beside_an_address_does_not_stand_in_for_its_service(tmp_path, agent, verdict):
    with data_with(tmp_path, *SERVED, *APART, *beside("other", agent)) as (data, _):
        assert present_paths(data)[0].check(Question.TOGETHER).verdict is verdict


@pytest.mark.parametrize(
    ("changes", "verdict"),
    [([], BROKEN), (beside("gate", "ocf:heartbeat:portblock", protocol="tcp", portno="80", action="unblock"), UNKNOWN)],
)
def test_a_closed_port_on_a_spare_is_no_fault_if_portblock_would_open_it(tmp_path, changes, verdict):
    closed = firewall("ip daddr 10.0.1.5 tcp dport 80 drop", node="node02", policy="accept")
    with data_with(tmp_path, *SERVED, closed, *changes) as (data, _):
        [spare] = spare_paths(data, present_paths(data)[0])
    assert spare.check(Question.FIREWALL).verdict is verdict


ON_NODE02 = '<rule id="r" score="INFINITY"><expression id="e" attribute="#uname" operation="eq" value="node02"/></rule>'


@pytest.mark.parametrize(
    ("attributes", "verdict"),
    [
        pytest.param("", BROKEN, id="by its network"),
        pytest.param(pairs("instance_attributes", nic="eth1").replace("\n", f"\n{ON_NODE02}", 1), UNKNOWN, id="by a rule"),
    ],
)  # fmt: skip
def test_a_dead_link_on_a_spare_is_no_fault_if_a_rule_chooses_the_interface(tmp_path, attributes, verdict):
    chosen = edit(
        "cib.xml", 'type="IPaddr2" provider="heartbeat">', f'type="IPaddr2" provider="heartbeat">{attributes}'
    )
    with data_with(tmp_path, *SERVED, no_carrier("node02"), chosen) as (data, _):
        [spare] = spare_paths(data, present_paths(data)[0])
    assert spare.check(Question.CARRIER).verdict is verdict
