"""Adds lines to a case that say nothing about it.

The lines of tests/data/other_programs.txt end two hours before anything in the case, so they are outside the period of every
trouble and do not move the end of the files.  Their host is one that the case has.  Where a trouble has no time, nothing is
known to be outside its period, so such a case gets no errors, only the other lines.
"""

import re
from datetime import UTC, datetime, timedelta
from itertools import cycle
from typing import NamedTuple

from tests.support.paths import ROOT

DISTANCE, STEP = timedelta(hours=2), timedelta(seconds=5)
UNDATED = datetime(2026, 3, 2, 12, tzinfo=UTC)
_LINES = [line for line in (ROOT / "tests/data/other_programs.txt").read_text().splitlines() if line[0] != "#"]
ALL_MESSAGES = [line.removeprefix("!") for line in _LINES]
CALM_MESSAGES = [line for line in _LINES if line[0] != "!"]
SHORT, LONG = len(ALL_MESSAGES), 480  # lines
ROUTINE_MESSAGES = (
    "CRON[{pid}]: (root) CMD (command -v debian-sa1 > /dev/null && debian-sa1 1 1)",
    "CRON[{pid}]: pam_unix(cron:session): session closed for user root",
    "sshd[{pid}]: Accepted publickey for backup from 192.0.2.77 port {pid} ssh2",
    "sshd[{pid}]: pam_unix(sshd:session): session opened for user backup(uid=34) by (uid=0)",
    "sshd[{pid}]: Failed password for invalid user guest from 198.51.100.9 port {pid} ssh2",
    "systemd-logind[611]: New session {pid} of user backup.",
    "systemd[1]: Started Session {pid} of user backup.",
)
SYSLOG = re.compile(
    r"(?:(?P<bsd>[A-Z][a-z]{2} [ \d]\d [\d:]{8})|(?P<iso>\d{4}-\d\d-\d\dT[\d:]{8})(?P<fraction>\.\d+)?(?P<zone>Z|[+-][\d:]{4,5})?)"
    r" (?P<host>[A-Za-z][\w.-]*) (?=[\w./()-]+(?:\[\d+\])?: )"
)


class Setting(NamedTuple):
    """What the new lines have to fit."""

    end: datetime  # of the new lines, in the zone of the logs
    host: str
    messages: list[str]
    length: int


def setting_of(data, findings, length):
    times = [each.time for each in (*data.failed_operations, *findings) if each.time]
    if data.window_us[0] is not None:
        times.append(datetime.fromtimestamp(data.window_us[0] // 1_000_000, UTC))
    is_dated = times and all(each.time for each in data.failed_operations)
    is_dated = is_dated and all(event.time_us is not None for event in data.event_rows)
    hosts = [
        *(event.writer for event in data.event_rows),
        *(entry.node for entry in data.inputs),
        *(node.name for node in data.nodes if node.state == "online"),
        *(finding.node for finding in findings),
    ]
    end = (min(times, default=UNDATED) - DISTANCE).astimezone(data.zone)
    return Setting(end, next(filter(None, hosts), "localhost"), ALL_MESSAGES if is_dated else CALM_MESSAGES, length)


def _filled(message, chance):
    return message.format(pid=chance.randrange(40_000, 60_000), n=chance.randrange(10, 99))


def _earlier_lines(setting, stamp_of, host, chance):
    times = (setting.end - STEP * number for number in reversed(range(setting.length)))
    messages = cycle(chance.sample(setting.messages, len(setting.messages)))
    return [f"{stamp_of(time)} {host} {_filled(next(messages), chance)}\n" for time in times]


def _stamp_like(head, time):
    if head["bsd"]:
        return f"{time:%b} {time.day:2} {time:%H:%M:%S}"
    if head["zone"]:
        time = time.astimezone(datetime.strptime(head["zone"], "%z").tzinfo)
    return f"{time:%Y-%m-%dT%H:%M:%S}{head['fraction'] or ''}{head['zone'] or ''}"


def _syslogs(folder):
    """Yield each file with lines of syslog, its lines, and the heads of those of syslog by their index."""
    for path in sorted(path for path in folder.rglob("*") if path.is_file() and not path.is_symlink()):
        lines = [line.decode("latin-1") for line in path.read_bytes().splitlines(keepends=True)]
        if heads := {number: head for number, line in enumerate(lines) if (head := SYSLOG.match(line))}:
            yield path, lines, heads


def add_earlier_lines(folder, setting, chance):
    """Let each log in the format of syslog begin with lines of other programs."""
    logs = list(_syslogs(folder))
    for path, lines, heads in logs:
        first, head = min(heads.items())
        lines[first:first] = _earlier_lines(
            setting, lambda time, head=head: _stamp_like(head, time), head["host"], chance
        )
        path.write_bytes("".join(lines).encode("latin-1"))
    return bool(logs)


def add_unrelated_file(folder, setting, chance):
    """Add a log that has only lines of other programs."""
    (folder / "other.log").write_text("".join(_earlier_lines(setting, datetime.isoformat, setting.host, chance)))
    return True


def add_routine_lines(folder, setting, chance):
    """Put runs of cron jobs and logins before, between and after the lines of syslog, with a neighbour's time and host."""

    def run(head, length):
        return "".join(f"{head[0]}{_filled(chance.choice(ROUTINE_MESSAGES), chance)}\n" for _ in range(length))

    logs = list(_syslogs(folder))
    for path, lines, heads in logs:
        lengths = {number: chance.choice((0, 0, 1, 3)) for number in heads}
        lengths |= {chance.choice([*heads]): 150, min(heads): setting.length}
        if max(heads) == len(lines) - 1:
            lines[-1] += "\n" * (not lines[-1].endswith("\n")) + run(heads[max(heads)], setting.length)
        for number, length in lengths.items():
            lines[number] = run(heads[number], length) + lines[number]
        path.write_bytes("".join(lines).encode("latin-1"))
    return bool(logs)


# Each says whether it found a place for its lines.  In this order, none pads the lines of another.
PADDINGS = {"routine": add_routine_lines, "earlier": add_earlier_lines, "file": add_unrelated_file}
