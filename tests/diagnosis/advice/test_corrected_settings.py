"""A command that corrects a setting changes the right element, and is withheld if the setting is not at fault."""

import pytest

from ha_report.cluster.model.configuration import Constraint
from ha_report.diagnosis.advice import addresses, fencing, node_command, set_meta
from ha_report.diagnosis.advice.bundles import bundle_implying, redirect_to_bundle
from ha_report.diagnosis.advice.constraints import set_constraint_node
from ha_report.diagnosis.advice.database_clients import with_client_values
from ha_report.diagnosis.advice.doubted_values import correct_parameter
from ha_report.diagnosis.advice.resources import cleanup, delete_parameter, set_parameter, start, stop
from tests.diagnosis.advice.clusters import HERE
from tests.diagnosis.advice.small_clusters import cluster_of, interface, texts
from tests.support import excerpts
from tests.support.excerpts import cib, row, status

CRM = {"red/versions.txt": "pacemaker\t2.1.5-1\ncrmsh\t4.4.1-1\n"}
WEB = '<primitive id="web" class="ocf" provider="heartbeat" type="apache">{}</primitive>'
BUNDLE = '<bundle id="shop"><podman image="shop" replicas="2"/></bundle>'


def pairs(tag, name, **values):
    rows = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>' for key, value in values.items())
    return f'<{tag}_attributes id="{name}">{rows}</{tag}_attributes>'


@pytest.mark.parametrize(
    ("name", "text", "is_corrected"),
    [
        ("near", "location near web 100: bleu", True),
        (None, "Enabled on: bleu (score:100)", False),
        ("near", "location near web rule 100: site eq bleu", False),
        ("near", "Expression: #uname eq bleu", False),
    ],
)
def test_without_a_cib_only_a_named_constraint_without_a_rule_gets_another_node(name, text, is_corrected):
    with cluster_of({}) as data:
        commands = set_constraint_node(data, Constraint(name, "location", "100", text, ("web",), "bleu", HERE), "blue")
    edit = """cibadmin --modify --xml-text '<rsc_location id="near" node="blue"/>'"""
    assert texts(commands) == [edit] * is_corrected


@pytest.mark.parametrize(("nodes", "is_corrected"), [(["bleu"], True), (["bleu", "red"], False)])
def test_the_node_in_a_rule_is_corrected_only_if_one_expression_names_a_node(nodes, is_corrected):
    tests = "".join(f'<expression id="is-{node}" attribute="#uname" operation="eq" value="{node}"/>' for node in nodes)
    rule = f'<constraints><rsc_location id="near" rsc="web"><rule id="r" score="9">{tests}</rule></rsc_location></constraints>'
    constraint = Constraint("near", "location", "9", "rule 9: #uname eq bleu", ("web",), "bleu", HERE)
    with cluster_of({"cib.xml": cib(0, resources=WEB.format("")).replace("<constraints/>", rule)}) as data:
        commands = set_constraint_node(data, constraint, "blue")
    assert (
        texts(commands) == ["""cibadmin --modify --xml-text '<expression id="is-bleu" value="blue"/>'"""] * is_corrected
    )


def test_a_parameter_in_a_second_set_is_changed_or_deleted_by_its_id():
    web = WEB.format(pairs("instance", "first", a="1") + pairs("instance", "second", port="80"))
    with cluster_of({"cib.xml": cib(0, resources=web), "crm.txt": None}) as data:
        changed, deleted = set_parameter(data, "web", "port", "81"), delete_parameter(data, "web", "port")
    assert texts(changed) == ["""cibadmin --modify --xml-text '<nvpair id="second-port" name="port" value="81"/>'"""]
    assert texts(deleted) == ["""cibadmin --delete --xml-text '<nvpair id="second-port" name="port"/>'"""]


def test_a_group_is_stopped_together_with_a_member_that_has_its_own_role():
    group = f'<group id="site">{WEB.format(pairs("meta", "own", **{"target-role": "Started"}))}</group>'
    with cluster_of({"cib.xml": cib(0, resources=group), "crm.txt": None}) as data:
        assert texts(stop(data, "site")) == [
            "crm_resource --resource site --meta --set-parameter target-role --parameter-value Stopped --force",
            "crm_resource --resource web --meta --delete-parameter target-role --force",
        ]


@pytest.mark.parametrize(
    ("verb", "permanent", "transient", "changes"),
    [
        ("standby", "off", "off", ["permanent", "transient"]),
        ("standby", "off", "on", ["permanent"]),
        ("unstandby", "on", "on", ["permanent", "transient"]),
        ("unstandby", "off", "on", ["transient"]),
        ("unstandby", "on", "off", ["permanent"]),
    ],
)
def test_a_transient_standby_is_deleted_only_if_it_overrides_the_change(verb, permanent, transient, changes):
    own = f'<transient_attributes id="1">{pairs("instance", "now", standby=transient)}</transient_attributes>'
    state = (
        f'<status><node_state id="1" uname="red" in_ccm="true" crmd="online" join="member">{own}</node_state></status>'
    )
    text = cib(0).replace('uname="red"/>', f'uname="red">{pairs("instance", "kept", standby=permanent)}</node>')
    with cluster_of({"cib.xml": text.replace("<status/>", state), **CRM}) as data:
        commands = node_command(data, verb, "red")
    assert ["transient" if "attrd_updater" in each else "permanent" for each in texts(commands)] == changes
    assert {command.effect for command in commands} == {"interrupts" if verb == "standby" else "changes"}


@pytest.mark.parametrize(
    ("parameters", "value"),
    [
        ("address=192.0.2.50", "192.0.2.50"),
        ("netmask=255.255.255.0", "ADDRESS"),
        ("broadcast=192.0.2.255", "ADDRESS"),
        ("nic=eth0", "ADDRESS"),
    ],
)
def test_no_netmask_or_broadcast_address_is_taken_for_a_missing_ip(parameters, value):
    with cluster_of(CRM, f"primitive vip IPaddr2 params {parameters}") as data:
        assert texts(addresses.set_address(data, "vip")) == [f"crm resource param vip set ip {value}"]


@pytest.mark.parametrize(
    ("parameters", "wrong", "own", "value"),
    [
        ("ip=192.0.2.50", "99", "192.0.2.1/25", "25"),
        ("ip=192.0.2.50", "/24", "192.0.2.1/25", "25"),
        ("ip=192.0.2.50", "/24", "10.0.0.1/8", "24"),
        ("ip=192.0.2.50", "224", "10.0.0.1/8", "PREFIX"),
        ("ip=192.0.2.50", "/x", "10.0.0.1/8", "PREFIX"),
        ("nic=eth0", "99", "192.0.2.1/25", "PREFIX"),
    ],
)
def test_a_netmask_is_that_of_the_addresses_own_network_or_else_the_one_that_was_meant(parameters, wrong, own, value):
    with cluster_of(
        {"red/ip_addr.txt": interface("eth0", own), **CRM}, f"primitive vip IPaddr2 params {parameters}"
    ) as data:
        assert texts(addresses.correct_netmask(data, "vip", wrong)) == [
            f"crm resource param vip set cidr_netmask {value}"
        ]


@pytest.mark.parametrize(
    ("parameters", "name", "changes"),
    [
        ("nic=eth1 iflabel=production_web", "iflabel", ["set iflabel production"]),
        ("iflabel=production_web", "iflabel", ["set iflabel production"]),
        ("nic=eth1 iflabel=production_web", "nic", []),
        ("nic=eth1:production_web", "nic", ["set nic eth1:production"]),
        ("nic=eth1:production_web iflabel=a", "iflabel", []),
    ],
)
def test_a_label_is_shortened_only_in_the_parameter_that_it_comes_from(parameters, name, changes):
    with cluster_of(CRM, f"primitive vip IPaddr2 params {parameters}") as data:
        commands = addresses.shorten_label(data, "vip", name, "eth1:production_web")
    assert texts(commands) == [f"crm resource param vip {each}" for each in changes]


@pytest.mark.parametrize(
    ("name", "files", "is_corrected"),
    [
        ("port", {}, True),
        ("user", {}, False),
        ("port", {"crm_mon.txt": status(row("web", "Started red"))}, False),
        ("port", {"red/messages": excerpts.start(10) + excerpts.stop(20)}, False),
    ],
)
def test_a_value_is_not_corrected_if_it_is_not_set_or_has_worked(name, files, is_corrected):
    with cluster_of(files, "primitive web apache params port=80") as data:
        assert bool(correct_parameter(data, "web", name, "81")) is is_corrected


@pytest.mark.parametrize(
    ("earlier", "runs", "is_corrected"), [("8080", False, True), ("80", False, False), ("8080", True, False)]
)
def test_a_past_run_with_another_value_does_not_vouch_for_the_present_one(earlier, runs, is_corrected):
    def saved(second, port, epoch):
        text = cib(second, resources=WEB.format(pairs("instance", "own", port=port)))
        return text.replace(' epoch="1"', f' epoch="{epoch}"')

    files = {
        "red/pengine/pe-input-1": saved(500, earlier, 1),
        "red/pengine/pe-input-2": saved(1000, earlier, 1),
        "red/pengine/pe-input-3": saved(2000, "80", 2),
        "red/messages": excerpts.start(600) + ("" if runs else excerpts.stop(900)),
        "red/crm_mon.txt": status(row("web", "Started red" if runs else "Stopped")),
        "crm.txt": None,
    }
    with cluster_of(files) as data:
        assert bool(correct_parameter(data, "web", "port", "81")) is is_corrected


@pytest.mark.parametrize(
    ("parameter", "action", "command"),
    [
        ("pcmk_reboot_timeout=9", "reboot", "crm resource param power set pcmk_reboot_timeout 90"),
        ("pcmk_off_timeout=9", "off", "crm resource param power set pcmk_off_timeout 90"),
        ("pcmk_off_timeout=9", "reboot", "crm configure property stonith-timeout=90"),
        ("ip=192.0.2.9", "reboot", "crm configure property stonith-timeout=90"),
    ],
)
def test_the_timeout_of_fencing_is_raised_in_the_device_only_if_that_overrides_the_property(parameter, action, command):
    configuration = f"primitive power stonith:fence_apc params {parameter}\nproperty stonith-action={action}"
    with cluster_of(CRM, configuration) as data:
        assert texts(fencing.set_fencing_timeout(data, "power", "90")) == [command]


@pytest.mark.parametrize(
    ("device", "command"),
    [
        ("fence_xvm params port=vm", "fence_xvm -o list"),
        ("fence_apc params ssh=0 ssl=1", "fence_apc --action=status --ssl --plug=blue --verbose"),
        ("fence_apc params port=4 delay=1", "fence_apc --action=status --plug=4 --verbose"),
        ("fence_apc params pcmk_host_map=blue:7", "fence_apc --action=status --plug=7 --verbose"),
        ("fence_ipmilan params ipaddr=bmc", "fence_ipmilan --action=status --ip=bmc --verbose"),
        ("fence_apc", "crm_resource --resource power --query-xml"),
        ("external/ipmi params ipaddr=bmc", "crm_resource --resource power --query-xml"),
    ],
)
def test_a_fence_device_is_asked_only_with_options_that_its_agent_has(device, command):
    with cluster_of(CRM, f"primitive power stonith:{device}") as data:
        assert texts(fencing.try_fence_device(data, "power", "blue")) == [command]


@pytest.mark.parametrize(
    ("resource", "bundle"),
    [
        ("shop-podman-0", "shop"),
        ("shop-0", "shop"),
        ("shop-1", None),
        ("web-0", None),
        ("other-0", None),
        ("web", None),
    ],
)
def test_a_name_like_that_of_a_replica_belongs_only_to_a_real_bundle(resource, bundle):
    resources = BUNDLE + WEB.format("") + WEB.format("").replace("web", "shop-1")
    with cluster_of({"cib.xml": cib(0, resources=resources), "crm.txt": None}) as data:
        assert bundle_implying(data, resource) == bundle


@pytest.mark.parametrize(
    ("rows", "nodes", "resource", "bundle"),
    [
        (" podman container: shop [shop]\n   shop-podman-0\t(ocf::heartbeat:podman):\tStarted red\n", "", "shop-podman-0", "shop"),
        (row("shop-podman-0", "Started red", "ocf::heartbeat:podman"), "", "shop-podman-0", None),
        (row("web", "Started red"), "GuestOnline: [ shop-0@red ]", "shop-0", "shop"),
        (row("web", "Started red"), "GuestOnline: [ shop-0@red ]", "shop-1", None),
        (row("web", "Started red"), "RemoteOnline: [ shop-0 ]", "shop-0", None),
    ],
)  # fmt: skip
def test_without_a_configuration_the_status_shows_what_belongs_to_a_bundle(rows, nodes, resource, bundle):
    with cluster_of({"crm_mon.txt": status(rows, nodes=f"Online: [ red ]\n{nodes}"), "crm.txt": None}) as data:
        assert bundle_implying(data, resource) == bundle


def test_only_an_edit_of_a_replica_opens_its_bundle():
    with cluster_of({"cib.xml": cib(0, resources=BUNDLE + WEB.format("")), "crm.txt": None, **CRM}) as data:
        edits = (*set_parameter(data, "shop-podman-0", "image", "a"), *set_meta(data, "shop-podman-0", "priority", "1"))
        assert {redirect_to_bundle(data, each).text for each in edits} == {"crm configure edit shop"}
        others = (*start(data, "shop-podman-0"), *stop(data, "shop-podman-0"), *set_parameter(data, "web", "a", "b"))
        for command in (*others, cleanup(data, "shop-podman-0", "red")):
            assert redirect_to_bundle(data, command) == command


@pytest.mark.parametrize(
    ("agent", "parameters", "derived"),
    [
        ("galera", {"socket": "/run/s"}, {"socket_option": "--socket=/run/s"}),
        ("mysql", {"socket": ""}, {}),
        ("redis", {"socket": "/run/s", "home": "/srv"}, {}),
        ("oracle", {"home": "/u01/app/product/19/db"}, {"oracle_base": "/u01/app"}),
        ("oracle", {"sid": "A"}, {}),
        ("pgsql", {}, {}),
        ("pgsqlms", {}, {"host_option": "--host=/tmp"}),
        ("pgsql", {"socketdir": "/run/pg"}, {"host_option": "--host=/run/pg"}),
        ("pgsql", {"start_opts": "-c config_file=/a", "config": "/b"}, {"config_option": "--config-file=/a"}),
    ],
)
def test_a_client_gets_only_the_options_that_lead_to_this_very_server(agent, parameters, derived):
    values = with_client_values(agent, parameters)
    assert {name: value for name, value in values.items() if name not in parameters} == derived


@pytest.mark.parametrize("parameters", [{"bindir": "/opt/pg/bin"}, {"pgctl": "/opt/pg/bin/pg_ctl"}])
def test_the_clients_of_postgresql_lie_beside_the_server_that_the_agent_runs(parameters):
    assert with_client_values("pgsql", parameters)["psql"] == "/opt/pg/bin/psql"
