"""The rail and the overview: all that is down has a panel, and every incident is accounted for."""

from dataclasses import replace

import pytest

from ha_report.views.incident_tabs import MAX_TABS
from reports.html.page import render
from reports.html.panels import panels_of
from reports.html.rail import rail_of
from reports.summary.answer_data import AlikeTroubles
from tests.incidents.small_cluster import cluster, failed_everywhere
from tests.reports.html.logged import two_down
from tests.reports.html.page_text import of_class, text_lines, tree_of
from tests.support.all_cases import Diagnosed, each_case
from tests.support.cluster_data import data_of

RESTARTS = MAX_TABS + 2


@pytest.fixture(scope="module")
def report(tmp_path_factory):
    bundle = two_down(tmp_path_factory.mktemp("rail"), RESTARTS)
    with data_of(bundle) as data:
        return Diagnosed(bundle, data).report


def rail_in(report):
    return rail_of(report, panels_of(report, report.timeline))


def test_each_service_that_is_down_has_its_own_lane_and_steps(report):
    down = rail_in(report).down
    assert sorted(row.services for row in down) == ["mail", "web"]
    for row in down:
        assert (row.services, "down") in [(lane.name, lane.bars[-1].state) for lane in row.panel.chart.lanes]
        assert row.services in row.panel.block.steps[0].restores


@each_case(["field/services/two-at-once"])
def test_a_repair_that_can_wait_stands_beside_its_own_fault(case):
    database, web = (" ".join(step.sentence for step in row.panel.block.steps) for row in rail_in(case.report).down)
    for path, own, other in (("/var/log/shop/access.log", web, database), ("/etc/postgresql/db.key", database, web)):
        assert path in own
        assert path not in other
        assert "Clear the failures of web and db on node02" in own


def test_panels_with_the_same_steps_follow_no_others(report):
    assert [row.panel.steps_before for row in rail_in(report).down] == [None, None]


def test_a_panel_names_the_steps_that_its_own_may_rely_on(tmp_path):
    log = [*failed_everywhere(1500, "mail", "no spool"), *failed_everywhere(3000, "shop", "no stock")]
    with cluster(tmp_path, *log) as data:
        report = Diagnosed(tmp_path, data).report
    first, second = rail_in(report).down
    assert first.panel.steps_before is None
    assert second.panel.steps_before == f"In the plan, these steps follow those for {first.services}."
    assert render(report).count("these steps follow") == 1


def test_alike_failures_stand_only_beside_their_cause(report):
    alike = AlikeTroubles(report.answer.blocks[1].headline.finding, (), "news failed in the same way")
    rail = rail_in(replace(report, answer=report.answer._replace(alike=(alike,))))
    assert [row.panel.alike for row in rail.down] == [[], [alike]]


def test_incidents_without_a_row_are_counted_and_the_overview_has_all(report):
    rail, tree = rail_in(report), tree_of(render(report))
    assert (rail.other_count, len(rail.others), rail.left_out) == (RESTARTS, MAX_TABS - 2, 4)  # web and mail have tabs
    assert len(tree.findall(".//table[@id='incidents-table']/tbody/tr")) == RESTARTS + 2
    assert text_lines(of_class(tree, "pill")[0]) == ["2 services down"]


def test_harmless_repeats_share_a_row(report):
    harmless = {"downtimes": (), "full_title": "a check failed"}
    incidents = tuple(entry if entry.lasts else entry._replace(**harmless) for entry in report.incidents)
    [row] = rail_in(replace(report, incidents=incidents)).others
    assert row.repeats == RESTARTS - 1
