"""When an answer says that a replica can take over, or could not."""

import pytest

from ha_report.answer.remaining_risks import resources_without_replica
from ha_report.copies.states import copy_at
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.replicas import replica_statements
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, data_status
from tests.support.timed_logs import at, line, logs
from tests.vendors.vendor_clusters import result

RESTART = [result(610, "start", "db"), result(620, "promote", "db")]
THIRD_NODE = [result(10, "start", "db", "node03"), result(620, "promote", "db", "node03")]


@pytest.mark.parametrize(("mode", "without_replica"), [("async", []), ("sync", ["db"])])
def test_an_asynchronous_standby_with_a_negative_score_is_a_spare_if_its_mode_lets_it_compete(
    tmp_path, mode, without_replica
):
    attributes = {"master-db": "1000 -INFINITY", "db-data-status": "LATEST STREAMING|ASYNC"}
    with logs(tmp_path, cluster("pgsql", attributes=attributes, parameters=f"rep_mode={mode}")) as data:
        assert resources_without_replica(data) == without_replica


@pytest.mark.parametrize(("disk", "without_replica"), [("UpToDate", []), ("Diskless", ["db"])])
def test_a_tiebreaker_of_drbd_is_no_spare(tmp_path, disk, without_replica):
    log = [
        line(20, "kernel: drbd r0/0 drbd0 node02: pdsk( DUnknown -> UpToDate )"),
        line(20, f"kernel: drbd r0/0 drbd0 node03: pdsk( DUnknown -> {disk} )"),
    ]
    files = cluster("drbd", "Promoted standby Unpromoted", log=log, parameters="drbd_resource=r0")
    with logs(tmp_path, files) as data:
        assert resources_without_replica(data) == without_replica


@pytest.mark.parametrize(
    ("state", "recovery", "roles", "was_refused"),
    [
        ("DISCONNECT", RESTART, "Promoted Unpromoted", True),
        ("STREAMING|SYNC", RESTART, "Promoted Unpromoted", False),
        ("DISCONNECT", THIRD_NODE, "standby Unpromoted Promoted", False),
    ],
)
def test_a_standby_could_not_take_over_only_if_it_was_stale_and_no_other_did(
    tmp_path, state, recovery, roles, was_refused
):
    log = [*STARTS, data_status(300, "STREAMING|ASYNC", state), *CRASH, *recovery]
    with logs(tmp_path, cluster("pgsql", roles, log=log, parameters="rep_mode=sync")) as data:
        texts = [each.text for incident in incidents_of(data) for each in replica_statements(data, incident)]
    assert any("node02 could not take over" in text for text in texts) is was_refused


def replica_texts(data):
    return " ".join(each.text for incident in incidents_of(data) for each in replica_statements(data, incident))


def test_a_stale_replica_is_called_refused_only_if_its_agent_is_known_to_refuse_it(tmp_path):
    log = [*STARTS, line(300, "kernel: drbd r0/0 drbd0 node02: pdsk( UpToDate -> Outdated )"), *CRASH, *RESTART]
    with logs(tmp_path, cluster("drbd", log=log, parameters="drbd_resource=r0")) as data:
        assert copy_at(data, "db", "node02", at(600)).counts_as_broken
        assert replica_texts(data) == ""


def test_nothing_is_said_on_the_replicas_of_an_unknown_agent(tmp_path):
    with logs(tmp_path, cluster("Stateful", log=[*STARTS, *CRASH, *RESTART])) as data:
        assert facts_of(data, FactKind.NOT_PROMOTED)
        assert replica_texts(data) == ""
