"""After the last step of a plan, no failure of the incident is left; and a clean-up comes first where it is enough."""

import pytest

from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.copies.replicated import replicated_resources
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.client_services import top_of
from ha_report.incidents.holds.all_holds import failure_bans_of
from ha_report.knowledge.actions import Verb
from ha_report.results.step import Purpose
from tests.support.all_cases import FIELD, OWN, each_case
from tests.support.cluster_data import planned
from tests.support.outputs import printed, unwrapped
from tests.support.timed_logs import CONTROLLER, line

STATUS = """\
Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5) - partition with quorum
  * Last updated: Mon May  4 11:00:00 2026

Node List:
  * Online: [ blue red ]

Full List of Resources:
  * pdu\t(stonith:fence_apc):\t Started red
  * web\t(ocf:heartbeat:Dummy):\t {web}
  * mail\t(ocf:heartbeat:Dummy):\t {mail}

Migration Summary:
{counts}
Failed Resource Actions:
{failures}"""
WEB_FAILED = ("web", "start", "blue", 1000000, "10:59:30")


def with_status(folder, *failures, web="Started red", mail="Started red"):
    """Write a status.  Each failure is a resource, an operation, a node, a fail count and a time."""
    counts, actions = [], []
    for name, operation, node, count, time in failures:
        counts.append(f"  * Node: {node}:\n    * {name}: migration-threshold=3 fail-count={count}\n")
        result = "not running" if "monitor" in operation else "error"
        actions.append(f"  * {name} {operation} on {node} returned '{result}' at Mon May  4 {time} 2026\n")
    text = STATUS.format(web=web, mail=mail, counts="".join(counts), failures="".join(actions))
    (folder / "crm_mon.txt").write_text(text)
    return folder


def clean_ups(plan):
    return [(each.resource, each.node) for step in plan for each in step.actions if each.verb is Verb.CLEAR_FAILURES]


@pytest.mark.parametrize(
    "other", [("pdu", "start", "blue", 1000000, "10:55:00"), ("mail", "5s-interval monitor", "red", 1, "10:55:00")]
)
def test_a_failure_beside_the_incident_is_cleared_too(tmp_path, other):
    assert sorted(clean_ups(planned(with_status(tmp_path, WEB_FAILED, other)))) == [other[:3:2], ("web", "blue")]


def test_a_failure_of_hours_before_is_left_alone(tmp_path):
    old = ("mail", "5s-interval monitor", "red", 1, "06:00:00")
    assert clean_ups(planned(with_status(tmp_path, WEB_FAILED, old))) == [("web", "blue")]


def test_a_fail_count_at_its_threshold_leaves_no_recovery_to_wait_for(tmp_path):
    def screen(count):
        failures = (
            ("web", "start", "blue", 1000000, "10:59:58"),
            ("web", "5s-interval monitor", "red", count, "10:59:55"),
        )
        return unwrapped(printed("show", with_status(tmp_path, *failures, web="Stopped")))

    assert "recovery may be under way" in screen(2)
    assert "recovery may be under way" not in screen(3)


def result(second, operation, node, outcome):
    return line(second, f"{CONTROLLER} Result of {operation} operation for shop on {node}: {outcome}", node)


def banned_from_both(folder, seconds_of_last_run):
    """Write the log of a service that died twice on node01, and then failed to start on node02."""
    died = 110 + seconds_of_last_run
    scheduler = "pacemaker-schedulerd[7]:  warning:"
    lines = [
        result(0, "start", "node01", "ok"),
        result(100, "monitor", "node01", "not running"),
        result(101, "stop", "node01", "ok"),
        result(110, "start", "node01", "ok"),
        result(died, "monitor", "node01", "not running"),
        line(died, f"{scheduler} Forcing shop away from node01 after 2 failures (max=2)", "node01"),
        result(died + 1, "stop", "node01", "ok"),
        result(died + 3, "start", "node02", "error"),
        line(died + 3, f"{scheduler} Forcing shop away from node02 after 1000000 failures (max=2)", "node01"),
        result(died + 4, "stop", "node02", "ok"),
        line(died + 90, f"{CONTROLLER} State transition S_TRANSITION_ENGINE -> S_IDLE", "node01"),
    ]
    (folder / "messages").write_text("\n".join(lines) + "\n")
    return planned(folder)


def test_a_clean_up_comes_first_where_the_service_had_restarted_well(tmp_path):
    plan = banned_from_both(tmp_path, 30)
    assert [clean_ups([step]) for step in plan if step.purpose is Purpose.RESTORE] == [[("shop", "node01")]]
    assert clean_ups(plan) == [("shop", "node01"), ("shop", "node02")]


STANDBY = line(50, "sudo:  ann : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/sbin/pcs node standby blue", "red")
DISK_ERROR = line(90, "kernel: blk_update_request: I/O error, dev sda, sector 2048", "blue")
OTHER_FAILURE = line(40, f"{CONTROLLER} Result of monitor operation for db on blue: not running", "blue")


@pytest.mark.parametrize(
    ("earlier", "is_ended"),
    [([STANDBY], True), ([], False), ([STANDBY, DISK_ERROR], False), ([OTHER_FAILURE, STANDBY], False)],
    ids=["set by ann", "of unknown age", "with a disk error", "after another service's failure"],
)
def test_a_standby_that_took_the_spare_away_ends_last_unless_it_may_be_meant_to_stay(tmp_path, earlier, is_ended):
    scheduler = "pacemaker-schedulerd[7]:  warning:"
    lines = [
        result(0, "start", "red", "ok"),
        *earlier,
        result(100, "monitor", "red", "not running"),
        result(101, "stop", "red", "ok"),
        result(110, "start", "red", "ok"),
        result(140, "monitor", "red", "not running"),
        line(140, f"{scheduler} Forcing shop away from red after 2 failures (max=2)", "red"),
        result(141, "stop", "red", "ok"),
    ]
    (tmp_path / "messages").write_text("\n".join(lines) + "\n")
    summary = STATUS.partition("Node List:")[0].replace("May  4 11:00:00", "Nov 23 00:04:00")
    status = f"{summary}Node List:\n  * Node blue: standby\n  * Online: [ red ]\n\n"
    (tmp_path / "crm_mon.txt").write_text(
        f"{status}Full List of Resources:\n  * shop\t(ocf:heartbeat:Dummy):\t Stopped\n"
    )
    plan = planned(tmp_path)
    assert clean_ups(plan[:1]) == [("shop", "red")]
    assert [step.spares for step in plan if any(each.name == "standby" for each in step.actions)] == (
        [("blue",)] if is_ended else []
    )


def test_a_service_that_its_first_monitor_found_dead_is_examined_first(tmp_path):
    assert not banned_from_both(tmp_path, 1)[0].is_clean_up


@each_case(["field/live/starts-then-dies"])
def test_a_service_that_dies_after_each_start_on_both_nodes_is_examined_first(case):
    assert not case.report.answer.plan[0].is_clean_up


def bans_left(data, answer):
    """Yield the bans after failures in the answer's incident that no step lifts.

    A copy of replicated data may have to stay stopped.  A node that restarts forgets its failures.
    """
    incident = next((each for each in incidents_of(data) if each.number == answer.incident), None)
    failed = {(fact.resource, fact.node) for fact in incident.troubles if fact.resource} if incident else set()
    steps = [each for step in answer.plan for each in (step, *step.stands_for)]
    actions = {*step.actions for step in steps}
    for name, node in sorted(failed, key=str):
        if name in replicated_resources(data) or all(ban.node != node for ban in failure_bans_of(data, name)):
            continue
        local = (action for action in actions if action.node in (None, node))
        if not any(lifts_ban(data, action, name) for action in local):
            yield f"{name} on {node}"


def lifts_ban(data, action, name):
    if action.verb in (Verb.CLEAR_FAILURES, Verb.REPROBE, Verb.DELETE_RESOURCE):
        is_own = action.resource in (None, *name_and_parent_names(data, name))
        return is_own or top_of(data, action.resource) == top_of(data, name)
    return action.verb in (Verb.STOP_NODE, Verb.FENCE, Verb.CONFIRM_OFF)


@each_case([*OWN, *FIELD])
@pytest.mark.long
def test_no_plan_leaves_a_ban_after_a_failure_of_its_incident(case):
    assert case.data is None or [*bans_left(case.data, case.report.answer)] == []
