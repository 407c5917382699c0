"""What `collect` makes of the files that came: the verdict, the report, the bundle at its place, the archive."""

from contextlib import ExitStack
from pathlib import Path

import click

from collectors.archives import destination
from collectors.archives.pack import Packing
from ha_report.commands.collect_options import Options
from ha_report.commands.interrupts import on_interrupt, raise_interrupt
from ha_report.commands.options import terminal
from ha_report.errors import PARTIAL, NothingToRead, UserError
from ha_report.files.bundle_format import Manifest
from ha_report.files.destination import NoScratch
from ha_report.reading import read_incident
from ha_report.reporting import report_on
from reports.content.report_data import Report
from reports.terminal.brief_view import state_and_headline
from reports.write_report import write_files


class _NotWhole(UserError):
    """The bundle is there, and only its report or archive is not."""

    exit_code = PARTIAL


def finish(options: Options, folder: Path, dest: Path, manifest: Manifest) -> None:
    """Report on the bundle in `folder`, bring it to its place, and pack it: what came, while the report is made.

    The caller holds back Ctrl-C, which ends the report or the archive, and never loses what came.
    """
    with ExitStack() as stack:
        archive = destination.archive_of(dest, options.archive) if options.archive else None
        packing = Packing(folder, dest, archive) if archive else None
        if packing:
            stack.callback(packing.drop)
        try:
            if options.report:
                with on_interrupt(raise_interrupt):
                    _report(options, folder, dest, manifest)
        except BaseException as error:
            for name in destination.REPORT:  # half a report is none
                (folder / name).unlink(missing_ok=True)
            if packing:
                packing.drop()
            if isinstance(error, KeyboardInterrupt):
                raise _NotWhole(
                    f"Stopped by Ctrl-C. {dest} has the collected files, but no report. To write one, run: ha-report analyze {dest}"
                ) from None
            raise
        finally:
            if packing:
                packing.wait()
            destination.settle(folder, dest)
        if packing:
            _finish_archive(packing, dest)
            if not options.quiet:
                click.echo(f"Wrote {archive}.")


def _finish_archive(packing: Packing, dest: Path) -> None:
    try:
        with on_interrupt(raise_interrupt):
            packing.finish()
    except KeyboardInterrupt:
        raise _NotWhole(f"Stopped by Ctrl-C. {dest} is complete, but its archive was not written.") from None


def _report(options: Options, folder: Path, dest: Path, manifest: Manifest) -> None:
    """Say what is wrong, then write the report on the bundle in `folder` into it."""
    try:
        with read_incident([str(folder)], options.zone, lambda _: None) as (incident, _):
            incident.sources = [str(dest)]
            contents = report_on(incident)
            if not options.quiet:
                _print_verdict(contents.report, manifest, options.language)
            write_files(contents, folder, options.language)
    except NothingToRead:
        click.echo("ha-report: the collected files contain nothing about a cluster.", err=True)
        return
    except NoScratch as error:
        raise _NotWhole(f"{dest} has no report. {error.message}") from error
    except OSError as error:
        # What came is worth more than the report, which `ha-report analyze` can make elsewhere.
        raise _NotWhole(f"{dest} has no report: it could not be written: {error.strerror or error}.") from error
    if not options.quiet:
        failures = len(incident.failed_operations)
        click.echo(f"Wrote {dest / 'index.html'}: {failures} failed operation{'s' * (failures != 1)}.")


def _print_verdict(report: Report, manifest: Manifest, language: str) -> None:
    """Print the state and the headline; that no operation failed says little where no cluster runs."""
    stopped = [
        node.name for node in manifest.nodes if any(item.name == "STOPPED" and item.bytes for item in node.items)
    ]
    if stopped and len(stopped) == len(manifest.nodes):
        click.echo(f"No cluster runs on {', '.join(stopped)}.")
    if not stopped or report.verdict.severity != "notice":
        click.echo("\n".join(state_and_headline(report, terminal(language))))
