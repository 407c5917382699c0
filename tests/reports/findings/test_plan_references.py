"""There is one plan: each output has findings refer to its steps, and gives advice only on the others."""

import json
import re

import pytest

import ha_report
from ha_report import demo
from ha_report.diagnosis.engine import findings_of
from reports.exports import report_json
from reports.html import page
from reports.markdown import ticket
from tests.support.cluster_data import data_of
from tests.support.outputs_agree import full_report

TWO_FAULTS = """\
Stack: corosync
Current DC: blue (version 2.1.5) - partition with quorum
Last updated: Mon May  4 10:00:00 2026
2 nodes configured

Online: [ red blue ]

Full list of resources:

 web\t(ocf::heartbeat:apache):\t Stopped

Failed Resource Actions:
* web_start_0 on red 'not installed' (5): call=7, status='complete', exitreason="Setup problem: couldn't find command: curl", \
last-rc-change='Mon May  4 09:58:00 2026', exec=12ms
* web_start_0 on blue 'error' (1): call=7, status='complete', exitreason='No space left on device', \
last-rc-change='Mon May  4 09:58:05 2026', exec=12ms
"""


def report_on(folder):
    with data_of(folder) as data:
        return full_report(data, findings_of(data))


@pytest.fixture(scope="module")
def two_faults(tmp_path_factory):
    folder = tmp_path_factory.mktemp("two-faults")
    (folder / "crm_mon.txt").write_text(TWO_FAULTS)
    return report_on(folder)


def test_a_guess_that_the_plan_holds_back_is_ready_to_run_nowhere():
    document = json.loads(report_json.render(report_on(demo.path("heartbeat"))))
    choices = [choice for step in document["plan"] for choice in (step, *step["alternatives"])]
    guesses = {command["command"] for choice in choices for command in choice["commands"] if command["placeholders"]}
    in_json = {line for finding in document["findings"] for line in (*finding["remedy"], *finding["restore"])}
    in_table = {line for remedy in ha_report.load("sample:heartbeat").findings.remedy for line in remedy}
    assert guesses
    for lines in (in_json, in_table):
        assert {f"$ {guess}" for guess in guesses} <= lines
        assert not {guess.replace("#", "$", 1) for guess in guesses} & lines


def test_the_remedy_of_a_finding_is_the_text_of_its_steps_in_the_plan(two_faults):
    document = json.loads(report_json.render(two_faults))
    errors = [finding for finding in document["findings"] if finding["severity"] == "error"]
    assert len(errors) == 2
    for finding in errors:
        steps = [document["plan"][number - 1] for number in finding["plan_steps"]]
        sentences = [line for line in finding["remedy"] if not line.startswith(("$ ", "Or: "))]
        assert sentences == [step["text"] for step in steps if step["purpose"] != "verify"] != []


def test_a_finding_that_the_plan_leaves_alone_keeps_its_advice():
    document = json.loads(report_json.render(report_on(demo.path("outage"))))
    [risk] = [finding for finding in document["findings"] if "failure-timeout" in finding["title"]]
    assert risk["plan_steps"] == []
    assert any(line.startswith("$ ") and "failure-timeout" in line for line in risk["remedy"])


def test_the_ticket_has_each_clean_up_once_and_refers_to_it(two_faults):
    text = ticket.render(two_faults)
    clean_ups = re.findall(r"crm_resource --cleanup.*", text)
    assert len(clean_ups) == len(set(clean_ups)) > 0
    assert re.search(r"Steps in the plan above: \d", text)


def test_a_folded_finding_on_the_page_links_to_the_plan_and_has_no_commands(two_faults):
    html = page.render(two_faults)
    [folded] = re.findall(r'(?s)<details class="finding".*?<template', html)
    targets = set(re.findall(r'<li value="\d+"><p><a href="#([^"]+)"', folded))
    assert targets
    assert all(f'id="{target}"' in html for target in targets)
    assert 'class="command' not in folded
