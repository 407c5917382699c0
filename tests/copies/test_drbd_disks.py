"""A DRBD disk is called stale, diverged or frozen only while a status or the kernel's log shows that."""

import pytest

from ha_report.copies.drbd_health import blocked_devices, degraded_devices, diskless_nodes, reported_disks
from ha_report.copies.drbd_recovery import may_be_forced
from ha_report.copies.model import CopyState
from ha_report.copies.setbacks import endangered_copies
from ha_report.copies.states import copy_at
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
    files["crm_mon.txt"] += files.pop("drbd_info.txt")  # an output of unknown age would advise no change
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


def test_blocks_that_differ_are_no_newer_changes(tmp_path):
    with logs(tmp_path, drbd(peer=DIFFERS)) as data:
        assert copy_at(data, "db", "node02").state is CopyState.DIVERGED
        assert endangered_copies(data) == []


@pytest.mark.parametrize(
    ("writer", "device", "disk", "state"),
    [
        ("node01", "r0", "DUnknown", STALE),
        ("node01", "r0", "Outdated", STALE),
        ("node01", "r0", "Inconsistent", CopyState.CATCHING_UP),
        ("node01", "r1", "DUnknown", UNKNOWN),
        ("node03", "r0", "DUnknown", UNKNOWN),
    ],
)
def test_only_the_primary_of_a_device_shows_that_its_peer_falls_behind(tmp_path, writer, device, disk, state):
    log = [*STARTS, line(300, f"kernel: drbd {device}/0 drbd0 node02: pdsk( UpToDate -> {disk} )", writer)]
    files = cluster("drbd", "Promoted Unpromoted Unpromoted", log=log, parameters="drbd_resource=r0")
    files["cib.txt"].append("primitive other ocf:linbit:drbd params drbd_resource=r1")
    with logs(tmp_path, files) as data:
        assert copy_at(data, "db", "node02").state is state


FROZEN, THAWED = "r0: susp-io( no -> user )", "r0: susp-io( user -> no )"
NO_QUORUM, QUORUM = "r0/0 drbd0: quorum( yes -> no )", "r0/0 drbd0: quorum( no -> yes )"


@pytest.mark.parametrize(
    ("files", "is_degraded"),
    [
        (logged(FROZEN), True),
        (logged(FROZEN, THAWED), False),
        (logged(FROZEN, roles="OFFLINE Promoted"), False),
        (logged(FROZEN) | {"drbd_info.txt": drbd()["drbd_info.txt"]}, False),
        (
            logged(FROZEN)
            | {
                "drbd_info.txt": [
                    "[root@node02 ~]# drbdadm status",
                    "r0 role:Secondary",
                    "  disk:UpToDate",
                    "  node01 role:Primary",
                    "    peer-disk:UpToDate",
                ]
            },
            True,
        ),
        (logged(NO_QUORUM), True),
        (logged(NO_QUORUM, QUORUM), False),
        (logged(NO_QUORUM) | {"drbd_info.txt": drbd()["drbd_info.txt"]}, False),
    ],
)
def test_a_logged_fault_lasts_until_a_line_a_status_or_the_loss_of_its_node_ends_it(tmp_path, files, is_degraded):
    with logs(tmp_path, files) as data:
        assert degraded_devices(data) == (("r0",) if is_degraded else ())


@pytest.mark.parametrize(
    ("roles", "disk", "may"),
    [
        ("Unpromoted OFFLINE", "Outdated", True),
        ("Unpromoted OFFLINE", "UpToDate", False),
        ("Unpromoted OFFLINE", "Diskless", False),
        ("Unpromoted standby", "Outdated", False),
        ("Unpromoted Unpromoted", "Outdated", False),
        ("Unpromoted OFFLINE Unpromoted", "Outdated", False),
        ("Promoted OFFLINE", "Outdated", False),
    ],
)
def test_a_promotion_may_be_forced_only_if_no_better_copy_is_within_reach(tmp_path, roles, disk, may):
    with logs(tmp_path, drbd(SECONDARY, disk, **WAITING, roles=roles)) as data:
        assert may_be_forced(data, "db", "node01") is may
