"""Each step is tried on the settings, and a CIB that they contradict is not rehearsed."""

from dataclasses import replace

import pytest

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.nodes import node_command
from ha_report.history.settings.folds import is_put_in_standby, nodes_in_standby
from ha_report.incidents.current_cib import current_cib
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.effects import effective_steps, end_of_maintenance
from ha_report.results.command import Command
from ha_report.results.step import Step, commands_in
from tests.audit.clusters import ban, cib
from tests.support.cluster_data import data_of, planned

STATUS = """\
[root@red ~]# crm_mon -1r
Stack: corosync
Current DC: red (version 2.1.5) - partition with quorum
Last updated: Mon May  4 10:00:00 2026
{banner}
Node blue: standby
Online: [ red ]

Full list of resources:

 Resource Group: shop
     vip\t(ocf::heartbeat:Dummy):\t Stopped{flags}
     web\t(ocf::heartbeat:Dummy):\t Stopped{flags}

Failed Resource Actions:
* vip_start_0 on red 'error' (1): call=7, status='complete', last-rc-change='Mon May  4 09:58:00 2026', exec=12ms
* web_start_0 on red 'error' (1): call=8, status='complete', last-rc-change='Mon May  4 09:57:00 2026', exec=12ms
"""
MAINTENANCE = """
              *** Resource management is DISABLED ***
  The cluster will not attempt to start, stop or recover services
"""
REPAIR = Step.run("Repair it:", Command("mend disk", "system", Action(Verb.CHANGE_MACHINE), "changes").on("red"))


def paste(folder, *typed, banner=""):
    status = STATUS.format(banner=banner, flags=" (unmanaged)" if banner else "")
    (folder / "paste.txt").write_text(status + "".join(f"[root@red ~]# {command}\n" for command in typed))
    return folder


def on_node(data, verb, node):
    return Step.run(f"{verb} {node}:", *node_command(data, verb, node))


def clean_up(data, *names):
    return advice.clean_up_step(*(advice.cleanup(data, name, "red") for name in names))


def verbs_in(steps):
    return [command.action.verb for command in commands_in(steps)]


def test_a_step_that_changes_nothing_is_dropped_also_after_an_earlier_one(tmp_path):
    with data_of(paste(tmp_path)) as data:
        online, ending = on_node(data, "unstandby", "red"), on_node(data, "unstandby", "blue")
        assert effective_steps(data, (online, ending, ending)) == (ending,)
        assert effective_steps(data, (online.or_else(ending),)) == (ending,)


def test_a_step_on_a_setting_that_is_not_known_is_kept(tmp_path):
    with data_of(paste(tmp_path)) as data:
        steps = on_node(data, "unstandby", "green"), Step.run("Lift it:", advice.clear_bans(data, "shop"))
        assert effective_steps(data, steps) == steps


def test_one_clean_up_does_for_a_group_unless_a_repair_comes_between(tmp_path):
    with data_of(paste(tmp_path)) as data:
        [step] = effective_steps(data, (clean_up(data, "vip", "web"),))
        assert (step.sentence, len(step.commands)) == ("Clear the failures of vip and web on red:", 1)
        steps = clean_up(data, "vip"), REPAIR, clean_up(data, "web")
        assert effective_steps(data, steps) == steps


def test_old_versions_need_a_clean_up_for_each_member(tmp_path):
    (tmp_path / "paste.txt").write_text(STATUS.format(banner="", flags="").replace("2.1.5", "1.1.13"))
    with data_of(tmp_path) as data:
        assert effective_steps(data, (clean_up(data, "vip", "web"),)) == (clean_up(data, "vip", "web"),)


@pytest.mark.parametrize(("version", "is_needed"), [("1.1.13", True), ("1.1.14", False)])
def test_a_typed_clean_up_covers_the_other_members_only_in_later_versions(tmp_path, version, is_needed):
    status = STATUS.format(banner="", flags="").replace("2.1.5", version)
    (tmp_path / "paste.txt").write_text(status + "[root@red ~]# crm_resource --cleanup --resource vip\n")
    with data_of(tmp_path) as data:
        assert (Verb.CLEAR_FAILURES in verbs_in(effective_steps(data, (clean_up(data, "web"),)))) is is_needed


@pytest.mark.parametrize(
    ("state", "is_requested"), [("standby", True), ("OFFLINE (standby)", True), ("standby (on-fail)", False)]
)
def test_the_standby_of_on_fail_is_not_one_that_a_request_can_end(tmp_path, state, is_requested):
    (tmp_path / "paste.txt").write_text(STATUS.format(banner="", flags="").replace("blue: standby", f"blue: {state}"))
    with data_of(tmp_path) as data:
        assert nodes_in_standby(data) == {"blue"}
        assert is_put_in_standby(data, "blue") is is_requested


def test_a_standby_that_guards_a_repair_stays_although_it_holds_already(tmp_path):
    with data_of(paste(tmp_path)) as data:
        hold = on_node(data, "standby", "blue")
        assert effective_steps(data, (hold, REPAIR)) == (hold, REPAIR)
        assert effective_steps(data, (hold,)) == ()


def test_a_command_that_was_just_typed_gives_way_to_a_check_of_the_status(tmp_path):
    with data_of(paste(tmp_path, "pcs node unstandby blue")) as data:
        assert verbs_in(effective_steps(data, (on_node(data, "unstandby", "blue"),))) == [Verb.SHOW_STATUS]
    first, *others = verbs_in(planned(tmp_path))
    assert first is Verb.SHOW_STATUS
    assert Verb.SET_NODE_ATTRIBUTE not in others


def test_a_clean_up_that_was_typed_before_the_repair_may_have_to_be_repeated(tmp_path):
    with data_of(paste(tmp_path, "pcs resource cleanup vip")) as data:
        check, repair, reminder = effective_steps(data, (REPAIR, clean_up(data, "vip")))
    assert (verbs_in([check]), repair, reminder.commands) == ([Verb.SHOW_STATUS], REPAIR, ())
    assert "repeat the clean-up" in reminder.sentence


def test_a_step_that_changes_a_default_in_the_cib_stays(tmp_path):
    text = cib(states=()).replace("resource-stickiness", "is-managed").replace('value="100"', 'value="false"')
    (tmp_path / "cib.xml").write_text(text)
    assert "is-managed" in [action.name for step in planned(tmp_path) for action in step.actions]


@pytest.mark.parametrize("banner", ["", MAINTENANCE], ids=["managed", "in maintenance"])
def test_the_steps_that_restore_a_service_end_maintenance_mode(tmp_path, banner):
    actions = [action for step in planned(paste(tmp_path, banner=banner)) if step.restores for action in step.actions]
    assert [action.name for action in actions].count("maintenance-mode") == bool(banner)


def test_the_end_of_maintenance_mode_serves_each_service_that_waits_for_it(tmp_path):
    with data_of(paste(tmp_path, banner=MAINTENANCE)) as data:
        restoring = [replace(clean_up(data, name), restores=(name,)) for name in ("vip", "web")]
        assert {step.restores for step in end_of_maintenance(data, restoring)} == {("vip", "web")}


@pytest.mark.parametrize(
    ("nodes", "typed", "is_current"),
    [
        ("Online: [ node01 node02 ]", "", True),
        ("Node node02: standby\nOnline: [ node01 ]", "", False),
        ("Online: [ node01 node02 ]", "pcs node unstandby node01", True),
        ("Online: [ node01 node02 ]", "pcs node standby node01", False),
        ("Online: [ node01 node02 ]", "pcs resource clear app", False),
        ("Online: [ node01 node02 ]", "pcs resource disable app", False),
    ],
)
def test_a_cib_is_outdated_by_a_later_status_or_command_that_differs(tmp_path, nodes, typed, is_current):
    text = cib(constraints=ban("node02", name="cli-ban-app-on-node02"))
    (tmp_path / "pe-input-1").write_text(text.replace("<cib ", '<cib execution-date="1777888000" '))
    (tmp_path / "paste.txt").write_text(
        "[root@node01 ~]# crm_mon -1r\n"
        "Stack: corosync\nCurrent DC: node01 (version 2.1.5) - partition with quorum\n"
        f"Last updated: Mon May  4 12:00:00 2026\n\n{nodes}\n\nFull list of resources:\n\n"
        f" app\t(ocf::heartbeat:Dummy):\t Started node01\n[root@node01 ~]# {typed}\n"
    )
    with data_of(tmp_path) as data:
        assert (current_cib(data) is not None) == is_current
