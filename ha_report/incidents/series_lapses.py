"""Joins the sightings of a lapse across a series of bundles.

A lapse is an outage that the cluster did not notice.  Some show only in the nodes' state at the time of collection, so
each bundle is examined separately.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.time_tolerances import RETRY_PAUSE
from ha_report.common.time_bounds import first_of, last_of, within
from ha_report.copies.copy_runs import runs_during
from ha_report.evidence.repeated_errors import collected_us
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import FactKind

Finder = Callable[[ClusterData], Iterable[Lapse]]


class _Bundle(NamedTuple):
    """What one bundle of a series shows."""

    time_us: int
    end_us: int  # of its files; read alone, the bundle counts a lapse until then
    lapses: list[Lapse]
    items: set[tuple[str, ...]]  # its files, by folder and name


class _Sighting(NamedTuple):
    """A lapse as one bundle shows it."""

    position: int  # of the bundle in the series
    lapse: Lapse


def lapses_in_all_bundles(data: ClusterData, finders: Sequence[Finder]) -> Iterator[Lapse]:
    """Yield the lapses that `finders` see at the end of any bundle, bounded by the bundles without that lapse."""
    if not data.series.earlier:
        for find in finders:
            yield from find(data)
        return
    bundles = [_examine(data, each.data, each.time_us, finders) for each in data.series.earlier]
    bundles.append(_examine(data, data, data.window_us[1] or END_OF_TIME, finders))
    sightings: dict[tuple[str, str | None, str], list[_Sighting]] = {}
    for position, bundle in enumerate(bundles):
        for lapse in bundle.lapses:
            sightings.setdefault(_identity(lapse), []).append(_Sighting(position, lapse))

    # Sightings are of one lapse if they are in the same bundle, or in consecutive ones that are close in time.
    def continues(run: list[_Sighting], sighting: _Sighting) -> bool:
        before = run[-1].position
        pause_us = bundles[sighting.position].time_us - bundles[before].time_us
        return sighting.position - before <= 1 and pause_us <= RETRY_PAUSE

    for alike in sightings.values():
        for run in in_runs(alike, continues):
            yield _bounded(data, bundles, run)


def _examine(data: ClusterData, then: ClusterData, time_us: int, finders: Sequence[Finder]) -> _Bundle:
    """Run `finders` on `then`, the data of one bundle in the series `data`.  `time_us` stands in for missing times."""
    lapses: list[Lapse] = []
    for find in finders:
        lapses += map(data.series.citing_kept_files, find(then))
    items = {_item(entry.path) for entry in then.current_inputs}
    return _Bundle(collected_us(then) or time_us, then.window_us[1] or time_us, lapses, items)


def _item(file: str) -> tuple[str, ...]:
    """Return the folder and the name of `file`, by which the same file is recognised in another bundle."""
    return tuple(file.split("/")[-2:])


def _identity(lapse: Lapse) -> tuple[str, str | None, str]:
    return lapse.resource, lapse.node, lapse.kind


def _bounded(data: ClusterData, bundles: Sequence[_Bundle], sightings: Sequence[_Sighting]) -> Lapse:
    """Join the `sightings` into one lapse, bounded by the resource's run and by the `bundles` without the lapse."""
    first, last = sightings[0], sightings[-1]
    lapse = first.lapse
    well_before_us = _nearest_bundle_us(bundles, range(first.position - 1, -1, -1), lapse)
    begin = within(last_of(lapse.begin.earliest_us, well_before_us), lapse.begin.latest_us)
    end = last.lapse.end
    later_positions = range(last.position + 1, len(bundles))
    if end is None and later_positions:
        seen_us = last_of(bundles[last.position].end_us, begin.latest_us)
        runs = runs_during(data, lapse.resource, (seen_us, seen_us), FactKind.RAN)
        own_runs = [run for run in runs if run.node == lapse.node]
        stops_us = [run.end.latest_us for run in own_runs if run.end]
        well_again_us = _nearest_bundle_us(bundles, later_positions, lapse)
        end = within(seen_us, first_of(well_again_us, last_of(*stops_us)))
    sources = list(lapse.sources)
    for sighting in sightings[1:]:
        sources += sighting.lapse.sources
    is_certain = any(sighting.lapse.is_certain for sighting in sightings)
    return lapse._replace(begin=begin, end=end, is_certain=is_certain, sources=tuple(dict.fromkeys(sources)))


def _nearest_bundle_us(bundles: Sequence[_Bundle], positions: range, lapse: Lapse) -> int | None:
    """Return the time of the first bundle at `positions` that has the file in which `lapse` shows.

    A bundle without that file proves nothing.
    """
    needed = {_item(source.file) for source in lapse.sources[:1]}
    for position in positions:
        if needed <= bundles[position].items:
            return bundles[position].time_us
    return None
