"""The plan says how to run without dead nodes, but never while the files show one alive."""

import pytest

from tests.support.outputs import printed
from tests.support.paths import SHARED

pytestmark = pytest.mark.bulk

WAITING = (
    "May  4 09:59:02 red corosync[7]:  [VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2\n"
)
LOST = """\
May  4 09:59:00 red corosync[7]:  [TOTEM ] A new membership (1.2a) was formed. Members left: 2
May  4 09:59:00 red corosync[7]:  [TOTEM ] Failed to receive the leave message. failed: 2
May  4 09:59:00 red corosync[7]:  [QUORUM] This node is within the non-primary component and will NOT provide any services.
"""
NO_PRIORITY = "May  4 09:59:01 red corosync[7]:  [MAIN  ] Could not set priority -2147483648: Permission denied (13)\n"
LINK_UP = "May  4 09:59:50 red corosync[7]:  [KNET  ] rx: host: 2 link: 0 is up\n"
NO_DEVICE_VOTE = """\
Quorum information
Quorate:          No
Votequorum information
Expected votes:   4
Total votes:      1
Flags:            Qdevice
Membership information
    Nodeid      Votes    Qdevice Name
         1          1   A,NV,NMW red (local)
         0          0            Qdevice (votes 1)
"""


def status(online="red", offline="blue green", stack="corosync", quorum="WITHOUT"):
    return (
        f"Stack: {stack}\nCurrent DC: {online.split()[0]} (version 1.1.18) - partition {quorum} quorum\n"
        f"Last updated: Mon May  4 10:00:00 2026\n\nOnline: [ {online} ]\nOFFLINE: [ {offline} ]\n\n"
        "Full list of resources:\n\n web\t(ocf::heartbeat:apache):\tStopped\n"
    )


def shown(folder, *texts):
    for number, text in enumerate(texts):
        (folder / f"paste{number}.txt").write_text(text)
    return " ".join(printed("show", folder).split())


@pytest.mark.parametrize(
    ("text", "command"),
    [
        (status(), "stonith_admin --confirm blue $ # stonith_admin --confirm green $ # corosync-quorumtool -e 1"),
        (status(online="red pink"), "corosync-quorumtool -e 2"),
        (status(stack="cman"), "cman_tool expected -e 1"),
        (WAITING, "corosync-quorumtool -e 1"),
        (NO_PRIORITY + WAITING, "corosync-quorumtool -e 1"),
        (LOST, "corosync-quorumtool -e <VOTES>"),
    ],
    ids=["one of three", "two of four", "cman", "wait_for_all", "a harmless warning", "unknown votes"],
)
def test_the_commands_are_commented_out_and_follow_the_check(tmp_path, text, command):
    output = shown(tmp_path, text)
    assert f"$ # {command}" in output.partition("is powered off")[2], output


@pytest.mark.parametrize(
    "texts",
    [
        [status(quorum="with")],
        [status(stack="heartbeat")],
        [status(), status(online="blue", offline="red green")],
        [status(), " 0: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----\n"],
        [status(), WAITING.replace("red", "blue")],
        [WAITING, WAITING.replace("red", "blue")],
        [status(), "May  4 09:59:58 red corosync[7]:  [TOTEM ] Digest does not match\n"],
        [status(), "May  4 09:58:56 red kernel: e1000e: eth1 NIC Link is Down\n" + LOST],
        [
            status(),
            LOST
            + "May  4 09:59:20 red sbd[5]: notice: servant_md: Received command reset from blue on disk /dev/sdb\n",
        ],
        [status(), LOST + LINK_UP],
        [status(), NO_DEVICE_VOTE],
    ],
    ids=[
        "quorate",
        "Heartbeat",
        "its status",
        "DRBD",
        "its log",
        "both wait",
        "its packets",
        "card",
        "sbd",
        "knet",
        "device",
    ],
)
def test_the_step_is_withheld(tmp_path, texts):
    output = shown(tmp_path, *texts)
    assert "red" in output or "web" in output
    assert "can run alone" not in output


@pytest.mark.field
def test_a_node_that_is_starting_is_waited_for():
    output = " ".join(printed("show", SHARED / "field/small/split-green-after-restart/in").split())
    assert "only just started on beta" in output
    assert "Power beta on" not in output
    assert "can run alone" not in output
