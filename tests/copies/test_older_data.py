"""A primary that goes on from older data is reported, and no step lets a newer copy rejoin before it is saved."""

import pytest

from ha_report.answer.data_at_risk import text_beside
from ha_report.answer.subject import Question
from ha_report.answer.subject_choice import choose_subject
from ha_report.copies.data_warnings import DataRisk, data_warnings
from ha_report.copies.gaps import replication_gaps
from ha_report.copies.setbacks import endangered_copies
from ha_report.copies.states import only_current_copy
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice import for_this_cluster
from ha_report.diagnosis.advice.save_copies import protecting_steps
from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.service_state import service_state
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Purpose, Step, commands_in, lines_of
from tests.copies.lost_replica import BROKEN, FOLLOWING, LOST, SYNC
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, data_status, output
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT
from tests.support.timed_logs import at, line, logs
from tests.vendors.vendor_clusters import result, sudo

pytestmark = pytest.mark.bulk

LAB = ROOT / "tests/data/stale_promotions"
SWITCH = [result(600, "demote", "db"), result(602, "stop", "db"), result(700, "promote", "db", "node02")]
RESTART = [*CRASH, result(610, "start", "db"), result(612, "promote", "db")]


def redis(second, text, node="node01"):
    return line(second, f"redis-server[7]: {text}", node)


def refused(node, until=600):
    return [redis(second, "Unable to AUTH to MASTER: -WRONGPASS", node) for second in range(300, until, 10)]


def stale_pgsql(former="standby", later=()):
    return cluster("pgsql", f"{former} Promoted", log=[*LOST, *SWITCH, *later], parameters="pgdata=/srv/db/")


def with_redis_log(files, lines):
    return files | {"redis.log": sorted(lines)}


def warnings(folder, files):
    with logs(folder, files) as data:
        return data_warnings(data)


@pytest.mark.parametrize(
    ("kind", "holders", "directory"),
    [
        ("redis", ["node01"], "/var/lib/redis"),
        ("pgsql", ["node01"], "/dbfp/pgdata/data"),
        ("galera", ["node01", "node02"], "/var/lib/mysql"),
    ],
)
def test_on_the_lab_the_first_steps_save_each_newer_copy_from_its_directory(kind, holders, directory):
    with data_of(LAB / kind / "in") as data:
        [warning], findings = data_warnings(data), findings_of(data)
        of_status = choose_subject(data, findings, service_state(data), Question(asked_us=data.window_us[1]))
    assert (warning.kind, warning.nodes, warning.lasts) == (DataRisk.LOST_WRITES, tuple(holders), True)
    [finding] = [each for each in findings if each.rule == "primary-has-older-data"]
    assert finding in of_status.subject.findings
    protecting = [step for step in finding.steps if step.purpose is Purpose.PROTECT]
    saving = [command for command in commands_in(protecting) if command.text.startswith("cp ")]
    assert [node for command in saving for node in command.nodes] == holders
    assert all(step.text.startswith(f"cp -aL {directory} {directory}.saved-") for step in saving)
    rejoining = [each for each in findings if any(step.startswith("$ crm node online") for step in each.remedy)]
    assert rejoining
    for each in rejoining:
        assert each.remedy[: len(lines_of(protecting))] == lines_of(protecting)
        assert {command.effect for command in commands_in(each.steps) if "crm node online" in command.text} == {
            "destroys"
        }


def test_a_galera_member_that_was_ahead_is_saved_and_then_made_to_take_a_full_state_transfer():
    with data_of(LAB / "galera/in") as data:
        commands = [each.text for each in commands_in(protecting_steps(data)) if each.nodes == ("node01",)]
    assert [text.split()[:2] for text in commands] == [["cp", "-aL"], ["mv", "/var/lib/mysql/grastate.dat"]]


def test_why_saves_the_copy_before_it_ends_the_standby(tmp_path):
    (tmp_path / "bundle.tar.xz").write_bytes((LAB / "redis/in/bundle.tar.xz").read_bytes())
    text = output(tmp_path, {}, "why")
    assert text.index("$ cp -aL /var/lib/redis ") < text.index(
        "$ crm node online node01 # with crm, on any online node, can destroy data"
    )


def test_an_address_that_waits_for_a_notification_gets_the_reason_of_the_replica():
    with data_of(LAB / "redis/in") as data:
        [title] = [
            finding.title for finding in findings_of(data) if finding.rule == "start-refused" and finding.resource
        ]
    assert title.startswith("vip is waiting for the notify operation of redis on node02: the primary rejects")


def test_a_replica_that_was_stale_too_is_no_spare():
    with data_of(LAB / "redis/in") as data:
        assert {gap.spares for gap in replication_gaps(data)} == {()}


@pytest.mark.parametrize(
    ("command", "is_risky"),
    [
        (lambda data: advice.node_command(data, "unstandby", "node01")[0], True),
        (lambda data: advice.node_command(data, "unmaintenance", "node01")[0], True),
        (lambda data: advice.cleanup(data, "db", "node01"), True),
        (lambda data: advice.cleanup(data, "db", None), True),
        (lambda data: advice.clear_bans(data, "db-clone"), True),
        (lambda data: advice.remove_constraint(data, "not-on-node01")[0], True),
        (lambda data: advice.start(data, "db-clone")[0], True),
        (lambda data: advice.start_cluster(data).on("node01"), True),
        (lambda data: advice.set_property(data, "maintenance-mode", "false")[0], True),
        (lambda data: advice.cleanup(data, "db", "node02"), False),
        (lambda data: advice.cleanup(data, "web", None), False),
        (lambda data: advice.start_cluster(data).on("node02"), False),
        (advice.watch, False),
    ],
)
def test_each_way_to_let_the_copy_rejoin_comes_after_saving_it(tmp_path, command, is_risky):
    files = stale_pgsql()
    files["cib.txt"].append("primitive web ocf:heartbeat:nginx")
    with logs(tmp_path, files) as data:
        steps = for_this_cluster(data, [Step.run("Do it:", command(data))])
        assert for_this_cluster(data, steps) == steps
    assert lines_of(steps)[1].startswith("$ cp -aL /srv/db /srv/db.saved-") is is_risky
    assert (steps[-1].commands[-1].effect == "destroys") is is_risky


def test_a_node_that_is_away_is_kept_in_standby_until_its_copy_is_saved(tmp_path):
    with logs(tmp_path, stale_pgsql("OFFLINE")) as data:
        steps = for_this_cluster(data, [Step.run("Start it:", advice.start_cluster(data).on("node01"))])
    commands = [command.text for command in commands_in(steps) if command.tool != "pcs"]
    assert [text.partition(".saved")[0] for text in commands] == [
        "crm_attribute --node node01 --name standby --update on",
        "cp -aL /srv/db /srv/db",
        "systemctl start pacemaker",
        "crm_attribute --node node01 --name standby --delete",
    ]


def test_a_takeover_by_a_replica_in_sync_needs_no_warning(tmp_path):
    assert warnings(tmp_path, cluster("pgsql", "standby Promoted", log=[*FOLLOWING, *SWITCH])) == []


def test_the_warning_stays_when_the_former_primary_has_been_rebuilt_but_nothing_is_left_to_save(tmp_path):
    rebuilt = [result(900, "start", "db"), data_status(910, "DISCONNECT", SYNC).replace("on node02", "on node01")]
    with logs(tmp_path, stale_pgsql("Unpromoted", rebuilt)) as data:
        [warning] = data_warnings(data)
        assert protecting_steps(data) == ()
    assert (warning.time_us, warning.lasts) == (at(700), False)
    assert warning.text.endswith("so changes may be lost. Its data was from 00:05:00.")


def test_a_replica_that_was_stopped_while_the_primary_went_on_is_stale(tmp_path):
    log = [*STARTS, result(100, "stop", "db", "node02"), result(690, "start", "db", "node02"), *SWITCH]
    with logs(tmp_path, cluster("redis", "standby Promoted", log=log)) as data:
        assert endangered_copies(data) == [("db", "node01")]
        assert lines_of(protecting_steps(data))[-1].startswith("$ cp -aL DIRECTORY ")


def test_a_redis_that_still_runs_writes_its_data_to_disk_before_that_is_copied(tmp_path):
    files = cluster("redis", "Unpromoted Promoted", log=[*STARTS, SWITCH[0], SWITCH[2]], parameters="rundir=/run/kv")
    files["node01/service_config.txt"] = ["# ha-report: service-config", "==> /etc/redis/redis.conf", 'dir "/srv/kv/"']
    stuck = [redis(second, "Unable to AUTH to MASTER: -WRONGPASS") for second in range(701, 1800, 10)]
    with logs(tmp_path, with_redis_log(files, [*refused("node02"), *stuck])) as data:
        [gap] = [each for each in findings_of(data) if each.rule == "replica-out-of-sync" and each.node == "node01"]
    commands = [command.text.partition(".saved")[0] for command in commands_in(gap.steps)]
    assert commands[:2] == ["redis-cli -s /run/kv/redis.sock save 2>&1 | sed '/^OK$/!q1'", "cp -aL /srv/kv /srv/kv"]
    assert sum(command.startswith("cp ") for command in commands) == 1


@pytest.mark.parametrize(
    ("lines", "ending"),
    [
        ({609: "Server initialized", 609.5: "RDB age 69 seconds"}, "may be lost. Its data was from 00:09:00."),
        ({609: "Server initialized"}, "after a restart without a final snapshot, so changes may be lost."),
        ({}, "after a restart without a final snapshot, so changes may be lost."),
        ({599: "Saving the final RDB snapshot before exiting.", 609: "Server initialized"}, None),
        ({609: "Server initialized", 609.5: "DB loaded from append only file: 0.1 seconds"}, None),
    ],
)
def test_a_redis_primary_that_restarts_from_an_old_snapshot_may_lose_writes(tmp_path, lines, ending):
    log = [redis(0, "Ready to accept connections"), *(redis(second, text) for second, text in lines.items())]
    found = warnings(tmp_path, with_redis_log(cluster("redis", log=[*STARTS, *RESTART]), log))
    assert [warning.text.endswith(ending) for warning in found] == ([True] if ending else [])


@pytest.mark.parametrize(("positions", "holders"), [((90, 50), ["node01"]), ((50, 50), []), ((), ["node01"])])
def test_a_bootstrap_is_judged_by_the_last_commits_or_else_by_who_left_first(tmp_path, positions, holders):
    reports = [
        line(second, f"pacemaker-attrd[5]: notice: Setting db-last-committed[{node}]: (unset) -> {position}")
        for second, node, position in zip((601, 691), ("node01", "node02"), positions, strict=False)
    ]
    away = [result(second, operation, "db", "node02") for second, operation in ((25, "promote"), (100, "demote"))]
    log = [*STARTS, *away, result(102, "stop", "db", "node02"), result(690, "start", "db", "node02"), *SWITCH, *reports]
    with logs(tmp_path, cluster("galera", "standby Promoted", log=log)) as data:
        assert [node for _, node in endangered_copies(data)] == holders


def test_a_loss_is_stated_once_by_the_warning_and_the_finding_together():
    with data_of(LAB / "pgsql/in") as data:
        [warning] = data_warnings(data)
        [finding] = [each for each in findings_of(data) if each.rule == "primary-has-older-data"]
    assert text_beside(finding, warning) == "Only node01 may still have changes to pgsql that the primary lacks."
    assert finding.cause == "Its data was from 01:05:59."
    assert text_beside(Finding(wording=FindingWording(title=finding.title)), warning) == warning.text
    assert text_beside(finding, warning._replace(time_us=warning.time_us - 1)) == warning.text
    assert text_beside(finding, warning._replace(nodes=())) == warning.text


def test_a_copy_without_a_directory_is_to_be_backed_up(tmp_path):
    lost = line(300, "kernel: drbd r0/0 drbd0 node02: pdsk( UpToDate -> DUnknown )")
    files = cluster("drbd", "standby Promoted", log=[*STARTS, lost, *SWITCH], parameters="drbd_resource=r0")
    with logs(tmp_path, files) as data:
        assert lines_of(protecting_steps(data))[-1].endswith("lacks. Back up its data before it rejoins.")


def test_a_copy_that_its_agent_calls_newer_is_saved_too(tmp_path):
    said = [line(second, "pgsql(db)[5]: ERROR: My data is newer than new primary's one.") for second in (1790, 1795)]
    [warning] = warnings(tmp_path, cluster("pgsql", "Stopped Promoted", log=said))
    assert (warning.kind, warning.nodes) == (DataRisk.DIVERGED, ("node01",))


def crashed(*later):
    return cluster("pgsql", "Stopped Unpromoted", BROKEN, [*LOST, *CRASH, *later], "pgdata=/srv/db")


def test_the_only_current_copy_is_named_while_nothing_is_promoted(tmp_path):
    assert [warning.text for warning in warnings(tmp_path, crashed())] == ["Only node01 has the current data of db."]


def paths(missing):
    changed_s = at(700) // 1_000_000
    directory = f"drwxr-xr-x\tuid=26(postgres)\tgid=26(postgres)\t{changed_s}\t{changed_s}\t-\t-\t"
    return {"node01/paths.txt": ["# ha-report: paths", f"missing\t{missing}", directory + missing.rpartition("/")[0]]}


@pytest.mark.parametrize(
    ("command", "files", "words"),
    [
        ("/usr/local/bin/reseed", paths("/srv/db"), "/srv/db is now missing. kim ran sudo reseed there at 00:11:40."),
        ("/usr/local/bin/reseed", paths("/srv/db/PG_VERSION"), "/srv/db/PG_VERSION is now missing."),
        ("/usr/bin/pg_basebackup -h node02 -D /srv/db", {}, "may have been overwritten. kim ran sudo pg_basebackup"),
    ],
)
def test_a_copy_that_was_erased_or_is_being_rebuilt_is_not_the_current_one(tmp_path, command, files, words):
    with logs(tmp_path, crashed(sudo(700, "root", command)) | files) as data:
        [warning] = data_warnings(data)
        steps = " ".join(step for finding in findings_of(data) for step in finding.remedy)
        assert only_current_copy(data, "db") is None
    assert warning.kind is DataRisk.ERASED
    assert words in warning.text
    assert "Keep the older data on node02." in steps
    assert "PGSQL.lock" not in steps
    assert "only current data" not in steps


@pytest.mark.parametrize(
    "command", ["pg_basebackup -D /srv/db2", "pg_rewind --dry-run -D /srv/db", "pg_rewind -D /srv/db -n"]
)
def test_a_dry_run_or_a_backup_to_another_directory_erases_nothing(tmp_path, command):
    [warning] = warnings(tmp_path, crashed(sudo(700, "root", f"/usr/bin/{command}")))
    assert warning.kind is DataRisk.ONLY_COPY


@pytest.mark.parametrize(
    ("command", "files", "holders"),
    [
        ("pg_rewind --dry-run -D /srv/db", {}, ("node01",)),
        ("pg_rewind -D /srv/db", {}, ("node01",)),
        ("pg_basebackup -D /srv/db", {}, ("node01",)),
        ("reseed", paths("/srv/db/PG_VERSION"), ("node01",)),
        ("reseed", paths("/srv/db"), ()),
    ],
)
def test_a_newer_copy_is_saved_unless_its_directory_is_gone(tmp_path, command, files, holders):
    with logs(tmp_path, stale_pgsql(later=[sudo(800, "root", f"/usr/bin/{command}")]) | files) as data:
        [warning] = data_warnings(data)
        commands = commands_in(protecting_steps(data))
        saved = tuple(node for each in commands if each.text.startswith("cp -aL /srv/db ") for node in each.nodes)
    assert warning.nodes == saved == holders
