"""Once the service is running again, a loss of data leads, and the fault follows it."""

import json

import pytest

from ha_report.reporting.sharing.shortest_copy import subject_of
from reports.exports import verdict_json
from reports.html.page import render
from reports.html.panels import panels_of
from reports.markdown import ticket
from reports.postmortem import as_markdown
from reports.text.language import ENGLISH
from tests.copies.replicated_clusters import CRASH, STARTS, cluster, output
from tests.support.all_cases import Diagnosed
from tests.support.timed_logs import line, logs
from tests.vendors.vendor_clusters import result

pytestmark = pytest.mark.bulk

LOSS = "Changes made after 00:09:00 may be lost: db on node01 was promoted at 00:10:12 after a restart"


def restarted(loaded="RDB age 69 seconds", roles="Promoted Unpromoted", later=()):
    log = [*STARTS, *CRASH, result(610, "start", "db"), result(612, "promote", "db"), *later]
    said = {0: "Ready to accept connections", 609: "Server initialized", 609.5: loaded}
    own_log = [line(second, f"redis-server[7]: {text}") for second, text in said.items()]
    return cluster("redis", roles, log=log) | {"redis.log": own_log}


def report_on(folder, files):
    with logs(folder, files) as data:
        return Diagnosed(folder, data).report


@pytest.mark.parametrize("options", [(), ("--brief",), ("--all",)])
def test_the_loss_is_told_once_and_before_the_failed_monitor(tmp_path, options):
    text = output(tmp_path, restarted(), "show", *options)
    assert text.index(LOSS) < text.index("How it began: db failed its monitor")
    assert text.count("without a final snapshot") == 1
    assert "1. Keep the existing backups of db." in text


def test_the_page_and_the_ticket_lead_with_it_and_the_verdict_keeps_its_fields(tmp_path):
    report = report_on(tmp_path, restarted())
    verdict = json.loads(verdict_json.render(report))
    assert '<li class="on-data">Possible data loss in db</li>' in render(report)
    assert f"# {LOSS}" in ticket.render(report)
    assert verdict["headline"].startswith("db failed its monitor")
    assert verdict["data_warnings"][0].endswith("Its data was from 00:09:00.")


def test_the_page_keeps_the_clues_to_the_fault(tmp_path):
    report = report_on(tmp_path, restarted(later=[line(598, "kernel: tape0: error: the drive is jammed")]))
    assert any("jammed" in group.text for group in panels_of(report, None)[0].explanation.first)


def test_the_open_cause_of_the_fault_is_still_pursued(tmp_path):
    report = report_on(tmp_path, restarted())
    assert "To determine the cause, attach" in ticket.render(report)
    assert f"{report.time_to_look_at:%T}" == "00:10:00"


def test_a_shared_copy_must_keep_both_the_loss_and_the_cause_of_the_fault(tmp_path):
    with logs(tmp_path, restarted()) as data:
        verdict = subject_of(data, None).verdict
    assert "service-died" in verdict.cause
    assert verdict.loss.startswith(LOSS)


def test_the_postmortem_opens_with_it(tmp_path):
    text = as_markdown.text_of(report_on(tmp_path, restarted()).postmortem, ENGLISH)
    assert text.index("changes may be lost") < text.index("| Cause")
    assert text.count("changes may be lost") == 1


def test_the_list_warns_of_it(tmp_path):
    assert "changes may be lost" in output(tmp_path, restarted(), "list")


@pytest.mark.parametrize(
    ("loaded", "opening"),
    [("DB loaded from disk", "Changes may be lost: "), ("DB loaded from append only file: 1 seconds", "db failed its")],
)
def test_the_headline_claims_no_more_than_the_log_shows(tmp_path, loaded, opening):
    assert report_on(tmp_path, restarted(loaded)).headline.sentence.startswith(opening)


def test_an_outage_that_lasts_comes_first(tmp_path):
    again = [
        result(615, "monitor", "db", outcome="not running"),
        result(616, "demote", "db"),
        result(617, "stop", "db"),
    ]
    answer = report_on(tmp_path, restarted(roles="Stopped Unpromoted", later=again)).answer
    assert "may be lost" not in answer.headline.sentence
    assert "may be lost" in answer.warnings_above_headline[0]
