"""A real Chromium on pages that were really written; skipped where there is none."""

import pytest

from ha_report import demo
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.reading.read_sources import read_cluster_data
from reports.text.language import LANGUAGES
from tests.browser import driver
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


@pytest.fixture
def no_scripts(browser):
    """The browser with scripts off."""
    browser.execute_cdp_cmd("Emulation.setScriptExecutionDisabled", {"value": True})
    return browser
