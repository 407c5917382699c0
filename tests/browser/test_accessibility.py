"""Everybody can use the page: what axe-core finds, the keyboard, every width, no motion.

axe-core comes with the package selenium-axe-python, of which nothing else is used.
"""

from itertools import pairwise

import pytest
from selenium.webdriver.common.action_chains import ActionChains
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys

from tests.browser.axe import AXE, RUN
from tests.browser.pages import (
    all_rows,
    found,
    media,
    opened,
    resized,
    seen,
    show_all_views,
)

pytestmark = pytest.mark.browser
NAMES = ["demo nic", "demo nic, ja", "demo heartbeat", "nothing known", "32 nodes"]
# Where the focus is, and whether a reader sees that: in the order of the document, on the screen, with an outline.
FOCUS = """
const it = document.activeElement;
const {top, bottom, width, height} = it.getBoundingClientRect();
const inView = width > 0 && height > 0 && bottom > 0 && top < innerHeight;
const ring = it.querySelector(':scope > .at > .hit'); // a mark of the timeline has a ring in place of an outline
const outlined = (ring ? getComputedStyle(ring).stroke : getComputedStyle(it).outlineStyle) !== 'none';
return [it === document.body, it.outerHTML.slice(0, 120), inView, outlined,
        [...document.querySelectorAll('*')].indexOf(it)];
"""
# Texts of the page that lie over each other, as far as they are seen; a head that stays while its table scrolls may.
OVERLAPS = """
const seen = ([it, {top, bottom, left, right}]) => {
  const box = {it, top, bottom, left, right};
  for (let above = it.parentElement; above !== null; above = above.parentElement) {
    if (getComputedStyle(above).overflowY === 'visible' || above === document.documentElement) continue;
    const frame = above.getBoundingClientRect();
    box.top = Math.max(box.top, frame.top); box.bottom = Math.min(box.bottom, frame.bottom);
    box.left = Math.max(box.left, frame.left); box.right = Math.min(box.right, frame.right);
  }
  return box;
};
const boxes = [...document.querySelectorAll('h1, h2, h3, p, li, td, button, summary, a, label, code, .tag, .chip')]
  .filter((it) => it.checkVisibility({visibilityProperty: true}) && !it.closest('.sr, svg, .skip, header'))
  .flatMap((it) => [...it.getClientRects()].map((line) => [it, line])).map(seen) // a link may go on in the next line
  .filter(({top, bottom, left, right}) => right - left > 1 && bottom - top > 1).sort((a, b) => a.top - b.top);
const wrong = [];
boxes.forEach((a, number) => {
  for (const b of boxes.slice(number + 1)) {
    if (b.top >= a.bottom - 2) break;
    const apart = b.left >= a.right - 2 || b.right <= a.left + 2;
    if (!apart && !a.it.contains(b.it) && !b.it.contains(a.it)) wrong.push([a.it, b.it]);
  }
});
return wrong.slice(0, 5).map((pair) => pair.map((it) => `${it.className} ${it.textContent.slice(0, 80)}`));
"""


@pytest.fixture(params=NAMES)
def address(request, pages, timelines):
    """The page of each sample, in turn."""
    return (pages | timelines)[request.param]


def open_all(browser, address, width=1366, scheme="light"):
    media(browser, scheme)
    opened(browser, address)
    show_all_views(browser)
    resized(browser, width)
    browser.execute_script("document.querySelectorAll('details').forEach((it) => (it.open = true))")


def found_by_axe(browser, *, with_contrast=False):
    """Contrast takes two thirds of axe's time, and test_page.py measures it on all samples in both colour schemes."""
    browser.set_script_timeout(120)
    browser.execute_script(AXE)
    browser.execute_script("axe.configure({rules: [{id: 'color-contrast', enabled: arguments[0]}]})", with_contrast)
    return browser.execute_async_script(RUN)


@pytest.mark.in_turns
def test_axe_finds_nothing_wrong_and_headings_outline_the_page(browser, address, pages):
    open_all(browser, address)
    assert found_by_axe(browser, with_contrast=address == pages["demo nic"]) == []
    levels = [int(heading.tag_name[1]) for heading in found(browser, "h1, h2, h3, h4")]
    assert levels[0] == 1
    assert all(after - before <= 1 for before, after in pairwise(levels))


def test_axe_finds_nothing_wrong_on_a_phone_in_the_dark(browser, pages):
    """Of one page that has all parts: what else differs there, the contrast, is measured on every page elsewhere."""
    open_all(browser, pages["demo heartbeat"], 360, "dark")
    assert found_by_axe(browser) == []


def test_axe_detects_a_planted_violation(browser, pages):
    open_all(browser, pages["nothing known"])
    browser.execute_script("document.body.append(document.createElement('button'))")
    assert [rule for rule, *_ in found_by_axe(browser)] == ["button-name"]


def walked(browser, most=400):
    """Return where the focus went, key by key, until it left the page."""
    stops = []
    for _ in range(most):
        ActionChains(browser).send_keys(Keys.TAB).perform()
        left, *stop = browser.execute_script(FOCUS)
        if left:
            return stops
        stops.append(stop)
    raise AssertionError(f"the keyboard is trapped, or has {most} stops")


def test_the_keyboard_goes_through_the_page_in_order_and_always_shows_where_it_is(browser, pages):
    opened(browser, pages["one failed start"])
    all_rows(browser)
    stops = walked(browser)
    assert [html for html, in_view, outlined, _ in stops if not (in_view and outlined)] == []
    order = [place for *_, place in stops]
    assert order == sorted(order)
    assert len(stops) > 20


def test_the_skip_link_jumps_past_the_navigation(browser, pages):
    opened(browser, pages["one failed start"])
    ActionChains(browser).send_keys(Keys.TAB, Keys.ENTER, Keys.TAB).perform()
    assert browser.execute_script("return document.activeElement.closest('main') !== null")


def test_there_is_no_keyboard_trap(browser, pages):
    opened(browser, pages["demo nic"])
    found(browser, ".incident .lines > summary")[0].click()
    summary = found(browser, "#verdict details.around summary")[0]
    summary.send_keys(Keys.ENTER)
    assert seen(browser, "#verdict .around li")
    assert browser.switch_to.active_element == summary
    summary.send_keys(Keys.ENTER)
    assert not seen(browser, "#verdict .around li")


@pytest.mark.in_turns
def test_nothing_overflows_the_screen_or_overlaps(browser, address):
    open_all(browser, address)
    ActionChains(browser).send_keys(Keys.ESCAPE).perform()  # a menu is meant to lie over the page
    for width in (1366, 3840, 768, 360):
        resized(browser, width)
        assert browser.execute_script("return document.documentElement.scrollWidth") <= width
        assert browser.execute_script(OVERLAPS) == []


def test_nothing_moves_by_itself(browser, pages):
    opened(browser, pages["demo nic"])
    found(browser, ".incident .lines > summary")[0].click()
    found(browser, "[data-do=in]")[0].click()
    found(browser, "#verdict details.around summary")[0].click()
    assert browser.execute_script("return document.getAnimations().length") == 0
    behaviour = "return [...document.querySelectorAll('*')].map((it) => getComputedStyle(it).scrollBehavior)"
    assert set(browser.execute_script(behaviour)) == {"auto"}


def test_failures_are_marked_by_more_than_colour(browser, pages):
    opened(browser, pages["demo nic"])
    show_all_views(browser)
    for row in found(browser, ".story li.error"):
        assert "✕" in row.text
        assert row.find_element(By.CSS_SELECTOR, ".sr").get_attribute("textContent") == "went wrong:"
    assert {"✕" in failure.text for failure in found(browser, "#services-table .failure")} == {True}
    bars = found(browser, "#timeline .resources .bar.started")
    assert bars
    assert all("on node0" in bar.find_element(By.TAG_NAME, "title").get_attribute("textContent") for bar in bars)
