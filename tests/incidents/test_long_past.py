"""In a log of many days, each outage keeps its own bounds."""

import pytest

from ha_report.common.times import SECOND
from ha_report.history.operations.folded_failures import failures_at
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.service_downtime import service_outages
from tests.support.excerpts import (
    controller,
    corosync,
    fenced,
    line,
    lost,
    result,
    row,
    scheduler,
    stack_started,
    start,
    status,
    stop,
)

DAY = 86400
ON_RED = {"red/crm_mon.txt": status(row("web", "Started red"), second=2 * DAY)}


def request(second, operation, node, interval=0, action=None):
    return controller(second, "red", f"Initiating {action or operation} operation web_{operation}_{interval} on {node}")


def transition_ended(second):
    counts = "Complete=3, Pending=0, Fired=0, Skipped=0, Incomplete=0, Source=/var/lib/pacemaker/pengine/pe-input-1.bz2"
    return controller(second, "red", f"Transition 1 ({counts}): Complete")


def fail_count(second, node, change, operation="start_0"):
    return line(second, "red", "pacemaker-attrd", f"notice: Setting fail-count-web#{operation}[{node}]: {change}")


def sudo(second, command):
    return line(second, "red", "sudo", f" mira : PWD=/home/mira ; USER=root ; COMMAND=/usr/sbin/{command}")


def lengths(data):
    return [tuple(each and round(each / SECOND) for each in outage.length) for outage in service_outages(data)]


def test_a_fail_count_that_is_cleared_during_a_start_does_not_hide_the_start(read):
    on_blue = request(20, "start", "blue"), fail_count(20.5, "blue", "INFINITY -> (unset)"), transition_ended(21)
    back = request(DAY, "stop", "blue"), transition_ended(DAY + 1), start(DAY + 2)
    data = read(transition_ended(0), start(1), stop(10), *on_blue, *back, files=ON_RED)
    assert lengths(data) == [(10, 11), (1, 2)]


def test_a_monitor_had_passed_until_it_was_cancelled(read):
    first = start(0), request(1, "monitor", "red", 5000), result(1.1, "monitor")
    cancelled = request(DAY, "monitor", "red", 5000, "cancel")
    found = request(DAY + 20, "monitor", "red", 5000), result(DAY + 20.1, "monitor", 7), stop(DAY + 21), start(DAY + 22)
    assert lengths(read(*first, cancelled, *found, files=ON_RED)) == [(2, 28)]


def test_a_monitor_that_fails_at_once_does_not_show_that_the_service_ran_just_before(read):
    asked = controller(600, "red", "Requesting local execution of monitor operation for web on red")
    found = result(600.1, "monitor", 7), fail_count(600.2, "red", "(unset) -> 1", "monitor_5000"), stop(601), start(602)
    [(_, most)] = lengths(read(start(0), result(1, "monitor"), asked, *found, files=ON_RED))
    assert most > 590


def test_a_failure_on_a_peer_counts_although_the_resource_has_failed_here_before(read):
    here = result(0, "start", 1), stop(1), fail_count(60, "red", "INFINITY -> (unset)")
    data = read(*here, fail_count(DAY, "blue", "(unset) -> INFINITY"), start(DAY + 5), files=ON_RED)
    assert [failure.operation for failure in failures_at(data, "web", "blue")] == ["start"]


def test_a_count_that_is_logged_again_after_a_split_is_no_new_failure(read):
    rejoin = lost(DAY - 60, "blue"), controller(DAY, "red", "Node blue state is now member")
    data = read(result(0, "start", 1), stop(1), *rejoin, fail_count(DAY + 1, "blue", "(unset) -> 1"), files=ON_RED)
    assert not failures_at(data, "web", "blue")


@pytest.mark.parametrize(
    ("own_lines", "least"),
    [
        pytest.param([result(1.5, "start", node="blue")], 42, id="its log falls silent"),
        pytest.param([result(1.5, "start", node="blue"), result(130, "monitor", node="blue")], 2, id="it lives on"),
        pytest.param([], 0, id="its log is missing"),
    ],
)
def test_the_services_of_a_fenced_node_are_down_from_when_its_own_log_fell_silent(read, own_lines, least):
    started = transition_ended(0), request(1, "start", "blue"), transition_ended(2)
    silent = corosync(100, "red", "[TOTEM ] A processor failed, forming new configuration."), lost(105, "blue")
    data = read(*started, *own_lines[:1], *silent, *own_lines[1:], fenced(140, "blue"), start(142), files=ON_RED)
    assert lengths(data)[0][0] == least


def test_the_log_of_a_node_that_was_fenced_for_a_failed_stop_tells_one_incident_without_the_boot(read):
    failed = result(100, "monitor", 7), result(101, "stop", 1)
    request = controller(102, "red", "Requesting fencing (reboot) of node red")
    probes = result(161, "probe", 7), result(161, "probe", 7, "db")
    shown = {"red/crm_mon.txt": status(row("web", "Started blue"), row("db", "Started blue"), second=DAY)}
    data = read(start(0), start(1, "db"), *failed, request, stack_started(155, "red"), *probes, files=shown)
    assert len(incidents_of(data)) == 1


@pytest.mark.parametrize(("is_cleaned_up", "count"), [(True, 2), (False, 1)])
def test_a_member_that_waits_in_a_group_ties_no_repaired_failure_to_that_of_today(read, is_cleaned_up, count):
    failed = stop(101, "app"), stop(102), result(103, "start", 1), stop(104)
    counts = [fail_count(103.1, "red", "(unset) -> INFINITY")]
    if is_cleaned_up:
        counts.append(fail_count(120, "red", "INFINITY -> (unset)"))
    today = fail_count(2 * DAY - 5, "blue", "(unset) -> INFINITY"), result(2 * DAY - 4, "start", 1), stop(2 * DAY - 3)
    group = f" Resource Group: shop\n    {row('web', 'Stopped')}    {row('app', 'Stopped')}"
    shown = {"red/crm_mon.txt": status(group, second=2 * DAY, dc="blue")}
    data = read(start(0), start(1, "app"), *failed, *counts, *today, files=shown)
    assert len(incidents_of(data)) == count


@pytest.mark.parametrize(("name", "is_planned"), [("extra", True), ("other", False)])
def test_a_restart_for_a_new_member_of_the_group_is_planned(read, name, is_planned):
    plan = scheduler(101, "Actions: Start      extra   ( red )")
    plan += scheduler(101, "Actions: Restart    web     ( red )  due to required extra start")
    plan += scheduler(101.1, "Calculated transition 2, saving inputs in /var/lib/pacemaker/pengine/pe-input-2.bz2")
    command = sudo(100, f"pcs resource create {name} ocf:heartbeat:Dummy")
    data = read(transition_ended(0), start(1), command, plan, stop(102), start(102.5, "extra"), start(103))
    assert (len(planned_work_of(data)), len(incidents_of(data))) == ((1, 0) if is_planned else (0, 1))
