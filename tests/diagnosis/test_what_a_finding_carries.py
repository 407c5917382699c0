"""A finding's trouble, incidents, decision, open question and chosen clues."""

from pathlib import Path

import pytest
from click.testing import CliRunner

import ha_report
from ha_report.answer.chosen_evidence import with_evidence
from ha_report.commands.analyze import analyze
from ha_report.commands.show import show
from ha_report.diagnosis.cause import WHO_SENT_THE_SIGNAL, WHY_IT_CRASHED
from ha_report.diagnosis.engine import findings_of
from ha_report.evidence.on_trouble import LazyEvidence, evidence_on
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.incidents.account.fault import fault_finding, is_about_fault
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.decided_troubles import decided_troubles, trouble_of_finding
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.claim import Basis
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.bulk

STORED = Path(__file__).parents[1] / "data"
MORNING = Path(ha_report.__file__).parent / "demo/morning"
RESULT = "pacemaker-controld[9]: notice: Result of {} operation for ledger on red: {}"
STARTED, DIED = RESULT.format("start", "ok"), RESULT.format("monitor", "not running")
TO_BE_FENCED = (
    "pengine[8]: warning: Node blue will be fenced because of resource failure(s)",
    "stonith-ng[7]: notice: Operation reboot of blue by red for crmd.9@red.00000000: OK",
    "crmd[9]: notice: Node blue state is now lost",
)


def first_finding(folder, *messages):
    lines = (f"2025-05-04T10:00:{2 * number:02}+00:00 red {message}\n" for number, message in enumerate(messages))
    (folder / "messages").write_text("".join(lines))
    with data_of(folder) as data:
        return findings_of(data)[0]


def test_a_finding_names_its_trouble_and_its_incident():
    with data_of(MORNING) as data:
        incidents = {finding.rule: finding.links.incidents for finding in findings_of(data)}
        assert (incidents["node-lost"], incidents["service-died"]) == ((1,), (2,))
        claims = {finding.rule: finding.claim for finding in findings_of(data)}
        trouble = decided_troubles(data)[claims["service-died"].reasoning.trouble_id]
        assert (trouble.resource, trouble.node, trouble.operation) == ("shop", "node01", "monitor")


def test_a_window_that_numbers_the_incidents_anew_keeps_their_findings():
    assert "SIGSEGV" in CliRunner().invoke(show, [str(MORNING), "--from", "13:55", "--incident", "1"]).output


def test_the_clues_to_show_do_not_depend_on_the_title():
    with data_of(MORNING) as data:
        finding = next(each for each in findings_of(data) if each.rule == "service-died")
        observed = with_evidence(data, [finding])[0].observed
        [crash] = [clue for clue in observed.said if "SEGV" in clue.text]
        assert crash.place is None  # the cause already says that
        assert with_evidence(data, [finding.reworded(title="It failed")])[0].observed == observed


def test_each_output_says_what_a_crash_leaves_open(tmp_path):
    arguments = [str(MORNING), "--incident", "2"]
    CliRunner().invoke(analyze, [*arguments, "-o", str(tmp_path / "out")])
    texts = [(tmp_path / "out" / name).read_text() for name in ("report.md", "index.html", "report.json")]
    for text in (*texts, " ".join(CliRunner().invoke(show, arguments).output.split())):
        assert "why the process crashed is not known" in text
        assert "cause not known" not in text


def test_a_failure_without_details_gets_no_open_question(tmp_path):
    finding = first_finding(tmp_path, STARTED, DIED)
    assert (finding.basis, finding.wording.open_question) == (Basis.NONE, None)


@pytest.mark.parametrize(("call", "basis"), [("write the index", Basis.STATED), ("create semaphores", Basis.QUOTED)])
def test_only_a_failed_write_states_that_a_file_system_was_full(tmp_path, call, basis):
    (tmp_path / "crm.txt").write_text("node red\nprimitive ledger systemd:ledger op monitor interval=10s\n")
    said = f"ledger[5]: FATAL: cannot {call}: No space left on device"
    pause = ["chronyd[3]: Selected source 192.0.2.1"] * 20
    assert first_finding(tmp_path, said, DIED, RESULT.format("stop", "ok"), *pause, STARTED).basis is basis


def test_an_old_reason_for_a_fencing_is_decided_and_certain_but_not_confirmed(tmp_path):
    finding = first_finding(tmp_path, *TO_BE_FENCED)
    assert finding.title.endswith(": a resource had failed there")
    assert (finding.confidence, finding.basis) == ("certain", Basis.STATED)
    assert [tested.kind for tested in finding.claim.reasoning.tested if tested.is_chosen] == ["state"]
    assert "most often a stop" in finding.remedy[0]


def test_the_failed_stop_leads_where_an_old_scheduler_names_no_resource(tmp_path):
    failed = "crmd[9]: warning: Action 4 (ledger_stop_0) on blue failed (target: 0 vs. rc: 1): Error"
    assert first_finding(tmp_path, failed, *TO_BE_FENCED).rule == "stop-failed"


def split_with_kernel_line(folder, writer, words):
    for node, other in (("red", "blue"), ("blue", "red")):
        lines = [
            ("00:00", "pacemaker-controld[9]: notice: State transition S_TRANSITION_ENGINE -> S_IDLE"),
            *[("10:00", f"kernel: {words}")] * (node == writer),
            ("10:05", f"pacemaker-controld[9]: notice: Node {other} state is now lost"),
            ("10:06", "pacemaker-controld[9]: notice: State transition S_ELECTION -> S_INTEGRATION"),
            ("12:00", "pacemaker-controld[9]: notice: State transition S_TRANSITION_ENGINE -> S_IDLE"),
        ]
        (folder / node).mkdir()
        (folder / node / "messages").write_text(
            "".join(f"2025-05-04T10:{at}+00:00 {node} {text}\n" for at, text in lines)
        )


def ticket_of(folder):
    CliRunner().invoke(analyze, [str(folder), "-o", str(folder / "out")], catch_exceptions=False)
    return (folder / "out/report.md").read_text()


@pytest.mark.parametrize("writer", ["red", "blue"])
def test_a_split_is_decided_and_shows_the_kernel_lines_of_either_side(tmp_path, writer):
    split_with_kernel_line(tmp_path, writer, "quux0: transmit ring error, draining")
    with data_of(tmp_path) as data:
        claim = findings_of(data)[0].claim
        assert decided_troubles(data)[claim.reasoning.trouble_id].kind is TroubleKind.SPLIT
        assert any(tested.is_chosen for tested in claim.reasoning.tested)
    assert f"kernel on {writer}: “quux0: transmit ring error" in ticket_of(tmp_path)


def test_the_ticket_on_a_daemon_error_shows_the_kernel_lines_before_it(tmp_path):
    error = "sbd[4]: error: Cannot open watchdog device: /dev/watchdog"
    assert first_finding(tmp_path, "kernel: quuxdog: timer registration failed", error).rule == "daemon-error"
    assert "kernel: “quuxdog: timer registration failed”" in ticket_of(tmp_path)


def test_an_error_without_facts_does_not_join_the_incident_beside_it(tmp_path):
    stray = "pacemaker-attrd[6]: error: Could not frobnicate the quux"
    first_finding(tmp_path, STARTED, DIED, stray, RESULT.format("stop", "ok"), STARTED)
    with data_of(tmp_path) as data:
        incidents = {finding.rule: finding.links.incidents for finding in findings_of(data)}
    assert (incidents["service-died"], incidents["unexplained-errors"]) == ((1,), ())


def write_status(folder, *rows):
    head = ("Last updated: Sun May  4 10:01:00 2025", "Current DC: red - partition with quorum", "Online: [ red blue ]")
    (folder / "status.txt").write_text("\n".join((*head, "Full list of resources:", *rows, "")))


def incidents_of_rule(folder, rule):
    with data_of(folder) as data:
        return [finding.links.incidents for finding in findings_of(data) if finding.rule == rule]


def test_a_pending_start_belongs_to_the_outage_that_it_is_to_end(tmp_path):
    write_status(tmp_path, " ledger (ocf::heartbeat:Dummy): Starting red")
    request = "pacemaker-controld[9]: notice: Requesting local execution of start operation for ledger on red"
    first_finding(tmp_path, STARTED, DIED, RESULT.format("stop", "ok"), request)
    assert incidents_of_rule(tmp_path, "start-pending") == [(1,)]


def test_a_split_brain_of_drbd_belongs_to_the_outage_of_its_resource(tmp_path):
    write_status(
        tmp_path,
        " ledger (ocf::heartbeat:Filesystem): Stopped",
        " Master/Slave Set: mirror-clone [mirror]",
        "     mirror (ocf::linbit:drbd): Slave red",
        "     mirror (ocf::linbit:drbd): Slave blue",
        "Failed Resource Actions:",
        "* ledger_start_0 on blue 'error' (1): call=8, status='complete', last-rc-change='Sun May  4 10:00:00 2025'",
        "",
        "red kernel: [90.000001] block drbd0: Split-Brain detected, dropping connection!",
    )
    assert incidents_of_rule(tmp_path, "lone-report") == [(1,)]


def test_a_hung_lock_manager_belongs_to_the_loss_of_a_node_but_does_not_explain_it(tmp_path):
    request = "stonith-ng[7]: notice: Client crmd.9.00000000 wants to fence (reboot) 'blue' with device '(any)'"
    first_finding(tmp_path, TO_BE_FENCED[-1], request, "dlm_controld[3]: 90 fence request 2 no actor")
    with data_of(tmp_path) as data:
        [hung] = [finding for finding in findings_of(data) if finding.rule == "daemon-error"]
        [incident] = incidents_about(data, hung)
        assert not is_about_fault(data, incident, hung)


def test_a_daemon_error_has_one_trouble_for_the_decision_and_the_report(tmp_path):
    first_finding(tmp_path, "sbd[4]: error: Cannot open watchdog device: /dev/watchdog")
    with data_of(tmp_path) as data:
        assert with_evidence(data, findings_of(data))[0].observed
        assert sum(isinstance(value, LazyEvidence) for value in data.cache.values()) == 1


def test_the_report_shows_the_evidence_that_the_decision_read():
    with data_of(MORNING) as data:
        findings = findings_of(data)
        read = [value for value in data.cache.values() if isinstance(value, LazyEvidence)]
        for finding in findings[:2]:
            assert evidence_on(data, trouble_of_finding(data, finding)) in read


@pytest.mark.parametrize(
    ("writer", "signal", "question"),
    [("ledger", 9, WHO_SENT_THE_SIGNAL), ("ledger", 11, WHY_IT_CRASHED), ("ledger", 15, None), ("mailer", 9, None)],
)
def test_a_fatal_signal_that_the_service_logs_is_in_the_headline(tmp_path, writer, signal, question):
    said = f"{writer}[5]: LOG: indexer 77 was terminated by signal {signal}"
    finding = first_finding(tmp_path, STARTED, said, DIED)
    assert (f"killed by signal {signal}" in finding.title) == bool(question)
    assert finding.wording.open_question == question


def test_the_failures_of_a_finding_do_not_depend_on_its_quoted_lines():
    with data_of(MORNING) as data:
        by_rule = {finding.rule: finding for finding in findings_of(data)}
        died, lost = by_rule["service-died"], by_rule["node-lost"]
        assert [failure.resource for failure in explained_failures(data, died._replace(evidence=()))] == ["shop"]
        assert explained_failures(data, lost._replace(resource="shop", evidence=died.evidence)) == []


@pytest.mark.parametrize(("second", "is_fault"), [(20, True), (52, False)])
def test_an_error_explains_the_absence_of_its_node_only_if_they_began_together(tmp_path, second, is_fault):
    error = "sbd[4]: error: Cannot open watchdog device: /dev/watchdog"
    (tmp_path / "blue.log").write_text(f"2025-05-04T10:00:{second:02}+00:00 blue {error}\n")
    first_finding(tmp_path, TO_BE_FENCED[-1], *["chronyd[3]: Selected source 192.0.2.1"] * 28, STARTED)
    with data_of(tmp_path) as data:
        [finding] = [finding for finding in findings_of(data) if finding.rule == "daemon-error"]
        [incident] = incidents_about(data, finding)
        assert is_about_fault(data, incident, finding._replace(time=None)) == is_fault


def test_a_pending_start_does_not_explain_the_failed_start_before_it():
    with data_of(STORED / "recorded/fencing-fails-25/in") as data:
        assert fault_finding(data, incidents_of(data)[0], findings_of(data)).rule == "start-failed"


def test_a_crash_is_not_explained_by_the_error_of_the_next_start():
    with data_of(STORED / "incidents/file-moved-then-crash/in") as data:
        crash = fault_finding(data, incidents_of(data)[0], findings_of(data))
    assert (crash.rule, crash.wording.open_question) == ("service-died", WHY_IT_CRASHED)
    assert not any(part.is_trigger for part in crash.wording.parts)
