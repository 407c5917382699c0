"""An observation speaks only for its own time."""

import pytest

from ha_report.cluster.model.changes import COMMAND, FILE, Change
from ha_report.common.times import SECOND
from ha_report.diagnosis.engine import findings_of
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.evidence.validity.changes import can_repair
from ha_report.evidence.validity.node_facts import can_confirm
from ha_report.history.operations.folded_failures import failures
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, data_status, output
from tests.support.timed_logs import CONTROLLER, at, line, logs, started
from tests.vendors.vendor_clusters import result

CONFIG = "/etc/shop/shop.conf"
SHOP = [f"primitive shop ocf:acme:shop params config={CONFIG} data=/srv/shop op monitor interval=10"]
REJECTED = 'FATAL:  could not connect to the primary server: FATAL:  password authentication failed for user "copy"'
STREAMING = "LOG:  started streaming WAL from primary at 0/100 on timeline 1"


def own_log(path, rows):
    return [f"==> {path}", *(f"2026-11-23 00:{time // 60:02}:{time % 60:02} {text}" for time, text in sorted(rows))]


def sudo(second, command):
    return line(second, f"sudo[7]:  ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/{command}")


def vanished(second):
    text = "Result of monitor operation for shop on node01: not running | call=9 key=shop_monitor_10000 rc=7"
    return line(second, f"{CONTROLLER} {text}")


def first_trouble(data):
    return trouble_of_failure(data, failures(data)[0])


@pytest.mark.parametrize(("level", "lines"), [("INFO", [4]), ("ERROR", [2, 4])])
def test_only_a_complaint_of_the_start_is_quoted_for_the_first_monitor(tmp_path, level, lines):
    request, success = started(100)
    remark, gone = line(102, f"shop(shop)[5]: {level}: no till found"), line(103, "shop(shop)[6]: INFO: it is gone")
    with logs(tmp_path, {"node01/syslog": [request, remark, success, gone, vanished(103)]}) as data:
        assert [each.source.line for each in evidence_on(data, first_trouble(data)).said] == lines


@pytest.mark.parametrize(
    ("later", "holds"),
    [
        ([], True),
        ([(1790, STREAMING)], False),
        ([(1790, "LOG:  restartpoint complete")], True),
        ([(1720, STREAMING)], True),
        ([(second, STREAMING) for second in range(1701, 1790, 5)], True),
    ],
    ids=["alone", "success", "another success", "earlier success", "in turns"],
)
def test_a_repeated_error_expires_when_the_same_thing_succeeds(tmp_path, later, holds):
    rows = [*((second, REJECTED) for second in range(1700, 1790, 5)), *later]
    files = cluster("pgsql", log=STARTS) | {"node02/service_logs.txt": own_log("/var/log/postgresql/main.log", rows)}
    assert ("continues to the end of the log" in output(tmp_path, files, "show")) == holds


@pytest.mark.parametrize(("synced_s", "holds"), [(100, True), (592, False)])
def test_an_error_about_a_replica_expires_when_that_is_in_sync(tmp_path, synced_s, holds):
    log = [*STARTS, data_status(synced_s, "DISCONNECT", "STREAMING|SYNC"), *CRASH]
    rows = [(588, 'ERROR:  replication slot "spare" does not exist')]
    files = cluster("pgsql", log=log) | {"node01/service_logs.txt": own_log("/var/log/postgresql/main.log", rows)}
    assert ("spare" in output(tmp_path, files, "show", "--incident", "1")) == holds


@pytest.mark.parametrize(
    ("seconds", "more", "is_quoted"),
    [([895], [], True), ([878], [], False), ([878, 895], [], True), ([878], [(879, "aborting")], True)],
    ids=["last interval", "survived", "repeated", "slow end"],
)
def test_an_error_before_a_passed_monitor_is_only_a_clue(tmp_path, seconds, more, is_quoted):
    rows = [*((second, "ERROR: cannot parse the price list: bad header") for second in seconds), *more]
    files = {
        "node01/syslog": [*started(0), vanished(900)],
        "node01/service_logs.txt": own_log("/var/log/shop/out.log", rows),
    }
    with logs(tmp_path, files) as data:
        assert ("price list" in findings_of(data)[0].title) == is_quoted
        assert "price list" in evidence_on(data, first_trouble(data)).said[0].text


def path_row(mode, path, second):
    return "\t".join([mode, "uid=0(root)", "gid=0(root)", *[str(at(second) // SECOND)] * 2, "-", "-", path])


MOVED = started(110, "node02")
CLEARED = [
    *MOVED,
    line(400, "pacemaker-attrd[9]:  notice: Setting fail-count-shop#start_0[node01]: INFINITY -> (unset)"),
]
MISSING = f"missing\t{CONFIG}"


@pytest.mark.parametrize(
    ("later", "paths", "confirms"),
    [
        ([], [path_row("-rw-------", CONFIG, 300)], True),
        (MOVED, [path_row("-rw-------", CONFIG, 300)], False),
        (CLEARED, [path_row("-rw-------", CONFIG, 50)], True),
        (started(200), [path_row("-rw-------", CONFIG, 50)], False),
        (CLEARED, [MISSING, path_row("drwxr-xr-x", "/etc/shop", 50)], True),
        (CLEARED, [MISSING, path_row("drwxr-xr-x", "/etc/shop", 300)], False),
        (MOVED, [MISSING], True),
        ([*MOVED, sudo(300, f"rm {CONFIG}")], [MISSING], False),
    ],
    ids=["still down", "edited", "unchanged", "ran with it", "long gone", "may be newer", "on record", "removed"],
)
def test_a_path_confirms_a_past_failure_only_if_it_has_not_changed(tmp_path, later, paths, confirms):
    files = {"messages": [*started(100, result="error"), *later], "node01/paths.txt": ["# ha-report: paths", *paths]}
    with logs(tmp_path, files | {"node01/cib.txt": SHOP}) as data:
        assert can_confirm(data, first_trouble(data), CONFIG, is_stated=False) == confirms


@pytest.mark.parametrize(
    ("commands", "is_cause"),
    [(["mask shop"], True), (["mask shop", "unmask shop.service"], False), (["mask shop-backup"], False)],
)
def test_a_logged_mask_explains_a_start_after_its_repair(tmp_path, commands, is_cause):
    done = [sudo(50 + index, f"systemctl {command}") for index, command in enumerate(commands)]
    refused = started(100, result="Error (Unable to invoke systemd DBus method)")
    log = [*done, *refused, sudo(190, "systemctl unmask shop"), *started(200)]
    with logs(tmp_path, {"node01/syslog": log, "node01/cib.txt": ["primitive shop systemd:shop"]}) as data:
        assert ("shop.service was masked" in findings_of(data)[0].title) == is_cause


def test_a_change_repairs_only_what_it_touches(tmp_path):
    repairs = [Change(0, FILE, "modified", CONFIG), Change(0, COMMAND, "ran", "rm", command="rm /srv/shop/old/dump")]
    others = [
        Change(0, FILE, "modified", "/etc/motd", user="ann"),
        Change(0, FILE, "modified", "/srv/shop/orders.db"),
        Change(0, COMMAND, "ran", "systemctl", command="systemctl restart cups"),
    ]
    with logs(tmp_path, {"node01/syslog": started(100, result="error"), "node01/cib.txt": SHOP}) as data:
        assert [each for each in (*repairs, *others) if can_repair(data, each, failures(data)[0])] == repairs


@pytest.mark.parametrize("has_followed", [False, True])
def test_a_former_primary_that_follows_again_has_no_data_to_save(tmp_path, has_followed):
    log = [*STARTS, *CRASH, result(610, "promote", "db", "node02"), result(700, "start", "db")]
    if has_followed:
        log.append(
            line(720, "pgsql(db)[5]: INFO: Changing db-data-status on node01 : DISCONNECT->STREAMING|SYNC.", "node02")
        )
    text = output(tmp_path, cluster("pgsql", "Unpromoted Promoted", log=log), "show", "--incident", "1")
    assert ("pg_controldata" in text) != has_followed
