"""The accounts of incidents in a lab's waterworks agree with the truth.md of each."""

import tarfile

import pytest

from ha_report.answer.subject import Question, choose_subject
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.present_state import present_state
from ha_report.results.finding import Finding
from reports.postmortem.as_markdown import render
from tests.reports.postmortem.web_cluster import report_of
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def report_on(case):
    [folder] = ROOT.glob(f"tests/data/waterworks/*-{case}/in")
    return report_of(folder)


def test_an_outage_in_which_nothing_failed_is_the_headline():
    report = report_on("quorum-two-admins")
    assert (report.answer.incident, report.headline.is_healthy) == (1, False)
    assert all(word in report.headline.sentence for word in ("quorum", "node02", "node03"))
    assert [link.node for link in report.main_incident.account if link.is_decisive] == ["node03"]
    assert "cause not known" not in render(report)


def test_a_lesser_doubt_does_not_hide_that_outage():
    with data_of(ROOT / "tests/data/waterworks/08-quorum-two-admins/in") as data:
        doubt = Finding(severity="warning", title="An old fail count remains")
        assert choose_subject(data, [doubt], present_state(data), Question()).subject.incident.number == 1


def report_on_journals(folder, keeps, nodes=("node01", "node02", "node03")):
    """Report on some lines of the journals of that outage."""
    with tarfile.open(ROOT / "tests/data/waterworks/08-quorum-two-admins/in/bundle.tar.xz") as bundle:
        for node in nodes:
            [member] = (member for member in bundle if member.name.endswith(f"{node}/journal.log"))
            lines = bundle.extractfile(member).read().decode().splitlines(keepends=True)
            (folder / node).mkdir()
            (folder / node / "journal.log").write_text("".join(filter(keeps, lines)))
    return report_of(folder)


def is_without_return_of_node02(line):
    return line[11:19] < "19:24:20" or ("Result of" in line and "node02" not in line)


def test_a_node_that_is_still_shut_down_is_named_below_that_outage(tmp_path):
    report = report_on_journals(tmp_path, is_without_return_of_node02)
    assert not report.incidents[0].lasts
    assert report.answer.incident == 1
    assert [(each.rule, each.node) for each in report.answer.other_troubles] == [("node-shutdown", "node02")]


def test_a_scheduler_that_lags_behind_the_return_of_quorum_is_not_believed(tmp_path):
    report = report_on_journals(tmp_path, bool)
    assert report.answer.incident == 1
    assert "lone-report" not in [finding.rule for finding in report.findings]


def test_the_log_of_a_node_that_left_does_not_prove_that_all_did(tmp_path):
    report = report_on_journals(tmp_path, is_without_return_of_node02, ["node02"])
    assert "all nodes" not in report.headline.sentence


def test_a_fatal_error_is_no_rule_and_its_repair_is_told_once():
    report = report_on("wrong-nic-parameter")
    assert [link.role.value for link in report.main_incident.account] == [
        "trigger", "fault", "obstacle", "repair", "response",
    ]  # fmt: skip
    assert "rule" not in render(report)


def test_failures_on_a_cut_off_node_and_after_the_recovery_hold_nothing_up():
    entry = report_on("switchport-then-kill").main_incident
    assert [link.role for link in entry.account if link.kind is FactKind.FAILED] == [LinkRole.AFTERMATH, LinkRole.FAULT]
    assert entry.response == "fenced node01, moved it to node03"


def test_a_late_health_check_says_since_when_the_service_was_down():
    assert "19:23:18" in report_on("crash-in-maintenance").main_incident.account[0].statement.text


def test_the_postmortem_tells_a_second_cause_once():
    assert render(report_on("three-reasons")).count("/usr/local/bin/metering is missing") == 1
