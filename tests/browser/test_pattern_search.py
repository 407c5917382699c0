"""Regular expressions in the search of the logs, and text that only looks like one."""

import pytest

from tests.browser.pages import texts, with_logs
from tests.masking.outputs import run
from tests.reports.html.logged import FAILURE, line, write_bundle

pytestmark = pytest.mark.browser
MESSAGES = {
    "a": ("pgsql(db)", "backup failed at 10.0.0.1"),
    "b": ("cron", "restore of pgsql(db)[12] took 42 s"),
    "c": ("cron", "pgsqldb1 has 10x0y0z1 *free (soon"),
}
SEARCH = """
const [words, done] = arguments;
const field = document.querySelector("[data-for=events-table] [data-filter=text]");
field.value = words;
field.dispatchEvent(new Event("input", {bubbles: true}));
const wait = () => (document.querySelector("[aria-busy=true]") ? setTimeout(wait, 10) : done());
wait();
"""
RESULTS = {
    "pgsql.*failed": "a",
    "^RESTORE": "b",
    r"(backup|has|restore)\s(of|failed)": "ab",
    r"took\s\S+\ss|backup": "ab",
    "-pgsql.*failed": "bc",
    "program:^cr.n$": "bc",
    "q*w?": "abc",
    '"pgsql.*failed"': "",
    "pgsql(db)[12]": "b",
    "10.0.0.1": "a",
    "*free": "c",
    "(soon": "c",
    "[unclosed": "",
}


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    folder = tmp_path_factory.mktemp("patterns")
    log = "".join(line(1, f"{text} #{name}", program) for name, (program, text) in MESSAGES.items())
    run("analyze", write_bundle(folder, {"node01/syslog": FAILURE + log}), "-o", folder / "page", "--logs=all")
    return (folder / "page" / "index.html").as_uri()


def results(browser, words):
    browser.execute_async_script(SEARCH, words)
    shown = "".join(texts(browser, ".events .message"))
    return "".join(name for name in MESSAGES if f"#{name}" in shown)


def test_a_term_is_a_pattern_unless_it_is_quoted_invalid_or_logged(browser, address):
    with_logs(browser, address)
    assert {words: results(browser, words) for words in RESULTS} == RESULTS
    assert browser.get_log("browser") == []


def test_the_match_of_a_pattern_with_groups_is_marked_and_the_line_stays_whole(browser, address):
    with_logs(browser, address)
    results(browser, r"(took)\s(\d+)")
    assert texts(browser, ".events mark") == ["took 42"]
    assert MESSAGES["b"][1] in "".join(texts(browser, ".events .message"))


def test_a_pattern_that_would_never_end_is_given_up_and_the_next_one_works(browser, address):
    with_logs(browser, address)
    assert results(browser, r"(.+.?)+timeout") == ""
    assert "took too long" in texts(browser, "#slow-search")[0]
    assert texts(browser, "#no-lines") == []
    assert results(browser, "pgsql.*failed") == "a"
    assert texts(browser, "#slow-search") == []
