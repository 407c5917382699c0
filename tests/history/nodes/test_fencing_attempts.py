"""Attempts to fence a node, and what the agents of fence devices report."""

import pytest

from ha_report.cluster.nodes.fence_devices import device_has_worked
from ha_report.history.nodes.fence_agent_messages import fence_agent_messages, fence_agent_text
from ha_report.history.nodes.fencing import fencings
from ha_report.history.operations.failed_fence_devices import fence_agent_messages_of
from ha_report.history.operations.folded_failures import failures
from tests.support.excerpts import controller, fenced, line, result, seconds, status


def complaint(second, text, node="red"):
    return line(second, node, "pacemaker-fenced", f"warning: fence_apc[266] stderr: [ {text} ]")


def test_attempts_are_in_order_of_time_and_a_long_pause_begins_a_new_one(read):
    log = read(fenced(0, "blue", "Timer expired"), fenced(60, "blue"), fenced(300, "green"), fenced(2000, "blue"))
    found = [(fencing.node, seconds(fencing.begin_us), fencing.failed_tries) for fencing in fencings(log)]
    assert found == [("blue", 0, 1), ("green", 300, 0), ("blue", 2000, 0)]


def test_a_node_that_was_not_terminated_is_not_fenced_whatever_the_status(read):
    text = "tengine_stonith_notify: Peer blue was not terminated (reboot) by red for red: OK (ref=388d3f66)"
    assert [fencing.succeeded for fencing in fencings(read(controller(0, "red", text)))] == [False]


@pytest.mark.parametrize("node", ["red", "notes1"])
def test_the_name_of_the_node_that_fences_does_not_change_the_result(read, node):
    assert [(fencing.succeeded, fencing.fenced_by) for fencing in fencings(read(fenced(0, "blue", by=node)))] == [
        (True, node)
    ]


def test_an_attempt_that_a_status_lists_without_a_time_is_left_out(read):
    listed = "\nFailed Fencing Actions:\n* reboot of blue failed: delegate=, client=pacemaker-controld.95, origin=red\n"
    data = read(files={"status.txt": status() + listed})
    assert [event.node for event in data.snapshots[0].fencings] == ["blue"]
    assert fencings(data) == ()


def test_the_words_of_the_agent_come_before_the_mere_failure_of_its_plugin(read):
    plugin = line(0, "red", "stonithd", "WARN: external_reset_req: 'labpower reset' for host blue failed with rc 1")
    [fencing] = fencings(read(plugin, complaint(1, "Unable to log in"), fenced(2, "blue", "Generic Pacemaker error")))
    assert [event.kind for event in fencing.agent_lines] == ["fence-agent-output", "fencing-plugin-failed"]


@pytest.mark.parametrize(
    ("operation", "rc", "worked"), [("start", 0, True), ("monitor", 0, True), ("probe", 0, False), ("start", 1, False)]
)
def test_a_start_or_a_monitor_proves_that_a_device_worked_and_a_probe_does_not(read, operation, rc, worked):
    assert device_has_worked(read(result(0, operation, rc, "power")), "power") is worked


def test_statements_are_in_order_of_time_and_taken_from_the_detail_log(read):
    detail = complaint(10, "Unable to log in")
    log = read(files={"red/messages": complaint(0, "No route") + detail, "red/pacemaker.log": detail})
    found = [(fence_agent_text(event), event.file) for event in fence_agent_messages(log)]
    assert found == [("No route", "red/messages"), ("Unable to log in", "red/pacemaker.log")]


def test_a_failure_of_a_device_has_the_statements_on_its_own_node(read):
    log = read(complaint(0, "No route", "blue"), complaint(1, "Unable to log in"), result(2, "start", 1, "power"))
    assert [fence_agent_text(event) for event in fence_agent_messages_of(log, failures(log)[0])] == ["Unable to log in"]


def test_a_failure_without_a_time_has_all_statements_of_its_agent(read):
    failed = "Failed actions:\n    power_start_0 (node=red, call=4, rc=1, status=complete): unknown error\n"
    log = read(complaint(0, "No route"), complaint(900, "Unable to log in"), files={"status.txt": failed})
    assert [fence_agent_text(event) for event in fence_agent_messages_of(log, failures(log)[0])] == [
        "No route",
        "Unable to log in",
    ]
