"""The picture of an incident, under the headline."""

from dataclasses import replace
from itertools import pairwise
from pathlib import Path

import pytest

from ha_report import demo
from ha_report.reporting import report_on
from reports.write_report import write_report
from tests.browser.axe import AXE, RUN
from tests.browser.pages import found, media, opened, screen, seen, texts
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.browser
SOURCES = {
    "morning": demo.path("morning"),
    "outage": demo.path("outage"),
    "sequel": Path(__file__).parents[1] / "data/field/live/cli-ban-then-node-dies/in/bundle.tar.xz",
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


def test_without_scripts_the_links_run_from_left_to_right_over_a_bar_to_scale(no_scripts, addresses):
    no_scripts.get(addresses["morning"])
    links = found(no_scripts, "#incident-1 .links .label")
    assert [link.text for link in links[:3]] == [
        "node01 went silent",
        "node01 forced out (fenced)",
        "g_shop moved to node02",
    ]
    assert all(left.rect["x"] < right.rect["x"] for left, right in pairwise(links))
    detection, fencing, _ = (phase.rect["width"] for phase in found(no_scripts, "#incident-1 .outage-bar rect"))
    assert detection / fencing == pytest.approx(65 / 8.4, rel=0.1)
    assert texts(no_scripts, "#incident-1 .phases .longest")[0].endswith("until it was noticed")


def test_it_has_the_downtime_of_the_list_and_says_whether_that_is_over(browser, addresses):
    opened(browser, addresses["morning"])
    assert texts(browser, ".downtime b") == [*texts(browser, "[aria-selected=true] .soft"), "✓ The outage is over"]
    opened(browser, addresses["outage"])
    assert texts(browser, ".downtime > b") == ["✕ Still down"]
    assert "node01 in standby" in "".join(texts(browser, ".links .holds"))
    assert "Impact" not in texts(browser, "#verdict dt")


@pytest.mark.parametrize("name", SOURCES)
def test_a_laptop_shows_it_and_the_first_step_without_scrolling(browser, addresses, name):
    screen(browser, 1440, 900)
    opened(browser, addresses[name])
    assert bottom_of(seen(browser, ".account")[0]) < bottom_of(seen(browser, ".steps li")[0]) <= 900


@pytest.mark.parametrize("name", SOURCES)
def test_a_phone_shows_the_headline_first_and_the_links_from_top_to_bottom(browser, addresses, name):
    screen(browser, 360, 640)
    opened(browser, addresses[name])
    assert bottom_of(found(browser, "h1")[0]) <= 640
    first, second, *_ = seen(browser, ".links li")
    assert bottom_of(first) < second.rect["y"]
    assert browser.execute_script("return document.documentElement.scrollWidth") <= 360


def test_markup_in_a_link_stays_text(browser, tmp_path):
    markup = '"></template><img src=x>\u202e'
    with data_of(SOURCES["outage"]) as data:
        contents = report_on(data)
    entry = contents.report.main_incident
    links = tuple(
        link._replace(label=markup, title=markup, statement=link.statement._replace(text=markup))
        for link in entry.account
    )
    report = replace(contents.report, incidents=(entry._replace(account=links),))
    opened(browser, write_report(contents._replace(report=report), tmp_path / "page").as_uri())
    label, detail, *_ = seen(browser, ".links :is(.label, .detail)")
    assert {label.text, label.get_attribute("title"), detail.text} == {markup.replace("\u202e", "\\u202e")}
    assert found(browser, "img") == []


def test_a_fault_and_what_followed_each_have_their_own_explanation(browser, addresses):
    media(browser, "dark")
    opened(browser, addresses["sequel"])
    assert texts(browser, "h1")[0].startswith("node02 was lost")
    assert texts(browser, "#verdict .tags .tag") == ["failed", "cause not known"]
    assert texts(browser, ".sequel .tag") == ["certain"]
    [fault], [sequel] = texts(browser, ".of-fault"), texts(browser, ".of-sequel")
    assert ["leave message" in text for text in (fault, sequel)] == [True, False]
    assert ["--clear" in text for text in (fault, sequel)] == [False, True]
    browser.execute_script(AXE)
    assert browser.execute_async_script(RUN) == []
