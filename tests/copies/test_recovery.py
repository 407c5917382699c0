"""No copy is called stale, discarded or overruled while it may have the newest data."""

import pytest

from tests.copies.replicated_clusters import cluster, output
from tests.diagnosis.advice.failed_clusters import OUTDATED, printed
from tests.diagnosis.rules.drbd_statuses import ALONE, OAK, WAITING, status, victims
from tests.reading.sources import write


@pytest.mark.parametrize(
    ("own", "peer", "commands"),
    [
        ("Outdated", "Inconsistent", ["primary --force"]),
        ("Outdated", "Diskless", ["show-gi r0"]),
        ("Outdated", "Diskless client:no", ["show-gi r0"]),
        ("Outdated", "Failed", ["show-gi r0"]),
        ("Diskless", "Inconsistent", ["show-gi r0"]),
        ("Outdated", "Outdated", []),
        ("Diskless", "UpToDate", []),
    ],
)
def test_a_detached_disk_is_looked_up_before_a_promotion_is_forced(tmp_path, own, peer, commands):
    drbd = status("elm", "Secondary", own, oak=WAITING) + status("oak", "Secondary", peer, elm=WAITING)
    text = printed(write(tmp_path, OUTDATED("Slave elm", "Slave oak", drbd=drbd)))
    assert [command for command in ("primary --force", "show-gi r0") if command in text] == commands


def test_a_detached_disk_is_not_discarded(tmp_path):
    assert victims(tmp_path, {"terminal.txt": OAK + status("elm", "Secondary", "Diskless", oak=ALONE)}) == []


def test_neither_of_two_stopped_hana_primaries_is_called_stale(tmp_path):
    attributes = {"hana_ha1_roles": "1:P:master1::worker: 1:P:master1::worker:", "hana_ha1_sync_state": "SFAIL SFAIL"}
    files = cluster("SAPHana", "Unpromoted Unpromoted", attributes, parameters="SID=HA1")
    text = output(tmp_path, files, "show", "--all")
    assert "node01 and node02 are each configured as a primary" in text
    assert "not in sync" not in text
    assert "The replication of db has failed" in output(tmp_path, files, "audit")
