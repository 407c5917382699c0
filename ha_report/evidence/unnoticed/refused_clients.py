"""Finds the sustained runs of refused clients, and tells them from the refusals that a healthy server logs."""

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from operator import itemgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import is_promotable, multi_node_resources
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, TimeIndex
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.time_tolerances import ONE_BURST, ROUNDING, SETTLED
from ha_report.common.time_bounds import Bounds, within
from ha_report.common.time_spans import SpanUs, merge_spans, subtract_spans
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.evidence.unnoticed.refusal_lines import (
    RefusalLine,
    covered_spans,
    database_voices,
    own_logs,
    read_at_us,
    refusal_lines,
    was_admitted_between,
)
from ha_report.evidence.voice import Voice
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.runs_before_logs import with_run_before_logs
from ha_report.history.coverage.collected_period import collected_since_us
from ha_report.history.nodes.database_samples import database_looks

_MIN_SECONDS = 5  # with a refusal, in a sustained run
_MIN_STRAY_BURSTS = 3  # that make a client's refusals routine
_MISSED_REPEATS = 3  # after which a run has ended


class RefusalRun(NamedTuple):
    """A time in which a serving instance kept turning clients away for one reason."""

    resource: str
    node: str
    begin: Bounds
    end: Bounds | None  # None: it lasts when the files end
    first: RefusalLine
    last: RefusalLine

    @property
    def proof(self) -> tuple[Evidence, ...]:
        """Its first line and its last."""
        return self.first.evidence, self.last.evidence

    @property
    def is_beginning_logged(self) -> bool:
        """Whether the log shows the time just before its first refusal."""
        return self.first.time_us - (self.begin.earliest_us or START_OF_TIME) <= ONE_BURST

    @property
    def sentence(self) -> str:
        """What the server did, and the reason that it gave."""
        why = Phrase(self.first.row.why, **dict(self.first.client))
        words = {"resource": self.resource, "node": self.node, "why": why}
        if self.end is None:
            return Phrase("{resource} on {node} keeps refusing clients: {why}", **words)
        return Phrase("{resource} on {node} kept refusing clients: {why}", **words)


class _Served(NamedTuple):
    """A refusal, and the run or promotion of the instance that clients were meant to use then."""

    line: RefusalLine
    serving: Fact


@per_cluster
def refusal_runs(data: ClusterData) -> list[RefusalRun]:
    """Return the runs of all servers that reach into the period of the files, in order of time."""
    runs: list[RefusalRun] = []
    for voice in database_voices(data):
        if lines := refusal_lines(data, voice):
            runs += _Server(data, voice).runs(lines)
    since_us = collected_since_us(data) or START_OF_TIME
    return sorted((run for run in runs if run.last.time_us >= since_us), key=lambda run: run.first.time_us)


class _Server:
    """A database, with the times in which it served, and those that its logs cover."""

    def __init__(self, data: ClusterData, voice: Voice) -> None:
        self._data, self._resource = data, voice.resource
        kind = FactKind.PROMOTED if is_promotable(data, voice.resource) else FactKind.RAN
        facts = [run.fact for run in with_run_before_logs(data, kind, voice.resource)]
        self._serving = TimeIndex(facts, lambda fact: fact.span)
        # The log of a single instance may move with its storage.
        self._is_cloned = voice.resource in multi_node_resources(data)
        logs = grouped(own_logs(data, voice), lambda log: log.node if self._is_cloned else None)
        self._covered = {node: merge_spans(covered_spans(data, own)) for node, own in logs.items()}
        self._observed: list[SpanUs] = []
        for node, spans in self._covered.items():
            idle = subtract_spans(spans, (fact.span for fact in facts if node in (None, fact.node)))
            self._observed += subtract_spans(spans, list(idle))

    def runs(self, lines: Iterable[RefusalLine]) -> Iterator[RefusalRun]:
        """Yield the sustained runs, except those of clients that are refused while the server is well, too."""
        served = (_Served(line, fact) for line in lines if (fact := self._serving_at(line)))
        for alike in grouped(served, lambda each: each.line.row.id).values():
            is_limit = bool(alike[0].line.row.limit)
            unusual = alike if is_limit else self._without_constant_clients(alike)
            bursts = [burst for burst in _bursts(_without_stray_clients(unusual)) if _is_sustained(burst)]
            if is_limit or self._has_quiet_time(each for burst in bursts for each in burst):
                runs = [self._run(burst) for burst in bursts]
                yield from (run for run in runs if not was_admitted_between(run.first, run.last))
            if not unusual:
                yield from self._run_without_beginning(alike)

    def _serving_at(self, line: RefusalLine) -> Fact | None:
        facts = self._serving.overlapping(line.time_us, line.time_us)
        own = [fact for fact in facts if not self._is_cloned or line.log.node in (None, fact.node)]
        return own[-1] if own else None

    def _without_constant_clients(self, refusals: Sequence[_Served]) -> list[_Served]:
        by_client = grouped(refusals, lambda each: each.line.client)
        constant = {client for client, own in by_client.items() if not self._has_quiet_time(own)}
        return [each for each in refusals if each.line.client not in constant]

    def _has_quiet_time(self, refusals: Iterable[_Served]) -> bool:
        """Say whether the logs show the server at work for a while without these refusals."""
        noisy = ((each.line.time_us - ONE_BURST, each.line.time_us + ONE_BURST) for each in refusals)
        return any(end_us - begin_us >= SETTLED for begin_us, end_us in subtract_spans(self._observed, noisy))

    def _run_without_beginning(self, refusals: Sequence[_Served]) -> Iterator[RefusalRun]:
        """Yield a run that has pushed all else out of the log's last lines, if the server says that it has no client."""
        burst, *others = _bursts(refusals)
        if others or not _is_sustained(burst):
            return
        run = self._run(burst)
        look = database_looks(self._data).get((run.resource, run.node))
        if look and look.last.text("connections") == "0" and not (run.end or run.is_beginning_logged):
            yield run

    def _run(self, burst: Sequence[_Served]) -> RefusalRun:
        """Bound a run by the refusals that its pace would have brought next.  Where no log would show one, it may go on."""
        (first, serving), last = burst[0], burst[-1].line
        pace_us = max(ROUNDING, *(later.line.time_us - earlier.line.time_us for earlier, later in pairwise(burst)))
        covered = self._covered[first.log.node if self._is_cloned else None]
        earliest_us = max(_covered_until(covered, first.time_us - pace_us), serving.span[0])
        latest_us = min(_covered_from(covered, last.time_us + pace_us), serving.span[1])
        end: Bounds | None = Bounds(last.time_us, None if latest_us == END_OF_TIME else latest_us)
        files = {each.line.log.times.file.name for each in burst} - self._data.series.outdated
        read_us = min((read_at_us(self._data, file) for file in files), default=END_OF_TIME)
        if serving.lasts and read_us - last.time_us <= _MISSED_REPEATS * pace_us:
            end = None
        return RefusalRun(
            self._resource, str(serving.node), within(earliest_us or None, first.time_us), end, first, last
        )


def _bursts(refusals: Iterable[_Served]) -> list[list[_Served]]:
    by_serving = grouped(refusals, lambda each: (each.serving.node, each.serving.begin)).values()
    return [
        *in_runs(own, lambda run, each: each.line.time_us - run[-1].line.time_us <= ONE_BURST) for own in by_serving
    ]


def _is_sustained(burst: Sequence[_Served]) -> bool:
    is_long = burst[-1].line.time_us - burst[0].line.time_us >= ONE_BURST
    return is_long and len({each.line.time_us // SECOND for each in burst}) >= _MIN_SECONDS


def _without_stray_clients(refusals: Sequence[_Served]) -> list[_Served]:
    """Drop the clients that are refused now and then outside any sustained run."""
    strays = (burst for burst in _bursts(refusals) if not _is_sustained(burst))
    counts = Counter(client for burst in strays for client in {each.line.client for each in burst})
    return [each for each in refusals if counts[each.line.client] < _MIN_STRAY_BURSTS]


def _covered_until(covered: Sequence[SpanUs], time_us: int) -> int:
    """Return the last covered time that is not later than `time_us`."""
    index = bisect_right(covered, time_us, key=itemgetter(0))
    return min(covered[index - 1][1], time_us) if index else START_OF_TIME


def _covered_from(covered: Sequence[SpanUs], time_us: int) -> int:
    """Return the first covered time that is not earlier than `time_us`."""
    index = bisect_left(covered, time_us, key=itemgetter(1))
    return max(covered[index][0], time_us) if index < len(covered) else END_OF_TIME
