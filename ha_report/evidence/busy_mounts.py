"""Finds in the lines of the agent Filesystem that its stop still waits for a busy mount.

Up to resource-agents 4.12 the agent says so after each attempt.  Later it only logs whom it signals, and 4.18 also
umount's error.  4.13 signals before its first attempt, so one round of signals proves nothing.
Source: fs_stop, fs_stop_loop and signal_processes in heartbeat/Filesystem.
"""

from collections.abc import Iterable
from typing import NamedTuple

from ha_report.cluster.model.core import Evidence
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.timestamps import stamp_of

_REFUSALS = (
    lazy_compile(r"Couldn't unmount (?P<path>/[^\s;,:]{0,300}); trying cleanup"),
    lazy_compile(r"umount: (?P<path>/[^\s;,:]{0,300}): (?:target|device) is busy"),
)
_ATTEMPT = lazy_compile(r"Trying to unmount (?P<path>/[^\s;,:]{0,300})")
_NO_SIGNAL = lazy_compile(r"No processes on (?P<path>/[^\s;,:]{0,300}) were signalled")
_SIGNAL = lazy_compile(r"sen(?:ding|t) signal \w+ to")
_SUCCESS = lazy_compile(r"unmounted /\S* successfully")


class BusyMount(NamedTuple):
    """A mount point that the agent could not unmount, and the line that shows it."""

    path: str
    line: Evidence


def busy_mount_in(lines: Iterable[Evidence]) -> BusyMount | None:
    """Return the mount for which a stop is waiting at the end of the agent's `lines`."""
    busy, path, first_round = None, None, None
    for line in lines:
        if _SUCCESS.search(line.text):
            busy, path, first_round = None, None, None
        elif busy:
            continue
        elif refusal := next(filter(None, (each.search(line.text) for each in _REFUSALS)), None):
            busy = BusyMount(refusal["path"], line)
        elif attempt := _ATTEMPT.search(line.text):
            path = attempt["path"]
        elif (unsignalled := _NO_SIGNAL.search(line.text)) or _SIGNAL.search(line.text):
            path = unsignalled["path"] if unsignalled else path
            first_round = first_round or line
            if path and stamp_of(line.text) != stamp_of(first_round.text):
                busy = BusyMount(path, line)
    return busy
