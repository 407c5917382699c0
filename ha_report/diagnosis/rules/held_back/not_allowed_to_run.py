"""Resources that do not run although nothing failed: the configuration, an administrator or a missing quorum prevents it.

Sources: Pacemaker Explained, on target-role, is-managed, maintenance-mode, standby and constraints.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import ConstraintEdge, constraints_on, is_linked
from ha_report.cluster.config.lookups import is_user_service
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Evidence, base_name
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.common.phrases import listed
from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.advice import (
    constraints_of,
    fence_devices_now,
    fencing_history,
    show_configuration,
    show_scores,
)
from ha_report.diagnosis.advice.missing_votes import steps_to_start_other_nodes
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.stalled_operations import stalled_notification
from ha_report.diagnosis.findings.state_clauses import not_started_clause, stopped_clause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.reason_chain.obstacles import Obstacles, is_held_by_setting, outage_chains
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.held_back.bans import (
    drbd_constraint_findings,
    failure_ban_findings,
    leftover_constraint_findings,
    no_allowed_node_findings,
    unplaced_constraint_findings,
)
from ha_report.diagnosis.rules.held_back.failed_probes import failed_probe_findings
from ha_report.diagnosis.rules.held_back.inactive_cluster import (
    all_standby_findings,
    cluster_stopped_findings,
    failed_resources_without_quorum,
    no_quorum_findings,
    stop_all_findings,
)
from ha_report.diagnosis.rules.held_back.missing_resources import (
    counted_as_disabled,
    counted_as_disabled_findings,
    hidden_resource_findings,
    missing_replica_findings,
    rollback_findings,
)
from ha_report.diagnosis.rules.held_back.no_members import no_member_findings
from ha_report.diagnosis.rules.held_back.not_running import not_running_findings
from ha_report.diagnosis.rules.held_back.offline_dc import offline_dc_findings
from ha_report.diagnosis.rules.held_back.pinned_groups import pinned_group_findings
from ha_report.diagnosis.rules.held_back.standby_and_maintenance import maintenance_findings, standby_findings
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding
from ha_report.diagnosis.rules.held_back.stopped_by_hand import (
    ManualSetting,
    manual_setting_of,
    unmanaged_running_findings,
)
from ha_report.diagnosis.rules.held_back.stopped_unwatched import unwatched_stop_findings
from ha_report.diagnosis.rules.held_back.tickets_and_promotion import ticket_and_promotion_findings
from ha_report.diagnosis.rules.held_back.unexplained_outages import stop_by_edit
from ha_report.diagnosis.rules.held_back.unfit_spares import unhealthy_node_findings, unpromotable_replica_findings
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.unwatched_stops import lasting_unwatched_stops
from ha_report.history.conflicting_memberships import lacks_quorum_by_split
from ha_report.history.last_state import has_stopped_cluster, is_node_up
from ha_report.history.nodes.idle_nodes import is_idle_outsider
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum
from ha_report.history.nodes.ping_attributes import nodes_without_ping
from ha_report.history.nodes.unnoticed_failed_starts import unnoticed_failed_starts
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.model import Failure
from ha_report.history.periods import history_of
from ha_report.history.remaining_effects import end_of_failures
from ha_report.history.settings.model import CLUSTER_MAINTENANCE, Kind, SettingKey
from ha_report.history.waiting_resources import blocking_roots, waiting_for_disabled
from ha_report.incidents.holds.all_holds import bans_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.reader.status_lines import pcs_no_device_warning, status_line_of, unclean_nodes
from ha_report.placement.cib_at_time import latest_cib, latest_evaluation
from ha_report.placement.reasons.for_all_nodes import root_clauses
from ha_report.placement.reasons.reason import without_dependencies
from ha_report.placement.reasons.without_cib import hidden_banned_resources
from ha_report.results.claim import Basis, Claim, Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Step, commands_in

_KINDS_NOT_ABOUT_SCORES = ("starts", "node-lost", "node-lost-for-good")


@rule("start-refused", topic=Topic.HELD_BACK)
def start_refused(data: ClusterData) -> Iterator[Finding]:
    """Say that resources do not run although nothing failed, and why: standby, maintenance, target-role, a ban, no quorum, a ticket.

    The finding is an error while resources are down for that reason, otherwise a notice.
    """
    cluster_findings = [*cluster_stopped_findings(data), *no_member_findings(data)]
    if cluster_findings:
        yield from cluster_findings
        return
    yield from not_running_findings(data)
    yield from unwatched_stop_findings(data)
    yield from counted_as_disabled_findings(data)
    reported = {*counted_as_disabled(data), *(stop.resource for stop in lasting_unwatched_stops(data))}
    stopped = [
        name for name in _stopped_without_failure(data) if name not in reported and not _fences_last_node(data, name)
    ]
    yield from _held_back_findings(data, stopped)


def _held_back_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Look for what holds resources back, from the widest reason to the narrowest.

    The later searches mostly skip the resources that the earlier ones have explained.
    """
    # Reasons that concern the whole cluster.
    is_split = lacks_quorum_by_split(data)  # another rule reports this, with these resources
    findings: list[Finding] = []
    if not is_split:
        findings += no_quorum_findings(data, stopped, failed_resources_without_quorum(data))
    findings += all_standby_findings(data, stopped)
    findings += stop_all_findings(data, stopped)
    findings += rollback_findings(data, stopped)

    # Standby, maintenance, and resources that were stopped by hand.
    manually_stopped = [name for name in stopped if manual_setting_of(data, name) is not None]
    has_cluster_wide_cause = is_split or any(finding.severity == "error" for finding in findings)
    roots = blocking_roots(data, stopped)
    waiting = [edge.dependent for root in manually_stopped for edge in roots.get(root, ())]
    unexplained = list(dict.fromkeys([*manually_stopped, *waiting])) if has_cluster_wide_cause else stopped
    findings += standby_findings(data)
    findings += maintenance_findings(data, [name for name in unexplained if name not in manually_stopped])
    possibly_banned = hidden_banned_resources(data)
    disabled = []
    for root, dependents in blocking_roots(data, unexplained).items():
        setting = manual_setting_of(data, root)
        if setting is not None:
            disabled.append(_disabled_finding(data, root, setting, dependents))
        else:
            possibly_banned += [root, *(edge.dependent for edge in dependents)]
    findings += _merge_notices(data, disabled)

    yield from _independent_findings(data)

    # Tickets, promotions and bans.
    explained = {finding.resource for finding in (*findings, *disabled)}
    findings += ticket_and_promotion_findings(data, [name for name in unexplained if name not in explained])
    errors = [finding for finding in findings if finding.severity == "error"]
    findings += no_allowed_node_findings(data, possibly_banned, _resources_of(errors))
    explained = {finding.resource for finding in (*findings, *disabled)}
    findings += pinned_group_findings(data, [name for name in possibly_banned if name not in _resources_of(findings)])
    findings += failed_probe_findings(data, [name for name in unexplained if name not in explained])
    findings += leftover_constraint_findings(data, explained)
    findings += unplaced_constraint_findings(data, explained)
    findings += failure_ban_findings(data)
    yield from (*findings, *drbd_constraint_findings(data, findings))

    if not is_split:
        yield from _fallback_findings(data, stopped, findings)


def _independent_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield the findings that neither depend on the others of this rule, nor rule any of them out."""
    yield from _intended_stop_findings(data)
    yield from unmanaged_running_findings(data)
    yield from missing_replica_findings(data)
    yield from unpromotable_replica_findings(data)
    yield from unhealthy_node_findings(data)
    yield from hidden_resource_findings(data)


def _fallback_findings(data: ClusterData, stopped: list[str], findings: list[Finding]) -> Iterator[Finding]:
    """Report the stopped resources if `findings` are about no resource, or are only notices."""
    about_resources = [finding for finding in findings if finding.resource]
    if not about_resources:
        yield from _notification_findings(data, stopped) or _unexplained_stop_findings(data, stopped)
    elif all(finding.severity == "notice" for finding in about_resources):
        # A notice on another resource, such as a disabled one, does not say what these wait for.
        noticed = {finding.resource for finding in findings} | _resources_of(findings)
        yield from _notification_findings(data, [name for name in stopped if name not in noticed])


def _resources_of(findings: list[Finding]) -> set[str]:
    names: set[str] = set()
    for finding in findings:
        names.update(finding.claim.resources)
    return names


def _fences_last_node(data: ClusterData, name: str) -> bool:
    """Say whether a fence device is banned from the only node that is left, as the one that fences it usually is."""
    online = [node.name for node in data.nodes if not node.is_offline]
    present = present_state(data)
    is_one_node_left = len(online) == 1 and len(data.nodes) > 1
    if not is_one_node_left or name not in present.fence_devices_down or len(fence_devices(data)) <= 1:
        return False
    banned_from = [ban.node for ban in bans_of(data, name) if ban.is_constraint]
    return banned_from == online


def _stopped_without_failure(data: ClusterData) -> list[str]:
    """Return the resources that are known to be down without a failure that explains it, fence devices last."""
    present = present_state(data)
    if not present.stopped:
        return []
    failed = {failure.resource for failure in _unresolved_failures(data) if not failure.is_probe}
    # A failure is not the reason if a setting would keep the resource down anyway.
    failed = {name for name in failed if is_blocked_by_lost_quorum(data) or not is_held_by_setting(data, name)}
    failed = {name for name in failed if not _is_left_stopped(data, name)}
    failed.update(name for name, _ in unnoticed_failed_starts(data))
    names = [name for name in present.stopped if name not in failed and present.is_stopped(name)]
    unintended = (name for name in names if name not in present.stopped_as_configured)
    return sorted(unintended, key=lambda name: not is_user_service(data, name))


def _unresolved_failures(data: ClusterData) -> list[Failure]:
    """Return the latest failure of each resource on each node, unless the resource has recovered from that failure."""
    latest = {(failure.resource, failure.node, failure.is_probe): failure for failure in failures(data)}
    return [failure for failure in latest.values() if end_of_failures(data, [failure]) is None]


def _is_left_stopped(data: ClusterData, name: str) -> bool:
    """Say whether the settings keep the cluster from trying to start the primitive `name`, where no CIB tells.

    That is so if `name` is unmanaged or in maintenance, waits for a disabled resource, or is that disabled resource.
    """
    if latest_cib(data):
        return False
    settings, waiting = present_state(data).settings, waiting_for_disabled(data)
    is_unmanaged = settings.is_on(SettingKey(Kind.UNMANAGED, name)) or settings.is_on(CLUSTER_MAINTENANCE)
    return is_unmanaged or name in waiting or name in waiting.values()


def _intended_stop_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a notice for each schedule or ticket that intentionally keeps resources stopped."""
    present = present_state(data)
    roots = {name: next(without_dependencies(reason)) for name, reason in present.stopped_as_configured.items()}
    stopped = (name for name in roots if present.is_down(name))
    for names in grouped(stopped, lambda name: roots[name].element).values():
        root, state = roots[names[0]], latest_evaluation(data)
        file = state.file if state else ""
        trouble = trouble_of_state(TroubleKind.REFUSED_START)
        offer = state_cause(
            Phrase(
                "{state} as configured: {why}",
                state=stopped_clause(data, names, listed(names, 3)),
                why=next(iter(root_clauses([root])), root.text),
            ),
            CERTAIN,
            Phrase("The constraint is {id}.", id=root.element) if root.element else "",
        )
        draft = Finding(
            severity="notice",
            evidence=Obstacles(file, (root,), is_after_failure=False).proof(data),
            claim=Claim(resources=tuple(names), depth=Depth.ADVICE),
        )
        yield decided_finding(data, trouble, draft, offer)


def _merge_notices(data: ClusterData, disabled: list[Finding]) -> list[Finding]:
    """Merge the notices about disabled resources into one, leaving errors separate."""
    notices = [finding for finding in disabled if finding.severity == "notice"]
    if len(notices) <= 1:
        return disabled
    names = tuple(name for finding in notices for name in finding.claim.resources)
    commands = commands_in(step for finding in notices for step in finding.steps)
    trouble = trouble_of_refusal(data, names)
    offer = state_cause(
        Phrase("{state} because target-role is Stopped", state=stopped_clause(data, names)),
        CERTAIN,
        Phrase("An administrator stopped them."),
    )
    draft = Finding(
        severity="notice",
        evidence=tuple(line for finding in notices for line in finding.evidence),
        claim=Claim(resources=names),
        steps=(Step.run(Phrase("Start the resources that should be running:"), *commands),),
    )
    return [*(finding for finding in disabled if finding not in notices), decided_finding(data, trouble, draft, offer)]


def _disabled_finding(data: ClusterData, name: str, setting: ManualSetting, edges: list[ConstraintEdge]) -> Finding:
    """Return the finding about a disabled resource: an error if others wait for it, or if nothing else runs."""
    dependents = [edge for edge in edges if manual_setting_of(data, edge.dependent) is None]
    names = [name, *(edge.dependent for edge in edges)]
    evidence = setting.evidence + status_line_of(data, name, "topped")  # "Stopped" or "stopped"
    if dependents:
        constraints = [(edge.constraint, edge.dependent) for edge in dependents if edge.constraint]
        sentences = [Phrase("{name} is disabled: {why}.", name=name, why=setting.why)]
        for constraint, dependent in constraints:
            words = {"constraint": constraint.id or constraint.text, "resource": dependent}
            sentences.append(Phrase("The constraint {constraint} keeps {resource} from starting without it.", **words))
        why, cause = Phrase("{name}, which must run first, is disabled", name=name), Phrase.joined(sentences)
        if constraints and not any(is_linked(data, "order", edge.dependent, name) for edge in dependents):
            why = Phrase("a colocation requires {name}, which is disabled", name=name)
        evidence += quotes(data, [constraint.source for constraint, _ in constraints])
        return not_started_finding(data, [edge.dependent for edge in dependents], why, cause, evidence, setting.remedy)
    service_names = {
        base_name(instance.id) for instance in data.resources if is_user_service(data, base_name(instance.id))
    }
    node_states = {node.state for node in data.nodes}
    is_all_in_maintenance = node_states == {"maintenance"}  # then the finding on the maintenance matters more
    are_all_services_stopped = service_names <= set(present_state(data).stopped)
    if not setting.is_disabled or (are_all_services_stopped and not is_all_in_maintenance):
        return not_started_finding(data, names, setting.why, "", evidence, setting.remedy)
    trouble = trouble_of_refusal(data, names)
    offer = state_cause(
        Phrase("{state} because {why}", state=stopped_clause(data, names), why=setting.why),
        CERTAIN,
        Phrase("An administrator stopped it."),
    )
    draft = Finding(
        severity="notice",
        evidence=evidence,
        claim=Claim(resources=tuple(names)),
        steps=setting.remedy,
    )
    return decided_finding(data, trouble, draft, offer)


def _notification_findings(data: ClusterData, stopped: list[str]) -> list[Finding]:
    if not (stopped and replicated_resources(data)):
        return []
    finding = stalled_notification(data, stopped)
    return [finding] if finding else []


def _unexplained_stop_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Report the stopped resources without a known reason: what the scheduler logs, or that nothing runs at all."""
    refused: list[Finding] = []
    for name in stopped:
        refused += _no_eligible_node_findings(data, name)
    if without_dc := list(offline_dc_findings(data, stopped)):
        yield from without_dc
        return
    # Any failure that is not over may be the reason, unless the status gives another.
    unresolved = _unresolved_failures(data) if stopped else []
    may_follow_failure = unresolved and not status_line_of(data, stopped[0], "LOCKED")
    if refused and not unresolved:
        yield from refused
    if refused or may_follow_failure or pcs_no_device_warning(data) or any(nodes_without_ping(data)):
        return
    stopped = [name for name in stopped if not (history_of(data).disabled_or_removed(name) or stop_by_edit(data, name))]
    if not stopped or not any(is_node_up(data, node.name) for node in data.nodes):
        return
    unclean = [node.name for node in unclean_nodes(data)]
    if unclean:
        yield _waiting_for_fencing_finding(data, stopped, unclean)
    else:
        yield _bare_stop_finding(data, stopped)


def _bare_stop_finding(data: ClusterData, stopped: list[str]) -> Finding:
    """Return the finding that resources are stopped, with whatever hints the status has."""
    are_all_stopped = {base_name(instance.id) for instance in data.resources} == set(stopped)
    summary = stopped_clause(data, stopped)
    if are_all_stopped and len(stopped) > 1:
        summary = Phrase("Nothing is running: {state}", state=summary)
    clause = summary if failures(data) else Phrase("{what}, though no operation is listed as failed", what=summary)
    shown = status_line_of(data, stopped[0], "topped")  # "Stopped" or "stopped"
    offers = (
        state_cause(clause, LIKELY, hint, basis=Basis.NONE)._replace(evidence=(*shown, *lines))
        for hint, lines in _status_hints(data, stopped[0])
    )
    trouble = trouble_of_refusal(data, stopped)
    draft = Finding(
        severity="error" if are_all_stopped else "warning",
        claim=Claim(resources=tuple(stopped), depth=Depth.STATE),
        steps=(
            Step.search(
                Phrase("Check the configuration and each node's score:"), *show_configuration(data), show_scores(data)
            ),
        ),
    )
    return decided_finding(data, trouble, draft, *offers)


def _status_hints(data: ClusterData, resource: str) -> Iterator[tuple[Phrase, tuple[Evidence, ...]]]:
    """Yield each possible reason from the status alone, with its line: a shutdown lock or a revoked ticket."""
    if lines := status_line_of(data, resource, "LOCKED"):
        yield Phrase("It is locked to a node that was shut down (shutdown-lock), until that node is back."), lines
    if lines := status_line_of(data, "", ":", "revoked"):
        yield (
            Phrase("A ticket is revoked. Resources that depend on a ticket run only at the site that holds it."),
            lines,
        )
    yield (
        Phrase(
            "ha-report found no reason in these files. Look for the reason in the configuration and the scheduler's scores."
        ),
        (),
    )


def _waiting_for_fencing_finding(data: ClusterData, stopped: list[str], unclean: list[str]) -> Finding:
    """Return the finding that resources cannot start until the unclean nodes are fenced, or have joined."""
    if all(is_idle_outsider(data, node) for node in unclean):
        why = Phrase("the cluster is waiting until it has seen {nodes}", nodes=listed(unclean))
        cause = Phrase("It starts nothing while it does not know what a node runs.")
        stopped_nodes = [node for node in unclean if has_stopped_cluster(data, node)]
        steps = steps_to_start_other_nodes(data, stopped_nodes) if stopped_nodes else ()
        proof = status_line_of(data, unclean[0], "UNCLEAN")
        return not_started_finding(data, stopped, why, cause, proof, steps, confidence=LIKELY)
    return not_started_finding(
        data,
        stopped,
        Phrase("{nodes} must be fenced first", nodes=listed(unclean)),
        Phrase(
            "The cluster does not know what is still running there, so it starts nothing that needs fencing. If this"
            " persists, either fencing is failing or no fence device is configured."
        ),
        status_line_of(data, unclean[0], "UNCLEAN"),
        (
            Step.search(
                Phrase("Check which devices can fence the node, and what failed:"),
                fence_devices_now(data),
                fencing_history(data),
            ),
        ),
        confidence=LIKELY,
    )


def _no_eligible_node_findings(data: ClusterData, name: str) -> Iterator[Finding]:
    """Report a stopped resource for which the scheduler reports only that no node may run it."""
    events = [event for event in events_of(data, "cannot-run") if event.resource and base_name(event.resource) == name]
    if not events or any(link.kind in _KINDS_NOT_ABOUT_SCORES for link in outage_chains(data).get(name, ())):
        return
    related_constraints = constraints_on(data, name)
    if related_constraints:
        cause = Phrase(
            "These constraints refer to it: {constraints}.",
            constraints=listed(constraint.id or constraint.text for constraint in related_constraints),
        )
    else:
        cause = Phrase("Utilization, or constraints of the resources that it depends on, may exclude every node.")
    offer = state_cause(
        confidence=LIKELY if related_constraints else POSSIBLE,
        headline=with_reason(not_started_clause(data, [name]), Phrase("no node is eligible to run it")),
        details=cause,
    )
    trouble = trouble_of_refusal(data, [name], time_us=events[-1].time_us)
    draft = Finding(
        severity="warning",
        evidence=quotes(data, [events[-1], *(constraint.source for constraint in related_constraints[:6])]),
        steps=(
            Step.by_hand(
                Phrase("Check each node's score, and which constraint sets it. Then change that constraint:"),
                show_scores(data),
                constraints_of(data, name),
            ),
        ),
        references=("Pacemaker Explained: location constraints, rules, utilization",),
    )
    yield decided_finding(data, trouble, draft, offer)
