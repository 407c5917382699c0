"""A node that one status shows offline, and that makes a status of its own just after it, runs apart from the other."""

import pytest

from tests.support.cluster_data import diagnosed

STATUS = """\
Current DC: {node} (version 3.0.2) - partition with quorum
Last updated: Mon May  4 {time} 2026 on {node}

{nodes}
"""


@pytest.mark.parametrize(
    ("time", "confidences"), [("09:59:59", []), ("10:00:00", ["likely"]), ("10:00:10", ["likely"]), ("10:00:11", [])]
)
def test_the_status_of_an_offline_node_contradicts_only_within_ten_seconds_after(tmp_path, time, confidences):
    for node, at, nodes in (
        ("red", "10:00:00", "Online: [ red ]\nOFFLINE: [ blue ]"),
        ("blue", time, "Online: [ red blue ]"),
    ):
        (tmp_path / node).mkdir()
        (tmp_path / node / "status.txt").write_text(STATUS.format(node=node, time=at, nodes=nodes))
    assert [finding.confidence for finding in diagnosed(tmp_path) if finding.rule == "split-brain"] == confidences
