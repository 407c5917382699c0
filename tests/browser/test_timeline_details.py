"""What a mark of the timeline tells, by mouse, by keys, and without scripts."""

import pytest
from selenium.webdriver.common.action_chains import ActionChains
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

from tests.browser.timelines import drag, found, marks, opened, press, settled
from tests.reports.sample_data import HOSTILE

pytestmark = pytest.mark.browser


def test_clicking_a_mark_shows_its_line_and_location(browser, timelines):
    opened(browser, timelines["one failed start"])
    [mark] = marks(browser, ".failed")
    ActionChains(browser).move_to_element(mark).click().perform()
    panel = found(browser, "#timeline .mark-details")
    assert "r_ip failed to start on node02: error (rc 1) ([findif] failed)" in panel.text
    assert "node02/pacemaker.log:365" in panel.text
    assert "Result of start operation for r_ip on node02: error ([findif] failed)" in panel.text
    found(browser, "#timeline .close").click()
    assert not panel.is_displayed()


def test_a_line_behind_a_mark_leads_to_its_row(browser, timelines):
    opened(browser, timelines["one failed start"])
    ActionChains(browser).move_to_element(marks(browser, ".failed")[0]).click().perform()
    first = found(browser, "#timeline .mark-details a.place")
    assert first.text == "node02/pacemaker.log:365"
    first.click()
    assert browser.current_url.endswith("#line=node02/pacemaker.log:365")
    row = WebDriverWait(browser, 10, 0.02).until(lambda it: found(it, ".events .target"))
    assert row.is_displayed()
    assert "Result of start operation for r_ip on node02: error" in row.text


def test_hovering_shows_the_line_below_the_timeline(browser, timelines):
    opened(browser, timelines["one failed start"])
    [mark] = marks(browser, ".failed")
    ActionChains(browser).move_to_element(mark).perform()
    assert "Result of start operation" in found(browser, ".readout").text


def test_marks_can_be_navigated_and_opened_by_keyboard(browser, timelines):
    opened(browser, timelines["32 nodes"])
    press(browser, "0")
    settled(browser)
    stops = "return document.querySelectorAll('#timeline .mark[tabindex=\"0\"]').length"
    WebDriverWait(browser, 5).until(lambda it: it.execute_script(stops) == 1)
    found(browser, "[data-plot]").send_keys(Keys.TAB)
    visited = []
    for key in (Keys.ARROW_RIGHT, Keys.ARROW_DOWN, Keys.ARROW_UP):
        visited.append(browser.switch_to.active_element)
        browser.switch_to.active_element.send_keys(key)
    assert all("mark" in mark.get_attribute("class") for mark in visited)
    assert len(set(visited)) == 3
    browser.switch_to.active_element.send_keys(Keys.SPACE)
    assert found(browser, "#timeline .mark-details").is_displayed()
    browser.switch_to.active_element.send_keys(Keys.ESCAPE)
    assert not found(browser, "#timeline .mark-details").is_displayed()


def test_enter_opens_a_mark_also_after_a_drag(browser, timelines):
    opened(browser, timelines["one failed start"])
    press(browser, "+")
    drag(browser, 0.6, 0.5)
    WebDriverWait(browser, 5).until(lambda it: it.find_elements(By.CSS_SELECTOR, "#timeline .mark[tabindex='0']"))
    browser.execute_script("document.querySelector('#timeline .mark[tabindex=\"0\"]').focus()")
    browser.switch_to.active_element.send_keys(Keys.ENTER)
    assert found(browser, "#timeline .mark-details").is_displayed()


def test_without_scripts_the_timeline_is_drawn_and_its_marks_are_links(browser, timelines):
    browser.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": True})
    browser.get(timelines["one failed start"])
    found(browser, "#all-rows > summary").click()
    timeline = found(browser, "#timeline")
    assert "02:01:30" in timeline.text
    assert found(browser, "#timeline .bar.started text").text == "node01"
    assert found(browser, "#timeline .mark.failed").get_attribute("href") is not None
    assert [button for button in timeline.find_elements(By.TAG_NAME, "button") if button.is_displayed()] == []


def test_a_merged_mark_is_drawn_once_there_is_room(browser, timelines):
    opened(browser, timelines["a year"])
    press(browser, "0")
    settled(browser)
    covered = browser.find_elements(By.CSS_SELECTOR, "#timeline .mark.under:not(:has(use))")
    press(browser, *"+++++++")
    settled(browser)
    shown = marks(browser)
    assert covered
    assert set(covered) & set(shown)
    glyphs = "return arguments[0].map((it) => [it.classList[1], it.querySelector('use')?.getAttribute('href')])"
    assert [(kind, glyph) for kind, glyph in browser.execute_script(glyphs, shown) if glyph != f"#glyph-{kind}"] == []


def test_hostile_names_and_lines_stay_text(browser, timelines):
    opened(browser, timelines["hostile"])
    assert browser.find_elements(By.TAG_NAME, "img") == []
    bar = found(browser, ".resources .bar")
    ActionChains(browser).move_to_element(bar).click().perform()
    assert "=cmd|'/C calc'!A0" in found(browser, "#timeline .mark-details").text
    text = browser.execute_script("return document.getElementById('timeline').textContent")
    assert HOSTILE[1] in text
    assert not {"\x1b", "\u202e", "\u2028"} & set(text)
