"""Completes a claim's steps: with their subject, and a machine for each command."""

from collections.abc import Collection
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.model.core import base_name
from ha_report.diagnosis.advice import for_this_cluster, status_check
from ha_report.diagnosis.advice.command_template import CommandTemplate
from ha_report.diagnosis.advice.shared_volumes import where_mounted
from ha_report.incidents.failure_records import failure_record
from ha_report.knowledge.actions import Verb
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Step, Steps


def finished_steps(data: ClusterData, finding: Finding) -> Steps:
    """Return the steps of a finding as they apply to this cluster."""
    return for_this_cluster(data, located_steps(data, finding, finding.steps))


def finished_checks(data: ClusterData, finding: Finding) -> Steps:
    """Return the checks of a finding as they apply to this cluster.

    A check that uses a value which the steps replace would fail although all is well, so the status is shown instead.
    """
    replaced: set[str | None] = set()
    for step in finding.steps:
        for action in step.actions:
            if action.verb is not Verb.SET_PARAMETER:
                continue
            if action.resource and action.name:
                parameters = parameters_of(data, action.resource) or {}
                replaced.add(parameters.get(action.name))
    checks = (status_check(data) if _uses_any(check, replaced) else check for check in finding.checks)
    return for_this_cluster(data, located_steps(data, finding, tuple(dict.fromkeys(checks))))


def _uses_any(step: Step, values: Collection[str | None]) -> bool:
    """Say whether a command was filled in with one of the values, also as an address with a prefix or as a directory."""
    used = (value for each in step.commands if isinstance(each, CommandTemplate) for value in each.values.values())
    return any(f"{word}/".startswith(f"{value}/") for word in used for value in values if value)


def located_steps(data: ClusterData, finding: Finding, steps: Steps) -> Steps:
    """Return steps with the subject and the nodes of a finding, where they have none."""
    nodes = _default_nodes(data, finding) or None
    subject = finding.resource or finding.node
    located = (replace(step.by_default_on(nodes), subject=step.subject or subject) for step in steps)
    return tuple(where_mounted(data, step, finding.resource) for step in located)


def _default_nodes(data: ClusterData, finding: Finding) -> list[str]:
    """Return where a command runs that names no machine.  The node of a finding on fencing is only its target."""
    if finding.claim.topic is Topic.FENCING:
        return []
    resource = finding.resource and base_name(finding.resource)
    failed = set()
    for record in filter(None, (failure_record(data, fact_id) for fact_id in finding.claim.facts)):
        # A finding on a recurring fault also has the facts of earlier incidents.
        is_due = record.is_current or record.fact.id in finding.claim.failures
        if is_due and record.fact.resource == resource:
            failed.add(record.fact.node)
    failed_nodes = sorted(node for node in failed if node)
    if failed_nodes:
        return failed_nodes
    return [finding.node] if finding.node else []
