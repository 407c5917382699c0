"""What the servers answer is a witness of their copies."""

import pytest

from tests.copies.lost_replica import BROKEN
from tests.copies.replicated_clusters import cluster, output

pytestmark = pytest.mark.bulk


def shown(folder, files, node, *samples):
    (folder / node).mkdir()
    sections = "".join(f"==> db kind\n{sample}\n" for sample in samples)
    (folder / node / "databases.txt").write_text(f"# ha-report: databases\n{sections}")
    return output(folder, files, "show")


@pytest.mark.parametrize(("second", "is_stale"), [("down", True), ("up", False)])
def test_a_replica_whose_link_stays_down_is_out_of_sync(tmp_path, second, is_stale):
    text = shown(tmp_path, cluster("redis"), "node02", "master_link_status down", f"master_link_status {second}")
    assert ("db on node02 is out of sync (link down)" in text) == is_stale


def test_a_good_answer_does_not_clear_a_copy_that_the_agent_refuses(tmp_path):
    text = shown(tmp_path, cluster("pgsql", attributes=BROKEN), "node01", "replica streaming async node02")
    assert "db on node02 is out of sync (DISCONNECT)" in text
