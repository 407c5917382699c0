"""Several incidents on one page: the rail and the views with scripts, one document without."""

import pytest
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

from ha_report import demo
from ha_report.reporting.masked_report import report_on
from reports.write_report import write_report
from tests.browser.axe import AXE, RUN
from tests.browser.copies import CATCH
from tests.browser.pages import (
    all_rows,
    found,
    go_to,
    lines_in_view,
    media,
    on_paper,
    open_logs,
    opened,
    seen,
    texts,
)
from tests.browser.timelines import settled
from tests.reports.html.logged import two_down
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.browser
HEADLINES = "#verdict h1"


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    with data_of(demo.path("morning")) as data:
        return write_report(report_on(data), tmp_path_factory.mktemp("incidents") / "page").as_uri()


def shown(browser):
    return texts(browser, ".lead .number")


def choose(browser, number):
    found(browser, f"#rail [href='#incident-{number}']")[0].click()
    settled(browser)


def test_the_rail_chooses_the_incident_with_its_lanes_and_its_postmortem(browser, address):
    opened(browser, address)
    assert shown(browser) == ["Incident 2"]
    assert "node01" not in texts(browser, ".lane .text")
    choose(browser, 1)
    assert shown(browser) == ["Incident 1"]
    assert "node01" in texts(browser, ".lane .text")
    [postmortem] = found(browser, "[data-incident]:not([hidden])")
    assert "node01 was fenced" in postmortem.get_attribute("textContent")
    browser.switch_to.active_element.send_keys(Keys.ARROW_UP)
    assert shown(browser) == ["Incident 2"]


def test_the_overview_leads_to_an_incident_and_back_returns(browser, address):
    opened(browser, address)
    go_to(browser, "overview")
    assert shown(browser) == []
    assert "%" in texts(browser, ".availability td b")[0]
    seen(browser, "#incidents-table a")[0].click()
    WebDriverWait(browser, 5).until(lambda it: shown(it) == ["Incident 1"])
    browser.back()
    WebDriverWait(browser, 5).until(lambda it: seen(it, "#overview"))
    browser.back()
    WebDriverWait(browser, 5).until(lambda it: shown(it) == ["Incident 2"])


def test_a_citation_keeps_the_view_also_in_a_shared_link(browser, address):
    opened(browser, address)
    go_to(browser, "cluster")
    browser.execute_script("document.querySelectorAll('#cluster details').forEach((it) => (it.open = true))")
    seen(browser, "#cluster a.place")[0].click()
    WebDriverWait(browser, 5).until(lambda it: "view=cluster" in it.current_url)
    shared = browser.current_url
    browser.get("about:blank")
    opened(browser, shared)
    assert len(seen(browser, "#cluster, .target")) == 2


def test_the_state_and_the_logs_follow_the_incident(browser, address):
    opened(browser, address)
    open_logs(browser)
    choose(browser, 1)
    [was_down] = [text for text in texts(browser, ".lead .state") if text.startswith("Was down")]
    assert "13:51:" in was_down
    assert any(text.startswith("13:51:") for text in lines_in_view(browser))


def test_the_story_is_that_of_the_chosen_incident_up_to_its_recovery(browser, address):
    opened(browser, address)
    all_rows(browser)
    [second] = texts(browser, "#story")
    assert "moved from node01 to node02 between 13:58" in second
    assert "fenced" not in second
    assert "13:54:55 – 13:59:" in texts(browser, "#timeline-period")[0]
    choose(browser, 1)
    [first] = texts(browser, "#story")
    assert "node01 was fenced" in first
    assert "13:58" not in first
    assert "became the DC" not in first
    found(browser, "#whole-story button")[0].send_keys(Keys.ENTER)
    assert "13:58" in texts(browser, "#story")[0]


def test_each_incident_has_its_own_ticket(browser, address):
    opened(browser, address)
    browser.execute_script(CATCH)
    for number in (1, 2):
        choose(browser, number)
        found(browser, "header [data-copy]")[0].click()
    first, second = browser.execute_script("return window.copied")
    assert "SIGSEGV" in second
    assert "node01 was fenced" in first
    assert "SIGSEGV" not in first


def test_the_url_preserves_the_incident(browser, address):
    opened(browser, address)
    choose(browser, 1)
    assert "incident=1" in browser.current_url
    browser.refresh()
    assert shown(browser) == ["Incident 1"]
    choose(browser, 2)
    assert "incident=" not in browser.current_url


def test_a_link_to_a_finding_opens_its_incident(browser, address):
    opened(browser, f"{address}#finding-2")
    assert shown(browser) == ["Incident 1"]


def test_without_scripts_all_incidents_are_there(no_scripts, address):
    no_scripts.get(address)
    assert shown(no_scripts) == ["Incident 2", "Incident 1"]
    assert len(seen(no_scripts, ".incident .lanes")) == 2
    assert seen(no_scripts, ".view") == found(no_scripts, ".view")


@pytest.mark.parametrize(("choice", "printed"), [("answer", 1), ("all", 2)])
def test_the_other_incidents_are_printed_on_request(browser, address, choice, printed):
    opened(browser, address)
    on_paper(browser, choice)
    media(browser, kind="print")
    assert len(seen(browser, HEADLINES)) == printed


def test_paper_has_the_chosen_view_and_all_that_is_down(browser, tmp_path):
    with data_of(two_down(tmp_path)) as data:
        opened(browser, write_report(report_on(data), tmp_path / "page").as_uri())
    assert len(seen(browser, HEADLINES)) == 1
    go_to(browser, "inputs")
    media(browser, kind="print")
    assert len(seen(browser, HEADLINES)) == len(seen(browser, ".remedy")) == len(seen(browser, ".lanes")) == 2
    assert [view.get_attribute("id") for view in seen(browser, ".view")] == ["verdict", "inputs"]


@pytest.mark.in_turns
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_axe_finds_nothing_in_any_view(browser, address, scheme):
    media(browser, scheme)
    opened(browser, address)
    browser.set_script_timeout(120)
    browser.execute_script(AXE)
    for view in ("verdict", "overview", "cluster", "inputs", "postmortem"):
        go_to(browser, view)
        assert browser.execute_async_script(RUN) == []
