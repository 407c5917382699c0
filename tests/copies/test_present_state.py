"""A period without a spare claims no more about its end than the files show."""

from tests.copies.lost_replica import HEALTHY, LOST
from tests.copies.replicated_clusters import cluster, data_status, output


def test_a_gap_whose_end_is_not_logged_has_only_an_upper_bound(tmp_path):
    text = output(tmp_path, cluster("pgsql", attributes=HEALTHY, log=LOST), "list")
    assert "at most 25 min none" in text
    assert "to 00:30:00" not in text


def test_a_replica_that_has_reconnected_is_not_called_disconnected(tmp_path):
    log = [*LOST, data_status(900, "DISCONNECT", "CATCHUP|ASYNC")]
    files = cluster("pgsql", attributes={"db-data-status": "LATEST CATCHUP|ASYNC"}, log=log)
    assert "is still catching up" in output(tmp_path, files, "show", "--format", "nagios")
    assert "is out of sync (CATCHUP|ASYNC)" in output(tmp_path, files, "audit")
