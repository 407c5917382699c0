"""Collects the lines and files for a page, within its limit of size."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import filterfalse
from math import inf

from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData
from ha_report.cluster.line_map import in_original_lines
from ha_report.cluster.model.core import InputFile, Source
from ha_report.common.times import microseconds
from ha_report.evidence.routine import UsualMessages, baseline_beside
from ha_report.files.vendor_traces import is_vendor_trace
from ha_report.logs.reader.input_logs import end_of_logs
from ha_report.logs.reader.merged_logs import LogReader, log_reader, thorough_log_reader
from ha_report.logs.reader.message import LogMessage
from ha_report.masking.mask import Mask
from ha_report.reporting.page_logs.citations import cited_places, single_lines
from ha_report.reporting.page_logs.nearest import Focus, Surroundings, add_first_signs, covered_periods, read_around
from ha_report.reporting.page_logs.packed_files import masked_files, packed_files, undated_logs, wanted_files
from ha_report.reporting.page_logs.packed_messages import Packed, packed_messages
from ha_report.reporting.page_logs.scope import LineScope
from reports.content.report_data import Report
from reports.html.embedded_logs import PageLogs, UnrelatedLines

MAX_BYTES = 2_000_000  # that lines and files add to a page by default; files get at most half
_MAX_PROGRAMS = 20  # whose lines are counted by name


def logs_around_incidents(data: ClusterData, report: Report, mask: Mask, scope: LineScope | None) -> PageLogs:
    """Return the lines nearest to the incidents of a report, which is not masked yet, and the files that matter.

    Lines outside `scope` are only counted, unless the report cites them.
    """
    reader, names = log_reader(data), _names_in_report(data, mask)
    places = cited_places(report, reader.logs)
    wanted = wanted_files(report, places, _other_files(data, reader))
    surroundings = read_around(reader, _focuses(data, report), data.asked, scope)
    usual = _usual_messages(data, report)
    add_first_signs(reader, surroundings, usual, scope)
    cited = set(places)
    keeps = (lambda line: line[:2] in cited or scope.holds_line(line)) if scope else None
    fitting = masked_files(data, wanted, mask, names, most_bytes=MAX_BYTES, with_traces=False, keeps=keeps)
    fitting += undated_logs(data, reader, mask, names, keeps)
    while (files := packed_files(fitting)).size > MAX_BYTES // 2:
        fitting.pop()
    while True:
        messages = _in_order(reader, surroundings, places, scope)
        lines = packed_messages(data, reader, messages, mask, names, usual=usual)
        if lines.size <= MAX_BYTES - files.size:
            break
        for around in surroundings:
            around.drop_farthest()
    periods = _periods(data, surroundings)
    inside = [each.source for each in messages if any(begin <= each.time_us <= end for begin, end in periods)]
    traces = [names[name] for name in reader.logs if is_vendor_trace(name)]
    return PageLogs(
        blocks=(*lines.blocks, *files.blocks),
        lines=_lines_in(lines, files),
        periods=periods,
        is_masked=mask.hides_secrets,
        has_all_times=False,
        is_cut=not all(around.is_whole for around in surroundings),
        left_out=(*_missing_files(wanted, files, names), *mask(_incomplete_logs(reader, files, names)), *traces),
        in_periods={(names[file], line) for file, line in in_original_lines(inside, data.line_maps)},
        unrelated=_unrelated_lines(surroundings, scope, mask) if scope else None,
    )


def all_logs(data: ClusterData, report: Report, mask: Mask) -> PageLogs:
    """Return every line of the logs, and every file that is cited or was understood."""
    reader, names = thorough_log_reader(data), _names_in_report(data, mask)
    others = _other_files(data, reader)
    cited = {entry.path for entry in wanted_files(report, cited_places(report, reader.logs), others)}
    wanted = [entry for entry in others if entry.format or entry.path in cited]
    messages = list(reader.messages(data.asked))
    whole_files = masked_files(data, wanted, mask, names, most_bytes=inf, with_traces=True)
    files = packed_files([*whole_files, *undated_logs(data, reader, mask, names)])
    lines = packed_messages(data, reader, messages, mask, names, usual=_usual_messages(data, report))
    return PageLogs(
        blocks=(*lines.blocks, *files.blocks),
        lines=_lines_in(lines, files),
        periods=((messages[0].time_us, messages[-1].time_us),) if messages else (),
        is_masked=mask.hides_secrets,
        has_all_times=data.asked == ALL_TIMES,
        is_cut=False,
        left_out=(*_missing_files(wanted, files, names), *mask(_incomplete_logs(reader, files, names))),
    )


def _usual_messages(data: ClusterData, report: Report) -> UsualMessages:
    finding = report.answer.main_finding
    return baseline_beside(data, microseconds(finding.time) if finding and finding.time else None)


def _names_in_report(data: ClusterData, mask: Mask) -> dict[str, str]:
    paths = [entry.path for entry in data.inputs]
    return dict(zip(paths, mask(paths), strict=True))


def _other_files(data: ClusterData, reader: LogReader) -> list[InputFile]:
    return [entry for entry in data.inputs if entry.path not in reader.logs and entry.skipped is None]


def _focuses(data: ClusterData, report: Report) -> Iterator[Focus]:
    """Yield the incidents that the page tells, and the time of its headline or else the end of the logs."""
    last_us, finding, main = end_of_logs(data), report.answer.main_finding, report.main_incident
    for entry in (main, *(tab.entry for tab in report.tabs)):
        if entry and entry.begin.time_us:
            yield Focus(entry.begin.time_us, entry.end_us or last_us, is_main=entry is main)
    if finding and finding.time:
        yield Focus(microseconds(finding.time), microseconds(finding.time), is_main=True)
    if main is None or main.begin.time_us is None:
        yield Focus(last_us, last_us)


def _periods(data: ClusterData, surroundings: Sequence[Surroundings]) -> tuple[tuple[int, int], ...]:
    """Return the periods that the messages cover, cut to the times of the files."""
    times = [message.time_us for around in surroundings for message in around.messages]
    times += filter(None, data.window_us)
    return tuple((max(begin, min(times)), min(end, max(times))) for begin, end in covered_periods(surroundings))


def _in_order(
    reader: LogReader, surroundings: Sequence[Surroundings], cited: Sequence[Source], scope: LineScope | None
) -> list[LogMessage]:
    messages = [message for around in surroundings for message in (*around.messages, *around.first_signs)]
    if scope:
        messages = [*filter(scope.holds, messages)]
    messages += list(single_lines(reader, cited, messages))
    return sorted(messages, key=lambda message: (message.time_us, message.lines[0]))


def _unrelated_lines(surroundings: Sequence[Surroundings], scope: LineScope, mask: Mask) -> UnrelatedLines:
    counts: Counter[str] = Counter()
    for around in surroundings:
        counts.update(around.unrelated)
        for message in filterfalse(scope.holds, around.messages):
            counts[message.program or "?"] += len(message.lines) + len(message.twins)
    return UnrelatedLines(
        by_program=mask(counts.most_common(_MAX_PROGRAMS)),
        total=counts.total(),
        begin_us=surroundings[0].begin_us,
        end_us=surroundings[-1].end_us,
    )


def _missing_files(wanted: Sequence[InputFile], files: Packed, names: Mapping[str, str]) -> list[str]:
    return [names[entry.path] for entry in wanted if names[entry.path] not in files.lines]


def _lines_in(messages: Packed, files: Packed) -> dict[str, set[int]]:
    in_both = {name: messages.lines[name] | files.lines[name] for name in files.lines if name in messages.lines}
    return {**messages.lines, **files.lines, **in_both}


def _incomplete_logs(reader: LogReader, files: Packed, names: Mapping[str, str]) -> list[str]:
    undated = (part for part in reader.undated_parts() if part.numbers[0] not in files.lines.get(names[part.file], ()))
    return [*(log.name for log in reader.logs.values() if log.is_partial), *(part.label for part in undated)]
