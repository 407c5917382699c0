"""A node on which a service ran well until a standby or a ban is the first way back, and the repair follows."""

import pytest

from ha_report import demo
from ha_report.knowledge.actions import Verb
from ha_report.results.step import Purpose, StepKind
from tests.incidents.bundle_forms import logs_with_status
from tests.plan.typed_outages import BAN, STANDBY, changes, stopped, sudo
from tests.support.all_cases import STAGED
from tests.support.cluster_data import copied, planned, unpack_archives
from tests.support.timed_logs import CONTROLLER, line, started, write


def crashed(second):
    result = line(second, f"{CONTROLLER} Result of monitor operation for shop on node01: not running")
    return [result, *stopped(second + 1), *started(second + 3)]


def outage(folder, command, *, before=None, after=(), result="error", agent="Dummy", failed=(), spare=""):
    """Return the plan after `command` took shop off node01, and shop failed to start on node02."""
    log = [*(started(60) if before is None else before), sudo(3600, command), *(stopped(3601) if before != [] else ())]
    log += [*started(3605, "node02", result), *after]
    status = [
        "Cluster Summary:",
        "  * Current DC: node01 (version 2.1.5) - partition with quorum",
        "  * Last updated: Mon Nov 23 01:05:00 2026",
        "Node List:",
        *(
            ["  * Node node01: standby", "  * Online: [ node02 ]"]
            if command == STANDBY
            else [f"  * Online: [ node01 node02 {spare} ]"]
        ),
        "Full List of Resources:",
        f"  * shop\t(ocf:heartbeat:{agent}):\t Stopped",
        "Migration Summary:",
        "  * Node: node02:",
        "    * shop: migration-threshold=1000000 fail-count=1000000",
        "Failed Resource Actions:",
        f"  * shop start on node02 returned '{result}' at Mon Nov 23 01:00:07 2026",
        *failed,
    ]
    return planned(write(folder, {"messages": log, "crm_mon.txt": status}))


def test_the_standby_is_ended_before_a_known_fault_of_the_other_node_is_repaired():
    plan = planned(demo.path("outage"))
    assert changes(plan, Purpose.RESTORE) == [(Verb.SET_NODE_ATTRIBUTE, "node01")]
    assert "oncall set the standby at 04:30:44; until then, shop ran there" in plan[0].sentence
    assert [verb for verb, _ in changes(plan, Purpose.REPAIR)] == [Verb.CHANGE_MACHINE, Verb.CLEAR_FAILURES]


@pytest.mark.parametrize(("command", "verb"), [(STANDBY, Verb.SET_NODE_ATTRIBUTE), (BAN, Verb.CLEAR_BANS)])
def test_the_step_names_who_closed_the_node_and_when(tmp_path, command, verb):
    plan = outage(tmp_path, command)
    assert changes(plan, Purpose.RESTORE) == [(verb, "node01")]
    assert "mira set the" in plan[0].sentence
    assert "at 01:00:00; until then, shop ran there" in plan[0].sentence


@pytest.mark.parametrize("lifting", ["pcs resource clear shop", "pcs constraint remove cli-ban-shop-on-node01"])
def test_a_ban_that_a_later_command_has_lifted_gets_no_step(tmp_path, lifting):
    plan = outage(tmp_path, BAN, after=[sudo(3700, lifting)])
    assert (Verb.CLEAR_BANS, "node01") not in changes(plan, Purpose.RESTORE)


def test_a_ban_without_a_node_is_lifted_although_the_log_lacks_the_run_that_it_ended(tmp_path):
    assert changes(outage(tmp_path, BAN, before=[]), Purpose.RESTORE) == [(Verb.CLEAR_BANS, "node01")]


def test_a_ban_that_may_be_from_either_of_two_nodes_is_lifted_on_both(tmp_path):
    plan = outage(tmp_path, BAN, before=[], spare="node03")
    assert changes(plan, Purpose.RESTORE) == [(Verb.CLEAR_BANS, None)]
    assert "node01" not in plan[0].sentence


def test_a_service_is_not_said_to_have_run_on_a_node_that_only_stood_by(tmp_path):
    first, *_ = outage(tmp_path, STANDBY, before=[])
    assert first.sentence.endswith("mira set the standby at 01:00:00:")


def test_a_node_that_was_put_in_standby_because_the_service_kept_failing_there_is_no_way_back(tmp_path):
    failed = ["  * shop 10s-interval monitor on node01 returned 'not running' at Mon Nov 23 00:59:00 2026"]
    before = [*started(60), *crashed(3480), *crashed(3540)]
    plan = outage(tmp_path, STANDBY, before=before, failed=failed)
    assert changes(plan, Purpose.RESTORE) == [(Verb.CLEAR_FAILURES, "node02")]


def test_after_a_fatal_error_the_faulty_node_is_banned_until_it_is_repaired(tmp_path):
    plan = outage(tmp_path, STANDBY, result="not configured", agent="IPaddr2")
    restoring = [(Verb.SET_NODE_ATTRIBUTE, "node01"), (Verb.BAN, "node02"), (Verb.CLEAR_FAILURES, "node02")]
    assert changes(plan, Purpose.RESTORE) == restoring
    assert changes(plan, Purpose.REPAIR) == [(Verb.SET_PARAMETER, None), (Verb.CLEAR_BANS, "node02")]


def test_a_clean_up_that_only_searches_precede_demands_a_repair(tmp_path):
    plan = outage(tmp_path, STANDBY)
    [clean_up] = [step for step in plan if step.is_clean_up]
    assert plan[plan.index(clean_up) - 1].kind is StepKind.SEARCH
    assert "Repair the cause first" in clean_up.full_sentence


def test_a_clean_up_that_follows_a_repair_demands_none():
    [clean_up] = [step for step in planned(demo.path("outage")) if step.is_clean_up]
    assert "Repair the cause first" not in clean_up.full_sentence


def test_a_standby_is_ended_although_the_failure_that_closed_the_other_node_is_of_an_earlier_incident(tmp_path):
    with copied(STAGED["incidents/old-fail-count-then-standby"]) as folder:
        unpack_archives(folder)
        [bundle] = {status.parent.parent for status in folder.rglob("crm_mon.txt")}
        parts = dict(logs_with_status(bundle, tmp_path))
    assert changes(planned(parts["node02"]), Purpose.RESTORE) == [(Verb.SET_NODE_ATTRIBUTE, "node02")]
