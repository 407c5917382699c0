"""The cause, and the first step that changes something, for ten everyday mistakes on one cluster without systemd."""

import pytest

from ha_report.knowledge.actions import Verb
from ha_report.results.step import StepKind
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk


def assert_names(text, *words):
    assert [each for each in words if each not in text] == [], text


def cause(case):
    return case.report.headline.finding.title


def first_task(case):
    """Return the first step of the plan that does more than look for the cause."""
    return next(step for step in case.report.answer.plan if step.kind is StepKind.TASK)


def first_change(case):
    [action] = first_task(case).actions
    return action


@each_case(["everyday/01-config-typo-on-both-nodes"])
def test_a_typo_on_both_nodes_is_quoted_and_corrected_on_both(case):
    assert_names(cause(case), "portal could not start", "'8x'")
    assert_names(first_task(case).sentence, "/etc/portal/portal.ini", "node01", "node02")


@each_case(["everyday/02-forgotten-ban-then-standby"])
def test_a_forgotten_ban_is_lifted_before_a_standby_is_ended(case):
    assert_names(cause(case), "banned from node02", "node01 is in standby")
    change = first_change(case)
    assert (change.verb, change.resource, change.node) == (Verb.CLEAR_BANS, "g_db", "node02")


@each_case(["everyday/03-library-missing-on-spare"])
def test_the_setting_that_only_the_spare_has_is_named_and_the_database_goes_back(case):
    assert_names(cause(case), "db could not start on node01", "shared_preload_libraries", "pg_cron")
    change = first_change(case)
    assert (change.verb, change.node, change.name, change.value) == (Verb.SET_NODE_ATTRIBUTE, "node02", "standby", None)


@each_case(["everyday/04-slow-stop-fenced"])
def test_a_stop_that_outlasts_its_timeout_gets_more_time_before_the_fenced_node_rejoins(case):
    assert_names(cause(case), "portal could not stop on node01", "/etc/init.d/portal", "40 s", "20 s")
    change = first_change(case)
    assert (change.verb, change.resource, change.name) == (Verb.EDIT_OPERATION, "portal", "stop")


@each_case(["everyday/05-power-loss-fence-device-disabled"])
def test_a_disabled_fence_device_is_named_and_enabled(case):
    assert_names(cause(case), "node02 cannot be fenced", "fence is disabled")
    change = first_change(case)
    assert (change.verb, change.resource, change.name, change.value) == (Verb.SET_META, "fence", "target-role", None)


@each_case(["everyday/06-stopped-by-hand-in-maintenance"])
def test_a_database_that_was_stopped_in_maintenance_is_handed_back_to_the_cluster(case):
    assert_names(cause(case), "db on node01 is not running", "maintenance")
    change = first_change(case)
    assert (change.verb, change.name, change.value) == (Verb.SET_PROPERTY, "maintenance-mode", "false")


@each_case(["everyday/07-wrong-interface"])
def test_an_interface_that_no_node_has_is_taken_out_of_the_configuration(case):
    assert_names(cause(case), "maria set nic=eth2", "has no interface eth2")
    change = first_change(case)
    assert (change.verb, change.resource, change.name) == (Verb.SET_PARAMETER, "files_ip", "nic")
    assert change.value in (None, "eth1")


@each_case(["everyday/08-monitor-locked-out"])
def test_an_agent_that_is_locked_out_of_the_database_is_let_in_again(case):
    assert_names(cause(case), "pg_hba.conf asks for a password")
    step = first_task(case)
    assert any("pg_hba.conf" in choice.sentence for choice in (step, *step.alternatives))


@each_case(["everyday/09-port-taken-on-spare"])
def test_the_program_on_the_port_of_the_spare_is_named_and_the_service_goes_back(case):
    assert_names(cause(case), "portal could not start on node02", "port 8080", "python3")
    change = first_change(case)
    assert (change.verb, change.node, change.name, change.value) == (Verb.SET_NODE_ATTRIBUTE, "node01", "standby", None)


@each_case(["everyday/10-execute-bit-lost"])
def test_a_program_without_its_execute_bit_gets_it_back_on_both_nodes(case):
    assert_names(cause(case), "/opt/files/filesd is not executable")
    [command] = first_task(case).commands
    assert (command.text, set(command.nodes)) == ("chmod a+x /opt/files/filesd", {"node01", "node02"})
