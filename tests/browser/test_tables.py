"""The tables as a reader uses them: search, filter, sort, follow a link; and how long that takes."""

import pytest
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

from ha_report.diagnosis.engine import findings_of
from tests.browser.pages import (
    go_to,
    lines,
    opened,
    page_of,
    resized,
    seen,
    texts,
    with_logs,
)
from tests.browser.table_filters import choose, counted, search
from tests.reports.html.logged import failed_starts
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.browser
SPAN = "document.dispatchEvent(new CustomEvent('ha-report:span', {{ detail: {{ from: {0}, to: {1} }} }}))"
BEGIN_MS = 1_795_399_260_000


def rows(browser, table):
    return texts(browser, f"#{table} tbody tr")


def test_a_long_list_scrolls_without_gaps_and_draws_only_a_part(browser, pages):
    with_logs(browser, pages["5,000 events"])
    assert len(lines(browser)) < 50
    browser.find_element(By.ID, "routine-lines").click()
    frame = browser.find_element(By.ID, "events-frame")
    frame.send_keys(Keys.HOME)
    scroll = "arguments[0].scrollTop = 1e6; requestAnimationFrame(() => requestAnimationFrame(arguments[1]))"
    for _ in range(7):
        browser.execute_async_script(scroll, frame)
    numbers = [int(line.rpartition(":")[2]) for line in lines(browser)]
    assert numbers[0] > 1
    assert numbers == list(range(numbers[0], numbers[-1] + 1))
    frame.send_keys(Keys.END)
    assert lines(browser)[-1].endswith(":5000")


def test_a_search_goes_through_all_events_by_text_node_and_line(browser, pages):
    with_logs(browser, pages["5,000 events"])
    search(browser, "events-table", "node03 pacemaker.log:4")
    shown = lines(browser)
    assert shown
    assert all("node03" in line and "pacemaker.log:4" in line for line in shown)
    wanted = [number for number in range(5_000) if number % 7 == 3 and str(number + 1).startswith("4")]
    assert counted(browser, "events-table") == f"{len(wanted)} of 5,000"
    search(browser, "events-table", " ")
    assert len(lines(browser)) < 50


def test_severity_node_and_kind_filter_the_events(browser, pages):
    with_logs(browser, pages["one failed start"])
    at_first = lines(browser)
    choose(browser, "events-table", "severity", "error")
    assert {line.split()[0] for line in lines(browser)} == {"error"}
    choose(browser, "events-table", "severity", "")
    choose(browser, "events-table", "kind", "fail-count")
    assert [line for line in lines(browser) if "fail-count-r_ip" not in line] == []
    choose(browser, "events-table", "node", "node01")
    assert seen(browser, "#no-lines")
    assert counted(browser, "events-table") == "0 of 24"
    [clear] = seen(browser, ".filters[data-for=events-table] [data-clear]")
    clear.click()
    assert lines(browser) == at_first


def test_a_span_of_the_timeline_filters_events_and_failures(browser, pages):
    with_logs(browser, pages["334 repeats"])
    browser.execute_script(SPAN.format(BEGIN_MS + 60_000, BEGIN_MS + 120_000))
    assert counted(browser, "events-table") == "7 of 334"
    assert len(rows(browser, "failures-table")) == 1
    [chip] = seen(browser, ".filters[data-for=events-table] [data-span]")
    assert chip.text.startswith("02:02:00 – 02:03:00")
    chip.click()
    assert counted(browser, "events-table") == ""
    browser.execute_script(SPAN.format(BEGIN_MS - 120_000, BEGIN_MS - 60_000))
    assert rows(browser, "failures-table") == []


@pytest.fixture(scope="module")
def twelve_failures(tmp_path_factory):
    folder = tmp_path_factory.mktemp("failures")
    with data_of(failed_starts(folder, 12)) as data:
        return page_of((data, findings_of(data)), folder / "page")


def test_the_latest_ten_failures_need_no_click_and_the_rest_one_even_without_scripts(no_scripts, twelve_failures):
    no_scripts.get(twelve_failures)
    assert texts(no_scripts, "#failures td b") == [f"app{number}" for number in range(12, 2, -1)]
    seen(no_scripts, ".all-failures")[0].click()
    assert len(rows(no_scripts, "failures-table")) == 12


def test_a_search_and_a_link_find_a_failure_beyond_the_first_ten(browser, twelve_failures):
    opened(browser, twelve_failures + "#failure-1")
    assert texts(browser, "#failures td b")[-2:] == ["app3", "app1"]
    search(browser, "failures-table", "app2")
    assert texts(browser, "#failures td b") == ["app2"]


def test_plain_tables_filter_by_word_and_by_list(browser, pages):
    opened(browser, pages["large cluster"])
    go_to(browser, "cluster")
    search(browser, "resources-table", "p_fs_1 example")
    assert len(rows(browser, "resources-table")) == 10
    choose(browser, "resources-table", "node", "prod-db-01.example.com")
    assert len(rows(browser, "resources-table")) == 3
    assert counted(browser, "resources-table") == "3 of 29"


@pytest.mark.parametrize(("table", "head"), [("inputs-table", "Size"), ("inputs-table", "File")])
def test_a_column_sorts_up_then_down_and_says_so(browser, pages, table, head):
    opened(browser, pages["one failed start"])
    go_to(browser, "inputs")
    cell = browser.find_element(By.XPATH, f"//table[@id='{table}']//th[normalize-space()='{head}']")
    column = browser.execute_script("return arguments[0].cellIndex", cell)
    keys = (
        f"return [...document.querySelectorAll('#{table} tbody tr')].map((row) => row.cells[{column}])"
        ".map((cell) => cell.dataset.key === undefined ? cell.textContent : Number(cell.dataset.key))"
    )
    cell.find_element(By.TAG_NAME, "button").click()
    up = browser.execute_script(keys)
    assert (up, cell.get_attribute("aria-sort")) == (sorted(up), "ascending")
    cell.find_element(By.TAG_NAME, "button").click()
    assert browser.execute_script(keys) == sorted(up, reverse=True)
    assert cell.get_attribute("aria-sort") == "descending"


def test_a_proof_leads_to_its_line_even_one_that_was_left_out(browser, pages):
    opened(browser, pages["334 repeats"])
    details = browser.find_element(By.CSS_SELECTOR, "#failures details.sources")
    details.find_element(By.TAG_NAME, "summary").click()
    details.find_elements(By.TAG_NAME, "a")[20].click()
    WebDriverWait(browser, 10).until(lambda it: seen(it, ".events tr.target"))  # the page reacts to the new address
    assert len(seen(browser, ".events tr.target")) == 1
    assert "pacemaker.log:21" in seen(browser, "#selected-line")[0].text


def test_a_link_to_an_event_opens_the_page_at_it(browser, pages):
    opened(browser, pages["5,000 events"] + "#e2501")
    [row] = seen(browser, ".events tr.target")
    assert "pacemaker.log:2502" in row.get_attribute("textContent")


def test_a_time_leads_to_its_moment_in_the_timeline(browser, pages):
    opened(browser, pages["one failed start"])
    [link, *_] = seen(browser, "#failures td a.time-link")
    assert link.get_attribute("href").endswith("#t=2026-11-23T02:01:25.575Z/2026-11-23T02:01:45.575Z")


def test_a_filter_of_long_names_fits_a_phone(browser, pages):
    with_logs(browser, pages["one failed start"])
    browser.execute_script(
        "document.querySelectorAll('.filters select').forEach((it) => it.append(new Option('a_long_name_'.repeat(9))));"
    )
    resized(browser, 360)
    assert browser.execute_script("return document.documentElement.scrollWidth") <= 360


@pytest.fixture
def old_browser(browser):
    """The browser as it was before it could unpack data."""
    options = {"source": "delete window.DecompressionStream"}
    script = browser.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", options)
    yield browser
    browser.execute_cdp_cmd("Page.removeScriptToEvaluateOnNewDocument", script)


def test_a_browser_that_cannot_unpack_the_events_says_so_and_where_all_are(old_browser, pages):
    old_browser.get(pages["5,000 events"] + "#events")
    WebDriverWait(old_browser, 5).until(lambda it: seen(it, "#events-packed"))
    [note] = seen(old_browser, "#events .note")
    assert "This browser cannot unpack the logs" in note.text
    assert "shows 1,000 of 5,000 events" in note.text
    assert [link.get_attribute("href").rsplit("/")[-1] for link in note.find_elements(By.TAG_NAME, "a")] == [
        "events.csv",
        "report.json",
    ]
    assert seen(old_browser, ".filters[data-for=events-table], .log-tools") == []
    hidden = old_browser.find_elements(By.CSS_SELECTOR, "[data-download][hidden]")
    assert [button.get_attribute("data-download") for button in hidden] == ["json", "csv"]
    old_browser.find_element(By.ID, "all-events").click()
    assert len(lines(old_browser)) == 1_000
    assert old_browser.get_log("browser") == []


def test_a_page_whose_events_are_not_packed_needs_no_such_browser(old_browser, pages):
    opened(old_browser, pages["one failed start"])
    assert seen(old_browser, "#events-packed") == []
    seen(old_browser, "#exports summary")[0].click()
    assert len(seen(old_browser, "[data-download=json], [data-download=csv]")) == 2
