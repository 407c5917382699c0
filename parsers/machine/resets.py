"""Finds the boots that no shutdown preceded in the output of `last`, which lists the latest first.

    reboot   system boot  6.1.0-18-amd64   Mon Nov 23 02:03:40 2026   still running
    reboot   system boot  6.1.0-18-amd64   Mon Nov 23 01:38:53 2026   still running

A row ends with the time of the next shutdown, or with "still running" if there has been none.  So two rows with the same
end have no shutdown between them.  Source: process_wtmp_file() in login-utils/last.c of util-linux.
"""

import re
from collections.abc import Sequence

from ha_report.cluster.model.configuration import MachineFacts, Reset
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import MONTH_NAMES
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from parsers.logs.formats import LogTimestamp
from parsers.system.local_times import NodeTime

_BOOT = lazy_compile(
    r"reboot +system boot +\S+ +\w{3} (?P<month>\w{3}) +(?P<day>\d\d?) (?P<hour>\d\d):(?P<minute>\d\d)"
    r"(?::(?P<second>\d\d) (?P<year>\d{4}))? +(?P<end>still running|- crash|- [\w :]{0,24}\d)(?: *\([\d+:-]+\))?"
)


def read(lines: Sequence[str], file: str, time: NodeTime) -> MachineFacts:
    """Return the resets, each on the host of the prompt above it."""
    resets = []
    host = None
    later_boot: re.Match[str] | None = None  # the row above
    later_line = 0
    for number, line in enumerate(lines, start=1):
        text = line.strip()
        if prompt := parse_any_prompt(text):
            host, later_boot = prompt.host, None
        elif text.startswith("shutdown ") or not text:
            later_boot = None
        elif boot := _BOOT.fullmatch(text):
            if later_boot and _has_no_shutdown(boot, later_boot) and (booted_us := _booted_us(later_boot, time)):
                resets.append(Reset(host, booted_us, Source(file, later_line)))
            later_boot, later_line = boot, number
    return MachineFacts(resets=tuple(resets))


def _has_no_shutdown(row: re.Match[str], later: re.Match[str]) -> bool:
    """Say whether no shutdown lies between two boots.

    Equal end times prove that only with `last -F`: otherwise they have no date, and daily reboots all end alike.
    """
    is_end_exact = row["end"] == "still running" or row["year"] is not None
    return row["end"] == "- crash" or (is_end_exact and row["end"] == later["end"])


def _booted_us(row: re.Match[str], time: NodeTime) -> int | None:
    if row["month"] not in MONTH_NAMES:
        return None
    month = MONTH_NAMES.index(row["month"]) + 1
    second = int(row["hour"]) * 3600 + int(row["minute"]) * 60 + int(row["second"] or 0)
    try:
        return time.instant(LogTimestamp(int(row["year"] or 0), month, int(row["day"]), second, 0, None))
    except ValueError, OverflowError:
        return None
