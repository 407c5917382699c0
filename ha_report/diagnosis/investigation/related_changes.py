"""Finds the changes between the last success and a failure that are relevant to what failed."""

from __future__ import annotations

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Sequence

from ha_report.diagnosis.advice import CLEAN_UP, is_command
from ha_report.diagnosis.investigation.change_relevance import (
    ChangeRelevance,
    finding_subject,
    first_failures_by_resource,
    relevance_of,
)
from ha_report.diagnosis.investigation.preceding_events import has_worked_with, onset_of
from ha_report.diagnosis.investigation.symptom_match import names_a_cause
from ha_report.diagnosis.investigation.trigger_in_finding import with_trigger
from ha_report.incident.changes.all_changes import changes_of
from ha_report.incident.changes.model import (
    BOOT,
    CHANGED,
    COMMAND,
    FILE,
    KERNEL,
    NODE_KINDS,
    PACKAGE,
    Change,
    describe_change,
)
from ha_report.incident.changes.net_changes import net_changes
from ha_report.incident.changes.revisions import unchanged_cib_proof
from ha_report.incident.event_lookups import END_OF_TIME, quotes
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import base_name
from ha_report.incident.operations.failed_and_healthy_periods import last_good_start
from ha_report.incident.operations.folded_failures import failures
from ha_report.incident.operations.model import Failure
from ha_report.incident.results.finding import Aspect, Depth, Finding, Part, Topic
from ha_report.incident.time_tolerances import RECENT_CHANGE, RECENT_COMMAND
from ha_report.incident.troubles import from_failures
from ha_report.incident.wording.phrases import format_date_time, format_time, listed
from ha_report.knowledge.confidence import CERTAIN
from ha_report.times import SECOND, microseconds
from ha_report.translation import Phrase

_MAX_REPORTED, _MAX_EXAMINED = 3, 2000
_MAX_TRIGGER_SEARCHES = 12


def with_changes(incident: Incident, finding: Finding) -> Finding:
    """Add the trigger to a finding, or else the relevant changes."""
    if finding.claim.topic is not Topic.FAULT or base_name(finding.resource or "") not in first_failures_by_resource(
        incident
    ):
        return _with_relevant_changes(incident, finding)
    failure = _recent_failure(incident, finding)
    triggered = (
        with_trigger(incident, finding, from_failures.trouble_of_failure(incident, failure)) if failure else None
    )
    return triggered or _with_relevant_changes(incident, finding)


def _recent_failure(incident: Incident, finding: Finding) -> Failure | None:
    """Return the finding's first failure, if it is among the latest. Searching the log for a trigger is expensive."""
    subject = base_name(finding.resource or ""), finding.node, microseconds(finding.time) if finding.time else 0
    recent = failures(incident)[-_MAX_TRIGGER_SEARCHES:]
    return next((failure for failure in recent if (failure.resource, failure.node, failure.time_us) == subject), None)


def _with_relevant_changes(incident: Incident, finding: Finding) -> Finding:
    """Add the most relevant changes to a finding, or the evidence that the configuration has not changed."""
    claim = finding.claim
    if claim.is_about_future or claim.depth is Depth.ADVICE or claim.topic in (Topic.MISSING_DATA, Topic.OLD_RECORD):
        return finding
    if claim.topic is Topic.HELD_BACK and any(part.aspect is Aspect.CHANGED for part in finding.parts):
        return finding  # its chain of reasons already includes the changes
    if claim.topic is Topic.HELD_BACK and claim.includes_quorum:
        return finding  # changing a resource cannot cost quorum
    if finding.time is None and claim.topic is not Topic.HELD_BACK:
        return finding
    time_us = microseconds(finding.time) if finding.time else END_OF_TIME
    if claim.topic is Topic.FAULT and finding.resource:
        time_us = onset_of(incident, base_name(finding.resource), time_us)
    relevant = _relevant_changes(incident, finding, time_us) if changes_of(incident) else []
    parts = [_change_part(incident, group, time_us) for group in relevant] or _unchanged_configuration_parts(
        incident, finding, time_us
    )
    return (
        finding._replace(
            parts=(*finding.parts, *parts),
            remedy=_remedy_with_change_check(
                finding,
                relevant,
                has_failed_stop=base_name(finding.resource or "") in _resources_with_failed_stop(incident),
            ),
        )
        if parts
        else finding
    )


def _remedy_with_change_check(
    finding: Finding, relevant: Sequence[Sequence[Change]], *, has_failed_stop: bool
) -> tuple[str, ...]:
    """If the cause is unknown, insert a step to check the last edit ahead of the diagnostic steps."""
    claim, steps = finding.claim, finding.remedy
    edits = [group for group in relevant if group[-1].kind in (FILE, PACKAGE) and group[-1].effect != CHANGED]
    has_no_fix = steps[:1] == (CLEAN_UP,) and any(group[-1].kind not in (BOOT, KERNEL) for group in relevant)
    if has_no_fix and not edits:
        return Phrase(
            'Check whether the error comes from what is listed under "What changed". If so, undo that.'
        ), *steps
    has_named_cause = finding.confidence == CERTAIN or names_a_cause(finding.symptom)
    is_cause_unknown = not (claim.faulty or has_named_cause or claim.over_us)
    if not (edits and is_cause_unknown and finding.resource and claim.topic is Topic.FAULT):
        return steps
    step = Phrase(
        "Check the change to {path} on {node}. If {resource} works with the earlier version, that change is the cause.",
        path=edits[-1][-1].subject,
        node=listed(sorted({change.node for change in edits[-1] if change.node})),
        resource=finding.resource,
    )
    index = next((max(index - 1, 0) for index, step in enumerate(steps) if is_command(step)), len(steps))
    index = index if has_failed_stop else 0  # the steps after a failed stop protect the data
    return *steps[:index], step, *steps[index:]


def _relevant_changes(incident: Incident, finding: Finding, time_us: int) -> list[list[Change]]:
    """Return the most relevant recent changes in chronological order, grouping identical changes on several nodes."""
    subject = finding_subject(incident, finding)
    since = {node: _since_us(incident, finding, time_us, node) for node in (None, *subject.nodes)}
    groups: dict[tuple[object, ...], list[Change]] = defaultdict(list)
    ranks: dict[tuple[object, ...], tuple[ChangeRelevance, int]] = {}
    recent = [
        change
        for change in _changes_between(changes_of(incident), min(since.values()), time_us)
        if change.time_us > since.get(change.node if change.kind in NODE_KINDS else None, END_OF_TIME)
    ]
    edits = {change.command for change in recent if change.kind == FILE}  # file changes already name their command
    for change in net_changes(recent):
        if finding.resource and has_worked_with(incident, base_name(finding.resource), change):
            continue
        if not (change.kind == COMMAND and change.command in edits) and (
            relevance := relevance_of(subject, change, time_us)
        ):
            key = change.kind, change.effect, change.subject, change.name, change.user, change.command
            groups[key].append(change)
            ranks[key] = relevance, change.time_us
    chosen = sorted(ranks, key=ranks.__getitem__)[-_MAX_REPORTED:]
    closest = ranks[chosen[-1]][0] if chosen else ChangeRelevance.NONE
    kept = (groups[key] for key in chosen if ranks[key][0] >= min(closest, ChangeRelevance.SERVICE))
    return sorted(kept, key=lambda group: group[-1].time_us)


def _changes_between(changes: Sequence[Change], begin_us: int, end_us: int) -> list[Change]:
    """Return the latest changes in a period, including reboots that were requested in it but logged later."""
    first, last, later = (
        bisect_right(changes, time_us, key=lambda change: change.time_us)
        for time_us in (begin_us, end_us + (0 if end_us % SECOND else SECOND - 1), end_us + RECENT_COMMAND)
    )
    reboots = (
        change
        for change in changes[last : min(later, last + _MAX_EXAMINED)]
        if change.kind == KERNEL and change.since_us is not None and change.since_us <= end_us
    )
    return [*changes[max(first, last - _MAX_EXAMINED) : last], *reboots]


def _since_us(incident: Incident, finding: Finding, time_us: int, node: str | None) -> int:
    """Return the time from which changes matter: the last successful start, when the service read its files."""
    if time_us == END_OF_TIME:
        return 0
    if finding.resource is None:
        return time_us - RECENT_CHANGE
    return last_good_start(incident, base_name(finding.resource), node, time_us) or 0


def _change_part(incident: Incident, group: Sequence[Change], time_us: int) -> Part:
    """Return the part that reports the last of a group of changes, with all their nodes."""
    last = {change.node: change for change in group}
    change, end_us = group[-1], min(time_us, incident.window_us[1] or time_us)
    is_exact = change.since_us is None or change.kind in NODE_KINDS
    begin_us = min(other.time_us for other in last.values()) if is_exact else change.since_us or 0
    formatter = format_time if abs(end_us - begin_us) < RECENT_CHANGE // 2 else format_date_time
    if begin_us // SECOND == change.time_us // SECOND:
        when = Phrase("at {time}", time=formatter(change.time_us))
    else:
        when = Phrase("between {begin} and {end}", begin=formatter(begin_us), end=formatter(change.time_us))
    nodes = None if change.kind in (BOOT, KERNEL) else listed(sorted(filter(None, last)))
    proof = quotes(incident, (source for change in last.values() for source in change.sources))
    if change.kind == FILE and change.command:  # sed -i, for one, replaces a link with a file
        when = Phrase("{when}, with {program}", when=when, program=change.command.partition(" ")[0])
    return Part(Aspect.CHANGED, Phrase("{change}.", change=describe_change(change, nodes, when)), proof)


def _unchanged_configuration_parts(incident: Incident, finding: Finding, time_us: int) -> list[Part]:
    """Return a note that the configuration is unchanged since the resource last started, if the CIBs prove it."""
    resource = base_name(finding.resource or "")
    if finding.claim.topic is not Topic.FAULT or resource not in first_failures_by_resource(incident):
        return []
    start_us = last_good_start(incident, resource, None, time_us)
    source = unchanged_cib_proof(incident, start_us, time_us) if start_us else None
    if source is None:
        return []
    sentence = Phrase("The cluster's configuration had not changed since {resource} last started.", resource=resource)
    return [Part(Aspect.CHANGED, sentence, quotes(incident, [source]))]


@per_incident
def _resources_with_failed_stop(incident: Incident) -> frozenset[str]:
    return frozenset(failure.resource for failure in failures(incident) if failure.operation == "stop")
