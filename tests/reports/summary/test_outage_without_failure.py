"""Two shutdowns cost the quorum.  No operation fails, and the outage is the headline all the same."""

import tarfile

import pytest

from ha_report.answer.subject import Question
from ha_report.answer.subject_choice import choose_subject
from ha_report.incidents.service_state import service_state
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from tests.reports.postmortem.web_cluster import report_of
from tests.support.all_cases import staged
from tests.support.outputs import postmortem

pytestmark = [pytest.mark.bulk, staged("two-shutdowns-cost-quorum")]


@pytest.fixture
def report_on_journals(case, tmp_path):
    """Return a function that reports on some lines of the journals."""

    def report(keeps, nodes=("node01", "node02", "node03")):
        with tarfile.open(case.folder / "bundle.tar.xz") as bundle:
            for node in nodes:
                [member] = (member for member in bundle if member.name.endswith(f"{node}/journal.log"))
                lines = bundle.extractfile(member).read().decode().splitlines(keepends=True)
                (tmp_path / node).mkdir()
                (tmp_path / node / "journal.log").write_text("".join(filter(keeps, lines)))
        return report_of(tmp_path)

    return report


def is_without_return_of_node02(line):
    return line[11:19] < "19:24:20" or ("Result of" in line and "node02" not in line)


def test_the_outage_is_the_headline(case):
    report = case.report
    assert (report.answer.incident, report.headline.is_healthy) == (1, False)
    assert all(word in report.headline.sentence for word in ("quorum", "node02", "node03"))
    assert [link.node for link in report.main_incident.account if link.is_decisive] == ["node03"]
    assert "cause not known" not in postmortem(case)


def test_a_lesser_doubt_does_not_hide_it(case):
    doubt = Finding(
        severity="warning",
        wording=FindingWording(title="An old fail count remains"),
    )
    assert choose_subject(case.data, [doubt], service_state(case.data), Question()).subject.incident.number == 1


def test_a_node_that_is_still_shut_down_is_named_below_it(report_on_journals):
    report = report_on_journals(is_without_return_of_node02)
    assert not report.incidents[0].lasts
    assert report.answer.incident == 1
    assert [(each.rule, each.node) for each in report.answer.other_troubles] == [("node-shutdown", "node02")]


def test_a_scheduler_that_lags_behind_the_return_of_quorum_is_not_believed(report_on_journals):
    report = report_on_journals(bool)
    assert report.answer.incident == 1
    assert "lone-report" not in [finding.rule for finding in report.findings]


def test_the_log_of_a_node_that_left_does_not_prove_that_all_did(report_on_journals):
    report = report_on_journals(is_without_return_of_node02, ["node02"])
    assert "all nodes" not in report.headline.sentence
