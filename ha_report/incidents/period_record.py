"""What the files cover, as plain data for the list and the postmortem."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.time_spans import SpanUs
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.coverage.collected_period import collected_since_us, covered_period
from ha_report.history.periods import history_of

_SYSTEM_ACCOUNTS = {"root", "hacluster"}  # programs use them, too


class PeriodRecord(NamedTuple):
    """The period that a report is about."""

    span: SpanUs | None  # the part of it that the logs cover; None if there is none
    has_logs: bool  # without any, an outage that is over leaves no trace
    shows_resources: bool  # the state of some resource is known at some time


@per_cluster
def period_record(data: ClusterData, asked: Window) -> PeriodRecord:
    """Return the record of the period that was `asked` for."""
    return PeriodRecord(
        covered_period(data, asked), collected_since_us(data) is not None, bool(history_of(data).periods)
    )


@per_cluster
def people_who_acted(data: ClusterData) -> frozenset[str]:
    """Return the personal accounts that changed something, or ran a command with sudo."""
    accounts = {change.user for change in changes_of(data) if change.user}
    accounts |= {entry.user for node in known_nodes(data) for entry in system_of(data, node).sudo_commands}
    return frozenset(accounts - _SYSTEM_ACCOUNTS)
