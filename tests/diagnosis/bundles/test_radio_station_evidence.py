"""In a lab's radio station, each clue and step stands under the finding that it belongs to."""

import pytest
from click.testing import CliRunner

from ha_report.answer.chosen_evidence import with_evidence
from ha_report.commands.main import main
from ha_report.diagnosis.engine import findings_of
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk
CASES = ROOT / "tests/data/radio_station"


def run(command, case, *options):
    result = CliRunner().invoke(main, [command, str(CASES / case / "in"), *options], catch_exceptions=False)
    return " ".join(result.stdout.split())


def test_a_hanging_stop_shows_its_command_and_what_that_said():
    assert "waiting for 3 listeners to disconnect" in run("show", "05-drain-hangs")
    assert "ExecStop=/usr/local/bin/drain" in run("show", "05-drain-hangs", "--all")


def test_a_fault_that_outlasts_the_loss_of_a_node_gets_its_step():
    shown = run("show", "03-latent-typo")
    assert "1. Correct line 2 of /etc/radio/encoder.conf" in shown
    assert "useradd" not in shown


def test_the_ticket_on_a_lost_node_asks_for_no_journal_that_it_has(tmp_path):
    run("analyze", "06-quorum", "-o", str(tmp_path))
    ticket = (tmp_path / "report.md").read_text()
    assert "attach the event log of the BMC" in ticket
    assert "journalctl -b -1" not in ticket


def test_the_signal_that_ended_corosync_belongs_to_its_death():
    with data_of(CASES / "12-no-rejoin/in") as data:
        findings = {finding.rule: finding for finding in with_evidence(data, findings_of(data))}
    death, outside = findings["daemon-died"], findings["node-outside"]
    assert "signal 6" in death.title
    assert any("status=6/ABRT" in line.text for line in death.evidence)
    assert outside.observed is None
    assert outside.claim.incidents == death.claim.incidents
