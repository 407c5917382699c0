"""Two statuses show a split only if each lacks the other's node.  A node that is offline in one may have rejoined."""

import pytest

from tests.support.cluster_data import diagnosed

STATUS = """\
Current DC: {node} (version 3.0.2) - partition with quorum
Last updated: Mon May  4 {time} 2026 on {node}

{nodes}
"""


@pytest.mark.parametrize(
    ("time", "seen_by_blue", "is_split"),
    [
        ("09:59:59", "Online: [ red blue ]", False),
        ("10:00:05", "Online: [ red blue ]", False),
        ("10:00:05", "Online: [ blue ]\nOFFLINE: [ red ]", True),
    ],
)
def test_a_status_that_shows_both_nodes_contradicts_no_other(tmp_path, time, seen_by_blue, is_split):
    for node, at, nodes in (("red", "10:00:00", "Online: [ red ]\nOFFLINE: [ blue ]"), ("blue", time, seen_by_blue)):
        (tmp_path / node).mkdir()
        (tmp_path / node / "status.txt").write_text(STATUS.format(node=node, time=at, nodes=nodes))
    assert any(finding.rule == "split-brain" for finding in diagnosed(tmp_path)) is is_split
