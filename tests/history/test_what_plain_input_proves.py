"""What a syslog and one crm_mon prove about an outage without a CIB, and where the proof ends."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause
from ha_report.history.final_resources import final_resources
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.service_state import service_state
from ha_report.results.step import commands_in
from tests.support.excerpts import controller, fenced, line, lost, result, row, seconds, start, status, stop

SUMMARY = """\
Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5) - partition with quorum
  * Last updated: Mon May  4 10:10:00 2026
  * Last change:  Mon May  4 {changed} 2026 by {user} on red
  * 2 nodes configured
  * {count}

Node List:
  * Online: [ blue red ]

Active Resources:
  * {active}
"""
FENCE = "fence\t(stonith:fence_virsh):\t Started red"


def crm_mon(count, active="No active resources", changed="10:05:00", user="root via crm_resource"):
    return {"crm_mon.txt": SUMMARY.format(count=count, active=active, changed=changed, user=user)}


def fail_count(second, operation, value="1", node="red", writer="red"):
    return line(
        second, writer, "pacemaker-attrd", f"notice: Setting fail-count-web#{operation}[{node}]: (unset) -> {value}"
    )


def plan(second, text, node="red"):
    return line(second, node, "pacemaker-schedulerd", f"notice: Actions: {text}")


def begin_of_outage(data):
    [outage] = facts_of(data, FactKind.DOWN)
    return tuple(map(seconds, outage.begin))


@pytest.mark.parametrize(
    ("naming", "earliest"),
    [
        (fail_count(300.1, "monitor_5000"), 294),
        (
            controller(1, "red", "Initiating monitor operation web_monitor_20000 locally on red")
            + result(2, "monitor"),
            278,
        ),
        (controller(-1, "red", "Initiating monitor operation web_monitor_0 locally on red"), 0),
        (controller(1, "red", "Initiating monitor operation db_monitor_5000 locally on red"), 0),
    ],
    ids=["fail count", "request", "probe", "other resource"],
)
def test_a_line_that_names_the_interval_of_the_monitor_bounds_the_outage(read, naming, earliest):
    lines = sorted([start(0), naming, result(300, "monitor", 7), stop(301), start(302)])
    assert begin_of_outage(read(*lines)) == (earliest, 300)


def test_the_stop_after_a_failed_start_is_no_copy_of_the_stop_just_before_it(read):
    data = read(start(0), stop(10.1), result(10.3, "start", 1), stop(10.5))
    assert final_resources(data).location("web").stopped == ("red",)


@pytest.mark.parametrize(("monitor_rc", "is_down"), [(7, True), (1, None)])
def test_a_failed_stop_does_not_revive_what_a_monitor_found_not_running(read, monitor_rc, is_down):
    final = final_resources(read(start(0), result(300, "monitor", monitor_rc), result(301, "stop", 1)))
    assert (final.is_down("web"), final.is_stopped("web")) == (is_down, None)


@pytest.mark.parametrize(
    ("log_of_blue", "is_unclean", "is_down"),
    [("blue/messages", False, True), (None, False, None), ("blue/messages", True, None)],
)
def test_what_ran_on_an_unfenced_node_is_down_only_if_its_own_log_falls_silent(read, log_of_blue, is_unclean, is_down):
    requested = controller(0, "red", "Initiating start operation web_start_0 on blue")
    monitored = controller(2, "red", "Initiating monitor operation web_monitor_5000 on blue")
    probed = result(-1, "probe", 7)
    files = {"red/messages": probed + requested + monitored + lost(300, "blue") + controller(400, "red", "Quorum lost")}
    if log_of_blue:
        files[log_of_blue] = start(1, node="blue")
    if is_unclean:
        nodes = "Node blue: UNCLEAN (offline)\nOnline: [ red ]"
        files["red/crm_mon.txt"] = status(row("web", "Started blue (UNCLEAN)"), second=400, nodes=nodes)
    final = final_resources(read(files=files))
    assert (final.is_down("web"), final.is_stopped("web")) == (is_down, None)


@pytest.mark.parametrize(("start_rc", "is_down"), [(0, True), (1, None)], ids=["taken over", "never taken over"])
def test_a_takeover_ends_the_doubt_about_the_copy_on_an_unfenced_node(read, start_rc, is_down):
    requested = controller(0, "red", "Initiating start operation web_start_0 on blue")
    monitored = controller(2, "red", "Initiating monitor operation web_monitor_5000 on blue")
    log = requested + monitored + lost(300, "blue") + result(302, "start", start_rc) + stop(350)
    final = final_resources(read(files={"red/messages": log}))
    assert (final.is_down("web"), final.is_stopped("web")) == (is_down, None)


def taken_over_from_dc(read, *lines):
    """Return the outages in the log of red, which starts web after blue, the DC, is gone."""
    probed = controller(0, "red", "Result of probe operation for web on red: 7 (not running)")
    data = read(probed, *lines, plan(341, "Start      web     ( red )"), start(342))
    return facts_of(data, FactKind.DOWN, FactKind.UNSEEN)


def test_fail_counts_date_an_outage_on_a_fenced_dc_whose_log_is_missing(read):
    counts = fail_count(300, "monitor_5000", node="blue"), fail_count(301, "stop_0", "INFINITY", node="blue")
    [outage] = taken_over_from_dc(read, *counts, fenced(303, "blue"), lost(340, "blue"))
    assert (outage.kind, outage.node, seconds(outage.begin.earliest_us)) == (FactKind.DOWN, "blue", 294)


def test_a_fail_count_shows_that_a_resource_was_on_a_lost_dc(read):
    [outage] = taken_over_from_dc(read, fail_count(100, "monitor_5000", node="blue"), lost(340, "blue"))
    assert (outage.node, outage.stop_cause) == ("blue", StopCause.LOST_NODE)


@pytest.mark.parametrize("operation", ["start_0", "monitor_0"])
def test_a_failed_start_or_probe_does_not_show_that(read, operation):
    assert taken_over_from_dc(read, fail_count(100, operation, node="blue"), lost(340, "blue")) == []


RAN_AND_STOPPED = (start(0), start(1, "db"), stop(300, "db"), stop(301))


@pytest.mark.parametrize(
    "files",
    [
        crm_mon("2 resource instances configured (2 DISABLED)"),
        crm_mon("3 resource instances configured (2 DISABLED)", FENCE),
    ],
    ids=["alone", "beside a fence device"],
)
def test_resources_are_disabled_if_the_status_counts_all_that_it_leaves_out_as_disabled(read, files):
    data = read(*RAN_AND_STOPPED, files=files)
    state = service_state(data)
    assert (state.outages, state.disabled) == ((), ("db", "web"))
    [finding] = [finding for finding in findings_of(data) if finding.rule == "start-refused"]
    assert (finding.severity, finding.claim.resources) == ("error", ("db", "web"))
    assert "2 DISABLED" in finding.evidence[0].text
    assert list(commands_in(finding.steps))[-1].blanks == ("NAME",)


def test_disabled_resources_beside_a_running_service_are_a_notice(read):
    files = crm_mon("3 resource instances configured (2 DISABLED)", "mail\t(ocf:heartbeat:postfix):\t Started red")
    findings = findings_of(read(*RAN_AND_STOPPED, files=files))
    assert [finding.severity for finding in findings if finding.rule == "start-refused"] == ["notice"]


@pytest.mark.parametrize(
    "count",
    [
        "2 resource instances configured (1 DISABLED)",
        "1 resource instance configured (1 DISABLED)",
        "2 resources configured (2 DISABLED)",
    ],
    ids=["only one of them", "one was deleted", "a version that counts twice"],
)
def test_no_resource_is_called_disabled_if_the_count_leaves_it_open(read, count):
    assert service_state(read(*RAN_AND_STOPPED, files=crm_mon(count))).disabled == ()


@pytest.mark.parametrize(
    ("changed", "user", "incidents"),
    [
        ("10:05:00", "root via crm_resource", 0),
        ("10:04:00", "root via crm_resource", 1),
        ("10:05:01", "root via crm_resource", 1),
        ("10:05:00", "hacluster via crmd", 1),  # the cluster itself
        ("10:05:00", "hacluster via crm_resource", 0),  # someone in a web interface
    ],
)
def test_a_move_is_planned_work_if_it_follows_the_last_change_of_the_status_at_once(read, changed, user, incidents):
    files = crm_mon("1 resource instance configured", "web\t(ocf:heartbeat:apache):\t Started blue", changed, user)
    moved = plan(300.7, "Move       web     ( red -> blue )"), stop(300.9), start(301.2, node="blue")
    assert len(incidents_of(read(start(0), *moved, files=files))) == incidents
