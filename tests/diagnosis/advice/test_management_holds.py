"""To manage a resource again, only the settings that hold it are changed."""

import pytest

from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.diagnosis.advice.unmanaged import holds_on
from tests.diagnosis.advice.clusters import HERE, data_with
from tests.support.timed_logs import logs


def changes(data, node=None):
    return [command.text for hold in holds_on(data, "shop", node) for command in hold.commands if command.tool != "pcs"]


@pytest.mark.parametrize(
    ("properties", "commands"),
    [
        ({"maintenance_mode": "true"}, ["crm configure property maintenance-mode=false"]),
        ({"is_managed_default": "false"}, ["crm configure property is-managed-default=true"]),
        ({"maintenance_mode": "false", "is_managed_default": "true"}, ["crm resource manage shop"]),
    ],
)
def test_a_property_of_the_cluster_is_changed_only_if_it_holds_resources(properties, commands):
    assert changes(data_with("1.1.16", "crmsh", **properties)) == commands


@pytest.mark.parametrize(
    ("own", "of_group", "commands"),
    [
        ({"maintenance": "true"}, {}, ["crm resource meta shop set maintenance false"]),
        ({}, {"maintenance": "true"}, ["crm resource meta stack set maintenance false"]),
        ({"maintenance": "false"}, {"is-managed": "false"}, ["crm resource manage stack"]),
        ({"is-managed": "false"}, {"is-managed": "false"}, ["crm resource manage stack", "crm resource manage shop"]),
        ({}, {"is-managed": "true"}, ["crm resource manage shop"]),
    ],
)
def test_a_hold_is_ended_on_the_level_that_has_it(own, of_group, commands):
    resources = (
        ConfiguredResource("shop", "ocf:heartbeat:Dummy", "primitive", {}, own, (), (), HERE, {}),
        ConfiguredResource("stack", None, "group", {}, of_group, (), ("shop",), HERE, {}),
    )
    assert changes(data_with("2.1.5", "crmsh", resources)) == commands


@pytest.mark.parametrize(
    ("default", "command"),
    [
        ("maintenance=true", "crm configure rsc_defaults maintenance=false"),
        ("is-managed=false", "crm configure rsc_defaults is-managed=true"),
        ("maintenance=false is-managed=true", "crm resource manage shop"),
    ],
)
def test_a_default_is_changed_only_if_it_holds_resources(tmp_path, default, command):
    with logs(
        tmp_path, {"cib.txt": ["node 1: oak", "primitive shop ocf:heartbeat:Dummy", f"rsc_defaults {default}"]}
    ) as data:
        assert changes(data) == [command]


@pytest.mark.parametrize(
    ("node", "command"),
    [("oak", "crm node ready oak"), ("elm", "crm resource manage shop"), (None, "crm resource manage shop")],
)
def test_the_maintenance_of_a_node_is_ended_only_for_a_resource_on_that_node(tmp_path, node, command):
    status = ["Current DC: oak - partition with quorum", "Node oak: maintenance", "Online: [ elm ]"]
    with logs(tmp_path, {"crm_mon.txt": status}) as data:
        assert changes(data, node) == [command]
