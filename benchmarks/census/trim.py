"""Makes a wave's bundle small, and takes out what describes the lab's host."""

import re

from benchmarks.census.stored import Files
from tests.lab.truth.store import without_status_changes

_LEFT_OUT = {"cores.txt", "corosync.dump", "dmesg.txt", "limits.txt", "sysinfo.txt"}
_CUT_AT = {"disks.txt": b"$ lsblk", "sysstats.txt": b"$ top"}
_HOST_MOUNT = re.compile(rb"(?m)^.* /run/bmc\b.*\n|,(?:lower|upper|work)dir=[^, ]*")


def trimmed(files: Files) -> Files:
    """Return what is stored of a bundle's files."""
    kept = {}
    for path, content in files.items():
        name = path.partition("/")[2]
        if name == "pacemaker.log":
            kept[path] = "".join(without_status_changes(content.decode().splitlines(keepends=True))).encode()
        elif name in _CUT_AT:
            kept[path] = _HOST_MOUNT.sub(b"", content.partition(_CUT_AT[name])[0])
        elif name not in _LEFT_OUT:
            kept[path] = content
    return kept
