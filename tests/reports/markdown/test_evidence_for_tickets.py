"""`report.md` has the evidence that a reader without the bundle needs, in little room."""

from dataclasses import replace

import pytest

from ha_report import demo
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.claim import Claim, Depth
from ha_report.views.build_report import build_report
from reports.markdown.ticket import render
from tests.reports.sample_data import NO_ROUTE, VERSION, large_cluster, nic_none
from tests.support.finding_numbers import with_numbers

FAILED = (
    "Nov {day} 01:00:00 {node} pacemaker-controld[95]: notice: Result of start operation for web on {node}:"
    " error ({reason}) | rc=1 call={day} key=web_start_0 confirmed=true\n"
)


def report_on(path):
    with read_cluster_data((str(path),), None, lambda *_: None) as (data, _):
        return build_report(data, findings_of(data), version=VERSION)


@pytest.fixture(scope="module")
def ticket():
    return render(report_on(demo.path("nic")))


def test_the_configuration_and_the_versions_are_there_and_the_files_are_not(ticket):
    assert "`ip=192.168.200.50`" in ticket.partition("<details>")[0]
    assert "pacemaker 2.1.5" in ticket
    assert "fence_history.txt" not in ticket
    assert "known bug" not in ticket
    assert "To determine the cause" not in ticket
    assert len(ticket.encode()) <= 12_000


def test_the_message_has_the_lines_around_it(tmp_path):
    before = "Nov 23 00:59:59 red backend[7]: pool drained\n"
    (tmp_path / "messages").write_text(before + FAILED.format(day=23, node="red", reason="Backend is offline"))
    assert f"    {before}  > Nov 23 01:00:00 red pacemaker-controld" in render(report_on(tmp_path / "messages"))


@pytest.mark.parametrize("language", ["en", "ja"])
def test_one_cause_in_a_large_cluster_takes_at_most_12_kb(language):
    report = build_report(large_cluster()[0], [NO_ROUTE], version=VERSION)
    text = render(replace(report, failure_groups=report.failure_groups * 30, cards=report.cards * 15), language)
    assert 11_000 < len(text.encode()) <= 12_000
    assert text.count("report.json") == 2  # has the rest of both tables


@pytest.mark.parametrize(("node", "wanted"), [("node09", "system log of node09"), ("node02", "cibadmin --query")])
def test_an_open_cause_asks_for_a_file_that_is_not_there(node, wanted):
    vague = NO_ROUTE._replace(node=node, claim=Claim(depth=Depth.FAILURE))
    text = render(build_report(nic_none(), [vague], version=VERSION))
    assert wanted in text.partition("To determine the cause")[2].partition("\n")[0]


def test_a_found_cause_is_not_folded_below_a_headline_without_one():
    vague = NO_ROUTE._replace(claim=Claim(depth=Depth.FAILURE)).reworded(title="r_db failed")
    assert (
        NO_ROUTE.title
        in render(build_report(nic_none(), with_numbers([vague, NO_ROUTE]), version=VERSION)).partition("<details>")[0]
    )


@pytest.mark.parametrize(("reason", "findings"), [("Backend is offline", 1), ("Licence has expired", 2)])
def test_a_fault_that_recurs_is_one_finding_with_its_count_and_times(tmp_path, reason, findings):
    lines = [(21, "red", "Backend is offline"), (22, "blue", "Backend is offline"), (23, "blue", reason)]
    (tmp_path / "messages").write_text("".join(FAILED.format(day=d, node=n, reason=r) for d, n, r in lines))
    report = report_on(tmp_path / "messages")
    errors = [finding for finding in report.findings if finding.severity == "error"]
    [merged] = [finding for finding in errors if "Backend" in finding.title]
    assert (len(errors), len(report.failed_operations)) == (findings, 3)
    assert f"on {'blue and red 3 times' if findings == 1 else 'red and blue'}, first at " in merged.cause
    assert "-11-21 01:00:00 and last at " in merged.cause
    assert {step.split()[-1] for step in merged.remedy if "--cleanup" in step} == {"red", "blue"}


def test_an_open_cause_without_a_resource_or_node_asks_for_all_journals():
    vague = NO_ROUTE._replace(resource=None, node=None, claim=Claim(depth=Depth.FAILURE))
    assert "attach the journal of each node" in render(build_report(nic_none(), [vague], version=VERSION))
