"""A CIB alone gives what Pacemaker's own crm_mon gives for that file."""

import os
import subprocess
import xml.etree.ElementTree as ET
from collections import defaultdict

import pytest

from ha_report.cluster.model.core import base_name
from ha_report.history.last_state import is_node_up
from ha_report.incidents.present_state import present_state
from ha_report.reading.read_sources import read_cluster_data
from tests.support.paths import ADMINS_PATH, ROOT

OWN_CIBS = sorted(
    path
    for folder in ("ha_report/demo", "tests/data")
    for path in (ROOT / folder).rglob("cib*.xml")
    if "<lrm_rsc_op" in path.read_text(errors="replace")
)
# Cases in which versions of Pacemaker differ: a start that is pending on two nodes, and guests on a lost remote node.
DEPENDS_ON_VERSION = ("735", "on_fail_demote1", "on_fail_demote4")


def crm_mon(cib):
    """Return the status that Pacemaker's crm_mon gives for a file; None if it refuses the file."""
    environment = os.environ | {"CIB_file": str(cib), "PATH": ADMINS_PATH}
    done = subprocess.run(["crm_mon", "-r", "--output-as=xml"], env=environment, capture_output=True, check=False)
    return None if done.returncode else ET.fromstring(done.stdout)  # noqa: S314 - crm_mon wrote it


def differences(cib, status):
    """Yield where our reading of a CIB differs from crm_mon's: the nodes that are up, and what is active on them.

    Versions of Pacemaker differ in what they show on nodes that are not online.
    """
    if "<node_state" not in cib.read_text() or status is None:
        return
    online = {node.get("name") for node in status.iterfind("nodes/node[@online='true'][@unclean='false']")}
    theirs, ours = defaultdict(set), defaultdict(set)
    for resource in status.iterfind("resources//resource"):
        theirs[base_name(resource.get("id"))] |= {node.get("name") for node in resource.findall("node")} & online
    with read_cluster_data([str(cib)], None, lambda _line: None) as (data, _):
        for row in data.resources:
            ours[base_name(row.id)] |= {row.node} & online if row.runs else set()
        for name, nodes in theirs.items():
            if ours[name] != nodes or (nodes and present_state(data).is_down(name)):
                yield f"{cib.name}: {name} is active on {sorted(nodes)}"
        yield from (f"{cib.name}: {node} is up" for node in sorted(online) if is_node_up(data, node) is False)


@pytest.mark.sweeps
@pytest.mark.commands
def test_our_cibs_give_the_same_state_as_crm_mon():
    statuses = {cib: crm_mon(cib) for cib in OWN_CIBS}
    assert sum(status is not None for status in statuses.values()) >= 5
    assert [line for cib, status in statuses.items() for line in differences(cib, status)] == []


@pytest.mark.sweeps
@pytest.mark.long
@pytest.mark.commands
def test_a_cib_of_pacemakers_tests_gives_what_crm_mon_gives(scheduler_cases, tmp_path):
    subprocess.run(["tar", "-xf", scheduler_cases, "-C", tmp_path, "xml"], check=True)
    cibs = [cib for cib in sorted(tmp_path.rglob("*.xml")) if cib.stem not in DEPENDS_ON_VERSION]
    assert len(cibs) > 100
    assert [line for cib in cibs for line in differences(cib, crm_mon(cib))] == []
