"""Samples with timelines, and what a reader does with a timeline."""

from selenium.webdriver.common.action_chains import ActionChains
from selenium.webdriver.common.by import By

from tests.browser import pages
from tests.reports import sample_data
from tests.reports.sample_data import HOSTILE, NO_ROUTE, cluster_data, event, result
from tests.reports.timeline.long_histories import months


def hostile():
    """Return cluster data whose nodes and resources have names that mean harm, and a timeline."""
    made = result(0, HOSTILE[0], "start", 0, 1, resource=HOSTILE[1])
    events = [
        made._replace(text=HOSTILE[2], file=HOSTILE[3]),
        made._replace(time_us=made.time_us + 9_000_000, operation="stop", text=HOSTILE[5], file=HOSTILE[6]),
    ]
    events += [event(20, "x", kind="controller-state")]
    whole = sample_data.hostile()
    return cluster_data(events, failed_operations=whole.failed_operations, nodes=whole.nodes)


MADE = {
    "one failed start": lambda: (sample_data.nic_none(), [NO_ROUTE]),
    "a month": lambda: (months(nodes=2, resources=3, days=30), []),
    "a year": lambda: (months(nodes=2, resources=3, days=365), []),
    "32 nodes": lambda: (months(nodes=32, resources=200, days=3), []),
    "hostile": lambda: (hostile(), []),
    "nothing": lambda: (sample_data.cluster_data(), []),
}


def opened(browser, address):
    """Open a page with all rows of its timeline."""
    pages.opened(browser, address)
    pages.all_rows(browser)


def settled(browser):
    browser.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")


def view(browser):
    """Return the time in view, in seconds since the timeline begins."""
    settled(browser)
    return [int(part) / 1000 for part in found(browser, "#timeline").get_attribute("data-view").split()]


def found(browser, selector):
    return browser.find_element(By.CSS_SELECTOR, selector)


def marks(browser, kind=""):
    """Return the marks that are seen."""
    script = "return [...document.querySelectorAll(arguments[0])].filter((it) => it.checkVisibility())"
    return browser.execute_script(script, f"#timeline .mark{kind}")


def press(browser, *keys):
    found(browser, "[data-plot]").send_keys(*keys)


def drag(browser, share_from, share_to, held=None):
    """Drag in the lane of log lines from one part of its width to another."""
    strip = found(browser, ".density .track")
    width = strip.rect["width"]
    actions = ActionChains(browser)
    if held:
        actions.key_down(held)
    actions.move_to_element_with_offset(strip, round(width * (share_from - 0.5)), 0).click_and_hold()
    actions.move_by_offset(round(width * (share_to - share_from) / 2), 0)
    actions.move_by_offset(round(width * (share_to - share_from) / 2), 0).release()
    if held:
        actions.key_up(held)
    actions.perform()
