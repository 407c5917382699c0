"""Reads tests/data/exceptions.txt, and holds each check to it: a case must have the listed differences, and no other.

check           the case
label, text     does not match its expect.json or expect.txt
fault           is an outside script whose fault still exists
proofreading    has a flaw that the proofreader finds
segments        has a "yes" or "no" that turns into its opposite without some files (tests/incidents/segments/)
views           has views that disagree on a time, with or without --from (there too)
INVARIANTS      violates that invariant
laws            breaks a law of accounts (tests/incidents/account/test_laws.py)
present         states a ban, a running service, a headline or a cause that its current CIB, crm_simulate or the order
                of events contradicts (tests/incidents/present_laws.py)
no-symptoms     gets no finding without the symptoms
noise, blemishes    gives another answer in that form
DISTRIBUTIONS   gives other conclusions as that distribution would have written it
more-input      has a plan that lacks a restoring step which one log and the status give
fewer-files     gives other incidents, or much vaguer ones, from a part of its files
hindsight       is a series that is told differently in hindsight
together        is a series whose bundles give other causes when they are read together
share           tells another story after `share`
share-cut       gets another state, or a new outage, from `share --incident`
silencing       loses its trouble beside another paste
no-cibs         gets a command that interrupts a service only if its CIBs are missing
scheduler       is one of Pacemaker's test CIBs, for which a plan does not do what it promises
"""

import re
from typing import NamedTuple

import pytest

from tests.support.paths import ROOT, listed_in

FILE = "tests/data/exceptions.txt"
FAILED = "failed_cases.txt"
VERDICTS = ("right", "vaguer")
INVARIANTS = ("read", "agree", "quotes", "wording", "names", "redact", "heal", "cut", "earlier", "file", "routine")
DISTRIBUTIONS = ("rhel8", "rhel9", "sles15")
CHECKS = (
    *INVARIANTS,
    *DISTRIBUTIONS,
    *("label", "text", "proofreading", "views", "segments", "laws", "present", "no-symptoms", "noise", "blemishes"),
    *("fewer-files", "hindsight", "together", "share", "no-cibs", "scheduler", "fault", "silencing", "more-input"),
    "share-cut",
)
ANYTHING = "..."


class Entry(NamedTuple):
    verdict: str
    check: str
    case: str
    reason: str
    differences: list[str]


def entries_in(text):
    """Return the entries of a list.  Each has the comment above it as its reason, up to the next blank line."""
    entries, reason, previous = [], "", ""
    for number, line in enumerate(text.splitlines(), 1):
        fields = line.split(" | ", 2)
        if not line or line.startswith("##"):
            reason = ""
        elif line.startswith("#"):
            reason = f"{reason if previous.startswith('#') else ''}{line[1:]}"
        elif line.startswith(" ") and previous.startswith((" ", *VERDICTS)):
            entries[-1].differences.append(line.strip())
        elif len(fields) == 3 and fields[0] in VERDICTS and fields[1] in CHECKS:
            entries.append(Entry(*fields, reason.strip(), []))
        else:
            raise ValueError(f"{FILE}:{number}: expected VERDICT | CHECK | CASE, or a difference below that: {line}")
        previous = line
    for entry in entries:
        if not (entry.reason and entry.differences):
            raise ValueError(f"{FILE}: {entry.check} | {entry.case} needs a reason above it, and a difference below")
    return entries


ENTRIES = entries_in((ROOT / FILE).read_text(encoding="utf-8"))


def excepted_cases(*checks):
    return {entry.case for entry in ENTRIES if entry.check in checks}


def failed_cases(*checks):
    """Return the cases that are exceptions to these checks, or have ever failed one."""
    cases = excepted_cases(*checks)
    for line in listed_in(FAILED):
        check, _, case = line.partition(" | ")
        if check in checks:
            cases.add(case)
    return cases


def entries_for(check, case):
    return [entry for entry in ENTRIES if (entry.check, entry.case) == (check, case)]


def matches(listed, difference):
    return re.fullmatch(".*".join(map(re.escape, listed.split(ANYTHING))), difference)


def surprises(check, case, differences):
    """Return a line for each difference that is not listed, and for each listed one that is gone."""
    found = [" ".join(str(difference).split()) for difference in differences]
    listed = [line for entry in entries_for(check, case) for line in entry.differences]
    new = [difference for difference in found if not any(matches(line, difference) for line in listed)]
    gone = [line for line in listed if not any(matches(line, difference) for difference in found)]
    return [
        *(f"{check} | {case}: {difference}" for difference in new),
        *(f"{check} | {case}: no longer has this, so take it off {FILE}: {line}" for line in gone),
    ]


def hold_all_to_list(case, differences_by_check):
    """Fail for any surprise.  Otherwise, end as an expected failure if the case is listed as vaguer."""
    lines = [line for check, found in differences_by_check.items() for line in surprises(check, case, found)]
    if lines:
        pytest.fail("\n".join(lines), pytrace=False)
    entries = (entry for check in differences_by_check for entry in entries_for(check, case))
    if faults := [f"{entry.verdict}: {entry.reason}" for entry in entries if entry.verdict != "right"]:
        pytest.xfail(" ".join(faults))


def hold_to_list(check, case, differences):
    hold_all_to_list(case, {check: differences})


def hold_verdict_to_list(check, case, verdict):
    """Like `hold_to_list`, for what a scorer says of a labelled case."""
    result, reason = verdict
    hold_to_list(check, case, [] if result == "right" else [f"{result}: {reason}"])
