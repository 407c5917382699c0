"""Keeps a gap in the logs apart from the loss of a node that follows it."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.facts.model import Fact, FactKind, distinct_sources
from ha_report.facts.of_nodes import id_of_absence
from ha_report.facts.specifics import StopCause
from ha_report.history.model import PeriodCause, ResourcePeriod, State
from ha_report.history.nodes.absences import absence_at
from ha_report.history.periods import history_of
from ha_report.history.time_bounds import at, first_of, is_later


def split_at_loss(data: ClusterData, fact: Fact) -> Iterator[Fact]:
    """Yield an outage; in two parts if a resource was only unseen until the cluster lost it with its node.

    The log of a lost node is usually missing, so the last line about its services can be months old.
    """
    is_open_doubt = fact.kind is FactKind.UNSEEN and fact.lasts and fact.resource
    lost = _lost_after_gap(data, str(fact.resource)) if is_open_doubt else None
    absence = lost and absence_at(data, lost.node, lost.begin_us)
    lost_us = first_of(*absence.begin) if absence else None
    if lost is None or lost_us is None or fact.time_us is None or not is_later(lost_us, fact.time_us):
        yield fact
        return
    absence_id = id_of_absence(data, lost.node, lost.begin_us)
    yield fact._replace(end=at(lost_us), follows=None if fact.follows == absence_id else fact.follows)
    yield fact._replace(
        begin=at(lost_us),
        node=lost.node,
        specifics=StopCause.LOST_NODE,
        follows=absence_id,
        sources=distinct_sources(lost.source),
    )


def _lost_after_gap(data: ClusterData, name: str) -> ResourcePeriod | None:
    """Return the last period of a resource on a lost node, if nothing was known of it there just before."""
    for periods in history_of(data).periods.get(name, {}).values():
        last = periods[-1]
        is_lost = (last.state, last.cause) == (State.POSSIBLY_RUNNING, PeriodCause.LOST_NODE)
        if is_lost and len(periods) > 1 and periods[-2].state is State.UNKNOWN:
            return last
    return None
