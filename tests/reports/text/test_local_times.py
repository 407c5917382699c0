"""Reports have times as the cluster's logs have them; report.json has UTC."""

import json
import pickle
import re
from dataclasses import replace
from datetime import timedelta, timezone

import pytest

from ha_report import demo
from ha_report.common.phrases import format_date_time, format_time
from ha_report.common.translation import Phrase, with_words
from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from reports.exports import report_json
from reports.html.markup import phrase
from reports.html.page import render
from reports.markdown import ticket
from reports.terminal import full_view
from reports.text.local_times import in_zone
from tests.reports.sample_data import BEGIN_US, NO_ROUTE, VERSION, nic_none
from tests.support.cluster_data import data_of

TOKYO = timezone(timedelta(hours=9))
LATER = NO_ROUTE.reworded(title=Phrase("r_ip failed at {time}", time=format_time(BEGIN_US)))


@pytest.fixture(scope="module")
def report():
    return build_report(replace(nic_none(), zone=TOKYO), [LATER], version=VERSION)


@pytest.mark.parametrize(
    "shown",
    [
        ticket.render,
        lambda report: "\n".join(full_view.lines(report, colour=False)),
        lambda report: re.sub("</?time[^>]*>", "", render(report)),
    ],
    ids=["markdown", "terminal", "page"],
)
def test_headline_story_and_answer_have_the_time_of_the_logs(report, shown):
    text = shown(report).replace("\\_", "_")
    assert "r_ip failed at 11:01:00" in text
    assert "as of 2026-11-23 11:01:35" in text
    assert "UTC+09:00" in text
    assert "11:01:35.575" in text


def test_report_json_stays_in_utc(report):
    made = json.loads(report_json.render(report))
    assert made["findings"][0]["title"] == "r_ip failed at 02:01:00"
    assert made["window"]["from"] == "2026-11-23T02:01:26+00:00"


def test_the_page_holds_the_instant_of_a_local_time(report):
    assert '<time datetime="2026-11-23T02:01:35.575000+00:00">11:01:35.575</time>' in render(report)


def test_a_time_in_a_sentence_is_an_element_with_its_instant(report):
    title = 'r_ip failed at <time datetime="2026-11-23T02:01:00+00:00">11:01:00</time>'
    assert f'<h1 id="sentence-0">{title}</h1>' in render(report)
    assert "11:01:00</time>" in render(report, "ja")


def test_no_log_can_take_the_place_of_a_time():
    text = Phrase("{name} failed at {time}", name="\ue0005\ue001<b>", time=format_time(BEGIN_US))
    assert str(phrase(text)).startswith("\ue0005\ue001&lt;b&gt; failed at <time ")


def test_a_report_in_utc_is_not_copied():
    report = build_report(nic_none(), [LATER], version=VERSION)
    assert report.in_local_time is report


def test_the_headline_stays_the_finding_that_it_was(report):
    shown = report.in_local_time
    assert shown.headline.finding is shown.findings[0]


def test_a_time_in_a_sentence_keeps_its_date_and_its_instant():
    word = pickle.loads(pickle.dumps(format_date_time(BEGIN_US)))  # noqa: S301 -- made here
    assert (word, word.in_zone(TOKYO)) == ("2026-11-23 02:01:00", "2026-11-23 11:01:00")


def test_other_words_make_the_same_sentence():
    text = Phrase.joined([Phrase("{a} and", a="x"), Phrase.counted("{count} {b}", "{count} {b}s", 2, b="y")])
    assert with_words(text, str.upper) == "X and 2 Ys"
    assert with_words(text, lambda word: word) is text


def test_the_times_in_the_events_of_an_answer_are_converted_too():
    with data_of(demo.path("morning")) as data:
        report = build_report(data, findings_of(data), version="0")
    tokyo = in_zone(report, timezone(timedelta(hours=9)))
    [ban] = [link.statement.text for link in tokyo.answer.events if "banned" in link.statement.text]
    assert "22:54:24" in ban
