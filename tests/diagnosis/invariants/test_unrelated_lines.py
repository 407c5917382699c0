"""Lines of other programs, errors included, change no conclusion while they are outside the periods of its troubles.

An error matters because it falls into the period of a trouble, or because nothing else was given; the length of the input
decides nothing.  padding.py has the ways to add lines, tests/data/changed_by_padding.txt the cases that fail today.  A seeded
sample of the cases is run; with HA_REPORT_ALL_CASES=1, all of them.
"""

import os
import random
from functools import lru_cache
from typing import NamedTuple

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.errors import UserError
from tests.diagnosis.cases.conclusions import head_of
from tests.diagnosis.invariants.padding import PADDINGS, Setting, setting_of
from tests.support import small_cases
from tests.support.all_cases import FIELD, folder_of
from tests.support.incidents import diagnosed, incident_of, set_date
from tests.support.known_failures import listed_in, marks_for

SHARE = 1 if os.environ.get("HA_REPORT_ALL_CASES") else 0.05  # of the cases
KNOWN = listed_in("changed_by_padding.txt")
# It tells which times the logs cover, which new lines do change.
ABOUT_THE_FILES = "log-gap"
ONLY_QUOTES = "unexplained-errors"


class Unpadded(NamedTuple):
    findings: list
    setting: Setting
    is_lone_error: bool  # neither a trouble nor anything of a cluster was given


@lru_cache(maxsize=1)
def unpadded(name):
    """Return what is concluded from a case as it is; None if nothing in it can be read."""
    try:
        with folder_of(name) as folder, incident_of(folder) as incident:
            findings = findings_of(incident)
            has_cluster = incident.event_rows or incident.snapshots or incident.facts
            is_lone_error = not has_cluster and all(finding.rule == ONLY_QUOTES for finding in findings)
            return Unpadded(findings, setting_of(incident, findings), is_lone_error)
    except UserError:
        return None


def conclusions(findings):
    return [
        (head_of(finding), str(finding.title), str(finding.cause))
        for finding in findings
        if finding.rule != ABOUT_THE_FILES
    ]


def decisive(findings):
    return {line.text for finding in findings for line in finding.evidence[:1]}


def quoted(findings):
    return {line.text for finding in findings for line in finding.evidence}


def cases():
    """Yield the cases with each padding.  Each name is drawn by itself, so a new case leaves the sample as it is."""
    for name in (*small_cases.NAMES, *FIELD):
        if random.Random(name).random() < SHARE:  # noqa: S311 - no secret
            for padding in PADDINGS:
                key = f"{padding} {name}"
                yield pytest.param(name, padding, id=key, marks=marks_for(key, KNOWN))


@pytest.mark.long
@pytest.mark.parametrize(("name", "padding"), list(cases()))
def test_unrelated_lines_change_no_conclusion(name, padding):
    before = unpadded(name)
    with folder_of(name) as folder:
        if before is None or not PADDINGS[padding](folder, before.setting, random.Random(name)):  # noqa: S311
            return
        set_date(folder)
        try:
            after = diagnosed(folder)
        except UserError:
            after = []
    if before.is_lone_error and padding != "routine":
        assert decisive(before.findings) <= quoted(after)
    else:
        assert conclusions(after) == conclusions(before.findings)


def test_the_known_failures_are_cases():
    own = {f"{padding} {name}" for name in small_cases.NAMES for padding in PADDINGS}
    assert {key for key in KNOWN if not key.partition(" ")[2].startswith("field/")} <= own
