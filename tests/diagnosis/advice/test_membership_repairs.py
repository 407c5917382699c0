"""A repair of corosync's files touches only the nodes, lines and files that are wrong."""

import subprocess

import pytest

from ha_report.diagnosis.advice.membership import copy_corosync_conf, correct_names, restart_cluster
from ha_report.knowledge.actions import Place, Verb
from ha_report.results.step import commands_in
from tests.diagnosis.advice.small_clusters import cluster_of, interface, sentences, texts
from tests.support.excerpts import corosync, stack_started

pytestmark = pytest.mark.bulk

ADDRESSES = {"red": "192.0.2.1", "blue": "192.0.2.2"}
LOCALHOST = "127.0.0.1 localhost\n"
HOSTS = "192.0.2.1 red\n192.0.2.2 blue\n"


def conf(security="crypto_hash: sha256", links=("red", "blue")):
    rows = (
        f" node {{\n  ring0_addr: {link}\n  name: {node}\n }}\n" for node, link in zip(ADDRESSES, links, strict=True)
    )
    return f"totem {{\n version: 2\n cluster_name: shop\n {security}\n}}\nnodelist {{\n{''.join(rows)}}}\n"


def nodes(**on_blue):
    """Return the files of two sound nodes, with other ones on blue."""
    files = {}
    for node, address in ADDRESSES.items():
        own = {"corosync.conf": conf(), "hosts": HOSTS, "ip_addr.txt": interface("eth0", f"{address}/24")}
        own["messages"] = stack_started(-5, node)
        files |= {f"{node}/{name}": text for name, text in own.items()}
    files |= {f"blue/{name}": text for name, text in on_blue.items()}
    return {name: text + LOCALHOST if name.endswith("/hosts") else text for name, text in files.items()}


def stopped(steps):
    return [node for each in commands_in(steps) if each.action.verb is Verb.STOP_NODE for node in each.nodes]


def edited(hosts, steps):
    """Return a hosts file after the steps' scripts for sed and their new lines."""
    for command in commands_in(steps):
        values = getattr(command, "values", {})
        if "script" in values:
            hosts = subprocess.run(
                ["sed", values["script"]], input=hosts, capture_output=True, text=True, check=True
            ).stdout
        elif "line" in values:
            hosts += f"{values['line']}\n"
    return hosts


@pytest.mark.parametrize(
    ("security", "copies_key"),
    [
        ("crypto_hash: sha256", True),
        ("secauth: on", True),
        ("crypto_hash: none", False),
        ("secauth: off", False),
        ("token: 3000", False),
    ],
)
def test_the_key_is_copied_only_if_corosync_uses_one(security, copies_key):
    with cluster_of(nodes() | {"red/corosync.conf": conf(security)}) as data:
        steps = list(copy_corosync_conf(data, "red", ["blue"]))
    assert "red:/etc/corosync/corosync.conf" in " ".join(texts(steps))
    assert ("authkey" in " ".join(texts(steps))) is copies_key


def test_a_member_keeps_its_cib_and_is_stopped_only_if_the_other_file_is_right():
    with cluster_of(nodes()) as data:
        steps = list(copy_corosync_conf(data, "red", ["blue"]))
    assert steps[0].sentence.startswith("If the corosync.conf of red is the right one")
    assert stopped(steps) == ["blue"]
    assert not any("/cib" in text or "/etc/hosts" in text for text in texts(steps))
    assert "/etc/hosts" not in sentences(steps)


@pytest.mark.parametrize(
    ("hosts", "repaired"),
    [
        (f"127.0.1.1 blue\n{HOSTS}", f"# 127.0.1.1 blue\n{HOSTS}"),
        (f"127.0.1.1 blue.example blue\n{HOSTS}", f"# 127.0.1.1 blue.example blue\n{HOSTS}"),
        (f"127.0.0.1 localhost blue\n{HOSTS}", f"127.0.0.1 localhost\n{HOSTS}"),
        ("192.0.2.9 red\n192.0.2.2 blue\n", "# 192.0.2.9 red\n192.0.2.2 blue\n192.0.2.1 red\n"),
        ("127.0.1.1 blue\n192.0.2.1 red\n", "# 127.0.1.1 blue\n192.0.2.1 red\n192.0.2.2 blue\n"),
    ],
)
def test_a_wrong_name_is_taken_out_of_the_hosts_file_and_all_other_names_stay(hosts, repaired):
    with cluster_of(nodes(hosts=hosts)) as data:
        steps = list(correct_names(data))
    assert edited(hosts, steps) == repaired
    assert stopped(steps) == ["blue"]
    assert "Stop the cluster on blue." in sentences(steps)
    assert ("loopback" in sentences(steps)) is hosts.startswith("127.")
    assert "Give " not in sentences(steps)


def test_a_node_that_has_lost_its_address_gets_it_back_and_no_file_is_edited():
    with cluster_of(nodes(**{"ip_addr.txt": interface("eth0", "192.0.2.77/24")})) as data:
        steps = list(correct_names(data))
    assert steps[0].sentence.startswith("Give blue the address 192.0.2.2.")
    assert not any("/etc/hosts" in text for text in texts(steps))
    assert stopped(steps) == ["blue"]


def test_a_loopback_name_is_removed_even_if_no_node_knows_a_better_address():
    hosts = "127.0.1.1 blue\n192.0.2.1 red\n"
    with cluster_of(nodes(hosts=hosts) | {"red/hosts": f"192.0.2.1 red\n{LOCALHOST}"}) as data:
        steps = list(correct_names(data))
    assert edited(hosts, steps) == "# 127.0.1.1 blue\n192.0.2.1 red\n"


def test_an_address_that_is_not_plain_is_not_given_to_sed():
    with cluster_of(nodes(hosts="fe80::9%eth0 red\n192.0.2.2 blue\n")) as data:
        edit, *_ = correct_names(data)
    assert [command.effect for command in edit.commands] == ["reads"]


@pytest.mark.parametrize(
    ("changes", "must_be_corrected"),
    [
        ({}, False),
        ({"corosync.conf": conf(links=("192.0.2.1", "192.0.2.2"))}, False),
        ({"corosync.conf": conf(links=("192.0.2.1", "192.0.2.9"))}, True),
        ({"corosync.conf": conf(links=("red", "127.0.1.1")), "ip_addr.txt": interface("lo", "127.0.1.1/8")}, True),
        ({"corosync.conf": None}, True),
        ({"hosts": "192.0.2.1 red\n"}, True),
    ],
)
def test_a_node_on_loopback_needs_only_a_restart_if_its_name_is_right_by_now(changes, must_be_corrected):
    bound = corosync(0, "blue", "[TOTEM ] Configured link number 0: local addr: 127.0.1.1, port=5405")
    with cluster_of(nodes(messages=bound, **changes)) as data:
        steps = list(correct_names(data, ["red"]))
    assert ("On blue, correct the node's own address" in sentences(steps)) is must_be_corrected
    assert stopped(steps) == ["blue"]
    assert {command.nodes for command in commands_in(steps)} == {("blue",)}


def test_a_restart_of_a_node_whose_name_is_not_known_is_not_aimed_at_any():
    with cluster_of({}) as data:
        steps = list(restart_cluster(data, []))
    assert [command.place for command in commands_in(steps)] == [Place.UNKNOWN] * 2
    assert all("that node" in step.sentence for step in steps)


def test_suspects_stand_in_order_for_the_writer_of_a_line_that_names_none():
    bound = "May 04 10:00:00 notice  [TOTEM ] The network interface [127.0.1.1] is now up.\n"
    with cluster_of({"paste.txt": bound, "crm.txt": None}) as data:
        steps = list(correct_names(data, ["red", "pink", "green", "blue", "amber"]))
    assert {command.nodes for command in commands_in(steps)} == {("amber", "blue", "green", "pink", "red")}
