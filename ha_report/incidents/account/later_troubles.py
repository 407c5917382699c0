"""Chooses among the troubles after the first fault: the setback, which prolonged the outage, and the lasting ones.

For example, node01 crashes (the fault), and the service then fails to start on node02 (the setback).
"""

from collections.abc import Sequence

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.common.time_bounds import is_later
from ha_report.facts.model import FactKind
from ha_report.incidents.account.fault import explanatory_findings
from ha_report.incidents.account.model import AccountLink, ExplainedLink, IncidentAccount, LinkRole
from ha_report.results.claim import Basis, Depth
from ha_report.results.finding import Finding


def with_setback_marked(account: IncidentAccount) -> IncidentAccount:
    """Mark the later trouble that prolonged the outage, if there is one."""
    setback = _setback(account)
    if setback is None:
        return account
    links = []
    for link, finding in account.explained_links:
        marked = link._replace(is_setback=True) if link is setback else link
        links.append(ExplainedLink(marked, finding))
    return account._replace(explained_links=tuple(links))


def _setback(account: IncidentAccount) -> AccountLink | None:
    """Return the link of the later trouble in `account` that prolonged the outage, or None.

    That is the first candidate that keeps a service down, or else the first from before the service came back.
    """
    candidates = _setback_candidates(account)
    for link, finding in candidates:
        if finding.claim.outages:
            return link
    # Only the link in which the main service came back has a `brief`.
    returns_us = [link.time.time_us or END_OF_TIME for link in account.links if link.brief]
    back_us = max(returns_us, default=END_OF_TIME)
    for link, _ in candidates:
        if not is_later(link.time.time_us, back_us):
            return link
    return None


def _setback_candidates(account: IncidentAccount) -> list[tuple[AccountLink, Finding]]:
    """Return the later faults in `account` that have a stated reason, then other resources' blocking failures."""
    fault = account.fault.finding
    with_reason = []
    other_failures = []
    for link, finding in account.later_causes:
        if fault and (finding.rule, finding.resource, finding.node) == (fault.rule, fault.resource, fault.node):
            continue
        if link.role is not LinkRole.AFTERMATH and _gives_reason(finding):
            with_reason.append((link, finding))
        is_failed_obstacle = link.role is LinkRole.OBSTACLE and link.kind is FactKind.FAILED
        is_of_other_resource = fault is None or finding.resource != fault.resource
        if is_failed_obstacle and is_of_other_resource:
            other_failures.append((link, finding))
    return with_reason + other_failures


def _gives_reason(finding: Finding) -> bool:
    return finding.basis is Basis.QUOTED or finding.is_explained


def lasting_troubles(findings: Sequence[Finding], fault: Finding | None) -> list[Finding]:
    """Return the `findings` besides `fault` that still need attention, beginning with any that keep a service down."""
    lasting = []
    for finding in explanatory_findings(findings):
        if finding is fault or finding.claim.over_us is not None:
            continue
        if _needs_attention(finding):
            lasting.append(finding)
    return sorted(lasting, key=lambda finding: not finding.claim.outages)


def _needs_attention(finding: Finding) -> bool:
    claim = finding.claim
    # A service is down, or would be after one more failure, or runs and keeps logging an error.
    affects_service = claim.outages or claim.at_end.lacks_redundancy or claim.at_end.is_live_warning
    if affects_service:
        return True
    return finding.severity == "error" and claim.depth < Depth.QUOTATION
