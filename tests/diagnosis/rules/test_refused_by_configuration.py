"""Where no other rule tells why a resource is down, the evaluation of the CIB does."""

from tests.placement.cibs import OFFLINE, cib, state
from tests.support.cluster_data import diagnosed

RULE = (
    '<rsc_location id="only-in-a-zone" rsc="app"><rule id="r" score="-INFINITY">'
    '<expression id="e" attribute="zone" operation="not_defined"/></rule></rsc_location>'
)
STATUS = """\
Current DC: node02 - partition with quorum
Online: [ node02 node03 ]
OFFLINE: [ node01 ]

Full list of resources:
 app\t(ocf::pacemaker:Dummy):\tStopped
"""


def test_a_rule_that_bans_a_resource_is_named_before_a_node_that_is_offline(tmp_path):
    (tmp_path / "cib.xml").write_text(cib(constraints=RULE, states=[state("node01", OFFLINE)]))
    (tmp_path / "status.txt").write_text(STATUS)
    [finding] = [finding for finding in diagnosed(tmp_path) if finding.rule == "start-refused"]
    assert finding.title == "app is not started: zone is not set on node02 and node03, and node01 is offline"
    assert finding.cause.startswith("The constraint only-in-a-zone bans app from node02 and node03. The rule tests")
