"""Small pieces of the page."""

import json
from dataclasses import replace
from datetime import timedelta, timezone

import pytest

from ha_report.cluster.model.core import Source
from ha_report.common.times import TimeWord
from ha_report.common.translation import Phrase
from ha_report.views.build_report import build_report
from reports.content.configuration_row import ConfigurationRow
from reports.html.embedded_data import data_block, event_columns
from reports.html.environment import printable
from reports.html.markup import highlight_words, message_html, phrase, prose, time_element
from reports.html.page import findings_by_setting, render
from reports.markdown import ticket
from reports.text.formatting import common_folder
from reports.text.language import language_of
from tests.reports.html.page_text import tree_of
from tests.reports.sample_data import BEGIN_US, NO_ROUTE, VERSION, cluster_data, event, nic_none
from tests.support.finding_numbers import with_numbers

JAPANESE = language_of("ja")


def report_of(made, *findings):
    return build_report(made, with_numbers(findings), version=VERSION)


def test_quoted_words_are_code():
    assert prose("Set `nic` & retry") == "Set <code>nic</code> &amp; retry"
    assert prose(None) == ""


def test_what_has_no_translation_is_marked_as_english():
    assert phrase("Words of an agent", JAPANESE) == '<span lang="en">Words of an agent</span>'


@pytest.mark.translations
def test_a_phrase_is_printed_in_the_language_of_the_page():
    assert printable(Phrase("no time"), JAPANESE) == JAPANESE.gettext("no time") != "no time"


def test_an_unknown_time_is_no_time_element():
    assert time_element(None, None) == "no time"


def test_private_characters_in_a_log_line_do_not_become_a_time():
    sentence = Phrase("{time} {text}", time=TimeWord(BEGIN_US, dated=False), text="\ue0001\ue001")
    assert phrase(sentence) == '<time datetime="2026-11-23T02:01:00+00:00">02:01:00</time> \ue0001\ue001'


def test_only_the_details_of_a_message_are_grey():
    assert message_html("Quorum lost") == "Quorum lost"
    assert message_html("Quorum lost | members=1") == 'Quorum lost<span class="soft"> | members=1</span>'


def test_without_words_to_mark_a_line_stays_as_it_is():
    assert highlight_words("Quorum lost: <1>", ()) == "Quorum lost: &lt;1&gt;"


def test_an_archive_does_not_count_for_the_folder_of_its_files():
    assert common_folder(["report.tar", "report.tar/ha-log", "report.tar/cib.xml"]) == "report.tar/"


def test_short_data_stays_readable():
    block = data_block("colours", {"node01": "n0"})
    assert (block.type, json.loads(block.text)) == ("application/json", {"node01": "n0"})


def test_scripts_learn_which_rows_are_graver_in_another_log():
    events = [event(1.5, "Quorum lost"), event(1.6, "Quorum lost", level="error", line=9), event(5, "Quorum acquired")]
    assert event_columns(report_of(cluster_data(events)))["graver"] == {0: 2}


def test_the_settings_that_a_finding_quotes_lead_to_it():
    settings = tuple(
        ConfigurationRow("parameter", "r_ip", "ip", "", Source("node01/cib.xml", line)) for line in (20, 21)
    )
    report = replace(report_of(nic_none(), NO_ROUTE), settings=settings)
    [(source, finding)] = findings_by_setting(report).items()
    assert (source, finding._replace(observed=None)) == (Source("node01/cib.xml", 21), *with_numbers([NO_ROUTE]))


def test_a_page_has_its_zone_its_day_and_its_text_for_a_ticket():
    report = report_of(replace(nic_none(), zone=timezone(timedelta(hours=9))))
    tree = tree_of(render(report))
    assert tree.find("body").attrib == {"data-zone": "UTC+09:00", "data-offset": "32400000", "data-folder": ""}
    assert tree.find(".//table[@id='events-table']").get("data-day") == "2026-11-23"
    assert "".join(tree.find(".//template[@id='markdown']").itertext()).split() == ticket.render(report).split()


@pytest.mark.parametrize(("language", "expected"), [("en", None), ("ja", "en")])
def test_log_lines_are_marked_as_english_on_a_page_in_another_language(language, expected):
    tree = tree_of(render(report_of(cluster_data([event(1, "Quorum lost")])), language))
    assert tree.find(".//table[@id='events-table']/tbody").get("lang") == expected
