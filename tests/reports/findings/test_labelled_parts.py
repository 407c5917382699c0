"""The parts of a finding, what differs, changes and known bugs, on the page, in report.md and in report.json."""

import json
from dataclasses import replace

import jsonschema
import pytest

from ha_report.answer.event_importance import change_rows
from ha_report.cluster.model.changes import TICKET, Change
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.nodes.node_differences import MISSING, NodeDifference, NodeValue
from ha_report.results.claim import Claim, Topic
from ha_report.results.command import Command
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step
from ha_report.views.build_report import build_report
from reports.exports import report_json
from reports.html import page
from reports.html.embedded_data import event_columns
from reports.markdown import ticket
from tests.reports.exports.schema import CLOSED
from tests.reports.html.page_text import tree_of
from tests.reports.sample_data import BEGIN_US, NO_ROUTE, VERSION, event, nic_none
from tests.support.finding_numbers import with_numbers

SAID = Evidence("node02/syslog", 7, "Nov 23 02:01:35 node02 postgres[4]: FATAL: <b> is no host")
HOSTS = Evidence("node01/hosts", 5, "192.0.2.7 db.example")
FINDING = NO_ROUTE._replace(
    evidence=(*NO_ROUTE.evidence, SAID, HOSTS),
    steps=(
        Step.run(
            "Add it:",
            Command("ip address add ADDRESS dev eth1", "system", effect="changes", blanks=("ADDRESS",)).on("node02"),
        ),
    ),
).reworded(
    parts=(
        Part(Aspect.CAUSE, "A name does not resolve."),
        Part(Aspect.SAID, "The message: <b> is no host.", (SAID,), "postgres", "<b> is no host"),
        Part(Aspect.DIFFERS, "Only node01 has the name.", (HOSTS,)),
        Part(Aspect.CHANGED, "Nothing changed."),
        Part(Aspect.RULED_OUT, "It was no slow start."),
        Part(Aspect.OPEN, "The name server may be down."),
        Part(Aspect.IMPACT, "r_ip runs nowhere."),
        Part(Aspect.MEANING, "No other node can take it over."),
    )
)
LABELS = [
    "Cause",
    "postgres said",
    "What differs",
    "What changed",
    "Ruled out",
    "Still open",
    "Impact",
    "What it means",
]
DIFFERENCE = NodeDifference(
    "host name",
    "db.example",
    (NodeValue("node01", "192.0.2.7", Source(*HOSTS[:2])), NodeValue("node02", MISSING, None)),
    True,
)
BUG = NO_ROUTE._replace(
    severity="notice", claim=Claim(Topic.KNOWN_BUG), references=("K-31: https://example.com/fix",)
).reworded(title="corosync has a known bug")


@pytest.fixture(scope="module")
def report():
    findings = [FINDING, BUG._replace(severity="warning").reworded(title="pacemaker has the bug that shows here"), BUG]
    return replace(build_report(nic_none(), with_numbers(findings), version=VERSION), differences=(DIFFERENCE,))


@pytest.fixture(scope="module")
def tree(report):
    return tree_of(page.render(report))


def text_of(element):
    return "".join(element.itertext())


def test_the_page_labels_each_part_and_leaves_the_quotation_to_the_proof(tree):
    labels = tree.findall(".//div[@id='verdict']//dt")
    assert sorted(map(text_of, labels)) == sorted(LABELS[2:])
    assert text_of(tree.find(".//p[@class='reason']")) == FINDING.wording.parts[0].sentence


def test_of_two_quotations_the_explanation_on_the_page_keeps_the_one_that_the_proof_does_not_show():
    line = Evidence("node02/syslog", 8, "Nov 23 02:01:35 node02 postgres[4]: FATAL: no socket created")
    second = Part(Aspect.SAID, "The message: no socket created.", (line,), "postgres", "no socket created")
    finding = FINDING._replace(evidence=(*FINDING.evidence, line)).reworded(parts=(*FINDING.wording.parts[:2], second))
    tree = tree_of(page.render(build_report(nic_none(), [finding], version=VERSION)))
    assert [*map(text_of, tree.findall(".//div[@id='verdict']//dl//blockquote"))] == ["no socket created"]


def test_the_proof_on_the_page_is_the_deciding_line(tree):
    assert text_of(tree.find(".//div[@class='deciding']/code")) == FINDING.wording.parts[1].words
    assert len(tree.find(".//div[@class='explanation']//ul[@class='proof']")) == len(FINDING.evidence)


def test_the_markdown_has_the_same_parts_and_begins_its_proof_with_the_same_line(report):
    text = ticket.render(report)
    assert [label for label in LABELS if f"**{label}:**" in text] == LABELS
    assert "\n> \\<b\\> is no host\n" in text
    assert "**Proof**\n\n```text\nnode02/syslog:7\n" in text


def test_a_command_with_a_placeholder_is_marked_on_the_page_and_a_comment_in_markdown(report, tree):
    assert text_of(tree.find(".//div[@class='command unfilled']//var")) == "ADDRESS"
    assert "```sh\n# ip address add ADDRESS dev eth1\n" in ticket.render(report)


def test_the_json_has_parts_and_differences_and_is_valid_without_them(report):
    content = json.loads(report_json.render(report))
    jsonschema.validate(content, CLOSED)
    finding = content["findings"][0]
    assert (finding["title"], finding["cause"]) == (FINDING.title, FINDING.cause)
    assert [part["kind"] for part in finding["parts"]] == [aspect.value for aspect in Aspect]
    assert finding["parts"][1]["evidence"] == [SAID._asdict()]
    assert [value["value"] for value in content.pop("differences")[0]["values"]] == ["192.0.2.7", "missing"]
    del finding["parts"]
    jsonschema.validate(content, CLOSED)


def test_what_differs_is_a_table_with_a_column_for_each_node(report, tree):
    cells = tree.findall(".//table[@id='differences-table']/tbody/tr/td")
    assert [(cell.get("data-label"), text_of(cell)) for cell in cells[2:]] == [
        ("node01", "192.0.2.7"),
        ("node02", "missing"),
    ]
    assert "| **db.example** | name in /etc/hosts | 192.0.2.7 | missing |" in ticket.render(report)


def test_only_a_bug_with_signs_is_a_finding_and_no_bug_shows_its_internal_number(report, tree):
    findings = tree.find(".//section[@id='findings']")
    assert ["shows here" in text_of(heading) for heading in findings.iter("h3")] == [True]
    assert "corosync has a known bug" in text_of(findings.find(".//details[@id='bugs']"))
    assert "K-31" not in text_of(findings) + ticket.render(report)


def test_the_search_has_the_quoted_lines_that_are_no_events_and_the_downloads_do_not(report):
    columns = event_columns(report)
    assert HOSTS.text in columns["text"]["values"]
    assert report.events.size < len(columns["line"])
    assert {line.text for line in FINDING.evidence} == set(columns["whole"].values())


def test_a_change_is_a_row_with_its_command():
    change = Change(BEGIN_US, TICKET, "revoked", "berlin", command="crm_ticket", sources=(Source("log", 3),))
    assert [(row.kind, row.text) for row in change_rows([change])] == [("change", "The ticket berlin was revoked")]


def test_the_events_that_matter_have_the_deciding_line_and_nothing_of_the_start_up():
    start_up = [
        event(second, f"Node {second} is now member", kind="node-state", line=second) for second in range(1, 20)
    ]
    read = replace(nic_none(), event_rows=[*start_up, *nic_none().event_rows])
    texts = [merged.row.text for merged in build_report(read, [FINDING], version=VERSION).excerpt.key_events]
    assert SAID.text in texts
    assert not [text for text in texts if "is now member" in text]


def test_a_bar_names_its_node_without_the_letter(tree):
    assert {bar.get("data-text") for bar in tree.iter() if "started" in bar.get("class", "").split()} == {"node01"}
