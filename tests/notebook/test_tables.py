"""The tables of `ha_report.load` have what the manual promises."""

import re

import pytest

import ha_report
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

CIB = """<cib><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<resources><group id="g">
<instance_attributes id="ga"><nvpair id="g1" name="nic" value="eth0"/><nvpair id="g2" name="ip" value="-"/></instance_attributes>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="va"><nvpair id="v1" name="ip" value="192.0.2.1"/></instance_attributes></primitive>
</group><primitive id="app" class="lsb" type="app"/></resources></configuration></cib>
"""


def test_each_table_has_the_columns_that_the_documentation_lists():
    loaded = ha_report.load(ROOT / "ha_report/demo/nic")
    rows = re.findall(r"^\| `(\w+)` \|.*\| (`.*`) \|$", (ROOT / "docs/reference/python.md").read_text(), re.MULTILINE)
    assert len(rows) >= 9
    for table, columns in rows:
        assert set(re.findall(r"\w+", columns)) <= set(getattr(loaded, table).columns), table


def test_the_snapshot_of_a_cib_has_properties_and_inherited_parameters(tmp_path):
    (tmp_path / "cib.xml").write_text(CIB)
    [snapshot] = ha_report.load(tmp_path / "cib.xml").snapshots.itertuples()
    assert snapshot.properties == {"stonith-enabled": "false"}
    assert snapshot.parameters == {"vip": {"nic": "eth0", "ip": "192.0.2.1"}, "app": {}}


def test_the_snapshot_of_a_status_has_its_time_nodes_and_resources():
    [snapshot] = ha_report.load(ROOT / "ha_report/demo/nic/node01/crm_mon.txt", timezone="UTC").snapshots.itertuples()
    assert (snapshot.format, str(snapshot.time), snapshot.quorum) == ("crm_mon-text", "2026-11-23 02:01:39+00:00", True)
    assert snapshot.nodes == {"node01": "online", "node02": "online"}
    assert {"id": "r_ip", "role": "Started", "node": "node01"} in snapshot.resources


def test_a_finding_without_a_cause_has_no_confidence(tmp_path):
    failed = "Failed Actions:\n* web_start_0 on red 'unknown error' (1): call=7, status=complete, exitreason=''\n"
    (tmp_path / "status").write_text(f"Online: [ red ]\n\n web (ocf::heartbeat:nginx): Stopped\n\n{failed}")
    assert ha_report.load(tmp_path / "status").findings["confidence"].isna()[0]
    assert ha_report.load(ROOT / "ha_report/demo/nic").findings["confidence"][0] == "certain"
