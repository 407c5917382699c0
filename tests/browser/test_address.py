"""The title, the times and the notices of a page follow its address, and the address follows the reader."""

import re

import pytest
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

from ha_report.commands.main import main
from tests.browser.pages import found, open_logs, opened, screen, seen, texts
from tests.browser.takeaways import pdf_of, read_pdf

pytestmark = pytest.mark.browser
# The texts with a time between 13:00 and 14:00, apart from quoted lines, and from what the timeline draws when it is shown.
WITH_TIMES_IN_UTC = r"""
const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), found = [];
while (walker.nextNode()) {
  const {data, parentElement} = walker.currentNode;
  if (/(?<![:\d])13:\d\d/.test(data) && !parentElement.closest('script, code, q, .message, #timeline-period')) found.push(data);
}
return found;
"""


@pytest.fixture(scope="module")
def morning(tmp_path_factory):
    """A page with two incidents, from 13:50 to 13:59 UTC: a lost node, then a crash."""
    folder = tmp_path_factory.mktemp("morning") / "page"
    main(["analyze", "--quiet", "sample:morning", f"--output={folder}"], standalone_mode=False)
    return (folder / "index.html").as_uri()


def test_the_tab_and_the_pdf_have_the_title_of_the_chosen_incident(browser, morning):
    opened(browser, f"{morning}#incident=1")
    assert browser.title.startswith("node01 went silent between 13:51:24")
    pdf = pdf_of(browser, displayHeaderFooter=True)
    assert re.search(r"^Title: +node01 went silent", read_pdf(pdf, "pdfinfo", "-"), re.MULTILINE)
    leaves = read_pdf(pdf, "pdftotext", "-layout", "-", "-").split("\f")[:-1]
    assert {"node01 went silent" in leaf.strip().splitlines()[0] for leaf in leaves} == {True}
    found(browser, "#rail [href='#incident-2']")[0].click()
    assert "SIGSEGV" in browser.title


def test_no_time_stays_in_the_zone_of_the_cluster(browser, morning):
    opened(browser, f"{morning}#view=overview&incident=1")
    assert browser.execute_script(WITH_TIMES_IN_UTC)
    browser.get("about:blank")
    opened(browser, f"{morning}#view=overview&incident=1&zone=+09:00")
    assert browser.execute_script(WITH_TIMES_IN_UTC) == []
    assert "22:50:22 – 22:59:17 UTC+09:00" in texts(browser, ".overview-head")[0]
    assert "22:51:24" in browser.title


@pytest.mark.parametrize(
    ("address", "notices"),
    [
        ("incident=99", ["This page has no incident 99."]),
        ("line=node02/journal.log:99999", ["This page does not contain node02/journal.log:99999."]),
        ("line=node02/corosync.conf:99999", ["This page does not contain node02/corosync.conf:99999."]),
        ("incident=1&line=node02/journal.log:13", []),
        ("line=node02/corosync.conf:1", []),
    ],
)
def test_an_address_that_names_what_the_page_lacks_gives_a_notice(browser, morning, address, notices):
    opened(browser, f"{morning}#{address}")
    assert texts(browser, "#not-found p") == notices
    browser.execute_script("document.querySelector(\"#rail [href='#incident-1']\").click()")
    assert texts(browser, "#not-found p") == []


def test_the_address_has_the_search_only_while_the_logs_are_open(browser, morning):
    opened(browser, f"{morning}#q=shop")
    found(browser, "#close-panel")[0].click()
    WebDriverWait(browser, 10).until(lambda it: it.current_url == morning)
    open_logs(browser)
    WebDriverWait(browser, 10).until(lambda it: it.current_url == f"{morning}#q=shop")


def test_a_search_on_a_phone_has_room_for_its_hits_and_the_whole_selected_line(browser, morning):
    screen(browser, 390, 664)
    opened(browser, f"{morning}#incident=1")
    seen(browser, ".deciding a")[0].click()
    script = "return arguments[0].map((it) => document.querySelector(it).getBoundingClientRect())"
    lines, cited = browser.execute_script(script, ["#events-frame", "#events .target"])
    assert lines["top"] <= cited["top"] < cited["bottom"] <= lines["bottom"]
    found(browser, "#events [data-filter=text]")[0].send_keys("node01", Keys.ENTER)
    hits, box, line = browser.execute_script(script, ["#events-frame", "#selected-line", "#selected-line code"])
    assert hits["height"] > 250
    assert box["top"] <= line["top"] < line["bottom"] <= min(box["bottom"], 664)


def test_after_a_download_by_keyboard_the_focus_is_on_save(saving_browser, morning):
    opened(saving_browser, morning)
    [save] = found(saving_browser, "#exports summary")
    save.send_keys(Keys.ENTER)
    found(saving_browser, "[data-download=markdown]")[0].send_keys(Keys.ENTER)
    WebDriverWait(saving_browser, 20).until(lambda it: (it.downloads / "report.md").exists())
    assert saving_browser.switch_to.active_element == save
