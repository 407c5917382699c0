"""Where a command depends on a version, a name or a value: the cases on both sides of the line."""

from dataclasses import replace

import pytest

from ha_report.cluster.software_versions import accepts
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.constraints import move_in_group
from ha_report.diagnosis.advice.fencing import timeout_parameter
from ha_report.knowledge.actions import Place
from ha_report.knowledge.tool_versions import Form
from ha_report.results.step import commands_in
from tests.diagnosis.advice.all_commands import command_lines
from tests.diagnosis.advice.clusters import OPERATIONS, RESOURCES, data_with
from tests.support.cluster_data import data_of


@pytest.mark.parametrize(
    ("device", "command"),
    [("filer:/export", "$ showmount --exports filer"), ("/dev/sdb1", None), (":/export", None)],
)
def test_exports_are_listed_only_for_a_device_that_names_a_server(device, command):
    assert command_lines(advice.nfs_exports(data_with("2.1.5", "pcs"), "r_app", device)) == (
        [command] if command else []
    )


@pytest.mark.parametrize(
    ("device", "expected"), [("apc", ["$ crm_resource --resource power --validate"]), ("power", [])]
)
def test_a_resource_that_the_fencer_runs_is_not_run_by_hand(tmp_path, device, expected):
    (tmp_path / "messages").write_text(
        "May  4 10:00:00 red pacemakerd[8]: notice: Starting Pacemaker 2.1.5\n"
        f"May  4 10:00:01 red pacemaker-fenced[9]: notice: Added '{device}' to device list (1 active device)\n"
    )
    with data_of(tmp_path) as data:
        assert command_lines(advice.validate(data, "power")) == expected


@pytest.mark.parametrize(("verb", "effect"), [("standby", "interrupts"), ("unstandby", "changes")])
@pytest.mark.parametrize(
    ("node", "tools"), [("red", ["crm", "pcs"]), ("blue", ["pacemaker"]), ("other", ["pacemaker"])]
)
def test_only_a_standby_interrupts_and_crm_is_used_only_for_a_node_that_is_up(tmp_path, verb, effect, node, tools):
    (tmp_path / "crm_mon.txt").write_text(
        "Current DC: red - partition with quorum\nOnline: [ red ]\nOFFLINE: [ blue ]\n"
    )
    with data_of(tmp_path) as data:
        commands = advice.node_command(data, verb, node)
    assert [(command.tool, command.effect) for command in commands] == [(tool, effect) for tool in tools]


@pytest.mark.parametrize(("version", "words"), [("1.1.23-1.el7", "defaults"), ("2.1.5-8.el8", "defaults update")])
def test_the_version_of_pacemaker_shows_how_pcs_sets_a_default(version, words):
    assert command_lines(advice.set_default(data_with(version, None), "a", "1")) == [f"$ pcs resource {words} a=1"]


@pytest.mark.parametrize(("version", "role"), [("2.1.5-8.el8", "Master"), ("3.0.0-5.el10", "Promoted")])
def test_pcs_gets_a_role_by_a_name_that_it_accepts(version, role):
    monitor = replace(OPERATIONS[0], role="Master")
    data = data_with(version, None, (replace(RESOURCES[0], operations=(monitor,)),))
    for steps in (advice.set_timeout(data, "r_app", "monitor", 10, 60), advice.move_monitor(data, "r_app", monitor)):
        assert f" role={role} " in command_lines(steps)[-1]


@pytest.mark.parametrize(("version", "blanks"), [("1.1.12", ("RESOURCE",)), ("1.1.14", ())])
def test_old_versions_clear_only_the_failures_of_a_named_resource(version, blanks):
    assert advice.cleanup(data_with(version, None), None, "red").blanks == blanks


@pytest.mark.parametrize(("version", "expected"), [("1.1.17", False), ("1.1.18", True), ("2.0.0", True)])
def test_a_feature_is_available_from_its_release_on(version, expected):
    assert advice.has_pacemaker(data_with(version, None), 1, 1, 18) is expected


@pytest.mark.parametrize(
    ("version", "expected"), [("1.0.10", False), ("1.0.11", True), ("1.1.1", False), ("1.1.2", True)]
)
def test_a_backported_form_counts_in_its_own_series(version, expected):
    assert accepts(data_with(version, None), Form.STATUS_WITH_ATTRIBUTES) is expected


@pytest.mark.parametrize(
    ("pacemaker", "crmsh", "words"),
    [("1.1.12", "1.2.4", "edit"), ("1.1.7", "1.2.5", "modgroup"), ("1.0.12", None, "edit")],
)
def test_the_version_of_a_shell_counts_before_that_of_pacemaker(pacemaker, crmsh, words):
    data = data_with(pacemaker, crmsh and "crmsh", shell_version=crmsh)
    assert move_in_group(data, "g", "ip", "web")[0].text.startswith(f"crm configure {words} g")


@pytest.mark.parametrize(
    ("version", "enabled", "program"),
    [("2.1.4", "false", "crm_mon"), ("2.1.4", "true", "stonith_admin"), ("2.1.5", "false", "stonith_admin")],
)
def test_a_fencer_that_ignores_new_devices_is_not_asked_for_them(version, enabled, program):
    assert advice.fence_devices_now(data_with(version, None, stonith_enabled=enabled)).text.split()[0] == program


@pytest.mark.parametrize(
    ("version", "name"), [("1.0.12", "stonith-timeout"), ("1.1.7", None), ("1.1.8", "pcmk_reboot_timeout")]
)
def test_a_device_gets_the_timeout_that_its_fencer_reads(version, name):
    assert timeout_parameter(data_with(version, None)) == name


def test_an_old_fencer_is_asked_for_the_history_of_each_node(tmp_path):
    (tmp_path / "crm.txt").write_text("node 1: red\nnode 2: blue\nproperty dc-version=1.1.14\n")
    with data_of(tmp_path) as data:
        data.cluster.versions["pacemaker"] = "1.1.14"
        assert advice.fencing_history(data).text == "stonith_admin --history red; stonith_admin --history blue"


@pytest.mark.parametrize(("version", "name"), [("3.0.1", "stonith-enabled"), ("3.0.2", "fencing-enabled")])
def test_the_property_for_fencing_has_its_new_name_from_the_release_that_renamed_it(version, name):
    assert advice.fencing_property(data_with(version, None)) == name


@pytest.mark.parametrize(("corosync", "is_advised"), [("1.4.7", False), ("2.0.0", True)])
def test_two_nodes_are_advised_to_require_quorum_only_if_corosync_counts_votes(tmp_path, corosync, is_advised):
    (tmp_path / "versions.txt").write_text(f"corosync\t{corosync}\npacemaker\t1.1.12\n")
    with data_of(tmp_path) as data:
        assert (advice.QUORUM in commands_in(advice.require_quorum(data))) is is_advised


@pytest.mark.parametrize(
    ("reporter", "place"), [("red", ("red",)), ("blue", Place.ANOTHER_NODE), (None, Place.ANOTHER_NODE)]
)
def test_a_lost_node_is_pinged_from_another_one(reporter, place):
    ping = next(commands_in(advice.lost_node_steps(data_with("2.1.5", "pcs"), "blue", reporter)))
    assert (ping.line, ping.place or ping.nodes) == ("$ ping -c 3 blue", place)


def test_a_new_promotable_clone_gets_each_attribute_once():
    steps = advice.set_clone_meta(data_with("2.1.5", None), "r_alone", "promotable", "true")
    assert command_lines(steps) == [
        "$ crm configure clone r_alone-clone r_alone meta promotable=true notify=true",
        "$ pcs resource promotable r_alone meta notify=true",
    ]


def test_a_fence_device_is_asked_for_the_plug_that_its_map_gives_the_node(tmp_path):
    device = 'primitive pdu stonith:fence_apc params ip=192.0.2.1 pcmk_host_map="red:1;blue:2"\n'
    (tmp_path / "crm.txt").write_text(f"node 1: red\nnode 2: blue\n{device}")
    with data_of(tmp_path) as data:
        steps = command_lines(advice.try_fence_device(data, "pdu", "blue"))
    assert steps == ["$ fence_apc --action=status --ip=192.0.2.1 --plug=2 --verbose"]
