"""Lines of other programs, errors included, change no conclusion while they are outside the periods of its troubles.

An error matters because it falls into the period of a trouble, or because nothing else was given; the length of the input
decides nothing.  padding.py has the ways to add lines.
"""

import random
import zlib
from functools import lru_cache

from tests.diagnosis.cases.conclusions import head_of
from tests.diagnosis.invariants.differences import differences
from tests.diagnosis.invariants.padding import LONG, PADDINGS, SHORT, setting_of
from tests.support.cluster_data import set_date
from tests.support.exceptions import entries_for

# It tells which times the logs cover, which new lines do change.
ABOUT_THE_FILES = "log-gap"
ONLY_QUOTES = "unexplained-errors"


def length_for(padding, name):
    """Each padding has all of its messages.  Repeating them tests only the length, so one padding of each case does."""
    long_one = sorted(PADDINGS)[zlib.crc32(name.encode()) % len(PADDINGS)]
    if padding == long_one or entries_for(padding, name):
        return LONG
    return SHORT


def is_lone_error(case):
    """Say whether the case has neither a trouble nor anything of a cluster."""
    has_cluster = case.data.event_rows or case.data.snapshots or case.data.facts
    return not has_cluster and all(finding.rule == ONLY_QUOTES for finding in case.findings)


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


def findings_with(paddings, case):
    """Return the findings after some of PADDINGS have added their lines."""
    with case.copy() as folder:
        is_padded = False
        for padding in paddings:
            chance = random.Random(case.name)  # noqa: S311 - no secret
            setting = setting_of(case.data, case.findings, length_for(padding, case.name))
            is_padded |= PADDINGS[padding](folder, setting, chance)
        if not is_padded:
            return case.findings
        set_date(folder)
        with case.read(folder) as padded:
            return padded.findings


@lru_cache(maxsize=1)
def withstands_all_at_once(case):
    if is_lone_error(case) or any(entries_for(padding, case.name) for padding in PADDINGS):
        return False
    return conclusions(findings_with(PADDINGS, case)) == conclusions(case.findings)


def changed_by_padding(padding, case):
    """Yield how the conclusions differ after one of PADDINGS has added its lines."""
    if withstands_all_at_once(case):
        return
    before, after = case.findings, findings_with([padding], case)
    if is_lone_error(case) and padding != "routine":
        yield from (f"no longer quoted: {line}" for line in decisive(before) - quoted(after))
    else:
        yield from differences(conclusions(before), conclusions(after))
