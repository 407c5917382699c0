"""Bundles of broken services, whose cause is found with and without the symptoms that are written for their agents."""

import json
import re
from dataclasses import replace
from fnmatch import fnmatchcase

import pytest

from ha_report.knowledge.base import Site, built_in_symptoms
from tests.support.bundle_reports import report_on
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

CAPTURES = ROOT / "tests/data/census"


def without_rows_for(agent):
    """Return a site whose rows replace those for an agent with ones that apply to nothing; rows for any agent stay."""
    rows = (
        row
        for row in built_in_symptoms()
        if any(fnmatchcase(agent, pattern) and pattern.rpartition(":")[2] != "*" for pattern in row.agents)
    )
    return Site(tuple(replace(row, agents=()) for row in rows))


def resources_with_errors(report):
    return {finding["resource"] for finding in report["findings"] if finding["severity"] == "error"}


@pytest.mark.parametrize("rows_off", [False, True], ids=["all rows", "rows off"])
@pytest.mark.parametrize("name", ["inhouse-name-unresolved", "apache-library-removed", "nginx-no-inodes"])
def test_the_title_names_what_was_broken_and_nothing_else_is_blamed(name, rows_off):
    truth = json.loads((CAPTURES / name / "truth.json").read_text())
    report = report_on(CAPTURES / name, without_rows_for(truth["agent"]) if rows_off else None)
    first = report["findings"][0]
    assert all(re.search(pattern, first["title"], re.IGNORECASE) for pattern in truth["patterns"]), first["title"]
    assert not any(decoy in first["title"] for decoy in truth["decoys"])
    assert not re.search(r"(under|high) load|(longer|higher) timeout", " ".join([first["cause"], *first["remedy"]]))
    stopped = {resource for resource, node in truth["running"].items() if not node}
    outages = {outage["resource"] for outage in report["state"]["outages"]}
    assert outages <= {*stopped, truth["group"]}
    assert bool(outages & {truth["resource"], truth["group"]}) == (truth["resource"] in stopped)
    assert resources_with_errors(report) <= {*stopped, *truth["failed"], truth["group"], None}


def test_a_healthy_control_is_quiet():
    report = report_on(CAPTURES / "postgresql-healthy")
    assert (report["state"]["resources_running"], report["state"]["outages"]) == (4, [])
    assert resources_with_errors(report) == set()
