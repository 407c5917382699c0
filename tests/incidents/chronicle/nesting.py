"""Checks that the screen, the postmortem and the page select from one chronicle."""

from collections import Counter

from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.client_services import service_name


def flaws_of(data, report):
    """Yield each event that an output with less room has, and one with more room lacks, and each repeated row."""
    for view in (report, *report.tabs):
        timeline = view.postmortem.timeline
        in_timeline = {row.facts for row in timeline}
        for link in _own_events(data, report, view.answer):
            is_told_by_origin = link.role is LinkRole.OBSTACLE and any(
                link.statement.facts[0] in each for each in in_timeline
            )
            if link.statement.facts not in in_timeline and not is_told_by_origin:
                yield f"the postmortem lacks {link.statement.text!r}"
        on_page = {*step.facts for step in view.story if not step.is_routine}
        on_page |= {*link.statement.facts for link in view.answer.events}  # the table above the story
        yield from (f"the page lacks {row.what!r}" for row in timeline if row.facts and on_page.isdisjoint(row.facts))
        jobs = [link for link in view.answer.events if link.is_from_finding and not link.statement.facts]
        if len(jobs) > sum(not row.facts for row in timeline):
            yield "the postmortem lacks a job"
        elif len(jobs) < sum(not row.facts for row in timeline):
            yield "the page lacks a job"
        counts = Counter((row.when, row.what) for row in timeline)
        yield from (f"the postmortem repeats {what!r}" for (_, what), count in counts.items() if count > 1)


def _own_events(data, report, answer):
    """Yield the dated facts on the screen that are about a node, or about a service of the incident."""
    resources = {fact.id: fact.resource for fact, _ in report.facts}

    def services_in(fact_ids):
        return {service_name(data, resources[each]) for each in fact_ids if resources.get(each)}

    own = {*services_in(entry.facts) for entry in report.incidents if entry.number == answer.incident}
    for link in answer.events:
        named = services_in(link.statement.facts)
        is_own = not (named and link.is_outside_incident) or not named.isdisjoint(own)
        if is_own and link.time.time_us and link.statement.facts:
            yield link
