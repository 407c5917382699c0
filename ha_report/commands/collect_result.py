"""Finishes a collection: prints the verdict, writes the report, moves the bundle into place and archives it."""

import os
import sys
from contextlib import ExitStack
from pathlib import Path

import click

from collectors.archives import destination
from collectors.archives.pack import BackgroundPacker
from ha_report.commands import kept_edits
from ha_report.commands.collect_options import CollectOptions
from ha_report.commands.options import terminal
from ha_report.commands.page_contents import page_contents_text
from ha_report.errors import PARTIAL, NothingToRead, UserError
from ha_report.files.bundle_format import Manifest
from ha_report.files.destination import REPORT_FILES, NoTemporaryDirectory
from ha_report.files.interrupts import on_interrupt, raise_interrupt
from ha_report.history.operations.folded_failures import all_failed_operations
from ha_report.reading.read_sources import read_cluster_data
from ha_report.reporting.masked_report import report_on
from reports.content.report_data import Report
from reports.terminal.brief_view import state_and_headline
from reports.write_report import write_files


class _PartialResult(UserError):
    """The bundle was written, but its report or archive was not."""

    exit_code = PARTIAL


def finish(options: CollectOptions, folder: Path, dest: Path, manifest: Manifest) -> None:
    """Write the report into `folder` and move it to `dest`; the collected files are archived in the meantime.

    The caller defers Ctrl-C.  Here it cancels only the report or the archive, so the collected files are never lost.
    """
    with ExitStack() as stack:
        archive = destination.archive_of(dest, options.archive) if options.archive else None
        packer = BackgroundPacker(folder, dest, archive) if archive else None
        if packer:
            stack.callback(packer.drop)
        try:
            if options.report:
                with on_interrupt(raise_interrupt):
                    _write_report(options, folder, dest, manifest)
        except BaseException as error:
            for name in REPORT_FILES:  # leave no partial report
                (folder / name).unlink(missing_ok=True)
            if packer:
                packer.drop()
            if isinstance(error, KeyboardInterrupt):
                raise _PartialResult(
                    f"Stopped by Ctrl-C. {dest} has the collected files, but no report. To write one, run: ha-report analyze {dest}"
                ) from None
            raise
        finally:
            if packer:
                packer.wait()
            _move_into_place(options, folder, dest)
        if packer:
            _finish_archive(packer, dest)
            if not options.quiet:
                _print(f"Wrote {archive}.")


def _move_into_place(options: CollectOptions, folder: Path, dest: Path) -> None:
    # Only now, as somebody may have edited a text during the collection.
    if options.retry and not options.anonymize:
        kept_edits.carry_over(dest, folder)
    else:
        kept_edits.save_beside(dest)
        kept_edits.save_description(dest)
    destination.move_into_place(folder, dest)


def _print(text: str) -> None:
    """Print a text.  If the reader has gone, as `head` does, discard all further output: the files matter more."""
    try:
        click.echo(text)
    except BrokenPipeError:
        with Path(os.devnull).open("wb") as nowhere:
            os.dup2(nowhere.fileno(), sys.stdout.fileno())


def _finish_archive(packer: BackgroundPacker, dest: Path) -> None:
    try:
        with on_interrupt(raise_interrupt):
            packer.finish()
    except KeyboardInterrupt:
        raise _PartialResult(f"Stopped by Ctrl-C. {dest} is complete, but its archive was not written.") from None


def _write_report(options: CollectOptions, folder: Path, dest: Path, manifest: Manifest) -> None:
    """Print the verdict, then write the report into the bundle in `folder`."""
    try:
        with read_cluster_data([str(folder)], options.zone, lambda _: None) as (data, _):
            data.sources = [str(dest)]
            contents = report_on(data, logs=options.logs)
            if not options.quiet:
                _print_verdict(contents.report, manifest, options.language)
            write_files(contents, folder, options.language)
    except NothingToRead:
        click.echo("ha-report: the collected files contain nothing about a cluster.", err=True)
        return
    except NoTemporaryDirectory as error:
        raise _PartialResult(f"{dest} has no report. {error.message}") from error
    except OSError as error:
        # The collected files matter more than the report, which `ha-report analyze` can make elsewhere.
        raise _PartialResult(f"{dest} has no report: it could not be written: {error.strerror or error}.") from error
    if not options.quiet:
        failures = len(all_failed_operations(data))
        noun = "operation" if failures == 1 else "operations"
        _print(page_contents_text(data, options.logs))
        _print(f"Wrote {dest / 'index.html'}: {failures} failed {noun}.")


def _print_verdict(report: Report, manifest: Manifest, language: str) -> None:
    """Print the state and the headline; if the cluster is stopped on a node, omit a mere "nothing failed"."""
    stopped = manifest.stopped_nodes()
    if stopped and len(stopped) == len(manifest.nodes):
        _print(f"No cluster runs on {', '.join(stopped)}.")
    if not stopped or report.headline.severity != "notice":
        _print("\n".join(state_and_headline(report, terminal(language))))
