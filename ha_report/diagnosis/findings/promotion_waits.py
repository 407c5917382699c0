"""Builds the finding that no copy may be promoted, with the node that the agent waits for."""

from collections.abc import Iterator, Sequence
from itertools import chain

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import GALERA, PGSQL
from ha_report.copies.bootstrap import awaited_nodes
from ha_report.copies.copy_sentences import copy_label
from ha_report.copies.model import Copy
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import copy_proof, erased_primary, latest_primary, only_current_copy, refused_copies
from ha_report.diagnosis.advice import (
    clean_up_step,
    cleanup,
    end_standby_step,
    start_cluster,
    unlock_postgresql,
    watch_attributes,
)
from ha_report.diagnosis.advice.repair_by_hand import keep_only_copy, steps_after_erasure
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.causes.decide import cause_from_evidence
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.state_clauses import unpromoted_clause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.reason_chain.obstacles import promotion_obstacles
from ha_report.evidence.troubles.from_replicas import trouble_of_replica
from ha_report.facts.model import FactKind
from ha_report.facts.of_failures import failure_ids
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.history.settings.folds import is_put_in_standby
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN
from ha_report.logs.reader.status_lines import status_lines_with_marks
from ha_report.results.claim import Claim, Repair
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step


def wait_finding(data: ClusterData, resource: str, dependents: Sequence[str]) -> Finding | None:
    """Return why the agent promotes no copy, if the state of the copies explains that."""
    if nodes := awaited_nodes(data, resource):
        return _bootstrap_finding(data, [resource, *dependents], nodes)
    refused, former = refused_copies(data, resource), former_primary(data, resource)
    if not refused or former is None:
        return None
    copy = refused[0]
    lag = _lag_cause(data, resource, copy)
    draft = Finding(
        wording=FindingWording(parts=tuple(_lag_parts(data, copy, lag))),
        evidence=copy_proof(data, copy),
        steps=(*_steps_for_primary(data, resource, former), *_steps_to_follow(copy, lag)),
        claim=Claim(repair=Repair(awaited_failures=_recorded_failure(data, resource, former))),
    )
    return refusal_finding(data, [resource, *dependents], copy, draft)


def former_primary(data: ClusterData, resource: str) -> str | None:
    """Return the node whose data the refused copies lack."""
    node = latest_primary(data, resource)
    return None if any(copy.node == node for copy in refused_copies(data, resource)) else node


def refusal_finding(data: ClusterData, names: Sequence[str], copy: Copy, draft: Finding) -> Finding:
    """Return the finding that a stale copy may not take over.  `names` are its resource and those that wait for it."""
    resource = names[0]
    offer = state_cause(
        Phrase(
            "{state}: {node} is out of sync ({sync}), so it may not take over",
            state=unpromoted_clause(data, resource),
            node=copy.node,
            sync=copy_label(data, copy),
        ),
        CERTAIN,
        Phrase(
            "The agent refuses on purpose: {node|the former primary} may have changes that were not replicated.",
            node=former_primary(data, resource),
        ),
    )
    return _unpromoted_finding(data, names, copy.node, draft, offer)


def _bootstrap_finding(data: ClusterData, names: Sequence[str], nodes: Sequence[str]) -> Finding:
    resource = names[0]
    offer = state_cause(
        Phrase(
            "{state}: its agent is waiting for the last commit of {nodes} before it bootstraps Galera",
            state=unpromoted_clause(data, resource),
            nodes=listed(nodes),
        ),
        CERTAIN,
        Phrase(
            "The node with the newest data must start first, and no running copy is marked safe to bootstrap. So each must"
            " report, but {resource} is not running on {nodes}.",
            resource=resource,
            nodes=listed(nodes),
        ),
    )
    draft = Finding(
        evidence=status_lines_with_marks(data, "", GALERA.position.format(resource)),
        steps=tuple(chain(*dict.fromkeys(tuple(steps_to_bring_back(data, resource, node)) for node in nodes))),
        claim=Claim(
            repair=Repair(awaited_failures=tuple(chain(*(_recorded_failure(data, resource, node) for node in nodes))))
        ),
    )
    return _unpromoted_finding(data, names, None, draft, offer)


def _unpromoted_finding(
    data: ClusterData, names: Sequence[str], node: str | None, draft: Finding, offer: Cause
) -> Finding:
    outages = present_state(data).facts_of_resource(names[0], FactKind.NOT_PROMOTED)
    since_us = outages[-1].span[0] if outages and outages[-1].time_us else None
    trouble = trouble_of_refusal(data, names, node=node, time_us=since_us or None)
    draft = draft._replace(
        checks=(Step.run(Phrase("Check that one instance is promoted:"), watch_attributes(data)),),
        claim=Claim(resources=tuple(names), repair=Repair(awaited_failures=draft.claim.repair.awaited_failures)),
    )
    return decided_finding(data, trouble, draft, offer)


def _steps_for_primary(data: ClusterData, resource: str, former: str) -> Iterator[Step]:
    if erased_primary(data, resource):
        yield from steps_after_erasure(data, resource, former)
        return
    steps = tuple(steps_to_bring_back(data, resource, former))
    yield from steps
    if any(step.key == keep_only_copy(former).key for step in steps):  # which forbids the same
        return
    yield Step.caution(
        Phrase(
            "Do not force a promotion unless {former} is lost for good: what only {former} has would be lost.",
            former=former,
        )
    )


def steps_to_bring_back(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield the steps that let the cluster run a resource on a node again."""
    steps: list[Step] = []
    if not is_node_up(data, node):
        sentence = Phrase("Switch {node} on if it is off, and start the cluster there:", node=node)
        steps.append(Step.run(sentence, start_cluster(data).on(node)))
    if is_put_in_standby(data, node):
        steps.append(end_standby_step(data, node))
    if _recorded_failure(data, resource, node):
        steps.append(clean_up_step(cleanup(data, resource, node)))
    if not steps and (blocking := promotion_obstacles(data, resource)):
        steps += blocking.remedy(data)
    if replicated_resources(data)[resource] is PGSQL and only_current_copy(data, resource) == node:
        yield from unlock_postgresql(data, resource, node)
    yield from steps


def _lag_cause(data: ClusterData, resource: str, copy: Copy) -> Cause | None:
    if not copy.since_us:
        return None
    cause = cause_from_evidence(data, trouble_of_replica(data, resource, copy.node, copy.since_us, lasts=False))
    return cause if cause.basis.names_cause and cause.confidence == CERTAIN else None


def _steps_to_follow(copy: Copy, cause: Cause | None) -> Iterator[Step]:
    """Yield a reminder that the return of the primary does not repair the replication."""
    if cause:
        yield Step(
            Phrase(
                "Once the primary is back, check that {node} follows it. If it does not, fix what stopped it: {why}.",
                node=copy.node,
                why=cause.clause,
            )
        )


def _lag_parts(data: ClusterData, copy: Copy, cause: Cause | None) -> Iterator[Part]:
    """Yield why a refused copy had fallen behind."""
    if cause:
        sentence = Phrase("{node} had stopped following because {why}.", node=copy.node, why=cause.clause)
        yield Part(Aspect.CAUSE, sentence, quotes(data, [cause.message.source] if cause.message else cause.sources))


def _recorded_failure(data: ClusterData, resource: str, node: str) -> tuple[str, ...]:
    """Return the id of the last failure on a node that the cluster still records, if there is one."""
    recorded = [failure for failure in failures_at(data, resource, node) if not is_cleaned_up(data, failure)]
    return failure_ids(data, recorded[-1:])
