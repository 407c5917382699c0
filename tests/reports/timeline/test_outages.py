import re
from dataclasses import replace

import pytest

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.model.configuration import Configuration, ConfiguredResource
from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot, Source
from ha_report.views.build_report import build_report
from reports.html.page import render
from tests.reports.sample_data import BEGIN_US, FAILED_START, VERSION, cluster_data, event, result
from tests.reports.timeline.timelines import node, second, start, stop, timeline_of

END = event(60, "x", kind="controller-state")
PEER_BEGIN, PEER_END = (
    event(time, "x", kind="controller-state", writer="node02", node="node02", file="node02/pacemaker.log")
    for time in (0, 60)
)


def shown(**state):
    """Return a status output at the end that shows r_ip so."""
    nodes = [NodeState("node01", "online"), NodeState("node02", "online")]
    resources = [ResourceState("r_ip", None, "Stopped", **state)]
    return {
        "snapshots": [Snapshot("crm_mon.txt", "crm_mon-text", BEGIN_US + 60_000_000, nodes=nodes, resources=resources)],
        "nodes": nodes,
        "resources": resources,
    }


def configured(name, **meta):
    resource = ConfiguredResource(name, None, "primitive", {}, meta, (), (), Source("cib", 1), {})
    return [FileFacts("cib", "node01", None, Configuration("crm", (resource,)))]


def bars(made):
    [lane] = [lane for lane in (*made.resources, *made.quiet_lanes) if lane.kind == "resource"]
    return [(bar.state, bar.node, (bar.begin - second(0)).total_seconds()) for bar in lane.bars]


@pytest.mark.parametrize(
    ("facts", "state"),
    [
        (configured("r_ip"), "down"),
        (configured("r_ip", **{"target-role": "Stopped"}), "disabled"),
        (configured("another"), "removed"),
    ],
)
def test_a_resource_that_did_not_start_again_is_down_stopped_on_purpose_or_removed(facts, state):
    orphaned = state == "removed"
    made = cluster_data(
        [PEER_BEGIN, start(0, "node01"), stop(10, "node01"), END, PEER_END], facts=facts, **shown(orphaned=orphaned)
    )
    assert bars(timeline_of(made)) == [("started", "node01", 0), (state, None, 10)]


def test_a_stopped_resource_is_not_drawn_as_down_while_it_may_have_run_on_a_node_without_a_log():
    made = cluster_data([start(0, "node01"), stop(10, "node01"), END], facts=configured("r_ip"), **shown())
    assert bars(timeline_of(made)) == [("started", "node01", 0), ("unsure", None, 10)]


def test_a_resource_that_no_file_shows_stopped_is_not_called_down():
    events = [start(0, "node02"), node(10, "lost", "node02", "node01"), END]
    made = cluster_data(events, nodes=[NodeState("node01", "online"), NodeState("node02", "UNCLEAN (offline)")])
    assert bars(timeline_of(made)) == [("maybe", "node02", 0), ("unsure", None, 10)]


def test_after_a_failed_stop_a_resource_possibly_runs_on_its_node():
    failed = FAILED_START._replace(operation="stop", node="node01", time=second(10))
    made = cluster_data([start(0, "node01"), result(10, "node01", "stop", 1, 9), END], failed_operations=[failed])
    assert bars(timeline_of(made)) == [("started", "node01", 0), ("possibly", "node01", 10)]


def test_a_failed_start_does_not_interrupt_an_outage_that_the_state_dates():
    events = [start(0, "node01"), stop(10, "node01"), result(20, "node02", "start", 1, 20), stop(25, "node02"), END]
    made = cluster_data(events, failed_operations=[FAILED_START._replace(time=second(20))], **shown())
    assert bars(timeline_of(made))[1:] == [("down", None, 10)]
    assert set(re.findall(r"down since ([\d:]+)", render(build_report(made, [], version=VERSION)))) == {"02:01:10"}


def test_fencing_settles_that_a_resource_does_not_run():
    failed = FAILED_START._replace(operation="stop", node="node01", time=second(10))
    fenced = event(20, "x", kind="fencing-result", node="node01", status="OK", value="node02", writer="node02")
    made = cluster_data([start(0, "node01"), fenced, start(25, "node02"), END], failed_operations=[failed])
    assert bars(timeline_of(made)) == [
        ("started", "node01", 0),
        ("possibly", "node01", 10),
        ("down", None, 20),
        ("started", "node02", 25),
    ]


def test_a_resource_that_never_started_is_down_from_its_first_failed_start():
    failed = [FAILED_START._replace(time=second(number)) for number in (20, 10)]
    made = cluster_data(
        [PEER_BEGIN, event(0, "x", kind="controller-state"), END, PEER_END], failed_operations=failed, **shown()
    )
    assert bars(timeline_of(made)) == [("down", None, 10)]


def test_a_resource_that_a_status_shows_running_may_have_run_elsewhere_when_its_start_failed():
    known = shown()
    running = [ResourceState("r_ip", None, "Started", "node01")]
    known["snapshots"] = [replace(known["snapshots"][0], resources=running)]
    made = cluster_data([END], failed_operations=[FAILED_START], **(known | {"resources": running}))
    assert "down" not in [state for state, _, _ in bars(timeline_of(made))]


def test_a_group_that_never_ran_is_down_like_its_members():
    group = ConfiguredResource("g", None, "group", {}, {}, (), ("r_ip",), Source("cib", 1), {})
    member = ConfiguredResource("r_ip", None, "primitive", {}, {}, (), (), Source("cib", 2), {})
    facts = [FileFacts("cib", "node01", None, Configuration("crm", (group, member)))]
    failed = [FAILED_START._replace(operation="monitor", time=second(10))]
    made = cluster_data(
        [PEER_BEGIN, event(0, "x", kind="controller-state"), END, PEER_END],
        failed_operations=failed,
        facts=facts,
        **shown(),
    )
    [lane] = timeline_of(made).resources
    assert [(bar.state, bar.begin) for bar in lane.bars] == [("down", second(10))]
