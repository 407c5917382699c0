"""The laws of accounts, on every stored case.  They need no labels.

One more law is tested elsewhere: removing files can make an account shorter or vaguer, but not different.
"""

import math
import re
from collections import Counter
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from ha_report.cluster.config.lookups import configurations, primitives_in
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LONGEST_SHUTDOWN, ROUNDING
from ha_report.common.times import instant, microseconds
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.account.commands import command_of
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.client_services import family_of, service_of, services_of
from ha_report.incidents.model import total_length
from ha_report.incidents.their_findings import incidents_about
from ha_report.results.claim import Topic
from ha_report.wording.times import for_how_long
from tests.incidents.agreement import listing_of, rotation_s
from tests.incidents.bundle_forms import forms_of
from tests.incidents.chronicle.nesting import flaws_of
from tests.reports.postmortem.form_law import differences_from_list
from tests.support.all_cases import FIELD, FOLDERS, OWN, STAGED, Diagnosed, each_case, sampled_cases
from tests.support.cluster_data import data_of, unpack_archives
from tests.support.exceptions import hold_to_list
from tests.support.paths import SHARED

pytestmark = pytest.mark.bulk

SLACK_US = CLOCK_SKEW + ROUNDING
SINGLE_EVENTS = (FactKind.FAILED, FactKind.FENCED, FactKind.MOVED, FactKind.PROMOTED, FactKind.SPLIT, FactKind.HUNG)


def least(bounds):
    return bounds.earliest_us or 0


def most(bounds):
    return math.inf if bounds.latest_us is None else bounds.latest_us


def order(case):
    """Triggers lie before the first fault, all else lies after it, and no link is shown twice."""
    for entry in case.report.incidents:
        fault, *_ = [link for link in entry.account if link.role is LinkRole.FAULT]
        for link in entry.account:
            cause, effect = (link, fault) if link.role is LinkRole.TRIGGER else (fault, link)
            if most(effect.time) + SLACK_US < least(cause.time):
                yield f"{effect.statement.text!r} lies before {cause.statement.text!r}"
        counts = Counter((link.time, link.statement.text) for link in entry.account)
        yield from (f"{text!r} is shown twice" for (_, text), count in counts.items() if count > 1)


def story(case):
    """The story has the events of each account, and those of one instant in the same order."""
    positions = {
        (fact, microseconds(step.time)): position
        for position, step in enumerate(case.report.story)
        if step.time
        for fact in step.facts
    }
    for entry in case.report.incidents:
        events = [link for link in entry.account if link.kind in SINGLE_EVENTS and link.time.earliest_us]
        places = [(link.time.time_us, positions.get((link.statement.facts[0], link.time.time_us))) for link in events]
        for (time_us, position), (next_us, next_position) in pairwise(places):
            if time_us == next_us and None not in (position, next_position) and next_position < position:
                yield f"steps {next_position} and {position} are in another order than in the account"
        in_story = {fact for fact, _ in positions}
        yield from (f"{link.statement.text!r} is missing" for link in events if link.statement.facts[0] not in in_story)


def chronicle(case):
    """For one service, the screen's events are among the postmortem's, and those among the page's."""
    return flaws_of(case.data, case.report)


def view(case):
    """A lack of quorum held a recovery up only if no member had quorum."""
    for entry in case.report.incidents:
        for link in entry.account:
            if link.role is LinkRole.OBSTACLE and link.time.time_us and "quorum" in link.statement.text:
                time_us = link.time.time_us + SLACK_US
                losses = facts_during(case.data, (time_us, time_us), FactKind.NO_QUORUM)
                members = facts_during(case.data, (time_us, time_us), FactKind.MEMBER)
                sure = {
                    fact.node
                    for fact in members
                    if most(fact.begin) < time_us and (fact.lasts or time_us < least(fact.end))
                }
                if quorate := sure.difference(*(fact.others or sure for fact in losses)):
                    yield f"{link.statement.text!r}, although {sorted(quorate)} had quorum"


def figure(case):
    """The phases fill an outage, and the state line and the postmortem have the figure of the list."""
    report = case.report
    for incident, entry in zip(incidents_of(case.data), report.incidents, strict=True):
        outage = incident.main_outage
        if outage and entry.course.phases:
            filled = total_length(length for _, length in entry.course.phases)
            if most(filled) + ROUNDING < least(outage.elapsed) or most(outage.elapsed) + ROUNDING < least(filled):
                yield f"the phases of incident {entry.number} take {filled}, its outage {outage.elapsed}"
    entry = report.main_incident
    if entry and entry.downtimes and not entry.lasts:
        for line in (line.full_text for line in report.state_lines):
            # The line leaves out a service that may not have been down at all.
            told = (length for service, length in entry.downtimes if service in line or least(length))
            length = for_how_long(next(told, entry.downtimes[0].length))
            if "Was down" in line and "planned stop" not in line and length not in line:
                yield f"{line!r}, but the list has {length!r}"
    yield from differences_from_list(report)


def unseen(case):
    """The time after a trouble for which the files cannot tell whether a service ran widens its downtime."""
    entries = {fact: entry for entry in case.report.incidents for fact in entry.facts}
    for fact in facts_of(case.data, FactKind.UNSEEN):
        service, entry = service_of(case.data, fact.resource), entries.get(fact.id)
        if service and fact.follows in entries:
            downtime = dict(entry.downtimes).get(service.name) if entry else None
            before_us = max(0, fact_with_id(case.data, fact.follows).span[0] - most(fact.begin))
            unseen_us = math.inf if fact.lasts else least(fact.length) - before_us
            if downtime is None or most(downtime) + ROUNDING < unseen_us:
                yield f"{fact.resource} was unseen for {fact.length}, but down for {downtime}"


def present(case):
    """While a service is down, the headline is on a trouble that keeps one down, if any finding in the answer is."""
    answer = case.report.answer
    down = {
        name
        for each in case.report.state.outages
        if each.trouble in ("down", "not promoted")
        for name in primitives_in(case.data, each.name)
    }
    obstacles = [each for each in answer.findings if down.intersection(each.claim.outages)]
    leading = answer.headline.finding
    is_their_cause = (
        leading and not leading.claim.over_us and leading.number in {each.links.caused_by for each in obstacles}
    )
    facts = [fact_with_id(case.data, each) for each in leading.claim.facts] if leading else []
    is_blocked = any(fact.kind is FactKind.HELD and fact.lasts for fact in facts)
    is_certain = leading and leading.is_cause_certain and not leading.claim.over_us and not leading.resource
    is_the_news = is_certain and all(each.claim.topic is Topic.HELD_BACK for each in obstacles)  # they only describe
    if obstacles and answer.keeps_down is not leading and not (is_their_cause or is_blocked or is_the_news):
        yield f"{answer.headline.sentence!r} leads, although {obstacles[0].title!r}"


def citation(case):
    """A title with a time cites a line of its own incident or, if it has none, of about that time."""
    findings = (each for finding in case.findings for each in (finding, *finding.links.repeats))
    dated = [each for each in findings if each.claim.facts and re.search(r"\d\d:\d\d:\d\d", each.title)]
    times = {(event.file, event.line): event.time_us for event in case.data.event_rows} if dated else {}
    for finding in dated:
        fact = fact_with_id(case.data, finding.claim.facts[0])
        cited_us = next(filter(None, (times.get((line.file, line.line)) for line in finding.evidence)), None)
        spans = [each.span for each in incidents_about(case.data, finding) if fact in each.facts]
        spans.append((least(fact.begin) - LONGEST_SHUTDOWN, most(fact.begin) + LONGEST_SHUTDOWN))
        if cited_us and not any(begin_us <= cited_us <= end_us for begin_us, end_us in spans):
            yield f"{finding.title!r} cites a line of {instant(cited_us)}"


def repair(case):
    """A repair that names resources names one that a group or constraint ties to the service that it brought back."""
    data = case.data
    if not any(configurations(data)):
        return
    services = {name for service in services_of(data) for name in (service.name, *service.resources)}
    for incident, entry in zip(incidents_of(data), case.report.incidents, strict=True):
        if entry.recovery and entry.recovery.is_by_hand:
            actions = [fact_with_id(data, fact_id) for fact_id in entry.recovery.facts]
            words = {
                word for action in actions for word in (action.resource, *re.split(r"[ =]", command_of(data, action)))
            }
            families = {family_of(data, name) for name in words & services}
            if families and family_of(data, incident.main_outage.service) not in families:
                yield f"{entry.recovery.text!r} is credited with {incident.main_outage.service}"


LAWS = (order, story, chronicle, view, figure, unseen, present, citation, repair)


@each_case(dict.fromkeys([*OWN, *FOLDERS]))
def test_the_laws_hold(case):
    laws = LAWS if case.data else ()
    hold_to_list("laws", case.name, [f"{law.__name__}: {breach}" for law in laws for breach in law(case)])


@pytest.mark.long
@sampled_cases([name for name in FIELD if (FIELD[name] / "bundle.tar.xz").exists()], "laws")
def test_a_repair_concerns_its_service_in_logs_that_begin_late(case):
    with case.copy() as folder, TemporaryDirectory() as scratch:
        unpack_archives(folder)
        [bundle] = (folder / "bundle").iterdir()
        forms = dict(forms_of(bundle, rotation_s(listing_of(case.data)), Path(scratch)))
        if "rotated" in forms:
            with case.read(forms["rotated"]) as cut:
                assert not list(repair(cut))


@pytest.mark.long
@pytest.mark.field
def test_a_repair_concerns_its_service_when_another_was_cleaned_up_a_second_later():
    folder = SHARED / "field/ordinary/repair-credits-another-resource/in"
    with data_of(folder) as data:
        assert not list(repair(Diagnosed(folder, data)))


@pytest.mark.long
@sampled_cases(STAGED, "laws")
def test_the_laws_hold_on_the_bundles_from_the_lab(case):
    assert not [breach for law in LAWS for breach in law(case)]
