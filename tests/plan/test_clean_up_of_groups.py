"""A rehearsed clean-up covers what it covers in the cluster's version of Pacemaker."""

import pytest

from ha_report.placement.rehearsal.edits import cleared_with
from parsers.configuration import cib_sections, cib_snapshot

CIB = """<cib validate-with="pacemaker-1.2" epoch="1" have-quorum="1"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options">
  <nvpair id="version" name="dc-version" value="{version}"/>
</cluster_property_set></crm_config>
<nodes><node id="1" uname="red"/></nodes>
<resources><group id="shop">
  <primitive id="vip" class="ocf" provider="heartbeat" type="Dummy"/>
  <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
</group></resources><constraints/></configuration><status/></cib>"""
WHOLE_GROUP = {"shop", "vip", "web"}


@pytest.mark.parametrize(
    ("version", "covered"), [("1.1.13-6052cd1", {"vip"}), ("1.1.14-70404b0", WHOLE_GROUP), ("", WHOLE_GROUP)]
)
def test_the_clean_up_of_a_member_covers_its_group_only_in_later_versions(version, covered):
    cluster = cib_snapshot.cluster_model_of(cib_sections.parse(CIB.format(version=version).encode()).root)
    assert cleared_with(cluster, "vip") == covered
    assert cleared_with(cluster, "shop") == WHOLE_GROUP
