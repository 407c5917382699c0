"""Incidents from the field, held against their `expect.json`.  tests/data/known_misses.txt lists those that are not right yet."""

import json
import runpy
from functools import cache

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.errors import UserError
from ha_report.incident.cluster_config.lookups import primitives_in
from ha_report.placement.cib_at_time import latest
from ha_report.reading import read_incident
from ha_report.times import named_zone
from reports.content.build_report import build_report
from reports.exports import report_json
from tests.diagnosis.advice.safe_commands import harms_of_report
from tests.incident.facts.fact_references import without_facts
from tests.incident.outputs_agree import disagreements, full_report
from tests.support.known_failures import KNOWN_MISSES
from tests.support.paths import SHARED

pytestmark = [pytest.mark.long, pytest.mark.field]

CASES = sorted(path.parent.relative_to(SHARED / "field").as_posix() for path in SHARED.glob("field/*/*/expect.json"))
PASTED = ("incidents/", "small/")  # test_history_of_bundles.py compares the outputs of whole bundles
SAFE = (*PASTED, "live/")


@cache
def scorer():
    return runpy.run_path(str(SHARED / "score_causes.py"))


def explains_state(incident, report):
    """Say whether the first finding is about a service that is down; where no cause is known, about what lasts."""
    down = {
        name for each in report.state.outages if each.trouble == "down" for name in primitives_in(incident, each.name)
    }
    if not down or not any(down.intersection(finding.claim.outages) for finding in report.findings):
        return not down or latest(incident) is None  # without a CIB, the files may hold no reason
    first = report.findings[0]
    errors = (each.claim for each in report.findings if each.severity == "error" and not each.claim.is_cause_unknown)
    is_cause_known = any(down.intersection(claim.outages) for claim in errors)
    return bool(down.intersection(first.claim.outages)) or not (is_cause_known or first.claim.over_us)


def examined(name, options):
    """Return report.json of a case, its commands that do harm, and where its outputs disagree."""
    zone = named_zone(options[options.index("--timezone") + 1]) if "--timezone" in options else None
    try:
        with read_incident([str(SHARED / "field" / name / "in")], zone, lambda _line: None, jobs=1) as (incident, _):
            findings, is_pasted = findings_of(incident), name.startswith(PASTED)
            report = full_report(incident, findings) if is_pasted else build_report(incident, findings, version="0")
            harms = harms_of_report(incident, findings) if name.startswith(SAFE) else []
            differing = list(disagreements(incident, report)) if is_pasted else []
            is_explained = explains_state(incident, report)
    except UserError:
        return scorer()["NO_REPORT"], [], []
    assert without_facts(report) == []
    assert report.verdict.finding in (None, *report.findings[:1])
    assert is_explained, "the first finding does not explain the first state line"
    return json.loads(json.dumps(report_json.without_events(report))), harms, differing


@pytest.mark.parametrize("name", CASES)
def test_a_case_is_right_unless_it_is_a_known_miss_and_its_report_is_safe_and_consistent(field, name):
    """One test, so that each case is diagnosed once."""
    expect = json.loads((field / name / "expect.json").read_text())
    data, harms, differing = examined(name, expect.get("options", []))
    result, why = scorer()["verdict"](expect, data)
    assert result == KNOWN_MISSES.get(name, "right"), why
    assert harms == []
    assert differing == []
