"""What the files leave open is not stated: a status that may be cut, a clone's other instances, a recovery under way."""

import pytest

from ha_report.cluster.model.state_causes import Onset
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.nodes.absences import absences_of
from ha_report.incidents.present_state import present_state
from ha_report.incidents.segments.model import Served
from ha_report.incidents.segments.of_resources import resource_segments
from ha_report.incidents.service_downtime import service_outages
from ha_report.views.build_summary import build_summary
from tests.support.excerpts import (
    agent,
    at,
    back,
    controller,
    corosync,
    line,
    result,
    row,
    scheduler,
    stack_stopped,
    start,
    status,
    stop,
)

ACTIVE_ONLY = """\
Cluster Summary:
  * Current DC: red (version 2.1.5) - partition with quorum
  * Last updated: Mon May  4 11:00:00 2026
  * 2 nodes configured
  * 2 resource instances configured

Node List:
  * Online: [ blue red ]

Active Resources:
  * Resource Group: shop{flag}:
    * vip\t(ocf:heartbeat:IPaddr2):\t Started red
"""
SHOP = """\
node 1: red
node 2: blue
primitive vip ocf:heartbeat:IPaddr2 params ip=192.0.2.1
primitive web ocf:heartbeat:apache op monitor interval=10s
group shop vip web
property cib-bootstrap-options: stonith-enabled=true
"""


def state_lines(data):
    return [each.full_text for each in build_summary(data, findings_of(data), version="1").state_lines]


def test_a_status_that_ends_within_its_active_resources_proves_no_outage(read):
    data = read(files={"crm_mon.txt": ACTIVE_ONLY.format(flag=""), "crm_configure.txt": SHOP})
    assert present_state(data).is_down("web") is None
    assert state_lines(data)[0] == "May be down: 1 resource that the status does not name"
    assert "or the status is cut short" in findings_of(data)[0].title


@pytest.mark.parametrize(
    "text",
    [ACTIVE_ONLY.format(flag=" (1 member inactive)"), ACTIVE_ONLY.format(flag="") + "\nMigration Summary:\n"],
    ids=["the group is marked", "another section follows"],
)
def test_a_whole_list_of_active_resources_shows_that_the_others_are_down(read, text):
    data = read(files={"crm_mon.txt": text, "crm_configure.txt": SHOP})
    assert present_state(data).is_down("web") is True


def test_the_first_instance_of_a_clone_in_a_truncated_status_tells_nothing_of_the_clone(read):
    head = ACTIVE_ONLY.partition("Active")[0] + "Full List of Resources:\n  * Clone Set: db-clone [db] (promotable):\n"
    data = read(files={"crm_mon.txt": head + "    * db\t(ocf:heartbeat:pgsql):\t Stopped red (Monitoring)\n"})
    assert present_state(data).is_down("db") is None


def failed_action(operation, node, answer):
    return (
        f"* web_{operation} on {node} {answer}: call=22, status=complete, exitreason='',\n"
        "    last-rc-change='Mon May  4 10:01:40 2026', queued=0ms, exec=412ms\n"
    )


FOUND_STOPPED = failed_action("monitor_10000", "red", "'not running' (7)")
FAILED_STARTS = "".join(failed_action("start_0", node, "'unknown error' (1)") for node in ("red", "blue"))


def stopped_at(second, failures):
    return status(row("web", "Stopped"), second=second) + f"\nFailed Resource Actions:\n{failures}"


@pytest.mark.parametrize(
    ("second", "failures", "may_recover"),
    [(103, FOUND_STOPPED, True), (160, FOUND_STOPPED, False), (103, FAILED_STARTS, False)],
    ids=["just after the failure", "a minute later", "no node is left"],
)
def test_a_status_just_after_a_failure_may_show_a_recovery_under_way(read, second, failures, may_recover):
    lines = state_lines(read(files={"crm_mon.txt": stopped_at(second, failures)}))
    assert any("only 3 s after the failure" in text for text in lines) is may_recover


def test_a_stopped_resource_is_down_although_the_status_lists_no_nodes(read):
    excerpt = f"Full list of resources:\n\n{row('web', 'Stopped')}\nFailed Resource Actions:\n{FAILED_STARTS}\n"
    repeated = scheduler(1000, "Processing failed start of web on red: unknown error | rc=1")
    assert present_state(read(files={"paste.txt": excerpt + repeated})).is_down("web") is True


def test_a_timeout_of_unknown_length_does_not_keep_a_service_in_doubt(read):
    timed_out = controller(100, "red", "Result of monitor operation for web on red: Timed Out | key=web_monitor_10000")
    log = start(0) + timed_out + stop(101) + start(102)
    data = read(files={"red/messages": log, "red/crm_mon.txt": status(row("web", "Started red"), second=1300)})
    assert not any(text.startswith("In doubt") for text in state_lines(data))


PRIMARY_RESTARTS = (
    back(0, "blue")
    + result(100, "demote", resource="db")
    + stop(101, "db")
    + start(103, "db")
    + result(120, "promote", resource="db")
)


@pytest.mark.parametrize(("program", "is_certain"), [("pgsql", True), ("galera", False)])
def test_a_demotion_is_downtime_only_if_no_other_instance_may_be_promoted(read, program, is_certain):
    peer = controller(0, "blue", "State transition S_PENDING -> S_NOT_DC") + back(130, "red", "blue")
    log = PRIMARY_RESTARTS + agent(99, "ERROR: not ready", "db", program=program)
    data = read(files={"red/messages": log, "blue/messages": peer})
    assert bool(facts_of(data, FactKind.NOT_PROMOTED)) is is_certain
    assert all(outage.end.latest_us >= at(120) for outage in service_outages(data))


def test_a_clone_serves_until_the_last_of_its_primaries_is_demoted(read):
    logs = {}
    for node, second in (("red", 100), ("blue", 160)):
        logs[f"{node}/messages"] = back(0, node, node) + result(second, "demote", resource="db", node=node)
        logs[f"{node}/messages"] += result(second + 100, "promote", resource="db", node=node)
    [outage] = facts_of(read(files=logs), FactKind.NOT_PROMOTED)
    assert outage.begin.latest_us == at(160)


def test_an_instance_with_a_promotion_score_does_not_serve_before_it_is_promoted(read):
    score = line(1, "red", "pacemaker-attrd", "notice: Setting master-db[red]: (unset) -> 5")
    data = read(files={"red/messages": start(0, "db") + score + result(60, "monitor", resource="db")})
    assert Served.YES not in {segment.served for segment in resource_segments(data, "db")}


@pytest.mark.parametrize("has_lost_corosync", [True, False])
def test_a_node_has_not_left_cleanly_if_corosync_was_stopped_under_pacemaker(read, has_lost_corosync):
    log = start(0) + corosync(100, "red", "[MAIN  ] Node was shut down by a signal")
    if has_lost_corosync:
        log += line(100, "red", "pacemakerd", "crit: Lost connection to cluster layer, shutting down")
    [absence] = absences_of(read(files={"red/messages": log + stack_stopped(100, "red")}), "red")
    assert absence.onset is (Onset.LEFT if has_lost_corosync else Onset.REQUEST)


def requested(second, operation):
    return controller(second, "red", f"Requesting local execution of {operation} operation for web on red")


@pytest.mark.parametrize("is_dc", [True, False])
def test_a_stop_in_the_log_of_the_only_known_node_is_downtime_only_if_that_node_was_the_dc(read, is_dc):
    log = start(0)
    for second, operation in ((100, "stop"), (160, "start")):
        if is_dc:
            log += controller(second, "red", f"Initiating {operation} operation web_{operation}_0 locally on red")
        log += requested(second, operation) + result(second + 1, operation)
    assert bool(facts_of(read(files={"red/messages": log}), FactKind.DOWN)) is is_dc


@pytest.mark.parametrize(("failed_second", "since"), [(102.5, "10:01:40"), (160, "10:02:40")], ids=["at once", "later"])
def test_a_start_that_fails_its_first_check_does_not_end_the_time_since_which_a_service_is_down(
    read, failed_second, since
):
    log = start(0) + result(99.5, "monitor") + result(100, "monitor", 7) + stop(101) + start(102)
    log += result(failed_second, "monitor", 7) + stop(failed_second + 1)
    data = read(
        files={
            "red/messages": log,
            "red/crm_mon.txt": status(row("web", "Stopped"), second=200, nodes="Online: [ red ]"),
        }
    )
    assert since in state_lines(data)[0]


def test_beside_an_offline_node_a_whole_status_shows_that_an_unnamed_resource_does_not_run(read):
    text = ACTIVE_ONLY.format(flag="").replace("[ blue red ]", "[ red ]\n  * OFFLINE: [ blue ]")
    lines = state_lines(read(files={"crm_mon.txt": text + "\nMigration Summary:\n"}))
    assert "Also not running: 1 resource that the status does not name" in lines
