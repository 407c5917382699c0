"""The whole report in a terminal, as `show --all` prints it."""

import re
from collections.abc import Iterator, Sequence

from ha_report.cluster.model.core import InputFile
from ha_report.common.translation import Phrase
from reports.content.node_cards import NodeCard, fail_count_texts, resource_with_role
from reports.content.report_data import MergedEvent, Report
from reports.content.story_parts import shortened_story
from reports.findings.chain_texts import prolonging_links
from reports.findings.remedy_steps import numbered
from reports.incident_list.account_rows import event_rows
from reports.incident_list.entry_texts import recovery_notes
from reports.summary.summary_data import FailureGroup
from reports.terminal.block_lines import lines_on_nodes
from reports.terminal.finding import (
    cause_lines,
    explanation_lines,
    lines_command,
    proof_lines,
    story_lines,
    title_labels,
)
from reports.terminal.incident_lines import event_lines, other_incident_lines
from reports.terminal.state_lines import state_lines
from reports.terminal.step_lines import closing_lines, plan_lines, script_lines
from reports.terminal.style import WIDTH, Terminal, padded
from reports.text.formatting import (
    clock_text,
    common_day,
    list_text,
    message_text,
    operation_text,
    result_text,
    size_text,
    window_text,
)
from reports.text.language import language_of
from reports.timeline import terminal_plot

MAX_ROWS = 20  # of each list; the page has all of them
MORE_STEPS = ("{count} more step", "{count} more steps")
MORE_ROWS = ("{count} more row", "{count} more rows")
MORE_FINDINGS = ("{count} more finding", "{count} more findings")
MORE_EVENTS = ("{count} more event", "{count} more events")
MORE_NODES = ("{count} more node", "{count} more nodes")
MORE_RESOURCES = ("{count} more resource", "{count} more resources")
MORE_LANES = (MORE_NODES, MORE_RESOURCES)


def lines(
    report: Report,
    *,
    colour: bool,
    encoding: str = "utf-8",
    language: str = "en",
    width: int = WIDTH,
    arguments: Sequence[str] = (),
    is_live: bool = False,
) -> list[str]:
    """Return the lines to print; those of the plot are ASCII where `encoding` lacks block characters.

    With `arguments`, another command reads the same files.
    """
    report, terminal = report.in_local_time, Terminal(colour, language_of(language), width, is_live=is_live)
    entry = report.main_incident
    notes = (
        recovery_notes(entry.course, prolonging_links(entry.chain, entry.course, lasts=entry.lasts)) if entry else ()
    )
    plan = numbered(report.answer.plan)
    return [
        *state_lines(report, terminal, is_whole=True),
        "",
        *cause_lines(report, terminal),
        *_obstacle_lines(report, terminal),
        *event_lines(event_rows(report), notes, terminal),
        *plan_lines(plan, terminal._replace(script_note=Phrase("The scripts are at the end of this report."))),
        *closing_lines(plan, terminal),
        *proof_lines(report, terminal),
        *other_incident_lines(report, terminal),
        *timeline_section(report, terminal, encoding),
        *story_section(report, terminal),
        *failures_section(report, terminal),
        *other_findings_section(report, terminal),
        *cluster_section(report, terminal),
        *inputs_section(report, terminal),
        *script_lines(plan, terminal),
        *lines_command(report, arguments, terminal),
    ]


def timeline_section(report: Report, terminal: Terminal, encoding: str) -> Iterator[str]:
    """Yield the timeline, a line for each node and resource."""
    if report.timeline is None:
        return
    say, name_width = terminal.say, terminal_plot.NAME_WIDTH
    columns = terminal.width - (WIDTH - terminal_plot.COLUMNS)
    day = common_day(report.window)
    begin, end = clock_text(report.timeline.begin, day), clock_text(report.timeline.end, day)
    rows = terminal_plot.rows(report.timeline, encoding, say, columns)
    yield from terminal.heading(say("Timeline ({zone})", zone=report.zone_name))
    end_width = max(columns - len(begin) - 1, 0)
    axis = f"{begin} {end:>{end_width}}"
    yield axis.rjust(2 + name_width + columns)
    for row in rows:
        name = padded(terminal_plot.short_name(row.name), name_width)
        yield f"  {name}{with_red_signs(row.cells, terminal)}".rstrip()
    legend = terminal_plot.legend(rows, report.timeline, encoding, say)
    yield from terminal.wrapped(legend, "  ", style="soft")
    left_out = zip(terminal_plot.omitted_lane_counts(report.timeline), MORE_LANES, strict=True)
    if more := [Phrase.counted(*words, number) for number, words in left_out if number]:
        yield say("  ... and {lanes}", lanes=list_text(more))


def with_red_signs(cells: str, terminal: Terminal) -> str:
    """Return a line of the plot with the signs of failures in red."""
    return re.sub(terminal_plot.FAILURE_SIGNS, lambda match: terminal.paint(match[0], "error"), cells)


def failures_section(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the failed operations, repeated ones once."""
    if not report.failure_groups:
        return
    title = terminal.say("Failed operations ({count})", count=f"{len(report.failed_operations):,}")
    yield from terminal.heading(title)
    for group in report.failure_groups[:MAX_ROWS]:
        yield from failure_lines(group, report, terminal)
    yield from omitted_count_lines(len(report.failure_groups), MORE_ROWS, terminal)


def failure_lines(group: FailureGroup, report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the time and name of a failed operation, then its result."""
    say, failed, day = terminal.say, group.first, common_day(report.window)
    operation = operation_text(failed.operation, failed.interval_ms)
    node = failed.node or Phrase("unknown node")
    what = say("{resource} {operation} on {node}", resource=failed.resource, operation=operation, node=node)
    if group.count > 1:
        last = clock_text(group.last_time, day)
        what = say("{failure}  {count} times, last {time}", failure=what, count=f"{group.count:,}", time=last)
    yield from terminal.wrapped(f"{say.text(clock_text(failed.time, day))}  {what}", "  ", "    ")
    reason = ""
    if group.exit_reasons:
        reason = f": {say.text(list_text(list(group.exit_reasons)))}"
    result = say.text(result_text(failed)) + reason
    yield from terminal.wrapped(result, "    ", style="error")


def other_findings_section(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield title and cause of the other findings, and the titles of mere advice."""
    say = terminal.say
    above = {related.finding.number for related in report.answer.related_troubles}
    if report.headline.reminder:
        above.add(report.headline.reminder.number)
    findings = [each for each in report.other_findings if not each.claim.is_about_future and each.number not in above]
    if findings:
        yield from terminal.heading(say("Also found"))
    for finding in findings[:MAX_ROWS]:
        title = say.text(finding.title) + say.aside(title_labels(finding, terminal))
        yield from terminal.wrapped(title, "  ", "    ", style=finding.severity)
        yield from explanation_lines(finding, terminal, "    ")
    yield from omitted_count_lines(len(findings), MORE_FINDINGS, terminal)
    advice = report.risk_findings
    if advice:
        yield from terminal.heading(say("Configuration advice and known bugs"))
    for finding in advice[:MAX_ROWS]:
        yield from terminal.wrapped(say.text(finding.title), "  ", "    ")
    yield from omitted_count_lines(len(advice), MORE_FINDINGS, terminal)


def story_section(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the story, or if it has no steps, the events that matter most."""
    if not report.story:
        yield from key_events_section(report, terminal)
        return
    yield from terminal.heading(terminal.say("What happened ({zone})", zone=report.zone_name))
    for part in shortened_story(report.story, MAX_ROWS):
        if part.folded:
            yield terminal.paint(f"  ... {terminal.say.counted(*MORE_STEPS, len(part.steps))}", "soft")
        else:
            yield from (line for step in part.steps for line in story_lines(step, report, terminal))


def key_events_section(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the events that matter most."""
    events = report.excerpt.key_events[-MAX_ROWS:]
    if events:
        yield from terminal.heading(terminal.say("What happened ({zone})", zone=report.zone_name))
    for event in events:
        yield from log_event_lines(event, report, terminal)
    yield from omitted_count_lines(report.excerpt.total, MORE_EVENTS, terminal, shown=len(events))


def _obstacle_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    for block in report.answer.blocks:
        if block.node_lines:
            yield ""
            yield from lines_on_nodes(block.node_lines, terminal)


def log_event_lines(event: MergedEvent, report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield one event, without the technical details after "|"."""
    row = event.row
    time = terminal.say.text(clock_text(row.time, common_day(report.window)))
    text = f"{time}  {row.node or '-'}  {' '.join(message_text(row.text).split())}"
    style = None if row.severity == "notice" else row.severity
    yield from terminal.wrapped(text, "  ", "      ", style)


def cluster_section(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the nodes with what runs on them."""
    say = terminal.say
    yield from terminal.heading(say("Cluster"))
    if not report.snapshot_known:
        note = say("The files include no snapshot (crm_mon or CIB), so the state of nodes and resources is not known.")
        yield from terminal.wrapped(note, "  ")
    for card in report.cards[:MAX_ROWS]:
        yield from terminal.wrapped(card_text(card, terminal), "  ", "    ")
        if counts := fail_count_texts(card):
            text = say("fail counts: {counts}", counts=list_text(counts, MAX_ROWS))
            yield from terminal.wrapped(text, "    ", "      ", style="error")
    if report.stopped_resources:
        names = [resource.id for resource in report.stopped_resources]
        yield from terminal.wrapped(say("not running: {resources}", resources=list_text(names, MAX_ROWS)), "  ", "    ")
    yield from omitted_count_lines(len(report.cards), MORE_NODES, terminal)


def card_text(card: NodeCard, terminal: Terminal) -> str:
    """Return a node with its state and resources: "node01 (online, DC): r_ip"."""
    state = terminal.say.joined([card.node.state or terminal.say("state unknown"), *card.node.roles])
    resources = list_text([resource_with_role(resource) for resource in card.resources], MAX_ROWS)
    if resources:
        return f"{card.node.name}{terminal.say.aside(state)}: {terminal.say.text(resources)}"
    return f"{card.node.name}{terminal.say.aside(state)}"


def inputs_section(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield all files, and all notes on them."""
    say = terminal.say
    yield from terminal.heading(say("Read"))
    files = say.counted("{count} file", "{count} files", len(report.inputs))
    yield from terminal.wrapped(f"{files}, {say.text(window_text(report.window))}", "  ")
    for entry in report.inputs:
        yield from terminal.wrapped(input_text(entry, terminal), "  ", "    ")
    for note in report.notes:
        yield from terminal.wrapped(say.text(note), "  ! ", "    ")


def input_text(entry: InputFile, terminal: Terminal) -> str:
    """Return what was read from a file: "node01/ha-log: syslog, 78 kB, 12 events"."""
    say = terminal.say
    if entry.skipped:
        return say("{path}: skipped, {why}", path=entry.path, why=entry.skipped)
    events = say.counted("{count} event", "{count} events", entry.events)
    facts = [entry.format or say("format not known"), size_text(entry.bytes), events]
    if entry.undecoded_count:
        facts.append(say("{count} not understood", count=f"{entry.undecoded_count:,}"))
    return f"{entry.path}: {', '.join(facts)}"


def omitted_count_lines(
    number: int, words: tuple[str, str], terminal: Terminal, shown: int = MAX_ROWS
) -> Iterator[str]:
    """Yield how many of `number` entries are not shown."""
    if number > shown:
        more = Phrase.counted(*words, number - shown)
        text = terminal.say("  ... and {more}; `ha-report analyze` writes them all", more=more)
        yield from terminal.wrapped(text, "  ", "    ")
