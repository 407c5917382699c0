"""Compares the incidents in a part of a bundle with those in the whole.  What is unknown never disagrees."""

import math
from collections import Counter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ALL_TIMES
from ha_report.common.times import SECOND, utc
from ha_report.history.coverage.collected_period import covered_period
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.views.incident_list.availability import availability_of

SLACK_S = 3
LEAD_IN_S = 20  # of a rotated log


class Listing(NamedTuple):
    """The figures of `list`, which need no diagnosis."""

    period: tuple | None
    incidents: list
    planned: list
    downtimes: list  # the total of each service


def listing_of(data):
    period = covered_period(data, ALL_TIMES)
    totals = availability_of(data, period) if period else []
    return Listing(period, incidents_of(data), planned_work_of(data), [row.downtime for row in totals])


def seconds(time_us, unknown):
    return unknown if time_us is None else time_us / SECOND


def least(length):
    return seconds(length.earliest_us, 0)


def most(length):
    return seconds(length.latest_us, math.inf)


def span(row):
    return seconds(row.begin.earliest_us, -math.inf), seconds(row.end_us, math.inf)


def rotation_s(whole):
    """Return a time just before the last incident that ended, if any did."""
    begins = [begin for begin, end in map(span, whole.incidents) if end - begin < math.inf]
    return begins[-1] - LEAD_IN_S if begins else None


def meets(row, others, slack_s):
    begin, end = span(row)
    return any(begin - slack_s <= span(other)[1] and span(other)[0] <= end + slack_s for other in others)


def stopped_in(row):
    return {fact.resource for outage in row.outages for fact in outage.facts}


def sure_downtime(whole, period):
    """Return the least downtime of the worst service, in the incidents that began and ended within a period."""
    begin, end = (time_us / SECOND for time_us in period)
    totals = Counter()
    for incident in whole.incidents:
        if begin - SLACK_S <= seconds(incident.begin.latest_us, -math.inf) and span(incident)[1] <= end + SLACK_S:
            totals.update({service: least(length) - SLACK_S for service, length in incident.downtimes.items()})
    return max(totals.values(), default=0)


def disagreement(whole, form, shift_s=0):
    """Return how a form contradicts the whole, or None.  Its times, but not its lengths, may be off by `shift_s`."""
    slack_s = SLACK_S + shift_s
    for incident in form.incidents:
        if not meets(incident, whole.incidents + whole.planned, slack_s):
            return f"another incident at {utc(incident.begin.time_us)}"
    costly = [work for work in whole.planned if work.outages]
    for work in form.planned:
        is_costly = max(map(least, work.downtimes.values()), default=0) > SLACK_S
        sharing = [incident for incident in whole.incidents if stopped_in(incident) & stopped_in(work)]
        if is_costly and meets(work, sharing, SLACK_S) and not meets(work, costly, slack_s):
            return f"an incident's downtime is planned work at {utc(work.begin.time_us)}"
    if not (form.downtimes and whole.downtimes):
        return None
    # Without a configuration, a service falls into its resources, so their sum is the upper bound.
    claimed, sure = sum(map(most, form.downtimes)), sure_downtime(whole, form.period)
    if claimed < sure:
        return f"down for at most {claimed:.0f} s, but for over {sure:.0f} s in the whole"
    claimed, possible = max(map(least, form.downtimes)), max(map(most, whole.downtimes))
    if claimed > possible + SLACK_S * max(1, len(whole.incidents)):
        return f"down for at least {claimed:.0f} s, but for at most {possible:.0f} s in the whole"
    return None


def is_vague(whole, form):
    """Say whether a form loses every incident, or has an upper bound that is unknown or far above the whole's."""
    if whole.incidents and not form.incidents:
        return True
    possible, claimed = (max(map(most, listing.downtimes), default=math.inf) for listing in (whole, form))
    return claimed > 2 * possible + 60
