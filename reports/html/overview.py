"""Lays out the whole period: a lane and the figures of each service, and a row for each incident."""

from collections.abc import Iterator, Sequence
from datetime import datetime, tzinfo
from typing import NamedTuple

from ha_report.common.times import instant
from reports.content.report_data import Bar, Lane, Report, Timeline
from reports.incident_list.availability_texts import AvailabilityTexts, availability_caveats, availability_texts
from reports.incident_list.model import ServiceAvailability
from reports.incident_list.series import IncidentSeries, incident_series
from reports.timeline.incident_chart import IncidentChart
from reports.timeline.incident_lanes import Period, changed_lanes
from reports.timeline.layout import DESKTOP_WIDTH, TimelineLayout
from reports.timeline.pins import pins_at

_MAX_SERVICE_LANES, _MAX_NODE_LANES = 12, 4
_WIDTH = 700  # pixels of the lanes beside the figures
_MAX_PINS = 30  # the latest: more would overlap
_IN_LEGEND = ("up", "down", "maybe", "planned", "unmonitored", "unseen", "unused", "standby", "offline")
_NODE_COLOURS = {
    **dict.fromkeys(("maintenance", "cut-off", "unclean"), "standby"),
    **dict.fromkeys(("lost", "fenced", "shutdown", "booted"), "offline"),
}


class OverviewLayout(NamedTuple):
    """What the overview shows."""

    figures: list[tuple[str, AvailabilityTexts]]  # for each service, in the order of the lanes
    further_figures: list[tuple[str, AvailabilityTexts]]  # of the services without a lane, which were more available
    caveats: list[str]
    chart: IncidentChart | None
    rows: list[IncidentSeries]

    @property
    def legend_kinds(self) -> list[str]:
        """The states that the lanes of the services have, and a state for each colour in those of the nodes."""
        lanes = self.chart.lanes if self.chart else []
        states = {_NODE_COLOURS.get(bar.state, bar.state) for lane in lanes for bar in lane.bars}
        return [state for state in _IN_LEGEND if state in states]


def overview_of(report: Report, timeline: Timeline | None) -> OverviewLayout | None:
    """Return the overview; None if it would be empty, or only repeat the one outage that lasts."""
    services = report.overview.used_services
    adds_nothing = not services or any(block.services for block in report.answer.blocks)
    if report.incident_count <= 1 and adds_nothing:
        return None
    rows = incident_series(report.incidents)
    figures = list(availability_texts(services).items())
    return OverviewLayout(
        figures=figures[:_MAX_SERVICE_LANES],
        further_figures=figures[_MAX_SERVICE_LANES:],
        caveats=availability_caveats(report.overview),
        chart=_chart(report, timeline, services, rows) if timeline and services else None,
        rows=rows,
    )


def _chart(
    report: Report, timeline: Timeline, services: Sequence[ServiceAvailability], rows: Sequence[IncidentSeries]
) -> IncidentChart | None:
    begin, end = (_local(time_us, report.zone) for time_us in report.overview.period or (0, 0))
    if begin >= end:
        return None
    layout = TimelineLayout(timeline._replace(begin=begin, end=end), row_of_line=lambda _: None, width=_WIDTH)
    lanes = [_lane(row, (begin, end), report.zone) for row in services[:_MAX_SERVICE_LANES]]
    nodes = [lane for lane in changed_lanes(timeline, (timeline.begin, timeline.end), ()) if lane.kind == "node"]
    lanes += nodes[:_MAX_NODE_LANES]
    latest = [row.latest for row in rows[-_MAX_PINS:]]
    times = {each.number: instant(each.begin.time_us) for each in latest if each.number and each.begin.time_us}
    return IncidentChart(layout, lanes, pins_at(times, layout), len(nodes[_MAX_NODE_LANES:]))


def _lane(row: ServiceAvailability, period: Period, zone: tzinfo) -> Lane:
    """Return the lane of a service.  Of bars that would look the same, it has one; outages lie on top."""
    begin, end = period

    def pixel(time: datetime) -> int:
        return round((time - begin) / (end - begin) * DESKTOP_WIDTH)

    distinct = {(bar.state, pixel(bar.begin), pixel(bar.end)): bar for bar in _bars(row, period, zone)}
    bars = (bar for bar in distinct.values() if bar.begin < bar.end)
    return Lane(row.service, "service", tuple(sorted(bars, key=lambda bar: (bar.state != "up", bar.state == "down"))))


def _bars(row: ServiceAvailability, period: Period, zone: tzinfo) -> Iterator[Bar]:
    up_since, end = period
    for span in row.spans:
        bar = Bar(_local(span.begin_us, zone), _local(span.end_us, zone), span.kind)
        yield Bar(up_since, bar.begin, "up")
        yield bar
        up_since = bar.end
    yield Bar(up_since, end, "up")


def _local(time_us: int, zone: tzinfo) -> datetime:
    return instant(time_us).astimezone(zone)
