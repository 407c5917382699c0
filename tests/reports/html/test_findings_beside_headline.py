"""The findings that the page shows beside its headline."""

from datetime import timedelta

from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot
from ha_report.views.build_report import build_report
from reports.html.page import MAX_FINDINGS, findings_below, render
from tests.reports.sample_data import (
    FAILED_START,
    NO_ROUTE,
    VERSION,
    cluster_data,
    log,
    nic_none,
    of_rule,
)
from tests.reports.samples import WEB
from tests.support.finding_numbers import with_numbers

OLD = NO_ROUTE.time - timedelta(days=3)
STILL_LISTED = of_rule(NO_ROUTE, "failure-still-listed", severity="notice", time=OLD).reworded(title="still listed")


def report(*findings):
    return build_report(nic_none(), with_numbers(findings), version=VERSION)


def test_one_incident_needs_no_tabs():
    soon = WEB._replace(time=NO_ROUTE.time + timedelta(minutes=1))
    html = render(report(NO_ROUTE, soon))
    assert '<nav class="incidents"' not in html
    assert html.count("web died") > 0


def test_a_failure_from_before_the_logs_never_leads():
    running = [ResourceState("r_ip", role="Started", node="node02")]
    nodes = [NodeState("node02", "online")]
    made = cluster_data(
        inputs=[log("a", "node02")],
        failed_operations=[FAILED_START._replace(time=OLD)],
        nodes=nodes,
        resources=running,
        snapshots=[Snapshot("crm_mon.txt", "crm_mon-text", nodes=nodes, resources=running)],
    )
    made = build_report(made, [STILL_LISTED], version=VERSION)
    assert made.headline.is_healthy
    first, rest = render(made).split('<div class="view" id=', 1)
    assert ["still listed" in part for part in (first, rest)] == [False, True]


def test_the_page_has_cards_for_the_most_important_findings_only():
    many = [WEB._replace(time=NO_ROUTE.time).reworded(title=f"web died {number}") for number in range(MAX_FINDINGS + 9)]
    html = render(report(NO_ROUTE, *many))
    assert html.count('<details class="finding"') == MAX_FINDINGS
    assert "9 more findings are in report.json." in html


def test_a_finding_to_which_the_answer_links_has_a_card_however_many_findings_there_are():
    many = [WEB._replace(time=NO_ROUTE.time).reworded(title=f"web died {number}") for number in range(MAX_FINDINGS + 2)]
    made = report(NO_ROUTE, *many)
    *others, last = made.findings_below
    made.answer = made.answer._replace(related_troubles=(), other_troubles=(last,))
    assert findings_below(made).shown == [*others[:MAX_FINDINGS], last]
