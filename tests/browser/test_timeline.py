"""The timeline as a reader moves it: zoom, pan, the selection of a time, links to a moment."""

from datetime import timedelta

import pytest
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

from tests.browser.pages import open_logs, seen, show_all_views
from tests.browser.timelines import drag, found, opened, press, settled, view
from tests.reports.sample_data import BEGIN

pytestmark = pytest.mark.browser


def opened_whole(browser, address):
    opened(browser, address)
    press(browser, "0")
    settled(browser)


def test_a_month_is_zoomed_to_the_incident_and_one_button_shows_all(browser, timelines):
    opened(browser, timelines["a month"] + "#incident=29")  # one failure a day
    begin, end = view(browser)
    assert begin < 29 * 86_400 < end
    assert end - begin < 60
    found(browser, "[data-do=all]").click()
    begin, end = view(browser)
    assert (begin, end - begin > 29 * 86_400) == (0, True)
    found(browser, "[data-do=focus]").click()
    assert view(browser)[1] - view(browser)[0] < 60


def test_keys_zoom_and_pan(browser, timelines):
    opened_whole(browser, timelines["one failed start"])
    press(browser, "+")
    begin, end = view(browser)
    assert end - begin == pytest.approx(15.735 * 0.6, abs=0.01)
    press(browser, Keys.ARROW_RIGHT)
    assert view(browser)[0] > begin
    press(browser, Keys.ARROW_LEFT, Keys.ARROW_LEFT, Keys.ARROW_LEFT, Keys.ARROW_LEFT)
    assert view(browser)[0] == 0
    press(browser, "-", "-")
    assert view(browser) == [0, 15.735]
    press(browser, "+", "+", "0")
    assert view(browser) == [0, 15.735]


def test_the_wheel_zooms_with_control_and_else_scrolls_the_page(browser, timelines):
    opened_whole(browser, timelines["one failed start"])
    script = (
        "const box = document.querySelector('[data-plot]').getBoundingClientRect();"
        "return !document.querySelector('.density .track').dispatchEvent(new WheelEvent('wheel', {deltaY: -120,"
        " ctrlKey: arguments[0], bubbles: true, cancelable: true, clientX: box.right - 20, clientY: box.top + 9}))"
    )
    assert browser.execute_script(script, False) is False
    assert view(browser) == [0, 15.735]
    assert browser.execute_script(script, True) is True
    begin, end = view(browser)
    assert begin > 15.735 - end
    assert end - begin < 12


def test_a_drag_moves_the_view(browser, timelines):
    opened_whole(browser, timelines["one failed start"])
    press(browser, "+", "+")
    begin = view(browser)[0]
    drag(browser, 0.7, 0.4)
    assert view(browser)[0] > begin


def test_two_fingers_zoom(browser, timelines):
    opened_whole(browser, timelines["one failed start"])
    script = (
        "const lane = document.querySelector('.density .track'); const box = lane.getBoundingClientRect();"
        "const touch = (type, pointerId, part) => lane.dispatchEvent(new PointerEvent(type, {pointerId, bubbles: true,"
        " pointerType: 'touch', clientX: box.left + part * box.width, clientY: box.top + 5, button: 0}));"
        "touch('pointerdown', 11, 0.45); touch('pointerdown', 12, 0.55);"
        "touch('pointermove', 11, 0.25); touch('pointermove', 12, 0.75);"
        "touch('pointerup', 11, 0.25); touch('pointerup', 12, 0.75);"
    )
    browser.execute_script(script)
    begin, end = view(browser)
    assert end - begin == pytest.approx(15.735 / 5, rel=0.05)
    assert begin < 15.735 / 2 < end


@pytest.mark.parametrize("way", ["shift", "button"])
def test_a_time_selection_is_applied_to_the_tables_and_can_be_cleared(browser, timelines, way):
    opened_whole(browser, timelines["one failed start"])
    browser.execute_script(
        "window.spans = []; document.addEventListener('ha-report:span', (event) => spans.push(event.detail))"
    )
    if way == "button":
        found(browser, "[data-do=select]").click()
    drag(browser, 0.5, 0.75, held=Keys.SHIFT if way == "shift" else None)
    [span] = browser.execute_script("return spans")
    zero = BEGIN.timestamp() * 1000 + 26_000
    assert [round((time - zero) / 1000) for time in (span["from"], span["to"])] == [8, 12]
    assert view(browser) == [0, 15.735]
    assert "2026-11-23 02:01:3" in found(browser, ".selection").text
    found(browser, ".selection button").click()
    assert browser.execute_script("return spans.at(-1)") == {"from": None, "to": None}
    assert not found(browser, ".selection").is_displayed()


def test_a_selected_time_filters_the_events(browser, timelines):
    opened_whole(browser, timelines["one failed start"])
    open_logs(browser)
    drag(browser, 0.02, 0.3, held=Keys.SHIFT)
    texts = [row.text for row in browser.find_elements(By.CSS_SELECTOR, "#events td.num") if row.is_displayed()]
    assert texts
    assert all("02:01:2" in text or "02:01:30" in text for text in texts)


def test_a_selected_time_filters_the_story(browser, timelines):
    opened_whole(browser, timelines["one failed start"])
    steps = "return [...document.querySelectorAll('#story li')].filter((it) => it.checkVisibility()).map((it) => it.textContent)"
    every = browser.execute_script(steps)
    zero, failure = BEGIN.timestamp() * 1000, 35_600
    span = {"from": zero + 35_000, "to": zero + failure}
    browser.execute_script("document.dispatchEvent(new CustomEvent('ha-report:span', {detail: arguments[0]}))", span)
    failed, banned = browser.execute_script(steps)
    assert ("r_ip failed to start" in failed, "r_ip was banned" in banned) == (True, True)
    assert found(browser, "#story-head .soft").text == f"2 of {len(every)}"
    found(browser, ".selection button").click()
    assert browser.execute_script(steps) == every
    assert found(browser, "#story-head .soft").text == f"{len(every)} steps"


def test_the_heading_of_the_failures_says_that_a_selected_time_leaves_some_out(browser, timelines):
    opened_whole(browser, timelines["one failed start"])
    show_all_views(browser)
    count = found(browser, "#failures h2 .soft")
    assert count.text == "1"
    drag(browser, 0.02, 0.3, held=Keys.SHIFT)
    assert count.text == "0 of 1"
    found(browser, ".selection button").click()
    assert count.text == "1"


def test_rows_that_changed_at_other_times_are_hidden_until_asked_for(browser, timelines):
    opened(browser, timelines["32 nodes"])
    shown = "return [...document.querySelectorAll('.nodes > li, .resources > li')].filter((it) => !it.hidden).length"
    found(browser, "[data-do=all]").click()
    settled(browser)
    every = browser.execute_script(shown)
    found(browser, "[data-do=focus]").click()
    settled(browser)
    few = browser.execute_script(shown)
    assert 0 < few < every
    button = found(browser, ".other-times button")
    assert button.text == f"{every - few} more rows changed at other times: show them"
    button.click()
    assert browser.execute_script(shown) == every


def test_the_url_preserves_and_restores_the_view(browser, timelines):
    opened(browser, timelines["one failed start"])
    press(browser, "+", "+")
    WebDriverWait(browser, 5).until(lambda it: "#t=" in it.current_url)
    address, before = browser.current_url, view(browser)
    assert "2026-11-23T02:01:" in address
    browser.get("about:blank")
    opened(browser, address)
    assert view(browser) == pytest.approx(before, abs=0.002)
    found(browser, "[data-do=focus]").click()
    WebDriverWait(browser, 5).until(lambda it: "#" not in it.current_url)


def test_a_link_to_a_moment_shows_what_was_around_it(browser, timelines):
    moment = (BEGIN + timedelta(days=2)).strftime("%Y-%m-%dT%H:%M:%SZ")
    opened(browser, f"{timelines['a month']}#t={moment}")
    begin, end = view(browser)
    assert begin < 2 * 86_400 < end
    assert end - begin <= 11


def test_a_time_on_the_page_leads_to_the_timeline(browser, timelines):
    opened_whole(browser, timelines["one failed start"])
    link = found(browser, "#failures .time-link")
    browser.execute_script("arguments[0].scrollIntoView(); arguments[0].click()", link)
    WebDriverWait(browser, 5).until(lambda it: seen(it, "#timeline"))
    assert browser.execute_script("return document.getElementById('timeline').getBoundingClientRect().top") >= 0
    assert browser.get_log("browser") == []


@pytest.mark.parametrize(
    "wrong", ["t=x/y", "t=", "t=1999-01-01T00:00:00Z/1999-01-02T00:00:00Z", "t=%E0%A4%A", "t=%3A%2F"]
)
def test_a_link_that_leads_nowhere_does_no_harm(browser, timelines, wrong):
    opened(browser, f"{timelines['one failed start']}#{wrong}")
    assert found(browser, "[data-do=focus]").get_attribute("aria-pressed") == "true"
    assert browser.get_log("browser") == []
