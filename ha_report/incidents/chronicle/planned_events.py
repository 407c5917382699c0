"""The main events of a chronicle that is about no incident: the latest planned work.

Planned work is something that was asked for, such as a standby or a move. It is held in an `Incident` too, whose
`request` is the fact that shows the asking, if the files have one.
"""

from collections.abc import Iterator
from itertools import islice

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import SETTLED
from ha_report.common.times import microseconds
from ha_report.incidents.account.interventions import trigger_links
from ha_report.incidents.account.model import (
    AccountLink,
    LinkRole,
    end_link,
    link_of,
    position_of,
)
from ha_report.incidents.account.responses import run_after
from ha_report.incidents.all_incidents import planned_work_of
from ha_report.incidents.model import Incident
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.wording.statements import describe_start


def planned_events(data: ClusterData, finding: Finding | None, most: int) -> tuple[AccountLink, ...]:
    """Return up to `most` links for the latest planned work.

    These are each request, and the end of each standby, maintenance or shutdown.  If the `finding` has a known cause,
    only the work that it refers to, or during which it began, is included.
    """
    works = planned_work_of(data)
    if finding and finding.basis.names_cause:
        works = [work for work in works if _bears_on(work, finding)]
    dated = {}
    for work in works[-most:]:
        for link in _work_links(data, work):
            if link and link.time.time_us:
                dated[link.statement] = link
    return tuple(sorted(dated.values(), key=position_of)[-most:])


def _bears_on(work: Incident, finding: Finding) -> bool:
    """Say whether `finding` refers to the planned `work`, or began during the work."""
    claim = finding.claim
    facts = {*claim.facts, *claim.stated, *claim.reasoning.triggers}
    if any(fact and fact.id in facts for fact in (work.request, *work.facts)):
        return True
    if finding.time is None:
        return False
    begin_us, end_us = work.span
    if work.request:
        request_begin_us, request_end_us = work.request.span
        begin_us = min(begin_us, request_begin_us)
        has_request_ended = request_end_us != END_OF_TIME
        if has_request_ended or claim.topic is Topic.HELD_BACK:
            end_us = max(end_us, request_end_us)
    return begin_us <= microseconds(finding.time) <= end_us + SETTLED


def _work_links(data: ClusterData, work: Incident) -> Iterator[AccountLink | None]:
    """Yield a link on how the planned `work` began, and one on how that ended; a link may be None.

    The beginning is the request, or else the first stop. The end is that of a request that lasted, such as a standby,
    or else the start that followed the stop.
    """
    yield from islice(trigger_links(data, work, None), 1)
    if work.request is None and work.main_outage:
        stop = work.main_outage.facts[0]  # it stands in for the unknown request
        yield link_of(LinkRole.TRIGGER, stop.begin, describe_start([stop], None), [stop])
    if work.request and work.request.end != work.request.begin:
        yield end_link(LinkRole.TRIGGER, [work.request])
    elif work.main_outage:
        stop = work.main_outage.facts[0]
        start = run_after(data, stop) if stop.is_intended else None
        if start:
            yield link_of(LinkRole.RESPONSE, start.begin, describe_start([start], None), [start])
