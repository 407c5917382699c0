"""What people see of some incidents, kept in a file that is read in a diff like code.

`make findings` writes tests/data/views.txt anew.  Read what changed in it before you commit it.
"""

import re
import sys

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.views.build_report import build_report
from reports.html import page
from reports.markdown import ticket
from reports.terminal import full_view
from tests.reports.html.page_text import of_class, text_lines, timeline_lines, tree_of
from tests.support.cluster_data import DATA, copied, data_of

pytestmark = pytest.mark.bulk

RECORDED = DATA.with_name("views.txt")
# The views of each case that show something that those of the others do not.
CASES = {
    "daemon-died/positive-hung": ("timeline",),
    "daemon-unanswering/positive": ("terminal", "report.md"),
    "fencing-failed/positive-heartbeat": ("terminal", "timeline"),
    "network-link-lost/positive": ("timeline",),
    "network-link-lost/positive-fenced": ("terminal", "report.md", "timeline"),
    "network-link-lost/positive-ping": ("terminal", "timeline"),
    "node-lost/positive-two": ("report.md", "page", "timeline"),
    "promote-failed/positive": ("terminal", "report.md", "page", "timeline"),
    "quorum-device-silent/near-miss": ("terminal", "report.md", "page"),
    "remote-connection-failed/positive": ("terminal", "page", "timeline"),
    "split-brain/positive": ("terminal", "timeline"),
    "start-refused/positive": ("terminal", "report.md", "page", "timeline"),
    "stop-failed/positive-fenced": ("report.md", "timeline"),
    "unexplained/positive-repeated-record": ("terminal", "page", "timeline"),
}
# Classes and ids of the long parts of the page: further lines of proofs, routine events, advice, bugs, the configuration.
LONG_PARTS = {"lines", "routine", "advice", "bugs", "settings", "timeline", "brief", "tools", "still"}
YEAR = re.compile(r"\b20\d\d(?=-\d\d-\d\d)")  # many files have no year, and get the latest that fits


def timelines(tree):
    """Yield the timelines under the headlines, then the whole one and its legend."""
    for lanes in of_class(tree, "lanes"):
        yield f"({lanes.get('aria-label', 'The whole timeline')})"
        yield from timeline_lines(lanes)
    for legend in tree.iterfind(".//div[@id='timeline']/p[@class='legend']"):
        yield from text_lines(legend)


def written(name):
    """Return the views of a case as text."""
    with copied(DATA / name) as folder, data_of(folder) as data:
        report = build_report(data, findings_of(data), version="VERSION", answers=answers_of(data))
    tree = tree_of(page.render(report))
    views = {
        "terminal": full_view.lines(report, colour=False),
        "report.md": ticket.render(report).splitlines(),
        "page": text_lines(tree, LONG_PARTS),
        "timeline": timelines(tree),
    }
    lines = [f"== {name}", *(line for view in CASES[name] for line in (f"-- {view}", *views[view]))]
    return YEAR.sub("YYYY", "\n".join(lines).replace(str(folder), "FOLDER")) + "\n"


@pytest.mark.parametrize("name", CASES)
def test_the_views_match_the_recording(name):
    texts = re.split(r"^(?=== )", RECORDED.read_text(encoding="utf-8"), flags=re.MULTILINE)
    [recorded] = [text for text in texts if text.startswith(f"== {name}\n")]
    assert written(name).rstrip() == recorded.rstrip(), "if the change is right, run: make findings"


if __name__ == "__main__":
    RECORDED.write_text("\n".join(map(written, CASES)), encoding="utf-8")
    sys.exit(0)
