"""Words the trigger of a failed operation: as a clause for the title, among the changes, and as a step."""

from collections.abc import Iterator

from ha_report.diagnosis.advice import CLEAN_UP
from ha_report.diagnosis.investigation.activities import edits_accounts, is_file_change
from ha_report.diagnosis.investigation.cause import Decision
from ha_report.diagnosis.investigation.service_endings import was_ended_from_outside
from ha_report.diagnosis.investigation.trigger import Trigger
from ha_report.incident.changes.model import FILE
from ha_report.incident.event_lookups import quotes
from ha_report.incident.incident import Incident
from ha_report.incident.results.finding import Aspect, Part
from ha_report.incident.troubles.model import Trouble
from ha_report.incident.wording.phrases import format_time
from ha_report.translation import Phrase


def trigger_clause(trigger: Trigger | None, decision: Decision) -> str | None:
    """Return the clause for the title, if the trigger touched the object and says more than that it changed."""
    if trigger is None or not trigger.touched_object:
        return None
    change, culprit = trigger.activity.change, (decision.fact or decision.cause).culprit
    if change and change.user and change.kind == FILE:
        return trigger.activity.clause
    subject = change.subject if change else trigger.activity.name
    return None if subject == culprit else trigger.activity.clause


def trigger_parts(incident: Incident, trigger: Trigger, trouble: Trouble) -> Iterator[Part]:
    """Yield what the trigger did and when, after the job or package that was under way."""
    if trigger.parent:
        yield _trigger_part(incident, Trigger(trigger.parent), trouble)
    yield _trigger_part(incident, trigger, trouble)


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
    if trigger.words and (trigger.source != first or edits_accounts(activity)):
        sentence = Phrase(
            "On {node}, {occasion} at {time}: {words}.",
            occasion=activity.clause,
            words=trigger.words,
            **words,
        )
    return Part(Aspect.CHANGED, sentence, quotes(incident, (first, trigger.source)), is_trigger=True)


def with_trigger_step(
    incident: Incident, steps: tuple[str, ...], trigger: Trigger, decision: Decision
) -> tuple[str, ...]:
    """Add a step about a job or a tool before the clean-up, since it would do the same again."""
    actor, trouble, culprit = trigger.activity, decision.trouble, decision.cause.culprit or ""
    if actor.change or edits_accounts(actor) or culprit.isdecimal() or not trigger.touched_object:
        return steps  # it does not recur, or the step that frees the port disables it
    words = {"name": actor.name, "resource": trouble.resource, "node": trouble.node}
    index = steps.index(CLEAN_UP) if CLEAN_UP in steps else len(steps)
    if was_ended_from_outside(incident, trouble) and not culprit.startswith("/"):
        step = Phrase(
            "Check where {name} stops or signals the service of {resource}, and change that on all nodes.", **words
        )
        return step, *steps[index:]
    step = Phrase("Review what {name} did on {node}. Correct or disable it on all nodes before it runs again.", **words)
    return *steps[:index], step, *steps[index:]
