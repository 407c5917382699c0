"""Reads the variables of sbd (src/sbd.sysconfig), and `sbd -d DEVICE list` and `dump` (sbd-md.c).

These show what each node was asked to do last, and the timeouts of a disk.  In sbd.txt of a bundle, the watchdogs of
the node appear before them.
"""

from collections.abc import Sequence

from ha_report.cluster.model.configuration import MachineFacts, SbdHeader, SbdSetting, SbdSlot
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Setting
from ha_report.common.safe_regex import lazy_compile

_SLOT = lazy_compile(
    r"^\d{1,3}\s+(?P<node>[\w.-]+)\s+(?P<message>clear|test|reset|off|exit|crashdump)(?:\s+(?P<sender>[\w.-]+))?\s*$"
)
_DISK = lazy_compile(r"(?:^==>|^==Dumping header on disk|\bsbd -d) (?P<disk>/\S+)")
_TIMEOUT = lazy_compile(r"Timeout \((?P<name>watchdog|msgwait)\) *: *(?P<seconds>\d{1,6})\s*$")
_WATCHDOG = lazy_compile(r"(?P<device>/dev/watchdog\d{1,3}) identity: (?P<driver>.*)")
_SETTING = lazy_compile(
    r"""[ \t]*(?:export +)?(?P<name>SBD_[A-Z_]+)=(?:"(?P<double>[^"]*)"|'(?P<single>[^']*)'|(?P<bare>\S*))"""
)


def read_slots(lines: Sequence[str], file: str) -> MachineFacts:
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


def read_settings(lines: Sequence[str], file: str) -> MachineFacts:
    """Return the variables that are set, in the order of the file."""
    matches = ((_SETTING.match(line), Source(file, number)) for number, line in enumerate(lines, start=1))
    return MachineFacts(
        sbd_settings=tuple(
            SbdSetting(match["name"], match["double"] or match["single"] or match["bare"] or "", source)
            for match, source in matches
            if match
        )
    )
