"""Asks for the chronicle of an answer's services, telling it what the rest of the answer already says."""

from collections.abc import Sequence

from ha_report.answer.causes import Causes
from ha_report.answer.failures_on_record import failures_with_steps, recent_failures_on_record
from ha_report.answer.healthy_headline import has_dated_messages
from ha_report.answer.subject import Choice
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import IncidentAccount
from ha_report.incidents.chronicle.build_chronicle import chronicle_of
from ha_report.incidents.chronicle.focus import Focus
from ha_report.incidents.chronicle.model import Chronicle
from reports.summary.answer_data import Block, StateLine


def chronicle_for(
    data: ClusterData,
    choice: Choice,
    causes: Causes,
    account: IncidentAccount | None,
    state_lines: Sequence[StateLine],
    blocks: Sequence[Block],
) -> Chronicle:
    """Return the chronicle for the answer on `choice`.

    If the user has asked for an incident that is over, it has only that incident's events.
    """
    incident = choice.subject.incident
    is_over = incident is not None and not incident.lasts
    is_about_past = choice.is_chosen and is_over
    has_surroundings = not (is_about_past or causes.headline.is_healthy)
    recorded = recent_failures_on_record(data) if has_surroundings else []
    resources = {*record.service.resources for record in causes.services}
    node_lines = [*block.node_lines.lines for block in blocks if block.node_lines]
    focus = Focus(
        incident=incident,
        account=account,
        finding=causes.headline.finding,
        is_error=causes.headline.severity == "error",
        services=causes.services,
        has_surroundings=has_surroundings,
        may_follow_session=not choice.is_chosen and data.asked == ALL_TIMES,
        has_dated_messages=has_dated_messages(data),
        recorded_failures=[fact for fact in recorded if not choice.is_chosen or fact.resource in resources],
        failures_with_steps=[*failures_with_steps(data, block.steps) for block in blocks],
        shown_findings=causes.findings,
        facts_in_state={*line.facts for line in state_lines if line.kind in ("bad", "doubtful")},
        facts_in_node_lines={*line.facts for line in node_lines},
    )
    return chronicle_of(data, focus)


def omission_notes(chronicle: Chronicle) -> tuple[tuple[str, str], ...]:
    """Return a note, with its label, if the screen leaves out steps of a pasted session."""
    if not chronicle.omitted_steps:
        return ()
    omitted = Phrase.counted("{count} step of the paste", "{count} steps of the paste", chronicle.omitted_steps)
    return ((Phrase("Not shown"), omitted),)
