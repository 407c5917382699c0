"""Explains a single problem message, when nothing else is known and no recovery follows it.

What each kind of message means is in `ha_report/knowledge/data/lone_reports.toml`.
"""

import re
from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import collected_nodes, configurations
from ha_report.cluster.event_lookups import cluster_events, events_of, quotes
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.cluster.nodes.used_units import is_about_other_unit
from ha_report.common.phrases import listed
from ha_report.common.reasons import with_reason
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clear_bans
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.trouble_context import facts_made_from, open_fencing, outage_of_drbd
from ha_report.diagnosis.messages.paste_parts import ToldParts
from ha_report.diagnosis.messages.pasted_lines import is_at_the_end
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.symptom_match import FoundSymptom
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.evidence.validity.errors import retraction_of
from ha_report.history.later_recovery import (
    cluster_recovered_after,
    end_of_set_up,
    is_about_unnamed_dc,
    is_cured_by_change,
    is_during_set_up,
    is_node_accounted_for,
)
from ha_report.history.nodes.fencing import fencing_succeeded
from ha_report.history.nodes.outside_views import is_of_outdated_view
from ha_report.incidents.claim_subjects import has_only_notices
from ha_report.knowledge.base import event_symptoms
from ha_report.knowledge.confidence import LIKELY
from ha_report.knowledge.model import Symptom
from ha_report.logs.reader.pasted_text import pasted_text
from ha_report.results.claim import Basis
from ha_report.results.finding import Finding
from ha_report.results.step import Step
from ha_report.wording.fencing_reasons import reason_for_fencing

_MAX_QUOTED = 4
# The fields of an event that a symptom's texts may use as placeholders.
_PLACEHOLDER_FIELDS = ("writer", "node", "resource", "operation", "value", "reason", "status")
_LEFTOVER = lazy_compile(r"\bcli-(?:ban|prefer|standby)-[\w.-]+")  # ids that `crm_resource --move` and `--ban` give


@rule("lone-report", after_others=True)
def lone_report(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Say what the most serious message in a log means, if no other rule finds a cause and no recovery follows it.

    In a paste, each part that no finding is about gets its own.
    """
    told = ToldParts(data, findings)
    if leading := _most_serious_message(data, findings):
        is_cluster_stopped = any(finding.claim.at_end.is_cluster_stopped for finding in findings)
        if is_cluster_stopped and leading.resource and leading.severity == "error":
            leading = leading._replace(severity="warning")  # it is from before the cluster stopped
        told.add(leading)
        yield leading
    if not pasted_text(data):
        return
    for symptom in event_symptoms():
        events = told.events_apart(_relevant_events(data, symptom, findings))
        events = [event for event in events if not is_about_other_unit(data, event.program, event.text)]
        events = [event for event in events if not _is_outdated_by_status(data, event)]
        if events:
            yield told.beside(_finding_with_reason(data, symptom, events))


def _most_serious_message(data: ClusterData, findings: Sequence[Finding]) -> Finding | None:
    """Return the finding on the most serious message, if the others are only notices or leave an outage unexplained."""
    only_notices = has_only_notices(data, findings)
    has_unexplained_outage = any(finding.claim.outages and finding.claim.is_cause_unknown for finding in findings)
    if not (only_notices or has_unexplained_outage):
        return None
    has_other_evidence = data.snapshots or not only_notices
    quoted = {(line.file, line.line) for finding in findings for line in finding.evidence}
    for symptom in event_symptoms():
        if has_other_evidence and not symptom.beside_status:
            continue
        events = _relevant_events(data, symptom, findings)
        if events and (only_notices or quoted.isdisjoint((event.file, event.line) for event in events)):
            return _finding_with_reason(data, symptom, events)
    return None


def _relevant_events(data: ClusterData, symptom: Symptom, findings: Sequence[Finding]) -> list[Event]:
    if symptom.event is None:
        return []
    events = events_of(data, symptom.event)
    events = [event for event in events if _matches_symptom(symptom, event) and _is_still_relevant(data, event)]
    if events and symptom.severity != "error":  # an existing finding about the node is more specific
        # In a paste, only a notice counts as such a finding.
        counted = (finding for finding in findings if finding.severity == "notice" or not pasted_text(data))
        reported_nodes = {finding.node for finding in counted if finding.node and finding.time}
        events = [event for event in events if event.node not in reported_nodes]
    return events


def _is_outdated_by_status(data: ClusterData, event: Event) -> bool:
    """Say whether a status shows the state of the cluster, and may be later than a message."""
    for snapshot in data.snapshots:
        is_older = snapshot.time_us is not None and event.time_us is not None and snapshot.time_us < event.time_us
        may_show_subject = snapshot.shows_state and (snapshot.nodes or event.resource)
        if may_show_subject and not is_older:
            return True
    return False


def _finding_with_reason(data: ClusterData, symptom: Symptom, events: list[Event]) -> Finding:
    """Return the finding on a message.  If the log gives the reason for a fencing, that replaces the possible ones."""
    event = events[0]
    may_have_reason = event.kind == "fencing-scheduled" or (fencing_succeeded(event) and event.node != event.writer)
    stated = reason_for_fencing(data, event) if may_have_reason else None
    if stated is None:
        return _finding(data, symptom, events, FindingFrame())
    reason, line = stated
    frame = FindingFrame(lambda clause: with_reason(clause, reason.clause))
    finding = _finding(data, symptom, events, frame, details="")
    return finding._replace(evidence=(*quotes(data, [line]), *finding.evidence), steps=(Step(reason.step),))


def finding_for_message(data: ClusterData, event: Event) -> Finding | None:
    """Return the finding for a message on its own; None if it is unknown, or superseded by other files or later lines."""
    if data.snapshots or any(configurations(data)):
        return None
    symptom = next(
        (symptom for symptom in event_symptoms() if symptom.event == event.kind and _matches_symptom(symptom, event)),
        None,
    )
    if symptom and _is_still_relevant(data, event):
        return _finding(data, symptom, [event], FindingFrame())
    return None


def _is_still_relevant(data: ClusterData, event: Event) -> bool:
    if is_during_set_up(event.time_us, end_of_set_up(data)) or (event.time_us is None and collected_nodes(data)):
        return False
    if is_about_other_unit(data, event.program, event.text) and not _ends_log_without_cluster(data, event):
        return False
    if is_cured_by_change(data, event) or is_of_outdated_view(data, event) or retraction_of(data, event):
        return False
    source = Source(event.file, event.line)
    return not (
        cluster_recovered_after(data, source, event.time_us, event.resource) or is_node_accounted_for(data, event)
    )


def _ends_log_without_cluster(data: ClusterData, event: Event) -> bool:
    """Say whether the event is at the end of the files, and they contain no cluster data."""
    return not (data.snapshots or cluster_events(data)) and is_at_the_end(data, event.time_us)


def _matches_symptom(symptom: Symptom, event: Event) -> bool:
    if symptom.values and event.value not in symptom.values:
        return False
    if symptom.of_itself and (event.node is None or event.node != event.writer or event.operation == "on"):
        return False
    return symptom.succeeded is None or fencing_succeeded(event) == symptom.succeeded


def _finding(
    data: ClusterData, symptom: Symptom, events: list[Event], frame: FindingFrame, *, details: str | None = None
) -> Finding:
    event = events[0]._replace(node=None) if is_about_unnamed_dc(events[0]) else events[0]
    names = {name: str(value) for name in _PLACEHOLDER_FIELDS if (value := getattr(event, name))}
    offer = Cause(kind=CauseKind.RULE, basis=Basis.NONE, confidence=LIKELY, clause="")
    draft = Finding(
        severity=symptom.severity,
        node=event.node,
        resource=event.resource,
        time=utc(event.time_us),
        evidence=quotes(data, events[:_MAX_QUOTED]),
    )
    if event.kind == "drbd-split-brain":
        context = outage_of_drbd(data, event.time_us)
    else:
        context = facts_made_from(data, events) or open_fencing(data, event.node, event.time_us)
    trouble = from_failures.trouble_of_reports(data, TroubleKind.MESSAGE, events[:_MAX_QUOTED], names, context=context)
    if event.kind == "cannot-run" and event.resource and (leftovers := _leftover_constraints(data, event.resource)):
        details = Phrase(
            "A command that moved or banned it left a constraint behind: {names}. Such a constraint stays in effect"
            " until it is removed.",
            names=listed(leftovers),
        )
        step = Phrase("Remove the constraint that the move left behind. The cluster may then move the resource:")
        frame = frame._replace(before=(Step.run(step, clear_bans(data, event.resource)),))
        draft = draft._replace(evidence=(*draft.evidence, *leftovers.values()))
    match = FoundSymptom(symptom, {}, agent_known=False, message=event.text, details=details)
    return decided_finding(data, trouble, draft, offer, frame=frame, match=match)


def _leftover_constraints(data: ClusterData, resource: str) -> dict[str, Evidence]:
    """Return the pasted lines with constraints that a move or ban of the resource left behind, by id."""
    lines = [*text for text in pasted_text(data).values()]
    lines_by_constraint = {match[0]: line for line in lines if (match := _LEFTOVER.search(line.text))}
    return {name: line for name, line in lines_by_constraint.items() if _is_constraint_of(name, resource)}


def _is_constraint_of(constraint: str, resource: str) -> bool:
    """Say whether an id such as "cli-ban-db-clone-on-red" is of a resource, or of its clone or group."""
    return re.search(rf"[-_]{re.escape(resource)}(?:-|$)", constraint) is not None
