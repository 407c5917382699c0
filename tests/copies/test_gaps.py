"""A replica that runs without following its primary is reported, and one that only catches up is not."""

import json

import pytest

from tests.copies.lost_replica import BROKEN, FOLLOWING, HEALTHY, LOST, SYNC
from tests.copies.replicated_clusters import STARTS, cluster, data_status, output
from tests.support.timed_logs import line
from tests.vendors.vendor_clusters import report, result

pytestmark = pytest.mark.bulk

THREADS = "mariadb(db)[5]: ERROR: MariaDB Slave SQL threads currently not running."
HADR = "db2(db)[5]: WARNING: DB2 database inst(0)/shop in status STANDBY/{} can never be promoted"
REDIS_LOST = [
    f"7:S 23 Nov 2026 00:29:4{n}.100 # Error condition on socket for SYNC: No route to host" for n in range(5)
]
REDIS_BACK = "7:S 23 Nov 2026 00:29:50.100 * MASTER <-> REPLICA sync: Finished with success"


def repeated(message, until=1800):
    return [*STARTS, *(line(second, message, "node02") for second in range(900, until, 30))]


def gaps(folder, files, *options):
    return json.loads(output(folder, files, "list", "--format", "json", *options))["replication_gaps"]


@pytest.mark.parametrize(
    ("files", "level"),
    [
        (cluster("pgsql", attributes=BROKEN), "Will fail"),
        (cluster("pgsql", attributes=BROKEN, log=LOST), "Will fail"),
        (cluster("pgsqlms", "Promoted Unpromoted Unpromoted", {"master-db": "1001 -1000 1000"}), "At risk"),
        (cluster("mysql", attributes={"readable": "1 0"}), "At risk"),
        (cluster("mariadb", log=repeated(THREADS)), "At risk"),
        (cluster("db2", log=repeated(HADR.format("REMOTE_CATCHUP_PENDING/DISCONNECTED"))), "Will fail"),
        (cluster("redis") | {"redis.log": REDIS_LOST}, "At risk"),
    ],
)
def test_a_replica_that_does_not_follow_is_in_all_outputs(tmp_path, files, level):
    assert "db on node02 is out of sync" in report(tmp_path, files)
    assert output(tmp_path, files, "show", "--format", "nagios").startswith("CLUSTER WARNING")
    assert f"{level}: db on node02" in output(tmp_path, files, "audit")
    assert "not over" in output(tmp_path, files, "list")


REJOINED = [*LOST, result(301, "stop", "db", "node02"), result(1780, "start", "db", "node02")]


@pytest.mark.parametrize(
    "files",
    [
        cluster("pgsql", attributes=HEALTHY, log=FOLLOWING),
        cluster("pgsql", attributes=BROKEN, log=REJOINED),
        cluster("pgsql", attributes={"db-data-status": "LATEST CATCHUP|ASYNC"}),
        cluster("pgsql", "Promoted standby", BROKEN),
        cluster("pgsqlms", attributes={"master-db": "1001 -1"}),
        cluster("db2", log=repeated(HADR.format("REMOTE_CATCHUP/CONNECTED"))),
        cluster("redis") | {"redis.log": [*REDIS_LOST, REDIS_BACK]},
    ],
)
def test_catching_up_and_planned_stops_are_no_gaps(tmp_path, files):
    assert gaps(tmp_path, files) == []


def test_a_past_gap_has_its_cause_and_is_no_incident(tmp_path):
    error = line(298, "postgres[9]: FATAL:  requested WAL segment 00000001000000A7 has already been removed", "node02")
    files = cluster("pgsql", attributes=HEALTHY, log=[*LOST, error, data_status(900, "DISCONNECT", SYNC)])
    (gap,) = gaps(tmp_path, files)
    assert (gap["from"][11:19], gap["to"][11:19], gap["spares"]) == ("00:05:00", "00:15:00", [])
    assert "the primary has already removed the log" in gap["title"]
    assert "ha-report found no incident in these files" in output(tmp_path, files, "list")
    assert output(tmp_path, files, "show", "--format", "nagios").startswith("CLUSTER OK")
    assert gaps(tmp_path, files, "--from", "2026-11-23 00:20") == []


def test_a_gap_that_ended_with_a_stop_is_past_once_the_replica_has_followed_again(tmp_path):
    restart = result(600, "stop", "db", "node02"), result(700, "start", "db", "node02")
    log = [*LOST, *restart, data_status(710, "DISCONNECT", SYNC), data_status(1200, SYNC, "DISCONNECT")]
    past, present = gaps(tmp_path, cluster("pgsql", attributes=BROKEN, log=log))
    assert past["title"].startswith("db on node02 was out of sync")
    assert present["title"].startswith("db on node02 is out of sync")


def test_a_complaint_that_is_no_longer_repeated_is_over(tmp_path):
    (gap,) = gaps(tmp_path, cluster("mariadb", log=repeated(THREADS, until=1200)))
    assert not gap["lasts"]


def test_witnesses_that_disagree_are_both_shown(tmp_path):
    files = cluster("mysql", attributes={"readable": "1 1"}, log=repeated(THREADS))
    (gap,) = gaps(tmp_path, files)
    assert gap["state"] == "unknown"
    assert "may be out of sync (readable=1, log: Slave SQL threads" in gap["title"]


def test_the_time_without_a_drbd_peer_is_read_from_the_log_of_the_primary(tmp_path):
    changes = {30: "DUnknown -> UpToDate", 300: "UpToDate -> DUnknown", 800: "DUnknown -> Inconsistent"}
    changes[900] = "Inconsistent -> UpToDate"
    log = [line(second, f"kernel: drbd r0/0 drbd0 node02: pdsk( {change} )") for second, change in changes.items()]
    (gap,) = gaps(tmp_path, cluster("drbd", log=[*STARTS, *log], parameters="drbd_resource=r0"))
    assert (gap["from"][11:19], gap["to"][11:19]) == ("00:05:00", "00:15:00")


@pytest.mark.parametrize(
    ("peer", "words", "never"),
    [
        ("PausedSyncS peer-disk:Inconsistent done:7.50 resync-suspended:user", "resume-sync r0", "still synchronizing"),
        ("PausedSyncS peer-disk:Inconsistent done:7.50 resync-suspended:dependency", "is paused", "resume-sync"),
        (
            "Established peer-disk:UpToDate\n      out-of-sync:64",
            "differs from its peer in 64 KiB",
            "No failure is listed",
        ),
        ("Established peer-disk:UpToDate\n      out-of-sync:0", "Nothing is down", "differs"),
    ],
)
def test_a_drbd_copy_that_will_not_catch_up_by_itself_is_reported(tmp_path, peer, words, never):
    status = ["r0 role:Primary", "  disk:UpToDate", "  node02 role:Secondary", f"    replication:{peer}"]
    text = report(tmp_path, cluster("drbd") | {"node01/drbd_info.txt": status})
    assert words in text
    assert never not in text
