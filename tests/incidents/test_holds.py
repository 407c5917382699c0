"""One list says what keeps a service off each node, whether a status, a log or only sudo's line tells of it."""

import pytest

from ha_report.cluster.config.constraint_graph import constraints, is_for_promoted_role
from ha_report.cluster.event_lookups import quotes
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.holds.all_holds import hold_of, holds_of, lasting_holds
from ha_report.incidents.holds.changes_behind import change_that_ended
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.service_records import service_records
from ha_report.knowledge.actions import Verb
from tests.plan.typed_outages import stopped, sudo
from tests.support.all_cases import OWN, each_case
from tests.support.cluster_data import data_of
from tests.support.outputs import printed
from tests.support.timed_logs import CONTROLLER, line, write


def result(second, operation, node, outcome="ok", resource="shop"):
    return line(second, f"{CONTROLLER} Result of {operation} operation for {resource} on {node}: {outcome}", node)


def files(folder, *log, state="Started node01", spare="Online: [ node02 ]", more=()):
    status = [
        "Current DC: node01 (version 2.1.5) - partition with quorum",
        "Last updated: Mon Nov 23 03:00:00 2026",
        "Online: [ node01 ]",
        spare,
        "Full List of Resources:",
        f" shop\t(ocf:heartbeat:Dummy):\t {state}",
        *more,
    ]
    return write(folder, {"messages": [result(60, "start", "node01"), *log], "crm_mon.txt": status})


def holds_in(folder):
    with data_of(folder) as data:
        return [(hold.kind, hold.node, hold.user, hold.is_certain) for hold in holds_of(data, ["shop"])]


def test_a_ban_that_nothing_confirms_is_only_a_request(tmp_path):
    folder = files(tmp_path, sudo(600, "pcs resource ban shop node02"))
    assert holds_in(folder) == [(HoldKind.MANUAL_BAN, "node02", "mira", False)]
    assert "(certain)" not in printed("show", folder)


def test_the_stop_that_follows_a_ban_confirms_it_and_shows_its_node(tmp_path):
    log = sudo(600, "pcs resource ban shop"), *stopped(601), result(604, "start", "node02")
    assert holds_in(files(tmp_path, *log, state="Started node02")) == [(HoldKind.MANUAL_BAN, "node01", "mira", True)]


@pytest.mark.parametrize(
    ("more", "label"),
    [
        ((), "May still be banned"),
        (
            ("Negative Location Constraints:", " cli-ban-shop-on-node01\tprevents shop from running on node01"),
            "Still banned",
        ),
    ],
)
def test_a_ban_is_said_to_last_only_if_more_than_its_command_shows_it(tmp_path, more, label):
    log = sudo(600, "pcs resource ban shop node01"), *stopped(601), result(604, "start", "node02")
    screen = printed("show", files(tmp_path, *log, state="Started node02", more=more))
    assert f"{label}: shop from node01" in screen
    assert ("shop is banned" in screen) is bool(more)


@pytest.mark.parametrize(("version", "nodes"), [("2.0.5", ["node01"]), ("2.1.5", [])])
def test_a_move_by_pcs_leaves_a_ban_only_where_pcs_cannot_be_new_enough_to_remove_it(tmp_path, version, nodes):
    log = sudo(600, "pcs resource move shop"), *stopped(601), result(604, "start", "node02")
    status = files(tmp_path, *log, state="Started node02") / "crm_mon.txt"
    status.write_text(status.read_text().replace("2.1.5", version))
    assert [node for _, node, *_ in holds_in(tmp_path)] == nodes


@pytest.mark.parametrize(("rest", "nodes"), [(["property stonith-enabled=false"], []), ([], ["node02"])])
def test_a_whole_configuration_without_constraints_ends_a_ban(tmp_path, rest, nodes):
    folder = files(tmp_path, sudo(600, "crm resource ban shop node02"))
    write(folder, {"crm.txt": ["node 1: node01", "node 2: node02", "primitive shop Dummy", *rest]})
    assert [node for _, node, *_ in holds_in(folder)] == nodes


def test_a_standby_that_the_status_shows_is_dated_by_its_command(tmp_path):
    folder = files(tmp_path, sudo(600, "pcs node standby node02"), spare="Node node02: standby")
    assert holds_in(folder) == [(HoldKind.STANDBY, "node02", "mira", True)]


@pytest.mark.parametrize(
    "log",
    [
        [sudo(600, "pcs node standby node02")],
        [sudo(600, "pcs resource ban shpo node02")],
        [sudo(600, "pcs resource ban shop node20")],
        [sudo(600, "pcs resource ban shop node02 lifetime=PT5M")],
        [sudo(600, "pcs resource ban shop node01")],
        [sudo(600, "pcs resource ban shop node02"), sudo(700, "pcs resource clear shop")],
        [sudo(600, "pcs resource ban shop node02"), sudo(700, "pcs resource move shop node02")],
        [sudo(600, "pcs resource ban shop node02"), result(5000, "start", "node02"), result(5100, "stop", "node02")],
    ],
    ids=[
        "online",
        "no such resource",
        "no such node",
        "lifetime",
        "runs on",
        "cleared",
        "moved there",
        "started there",
    ],
)
def test_a_command_that_failed_or_was_undone_holds_nothing(tmp_path, log):
    with data_of(files(tmp_path, *log)) as data:
        assert lasting_holds(data) == []


def test_a_standby_that_was_set_anew_is_not_put_down_to_whoever_set_the_last(tmp_path):
    log = sudo(600, "pcs node standby node02"), sudo(900, "pcs node unstandby node02")
    assert holds_in(files(tmp_path, *log, spare="Node node02: standby")) == [(HoldKind.STANDBY, "node02", None, True)]


def test_a_hold_that_is_over_has_both_its_commands(tmp_path):
    log = sudo(600, "pcs node standby node02"), sudo(900, "pcs node unstandby node02", user="olu")
    with data_of(files(tmp_path, *log)) as data:
        [hold] = [hold_of(data, fact) for fact in facts_of(data, FactKind.STANDBY)]
        assert change_that_ended(data, hold.fact).time_us - hold.set_by.time_us == 300_000_000


def test_the_lines_by_node_name_the_ban_that_the_plan_lifts(tmp_path):
    log = sudo(600, "pcs resource ban shop node01"), *stopped(601), result(607, "start", "node02", "error")
    counts = "Migration Summary:", "* Node node02:", "   shop: migration-threshold=1000000 fail-count=1000000"
    screen = printed("show", files(tmp_path, *log, state="Stopped", more=counts))
    assert "mira banned shop from node01" in screen.partition("Why no node runs shop")[2]
    assert "--resource shop --clear --node node01" in screen
    assert "could not tell" not in screen


def test_all_services_without_a_spare_are_named(tmp_path):
    failed = [result(50, "start", "node02", "error", name) for name in ("shop", "wiki")]
    counts = [f"   {name}: migration-threshold=1000000 fail-count=1000000" for name in ("shop", "wiki")]
    others = [f" {name}\t(ocf:heartbeat:Dummy):\t Started node01" for name in ("wiki", "mail")]
    folder = files(tmp_path, *failed, more=[*others, "Migration Summary:", "* Node node02:", *counts])
    with data_of(folder) as data:
        last_nodes = {record.service.name: record.last_node for record in service_records(data)}
    assert last_nodes == {"shop": "node01", "wiki": "node01", "mail": None}
    assert "shop and wiki on node01 have no node left" in printed("show", folder)


@pytest.mark.bulk
@each_case(OWN)
def test_a_step_lifts_only_a_standby_that_is_a_hold_or_that_the_plan_has_set(case):
    if case.data is None:
        return
    standbys = {hold.node for hold in lasting_holds(case.data) if hold.kind is HoldKind.STANDBY}
    standbys |= {node.name for node in case.data.nodes if node.is_offline_in_standby}
    for action in (action for step in case.report.answer.plan for action in step.actions):
        if (action.verb, action.name) == (Verb.SET_NODE_ATTRIBUTE, "standby") and action.node:
            assert action.node in standbys or not action.resumes
            standbys.add(action.node)


@pytest.mark.bulk
@each_case(OWN)
def test_a_step_lifts_only_a_ban_that_is_a_hold_or_that_the_plan_has_set(case):
    if case.data is None:
        return
    bans = {(hold.resource, hold.node) for hold in lasting_holds(case.data) if hold.is_constraint}
    bans |= {(row.resources[0], row.node) for row in constraints(case.data, "location") if is_for_promoted_role(row)}
    for action in (action for step in case.report.answer.plan for action in step.actions):
        if action.verb is Verb.BAN:
            bans.add((action.resource, action.node))
        elif action.verb is Verb.CLEAR_BANS and action.node:
            assert (action.resource, action.node) in bans


@pytest.mark.bulk
@each_case(OWN)
def test_the_proof_of_a_ban_concerns_its_resource_and_node(case):
    for hold in lasting_holds(case.data) if case.data else ():
        if hold.is_constraint and hold.proof:
            text = " ".join(line.text for line in quotes(case.data, hold.proof))
            # pcs prints the resource above the constraint, and a command need not name the node.
            assert hold.node in text or (hold.set_by and hold.resource in text), text
