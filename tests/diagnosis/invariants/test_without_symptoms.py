"""The diagnosis without any symptom: it still quotes an error where there is one, and raises no alarm where all is well."""

import re
from dataclasses import replace

import pytest

from ha_report.errors import UserError
from ha_report.knowledge.base import Site, built_in_symptoms, using_site
from tests.support.all_cases import FIELD, label_of
from tests.support.cluster_data import SYMPTOMS, copied, diagnosed, errors
from tests.support.exceptions import hold_to_list
from tests.support.outside import outside_cases
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

# A site's rows replace the built-in ones of the same id, and these apply to nothing.
NO_ROWS = Site(tuple(replace(row, agents=(), programs=(), event="") for row in built_in_symptoms()))
# What a reader takes for an error, whatever the program makes of it, and a failed action; not a setting or a heading.
ERROR_LINE = re.compile(
    r"(?<![\w=-])(?:error|err|crit|critical|fatal|emerg|alert|failed|failure|faulty|cannot|can't|could ?n[o']t|unable"
    r"|denied|refused|timed out|not installed|not configured|not running|bug|invalid|hang|traceback|killed)"
    r"(?![\w=-]| (?:\w+ )?actions:)|\): call=",
    re.IGNORECASE,
)


INCIDENTS = [pytest.param(case / "in", id=case.name) for case in outside_cases("field/incidents")]
HEALTHY = {name: folder for name, folder in FIELD.items() if label_of(name).get("quiet")}
HEALTHY["generated"] = min((ROOT / "tests/data/census").glob("*-healthy/bundle*"))


def has_error_line(case):
    return any(ERROR_LINE.search(path.read_text("utf-8", "replace")) for path in case.rglob("*") if path.is_file())


def findings_on(case, site):
    with using_site(site), copied(case) as folder:
        try:
            return diagnosed(folder)
        except UserError:
            return []


def test_the_rows_are_off():
    findings = findings_on(SYMPTOMS / "filesystem-busy/positive", NO_ROWS)
    assert errors(findings)
    assert {finding.symptom for finding in findings} == {None}


@pytest.mark.long
@pytest.mark.field
@pytest.mark.parametrize("case", INCIDENTS)
def test_an_incident_with_an_error_line_gets_a_finding_that_quotes_one(case):
    """Where no line reads as an error, those count that a row knows as one."""
    findings = findings_on(case, NO_ROWS)
    quoted = [line.text for finding in findings for line in finding.evidence]
    if has_error_line(case):
        lost = [] if any(map(ERROR_LINE.search, quoted)) else [f"quotes no error, only {quoted}"]
    else:
        lost = [] if findings or not errors(findings_on(case, None)) else ["has no finding"]
    hold_to_list("no-symptoms", f"field/incidents/{case.parent.name}", lost)


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.parametrize("name", HEALTHY)
def test_a_healthy_cluster_stays_quiet(name):
    with using_site(NO_ROWS), copied(HEALTHY[name]) as folder:
        assert [finding.title for finding in errors(diagnosed(folder))] == []
