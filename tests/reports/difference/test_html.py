import re

from reports.difference.changes import ChangedValue, ClusterDiff, DiffSection, Side
from reports.difference.outputs import render
from tests.reports.html.parsed_page import Page

BEFORE, AFTER = Side("monday", "halab", "2026-11-23 02:00:00 UTC"), Side("tuesday", "halab", "2026-11-24 02:00:00 UTC")
DIFFERENCE = ClusterDiff(
    BEFORE,
    AFTER,
    (
        DiffSection("Findings", (ChangedValue("error", "node-lost", None, "node02 was lost"),)),
        DiffSection(
            "Versions",
            (ChangedValue("pacemaker", "version", "2.1.5", "2.1.6"), ChangedValue("crmsh", "version", "4.4", None)),
        ),
    ),
    ("Fencing is off",),
    "0.1",
)


def heads(html):
    return [
        re.findall(r"<th [^>]*>([^<]+)</th>", table) for table in re.findall(r"<thead>.*?</thead>", html, re.DOTALL)
    ]


def test_finding_columns_are_named_after_their_contents():
    assert heads(render(DIFFERENCE)) == [
        ["Change", "Severity", "Rule", "Before", "After"],
        ["Change", "Subject", "What", "Before", "After"],
    ]


def test_each_change_says_its_kind_by_a_word_and_a_sign_and_is_red_only_if_it_is_worse():
    html = render(DIFFERENCE)
    rows = re.findall(r'<tr(?: class="(\w+)")?>\s*<td[^>]*>\s*<span[^>]*>(.)</span>\s+(\w+)', html)
    assert rows == [("worse", "+", "new"), ("", "~", "changed"), ("", "-", "gone")]


def test_the_page_is_whole_and_every_table_has_a_caption():
    made = Page(render(DIFFERENCE))
    assert (made.unbalanced, made.stack) == ([], [])
    assert len(made.of("caption")) == len(made.of("table")) == 2
