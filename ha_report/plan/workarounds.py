"""Finds the way that brings a failed resource back without a repair."""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import base_name
from ha_report.knowledge.actions import Verb
from ha_report.plan.obstacles import Doubt, Removals
from ha_report.plan.outcomes import with_outcomes
from ha_report.plan.starting_state import certain_state, down_services
from ha_report.plan.ways import WayFinder
from ha_report.results.finding import Finding
from ha_report.results.step import StepKind, Steps

_OPENING_VERBS = (Verb.CLEAR_BANS, Verb.SET_NODE_ATTRIBUTE, Verb.DELETE_TRANSIENT_ATTRIBUTE)


def workaround_for(data: ClusterData, finding: Finding, findings: Sequence[Finding]) -> Steps:
    """Return the best way for the service of a finding if it only opens another node to it, and otherwise nothing."""
    resource = base_name(finding.resource or "")
    resources = next((each.resources for each in down_services(data) if resource in each.resources), ())
    finder = WayFinder(data, Removals(data, findings, ()), certain_state(data), resources, [finding])
    way = finder.best_proven() or finder.best_unproven()
    if way is None or way.doubt is not Doubt.NONE:
        return ()
    if any(action.verb not in _OPENING_VERBS for step in way.steps for action in step.actions):
        return ()
    warned = with_outcomes(data, way.steps)  # other findings' steps may come first, so nothing is promised
    return tuple(replace(step, kind=StepKind.WORKAROUND, subject=finding.resource, outcome=None) for step in warned)
