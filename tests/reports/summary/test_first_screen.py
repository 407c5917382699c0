"""What the first screen says about pasted statuses."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.placement.cibs import NODES, operation
from tests.placement.elements import ban, with_remote

WEB = " web\t(ocf::heartbeat:Dummy):\tStarted node01\n"
QUORUM = (
    "Quorum information\n------------------\nQuorum provider:  corosync_votequorum\nNodes:            2\nQuorate:          Yes\n\n"
    "Votequorum information\n----------------------\nExpected votes:   3\nTotal votes:      2\nFlags:            Quorate\n"
)
FAILED_DEVICE = " st\t(stonith:fence_ipmilan):\tStopped\n\nFailed Resource Actions:\n" + "".join(
    f"* st_start_0 on {node} 'unknown error' (1): call=7, status=Error, exitreason='',\n"
    "    last-rc-change='Mon Nov 23 02:10:00 2026', queued=0ms, exec=9ms\n"
    for node in ("node01", "node02")
)


def status(resources, count=1, nodes="Online: [ node01 node02 ]"):
    return (
        "Last updated: Mon Nov 23 02:12:00 2026\nCurrent DC: node02 - partition with quorum\n"
        f"2 nodes configured\n{count} resources configured\n\n{nodes}\n\n{resources}"
    )


CASES = {
    "Quorum at risk: 2 of 3 votes, none to spare": {"crm_mon.txt": status(WEB), "quorum.txt": QUORUM},
    "Fencing may not work: no fence device is running": {"crm_mon.txt": status(WEB + FAILED_DEVICE, 2)},
    "Down now: 2 resources that the status does not name": {"crm_mon.txt": status(f"Active resources:\n\n{WEB}\n", 3)},
    "In maintenance: web": {
        "crm_mon.txt": status(WEB),
        "crm_configure.txt": "node 1: node01\nnode 2: node02\nprimitive web Dummy\nproperty cib-bootstrap-options: maintenance-mode=true\n",
    },
    "the cluster has no connection to remote1": {
        "cib.xml": with_remote(
            operation("remote1", "stop"), constraints="".join(ban(node) + ban(node, "remote1") for node in NODES)
        )
    },
    "node02 is in maintenance": {
        "crm_mon.txt": status(
            WEB.replace("Started node01", "Stopped"), nodes="Node node02: maintenance\nOnline: [ node01 ]"
        ),
        "crm_configure.txt": "node 1: node01\nnode 2: node02\nprimitive web Dummy\nlocation away web -inf: node01\n",
    },
}


@pytest.mark.parametrize("expected", CASES)
def test_show_prints_the_line(expected, tmp_path):
    for name, text in CASES[expected].items():
        (tmp_path / name).write_text(text)
    output = CliRunner().invoke(main, ["show", str(tmp_path)], catch_exceptions=False).output
    assert expected in " ".join(output.split()), output
