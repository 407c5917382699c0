"""Beside a known cause, the first screen has the fault, and only the clues that share an object with the cause."""

from datetime import timedelta

import pytest

from ha_report.common.times import SECOND
from ha_report.incidents.chronicle.planned_events import planned_events
from ha_report.results.claim import Basis
from tests.history.changes.logged_changes import sudo
from tests.support import outputs
from tests.support.all_cases import each_case
from tests.support.cluster_data import diagnosed
from tests.support.excerpts import agent, at, controller, line, result, row, start, status, stop
from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk

KEY_MISMATCH = 'cannot use "/etc/web/tls/site.key": x509 certificate routines::key values mismatch'
UNRESOLVED = "could not resolve host db.example.org"


def failed_start(folder, message, *before):
    log = (
        start(1)
        + stop(50)
        + "".join(before)
        + agent(100, f"ERROR: {message}", program="webd")
        + result(101, "start", 1)
    )
    (folder / "messages").write_text(log)
    (folder / "status.txt").write_text(status(row("web", "Stopped", "ocf::site:webd"), second=200))
    return folder


def screen(folder, *options):
    return unwrapped(printed("show", *options, folder))


@pytest.mark.parametrize(
    ("message", "command"),
    [
        (KEY_MISMATCH, "install new.key /etc/web/tls/site.key"),
        (KEY_MISMATCH, "rsync -a /root/new/ /etc/web/tls"),
        (UNRESOLVED, "nft -f /root/rules.nft"),
    ],
)
def test_an_action_on_the_object_or_on_what_holds_it_is_shown_and_another_is_left_to_all(tmp_path, message, command):
    folder = failed_start(tmp_path, message, sudo(70, command), sudo(80, "tar cf /root/home.tar /home"))
    assert f"ran sudo {command.split()[0]}" in screen(folder)
    assert "sudo tar" not in screen(folder)
    assert "sudo tar" in screen(folder, "--all")


def test_while_the_cause_is_open_what_people_did_is_shown(tmp_path):
    folder = failed_start(tmp_path, "licence check failed", sudo(80, "tar cf /root/home.tar /home"))
    assert "sudo tar" in screen(folder)


@pytest.mark.parametrize(
    ("message", "headline"),
    [
        (KEY_MISMATCH, "web's certificate does not match its key"),
        (UNRESOLVED, "The host name db.example.org cannot be resolved"),
        ("cannot write the queue: No space left on device", "web ran out of disk space"),
    ],
)
def test_a_message_with_one_meaning_is_the_headline_and_the_fault_is_an_event(tmp_path, message, headline):
    text = screen(failed_start(tmp_path, message))
    assert f"{headline} (" in text
    assert "web failed to start on red" in text


@pytest.mark.parametrize(
    "message",
    [
        "cannot open /etc/web/web.conf: Permission denied",
        "connect to db: Connection refused",
        "SSL: certificate verify failed",
        "cannot add a watch for /srv/web: No space left on device",
        "mkdir /sys/fs/cgroup/memory/web: no space left on device",
        'cannot grow the shared memory segment "/web.12": No space left on device',
        "connect to 192.0.2.9:5432 failed: Cannot assign requested address",
        "Could not resolve placeholder 'db.url'",
        "Access denied for user 'web'@'red' to database 'shop'",
    ],
)
def test_a_message_with_several_causes_states_none(tmp_path, message):
    finding, *_ = diagnosed(failed_start(tmp_path, message))
    assert finding.basis in (Basis.QUOTED, Basis.NONE)


def test_a_failed_lookup_is_quoted_if_the_host_cannot_be_picked_out(tmp_path):
    finding, *_ = diagnosed(failed_start(tmp_path, "no route to db7:5432 (Name or service not known)"))
    assert finding.basis is Basis.QUOTED
    assert "db7" in finding.title


@pytest.mark.parametrize(
    "remark",
    [
        agent(99, "WARNING: could not resolve host metrics.example.org", program="webd"),
        line(99, "red", "webd", "No module named 'ujson', falling back to json"),
        line(99, "red", "webd", "sudo: unable to resolve host red: Name or service not known"),
        line(99, "red", "webd", 'LOG:  could not bind IPv6 address "::1": Cannot assign requested address'),
    ],
    ids=["warning", "fallback", "sudo", "IPv6"],
)
def test_a_message_that_the_program_survives_states_no_cause(tmp_path, remark):
    finding, *_ = diagnosed(failed_start(tmp_path, "licence check failed", remark))
    assert finding.basis in (Basis.QUOTED, Basis.NONE)


@pytest.mark.parametrize(("level", "is_shown"), [("FATAL", True), ("ERROR", False)])
def test_a_fatal_message_stays_beside_a_cause_that_a_milder_one_states(tmp_path, level, is_shown):
    own = (
        line(98, "red", "webd", f"ERROR: {UNRESOLVED}"),
        line(99, "red", "webd", f"{level}: the licence ran out in May"),
    )
    text = screen(failed_start(tmp_path, "start failed", *own))
    assert "db.example.org cannot be resolved" in text
    assert ("the licence ran out" in text) == is_shown


def test_a_headline_keeps_its_subject_in_a_translation(tmp_path):
    [headline] = [
        text
        for text in printed("show", "--lang", "ja", failed_start(tmp_path, KEY_MISMATCH)).splitlines()
        if "証明書" in text
    ][:1]
    assert headline.startswith("web: ")


def test_a_harmless_message_of_the_service_is_no_clue(tmp_path):
    remark = line(
        99, "red", "webd", "ERROR StatusLogger No log4j2 configuration file found. Using default configuration"
    )
    assert "log4j2" not in screen(failed_start(tmp_path, "licence check failed", remark))


@each_case(["field/live/recorded-cut-off"])
def test_a_node_that_was_cut_off_is_not_shown_with_its_load_or_its_jobs(case):
    for words in ("CPU pressure", "cron ran df"):
        assert words not in outputs.screen(case)
        assert words in outputs.full_screen(case)


@each_case(["field/live/daemon-disk-throttled"])
def test_a_wait_for_a_file_system_is_shown_with_the_load_on_the_disks(case):
    assert "I/O pressure" in outputs.screen(case)


@each_case(["database_night/04-wal-gone"])
def test_outside_an_incident_only_the_work_that_the_fault_began_in_is_listed(case):
    assert ["standby" in link.statement.text for link in case.report.answer.events] == [True, True]


@each_case(["database_night/04-wal-gone"])
def test_planned_work_that_was_over_before_the_fault_is_not_listed(case):
    finding = case.report.headline.finding
    assert planned_events(case.data, finding._replace(time=finding.time + timedelta(minutes=2)), most=6) == ()


@pytest.mark.parametrize(("edited_s", "is_repair_advised"), [(60, True), (150, False)])
def test_a_file_that_was_edited_after_the_failure_is_only_to_be_checked(tmp_path, edited_s, is_repair_advised):
    path, time_s = "/etc/postgresql/pg_hba.conf", at(edited_s) // SECOND
    log = agent(100, f"ERROR: FATAL: could not load {path}", "db", program="pgsql") + result(101, "start", 1, "db")
    files = {
        "messages": log
        + stop(102, "db")
        + start(105, "db", "blue")
        + controller(200, "red", "State transition S_IDLE"),
        "paths.txt": f"# ha-report: paths\n-rw-r--r--\tuid=0(root)\tgid=0(root)\t{time_s}\t{time_s}\t5\t-\t{path}\n",
        "crm_mon.txt": status(row("db", "Started blue", "ocf::heartbeat:pgsql"), second=200),
    }
    (tmp_path / "red").mkdir()
    for name, text in files.items():
        (tmp_path / "red" / name).write_text(text)
    text = screen(tmp_path)
    assert ("Correct pg_hba.conf" in text) == is_repair_advised
    assert (f"{path} on red was changed at 10:02:30, after the failure" in text) != is_repair_advised
