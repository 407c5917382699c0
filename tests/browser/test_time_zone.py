"""The control in the header shows all times of the page in another zone; quoted lines stay as they are."""

import re
from dataclasses import replace
from datetime import timedelta, timezone

import pytest
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select

from ha_report.common.phrases import format_time
from ha_report.common.times import unknown_zone
from ha_report.common.translation import Phrase
from ha_report.diagnosis.engine import findings_of
from tests.browser.pages import (
    all_rows,
    found,
    open_logs,
    opened,
    page_of,
    seen,
    show_all_views,
    texts,
)
from tests.browser.timelines import drag, settled
from tests.reports.sample_data import BEGIN_US, NO_ROUTE, nic_none
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.browser
TOKYO = timezone(timedelta(hours=9))
CLOCK = re.compile(r"\b\d\d:\d\d:\d\d")


@pytest.fixture(scope="module")
def tokyo(tmp_path_factory):
    """The page of a cluster in Tokyo, whose headline has a time."""
    time = format_time(BEGIN_US + 35_000_000)
    finding = NO_ROUTE.reworded(
        title=Phrase("r_ip failed at {time}", time=time), cause=Phrase("It was stopped at {time}.", time=time)
    )
    return page_of((replace(nic_none(), zone=TOKYO), [finding]), tmp_path_factory.mktemp("zone") / "page")


@pytest.fixture
def in_new_york(browser):
    """A reader in New York."""
    browser.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": "America/New_York"})
    yield browser
    browser.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": ""})


def choose(browser, zone):
    Select(browser.find_element("id", "zone")).select_by_value({"reader": "-05:00"}.get(zone, zone))


def times(browser, *, has_scripts=True):
    """Return the hours of all times that a reader sees, less those in quoted lines."""
    if has_scripts:
        show_all_views(browser)
    shown = texts(
        browser,
        "header, h1, .lead, #period, .links, .parts, .tags, #timeline-period, .axis, .story, #failures td, #events td.when, footer",
    )
    shown += browser.execute_script(
        "return [...document.querySelectorAll('svg title, .still .tick')].map((it) => it.textContent)"
    )
    return {time[:2] for text in shown for time in CLOCK.findall(text)}


def test_every_time_is_shown_in_the_zone_that_is_chosen(in_new_york, tokyo):
    opened(in_new_york, tokyo)
    assert [option.text for option in Select(in_new_york.find_element("id", "zone")).options] == [
        "UTC+09:00", "UTC", "UTC-05:00 (yours)",
    ]  # fmt: skip
    for zone, hour, name in (("cluster", "11", "UTC+09:00"), ("utc", "02", "UTC"), ("reader", "21", "UTC-05:00")):
        choose(in_new_york, zone)
        assert times(in_new_york) == {hour}
        assert f"r_ip failed at {hour}:01:35" in in_new_york.find_element("tag name", "h1").text
        assert texts(in_new_york, "#timeline .axis .name") == [name]
        assert f"All times are in {name}." in texts(in_new_york, "#made-by")[0]
        assert f" {name}" in " ".join(texts(in_new_york, ".answer"))


def test_times_of_an_unknown_zone_are_not_converted(in_new_york, tmp_path):
    data = replace(nic_none(), zone=unknown_zone(timedelta(0)), has_zone=False)
    opened(in_new_york, page_of((data, [NO_ROUTE]), tmp_path / "page") + "#zone=reader")
    assert seen(in_new_york, "#zone") == []
    assert times(in_new_york) == {"02"}


def test_quoted_lines_and_commands_stay(in_new_york, tokyo):
    opened(in_new_york, tokyo)
    quoted = "return [...document.querySelectorAll('.proof code, .command code')].map((it) => it.textContent)"
    before = in_new_york.execute_script(quoted)
    choose(in_new_york, "reader")
    assert in_new_york.execute_script(quoted) == before != []


def test_another_day_is_shown_in_the_header_and_in_the_events(in_new_york, tokyo):
    opened(in_new_york, tokyo)
    open_logs(in_new_york)
    choose(in_new_york, "reader")
    assert "2026-11-22 21:01" in texts(in_new_york, "header")[0]
    assert not any("2026" in text for text in texts(in_new_york, "#events td"))


def test_the_url_preserves_the_zone(in_new_york, tokyo):
    opened(in_new_york, tokyo)
    choose(in_new_york, "utc")
    assert in_new_york.current_url.endswith("#zone=utc")
    in_new_york.get("about:blank")
    opened(in_new_york, f"{tokyo}#zone=utc")
    assert times(in_new_york) == {"02"}
    choose(in_new_york, "cluster")
    assert "#" not in in_new_york.current_url
    assert times(in_new_york) == {"11"}


def test_links_on_the_page_and_a_reload_keep_the_zone_and_the_search(in_new_york, tokyo):
    opened(in_new_york, f"{tokyo}#zone=utc&q=r_ip")
    # A citation shows its line in context, which ends the search.
    for link, search, place in (
        ("#story .time-link", "r_ip", "t="),
        ("header nav a", "r_ip", "q=r_ip"),
        ("#story .error .place", "", "line="),
    ):
        in_new_york.execute_script("document.querySelector(arguments[0]).click()", link)
        settled(in_new_york)
        in_new_york.refresh()
        settled(in_new_york)
        assert times(in_new_york) == {"02"}
        assert in_new_york.find_element("css selector", "#events [data-filter=text]").get_attribute("value") == search
        assert place in in_new_york.current_url


LATER = "2026-11-23T02:01:59+00:00 node01 pacemaker-controld[9]:  notice: Node node01 state is now member\n"
STATUS = """Stack: corosync
Current DC: node01 (version 2.1.5) - partition with quorum
Last updated: Mon Nov 23 02:02:00 2026
1 node configured

Online: [ node01 ]

Full List of Resources:
  * web (ocf:heartbeat:apache): Stopped
"""


def test_a_bar_says_in_the_chosen_zone_since_when_a_resource_is_down(in_new_york, tmp_path):
    line = "2026-11-23T02:01:{}+00:00 node01 pacemaker-controld[9]:  notice: Result of {} operation for web on node01: ok\n"
    folder = tmp_path / "node01"
    folder.mkdir()
    (folder / "syslog").write_text(line.format("10", "start") + line.format("20", "stop") + LATER)
    (folder / "crm_mon.txt").write_text(STATUS)
    with data_of(folder) as made:
        address = page_of((made, findings_of(made)), tmp_path / "page")
    opened(in_new_york, address)
    all_rows(in_new_york)
    for zone, hour in (("cluster", "02"), ("reader", "21")):
        choose(in_new_york, zone)
        bars = in_new_york.find_elements("css selector", "#timeline .bar.down text")
        shown = {bar.text for bar in bars if bar.is_displayed()}
        assert shown == {f"down since {hour}:01:20"}


def test_the_selected_time_is_shown_in_the_chosen_zone(in_new_york, tokyo):
    opened(in_new_york, tokyo)
    all_rows(in_new_york)
    drag(in_new_york, 0.2, 0.8, held=Keys.SHIFT)
    for zone, hour in (("cluster", "11"), ("reader", "21")):
        choose(in_new_york, zone)
        [note] = texts(in_new_york, "#timeline .selection")
        assert {time[:2] for time in CLOCK.findall(note)} == {hour}


def test_the_back_button_leads_back_to_the_zone(in_new_york, tokyo):
    opened(in_new_york, f"{tokyo}#zone=utc")
    in_new_york.execute_script("location.hash = '#zone=reader'")
    settled(in_new_york)
    assert times(in_new_york) == {"21"}
    in_new_york.back()
    settled(in_new_york)
    assert times(in_new_york) == {"02"}


def test_without_scripts_the_page_has_the_cluster_s_zone(no_scripts, tokyo):
    no_scripts.get(tokyo)
    assert seen(no_scripts, "#zone") == []
    assert found(no_scripts, "header")[0].text.count("UTC+09:00") == 1
    assert times(no_scripts, has_scripts=False) == {"11"}


def test_each_time_has_the_offset_that_the_cluster_had_then(in_new_york, tmp_path):
    result = "oak pacemaker-controld[9]: notice: Result of {} operation for web on oak: {}"
    (tmp_path / "messages").write_text(
        f"2026-10-25T01:10:00+02:00 {result.format('start', 'ok')}\n"
        f"2026-10-25T01:30:00+02:00 {result.format('monitor', 'not running')}\n"
        f"2026-10-25T08:00:00+01:00 {result.format('start', 'ok')}\n"
    )
    with data_of(tmp_path / "messages") as data:
        opened(in_new_york, page_of((data, findings_of(data)), tmp_path / "page"))
    for zone, begin, end in (("cluster", "01:10", "08:00"), ("utc", "23:10", "07:00"), ("cluster", "01:10", "08:00")):
        choose(in_new_york, zone)
        show_all_views(in_new_york)
        for selector in ("#period", "#timeline-period"):
            assert re.search(f"{begin}:00.*{end}:00", texts(in_new_york, selector)[0])
