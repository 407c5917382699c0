"""The scheduler's model follows is-managed-default, a property of Pacemaker 1."""

import pytest

from ha_report.placement.schedule import evaluate
from parsers.text.xml_tree import parse

CIB = """<cib validate-with="pacemaker-1.2" crm_feature_set="3.0.14" have-quorum="1"><configuration>
<crm_config><cluster_property_set id="options"><nvpair id="a" name="is-managed-default" value="{value}"/>
<nvpair id="c" name="stonith-enabled" value="false"/></cluster_property_set></crm_config><nodes/><resources>
<primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"/>
<primitive id="mail" class="ocf" provider="heartbeat" type="Dummy">
<meta_attributes id="meta"><nvpair id="b" name="is-managed" value="true"/></meta_attributes></primitive>
</resources><constraints/></configuration><status/></cib>"""


@pytest.mark.parametrize(("value", "managed"), [("false", {"mail"}), ("true", {"mail", "shop"})])
def test_the_property_holds_for_resources_without_a_setting_of_their_own(value, managed):
    root, _ = parse(CIB.format(value=value).encode())
    cluster, _ = evaluate(root)
    assert {resource.id for resource in cluster.resources if resource.managed} == managed
