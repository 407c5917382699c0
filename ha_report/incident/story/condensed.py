"""Makes a story short: one line for a move, whatever its decision, its stop and its start; and one for the start-up."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import takewhile

from ha_report.incident.event_lookups import any_between
from ha_report.incident.phrases import listed
from ha_report.incident.story.step import FAILURES, PLANS, Step, planned_nodes
from ha_report.times import SECOND
from ha_report.translation import Phrase

_SOON_US = 60 * SECOND  # a stop that is longer ago than this keeps its line, so that its time can be seen
_START_UP = frozenset({"dc", "started", "promoted"})
_MOST_NAMED = 8  # resources in the line on the start-up


def condensed(steps: Sequence[Step], *, begins_with_start: bool) -> list[Step]:
    """Return the story without steps that another one includes.

    `begins_with_start` says whether the logs show that the cluster started before the first step.
    """
    return _start_up_in_one(list(_each_once(_Moves(steps).joined())), begins_with_start=begins_with_start)


class _Moves:
    """Joins the steps of each resource from the decision to the start."""

    def __init__(self, steps: Sequence[Step]) -> None:
        self._steps: list[Step | None] = list(steps)  # None: another step includes it
        self._plans: dict[str, int] = {}  # by resource: the latest decision that is not carried out
        self._stops: dict[str, list[int]] = defaultdict(list)  # since the resource started
        self._starts: dict[str, int] = {}  # the latest start
        self._places: dict[str, tuple[str | None, str | None]] = {}  # where it ran before that start, and since
        self._failed: dict[str, set[str | None]] = defaultdict(set)  # where a resource did not start since it last ran
        self._nowhere: set[str] = set()  # resources of which the story says that they run nowhere

    def joined(self) -> list[Step]:
        """Return the steps that are left."""
        for number, step in enumerate(tuple(self._steps)):
            if step is not None and step.resource:
                self._add(number, step, step.resource)
        return [step for step in self._steps if step is not None]

    def _add(self, number: int, step: Step, name: str) -> None:
        key = step.sentence_key
        if key in PLANS:
            self._plan(number, step, name)
        elif key.startswith("barred"):
            self._forget_plan_for(step, name)
        elif key == "stopped":
            self._stop(number, name)
        elif key == "started":
            self._start(number, step, name)
        elif key in FAILURES and step.values["operation"] == "start":
            self._failed[name].add(step.node)
            self._plans.pop(name, None)
            self._stops.pop(name, None)
        elif key in ("down", "double"):
            self._add_to_start(number, step, name)
        elif key in ("down-for-good", "not-seen"):
            self._end(number, step, name)

    def _plan(self, number: int, step: Step, name: str) -> None:
        """A decision replaces one that was taken just before and not begun."""
        earlier = self._plans.get(name)
        if earlier is not None and not self._stops[name] and self._is_close(earlier, step, SECOND):
            self._steps[earlier] = None
        self._plans[name] = number

    def _forget_plan_for(self, ban: Step, name: str) -> None:
        """A ban ends the decision to start a resource on that node."""
        earlier = self._plans.get(name)
        plan = self._steps[earlier] if earlier is not None else None
        if earlier is not None and plan and planned_nodes(plan)[1] == ban.node and self._is_close(earlier, ban, SECOND):
            self._steps[earlier] = None
            del self._plans[name]

    def _stop(self, number: int, name: str) -> None:
        if name in self._nowhere:
            self._steps[number] = None
        else:
            self._stops[name].append(number)

    def _start(self, number: int, step: Step, name: str) -> None:
        """A start includes its decision, and the stop that belongs to it."""
        plan = self._taken(self._plans.pop(name, None))
        source = planned_nodes(plan)[0] if plan else None
        stop = self._taken(self._stop_before(step, name, source))
        source = (stop.node if stop else None) or source
        if source and source not in self._failed[name]:
            key = "restarted" if source == step.node else "moved"
            self._steps[number] = step._replace(sentence_key=key, values=step.values | {"source": source})
        self._starts[name] = number
        self._places[name] = self._places.get(name, (None, None))[1], step.node
        self._stops.pop(name, None)
        self._nowhere.discard(name)
        self._failed.pop(name, None)

    def _taken(self, number: int | None) -> Step | None:
        """Remove a step from the story, and return it."""
        if number is None:
            return None
        step, self._steps[number] = self._steps[number], None
        return step

    def _stop_before(self, start: Step, name: str, source: str | None) -> int | None:
        """Return the recent stop that belongs to a start; a resource that ran on two nodes has stopped on both.

        It is that on the node from which the resource was to move, else that on the node where it starts.
        """
        recent = [number for number in self._stops[name] if self._is_close(number, start, _SOON_US)]
        for node in (source, start.node):
            here = [number for number in recent if self._node(number) == node]
            if here:
                return here[-1]
        return recent[-1] if recent else None

    def _add_to_start(self, number: int, step: Step, name: str) -> None:
        """Join the length of an outage with the start that ended it; that a resource runs twice says that it started."""
        begun = self._starts.get(name)
        start = self._steps[begun] if begun is not None else None
        if begun is None or start is None or start.time_us != step.time_us:
            return
        if step.sentence_key == "double":
            self._steps[begun] = None
            return
        values = start.values | {"seconds": step.values["seconds"]}
        before, since = self._places[name]
        if start.sentence_key == "started" and before and before != since:  # its node was lost, so nothing stopped it
            start, values = start._replace(sentence_key="moved"), values | {"source": before}
        self._steps[begun], self._steps[number] = start._replace(values=values), None

    def _end(self, number: int, step: Step, name: str) -> None:
        """Join a stop with the statement that the resource runs nowhere since then."""
        self._nowhere.add(name)
        if not self._stops[name] or step.sentence_key != "down-for-good":
            return
        last = self._stops[name][-1]
        stop = self._steps[last]
        if stop and stop.time_us == step.time_us:
            self._steps[last] = stop._replace(sentence_key="stopped-for-good")
            self._steps[number] = None

    def _node(self, number: int) -> str | None:
        step = self._steps[number]
        return step.node if step else None

    def _is_close(self, earlier: int, later: Step, most_us: int) -> bool:
        step = self._steps[earlier]
        return step is not None and (later.time_us or 0) - (step.time_us or 0) <= most_us


def _each_once(steps: Sequence[Step]) -> Iterator[Step]:
    """Yield the steps without what is repeated within a second, and without fencings that another step names with their source."""
    fenced: dict[str | None, list[int]] = defaultdict(list)
    for step in steps:
        if step.sentence_key == "fenced":
            fenced[step.node].append(step.time_us or 0)
    latest: dict[str, int | None] = {}
    for step in steps:
        time_us, sentence = step.time_us or 0, step.sentence
        is_known = step.sentence_key == "fenced-alive" and any_between(
            fenced[step.node], time_us - _SOON_US, time_us + _SOON_US
        )
        if not is_known and not (sentence in latest and time_us - (latest[sentence] or 0) < SECOND):
            yield step
        latest[sentence] = step.time_us


def _start_up_in_one(steps: list[Step], *, begins_with_start: bool) -> list[Step]:
    """Return the story with what started first in one step, if that was the start of the cluster."""
    first = list(takewhile(lambda step: step.sentence_key in _START_UP, steps))
    started = [step for step in first if step.resource]
    if len(started) < 2 or not (begins_with_start or len(started) < len(first)):  # noqa: PLR2004 - a single line stays
        return steps
    values = {"resources": _started_text(started)}
    return [started[0]._replace(sentence_key="start-up", values=values, node=None), *steps[len(first) :]]


def _started_text(started: Sequence[Step]) -> str:
    """Return "vip and web started on node01; db started on node02"; of many resources only their number."""
    places: dict[str, list[str]] = defaultdict(list)
    for step in started:
        places[step.node or "?"].append(step.resource or "?")
    if len(started) <= _MOST_NAMED:
        texts = [
            Phrase("{resource} started on {node}", resource=listed(names), node=node) for node, names in places.items()
        ]
        return Phrase.joined(texts, "; ")
    resources = len({step.resource for step in started})
    nodes = Phrase.counted("{count} node", "{count} nodes", len(places))
    return Phrase.counted(
        "{count} resource started on {nodes}", "{count} resources started on {nodes}", resources, nodes=nodes
    )
