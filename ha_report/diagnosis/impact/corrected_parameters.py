"""Recognises the steps that would change a parameter although its fault has been repaired."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import parameters_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import is_later, last_of
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.disabled_periods import REMOVED
from ha_report.history.nodes.fencing import fencings
from ha_report.history.periods import history_of
from ha_report.history.transcripts import open_commands
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Verb
from ha_report.knowledge.base import symptoms
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.step import Steps, without_void

_PATIENCE = lazy_compile(r"timeout|retr|wait|delay")


def without_needless_changes(data: ClusterData, finding: Finding) -> Steps:
    """Return a finding's steps without such commands."""
    return without_void(
        step.with_commands(lambda command: None if is_needless_change(data, finding, command) else command)
        for step in finding.steps
    )


def is_needless_change(data: ClusterData, finding: Finding, command: Command) -> bool:
    """Say whether a command changes a parameter of a resource that has since been corrected, shown to work, or deleted."""
    resource, name = command.action.resource, command.action.name
    if command.action.verb is not Verb.SET_PARAMETER or not (resource and name):
        return False
    facts = [fact_with_id(data, fact_id) for fact_id in finding.claim.facts]
    if history_of(data).disabled_or_removed(resource) == REMOVED or (resource, name) in _just_set(data):
        return True
    # More time or more attempts still help a device that works now and then.
    if not _PATIENCE.search(name) and any(_has_fenced_since(data, resource, fact) for fact in facts):
        return True
    then = parameters_at(data, resource, last_of(*(fact.begin.earliest_us or fact.time_us for fact in facts)))
    now = parameters_of(data, resource)
    if then is None or now is None or not present_state(data).location(resource).runs:
        return False
    is_over = finding.claim.over_us is not None
    if command.action.value is None:
        return name not in now and (is_over or name in then)
    return then.get(name) != now.get(name) or (is_over and name in now and _was_refused(finding))


@per_cluster
def _just_set(data: ClusterData) -> set[tuple[str | None, str | None]]:
    """Return the resource and name of each parameter that somebody set below the last status of a session."""
    actions = (action for command in open_commands(data) for action in command.actions)
    return {(action.resource, action.name) for action in actions if action.verb is Verb.SET_PARAMETER}


def _was_refused(finding: Finding) -> bool:
    """Say whether the agent refused its configuration.  A start then shows a correction, even if no change is on record."""
    return any(row.id == finding.symptom and row.is_configuration_error for row in symptoms())


def _has_fenced_since(data: ClusterData, device: str, fact: Fact) -> bool:
    """Say whether a device has fenced the node that it had failed to fence."""
    failed_us = fact.begin.earliest_us or fact.time_us
    if fact.kind is not FactKind.FENCING_FAILED or failed_us is None:
        return False
    return is_later(_last_successes(data).get((device, fact.node)), failed_us)


@per_cluster
def _last_successes(data: ClusterData) -> dict[tuple[str, str | None], int]:
    """Return when each device last fenced each node.  Where several were tried, it is not known which one did."""
    return {
        (fencing.devices[0], fencing.node): fencing.end_us
        for fencing in fencings(data)
        if fencing.succeeded and not fencing.by_hand and len(fencing.devices) == 1
    }
