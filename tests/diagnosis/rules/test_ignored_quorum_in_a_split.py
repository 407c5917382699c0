"""On which nodes no-quorum-policy=ignore is blamed for a split brain.  All lines are made up."""

import pytest

from ha_report.diagnosis.rules.network.split_brain import split_brain
from tests.support.timed_logs import CONTROLLER, line, logs, started

NODES = ("node01", "node02", "node03")
CONFIGURATION = [
    *(f"node {number}: {node}" for number, node in enumerate(NODES, 1)),
    "primitive shop ocf:heartbeat:Dummy",
    "property cib-bootstrap-options: stonith-enabled=false no-quorum-policy=ignore",
]


def log_of_split(node):
    """Return the lines of `node` as it loses both others and quorum, and meets them again."""
    others = [other for other in NODES if other != node]
    return [
        *(line(500, f"{CONTROLLER} Node {other} state is now lost", node) for other in others),
        line(500, "pacemaker-controld[90]:  warning: Quorum lost", node),
        *(started(510, node) if node == "node02" else ()),
        *(line(900, f"{CONTROLLER} Node {other} state is now member", node) for other in others),
    ]


@pytest.mark.parametrize(("node", "is_named"), [("node01", True), ("node02", True), ("node03", False)])
def test_only_a_node_that_ran_a_resource_is_named(tmp_path, node, is_named):
    files = {f"{each}/messages": log_of_split(each) for each in NODES}
    files["node01/messages"][:0] = started(100)
    with logs(tmp_path, {"cib.txt": CONFIGURATION, **files}) as data:
        (finding,) = split_brain(data)
    text = finding.cause
    _, blame, nodes = text.partition("the loss of quorum did not stop the resources on")
    assert blame, text
    assert (node in nodes.partition(".")[0]) is is_named
