"""What one node's files, or an output without a time, leave open."""

import pytest

from ha_report.answer.remaining_risks import remaining_risk_lines
from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.all_incidents import planned_work_of
from ha_report.incidents.present_state import present_state
from ha_report.incidents.segments.model import Served
from ha_report.incidents.segments.of_resources import resource_segments
from ha_report.incidents.service_state import service_state
from ha_report.views.build_summary import build_summary
from tests.support.excerpts import (
    back,
    controller,
    corosync,
    fenced,
    line,
    lost,
    result,
    row,
    scheduler,
    seconds,
    stack_started,
    stack_stopped,
    start,
    status,
    stop,
)

NOT_DC = back(0, "blue") + controller(1, "red", "State transition S_PENDING -> S_NOT_DC")
LATER = line(3600, "red", "backup", "done")
DEGRADED = """\
version: 8.4.11 (api:1/proto:86-101)
 0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C r-----
    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0
"""


def state_lines(data):
    return [each.full_text for each in build_summary(data, findings_of(data), version="1").state_lines]


def downtime_begins(data):
    return [int(seconds(each.begin_us)) for each in resource_segments(data, "web") if each.served is Served.NO]


def request(second, operation, resource="web"):
    return controller(second, "red", f"Requesting local execution of {operation} operation for {resource} on red")


LONE_START = (
    stack_started(100, "red")
    + corosync(101, "red", "[VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2")
    + back(102, "red")
    + scheduler(105, "Node blue is unclean but cannot be fenced")
    + scheduler(105, "Fencing and resource management disabled due to lack of quorum")
)


def test_an_unseen_peer_may_have_taken_over_what_was_once_stopped_there(read):
    earlier = status(row("web", "Started red"), second=10)
    alone = status(row("web", "Stopped"), nodes="Node blue: UNCLEAN (offline)\nOnline: [ red ]")
    files = {"earlier.txt": earlier, "status.txt": alone.replace("with quorum", "WITHOUT quorum")}
    data = read(back(0, "blue"), start(1), stop(49), stack_stopped(50, "red"), LONE_START, files=files)
    assert present_state(data).is_down("web") is None


@pytest.mark.parametrize(("loss", "label"), [("", "Node not seen"), (lost(40, "blue"), "Node lost")])
def test_a_node_that_started_alone_has_not_lost_its_peer(read, loss, label):
    data = read(back(0, "blue"), start(1), loss, stop(49), stack_stopped(50, "red"), LONE_START, LATER)
    assert any(text.startswith(f"{label}: blue") for text in state_lines(data))
    titles = [finding.title for finding in findings_of(data)]
    assert "blue is offline" not in titles
    assert ("red started alone and has not seen blue, which may be running" in titles) is (not loss)


def test_a_resource_may_have_recovered_unseen_between_its_failure_and_a_status(read):
    count = line(100, "red", "pacemaker-attrd", "notice: Setting fail-count-web#monitor_10000[blue]: (unset) -> 1")
    failure = (
        "\nFailed Resource Actions:\n* web_monitor_10000 on blue 'not running' (7): call=12, status=complete,"
        " exitreason='',\n    last-rc-change='Mon May  4 10:01:40 2026', queued=0ms, exec=0ms\n"
    )
    shown = status(row("web", "Stopped"), dc="blue") + failure
    data = read(NOT_DC, start(2, "db"), count, LATER, files={"status.txt": shown})
    assert downtime_begins(data) == [3600]


def test_a_resource_is_down_from_its_failure_while_its_node_logs_a_slow_stop(read):
    recovery = request(100.2, "stop") + stop(220) + request(220.1, "start") + start(221)
    assert downtime_begins(read(NOT_DC, start(2), result(100, "monitor", 7), recovery, LATER)) == [100]


@pytest.mark.parametrize(("node", "is_planned"), [("red", False), ("blue", True)])
def test_the_return_of_a_node_explains_a_move_but_no_restart(read, node, is_planned):
    absence = lost(50, "blue") + fenced(55, "blue") + back(200, "blue")
    restart = request(220, "stop") + stop(221) + request(221.1, "start").replace("red", node) + start(229, node=node)
    assert bool(planned_work_of(read(NOT_DC, start(2), absence, restart, LATER))) is is_planned


@pytest.mark.parametrize(
    ("between", "is_down"),
    [
        (request(102.4, "start"), False),
        (request(100.1, "start"), True),
        (request(100.1, "stop", "db") + stop(102.3, "db") + request(102.4, "start"), True),
    ],
    ids=["a pause", "a slow start", "another operation"],
)
def test_a_resource_may_visit_a_node_without_a_log_while_its_own_node_is_idle(read, between, is_down):
    data = read(NOT_DC, start(2), start(3, "db"), stop(100), between, start(102.5), LATER)
    assert bool(downtime_begins(data)) is is_down


@pytest.mark.parametrize(
    ("folder", "text"),
    [("", "DRBD may be degraded: drbd0, by an output of unknown age"), ("red/", "DRBD is degraded: drbd0")],
)
def test_the_state_of_drbd_is_current_only_if_it_was_taken_with_the_status(read, folder, text):
    files = {f"{folder}drbd.txt": DEGRADED, f"{folder}crm_mon.txt": status(row("web", "Started red"))}
    data = read(files=files)
    assert [each.full_text for each in remaining_risk_lines(data, service_state(data), None)] == [text]


def test_a_replica_is_out_of_sync_only_by_the_output_that_has_no_time(read):
    files = {
        "drbd.txt": "r0 role:Primary\n  disk:UpToDate\n  blue role:Secondary\n    peer-disk:Outdated\n",
        "crm_mon.txt": status(" Master/Slave Set: ms_d [d]\n     Masters: [ red ]\n     Slaves: [ blue ]\n"),
        "crm.txt": "node 1: red\nnode 2: blue\nprimitive d ocf:linbit:drbd params drbd_resource=r0\nms ms_d d\n",
    }
    data = read(files=files)
    [risk] = remaining_risk_lines(data, service_state(data), None)
    assert risk.full_text == "Replication: d on blue is out of sync (Outdated), by an output of unknown age"
