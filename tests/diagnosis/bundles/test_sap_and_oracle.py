"""Incidents on the kinds `ascs` and `oracle` of tests/lab/kinds, on Debian 12.

ascs-disk-full         the `data` of the ASCS was filled on node02
ascs-stopped-by-hand   that was repaired, and sapmsHA1 removed from node02's /etc/services; then ha1adm stopped the ASCS
                       on node01
oracle-file-owner      system01.dbf was given to root on node02; collected after the repair and a clean-up
oracle-archive-full    after that, /u03/arch was filled on node01, and the log writer killed
"""

import re

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.diagnosis.checks.run import violations_of
from tests.support.cluster_data import data_of
from tests.support.outputs import wide_list
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

KINDS = ROOT / "tests/data/kinds"
DISK_FULL = r"/usr/sap/HA1/ASCS00/data.* was full.* moved .+ to node01"
FILE_OWNER = r"system01\.dbf.*Permission denied.* moved .+ to node01"
INCIDENTS = {
    "ascs-disk-full": [DISK_FULL],
    "ascs-stopped-by-hand": [DISK_FULL, r"stopped outside the cluster.* restarted .+ on node01"],
    "oracle-file-owner": [FILE_OWNER],
    "oracle-archive-full": [FILE_OWNER, r"LGWR died.* moved .+ to node02"],
}


@pytest.mark.long
@pytest.mark.parametrize("name", INCIDENTS)
def test_each_incident_is_listed_with_its_cause(name):
    output = wide_list(KINDS / f"{name}.tar.xz")
    rows = re.findall(r"(?m)^\d+ .*", output)
    for row, expected in zip(rows, INCIDENTS[name], strict=True):
        assert re.search(expected, row)


def test_the_audit_finds_the_port_that_the_spare_lacks():
    with data_of(KINDS / "ascs-stopped-by-hand.tar.xz") as data:
        assert [fault.node for fault in violations_of(data, "sap_profiles", "sap-message-port")] == ["node02"]


@pytest.mark.long
def test_both_the_dead_process_and_the_failed_restart_are_shown():
    arguments = ["show", "--incident", "2", str(KINDS / "oracle-archive-full.tar.xz")]
    text = " ".join(CliRunner().invoke(main, arguments, catch_exceptions=False).stdout.split())
    assert re.search(r"cannot be archived.* (could not|failed to) start on node01", text)
    assert "LGWR died unexpectedly" in text
