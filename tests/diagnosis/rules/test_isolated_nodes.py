"""A node that loses all others at once was most likely cut off itself, and the others did not all crash."""

import pytest

from tests.support.cluster_data import diagnosed

AT = "2026-11-23T02:45:01+00:00 alpha"
LEFT = f"{AT} corosync[840]:   [TOTEM ] A new membership (2.1f) was formed. Members left: 1 3"
FAILED = f"{AT} corosync[840]:   [TOTEM ] Failed to receive the leave message. failed: 1 3"
NO_QUORUM = (
    f"{AT} corosync[840]:   [QUORUM] This node is within the non-primary component and will NOT provide any services."
)
HUNG = "2026-11-23T02:44:51+00:00 alpha kernel: e1000e 0000:00:1f.6 nic0: Detected Hardware Unit Hang:"


def findings(folder, *lines):
    (folder / "messages").write_text("".join(f"{line}\n" for line in lines))
    return [finding for finding in diagnosed(folder) if finding.rule == "node-lost"]


@pytest.mark.parametrize(
    ("fault", "why", "confidence"),
    [
        ([], "most likely it was cut off from the network", "likely"),
        ([HUNG], "its network interface nic0 failed", "certain"),
    ],
)
def test_a_node_without_any_other_and_without_quorum_is_the_one_to_look_at(tmp_path, fault, why, confidence):
    [finding] = findings(tmp_path, *fault, LEFT, FAILED, NO_QUORUM)
    assert finding.title == f"alpha lost quorum at 02:45:01: {why}"
    assert "lost contact with node 1 and node 3" in finding.cause
    assert (finding.node, finding.confidence) == ("alpha", confidence)


def test_a_node_that_keeps_the_quorum_lost_the_others_for_another_reason(tmp_path):
    assert len(findings(tmp_path, LEFT, FAILED)) > 1
