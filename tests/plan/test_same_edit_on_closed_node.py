"""A node in standby is no way back if it has got the edit that broke the service elsewhere."""

import pytest

from tests.reports.postmortem.shop_cluster import FAILED_ON_SPARE, bundle, operation, sudo
from tests.support.outputs import printed, unwrapped

STATUS = [
    "Cluster Summary:",
    "  * Current DC: node02 (version 2.1.5) - partition with quorum",
    "  * Last updated: Mon Nov 23 01:25:00 2026",
    "Node List:",
    "  * Node node01: standby",
    "  * Online: [ node02 ]",
    "Full List of Resources:",
    "  * shop\t(ocf:heartbeat:Dummy):\t Stopped",
    "Migration Summary:",
    "  * Node: node02:",
    "    * shop: migration-threshold=1000000 fail-count=1000000",
    "Failed Resource Actions:",
    "  * shop start on node02 returned 'error' at Mon Nov 23 00:16:47 2026",
]


@pytest.mark.parametrize(
    ("command", "is_way_back"),
    [("vi /etc/shop.conf", False), ("nano /etc/shop.conf", False), ("vi /etc/motd", True)],
    ids=["the same command", "another editor", "another file"],
)
def test_the_edit_is_undone_before_the_standby_ends(tmp_path, command, is_way_back):
    edits = sudo(980, "vi /etc/shop.conf"), sudo(985, command, "node01")
    standby = sudo(999, "pcs node standby node01"), *operation(1000, "stop", "node01")
    text = unwrapped(printed("show", bundle(tmp_path, *edits, *standby, *FAILED_ON_SPARE, **{"crm_mon.txt": STATUS})))
    assert ("out of standby" in text.partition("Undo or correct the edit")[0]) is is_way_back
