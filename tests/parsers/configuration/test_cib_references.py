"""What a CIB says by references, by ids in place of names, and by parts that are missing."""

import pytest

from ha_report.cluster.model.core import NodeState
from ha_report.placement.cib.elements import child
from parsers.configuration import cib_configuration, cib_snapshot, cib_tree
from parsers.text import xml_tree

UP = 'in_ccm="true" crmd="online" join="member" expected="member"'
DUMMY = 'class="ocf" provider="heartbeat" type="Dummy"'
NODE = '<nodes><node id="1" uname="node01"/></nodes>'


def root_of(*parts):
    return xml_tree.parse(f"<cib>{''.join(parts)}</cib>".encode()).root


def configuration(*parts):
    return cib_configuration.read(root_of(*parts), "cib.xml")


def snapshot(*parts):
    return cib_snapshot.read(root_of(*parts), "cib.xml")


def pairs(tag, settings, name="set"):
    inner = "".join(f'<nvpair name="{key}" value="{value}"/>' for key, value in settings.items())
    return f'<{tag} id="{name}">{inner}</{tag}>'


def properties(settings):
    return f"<crm_config>{pairs('cluster_property_set', settings)}</crm_config>"


def test_the_bootstrap_options_take_precedence_wherever_they_stand():
    other = pairs("cluster_property_set", {"stonith-enabled": "true", "no-quorum-policy": "stop"})
    bootstrap = pairs("cluster_property_set", {"stonith-enabled": "false"}, "cib-bootstrap-options")
    section = f"<crm_config>{other}{bootstrap}</crm_config>"
    expected = {"stonith-enabled": "false", "no-quorum-policy": "stop"}
    assert configuration(section).properties == expected


def test_version_and_name_of_heartbeat_2_are_read_with_underscores():
    found = snapshot(properties({"dc_version": "2.1.4", "cluster_name": "shop"}))
    assert (found.cluster.name, list(found.cluster.versions.values())) == ("shop", ["2.1.4"])


def test_parameters_come_from_referred_sets_referred_pairs_and_templates():
    resources = f"""<resources>
      <template id="t" {DUMMY}>
        <instance_attributes id="net"><nvpair id="nic" name="nic" value="eth1"/><nvpair name="unset"/></instance_attributes>
      </template>
      <primitive id="by_set" {DUMMY}><instance_attributes id-ref="net"/></primitive>
      <primitive id="by_pair" {DUMMY}><instance_attributes><nvpair id-ref="nic"/></instance_attributes></primitive>
      <primitive id="renamed" {DUMMY}><instance_attributes><nvpair id-ref="nic" name="dev"/></instance_attributes></primitive>
      <primitive id="by_template" template="t"/>
    </resources>"""
    nic = {"nic": "eth1"}
    expected = {"by_set": nic, "by_pair": nic, "renamed": {"dev": "eth1"}, "by_template": nic}
    assert {resource.id: resource.parameters for resource in configuration(resources).resources[1:]} == expected


def test_a_resource_without_a_type_has_no_agent():
    resources = '<resources><primitive id="r" class="ocf" provider="heartbeat"/></resources>'
    assert (configuration(resources).resources[0].agent, snapshot(resources).resources[0].agent) == (None, None)


def test_the_parameters_of_a_bundle_are_those_of_its_container_and_network():
    [bundle] = configuration(
        '<resources><bundle id="b"><podman image="web"/><network control-port="3121"/></bundle></resources>'
    ).resources
    assert (bundle.parameters, bundle.by_rule) == ({"image": "web", "control-port": "3121"}, {})


ON_NODE01 = '<expression attribute="#uname" operation="eq" value="node01"/>'
CONNECTED = '<expression attribute="pingd" operation="defined"/>'


@pytest.mark.parametrize(
    ("rules", "node"), [([ON_NODE01], "node01"), ([ON_NODE01 + CONNECTED], None), ([ON_NODE01, CONNECTED], None)]
)
def test_a_location_has_a_node_if_its_only_rule_names_nothing_else(rules, node):
    inner = "".join(f'<rule score="100">{rule}</rule>' for rule in rules)
    found = configuration(f'<constraints><rsc_location id="l" rsc="r">{inner}</rsc_location></constraints>')
    assert found.constraints[0].node == node


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ("", "a b"),
        ('role="Promoted"', "a:Promoted b:Promoted"),
        ('action="start"', "a:start b:start"),
        *((f'sequential="{no}"', "( a b )") for no in ("false", "No", "off", "0")),
    ],
)
def test_a_set_of_resources_is_written_as_the_crm_shell_does(options, words):
    members = f'<resource_set {options}><resource_ref id="a"/><resource_ref id="b"/></resource_set>'
    found = configuration(f'<constraints><rsc_order id="o">{members}</rsc_order></constraints>')
    assert found.constraints[0].text == f"order o {words}"


def test_the_state_of_a_node_without_a_name_is_found_by_its_id():
    transient = f"<transient_attributes>{pairs('instance_attributes', {'standby': 'on'})}</transient_attributes>"
    found = snapshot(NODE, f'<status><node_state id="1" {UP}>{transient}</node_state></status>')
    assert (found.nodes, found.attributes) == ([NodeState("node01", "standby")], {"node01": {"standby": "on"}})


def test_a_node_whose_name_stands_nowhere_is_called_by_its_id():
    found = snapshot('<nodes><node id="1"/></nodes>', f'<status><node_state id="1" {UP}/></status>')
    assert found.nodes == [NodeState("1", "online")]


def test_a_node_with_an_empty_set_has_no_attributes():
    assert snapshot('<nodes><node id="1" uname="node01"><instance_attributes/></node></nodes>').attributes == {}


@pytest.mark.parametrize(
    ("fencing", "entry", "state"),
    [
        ("true", 'in_ccm="false" crmd="offline" expected="member" shutdown="0"', "UNCLEAN (offline)"),
        ("true", 'in_ccm="false" crmd="offline" expected="down"', "offline"),
        ("false", 'in_ccm="true" crmd="offline" expected="member"', "UNCLEAN (offline)"),
        ("false", 'in_ccm="true" crmd="offline" expected="down"', "offline"),
    ],
)
def test_a_node_whose_controller_is_gone_is_unclean_unless_it_was_to_leave(fencing, entry, state):
    found = snapshot(properties({"stonith-enabled": fencing}), NODE, f'<status><node_state id="1" {entry}/></status>')
    assert found.nodes == [NodeState("node01", state)]


@pytest.mark.parametrize(
    ("text", "elements"),
    [
        ('<cib epoch="7">\n<status/></cib>\n<cib epoch="8"/>', [("cib", 1), ("status", 2)]),
        ('# cibadmin -Q <&-\n<cib epoch="7">\n<status/></cib>\n# exit', [("cib", 2), ("status", 3)]),
        ('<cib epoch="7">\n<status/><confi', [("cib", 1), ("status", 2)]),
        ("<crm_mon><nodes/></crm_mon>", None),
        ("Signon to CIB failed", None),
    ],
)
def test_the_first_cib_in_a_file_is_read_with_the_lines_of_the_file(tmp_path, text, elements):
    (tmp_path / "pasted").write_text(text)
    root = cib_tree.read(tmp_path / "pasted")
    assert (root and [(element.tag, element.line) for element in (root, child(root, "status"))]) == elements
