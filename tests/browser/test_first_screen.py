"""The first screen: the state, the headline, the timeline of the incident with its events, and the steps."""

from dataclasses import replace
from itertools import pairwise
from pathlib import Path

import pytest
from selenium.webdriver.support.ui import WebDriverWait

from ha_report import demo
from ha_report.reporting.masked_report import report_on
from reports.write_report import write_report
from tests.browser.axe import AXE, RUN
from tests.browser.pages import (
    all_rows,
    found,
    media,
    opened,
    screen,
    seen,
    texts,
)
from tests.browser.timelines import settled
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.browser
SOURCES = {
    "morning": demo.path("morning"),
    "outage": demo.path("outage"),
    "related trouble": Path(__file__).parents[1] / "data/field/live/cli-ban-then-node-dies/in/bundle.tar.xz",
}


@pytest.fixture(scope="module")
def addresses(tmp_path_factory):
    written = {}
    for name, source in SOURCES.items():
        with data_of(source) as data:
            written[name] = write_report(report_on(data), tmp_path_factory.mktemp(name) / "page").as_uri()
    return written


def bottom_of(element):
    return element.rect["y"] + element.rect["height"]


@pytest.mark.parametrize("width", [1366, 390])
def test_without_scripts_the_pins_run_from_left_to_right_and_do_not_overlap(no_scripts, addresses, width):
    screen(no_scripts, width, 768)
    no_scripts.get(addresses["morning"])
    sentences = texts(no_scripts, "#incident-1 .links [data-event] .what")
    pins = [pin.rect for pin in seen(no_scripts, "#incident-1 .pin .head")]
    assert sentences[1] == "node01 was fenced by node02"
    assert len(pins) == len(sentences)
    assert all(left["x"] + left["width"] <= right["x"] for left, right in pairwise(pins))


def test_a_pin_opens_the_log_line_of_its_event(browser, addresses):
    opened(browser, addresses["outage"])
    seen(browser, ".pin.fault text")[0].click()
    WebDriverWait(browser, 10, 0.02).until(lambda it: found(it, ".docked"))
    assert texts(browser, ".shown-in-panel") == ["shop failed to start on node02"]


def test_the_pins_of_the_events_are_in_the_margin_of_the_logs(browser, addresses):
    opened(browser, addresses["outage"])
    seen(browser, ".links .fault a")[0].click()
    pins = WebDriverWait(browser, 10, 0.02).until(lambda it: texts(it, ".events .target .event-number"))
    assert pins == texts(browser, ".links .fault .event-number")


def test_there_is_one_timeline_and_all_rows_adds_to_it(browser, addresses):
    opened(browser, addresses["outage"])
    assert texts(browser, ".lane .text") == ["node01", "vip", "shop"]
    assert seen(browser, "#rail, #story, .lanes .mark") == []
    timelines = seen(browser, ".lanes")
    all_rows(browser)
    assert seen(browser, ".lanes") == timelines[:1] == timelines
    assert {"node02", "fence", "g_shop"} < set(texts(browser, ".lane .text"))
    assert seen(browser, "#story li")


def test_a_pin_stays_at_its_time_when_the_timeline_is_zoomed(browser, addresses):
    opened(browser, addresses["outage"])
    all_rows(browser)
    found(browser, "[data-do=in]")[0].click()
    settled(browser)
    [pin], [mark] = found(browser, "#timeline .pin.fault line"), seen(browser, ".of-group > .track .failed .at")
    assert float(pin.get_dom_attribute("x1")[:-1]) == pytest.approx(float(mark.get_dom_attribute("x")[:-1]), abs=1)


@pytest.mark.parametrize("name", SOURCES)
def test_a_laptop_shows_the_cause_and_the_first_step_beside_the_timeline(browser, addresses, name):
    opened(browser, addresses[name])
    parts = [seen(browser, each)[0] for each in (".answer", "h1", ".deciding", ".lanes", ".links")]
    assert all(bottom_of(upper) <= lower.rect["y"] for upper, lower in pairwise(parts))
    step, events = seen(browser, ".steps li")[0], parts[-1]
    assert events.rect["x"] + events.rect["width"] < step.rect["x"]
    assert max(bottom_of(step), bottom_of(events)) <= 768


@pytest.mark.parametrize("name", ["outage", "related trouble"])
def test_on_a_phone_step_1_follows_the_proof_while_a_service_is_down(browser, addresses, name):
    screen(browser, 390, 844)
    opened(browser, addresses[name])
    step, (first, second, *_) = seen(browser, ".steps li")[0], seen(browser, ".links li")
    assert bottom_of(found(browser, "h1")[0]) < step.rect["y"] < 700
    assert seen(browser, ".deciding")[0].rect["y"] < step.rect["y"] < first.rect["y"] < second.rect["y"]
    assert browser.execute_script("return document.documentElement.scrollWidth") <= 390


def test_markup_in_an_event_stays_text(browser, tmp_path):
    markup = '"></template><img src=x>\u202e'
    with data_of(SOURCES["outage"]) as data:
        contents = report_on(data)
    answer = contents.report.answer
    events = tuple(link._replace(title=None, statement=link.statement._replace(text=markup)) for link in answer.events)
    report = replace(contents.report, answer=answer._replace(events=events))
    opened(browser, write_report(contents._replace(report=report), tmp_path / "page").as_uri())
    assert set(texts(browser, ".links [data-event] .what")) == {markup.replace("\u202e", "\\u202e")}
    assert found(browser, "img") == []


def test_a_fault_and_its_obstacle_share_one_state_and_one_box_of_steps(browser, addresses):
    media(browser, "dark")
    opened(browser, addresses["related trouble"])
    assert "banned from node01" in texts(browser, "h1")[0]
    assert texts(browser, ".fault .what")[0].startswith("node01 lost contact with node02")
    assert texts(browser, ".links .fault :is(.tag, .role)") == ["fault"]
    [page] = texts(browser, "body")
    assert page.count("node02 crashed, froze") == page.lower().count("cause not known") == 1
    assert len(seen(browser, ".answer")) == 1
    [steps] = texts(browser, ".remedy")
    assert "--clear" in steps
    browser.execute_script(AXE)
    assert browser.execute_async_script(RUN) == []
