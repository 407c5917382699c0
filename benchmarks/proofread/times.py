"""Compares the times and downtimes in the state lines, the timeline, the availability chart and `list`."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.answer.trouble_lines import LABELS
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import APPROXIMATE_TIME, MONITOR_RUN
from ha_report.common.time_spans import SpanUs, subtract_spans
from ha_report.common.times import SECOND, TimeWord, instant, microseconds
from ha_report.common.translation import words_in
from ha_report.facts.all_facts import fact_with_id
from ha_report.incidents.client_services import service_of, services_of
from ha_report.wording.times import for_how_long
from reports.content.report_data import Bar, Report
from reports.incident_list.model import ServiceAvailability
from reports.summary.answer_data import StateLine
from reports.timeline.lane_members import with_members

_SLACK_US = 2 * SECOND  # times are printed in whole seconds, and a period has two ends


def time_flaws(data: ClusterData, report: Report) -> dict[str, str]:
    """Return an example of each kind of disagreement."""
    checks = {
        "since": _beginnings(data, report),
        "length": _past_lengths(report),
        "chart": _bars(data, report),
        "total": _totals(report),
    }
    return {kind: example for kind, examples in checks.items() if (example := next(examples, None))}


def _beginnings(data: ClusterData, report: Report) -> Iterator[str]:
    """Yield the services that are down now, but not since the same time in the state and in the list."""
    rows = {row.service: row for row in report.overview.services}
    first_us, last_us = report.overview.period or (0, 0)
    demoted_us = [
        each for line in report.state_lines if line.label == LABELS["not promoted"] for each in _times_in(line)
    ]
    for line in (line for line in report.state_lines if line.label == LABELS["down"]):
        services = (service_of(data, str(fact_with_id(data, fact).resource)) for fact in line.facts)
        names = sorted({service.name for service in services if service})
        listed = {
            name
            for entry in (*report.incidents, *report.overview.planned)
            if entry.lasts
            for name, _ in entry.downtimes
        }
        listed |= {entry.service for entry in report.overview.unnoticed if entry.end is None}
        yield from (f"{name} is down now, but not in the list" for name in names if name not in listed)
        onsets = [onset for name in names if name in rows and (onset := _last_onset(rows[name]))]
        # An address stops after its primary has failed, and the line on that primary dates the outage.
        onsets = [
            (onset[0], END_OF_TIME) if any(_is_in(each, [onset]) for each in demoted_us) else onset for onset in onsets
        ]
        # The state is that at the end of the files, also if `share` has cut the logs before.
        times_us = [time_us for time_us in _times_in(line) if time_us <= last_us + _SLACK_US]
        # Services that went down at nearly the same time share one.
        slack_us = APPROXIMATE_TIME if len(line.names) > 1 else _SLACK_US
        if onsets and not all(_is_in(max(time_us, first_us), onsets, slack_us) for time_us in times_us):
            yield f"{line.full_text}; in the list, since {', '.join(_clock(onset[0]) for onset in onsets)}"


def _is_in(time_us: int, spans: Iterable[SpanUs], slack_us: int = _SLACK_US) -> bool:
    return any(begin_us - slack_us <= time_us <= end_us + slack_us for begin_us, end_us in spans)


def _times_in(line: StateLine) -> list[int]:
    return [word.time_us for word in words_in([line.text]) if isinstance(word, TimeWord)]


def _last_onset(row: ServiceAvailability) -> SpanUs | None:
    """Return from when a service was last not known to run, and from when it was then certainly down."""
    last = list(row.spans[-1:])
    for span in reversed(row.spans[:-1]):
        if last[-1].begin_us - span.end_us > MONITOR_RUN:  # a start that fails its first check brings nothing back
            break
        last.append(span)
    certain_us = next((span.begin_us for span in last if span.kind == "down"), None)
    return (last[-1].begin_us, certain_us or last[0].end_us) if last else None


def _past_lengths(report: Report) -> Iterator[str]:
    """Yield a past outage whose length or time in the state is not that in the list, which has planned stops apart."""
    entry = report.main_incident
    if entry is None or any(work.continued_by == entry.number for work in report.overview.planned):
        return
    for line in (line for line in report.state_lines if line.label == "Was down"):
        service = str(line.text).partition(",")[0]
        length = dict(entry.downtimes).get(service)
        if length is None or for_how_long(length) not in line.full_text:
            yield f"{line.full_text}; in the list, {for_how_long(length) if length else 'not at all'}"
        spans = [span[:2] for row in report.overview.services if row.service == service for span in row.spans]
        for time_us in _times_in(line) if spans else ():
            if _is_in(time_us, [report.overview.period or (0, 0)], 0) and not _is_in(time_us, spans):
                yield f"{line.full_text}; in the list, it ran then"


def _bars(data: ClusterData, report: Report) -> Iterator[str]:
    """Yield the times in which only one of the timeline and the list has a service down."""
    timeline, period = report.timeline, report.overview.period
    if timeline is None or period is None:
        return
    common = max(microseconds(timeline.begin), period[0]), min(microseconds(timeline.end), period[1])
    lanes = list(with_members([*timeline.resources, *timeline.quiet_lanes]))
    parts = {service.name: {service.name, *service.resources} for service in services_of(data)}
    for row in report.overview.services:
        bars = [bar for lane in lanes if lane.name in parts[row.service] for bar in lane.bars]
        down = [span[:2] for span in row.spans if span.kind == "down"]
        # "busy" stands for more changes than can be drawn.
        not_serving = _bar_spans(bars, ("down", "not-promoted", "unserved", "disabled", "unpromoted", "busy"))
        for span in _uncovered(down, not_serving, common):
            middle = instant(sum(span) // 2)
            states = "/".join(sorted({bar.state for bar in bars if bar.begin <= middle < bar.end})) or "nothing"
            yield f"{row.service} is down {_span_text(span)} in the list, where the timeline has {states}"
        for span in _uncovered(
            _bar_spans(bars, ("down", "not-promoted", "unserved")), (span[:2] for span in row.spans), common
        ):
            yield f"{row.service} is down {_span_text(span)} in the timeline, but not in the list"


def _bar_spans(bars: Iterable[Bar], states: Sequence[str]) -> list[SpanUs]:
    return [(microseconds(bar.begin), microseconds(bar.end)) for bar in bars if bar.state in states]


def _uncovered(spans: Iterable[SpanUs], cover: Iterable[SpanUs], period: SpanUs) -> list[SpanUs]:
    rest = ((max(begin, period[0]), min(end, period[1])) for begin, end in subtract_spans(spans, cover))
    return [(begin_us, end_us) for begin_us, end_us in rest if end_us - begin_us > _SLACK_US]


def _totals(report: Report) -> Iterator[str]:
    """Yield the services whose certain downtime is not what the availability chart draws."""
    for row in report.overview.services:
        drawn_us = sum(span.end_us - span.begin_us for span in row.spans if span.kind == "down")
        counted_us = row.downtime.earliest_us or 0
        if abs(drawn_us - counted_us) > _SLACK_US:
            yield f"{row.service} was down for {counted_us / SECOND:.0f} s, but {drawn_us / SECOND:.0f} s are drawn"


def _span_text(span: SpanUs) -> str:
    return "-".join(map(_clock, span))


def _clock(time_us: int) -> str:
    return f"{instant(time_us):%H:%M:%S}"
