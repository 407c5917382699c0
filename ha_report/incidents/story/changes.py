"""Adds the changes to the story; a large batch from one command becomes a single step.

A *step* is one line of the story.  A *batch* is the changes that were made together, such as the packages of one
upgrade.  A batch of up to three changes keeps a step for each.
"""

from collections.abc import Iterator, Sequence
from heapq import merge
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, time_or_end
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.changes import COMMAND, CONFIGURATION_KINDS, FILE, PACKAGE, Change, describe_change
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, EFFECTS_APART
from ha_report.common.phrases import format_date_time, listed
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.history.changes.all_changes import changes_of
from ha_report.incidents.story.model import FactStep
from ha_report.wording.statements import statement_of

_MAX_SEPARATE_STEPS = 3
_MAX_NAMED = 5


class _Batch(NamedTuple):
    kind: str
    changes: list[Change]


def with_change_steps(data: ClusterData, story: Sequence[FactStep]) -> list[FactStep]:
    """Merge the changes into the story of the asked window.

    A step with a time in whole seconds sorts at the end of that second.
    """

    def sort_key(step: FactStep) -> int:
        if step.time_us is None:
            return END_OF_TIME
        is_rounded = step.kind != "changed" and step.time_us % SECOND == 0
        return step.time_us + SECOND - 1 if is_rounded else step.time_us

    steps = merge(change_steps(data), story, key=sort_key)
    return [step for step in steps if data.asked.holds(step.time_us)]


@per_cluster
def change_steps(data: ClusterData) -> list[FactStep]:
    """Return the steps of the changes in order of time."""
    single: list[Change] = []
    summarised = []
    for batch in _batches(changes_of(data)):
        if len(batch.changes) <= _MAX_SEPARATE_STEPS:
            single += batch.changes
        else:
            summarised.append((batch.changes, _summary_sentence(batch)))
    steps = []
    for changes, sentence in (*_merge_across_nodes(single), *summarised):
        facts: list[Fact] = []
        for change in changes:
            facts += _facts_of_change(data, change)
        if facts:
            statement = statement_of(_with_earliest_time(changes[0], sentence), facts)
            steps.append(FactStep(changes[0].time_us, "changed", tuple(facts), statement))
    return sorted(steps, key=time_or_end)


def _merge_across_nodes(changes: Sequence[Change]) -> Iterator[tuple[list[Change], Phrase]]:
    """Yield `changes` in groups with one sentence each, grouping the same change on several nodes at once."""
    for equal_changes in grouped(changes, _key_across_nodes).values():
        for run in in_runs(equal_changes, _is_simultaneous):
            nodes = listed(change.node for change in run if change.node)
            sentence = describe_change(run[0], nodes) if len(run) > 1 else run[0].sentence
            yield run, sentence


def _key_across_nodes(change: Change) -> object:
    """Return a key that is equal for the same file, package or command on different nodes."""
    return change.what if change.kind in (FILE, PACKAGE, COMMAND) else change


def _is_simultaneous(run: list[Change], change: Change) -> bool:
    return abs(change.time_us - run[0].time_us) <= APPROXIMATE_TIME


def _facts_of_change(data: ClusterData, change: Change) -> list[Fact]:
    """Return the fact for `change`; for a reboot, the node's BOOTED fact."""
    if change in change_facts(data):
        return [change_facts(data)[change]]
    boots = facts_during(data, (change.time_us, change.time_us), FactKind.BOOTED)
    return [boot for boot in boots if boot.node == change.node]


def _batches(changes: Sequence[Change]) -> list[_Batch]:
    """Divide `changes` into batches, each of one kind, node, user and command.

    Edits of the configuration must have the same time, as those of one diff do.  Packages and files may be up to
    EFFECTS_APART from the previous one.  Any other change is a batch by itself, hence the negative gap.
    """
    batches: list[_Batch] = []
    latest: dict[tuple[object, ...], _Batch] = {}
    for change in changes:
        kind = "configuration" if change.kind in CONFIGURATION_KINDS else change.kind
        max_gap_us = {PACKAGE: EFFECTS_APART, FILE: EFFECTS_APART, "configuration": 0}.get(kind, -1)
        key = kind, change.node, change.user, change.command
        batch = latest.get(key)
        if batch is None or change.time_us - batch.changes[-1].time_us > max_gap_us:
            batch = _Batch(kind, [])
            batches.append(batch)
            latest[key] = batch
        batch.changes.append(change)
    return batches


def _summary_sentence(batch: _Batch) -> Phrase:
    first = batch.changes[0]
    names = [*dict.fromkeys(change.subject or change.name_text.rpartition(" ")[2] for change in batch.changes)]
    name_list = listed(names)
    if len(names) > _MAX_NAMED:
        first_names = Phrase.joined(names[:_MAX_NAMED], ", ")
        name_list = Phrase("{items} and {count} more", items=first_names, count=f"{len(names) - _MAX_NAMED:,}")
    arguments = {"user": first.user, "names": name_list, "node": first.node}
    if batch.kind == PACKAGE:
        what = Phrase("{user|Someone} changed the packages {names} on {node}", **arguments)
    elif batch.kind == FILE:
        what = Phrase("The files {names} were changed on {node}", **arguments)
        last_us = batch.changes[-1].time_us
        if last_us - first.time_us > SECOND:
            what = Phrase("{change}, the last of them at {time}", change=what, time=format_date_time(last_us))
    else:
        what = Phrase("{user|Someone} changed the configuration of {names}", **arguments)
    return what


def _with_earliest_time(change: Change, sentence: Phrase) -> Phrase:
    """Add "at some time since ..." to `sentence`, if `change` is an edit or a ticket that only two bounds date."""
    if change.since_us is None or change.kind not in (*CONFIGURATION_KINDS, "ticket"):
        return sentence
    return Phrase("{change}, at some time since {time}", change=sentence, time=format_date_time(change.since_us))
