"""The search of the events as a reader uses it: fields, quotes and minus, an address to share, and the keys."""

import pytest
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import WebDriverWait

from tests.browser.pages import found, lines, seen, with_logs
from tests.browser.table_filters import choose, counted, search

pytestmark = pytest.mark.browser


def pressed(browser, *keys):
    for key in keys:
        browser.switch_to.active_element.send_keys(key)


@pytest.mark.parametrize(
    ("words", "wanted", "unwanted"),
    [
        ("node:node02", ["node02"], []),
        ("severity:error", ["error"], []),
        ("-severity:notice", ["error"], []),
        ("operation -kind:operation", ["operation"], ["operation-result"]),
        ('"Result of start"', ["Result of start"], []),
        ('"result of start" -node:"node01"', ["node02"], ["node01 "]),
        ("file:pacemaker.log resource:r_ip", ["pacemaker.log"], []),
    ],
)
def test_fields_quotes_and_minus_narrow_the_search(browser, pages, words, wanted, unwanted):
    with_logs(browser, pages["one failed start"])
    search(browser, "events-table", words)
    shown = lines(browser)
    assert 0 < len(shown) < 22
    assert all(word in line for line in shown for word in wanted)
    assert not any(word in line for line in shown for word in unwanted)


def test_a_whole_name_finds_no_longer_one(browser, pages):
    with_logs(browser, pages["5,000 events"])
    search(browser, "events-table", "node:node0")
    many = counted(browser, "events-table")
    search(browser, "events-table", "node:node03")
    assert counted(browser, "events-table") == "714 of 5,000"
    assert many == "5,000 of 5,000"


def test_a_field_that_is_being_typed_hides_nothing(browser, pages):
    with_logs(browser, pages["one failed start"])
    search(browser, "events-table", "r_ip")
    before = counted(browser, "events-table")
    for unfinished in ("r_ip -", "r_ip -node:", "r_ip kind:"):
        search(browser, "events-table", unfinished)
        assert counted(browser, "events-table") == before


def test_what_was_searched_is_marked(browser, pages):
    with_logs(browser, pages["one failed start"])
    search(browser, "events-table", "R_IP -quorum kind:operation")
    assert {mark.text for mark in seen(browser, "#events-table mark")} == {"r_ip"}


def test_the_url_preserves_the_search_and_filters(browser, pages):
    with_logs(browser, pages["one failed start"])
    search(browser, "events-table", '"on node02"')
    choose(browser, "events-table", "node", "node02")
    choose(browser, "events-table", "severity", "error")
    WebDriverWait(browser, 5).until(lambda it: "severity:error" in it.current_url)
    shown, address = lines(browser), browser.current_url
    assert "node:node02" in address
    browser.get("about:blank")
    with_logs(browser, address)
    assert lines(browser) == shown
    [clear] = seen(browser, ".filters[data-for=events-table] [data-clear]")
    clear.click()
    WebDriverWait(browser, 5).until(lambda it: "#" not in it.current_url)


def test_two_keys_go_from_failure_to_failure_and_back(browser, pages):
    with_logs(browser, pages["334 repeats"])
    pressed(browser, "j")
    [first] = [row.text for row in seen(browser, ".events tr.target")]
    pressed(browser, "j")
    [second] = [row.text for row in seen(browser, ".events tr.target")]
    assert first != second
    pressed(browser, "k")
    assert [row.text for row in seen(browser, ".events tr.target")] == [first]


def test_shortcuts_are_ignored_while_typing(browser, pages):
    with_logs(browser, pages["334 repeats"])
    field = browser.find_element(By.CSS_SELECTOR, ".filters[data-for=events-table] [data-filter=text]")
    field.send_keys("jk?")
    assert field.get_attribute("value") == "jk?"
    assert seen(browser, "dialog, .events tr.target") == []


def test_a_question_mark_opens_the_help_which_can_disable_shortcuts(browser, pages):
    with_logs(browser, pages["334 repeats"])
    pressed(browser, "?")
    [dialog] = seen(browser, "dialog")
    assert "next and previous failure" in dialog.text
    found(browser, "#keys-on")[0].click()
    pressed(browser, Keys.ESCAPE)
    assert seen(browser, "dialog") == []
    pressed(browser, "j")
    assert seen(browser, ".events tr.target") == []
