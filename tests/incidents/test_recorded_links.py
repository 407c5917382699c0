"""Troubles share an incident, and a stop counts as planned, only on a recorded link.  Nearness in time is none."""

import pytest

from ha_report.common.times import SECOND
from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.client_services import family_of
from tests.incidents.agreement import listing_of
from tests.incidents.pacemaker_lines import idle, plan, result, said
from tests.incidents.small_cluster import cluster, edit, fenced, lost, recovery, standby
from tests.support.all_cases import Diagnosed
from tests.support.timed_logs import at, line, logs

NAMES = ("disk", "shop", "mail")
CALCULATED = "Calculated transition 5, saving inputs in /var/lib/pacemaker/pengine/pe-input-3.bz2"
COLOCATION = (
    '++ /cib/configuration/constraints:  <rsc_colocation rsc="store" with-rsc="disk" score="INFINITY" id="together"/>'
)


def log_alone(folder, *lines):
    return logs(folder, {"messages": sorted([*(result(0, "start", name=name) for name in NAMES), *lines, idle(2000)])})


def transition(second, *actions):
    return [*(plan(second, action) for action in actions), said(second + 0.01, CALCULATED, "schedulerd")]


def restart(second, name, back):
    return [result(second, "stop", name=name), result(back, "start", name=name)]


def target_role(second, name, role, kind="primitive"):
    path = f"/cib/configuration/resources/{kind}[@id='{name}']/meta_attributes[@id='{name}-meta_attributes']"
    return edit(second, f"+  {path}/nvpair[@id='{name}-meta_attributes-target-role']:  @value={role}")


def resources_of(rows):
    return [sorted({fact.resource for fact in row.facts if fact.resource}) for row in rows]


def test_two_failures_seconds_apart_are_two_incidents(tmp_path):
    with log_alone(tmp_path, *recovery(600, "shop"), *recovery(610, "mail")) as data:
        assert resources_of(incidents_of(data)) == [["shop"], ["mail"]]


def test_the_schedulers_reason_makes_two_resources_a_family(tmp_path):
    reason = plan(100, "Restart shop ( blue ) due to required disk start")
    with log_alone(tmp_path, reason, *recovery(600, "shop"), *recovery(610, "disk", "not running")) as data:
        assert family_of(data, "shop") == family_of(data, "disk") != family_of(data, "mail")
        assert resources_of(incidents_of(data)) == [["disk", "shop"]]


@pytest.mark.parametrize(("node", "is_family"), [("red", True), ("blue", False)])
def test_a_pending_start_that_follows_a_failed_resource_to_another_node_shows_a_colocation(tmp_path, node, is_family):
    first = transition(100, "Start disk ( blue )", "Start shop ( blue )")
    second = transition(102, "Recover disk ( blue -> red )", f"Start shop ( {node} )")
    with log_alone(tmp_path, *first, *second) as data:
        assert (family_of(data, "shop") == family_of(data, "disk")) is is_family


def failure_of_group():
    return [result(600, "monitor", "error", "disk"), *restart(601, "shop", 606), *restart(603, "disk", 604)]


def test_what_one_transition_moves_is_one_incident(tmp_path):
    moves = transition(600.5, "Recover disk ( blue )", "Restart shop ( blue )")
    with log_alone(tmp_path, *failure_of_group(), *moves) as data:
        assert resources_of(incidents_of(data)) == [["disk", "shop"]]


def test_a_stop_by_another_transition_is_no_part_of_an_outage(tmp_path):
    failure = [result(600, "monitor", "error", "disk"), *transition(600.5, "Recover disk ( blue )")]
    other = [*transition(620, "Restart mail ( blue )"), *restart(621, "mail", 623)]
    with log_alone(tmp_path, *failure, *restart(601, "disk", 640), *other) as data:
        assert resources_of(incidents_of(data)) == [["disk"], ["mail"]]


def test_a_requested_move_is_no_part_of_the_recovery_that_it_interrupts(tmp_path):
    failure = [result(600, "monitor", "error", "disk"), *transition(600.5, "Recover disk ( blue )")]
    request = said(609, "Transition 5 aborted by rsc_location.cli-prefer-mail 'create': Configuration change")
    both = transition(610, "Start disk ( blue )", "Move mail ( blue -> red )")
    with log_alone(tmp_path, *failure, *restart(601, "disk", 612), request, *both, *restart(611, "mail", 615)) as data:
        assert resources_of(incidents_of(data))[0] == ["disk"]


def test_a_group_is_one_incident_in_the_log_of_a_node_that_is_not_the_dc(tmp_path):
    with log_alone(tmp_path, *failure_of_group(), *restart(615, "mail", 617)) as data:
        assert resources_of(incidents_of(data)) == [["disk", "shop"], ["mail"]]


def test_the_death_of_corosync_is_apart_from_a_failure_that_was_over(tmp_path):
    failure = [result(600, "monitor", "error", "mail"), result(601, "stop", name="mail")]
    death = line(615, "systemd[1]: corosync.service: Main process exited, code=killed, status=11/SEGV", "blue")
    orphaned = line(615.1, "pacemakerd[8]:  error: Connection to the CPG API failed: Library error (2)", "blue")
    moved = result(602, "start", name="mail", node="red")
    with cluster(tmp_path, *failure, moved, death, orphaned, *lost(618, "blue", "red")) as data:
        first, second = incidents_of(data)
    assert [fact.kind for fact in first.troubles] == [FactKind.FAILED]
    assert FactKind.DAEMON_DIED in {fact.kind for fact in second.troubles}


@pytest.mark.parametrize(("stopped", "count"), [("shop mail", 1), ("shop", 2)])
def test_one_command_that_breaks_two_services_is_one_incident(tmp_path, stopped, count):
    command = line(595, f"sudo[7]:    anna : PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl stop {stopped}", "blue")
    units = [f"primitive {name} systemd:{name} op monitor interval=30s" for name in ("shop", "mail")]
    lines = [result(0, "start", name=name) for name in ("shop", "mail")]
    lines += [command, *recovery(600, "shop", "not running"), *recovery(612, "mail", "not running")]
    with logs(tmp_path, {"messages": lines, "crm_configure.txt": ["node 1: blue", *units]}) as data:
        assert len(incidents_of(data)) == count


def test_a_move_that_was_requested_during_an_outage_belongs_to_its_incident(tmp_path):
    failure = [result(600, "monitor", "error", "mail"), *restart(601, "mail", 620)]
    move = [*transition(620.5, "Move mail ( blue -> red )"), result(621, "stop", name="mail")]
    with cluster(
        tmp_path, *failure, *standby(610, "blue"), *move, result(623, "start", name="mail", node="red")
    ) as data:
        [incident] = incidents_of(data)
        assert len(incident.outages) == 2
        assert not any(work.outages for work in planned_work_of(data))


def disabling(name, kind="primitive"):
    stops = transition(600.2, *(f"Stop {each} ( blue ) due to node availability" for each in ("disk", "shop")))
    starts = transition(700.2, "Start disk ( blue )", "Start shop ( blue )")
    requests = [*target_role(600, name, "Stopped", kind), *target_role(700, name, "Started", kind)]
    return [*requests, *stops, *starts, *restart(601, "shop", 702), *restart(602, "disk", 701)]


def test_what_stops_with_a_disabled_group_is_planned(tmp_path):
    with log_alone(tmp_path, *disabling("store", "group")) as data:
        assert not incidents_of(data)
        assert resources_of(planned_work_of(data)) == [["disk", "shop"]]


def test_the_intent_is_not_known_for_what_stops_with_another_resource(tmp_path):
    with log_alone(tmp_path, *disabling("disk")) as data:
        [incident] = incidents_of(data)
        assert resources_of([incident, *planned_work_of(data)]) == [["shop"], ["disk"]]
        assert incident.may_be_planned
        assert "whether that was meant" in Diagnosed(tmp_path, data).report.incidents[0].title


def test_a_logged_colocation_shows_a_side_effect(tmp_path):
    with log_alone(tmp_path, *edit(300, COLOCATION), *disabling("disk")) as data:
        [incident] = incidents_of(data)
    assert incident.request.resource == "disk"
    assert not incident.may_be_planned


def test_a_stop_that_only_came_near_a_request_is_not_planned(tmp_path):
    with log_alone(tmp_path, *target_role(600, "mail", "Started"), *restart(605, "shop", 607)) as data:
        [incident] = incidents_of(data)
        assert not planned_work_of(data)
    assert incident.request is None
    assert incident.may_be_planned


def test_a_stop_that_may_have_been_asked_for_only_widens_the_downtime_of_the_failed_start_after_it(tmp_path):
    stop = [*transition(600, "Stop mail ( blue ) due to node availability"), result(601, "stop", name="mail")]
    starts = [*transition(700, "Start mail ( blue )"), result(701, "start", "error", "mail")]
    with cluster(tmp_path, *stop, *starts, *restart(702, "mail", 710), idle(800)) as data:
        total = max(listing_of(data).downtimes, key=lambda length: length.latest_us)
    assert total.earliest_us <= 10 * SECOND < 109 * SECOND <= total.latest_us


def repeated(second, operation, outcome, node):
    text = f"Unexpected result ({outcome}) was recorded for {operation} of shop on {node} at Nov 23 00:05:00 2026"
    return [said(second, text, "schedulerd"), said(second + 0.01, CALCULATED, "schedulerd")]


@pytest.mark.parametrize("outcome", ["not running", "error"])
@pytest.mark.parametrize("first_line", [330, 900], ids=["seconds before the log", "minutes before the log"])
def test_a_failure_that_the_scheduler_only_repeats_opens_no_outage(tmp_path, outcome, first_line):
    loss = [*lost(1000, "red", "blue"), *transition(1000.5, "Move shop ( red -> blue )"), fenced(1005, "red", "blue")]
    lines = [*repeated(first_line, "monitor", outcome, "red"), *loss, result(1010, "start")]
    with logs(tmp_path, {"messages": lines}) as data:
        [incident] = (each for each in incidents_of(data) if each.outages)
    assert FactKind.FAILED not in {fact.kind for fact in incident.troubles}
    assert incident.downtimes["shop"].earliest_us <= 10 * SECOND


@pytest.mark.parametrize(("has_run", "begin"), [(True, 400), (False, 300)])
def test_a_failed_start_before_the_log_belongs_to_the_next_unless_the_resource_ran(tmp_path, has_run, begin):
    run = [result(400, "monitor", "not running"), result(401, "stop")] if has_run else []
    lines = [*repeated(320, "start", "error", "red"), *run, result(405, "start", "error")]
    with logs(tmp_path, {"messages": lines}) as data:
        assert incidents_of(data)[-1].troubles[0].time_us == at(begin)


@pytest.mark.parametrize("pause", [0.6, 1])
def test_each_quick_restart_counts_in_a_log_without_call_ids(tmp_path, pause):
    steps = (0, "monitor", "not running"), (0.1, "stop", "ok"), (0.2, "start", "ok")
    lines = [result(600 + turn * pause + delay, *step) for turn in range(4) for delay, *step in steps]
    with log_alone(tmp_path, *lines) as data:
        assert len(data.failed_operations) == 4


def test_the_clean_up_of_another_service_is_no_repair(tmp_path):
    sudo = "sudo[7]:    anna : PWD=/ ; USER=root ; COMMAND=/usr/sbin/crm_resource --cleanup --resource"
    lines = [result(600, "monitor", "error", "mail"), result(601, "stop", name="mail")]
    for second, node in ((602, "blue"), (604, "red")):
        lines += [result(second, "start", "error", "mail", node), result(second + 1, "stop", name="mail", node=node)]
        lines.append(
            said(second + 1.5, f"Forcing mail away from {node} after 1000000 failures (max=1000000)", "schedulerd")
        )
    lines += [line(700, f"{sudo} mail", "blue"), line(700.5, f"{sudo} shop", "blue"), result(701, "start", name="mail")]
    with cluster(tmp_path, *lines) as data:
        assert "--resource mail" in Diagnosed(tmp_path, data).report.incidents[0].recovery.text
