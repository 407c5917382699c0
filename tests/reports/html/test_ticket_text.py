"""The text of "Copy for ticket" proves the cause that it names."""

import re
from pathlib import Path

import pytest

from ha_report import demo
from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from reports.markdown.first_screen import first_screen_text
from reports.text.language import ENGLISH
from tests.reports.sample_data import VERSION
from tests.support.cluster_data import data_of

REMOVED_ADDRESS = Path(__file__).parents[2] / "data/rules/address-removed-outside/positive"


@pytest.mark.parametrize(
    ("source", "words"), [(REMOVED_ADDRESS, "not running"), (demo.path("outage"), "Permission denied")]
)
def test_a_cause_has_one_quoted_line_with_its_place(source, words):
    with data_of(source) as data:
        report = build_report(data, findings_of(data), version=VERSION)
    text = " ".join(first_screen_text(report.in_local_time, ENGLISH).split())
    [(quoted, file, number)] = re.findall(r"“([^”]+)” (\S+):(\d+)", text)
    assert words in quoted
    assert words in (source / file).read_text().splitlines()[int(number) - 1]
