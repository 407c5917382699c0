"""After a split brain, data is discarded only on a node that the states of all copies single out."""

import pytest

from ha_report.diagnosis.advice.drbd import show_drbd, steps_to_reconnect
from ha_report.results.step import commands_in
from tests.diagnosis.advice.small_clusters import cluster_of, sentences
from tests.support.excerpts import row, status

IN_USE, IDLE, OUTDATED = "Primary\n  disk:UpToDate", "Secondary\n  disk:UpToDate", "Secondary\n  disk:Outdated"
RESOURCE = "primitive disk ocf:linbit:drbd params drbd_resource=r0\nms disks disk"


def states(**roles):
    peers = {"red": "blue", "blue": "red"}
    return {
        f"{node}/drbd.txt": f"[root@{node} ~]# drbdadm status\nr0 role:{role}\n  {peers[node]} connection:StandAlone\n"
        for node, role in roles.items()
    }


def promoted(node):
    return {"crm_mon.txt": status(row("disk", f"Master {node}", "ocf::linbit:drbd"))}


@pytest.mark.parametrize(
    ("files", "resources", "reason"),
    [
        (states(red=IN_USE, blue=OUTDATED), "", None),
        (states(red=IN_USE, blue=OUTDATED) | promoted("red"), RESOURCE, None),
        (states(red=IN_USE, blue=OUTDATED) | promoted("blue"), RESOURCE, "do not show whose data to keep"),
        (states(blue=OUTDATED), "", "Discard nothing"),
        (states(red=IN_USE, blue=IN_USE), "", "do not show whose data to keep"),
        (states(red=IDLE, blue=IDLE), "", "do not show whose data to keep"),
    ],
)
def test_only_an_outdated_secondary_beside_a_known_primary_loses_its_data(files, resources, reason):
    with cluster_of(files, resources) as data:
        steps = list(steps_to_reconnect(data, "r0"))
    assert ("discard its changes" in sentences(steps)) is (reason is None)
    assert {(command.nodes, command.text.split()[-1]) for command in commands_in(steps[1:])} == (
        set() if reason else {(("blue",), "r0")}
    )
    assert (reason or "Back up each backing disk of blue") in sentences(steps)
    assert "drbdadm status r0" in steps[0].commands[0].text


@pytest.mark.parametrize(("device", "command"), [("r0", "drbdadm status r0"), ("drbd0", "cat /proc/drbd")])
def test_a_device_is_shown_in_the_form_that_its_version_has(device, command):
    assert show_drbd(device).text == command
