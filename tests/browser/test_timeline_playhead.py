"""The playhead of the timeline: the page as of one moment."""

import pytest
from selenium.webdriver.common.action_chains import ActionChains
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

from tests.browser.pages import lines_in_view, media, open_logs, texts
from tests.browser.timelines import found, opened, settled, view

pytestmark = pytest.mark.browser

AFTER_FAILURE = "t=2026-11-23T02:01:35.600Z"  # r_ip starts on node01 in the second after it


def moment(browser):
    settled(browser)
    return found(browser, ".playhead").get_attribute("aria-valuetext")


def waits(browser, part):
    """Wait until the address has this part: it is written when the playhead rests."""
    WebDriverWait(browser, 5).until(lambda it: part in it.current_url)


def test_a_link_to_a_moment_shows_the_cluster_and_story_at_that_time(browser, pages):
    opened(browser, f"{pages['demo nic']}#{AFTER_FAILURE}")
    [node, _] = texts(browser, "#moment-cards .node")
    assert "nothing runs here" in node
    assert "not running: r_ip" in found(browser, "#timeline .moment").text
    assert "r_ip failed to start" in "".join(texts(browser, "#story li:not(.later)"))
    assert ["r_ip started on node01" in text for text in texts(browser, "#story li.later")] == [True]


def test_the_playhead_and_the_cards_of_many_nodes_are_visible_together(browser, timelines):
    opened(browser, timelines["32 nodes"])
    found(browser, "[data-do=moment]").click()
    settled(browser)
    tops = "return ['.playhead', '#moment-cards .node'].map((it) => document.querySelector(it).getBoundingClientRect().top)"
    playhead, card = browser.execute_script(tops)
    assert 0 < playhead < card < 700


def test_arrow_keys_step_through_changes_and_update_the_url(browser, pages):
    opened(browser, f"{pages['demo nic']}#{AFTER_FAILURE}")
    found(browser, ".playhead").send_keys(Keys.ARROW_RIGHT)
    assert moment(browser) == "2026-11-23 02:01:35.699"
    [node, _] = texts(browser, "#moment-cards .node")
    assert "r_ip" in node
    waits(browser, "t=2026-11-23T02:01:35.699Z")
    found(browser, ".playhead").send_keys(Keys.ARROW_LEFT, Keys.ARROW_LEFT)
    assert moment(browser) < "2026-11-23 02:01:35.600"


def test_escape_leaves_the_moment_also_after_a_click_elsewhere(browser, pages):
    opened(browser, f"{pages['demo nic']}#{AFTER_FAILURE}")
    open_logs(browser)
    note = found(browser, "#timeline .moment")
    search = found(browser, "#events [data-filter=text]")
    search.send_keys("r_ip", Keys.ESCAPE)
    assert note.is_displayed()
    browser.execute_script("document.activeElement.blur()")
    ActionChains(browser).send_keys(Keys.ESCAPE).perform()
    assert not note.is_displayed()


def test_a_printout_says_which_moment_it_shows(browser, pages):
    opened(browser, f"{pages['demo nic']}#{AFTER_FAILURE}")
    media(browser, kind="print")
    assert "At 2026-11-23 02:01:35.600" in found(browser, "#timeline .moment").text


def test_the_mouse_moves_the_playhead(browser, pages):
    opened(browser, f"{pages['demo nic']}#{AFTER_FAILURE}")
    before, shown = moment(browser), view(browser)
    ActionChains(browser).click_and_hold(found(browser, ".playhead")).move_by_offset(60, 0).release().perform()
    assert moment(browser) > before
    assert view(browser) == shown


def test_one_button_goes_back_to_the_end(browser, pages):
    opened(browser, pages["demo nic"])
    cards = texts(browser, "#moment-cards .node")
    found(browser, "[data-do=moment]").click()
    assert found(browser, ".playhead").is_displayed()
    assert texts(browser, "#moment-cards .node") != cards
    waits(browser, "t=")
    found(browser, "#timeline .moment button").click()
    assert texts(browser, "#moment-cards .node") == cards
    assert not found(browser, ".playhead").is_displayed()
    assert browser.find_elements(By.CSS_SELECTOR, "#story .later") == []


def test_the_log_lines_are_those_around_the_moment(browser, pages):
    opened(browser, pages["demo nic"])
    open_logs(browser)
    WebDriverWait(browser, 5).until(lambda it: "r_ip failed to start" in "".join(lines_in_view(it)))
    browser.execute_script("haReport.timeline.moveTo(0)")
    waits(browser, "t=2026-11-23T02:01:26")
    assert browser.execute_script("return document.getElementById('events-frame').scrollTop") == 0
