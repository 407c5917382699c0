"""Finds out why a resource is not started: it needs a ticket or a promoted instance.

Sources: Pacemaker Explained, on ticket constraints and promotion scores; crm_ticket(8), crm_attribute(8).
"""

import re
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import (
    DRBD_CONSTRAINT_PREFIX,
    MINUS_INFINITY,
    constraint_edges,
    constraints,
    constraints_on,
    is_for_promoted_role,
    name_and_parent_names,
)
from ha_report.cluster.config.lookups import configurations, is_promotable, parents_of, primitives_in
from ha_report.cluster.config.promotion_support import cannot_be_promoted
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import PROMOTED, UNPROMOTED, ResourceState, base_name
from ha_report.common.phrases import listed
from ha_report.common.reasons import with_reason
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import HANA
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import only_current_copy, refused_copies
from ha_report.diagnosis.advice import SHOW_TICKETS, grant_ticket, show_scores, start, watch_attributes
from ha_report.diagnosis.advice.drbd import steps_before_promotion
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.promotion_waits import wait_finding
from ha_report.diagnosis.findings.stalled_operations import first_stalled
from ha_report.diagnosis.findings.state_clauses import (
    despite_running,
    not_started_clause,
    stopped_clause,
    unpromoted_clause,
)
from ha_report.diagnosis.findings.title import LONGEST_HEADLINE
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.reason_chain.obstacles import Obstacles, promotion_obstacles
from ha_report.history.final_status import last_status
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum
from ha_report.history.operations.folded_failures import failures, failures_at
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.history.settings.folds import is_disabled
from ha_report.history.settings.model import Kind, SettingKey
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import LIKELY
from ha_report.logs.reader.status_lines import unclean_nodes
from ha_report.placement.cib.values import is_true
from ha_report.placement.cib_at_time import latest_cib, latest_evaluation
from ha_report.placement.reasons.for_all_nodes import root_clauses
from ha_report.placement.reasons.without_cib import hidden_banned_resources, is_banned_everywhere
from ha_report.results.claim import Claim
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Step, StepKind, Steps

_TICKET = lazy_compile(r"rsc_ticket \S+ (\S+):|ticket[ =]['\"]?([\w.-]+)")


def ticket_and_promotion_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Report why resources without any failure do not run, if the configuration and the state prove it."""
    forbidden = {finding.resource: finding for finding in _forbidden_promotion_findings(data, stopped)}
    forbidden |= {finding.resource: finding for finding in _waiting_agent_findings(data, stopped)}
    yield from forbidden.values()
    yield from (finding for finding in _unpromoted_clone_findings(data, stopped) if finding.resource not in forbidden)
    yield from _missing_ticket_findings(data, stopped)


def _waiting_agent_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Yield findings for clones whose agent waits for another node's copy."""
    if is_blocked_by_lost_quorum(data) or unclean_nodes(data):
        return
    for name, instances in _unpromoted_clones(data).items():
        clone = instances[0].parent or name
        dependents = [other for other in stopped if _is_colocated_with_promoted(data, other, clone)]
        if finding := wait_finding(data, name, dependents):
            yield finding


def _forbidden_promotion_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Yield findings for clones that have running instances, none of which the CIB allows to be promoted."""
    for name, instances in _unpromoted_clones(data).items():
        blocking = promotion_obstacles(data, name)
        if blocking is None:
            continue
        first_root = blocking.roots[0]
        if first_root.kind == "no-promotion-score" and _has_other_cause(data, name, blocking):
            continue
        clone = instances[0].parent or name
        dependents = [other for other in stopped if _is_colocated_with_promoted(data, other, clone)]
        first_root_has_clause = bool(root_clauses([first_root]))
        why = root_clauses(blocking.roots)[0] if first_root_has_clause else first_root.text
        title = with_reason(unpromoted_clause(data, name), why)
        full_title = title + _dependents_suffix(dependents)
        is_intended = first_root.kind == "not-to-be-promoted" and not dependents
        offer = state_cause(confidence=LIKELY, headline=full_title if len(full_title) <= LONGEST_HEADLINE else title)
        trouble = trouble_of_refusal(data, (name, *dependents))
        draft = Finding(
            severity="notice" if is_intended else "error",
            wording=FindingWording(parts=blocking.parts(data, why)),
            claim=Claim(resources=(name, *dependents)),
            evidence=blocking.proof(data),
            steps=(*blocking.remedy(data), *_promotion_score_steps(data, blocking)),
            checks=(Step.run(Phrase("Check that one instance is promoted:"), watch_attributes(data)),),
        )
        yield decided_finding(data, trouble, draft, offer)


def _has_other_cause(data: ClusterData, name: str, blocking: Obstacles) -> bool:
    """Say whether missing promotion scores only follow from a failure, a pending fencing or lost quorum."""
    is_unsettled = is_blocked_by_lost_quorum(data) or bool(unclean_nodes(data))
    has_failed = blocking.is_after_failure and any(failure.resource == name for failure in failures(data))
    return is_unsettled or (has_failed and blocking.roots[0].value is None)


def _promotion_score_steps(data: ClusterData, blocking: Obstacles) -> Iterator[Step]:
    scores = [root for root in blocking.roots if root.kind == "no-promotion-score"]
    if scores and all(score.value is None for score in scores):
        sentence = Phrase(
            "If {resource} replicates data, repair the replication, and its agent sets the scores. Do not set one by hand:"
            " that instance may lack data.",
            resource=scores[0].resource,
        )
        in_agent = Phrase("If the agent is your own, have it set a promotion score on each node that may be promoted.")
        yield Step(sentence).or_else(Step(in_agent))
    elif scores:
        yield Step.by_hand(
            Phrase(
                "Repair the replication, and the agent raises the scores. Do not raise one by hand: that instance may lack"
                " data. Check them:"
            ),
            watch_attributes(data),
        )


def _dependents_suffix(names: list[str]) -> str:
    if not names:
        return ""
    return Phrase.counted(
        "; {resources} is waiting for one", "; {resources} are waiting for one", len(names), resources=listed(names)
    )


def _unpromoted_clone_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Yield findings for running clones without a promoted instance, with the resources that wait for one.

    Nothing is reported while quorum is missing, or a node is unclean or joining: other rules cover that.
    """
    states = {node.name: (node.state or "online").lower() for node in data.nodes}
    are_nodes_settled = all(state.startswith(("online", "standby", "offline")) for state in states.values())
    if is_blocked_by_lost_quorum(data) or not are_nodes_settled:
        return
    offline = [name for name, state in states.items() if state.startswith("offline")]
    failed = {failure.resource for failure in failures(data)}
    for name, instances in _unpromoted_clones(data).items():
        clone = next((resource for resource in parents_of(data, name) if resource.kind != "group"), None)
        is_demoted_in_cib = latest_cib(data) and present_state(data).settings.is_on(SettingKey(Kind.DEMOTED, name))
        if name in failed or is_demoted_in_cib or is_disabled(data, name):
            continue
        clone_id = clone.id if clone else instances[0].parent or name
        if _is_colocated_with_stopped(data, {clone_id, name}, failed):
            continue
        dependents = [other for other in stopped if _is_colocated_with_promoted(data, other, clone_id)]
        also_stopped = []
        if not dependents and next(configurations(data), None) is None:
            also_stopped = stopped  # without a configuration, it is not known whether they wait for the promotion
        locations = constraints_on(data, name, "location")
        bans = [
            constraint
            for constraint in locations
            if constraint.score in MINUS_INFINITY and is_for_promoted_role(constraint)
        ]
        colocations = [constraint for constraint in constraints(data, "colocation") if clone_id in constraint.resources]
        title = despite_running(data, unpromoted_clause(data, name, _clone_label(clone_id, name)), name)
        stopped_suffix = Phrase("; {state}", state=stopped_clause(data, also_stopped, listed(also_stopped)))
        is_promoting = any(instance.role == "Promoting" for instance in instances)
        cause, remedy = _cause_and_remedy(data, name, instances)
        title += _dependents_suffix(dependents)
        if also_stopped:
            title += stopped_suffix
        offer = state_cause(
            confidence=LIKELY,
            headline=title,
            details=cause + _promotion_ban_sentence(bans) + _newer_data_sentence([] if is_promoting else offline),
        )
        trouble = trouble_of_refusal(data, (name, *dependents))
        draft = Finding(
            claim=Claim(resources=(name, *dependents)),
            evidence=quotes(data, [constraint.source for constraint in (*bans, clone, *colocations) if constraint]),
            steps=remedy,
            checks=(Step.run(Phrase("Check that one instance is promoted:"), watch_attributes(data)),),
        )
        stalled = first_stalled(data, instances, draft._replace(resource=name), cause)
        yield stalled or decided_finding(data, trouble, draft, offer)


def _cause_and_remedy(data: ClusterData, name: str, instances: list[ResourceState]) -> tuple[Phrase, Steps]:
    """Return why no instance is promoted, and what to check.  Scores do not matter while an operation is under way."""
    promoting = [instance.node for instance in instances if instance.node and instance.role == "Promoting"]
    starting = [instance.node for instance in instances if instance.node and instance.role == "Starting"]
    if promoting or starting:
        words = {"resource": name, "nodes": listed(sorted(promoting or starting))}
        if promoting:
            cause = Phrase("The promotion of {resource} was still under way on {nodes}.", **words)
        else:
            cause = Phrase("The start of {resource} was still under way on {nodes}.", **words)
        return cause, (
            Step(
                Phrase(
                    "If the operation does not finish, read what {resource} and its agent logged on {nodes}.", **words
                ),
                kind=StepKind.SEARCH,
            ),
        )
    demoted = present_state(data).settings.setting(SettingKey(Kind.DEMOTED, name))
    if demoted.value and demoted.to_release:
        owner = demoted.to_release[0].owner or name
        sentence = Phrase("If {resource} should have a promoted instance, allow that again:", resource=owner)
        cause = Phrase("The target-role of {resource} keeps all its instances unpromoted.", resource=owner)
        return cause, (Step.run(sentence, *start(data, owner)),)
    cause = Phrase(
        "The cluster promotes an instance only on a node where it has a promotion score. The"
        " agent sets this score (master-{resource}) once the instance can be promoted. A location constraint"
        " can also set it.",
        resource=name,
    )
    check = Phrase("Check the promotion scores. If there are none, the agent's log shows why:")
    scores = Step.search(check, show_scores(data), watch_attributes(data))
    return cause, (*steps_before_promotion(data, name, instances), scores)


def _is_colocated_with_stopped(data: ClusterData, names: set[str], failed: set[str]) -> bool:
    """Say whether the clone must be colocated with a resource that is down after a failure or ban."""
    colocations = (
        edge for edge in constraint_edges(data) if edge.kind == "colocation" and edge.constraint and edge.is_mandatory
    )
    primaries = [edge.needed for edge in colocations if edge.dependent in names]
    required = {*primaries, *(inner for name in primaries for inner in primitives_in(data, name))}
    present = present_state(data)
    has_failed = any(present.is_down(name) for name in required & failed)
    is_banned = any(present.is_down(name) and is_banned_everywhere(data, name) for name in required)
    return has_failed or is_banned or not required.isdisjoint(hidden_banned_resources(data))


def _promotion_ban_sentence(bans: list[Constraint]) -> str:
    """Return which constraints forbid a promotion; DRBD adds one while the other node may have newer data."""
    if not bans:
        return ""
    text = Phrase(
        " {constraints} forbids it on some nodes.",
        constraints=listed(constraint.id or constraint.text for constraint in bans),
    )
    if any(constraint.id and constraint.id.startswith(DRBD_CONSTRAINT_PREFIX) for constraint in bans):
        text += Phrase(
            " DRBD added that itself when it lost the other node, and removes it once the data is in sync again."
        )
    return text


def _newer_data_sentence(offline: list[str]) -> str:
    if not offline:
        return ""
    return Phrase(
        " The cluster is not running on {nodes}. The agent sets no score as long as the newest data may be there.",
        nodes=listed(offline),
    )


def _clone_label(clone: str, resource: str) -> str:
    if clone == resource:
        return clone
    return Phrase("{clone} ({resource})", clone=clone, resource=resource)


def _unpromoted_clones(data: ClusterData) -> dict[str, list[ResourceState]]:
    """Return the running instances of promotable clones without a promoted instance."""
    status = last_status(data)
    if status and status.snapshot.lacks_nodes:
        return {}
    instances_by_name: dict[str, list[ResourceState]] = {}
    for instance in data.resources:
        if not instance.node:
            continue
        has_promotable_role = instance.role in (*UNPROMOTED, *PROMOTED)
        if has_promotable_role or (instance.runs and is_promotable(data, instance.id)):
            instances_by_name.setdefault(_shared_name(instance), []).append(instance)
    unpromoted = {}
    for name, instances in instances_by_name.items():
        if any(instance.role in PROMOTED for instance in instances):
            continue
        if name in present_state(data).stopped_as_configured or cannot_be_promoted(data, name):
            continue
        is_refused_by_hana = replicated_resources(data).get(name) is HANA and refused_copies(data, name)
        if not is_refused_by_hana and not _waits_for_failed_start(data, name):
            unpromoted[name] = instances
    return unpromoted


def _waits_for_failed_start(data: ClusterData, resource: str) -> bool:
    """Say whether the only current copy could not start.  That failure is then the obstacle, and has the steps."""
    node = only_current_copy(data, resource)
    if node is None or not refused_copies(data, resource):
        return False
    starts = (failure for failure in failures_at(data, resource, node) if failure.operation == "start")
    return not all(is_cleaned_up(data, failure) for failure in starts)


def _shared_name(instance: ResourceState) -> str:
    """Return the name that all instances share; a status numbers the replicas of a bundle: "db-bundle-0"."""
    is_replica = instance.parent and re.fullmatch(rf"{re.escape(instance.parent)}-\d+", instance.id)
    return instance.parent if instance.parent and is_replica else base_name(instance.id)


def _is_colocated_with_promoted(data: ClusterData, name: str, clone: str) -> bool:
    """Say whether a resource runs with the promoted instance of the clone, and waits for it.

    If the instance is colocated with the resource instead, the resource waits only if an order says so.  The direction
    within a set is not known here.
    """
    names = name_and_parent_names(data, name)
    edges = constraint_edges(data)
    follows = any(edge.needed == clone and edge.dependent in names and edge.kind != "anti-colocation" for edge in edges)
    for edge in edges:
        pair = {edge.dependent, edge.needed}
        is_in_set = edge.constraint is not None and bool(edge.constraint.resources[2:])  # more than two resources
        binds_both = edge.kind == "colocation" and edge.is_role_specific and clone in pair and bool(pair & names)
        if binds_both and (follows or is_in_set):
            return True
    return False


def _holds_ticket(data: ClusterData, ticket: str) -> bool:
    evaluation = latest_evaluation(data)
    state = evaluation.placement.cluster.tickets.get(ticket, {}) if evaluation else {}
    return is_true(state.get("granted")) and not is_true(state.get("standby"))


def _missing_ticket_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Report the stopped resources that may run only while this cluster has a ticket."""
    for constraint in constraints(data, "ticket"):
        names = [name for name in stopped if name_and_parent_names(data, name) & set(constraint.resources)]
        if not names:
            continue
        match = _TICKET.search(constraint.text)
        ticket = next((name for name in match.groups() if name), "") if match else ""
        if _holds_ticket(data, ticket):
            continue
        offer = state_cause(
            confidence=LIKELY,
            headline=Phrase.counted(
                "{state}: it needs the ticket {ticket}",
                "{state}: they need the ticket {ticket}",
                len(names),
                state=not_started_clause(data, names, listed(names)),
                ticket=ticket,
            ),
            details=Phrase(
                "A ticket constraint lets them run only at the site that holds the ticket."
                " In these files, ha-report found no grant to this site."
            ),
        )
        trouble = trouble_of_refusal(data, names)
        draft = Finding(
            severity="warning",  # the other site of a geo cluster has no ticket, either
            claim=Claim(resources=tuple(names)),
            evidence=quotes(data, [constraint.source]),
            steps=tuple(grant_ticket(data, ticket)),
            checks=(Step.run(Phrase("The ticket must be granted:"), SHOW_TICKETS),),
        )
        yield decided_finding(data, trouble, draft, offer)
