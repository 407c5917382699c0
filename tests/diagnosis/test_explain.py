"""Every kind of trouble is explained in the same way, and the trace shows each hypothesis."""

import pytest
from click.testing import CliRunner

from ha_report.commands.show import show
from ha_report.history.operations.failed_and_healthy_periods import timeout_ms_in
from ha_report.results.finding_wording import Aspect
from tests.support.cluster_data import diagnosed, set_date

OTHERS = [f"May  4 09:00:00 red backupd[7]: cannot read /home/{number}: Permission denied" for number in range(1500)]
DENIED = "cannot open /srv/vault/keyring.db: Permission denied"
UNIT_ENDED = "May  4 10:00:00 red systemd[1]: corosync.service: Main process exited, code=exited, status=1/FAILURE"


def result(operation, node="red", words="error"):
    return f"May  4 10:00:00 {node} pacemaker-controld[95]:  notice: Result of {operation} operation for app on {node}: {words}"


def paths(*rows):
    return ["# ha-report: paths", *rows]


def found(folder, files):
    for name, lines in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text("".join(f"{line}\n" for line in lines))
    set_date(folder)
    return diagnosed(folder)


def said(finding):
    return [part.words for part in finding.wording.parts if part.aspect is Aspect.SAID]


@pytest.mark.parametrize("file", ["messages", "red/messages"])
@pytest.mark.parametrize("others", [0, 1500])
def test_the_last_error_of_a_daemon_is_in_the_title_however_long_the_log(tmp_path, file, others):
    lines = [*OTHERS[:others], f"May  4 10:00:00 red corosync[900]: FATAL: {DENIED}", UNIT_ENDED]
    first, *rest = found(tmp_path, {file: lines})
    assert first.title.endswith(f"corosync logged: {DENIED}")
    assert not any("/home/" in finding.title + finding.cause for finding in (first, *rest))


@pytest.mark.parametrize("operation", ["start", "stop", "promote", "demote", "migrate_to"])
def test_what_the_service_said_is_quoted_for_every_operation(tmp_path, operation):
    lines = ["May  4 09:59:59 red app[70]: FATAL: ledger 7 is sealed", result(operation)]
    assert "ledger 7 is sealed" in said(found(tmp_path, {"red/messages": lines})[0])


def test_a_line_of_another_host_in_a_shared_log_is_no_lead(tmp_path):
    lines = ["May  4 09:59:59 blue app[70]: FATAL: ledger 7 is sealed", result("start")]
    assert said(found(tmp_path, {"messages": lines})[0]) == []


def test_the_facts_of_a_node_explain_why_a_daemon_ended(tmp_path):
    missing = "May  4 10:00:00 red corosync[900]: FATAL: cannot open /srv/vault/keyring.db: No such file or directory"
    first = found(tmp_path, {"red/messages": [missing, UNIT_ENDED], "red/paths.txt": paths("missing\t/srv/vault")})[0]
    assert first.claim.reasoning.faulty_object == "/srv/vault"
    assert first.title.startswith("corosync exited on red")


def test_the_fix_of_a_failed_stop_comes_after_the_warning_that_the_service_may_still_run(tmp_path):
    error = "May  4 10:00:00 red ledger(app)[70]: ERROR: cannot read /etc/ledger/stop.conf: No such file or directory"
    files = {"red/messages": [error, result("stop")], "red/paths.txt": paths("missing\t/etc/ledger")}
    first = found(tmp_path, files)[0]
    assert first.claim.reasoning.faulty_object == "/etc/ledger"
    assert "may still be running" in first.remedy[0]


def test_two_nodes_that_fail_for_two_faults_get_two_findings(tmp_path):
    files = {}
    for node, folder in (("red", "/etc/ledger"), ("blue", "/opt/books")):
        error = f"May  4 10:00:00 {node} ledger(app)[70]: ERROR: cannot read {folder}/a.conf: No such file or directory"
        files |= {f"{node}/messages": [error, result("start", node)], f"{node}/paths.txt": paths(f"missing\t{folder}")}
    faults = {
        finding.node: finding.claim.reasoning.faulty_object
        for finding in found(tmp_path, files)
        if finding.claim.reasoning.faulty_object
    }
    assert faults == {"red": "/etc/ledger", "blue": "/opt/books"}


def test_the_trace_shows_each_hypothesis_with_its_status(tmp_path):
    found(tmp_path, {"red/messages": [f"May  4 10:00:00 red ledger(app)[70]: ERROR: {DENIED}", result("start")]})
    lines = CliRunner().invoke(show, ["--trace", str(tmp_path)]).output.splitlines()
    tested = [line.removeprefix("  hypothesis: ").partition(": ")[0] for line in lines if "hypothesis: " in line]
    assert tested[:3] == ["likely, rule", "likely, row, chosen", "possible, candidate"]


@pytest.mark.parametrize(
    ("text", "limit_ms"),
    [
        ("within 1m40s", 100_000),
        ("after 1.500s", 1500),
        ("timeout=20000ms", 20_000),
        ("after 2h", 7_200_000),
        ("after it", None),
    ],
)
def test_a_timeout_is_read_in_all_the_units_of_pacemaker(text, limit_ms):
    assert timeout_ms_in(text) == limit_ms
