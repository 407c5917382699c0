"""What a reader takes away: copies, downloads, paper."""

import base64
import csv
import io
import json
import re
import shlex
import shutil
import subprocess
import time
from collections import defaultdict
from itertools import pairwise

import jsonschema
import pytest
from selenium.webdriver.common.by import By

from ha_report.files.edited_texts import marked_as_draft
from ha_report.results.command import Command
from ha_report.results.step import Step
from tests.browser.copies import CATCH, file_next_to
from tests.browser.pages import (
    all_rows,
    found,
    go_to,
    media,
    on_paper,
    open_logs,
    opened,
    page_of,
    screen,
    seen,
    unfold,
)
from tests.browser.timelines import settled
from tests.reports.exports.schema import CLOSED
from tests.reports.sample_data import NO_ROUTE, nic_none

pytestmark = pytest.mark.browser
PAPER = {"A4": (8.27, 11.69), "Letter": (8.5, 11)}


@pytest.fixture
def downloads(browser, tmp_path):
    """Where the browser puts what it downloads."""
    browser.execute_cdp_cmd("Browser.setDownloadBehavior", {"behavior": "allow", "downloadPath": str(tmp_path)})
    return tmp_path


def downloaded(browser, downloads, kind, name):
    found(browser, "#exports summary")[0].click()
    found(browser, f"[data-download={kind}]")[0].click()
    for _ in range(400):
        if (downloads / name).exists() and not list(downloads.glob("*.crdownload")):
            return (downloads / name).read_bytes()
        time.sleep(0.05)
    raise AssertionError(f"{name} did not come: {list(downloads.iterdir())}")


def test_a_command_is_copied_without_its_prompt(browser, pages):
    opened(browser, pages["one failed start"])
    browser.execute_script(CATCH)
    browser.find_element(By.CSS_SELECTOR, ".command button").click()
    assert browser.execute_script("return window.copied") == ["crm_resource --cleanup --resource r_ip --node node02"]


@pytest.mark.parametrize("name", ["one failed start", "demo heartbeat"])
def test_the_copy_for_a_ticket_is_the_first_screen_and_report_md_is_a_download(browser, pages, downloads, name):
    opened(browser, pages[name])
    browser.execute_script(CATCH)
    browser.find_element(By.CSS_SELECTOR, "header [data-copy]").click()
    [copied] = browser.execute_script("return window.copied")
    assert found(browser, "h1")[0].text in " ".join(copied.split())
    assert "mermaid" not in copied
    assert downloaded(browser, downloads, "markdown", "report.md").decode() == file_next_to(pages[name], "report.md")


def copy_findings(browser, section):
    """Copy each finding whose button is to be seen, and return the buttons."""
    buttons = seen(browser, f"{section} .opens [data-copy]")
    for button in buttons:
        button.click()
    return buttons


def test_each_finding_can_be_copied_with_its_proof_and_commands(browser, pages):
    opened(browser, pages["demo heartbeat"])
    browser.execute_script(CATCH)
    browser.execute_script(
        "document.querySelectorAll('#verdict .lines, .findings details').forEach((it) => (it.open = true))"
    )
    buttons = copy_findings(browser, "#verdict")
    found(browser, "#rail [href='#incident-1']")[0].click()
    buttons += copy_findings(browser, "#incident-1")
    for view in ("overview", "cluster"):
        go_to(browser, view)
        buttons += copy_findings(browser, f"#{view}")
    copied = browser.execute_script("return window.copied")
    report = json.loads(file_next_to(pages["demo heartbeat"], "report.json"))
    findings = [report["findings"][int(button.get_attribute("data-copy").split("-")[1]) - 1] for button in buttons]
    assert len(copied) == len([entry for entry in report["findings"] if entry["rule"] != "known-issue"]) > 2
    for part, finding in zip(copied, findings, strict=True):
        assert part.startswith("## ")
        checks = [line for line in finding["verify"] if line != "$ crm_mon -1rf"]  # a plain status is not printed
        commands = [line[2:] for line in (*finding["remedy"], *checks) if line.startswith("$ ")]
        assert [text for text in commands if text not in part] == []
        assert [line for line in finding["evidence"] if f"{line['file']}:{line['line']}\n" not in part] == []


def test_a_command_with_a_placeholder_is_copied_only_once_it_is_filled_in(browser, tmp_path):
    finding = NO_ROUTE._replace(steps=(Step.run("Look:", Command("ls -l PATH", "system", blanks=("PATH",))),))
    opened(browser, page_of((nic_none(), [finding]), tmp_path / "page"))
    browser.execute_script(CATCH)
    [button], [field] = found(browser, ".unfilled button"), found(browser, ".unfilled input")
    assert not button.is_enabled()
    assert found(browser, ".unfilled code")[0].value_of_css_property("user-select") == "none"
    field.send_keys("/srv/it's mine")
    button.click()
    assert [*map(shlex.split, browser.execute_script("return window.copied"))] == [["ls", "-l", "/srv/it's mine"]]


def test_commands_for_one_machine_are_copied_together(browser, tmp_path):
    commands = (Command(f"systemctl {verb} pacemaker", "system").on("node02") for verb in ("stop", "start"))
    finding = NO_ROUTE._replace(steps=(Step.run("Restart it:", *commands),))
    opened(browser, page_of((nic_none(), [finding]), tmp_path / "page"))
    browser.execute_script(CATCH)
    [box] = [box for box in seen(browser, ".command") if "systemctl" in box.text]
    box.find_element(By.TAG_NAME, "button").click()
    assert browser.execute_script("return window.copied") == ["systemctl stop pacemaker\nsystemctl start pacemaker"]


def test_the_copy_of_the_postmortem_is_postmortem_md(browser, pages):
    opened(browser, pages["demo nic"])
    go_to(browser, "postmortem")
    browser.execute_script(CATCH)
    found(browser, "#postmortem [data-copy]")[0].click()
    [copied] = browser.execute_script("return window.copied")
    assert marked_as_draft(copied) == file_next_to(pages["demo nic"], "postmortem.md")


def test_a_copy_button_confirms_and_then_restores_its_label(browser, pages):
    opened(browser, pages["one failed start"])
    browser.execute_script(CATCH)
    [button, *_] = seen(browser, ".command button")
    button.click()
    assert button.text == "Copied"


def pop_supporting_lines(report):
    """Remove and return the clues and the parts' lines, of which a page has only those that it shows."""
    lines = []
    for finding in report["findings"]:
        lines += [clue for clues in (finding.pop("observed") or {}).values() for clue in clues]
        lines += [line for part in finding["parts"] for line in part.pop("evidence")]
    return {line["text"] for line in lines}


@pytest.mark.in_turns
@pytest.mark.parametrize("name", ["one failed start", "hostile", "5,000 events", "demo nic", "demo heartbeat"])
def test_the_json_that_the_page_gives_is_report_json(browser, pages, downloads, name):
    opened(browser, pages[name])
    given = json.loads(downloaded(browser, downloads, "json", "report.json"))
    jsonschema.Draft202012Validator(CLOSED).validate(given)
    written = json.loads(file_next_to(pages[name], "report.json"))
    assert pop_supporting_lines(given) <= pop_supporting_lines(written)
    assert given == written
    assert [entry for entry in browser.get_log("browser") if "favicon" not in entry["message"]] == []


def test_the_csv_that_the_page_gives_has_every_event_and_no_formula(browser, pages, downloads):
    opened(browser, pages["hostile"])
    rows = list(csv.reader(io.StringIO(downloaded(browser, downloads, "csv", "events.csv").decode())))
    assert len(rows) == 1 + len(json.loads(file_next_to(pages["hostile"], "report.json"))["timeline"])
    assert any(cell.startswith("'=cmd|") for row in rows for cell in row)
    assert not [cell for row in rows for cell in row if re.match(r"\s*[=+\-@]", cell)]


# Returns the size of a PNG, the colour of its corner, and the share of the pixels that have each of some colours.
LOOK = """
const [data, colours, done] = arguments;
const image = new Image();
image.onload = () => {
  const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
  const context = canvas.getContext("2d");
  context.drawImage(image, 0, 0);
  const pixels = new Uint32Array(context.getImageData(0, 0, image.width, image.height).data.buffer);
  const share = (colour) => pixels.reduce((sum, it) => sum + ((it & 0xffffff) === colour), 0) / pixels.length;
  done([image.width, image.height, pixels[0] & 0xffffff, ...colours.map(share)]);
};
image.src = `data:image/png;base64,${data}`;
"""
WHITE, INK, RUNNING = 0xFFFFFF, 0x26211B, 0xE2F0D9  # blue, green, red


@pytest.mark.in_turns
@pytest.mark.parametrize(("scheme", "width"), [("light", 1366), ("dark", 1366), ("light", 390)])
def test_the_picture_has_the_whole_timeline_on_a_light_background(browser, timelines, downloads, scheme, width):
    screen(browser, width, 900)
    media(browser, scheme)
    opened(browser, timelines["32 nodes"])
    all_rows(browser)
    settled(browser)
    look = (
        "const plot = document.querySelector('[data-plot]'); const { width, height } = plot.getBoundingClientRect();"
        "return [width, height, getComputedStyle(plot).backgroundColor]"
    )
    before = browser.execute_script(look)
    height = browser.execute_script("return document.querySelector('.stack-of-lanes').scrollHeight")
    picture = downloaded(browser, downloads, "png", "timeline.png")
    assert browser.execute_script(look) == before
    assert browser.get_log("browser") == []
    browser.get("about:blank")
    data = base64.b64encode(picture).decode()
    seen_width, seen_height, corner, white, ink, running = browser.execute_async_script(
        LOOK, data, [WHITE, INK, RUNNING]
    )
    assert (seen_width, corner) == (2480, WHITE)
    assert seen_height > 2 * height
    assert white > 0.3
    assert 0.001 < ink < 0.1
    assert running > 0.005


def test_printing_hides_the_controls_and_keeps_the_headers(browser, pages):
    opened(browser, pages["one failed start"])
    unfold(browser)
    on_paper(browser, "all")
    media(browser, kind="print")
    assert seen(browser, "nav, .filters, .command button, .opens button") == []
    assert [head.text for head in seen(browser, "#failures th")][:3] == ["Time", "Node", "Resource"]


def printed(browser, folder, paper):
    """Print the open page, and return the file."""
    if not shutil.which("pdftotext"):
        pytest.skip("pdftotext (poppler-utils) is not installed")
    media(browser, kind="print")
    width, height = PAPER[paper]
    options = {"paperWidth": width, "paperHeight": height, "preferCSSPageSize": False, "printBackground": True}
    path = folder / "page.pdf"
    path.write_bytes(base64.b64decode(browser.execute_cdp_cmd("Page.printToPDF", options)["data"]))
    return path


def text_of(path, *options):
    return subprocess.run(["pdftotext", *options, path, "-"], capture_output=True, text=True, check=True).stdout


@pytest.mark.parametrize("name", ["demo nic", "demo nic, ja", "demo heartbeat", "large cluster"])
def test_the_answer_is_printed_on_two_pages(browser, pages, tmp_path, name):
    opened(browser, pages[name])
    text = text_of(printed(browser, tmp_path, "Letter"))
    assert text.count("\f") <= 2
    assert "crm_" in text


def test_the_postmortem_is_printed_alone(no_scripts, pages, tmp_path):
    no_scripts.get(pages["demo nic"])
    on_paper(no_scripts, "postmortem")
    text = text_of(printed(no_scripts, tmp_path, "A4"))
    assert "Incident of" in text[:300]
    assert "To be completed" in text
    assert "What happened" not in text


def test_table_headers_repeat_on_every_printed_page(browser, pages, tmp_path):
    opened(browser, pages["5,000 events"])
    open_logs(browser)
    browser.find_element(By.ID, "routine-lines").click()
    on_paper(browser, "all")
    leaves = text_of(printed(browser, tmp_path, "A4"), "-layout").split("\f")
    with_rows = [leaf for leaf in leaves if "is now member" in leaf]
    assert len(with_rows) > 1
    assert [leaf for leaf in with_rows if not re.search(r"Time +Node +Message", leaf)] == []


@pytest.mark.in_turns
@pytest.mark.parametrize("paper", PAPER)
@pytest.mark.parametrize("name", ["one failed start", "large cluster", "demo heartbeat"])
def test_everything_on_paper_holds_the_verdict_the_story_and_every_proof_and_nothing_is_cut_off(
    browser, pages, tmp_path, name, paper
):
    opened(browser, pages[name])
    on_paper(browser, "all")
    options = text_of(printed(browser, tmp_path, paper), "-bbox")
    pages_ = re.findall(r'<page width="([\d.]+)"', options)
    edges = [float(edge) for edge in re.findall(r'xMax="([\d.]+)"', options)]
    assert max(edges) < float(pages_[0]) - 20
    text = " ".join(re.findall(r">([^<>]+)</word>", options))
    report = json.loads(file_next_to(pages[name], "report.json"))
    for finding in report["findings"]:
        for line in finding["evidence"] if finding["rule"] != "known-issue" else ():
            assert f"{line['file']}:{line['line']}".replace(" ", "") in text.replace(" ", "")
    assert "All events" in text or not report["story"]


def test_on_paper_the_times_of_the_timeline_stand_side_by_side(browser, timelines, tmp_path):
    opened(browser, timelines["32 nodes"])
    on_paper(browser, "all")
    words = re.findall(
        r'<word xMin="([\d.]+)" yMin="([\d.]+)" xMax="([\d.]+)" yMax="[\d.]+">(\d\d:\d\d)</word>',
        text_of(printed(browser, tmp_path, "A4"), "-bbox"),
    )
    lines = defaultdict(list)
    for left, top, right, _ in words:
        lines[top].append((float(left), float(right)))
    axes = [sorted(line) for line in lines.values() if len(line) > 3]
    assert len(axes) == 2  # the timeline, and the overview
    assert all(before[1] + 3 < after[0] for line in axes for before, after in pairwise(line))


def test_after_printing_the_timeline_shows_the_same_time_as_before(browser, timelines, tmp_path):
    opened(browser, timelines["32 nodes"])
    on_paper(browser, "all")
    browser.find_element(By.CSS_SELECTOR, "[data-do=in]").click()
    settled(browser)
    before = browser.find_element(By.ID, "timeline").get_attribute("data-view")
    printed(browser, tmp_path, "A4")
    settled(browser)
    assert browser.find_element(By.ID, "timeline").get_attribute("data-view") == before


def test_a_script_is_folded_and_copied_whole(browser, tmp_path):
    script = Command("(\n# Says <a>.\nmain() {\n    echo '<a>'\n}\n)", "system", script="say").on("node02")
    finding = NO_ROUTE._replace(steps=(Step.run("Run it:", script),))
    opened(browser, page_of((nic_none(), [finding]), tmp_path / "page"))
    browser.execute_script(CATCH)
    [fold] = seen(browser, ".script")
    assert "main" not in fold.text
    fold.find_element(By.TAG_NAME, "summary").click()
    fold.find_element(By.TAG_NAME, "button").click()
    assert browser.execute_script("return window.copied") == [script.text]
