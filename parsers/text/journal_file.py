"""Converts a binary systemd journal to text with journalctl(1)."""

import os
import shutil
from pathlib import Path
lazy import subprocess

from ha_report.cluster.model.core import PARTLY_READ
from ha_report.errors import UserError
from ha_report.files.compression import is_compressed

SIGNATURE = b"LPKSHHRH"
NOT_CONVERTED = "a systemd journal file"
_COMMAND = "journalctl --file=FILE -o short-iso"
_OPTIONS = ("--output=short-iso-precise", "--utc", "--all", "--no-pager")
_TIMEOUT_S = 600


def convert(path: Path, into: Path | None) -> tuple[Path | None, str | None]:
    """Convert a journal into the directory `into`; return the text file, if any, and why lines are missing."""
    program = shutil.which("journalctl")
    if is_compressed(path):
        return None, f"{NOT_CONVERTED}: decompress it"
    if program is None or into is None:
        return None, f"{NOT_CONVERTED}: give the output of {_COMMAND}"
    into.mkdir(parents=True)
    text_path, link = into / path.name, into / f"{path.name}.journal"
    try:
        link.symlink_to(path.resolve())  # --file takes a pattern, and a name can look like one
        error = _run_journalctl([program, f"--file={link.name}", *_OPTIONS], text_path)
    except OSError as problem:
        raise UserError(
            f"The text of {path} could not be written to {into.parent}: {problem.strerror}.\nSet TMPDIR to another directory."
        ) from problem
    error = error and error.replace(str(link), "it").replace(link.name, "it")
    if not error:
        return text_path, None
    if text_path.stat().st_size > len("-- No entries --\n"):
        return text_path, f"{PARTLY_READ}: journalctl: {error}"
    return (
        None,
        f"{NOT_CONVERTED} that journalctl cannot read here ({error}): give the output of {_COMMAND} on its node",
    )


def _run_journalctl(command: list[str], text_path: Path) -> str | None:
    """Write the output of journalctl to `text_path`; return its last error message."""
    environment = {**os.environ, "LC_ALL": "C.UTF-8", "SYSTEMD_COLORS": "0"}
    with text_path.open("xb") as output:
        try:
            result = subprocess.run(  # noqa: S603 - a fixed program and options
                command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.PIPE,
                cwd=text_path.parent, env=environment, timeout=_TIMEOUT_S, check=False,
            )  # fmt: skip
        except subprocess.TimeoutExpired:
            return f"no end after {_TIMEOUT_S} s"
    lines = result.stderr.decode("utf-8", "replace").strip().splitlines()
    if lines:
        return lines[-1].rstrip(".")
    return f"exit status {result.returncode}" if result.returncode else None
