"""Folds the steps of the story for which an output has no room."""

from collections.abc import Sequence
from heapq import nsmallest
from itertools import groupby
from typing import NamedTuple

from reports.content.report_data import StoryStep

MIN_FOLDED_STEPS = 3  # folding fewer would save no space


class StoryPart(NamedTuple):
    """Neighbouring steps of the story that are all shown, or all folded."""

    steps: tuple[StoryStep, ...]
    folded: bool


def shortened_story(story: Sequence[StoryStep], most: int) -> list[StoryPart]:
    """Return the whole story with all but about `most` steps folded.  Essential steps are never folded."""
    numbers = range(len(story))
    chosen = set(nsmallest(most, numbers, key=lambda number: story[number].rank))
    chosen.update(number for number in numbers if story[number].is_essential)
    runs = [(is_chosen, tuple(run)) for is_chosen, run in groupby(numbers, key=chosen.__contains__)]
    shown = {*run for is_chosen, run in runs if is_chosen or len(run) < MIN_FOLDED_STEPS}
    return [
        StoryPart(tuple(story[number] for number in run), folded=not is_shown)
        for is_shown, run in groupby(numbers, key=shown.__contains__)
    ]
