"""The steps of the story of an incident, each the key of a sentence with its values, and their order.

Clocks of nodes differ by milliseconds, and a syslog has no fractions of a second, so a decision can seem to be older than
the failure that it answers.
"""

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import NamedTuple

from ha_report.incident.model import Source
from ha_report.times import SECOND
from ha_report.translation import Phrase

Subject = tuple[str | None, str | None]  # resource and node
GRAVE = frozenset({
    "failed", "failed-often", "agent-error", "timed-out", "lost", "cut-off", "not-fenced", "not-fenced-often", "split", "double",
    "down-for-good", "stopped-for-good", "not-seen", "panic", "watchdog", "abrupt",
})  # fmt: skip
GOOD = frozenset({"started", "restarted", "promoted", "back", "whole", "fenced"})

SENTENCES = {
    "start-up": "Start-up: {resources}",
    "failed": "{node}: {operation} of {resource} failed ({why})",
    "failed-often": "{node}: {operation} of {resource} failed {count} times ({why})",
    "agent-error": "{node}: the agent of {resource} reported an error ({why})",
    "timed-out": "{node}: {operation} of {resource} timed out",
    "barred": "{node}: {resource} is banned from this node until a clean-up",
    "barred-for-a-time": "{node}: {resource} is banned from this node until a clean-up, or until failure-timeout ({time}) has passed",
    "started": "{resource} started on {node}",
    "started-after": "{resource} started on {node} after {seconds} s of downtime",
    "restarted": "{resource} was restarted on {node}",
    "restarted-after": "{resource} was restarted on {node}, down for {seconds} s",
    "stopped": "{resource} stopped on {node}",
    "stopped-for-good": "{resource} stopped on {node} and has not run since",
    "promoted": "{resource} promoted on {node}",
    "demoted": "{resource} demoted on {node}",
    "moved": "{resource} moved from {source} to {node}",
    "moved-after": "{resource} moved from {source} to {node}, down for {seconds} s",
    "seen-elsewhere": "{resource} moved from {source} to {node} at some time between {begin} and {end}",
    "down": "{resource} was down for {seconds} s",
    "down-for-good": "{resource} went down and has not run since",
    "not-seen": "{resource} is not known to be running after this",
    "planned-move": "{node} decided to move {resource} ({places})",
    "planned-recovery": "{node} decided to recover {resource} ({places})",
    "lost": "{node} was lost without a shutdown",
    "cut-off": "{node} was cut off from the others",
    "shutdown": "{node} was shut down",
    "reboot": "{node} began to reboot",
    "power-off": "{node} began to power off",
    "panic": "The kernel of {node} panicked",
    "watchdog": "The sbd watchdog reset {node}",
    "abrupt": "The log of {node} ends without a shutdown",
    "left": "{node} left the cluster",
    "fenced-alive": "{node} was fenced",
    "back": "{node} is back",
    "fenced": "{node} was fenced",
    "fenced-by": "{node} was fenced by {by}",
    "not-fenced": "{node} could not be fenced",
    "not-fenced-often": "{node} could not be fenced ({count} attempts)",
    "dc": "{node} became the DC",
    "split": "The cluster split in two: {sides}",
    "whole": "The two partitions rejoined",
    "double": "{resource} was running on {source} and {node} at once",
    "standby": "{node} is in standby",
    "changed": "{change}",
    "cleaned": "{resource}: failures were cleaned up on {node}",
}
FAILURES = frozenset({"failed", "failed-often", "timed-out"})
PLANS = frozenset({"planned-move", "planned-recovery"})
_BANS = frozenset({"barred", "barred-for-a-time"})
_NODE_CAUSES = frozenset({"lost", "cut-off", "shutdown", "left", "standby"})
# Order of steps with the same time.
_FIRST = ("lost", "cut-off", "split", "failed", "failed-often", "timed-out", "dc", "barred", "barred-for-a-time", "planned-move", "planned-recovery",
               "demoted", "stopped", "down-for-good", "not-seen", "fenced", "not-fenced", "not-fenced-often")  # fmt: skip
_TURNS = {key: place - len(_FIRST) for place, key in enumerate(_FIRST)} | {"down": 1}  # any other has 0
_MOST_BETWEEN = 50  # steps between an effect and a cause that is logged later; a crafted log has thousands in a second


class Step(NamedTuple):
    """A step of the story."""

    time_us: int | None
    node: str | None
    sentence_key: str  # of the sentence
    values: dict[str, str]
    source: Source | None

    @property
    def severity(self) -> str:
        """Return "error" for a problem, "good" for something that works again, else "notice"."""
        return "error" if self.sentence_key in GRAVE else "good" if self.sentence_key in GOOD else "notice"

    @property
    def resource(self) -> str | None:
        """The resource that it is about."""
        return self.values.get("resource")

    @property
    def sentence(self) -> Phrase:
        """The step as a sentence."""
        suffix = "-by" if self.values.get("by") else "-after" if self.values.get("seconds") else ""
        return Phrase(SENTENCES.get(self.sentence_key + suffix) or SENTENCES[self.sentence_key], **self.values)


def in_order(steps: Sequence[Step]) -> list[Step]:
    """Return steps in order of time, those without one last; within a second a cause goes before its effects."""
    return _causes_first(_by_time(steps))


def _by_time(steps: Sequence[Step]) -> list[Step]:
    """Return steps in order of time; within one instant causes first, then in the order of lines.

    A step takes the earliest turn of the steps after it in its file, so that steps of other files do not come between.
    """
    places = [(step.time_us is None, step.time_us or 0, *(step.source or ("", 0))) for step in steps]
    turns = [_TURNS.get(step.sentence_key, 0) for step in steps]
    order = sorted(range(len(steps)), key=places.__getitem__)
    for later, earlier in pairwise(reversed(order)):
        if places[later][:3] == places[earlier][:3] and places[later][2]:
            turns[earlier] = min(turns[earlier], turns[later])
    return [steps[number] for number in sorted(order, key=lambda number: (*places[number][:2], turns[number]))]


def _causes_first(steps: Iterable[Step]) -> list[Step]:
    """Return steps with each cause before the decisions and bans that follow from it, if a second at most is between."""
    ordered: list[Step] = []
    explained: list[bool] = []  # whether the step has a cause before it
    causes: set[Subject] = set()
    for step in steps:
        place = len(ordered)
        subject = _caused_by(step)
        if subject:
            for number in range(len(ordered) - 1, max(len(ordered) - _MOST_BETWEEN, 0) - 1, -1):
                if (step.time_us or 0) - (ordered[number].time_us or 0) >= SECOND or step.time_us is None:
                    break
                if not explained[number] and subject in _possible_causes(ordered[number]):
                    place = number
            causes.add(subject)
        ordered.insert(place, step)
        explained.insert(place, not causes.isdisjoint(_possible_causes(step)))
    return ordered


def _caused_by(step: Step) -> Subject | None:
    """Return what a cause is about; None if a step is no cause."""
    if step.sentence_key in FAILURES:
        return step.resource, step.node
    return (None, step.node) if step.sentence_key in _NODE_CAUSES else None


def _possible_causes(step: Step) -> tuple[Subject, ...]:
    """Return what the cause of a decision or of a ban is about; nothing for other steps."""
    node = step.node if step.sentence_key in _BANS else planned_nodes(step)[0]
    return ((step.resource, node), (None, node)) if node else ()


def planned_nodes(step: Step) -> tuple[str | None, str | None]:
    """Return from where to where a resource goes by a decision such as "node01 → node02"; None for other steps."""
    if step.sentence_key not in PLANS or not step.values["places"].split():
        return None, None
    places = step.values["places"].split(" → ")
    return places[0].split()[-1], places[-1].split()[-1]
