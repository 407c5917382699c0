"""Each failure that an excerpt tells counts once, and is in every output."""

import pytest

import ha_report
from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from reports.exports.report_json import document_without_events
from tests.support.cluster_data import data_of
from tests.support.outputs import printed, unwrapped, wide_list

OLD = "vip_start_0 (node=red, call=9, rc=1, status=complete): unknown error"
DETAILED = "* vip_start_0 on red 'unknown error' (1): call=9, status=complete, exitreason='', queued=0ms, exec=30ms"
TIMED = DETAILED.replace("queued", "last-rc-change='Tue Mar  3 10:00:00 2026', queued")
FRIENDLY = "  * vip start on red returned 'error' (Timed out waiting) at Tue Mar  3 10:00:00 2026 after 30ms"
RESULT = "crmd: [73]: info: LRM operation vip_start_0 (call=9, rc=1, cib-update=9, confirmed=true) unknown error"
EXITED = "lrmd: [70]: WARN: Managed vip:start process 90 exited with return code 1."
TIMED_OUT = "lrmd: [70]: WARN: db:monitor process (PID 91) timed out (try 1).  Killing with signal SIGTERM (15)."


def logged(minute, text):
    return f"2026-03-03T10:{minute:02}:00 red {text}\n"


def log_in(folder, *lines):
    (folder / "ha-log").write_text("".join(lines))
    return folder


def listed_in_json(folder):
    with data_of(folder) as data:
        return document_without_events(build_report(data, findings_of(data), version=""))["failed_operations"]


def failed_in(folder):
    with data_of(folder) as data:
        return [(each.resource, each.operation, each.node, each.rc) for each in data.failed_operations]


@pytest.mark.parametrize("entry", [OLD, f"Failed actions: {OLD}", DETAILED, TIMED, FRIENDLY])
def test_a_failed_action_behind_a_log_header_counts_once_however_often_it_is_listed(tmp_path, entry):
    log_in(tmp_path, *(logged(minute, f"check-cluster[5]: {entry}") for minute in (5, 10, 15)))
    assert failed_in(tmp_path) == [("vip", "start", "red", 1)]


def test_it_is_the_failure_that_the_controller_logged_and_a_status_lists(tmp_path):
    log_in(tmp_path, logged(0, RESULT), logged(30, f"crmd: [73]: ERROR: {OLD}"))
    (tmp_path / "status").write_text(f"Failed actions:\n    {OLD}\n")
    assert failed_in(tmp_path) == [("vip", "start", "red", 1)]


def test_another_call_is_another_failure(tmp_path):
    log_in(tmp_path, logged(5, f"root: {OLD}"), logged(10, f"root: {OLD.replace('call=9', 'call=12')}"))
    assert len(failed_in(tmp_path)) == 2


@pytest.mark.parametrize(
    "entry",
    [
        "vip_start_0 on red 'not configured'",
        "* vip_start_0 on red 'not configured' (6)",
        "* vip_start_0 on red 'not configured' (6): ...",
        "vip_start_0 (node=red, call=9, rc=6, status=complete)",
        "vip_start_0 (node=red, call=9, rc=6, …",
    ],
)
def test_a_failed_action_that_was_cut_short_is_read(tmp_path, entry):
    (tmp_path / "paste.txt").write_text(f"{entry}\n")
    assert failed_in(tmp_path) == [("vip", "start", "red", 6)]


def test_quoted_words_that_are_no_result_are_no_failure(tmp_path):
    (tmp_path / "paste.txt").write_text(f"Failed actions:\n  {OLD}\n  db_start_0 on red 'as we said'\n")
    assert failed_in(tmp_path) == [("vip", "start", "red", 1)]


def test_a_known_message_gets_its_cure_although_no_resource_is_named(tmp_path):
    (tmp_path / "paste.txt").write_text("ERROR: you really should enable notify when using this RA\n")
    assert "notify=true" in printed("show", tmp_path).partition("1. ")[2]


def test_failures_that_only_the_executor_logged_are_in_the_json_and_the_tables(tmp_path):
    log_in(tmp_path, logged(0, EXITED), logged(3, TIMED_OUT))
    entries = listed_in_json(tmp_path)
    assert [(each["resource"], each["rc"], each["status"]) for each in entries] == [
        ("vip", 1, None),
        ("db", None, "Timed Out"),
    ]
    assert list(ha_report.load(tmp_path).failed_operations.resource) == ["vip", "db"]
    assert "Failed operations (2)" in printed("show", "--all", tmp_path)


def test_a_failure_that_only_a_fail_count_proves_has_no_operation(tmp_path):
    log_in(tmp_path, logged(0, "attrd[7]: notice: attrd_perform_update: Sent update 17: fail-count-vip=1"))
    assert "vip unknown operation on red" in unwrapped(printed("show", "--all", tmp_path))


def test_an_agents_error_alone_is_no_failed_operation(tmp_path):
    log_in(tmp_path, logged(0, "apache(web)[90]: ERROR: the licence has expired"))
    assert listed_in_json(tmp_path) == []


def test_a_row_of_the_list_names_the_failures_of_other_resources(tmp_path):
    keys = ("vip_start_0", "web_monitor_10000", "db_stop_0", "nfs_start_0", "mail_demote_0", "dns_promote_0")
    lines = (
        f"2026-03-03T10:00:0{second} red crmd: [74]: notice: Operation {key}: unknown error (node=red, call=3, rc=1)\n"
        for second, key in enumerate(keys)
    )
    members = [key.partition("_")[0] for key in keys]
    primitives = "".join(f"primitive {name} ocf:heartbeat:Dummy\n" for name in members)
    (tmp_path / "crm_configure.txt").write_text(f"{primitives}group shop {' '.join(members)}\n")
    row = wide_list(log_in(tmp_path, *lines)).partition("vip could not start")[2].partition("\nTotals")[0]
    assert [name for name in members[1:] if name not in row] == []
    assert "; the demotion of mail" in row


def test_a_row_of_the_list_counts_the_failures_that_it_has_no_room_for(tmp_path):
    keys = ("vip_start_0", "web_monitor_10000", "db_stop_0", "nfs_start_0", "mail_demote_0", "dns_promote_0")
    keys += ("vm_migrate_to_0",)
    lines = (
        f"2026-03-03T10:00:0{second} red crmd: [74]: notice: Operation {key}: unknown error (node=red, call=3, rc=1)\n"
        for second, key in enumerate(keys)
    )
    members = [key.partition("_")[0] for key in keys]
    primitives = "".join(f"primitive {name} ocf:heartbeat:Dummy\n" for name in members)
    (tmp_path / "crm_configure.txt").write_text(f"{primitives}group shop {' '.join(members)}\n")
    assert "; 1 more failure" in wide_list(log_in(tmp_path, *lines))
