"""Reads what package managers installed and removed; one file may have the lines of several.

    2024-11-23 02:01:35 upgrade nginx:amd64 1.22.1-8 1.22.1-9                    dpkg.log
    Upgrade: nginx:amd64 (1.22.1-8, 1.22.1-9)                                    history.log of apt, below Start-Date
    2024-11-23T02:01:35+0900 SUBDEBUG Upgrade: nginx-1:1.20.1-14.el9.x86_64      dnf.rpm.log
    Nov 23 02:01:35 Updated: 1:nginx-1.20.1-10.el7.x86_64                        yum.log
    2024-11-23 02:01:35|install|nginx|1.21.5-3.3|x86_64|root@node01|repo|sum|    history of zypp

Sources: dpkg(1) on --log, deb-version(7); logs that apt 2.6 wrote; FILE_ACTIONS in dnf/transaction.py;
yum/rpmtrans.py; zypp/HistoryLog.cc of libzypp.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import zip_longest

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import PackageChange, SystemFacts
from ha_report.common.safe_regex import lazy_compile
from parsers.logs.line_headers import parse_stamp
from parsers.system.local_times import NodeTime
from parsers.text.dates import offset_s

_MAX_LENGTH = 500  # characters of a line about one package
_TIME = r"\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d"
_YUM_TIME = r"[A-Z][a-z]{2} \d\d \d\d:\d\d:\d\d"
_DPKG = lazy_compile(rf"({_TIME}) (install|upgrade|remove|purge) ([^\s:]+)\S* (\S+) (\S+)$")
_DNF = lazy_compile(
    rf"({_TIME})(Z|[+-]\d{{4}}) [A-Z]+ (Installed|Reinstall|Upgraded?|Downgraded?|Erase|Obsoleted): (\S+)$"
)
_YUM = lazy_compile(rf"({_YUM_TIME}) (Installed|Updated|Erased): (\S+)$")
_ZYPP = lazy_compile(rf"({_TIME})\|(install|remove) *\|([^|]+)\|([^|]+)\|")
_APT_PACKAGE = lazy_compile(r"(?:^|, )([^\s:,]{1,200})(?::\w+)? \(([^\s,()]{1,200})(?:, ([^\s,()]{1,200}))?\)")
_RPM = lazy_compile(r"(?:(\d+):)?(.+)-(\d+:)?([^-]+-[^-]+)\.\w+")
_VERSION_PART = lazy_compile(r"(\D*)(\d{0,18})")
_ACTIONS = {
    "Install": "installed", "Installed": "installed", "Reinstall": "installed",
    "Upgrade": "upgraded", "Updated": "upgraded", "Downgrade": "downgraded",
    "Remove": "removed", "Purge": "removed", "Erase": "removed", "Erased": "removed", "Obsoleted": "removed",
}  # fmt: skip


def read(lines: Sequence[str], file: str, time: NodeTime) -> SystemFacts:
    """Return the changes in the lines."""
    changes = (
        change
        for reader in (_dpkg_changes, _apt_changes, _dnf_changes, _yum_changes, _zypp_changes)
        for change in reader(lines, file, time)
    )
    return SystemFacts(package_changes=tuple(changes))


def _matches(pattern: re.Pattern[str], lines: Sequence[str], file: str) -> Iterator[tuple[tuple[str, ...], Source]]:
    for number, line in enumerate(lines, start=1):
        if match := pattern.match(line[:_MAX_LENGTH].rstrip()):
            yield match.groups(), Source(file, number)


def _dpkg_changes(lines: Sequence[str], file: str, time: NodeTime) -> Iterator[PackageChange]:
    removed: set[str] = set()
    for (when, verb, name, old, new), source in _matches(_DPKG, lines, file):
        time_us = time.instant(parse_stamp(when))
        if verb in ("install", "upgrade"):
            removed.discard(name)
            replaced = old if verb == "upgrade" else None
            yield _version_change(time_us, name, replaced, new, source)
        elif name not in removed:  # a purge follows the removal
            removed.add(name)
            yield PackageChange(
                time_us=time_us,
                action="removed",
                package=name,
                old_version=None if old == "<none>" else old,
                new_version=None,
                source=source,
            )


def _apt_changes(lines: Sequence[str], file: str, time: NodeTime) -> Iterator[PackageChange]:
    time_us, user = None, None
    for number, line in enumerate(lines, start=1):
        key, _, value = line.partition(": ")
        if key == "Start-Date":
            time_us, user = time.instant(parse_stamp(" ".join(value.split()))), None
        elif key == "Requested-By":
            user = value.partition(" (")[0]
        elif action := _ACTIONS.get(key):
            for name, first, second in _APT_PACKAGE.findall(value):
                old, new = {"installed": (None, first), "removed": (first, None)}.get(action, (first, second or None))
                yield PackageChange(
                    time_us,
                    action,
                    package=name,
                    old_version=old,
                    new_version=new,
                    source=Source(file, number),
                    user=user,
                )


def _dnf_changes(lines: Sequence[str], file: str, time: NodeTime) -> list[PackageChange]:
    changes: list[PackageChange] = []
    index_by_package: dict[str, int] = {}  # the old version comes in a later line
    for (when, zone, verb, package), source in _matches(_DNF, lines, file):
        name, version = _name_and_version(package)
        if verb in _ACTIONS:
            time_us = time.instant(parse_stamp(when, offset=offset_s(zone)))
            index_by_package[name] = len(changes)
            changes.append(_rpm_change(time_us, verb, name, version, source))
        elif (index := index_by_package.pop(name, None)) is not None and changes[index].action == verb.lower():
            changes[index] = changes[index]._replace(old_version=version)
    return changes


def _yum_changes(lines: Sequence[str], file: str, time: NodeTime) -> Iterator[PackageChange]:
    rows = list(_matches(_YUM, lines, file))
    times = time.instants([parse_stamp(when) for (when, _, _), _ in rows])
    versions: dict[str, str | None] = {}
    for ((_, verb, package), source), time_us in zip(rows, times, strict=True):
        name, version = _name_and_version(package)
        change = _rpm_change(time_us, verb, name, version, source)
        if verb == "Updated":
            yield change._replace(old_version=versions.get(name))
        else:
            yield change
        versions[name] = change.new_version


def _zypp_changes(lines: Sequence[str], file: str, time: NodeTime) -> Iterator[PackageChange]:
    versions: dict[str, str] = {}  # an upgrade is logged as an installation
    for (when, verb, name, version), source in _matches(_ZYPP, lines, file):
        time_us, old = time.instant(parse_stamp(when)), versions.pop(name, None)
        if verb == "install":
            versions[name] = version
            yield _version_change(time_us, name, old, version, source)
        else:
            if old and old != version:  # one of several kernels
                versions[name] = old
            yield PackageChange(
                time_us=time_us, action="removed", package=name, old_version=version, new_version=None, source=source
            )


def _rpm_change(time_us: int | None, verb: str, name: str, version: str | None, source: Source) -> PackageChange:
    old, new = (version, None) if _ACTIONS[verb] == "removed" else (None, version)
    return PackageChange(
        time_us=time_us, action=_ACTIONS[verb], package=name, old_version=old, new_version=new, source=source
    )


def _name_and_version(package: str) -> tuple[str, str | None]:
    """Split "nginx-1:1.20.1-14.el9.x86_64"; the version has no epoch, as in `rpm -qa`.  Old yum erases by name alone."""
    match = _RPM.fullmatch(package)
    return (match[2], match[4]) if match and match[4][0].isdigit() else (package, None)


def _version_change(time_us: int | None, name: str, old: str | None, new: str, source: Source) -> PackageChange:
    if old is None or old == new:
        return PackageChange(
            time_us=time_us, action="installed", package=name, old_version=None, new_version=new, source=source
        )
    return PackageChange(
        time_us=time_us,
        action="downgraded" if _is_older(new, old) else "upgraded",
        package=name,
        old_version=old,
        new_version=new,
        source=source,
    )


def _is_older(version: str, other: str) -> bool:
    """Compare versions as dpkg does: epoch, version and revision, each as texts and numbers in turn."""
    for ours, theirs in zip(_split_version(version), _split_version(other), strict=True):
        for parts in zip_longest(_VERSION_PART.findall(ours), _VERSION_PART.findall(theirs), fillvalue=("", "")):
            left, right = (([*map(_rank, text), 0], int(number or 0)) for text, number in parts)
            if left != right:
                return left < right
    return False


def _split_version(version: str) -> tuple[str, str, str]:
    epoch, _, rest = version.rpartition(":")
    upstream, dash, revision = rest.rpartition("-")
    return (epoch, upstream, revision) if dash else (epoch, rest, "")


def _rank(character: str) -> int:
    """A tilde sorts before the end of a text, and letters before other characters."""
    if character == "~":
        return -1
    if character.isalpha():
        return ord(character)
    return ord(character) + 256
