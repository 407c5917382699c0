"""A reload of corosync.conf is advised only for a running cluster that lacks nothing but a new node."""

import pytest

from ha_report.results.step import commands_in
from tests.support.cluster_data import diagnosed
from tests.support.timed_logs import write


def conf(*nodes, cipher="aes256"):
    entries = (
        f" node {{\n  ring0_addr: {node}\n  name: {node}\n  nodeid: {number}\n }}"
        for number, node in enumerate(nodes, 1)
    )
    return [f"totem {{\n version: 2\n cluster_name: wood\n crypto_cipher: {cipher}\n}}", "nodelist {", *entries, "}"]


def status(online, offline, web):
    return [
        f"Stack: corosync\nCurrent DC: {online[0]} (version 2.1.5) - partition with quorum",
        "Last updated: Mon May  4 10:00:00 2026\n",
        f"Online: [ {' '.join(online)} ]\nOFFLINE: [ {' '.join(offline)} ]\n\nFull list of resources:\n",
        f" web\t(ocf::heartbeat:apache):\t Started {web}"
        if web in online
        else " web\t(ocf::heartbeat:apache):\t Stopped",
    ]


@pytest.mark.parametrize(
    ("members", "web", "cipher", "is_reloaded"),
    [
        (["elm", "ash"], "elm", "aes256", True),
        (["elm", "ash"], None, "aes256", False),
        (["elm", "ash"], "oak", "aes256", False),
        (["elm", "ash"], "elm", "aes128", False),
        (["elm"], "elm", "aes256", False),
    ],
)
def test_only_a_running_cluster_takes_in_a_new_node_by_a_reload(tmp_path, members, web, cipher, is_reloaded):
    files = {
        "oak/corosync.conf": conf(*members, "oak", cipher=cipher),
        "oak/crm_mon.txt": status(["oak"], members, web),
    }
    for node in members:
        files |= {f"{node}/corosync.conf": conf(*members), f"{node}/crm_mon.txt": status(members, ["oak"], web)}
    [finding] = [each for each in diagnosed(write(tmp_path, files)) if "corosync.conf differs" in each.title]
    assert any("corosync-cfgtool -R" in command.text for command in commands_in(finding.steps)) is is_reloaded
