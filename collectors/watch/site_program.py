"""Runs the site's own program after an automatic collection.

It runs as root, triggered by the cluster's account, so only root may be able to change or replace it.
"""

import os
import stat
import subprocess
from collections.abc import Iterator
from pathlib import Path

LIMIT_S = 120


def why_unsafe(program: Path) -> str | None:
    """Return why root may not run a program; None if it may."""
    if not program.is_absolute():
        return f"{program} is not an absolute path"
    if not (program.is_file() and os.access(program, os.X_OK)):
        return f"{program} is not an executable file"
    for path in _resolution_chain(program):
        status = path.lstat()
        if status.st_uid:
            return f"{path} does not belong to root"
        if status.st_mode & (stat.S_IWGRP | stat.S_IWOTH) and not stat.S_ISLNK(status.st_mode):
            return f"{path} can be changed by others than root"
    return None


def _resolution_chain(path: Path) -> Iterator[Path]:
    """Yield each directory, link and file involved in resolving an existing path."""
    for part in (*reversed(path.parents), path):
        yield part
        if part.is_symlink():
            yield from _resolution_chain(part.parent / part.readlink())


def run(program: Path, verdict: str, bundle: Path) -> str | None:
    """Run the program with the verdict on its input; return what went wrong."""
    if reason := why_unsafe(program):
        return f"{program} was not run: {reason}"
    try:
        status = subprocess.run(  # noqa: S603 - root's own program
            [program],
            input=f"{verdict}\n".encode(),
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            cwd="/",
            env=os.environ | {"HA_REPORT_BUNDLE": str(bundle)},
            timeout=LIMIT_S,
            check=False,
        ).returncode
    except subprocess.TimeoutExpired:
        return f"{program} was ended after {LIMIT_S} s"
    except OSError as error:
        return f"{program} was not run: {error.strerror}"
    return f"{program} ended with status {status}" if status else None
