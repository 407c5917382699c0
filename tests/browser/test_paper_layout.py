"""What belongs together stays together on paper, and no label covers another."""

import re
from collections import defaultdict
from datetime import UTC, datetime, timedelta
from itertools import pairwise

import pytest

from ha_report.diagnosis.engine import findings_of
from tests.browser.pages import on_paper, opened, page_of
from tests.browser.takeaways import pdf_of, read_pdf
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.browser
MIDNIGHT = datetime(2026, 11, 23, tzinfo=UTC)
RESULTS = (("start", "ok"), ("monitor", "not running"), ("stop", "ok"), ("start", "ok"))
WORD = r'<word xMin="([\d.]+)" yMin="([\d.]+)" xMax="([\d.]+)" yMax="[\d.]+">([^<]*)</word>'
# Gives a table a page that has room for its head, and none for its first row.
PUSH_TABLE_DOWN = """
const table = document.getElementById('failures-table'), spacer = document.createElement('div');
Object.assign(spacer.style, {height: 'calc(100vh - 40px)', breakBefore: 'page'});
table.before(spacer);
"""


def page_of_restart(folder, begin, step_s):
    """Return the page of a failed monitor and a restart, whose lines are `step_s` apart."""
    lines = (
        f"{(begin + timedelta(seconds=number * step_s)).isoformat()} oak pacemaker-controld[9]: notice: "
        f"Result of {operation} operation for web on oak: {result}\n"
        for number, (operation, result) in enumerate(RESULTS)
    )
    (folder / "messages").write_text("".join(lines))
    with data_of(folder / "messages") as data:
        return page_of((data, findings_of(data)), folder / "page")


def gaps_between_labels(pdf):
    """Return the points between neighbours in each line that has only dates and times."""
    lines = defaultdict(list)
    for page, text in enumerate(read_pdf(pdf, "pdftotext", "-bbox", "-", "-").split("<page ")):
        for left, top, right, word in re.findall(WORD, text):
            lines[page, top].append((float(left), float(right), word))
    axes = [sorted(line) for line in lines.values() if all(re.fullmatch(r"[\d:.-]{5,}", word) for *_, word in line)]
    return [after[0] - before[1] for axis in axes for before, after in pairwise(axis) if ":" in before[2]]


@pytest.mark.parametrize(("step_s", "zone", "hours_before"), [(9, "cluster", 0), (9, "+09:00", 9), (100, "+09:00", 9)])
def test_the_labels_of_an_axis_stand_apart_around_midnight(browser, tmp_path, step_s, zone, hours_before):
    begin = MIDNIGHT - timedelta(hours=hours_before, seconds=2 * step_s)
    opened(browser, f"{page_of_restart(tmp_path, begin, step_s)}#zone={zone}")
    assert min(gaps_between_labels(pdf_of(browser))) > 6


def test_the_head_of_a_table_is_not_left_at_the_foot_of_a_page(browser, tmp_path):
    opened(browser, page_of_restart(tmp_path, MIDNIGHT, 9))
    on_paper(browser, "all")
    browser.execute_script(PUSH_TABLE_DOWN)
    leaves = read_pdf(pdf_of(browser), "pdftotext", "-", "-").split("\f")
    assert ["not running" in leaf for leaf in leaves if "Operation\n" in leaf] == [True]
