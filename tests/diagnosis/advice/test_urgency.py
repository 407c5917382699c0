"""What brings a service back at once comes first, and a failure that interrupts nothing is said to be one that can wait."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from reports.html.page import render
from reports.markdown import ticket
from reports.terminal import full_view
from tests.support.cluster_data import SYMPTOMS, copied, data_of, diagnosed, planned

HELD = SYMPTOMS / "httpd-port-taken" / "positive-holder"
STATUS = """Stack: corosync
Current DC: node02 (version 2.1.5-7.el8) - partition with quorum
Last updated: Mon Nov 23 14:53:00 2026

2 nodes configured
1 resource instance configured

{nodes}

Full list of resources:

 r_web	(ocf::{agent}):	 {state}

Failed Resource Actions:
* r_web_start_0 on node02 'error' (1): call=38, status='complete', exitreason='', last-rc-change='Mon Nov 23 14:52:15 2026', queued=0ms, exec=20001ms
"""
ONLINE = "Online: [ node01 node02 ]"
STANDBY = "Node node01: standby\nOnline: [ node02 ]"


def status(folder, nodes, state, agent="heartbeat:apache"):
    folder.mkdir(exist_ok=True)
    (folder / "crm_mon.txt").write_text(STATUS.format(nodes=nodes, state=state, agent=agent))
    return folder


def report_on(folder):
    with data_of(folder) as data:
        return build_report(data, findings_of(data), version="1")


def steps_of(finding):
    return [step for step in finding.remedy if not step.startswith("$ ")]


def test_the_process_that_has_the_port_is_named_as_the_one_to_stop():
    with copied(HELD) as folder:
        [finding] = [finding for finding in diagnosed(folder) if finding.symptom == "httpd-port-taken"]
    assert finding.cause.startswith("On node02, python3 (pid 582) is using port 8080")
    assert "Another process" not in finding.cause
    assert steps_of(finding)[0].startswith("Stop python3 (pid 582) on node02")


def test_a_process_that_is_most_likely_the_service_itself_is_not_to_be_stopped():
    """The service was started again after its failure, so what listens now is the service."""
    with copied(HELD) as folder:
        status(folder, ONLINE, "Started node02")
        [finding] = [finding for finding in diagnosed(folder) if finding.symptom == "httpd-port-taken"]
    assert "582" not in "".join([finding.title, finding.cause, *finding.remedy])


@pytest.mark.parametrize(("agent", "has_data"), [("heartbeat:apache", False), ("heartbeat:Filesystem", True)])
def test_the_end_of_a_standby_has_a_warning_if_damaged_data_would_go_with_the_resource(tmp_path, agent, has_data):
    plan = planned(status(tmp_path / "in", STANDBY, "Stopped", agent))
    [ending] = [step.full_sentence for step in plan if "standby" in step.sentence]
    assert ("data is intact" in ending) is has_data


def test_a_failure_beside_a_running_service_says_where_it_runs_and_that_no_other_node_can_take_over(tmp_path):
    verdict = report_on(status(tmp_path / "in", ONLINE, "Started node01")).headline
    assert verdict.sentence.startswith("r_web could not start on node02: ")
    assert verdict.finding.wording.outcome == "it runs on node01"
    assert "It now runs on node01, and has no node left to fail over to" in verdict.cause


def test_a_third_node_can_take_over(tmp_path):
    nodes = "Online: [ node01 node02 node03 ]"
    [finding] = [
        finding
        for finding in diagnosed(status(tmp_path / "in", nodes, "Started node01"))
        if finding.severity == "error"
    ]
    assert "no node left" not in finding.cause


@pytest.mark.parametrize(
    ("nodes", "reminder"),
    [
        (STANDBY, "There is no spare node while node01 is in standby."),
        ("Node node01: standby\nOnline: [ node02 node03 ]", "Take node01 out of standby when it is ready:"),
        (ONLINE, None),
    ],
)
def test_a_healthy_cluster_with_a_node_in_standby_is_reminded_of_it(tmp_path, nodes, reminder):
    folder = status(tmp_path / "in", nodes, "Started node02")
    shown = folder / "crm_mon.txt"
    shown.write_text(shown.read_text().partition("Failed Resource Actions")[0])
    report = report_on(folder)
    assert report.headline.is_healthy
    assert report.state_lines[0].short_text == "Nothing is down"
    for text in (render(report), ticket.render(report), "\n".join(full_view.lines(report, colour=False))):
        assert ("pcs node unstandby node01" in text) == (reminder is not None)
    if reminder:
        assert report.headline.reminder.remedy[0].startswith(reminder)


def test_resources_that_failed_together_without_a_reason_are_named_together(tmp_path):
    folder = status(tmp_path / "in", ONLINE, "Started node01")
    shown = folder / "crm_mon.txt"
    again = next(line for line in shown.read_text().splitlines() if line.startswith("* r_web_start_0"))
    shown.write_text(f"{shown.read_text()}{again.replace('r_web', 'r_db').replace('call=38', 'call=39')}\n")
    causes = {finding.resource: finding.cause for finding in diagnosed(folder) if finding.rule == "unexplained"}
    assert "r_db failed on node02 in the same way at that time" in causes["r_web"]
    assert "r_web failed on node02 in the same way at that time" in causes["r_db"]
