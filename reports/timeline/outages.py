"""Bars of resources that did not run as they should: nowhere, on two nodes at once, or possibly on a node."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import defaultdict
from itertools import accumulate
from typing import TYPE_CHECKING

from ha_report.incident.configuration_lookups import configurations, states_of
from ha_report.incident.doubtful_stays import doubtful_stays
from ha_report.incident.placement import doubles, downtime, multi_node_resources, placement, serves
from ha_report.incident.resource_names import base_name
from ha_report.incident.service_state import is_disabled
from ha_report.incident.whereabouts import is_down_now
from ha_report.times import instant, microseconds
from reports.report_data import Bar

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping, Sequence

    from ha_report.incident.incident import Incident
    from ha_report.incident.model import Evidence, Source

    Lines = Mapping[Source, Evidence]
    NamedBar = tuple[str, Bar]  # the name of the resource, and the bar


NOT_RUNNING = ("down", "unsure", "disabled", "removed")  # states of a resource without a node, the gravest first


def outage_bars(incident: Incident, lines: Lines, end_us: int) -> dict[str, list[Bar]]:
    """Return when each resource ran nowhere, on two nodes at once, and possibly on a node, up to `end_us`."""
    bars: dict[str, list[Bar]] = defaultdict(list)
    for found in (
        _gaps(incident, end_us),
        _never_started(incident, end_us),
        _doubles(incident, lines, end_us),
        _doubtful(incident, lines, end_us),
    ):
        for name, bar in found:
            bars[name].append(bar)
    return bars


def _gaps(incident: Incident, end_us: int) -> Iterator[NamedBar]:
    for gap in downtime(incident):
        if gap.begin_us < end_us:
            end = end_us if gap.end_us is None else min(gap.end_us, end_us)
            state = "down" if gap.end_us is not None else _last_state(incident, gap.resource)
            yield gap.resource, Bar(instant(gap.begin_us), instant(end), state)


def _last_state(incident: Incident, resource: str) -> str:
    """Return the state of a resource that did not run again."""
    if _is_removed(incident, resource):
        return "removed"
    if is_disabled(incident, resource):
        return "disabled"
    return "down" if is_down_now(incident, resource) else "unsure"


def _is_removed(incident: Incident, resource: str) -> bool:
    """Return whether the last configuration lacks a resource, and no status lists it as configured."""
    latest = next((configuration for configuration in configurations(incident) if configuration.resources), None)
    is_configured = latest is None or any(configured.id == resource for configured in latest.resources)
    return not is_configured and all(state.orphaned for state in states_of(incident, resource))


def _never_started(incident: Incident, end_us: int) -> Iterator[NamedBar]:
    """Yield the times from the first failure of a resource that did not run before to its first successful start.

    A status output shows that a resource runs, but not since when.
    """
    begins: dict[str, int] = {}
    shown = {snapshot.file for snapshot in incident.snapshots}
    seen = set(multi_node_resources(incident))
    for stay in placement(incident):
        begins.setdefault(stay.resource, stay.begin_us)
        if stay.source.file in shown:
            seen.add(stay.resource)
    for failed in sorted(incident.failed_operations, key=lambda failed: (failed.time is None, failed.time)):
        name = base_name(failed.resource)
        # A resource that runs later was not yet meant to run when a probe of it failed.
        if name in seen or failed.time is None or (name in begins and failed.operation != "start"):
            continue
        seen.add(name)
        begin, end = microseconds(failed.time), begins.get(name, end_us)
        is_down = name in begins or is_down_now(incident, name)
        if begin < end and is_down is not False and serves(incident, name):
            yield name, Bar(instant(begin), instant(min(end, end_us)), "down" if is_down else "unsure")


def _doubles(incident: Incident, lines: Lines, end_us: int) -> Iterator[NamedBar]:
    for first, second in doubles(incident):
        if second.begin_us < end_us:
            end = min(end_us if stay.end_us is None else stay.end_us for stay in (first, second))
            evidence = lines.get(second.source)
            yield (
                first.resource,
                Bar(instant(second.begin_us), instant(min(end, end_us)), "twice", number=2, evidence=evidence),
            )


def _doubtful(incident: Incident, lines: Lines, end_us: int) -> Iterator[NamedBar]:
    for stay in doubtful_stays(incident):
        if stay.begin_us < end_us:
            end = end_us if stay.end_us is None else min(stay.end_us, end_us)
            evidence = lines.get(stay.source) if stay.source else None
            yield stay.resource, Bar(instant(stay.begin_us), instant(end), "possibly", stay.node, evidence=evidence)


def uncovered(bars: Iterable[Bar], doubts: Sequence[Bar]) -> list[Bar]:
    """Return the bars without the parts for which a doubtful time stands."""
    doubts = sorted(doubts, key=lambda doubt: doubt.begin)
    begins, latest_ends = [doubt.begin for doubt in doubts], list(accumulate((doubt.end for doubt in doubts), max))
    found: list[Bar] = []
    for bar in bars:
        parts = [bar]
        for doubt in doubts[bisect_right(latest_ends, bar.begin) : bisect_left(begins, bar.end)]:
            parts[-1:] = _without(parts[-1], doubt) if parts else ()  # the others end before this doubt
        found += parts
    return found


def _without(bar: Bar, doubt: Bar) -> Iterator[Bar]:
    """Yield the parts of a bar before and after a doubtful time on the same node, or on no node."""
    if bar.node not in (None, doubt.node) or bar.begin >= doubt.end or bar.end <= doubt.begin:
        yield bar
        return
    if bar.begin < doubt.begin:
        yield bar._replace(end=doubt.begin)
    if bar.end > doubt.end:
        yield bar._replace(begin=doubt.end)
