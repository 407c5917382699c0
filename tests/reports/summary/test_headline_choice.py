"""Which finding leads, and what the answer above it says, where nothing plainly failed."""

from dataclasses import replace

import pytest

from ha_report.answer.healthy_headline import coverage_sentences, fail_count_sentences, no_failure_headline
from ha_report.answer.state_lines import state_lines_of
from ha_report.cluster.model.core import FailCount, InputFile, NodeState, ResourceState, Snapshot
from ha_report.cluster.model.service_state import Members, NodeOutage, Outage, ServiceState
from ha_report.results.claim import Claim, Depth
from ha_report.views.build_report import build_report
from tests.reports.sample_data import (
    FAILED_START,
    NO_ROUTE,
    VERSION,
    cluster_data,
    event,
    nic_none,
    of_rule,
)
from tests.support.cluster_data import data_of
from tests.support.finding_numbers import with_numbers

CALM = ServiceState(None, has_status=True, members=Members(2, 2), resources=1, resources_running=1,
                    outages=(), disabled=(), recoveries=())  # fmt: skip
NODES, RESOURCES, NO_FAILURE = (
    "2 of 2 nodes online",
    "1 of 1 resources running",
    "the cluster recorded no failure in this period",
)
WEB = ResourceState("web", None, "Started", "node01")
WARNING = of_rule(NO_ROUTE, "clock-skew", severity="warning", resource=None, node=None, time=None)


def answer(**changes):
    return state_lines_of(cluster_data([]), CALM._replace(**changes), has_failures=False)


def shown(resources=(WEB,), **states):
    """Return cluster data with only a status."""
    nodes = [NodeState(name, state) for name, state in states.items()]
    known = {"nodes": nodes, "resources": list(resources)}
    status = Snapshot("crm_mon.txt", "crm_mon-text", **known)
    return cluster_data(snapshots=[status], inputs=[InputFile(status.file)], **known)


def verdict(made, *findings):
    return build_report(made, with_numbers(findings), version=VERSION).headline


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({}, ["Nothing is down", NODES, RESOURCES, NO_FAILURE]),
        ({"resources": 0}, ["Nothing is down", NODES, NO_FAILURE]),
        ({"members": Members(0, 0)}, ["Nothing is down", RESOURCES, NO_FAILURE]),
        ({"members": Members(0, 0), "resources": 0}, ["Current state not known"]),
        ({"members": Members(2, 1, (NodeOutage("node02", is_confirmed_down=True, since_us=None),))},
         ["Node down: node02", "1 of 2 nodes online", RESOURCES]),
    ],
)  # fmt: skip
def test_the_answer_counts_only_what_the_status_shows(changes, expected):
    assert [part.short_text for part in answer(**changes)] == expected


def test_resources_of_a_split_cluster_are_not_counted():
    assert RESOURCES not in [part.full_text for part in answer(members=Members(2, 2, sides=(("a",), ("b",))))]


@pytest.mark.parametrize(("trouble", "kind"), [("down", "bad"), ("unsure", "doubtful")])
def test_only_an_outage_that_is_certain_is_called_bad(trouble, kind):
    assert answer(outages=(Outage("web", trouble, None, None),))[0].kind == kind


@pytest.mark.parametrize(
    ("failed", "findings"),
    [([FAILED_START._replace(resource="web", time=None)], []), ([], [NO_ROUTE])],
    ids=["operation", "finding"],
)
def test_the_answer_does_not_say_that_nothing_failed_above_a_failure(failed, findings):
    report = build_report(
        replace(shown(node01="online"), failed_operations=failed), with_numbers(findings), version=VERSION
    )
    assert NO_FAILURE not in [part.full_text for part in report.state_lines]


def test_a_status_without_nodes_does_not_show_a_healthy_cluster():
    assert verdict(shown(node01="online")).is_healthy
    assert not verdict(shown(resources=())).is_healthy


def test_a_healthy_cluster_reminds_only_of_what_a_standby_holds_back():
    about_node = WARNING._replace(severity="notice", node="node02")
    elsewhere = of_rule(about_node, "start-refused", node="node01")
    standby = of_rule(about_node, "start-refused")
    findings = with_numbers([about_node, elsewhere, standby])
    assert verdict(shown(node01="online", node02="standby"), *findings).reminder == findings[-1]


def test_a_failure_that_no_rule_explains_has_no_confidence():
    bare = NO_ROUTE._replace(rule="unexplained", claim=Claim(depth=Depth.FAILURE))
    assert verdict(nic_none(), bare).confidence is None


def test_only_fail_counts_above_zero_that_nothing_explains_speak_against_the_cluster():
    counts = [FailCount("web", "node01", "0"), FailCount("db", "node01", "2"), FailCount("mail", "node01", "1")]
    assert list(fail_count_sentences(cluster_data(fail_counts=counts), {("db", "node01")})) == [
        "Fail counts show failures that are not in these files: mail 1 on node01."
    ]


def test_a_report_without_failures_says_which_nodes_and_time_its_files_cover():
    files = [InputFile(f"node{number}/messages", f"node{number}") for number in range(9, 0, -1)]
    assert list(coverage_sentences(cluster_data([event(5, "Quorum acquired")]), files)) == [
        "The files of node1, node2, node3 and 6 more cover 2026-11-23 02:01:05 UTC."
    ]
    assert list(coverage_sentences(cluster_data([event(5, "Quorum acquired", time_us=None)]), files)) == []


@pytest.mark.parametrize("has_failed", [False, True])
def test_a_failed_fencing_counts_as_a_failure_in_a_healthy_cluster(tmp_path, has_failed):
    message = (
        "Operation 'reboot' targeting red by blue for crmd.7@blue: No such device"
        if has_failed
        else "Node red state is now member"
    )
    (tmp_path / "messages").write_text(f"2026-11-27T02:00:00Z blue pacemaker-fenced[9]: notice: {message}\n")
    with data_of(tmp_path) as made:
        lines = [line.full_text for line in state_lines_of(made, CALM, has_failures=False)]
        headline = no_failure_headline(made, [], [], CALM).sentence.lower()
    assert (NO_FAILURE in lines, NO_FAILURE in headline) == (not has_failed, not has_failed)
