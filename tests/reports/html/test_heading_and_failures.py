"""The first tab says what failed where: in its heading, and in the table of failed operations."""

from dataclasses import replace

from reports.html.page import render
from reports.html.panels import panels_of
from tests.reports.html.logged import write_bundle
from tests.reports.html.page_text import of_class, text_lines, tree_of
from tests.support.all_cases import Diagnosed
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT

NO_INTERFACE = ROOT / "tests/data/field/faults/page-headline-without-subject/in"
LOG_WITHOUT_YEAR = """\
Jun 12 09:10:11 node01 crmd[7]: notice: Result of monitor operation for web on node01: not running
Jun 12 09:15:00 node01 crmd[7]: notice: Result of start operation for vip on node01: error
Jun 12 09:20:11 node01 crmd[7]: notice: Result of monitor operation for web on node01: not running
"""
UNDATED_FAILURE = """\
Online: [ node01 node02 ]

Failed actions:
    db_start_0 (node=node02, call=18, rc=5, status=complete): not installed
"""


def report_of(folder):
    with data_of(folder) as data:
        return Diagnosed(folder, data).report


def test_the_heading_names_the_resource_and_the_node_and_the_outcome_follows_it():
    [lead] = of_class(tree_of(render(report_of(NO_INTERFACE))), "lead")
    heading, *below = text_lines(lead)
    assert heading.startswith("vip could not start on node01: ")
    assert "eth1" in heading
    assert below[-1] == "Outcome: it runs on node02."


def test_a_long_cause_is_the_heading_and_what_failed_stands_above_it():
    report = report_of(NO_INTERFACE)
    [block] = report.answer.blocks
    finding = block.headline.finding
    finding = finding.reworded(gist=finding.wording.gist._replace(with_failure="word " * 30))
    block = block._replace(headline=block.headline._replace(finding=finding))
    [panel] = panels_of(replace(report, answer=report.answer._replace(blocks=(block,)), tabs=()), None)
    assert (panel.explanation.failure, panel.headline) == ("vip could not start on node01", finding.headline)


def test_the_bar_counts_no_running_resources_while_the_state_is_not_known():
    [bar] = of_class(tree_of(render(report_of(NO_INTERFACE))), "answer")
    text = " ".join(text_lines(bar))
    assert "Current state not known" in text
    assert "running" not in text


def test_a_doubt_about_the_files_is_a_sentence_below_the_heading(tmp_path):
    tree = tree_of(render(report_of(write_bundle(tmp_path, {"messages": LOG_WITHOUT_YEAR}))))
    assert [line for alerts in of_class(tree, "alerts") for line in text_lines(alerts) if "year" in line] == []
    assert "The year is a guess" in text_lines(of_class(tree, "account")[0])


def test_the_failed_operations_are_unfolded_in_the_first_tab_the_latest_first(tmp_path):
    bundle = write_bundle(tmp_path, {"messages": LOG_WITHOUT_YEAR, "crm_mon.txt": UNDATED_FAILURE})
    section = tree_of(render(report_of(bundle))).find(".//div[@id='verdict']/section[@id='failures']")
    assert "open" in section.find("details").attrib
    rows = [[" ".join(text_lines(cell)).removesuffix(" |") for cell in row[:6]] for row in section.iter("tr")]
    assert rows == [
        ["Time", "Node", "Resource", "Operation", "Result", "Count"],
        ["not known", "node02", "db", "start", "not installed (rc 5)", "once"],
        ["09:10:11 to 09:20:11", "node01", "web", "monitor", "not running (rc 7)", "2×"],
        ["09:15:00", "node01", "vip", "start", "error (rc 1)", "once"],
    ]
