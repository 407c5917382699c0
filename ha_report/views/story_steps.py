"""Gives each step of the story its incidents and its rank.  Both follow from its facts and the chronicle."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from heapq import merge

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.common.times import microseconds, utc
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.incidents.chronicle.model import Chronicle, Rank
from ha_report.incidents.story.build_story import fact_steps
from ha_report.incidents.story.changes import with_change_steps
from ha_report.wording.times import is_vague, time_formatter, when_phrase
from reports.content.report_data import StoryStep
from reports.incident_list.model import IncidentEntry
from reports.summary.answer_data import Answer

_FENCING_STEPS = ("fenced", "fenced-alive", "not-fenced", "not-fenced-often", "fencing-confirmed")
_MINOR_STEPS = ("dc", "barred", "fencing-requested", "device-tried")
_MAX_REPEATS = 3  # a fourth failure of the same monitor is nothing new


def story_of(data: ClusterData, entries: Sequence[IncidentEntry]) -> list[StoryStep]:
    """Return the story, not yet ranked.  Who became the DC is routine unless the cluster was split."""
    steps = with_change_steps(data, fact_steps(data, (entry.account for entry in entries)))
    was_split = any(step.kind == FactKind.SPLIT.value for step in steps)
    numbers_by_fact: dict[str | None, list[int]] = defaultdict(list)
    for entry in entries:
        if entry.number is not None:
            for fact_id in held_facts(entry):
                numbers_by_fact[fact_id].append(entry.number)
    return [
        StoryStep(
            time=utc(step.time_us),
            node=step.node,
            severity=step.severity,
            kind=step.kind,
            sentence=step.sentence,
            source=step.source,
            facts=step.statement.facts,
            incidents=_incident_numbers(step.facts, numbers_by_fact),
            is_routine=step.kind == FactKind.DC.value and not was_split,
        )
        for step in steps
    ]


def held_facts(entry: IncidentEntry) -> set[str]:
    """Return the ids of the facts of an incident, and of those that its account states."""
    return {*entry.facts, *(fact_id for link in entry.account for fact_id in link.statement.facts)}


def _incident_numbers(facts: Iterable[Fact], numbers_by_fact: Mapping[str | None, list[int]]) -> tuple[int, ...]:
    """Return the incidents that hold each fact, or else the fact that it follows from."""
    numbers: set[int] = set()
    for fact in facts:
        numbers.update(numbers_by_fact.get(fact.id) or numbers_by_fact.get(fact.follows, ()))
    return tuple(sorted(numbers))


def steps_of_incident(story: Sequence[StoryStep], answer: Answer) -> list[StoryStep]:
    """Return the steps of the answer's incident, and those on the other events of its postmortem."""
    facts = {*event.link.statement.facts for event in answer.chronicle.for_postmortem}
    return [step for step in story if answer.incident in step.incidents or not facts.isdisjoint(step.facts)]


def with_chronicle(data: ClusterData, story: Sequence[StoryStep], answer: Answer) -> list[StoryStep]:
    """Return `story` with a step for each event of the chronicle that neither it nor the answer's table has."""
    told = {*step.facts for step in story if not step.is_routine}
    steps = []
    for event in answer.chronicle.dated:
        link = event.link
        is_shown = event.rank >= Rank.CONTEXT or not told.isdisjoint(link.statement.facts)
        if not is_shown and data.asked.holds(link.time.time_us):
            steps.append(_step_for(data, link, answer.incident))
    return list(merge(story, steps, key=lambda step: microseconds(step.time) if step.time else END_OF_TIME))


def _step_for(data: ClusterData, link: AccountLink, incident: int | None) -> StoryStep:
    sentence = link.statement.text
    is_found_state = link.time.earliest_us is None and (link.is_outage or link.kind is FactKind.ABSENT)
    if is_vague(link.time) and not (link.states_time or is_found_state):
        sentence = Phrase("{what} {when|}", what=sentence, when=when_phrase(link.time, time_formatter(data)))
    return StoryStep(
        time=utc(link.time.time_us),
        node=link.node,
        severity="error" if link.role is LinkRole.FAULT else "notice",
        kind=link.role.value,
        sentence=sentence,
        source=next(iter(link.statement.sources), None),
        facts=link.statement.facts,
        incidents=(incident,) if incident and not link.is_outside_incident else (),
    )


def ranked_story(story: Sequence[StoryStep], chronicle: Chronicle, incident: int | None) -> tuple[StoryStep, ...]:
    """Rank the steps: the best events of `chronicle` and the last step, errors, the rest of `incident`, others.

    Among equals the latest is first.  Minor steps and frequent repetitions rank last.
    """
    essential = _essential_steps(story, chronicle)
    last = max((number for number, step in enumerate(story) if step.kind not in _MINOR_STEPS), default=None)
    repeats: Counter[str] = Counter()
    merits = {}
    for number, step in reversed(list(enumerate(story))):
        repeats[step.sentence] += 1
        is_news = repeats[step.sentence] <= _MAX_REPEATS and step.kind not in _MINOR_STEPS
        is_severe = step.severity == "error" or step.kind in _FENCING_STEPS
        is_of_headline = incident in step.incidents
        merits[number] = (
            number in essential or number == last,
            is_news,
            is_severe,
            is_of_headline,
            bool(step.incidents),
        )
    ranks = {number: rank for rank, number in enumerate(sorted(merits, key=merits.__getitem__, reverse=True))}
    return tuple(
        step._replace(rank=ranks[number], is_essential=number in essential) for number, step in enumerate(story)
    )


def _essential_steps(story: Sequence[StoryStep], chronicle: Chronicle) -> set[int]:
    """Return the numbers of the steps with the first and the last fact of each event that the postmortem has."""
    statements = (event.link.statement for event in chronicle.for_postmortem)
    facts = {*(statement.facts[0], statement.facts[-1]) for statement in statements if statement.facts}
    return {number for number, step in enumerate(story) if not facts.isdisjoint(step.facts)}
