"""Reads which versions are installed: from lists of packages, output of programs, and hb_report's sysinfo.txt.

    pacemaker-1.1.23-1.el7.x86_64                                       rpm -qa
    pacemaker 2.0.1-1.4 - SUSE Linux Enterprise 15 x86_64               sysinfo.txt of hb_report and crm report
    adduser 3.134 all                                                   sysinfo.txt of crm_report
    ii  pacemaker  2.1.5-1+deb12u1  amd64  cluster resource manager     dpkg -l
    Pacemaker 2.1.5 (Build: a3f44794f94)                                pacemakerd --version

A package's version takes precedence over its program's, since it includes the distribution's patches.  Sources:
cluster-glue's hb_report/utillib.sh (pkg_ver_rpm, crm_info), crmsh's report/utils.py, Pacemaker's report.collector.
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.model.configuration import Version, VersionFacts
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from parsers.text.plain_text import without_terminal_codes

MAX_VERSION_LINE = 1000  # characters of a line; real lines with versions have a few hundred

_VERSION = r"(?P<version>[0-9][\w.+:~^-]*)"
_NAME = r"(?P<name>[A-Za-z][\w.+-]*)"
_ARCHITECTURES = "x86_64|i[3-6]86|noarch|aarch64|ppc64le|ppc64|s390x|amd64|arm64|armhf|ppc64el|all|src"


class VersionFormat(NamedTuple):
    """A format of lines with a version; `name` is the package where `regex` has no group of that name."""

    regex: str
    example: str
    name: str | None = None


PACKAGES = (
    VersionFormat(rf"{_NAME}(?::[a-z0-9]+)?\t{_VERSION}", "libknet1:amd64\t1.25-1"),
    VersionFormat(
        rf"[hirpu]i[ R]\s+{_NAME}(?::[a-z0-9]+)?\s+{_VERSION}(?:\s.*)?",
        "ii  pacemaker  2.1.5-1+deb12u1  amd64  cluster resource manager",
    ),
    VersionFormat(
        # crmsh cuts a Debian version at its colon ("resource-agents 1 - amd64"), so a single digit is not a version.
        rf"{_NAME} (?!\d+ - ){_VERSION} - .*",
        "cluster-glue 1.0.12+v1.git.1600000000.0a1b2c3d-3.1 - network x86_64",
    ),
    VersionFormat(rf"{_NAME} {_VERSION} (?:{_ARCHITECTURES})", "cluster-glue 1.0.12-21+b2 amd64"),
    VersionFormat(
        rf"(?P<name>[A-Za-z][\w.+-]*?)-(?P<version>[0-9][\w.+~^]*-[\w.+~^]+?)\.(?:{_ARCHITECTURES})"
        r"(?: +[A-Z][a-z]{2} [\w :+-]{10,40})?",  # when it was installed: sos, and `rpm -qa --last`
        "pacemaker-1.1.23-1.el7_9.1.x86_64",
    ),
    VersionFormat(
        r"(?P<name>[A-Za-z][\w.+-]*?)-(?P<version>[0-9]+(?:\.[\w+~^]+)+-[0-9][\w.+~^]*)", "heartbeat-3.0.5-1.1.el5"
    ),
)

PROGRAMS = (
    VersionFormat(
        rf"Pacemaker {_VERSION}(?: .*)?", "Pacemaker 2.1.5 (Build: a3f44794f94): agent-manpages", "pacemaker"
    ),
    VersionFormat(rf"CRM Version: {_VERSION}(?: .*)?", "CRM Version: 1.0.12 (066152ee)", "pacemaker"),
    VersionFormat(rf"crm_mon {_VERSION}(?: .*)?", "crm_mon 1.0.12 for Heartbeat (Build: unknown)", "pacemaker"),
    VersionFormat(
        rf"Corosync Cluster Engine, version '{_VERSION}'.*",
        "Corosync Cluster Engine, version '1.4.7' SVN revision ''",
        "corosync",
    ),
    VersionFormat(rf"[Hh]eartbeat(?: version)?:? {_VERSION}.*", "heartbeat version: 3.0.6", "heartbeat"),
    VersionFormat(rf"[Cc]luster[- ][Gg]lue: {_VERSION}.*", "Cluster glue: 1.0.9", "cluster-glue"),
    VersionFormat(rf"stonith: {_VERSION} \(.*", "stonith: 1.0.12 (0a7add1d9996)", "cluster-glue"),
    VersionFormat(rf"crm(?:sh)? {_VERSION}(?: .*)?", "crm 4.4.1 (Build Unknown)", "crmsh"),
    VersionFormat(rf"resource-agents: {_VERSION}(?: .*)?", "resource-agents: 3.9.2", "resource-agents"),
    VersionFormat(rf"(?:DRBD )?version: {_VERSION} \(api:.*", "version: 8.4.11 (api:1/proto:86-101)", "drbd"),
    VersionFormat(rf"{_NAME} (?P<version>[0-9]+(?:[.][\w+~^]+)+(?:-[\w.+~^]+)?)", "corosync 3.1.7"),
)

# A line that consists of a list: "added afterwards: cluster-glue 1.0.9 (git glue-1.0.9), resource-agents 3.9.2".
# Versions in sentences are not read: they may be other ones, such as the version that fixed a bug.
_ITEM = rf"{_NAME.replace('?P<name>', '')} [0-9][\w.+:~^-]*(?: \([^()]*\))?"
_LIST = lazy_compile(rf"(?:[A-Za-z ]+: )?(?P<list>{_ITEM}(?:, {_ITEM})+)")
_LIST_ITEM = lazy_compile(rf"{_NAME} {_VERSION}(?: \([^()]*\))?(?:, )?")
# After "Distribution:", hb_report and crm_report put the output of `lsb_release -d`, or a file's name and its lines.
_DISTRIBUTION = lazy_compile(
    r"(?:Distribution: /etc/os-release )?PRETTY_NAME=(?P<quoted>.*)"
    r"|(?:Distribution: )?Description:\t(?P<lsb>.+)"
    r"|Distribution: (?!/etc/os-release )(?:/etc/\S+-release )?(?P<plain>.+)"
)
_NO_DISTRIBUTION = ("None", "unknown", "")
_KERNEL = lazy_compile(r"Kernel release: (?P<plain>\S+)|Linux \S+ (?P<uname>[0-9]\S*) .*")


_PACKAGES, _PROGRAMS = ([(lazy_compile(row.regex), row.name) for row in rows] for rows in (PACKAGES, PROGRAMS))


def read(lines: Sequence[str], file: str) -> VersionFacts:
    """Return the versions in the lines; the first of two versions of a package is used."""
    packages: dict[str, Version] = {}
    programs: dict[str, Version] = {}
    distribution = kernel = None
    for number, raw in enumerate(lines, start=1):
        text, source = without_terminal_codes(raw).strip(), Source(file, number)
        if not text or len(text) > MAX_VERSION_LINE:
            continue
        if match := _KERNEL.fullmatch(text):
            kernel = kernel or Version(match["plain"] or match["uname"], source)
        elif match := _DISTRIBUTION.fullmatch(text):
            name = match[match.lastindex or 0].strip("\"'")
            if distribution is None and name not in _NO_DISTRIBUTION:
                distribution = Version(name, source)
        elif package := _name_and_version(_PACKAGES, text):
            packages.setdefault(package[0], Version(package[1], source))
        else:
            for name, version in _program_versions(text):
                programs.setdefault(name, Version(version, source))
    return VersionFacts(programs | packages, distribution, kernel)


def read_release(lines: Sequence[str], file: str) -> VersionFacts:
    """Return the versions in the collector's sysinfo.txt.  The packages are in a file of their own."""
    facts = read(lines, file)
    return VersionFacts(distribution=facts.distribution, kernel=facts.kernel, programs=facts.packages)


def _name_and_version(rows: Sequence[tuple[re.Pattern[str], str | None]], text: str) -> tuple[str, str] | None:
    """Return the name and the version in a line, by the first row that matches."""
    matches = ((pattern.fullmatch(text), name) for pattern, name in rows)
    return next(((name or match["name"].lower(), match["version"]) for match, name in matches if match), None)


def _program_versions(text: str) -> list[tuple[str, str]]:
    if program := _name_and_version(_PROGRAMS, text):
        return [program]
    match = _LIST.fullmatch(text)
    if not match:
        return []
    return [(name.lower(), version) for name, version in _LIST_ITEM.findall(match["list"])]
