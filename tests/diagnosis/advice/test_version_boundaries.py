"""Where a command depends on a version, a name or a value: the cases on both sides of the line."""

import pytest

from ha_report.diagnosis import advice
from tests.diagnosis.advice.clusters import data_with
from tests.support.cluster_data import data_of


def commands(steps):
    return [step for step in steps if advice.is_command(step)]


@pytest.mark.parametrize(
    ("device", "command"),
    [("filer:/export", "$ showmount --exports filer"), ("/dev/sdb1", None), (":/export", None)],
)
def test_exports_are_listed_only_for_a_device_that_names_a_server(device, command):
    assert advice.nfs_exports(data_with("2.1.5", "pcs"), "r_app", device) == command


@pytest.mark.parametrize(
    ("resource", "expected"), [("web", ["$ crm_resource --resource web --validate"]), ("stonith_red", [])]
)
def test_an_unknown_resource_that_is_named_like_a_fence_device_is_not_run_by_hand(resource, expected):
    assert commands(advice.validate(data_with("2.1.5", "pcs"), resource)) == expected


@pytest.mark.parametrize(("verb", "effect"), [("standby", "interrupts"), ("unstandby", "changes")])
def test_a_command_on_a_node_knows_its_shell_and_only_a_standby_interrupts(verb, effect):
    steps = advice.node_command(data_with("2.1.5", None), verb, "red")
    assert [(step.tool, step.effect) for step in steps] == [("crm", effect), ("pcs", effect)]


@pytest.mark.parametrize(("version", "expected"), [("1.1.17", False), ("1.1.18", True), ("2.0.0", True)])
def test_a_feature_is_available_from_its_release_on(version, expected):
    assert advice.has_pacemaker(data_with(version, None), 1, 1, 18) is expected


@pytest.mark.parametrize(("version", "name"), [("3.0.1", "stonith-enabled"), ("3.0.2", "fencing-enabled")])
def test_the_property_for_fencing_has_its_new_name_from_the_release_that_renamed_it(version, name):
    assert advice.fencing_property(data_with(version, None)) == name


@pytest.mark.parametrize(("corosync", "is_advised"), [("1.4.7", False), ("2.0.0", True)])
def test_two_nodes_are_advised_to_require_quorum_only_if_corosync_counts_votes(tmp_path, corosync, is_advised):
    (tmp_path / "versions.txt").write_text(f"corosync\t{corosync}\npacemaker\t1.1.12\n")
    with data_of(tmp_path) as data:
        assert (advice.QUORUM in advice.require_quorum(data)) is is_advised


@pytest.mark.parametrize(("reporter", "place"), [("red", "red"), ("blue", "another node"), (None, "another node")])
def test_a_lost_node_is_pinged_from_another_one(reporter, place):
    ping = commands(advice.lost_node_steps(data_with("2.1.5", "pcs"), "blue", reporter))[0]
    assert (ping, ping.node) == ("$ ping -c 3 blue", place)


def test_a_new_promotable_clone_gets_each_attribute_once():
    steps = advice.set_clone_meta(data_with("2.1.5", None), "r_alone", "promotable", "true")
    assert commands(steps) == [
        "$ crm configure clone r_alone-clone r_alone meta promotable=true notify=true",
        "$ pcs resource promotable r_alone meta notify=true",
    ]


def test_a_fence_device_is_asked_for_the_plug_that_its_map_gives_the_node(tmp_path):
    device = 'primitive pdu stonith:fence_apc params ip=192.0.2.1 pcmk_host_map="red:1;blue:2"\n'
    (tmp_path / "crm.txt").write_text(f"node 1: red\nnode 2: blue\n{device}")
    with data_of(tmp_path) as data:
        steps = commands(advice.try_fence_device(data, "pdu", "blue"))
    assert steps == ["$ fence_apc --action=status --ip=192.0.2.1 --plug=2 --verbose"]
