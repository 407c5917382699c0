"""The story as the page tells it: which steps it has, which it folds, and which incidents each belongs to."""

from collections.abc import Callable
from itertools import groupby

from ha_report.facts.model import FactKind
from reports.content.excerpts import MIN_FOLDED_STEPS, StoryPart, important_step_indexes
from reports.content.report_data import Report, StoryStep
from reports.html.incident_strip import shown_period
from reports.incident_list.account_rows import MAX_LINKS, main_links

LONGEST_STORY = 14  # steps that are shown without unfolding, besides those of the account


def story_parts(report: Report) -> list[StoryPart]:
    """Return the story with its minor steps folded.  Who became the DC matters only in a cluster that was split."""
    was_split = any(step.kind == FactKind.SPLIT.value for step in report.story)
    steps = [step for step in report.story if was_split or step.kind != FactKind.DC.value]
    links = main_links(report.told_incident.account, MAX_LINKS) if report.told_incident else []
    told = {fact for link in links for fact in (*link.statement.facts[:1], *link.statement.facts[-1:])}
    shown = important_step_indexes(steps, LONGEST_STORY)
    shown |= {index for index, step in enumerate(steps) if not told.isdisjoint(step.facts)}
    parts = []
    for is_shown, indexes in groupby(range(len(steps)), shown.__contains__):
        run = tuple(steps[index] for index in indexes)
        parts.append(StoryPart(run, folded=not is_shown and len(run) >= MIN_FOLDED_STEPS))
    return parts


def incidents_of_steps(report: Report) -> Callable[[StoryStep], list[int | None]]:
    """Return the function that gives the incidents of a step: by its facts, or else by its time."""
    entries = [entry for entry in (report.told_incident, *(tab.entry for tab in report.tabs)) if entry]
    facts = {
        entry.number: {*entry.facts, *(fact for link in entry.account for fact in link.statement.facts)}
        for entry in entries
    }
    periods = {entry.number: shown_period(report, entry) for entry in entries}

    def numbers_of(step: StoryStep) -> list[int | None]:
        by_facts = [number for number, own in facts.items() if not own.isdisjoint(step.facts)]
        if by_facts or step.time is None:
            return by_facts
        return [number for number, (begin, end) in periods.items() if begin and end and begin <= step.time <= end]

    return numbers_of
