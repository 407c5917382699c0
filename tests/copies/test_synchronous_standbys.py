"""Commits are said to have waited only for a synchronous standby that a working primary lost."""

import pytest

from ha_report.copies.waiting_commits import waiting_commits
from tests.copies.lost_replica import BROKEN, FOLLOWING, LOST, SYNC
from tests.copies.replicated_clusters import STARTS, cluster, data_status
from tests.support.timed_logs import at, logs
from tests.vendors.vendor_clusters import result

MONITORS = "op monitor interval=7 role=Unpromoted op promote interval=0 op monitor interval=20 role=Promoted"


def waits(folder, log, roles="Promoted Unpromoted", monitors=MONITORS):
    with logs(folder, cluster("pgsql", roles, BROKEN, log, monitors)) as data:
        return [(wait.node, wait.begin.earliest_us, wait.end.earliest_us) for wait in waiting_commits(data)]


@pytest.mark.parametrize(
    ("before", "after", "has_waited"),
    [
        (SYNC, "DISCONNECT", True),
        ("STREAMING|ASYNC", "DISCONNECT", False),
        ("STREAMING|POTENTIAL", "DISCONNECT", False),
        ("CATCHUP|ASYNC", "DISCONNECT", False),
        (SYNC, "STREAMING|ASYNC", False),
    ],
)
def test_commits_wait_only_for_a_synchronous_standby_that_disconnects(tmp_path, before, after, has_waited):
    log = [*STARTS, data_status(30, "DISCONNECT", before), data_status(300, before, after)]
    assert waits(tmp_path, log) == ([("node01", at(279), at(300))] if has_waited else [])


@pytest.mark.parametrize(("followed", "has_waited"), [(30, True), (20, True), (15, False)])
def test_only_the_primary_that_the_standby_followed_waits_for_it(tmp_path, followed, has_waited):
    log = [*STARTS, data_status(followed, "DISCONNECT", SYNC), LOST[-1]]
    assert bool(waits(tmp_path, log)) is has_waited


def test_no_commit_waits_once_the_primary_is_gone(tmp_path):
    log = [*LOST, result(200, "demote", "db"), result(202, "stop", "db")]
    assert waits(tmp_path, log, "Stopped Unpromoted") == []


def test_no_commit_waits_for_a_standby_that_was_stopped_in_order(tmp_path):
    assert waits(tmp_path, [*LOST, result(295, "stop", "db", "node02")], "Promoted Stopped") == []


def test_commits_wait_for_a_standby_that_crashed(tmp_path):
    crash = [result(294, "monitor", "db", "node02", "not running"), result(295, "stop", "db", "node02")]
    assert [node for node, *_ in waits(tmp_path, [*LOST, *crash], "Promoted Stopped")] == ["node01"]


def test_a_wait_begins_no_earlier_than_the_standby_became_synchronous(tmp_path):
    assert waits(tmp_path, [*FOLLOWING, data_status(35, SYNC, "DISCONNECT")]) == [("node01", at(30), at(35))]


def test_no_wait_is_estimated_without_a_monitor_of_the_primary(tmp_path):
    assert waits(tmp_path, LOST, monitors="") == []
