"""The signature of a failure: what failed and how, in words that are the same in clusters with the same cause.

Names of nodes and resources, addresses and numbers differ between clusters, so they are replaced.
"""

import re
from collections.abc import Iterable, Sequence

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import agent_of, agent_type, known_nodes
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.model import COMPLETE, FailedOperation
from ha_report.incident.resource_names import base_name

_LONGEST = 120  # characters of a reason; the rest is mostly about one cluster
_ADDRESSES_AND_NUMBERS = when_used(
    r"(?P<ADDRESS>\b\d{1,3}(?:\.\d{1,3}){3}\b(?:/\d+)?|(?<![\w:])(?:[0-9a-f]{0,4}:){2,7}[0-9a-f]{0,4}(?![\w:]))"
    r"|(?P<HEX>\b0x[0-9a-f]+\b|\b[0-9a-f]{8,}\b)"
    r"|(?P<N>\d+)",
    re.IGNORECASE,
)


def features_of(incident: Incident, findings: Sequence[Finding]) -> tuple[str, ...]:
    """Return the signature of each error finding and failed operation, sorted."""
    names = _names(incident)
    signatures = {_of_finding(incident, finding) for finding in findings if finding.severity == "error"}
    signatures |= {_of_failure(incident, failed, names) for failed in incident.failed_operations}
    return tuple(sorted(signatures))


def _of_finding(incident: Incident, finding: Finding) -> str:
    agent = agent_of(incident, finding.resource) if finding.resource else None
    return " ".join(filter(None, ["finding", finding.rule, finding.symptom, agent_type(agent)]))


def _of_failure(incident: Incident, failed: FailedOperation, names: re.Pattern[str] | None) -> str:
    agent = agent_type(agent_of(incident, failed.resource, failed.agent)) or "unknown agent"
    recurring = "recurring " if failed.interval_ms else ""
    status = failed.status if failed.status and failed.status.lower() != COMPLETE else None
    result = " ".join(filter(None, [f"rc={'-' if failed.rc is None else failed.rc}", status]))
    reason = without_names(failed.exit_reason, names) if failed.exit_reason else ""
    return f"operation {agent} {recurring}{failed.operation} {result}" + (f": {reason}" if reason else "")


def _names(incident: Incident) -> re.Pattern[str] | None:
    """Return an expression for the names of the cluster's nodes and resources."""
    resources = [base_name(resource.id) for resource in incident.resources]
    resources += [base_name(failed.resource) for failed in incident.failed_operations]
    return any_of([*known_nodes(incident), *resources])


def any_of(names: Iterable[str]) -> re.Pattern[str] | None:
    """Return an expression for any of `names` as a whole word, the longest first; None without names."""
    longest_first = sorted({name for name in names if name}, key=lambda name: (-len(name), name))
    if not longest_first:
        return None
    return re.compile(r"(?<![\w.-])(?:" + "|".join(map(re.escape, longest_first)) + r")(?![\w-])")


def without_names(text: str, names: re.Pattern[str] | None) -> str:
    """Return a reason with NAME, ADDRESS, HEX and N in place of names, addresses and numbers."""
    plain = names.sub("NAME", text) if names else text
    plain = _ADDRESSES_AND_NUMBERS.sub(lambda match: match.lastgroup or "", plain)
    return " ".join(plain.split())[:_LONGEST]
