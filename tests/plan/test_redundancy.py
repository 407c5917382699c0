"""A plan goes on until each copy of replicated data follows its primary.  tests/lab/plans runs the commands."""

import pytest

from ha_report.commands.status_scope import may_overwrite_copy
from ha_report.copies.lock_files import is_locked
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.recipes import steps_to_rejoin
from ha_report.knowledge.actions import Means
from ha_report.plan.lock_files import with_primaries_unlocked, without_locked_starts
from ha_report.results.finding import Finding
from ha_report.results.step import Outcome, Rejoin, Step, Transition, lines_of
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, output
from tests.plan.standbys import LAYOUT, LOCK, TAKEOVER, assert_in_order, postgresql
from tests.support.timed_logs import line, logs
from tests.vendors.vendor_clusters import result

LOCKED = ["# ha-report: paths", f"-rw-r-----\tuid=0(root)\tgid=0(root)\t1\t1\t0\t-\t{LOCK}"]
SECOND_CRASH = [result(900, "monitor", "db", "node02", outcome="not running"), result(904, "stop", "db", "node02")]


def both_locked():
    files = postgresql("Stopped Stopped", log=[*TAKEOVER, *SECOND_CRASH])
    return files | {"node01/paths.txt": LOCKED, "node02/paths.txt": LOCKED}


def recipe(folder, files):
    with logs(folder, files) as data:
        return steps_to_rejoin(data, Rejoin("db", "node01", Means.COPY))


def test_a_former_primary_is_held_saved_copied_unlocked_and_checked(tmp_path):
    text = output(tmp_path, postgresql() | {"node01/database_layout.txt": LAYOUT}, "show")
    rebuilding = "Save the data of node01", "pg_basebackup", "PGSQL.lock", "$ sh rebuild-db-node01.sh"
    waiting = "[on node02, reads only] $ sh wait-db-node01.sh"
    assert_in_order(text, "To restore redundancy", "--ban --node node01", *rebuilding, waiting, "--scripts DIR")


def test_of_two_locked_copies_the_current_one_is_unlocked_and_the_other_rebuilt(tmp_path):
    text = output(tmp_path, both_locked(), "show")
    assert_in_order(
        text,
        "so that node02 can be the primary",
        f"$ rm {LOCK}",
        "of node02 with pg_basebackup",
        "rebuild-db-node01.sh",
    )
    assert text.count(f"$ rm {LOCK}") == 1


def test_a_plan_that_starts_the_last_primary_unlocks_only_that(tmp_path):
    with logs(tmp_path, both_locked()) as data:
        *_, unlocking, last = with_primaries_unlocked(data, (advice.clean_up_step(advice.cleanup(data, "db", None)),))
        starts = [Step("", outcome=Outcome("", (Transition("start", "db", (node,)),))) for node in ("node01", "node02")]
        steps = without_locked_starts(data, (*starts, unlocking, *starts))
        assert [bool(step.outcome) for step in steps] == [False, False, False, False, True]
    assert last.is_clean_up


@pytest.mark.parametrize(
    ("roles", "states", "is_rebuilt"),
    [
        ("Unpromoted Promoted", "STARTUP|ASYNC LATEST", True),
        ("Unpromoted Promoted", "CATCHUP|ASYNC LATEST", False),
        ("Unpromoted Promoted", "STREAMING|SYNC LATEST", False),
        ("Promoted Unpromoted", "LATEST DISCONNECT", False),
        ("Stopped Unpromoted", "LATEST DISCONNECT", False),
        ("Stopped Stopped", "LATEST LATEST", False),
        ("Stopped Promoted Promoted", "DISCONNECT LATEST LATEST", False),
    ],
)
def test_a_copy_is_replaced_only_if_it_does_not_follow_the_one_primary(tmp_path, roles, states, is_rebuilt):
    assert bool(recipe(tmp_path, postgresql(roles, states, log=()))) is is_rebuilt


def test_a_former_primary_that_is_off_is_held_before_it_is_started(tmp_path):
    text = " ".join(lines_of(recipe(tmp_path, postgresql("OFFLINE Promoted"))))
    assert_in_order(text, "--ban --node node01", "Switch node01 on", "pg_basebackup", LOCK)


@pytest.mark.parametrize(("roles", "is_copied"), [("Stopped Promoted", True), ("Stopped Stopped", False)])
def test_a_damaged_member_of_galera_gets_a_transfer_only_while_another_serves(tmp_path, roles, is_copied):
    damage = line(600, "galera(db)[8]: ERROR: Unable to detect last known write sequence number")
    files = cluster("galera", roles, log=[damage, result(601, "start", "db", outcome="error")])
    text = output(tmp_path, files, "show")
    assert ("sh rebuild-db-node01.sh" in text, "blocks writes" in text) == (is_copied, is_copied)


@pytest.mark.parametrize(
    ("ending", "collected", "expected"),
    [(CRASH, [], True), (CRASH, ["locked no"], False), (CRASH[1:], [], None), (CRASH[1:], ["locked yes"], True)],
)
def test_a_crashed_primary_counts_as_locked_unless_the_collector_saw_otherwise(tmp_path, ending, collected, expected):
    files = postgresql("Stopped Stopped", "LATEST DISCONNECT", [*STARTS, *ending])
    with logs(tmp_path, files | {"node01/database_layout.txt": [*LAYOUT, *collected]}) as data:
        assert is_locked(data, "db", "node01") is expected


@pytest.mark.parametrize(
    ("agent", "roles", "needs_logs"),
    [
        ("redis", "Unpromoted Promoted", False),
        ("redis", "Promoted Promoted", True),
        ("galera", "Promoted Promoted", False),
        ("galera", "Unpromoted Promoted", True),
    ],
)
def test_an_instance_that_runs_may_still_have_to_rejoin(tmp_path, agent, roles, needs_logs):
    with logs(tmp_path, cluster(agent, roles)) as data:
        finding = Finding(steps=(advice.clean_up_step(advice.cleanup(data, "db", None)),))
        assert may_overwrite_copy(data, [finding]) is needs_logs


def test_the_check_that_finds_a_server_dead_is_no_error_to_correct(tmp_path):
    log = []
    for second in (1700, 1750):
        log += [
            result(second, "start", "db"),
            line(second + 20, "pgsql(db)[8]: ERROR: command failed: runuser postgres -c cd /srv/db; kill -s 0 77"),
            result(second + 20, "monitor", "db", outcome="not running"),
            result(second + 22, "stop", "db"),
        ]
    own_log = ["==> /var/log/postgresql/db.log", "2026-11-23 00:28:35 LOG: received promote request"]
    files = postgresql("Stopped Stopped", log=()) | {"node01/messages": log, "node01/service_logs.txt": own_log}
    text = output(tmp_path, files, "show", "--all")
    assert "of each start" in text
    assert "correct the error" not in text
