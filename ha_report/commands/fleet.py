"""The commands for many clusters: index bundles, query the index, report on it.

pyarrow, duckdb, dask and fsspec are an extra, and slow to load, so the modules that use them
are imported lazily.
"""

import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, closing, nullcontext
from datetime import datetime
from pathlib import Path
from typing import Any

import click

from ha_report import __version__
from ha_report.cluster.requested_window import AskedWindow
from ha_report.commands import options, screen
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.common.times import instant
from ha_report.errors import UserError
from ha_report.files.reservation import reserved
from ha_report.fleet.bundle_analysis import AnalysedBundle, Task, analyse
from ha_report.fleet.bundle_sources import find_bundles
from ha_report.fleet.optional_packages import require_packages
from ha_report.knowledge.base import active_site
from ha_report.masking.mask import Mask
lazy from ha_report.fleet.index import opened_for_writing
lazy from ha_report.fleet.query_output import format_answer
lazy from ha_report.fleet.report import ReportOptions, write_fleet_report
lazy from ha_report.fleet.run_query import Filters, QueryResult, bundle_named, open_index, ready_queries, run_query
lazy from ha_report.fleet.workers import analyse_all

BATCH_SIZE = 200  # bundles whose results are kept in memory before they are written
PROGRESS_STEP_PERCENT = 10  # between progress lines when there is no terminal


@click.group(context_settings={"help_option_names": ["-h", "--help"]})
def fleet() -> None:
    """Index bundles from many clusters and find what they have in common.

    Needs extra packages; without them, each command says how to install them.
    """


@fleet.command()
@click.argument("sources", type=options.SOURCE_PATH, nargs=-1, required=True, metavar="DIR|GLOB|URL...")
@click.option("--into", "folder", required=True, type=click.Path(path_type=Path), metavar="INDEX",
              help="Directory of the index; created if needed.")  # fmt: skip
@click.option("--scheduler", "address", metavar="ADDRESS",
              help="Use the workers of a Dask scheduler, such as tcp://host:8786. [default: the cores of this machine]")  # fmt: skip
@click.option(
    "--processes", type=click.IntRange(1), metavar="N", help="Number of local processes. [default: one per core]"
)
@options.timezone("from the files, otherwise the worker's", by_name=True)
@options.encoding
@click.option(
    "--again",
    is_flag=True,
    help="Also analyse unchanged bundles; useful after an update of ha-report or of your symptoms, and for a new -p or --encoding.",
)
@options.secrets
@options.quiet
@with_knowledge
def index(
    sources: tuple[str, ...],
    folder: Path,
    address: str | None,
    processes: int | None,
    zone: str | None,
    encoding: str | None,
    again: bool,
    secrets: tuple[str, ...],
    quiet: bool,
) -> None:
    """Analyse bundles and add the results to an index.

    DIR is a bundle or a directory of bundles. URL is anything that fsspec opens: s3://, sftp://, https://
    and others. Bundles that have not changed since the last run are skipped. A bundle that cannot be read
    in full is listed in the index with its error, and tried again by the next run.

    \b
    ha-report fleet index /srv/bundles --into index
    ha-report fleet index 's3://support/2026-*/*.tar.xz' --into index --scheduler tcp://dask:8786
    """  # noqa: D301 - click needs a literal backspace
    require_packages("pyarrow", "distributed")  # fail before any work is done
    with opened_for_writing(folder) as fleet_index:
        bundles = {bundle.name: bundle for source in sources for bundle in find_bundles(source)}.values()
        todo = [bundle for bundle in bundles if again or not fleet_index.is_current(bundle)]
        tasks = [
            Task(
                bundle.url,
                bundle.name,
                bundle.stamp,
                candidate_hashes=() if again else fleet_index.candidates(bundle),
                zone=zone,
                knowledge=active_site().files,
                secrets=secrets,
                encoding=encoding,
            )
            for bundle in todo
        ]
        failures = damaged = already_indexed = 0
        problems: list[str] = []
        with (
            closing(analyse_all(tasks, address=address, processes=processes)) as analysed,
            _with_progress(analysed, len(todo), quiet) as results,
        ):
            for batch in _write_in_batches(results, fleet_index.add):
                failures += sum(bundle.error is not None for bundle in batch)
                damaged += sum(bool(bundle.problems) for bundle in batch)
                problems += [*_problem_messages(bundle) for bundle in batch]
                already_indexed += sum(bundle.is_already_indexed for bundle in batch)
    if not quiet:
        unchanged = len(bundles) - len(todo) + already_indexed
        unchanged_text = f", {unchanged:,} unchanged" if unchanged else ""
        failed = f", {failures:,} of them could not be read" if failures else ""
        partly = f", {damaged:,} read only in part" if damaged else ""
        click.echo(f"{folder}: {len(bundles) - unchanged:,} analysed{failed}{partly}{unchanged_text}.")
    exit_with_problems(sorted(problems))


def _problem_messages(bundle: AnalysedBundle) -> Iterator[str]:
    """Yield a line for each part of `bundle` that could not be read; each line names the bundle."""
    for problem in bundle.error.splitlines()[:1] if bundle.error else bundle.problems:
        yield problem if bundle.name in problem else f"{bundle.name}: {problem}"


def _write_in_batches(
    results: Iterable[AnalysedBundle], write: Callable[[Sequence[AnalysedBundle]], None]
) -> Iterator[list[AnalysedBundle]]:
    """Write the results in batches and yield each batch; on Ctrl-C, the results so far are still written."""
    batch: list[AnalysedBundle] = []
    try:
        for bundle in results:
            batch.append(bundle)
            if len(batch) == BATCH_SIZE:
                full, batch = batch, []  # what could not be written is not tried again at the end
                write(full)
                yield full
    finally:
        write(batch)
    yield batch


def _with_progress(
    results: Iterable[AnalysedBundle], total: int, quiet: bool
) -> AbstractContextManager[Iterable[AnalysedBundle]]:
    """Wrap `results` so that they show progress: a bar on a terminal, occasional lines elsewhere."""
    if quiet or not total:
        return nullcontext(results)
    if sys.stderr.isatty():
        return click.progressbar(results, total, "Analysing", file=sys.stderr, show_pos=True)
    return nullcontext(_with_progress_lines(results, total))


def _with_progress_lines(results: Iterable[AnalysedBundle], total: int) -> Iterator[AnalysedBundle]:
    printed = 0
    for number, bundle in enumerate(results, 1):
        share = number * 100 // total
        if share >= printed + PROGRESS_STEP_PERCENT:
            printed = share - share % PROGRESS_STEP_PERCENT
            click.echo(f"{number:,} of {total:,} bundles", err=True)
        yield bundle


def _parse_time_option(context: click.Context, parameter: click.Parameter, text: str | None) -> datetime | None:
    """Parse a time option; without a zone, it is in local time."""
    if text is None:
        return None
    options.note_months(context, parameter, text)
    time_us = options.parse_time_option(parameter.opts[1], text, None)
    if parameter.name == "end":  # without a year, it may still be to come
        time_us = AskedWindow(end=text).today().end_us or time_us
    return instant(time_us)


_from = click.option(
    "-f",
    "--from",
    "--since",
    "begin",
    metavar="TIME",
    callback=_parse_time_option,
    help="Only events after this time: 30d, 2026-10-01.",
)
_to = click.option(
    "-t", "--to", "--until", "end", metavar="TIME", callback=_parse_time_option, help="Only events before this time."
)


@fleet.command()
@click.argument("folder", metavar="INDEX", type=click.Path(path_type=Path))
@click.argument("question", required=False, metavar="[QUESTION]")
@click.argument("bundle", required=False, metavar="[BUNDLE]")
@click.option(
    "--sql", metavar="SELECT", help="Run this SQL query instead; docs/reference/fleet-tables.md describes the tables."
)
@click.option("--cluster", metavar="PATTERN", help="Only clusters whose names match: web*")
@click.option("--agent", metavar="AGENT", help="Only this agent: IPaddr2, or ocf:heartbeat:IPaddr2.")
@click.option("--operation", metavar="NAME", help="Only failures of this operation: start, stop, monitor, ...")
@_from
@_to
@click.option("--format", "form", type=click.Choice(["table", "csv", "json"]), default="table", show_default=True,
              help="Output format.")  # fmt: skip
@click.option("-n", "--limit", type=click.IntRange(1), metavar="N", help="Print only the first N rows.")
def query(
    folder: Path,
    question: str | None,
    bundle: str | None,
    sql: str | None,
    cluster: str | None,
    agent: str | None,
    operation: str | None,
    begin: datetime | None,
    end: datetime | None,
    form: str,
    limit: int | None,
) -> None:
    """Query an index; without QUESTION, list the questions.

    The question "similar" takes a BUNDLE: the path or hash of an indexed bundle (a part is enough), or
    the path of another bundle.

    \b
    ha-report fleet query index by-cluster --agent IPaddr2 --operation start --from 30d
    ha-report fleet query index after-update
    ha-report fleet query index similar hb_report-Mon-23-Nov-2026.tar.bz2
    ha-report fleet query index --sql 'SELECT cluster, count(*) FROM bundles GROUP BY cluster'
    """  # noqa: D301 - click needs a literal backspace
    if question is not None and sql is not None:
        raise click.UsageError("Give a QUESTION or --sql, not both.")
    if question is not None:
        if question not in ready_queries():
            raise click.BadParameter(
                f"{question!r} is not one of: {', '.join(ready_queries())}.", param_hint="QUESTION"
            )
        sql = ready_queries()[question].sql
    elif sql is None:
        click.echo("\n".join(f"{query.name:<14}{query.about}" for query in ready_queries().values()))
        return
    if (question == "similar") != (bundle is not None):
        raise click.UsageError("The question 'similar' needs a BUNDLE; no other question takes one.")
    answer = _run_question(folder, question, bundle, sql, Filters(cluster, agent, operation, begin, end))
    rows = Mask()(answer.rows[:limit])  # an earlier version may have written the index
    click.echo(format_answer(answer._replace(rows=rows), form, screen.terminal_width()), nl=False)


def _run_question(folder: Path, question: str | None, bundle: str | None, sql: str, filters: Filters) -> QueryResult:
    with open_index(folder, filters, sql) as connection:
        if question is None:
            return run_query(connection, sql, None)
        parameters = _bundle_parameters(connection, bundle) if bundle is not None else {}
        return run_query(connection, sql, {**parameters, "failing": True})


def _bundle_parameters(connection: Any, bundle: str) -> dict[str, Any]:
    """Return the parameters of the "similar" query: a bundle's hash and features, from the index or by analysing it."""
    hash_and_features = bundle_named(connection, bundle)
    if hash_and_features is None and Path(bundle).exists():
        hash_and_features = _features_of(bundle)
    if hash_and_features is None:
        raise UserError(
            f"{bundle} is neither in the index nor an existing path.\nGive the source or hash of a bundle, or a path."
        )
    if not hash_and_features[1]:
        raise UserError(f"{bundle} has no failures to compare.")
    return {"bundle": hash_and_features[0], "features": list(hash_and_features[1])}


def _features_of(bundle: str) -> tuple[str, Sequence[str]]:
    analysed = analyse(Task(bundle, bundle, None))
    if analysed.error:
        raise UserError(analysed.error)
    [row] = analysed.rows["bundles"]
    return analysed.bundle, row.features  # type: ignore[attr-defined]  # a row of `bundles` has them


@fleet.command()
@click.argument("folder", metavar="INDEX", type=click.Path(path_type=Path))
@click.option("-o", "--output", "dest", required=True, type=click.Path(path_type=Path), metavar="DEST",
              help="Directory to write the page to.")  # fmt: skip
@_from
@_to
@click.option("--reports", type=click.IntRange(0), default=10, show_default=True, metavar="N",
              help="Also write reports on the N worst clusters and the N commonest causes; their bundles are read again.")  # fmt: skip
@options.encoding
@options.secrets
@options.logs
@click.option("-Z", "--force", is_flag=True, help="Replace an existing report in DEST.")
@options.quiet
@with_knowledge
def report(
    folder: Path,
    dest: Path,
    begin: datetime | None,
    end: datetime | None,
    reports: int,
    encoding: str | None,
    secrets: tuple[str, ...],
    logs: str,
    force: bool,
    quiet: bool,
) -> None:
    """Write an HTML overview of all clusters in an index.

    It shows trends, causes, agents, versions and the worst affected clusters.

    \b
    ha-report fleet report index -o fleet
    """  # noqa: D301 - click needs a literal backspace
    say = (lambda _line: None) if quiet else (lambda line: click.echo(line, err=True))
    click.get_current_context().with_resource(reserved(dest))
    page = write_fleet_report(
        folder,
        dest,
        Filters(since=begin, until=end),
        reports=reports,
        options=ReportOptions(logs, secrets, encoding),
        force=force,
        version=__version__,
        say=say,
        warn=lambda problem: print_problems([problem]),
    )
    if not quiet:
        click.echo(f"Wrote {page}.")
