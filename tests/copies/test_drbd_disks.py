"""A DRBD disk is called stale, diverged or frozen only while a status or the kernel's log shows that."""

import pytest

from ha_report.copies.drbd_health import blocked_devices, degraded_devices, diskless_nodes, reported_disks
from ha_report.copies.model import CopyState
from ha_report.diagnosis.engine import findings_of
from ha_report.results.step import commands_in
from tests.copies.replicated_clusters import STARTS, cluster
from tests.support.timed_logs import line, logs

PRIMARY, SECONDARY = "role:Primary", "role:Secondary"
DIFFERS = "replication:Established peer-disk:UpToDate\n      out-of-sync:64"
IN_SYNC, STALE, UNKNOWN = CopyState.IN_SYNC, CopyState.STALE, CopyState.UNKNOWN


def drbd(own=PRIMARY, disk="UpToDate", link=SECONDARY, peer="peer-disk:UpToDate", roles="Promoted Unpromoted"):
    status = ["[root@node01 ~]# drbdadm status", f"r0 {own}", f"  disk:{disk}", f"  node02 {link}", f"    {peer}"]
    return cluster("drbd", roles, parameters="drbd_resource=r0") | {"drbd_info.txt": status}


def logged(*changes, roles="Promoted Unpromoted"):
    log = [line(300 + 100 * number, f"kernel: drbd {change}") for number, change in enumerate(changes)]
    return cluster("drbd", roles, log=[*STARTS, *log], parameters="drbd_resource=r0")


def drbd_findings(data):
    return [finding for finding in findings_of(data) if finding.rule.startswith("drbd-")]


@pytest.mark.parametrize(
    ("files", "states"),
    [
        (drbd(), [IN_SYNC, IN_SYNC]),
        (drbd(peer=DIFFERS), [IN_SYNC, CopyState.DIVERGED]),
        (drbd(SECONDARY, link=PRIMARY, peer=DIFFERS), [CopyState.DIVERGED, IN_SYNC]),
        (drbd(peer="peer-disk:Failed"), [IN_SYNC, STALE]),
        (drbd(SECONDARY, "Outdated", peer="peer-disk:Failed"), [STALE, UNKNOWN]),
        (drbd(peer="replication:SyncSource peer-disk:Inconsistent done:7.50"), [IN_SYNC, CopyState.CATCHING_UP]),
        (drbd(peer="replication:PausedSyncS peer-disk:Inconsistent done:7.50"), [IN_SYNC, STALE]),
        (drbd(link="connection:Connecting", peer="peer-disk:Outdated"), [UNKNOWN]),
    ],
)
def test_a_status_shows_the_state_of_its_own_disk_and_of_a_connected_peer(tmp_path, files, states):
    with logs(tmp_path, files) as data:
        assert [disk.state for disk in reported_disks(data)] == states


WAITING = {"link": "connection:Connecting", "peer": ""}


@pytest.mark.parametrize(
    ("files", "found", "is_blocked"),
    [
        (drbd(), [], False),
        (drbd(f"{PRIMARY} suspended:user"), [("drbd-unhealthy", "error")], True),
        (drbd(f"{SECONDARY} suspended:user", link=PRIMARY), [("drbd-unhealthy", "warning")], False),
        (drbd(f"{PRIMARY} suspended:quorum", "UpToDate quorum:no", **WAITING), [("drbd-no-quorum", "error")], True),
        (drbd(SECONDARY, "UpToDate quorum:no", **WAITING), [("drbd-no-quorum", "warning")], False),
        (drbd(**WAITING), [("drbd-unhealthy", "warning")], False),
        (drbd(**WAITING, roles="Promoted standby"), [], False),
        (
            drbd(peer="replication:SyncSource peer-disk:Inconsistent done:7.50"),
            [("drbd-out-of-sync", "warning")],
            False,
        ),
        (
            drbd(disk="Outdated", own=SECONDARY, link="connection:StandAlone", peer=""),
            [("drbd-disconnected", "error")],
            False,
        ),
        (logged("r0/0 drbd0 node02: pdsk( DUnknown -> Inconsistent )"), [("drbd-out-of-sync", "warning")], False),
        (logged("r0/0 drbd0 node02: pdsk( DUnknown -> UpToDate )"), [], False),
    ],
)
def test_each_state_has_one_finding_and_only_a_primary_is_blocked(tmp_path, files, found, is_blocked):
    with logs(tmp_path, files) as data:
        assert [(finding.rule, finding.severity) for finding in drbd_findings(data)] == found
        assert blocked_devices(data) == (("r0",) if is_blocked else ())
        assert degraded_devices(data) == (("r0",) if found and not is_blocked else ())


@pytest.mark.parametrize("is_fencing_on", [True, False])
def test_after_a_split_brain_fencing_is_turned_on_only_if_it_is_off(tmp_path, is_fencing_on):
    files = drbd(link="connection:StandAlone", peer="")
    files["cib.txt"].append(f"property stonith-enabled={str(is_fencing_on).lower()}")
    with logs(tmp_path, files) as data:
        [finding] = drbd_findings(data)
    assert any("stonith-enabled" in command.text for command in commands_in(finding.steps)) is not is_fencing_on


@pytest.mark.parametrize(
    ("device", "node02", "node03", "diskless"),
    [
        ("r0", "UpToDate", "Diskless", {"node03"}),
        ("r0", "UpToDate", "UpToDate", set()),
        ("r0", "Diskless", "Diskless", set()),
        ("r1", "UpToDate", "Diskless", set()),
    ],
)
def test_a_peer_is_a_tiebreaker_only_beside_another_that_has_a_disk(tmp_path, device, node02, node03, diskless):
    changes = (
        f"{device}/0 drbd0 {node}: pdsk( DUnknown -> {disk} )"
        for node, disk in (("node02", node02), ("node03", node03))
    )
    with logs(tmp_path, logged(*changes, roles="Promoted Unpromoted Unpromoted")) as data:
        assert diskless_nodes(data, "db") == diskless
