"""Takes the pictures in docs/: the page of the sample incident, in Debian's Chromium.  Run `make screenshots`."""
# ruff: noqa: INP001 - a script, no package

import base64
import sys
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from selenium import webdriver

# Python looks for modules in the folder of a script, not in the checkout.
sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from ha_report import demo
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.masked_report import report_on
from reports.write_report import write_report
from tests.browser.driver import started

ROOT = Path(__file__).resolve().parent.parent
PLAIN = ("--hide-scrollbars", "--font-render-hinting=none")
DRAWN_S = 0.5  # until the script has drawn the timeline


class Shot(NamedTuple):
    """One picture."""

    name: str
    width: int
    height: int
    scheme: str = "light"
    language: str = "en"
    fragment: str = ""


SHOTS = (
    Shot("page", 1366, 768),
    Shot("page-dark", 1366, 768, scheme="dark"),
    Shot("page-narrow", 390, 1200),
    Shot("page-ja", 1366, 768, language="ja"),
    Shot("page-logs", 1366, 768, fragment="#line=node02/journal.log:196"),
)


def page_in(language: str, folder: Path) -> str:
    """Return the address of the page of the sample incident in a language."""
    with read_cluster_data((str(demo.path("outage")),), None, lambda *_: None) as (data, _):
        data.sources = ["ha-report-demo"]
        return write_report(report_on(data), folder / language, language=language).as_uri()


def take(browser: webdriver.Chrome, address: str, shot: Shot) -> None:
    """Take one picture."""
    size = {"width": shot.width, "height": shot.height, "deviceScaleFactor": 1, "mobile": shot.width < 500}  # noqa: PLR2004 - a phone
    browser.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", size)
    features = [{"name": "prefers-color-scheme", "value": shot.scheme}]
    browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": features})
    browser.get(address + shot.fragment)
    browser.execute_async_script("haReport.logView.then(() => arguments[0]())")
    time.sleep(DRAWN_S)
    made = browser.execute_cdp_cmd("Page.captureScreenshot", {"format": "png"})
    (ROOT / "docs" / f"{shot.name}.png").write_bytes(base64.b64decode(made["data"]))


def main() -> None:
    """Take all pictures."""
    with tempfile.TemporaryDirectory() as folder:
        browser = started(f"{folder}/profile", *PLAIN)
        try:
            pages = {language: page_in(language, Path(folder)) for language in {shot.language for shot in SHOTS}}
            for shot in SHOTS:
                take(browser, pages[shot.language], shot)
        finally:
            browser.quit()


if __name__ == "__main__":
    main()
