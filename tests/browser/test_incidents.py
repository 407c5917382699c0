"""Several incidents on one page: tabs with scripts, links without."""

import pytest
from selenium.webdriver.common.keys import Keys

from tests.browser.axe import AXE, RUN
from tests.browser.copies import CATCH, file_next_to
from tests.browser.pages import found, media, on_paper, opened, page_of, seen, texts
from tests.reports.incidents import NO_ROUTE, nic_none
from tests.reports.samples import WEB

pytestmark = pytest.mark.browser
HEADLINES = "#verdict :is(h1, .headline)"


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    return page_of((nic_none(), [WEB, NO_ROUTE]), tmp_path_factory.mktemp("incidents") / "page")


def test_a_tab_shows_its_incident_and_selects_its_time(browser, address):
    opened(browser, address)
    assert texts(browser, HEADLINES) == [WEB.title]
    found(browser, ".incidents a")[1].click()
    assert texts(browser, HEADLINES) == [NO_ROUTE.title]
    assert "02:01:2" in texts(browser, ".selection")[0]
    assert texts(browser, "#story .message")
    browser.switch_to.active_element.send_keys(Keys.ARROW_LEFT)
    assert texts(browser, HEADLINES) == [WEB.title]
    assert texts(browser, "#story .message") == []  # all steps are twenty minutes earlier


def test_the_copy_for_a_ticket_begins_with_the_open_incident(browser, address):
    opened(browser, address)
    browser.execute_script(CATCH)
    for tab in found(browser, ".incidents a"):
        tab.click()
        found(browser, "button.main")[0].click()
    first, second = browser.execute_script("return window.copied")
    assert first == file_next_to(address, "report.md")
    assert second.startswith(f"## {NO_ROUTE.title}\n")
    assert second.endswith(f"\n\n---\n\n{first}")


def test_the_address_keeps_the_tab(browser, address):
    opened(browser, address)
    found(browser, ".incidents a")[1].click()
    assert "incident=2" in browser.current_url
    browser.refresh()
    assert texts(browser, HEADLINES) == [NO_ROUTE.title]
    found(browser, ".incidents a")[0].click()
    assert "incident=" not in browser.current_url


def test_a_link_to_a_finding_opens_its_incident(browser, address):
    opened(browser, f"{address}#finding-2")
    assert texts(browser, HEADLINES) == [NO_ROUTE.title]


def test_without_scripts_all_incidents_are_there(no_scripts, address):
    no_scripts.get(address)
    assert [it.text for it in found(no_scripts, HEADLINES)] == [WEB.title, NO_ROUTE.title]


@pytest.mark.parametrize(("choice", "printed"), [("answer", 1), ("all", 2)])
def test_the_other_incidents_are_printed_on_request(browser, address, choice, printed):
    opened(browser, address)
    on_paper(browser, choice)
    media(browser, kind="print")
    assert len(seen(browser, HEADLINES)) == printed


def test_axe_finds_nothing(browser, address):
    opened(browser, address)
    browser.execute_script(AXE)
    assert browser.execute_async_script(RUN) == []
