"""Given all bundles of a series, each incident keeps the cause that its own bundle gave, and none is invented.

Several bundles tell at least what each tells alone: no certain downtime is lost.
"""

from functools import cache
from typing import NamedTuple

import pytest

from ha_report.cluster.time_tolerances import ONE_COLLECTION
from ha_report.common.times import SECOND
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import fact_with_id, facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of
from ha_report.incidents.their_findings import findings_by_number
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.claim import Basis, Topic
from tests.support.exceptions import failed_cases, hold_to_list
from tests.support.outputs import wide_list
from tests.support.paths import SHARED
from tests.support.sample import in_some_releases

pytestmark = [pytest.mark.field, pytest.mark.cases, pytest.mark.long]

SLACK = 5 * SECOND
HOLDS = (FactKind.BANNED, FactKind.STANDBY, FactKind.MAINTENANCE, FactKind.HELD)
# The numbers of the bundles, in the order in which they were collected.  standbys/12 and busy/20 are of other clusters.
PARTS = ["third-night 02 05", "night 04 06"]
WHOLE = [
    "night 01 02 03 04 05 06 07 08 09 10 11 12 13 14 15",
    "second-night 00 03 04 07 08 10 12",
    "third-night 02 05 06 07 11 13 15 16",
    "standbys 01 02 03 04 06 08",
    "busy 01 02 04 09 08 05",
]


class Cause(NamedTuple):
    topic: Topic
    rule: str
    resource: str | None
    symptom: str | None
    faulty_object: str | None
    basis: Basis


class Told(NamedTuple):
    """An incident as some files tell it."""

    begin_us: int
    end_us: int
    subjects: frozenset
    causes: dict  # their titles; the first is that of the fault
    holds: frozenset = (
        frozenset()
    )  # the bans, standbys and so on in its account; they have a finding only while they last
    downtimes: tuple = ()  # each service with its certain downtime
    logged_downtimes: tuple = ()

    def meets(self, other):
        overlaps = self.begin_us - SLACK <= other.end_us and other.begin_us <= self.end_us + SLACK
        return overlaps and bool(self.subjects & other.subjects)


class View(NamedTuple):
    end_us: int
    incidents: list[Told]
    failures: list[Told]  # a status also lists those between two bundles, which neither makes an incident of
    state: tuple
    false_citations: list


def cause_of(finding):
    faulty = finding.claim.reasoning.faulty_object
    return Cause(finding.claim.topic, finding.rule, finding.resource, finding.symptom, faulty, finding.basis)


def logged_downtimes(data, incident):
    """Yield each service with its certain downtime.  One that lasts also counts the collection, which no log covers."""
    saved_us = [each.time_us for each in data.snapshots if each.time_us and not each.input_name]
    unlogged_us = data.window_us[1] - min(saved_us) if incident.lasts and saved_us else 0
    for service, length in incident.downtimes.items():
        yield service, (length.earliest_us or 0) - min(unlogged_us, ONE_COLLECTION)


def told(data, incident, findings):
    account = account_of(data, incident, findings, course_of(data, incident))
    explaining = [account.fault.finding, *(finding for _, finding in account.explained_links)]
    facts = (fact_with_id(data, fact_id) for link in account.links for fact_id in link.statement.facts)
    faults = (finding for finding in explaining if finding and finding.claim.topic is not Topic.HELD_BACK)
    return Told(
        begin_us=incident.span[0],
        end_us=min(incident.span[1], data.window_us[1]),
        subjects=frozenset(fact.resource or fact.node for fact in incident.facts),
        causes={cause_of(finding): str(finding.title) for finding in faults},
        holds=frozenset((fact.kind, fact.node) for fact in (incident.request, *facts) if fact and fact.kind in HOLDS),
        downtimes=tuple((service, length.earliest_us or 0) for service, length in incident.downtimes.items()),
        logged_downtimes=tuple(logged_downtimes(data, incident)),
    )


@cache
def view_of(series, *numbers):
    return view_in([str(next((SHARED / "field" / series).glob(f"{number}-*/in/*.tar.xz"))) for number in numbers])


def view_in(sources):
    with read_cluster_data(sources, None, lambda _: None, jobs=1) as (data, _):
        findings = findings_of(data)
        by_number = findings_by_number(data, findings)
        read = {entry.path for entry in data.inputs if not entry.skipped}
        lines = [line for finding in findings for line in finding.evidence]
        failed = facts_of(data, FactKind.FAILED)
        return View(
            end_us=data.window_us[1],
            incidents=[told(data, each, by_number.get(each.number, [])) for each in incidents_of(data)],
            failures=[Told(*fact.span, frozenset([fact.resource]), {}) for fact in failed if not fact.lasts],
            state=({row[:2] for row in data.nodes}, {(row.id, row.role, row.node) for row in data.resources}),
            false_citations=[line for line in lines if line.file not in read or data.quotes.evidence(line) != line],
        )


def own_incidents(views):
    """Yield each incident as the first bundle after its beginning tells it."""
    since_us = 0
    for view in views:
        yield from (each for each in view.incidents if each.begin_us > since_us)
        since_us = view.end_us


def keeps(later, own):
    """Say whether a cause is the same, or one with better proof for the same subject."""
    order = list(Basis).index
    has_same_subject = later.topic is own.topic and own.resource in (None, later.resource)
    return later == own or (has_same_subject and order(later.basis) < order(own.basis))


def lost_downtimes(views, whole):
    """Yield each service that one bundle alone shows down for longer than all of them together."""
    for own in (incident for view in views for incident in view.incidents):
        twins = [each for each in whole.incidents if each.meets(own)]
        for service, least_us in own.logged_downtimes:
            together_us = sum(length_us for each in twins for name, length_us in each.downtimes if name == service)
            if together_us + SLACK < least_us:
                yield f"{service} was down for {least_us // SECOND} s, and together for {together_us // SECOND} s"


def differences(views, whole):
    yield from lost_downtimes(views, whole)
    for own in own_incidents(views):
        twins = [each for each in whole.incidents if each.meets(own)]
        causes = {cause: title for each in twins for cause, title in each.causes.items()}
        if not twins:
            yield f"lost: {own}"
        elif own.holds and not own.causes and not any(each.holds & own.holds for each in twins):
            yield f"no longer held back by the same: {own}\n    became {twins}"
        for cause, title in own.causes.items():
            if twins and cause.basis is not Basis.NONE and not any(keeps(each, cause) for each in causes):
                yield f"{cause} {title}\n    became {causes}"
    for incident in whole.incidents:
        if not any(incident.meets(each) for view in views for each in (*view.incidents, *view.failures)):
            yield f"invented: {incident}"
    if whole.state != views[-1].state:
        yield f"the state is not that of the last bundle: {whole.state}"
    yield from (f"cites a line that is not there: {line}" for line in whole.false_citations[:3])


def whole_series(name):
    has_failed = name.split()[0] in failed_cases("together")
    return pytest.param(name, marks=in_some_releases(name, "together", one_in=1 if has_failed else 4))


@pytest.mark.sweeps
@pytest.mark.parametrize("name", [*PARTS, *map(whole_series, WHOLE)])
def test_each_incident_keeps_the_cause_that_its_own_bundle_gave(name):
    series, *numbers = name.split()
    views = [view_of(series, number) for number in numbers]
    found = list(differences(views, view_of(series, *reversed(numbers))))
    hold_to_list("together", series if name in WHOLE else name, found)


def test_a_cause_from_an_earlier_bundle_keeps_the_author_of_the_edit():
    sources = [next((SHARED / "field/third-night").glob(f"{number}-*/in/*.tar.xz")) for number in ("02", "05")]
    assert "mkeller edited /etc/nginx/tls/www.crt on node01, node02 and node03" in wide_list(*sources)


def test_an_earlier_status_does_not_shorten_a_stop_in_maintenance_mode():
    sources = sorted(map(str, SHARED.glob("field/ordinary/merged-bundles-shrink-the-downtime/in/*")))
    views = [view_in([source]) for source in sources]
    assert len(views) == 2
    assert not list(lost_downtimes(views, view_in(sources)))


def test_the_lock_that_held_up_a_recovery_is_still_told_afterwards():
    sources = sorted(map(str, SHARED.glob("field/third-night/0[67]-*/in/*.tar.xz")))
    with read_cluster_data(sources, None, lambda _: None, jobs=1) as (data, _):
        told_of = [each.resource for each in findings_of(data) if "lock on /run/lock/erp-backup.lock" in each.cause]
    assert told_of == ["svc_erp"]
