"""The timeline of any cluster on any screen, and on paper."""

import json
from itertools import pairwise

import pytest
from selenium.webdriver.common.by import By

from tests.browser.pages import (
    media,
    on_paper,
    resized,
)
from tests.browser.timelines import MADE, found, opened, press, settled, view

pytestmark = pytest.mark.browser


@pytest.mark.parametrize("name", MADE)
def test_nothing_goes_wrong_and_nothing_is_fetched(browser, timelines, name):
    opened(browser, timelines[name])
    assert browser.get_log("browser") == []
    shown = [json.loads(entry["message"])["message"] for entry in browser.get_log("performance")]
    asked = {entry["params"]["request"]["url"] for entry in shown if entry["method"] == "Network.requestWillBeSent"}
    assert {url for url in asked if not url.startswith("data:")} == {timelines[name]}


def test_without_any_time_there_is_no_timeline(browser, timelines):
    opened(browser, timelines["nothing"])
    assert browser.find_elements(By.ID, "timeline") == []


def test_without_scripts_a_fold_opens(browser, timelines):
    browser.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": True})
    browser.get(timelines["32 nodes"])
    found(browser, "#all-rows > summary").click()
    inner = found(browser, "#fold-quiet ~ .inner")
    assert not inner.is_displayed()
    found(browser, "label[for=fold-quiet]").click()
    assert inner.is_displayed()
    assert len(inner.find_elements(By.CSS_SELECTOR, ".lane")) == 171


@pytest.mark.parametrize("name", ["one failed start", "32 nodes", "a month", "hostile"])
def test_the_timeline_fits_every_screen(browser, timelines, name):
    opened(browser, timelines[name])
    for width in (3840, 760, 360):
        resized(browser, width)
        assert browser.execute_script("return document.documentElement.scrollWidth") <= width
        assert found(browser, ".stack-of-lanes .track").rect["width"] > width * 0.25


def test_axis_labels_do_not_overlap(browser, timelines):
    opened(browser, timelines["a month"])
    for width in (360, 1366):
        resized(browser, width)
        for key in ("0", "+", "+", "+", "+"):
            press(browser, key)
            settled(browser)
            axes = browser.execute_script(
                "return [...document.querySelectorAll('#timeline .axis .track')].map((axis) => [...axis.querySelectorAll('.tick')]"
                ".map((it) => it.getBoundingClientRect()).filter((it) => it.width).map(({ left, right }) => [left, right]))"
            )
            assert all(axes)
            assert all(before[1] <= after[0] for boxes in axes for before, after in pairwise(boxes))


# A text in a bar, and what it stands on
CONTRAST = """
const canvas = document.createElement('canvas').getContext('2d', {willReadFrequently: true});
const rgb = (colour) => {
  canvas.clearRect(0, 0, 1, 1); canvas.fillStyle = colour; canvas.fillRect(0, 0, 1, 1);
  return [...canvas.getImageData(0, 0, 1, 1).data].slice(0, 3);
};
const luminance = (colour) => rgb(colour).map((part) => part / 255)
  .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4))
  .reduce((sum, part, index) => sum + part * [0.2126, 0.7152, 0.0722][index], 0);
return [...document.querySelectorAll('.bar text')].filter((text) => text.checkVisibility()).map((text) => {
  const ground = getComputedStyle(text.parentElement.querySelector('.body')).fill;
  const card = getComputedStyle(document.body).backgroundColor;
  const pair = [luminance(getComputedStyle(text).fill), luminance(ground === 'none' ? card : ground)];
  const [light, dark] = pair.sort((a, b) => b - a);
  return [text.textContent, (light + 0.05) / (dark + 0.05)];
}).filter(([, ratio]) => ratio < 4.5);
"""


@pytest.mark.parametrize("name", ["one failed start", "32 nodes"])
def test_the_text_of_bars_can_be_read(browser, timelines, name):
    opened(browser, timelines[name])
    for scheme in ("light", "dark"):
        media(browser, scheme)
        assert browser.execute_script(CONTRAST) == []


def test_a_large_cluster_is_drawn_quickly(browser, timelines):
    opened(browser, timelines["32 nodes"])
    script = (
        "const start = performance.now(); document.querySelector('[data-plot]').dispatchEvent("
        "new KeyboardEvent('keydown', {key: '+', bubbles: true}));"
        "requestAnimationFrame(() => requestAnimationFrame(() => arguments[0](performance.now() - start)))"
    )
    assert browser.execute_async_script(script) < 400


def test_what_happened_in_a_large_cluster_is_seen_and_the_rest_is_folded(browser, timelines):
    opened(browser, timelines["32 nodes"])
    lanes = browser.find_elements(By.CSS_SELECTOR, ".resources > .lane")
    assert len(lanes) == len(range(0, 200, 7))
    assert found(browser, "label[for=fold-quiet]").text == "171 resources: nothing happened"


def test_a_printout_of_everything_shows_the_whole_period(browser, timelines):
    opened(browser, timelines["a month"] + "#incident=29")
    on_paper(browser, "all")
    browser.execute_script("dispatchEvent(new Event('beforeprint'))")
    begin, end = view(browser)
    assert (begin, end > 29 * 86_400) == (0, True)
    browser.execute_script("dispatchEvent(new Event('afterprint'))")
    begin, end = view(browser)
    assert end - begin < 60
