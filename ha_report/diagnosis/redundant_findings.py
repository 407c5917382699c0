"""Drops findings on error messages of daemons whose cause is in another finding."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from fnmatch import fnmatchcase

from ha_report.incident.finding import Finding
from ha_report.knowledge.base import daemon_symptoms

_DAEMON_ERROR = "daemon-error"
_TOGETHER_S = 600  # between the reports of a cause and its consequence
_CLOCKS_S = 60  # the consequence may have the earlier time


def without_explained(findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings, without those on daemons' messages that another error finding quotes or explains."""
    causes = [finding for finding in findings if finding.severity == "error" and finding.rule != _DAEMON_ERROR]
    follows = {row.id: row.follows for row in daemon_symptoms()}
    return [
        finding
        for finding in findings
        if finding.rule != _DAEMON_ERROR
        or not any(
            _quotes(cause, finding) or _explains(cause, finding, follows[finding.symptom or ""]) for cause in causes
        )
    ]


def _quotes(cause: Finding, finding: Finding) -> bool:
    """Say whether `cause` quotes the main line of `finding`."""
    return bool(finding.evidence) and finding.evidence[0] in cause.evidence


def _explains(cause: Finding, finding: Finding, rules: Iterable[str]) -> bool:
    """Say whether `finding` is a consequence of one of `rules`, and followed soon after `cause`."""
    if not any(fnmatchcase(cause.rule, rule) for rule in rules):
        return False
    if cause.time is None or finding.time is None:
        return True
    return -_CLOCKS_S <= (finding.time - cause.time).total_seconds() <= _TOGETHER_S
