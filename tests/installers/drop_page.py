"""Uses the page of `make web` as a person would; for tests and the benchmark."""

from contextlib import contextmanager

from selenium.webdriver.common.by import By
from selenium.webdriver.support.ui import Select, WebDriverWait

TIMEOUT_S = 300  # on a busy machine
IS_DONE = """
const isShown = (id) => !document.getElementById(id).hidden;
return !isShown('progress') && (isShown('result') || isShown('message'));
"""


class DropPage:
    def __init__(self, browser, address, saved_files):
        """Open the page, and wait until Python has started."""
        self.browser, self.saved_files = browser, saved_files
        browser.execute_cdp_cmd("Browser.setDownloadBehavior", {"behavior": "allow", "downloadPath": str(saved_files)})
        browser.get(address)
        self.until(lambda: self.seconds_at("ready") or browser.execute_script(IS_DONE))
        assert not self["message"].is_displayed(), self["message"].text

    def __getitem__(self, name):
        return self.browser.find_element(By.ID, name)

    def until(self, condition):
        return WebDriverWait(self.browser, TIMEOUT_S, 0.2).until(lambda _: condition())

    def wait(self):
        self.until(lambda: self.browser.execute_script(IS_DONE))

    def seconds_at(self, mark):
        """Return when the page was last "ready", was "given" an input, or had "shown" a result."""
        script = "return performance.getEntriesByName(arguments[0]).at(-1)?.startTime / 1000 || null"
        return self.browser.execute_script(script, f"ha-report:{mark}")

    def drop(self, *paths):
        data = {"items": [], "files": list(map(str, paths)), "dragOperationsMask": 1}
        for step in ("dragEnter", "dragOver", "drop"):
            self.browser.execute_cdp_cmd("Input.dispatchDragEvent", {"type": step, "x": 300, "y": 400, "data": data})
        self.wait()

    def click(self, name):
        self[name].click()
        self.wait()

    def choose(self, name, value):
        Select(self[name]).select_by_value(value)
        self.wait()

    @contextmanager
    def in_frame(self):
        self.browser.switch_to.frame(0)
        try:
            yield
        finally:
            self.browser.switch_to.default_content()

    def frame_text(self):
        return self.browser.execute_script("return frames[0].document.body.innerText")

    def saved(self, selector, name):
        """Click on something, and return the file that the browser saves."""
        path = self.saved_files / name
        path.unlink(missing_ok=True)
        if selector.startswith("#save-"):
            self["save"].click()
        self.browser.find_element(By.CSS_SELECTOR, selector).click()
        self.until(lambda: path.exists() and path.stat().st_size)
        return path
