"""A plan removes what would fail a database's start before it lets the cluster start it, and keeps locks that guard."""

from dataclasses import replace

import pytest

from ha_report.copies.sources import successor
from ha_report.diagnosis.advice.repair_by_hand import unlock_last_primary
from ha_report.diagnosis.engine import findings_of
from ha_report.plan.lock_files import with_locks_kept
from ha_report.results.step import Outcome, Step, Transition, lines_of
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, output
from tests.plan.standbys import LAYOUT, LOCK, assert_in_order, postgresql
from tests.support.timed_logs import at, line, logs
from tests.vendors.vendor_clusters import result

pytestmark = pytest.mark.bulk

LOCKED = [*LAYOUT[:-1], "link pg_wal /wal/pg_wal", "locked yes"]
SEGMENT = "/wal/pg_wal/000000010000000000000007"
CLEAN_UP = "crm_resource --cleanup --resource db"


def paths(owners, changed=590):
    """Return a paths.txt; the names with digits are files."""
    rows, time = ["# ha-report: paths"], at(changed) // 1_000_000
    for path, owner in owners.items():
        mode = "-rw-------" if path[-1].isdigit() else "drwx------" if "pg_wal" in path else "drwxr-xr-x"
        number = 0 if owner == "root" else 26
        rows.append(f"{mode}\tuid={number}({owner})\tgid={number}({owner})\t{time}\t{time}\t-\t-\t{path}")
    return rows


def crashed_primary(complaint, before=()):
    """node01 has the only current data, and died with a complaint."""
    log = [*STARTS, *before, line(599, f"postgres[7]: {complaint}"), *CRASH]
    return postgresql("Stopped Unpromoted", "LATEST DISCONNECT", log) | {"node01/database_layout.txt": LOCKED}


def denied(own, segment=SEGMENT, before=()):
    files = crashed_primary(f'PANIC: could not open file "{segment}": Permission denied', before)
    good = paths(dict.fromkeys(own, "postgres"), changed=0)
    return files | {"node01/paths.txt": paths(own), "node02/paths.txt": good}


def disks(percent):
    return [
        "# ha-report: disks",
        "$ df -hP",
        "Filesystem Size Used Avail Use% Mounted on",
        "/dev/vda1 20G 4G 16G 20% /",
        f"/dev/vdb1 1G 1G 0 {percent}% /wal",
    ]


def test_a_tree_with_the_wrong_owner_is_given_back_before_the_start(tmp_path):
    text = output(tmp_path, denied(dict.fromkeys(("/wal", "/wal/pg_wal", SEGMENT), "root")), "show")
    assert_in_order(text, "$ chown -R -h --from=root postgres:postgres /wal ", f"$ rm {LOCK}", CLEAN_UP)
    assert text.count("$ chown") == 1


def test_a_directory_whose_contents_are_in_order_is_given_back_alone(tmp_path):
    text = output(tmp_path, denied({"/wal": "postgres", "/wal/pg_wal": "root", SEGMENT: "postgres"}), "show")
    assert_in_order(text, "$ chown postgres:postgres /wal/pg_wal ", CLEAN_UP)


def test_a_tree_ends_below_the_directories_that_the_system_shares(tmp_path):
    chown = line(590, "sudo[4]: ana : PWD=/ ; USER=root ; COMMAND=/usr/bin/chown -R root:root /srv")
    files = denied({"/srv": "root", "/srv/pg_wal": "root"}, "/srv/pg_wal/07", [chown])
    assert "$ chown -R -h --from=root postgres:postgres /srv/pg_wal " in output(tmp_path, files, "show")


@pytest.mark.parametrize(("percent", "is_obstacle"), [(100, True), (60, False)])
def test_a_full_disk_is_an_obstacle_whatever_ended_the_server(tmp_path, percent, is_obstacle):
    files = crashed_primary("LOG: received immediate shutdown request") | {"node01/disks.txt": disks(percent)}
    before_start = output(tmp_path, files, "show").partition(f"$ rm {LOCK}")[0]
    assert before_start.count("Free up space in /wal on node01") == is_obstacle


def test_the_disk_of_the_log_is_found_without_the_layout(tmp_path):
    files = crashed_primary('PANIC: could not write to file "pg_wal/xlogtemp.7": No space left on device')
    del files["node01/database_layout.txt"]
    files |= {"node01/disks.txt": disks(98), "node01/paths.txt": paths({"/wal/pg_wal": "postgres"}, changed=0)}
    assert_in_order(output(tmp_path, files, "show"), "/wal is full", "Free up space in /wal", CLEAN_UP)


def stopped_primary(status="STREAMING|SYNC", score="100"):
    attributes = {"db-data-status": f"LATEST {status}", "master-db": f"1000 {score}"}
    files = cluster("pgsql", "Stopped Unpromoted", attributes, [*STARTS, *CRASH], "pgdata=/srv/db")
    return files | {"node01/database_layout.txt": LOCKED}


def test_the_lock_stays_if_the_standby_takes_over(tmp_path):
    text = output(tmp_path, stopped_primary(), "show")
    assert_in_order(text, f"Leave {LOCK} on node01: node02 will take over", "--ban --node node01")
    assert f"$ rm {LOCK}" not in text


@pytest.mark.parametrize(
    ("status", "score", "constraint", "expected"),
    [
        ("STREAMING|SYNC", "100", "", "node02"),
        ("DISCONNECT", "-INFINITY", "", None),
        ("STREAMING|SYNC", "-INFINITY", "", None),
        ("STREAMING|SYNC", "100", "location not-there db-clone role=Promoted -inf: node02", None),
    ],
)
def test_only_a_standby_that_may_be_promoted_takes_over(tmp_path, status, score, constraint, expected):
    files = stopped_primary(status, score)
    files["cib.txt"].append(constraint)
    with logs(tmp_path, files) as data:
        assert successor(data, "db") == expected


@pytest.mark.parametrize(("promoted", "is_kept"), [("node02", True), ("node01", False)])
def test_the_lock_stays_if_a_later_step_promotes_another_copy(tmp_path, promoted, is_kept):
    promotion = replace(Step("Lift a ban."), outcome=Outcome("", (Transition("promote", "db", (promoted,)),)))
    with logs(tmp_path, stopped_primary(score="-INFINITY")) as data:
        plan = with_locks_kept(data, (*unlock_last_primary(data, "db", "node01"), promotion))
    assert (f"$ rm {LOCK}" not in lines_of(plan)) is is_kept


def switched_over(*more):
    log = [*STARTS, *CRASH[1:], result(606, "promote", "db", "node02"), *more]
    return postgresql("standby Promoted", log=log) | {"node01/database_layout.txt": LOCKED}


def test_a_locked_node_in_standby_gets_its_way_back_beside_another_incident(tmp_path):
    failure = result(900, "monitor", "web", "node02", outcome="not running")
    files = switched_over(failure, result(902, "stop", "web", "node02"), result(904, "start", "web", "node02"))
    text = output(tmp_path, files, "show")
    assert_in_order(text, "web", "lock file", "--ban --node node01", "crm node online node01")
    assert "lock file" not in output(tmp_path, files, "show", "--incident", "00:15")


def test_the_finding_on_the_standby_warns_of_the_lock(tmp_path):
    with logs(tmp_path, switched_over()) as data:
        remedies = [" ".join(lines_of(each.steps)) for each in findings_of(data)]
    [remedy] = [text for text in remedies if "crm node online node01" in text]
    assert_in_order(remedy, f"{LOCK} will fail its next start", "crm node online node01")
