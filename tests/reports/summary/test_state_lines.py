"""The line above the headline: what is down now."""

import ast
import dataclasses
import inspect

import pytest

from ha_report.answer import overall_lines, state_lines, trouble_lines
from ha_report.answer.state_lines import state_lines_of
from ha_report.cluster.model.core import FailCount, NodeState, ResourceState, Snapshot
from ha_report.cluster.model.service_state import Members, NodeOutage, Outage, ServiceState
from ha_report.common.phrases import duration_text
from ha_report.views.build_report import build_report
from reports.html.page import render
from reports.markdown import ticket
from reports.terminal import full_view
from tests.reports.sample_data import BEGIN_US, NO_ROUTE, VERSION, cluster_data, event, log, nic_none

SECOND = 1_000_000
CALM = ServiceState(
    time_us=BEGIN_US + 600 * SECOND,
    has_status=True,
    members=Members(2, 2),
    resources=3,
    resources_running=3,
    outages=(),
    disabled=(),
    recoveries=(),
)
SPLIT = Members(2, 2, sides=(("node01",), ("node02",)))


def shown(has_failures=False, **changes):
    return [
        part.short_text
        for part in state_lines_of(
            cluster_data([]),
            CALM._replace(**changes),
            has_failures=has_failures,
        )
    ]


def outage(name, second=0, trouble="down"):
    return Outage(name, trouble, BEGIN_US + second * SECOND, None)


def test_a_healthy_cluster_gets_an_answer():
    assert shown() == [
        "Nothing is down",
        "2 of 2 nodes online",
        "3 of 3 resources running",
        "the cluster recorded no failure in this period",
        "as of 2026-11-23 02:11:00 UTC",
    ]


def healthy(**changes):
    """Return a report on a cluster in which all is well."""
    nodes = [NodeState("node01", "online"), NodeState("node02", "online")]
    running = [ResourceState(name, role="Started", node="node01") for name in ("r_ip", "r_web")]
    status = Snapshot("node01/crm_mon.txt", "crm_mon-text", nodes=nodes, resources=running)
    made = cluster_data(
        [event(30, "x")], inputs=[log("a", "node01", 1)], nodes=nodes, resources=running, snapshots=[status]
    )
    return build_report(dataclasses.replace(made, **changes), [], version=VERSION)


ALL_IS_WELL = "The cluster recorded no failure in this period"


def test_all_reports_on_a_healthy_cluster_have_the_same_headline():
    report = healthy()
    assert report.headline.sentence == ALL_IS_WELL
    assert ticket.render(report).split("\n\n")[1] == f"# {ALL_IS_WELL}"  # after the state
    assert "\n".join(full_view.lines(report, colour=False)).split("\n\n")[1] == ALL_IS_WELL
    assert f'<h1 id="sentence-0">{ALL_IS_WELL}</h1>' in render(report)


def test_the_page_of_a_healthy_cluster_has_no_steps_and_does_not_claim_that_none_are_needed():
    first_screen = render(healthy()).partition("<header>")[2].partition("</article>")[0]
    assert "Nothing is down" in first_screen
    assert "nothing to do" not in first_screen.lower()
    assert 'class="command' not in first_screen


def test_a_cluster_with_a_fail_count_is_not_called_healthy():
    assert not healthy(fail_counts=[FailCount("r_ip", "node02", "3")]).headline.is_healthy


def test_nodes_that_do_not_see_each_other_are_not_called_online():
    parts = shown(members=SPLIT, outages=(outage("web", trouble="runs twice"),), has_failures=True)
    assert parts[:3] == [
        "Running on two nodes at once: web",
        "The nodes cannot see each other: node01 / node02",
        "2 of 2 nodes up",
    ]
    assert "Nothing is down" not in shown(members=SPLIT)


def test_a_fence_device_that_is_down_is_named_and_is_no_service():
    assert shown(fence_devices_down=("st_apc",))[:2] == ["Fence device down: st_apc", "No service is down"]


def test_what_is_down_comes_first():
    first, *rest = shown(outages=(outage("web"),), resources_running=2, has_failures=True)
    assert first == "Down now: web"
    assert "2 of 3 resources running" in rest
    assert "Nothing is down" not in rest


def test_without_a_status_output_the_state_is_not_known():
    parts = shown(has_status=False)
    assert parts[0] == "Current state not known"
    assert parts[-1] == "from logs up to 2026-11-23 02:11:00 UTC; no crm_mon output was read"


def test_a_lost_node_is_named_and_one_in_standby_is_not_online():
    lost = NodeOutage("node07", is_confirmed_down=False, since_us=BEGIN_US)
    parts = shown(members=Members(16, 15, (lost,), ("node02",)))
    assert parts[:2] == ["Node lost: node07", "15 of 16 nodes online (node02 in standby)"]


@pytest.mark.parametrize(
    ("seconds", "text"),
    [(0.22, "0.2 s"), (4, "4 s"), (95, "95 s"), (150, "2.5 min"), (7200, "2 h"), (864_000, "10 days")],
)
def test_a_length_of_time_has_a_fitting_unit(seconds, text):
    assert duration_text(seconds) == text


def test_the_state_precedes_the_headline_and_the_headline_the_steps():
    html = render(build_report(nic_none(), [NO_ROUTE], version=VERSION))
    places = [html.index(text) for text in ('class="pill is-', "<h1", 'class="card remedy"')]
    assert places == sorted(places)


@pytest.mark.parametrize(("node", "answer"), [("node02", "Nothing is down"), ("node01", "Nothing is reported down")])
def test_a_service_that_runs_where_it_has_an_error_may_be_out_of_reach(node, answer):
    report = build_report(nic_none(), [NO_ROUTE._replace(node=node)], version=VERSION)
    assert report.state_lines[0].short_text == answer


def test_each_text_can_be_found_by_the_translators():
    trees = [ast.parse(inspect.getsource(module)) for module in (state_lines, trouble_lines, overall_lines)]
    calls = [node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Call)]
    phrases = [call for call in calls if getattr(call.func, "id", "") == "Phrase"]
    assert len(phrases) > 20
    assert [call.lineno for call in phrases if not isinstance(call.args[0], ast.Constant)] == []


def test_an_unknown_state_gives_no_all_clear():
    assert build_report(cluster_data(), [], version=VERSION).state_lines[0].kind == "doubtful"
