"""Incidents from the field, held against their `expect.json`.  tests/data/known_misses.txt lists those that are not right yet."""

import json
import runpy
from functools import cache

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.errors import UserError
from ha_report.reading import read_incident
from ha_report.times import named_zone
from reports import json_report
from reports.build_report import build_report
from tests.conftest import ROOT, SHARED

_LINES = (ROOT / "tests/data/known_misses.txt").read_text().splitlines()
KNOWN_MISSES = dict(line.split() for line in _LINES if not line.startswith("#"))
CASES = sorted(path.parent.relative_to(SHARED / "field").as_posix() for path in SHARED.glob("field/*/*/expect.json"))


@cache
def scorer():
    return runpy.run_path(str(SHARED / "score_causes.py"))


def report_on(case, options):
    zone = named_zone(options[options.index("--timezone") + 1]) if "--timezone" in options else None
    try:
        with read_incident([str(case / "in")], zone, lambda _line: None, jobs=1) as (incident, _problems):
            report = build_report(incident, findings_of(incident), version="0")
    except UserError:
        return scorer()["NO_REPORT"]
    assert report.verdict.finding in (None, *report.findings[:1])
    return json.loads(json.dumps(json_report.without_events(report)))


@pytest.mark.long
@pytest.mark.parametrize("name", CASES)
def test_a_case_is_right_unless_it_is_a_known_miss(field, name):
    expect = json.loads((field / name / "expect.json").read_text())
    result, why = scorer()["verdict"](expect, report_on(field / name, expect.get("options", [])))
    assert result == KNOWN_MISSES.get(name, "right"), why
