"""The page of a fleet: its figures agree, and a cause leads to a bundle that has it."""

import shlex
import shutil

import pytest
from click.testing import CliRunner

from ha_report import demo
from ha_report.commands.main import main
from tests.browser.pages import found, opened, texts
from tests.browser.takeaways import letters, paper_text
from tests.fleet.indexing import index

pytestmark = pytest.mark.browser


def written(folder, name, *options):
    done = CliRunner().invoke(main, ["fleet", "report", str(folder / "index"), "-o", str(folder / name), *options])
    assert done.exit_code == 0, done.output
    return (folder / name / "index.html").as_uri()


@pytest.fixture(scope="module")
def fleet(tmp_path_factory):
    """The index of two bundles of one cluster, with different causes.  Their paths have a space."""
    folder = tmp_path_factory.mktemp("fleet")
    bundles = [folder / f"Customer {name}" for name in ("outage", "morning")]
    for bundle in bundles:
        source = demo.path(bundle.name.split()[1])
        (shutil.copytree if source.is_dir() else shutil.copy)(source, bundle)
    index(folder / "index", *bundles)
    return folder


@pytest.fixture(scope="module")
def address(fleet):
    return written(fleet, "page", "--reports", "3")


def column(browser, section, label):
    script = "return [...document.querySelectorAll(arguments[0])].map((it) => it.textContent.trim())"
    return browser.execute_script(script, f"[aria-labelledby={section}] td[data-label='{label}']")


def test_the_figures_agree_on_the_screen_and_are_all_on_paper(each_browser, address):
    each_browser.get(address)
    [headline], [cause] = texts(each_browser, "h1"), column(each_browser, "trend", "Most often")
    assert headline.endswith(f"most often: {cause}.")
    errors = sum(map(int, column(each_browser, "causes", "Times")))
    assert column(each_browser, "trend", "Errors") == column(each_browser, "worst", "Errors") == [str(errors)]
    assert found(each_browser, ".trend text")[-1].text == "Dec 2026"
    paper = letters(paper_text(each_browser))
    assert "mostoften" + letters(cause) in paper
    assert paper.count("dec2026") == 2  # the chart, and its folded table


def test_each_cause_leads_to_a_report_that_has_it(each_browser, address):
    each_browser.get(address)
    links = [link.get_attribute("href") for link in found(each_browser, ".names a")]
    examples = column(each_browser, "causes", "For example")
    assert len(set(links)) == 2
    for link, example in zip(links, examples, strict=True):
        opened(each_browser, link)
        assert example in each_browser.execute_script("return haReport.block('report-data').then(JSON.stringify)")


def test_the_command_for_a_bundle_without_a_report_names_that_bundle(browser, fleet):
    browser.get(written(fleet, "bare", "--reports", "0"))
    commands = {tuple(shlex.split(text)) for text in texts(browser, "td code.path")}
    assert commands == {("ha-report", "analyze", str(fleet / f"Customer {name}")) for name in ("outage", "morning")}


def test_a_period_without_bundles_is_not_called_free_of_failures(browser, fleet):
    browser.get(written(fleet, "empty", "--from", "2031-01-01T00:00:00Z"))
    assert texts(browser, "main") == ["The index has no readable bundle from 2031-01-01 00:00 UTC."]
