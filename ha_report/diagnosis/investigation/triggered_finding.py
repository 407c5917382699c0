"""Tells the trigger of a failed operation in its finding: in the headline, among the changes, and as a step."""

from ha_report.diagnosis.advice import CLEAN_UP
from ha_report.diagnosis.investigation.endings import was_ended_from_outside
from ha_report.diagnosis.investigation.headlines import LONGEST_HEADLINE, fitted, with_occasion
from ha_report.diagnosis.investigation.triggers import Trigger, trigger_of
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.incident import Incident
from ha_report.incident.phrases import clock, shortened
from ha_report.incident.trouble import Trouble
from ha_report.translation import Phrase


def with_trigger(incident: Incident, finding: Finding, trouble: Trouble) -> Finding | None:
    """Return a finding with what set its failure off; None if the files do not show that."""
    said = next((part.words for part in finding.parts if part.aspect is Aspect.SAID and part.words), "")
    trigger = trigger_of(incident, trouble, said, finding.claim.faulty)
    if trigger is None or trigger.activity.name in finding.title.replace("/", " ").replace(",", " ").split():
        return None
    title = with_occasion(finding.title, trigger.activity.clause)
    told = _part(incident, trigger, trouble)
    return finding._replace(
        title=title if len(fitted(title)) <= LONGEST_HEADLINE else finding.title,
        parts=(
            *(
                part
                for part in finding.parts
                if not (part.aspect is Aspect.OPEN and part.proof and trigger.activity.name in part.proof[0].text)
            ),
            told,
        ),
        remedy=_steps(incident, finding, trouble, trigger),
    )


def _part(incident: Incident, trigger: Trigger, trouble: Trouble) -> Part:
    activity = trigger.activity
    words = {"node": trouble.node, "time": clock(activity.begin_us)}
    if activity.change:
        sentence = Phrase("{change} at {time}.", change=activity.change.sentence, **words)
        return Part(Aspect.CHANGED, sentence, quotes(incident, activity.change.sources))
    first = activity.texts[0][1]
    sentence = Phrase("On {node}, {occasion} at {time}.", occasion=activity.clause, **words)
    if trigger.source not in (None, first):
        sentence = Phrase(
            "On {node}, {occasion} at {time}: {words}.",
            occasion=activity.clause,
            words=shortened(trigger.words),
            **words,
        )
    return Part(Aspect.CHANGED, sentence, quotes(incident, (first, trigger.source)))


def _steps(incident: Incident, finding: Finding, trouble: Trouble, trigger: Trigger) -> tuple[str, ...]:
    """Return the steps with the one on the trigger: a job or a tool would do the same again."""
    steps, words = finding.remedy, {"name": trigger.activity.name, "resource": trouble.resource, "node": trouble.node}
    place = steps.index(CLEAN_UP) if CLEAN_UP in steps else len(steps)
    if trigger.activity.change:
        step = Phrase("If that does not help, undo the change in which {occasion}.", occasion=trigger.activity.clause)
        return steps if finding.confidence == "certain" or not place else (*steps[:place], step, *steps[place:])
    if was_ended_from_outside(incident, trouble) and not (finding.claim.faulty or "").startswith("/"):
        step = Phrase(
            "Check where {name} stops or signals the service of {resource}, and change that on all nodes.", **words
        )
        return step, *steps[place:]
    step = Phrase("Check what {name} did on {node}, and keep it from doing so again on any node.", **words)
    return *steps[:place], step, *steps[place:]
