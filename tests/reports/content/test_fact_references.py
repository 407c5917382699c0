"""Bars, summaries and titles name their facts, and their times hold for all of these."""

import json
import re

import pytest

from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot
from ha_report.common.time_bounds import at
from ha_report.common.times import SECOND
from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from ha_report.wording.times import common_since_phrase, for_how_long
from reports.exports import report_json, verdict_json
from reports.html.page import render
from tests.reports.sample_data import VERSION, cluster_data, event
from tests.reports.timeline.timelines import node, start, stop

END = event(60, "State transition", kind="controller-state")


def report_of(*events, **known):
    made = cluster_data([*events, END], **known)
    return build_report(made, findings_of(made), version=VERSION)


def status():
    shown = {
        "nodes": [NodeState("node01", "online"), NodeState("node02", "OFFLINE")],
        "resources": [ResourceState("r_ip", None, "Stopped")],
    }
    return {"snapshots": [Snapshot("crm_mon.txt", "crm_mon-text", END.time_us, **shown)], **shown}


def test_each_bar_names_its_own_fact():
    report = report_of(*(action(10 * number, "node01") for number, action in enumerate([start, stop] * 2 + [start])))
    named = [bar.facts for bar in report.timeline.resources[0].bars]
    assert named == [("ran-1",), ("down-1",), ("ran-2",), ("down-2",), ("ran-3",)]


def test_the_label_of_an_outage_has_the_bounds_of_its_fact():
    report = report_of(start(0, "node02"), node(30, "lost", "node02", "node01"), start(33, "node01"))
    (outage,) = (fact for fact, _ in report.facts if fact.id == "down-1")
    assert outage.length.width_us > SECOND
    timeline = render(report).partition('<div id="timeline"')[2].partition("</details>")[0]
    assert set(re.findall('data-text="(down.*?)"', timeline)) == {f"down {for_how_long(outage.length)}"}


def test_the_verdict_names_the_facts_of_its_summary():
    report = report_of(start(0, "node01"), stop(10, "node01"), **status())
    assert "down-1" in json.loads(verdict_json.render(report))["summary_facts"]


@pytest.mark.parametrize(("later", "is_range"), [(21, False), (26, True)])
def test_a_step_gives_the_range_of_starts_that_are_seconds_apart(later, is_range):
    report = report_of(start(20, "node01", resource="a"), start(later, "node01", resource="b"))
    (step,) = (step for step in report.story if step.kind == "started")
    assert ("between" in step.sentence) == is_range


def test_a_list_is_not_dated_by_its_last_member():
    assert (
        common_since_phrase([at(18 * SECOND), at(26 * SECOND)], lambda us: str(us // SECOND)) == "since 26 or earlier"
    )


def test_a_title_on_an_offline_node_names_its_absence():
    report = report_of(**status())
    facts = {finding["title"]: finding["facts"] for finding in report_json.document_without_events(report)["findings"]}
    assert facts["node02 is offline"] == ["absent-1"]
