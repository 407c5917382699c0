"""Incidents from the field, held against their `expect.json`.  tests/data/known_misses.txt lists those that are not right yet."""

import json
import runpy
from datetime import timezone
from functools import cache
from itertools import pairwise

import pytest

from ha_report.incident.cluster_config.lookups import primitives_in
from ha_report.incident.requested_window import AskedWindow
from ha_report.placement.cib_at_time import latest_evaluation
from ha_report.reading import read_incident
from reports.exports import report_json
from tests.support.all_cases import FIELD, Diagnosed, each_case, label_of
from tests.support.known_failures import KNOWN_MISSES
from tests.support.paths import SHARED

pytestmark = [pytest.mark.long, pytest.mark.field]

LABELLED = [name for name, folder in FIELD.items() if folder.with_name("expect.json").exists()]


@cache
def scorer():
    return runpy.run_path(str(SHARED / "score_causes.py"))


def explains_state(incident, report):
    """Say whether the first finding is about a service that is down; where no cause is known, about what lasts."""
    down = {
        name for each in report.state.outages if each.trouble == "down" for name in primitives_in(incident, each.name)
    }
    if not down or not any(down.intersection(finding.claim.outages) for finding in report.findings):
        return not down or latest_evaluation(incident) is None  # without a CIB, the files may hold no reason
    first = report.findings[0]
    errors = (each.claim for each in report.findings if each.severity == "error" and not each.claim.is_cause_unknown)
    is_cause_known = any(down.intersection(claim.outages) for claim in errors)
    return bool(down.intersection(first.claim.outages)) or not (is_cause_known or first.claim.over_us)


def report_data(case):
    if case.incident is None:
        return scorer()["NO_REPORT"]
    report, options = case.report, dict(pairwise(label_of(case.name).get("options", [])))
    if "-f" in options or "-t" in options:
        window = AskedWindow(options.get("-f"), options.get("-t"), timezone.utc)
        with read_incident([str(case.folder)], None, lambda _line: None, window) as (incident, _):
            report = Diagnosed(case.folder, incident).report
    return json.loads(json.dumps(report_json.document_without_events(report)))


@each_case(LABELLED)
def test_a_case_is_right_unless_it_is_a_known_miss(case):
    result, why = scorer()["verdict"](label_of(case.name), report_data(case))
    assert result == KNOWN_MISSES.get(case.name.removeprefix("field/"), "right"), why
    if case.incident is None:
        return
    assert case.report.verdict.finding in (None, *case.report.findings[:1])
    assert explains_state(case.incident, case.report), "the first finding does not explain the first state line"
