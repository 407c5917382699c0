"""The view of the logs and the embedded files, as a reader who doubts the headline uses them."""

import pytest
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select, WebDriverWait

from tests.browser.axe import AXE
from tests.browser.pages import (
    all_rows,
    found,
    lines,
    lines_in_view,
    media,
    open_logs,
    opened,
    resized,
    seen,
    texts,
)
from tests.browser.table_filters import search
from tests.masking.outputs import run
from tests.reports.html.logged import FAILURE, WITH_UNDATED_LOG, line, write_bundle

pytestmark = pytest.mark.browser
DENIED = "#line=node02/journal.log:196"
AXE_ON = "axe.run(arguments[0]).then((it) => arguments[1](it.violations.map(({id, nodes}) => [id, nodes[0].html])))"


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    folder = tmp_path_factory.mktemp("logs") / "page"
    run("demo", "--sample", "outage", folder)
    return (folder / "index.html").as_uri()


def until(browser, condition):
    return WebDriverWait(browser, 10, 0.02).until(lambda _: condition())


def press(browser, *keys):
    for key in keys:
        browser.switch_to.active_element.send_keys(key)


def selected(browser):
    [text] = until(browser, lambda: texts(browser, ".events .target"))
    return text


def test_a_citation_opens_its_line_among_its_neighbours_and_the_facts(browser, address):
    opened(browser, address)
    open_logs(browser)
    search(browser, "events-table", "quorum")
    browser.execute_script("scrollTo(0, 0)")  # the driver does not scroll to a link that is under the sticky header
    seen(browser, ".deciding a")[0].click()
    assert "Permission denied" in selected(browser)
    assert "Started shop.service" in "".join(lines_in_view(browser))
    assert "shop failed to start on node02" in texts(browser, ".landmark .message")
    assert "node01: standby · not running: shop" in texts(browser, "#selected-line")[0]
    until(browser, lambda: "node02 shop[436]: /usr/local" in texts(browser, "#selected-line")[0])
    links = "return haReport.all(':is(#verdict, #story) .place').map((it) => (it.querySelector('a') ?? it).hash)"
    assert {link[:6] for link in browser.execute_script(links)} == {"#line="}


def box_of(browser, element):
    return browser.execute_script("return arguments[0].getBoundingClientRect().toJSON()", element)


@pytest.mark.parametrize(
    "claim", ["#verdict .links .fault a", "#story .error ~ .error a.place", "#timeline .lanes .mark.failed"]
)
def test_the_logs_open_beside_a_claim_and_escape_returns_to_it(browser, address, claim):
    opened(browser, address)
    all_rows(browser)
    link = seen(browser, claim)[0]
    browser.execute_script("arguments[0].scrollIntoView({block: 'center'})", link)
    link.click()
    selected(browser)
    assert "shop failed to start on node02" in "".join(lines_in_view(browser))
    clicked, panel, message = (box_of(browser, it) for it in (link, *seen(browser, "#events, .target .message")))
    assert clicked["right"] <= panel["left"]
    assert all(0 < box["top"] < 768 for box in (clicked, message))
    assert message["width"] > 0.6 * panel["width"]
    press(browser, Keys.ESCAPE)
    assert not found(browser, ".docked")
    assert browser.switch_to.active_element == link


def test_escape_closes_a_menu_before_the_panel(browser, address):
    opened(browser, address)
    seen(browser, "#verdict .links .fault a")[0].click()
    selected(browser)
    found(browser, "#exports summary")[0].click()
    press(browser, Keys.ESCAPE)
    assert not found(browser, ".menu[open]")
    assert found(browser, ".docked")


def test_on_a_phone_the_logs_open_below_the_claim(browser, address):
    opened(browser, address)
    resized(browser, 390, 800)
    [link] = seen(browser, "#verdict .links .fault a")
    link.click()
    selected(browser)
    clicked, panel, row = (box_of(browser, it) for it in (link, *seen(browser, "#events, .events .target")))
    assert 0 < clicked["bottom"] < panel["top"] < row["top"] < 800
    found(browser, "#close-panel")[0].click()
    assert not found(browser, ".docked")


def test_of_two_logs_with_a_line_the_cited_one_is_selected(browser, tmp_path):
    run(
        "analyze",
        write_bundle(tmp_path, {"node01/syslog": FAILURE, "node01/messages": FAILURE}),
        "-o",
        tmp_path / "page",
    )
    address = (tmp_path / "page" / "index.html").as_uri()
    for cited, twin in (("syslog:1", "messages:1"), ("messages:1", "syslog:1")):
        browser.get("about:blank")
        opened(browser, f"{address}#line={cited}")
        assert texts(browser, "#selected-line .place") == [cited, twin]


def test_the_xml_of_a_change_is_folded(browser, tmp_path):
    change = ["Diff: +++ 0.7.0 (null)", "++ /cib/configuration:  <tags>", '++     <tag id="gold"/>', "++   </tags>"]
    logged = [*change, *(f"error: {word} is broken" for word in "abcdefghijkl")]
    log = "".join(line(1, text, "pacemaker-based") for text in logged)
    run("analyze", write_bundle(tmp_path, {"node01/syslog": FAILURE + log}), "-o", tmp_path / "page", "--logs=all")
    opened(browser, (tmp_path / "page" / "index.html").as_uri() + "#line=syslog:1")
    assert "gold" not in "".join(lines(browser))
    [fold] = [it for it in seen(browser, ".events .folded") if it.text == "4 lines of the CIB's XML"]
    fold.click()
    assert "gold" in "".join(lines(browser))


def test_a_search_with_alternatives_finds_the_lines_of_each(browser, address):
    def results(query):
        browser.get("about:blank")
        opened(browser, f"{address}#q={query}")
        return set(lines(browser))

    denied, started = results("denied"), results('"started shop"')
    assert denied
    assert started
    assert results('denied|"started shop"') == denied | started
    assert results("denied|") == denied
    assert results("denied -quorum|permission") == set()


def test_a_search_finds_routine_lines_and_leads_to_their_context(browser, address):
    opened(browser, address)
    assert "04:28:35 – 04:31:48" in " ".join(found(browser, "#keys #logs-held")[0].get_attribute("textContent").split())
    press(browser, "/", "program:systemd reloading", Keys.ENTER)
    result = selected(browser)
    assert all("Reloading" in text for text in lines(browser))
    press(browser, Keys.ENTER)
    assert selected(browser) == result.rpartition(" ")[0]  # a result also names its file
    assert any("Reloading" not in text for text in lines_in_view(browser))


def test_a_search_finds_the_header_of_a_line_and_the_lines_of_files(browser, tmp_path):
    run("analyze", write_bundle(tmp_path, WITH_UNDATED_LOG), "-o", tmp_path / "page", "--logs=nearby")
    address = (tmp_path / "page" / "index.html").as_uri()
    opened(browser, f"{address}#q=billing[9]:")
    [result] = until(browser, lambda: lines(browser))
    assert "hello" in result
    press(browser, "/", "widgets")
    assert texts(browser, "#in-files li") == ["service_logs.txt:5 out of widgets"]
    browser.execute_script(AXE)
    assert browser.execute_async_script(AXE_ON, "#in-files") == []
    seen(browser, "#in-files a")[0].click()
    assert until(browser, lambda: texts(browser, "#file .target code")) == ["out of widgets"]
    browser.get(f"{address}#line=service_logs.txt:2")
    assert "starting" in selected(browser)
    assert not seen(browser, "#file")


def test_hiding_the_clusters_lines_keeps_the_folds_and_the_landmarks(browser, address):
    opened(browser, f"{address}#q=-program:pacemaker")
    assert {"pacemaker" in text for text in texts(browser, ".events .writer")} == {False}
    assert found(browser, ".events .folded")
    assert "shop failed to start on node02" in texts(browser, ".landmark .message")


def test_keys_navigate_and_unfold_and_update_the_url(browser, address):
    opened(browser, address + DENIED)
    press(browser, "n")
    until(browser, lambda: browser.current_url.endswith("journal.log:197"))
    press(browser, "p", *[Keys.ARROW_UP] * 4)
    assert "5 routine lines" in selected(browser)
    press(browser, Keys.ENTER)
    assert "routine lines" not in selected(browser)
    assert "journal.log:" in texts(browser, "#selected-line")[0]
    press(browser, "r")
    assert found(browser, ".events .folded") == []


def test_side_by_side_each_node_has_a_column(browser, address):
    opened(browser, address + DENIED)
    press(browser, "s")
    assert texts(browser, ".events th") == ["Time", "node01", "node02"]
    assert ["denied" in text for text in texts(browser, ".events .target td")] == [False, False, True]


def test_the_timeline_and_the_logs_follow_each_other(browser, address):
    opened(browser, address + DENIED)
    all_rows(browser)
    begin = "return haReport.timeline.view[0]"
    before = browser.execute_script(begin)
    press(browser, Keys.HOME)
    until(browser, lambda: browser.execute_script(begin) < before - 60_000)
    found(browser, "[data-do=all]")[0].send_keys(Keys.ENTER)
    found(browser, "[data-do=moment]")[0].send_keys(Keys.ENTER)
    assert found(browser, ".playhead")[0].get_attribute("aria-valuetext").endswith("04:30:57")
    until(browser, lambda: "shop failed to start" in "".join(lines_in_view(browser)))


def test_a_cited_file_opens_at_its_line_and_compares_with_another_node(browser, address):
    opened(browser, address)
    seen(browser, "#verdict a[href$='node02/paths.txt:3']")[0].click()
    assert until(browser, lambda: texts(browser, "#file .target code"))[0].endswith("/var/lib/shop")
    Select(found(browser, "#file-other")[0]).select_by_value("node01/paths.txt")
    assert "shop" in texts(browser, "#file .target ins mark")
    Select(found(browser, "#file-name")[0]).select_by_value("node02/corosync.conf")
    assert texts(browser, "#file output")[0].startswith("No differences")
    browser.back()
    until(browser, lambda: not seen(browser, "#file"))


def test_lines_are_aligned_across_additions_and_removals(browser, address):
    opened(browser, address)
    pairs = browser.execute_script("return haReport.alignLines([...'abcde'], [...'bXdeY'])")
    assert pairs == [[0, None], [1, 0], [2, 1], [3, 2], [4, 3], [None, 4]]


@pytest.mark.in_turns
@pytest.mark.parametrize(("scheme", "width"), [("light", 1366), ("dark", 360)])
def test_axe_finds_nothing_in_the_logs_or_in_a_comparison(browser, address, scheme, width):
    media(browser, scheme)
    opened(browser, address + DENIED)
    resized(browser, width)
    assert browser.execute_script("return document.documentElement.scrollWidth") <= width
    browser.set_script_timeout(120)
    browser.execute_script(AXE)
    assert browser.execute_async_script(AXE_ON, "#events") == []
    browser.get(f"{address}#line=node02/paths.txt:3")
    Select(until(browser, lambda: seen(browser, "#file-other"))[0]).select_by_index(1)
    assert browser.execute_async_script(AXE_ON, "#file") == []


def test_hostile_text_in_lines_and_files_stays_text(browser, tmp_path):
    hostile = "</script><img src=x onerror=alert(1)>\u202etxt.exe"
    files = {
        "node01/syslog": line(-300, hostile) + FAILURE,
        "node01/corosync.conf": f"totem {{\n  version: 2\n}}\n# {hostile}\n",
    }
    run("analyze", write_bundle(tmp_path, files), "-o", tmp_path / "page", "--logs=nearby")
    address, shown = (tmp_path / "page" / "index.html").as_uri(), hostile.replace("\u202e", "\\u202e")
    opened(browser, f"{address}#q=onerror")
    press(browser, "/", Keys.ENTER)
    assert shown in selected(browser)
    browser.execute_script("document.querySelector('#inputs a[href$=conf]').click()")
    assert f"# {shown}" in until(browser, lambda: texts(browser, "#file code"))
    assert found(browser, "img") == browser.get_log("browser") == []
