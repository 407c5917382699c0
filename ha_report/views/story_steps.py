"""Gives each step of the story its incidents and its rank.  Both follow from its facts, not from its time."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.times import utc
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.model import main_links
from ha_report.incidents.story.build_story import fact_steps
from ha_report.incidents.story.changes import with_change_steps
from reports.content.report_data import StoryStep
from reports.incident_list.account_rows import MAX_LINKS
from reports.incident_list.model import IncidentEntry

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


def ranked_story(story: Sequence[StoryStep], headline_incident: IncidentEntry | None) -> tuple[StoryStep, ...]:
    """Rank the steps: the account of the headline's incident and the last step, errors, the rest of the incidents, others.

    Among equals the latest is first.  Minor steps and frequent repetitions rank last.
    """
    essential = _essential_steps(story, headline_incident)
    last = max((number for number, step in enumerate(story) if step.kind not in _MINOR_STEPS), default=None)
    repeats: Counter[str] = Counter()
    merits = {}
    for number, step in reversed(list(enumerate(story))):
        repeats[step.sentence] += 1
        is_news = repeats[step.sentence] <= _MAX_REPEATS and step.kind not in _MINOR_STEPS
        is_severe = step.severity == "error" or step.kind in _FENCING_STEPS
        is_of_headline = headline_incident is not None and headline_incident.number in step.incidents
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


def _essential_steps(story: Sequence[StoryStep], headline_incident: IncidentEntry | None) -> set[int]:
    """Return the numbers of the steps with the first and the last fact of each main link of the account."""
    links = main_links(headline_incident.account, MAX_LINKS) if headline_incident else []
    facts = {fact_id for link in links for fact_id in (*link.statement.facts[:1], *link.statement.facts[-1:])}
    return {number for number, step in enumerate(story) if not facts.isdisjoint(step.facts)}
