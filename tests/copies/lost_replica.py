"""A PostgreSQL replica that follows its primary, and then stops doing so."""

from tests.copies.replicated_clusters import STARTS, data_status

SYNC = "STREAMING|SYNC"
FOLLOWING = [*STARTS, data_status(30, "DISCONNECT", SYNC)]
LOST = [*FOLLOWING, data_status(300, SYNC, "DISCONNECT")]
HEALTHY = {"db-data-status": f"LATEST {SYNC}"}
BROKEN = {"db-data-status": "LATEST DISCONNECT"}
