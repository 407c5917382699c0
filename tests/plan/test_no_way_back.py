"""The node on which a service ran until a standby is no way back if the service would fail there, too."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.knowledge.actions import Verb
from ha_report.plan.way_back import ClosedNodes
from ha_report.results.claim import Basis
from ha_report.results.step import Purpose
from tests.plan.typed_outages import STANDBY, changes, stopped, sudo
from tests.support.cluster_data import data_of, planned
from tests.support.timed_logs import line, started, write

STATUS = """Cluster Summary:
  * Current DC: node01 (version 2.1.5) - partition with quorum
  * Last updated: Mon Nov 23 01:05:00 2026
Node List:
  * Node node01: standby
  * Online: [ node02 ]
Full List of Resources:
  * shop\t(ocf:heartbeat:anything):\t Stopped
Migration Summary:
  * Node: node02:
    * shop: migration-threshold=1000000 fail-count=1000000
Failed Resource Actions:
  * shop start on node02 returned 'error' at Mon Nov 23 01:00:07 2026"""
SHOP = "primitive shop anything params binfile=/opt/shop"
END_OF_STANDBY = (Verb.SET_NODE_ATTRIBUTE, "node01")
DENIED = "shop[5]: error: cannot open /etc/shop/shop.conf: Permission denied"


def outage(folder, *, before=(), said="cron[3]: tick", configuration=SHOP):
    """Write the files on a standby of node01, after which shop `said` something and failed to start on node02."""
    request, result = started(3605, "node02", "error")
    log = [*started(60), *before, sudo(3600, STANDBY), *stopped(3601), request, line(3606, said, "node02"), result]
    return write(folder, {"messages": log, "crm_mon.txt": [STATUS], "crm.txt": [configuration]})


def ends_standby_first(folder):
    return changes(planned(folder), Purpose.RESTORE)[0] == END_OF_STANDBY


def ways_back(folder, faulty_object=None):
    """Return the ways back from the failed start in `folder`, if the files confirm `faulty_object` as its cause."""
    with data_of(folder) as data:
        findings = findings_of(data)
        [cause] = [finding for finding in findings if finding.claim.failures]
        if faulty_object:
            reasoning = cause.claim.reasoning._replace(faulty_object=faulty_object, basis=Basis.CONFIRMED)
            cause = cause._replace(claim=cause.claim._replace(reasoning=reasoning))
        return ClosedNodes(data, ["shop"], [cause], findings).ways_back()


@pytest.mark.parametrize(("nodes", "is_way_back"), [(["node02"], True), (["node01", "node02"], False)])
def test_a_node_that_has_got_the_harmful_change_too_is_no_way_back(tmp_path, nodes, is_way_back):
    before = [sudo(3500, "chmod 600 /etc/shop/shop.conf", node=node) for node in nodes]
    assert ends_standby_first(outage(tmp_path, before=before, said=DENIED)) == is_way_back


def test_a_wrong_parameter_is_corrected_first_as_it_holds_on_every_node(tmp_path):
    folder = outage(
        tmp_path,
        before=[sudo(3600, "pcs resource update shop binfile=/opt/shpo", node="node02")],
        said="anything(shop)[5]: ERROR: /opt/shpo does not exist or is not executable.",
        configuration=SHOP.replace("/opt/shop", "/opt/shpo"),
    )
    assert not ends_standby_first(folder)


@pytest.mark.parametrize(("node", "is_way_back"), [("node01", False), ("node02", True)])
def test_a_node_that_was_closed_after_its_disk_failed_is_no_way_back(tmp_path, node, is_way_back):
    before = [line(3500, "kernel: EXT4-fs (sda1): Remounting filesystem read-only", node)]
    assert ends_standby_first(outage(tmp_path, before=before)) == is_way_back


@pytest.mark.parametrize(("path", "nodes"), [("/etc/shop.conf", ["node01"]), ("/srv/shop/shop.conf", [])])
def test_a_fault_on_a_shared_file_system_moves_back_with_the_service(tmp_path, path, nodes):
    shared = "\nprimitive fs Filesystem params device=/dev/sdb directory=/srv/shop fstype=xfs"
    assert ways_back(outage(tmp_path, configuration=SHOP + shared), path) == nodes


def test_a_copy_of_replicated_data_is_no_sure_way_back(tmp_path):
    replicated = 'primitive shop pgsql params rep_mode=sync node_list="node01 node02"\nms ms_shop shop'
    folder = outage(tmp_path, configuration=replicated)
    (folder / "crm_mon.txt").write_text(STATUS.replace("anything", "pgsql"))
    assert ways_back(folder) == []
    assert "only if its data is intact" in planned(folder)[0].full_sentence
