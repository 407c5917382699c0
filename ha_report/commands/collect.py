"""The command `collect`: collects a bundle from the nodes of a cluster, and reports on it."""

import sys
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import click

from collectors import retry_merge
from collectors.archives import destination
from collectors.collect import CollectionRun
from collectors.description import description
from collectors.node.program import program
from collectors.node.stream import StreamLimits
from collectors.redaction.clean_bundle import BundleCleaner
from collectors.redaction.mask_file import Redactor
from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.commands import collect_options
from ha_report.commands.collect_differences_and_description import write_configuration, write_differences
from ha_report.commands.collect_job import CollectJob, check_destination, fresh_job, retry_job
from ha_report.commands.collect_next_steps import next_steps
from ha_report.commands.collect_options import CollectOptions
from ha_report.commands.collect_progress import ProgressDisplay, passing_progress
from ha_report.commands.help_groups import GroupedCommand
from ha_report.commands.incomplete_input import print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.login_options import Login
from ha_report.commands.redact import pseudonym_map_path
from ha_report.errors import PARTIAL, UserError
from ha_report.files import bundle_format
from ha_report.files.bundle_format import Manifest
from ha_report.files.destination import REPORT_FILES, write_private
from ha_report.files.interrupts import on_interrupt
from ha_report.files.reservation import reserved
lazy from ha_report.commands.collect_result import finish
lazy from ha_report.commands.load_ahead import load_diagnosis
lazy from ha_report.commands.try_addresses import tries_on_cluster

UNMASKED_WARNING = "ha-report: secrets are not masked: check the bundle before you share it."


@click.command(cls=GroupedCommand, context_settings={"help_option_names": ["-h", "--help"]})
@collect_options.options
@with_knowledge
def collect(**options: Any) -> None:
    """Collect a bundle from the nodes of a cluster, and report on it.

    DEST is the directory for the bundle [default: ha-report-YYYYMMDD-HHMMSS]. DEST.tar.xz, written beside
    it, is the file to send to support; for a public tracker, run share on it. Nodes need only sh, tar and
    coreutils, and nothing is left on them.

    \b
    ha-report collect -f 2pm                         from a node of the cluster
    ha-report collect -f "2007/9/5 12:30" -t 14:00 -n "node01 node02" incident
    ha-report collect --retry incident               when node02 is up again
    """  # noqa: D301 - click needs a literal backspace
    _collect(CollectOptions(**options))


def parse_options(arguments: list[str]) -> CollectOptions:
    """Return the options of a command line of `collect`, for another command that collects."""
    with collect.make_context("collect", arguments, parent=click.get_current_context(silent=True)) as context:
        return CollectOptions(**{name: context.params[name] for name in CollectOptions._fields})


def collect_quickly(dest: Path, login: Login, arguments: list[str]) -> Manifest:
    """Collect the state and the last hour of all nodes into a directory, without a report; `arguments` are further options."""
    quick_arguments = ["--from", "1H", "--quick", "--no-compress", "--no-report", "--quiet", *arguments, str(dest)]
    options = parse_options([*login.arguments(), *quick_arguments])
    job = fresh_job(options, login.access)
    with passing_progress(list(job.items_by_node)) as display:
        return _collect_from_nodes(options, job, login, display)


def _collect(options: CollectOptions) -> None:
    """Run a collection: choose the nodes, collect and report, then list what is missing."""
    if options.retry and options.try_addresses:
        raise click.UsageError("--try-addresses is for a new bundle: leave it out, or leave out --retry.")
    with options.login.with_password() as login:
        job = retry_job(options) if options.retry else fresh_job(options, login.access)
        if options.dry_run:
            _print_plan(job)
            return
        display = ProgressDisplay(
            list(job.items_by_node), terminal=sys.stderr.isatty(), quiet=options.quiet, verbose=options.verbose
        )
        manifest = _collect_from_nodes(options, job, login, display)
    notes = (*manifest.gap_messages(essential=False), *manifest.empty_log_messages(), *manifest.skipped_item_messages())
    for line in (*manifest.missing(), *notes):
        click.echo(f"ha-report: {line}", err=True)
    if not options.quiet:
        for hint in job.hints:
            click.echo(hint, err=True)
    if manifest.missing():
        for line in next_steps(options, job.dest, manifest):
            click.echo(line, err=True)
        sys.exit(PARTIAL)


def _print_plan(job: CollectJob) -> None:
    """Print what would run on each node.  The nodes whose items are None get the whole program, which is printed once."""
    for node, item_names in job.items_by_node.items():
        heading = f"# {node}: here" if node == job.local_node else f"# {node}: over ssh"
        if item_names:
            heading += f", only {', '.join(sorted(item_names))}"
        click.echo(heading)
        if item_names:
            click.echo(program(job.scope, item_names), nl=False)
    if None in job.items_by_node.values():
        click.echo(program(job.scope), nl=False)


def _collect_from_nodes(options: CollectOptions, job: CollectJob, login: Login, display: ProgressDisplay) -> Manifest:
    """Collect into a private staging folder, write the report there, and move the bundle to its destination."""
    redactor = None
    if job.manifest.asked["sanitize"]:
        redactor = Redactor(job.manifest.asked["secrets"])
    if redactor is None:
        click.echo(UNMASKED_WARNING, err=True)
    limits = StreamLimits(plain_bytes=options.node_limit << 20)
    access = replace(login.access, addresses=job.manifest.asked.get("addresses", {}))
    collection = CollectionRun(
        window=job.scope,
        access=access,
        redactor=redactor,
        report_progress=display.update,
        here=job.local_node,
        limits=limits,
        earlier_files=_address_tries(job, login) if options.try_addresses else {},
    )
    with reserved(*_results_of(job)), destination.staging(job.dest) as scratch, on_interrupt(collection.stop):
        if not options.retry:  # another run may have finished while the nodes were looked up
            check_destination(options, job.dest)
        folder = scratch / "bundle"
        folder.mkdir(mode=0o700)
        _fill_bundle(job, collection, scratch, folder)
        display.end()
        if redactor:
            print_problems([*redactor.warnings, *collection.check.warnings()])
        if collection.stopped:
            click.echo(f"Stopped by Ctrl-C. The files received so far will be in {job.dest}.", err=True)
        if options.anonymize:
            folder = _write_anonymized_copy(redactor, scratch, folder, job)
        _load_finish()(options, folder, job.dest, job.manifest)
    return job.manifest


def _results_of(job: CollectJob) -> tuple[Path | None, ...]:
    archive = destination.archive_of(job.dest, job.options.archive) if job.options.archive else None
    return job.dest, archive, pseudonym_map_path(job.dest) if job.options.anonymize else None


def _address_tries(job: CollectJob, login: Login) -> Mapping[str, Mapping[str, bytes]]:
    return tries_on_cluster(login, list(job.items_by_node), job.local_node)


def _load_finish() -> Callable[[CollectOptions, Path, Path, Manifest], None]:
    """Import `finish`.  Its modules take two thirds of the start-up time, so they are loaded while the nodes work."""
    return finish


def _load_ahead(options: CollectOptions) -> None:
    _load_finish()
    if options.report:
        load_diagnosis()


def _write_anonymized_copy(redactor: Redactor | None, scratch: Path, folder: Path, job: CollectJob) -> Path:
    """Write an anonymized copy of the bundle in `folder` to `scratch`, and return its path."""
    pseudonyms = Pseudonyms()
    for node in job.manifest.nodes:
        pseudonyms.learn_node(node.name.encode())
    (scratch / "nested").mkdir(mode=0o700)
    clean = scratch / "clean"
    cleaner = BundleCleaner(redactor or Redactor(), pseudonyms, scratch / "nested", is_only_copy=True)
    try:
        cleaner.clean(folder, clean)
        write_private(pseudonym_map_path(job.dest), pseudonyms.as_json())
    except OSError as error:
        raise destination.write_error(job.dest, error) from error
    print_problems(cleaner.check.warnings())
    return clean


def _fill_bundle(job: CollectJob, collection: CollectionRun, scratch: Path, folder: Path) -> None:
    """Collect from the nodes into `folder`, merge the existing bundle on a retry, and write the manifest."""
    received = scratch / "came"
    is_retry = bool(job.manifest.nodes)
    try:
        records = collection.run(job.items_by_node, received, meanwhile=partial(_load_ahead, job.options))
        if all(record.state == bundle_format.UNREACHABLE for record in records):
            _raise_nothing_received(records, is_retry)
        if job.window_ends_now and collection.status_received_at:
            job.manifest.end = collection.status_received_at.astimezone(job.manifest.end.tzinfo)
        if is_retry:
            destination.copy_bundle(job.dest, folder, leave=(*REPORT_FILES, bundle_format.MANIFEST))
        job.manifest.nodes = retry_merge.merge_retry(job.manifest.nodes, records, received, folder)
        write_configuration(folder, job.manifest)
        write_differences(folder, job.manifest)
        job.manifest.save(folder)
        if not is_retry:
            write_private(folder / bundle_format.DESCRIPTION, description(job.manifest))
    except OSError as error:
        raise destination.write_error(job.dest, error) from error


def _raise_nothing_received(records: list[Any], is_retry: bool) -> None:
    reasons = "\n".join(f"{record.name}: {record.problem}" for record in records)
    what = "No node sent anything, so no bundle was written"
    if is_retry:
        what = "No node sent any of the missing files"
    raise UserError(f"{what}.\n{reasons}")
