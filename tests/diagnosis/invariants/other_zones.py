"""Rewrites the times in the files of a lab, which runs in UTC, as a node in another zone would have written them."""

import re
from datetime import UTC, datetime

from ha_report.common.times import MONTH_NAMES

_MONTH = "|".join(MONTH_NAMES)
_WEEKDAY = r"(?P<weekday>(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) )?"
_CLOCK = r"(?P<clock>[ \d]\d:\d\d:\d\d)(?P<fraction>[.,]\d+)?"
_ISO = re.compile(
    rf"{_WEEKDAY}(?P<year>20\d\d)(?P<dash>[-/])(?P<month>\d\d)[-/](?P<day>\d\d)"
    rf"(?P<gap>[T ]|(?<=/\d\d)_){_CLOCK}"  # Heartbeat writes 2026/11/23_03:08:58
    r"(?P<zone>Z| UTC| GMT| ?\+00:?00)?"
)
_CTIME = re.compile(
    rf"{_WEEKDAY}(?P<month>{_MONTH}) (?P<day>[ \d]\d) {_CLOCK}(?P<zone> UTC| GMT)?(?: (?P<year>20\d\d)\b(?![-/]))?"
)
_DAY_FIRST = re.compile(rf"(?P<day>\d\d) (?P<month>{_MONTH}) (?P<year>20\d\d) {_CLOCK}")  # redis
_SAR_TIME = re.compile(r"^\d\d:\d\d:\d\d", re.MULTILINE)
_SAR_DAY = re.compile(r"(?<=\t)20\d\d-\d\d-\d\d(?=[^\n]*\n+(\d\d:\d\d:\d\d))")
_BOOT_OF_JOURNAL = re.compile(r" *-?\d+ [0-9a-f]{32} ")
_ANY_YEAR = "2026"


def in_zone(name, text, zone):
    """Return the text of a file with this name.  The instants stay the same."""
    if name == "recorder.txt":  # always in UTC
        return text
    if name == "sar.txt":
        return _sar_in_zone(text, zone)
    if name == "boots.txt":  # the collector asks journalctl for UTC
        lines = text.splitlines(keepends=True)
        return "".join(line if _BOOT_OF_JOURNAL.match(line) else in_zone("", line, zone) for line in lines)
    text = _ISO.sub(lambda found: _iso(found, zone), text)
    text = _CTIME.sub(lambda found: _ctime(found, zone), text)
    text = _DAY_FIRST.sub(lambda found: f"{_local(found, zone):%d %b %Y %T}{found['fraction'] or ''}", text)
    return text.replace("zoneinfo/Etc/UTC", f"zoneinfo/{zone.key}")


def _local(found, zone):
    month = int(found["month"]) if found["month"].isdigit() else MONTH_NAMES.index(found["month"]) + 1
    numbers = (found["year"] or _ANY_YEAR, month, found["day"], *found["clock"].split(":"))
    return datetime(*map(int, numbers), tzinfo=UTC).astimezone(zone)


def _iso(found, zone):
    written = found["zone"] or ""
    if written == " GMT" or (found["gap"], written) == ("T", "Z"):
        return found[0]
    time = _local(found, zone)
    offset = time.isoformat()[-6:]
    if written == "Z":  # Pacemaker writes a local time so if its offset is zero
        written = f" {offset}"
    written = written.replace("UTC", time.tzname()).replace("+00:00", offset).replace("+0000", f"{time:%z}")
    weekday, day = f"{time:%a} " if found["weekday"] else "", time.date().isoformat().replace("-", found["dash"])
    return f"{weekday}{day}{found['gap']}{time:%T}{found['fraction'] or ''}{written}"


def _ctime(found, zone):
    if found["zone"] == " GMT":
        return found[0]
    time = _local(found, zone)
    day = f"{time:%d}" if found["day"].startswith("0") else f"{time:%e}"
    words = [f"{time:%a}"] if found["weekday"] else []
    words += [f"{time:%b} {day} {time:%T}{found['fraction'] or ''}"]
    words += [time.tzname()] if found["zone"] else []
    words += [str(time.year)] if found["year"] else []
    return " ".join(words)


def _sar_in_zone(text, zone):
    def local(day, clock):
        return datetime.fromisoformat(f"{day}T{clock}+00:00").astimezone(zone)

    if not (first_day := _SAR_DAY.search(text)):
        return text
    text = _SAR_DAY.sub(lambda found: f"{local(found[0], found[1]):%F}", text)
    return _SAR_TIME.sub(lambda found: f"{local(first_day[0], found[0]):%T}", text)
