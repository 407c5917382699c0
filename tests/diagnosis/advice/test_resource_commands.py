"""A command on a resource changes only what it is meant to, in a form that the cluster's tools accept."""

from dataclasses import replace

import pytest

from ha_report.cluster.model.configuration import ConfiguredOperation, ConfiguredResource
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.resources import restart
from ha_report.diagnosis.advice.symptom_steps import expand_steps
from ha_report.knowledge.row_steps import Advice, CommandStep, RowStep
from ha_report.results.step import commands_in
from tests.copies.replicated_clusters import cluster
from tests.diagnosis.advice.clusters import HERE, data_with
from tests.support.timed_logs import logs


def monitor(interval_s, timeout_s=20, role=None):
    return ConfiguredOperation("monitor", interval_s * 1000, timeout_s * 1000, None, role, HERE)


def resource(*operations, name="shop"):
    return ConfiguredResource(name, "ocf:heartbeat:Dummy", "primitive", {}, {}, operations, (), HERE, {})


def texts(commands):
    return [command.text for command in commands if command.effect != "reads"]


@pytest.mark.parametrize(
    ("version", "commands"),
    [
        ("1.1.12", ["crm resource stop r_app", "crm resource start r_app"]),
        ("1.1.13", ["crm_resource --restart --resource r_app --node node01"]),
    ],
)
def test_an_old_pacemaker_restarts_by_a_stop_and_a_start(version, commands):
    assert texts(restart(data_with(version, "crmsh"), "r_app", "node01")) == commands


@pytest.mark.parametrize(
    ("operations", "interval_s", "options"),
    [
        ([monitor(10), monitor(30)], 10, "interval=10s timeout=60s"),
        ([monitor(10), monitor(30)], 30, None),
        ([monitor(10), monitor(30)], None, None),
        ([monitor(10)], None, "interval=10s timeout=60s"),
        ([monitor(10), monitor(30, role="Promoted")], 30, "interval=30s timeout=60s role=Promoted"),
        ([monitor(10), monitor(30)], 0, "interval=10s timeout=60s"),
        ([monitor(10)], 15, "interval=15s timeout=60s"),
        ([], 0, None),
    ],
)
def test_pcs_sets_a_timeout_only_if_that_hits_the_monitor_that_is_meant(operations, interval_s, options):
    steps = advice.set_timeout(data_with("2.1.5", "pcs", (resource(*operations),)), "shop", "monitor", interval_s, 60)
    assert texts(commands_in(steps)) == ([f"pcs resource update shop op monitor {options}"] if options else [])


@pytest.mark.parametrize(
    ("name", "operations", "version", "verb"),
    [
        ("shop", [monitor(10)], "4.4.1", "set"),
        ("shop", [monitor(10)], "4.1.0", "edit"),
        ("shop.eu", [monitor(10)], "4.4.1", "edit"),
        ("shop", [monitor(10), monitor(30)], "4.4.1", "edit"),
        ("shop", [monitor(30)], "4.4.1", "edit"),
    ],
)
def test_crmsh_sets_a_timeout_only_if_its_path_leads_to_that_monitor(name, operations, version, verb):
    data = data_with("2.1.5", "crmsh", (resource(*operations, name=name),), version)
    assert [text.split()[2] for text in texts(commands_in(advice.set_timeout(data, name, "monitor", 10, 60)))] == [verb]


@pytest.mark.parametrize(("name", "hours"), [("shop", "4h"), ("slow", "7h"), (None, "7h")])
def test_a_failure_does_not_expire_while_an_operation_of_its_resource_may_run(name, hours):
    data = data_with("2.1.5", "pcs", (resource(monitor(10)), resource(monitor(10, 3 * 3600), name="slow")))
    assert [text.split()[-1] for text in texts(advice.set_failure_timeout(data, name))] == [f"failure-timeout={hours}"]


@pytest.mark.parametrize(
    ("name", "attribute", "beginning"),
    [
        ("r_alone", "notify", "pcs resource promotable r_alone"),
        ("r_alone", "interleave", "pcs resource meta CLONE"),
        ("r_st", "notify", "pcs resource meta c_st"),
        ("unknown", "notify", "pcs resource meta CLONE"),
    ],
)
def test_a_resource_is_made_promotable_only_if_it_needs_that_and_is_known_to_stand_alone(name, attribute, beginning):
    [command] = advice.set_clone_meta(data_with("2.1.5", "pcs"), name, attribute, "true")
    assert command.text.startswith(beginning)


@pytest.mark.parametrize(
    ("cleared", "sentence"),
    [
        ([("r_app", "oak"), ("r_app", "elm")], "Clear the failures of r_app on oak and elm:"),
        ([("r_app", "oak"), ("r_st", "elm")], "Clear the failures of r_app and r_st:"),
        ([("r_app", "oak"), ("r_app", None)], "Clear the failures of r_app:"),
        ([(None, "oak")], "Clear the failures of all resources on oak:"),
    ],
)
def test_a_clean_up_names_nodes_only_if_it_clears_each_resource_just_there(cleared, sentence):
    data = data_with("2.1.5", "pcs")
    assert advice.clean_up_step(*(advice.cleanup(data, *each) for each in cleared)).sentence == sentence


def expanded(data, entry, **names):
    return [*commands_in(expand_steps(data, [RowStep("Do it:", (entry,))], names))]


@pytest.mark.parametrize(
    ("name", "names", "roles", "is_offered"),
    [
        ("system.unmount", {"directory": "/srv"}, "Stopped Promoted", True),
        ("system.unmount", {"directory": "/srv"}, "Promoted Stopped", False),
        ("storage.create_drbd_metadata", {"drbd_resource": "r0"}, "Stopped Promoted", True),
        ("storage.create_drbd_metadata", {"drbd_resource": "r0"}, "Unpromoted Promoted", False),
        ("fence_devices.create_sbd_header", {"devices": "/dev/sdb"}, "Stopped Stopped", True),
        ("fence_devices.create_sbd_header", {"devices": "/dev/sdb"}, "Stopped Promoted", False),
        ("fence_devices.create_sbd_header", {"devices": "/dev/sdb;/dev/sdc"}, "Stopped Stopped", False),
    ],
)
def test_a_drastic_command_is_withheld_if_it_could_hit_what_works(tmp_path, name, names, roles, is_offered):
    with logs(tmp_path, cluster("Stateful", roles)) as data:
        assert bool(expanded(data, CommandStep(name), resource="db", node="node01", **names)) is is_offered


@pytest.mark.parametrize(
    ("owner", "device", "disk", "is_offered"),
    [
        ("node01", "r0", "UpToDate", False),
        ("node01", "r0", "Diskless", True),
        ("node01", "r1", "UpToDate", True),
        ("node02", "r0", "UpToDate", True),
    ],
)
def test_drbd_metadata_is_not_created_on_an_attached_disk(tmp_path, owner, device, disk, is_offered):
    status = [f"{device} role:Secondary", f"  disk:{disk}", "  peer role:Secondary", "    peer-disk:UpToDate"]
    with logs(tmp_path, cluster("Stateful", "Stopped Stopped") | {f"{owner}/drbd.txt": status}) as data:
        commands = expanded(
            data, CommandStep("storage.create_drbd_metadata"), resource="db", node="node01", drbd_resource="r0"
        )
    assert bool(commands) is is_offered


@pytest.mark.parametrize(
    ("name", "agent", "effect"),
    [
        ("containers.container_images", "docker", "side effects"),
        ("containers.container_images", "podman", "reads"),
        ("containers.docker_service", "docker", "reads"),
        ("containers.remove_container", "docker", "destroys"),
        ("system.free_space", "docker", "reads"),
    ],
)
def test_only_a_query_that_goes_through_docker_can_start_its_daemon(name, agent, effect):
    commands = expanded(data_with("2.1.5", "crmsh"), CommandStep(name), agent_type=agent, old="shop")
    assert [command.effect for command in commands] == [effect]


@pytest.mark.parametrize(
    ("function", "arguments", "is_offered"),
    [
        ("set_parameter", ("{resource}", "state", "/run/y"), True),
        ("set_parameter", ("{resource}", "state", "{path}"), False),
        ("set_parameter", ("{resource}", "state", "{path|}"), False),
        ("cleanup", ("{resource}", "{node|}"), True),
        ("cleanup", ("{other|}", "node01"), False),
    ],
)
def test_a_command_is_withheld_if_a_value_that_it_needs_is_missing(function, arguments, is_offered):
    assert bool(expanded(data_with("2.1.5", "crmsh"), Advice(function, arguments), resource="r_app")) is is_offered


@pytest.mark.parametrize(
    ("name", "parameter", "value", "commands"),
    [
        ("r_app", "state", "/run/y", ["pcs resource update r_app state=/run/y"]),
        ("r_app", "state", "/run/x", []),
        ("r_st", "interleave", "true", ["pcs resource meta c_st interleave=true"]),
        ("st_apc", "plug", "2", ["pcs stonith update st_apc plug=2"]),
    ],
)
def test_a_setting_is_changed_where_it_counts_unless_it_has_that_value(name, parameter, value, commands):
    assert (
        texts(advice.set_parameter(data_with("2.1.5", "pcs", shell_version="0.10.8"), name, parameter, value))
        == commands
    )


@pytest.mark.parametrize(("unique", "name"), [("true", "copies"), ("false", "shop")])
def test_only_a_member_of_a_globally_unique_clone_is_cleaned_up_by_the_clone(unique, name):
    clone = ConfiguredResource("copies", None, "clone", {}, {"globally-unique": unique}, (), ("shop",), HERE, {})
    assert advice.cleanup(data_with("2.1.5", "pcs", (resource(), clone)), "shop", None).text.split()[-1] == name


@pytest.mark.parametrize(
    ("row", "is_in_group"),
    [
        (" shop\t(ocf::heartbeat:Dummy):\tStarted oak", False),
        (" Resource Group: stack\n     shop\t(ocf::heartbeat:Dummy):\tStarted oak", True),
    ],
)
def test_a_resource_that_the_status_shows_in_a_group_is_not_made_promotable(tmp_path, row, is_in_group):
    status = ["Current DC: oak - partition with quorum", "Online: [ oak ]", "", "Full list of resources:", row]
    with logs(tmp_path, {"crm_mon.txt": status}) as data:
        commands = advice.set_clone_meta(data, "shop", "notify", "true")
    assert {command.blanks for command in commands} == {("CLONE",) if is_in_group else ()}


@pytest.mark.parametrize(
    ("operations", "interval_s", "lookups"),
    [([monitor(10)], 10, 0), ([monitor(10)], 15, 1), ([monitor(10), monitor(30)], 30, 1)],
)
def test_the_options_of_a_monitor_are_looked_up_only_if_pcs_cannot_be_given_them_all(operations, interval_s, lookups):
    steps = advice.set_timeout(data_with("2.1.5", "pcs", (resource(*operations),)), "shop", "monitor", interval_s, 60)
    assert sum(command.effect == "reads" for command in commands_in(steps)) == lookups


def test_an_option_that_pcs_would_refuse_leads_to_the_editor():
    data = data_with("2.1.5", "pcs", (resource(replace(monitor(10), more={"trace_ra": "1"})),))
    assert texts(commands_in(advice.set_timeout(data, "shop", "monitor", 10, 60))) == [
        "pcs cluster edit scope=resources"
    ]
