"""The command `list`: one line for each incident, and the availability of each service."""

import builtins
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from datetime import tzinfo

import click

from collectors.archives.limits import UnpackLimits
from ha_report.answer.data_at_risk import final_loss_warnings
from ha_report.answer.double_promotions import double_promotion_warnings
from ha_report.answer.file_gaps import bears_on
from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.line_map import in_original_lines
from ha_report.cluster.requested_window import AskedWindow, misses_files
from ha_report.commands import options, screen
from ha_report.commands.help_groups import GroupedCommand
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.login_options import Login, with_login
from ha_report.commands.next_command import source_arguments
from ha_report.commands.progress import progress_bar
from ha_report.common.times import instant
from ha_report.common.translation import Phrase
from ha_report.copies.gaps import gaps_in_window, repaired_us
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import NotANode
from ha_report.evidence.troubles.from_replicas import trouble_of_gap
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.before_the_logs import is_bygone
from ha_report.incidents.service_labels import service_labels
from ha_report.incidents.their_findings import findings_by_number
from ha_report.masking.mask import Mask
from ha_report.reading.open_sources import STDIN
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.views.incident_list.entries import incident_entries
from ha_report.views.incident_list.overview import overview_of
from ha_report.views.incident_list.period_causes import period_causes
from ha_report.views.replication import gap_entries
from reports.incident_list import as_csv, as_json, as_markdown, as_text
from reports.incident_list.model import IncidentList
lazy from ha_report.commands.live_cluster import live_cluster_data
lazy from ha_report.commands.status_scope import Scope

_LIVE_PERIOD = "12H"  # as `collect` has by default


@click.command(cls=GroupedCommand, context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("sources", type=options.SOURCE_PATH, nargs=-1, metavar="[SOURCE]...")
@click.option("--format", "form", type=click.Choice(["text", "json", "markdown", "csv"]), default="text",
              show_default=True, help="Output format.")  # fmt: skip
@options.reading
@options.encoding
@options.masking
@options.pager
@with_login
@with_knowledge
def list(  # noqa: A001 - a command is found by its name
    sources: tuple[str, ...],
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
    login: Login,
) -> None:
    """List incidents, planned work and service availability.

    A SOURCE is anything that analyze reads. Without SOURCE or piped input, list reads the running
    cluster's logs of the last 12 hours, or since --from. To report on one incident, give its number to show
    or analyze with --incident.

    \b
    ha-report list --since yesterday
    ha-report list last-week.tar.xz
    ha-report list --since 7d --format markdown > week.md
    """  # noqa: D301 - click needs a literal backspace
    if sources:
        login.refuse_with_files()
    is_live = not sources and (bool(login.arguments()) or not screen.has_piped_input())
    window = options.window_of(begin, end, zone)
    if is_live:
        window = _fixed_window(window)
    with ExitStack() as stack:
        if is_live:
            data, problems = stack.enter_context(_running_cluster(login, window, cluster))
        else:
            progress = stack.enter_context(progress_bar())
            reading = read_cluster_data(
                sources or (STDIN,), zone, progress.opening, window, limits, jobs,
                cluster=cluster, on_read=progress.reading, skips_idle_inputs=True, encoding=encoding,
            )  # fmt: skip
            data, problems = stack.enter_context(reading)
        listing = _listing(data, window.for_logs(data.window_us, data.zone))
        mask = Mask(data, secrets=redact, patterns=secrets)
        listing = mask(in_original_lines(listing, data.line_maps))
    print_problems(mask.warnings)
    if form == "json":
        click.echo(as_json.render(listing))
    elif form == "csv":
        click.echo(as_csv.render(listing))
    elif form == "markdown":
        click.echo(as_markdown.render(listing, options.terminal(language).say))
    else:
        if is_live:
            command = ["status", *login.arguments(), f"--from={window.begin}"]
        else:
            command = ["show", *(source_arguments(sources, cluster) or [STDIN])]
            # Incidents are numbered within the window.
            command += (f"--{name}={time}" for name, time in (("from", begin), ("to", end)) if time)
        lines = as_text.lines(listing, options.terminal(language), command)
        screen.print_paged("\n".join(lines), pager=pager)
    exit_with_problems(problems)


@contextmanager
def _running_cluster(
    login: Login, asked: AskedWindow, cluster: str | None
) -> Iterator[tuple[ClusterData, builtins.list[str]]]:
    options.refuse_cluster_without_files(cluster)
    try:
        with live_cluster_data(login, Scope(asked.begin, asked.end), asked.zone) as result:
            yield result
    except NotANode as error:
        raise click.UsageError(
            f"{login.from_node or 'This machine'} is not a node of a cluster. "
            "Give a SOURCE, pipe a log into the command, or name a node with --from-node."
        ) from error


def _fixed_window(asked: AskedWindow) -> AskedWindow:
    """Return the window with times that mean the same to the next command, since incidents are numbered within it."""
    window = asked._replace(begin=asked.begin or _LIVE_PERIOD).today()
    if window.is_reversed:
        raise click.UsageError("The window is empty: give an earlier time with --from.")
    moments = (None if time_us is None else instant(time_us).astimezone(asked.zone) for time_us in window)
    begin, end = (moment.isoformat(timespec="seconds") if moment else None for moment in moments)
    return asked._replace(begin=begin, end=end)


def _listing(data: ClusterData, asked: Window) -> IncidentList:
    findings = findings_of(data)
    others = [each for each in findings_by_number(data, findings).get(None, ()) if _deserves_note(data, each)]
    incidents = incident_entries(data, findings)
    gaps = gaps_in_window(data)
    gap_troubles = {trouble_of_gap(data, gap).id for gap in gaps}
    on_gaps = [finding for finding in findings if finding.claim.reasoning.trouble_id in gap_troubles]
    told = {*entry.chain.claims for entry in incidents}
    notes = [finding.title for finding in others if finding.number not in told and not _has_row(finding, on_gaps)]
    if incidents:
        notes = [Phrase("{label}: {text}", label=Phrase("Also found"), text=title) for title in notes]
    return IncidentList(
        zone=data.zone,
        incidents=incidents,
        overview=overview_of(data, asked),
        replication_gaps=tuple(gap_entries(data, findings)),
        repairs_us=tuple(repaired_us(data, gap) for gap in gaps),
        has_other_trouble=any(finding.claim.topic is not Topic.MISSING_DATA for finding in others),
        misses_files=misses_files(data),
        causes=period_causes(data, incidents, findings),
        labels=tuple(service_labels(data).items()),
        notes=(*data.caveats, *double_promotion_warnings(data), *final_loss_warnings(data), *notes),
    )


def _has_row(finding: Finding, on_gaps: Sequence[Finding]) -> bool:
    """Say whether a table tells `finding`: as an unnoticed outage, or as the cause of one of the findings `on_gaps`."""
    if finding.claim.scope.has_own_row:
        return True
    is_on_replica = finding.claim.scope.is_about_replicas or finding.claim.at_end.is_live_warning
    quoted = {*each.evidence for each in on_gaps if each.node == finding.node}
    return is_on_replica and not quoted.isdisjoint(finding.evidence)


def _deserves_note(data: ClusterData, finding: Finding) -> bool:
    """Say whether a finding outside all incidents is an error, harms a running service, or is a gap in the files."""
    facts = [fact_with_id(data, fact_id) for fact_id in finding.claim.facts]
    if finding.claim.scope.repeats_caveat or is_bygone(data, facts):
        return False
    is_freeze = any(fact_with_id(data, fact_id).kind is FactKind.STALLED for fact_id in finding.claim.stated)
    is_trouble = finding.severity == "error" or finding.claim.at_end.is_live_warning or is_freeze
    return is_trouble or (finding.claim.topic is Topic.MISSING_DATA and bears_on(finding, incidents_of(data)))
