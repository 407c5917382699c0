"""A real Chromium or Firefox on pages that were really written; skipped where there is none."""

import pytest

from ha_report import demo
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.reading.read_sources import read_cluster_data
from reports.text.language import LANGUAGES
from tests.browser import driver, gecko
from tests.browser.pages import (
    media,
    page_of,
    screen,
)
from tests.browser.timelines import MADE
from tests.reports.samples import SAMPLES


@pytest.fixture(scope="session")
def pages(tmp_path_factory):
    """The page of each sample incident, those of the demo in every language: name -> address."""
    folder = tmp_path_factory.mktemp("pages")
    written = {}
    for name, make in SAMPLES.items():
        written[name] = page_of(make(), folder / name.replace(" ", "-"))
    for name in demo.SAMPLES:
        with read_cluster_data((str(demo.path(name)),), None, lambda *_: None) as (data, _):
            diagnosed = data, findings_of(data)
            for language in LANGUAGES:
                page = page_of(diagnosed, folder / language / name, language, answers_of)
                written[f"demo {name}" if language == "en" else f"demo {name}, {language}"] = page
    return written


@pytest.fixture(scope="session")
def timelines(tmp_path_factory):
    """The page of each sample that is made for a timeline: name -> address."""
    folder = tmp_path_factory.mktemp("timelines")
    return {name: page_of(make(), folder / name.replace(" ", "-")) for name, make in MADE.items()}


@pytest.fixture(scope="session")
def chromium(tmp_path_factory):
    """One browser for all tests."""
    if not driver.installed():
        pytest.skip("chromium and chromium-driver are not installed")
    logs = {"goog:loggingPrefs": {"browser": "ALL", "performance": "ALL"}}
    browser = driver.started(tmp_path_factory.mktemp("profile"), *driver.NO_TOOLBAR, **logs)
    yield browser
    browser.quit()


@pytest.fixture
def browser(chromium):
    """The browser as it is at first: a wide light screen, scripts on, logs empty."""
    chromium.get("about:blank")
    screen(chromium, 1366, 768)
    media(chromium)
    chromium.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": False})
    for log in ("browser", "performance"):
        chromium.get_log(log)
    return chromium


@pytest.fixture(scope="session")
def firefox(tmp_path_factory):
    """One Firefox for all tests."""
    downloads = tmp_path_factory.mktemp("downloads")
    browser = gecko.started(downloads)
    browser.downloads = downloads
    yield browser
    browser.quit()


@pytest.fixture
def saving_browser(browser, tmp_path_factory):
    """Chromium, with a folder for its `downloads`."""
    browser.downloads = tmp_path_factory.mktemp("downloads")
    behaviour = {"behavior": "allow", "downloadPath": str(browser.downloads)}
    browser.execute_cdp_cmd("Browser.setDownloadBehavior", behaviour)
    return browser


@pytest.fixture(params=["saving_browser", "firefox"], ids=["chromium", "firefox"])
def each_browser(request, chromium):  # noqa: ARG001 -- it keeps these tests in the one process with browsers
    """Chromium and Firefox in turn, for the main paths."""
    browser = request.getfixturevalue(request.param)
    browser.get("about:blank")
    return browser


@pytest.fixture
def no_scripts(browser):
    """The browser with scripts off."""
    browser.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": True})
    return browser
