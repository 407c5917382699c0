"""Notebooks use what `ha_report.load` returns, so a released field or column stays."""

import re

import pytest

import ha_report
from ha_report import notebook
from ha_report.incident import incident
from ha_report.incident.changes import model
from ha_report.incident.model import configuration, core, node_system
from ha_report.incident.results import finding
from tests.support.paths import ROOT, listed_in

pytestmark = pytest.mark.bulk

MODULES = (notebook, incident, core, configuration, node_system, finding, model)
CIB = """<cib><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<resources><group id="g">
<instance_attributes id="ga"><nvpair id="g1" name="nic" value="eth0"/><nvpair id="g2" name="ip" value="-"/></instance_attributes>
<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="va"><nvpair id="v1" name="ip" value="192.0.2.1"/></instance_attributes></primitive>
</group><primitive id="app" class="lsb" type="app"/></resources></configuration></cib>
"""


@pytest.mark.parametrize("line", sorted(listed_in("released_fields.txt")), ids=lambda line: line.partition(":")[0])
def test_a_class_has_its_released_fields(line):
    name, fields = line.split(": ")
    row_type = next(getattr(module, name) for module in MODULES if hasattr(module, name))
    assert set(fields.split()) <= {*row_type.__annotations__, *dir(row_type)}


def test_each_table_has_the_columns_that_the_documentation_lists():
    loaded = ha_report.load(ROOT / "ha_report/demo/nic")
    rows = re.findall(r"^\| `(\w+)` \|.*\| (`.*`) \|$", (ROOT / "docs/reference/python.md").read_text(), re.MULTILINE)
    assert len(rows) >= 9
    for table, columns in rows:
        assert set(re.findall(r"\w+", columns)) <= set(getattr(loaded, table).columns), table


def test_the_snapshot_of_a_cib_has_properties_and_inherited_parameters(tmp_path):
    (tmp_path / "cib.xml").write_text(CIB)
    [snapshot] = ha_report.load(tmp_path / "cib.xml").incident.snapshots
    assert snapshot.properties == {"stonith-enabled": "false"}
    assert snapshot.parameters == {"vip": {"nic": "eth0", "ip": "192.0.2.1"}, "app": {}}


def test_the_released_import_paths_give_the_classes_that_load_returns():
    loaded = ha_report.load(ROOT / "ha_report/demo/nic")
    assert type(loaded.incident) is incident.Incident
    assert type(loaded.incident.snapshots[0]) is core.Snapshot
    assert type(loaded.conclusions[0]) is finding.Finding


def test_the_former_names_of_what_was_collected_give_the_same_values():
    data = ha_report.load(ROOT / "ha_report/demo/nic").incident
    assert data.collected
    assert (data.gathered, data.gathered_since_us) == (data.collected, data.collected_since_us)
