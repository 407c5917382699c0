"""Detects that a machine hung, from several resources timing out on it together."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.incident.grouping import grouped, in_runs
from ha_report.incident.operations.model import Failure
from ha_report.incident.tolerances import HANG_BEGINS, HANG_REPORTED, TIMEOUTS_TOGETHER


class Hang(NamedTuple):
    """The timeouts in a row of at least two resources on a node."""

    node: str
    timeouts: list[Failure]
    span: tuple[int, int]  # in which its kernel would report the reason


def hangs_among(timeouts: Iterable[Failure]) -> Iterator[Hang]:
    """Yield the hangs that the timed-out operations indicate."""
    timed = sorted((failure for failure in timeouts if failure.time_us is not None), key=_time_us)
    for node, node_timeouts in grouped(timed, lambda failure: failure.node).items():
        for run in in_runs(
            node_timeouts, lambda run, failure: _time_us(failure) - _time_us(run[-1]) <= TIMEOUTS_TOGETHER
        ):
            if node and len({failure.resource for failure in run}) > 1:
                yield Hang(node, run, (_time_us(run[0]) - HANG_BEGINS, _time_us(run[-1]) + HANG_REPORTED))


def _time_us(failure: Failure) -> int:
    return failure.time_us or 0
