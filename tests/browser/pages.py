"""Writes pages, opens them in the browser, and looks up their elements."""

from selenium.webdriver.common.by import By
from selenium.webdriver.support.ui import WebDriverWait

from ha_report.masking.mask import Mask
from ha_report.reporting.masked_report import contents_of
from ha_report.views.build_report import build_report
from reports.write_report import write_report
from tests.reports.sample_data import VERSION


def page_of(diagnosed, folder, language="en", explain=lambda _: None):
    """Return the address of the page for the cluster data and its findings."""
    data, findings = diagnosed
    report = build_report(data, findings, version=VERSION, answers=explain(data))
    return write_report(Mask(data)(contents_of(data, report)), folder, language=language).as_uri()


def found(browser, selector):
    """Return the elements that a selector finds."""
    return browser.find_elements(By.CSS_SELECTOR, selector)


SEEN = """
const seen = [...document.querySelectorAll(arguments[0])]
  .filter((it) => it.checkVisibility({visibilityProperty: true, opacityProperty: true}))
  .filter((it) => it.getBoundingClientRect().width * it.getBoundingClientRect().height > 0);
"""  # asked of the page at once: each question to the browser costs as much as hundreds within it


def seen(browser, selector):
    """Return those that a reader sees."""
    return browser.execute_script(f"{SEEN} return seen", selector)


def texts(browser, selector):
    """Return what a reader reads in them."""
    return browser.execute_script(f"{SEEN} return seen.map((it) => it.innerText)", selector)


def lines(browser):
    """Return the displayed lines of the events; asked of the page at once, as there may be many."""
    script = (
        "return [...document.querySelectorAll('.events tbody tr:not(.landmark, .edge, .folded)')]"
        ".filter((row) => row.checkVisibility()).map((row) => row.className + ' ' + row.textContent)"
    )
    return browser.execute_script(script)


def lines_in_view(browser):
    """Return the rows of the logs that are scrolled into their frame."""
    script = """
    const {top, bottom} = document.getElementById('events-frame').getBoundingClientRect();
    const isInView = (box) => box.bottom > top && box.top < bottom;
    return haReport.all('.events tbody tr').filter((it) => isInView(it.getBoundingClientRect())).map((it) => it.innerText);
    """
    return browser.execute_script(script)


def opened(browser, address):
    """Open a page, and wait until its events can be filtered."""
    browser.get(address)
    ready = "return performance.getEntriesByName('ha-report:events').length > 0 || !document.querySelector('.events')"
    WebDriverWait(browser, 20, 0.02).until(lambda it: it.execute_script(ready))


def _click(browser, selector):
    """Click an element, if the page has it, and wait until the result is drawn."""
    script = """
    document.querySelector(arguments[0])?.click();
    setTimeout(() => requestAnimationFrame(() => requestAnimationFrame(arguments[1])));
    """
    browser.execute_async_script(script, selector)


def open_logs(browser):
    """Open the pane of the logs."""
    _click(browser, "#open-logs[aria-expanded=false]")


def with_logs(browser, address):
    """Open a page and its logs."""
    opened(browser, address)
    open_logs(browser)


def all_rows(browser):
    """Add every lane, mark and event to the timeline."""
    _click(browser, "#expand[aria-pressed=false]")


def go_to(browser, view):
    """Show a view, with its sections unfolded."""
    _click(browser, f"#views [data-view={view}]")
    WebDriverWait(browser, 10, 0.02).until(lambda it: found(it, f"#{view}.chosen"))
    unfold(browser)


def show_all_views(browser):
    """Show all views below each other, with all rows, so that one check covers them."""
    all_rows(browser)
    browser.execute_script("document.querySelectorAll('.view').forEach((it) => it.classList.add('chosen'))")


def unfold(browser):
    """Open the sections that are folded."""
    browser.execute_script("document.querySelectorAll('details.section').forEach((it) => (it.open = true))")


def on_paper(browser, choice):
    """Choose what is printed."""
    browser.execute_script("document.getElementById(arguments[0]).click()", f"paper-{choice}")


def screen(browser, width, height):
    """Give the browser a screen of that size."""
    size = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 500}
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", size)


def resized(browser, width, height=900):
    """Give the open page a screen of that size, and wait until it is drawn so: cheaper than to open it anew."""
    screen(browser, width, height)
    # On a busy machine the page may still have the width of the screen before.
    WebDriverWait(browser, 10).until(lambda it: it.execute_script("return window.innerWidth") == width)
    browser.execute_async_script("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))")


def media(browser, scheme="light", kind="screen"):
    """Let the page be seen in a colour scheme, or as printed."""
    features = [{"name": "prefers-color-scheme", "value": scheme}]
    browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"media": kind, "features": features})
