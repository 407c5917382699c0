"""Says which findings keep a service down, which explain others, and whether another node would escape them.

A finding "lasts" if it is current (`is_current`), and is "explained" if it names a cause
(`basis.names_cause`). `claim.outages` are the resources that are still down because of it. The topic HELD_BACK means
that nothing failed, but the cluster does not start or manage a resource, as under a ban.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, ONE_MOMENT, SETTLED
from ha_report.common.phrases import abbreviated_list
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.facts.all_facts import fact_with_id, facts_of_resource
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import Operation
from ha_report.incidents.claim_subjects import affected_resources, explained_failures
from ha_report.incidents.failure_records import explained_records, failure_records
from ha_report.incidents.holds.all_holds import failure_bans_of
from ha_report.incidents.present_state import present_state
from ha_report.plan.procedures import clean_ups_of, distinct, repairs_of, resumes, without_searches
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.step import StepKind

_DATA_AGENTS = lazy_compile(  # agents of storage and databases (resource-agents, drbd-utils, PAF, SAPHanaSR)
    r"filesystem|lvm|zfs|raid|drbd|crypt|iscsi|nfs|sql|oracle|db2|galera|mariadb|redis|sap|sybase|informix|slapd|virtualdomain",
    re.IGNORECASE,
)


def resources_held_by(data: ClusterData, finding: Finding) -> set[str]:
    """Return the resources that cannot come back without the steps of `finding`.

    - If the finding is an obstacle (see `is_obstacle`): its outages, and all other resources that it affects.
    - Otherwise, if it is explained: its outages.
    - Otherwise: none.
    """
    if is_obstacle(finding):
        return {*finding.claim.outages, *affected_resources(data, finding)}
    return set(finding.claim.outages) if finding.basis.names_cause else set()


def is_obstacle(finding: Finding) -> bool:
    """Say whether `finding` lasts and has steps that restore a service.  A mere notice of a setting does not count."""
    claim = finding.claim
    is_notice = claim.topic is Topic.HELD_BACK and finding.severity != "error"
    if not finding.is_current or (is_notice and not claim.outages):
        return False
    return finding.restores_service


def with_same_clean_ups(causes: Sequence[Finding], findings: Iterable[Finding]) -> list[Finding]:
    """Return `causes` and the lasting `findings` that share a clean-up with one, and so need repair first."""
    clean_ups = {*clean_ups_of(finding) for finding in causes}
    lasting = (each for each in findings if each.is_current)
    return distinct([*causes, *(each for each in lasting if not clean_ups.isdisjoint(clean_ups_of(each)))])


def with_shared_causes(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Yield `findings`, dropping from an unexplained one the steps that another finding makes needless.

    For example, web's monitor fails for no known reason, and its restart then fails because a file is missing. The
    reader need not search for the cause of the first failure. An unexplained finding is changed as follows:
    1. If it is on a failed monitor, and an explained finding of another kind keeps that resource down, it loses its
       search for the cause. If it needs only a clean-up, it keeps just its cautions and the steps with actions.
    2. Otherwise, if another finding explains a failure of the same resource, it loses only its search.
    """
    known = [each for each in findings if each.basis.names_cause]
    explained = {*each.resources for each in known if each.claim.failures}
    kept_down = {*each.claim.outages for each in known if not _is_failed_monitor(data, each)}
    for finding in findings:
        is_superseded = finding.resource in kept_down and _is_failed_monitor(data, finding)
        is_explained_elsewhere = is_superseded or finding.resource in explained
        if finding.basis.names_cause or not is_explained_elsewhere:
            yield finding
        elif is_superseded and _needs_only_clean_up(data, finding):
            steps = (step for step in finding.steps if step.actions or step.kind is StepKind.CAUTION)
            yield finding._replace(steps=tuple(steps))
        else:
            yield without_searches(finding)


def _is_failed_monitor(data: ClusterData, finding: Finding) -> bool:
    return {fact_with_id(data, each).operation for each in finding.claim.failures} == {Operation.MONITOR}


def _needs_only_clean_up(data: ClusterData, finding: Finding) -> bool:
    """Say whether the manual steps of `finding` can go: no repair command follows, and no replica is at stake."""
    only_resumes = all(resumes(step) for step in repairs_of(finding) if step.actions)
    return only_resumes and finding.resource not in replicated_resources(data)


def spares_node(data: ClusterData, finding: Finding, node: str) -> bool:
    """Say whether the failures of `finding` have left the resource stopped, but free to start on `node`.

    Unlike `is_fault_of_other_nodes`, this looks at the present state: the resource must be proved to run nowhere, and
    must have no current failure on `node`, even one of another finding.
    """
    failures = explained_failures(data, finding)
    if not failures or node in finding.claim.repair.faulty_nodes:
        return False
    first = failures[0]
    is_fatal = first.rc == OcfRc.NOT_CONFIGURED  # this bans the resource from all nodes
    if is_fatal or first.operation in ("demote", "promote"):
        return False
    has_failed_there = any(record.is_current for record in failure_records(data, first.resource, node))
    return present_state(data).location(first.resource).nowhere and not has_failed_there


def needs_no_repair(data: ClusterData, finding: Finding) -> bool:
    """Say whether `finding` is only on failed monitors, with nothing known that would fail the next start."""
    failures = explained_failures(data, finding)
    if not failures or finding.resource in replicated_resources(data):
        return False
    if any(failure.operation != "monitor" or failure.is_probe for failure in failures):
        return False
    return all(resumes(step) or step.kind is StepKind.SEARCH for step in repairs_of(finding))


def was_restarted_in_place(data: ClusterData, finding: Finding) -> bool:
    """Say whether the cluster restarted the resource on the same node after each failure in `finding`, with no ban."""
    if not needs_no_repair(data, finding):
        return False
    for record in explained_records(data, finding):
        is_banned = any(ban.node == record.fact.node for ban in failure_bans_of(data, str(record.fact.resource)))
        if is_banned or not record.was_restarted:
            return False
    return True


def had_restarted_well(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether `resource` last ran on `node` after a recent restart, and only failed monitors are on record there.

    It has not restarted well, whatever the agent returned, if its first monitor found it dead, if none of its recent runs
    there lasted, or if it has since died on another node too.
    """
    records = [each for each in failure_records(data, resource, node) if each.is_on_record]
    runs = [run for run in facts_of_resource(data, resource, FactKind.RAN) if run.node == node]
    if not (records and runs) or any(each.fact.operation is not Operation.MONITOR for each in records):
        return False
    started_us, failed_us = runs[-1].begin.latest_us, records[-1].fact.span[1]
    if started_us is None or not ONE_MOMENT < failed_us - started_us <= CAUSE_TO_EFFECT:
        return False
    monitors = (each.fact for each in failure_records(data, resource) if each.fact.operation is Operation.MONITOR)
    if any(monitor.node != node and monitor.span[0] > started_us for monitor in monitors):
        return False
    recent = (run.span for run in runs if run.span[1] >= failed_us - CAUSE_TO_EFFECT)
    has_lasted = any(end_us - begin_us >= SETTLED for begin_us, end_us in recent)
    return has_lasted and any(each.fact.span[0] <= started_us for each in records)


def is_fault_of_other_nodes(data: ClusterData, finding: Finding, node: str) -> bool:
    """Say whether the failures of `finding` ban the resource only from nodes other than `node`.

    Each must be a start or a recurring monitor on another known node, with any result but "not configured", which bans
    the resource everywhere. The finding must also not list `node` among the nodes that have the fault.
    """
    failures = explained_failures(data, finding)
    if not failures or node in finding.claim.repair.faulty_nodes:
        return False
    for failure in failures:
        is_local = failure.operation in ("start", "monitor") and failure.rc != OcfRc.NOT_CONFIGURED
        if not is_local or failure.is_probe or failure.node in (None, node):
            return False
    return True


def is_lasting_loss(finding: Finding) -> bool:
    """Say whether a finding is about nodes that have left, and are not back."""
    return finding.claim.topic is Topic.LOST_NODE and finding.is_current


def lost_nodes_of(finding: Finding) -> list[str]:
    """Return the nodes that a finding on a loss is about."""
    return [node for node in (finding.node, *finding.claim.nodes) if node]


def is_given_up(data: ClusterData, finding: Finding) -> bool:
    """Say whether the cluster carries on without the lost nodes of `finding`, awaiting neither votes nor fencing."""
    claim = finding.claim
    if not is_lasting_loss(finding) or claim.failures or claim.scope.includes_quorum or data.cluster.quorum is False:
        return False
    offline = {node.name for node in data.nodes if node.is_offline and not node.is_unclean}
    nodes = lost_nodes_of(finding)
    return bool(nodes) and offline.issuperset(nodes)


def damaged_data_warnings(data: ClusterData, bypassed: Collection[Finding]) -> list[str]:
    """Return a warning for each stopped resource of the `bypassed` findings that may hold data.

    Damaged data would follow the resource to another node.
    """
    warnings: list[str] = []
    for finding in bypassed:
        if was_restarted_in_place(data, finding):
            continue
        failures = explained_failures(data, finding)
        if not failures or not present_state(data).location(failures[0].resource).nowhere:
            continue
        agent = failures[0].agent_type
        if agent is None or _DATA_AGENTS.search(agent):
            resource = abbreviated_list([failures[0].resource, *finding.claim.alike])
            warnings.append(Phrase("Start {resource} on another node only if its data is intact.", resource=resource))
    return warnings
