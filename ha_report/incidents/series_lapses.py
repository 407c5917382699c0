"""Keeps what each bundle of a series saw of an outage that only a look at the nodes shows."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.time_tolerances import RETRY_PAUSE
from ha_report.copies.copy_runs import runs_during
from ha_report.evidence.repeated_errors import collected_us
from ha_report.facts.lapse import Lapse
from ha_report.facts.model import FactKind
from ha_report.history.time_bounds import first_of, last_of, within

Finder = Callable[[ClusterData], Iterable[Lapse]]


class _Look(NamedTuple):
    """One bundle."""

    time_us: int
    end_us: int  # of its files; by itself, it counts a lapse until then
    lapses: list[Lapse]
    items: set[tuple[str, ...]]  # its files, by folder and name


def lapses_in_all_bundles(data: ClusterData, finders: Sequence[Finder]) -> Iterator[Lapse]:
    """Yield the lapses that `finders` see at the end of any bundle, bounded by the looks that do not see them."""
    if not data.series.earlier:
        yield from (lapse for find in finders for lapse in find(data))
        return
    looks = [_look_at(data, each.data, each.time_us, finders) for each in data.series.earlier]
    looks.append(_look_at(data, data, data.window_us[1] or END_OF_TIME, finders))
    sightings = ((position, lapse) for position, look in enumerate(looks) for lapse in look.lapses)

    def continues(run: list[tuple[int, Lapse]], sighting: tuple[int, Lapse]) -> bool:
        before, position = run[-1][0], sighting[0]
        return position - before <= 1 and looks[position].time_us - looks[before].time_us <= RETRY_PAUSE

    for alike in grouped(sightings, lambda sighting: _identity(sighting[1])).values():
        yield from (_bounded(data, looks, run) for run in in_runs(alike, continues))


def _look_at(data: ClusterData, then: ClusterData, time_us: int, finders: Sequence[Finder]) -> _Look:
    lapses = [data.series.citing_kept_files(lapse) for find in finders for lapse in find(then)]
    items = {_item(entry.path) for entry in then.current_inputs}
    return _Look(collected_us(then) or time_us, then.window_us[1] or time_us, lapses, items)


def _item(file: str) -> tuple[str, ...]:
    return tuple(file.split("/")[-2:])


def _identity(lapse: Lapse) -> tuple[str, str | None, str]:
    return lapse.resource, lapse.node, lapse.kind


def _bounded(data: ClusterData, looks: Sequence[_Look], sightings: Sequence[tuple[int, Lapse]]) -> Lapse:
    """Join the sightings of one lapse.  It lies within the run of its resource, and between the looks that lack it."""
    (first, lapse), (last, latest) = sightings[0], sightings[-1]
    well_us = _nearest_look_us(looks, range(first - 1, -1, -1), lapse)
    begin = within(last_of(lapse.begin.earliest_us, well_us), lapse.begin.latest_us)
    end = latest.end
    if end is None and last < len(looks) - 1:
        seen_us = last_of(looks[last].end_us, begin.latest_us)
        runs = runs_during(data, lapse.resource, (seen_us, seen_us), FactKind.RAN)
        stopped_us = last_of(*(run.end.latest_us for run in runs if run.end and run.node == lapse.node))
        end = within(seen_us, first_of(_nearest_look_us(looks, range(last + 1, len(looks)), lapse), stopped_us))
    sources = tuple(dict.fromkeys(source for _, each in sightings for source in each.sources))
    return lapse._replace(
        begin=begin, end=end, is_certain=any(each.is_certain for _, each in sightings), sources=sources
    )


def _nearest_look_us(looks: Sequence[_Look], positions: range, lapse: Lapse) -> int | None:
    """Return the time of the first of some looks that has the files in which a lapse shows.  Others prove nothing."""
    needed = {_item(source.file) for source in lapse.sources[:1]}
    return next((looks[position].time_us for position in positions if needed <= looks[position].items), None)
