"""Reads the modes of SELinux and AppArmor, and what they denied.

Sources: sestatus(8), aa-status(8), and the kernel's list of profiles; the records of auditd's log.
"""

import re
from collections.abc import Iterator, Sequence

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Denial, Setting, SystemFacts
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from parsers.logs.line_headers import parse_stamp
from parsers.system.local_times import NodeTime

_MAX_DENIALS = 5000  # per file; the latest are kept
_MAX_LENGTH = 2000  # characters of a line
_SELINUX = lazy_compile(r"(?:Current mode|SELinux status): +(enforcing|permissive|disabled)")
_APPARMOR = lazy_compile(r"apparmor module is (loaded|disabled)\.")
_PROFILE = lazy_compile(r"(\S.*) \((enforce|complain|kill|unconfined)\)")
_HEADING = lazy_compile(r"\d+ (?:profiles are in (\w+) mode|process).*")
# `ausearch -i` writes the local time in place of the seconds since 1970.
_RECORD = lazy_compile(
    r"(?:node=\S+ )?type=(?:USER_)?AVC msg=audit\((?:(?P<epoch>\d{1,10})|(?P<month>\d\d)/(?P<day>\d\d)/(?:20)?(?P<year>\d\d)"
    r" (?P<clock>\d\d:\d\d:\d\d))\.(?P<ms>\d{3}):\d+\) ?: .*"
)
_DENIED = lazy_compile(r'avc: +denied|apparmor="DENIED"')


def modes(lines: Sequence[str], file: str) -> SystemFacts:
    """Return the mode of SELinux, whether AppArmor is on, and the mode of each of its profiles."""
    return SystemFacts(security_modes=tuple(_modes(lines, file)))


def _modes(lines: Sequence[str], file: str) -> Iterator[Setting]:
    heading_mode = None  # of the profiles that aa-status lists below a heading
    for number, raw_line in enumerate(lines, start=1):
        line, source = raw_line[:_MAX_LENGTH].rstrip(), Source(file, number)
        if match := _SELINUX.fullmatch(line):
            yield Setting("SELinux", match[1], source)
        elif match := _APPARMOR.fullmatch(line):
            state = "enabled" if match[1] == "loaded" else "disabled"
            yield Setting("AppArmor", state, source)
        elif match := _HEADING.fullmatch(line):
            heading_mode = match[1]
        elif heading_mode and line.startswith(" "):
            yield Setting(f"AppArmor {line.strip()}", heading_mode, source)
        elif match := _PROFILE.fullmatch(line):
            yield Setting(f"AppArmor {match[1]}", match[2], source)


def denials(lines: Sequence[str], file: str, time: NodeTime) -> SystemFacts:
    """Return the denials among the records of auditd."""
    all_denials = []
    for number, line in enumerate(lines, start=1):
        record = _RECORD.match(line[:_MAX_LENGTH]) if "AVC " in line else None
        if record and _DENIED.search(record[0]) and (second_us := _whole_second_us(record, time)) is not None:
            all_denials.append(Denial(second_us + int(record["ms"]) * 1000, record[0], Source(file, number)))
    return SystemFacts(denials=tuple(all_denials[-_MAX_DENIALS:]))


def _whole_second_us(record: re.Match[str], time: NodeTime) -> int | None:
    if record["epoch"]:
        return int(record["epoch"]) * SECOND
    return time.instant(parse_stamp(f"20{record['year']}-{record['month']}-{record['day']} {record['clock']}"))
