"""A bundle from the labs gives the same conclusions, or less exact ones, as RHEL and SLES would have written it.

The zone is east and west of UTC in turn.  No error may be lost, new or more certain, no job may drop out of a title,
and the incidents must agree.
"""

import re
from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest

from ha_report.common.times import instant
from ha_report.knowledge.confidence import rank_of
from tests.diagnosis.invariants.distributions import DISTRIBUTIONS, reworded, rewrite
from tests.diagnosis.invariants.other_zones import in_zone
from tests.diagnosis.invariants.redaction import LAB_BUNDLES
from tests.incidents.agreement import SLACK_S, disagreement, is_vague, listing_of
from tests.support.all_cases import Diagnosed, case_parameter, turns_of_cases
from tests.support.cluster_data import data_of, set_date, unpack_archives
from tests.support.exceptions import excepted_cases, hold_to_list
from tests.support.outside import LISTED
from tests.support.sample import checksum

# The abbreviation of the first is ambiguous, and its offset is no whole hour.
ZONES = ZoneInfo("Asia/Kolkata"), ZoneInfo("America/Los_Angeles")
# A finding's time can be the lower bound of an outage, which may widen.  The bounds are compared with the incidents.
LOWER_BOUND_SLACK = timedelta(minutes=1)
TIME_SLACK = timedelta(seconds=SLACK_S)
JOB = re.compile(r'(?:after|while) (?:\S+\.service|"[^"]+") (?:started|was running)')


def parameters():
    """Yield each bundle in each distribution, east and west in turn."""
    for number, distribution in enumerate(DISTRIBUTIONS):
        for name, turns in turns_of_cases(LAB_BUNDLES, distribution, variant=distribution).items():
            # The zone must not depend on the sample, or the known differences would.
            zone = ZONES[(checksum(name[::-1]) + number) % len(ZONES)]
            row = case_parameter(name, distribution, zone, marks=[turns.mark])
            yield row._replace(id=f"{name}-{distribution}")


def subject(finding):
    return finding.resource, finding.node


def is_at_same_time(before, after, lower_bounds):
    if not (before.time and after.time):
        return True
    is_lower_bound = any(abs(after.time - bound) <= TIME_SLACK for bound in lower_bounds)
    return -TIME_SLACK <= before.time - after.time <= (LOWER_BOUND_SLACK if is_lower_bound else TIME_SLACK)


def lower_bounds_in(listing):
    """Return the earliest beginnings of the incidents whose beginning is not known exactly."""
    begins = (incident.begin for incident in listing.incidents)
    return [instant(begin.earliest_us) for begin in begins if begin.earliest_us not in (None, begin.latest_us)]


def is_same(before, after):
    kinds = [(each.rule, each.symptom, each.severity, subject(each)) for each in (before, after)]
    return kinds[0] == kinds[1] and rank_of(after.confidence) >= rank_of(before.confidence)


def is_less_exact(before, after):
    is_less_sure = after.claim.is_cause_unknown or rank_of(after.confidence) > rank_of(before.confidence)
    kinds = [(each.rule, each.severity, subject(each)) for each in (before, after)]
    return kinds[0] == kinds[1] and is_less_sure


def changed_findings(original, rewritten, lower_bounds):
    """Yield the errors that are lost, and the errors and warnings that are new or more certain."""

    def stands_for(before, after):
        return (is_same(before, after) and is_at_same_time(before, after, lower_bounds)) or is_less_exact(before, after)

    for before in original:
        kept = [after for after in rewritten if stands_for(before, after)]
        if before.severity == "error" and not kept:
            yield f"lost: {before.title}"
        elif kept and JOB.search(before.title) and not any(JOB.search(after.title) for after in kept):
            yield f"lost its job: {before.title}"
    for after in rewritten:
        if after.severity != "notice" and not any(stands_for(before, after) for before in original):
            yield f"new: {after.title}"
    if original and rewritten and original[0].severity == "error" and not stands_for(original[0], rewritten[0]):
        yield f"leads now: {rewritten[0].title}"


def differences(case, rewritten):
    whole, form = listing_of(case.data), listing_of(rewritten.data)
    yield from changed_findings(case.findings, rewritten.findings, lower_bounds_in(form))
    if reason := disagreement(whole, form):
        yield reason
    elif is_vague(whole, form):
        yield "it loses the incidents, or their upper bound"


@pytest.mark.long
@pytest.mark.parametrize(("case", "distribution", "zone"), [*parameters()], indirect=["case"])
def test_another_distribution_gives_the_same_conclusions(case, distribution, zone):
    with case.copy() as folder:
        unpack_archives(folder)
        for bundle in filter(lambda path: path.is_dir(), folder.glob("*/*")):
            rewrite(bundle, DISTRIBUTIONS[distribution], zone)
        set_date(folder)
        with data_of(folder) as data:
            found = list(differences(case, Diagnosed(folder, data)))
    hold_to_list(distribution, case.name, found)


def test_each_exception_names_a_bundle():
    assert excepted_cases(*DISTRIBUTIONS) <= {*LAB_BUNDLES, *LISTED}


def test_a_line_gets_the_wording_and_the_zone_of_another_system():
    line = "2026-12-29T22:41:46+0000 red systemd[1]: Finished tidy.service - Tidy up at Tue Dec 29 22:41:46 UTC 2026.\n"
    assert reworded(in_zone("journal.log", line, ZONES[0]), DISTRIBUTIONS["rhel8"]) == (
        "2026-12-30T04:11:46+0530 red systemd[1]: Started Tidy up at Wed Dec 30 04:11:46 IST 2026.\n"
    )
