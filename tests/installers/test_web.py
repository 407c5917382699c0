"""The page of `make web` in Chromium.  The tests share one tab, since Python takes seconds to start there."""

import json
import os
import tarfile
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest

from ha_report import demo
from tests.browser import axe, driver
from tests.browser.pages import found, go_to, media, resized, screen, texts
from tests.browser.takeaways import letters, pdf_of, read_pdf
from tests.installers.drop_page import DropPage
from tests.installers.morning_demo import morning_of_checkout, without_version

pytestmark = [pytest.mark.installers, pytest.mark.long, pytest.mark.browser]

FAILURE = "May  4 10:00:00 {} pacemaker-controld[950]:  notice: Result of start operation for proxy on {}: error\n"
RED, BLUE = FAILURE.format("red", "red"), FAILURE.format("blue", "blue")
ALLOW_LOOPBACK = "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"  # for the servers of these tests
RUN_AXE = """
axe.run({iframes: false, resultTypes: ['violations']}).then(({violations}) => arguments[0](violations));
"""  # tests/browser checks what the frame shows
RESET = """
const element = (id) => document.getElementById(id);
element('close').click();
element('timezone').value = '';
element('language').value = 'en';
element('language').dispatchEvent(new Event('change'));
"""


@pytest.fixture(scope="module")
def tab(downloads, tmp_path_factory):
    logs = {"goog:loggingPrefs": {"browser": "WARNING", "performance": "ALL"}}
    with driver.started(tmp_path_factory.mktemp("profile"), ALLOW_LOOPBACK, **logs) as browser:
        browser.get("about:blank")
        browser.get_log("performance")
        yield DropPage(browser, (downloads / "ha-report.html").as_uri(), tmp_path_factory.mktemp("saved"))


@pytest.fixture
def page(tab, downloads):
    """The start screen.  No test may cause a request, a script error or a breach of the policy."""
    screen(tab.browser, 1366, 768)
    tab.browser.execute_script(RESET)
    yield tab
    events = [json.loads(entry["message"])["message"] for entry in tab.browser.get_log("performance")]
    asked = {event["params"]["request"]["url"] for event in events if event["method"] == "Network.requestWillBeSent"}
    assert {url for url in asked if not url.startswith(("data:", "blob:"))} <= {(downloads / "ha-report.html").as_uri()}
    assert [entry["message"][-300:] for entry in tab.browser.get_log("browser")] == []


def report_of(page):
    with page.in_frame():
        go_to(page.browser, "inputs")
        saved = page.saved('#made-by a[href="report.json"]', "report.json")
        go_to(page.browser, "verdict")
    return json.loads(saved.read_text())


def written(path, text):
    path.parent.mkdir(exist_ok=True)
    path.write_text(text)
    return path


def test_the_report_is_that_of_the_checkout(page, archive_and_report):
    archive, expected = archive_and_report
    page.drop(archive)
    assert not page["message"].is_displayed(), page["message"].text
    assert report_of(page) == expected


def test_it_gives_the_report_of_the_morning_demo(page):
    page.drop(demo.path("morning"))
    assert without_version(report_of(page)) == morning_of_checkout()


def test_a_folder_can_be_dropped_or_chosen(page, archives):
    expected = archives["tar.gz"][1]["findings"][0]["title"]
    page.drop(demo.path("nic"))
    assert report_of(page)["findings"][0]["title"] == expected
    page["close"].click()
    page["folder"].send_keys(str(demo.path("nic")))
    page.wait()
    assert report_of(page)["findings"][0]["title"] == expected


def test_files_of_one_name_are_all_read(page, tmp_path):
    page["files"].send_keys(f"{written(tmp_path / 'a/-log', RED)}\n{written(tmp_path / 'b/-log', BLUE)}")
    page.wait()
    assert {node["name"] for node in report_of(page)["nodes"]} == {"red", "blue"}


def test_a_drop_on_the_report_replaces_it(page, tmp_path):
    page.drop(written(tmp_path / "a/messages", RED))
    shown_at = page.seconds_at("shown")
    page.drop(written(tmp_path / "b/messages", BLUE))
    page.until(lambda: page.seconds_at("shown") > shown_at)
    assert "on blue" in page.frame_text()
    assert "on red" not in page.frame_text()


def test_a_pasted_status_is_read(page):
    status = next(demo.path("nic").rglob("crm_mon.txt")).read_text()
    page["text"].click()
    page.browser.execute_cdp_cmd("Input.insertText", {"text": status})
    page.click("read-text")
    assert "r_ip" in page.frame_text()


def test_the_year_is_that_of_the_file_and_zone_and_language_can_be_chosen(page, tmp_path):
    log = written(tmp_path / "messages", RED)
    os.utime(log, (1_560_000_000, 1_560_000_000))  # June 2019
    page.drop(log)
    page.choose("timezone", "Asia/Tokyo")
    assert report_of(page)["findings"][0]["time"].startswith("2019-05-04T01:00:00")
    page.choose("language", "ja")
    assert "起動" in page.frame_text()
    assert page["close"].text == "閉じる"


def test_the_sample_has_working_links_files_to_save_and_an_audit(page):
    page.click("sample")
    with page.in_frame():
        found(page.browser, "#open-logs")[0].click()
        page.until(lambda: found(page.browser, "#events.docked"))
        found(page.browser, '#events input[type="search"]')[0].send_keys("shop")
        page.until(lambda: "q=shop" in page.browser.execute_script("return location.hash"))
        found(page.browser, ".deciding a")[0].send_keys("\n")
        page.until(lambda: "shop[436]" in found(page.browser, "#selected-line")[0].text)
    assert "/var/lib/shop" in page.saved("#save-page", "outage-report.html").read_text()
    assert "/var/lib/shop" in page.saved("#save-postmortem", "outage-postmortem.md").read_text()
    page.click("audit")
    assert "Measured times against their limits" in page.saved("#save-page", "outage-audit.html").read_text()
    assert not page["save-postmortem"].is_enabled()


def test_the_screen_has_the_lines_of_every_program_and_the_saved_page_does_not(page, tmp_path):
    page.drop(written(tmp_path / "messages", RED + "May  4 10:00:20 red billing[7]: charged Erika\n"))
    with page.in_frame():
        assert "Erika" in page.browser.page_source
    saved = page.saved("#save-page", "messages-report.html").read_text()
    assert "Erika" not in saved
    assert "billing (1)" in saved


def test_an_incident_can_be_chosen(page, tmp_path):
    first = RED + RED.replace("10:00:00", "10:00:09").replace("error", "ok")
    second = BLUE.replace("May  4", "May  6").replace("proxy", "mail")
    page.drop(written(tmp_path / "messages", first + second))
    assert report_of(page)["findings"][0]["resource"] == "mail"
    assert "-05-04 10:00 UTC · proxy" in page["incident"].text
    page.choose("incident", "1")
    assert report_of(page)["findings"][0]["resource"] == "proxy"


def test_the_only_toolbar_saves_the_postmortem_of_the_incident_that_is_shown(page):
    page.drop(demo.path("morning"))
    assert "was fenced" not in page.saved("#save-postmortem", "morning-postmortem.md").read_text()
    with page.in_frame():
        assert not any(control.is_displayed() for control in found(page.browser, "header [data-copy], #exports"))
        found(page.browser, "#rail [href='#incident-1']")[0].click()
    assert "node01 was fenced" in page.saved("#save-postmortem", "morning-postmortem.md").read_text()
    assert "node01 went silent" in page.saved("#save-markdown", "morning-report.md").read_text()
    assert page.saved("#save-picture", "morning-timeline.png").read_bytes().startswith(b"\x89PNG")
    page["ticket"].click()
    page.until(lambda: page["ticket"].text == "Copied")


def paper_of(page):
    return letters(read_pdf(pdf_of(page.browser), "pdftotext", "-", "-"))


def test_the_audit_is_printed_whole_and_stays_as_it_was(page):
    page.click("sample")
    page.click("audit")
    with page.in_frame():
        parts = texts(page.browser, "h1, h2, h3, footer")
    page.browser.execute_script("frames[0].scrollTo(0, 200)")
    paper = paper_of(page)
    assert [part for part in parts if letters(part) not in paper] == []
    assert letters("Zone of the logs") not in paper
    assert page["save"].is_displayed()
    assert page.browser.execute_script("return [frames[0].scrollY, document.querySelectorAll('main').length]") == [
        200,
        1,
    ]


def test_a_printout_is_of_the_chosen_incident_and_has_what_the_menu_says(page):
    page.drop(demo.path("morning"))
    with page.in_frame():
        found(page.browser, "#rail [href='#incident-1']")[0].click()
    assert "node01 went silent" in read_pdf(pdf_of(page.browser), "pdfinfo", "-")
    for choice, has_postmortem in (("postmortem", True), ("answer", False)):
        page["save"].click()
        found(page.browser, f"#on-paper [value={choice}]")[0].click()
        page["save"].click()
        paper = paper_of(page)
        assert letters("node01 went silent") in paper
        assert (letters("For the team to complete") in paper) is has_postmortem


def test_a_redacted_copy_has_all_files_and_no_secret(page, tmp_path):
    login = "May  4 10:00:01 red proxy[7]: login with password=Hunter2Hunter2\n"
    page.drop(written(tmp_path / "red.log", RED + login), written(tmp_path / "blue.log", BLUE))
    with tarfile.open(page.saved("#save-copy", "red-redacted.tar.gz")) as tar:
        red, blue = (tar.extractfile(f"redacted/{name}.log").read().decode() for name in ("red", "blue"))
    assert red.startswith(RED)
    assert "Hunter2" not in red
    assert blue == BLUE


def test_input_past_the_limit_is_refused(page, tmp_path):
    os.truncate(written(tmp_path / "huge", ""), (1 << 30) + 1)
    page.drop(tmp_path / "huge")
    assert "takes up to 1 GB" in page["message"].text


def test_a_binary_journal_names_the_command_that_converts_it(page, tmp_path):
    page.drop(written(tmp_path / "<i>system.journal", "LPKSHHRH" + "\0" * 500))
    assert "<i>system.journal" in page["message"].text
    assert "journalctl --file" in page["message"].text


def test_a_truncated_archive_gives_a_report_and_a_warning(page, archives, tmp_path):
    (tmp_path / "cut.tar.gz").write_bytes(archives["tar.gz"][0].read_bytes()[:-3000])
    page.drop(tmp_path / "cut.tar.gz")
    assert "Some of the input could not be read" in page["message"].text
    assert "r_ip" in page.frame_text()


def test_work_shows_its_progress_and_can_be_cancelled(page, tmp_path):
    page["files"].send_keys(str(written(tmp_path / "long", RED * 300_000)))
    page.until(lambda: page["stage"].text in ("Reading the logs…", "Analysing…"))
    page["cancel"].click()
    assert page["start"].is_displayed()
    page.drop(written(tmp_path / "short", BLUE))
    assert "on blue" in page.frame_text()


def test_the_policy_forbids_connections_also_to_workers(page, unasked_server):
    script = """
    const code = `fetch('${arguments[0]}').then(() => postMessage('sent'), () => postMessage('refused'))`;
    new Worker(`data:text/javascript,${code}`, {type: 'module'}).onmessage = ({data}) => arguments[1](data);
    """
    assert page.browser.execute_async_script(script, unasked_server) == "refused"
    page.browser.get_log("browser")


@pytest.mark.parametrize(("scheme", "width"), [("dark", 360), ("light", 1366)])
def test_it_is_accessible_and_fits_the_screen(page, tmp_path, scheme, width):
    page.browser.execute_script(axe.AXE)
    media(page.browser, scheme)
    for name, text in (("empty", ""), ("messages", RED)):  # a message on the start screen, then a report
        page.browser.execute_script(RESET)
        resized(page.browser, width)
        page.drop(written(tmp_path / name, text))
        assert page.browser.execute_async_script(RUN_AXE) == []
        assert page.browser.execute_script("return document.documentElement.scrollWidth") <= width


def test_it_runs_from_a_static_server(downloads, tmp_path):
    asked = []

    class Handler(SimpleHTTPRequestHandler):
        def log_request(self, *_):
            asked.append(self.path)

    with (
        ThreadingHTTPServer(("127.0.0.1", 0), partial(Handler, directory=downloads)) as server,
        driver.started(tmp_path / "profile", ALLOW_LOOPBACK) as browser,
    ):
        threading.Thread(target=server.serve_forever).start()
        try:
            page = DropPage(browser, f"http://127.0.0.1:{server.server_port}/ha-report.html", tmp_path)
            page.drop(demo.path("outage"))  # a folder is read in another way than from file://
            assert "/var/lib/shop" in page.frame_text()
        finally:
            server.shutdown()
    assert asked == ["/ha-report.html"]
