"""Lists the role and sync state of each HANA site over time."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.common.times import utc
from ha_report.copies.hana_replication import HanaDatabase, hana_databases, sites_at, times_of_changes
from reports.content.report_data import HanaPeriod


def hana_periods(data: ClusterData) -> Iterator[HanaPeriod]:
    """Yield the periods of each database, in order of their beginning."""
    for database in hana_databases(data):
        yield from _periods_of(data, database, times_of_changes(data))


def _periods_of(data: ClusterData, database: HanaDatabase, times: list[int]) -> list[HanaPeriod]:
    periods: list[HanaPeriod] = []
    open_indexes: dict[tuple[str, str | None, str | None], int] = {}
    for time_us in times:
        time = None if time_us == END_OF_TIME else utc(time_us)
        earlier, open_indexes = open_indexes, {}
        for site in sites_at(data, database, time_us):
            sync = site.sync.text if site.sync else None
            state = site.node, site.role, sync
            if state in earlier:
                open_indexes[state] = earlier.pop(state)
                continue
            open_indexes[state] = len(periods)
            periods.append(
                HanaPeriod(
                    sid=database.sid.upper(),
                    node=site.node,
                    role=site.role,
                    sync=sync,
                    sources=site.sources,
                    begin=time,
                )
            )
        for index in earlier.values():
            periods[index] = periods[index]._replace(end=time, lasts=False)
    return periods
