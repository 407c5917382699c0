"""What a plan does about a copy that a ban, a standby or a lock file holds back."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.diagnosis import advice
from ha_report.plan.redundancy import with_redundancy
from ha_report.results.step import Purpose, Step, lines_of
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, output
from tests.plan.standbys import LAYOUT, LOCK, assert_in_order, postgresql
from tests.support.timed_logs import line, logs
from tests.vendors.vendor_clusters import result

pytestmark = pytest.mark.bulk

NIGHT = Path(__file__).parents[1] / "data/database_night"
SYNCED = "MASTER <-> REPLICA sync: Finished with success"
BAN = "location cli-ban-db-clone-on-{0} db-clone -inf: {0}"


def completed(data, *commands):
    step = Step.run("Restore it:", *commands).with_purpose(Purpose.RESTORE)
    return "\n".join(lines_of(with_redundancy(data, (step,), ())))


@pytest.mark.parametrize("is_by_name", [False, True])
def test_only_the_recipe_lifts_the_ban_of_its_copy(tmp_path, is_by_name):
    files = postgresql()
    files["cib.txt"] += [BAN.format("node01"), BAN.format("node02")]
    with logs(tmp_path, files) as data:
        by_name = (
            *advice.remove_constraint(data, "cli-ban-db-clone-on-node01"),
            advice.clear_bans(data, "db-clone", "node02"),
        )
        text = completed(data, *(by_name if is_by_name else [advice.clear_bans(data, "db-clone")]))
    assert_in_order(text, "--clear --node node02", "node=node01", "pg_basebackup", '--clear --node "$node"')
    assert text.count("--clear") == 2
    assert "cli-ban" not in text


@pytest.mark.parametrize(
    ("words", "stopped", "is_stale"),
    [("Unable to AUTH to MASTER: -WRONGPASS", 590, True), (SYNCED, 400, True), (SYNCED, 590, False)],
)
def test_a_stale_redis_cannot_start_before_its_primary(tmp_path, words, stopped, is_stale):
    failure = [result(stopped, "monitor", "db", "node02", outcome="error"), result(stopped + 2, "stop", "db", "node02")]
    files = cluster("redis", "Stopped Stopped", log=[*STARTS, *failure, *CRASH])
    files["redis.log"] = [line(second, f"redis-server[7]: {words}", "node02") for second in range(300, stopped, 10)]
    text = output(tmp_path, files, "show")
    if is_stale:
        assert_in_order(text, "--ban --node node02", "--cleanup", "once node01 is promoted", "sh rejoin-db-node02.sh")
    else:
        assert "--ban" not in text


def test_a_new_plan_finishes_a_failed_copy(tmp_path):
    files = postgresql(log=()) | {"node01/database_layout.txt": [*LAYOUT, "unfinished yes", "locked no"]}
    files["cib.txt"].append(BAN.format("node01"))
    text = output(tmp_path, files, "show")
    assert_in_order(text, "Finish the rebuild of node01", "sh rebuild-db-node01.sh")
    assert "--clear" not in text


@pytest.mark.parametrize("is_cleaned_up", [True, False])
@pytest.mark.parametrize("locked", ["yes", "no"])
def test_a_lock_file_is_in_the_way_only_while_it_exists(tmp_path, locked, is_cleaned_up):
    refusal = f"pgsql(db)[8]: ERROR: My data may be inconsistent. You have to remove {LOCK} file to force start."
    log = [*STARTS, *CRASH, line(606, refusal), result(607, "start", "db", outcome="error"), result(608, "stop", "db")]
    if is_cleaned_up:
        log += [
            line(630, "pacemaker-attrd[5]: notice: Setting fail-count-db#start_0[node01]: INFINITY -> (unset)"),
            line(749, "pgsql(db)[9]: ERROR: FATAL: could not load pg_hba.conf"),
            result(750, "start", "db", outcome="not installed"),
            result(752, "stop", "db"),
        ]
    files = postgresql("Stopped Unpromoted", "LATEST DISCONNECT", log)
    text = output(tmp_path, files | {"node01/database_layout.txt": [*LAYOUT, f"locked {locked}"]}, "show")
    assert ("keeps this former primary" in text, f"rm {LOCK}" in text) == (locked == "yes",) * 2
    assert "--cleanup" in text
    if locked == "no" and is_cleaned_up:
        assert "blocking: db could not start on node01: a lock" not in text
        assert "A lock file" not in text


@pytest.mark.parametrize(
    ("locked", "parts"),
    [
        ("no", ["node online node01", "sh wait-db-node01.sh"]),
        (
            "yes",
            [
                "standby of node01 is not enough",
                "--ban",
                "node online node01",
                "sh rebuild-db-node01.sh",
                "sh wait-db-node01.sh",
            ],
        ),
    ],
)
def test_the_default_screen_has_the_way_back_from_a_standby(tmp_path, locked, parts):
    files = postgresql("standby Promoted", log=()) | {"node01/database_layout.txt": [*LAYOUT, f"locked {locked}"]}
    text = output(tmp_path, files, "show")
    assert_in_order(text, "To restore redundancy", *parts)
    assert ("pg_basebackup" in text) is (locked == "yes")


def test_a_standby_that_lacks_its_log_is_repaired_right_after_its_start():
    text = CliRunner().invoke(main, ["show", str(NIGHT / "04-wal-gone/in/bundle.tar.xz")]).output
    assert_in_order(text, "on node01, makes changes", "ssh -n node02", "Wait until node01 is streaming")


def test_a_plan_says_that_a_copy_in_a_container_has_no_recipe(tmp_path):
    damage = line(600, "galera(db)[8]: ERROR: Unable to detect last known write sequence number")
    files = cluster("galera", "Stopped Promoted", log=[damage, result(601, "start", "db", outcome="error")])
    files["cib.txt"][-1] = "bundle db-bundle docker image=db replicas=2 masters=2 primitive db"
    del files["crm_mon.txt"]
    text = output(tmp_path, files, "show")
    assert "no procedure to rebuild a copy of db, as it runs in the containers of db-bundle" in text
