"""Sorts findings by their impact on the service: first current outages, then past ones, then everything else."""

from __future__ import annotations

import re
from datetime import datetime, timedelta
from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.confidence import rank_of
from ha_report.diagnosis.evidence.inactive_cluster import failed_before_quorum, needs_quorum
from ha_report.diagnosis.evidence.pasted_lines import is_excerpt
from ha_report.diagnosis.evidence.scheduler_reasons import is_held_by_setting
from ha_report.diagnosis.evidence.start_refused import RULE
from ha_report.incident.chapters import is_outdated
from ha_report.incident.event_lookups import IncidentKey
from ha_report.incident.failures import failures
from ha_report.incident.history.clones import multi_node_resources
from ha_report.incident.history.gaps import is_history
from ha_report.incident.history.last_state import is_node_up, whereabouts
from ha_report.incident.history.service_state import down_resources, impaired_resources
from ha_report.incident.old_records import may_all_be_recovered
from ha_report.incident.resource_names import base_name
from ha_report.times import microseconds

if TYPE_CHECKING:
    from ha_report.diagnosis.rule import Rule
    from ha_report.incident.finding import Finding
    from ha_report.incident.incident import Incident

_SEVERITIES = ("error", "warning", "notice")
_LEAST_URGENT = 3
_LONG_BEFORE = timedelta(days=2)
_NAME = re.compile(r"[\w.:#-]+")


class Impact(NamedTuple):
    """The impact of a finding on the service, as a sort key: the gravest comes first."""

    urgency: int
    is_advice: bool  # or a failure from before the logs
    severity: int
    is_mere_possibility: bool  # only for findings that are no errors
    outage: int  # 0: may keep a resource down; 1: names one that is down or has no promoted instance; 2: neither
    is_over: bool  # its resource or node is up again
    runs_there_again: bool  # of what is over: it is not about an instance of a clone that is still missing on its node
    may_be_over: bool  # its resource has most likely been started again, but nothing shows it
    is_held_anyway: bool  # is about a failure of a resource that nothing would start now anyway
    chapters_later: int  # of what is over: how many incidents followed it
    was_restarted: bool  # only a monitor failed, after which the cluster restarts a resource, and nothing shows it down
    confidence: int
    resources_down: int  # minus the number of down resources that it names
    has_no_time: bool
    time: float


def impact_of(incident: Incident, finding: Finding, rule: Rule, chapters_later: int, latest: datetime | None) -> Impact:
    """Return the impact of a finding; `chapters_later` is the number of incidents that followed its own.

    `latest` is the time of the last error.  Equal ones stay in the order of time, as the first is most likely the cause.
    """
    is_past = _is_past(incident, finding, rule)
    names = frozenset() if is_past else names_in(finding)
    down = names & impaired_resources(incident)
    over = is_past or (not down and is_over(incident, finding, rule))
    outdated = is_outdated(incident, finding) or _is_long_before(incident, finding, latest)
    restarted = finding.resource is not None and base_name(finding.resource) in _likely_restarted(IncidentKey(incident))
    return Impact(
        urgency=_LEAST_URGENT if outdated else _urgency(incident, finding, rule, over=over),
        is_advice=rule.advice or outdated,
        severity=_SEVERITIES.index(_severity_of(incident, finding, rule)),
        is_mere_possibility=finding.severity != "error" and finding.confidence == "possible",
        outage=2 if restarted or not down else 0 if _keeps_down(incident, finding, rule, names) else 1,
        is_over=over,
        runs_there_again=over and not _is_instance_missing(incident, finding),
        may_be_over=finding.resource is not None and may_all_be_recovered(incident, finding.resource),
        is_held_anyway=_is_held_anyway(incident, finding),
        chapters_later=chapters_later if over else 0,
        was_restarted=restarted,
        confidence=rank_of(finding.confidence),
        resources_down=-len(down),
        has_no_time=finding.time is None,
        time=finding.time.timestamp() if finding.time else 0.0,
    )


def _keeps_down(incident: Incident, finding: Finding, rule: Rule, names: frozenset[str]) -> bool:
    """Say whether a finding may be why a resource is still down: the cluster does not wait for a node that is known to be down."""
    is_settled = rule.until_node_returns and finding.node is not None and is_node_up(incident, finding.node) is False
    return not is_settled and not names.isdisjoint(down_resources(incident))


def _is_long_before(incident: Incident, finding: Finding, latest: datetime | None) -> bool:
    """Say whether a monitor failed days before the last error, and no status shows its resource: lists keep old failures."""
    if finding.resource is None or finding.time is None or latest is None or latest - finding.time < _LONG_BEFORE:
        return False
    return not any(
        base_name(state.id) == base_name(finding.resource) for state in incident.resources
    ) and not _was_kept_down(incident, finding)


def _was_kept_down(incident: Incident, finding: Finding) -> bool:
    """Say whether more than a monitor failed: after that, the cluster does not try again by itself."""
    name = base_name(finding.resource or "")
    return any(failure.operation != "monitor" for failure in failures(incident) if failure.resource == name)


def _severity_of(incident: Incident, finding: Finding, rule: Rule) -> str:
    """Return the severity for the order: an error of unknown meaning leads only if somebody picked it from the log."""
    is_stray = rule.quotes_unknown and finding.confidence == "possible" and not is_excerpt(incident)
    return "notice" if is_stray else finding.severity


def _urgency(incident: Incident, finding: Finding, rule: Rule, *, over: bool) -> int:
    """Return 0 for an error that lasts, 1 for a node or quorum that is lost now, 2 for an error that is over, and 3 for anything less."""
    if finding.severity == "error":
        return 2 if over else 0
    is_down = rule.until_node_returns and finding.node is not None and is_node_up(incident, finding.node) is False
    lacks_quorum = (
        finding.rule == RULE and finding.resource is None and bool(incident.snapshots) and needs_quorum(incident)
    )
    return 1 if (is_down or lacks_quorum) and finding.severity == "warning" else _LEAST_URGENT


@lru_cache(maxsize=2)
def _likely_restarted(key: IncidentKey) -> frozenset[str]:
    """Return the resources of which only a recurring monitor failed, in a bare list that has worse failures."""
    lasting = {
        failure.resource for failure in failures(key.incident) if failure.operation in ("start", "stop", "promote")
    }
    if not lasting or any(snapshot.resources for snapshot in key.incident.snapshots) or key.incident.event_rows:
        return frozenset()
    return frozenset(failure.resource for failure in failures(key.incident) if not failure.is_probe) - lasting


def _is_instance_missing(incident: Incident, finding: Finding) -> bool:
    if finding.resource is None or base_name(finding.resource) not in multi_node_resources(incident):
        return False
    return finding.node in whereabouts(incident, finding.resource).stopped


def _is_held_anyway(incident: Incident, finding: Finding) -> bool:
    if finding.rule == RULE or finding.resource is None:
        return False
    name = base_name(finding.resource)
    return name in failed_before_quorum(incident) or is_held_by_setting(incident, name)


def names_in(finding: Finding) -> frozenset[str]:
    """Return the words of title and cause, which can be names of resources, and the finding's resource."""
    words = {word.rstrip(".:") for word in _NAME.findall(f"{finding.title} {finding.cause}")}
    return frozenset(words | ({base_name(finding.resource)} if finding.resource else set()))


def _is_past(incident: Incident, finding: Finding, rule: Rule) -> bool:
    """Say whether a finding cannot be why something is down now: its node is back, or its resource ran again or was deleted."""
    if finding.resource is not None:
        return finding.time is not None and is_history(incident, finding.resource, microseconds(finding.time))
    return rule.until_node_returns and finding.node is not None and is_node_up(incident, finding.node) is True


def is_over(incident: Incident, finding: Finding, rule: Rule) -> bool:
    """Say whether it is proved that the resource of a finding, or the node that was down, is up again."""
    if finding.resource is not None:
        places = whereabouts(incident, finding.resource)
        return bool(places.running) and finding.node not in places.possibly
    return rule.until_node_returns and finding.node is not None and is_node_up(incident, finding.node) is True
