"""The data of the page over a fleet, and answers as tables."""

import re
from datetime import UTC, datetime

import pytest

from ha_report.errors import DestinationExists
from ha_report.fleet.query_output import format_answer
from ha_report.fleet.report import ReportOptions, check_destination, with_reports
from ha_report.fleet.report_page import FleetPage, WorstCluster, page_of, render
from ha_report.fleet.run_query import Filters, QueryResult, ready_queries
from tests.fleet.indexing import index, sql
from tests.fleet.small_bundles import result, small_bundle

pytestmark = pytest.mark.bulk

EMPTY = FleetPage({"clusters": 3}, [], [], [], [], [], [], [])


def test_the_headline_counts_clusters_with_an_error_or_a_failed_operation():
    rows = [{"errors": 1, "failed_operations": 0}, {"errors": 0, "failed_operations": 1}]
    page = EMPTY._replace(worst=[WorstCluster(row, None, None) for row in rows])
    assert page.sentence == "2 of 3 clusters had failures."


def test_kernels_and_distributions_are_no_versions_of_the_cluster():
    page = EMPTY._replace(versions=[{"package": name} for name in ("kernel", "pacemaker", "distribution")])
    assert page.cluster_versions == [{"package": "pacemaker"}]


@pytest.mark.parametrize(("counts", "heights"), [((4, 2), ["120.0", "60.0"]), ((0, 0), ["0.0", "0.0"])])
def test_the_highest_bar_fills_the_chart(counts, heights, tmp_path):
    index(tmp_path / "index", small_bundle(tmp_path / "shop", result()))
    page = page_of(tmp_path / "index", Filters())
    page.trend[0].update(failed_operations=counts[0], errors=counts[1])
    assert re.findall(r'<rect class="(?:failures|errors)"[^>]* height="([\d.]+)"', render(page, "1")) == heights


def test_a_cluster_that_failed_in_a_time_in_which_no_bundle_ends_is_listed_without_one(tmp_path):
    later = result(time="09:00:00", result="ok", rc=0, call=7)
    index(tmp_path / "index", small_bundle(tmp_path / "shop", result(), later))
    page = page_of(tmp_path / "index", Filters(until=datetime(2026, 10, 5, 3, tzinfo=UTC)))
    [cluster] = with_reports(page.worst, tmp_path, 1, print, ReportOptions("none"))
    assert (cluster.row["failed_operations"], cluster.source, cluster.folder, cluster.why_no_report) == (
        1,
        None,
        None,
        None,
    )


def test_only_the_first_clusters_are_reported_on_and_none_whose_url_needs_a_password(tmp_path):
    worst = [WorstCluster({"cluster": "shop"}, None, "memory://me:***@bundles/shop")] * 2
    assert [cluster.why_no_report for cluster in with_reports(worst, tmp_path, 1, print, ReportOptions("none"))] == [
        "its URL needs a password, which the index has not",
        None,
    ]


def test_a_folder_with_other_things_is_not_replaced_by_the_page(tmp_path):
    check_destination(tmp_path, force=False)
    (tmp_path / "fleet.json").write_text('{"schema": "mine"}')
    with pytest.raises(DestinationExists, match="is no page of a fleet"):
        check_destination(tmp_path, force=True)


def test_a_table_has_numbers_at_the_right_and_a_dash_for_what_is_unknown():
    answer = QueryResult(("cluster", "errors", "cause", "bundles"), [("shop", 12, None, 1), ("bank", None, None, 2)])
    assert format_answer(answer, "table").splitlines() == [
        "cluster  errors  cause  bundles",
        "shop         12  -            1",
        "bank          -  -            2",
    ]


def test_the_questions_are_listed_by_name():
    assert list(ready_queries()) == sorted(ready_queries())


def test_sql_may_ask_for_the_plan_of_a_select(tmp_path):
    index(tmp_path / "index")
    [(kind, _)] = sql(tmp_path / "index", "EXPLAIN SELECT 1")
    assert kind == "physical_plan"
