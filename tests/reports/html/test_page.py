import base64
import dataclasses
import hashlib
import itertools
import re
from dataclasses import replace

import pytest

from ha_report.cluster.model.core import InputFile, Source
from ha_report.views.build_report import build_report
from reports.content.configuration_row import ConfigurationRow
from reports.html.markup import breakable, highlight_words, message_html, phrase, prose, time_element, whole_options
from reports.html.page import SCRIPTS, STYLES, render
from tests.reports.html.parsed_page import Page
from tests.reports.sample_data import (
    BEGIN,
    FAILED_START,
    NO_ROUTE,
    START,
    VERSION,
    cluster_data,
    crowded,
    event,
    hostile,
    hostile_finding,
    log,
    nic_none,
    quiet,
    repeating,
)
from tests.support.finding_numbers import with_numbers

pytestmark = pytest.mark.bulk
PLAIN_VIEWS = ("overview", "cluster", "inputs")


def page(data, *findings):
    return Page(render(build_report(data, with_numbers(findings), version=VERSION)))


def test_every_element_is_closed(made):
    assert (made.unbalanced, made.stack) == ([], [])


def test_ids_are_unique_and_internal_links_resolve(made):
    ids = [attrs["id"] for _, attrs in made.elements if "id" in attrs]
    assert len(ids) == len(set(ids))
    inside = {attrs["href"][1:] for attrs in made.of("a") if attrs["href"].startswith("#")}
    labels = {attrs["for"] for attrs in made.of("label") if "for" in attrs}
    named = {attrs["aria-labelledby"] for _, attrs in made.elements if "aria-labelledby" in attrs}
    assert (inside | labels | named) - set(ids) == set()


def test_the_policy_allows_the_style_and_the_script_of_the_page_and_nothing_else(html, made):
    [policy] = [attrs["content"] for attrs in made.of("meta") if attrs.get("http-equiv")]
    for tag, directive, files in (("style", "style-src", STYLES), ("script", "script-src", SCRIPTS)):
        texts = re.findall(f"<{tag}>(.*?)</{tag}>", html, re.DOTALL)
        assert len(texts) == len(files)
        digests = [base64.b64encode(hashlib.sha256(text.encode()).digest()).decode() for text in texts]
        allowed = " ".join(f"'sha256-{digest}'" for digest in digests)
        assert f"{directive} {allowed};" in policy
    assert "default-src 'none'" in policy
    assert "unsafe" not in policy


def test_nothing_is_fetched_from_elsewhere(made):
    assert not [attrs for _, attrs in made.elements if "src" in attrs or "style" in attrs]
    assert [attrs["href"] for attrs in made.of("link")] == ["data:,"]
    assert {"script", "style"} <= {tag for tag, _ in made.elements}
    assert not re.search(r"@import|url\(", made.texts["style"])


def test_no_element_has_an_event_handler_or_javascript_url(made):
    for _, attrs in made.elements:
        assert not [name for name in attrs if name.startswith("on")]
        assert not str(attrs.get("href", "")).startswith("javascript:")


def test_hostile_text_is_text():
    made = page(hostile(), hostile_finding(), hostile_finding())
    assert len([attrs for attrs in made.of("script") if "type" not in attrs]) == len(SCRIPTS)
    assert made.of("img") == []
    assert "<script>alert(1)</script>" in made.texts["h1"]
    assert "{{ 7*7 }}" in made.texts["dd"]
    assert "\\x1b]0;owned" in made.texts["h1"]


def test_the_sentence_is_the_headline_and_the_title():
    made = page(nic_none(), NO_ROUTE)
    assert made.texts["h1"].startswith(NO_ROUTE.title)
    assert made.texts["title"].startswith(f"{NO_ROUTE.title} · halab")


def test_a_proof_leads_to_its_line_in_the_timeline():
    html = render(build_report(nic_none(), [NO_ROUTE], version=VERSION))
    [row] = re.findall(r'href="#(e\d+)">node02/<wbr>pacemaker\.log:365', html)[:1]
    section = html[html.index(f'<tr id="{row}"') :]
    assert "Result of start operation" in section[: section.index("</tr>")]


def test_the_commands_can_be_copied():
    html = render(build_report(nic_none(), [NO_ROUTE], version=VERSION))
    assert "<code>crm_resource --cleanup --resource r_ip --node node02</code><button" in re.sub("</?span.*?>", "", html)


def test_a_crowded_timeline_says_where_the_rest_is():
    html = render(build_report(crowded(), [], version=VERSION))
    assert html.count('<tr id="e') == 1_000
    assert "Without scripts the page shows 1,000 of 5,000 events" in html
    assert 'href="events.csv"' in html


@pytest.mark.parametrize(("number", "folded"), [(12, False), (13, True)])
def test_a_few_events_are_not_folded_away(number, folded):
    routine = [event(second, f"x {second}", kind="controller-state") for second in range(1, number)]
    html = render(build_report(cluster_data([START, *routine], failed_operations=[FAILED_START]), [], version=VERSION))
    assert ('<input type="checkbox" id="all-events" data-plain>' in html) is folded
    assert ("Show all 13, not only the one that matters most" in html) is folded
    assert ('class="notice routine"' in html) is folded


def test_a_file_that_covers_one_moment_names_it_once_and_one_that_was_skipped_has_no_size():
    read = dataclasses.replace(log("a", "node01"), last_time_us=log("a", "node01").first_time_us)
    skipped = InputFile("core", None, None, 0, 0, skipped="binary")
    html = render(build_report(cluster_data(inputs=[read, skipped]), [], version=VERSION))
    assert ">2026-11-23 02:01:26</time></td>" in html
    assert "0 B" not in html[: html.index("<template")]


def test_repeats_are_one_row():
    html = render(build_report(repeating(), [], version=VERSION))
    assert "334×" in html
    assert "<summary>334 lines</summary>" in html


def test_a_page_without_a_snapshot_says_so():
    assert "The current state is not known, as no output of crm_mon is among the files." in render(
        build_report(quiet(), [], version=VERSION)
    )


def test_each_finding_has_an_address_and_its_own_markdown():
    made = page(nic_none(), NO_ROUTE, hostile_finding())
    ids = {attrs.get("id") for _, attrs in made.elements}
    assert {"finding-1", "finding-2", "finding-1-markdown", "finding-2-markdown", "failure-1"} <= ids


def test_events_are_described_in_sentences():
    html = render(build_report(nic_none(), [NO_ROUTE], version=VERSION))
    story = html[html.index('<section id="story"') :]
    assert '<span class="message">r_ip failed to start on node02 ([findif] failed)</span>' in story
    assert '<span class="message">r_ip started on node01</span>' in story


def test_a_setting_that_a_finding_quotes_is_marked_and_leads_there():
    report = build_report(nic_none(), [NO_ROUTE], version=VERSION)
    quoted = ConfigurationRow("parameter", "r_ip", "ip", "192.168.200.50", Source("node01/cib.xml", 21))
    html = render(replace(report, settings=(quoted, quoted._replace(source=Source("node01/cib.xml", 3)))))
    assert html.count('href="#finding-1"><span aria-hidden="true">▲') == 1


def test_no_table_header_is_without_its_scope(made):
    assert {attrs.get("scope") for attrs in made.of("th")} <= {"col"}


def test_headings_go_down_one_step_at_a_time(made):
    levels = [int(tag[1]) for tag, _ in made.elements if re.fullmatch(r"h[1-6]", tag)]
    titled = [attrs for attrs in made.of("article") if "class" in attrs]  # incidents and postmortems
    assert levels[0] == 1
    assert levels.count(1) == len([attrs for attrs in made.of("div") if attrs.get("id") in PLAIN_VIEWS]) + len(titled)
    assert all(after - before <= 1 for before, after in itertools.pairwise(levels))


def test_the_deciding_words_are_marked_to_the_end_of_their_last_word():
    assert (
        highlight_words("<error>: certificate has expired.", ("has expir",))
        == "&lt;error&gt;: certificate <mark>has expired</mark>."
    )


@pytest.mark.parametrize(
    ("made", "html"),
    [
        (prose("set `nic` <now>"), "set <code>nic</code> &lt;now&gt;"),
        (prose(None), ""),
        (whole_options(phrase("ran rm -f <a-b>")), 'ran rm <span class="nowrap">-f</span> &lt;a-b&gt;'),
        (message_html("ok | call=<1>"), 'ok<span class="soft"> | call=&lt;1&gt;</span>'),
        (message_html(" ok| a=1"), 'ok<span class="soft">| a=1</span>'),
        (message_html("a||b"), "a||b"),
        (message_html("ok"), "ok"),
        (breakable("a/b.log"), "a/<wbr>b.log"),
        (breakable("a.example.com"), "a.<wbr>example.<wbr>com"),
        (breakable("<a>"), "&lt;a&gt;"),
        (time_element(BEGIN, BEGIN.date()), '<time datetime="2026-11-23T02:01:00+00:00">02:01:00</time>'),
        (time_element(None, None), "no time"),
    ],
)
def test_small_markup_escapes_what_it_is_given(made, html):
    assert str(made) == html
