"""Reads when a machine was booted, and the kernel's last messages before a panic.

    -1 cab8f8d36ae644ba989986472f0ad271 Mon 2026-11-23 01:38:53 UTC Mon 2026-11-23 02:03:36 UTC
    reboot   system boot  6.1.0-18-amd64   Mon Nov 23 01:38:53 2026 - Mon Nov 23 02:03:36 2026  (00:24)

Sources: --list-boots of journalctl(1); last(1); kernel/panic.c of Linux.  kdump names its directory after the time of
the dump.
"""

from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from itertools import pairwise

lazy from dateutil.parser import parse

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import ListedBoot, Panic, SystemFacts
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import microseconds
from parsers.system.local_times import NodeTime

_TIME = r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) ([A-Z]{2,5}|[+-]\d{2,4})"
_JOURNAL_BOOT = lazy_compile(rf" *-?\d+ [0-9a-f]{{32}} \S+ {_TIME}\W+\S+ {_TIME}")
_WTMP_BOOT = lazy_compile(r"reboot +system boot +\S+ +\w{3} (\w{3} +\d+ \d\d:\d\d:\d\d \d{4})")
_WRITTEN_AT = "# written at "  # before each file that our collector prints
_SECTION_TITLE = "# /var/crash/"  # of a section of supportconfig
_DUMP_FOLDER_TIME = lazy_compile(r"(\d{4})-?(\d\d)-?(\d\d)-?(\d\d)[:-]?(\d\d)(?:[:-](\d\d))?/[^/]+$")
_PANIC = lazy_compile(r"Kernel panic - not syncing: (.{1,200})")
_FAULT = lazy_compile(
    r"(?:\] |^)((?:watchdog: )?BUG: .{1,120}|kernel BUG at \S+|general protection fault|Unable to handle kernel .{1,80})"
)
_MODULE = lazy_compile(r"\b(?:RIP|pc) ?:.{0,60}\+0x[0-9a-f]+/0x[0-9a-f]+ \[(\w+)\]")
_OOPS_LINES = 150  # lines of the kernel's report on the fault that led to a panic


def listed(lines: Sequence[str], file: str, time: NodeTime) -> SystemFacts:
    """Return the boots that the journal or wtmp lists."""
    boots = []
    for number, line in enumerate(lines, start=1):
        first_us = last_us = None
        if match := _JOURNAL_BOOT.match(line):
            first_us, last_us = _parse_time(match[1], time, match[2]), _parse_time(match[3], time, match[4])
        elif match := _WTMP_BOOT.match(line):
            first_us = _parse_time(match[1], time)
        if first_us is not None:
            boots.append(ListedBoot(first_us, last_us, Source(file, number)))
    return SystemFacts(boots=tuple(boots))


def _parse_time(text: str, time: NodeTime, zone: str = "") -> int | None:
    try:
        written: datetime = parse(text)
        default_zone = UTC if zone == "UTC" else time.zone
        return microseconds(written.replace(tzinfo=written.tzinfo or default_zone))
    except ValueError, OverflowError:
        return None


def panics(lines: Sequence[str], file: str, time: NodeTime) -> SystemFacts:
    """Return the panics in what kdump or pstore saved."""
    begins = [index for index, line in enumerate(lines) if not index or line.startswith((_WRITTEN_AT, _SECTION_TITLE))]
    all_panics = (
        panic for begin, end in pairwise([*begins, len(lines)]) for panic in _panic(lines, begin, end, file, time)
    )
    return SystemFacts(panics=tuple(all_panics))


def _panic(lines: Sequence[str], begin: int, end: int, file: str, time: NodeTime) -> Iterator[Panic]:
    """Yield the panic of one dump.  With kdump, an oops starts the dump before the kernel has printed that it panics."""
    report_lines = range(max(begin, end - _OOPS_LINES), end)
    panic_line, fault, module = (
        next(
            ((match[1].strip(), Source(file, index + 1)) for index in within if (match := regex.search(lines[index]))),
            None,
        )
        for regex, within in ((_PANIC, range(begin, end)), (_FAULT, report_lines), (_MODULE, report_lines))
    )
    if reason := panic_line or fault:
        sources = tuple(dict.fromkeys(hit[1] for hit in (panic_line, fault, module) if hit))
        module_name = module[0] if module else None
        yield Panic(_dump_time_us(lines[begin], file, time), reason[0], module_name, sources)


def _dump_time_us(first_line: str, file: str, time: NodeTime) -> int | None:
    if first_line.startswith(_WRITTEN_AT):
        return _parse_time(first_line.removeprefix(_WRITTEN_AT)[:40], time)
    dump_path = first_line if first_line.startswith(_SECTION_TITLE) else file
    folder = _DUMP_FOLDER_TIME.search(dump_path)
    if not folder:
        return None
    return _parse_time("{}-{}-{} {}:{}:{}".format(*folder.groups("00")), time)
