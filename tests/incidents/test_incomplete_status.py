"""The state is unknown if no status shows the resources."""

import pytest

from ha_report.incidents.service_state import service_state
from reports.summary.summary_data import is_state_unknown

HEADER = (
    "Stack: corosync\nCurrent DC: red (version 2.1.5) - partition with quorum\nLast updated: Mon May  4 10:00:00 2026\n"
)
NODES = "Online: [ red ]\n"
RESOURCES = "Full list of resources:\n web\t(systemd:web):\t Started red\n"
CONFIGURATION = """<cib validate-with="pacemaker-2.10" epoch="4" num_updates="0" admin_epoch="0">
  <configuration>
    <nodes><node id="1" uname="red"/></nodes>
    <resources><primitive id="web" class="systemd" type="web"/></resources>
  </configuration>
  <status/>
</cib>
"""


@pytest.mark.parametrize(
    ("status", "is_unknown"),
    [(HEADER, True), (HEADER + NODES, True), (HEADER + NODES + RESOURCES, False)],
    ids=["header", "nodes", "whole"],
)
def test_a_configuration_does_not_complete_a_status(read, status, is_unknown):
    data = read(files={"crm_mon.txt": status, "cib.xml": CONFIGURATION})
    assert is_state_unknown(service_state(data)) is is_unknown
