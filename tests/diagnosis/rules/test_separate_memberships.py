"""Lists of members that were taken on several nodes show whether these see each other."""

import re

import pytest

from tests.support.cluster_data import diagnosed
from tests.support.outputs import printed, unwrapped

TABLE = "Membership information\n----------------------\n    Nodeid      Votes Name\n{rows}"
FORMS = {
    "corosync-quorumtool -l": lambda ids: TABLE.format(rows="".join(f"{n:>10}          1 n{n}\n" for n in ids)),
    "corosync-quorumtool": lambda ids: (
        FORMS["corosync-quorumtool -l"](ids) + "         0          1            Qdevice\n"
    ),
    "crm_node -p": lambda ids: " ".join(f"n{n}" for n in ids) + " \n",
    "corosync-cmapctl runtime.members": lambda ids: "".join(
        f"runtime.members.{n}.ip (str) = r(0) ip(10.0.0.{n}) \nruntime.members.{n}.status (str) = joined\n" for n in ids
    ),
    "corosync-objctl": lambda ids: "".join(f"runtime.totem.pg.mrp.srp.members.{n}.status=joined\n" for n in ids),
}
PROMPTS = ["[root@{node} ~]# {command}\n", "{node}:~ # {command}\n", "root@{node}:/etc# {command}\n"]
SEPARATE = "red and blue are running as separate clusters: they cannot see each other"
ONLINE = """\
Stack: corosync
Current DC: red (version 2.1.5) - partition with quorum
Last updated: Mon May  4 10:00:00 2026

Online: [ red blue ]
"""
ALONE = """\
Stack: corosync
Current DC: red (version 2.1.5) - partition WITHOUT quorum
Last updated: Mon May  4 10:00:00 2026

Online: [ red ]
OFFLINE: [ blue ]

Full list of resources:

 web\t(ocf::heartbeat:apache):\t Stopped
"""


def titles(folder, command, red, blue, prompt=PROMPTS[0], status=""):
    outputs = [
        prompt.format(node=node, command=command) + FORMS[command](ids) for node, ids in (("red", red), ("blue", blue))
    ]
    (folder / "members.txt").write_text("\n".join(outputs))
    (folder / "status.txt").write_text(status)
    return [finding.title for finding in diagnosed(folder)]


@pytest.mark.parametrize("command", FORMS)
@pytest.mark.parametrize(
    ("red", "blue", "is_separate"),
    [([1], [2], True), ([1, 3], [2], True), ([1, 2], [1, 2], False), ([1, 2], [2], False)],
)
def test_nodes_without_a_common_member_are_separate(tmp_path, command, red, blue, is_separate):
    assert (SEPARATE in titles(tmp_path, command, red, blue)) == is_separate


@pytest.mark.parametrize("prompt", PROMPTS)
def test_the_prompt_of_a_shell_names_the_node(tmp_path, prompt):
    assert SEPARATE in titles(tmp_path, "crm_node -p", [1], [2], prompt)


def test_a_status_that_shows_both_online_counts_more(tmp_path):
    assert SEPARATE not in titles(tmp_path, "crm_node -p", [1], [2], status=ONLINE)


def test_it_explains_what_a_partition_without_quorum_does_not_start(tmp_path):
    titles(tmp_path, "crm_node -p", [1], [2], status=ALONE)
    found = [finding for finding in diagnosed(tmp_path) if finding.severity != "notice"]
    assert [finding.title for finding in found] == [SEPARATE]
    assert "web is not running anywhere" in found[0].cause
    assert "red has no quorum" in found[0].cause


@pytest.mark.parametrize(("stack", "port"), [("corosync", "UDP 5404"), ("heartbeat", "UDP 694")])
def test_the_firewall_is_checked_for_the_port_of_the_stack(tmp_path, stack, port):
    for node, peer in (("red", "blue"), ("blue", "red")):
        status = f"Stack: {stack}\nCurrent DC: {node} - partition with quorum\nLast updated: Mon May  4 10:00:00 2026\n"
        (tmp_path / node).mkdir()
        (tmp_path / node / "crm_mon.txt").write_text(f"{status}\nOnline: [ {node} ]\nOFFLINE: [ {peer} ]\n")
    text = unwrapped(printed("show", tmp_path))
    assert re.findall(r"UDP \d+", text) == [port]
