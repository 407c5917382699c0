"""Finds the known issues of a version, and the best release to update to.

Distributions add fixes to their packages without changing the upstream part of the version: "1.1.18-11.el7_5.3" is
Pacemaker 1.1.18 with unknown fixes.
"""

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache

from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.base import known_issues
from ha_report.knowledge.model import Affected, KnownIssue

# Packages with another name than the program.
_PROGRAM_BY_PACKAGE = {"libknet1": "kronosnet", "libknet1t64": "kronosnet", "booth-core": "booth"}
_MAX_DIGITS = 9  # per component of a version
_MAX_COMPONENTS = 4  # pcs has releases such as 0.11.3.1
_PACKAGE_RELEASE = lazy_compile(r"[-+~](?!rc)\w*\d")


def program_of(package: str) -> str:
    """Return the program that a package contains."""
    return _PROGRAM_BY_PACKAGE.get(package, package)


@lru_cache(maxsize=1024)  # each release is compared with the limits of each issue
def version_numbers(version: str) -> tuple[int, ...]:
    """Return the upstream part of a version as comparable numbers: "1:4.12.0-2" is (4, 12). Empty: it is unknown."""
    upstream = re.split(r"[-+~]", version.rpartition(":")[2])[0]
    numbers = [int(number[:_MAX_DIGITS]) for number in re.findall(r"\d+", upstream)[:_MAX_COMPONENTS]]
    if len(numbers) < 2:  # noqa: PLR2004 - "2" may be any release of a series
        return ()
    while numbers and not numbers[-1]:
        numbers.pop()
    return tuple(numbers)


def is_package_version(version: str) -> bool:
    """Return whether a version names the release of a distribution's package."""
    return _PACKAGE_RELEASE.search(version) is not None


def affected_range(issue: KnownIssue, version: str) -> Affected | None:
    """Return the releases with the issue that include a version; None if it is free of the issue, or unknown."""
    version_key = _sort_key(version)
    return next((releases for releases in issue.affected if version_key and _includes(releases, version_key)), None)


def issues_of(program: str, version: str) -> list[KnownIssue]:
    """Return the known issues of a version, security flaws first."""
    return [issue for issue in known_issues() if issue.program == program and affected_range(issue, version)]


def best_release(issues: Sequence[KnownIssue], version: str) -> str | None:
    """Return the release to update to: of the same major version, with the fewest security flaws, free of most issues.

    None: no release of that major version fixes any of the issues.
    """
    program, version_key = issues[0].program, _sort_key(version)
    fixes = {branch.fixed for issue in known_issues() if issue.program == program for branch in issue.affected}
    newer = [
        release
        for release in fixes
        if release and _sort_key(release) > version_key and _sort_key(release)[0] == version_key[0]
    ]
    useful = [release for release in newer if len(remaining_issues(issues, release)) < len(issues)]
    return min(
        sorted(useful, key=_sort_key), key=lambda release: _remaining_issue_counts(issues, release), default=None
    )


def remaining_issues(issues: Iterable[KnownIssue], release: str) -> list[KnownIssue]:
    """Return the issues that a release still has."""
    return [issue for issue in issues if affected_range(issue, release)]


def _remaining_issue_counts(issues: Sequence[KnownIssue], release: str) -> tuple[int, int]:
    flaws = [issue for issue in issues_of(issues[0].program, release) if issue.cve]
    return len(flaws), len(remaining_issues(issues, release))


def _includes(affected: Affected, version_key: tuple[int, ...]) -> bool:
    is_introduced = affected.since is None or version_key >= _sort_key(affected.since)
    return is_introduced and (affected.fixed is None or version_key < _sort_key(affected.fixed))


def _sort_key(release: str) -> tuple[int, ...]:
    """Return a sort key for a release; ">3.1.10" is between 3.1.10 and 3.1.11."""
    if release.startswith(">"):
        return *version_numbers(release[1:]), 0
    return version_numbers(release)
