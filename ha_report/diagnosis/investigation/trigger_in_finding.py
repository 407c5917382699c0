"""Adds the trigger of a failed operation to its finding: in the title, among the changes, and as a step."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import CLEAN_UP
from ha_report.diagnosis.investigation.activities import edits_accounts, is_file_change
from ha_report.diagnosis.investigation.error_classes import classify_message, error_class_symptom
from ha_report.diagnosis.investigation.find_trigger import Trigger, trigger_of
from ha_report.diagnosis.investigation.hypothesis import CauseKind
from ha_report.diagnosis.investigation.preceding_events import preceding_job_hypothesis
from ha_report.diagnosis.investigation.service_endings import was_ended_from_outside
from ha_report.diagnosis.investigation.trigger_in_headline import LONGEST_HEADLINE, shorten_title, with_trigger_clause
from ha_report.incident.changes.model import FILE
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.incident.lines.message_form import is_complaint
from ha_report.incident.operations.folded_failures import failures_of_resource
from ha_report.incident.results.finding import Aspect, Finding, Part
from ha_report.incident.troubles.model import Trouble
from ha_report.incident.wording.phrases import format_time
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, POSSIBLE
from ha_report.translation import Phrase


def with_trigger(incident: Incident, finding: Finding, trouble: Trouble) -> Finding | None:
    """Add the trigger to a finding. Return None if no trigger is found, or the cause already covers it."""
    if any(tested.is_chosen and tested.basis == CauseKind.COINCIDENCE.value for tested in finding.claim.tested):
        return None
    quoted = [part.words for part in finding.parts if part.aspect is Aspect.SAID and part.words]
    message = next(iter(quoted), "")
    if not classify_message(message).errors and not classify_message(message).paths:
        message = next(filter(error_class_symptom, quoted), message)
    trigger = trigger_of(incident, trouble, message, finding.claim.faulty)
    if trigger is None or _is_covered_by_cause(trigger, finding):
        return None
    coincidence = preceding_job_hypothesis(incident, trouble)
    parts = [part for part in finding.parts if not (coincidence and part in coincidence.parts)]
    parts += [_trigger_part(incident, Trigger(trigger.parent), trouble)] if trigger.parent else []
    titles = (
        with_trigger_clause(finding.title, clause) for clause in _trigger_clauses(trigger) if trigger.is_implicated
    )
    return finding._replace(
        title=next(
            (title for title in titles if len(shorten_title(incident, title)) <= LONGEST_HEADLINE), finding.title
        ),
        parts=(*parts, _trigger_part(incident, trigger, trouble), *_job_error_parts(incident, trigger)),
        remedy=_remedy_with_trigger_step(incident, finding, trouble, trigger),
    )


def _is_covered_by_cause(trigger: Trigger, finding: Finding) -> bool:
    """Say whether the trigger is only that the faulty thing changed, and nobody is known to have done it."""
    change = trigger.activity.change
    if change and change.user and change.kind == FILE:
        return False
    return trigger.parent is None and (change.subject if change else trigger.activity.name) == finding.claim.faulty


def _trigger_clauses(trigger: Trigger) -> Iterator[str]:
    """Yield the clauses for a headline, the fullest first."""
    if trigger.parent and is_file_change(trigger.activity):
        yield Phrase("{user} changed {name}", user=trigger.parent.name, name=trigger.activity.name)
    if trigger.parent:
        yield trigger.parent.clause
    yield trigger.activity.clause


def _trigger_part(incident: Incident, trigger: Trigger, trouble: Trouble) -> Part:
    activity = trigger.activity
    words = {"node": trouble.node, "time": format_time(activity.begin_us)}
    if activity.change:
        sentence = Phrase("{change} at {time}.", change=activity.change.sentence, **words)
        if is_file_change(activity) and activity.change.command:  # sed -i, for one, replaces a link with a file
            program = activity.change.command.partition(" ")[0]
            sentence = Phrase(
                "{change} at {time}, with {program}.", change=activity.change.sentence, program=program, **words
            )
        return Part(Aspect.CHANGED, sentence, quotes(incident, activity.change.sources), is_trigger=True)
    first = activity.texts[0][1]
    sentence = Phrase("On {node}, {occasion} at {time}.", occasion=activity.clause, **words)
    if trigger.changed_files:
        sentence = Phrase(
            "{files} changed on {node} while {name} ran, from {time}.",
            files=trigger.changed_files,
            name=activity.name,
            **words,
        )
    elif trigger.words and (trigger.source != first or edits_accounts(activity)):
        sentence = Phrase(
            "On {node}, {occasion} at {time}: {words}.",
            occasion=activity.clause,
            words=trigger.words,
            **words,
        )
    return Part(Aspect.CHANGED, sentence, quotes(incident, (first, trigger.source)), is_trigger=True)


def _job_error_parts(incident: Incident, trigger: Trigger) -> list[Part]:
    """Return the first error that the triggering job logged, since it may have done only half of its work."""
    job = trigger.parent or trigger.activity
    for text, source in job.texts[1:] if job.is_job else ():
        if (
            text != trigger.words
            and is_complaint(text)
            and clarity(text) >= Clarity.TROUBLE
            and not isinstance(text, Phrase)
        ):  # a Phrase describes its script
            sentence = Phrase("In that run, {name} logged: {words}.", name=job.name, words=text)
            return [Part(Aspect.CHANGED, sentence, quotes(incident, [source]))]
    return []


def _remedy_with_trigger_step(
    incident: Incident, finding: Finding, trouble: Trouble, trigger: Trigger
) -> tuple[str, ...]:
    """Add a step about the trigger to the remedy, since a job or tool would do the same again."""
    steps, actor = finding.remedy, trigger.parent or trigger.activity
    words = {"name": actor.name, "resource": trouble.resource, "node": trouble.node}
    index = steps.index(CLEAN_UP) if CLEAN_UP in steps else len(steps)
    was_ended = trigger.ended_service or was_ended_from_outside(incident, trouble)
    if was_ended and not (finding.claim.faulty or "").startswith("/"):
        step = Phrase(
            "Check where {name} stops or signals the service of {resource}, and change that on all nodes.", **words
        )
        return steps if actor.change else (step, *steps[index:])
    if actor.is_stop and not finding.claim.faulty:
        return Phrase("If {resource} needs {name}, start that unit again on {node}.", **words), *steps
    if finding.confidence in (CAUSE_UNKNOWN, POSSIBLE) or not (finding.symptom or finding.claim.faulty):
        step = Phrase(
            "The failure began after {occasion}. Review that change, and undo it on the affected nodes.",
            occasion=next(_trigger_clauses(trigger)),
        )
        operations = {failure.operation for failure in failures_of_resource(incident, trouble.resource or "")}
        index = index if "stop" in operations else 0  # the steps after a failed stop protect the data
        return *steps[:index], step, *steps[index:]
    if actor.change or edits_accounts(actor) or (finding.claim.faulty or "").isdecimal():
        return steps  # it does not recur, or the step that frees the port disables it
    step = Phrase("Review what {name} did on {node}. Correct or disable it on all nodes before it runs again.", **words)
    return *steps[:index], step, *steps[index:]
