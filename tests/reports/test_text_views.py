"""Details of the report in a terminal and as Markdown that whole incidents seldom show."""

from dataclasses import replace
from datetime import timedelta, timezone

import pytest

from ha_report.cluster.model.core import InputFile, NodeState, ResourceState
from ha_report.views.build_report import build_report
from reports.markdown import ticket
from reports.markdown.escaping import MarkdownSection, code_block, shortened
from reports.terminal import full_view
from reports.terminal.style import wrapped
from reports.text.language import ENGLISH
from tests.reports.sample_data import (
    FAILED_START,
    NO_ROUTE,
    VERSION,
    cluster_data,
    event,
    log,
    nic_none,
    of_rule,
)
from tests.support.finding_numbers import with_numbers


def report_of(made, *findings):
    return build_report(made, with_numbers(findings), version=VERSION)


def printed(made, *findings, colour=False):
    return full_view.lines(report_of(made, *findings), colour=colour)


def section(title, made, *findings):
    """Return the lines below a heading in the terminal."""
    lines = [*printed(made, *findings), ""]
    begin = lines.index(title) + 1
    return lines[begin : lines.index("", begin)]


def test_the_terminal_has_no_empty_sections():
    assert [
        line for line in printed(cluster_data()) if line.startswith(("Log lines", "Failed", "Also", "Advice"))
    ] == []


def test_the_terminal_lists_advice_apart_from_what_happened():
    lost = of_rule(NO_ROUTE, "node-lost").reworded(title="node02 was lost", cause="It hung.")
    advice = of_rule(NO_ROUTE, "known-issue", severity="notice").reworded(title="A known bug")
    assert section("Also found", nic_none(), NO_ROUTE, lost, advice) == ["  node02 was lost (certain)", "    It hung."]
    listed = section("Configuration advice and known bugs", nic_none(), NO_ROUTE, lost, advice)
    assert listed == ["  A known bug"]


def test_a_failure_on_an_unknown_node_says_so():
    made = cluster_data(
        failed_operations=[FAILED_START._replace(node=None, time=None), FAILED_START._replace(time=None)]
    )
    assert section("Failed operations (2)", made)[::2] == [
        "  no time  r_ip start on unknown node",
        "  no time  r_ip start on node02",
    ]
    rows = [line for line in ticket.render(report_of(made)).splitlines() if line.startswith("| no time")]
    assert [row.split(" | ")[1] for row in rows] == ["unknown", "node02"]


def test_without_a_story_only_events_that_are_severe_have_a_colour():
    events = [event(1, "Members joined", kind="membership"), event(2, "Token lost", kind="token-lost")]
    assert [line for line in printed(cluster_data(events), colour=True) if "  node01  " in line] == [
        "  02:01:01  node01  Members joined",
        "\x1b[1;33m  02:01:02  node01  Token lost\x1b[0m",
    ]


def test_the_whole_report_names_all_files():
    skipped = [InputFile("core", skipped="binary"), InputFile("copy", skipped="the same file as ha-log")]
    made = cluster_data(inputs=[InputFile("a.txt"), log("ha-log", "node01", events=3), *skipped])
    assert section("Read", made)[1:] == [
        "  a.txt: format not known, 0 B, 0 events",
        "  ha-log: pacemaker-2, 80 kB, 3 events",
        "  core: skipped, binary",
        "  copy: skipped, the same file as ha-log",
    ]


@pytest.mark.parametrize(
    ("known", "expected"),
    [
        ({"nodes": [NodeState("node01", "online")]}, "  node01 (online)"),
        ({"resources": [ResourceState("db", None, "Promoted", "node01")]}, "  node01 (state unknown): db (Promoted)"),
    ],
)
def test_a_snapshot_of_only_nodes_or_only_resources_is_shown(known, expected):
    assert section("Cluster", cluster_data(**known)) == [expected]


def test_headings_name_the_zone_of_the_logs():
    made = replace(nic_none(), zone=timezone(timedelta(hours=9)))
    assert section("What happened (UTC+09:00)", made)[0].startswith("  11:01:")


@pytest.mark.parametrize(
    ("text", "expected"),
    [("再起動します", ["再起動", "します"]), ("an on-go", ["an", "on-go"])],
    ids=["Japanese fills the width", "English keeps names with hyphens whole"],
)
def test_a_line_ends_where_its_language_allows(text, expected):
    assert wrapped(text, 6, "", "") == expected


def test_a_fold_has_as_many_pieces_as_there_is_room_for():
    fold = MarkdownSection("Files", ["x" * 50] * 9, is_folded=True)
    for room in range(600):
        assert len(fold.render_within(room, ENGLISH)) <= room
    assert fold.render_within(20, ENGLISH) == ""
    assert fold.render_within(200, ENGLISH).endswith(f"{'x' * 50}\n\n7 more are in report.json.\n\n</details>\n\n")


def test_no_line_ends_the_fence_around_it():
    assert list(code_block(["```"])) == ["````text", "```", "````", ""]


def test_only_a_text_that_is_too_long_is_shortened():
    assert (shortened("node01", 6), shortened("node012", 6)) == ("node01", "node0…")
