"""The three forms in which the files of a run can reach ha-report."""

import os
import tarfile
import zlib
from enum import Enum
from pathlib import Path

BUNDLE = Path("in/bundle.tar.xz")
MANIFEST = "manifest.json"
LOGS = ("journal.log", "syslog", "pacemaker.log", "corosync.log")

Files = dict[str, bytes]  # by their paths in the bundle, such as node01/cib.xml


class Form(Enum):
    WHOLE = "whole"
    ONE_NODE = "one-node"  # as in a sos report
    LOGS = "logs"  # of all nodes, without a status, a CIB or a scheduler input


def seed_of(run: Path) -> int:
    """Return the seed of a run, with which the name of its folder ends."""
    return int(run.name.rpartition("-")[2])


def files_of(run: Path) -> tuple[Files, dict[str, float]]:
    """Return the files of a run's bundle, and when each was written."""
    files, created = {}, {}
    with tarfile.open(run / BUNDLE) as archive:
        for member in archive:
            if content := archive.extractfile(member):
                name = member.name.partition("/")[2]
                files[name], created[name] = content.read(), member.mtime
    return files, created


def logs_in(files: Files) -> list[str]:
    return [name for name in files if name.partition("/")[2] in LOGS]


def names_in(form: Form, files: Files, run: Path) -> list[str]:
    if form is Form.LOGS:
        return logs_in(files)
    if form is Form.WHOLE:  # without a report that came with it
        return [name for name in files if "/" in name or name == MANIFEST]
    nodes = sorted({name.partition("/")[0] for name in logs_in(files) if name.startswith("node")})
    node = nodes[zlib.crc32(str(seed_of(run)).encode()) % len(nodes)]
    return [name for name in files if name.startswith(f"{node}/")]


def unpack(run: Path, form: Form, folder: Path) -> Path:
    """Write one form of a run below `folder`, and return what is to be given to ha-report.  Its zone is UTC."""
    files, created = files_of(run)
    root = folder / form.value
    for name in names_in(form, files, run):
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_bytes(files[name])
        os.utime(root / name, (created[name], created[name]))
    return root
