"""A site's own symptoms: those in /etc/ha-report/knowledge/, in the user's configuration, and in folders that the user names.

They are never read from a bundle, because a symptom makes the report print commands.
"""

import os
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager
from functools import lru_cache
from pathlib import Path

from ha_report.knowledge.base import Site, using_site
from ha_report.knowledge.model import Symptom
lazy from ha_report.knowledge.symptom_file import SymptomFile

SYSTEM_FOLDER = Path("/etc/ha-report/knowledge")
SiteFiles = tuple[tuple[str, bytes], ...]  # names and contents, as they are sent to other machines


def default_folders() -> list[Path]:
    """Return the folders that are read if they exist; the user's is that of the XDG Base Directory Specification."""
    if os.environ.get("HA_REPORT_NO_SITE_KNOWLEDGE"):
        return []
    # Path.expanduser raises an error for a user without a home.
    homes = (os.environ.get("XDG_CONFIG_HOME", ""), os.path.expanduser("~/.config"))  # noqa: PTH111
    absolute = [Path(home) for home in homes if Path(home).is_absolute()]
    return [SYSTEM_FOLDER, *(home / "ha-report/knowledge" for home in absolute[:1])]


def site_files(folders: Iterable[Path] = ()) -> tuple[SiteFiles, list[str]]:
    """Return the usable files of the usual folders and of `folders`, and a line for each that is left out."""
    files: list[tuple[str, bytes]] = []
    problems: list[str] = []
    for path in symptom_paths([*filter(os.path.isdir, default_folders()), *folders], problems):
        try:
            file = SymptomFile(str(path), path.read_bytes())
        except OSError as problem:
            problems.append(f"{path}: {problem.strerror}; the file is not used")
            continue
        if mistakes := file.mistakes():
            problems.append(f"{mistakes[0]}; the file is not used")
        else:
            files.append((file.name, file.data))
    return tuple(files), problems


def symptom_paths(folders: Iterable[Path], problems: list[str]) -> Iterator[Path]:
    """Yield the symptom files in `folders`.  A path that is not a folder is yielded as it is."""
    for folder in folders:
        if not os.path.isdir(folder):  # noqa: PTH112 - Path.is_dir raises an error if permission is denied
            yield folder
            continue
        try:
            for path in sorted(path for path in folder.iterdir() if path.name[0] != "."):
                if path.suffix.lower() == ".toml":
                    yield path
                elif path.name.lower().endswith(".toml.txt"):  # editors add ".txt" unasked
                    problems.append(f"{path}: its name does not end in .toml; the file is not used")
        except OSError as problem:
            problems.append(f"{folder}: {problem.strerror}; its files are not used")


def using_files(files: SiteFiles) -> AbstractContextManager[None]:
    """Return a context manager that activates the symptoms in `files`."""
    return using_site(_site_of(files) if files else None)


@lru_cache(maxsize=1)  # a worker gets the same files with each bundle
def _site_of(files: SiteFiles) -> Site:
    """Return the rows of the files; those of a later file come first, and replace those with the same id."""
    rows: dict[str, Symptom] = {}
    for name, data in reversed(files):
        rows |= {row.id: row for row in SymptomFile(name, data).symptoms if row.id not in rows}
    return Site(tuple(rows.values()), files)
