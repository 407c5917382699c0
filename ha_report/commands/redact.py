"""The command `redact`: writes a copy of a bundle, or of a single file, without secrets."""

import os
import sys
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path

import click

from collectors.archives import destination, pack
from collectors.archives.limits import UnpackLimits
from collectors.archives.recognise import is_archive_file
from collectors.archives.unpack import unpack
from collectors.redaction.clean_bundle import EARLIER_REPORT, RECORD, BundleCleaner
from collectors.redaction.hidden_words import HiddenWords
from collectors.redaction.mask_file import COMMENT, POSITIONAL_KINDS, Redactor
from collectors.redaction.pseudonyms import Pseudonyms
from collectors.redaction.settings.masking import SERVICE_SETTING
from collectors.redaction.source_files import files_of
from ha_report.commands import options
from ha_report.commands.incomplete_input import print_problems
from ha_report.commands.source_path import SourcePath
from ha_report.errors import PARTIAL, DestinationExists, NothingToRead, UserError
from ha_report.files.destination import REPORT_FILES, refuse_links, temporary_folder, write_atomically
from ha_report.files.reservation import reserved
from reports.text.control_characters import one_line
lazy from ha_report.masking.file_forms import read_form

OUTPUT_SUFFIXES = (".tar.xz", ".tar.gz", ".tar.zst", ".tar.bz2", ".tar")
ARCHIVE_SUFFIXES = (*OUTPUT_SUFFIXES, ".tgz", ".tbz", ".tbz2", ".txz", ".tzst")  # identify even a damaged archive
_ARCHIVE_LIKE_SUFFIXES = (*ARCHIVE_SUFFIXES, ".zip", ".7z", ".rar", ".gz", ".bz2", ".xz", ".zst")
MAP_SUFFIX = ".map.json"
UNREAD_WARNING = "ha-report: secrets that only these files identify may remain in the other files. Check the copy before you share it."
MAX_LISTED, MAX_LISTED_IN_ERROR = 100, 5  # files that were left out
_PRECAUTIONS = (COMMENT, SERVICE_SETTING, *POSITIONAL_KINDS)


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("source", metavar="BUNDLE", type=SourcePath(path_type=Path, exists=True))
@click.argument("out", type=click.Path(path_type=Path))
@options.secrets
@click.option("--anonymize", is_flag=True,
              help="Replace hosts, users, IP and MAC addresses with pseudonyms, and list them in OUT.map.json.")  # fmt: skip
@options.hidden_words
@options.encoding
@options.unpack_limit
@click.option("-Z", "--force", is_flag=True,
              help="Replace OUT if it exists. A directory is replaced only if redact wrote it, and no file in it has changed.")  # fmt: skip
@options.quiet
def redact(
    source: Path,
    out: Path,
    secrets: tuple[str, ...],
    anonymize: bool,
    hidden_words: tuple[str, ...],
    encoding: str | None,
    limits: UnpackLimits | None,
    force: bool,
    quiet: bool,
) -> None:
    """Copy a bundle or file, masking its secrets.

    BUNDLE is a directory or tar archive from ha-report, hb_report, crm report, crm_report or sos, or a single
    file, such as a log. BUNDLE is not changed. OUT is written as an archive if its name ends in
    .tar.xz, .tar.gz, .tar.zst, .tar.bz2 or .tar. Otherwise it is a directory, or a file if BUNDLE is a single file. --hide implies --anonymize.

    \b
    ha-report redact hb_report-Mon.tar.bz2 clean.tar.xz
    ha-report redact --anonymize incident clean.tar.xz
    ha-report redact /var/log/pacemaker/pacemaker.log clean.log
    """  # noqa: D301 - click needs a literal backspace
    pseudonyms = Pseudonyms(hidden_words=HiddenWords(hidden_words)) if anonymize or hidden_words else None
    click.get_current_context().with_resource(reserved(out, pseudonym_map_path(out) if pseudonyms else None))
    _refuse_existing_output(source, out, pseudonyms, force=force)
    _refuse_unreadable(source)
    try:
        with temporary_folder() as folder:
            redactor = Redactor(secrets, drops_comments=True)
            reader = partial(read_form, named_encoding=encoding)
            cleaner = BundleCleaner(redactor, pseudonyms, folder, limits or UnpackLimits(), reader)
            _write_redacted_copy(cleaner, source, out)
    except OSError as error:
        raise UserError(f"{out} could not be written: {error.strerror or error}.") from error
    _print_summary(cleaner, out, quiet=quiet)


def _write_redacted_copy(cleaner: BundleCleaner, source: Path, out: Path) -> None:
    """Write the redacted copy to `out`, either completely or not at all."""
    suffix = _archive_suffix(out)
    with destination.staging(out) as staged:
        root = source.resolve()
        if _is_archive(root):
            root = _unpack_bundle(cleaner, source)
        _refuse_empty_or_report(source, root, cleaner.left_out)
        folder = staged / (out.name.removesuffix(suffix))
        cleaner.redactor.known.learn_bundle_name(os.fsencode(source.name))
        cleaner.clean(root, folder)
        cleaner.check.refuse_secrets()
        cleaned = folder if root.is_dir() or suffix else _only_file(folder, source, cleaner.left_out)
        map_path = pseudonym_map_path(out)
        earlier_map = map_path.read_text("utf-8", "replace") if cleaner.pseudonyms and map_path.exists() else None
        try:
            _write_map(cleaner.pseudonyms, out)
            if suffix:
                pack.pack(folder, out)
            else:
                destination.move_into_place(cleaned, out)
        except BaseException:
            if cleaner.pseudonyms:
                with suppress(OSError):  # keep the original error
                    if earlier_map is None:
                        map_path.unlink()
                    else:  # the earlier copy stays, and needs its map
                        write_atomically(map_path, earlier_map)
            raise


def _is_archive(source: Path) -> bool:
    """Return whether `source` is a tar archive, possibly a damaged one."""
    if source.is_dir():
        return False
    if source.name.lower().endswith(ARCHIVE_SUFFIXES):
        return True
    try:
        return is_archive_file(source)
    except OSError as error:
        raise _read_error(source, error) from error


def _unpack_bundle(cleaner: BundleCleaner, source: Path) -> Path:
    """Unpack an archive and return its folder; members that could not be unpacked are recorded."""
    try:
        unpacked = unpack(source, cleaner.scratch / "bundle", cleaner.limits)
    except OSError as error:
        raise _read_error(source, error) from error
    cleaner.note_losses(unpacked, source.name, "")
    return unpacked.root


def _only_file(folder: Path, source: Path, left_out: Mapping[str, str]) -> Path:
    """Return the single redacted file in `folder`, ignoring the redaction record."""
    cleaned = [path for path in folder.iterdir() if path.name != RECORD]
    if not cleaned:
        raise _nothing_readable_error(source, left_out)
    return cleaned[0]


def _refuse_unreadable(source: Path) -> None:
    try:
        if source.is_dir():
            next(source.iterdir(), None)
        elif source.is_file():
            source.open("rb").close()
        else:
            raise UserError(f"{source} is neither a directory nor a file.\nGive a bundle's directory or tar archive.")
    except OSError as error:
        raise _read_error(source, error) from error


def _read_error(source: Path, error: OSError) -> UserError:
    return UserError(f"{source} could not be read: {error.strerror or error}.")


def _refuse_empty_or_report(source: Path, root: Path, left_out: Mapping[str, str]) -> None:
    """Raise NothingToRead if `root` has no files, or only those of a report."""
    names = {name for path, name in files_of(root) if not path.is_symlink()}
    if not names and left_out:
        raise _nothing_readable_error(source, left_out)
    if not names:
        raise NothingToRead(f"{source} contains no files.\nGive a bundle's directory or tar archive.")
    if names <= {*REPORT_FILES}:
        raise NothingToRead(
            f"{source} is a report, not a bundle.\nRedact the bundle that it was made from, and run ha-report analyze on the result."
        )


def _nothing_readable_error(source: Path, left_out: Mapping[str, str]) -> NothingToRead:
    reasons = "\n".join(list(_left_out_lines(left_out))[:MAX_LISTED_IN_ERROR])
    return NothingToRead(f"Nothing in {source} could be read, so nothing was written.\n{reasons}")


def _refuse_existing_output(source: Path, out: Path, pseudonyms: Pseudonyms | None, *, force: bool) -> None:
    outputs = (out, pseudonym_map_path(out)) if pseudonyms else (out,)
    for path in outputs:
        refuse_links(path)
        if not path.exists():
            continue
        if path.resolve().is_relative_to(source.resolve()) or source.resolve().is_relative_to(path.resolve()):
            raise DestinationExists(f"{path} already exists, and overlaps the source.\nChoose another name.")
        if not (path.is_file() or _is_unchanged_copy(path)):
            raise DestinationExists(
                f"{path} already exists, and is not an unchanged copy that redact wrote.\nChoose another name."
            )
        if not force:
            raise DestinationExists(f"{path} already exists.\nChoose another name, or replace it with -Z/--force.")


def _is_unchanged_copy(folder: Path) -> bool:
    """Return whether `folder` has a redaction record, which is written last, and nothing that is newer.

    The files of a directory that was moved into it are older, but that directory is not.
    """
    try:
        written_ns = (folder / RECORD).stat().st_ctime_ns
        return all(path.lstat().st_ctime_ns <= written_ns for path in folder.rglob("*"))
    except OSError:
        return False


def pseudonym_map_path(out: Path) -> Path:
    """Return the path of the pseudonym map, which is outside the bundle so that it is not shared with it."""
    return out.parent / (out.name.removesuffix(_archive_suffix(out)) + MAP_SUFFIX)


def _archive_suffix(out: Path) -> str:
    """Return the archive suffix of `out`; "" for a folder or a single file."""
    return next((suffix for suffix in OUTPUT_SUFFIXES if out.name.endswith(suffix)), "")


def _write_map(pseudonyms: Pseudonyms | None, out: Path) -> None:
    if pseudonyms:
        write_atomically(pseudonym_map_path(out), pseudonyms.as_json())


def _left_out_lines(left_out: Mapping[str, str]) -> Iterator[str]:
    """Yield a line for each file that was left out, up to MAX_LISTED."""
    for file, why in sorted(left_out.items())[:MAX_LISTED]:
        yield f"{one_line(file)}: left out: {one_line(why)}"
    if len(left_out) > MAX_LISTED:
        yield f"{len(left_out) - MAX_LISTED} more are left out; {RECORD} lists them all"


def _count_lines(cleaner: BundleCleaner, out: Path) -> Iterator[str]:
    """Yield how many secrets were found, and how much more was masked only because of where it stands."""
    secrets_by_file: Counter[str] = Counter()
    precautions = 0
    for file, counts in cleaner.redacted.items():
        for name, count in counts.items():
            if name in _PRECAUTIONS:
                precautions += count
            else:
                secrets_by_file[file] += count
    lost = sum(why != EARLIER_REPORT for why in cleaner.left_out.values())
    rest = f"; {lost} left out" if lost else ""
    yield f"Wrote {out}: {_counted(secrets_by_file.total(), 'secret')} masked in {_counted(len(secrets_by_file), 'file')}{rest}."
    if precautions:
        yield f"Comments, settings of services and arguments that may be private were masked in {_counted(precautions, 'place')}."


def _counted(count: int, noun: str) -> str:
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def _print_summary(cleaner: BundleCleaner, out: Path, *, quiet: bool) -> None:
    if not quiet:
        for line in _count_lines(cleaner, out):
            click.echo(line)
        if out.is_dir() and out.suffix.lower() in _ARCHIVE_LIKE_SUFFIXES:
            click.echo(f"{out} is a directory. For an archive, end the name in one of: {', '.join(OUTPUT_SUFFIXES)}.")
        if cleaner.pseudonyms:
            click.echo(f"Wrote {pseudonym_map_path(out)}: the list of pseudonyms. Do not share it.")
    for line in _left_out_lines(cleaner.left_out):
        click.echo(f"ha-report: {line}", err=True)
    print_problems(map(one_line, cleaner.warnings()))
    if cleaner.unread:
        click.echo(UNREAD_WARNING, err=True)
    if cleaner.is_partial:
        sys.exit(PARTIAL)
