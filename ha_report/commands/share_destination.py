"""Names the three files of `share`, and writes either all of them or none."""

import json
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import click

from collectors.archives import pack
from collectors.archives.destination import staging
from ha_report.commands.analyze import ARCHIVE_SUFFIXES
from ha_report.commands.incomplete_input import print_problems
from ha_report.commands.redact import MAP_SUFFIX
from ha_report.errors import DestinationExists
from ha_report.files.destination import refuse_links, write_private
from ha_report.files.edited_texts import checksum, copy_beside, differs_from_record
from ha_report.files.interrupts import uninterrupted

DEFAULT_NAME = "bug-report"  # says nothing of the site
_SUFFIX = ".tar.gz"  # GitHub refuses .xz, .zst and .bz2


class ResultPaths(NamedTuple):
    """The paths of the results."""

    archive: Path
    text: Path
    pseudonym_map: Path

    @property
    def name(self) -> str:
        """What the three names have in common."""
        return self.text.stem


def result_paths(output: str | None) -> ResultPaths:
    """Return the paths for the value of -o."""
    base = Path(output or DEFAULT_NAME)
    if output and (output.endswith("/") or base.is_dir()):
        base /= DEFAULT_NAME
    name = base.name.removesuffix(_SUFFIX)
    if name.startswith("-"):  # it would be an option in the commands that are printed
        raise click.BadParameter('give a name that does not start with "-"; three files are written.', param_hint="-o")
    if not name.encode("utf-8", "replace").decode().isprintable():  # bytes that are not UTF-8 are fine
        raise click.BadParameter("give a name without control characters.", param_hint="-o")
    if not name or name.lower().endswith(ARCHIVE_SUFFIXES):
        raise click.BadParameter(f"give a name without a suffix, or with {_SUFFIX}.", param_hint="-o")
    return ResultPaths(*(base.with_name(name + suffix) for suffix in (_SUFFIX, ".txt", MAP_SUFFIX)))


def check_destination(files: ResultPaths, sources: Sequence[str], *, force: bool) -> None:
    """Raise DestinationExists unless all three files may be written."""
    refuse_links(*files)
    if parent := next(filter(Path.is_file, files.archive.parents), None):
        raise DestinationExists(f"{parent} is a file, not a directory.\nChoose another place with -o.")
    for path in filter(Path.exists, files):
        if any(path.resolve().is_relative_to(Path(source).resolve()) for source in sources):
            raise DestinationExists(f"{path} exists and is among the sources.\nChoose another place with -o.")
        if not path.is_file():
            raise DestinationExists(f"{path} exists and is not a file.\nChoose another name with -o.")
        if not force:
            raise DestinationExists(
                f"{path} already exists.\nChoose another name with -o, or replace it with -Z/--force."
            )


def write_shared_files(files: ResultPaths, bundle: Path, text: str, pseudonym_map: str) -> None:
    """Pack `bundle` and write the two texts, all readable only by their owner.  An edited text is saved first."""
    recorded = json.loads(pseudonym_map) | {"text_checksum": checksum(text.encode())}
    with staging(files.archive) as folder:
        pack.pack(bundle, folder / files.archive.name)
        write_private(folder / files.text.name, text)
        write_private(folder / files.pseudonym_map.name, json.dumps(recorded, indent=1) + "\n")
        if differs_from_record(files.text, files.pseudonym_map):
            print_problems([copy_beside(files.text, files.text.with_name(files.name), "edited")])
        with uninterrupted():
            _move_all(files, folder)


def _move_all(files: ResultPaths, folder: Path) -> None:
    """Rename the files into place; after an error, put back what was there.  An old map would not fit a new archive."""
    moves = [(path, folder / f"old-{number}") for number, path in enumerate(files) if path.exists()]
    moves += [(folder / path.name, path) for path in files]
    done = []
    try:
        for old, new in moves:
            old.rename(new)
            done.append((old, new))
    except OSError:
        for old, new in reversed(done):
            with suppress(OSError):  # keep the original error
                new.rename(old)
        raise
