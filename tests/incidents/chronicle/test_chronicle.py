"""The screen, the postmortem and the page select from one chronicle, which says who acted."""

from dataclasses import replace

import pytest

from tests.history.changes.logged_changes import sudo
from tests.incidents.chronicle.nesting import flaws_of
from tests.support.all_cases import Diagnosed
from tests.support.cluster_data import data_of
from tests.support.excerpts import result, start, stop
from tests.support.outputs import printed
from tests.support.paths import ROOT, SHARED


@pytest.fixture(scope="module")
def moved_and_banned():
    """vip failed to start on node02 and went back to node01, from which root then banned it: two incidents."""
    folder = ROOT / "tests/data/stories/09-no-interface_move_ban/card"
    with data_of(folder) as data:
        yield Diagnosed(folder, data)


def test_the_postmortem_has_the_restart_between_two_incidents_and_says_who_acted(moved_and_banned):
    timeline = moved_and_banned.report.postmortem.timeline
    assert [(row.who, row.facts[0].rpartition("-")[0]) for row in timeline] == [
        ("", "failed"),
        ("cluster", "restarted"),
        ("root account", "changed"),
        ("", "down"),
    ]


@pytest.mark.long
@pytest.mark.field
def test_the_postmortem_has_the_move_that_sent_the_service_to_the_node_where_it_failed():
    folder = SHARED / "stories/cases/09-no-interface_move_ban/full"
    with data_of(folder) as data:
        move, failure, restart, *_ = Diagnosed(folder, data).report.postmortem.timeline
    assert "move vip to node02" in move.what
    assert (move.who, failure.who, restart.who) == ("root account", "", "cluster")


def test_the_law_notices_a_row_that_is_missing_or_repeated(moved_and_banned):
    data, report = moved_and_banned.data, moved_and_banned.report
    assert not list(flaws_of(data, report))
    first, _, *rest = report.postmortem.timeline
    changed = replace(report, postmortem=report.postmortem._replace(timeline=(first, first, *rest)))
    assert [flaw.split()[2] for flaw in flaws_of(data, changed)] == ["lacks", "repeats"]


def report_on(tmp_path, log):
    (tmp_path / "messages").write_text(log)
    with data_of(tmp_path) as data:
        return Diagnosed(tmp_path, data).report


def test_a_recorded_failure_of_another_service_is_on_the_screen_but_not_in_the_postmortem(tmp_path):
    log = start(0, "db") + start(0, "web") + result(100, "monitor", 7, "db") + stop(101, "db") + start(102, "db")
    log += result(5000, "monitor", 7, "web") + stop(5001, "web") + result(5002, "start", 1, "web")
    report = report_on(tmp_path, log)
    assert any("db" in link.statement.text for link in report.answer.events)
    assert {("web" in row.what, "db" in row.what) for row in report.postmortem.timeline} == {(True, False)}


@pytest.mark.parametrize(("command", "is_told"), [("service web stop", True), ("ls /tmp", False)])
def test_a_command_among_the_clues_is_in_the_postmortem(tmp_path, command, is_told):
    log = start(0) + sudo(90, command) + result(100, "monitor", 7) + stop(101) + start(102)
    timeline = report_on(tmp_path, log).postmortem.timeline
    assert [row.who for row in timeline if command in row.what] == (["administrator"] if is_told else [])


def test_a_change_behind_the_headline_is_one_event_of_the_screen_and_of_the_postmortem(tmp_path):
    log = start(0) + sudo(90, "systemctl stop web") + result(100, "monitor", 7) + stop(101) + start(102)
    report = report_on(tmp_path, log)
    [change] = [link for link in report.answer.events if "systemctl stop web" in link.statement.text]
    assert change.statement.facts in [row.facts for row in report.postmortem.timeline]
    assert printed("show", tmp_path).count("ran sudo systemctl stop web") == 1


def test_jobs_within_one_second_are_events_in_the_order_of_their_lines(tmp_path):
    report = report_on(
        tmp_path,
        "Jan  7 02:01:35 oak systemd[1]: Stopping billing-sync.service - Sync...\n"
        "Jan  7 02:01:35 oak systemd[1]: Starting billing.service - Billing API...\n"
        "Jan  7 02:01:37 oak pacemaker-controld[96]:  notice: Result of start operation for billing on oak: error\n",
    )
    texts = [link.statement.text for link in report.answer.events if link.is_from_finding]
    assert ["billing-sync" in text for text in texts] == [True, False]
    assert [row.what for row in report.postmortem.timeline[:2]] == texts


def test_a_shell_among_the_events_of_the_postmortem_names_nobody(tmp_path):
    shell = sudo(95, "bash")
    user = shell.partition(" : ")[0].split()[-1]
    report = report_on(tmp_path, start(0) + shell + result(100, "monitor", 7) + stop(101) + start(102))
    assert any(user in link.statement.text for link in report.answer.events)
    assert "An administrator ran bash as root" in [row.what for row in report.postmortem.timeline]


@pytest.mark.long
@pytest.mark.field
@pytest.mark.parametrize("name", ["outlasted/network-silent", "lingering/file-already-corrected"])
def test_the_mere_time_of_an_inode_is_no_event(name):
    """In the first case the cluster had long been running with those files, and in the second they are a database's."""
    folder = SHARED / "field" / name / "in"
    with data_of(folder) as data:
        timeline = Diagnosed(folder, data).report.postmortem.timeline
    assert timeline
    assert not [row for row in timeline if "was replaced or moved" in row.what]


def test_a_recorded_failure_of_a_service_that_is_known_to_be_apart_gets_a_note_instead_of_a_row(tmp_path):
    (tmp_path / "crm_configure.txt").write_text(
        "primitive db ocf:heartbeat:pgsql\nprimitive web ocf:heartbeat:apache\n"
    )
    log = start(0, "db") + start(0, "web") + result(100, "monitor", 7, "db") + stop(101, "db") + start(102, "db")
    log += result(5000, "monitor", 7, "web") + stop(5001, "web") + result(5002, "start", 1, "web")
    answer = report_on(tmp_path, log).answer
    assert not any("db" in link.statement.text for link in answer.events)
    assert dict(answer.notes)["Failures of other services on record"].startswith("db on ")


@pytest.mark.long
@pytest.mark.field
def test_work_on_another_service_before_a_reboot_is_no_event():
    folder = SHARED / "field/week/06-standby-library/in"
    with data_of(folder) as data:
        texts = " ".join(link.statement.text for link in Diagnosed(folder, data).report.answer.events)
    assert "postgresql.conf" in texts
    assert "reports.crm" not in texts
    assert "app-pool" not in texts


@pytest.mark.long
def test_a_ban_has_no_third_row_between_its_failure_and_its_present_state():
    folder = ROOT / "tests/data/recorded/history-10411/in"
    with data_of(folder) as data:
        report = Diagnosed(folder, data).report
        assert not list(flaws_of(data, report))
    texts = [link.statement.text for link in report.answer.events]
    assert texts[0] == "shop failed to start on node02"
    assert [text for text in texts if "banned" in text] == ["shop is banned from node02 until the failures are cleared"]
