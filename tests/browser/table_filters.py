"""Operates the filters of the page's tables."""

from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select

from tests.browser.pages import found


def choose(browser, table, field, value):
    selector = f".filters[data-for={table}] [data-filter={field}]"
    Select(browser.find_element(By.CSS_SELECTOR, selector)).select_by_value(value)


def counted(browser, table):
    [output] = found(browser, f".filters[data-for={table}] output")
    return output.text


def search(browser, table, words):
    field = browser.find_element(By.CSS_SELECTOR, f".filters[data-for={table}] [data-filter=text]")
    field.send_keys(Keys.CONTROL, "a", Keys.DELETE)
    field.send_keys(words)
