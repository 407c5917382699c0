"""Wherever a setting stands, the real tools end it with the commands that we print, and change nothing else."""

import pytest

from ha_report.diagnosis import advice
from tests.plan.scheduler import settings
from tests.plan.scheduler.judge import flaws_of, plan_for
from tests.plan.scheduler.outages import TwoGroups, pairs, primitive
from tests.plan.scheduler.settings import INSTANCE, META, NODE_FORMS, RESOURCE_FORMS, Setting, add_set
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.commands
META_SETTINGS = (("is-managed", "false"), ("target-role", "Stopped"), ("maintenance", "true"))


@pytest.fixture
def outage(tmp_path):
    return TwoGroups(0, tmp_path)


def follow(cluster, advise):
    """Run the commands for pcs that `advise` returns for the cluster as it is."""
    cluster.settle()
    with data_of(cluster.path) as data:
        commands = [command for command in advise(data) if command.tool != "crm"]
    for command in commands:
        cluster.run(command.text, command.nodes)
    cluster.settle()


@pytest.mark.parametrize("form", RESOURCE_FORMS)
@pytest.mark.parametrize(
    ("name", "value"),
    [META_SETTINGS[0], *(pytest.param(*each, marks=pytest.mark.sweeps) for each in META_SETTINGS[1:])],
)
def test_the_plan_ends_a_setting_of_a_resource(outage, form, name, value):
    form(outage.cluster, Setting("g_db", name, value))
    outage.cluster.settle()
    assert outage.down(outage.cluster)
    assert flaws_of(outage, plan_for(outage.cluster.path)) == []


@pytest.mark.in_turns
@pytest.mark.parametrize("form", NODE_FORMS)
@pytest.mark.parametrize("name", ["standby", pytest.param("maintenance", marks=pytest.mark.sweeps)])
def test_the_plan_ends_a_setting_of_a_node(outage, form, name):
    for node in outage.nodes:
        form(outage.cluster, Setting(node, name, "on"))
    outage.cluster.settle()
    assert outage.down(outage.cluster)
    assert flaws_of(outage, plan_for(outage.cluster.path)) == []


def test_enabling_a_group_leaves_its_disabled_member_stopped(outage):
    settings.on_parent_and_member(outage.cluster, Setting("g_db", "target-role", "Stopped"))
    follow(outage.cluster, lambda data: advice.start(data, "g_db"))
    assert outage.cluster.nodes_of("db_ip")
    assert not outage.cluster.nodes_of("db_app")


def test_disabling_a_group_stops_a_member_with_its_own_target_role(outage):
    settings.by_crm_resource(outage.cluster, Setting("db_ip", "target-role", "Started"))
    follow(outage.cluster, lambda data: advice.stop(data, "g_db"))
    assert not outage.cluster.nodes_of("db_ip")


def test_a_standby_is_not_overridden_by_a_transient_value(outage):
    settings.until_reboot_by_crm(outage.cluster, Setting("elm", "standby", "off"))
    follow(outage.cluster, lambda data: advice.node_command(data, "standby", "elm"))
    assert {node for _, node in outage.cluster.places} == {"fir"}


def test_a_parameter_in_a_second_set_is_changed_and_deleted_there(outage):
    cluster, awkward = outage.cluster, """it's "a" <b> & c"""
    with cluster.edit() as cib:
        for name in ("state", "fake"):
            add_set(cib, cib.find(".//primitive[@id='db_ip']"), INSTANCE, name, "old")
    follow(cluster, lambda data: advice.set_parameter(data, "db_ip", "fake", awkward))
    assert [values["value"] for _, values in cluster.content() if values.get("name") == "fake"] == [awkward]
    follow(cluster, lambda data: advice.delete_parameter(data, "db_ip", "fake"))
    assert not any(values.get("name") == "fake" for _, values in cluster.content())


def test_crm_resource_finds_the_member_of_a_globally_unique_clone(outage):
    clone = f'<clone id="ips">{pairs("ips", META, {"globally-unique": "true"})}{primitive("ip")}</clone>'
    outage.cluster.tool("cibadmin", "--create", "--scope", "resources", "--xml-text", clone)
    follow(outage.cluster, lambda data: [advice.cleanup(data, "ip", None), advice.constraints_of(data, "ip")])
