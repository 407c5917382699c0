"""Saves and prints the open page, in either browser."""

import base64
import subprocess
import unicodedata

from selenium.webdriver.common.print_page_options import PrintOptions
from selenium.webdriver.support.ui import WebDriverWait

from tests.browser.pages import found


def saved(browser, kind, name):
    """Download a file from the menu, and return its bytes."""
    path = browser.downloads / name
    path.unlink(missing_ok=True)
    found(browser, "#exports summary")[0].click()
    found(browser, f"[data-download={kind}]")[0].click()

    def is_complete(_):
        is_busy = any(each.suffix in (".crdownload", ".part") for each in path.parent.iterdir())
        return path.exists() and path.stat().st_size and not is_busy

    WebDriverWait(browser, 20, 0.05).until(is_complete)
    return path.read_bytes()


def paper_text(browser, *options):
    """Print on A4 without margins of the browser's own, and return what pdftotext reads with `options`."""
    paper = PrintOptions()
    paper.page_width, paper.page_height = 21, 29.7
    paper.margin_top = paper.margin_bottom = paper.margin_left = paper.margin_right = 0
    if browser.name != "firefox":  # an emulated screen would be printed as one
        browser.execute_cdp_cmd("Emulation.setEmulatedMedia", {"media": ""})
    pdf = base64.b64decode(browser.print_page(paper))
    return read_pdf(pdf, "pdftotext", *options, "-", "-")


def pdf_of(chromium, **options):
    """Print on A4 with the `options` of Chromium's Page.printToPDF."""
    chromium.execute_cdp_cmd("Emulation.setEmulatedMedia", {"media": ""})
    printed = chromium.execute_cdp_cmd("Page.printToPDF", {"paperWidth": 8.27, "paperHeight": 11.69, **options})
    return base64.b64decode(printed["data"])


def read_pdf(pdf, *command):
    """Return what a program of Poppler prints for a PDF on its standard input."""
    return subprocess.run(command, input=pdf, capture_output=True, check=True).stdout.decode()


def letters(text):
    """Return the letters and digits of `text`, which are the same wherever its lines end, and without ligatures."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKC", text).lower()))
