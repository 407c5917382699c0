"""Packs the folder of a bundle without what describes the lab's host: python -m tests.lab.store_bundle FOLDER ARCHIVE."""

import sys
from pathlib import Path

from tests.lab.truth.forms import MANIFEST
from tests.lab.truth.store import manifest_of, without_status_changes, write_archive

OF_THE_HOST = {"sysinfo.txt", "cores.txt"}


def usage_of_own_volumes(disks: bytes) -> bytes:
    """Keep the output of df without the host's block devices, and the mounts without what they say of the host."""
    usage, heading, mounts = disks.partition(b"$ cat /proc/mounts\n")
    lines = [line for line in usage.splitlines(keepends=True) if not line.startswith(b"/dev/")]
    lines.append(heading)
    for line in mounts.partition(b"\n\n")[0].splitlines():
        device, directory, kind, options, *_ = line.split()
        if device.startswith(b"/dev/") or kind == b"overlay":
            device, options = b"host", options.partition(b",")[0]
        lines.append(b" ".join([device, directory, kind, options, b"0 0\n"]))
    return b"".join(lines)


def store(folder: Path, archive: Path) -> None:
    found = (path for path in folder.glob("*/**/*") if path.is_file() and path.name not in OF_THE_HOST)
    files = {str(path.relative_to(folder)): path.read_bytes() for path in found}
    for name, content in files.items():
        if name.endswith("/pacemaker.log"):
            files[name] = "".join(without_status_changes(content.decode().splitlines(keepends=True))).encode()
        elif name.endswith("/disks.txt"):
            files[name] = usage_of_own_volumes(content)
        elif name.endswith("/sysstats.txt"):
            files[name] = content.partition(b"$ top ")[0]  # the node's own processes
    files[MANIFEST] = manifest_of(files, (folder / MANIFEST).read_bytes())
    write_archive(files, {name: (folder / name).stat().st_mtime for name in files}, archive)


if __name__ == "__main__":
    store(*map(Path, sys.argv[1:]))
