"""Healthy clusters of tests/lab/kinds, collected after `kinds maintain`, raise no alarm."""

import pytest
from click.testing import CliRunner

from ha_report.commands.audit import audit
from ha_report.commands.show import show
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from tests.support.paths import ROOT

KINDS = ROOT / "tests/data/kinds"
pytestmark = [
    pytest.mark.bulk,
    pytest.mark.parametrize("kind", ["levels", "remote", "qdevice", "paf", "booth", "booth-passive"]),
]


def bundle(kind):
    return str(KINDS / f"{kind}.tar.xz")


@pytest.mark.in_turns
def test_no_finding_is_more_than_a_notice(kind):
    with read_cluster_data([bundle(kind)], None, print) as (data, problems):
        assert [finding.title for finding in findings_of(data) if finding.severity != "notice"] == []
        assert {node.name for node in data.nodes} <= {file.node for file in data.inputs}
        assert not problems


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.parametrize("command", [show, audit], ids=["show", "audit"])
def test_monitoring_gets_ok(kind, command):
    done = CliRunner().invoke(command, ["--format", "nagios", bundle(kind)])
    assert done.exit_code == 0, done.output
