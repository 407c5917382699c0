"""The command `lines`: prints the logs of all nodes, merged in chronological order."""

import re
from contextlib import ExitStack
from datetime import tzinfo
from itertools import chain

import click

from collectors.archives.limits import UnpackLimits
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window
from ha_report.cluster.model.core import Source
from ha_report.cluster.requested_window import AskedWindow
from ha_report.cluster.time_tolerances import SETTLED, TROUBLE_ONSET
from ha_report.commands import options, screen
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.lines_repeats import folded
from ha_report.commands.lines_selection import LineChoice, chosen_messages, landmarks_for, moment_of, neighbours_of
from ha_report.commands.progress import progress_bar
from ha_report.common.times import SECOND, TimeWord
from ha_report.errors import ReversedWindow, UserError
from ha_report.files.bundle_format import first_names
from ha_report.incidents.choice import chosen_incident, period_of
from ha_report.logs.reader.merged_logs import complete_log_reader
from ha_report.masking.mask import Mask
from ha_report.reading.open_sources import STDIN
from ha_report.reading.read_sources import read_cluster_data
from reports.terminal.merged_messages import json_lines, text_lines, undated_json, undated_text
from reports.text.control_characters import one_line


def _pattern(_context: click.Context, _parameter: click.Parameter, text: str | None) -> re.Pattern[str] | None:
    try:
        return None if text is None else re.compile(text, re.IGNORECASE)
    except (re.error, OverflowError, RecursionError) as problem:
        raise click.BadParameter(f"{problem}. Put a backslash before ( ) [ ] + * ? to find them.") from problem


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("sources", type=options.SOURCE_PATH, nargs=-1, metavar="[SOURCE]...")
@options.incident
@click.option("--around", metavar="TIME|FILE:LINE",
              help="Print the 2 minutes before a time or a cited line, and the 30 seconds after it.")  # fmt: skip
@click.option("--node", "nodes", multiple=True, metavar="NODE", help="Print only this node's lines. Can be repeated.")
@click.option("--resource", "resources", multiple=True, metavar="RESOURCE",
              help="Print only the lines of this resource's agent and service, and those that name it. Can be repeated.")  # fmt: skip
@click.option("--grep", "pattern", callback=_pattern, metavar="REGEX", help="Print only matching messages; case is ignored.")  # fmt: skip
@click.option(
    "-u",
    "--unusual",
    is_flag=True,
    help="Hide routine lines, which also appear while the cluster is healthy, and print a repeated message only once. (In commands that use ssh, -u names the user.)",
)
@click.option("--format", "form", type=click.Choice(["text", "json"]), default="text", show_default=True,
              help="With json, each line of the output is one object.")  # fmt: skip
@options.reading
@options.encoding
@options.masking
@options.pager
def lines(
    sources: tuple[str, ...],
    choice: str | None,
    around: str | None,
    nodes: tuple[str, ...],
    resources: tuple[str, ...],
    pattern: re.Pattern[str] | None,
    unusual: bool,
    form: str,
    begin: str | None,
    end: str | None,
    zone: tzinfo | None,
    encoding: str | None,
    cluster: str | None,
    language: str,
    limits: UnpackLimits | None,
    jobs: int | None,
    secrets: tuple[str, ...],
    redact: bool,
    pager: bool,
) -> None:
    """Print the logs of all nodes, merged in chronological order.

    A line that appears in two logs is printed once, and multi-line messages are kept together. --from and --to
    adjust the period selected by --incident or --around. Times are read and printed in the zone of the logs, or of --timezone.

    \b
    ha-report lines incident.tar.xz --incident 1 --unusual
    ha-report lines incident.tar.xz --around node02/journal.log:426
    ha-report lines incident.tar.xz -f 03:10 -t 03:20 --grep 'denied|refused'
    """  # noqa: D301 - click needs a literal backspace
    if choice is not None and around is not None:
        raise click.UsageError("Give --incident or --around, not both.")
    if not (sources or screen.has_piped_input()):
        raise click.UsageError("Give a SOURCE, or pipe a log into the command.")
    asked = options.window_of(begin, end, zone)
    with ExitStack() as files:
        with progress_bar() as progress:
            # All of the logs is scanned: secrets, and what is usual, also stand outside the period.
            reading = read_cluster_data(
                sources or (STDIN,),
                zone,
                progress.opening,
                ALL_TIMES,
                limits,
                jobs,
                cluster=cluster,
                on_read=progress.reading,
                encoding=encoding,
                trusts_logs=choice is None and around is None,  # only these tell the story between the lines
            )
            data, problems = files.enter_context(reading)
        reader, zone = complete_log_reader(data), zone or data.zone
        mask, terminal = Mask(data, secrets=redact, patterns=secrets), options.terminal(language)
        period, cited = _period_and_line(data, choice, around, zone)
        if cited and period == ALL_TIMES:
            neighbours = neighbours_of(data, cited, mask, pattern)
            rows = undated_json(neighbours) if form == "json" else undated_text(neighbours, cited.line, terminal)
        elif reader.logs:
            wanted = LineChoice(
                period=_with_ends(data, _with_margins(period), asked._replace(zone=zone)),
                moment_us=period.begin_us,
                nodes=nodes,
                resources=resources,
                pattern=pattern,
                only_unusual=unusual,
                cited=cited,
            )
            messages = chosen_messages(data, wanted, mask)
            if form == "json":
                rows = json_lines(messages, zone)
            else:
                shown = folded(messages) if unusual else messages
                rows = text_lines(shown, landmarks_for(data, wanted, mask), zone, terminal)
        else:
            raise UserError("The files hold no log with times. `ha-report show` reads them as they are.")
        if (first := next(rows, None)) is None:
            print_problems([_nothing_found(data, zone)])
        else:
            screen.stream_paged(chain([first], rows), pager=pager and form == "text")
        if ends := mask([f"{part.file}:{part.numbers[-1]} ({part.origin})" for part in reader.undated_parts()]):
            print_problems([one_line(f"logs without times are left out; read them with --around {first_names(ends)}")])
        print_problems([*mask(data.encoding_doubts), *mask.warnings])
        problems += reader.problems()
    exit_with_problems(problems)


def _period_and_line(
    data: ClusterData, choice: str | None, around: str | None, zone: tzinfo
) -> tuple[Window, Source | None]:
    """Return what --incident or --around selects.  A line without a time selects no period."""
    if choice is not None:
        return period_of(data, chosen_incident(data, choice, zone)), None
    if around is not None:
        moment_us, cited = moment_of(data, around, zone)
        return Window(moment_us, moment_us), cited
    return ALL_TIMES, None


def _with_margins(period: Window) -> Window:
    begin_us, end_us = period
    return Window(begin_us and begin_us - TROUBLE_ONSET, end_us and end_us + SETTLED)


def _with_ends(data: ClusterData, period: Window, asked: AskedWindow) -> Window:
    """Replace the ends of a period by --from and --to, which includes its second.  A time of day is on the period's day."""
    first_us, last_us = data.window_us
    begin_us, end_us = asked.for_logs((first_us, period.end_us or last_us), data.zone)
    period_end_us = end_us + SECOND - 1 if end_us else period.end_us
    period = Window(begin_us or period.begin_us, period_end_us)
    if period.is_reversed:
        raise ReversedWindow
    return period


def _nothing_found(data: ClusterData, zone: tzinfo) -> str:
    times = [TimeWord(time_us, dated=True, zone=zone) for time_us in data.window_us if time_us]
    if times:
        return f"no line matches; the logs cover {' to '.join(times)}"
    return "no line matches"
