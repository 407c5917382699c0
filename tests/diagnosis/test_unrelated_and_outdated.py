"""A report neither blames what only shared a failure's time, nor tells what has ended as the present."""

import pytest

from ha_report.history.disabled_periods import REMOVED
from ha_report.history.periods import history_of
from parsers.logs.line_headers import fields_of
from tests.support.excerpts import agent, controller, line, result, scheduler, start, stop
from tests.support.outputs import printed, unwrapped

MISSING = "fans.service: Failed to locate executable /opt/fans/bin/fand: No such file or directory"
REFUSED = "Connection refused: directory.example:636"


def recorded(second, node, when, outcome="error"):
    return scheduler(second, f"Unexpected result ({outcome}) was recorded for start of web on {node} at {when} 2026")


def failed_start(second):
    request = controller(second, "red", "Requesting local execution of start operation for web on red")
    return request, result(second + 4, "start", 1)


def cleared(second, reason):
    return line(second, "red", "pacemaker-schedulerd", f"notice: Clearing failure of web on red because {reason}")


@pytest.fixture
def shown(tmp_path):
    def run(*lines, command=("show", "--all")):
        (tmp_path / "messages").write_text("".join(lines))
        return unwrapped(printed(*command, tmp_path / "messages"))

    return run


def test_a_line_that_systemd_logs_for_a_program_has_its_node():
    fields = fields_of(line(0, "red", "(fand)", MISSING))
    assert (fields.node, fields.program, fields.message) == ("red", "(fand)", MISSING)


def test_a_unit_on_one_node_does_not_explain_a_failure_on_another(shown):
    text = shown(line(0, "red", "(fand)", MISSING), recorded(10, "blue", "May  4 10:00:05"))
    assert "web could not start on blue" in text
    assert "fand" not in text


@pytest.mark.parametrize(("when", "is_quoted"), [("May  4 10:00:05", True), ("Mar 18 10:00:05", False)])
def test_another_program_is_quoted_only_for_a_failure_of_its_day(shown, when, is_quoted):
    text = shown(line(0, "red", "sync", f"ERROR {REFUSED}"), recorded(10, "red", when), command=["list"])
    assert ("Connection refused" in text) is is_quoted


@pytest.mark.parametrize("is_old", [True, False])
def test_a_title_quotes_only_a_new_error_of_another_program(shown, is_old):
    request, failure = failed_start(600)
    earlier = line(400, "red", "sync", f"ERROR {REFUSED}") if is_old else ""
    text = shown(earlier, request, line(602, "red", "sync", f"ERROR {REFUSED}"), failure, command=["list"])
    assert ("Connection refused" in text) is not is_old


@pytest.mark.parametrize(("reason", "is_changed"), [("resource parameters have changed", True), ("it expired", False)])
def test_a_refused_parameter_needs_no_repair_once_it_was_changed(shown, reason, is_changed):
    refusal = "socketdir can't be empty if you define unix_socket_directories in the postgresql.conf."
    text = shown(
        agent(0, f"ERROR: In PostgreSQL 9.3 or higher, {refusal}", program="pgsql"),
        controller(1, "red", "Result of start operation for web on red: not configured"),
        stop(2),
        cleared(60, reason),
        line(61, "red", "pacemaker-attrd", "notice: Setting fail-count-web#start_0[red]: INFINITY -> (unset)"),
    )
    assert ("its parameters have since been changed" in text) is is_changed
    assert ("Set the socket directory" in text) is not is_changed


@pytest.mark.parametrize(
    ("later", "is_removed"),
    [
        (cleared(60, "it is orphaned"), True),
        (cleared(60, "it is removed") + stop(61), True),
        (cleared(60, "it is orphaned") + start(65), False),
        (cleared(60, "it expired"), False),
    ],
    ids=["orphaned", "removed and stopped", "created again", "expired"],
)
def test_a_resource_whose_failure_is_cleared_as_an_orphans_was_deleted(read, later, is_removed):
    data = read(*failed_start(0), later)
    assert (history_of(data).disabled_or_removed("web") == REMOVED) is is_removed


def test_an_ended_incident_is_told_with_the_node_of_its_first_failure(shown):
    text = shown(
        recorded(0, "blue", "May  4 09:58:00"),
        recorded(0, "red", "May  4 07:00:00"),
        cleared(5, "it is orphaned"),
        command=["list"],
    )
    assert "web could not start on red" in text


@pytest.mark.parametrize(("later", "verb"), [("", "keeps"), (start(100), "kept")], ids=["lasts", "started since"])
def test_a_lock_file_is_told_in_the_past_once_the_server_has_started(shown, later, verb):
    refusal = "ERROR: My data may be inconsistent. You have to remove /srv/PGSQL.lock file to force start."
    text = shown(agent(0, refusal, program="pgsql"), result(1, "start", 1), stop(2), later)
    assert f"lock file /srv/PGSQL.lock {verb} this former primary" in text
