"""The command `redact`: writes a copy of a bundle, or of a single file, without secrets."""

import sys
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

import click

from collectors.archives import destination, pack
from collectors.archives.limits import UnpackLimits
from collectors.archives.recognise import is_archive_file
from collectors.archives.unpack import unpack
from collectors.redaction.clean_bundle import RECORD, Cleaning, files_of
from collectors.redaction.mask_file import Redactor
from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.commands import options
from ha_report.errors import PARTIAL, DestinationInTheWay, NothingToRead, UserError
from ha_report.files.destination import refuse_links, temporary_folder, write_whole
from reports.text.control_characters import one_line

ENDINGS = (".tar.xz", ".tar.gz", ".tar.zst", ".tar.bz2", ".tar")
ARCHIVES = (*ENDINGS, ".tgz", ".tbz", ".tbz2", ".txz", ".tzst")  # also where nothing in it can be read any more
MAP = ".map.json"
UNREAD = "ha-report: secrets that only these files identify may remain in the other files. Check the copy before you share it."
MOST_NAMED, SHOWN = 100, 5  # lines on what is left out: of a bundle, and where nothing was taken


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("source", metavar="BUNDLE", type=click.Path(path_type=Path, exists=True))
@click.argument("out", type=click.Path(path_type=Path))
@click.option("-p", "--secret", "secrets", multiple=True, metavar="PATTERN",
              help="Also mask the values of names that match PATTERN; can be repeated.")  # fmt: skip
@click.option("--anonymize", is_flag=True,
              help="Replace hosts, users, IP and MAC addresses with pseudonyms, and list them in OUT.map.json.")  # fmt: skip
@options.unpack_limit
@options.quiet
def redact(
    source: Path, out: Path, secrets: tuple[str, ...], anonymize: bool, limits: UnpackLimits | None, quiet: bool
) -> None:
    """Write a copy of a bundle or file without its secrets.

    BUNDLE is a directory or tar archive from ha-report, hb_report, crm report, crm_report or sos, or a single
    file, such as a log. It is not changed. OUT is a new directory, a new archive if its name ends in
    .tar.xz, .tar.gz, .tar.zst, .tar.bz2 or .tar, or a new file if BUNDLE is a single file.

    \b
    ha-report redact hb_report-Mon.tar.bz2 clean.tar.xz
    ha-report redact --anonymize incident clean.tar.xz
    ha-report redact /var/log/pacemaker/pacemaker.log clean.log
    """  # noqa: D301 - click takes the character itself for a paragraph that is to be left as it is
    pseudonyms = Pseudonyms() if anonymize else None
    _refuse_what_is_there(out, pseudonyms)
    _refuse_what_cannot_be_read(source)
    try:
        with temporary_folder() as folder:
            cleaning = Cleaning(Redactor(secrets), pseudonyms, folder, limits or UnpackLimits())
            _clean(cleaning, source, out)
    except OSError as error:
        raise UserError(f"{out} could not be written: {error.strerror or error}.") from error
    _say(cleaning, out, quiet=quiet)


def _clean(cleaning: Cleaning, source: Path, out: Path) -> None:
    """Bring the clean bundle to its place, whole or not at all."""
    ending = _ending_of(out)
    with destination.staging(out) as staged:
        root = source.resolve()
        if _is_archive(root):
            root = _unpacked(cleaning, source)
        _refuse_what_is_no_bundle(source, root, cleaning.left_out)
        folder = staged / (out.name.removesuffix(ending))
        cleaning.clean(root, folder)
        made = folder if root.is_dir() or ending else _only_file(folder, source, cleaning.left_out)
        try:
            _write_map(cleaning.pseudonyms, out)
            pack.pack(folder, out) if ending else destination.settle(made, out)
        except BaseException:
            if cleaning.pseudonyms:
                with suppress(OSError):  # what went wrong before is what counts
                    map_of(out).unlink()
            raise


def _is_archive(source: Path) -> bool:
    """Return whether a tar archive is given, or what was one once."""
    if source.is_dir():
        return False
    if source.name.lower().endswith(ARCHIVES):
        return True
    try:
        return is_archive_file(source)
    except OSError as error:
        raise _cannot_read(source, error) from error


def _unpacked(cleaning: Cleaning, source: Path) -> Path:
    """Return the folder with what an archive holds; what could not be taken is noted."""
    try:
        done = unpack(source, cleaning.scratch / "bundle", cleaning.limits)
    except OSError as error:
        raise _cannot_read(source, error) from error
    cleaning.note_losses(done, source.name, "")
    return done.root


def _only_file(folder: Path, source: Path, left_out: Mapping[str, str]) -> Path:
    """Return the one file that was cleaned, beside the record."""
    made = [path for path in folder.iterdir() if path.name != RECORD]
    if not made:
        raise _nothing_taken(source, left_out)
    return made[0]


def _refuse_what_cannot_be_read(source: Path) -> None:
    try:
        if source.is_dir():
            next(source.iterdir(), None)
        elif source.is_file():
            source.open("rb").close()
        else:
            raise UserError(f"{source} is neither a directory nor a file.\nGive a bundle's directory or tar archive.")
    except OSError as error:
        raise _cannot_read(source, error) from error


def _cannot_read(source: Path, error: OSError) -> UserError:
    return UserError(f"{source} could not be read: {error.strerror or error}.")


def _refuse_what_is_no_bundle(source: Path, root: Path, left_out: Mapping[str, str]) -> None:
    """Raise NothingToRead where nothing would be left to clean."""
    names = {name for path, name in files_of(root) if not path.is_symlink()}
    if not names and left_out:
        raise _nothing_taken(source, left_out)
    if not names:
        raise NothingToRead(f"{source} contains no files.\nGive a bundle's directory or tar archive.")
    if names <= {*destination.REPORT}:
        raise NothingToRead(
            f"{source} is a report, not a bundle.\nRedact the bundle that it was made from, and run ha-report analyze on the result."
        )


def _nothing_taken(source: Path, left_out: Mapping[str, str]) -> NothingToRead:
    reasons = "\n".join(list(_named(left_out))[:SHOWN])
    return NothingToRead(f"Nothing in {source} could be read, so nothing was written.\n{reasons}")


def _refuse_what_is_there(out: Path, pseudonyms: Pseudonyms | None) -> None:
    for path in (out, map_of(out)) if pseudonyms else (out,):
        refuse_links(path)
        if path.exists():
            raise DestinationInTheWay(f"{path} already exists.\nChoose another name.")


def map_of(out: Path) -> Path:
    """Return where the map of a bundle's pseudonyms goes: beside it, never into it."""
    return out.with_name(out.name.removesuffix(_ending_of(out)) + MAP)


def _ending_of(out: Path) -> str:
    """Return the ending that makes a name that of an archive; none for a folder or a single file."""
    return next((suffix for suffix in ENDINGS if out.name.endswith(suffix)), "")


def _write_map(pseudonyms: Pseudonyms | None, out: Path) -> None:
    if pseudonyms:
        write_whole(map_of(out), pseudonyms.as_json())


def _named(left_out: Mapping[str, str]) -> Iterator[str]:
    """Yield a line for each file that is left out, as far as anybody reads them."""
    for file, why in sorted(left_out.items())[:MOST_NAMED]:
        yield f"{one_line(file)}: left out: {one_line(why)}"
    if len(left_out) > MOST_NAMED:
        yield f"{len(left_out) - MOST_NAMED} more are left out; {RECORD} lists them all"


def _say(cleaning: Cleaning, out: Path, *, quiet: bool) -> None:
    masked = sum(sum(counts.values()) for counts in cleaning.redacted.values())
    if not quiet:
        lost = sum(not why.startswith("an earlier report") for why in cleaning.left_out.values())
        rest = f"; {lost} left out" if lost else ""
        click.echo(f"Wrote {out}: {masked} secrets masked in {len(cleaning.redacted)} files{rest}.")
        if cleaning.pseudonyms:
            click.echo(f"Wrote {map_of(out)}: the list of pseudonyms. Do not share it.")
    for line in _named(cleaning.left_out):
        click.echo(f"ha-report: {line}", err=True)
    if cleaning.unread:
        click.echo(UNREAD, err=True)
    if any(not why.startswith("an earlier report") for why in cleaning.left_out.values()):
        sys.exit(PARTIAL)
