"""Reads `sbd -d DEVICE list` and `dump` (sbd-md.c): what each node was asked to do last, and the timeouts of a disk.

In sbd.txt of a bundle, the watchdogs of the node stand before these outputs.
"""

from collections.abc import Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import MachineFacts, SbdHeader, SbdSlot
from ha_report.incident.model import Source
from ha_report.incident.system_facts import Setting

_SLOT = when_used(
    r"^\d{1,3}\s+(?P<node>[\w.-]+)\s+(?P<message>clear|test|reset|off|exit|crashdump)(?:\s+(?P<sender>[\w.-]+))?\s*$"
)
_DISK = when_used(r"(?:^==>|^==Dumping header on disk|\bsbd -d) (?P<disk>/\S+)")
_TIMEOUT = when_used(r"Timeout \((?P<name>watchdog|msgwait)\) *: *(?P<seconds>\d{1,6})\s*$")
_WATCHDOG = when_used(r"(?P<device>/dev/watchdog\d{1,3}) identity: (?P<driver>.*)")


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the slots, headers and watchdogs in the output."""
    slots, headers, watchdogs = [], [], []
    disk, watchdog = None, None
    for number, line in enumerate(lines, start=1):
        source = Source(file, number)
        if match := _SLOT.match(line):
            slots.append(SbdSlot(match["node"], match["message"], match["sender"], source, disk))
        elif match := _DISK.search(line):
            disk, watchdog = match["disk"], None
        elif match := _WATCHDOG.match(line):
            watchdogs.append(Setting(match["device"], match["driver"], source))
        elif (match := _TIMEOUT.match(line)) and match["name"] == "watchdog":
            watchdog = int(match["seconds"]), source
        elif match and watchdog:
            headers.append(SbdHeader(disk, watchdog[0], int(match["seconds"]), (watchdog[1], source)))
    return MachineFacts(sbd_slots=tuple(slots), sbd_headers=tuple(headers), watchdogs=tuple(watchdogs))
