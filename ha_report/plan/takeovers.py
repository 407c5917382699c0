"""Warns on the step after which an asynchronous replica replaces a primary that is gone."""

from collections.abc import Collection
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.asynchronous import is_asynchronous
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import latest_primary
from ha_report.incidents.present_state import present_state
from ha_report.results.step import Purpose, Step, Steps


def with_takeovers_warned_of(data: ClusterData, steps: Steps) -> Steps:
    """Return the rehearsed `steps`, with a warning on each that lets an asynchronous replica take over."""
    present = present_state(data)
    for resource in replicated_resources(data):
        primary = latest_primary(data, resource)
        if primary is None or resource not in present.unintended_outages:
            continue
        running = [node for node in present.location(resource).running if node != primary]
        if replicas := [node for node in running if is_asynchronous(data, resource, node)]:
            steps = tuple(_warned(data, step, resource, primary, replicas) for step in steps)
    return steps


def _warned(data: ClusterData, step: Step, resource: str, primary: str, replicas: Collection[str]) -> Step:
    """Return `step` with the warning on each of its choices that leads to the takeover."""
    alternatives = tuple(_warned(data, each, resource, primary, replicas) for each in step.alternatives)
    commands = step.commands
    if _leads_to_takeover(step, name_and_parent_names(data, resource), primary, replicas):
        warning = Phrase(
            "{resource} replicates to {nodes} asynchronously, so the last writes on {primary} may be lost.",
            resource=resource,
            nodes=listed(replicas),
            primary=primary,
        )
        commands = tuple(each if each.action.only_reads else each.with_warning(warning) for each in commands)
    return replace(step, commands=commands, alternatives=alternatives)


def _leads_to_takeover(step: Step, names: Collection[str], primary: str, replicas: Collection[str]) -> bool:
    """Say whether one of `replicas` is promoted after `step`.

    Without a prediction, that is expected once the `primary` counts as fenced, or a replica's node is opened.
    """
    if step.outcome:
        promotions = (each for each in step.outcome.transitions if each.kind == "promote" and each.resource in names)
        if any(node in replicas for promotion in promotions for node in promotion.nodes):
            return True
    if any(action.settles_fencing and action.node == primary for action in step.actions):
        return True
    if step.outcome or step.purpose is not Purpose.RESTORE:
        return False
    openings = (action for action in step.actions if action.resumes and action.resource in (None, *names))
    return any(action.node in replicas for action in openings)
