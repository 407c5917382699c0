"""Bars of resources that did not run as they should: nowhere, on two nodes at once, or possibly on a node."""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import accumulate

from ha_report.incident.history.clones import multi_node_resources
from ha_report.incident.history.downtime import gaps_of
from ha_report.incident.history.periods import history_of
from ha_report.incident.history.stays import doubles, doubtful_periods
from ha_report.incident.incident import Incident
from ha_report.incident.model import Evidence, Source
from ha_report.times import instant
from reports.report_data import Bar

Lines = Mapping[Source | None, Evidence]
NamedBar = tuple[str, Bar]  # the name of the resource, and the bar


NOT_RUNNING = ("down", "unsure", "disabled", "removed")  # states of a resource without a node, the gravest first


def outage_bars(incident: Incident, lines: Lines, end_us: int) -> dict[str, list[Bar]]:
    """Return when each resource ran nowhere, on two nodes at once, and possibly on a node, up to `end_us`."""
    bars: dict[str, list[Bar]] = defaultdict(list)
    for found in (
        _gaps(incident, end_us),
        _doubles(incident, lines, end_us),
        _doubtful(incident, lines, end_us),
    ):
        for name, bar in found:
            bars[name].append(bar)
    return bars


def _gaps(incident: Incident, end_us: int) -> Iterator[NamedBar]:
    for name in history_of(incident).periods.keys() - multi_node_resources(incident):
        for gap in gaps_of(incident, name):
            if gap.begin_us < end_us:
                yield name, Bar(instant(gap.begin_us), instant(min(gap.end_us or end_us, end_us)), gap.kind)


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
    for period in doubtful_periods(incident):
        if period.begin_us is not None and period.begin_us < end_us:
            begin, end = instant(period.begin_us), instant(min(period.end_us or end_us, end_us))
            yield period.resource, Bar(begin, end, "possibly", period.node, evidence=lines.get(period.source))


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
    """Yield the parts of a bar before and after another one, unless the two are of different nodes."""
    is_elsewhere = None not in (bar.node, doubt.node) and bar.node != doubt.node
    if is_elsewhere or bar.begin >= doubt.end or bar.end <= doubt.begin:
        yield bar
        return
    if bar.begin < doubt.begin:
        yield bar._replace(end=doubt.begin)
    if bar.end > doubt.end:
        yield bar._replace(begin=doubt.end)
