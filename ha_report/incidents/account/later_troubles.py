"""Chooses among the troubles after the first fault: the one that prolonged the outage, and those that are not over."""

from collections.abc import Sequence

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.facts.model import FactKind
from ha_report.history.time_bounds import is_later
from ha_report.incidents.account.fault import explanatory_findings
from ha_report.incidents.account.model import AccountLink, ExplainedLink, IncidentAccount, LinkRole
from ha_report.results.finding import Basis, Depth, Finding


def with_setback_marked(account: IncidentAccount) -> IncidentAccount:
    """Mark the later trouble that prolonged the outage, if there is one."""
    setback = _setback(account)
    links = (
        ExplainedLink(link._replace(is_setback=True) if link is setback else link, finding)
        for link, finding in account.explained_links
    )
    return account._replace(explained_links=tuple(links)) if setback else account


def _setback(account: IncidentAccount) -> AccountLink | None:
    """Return a later fault with a reason of its own, or else the failure of something else that held the recovery up."""
    fault = account.fault.finding
    place = (fault.rule, fault.resource, fault.node) if fault else None
    later = [(link, each) for link, each in account.later_causes if (each.rule, each.resource, each.node) != place]
    candidates = [(link, each) for link, each in later if link.role is not LinkRole.AFTERMATH and _gives_reason(each)]
    failed = ((link, each) for link, each in later if (link.role, link.kind) == (LinkRole.OBSTACLE, FactKind.FAILED))
    candidates += ((link, each) for link, each in failed if fault is None or each.resource != fault.resource)
    blocking = [(link, each) for link, each in candidates if each.claim.outages]
    back_us = max((link.time.time_us or END_OF_TIME for link in account.links if link.brief), default=END_OF_TIME)
    in_time = [(link, each) for link, each in candidates if not is_later(link.time.time_us, back_us)]
    return next((link for link, _ in blocking or in_time), None)


def _gives_reason(finding: Finding) -> bool:
    return finding.basis is Basis.QUOTED or finding.is_explained


def lasting_troubles(findings: Sequence[Finding], fault: Finding | None) -> list[Finding]:
    """Return the troubles besides the fault that are not over, first those that keep a service down."""
    lasting = (each for each in explanatory_findings(findings) if each.claim.over_us is None and each is not fault)
    return sorted(filter(_needs_attention, lasting), key=lambda finding: not finding.claim.outages)


def _needs_attention(finding: Finding) -> bool:
    claim = finding.claim
    # A service is down, or would be after one more failure, or runs and keeps logging an error.
    affects_service = claim.outages or claim.at_end.lacks_redundancy or claim.at_end.is_live_warning
    if affects_service:
        return True
    return finding.severity == "error" and claim.depth < Depth.QUOTATION
