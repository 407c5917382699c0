"""A link, a copy, a download and a printout show what the page showed."""

import re

import pytest
from selenium.webdriver.support.ui import Select, WebDriverWait

from ha_report import demo
from ha_report.reporting.masked_report import report_on
from reports.write_report import write_report
from tests.browser.copies import CATCH, file_next_to
from tests.browser.pages import found, go_to, on_paper, open_logs, opened, seen, texts
from tests.browser.table_filters import search
from tests.browser.takeaways import paper_text, saved
from tests.reports.html.logged import failed_starts
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.browser
IN_TOKYO = "zone=+09:00"  # the samples' clusters are in UTC


def page_on(source, folder):
    with data_of(source) as data:
        return write_report(report_on(data), folder / "page").as_uri()


@pytest.fixture(scope="module")
def morning(tmp_path_factory):
    """Two incidents from 13:51 UTC: node01 is fenced, and later a service crashes."""
    return page_on(demo.path("morning"), tmp_path_factory.mktemp("morning"))


@pytest.fixture(scope="module")
def twelve_failures(tmp_path_factory):
    folder = tmp_path_factory.mktemp("failures")
    return page_on(failed_starts(folder, 12), folder)


def until(browser, condition):
    return WebDriverWait(browser, 10, 0.02).until(lambda _: condition())


def what_is_shown(browser):
    script = """
    const text = (selector) => document.querySelector(selector).innerText;
    return {
      view: document.querySelector(".view.chosen").id,
      incident: document.querySelector(".incident.chosen").id,
      postmortem: document.querySelector("#postmortem [data-incident]:not([hidden]) h1").textContent,
      line: document.getElementById("selected-line").checkVisibility() && text("#selected-line .line-places"),
      search: document.querySelector("#events [data-filter=text]").value,
      zone: document.getElementById("zone").value,
    };
    """
    return browser.execute_script(script)


def in_new_window(browser):
    address = browser.current_url
    browser.get("about:blank")
    opened(browser, address)


def cite_and_search(browser, words):
    seen(browser, ".incident.chosen .links .what a[href^='#line']")[0].click()
    until(browser, lambda: seen(browser, ".events .target"))
    search(browser, "events-table", words)
    until(browser, lambda: f"q={words}" in browser.current_url)


def test_a_colleague_sees_the_same_incident_line_search_and_zone_on_another_tab(each_browser, morning):
    opened(each_browser, f"{morning}#{IN_TOKYO}")
    found(each_browser, "#rail [href='#incident-1']")[0].click()
    cite_and_search(each_browser, "SIGSEGV")  # which the cited line does not have
    found(each_browser, "#views [data-view=postmortem]")[0].click()
    sent = what_is_shown(each_browser)
    assert all(sent.values())
    assert (sent["view"], sent["incident"], sent["zone"]) == ("postmortem", "incident-1", "+09:00")
    in_new_window(each_browser)
    until(each_browser, lambda: what_is_shown(each_browser) == sent)


def test_back_undoes_each_step(each_browser, morning):
    opened(each_browser, morning)
    states = []
    for link in ("#rail [href='#incident-1']", "#incident-1 .what a[href^='#line']", "#views [data-view=cluster]"):
        states.append(what_is_shown(each_browser))
        found(each_browser, link)[0].click()
    for state in reversed(states):
        each_browser.back()
        until(each_browser, lambda state=state: what_is_shown(each_browser) == state)


def test_an_address_that_is_pasted_into_the_open_page_replaces_the_whole_state(browser, morning):
    opened(browser, f"{morning}#view=postmortem")
    expected = what_is_shown(browser)
    browser.get(f"{morning}#incident=1&q=fenced&{IN_TOKYO}")
    until(browser, lambda: what_is_shown(browser)["incident"] == "incident-1")
    browser.get(f"{morning}#view=postmortem")
    until(browser, lambda: what_is_shown(browser) == expected)


def test_a_pasted_address_is_not_written_again(browser, morning):
    """A late write could undo the step that follows."""
    opened(browser, morning)
    script = """
    let writes = 0;
    history.replaceState = () => writes++;
    addEventListener("hashchange", () => setTimeout(() => arguments[0](writes), 400));
    location.hash = "#incident=1&q=fenced";
    """
    assert browser.execute_async_script(script) == 0
    assert what_is_shown(browser)["search"] == "fenced"
    browser.get("about:blank")


def test_the_link_of_a_tab_has_the_incident(browser, morning):
    opened(browser, f"{morning}#incident=1")
    [tab] = found(browser, "#views [data-view=postmortem]")
    browser.execute_script("arguments[0].dispatchEvent(new Event('pointerdown'))", tab)
    assert tab.get_attribute("href").endswith("#view=postmortem&incident=1")


def test_a_link_names_the_readers_offset(browser, morning):
    browser.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": "Asia/Tokyo"})
    try:
        opened(browser, morning)
        Select(found(browser, "#zone")[0]).select_by_visible_text("UTC+09:00 (yours)")
    finally:
        browser.execute_cdp_cmd("Emulation.setTimezoneOverride", {"timezoneId": ""})
    assert browser.current_url.endswith(IN_TOKYO)


def test_all_that_leaves_the_page_is_of_the_chosen_incident_and_zone(each_browser, morning):
    opened(each_browser, f"{morning}#view=postmortem&incident=1&{IN_TOKYO}")
    each_browser.execute_script(CATCH)
    for button in seen(each_browser, "header [data-copy], #postmortem [data-copy]"):
        button.click()
    ticket, postmortem = each_browser.execute_script("return window.copied")
    assert saved(each_browser, "postmortem", "postmortem.md").decode() == postmortem
    report = saved(each_browser, "markdown", "report.md").decode()
    outside_quotes = re.sub(r"(?s)```text.*?```", "", report)
    assert "13:5" in report  # the quoted lines stay as they were logged
    on_paper(each_browser, "postmortem")
    for text in (ticket, postmortem, outside_quotes, texts(each_browser, ".postmortem")[0], paper_text(each_browser)):
        assert "node01 was fenced" in text
        assert "SIGSEGV" not in text
        assert set(re.findall(r"\b(\d\d):\d\d:\d\d", text)) == {"22"}
        assert set(re.findall(r"UTC[+\d:]*", text)) == {"UTC+09:00"}


def test_the_files_from_the_page_are_those_beside_it(each_browser, morning):
    opened(each_browser, f"{morning}#{IN_TOKYO}")
    Select(found(each_browser, "#zone")[0]).select_by_value("cluster")
    for kind, name in (("csv", "events.csv"), ("markdown", "report.md")):
        assert saved(each_browser, kind, name).decode() == file_next_to(morning, name)
    given, written = saved(each_browser, "json", "report.json").decode(), file_next_to(morning, "report.json")
    start = '\n"story": '  # the findings before it lack the lines that the page does not embed
    assert given[given.index(start) :] == written[written.index(start) :]


def test_the_logs_offer_only_the_nodes_of_the_cluster(browser, morning):
    opened(browser, morning)
    assert [option.get_attribute("value") for option in found(browser, "#events [data-filter=node] option")] == [
        "", "node01", "node02",
    ]  # fmt: skip


def test_every_failed_operation_is_printed_in_the_order_of_the_screen(each_browser, twelve_failures):
    opened(each_browser, twelve_failures)
    found(each_browser, "#failures th button")[0].click()
    table = paper_text(each_browser, "-layout").split("Failed operations")[-1]
    assert re.findall(r"node01 +(app\d+)", table) == [f"app{number}" for number in range(1, 13)]


def test_the_failed_operations_are_not_printed_before_another_view(browser, twelve_failures):
    opened(browser, twelve_failures)
    go_to(browser, "inputs")
    assert "Failed operations" not in paper_text(browser)


def test_a_printout_says_that_rows_are_filtered_out(browser, twelve_failures):
    opened(browser, twelve_failures)
    search(browser, "failures-table", "app1")
    assert "Failed operations 4 of 12" in paper_text(browser, "-layout")


def test_a_search_of_the_failed_operations_finds_only_what_a_row_shows(browser, twelve_failures):
    opened(browser, twelve_failures)
    search(browser, "failures-table", "syslog")  # each row has the name of the file in its fold
    assert seen(browser, "#failures tbody tr") == []
    opened(browser, f"{twelve_failures}#{IN_TOKYO}")
    search(browser, "failures-table", "21:00:07")
    assert ["app7" in row for row in texts(browser, "#failures tbody tr")] == [True]


def test_the_failed_operations_can_be_read_beside_the_logs(each_browser, morning):
    opened(each_browser, morning)
    open_logs(each_browser)
    [frame] = found(each_browser, "#failures .table")
    assert frame.get_property("scrollWidth") <= frame.get_property("clientWidth")
    assert min(cell.size["width"] for cell in seen(each_browser, "#failures td.result")) > 200


def test_a_failed_operation_leads_to_its_incident(each_browser, morning):
    opened(each_browser, f"{morning}#incident=1")
    found(each_browser, "#failures td.result")[0].click()
    assert texts(each_browser, ".lead .number") == ["Incident 2"]
    assert each_browser.execute_script("return scrollY") == 0


@pytest.mark.parametrize("moment", ["04:30:44", "04:31:40"])
def test_a_node_is_drawn_in_standby_from_the_moment_at_which_the_cluster_acts_on_it(browser, pages, moment):
    opened(browser, f"{pages['demo outage']}#t=2026-12-28T{moment}Z")
    assert until(browser, lambda: texts(browser, "#moment-cards .state")) == ["standby", "online"]
    assert seen(browser, "#timeline .bar.standby")
    go_to(browser, "cluster")
    assert "standby" in texts(browser, "#services-table th")[2]
