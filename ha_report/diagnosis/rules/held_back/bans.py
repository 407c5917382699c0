"""Reports resources that are kept off nodes by the scheduler, or by bans from manual moves, DRBD or old failures.

Sources: crm_resource(8), on --move and --ban; scripts/crm-fence-peer.sh of drbd-utils; Pacemaker Explained, on
migration-threshold.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import (
    DRBD_CONSTRAINT_PREFIX,
    MINUS_INFINITY,
    MOVE_CONSTRAINT_PREFIXES,
    constraints,
    name_and_parent_names,
)
from ha_report.cluster.config.lookups import (
    is_user_service,
    parents_of,
    primitives_in,
    properties_of,
    property_source,
    states_of,
)
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.configuration import Constraint
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.model.state_causes import BanCause
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    clean_up_step,
    cleanup,
    clear_bans,
    constraints_of,
    remove_constraint,
    storage,
)
from ha_report.diagnosis.findings.fact_sentences import state_headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.reason_chain.changes import is_newer_than_attribute
from ha_report.diagnosis.reason_chain.obstacles import (
    BAN_KINDS,
    Obstacles,
    all_have_remedies,
    are_reasons_explicit,
    is_by_design,
    is_node_state,
    obstacles,
)
from ha_report.diagnosis.reason_chain.remedies import is_after_failure
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.model import ids_of
from ha_report.history.operations.folded_failures import failures
from ha_report.history.statuses import statuses
from ha_report.history.waiting_resources import blocking_roots
from ha_report.incidents.client_services import has_configuration
from ha_report.incidents.holds.all_holds import bans_of, lasting_holds
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.placement.reasons.for_all_nodes import merge_across_nodes, root_clauses
from ha_report.placement.reasons.reason import Reason, links_of
from ha_report.placement.reasons.without_cib import node_state_sentence
from ha_report.results.claim import Claim, ClaimScope
from ha_report.results.finding import Finding
from ha_report.results.step import Step

_LONGEST_REASONS = 100  # characters in a headline
_PROMOTED_ONLY = lazy_compile(r"\b(?:Master|Promoted)\b")


def no_allowed_node_findings(data: ClusterData, stopped: list[str], explained: set[str]) -> Iterator[Finding]:
    """Yield findings for stopped resources that may run on no node, grouping those with the same reasons.

    For resources that are already `explained`, only bans and bad node health are reported.
    """
    obstacles_by_name = obstacles(data)
    failed = {failure.resource for failure in failures(data)}
    groups: dict[tuple[object, ...], tuple[Obstacles, list[str]]] = {}
    for first, waiting in blocking_roots(data, stopped).items():
        for name in (first, *(edge.dependent for edge in waiting)):
            blocking = obstacles_by_name.get(first) or obstacles_by_name.get(name)
            if blocking is None or not all_have_remedies(data, blocking):
                continue
            links = (link for root in blocking.roots for link in links_of(root))
            if any(is_after_failure(link) and link.resource in failed for link in links):
                continue  # the finding for that failure covers it
            may_follow_failure = blocking.is_after_failure and failed
            needs_explanation = is_user_service(data, name) and not may_follow_failure and name not in explained
            if needs_explanation or _is_banned_directly(blocking):
                reasons = tuple((root.kind, root.line, root.node) for root in blocking.roots)
                _, names = groups.setdefault(reasons, (blocking, []))
                names.append(name)
    for blocking, names in groups.values():
        yield finding_on_obstacles(data, names, blocking)


def _is_banned_directly(blocking: Obstacles) -> bool:
    """Say whether the reasons are explicit, and concern the resource itself rather than one that it depends on."""
    return are_reasons_explicit(blocking) and not blocking.links


def finding_on_obstacles(data: ClusterData, names: list[str], blocking: Obstacles) -> Finding:
    """Return a finding whose title names the stopped resources and the root cause."""
    why = _reasons_clause(data, blocking)
    confidence = CERTAIN if are_reasons_explicit(blocking) else LIKELY
    sources: list[Source | None] = []
    if blocking.roots[0].kind == "health":
        sources.append(property_source(data, "node-health-strategy"))
        if not properties_of(data):  # without node-health-strategy, health has no effect
            why, confidence = Phrase("most likely because {why}", why=why), LIKELY
    if _rests_on_assumed_score(data, blocking) or _rests_on_request(data, blocking):
        confidence = LIKELY
    finding = not_started_finding(
        data,
        names,
        why,
        "",
        (*blocking.proof(data), *quotes(data, sources)),
        blocking.remedy(data),
        confidence=confidence,
    )
    return finding.reworded(parts=blocking.parts(data, why, _only_reason_in_title(blocking)))


def _main_roots(blocking: Obstacles) -> list[Reason]:
    return [root for root in blocking.roots if not (is_node_state(root) or is_by_design(root))]


def _only_reason_in_title(blocking: Obstacles) -> Reason | None:
    reasons = merge_across_nodes(link for root in _main_roots(blocking) for link in links_of(root) if link.clause)
    return reasons[0] if len(reasons) == 1 else None


def _rests_on_assumed_score(data: ClusterData, blocking: Obstacles) -> bool:
    """Say whether one of the bans may be a mere preference."""
    assumed = {row.source for row in constraints(data, "location") if row.is_score_assumed}
    return any((root.file, root.line) in assumed for root in blocking.roots)


def _rests_on_request(data: ClusterData, blocking: Obstacles) -> bool:
    """Say whether one of the bans is known only from a command, which may have failed."""
    requested = {*hold.proof for hold in lasting_holds(data) if not hold.is_certain}
    return any((root.file, root.line) in requested for root in blocking.roots)


def _reasons_clause(data: ClusterData, blocking: Obstacles) -> str:
    """Return the reasons as the end of a title."""
    first, main_roots = blocking.roots[0], _main_roots(blocking)
    kinds = {root.kind for root in main_roots}
    if clauses := root_clauses(main_roots):
        why: str = listed(clauses) if len(listed(clauses)) <= _LONGEST_REASONS else clauses[0]
        if len({root.element for root in main_roots}) == 1 and all(
            is_newer_than_attribute(data, root) for root in main_roots
        ):
            why = Phrase("the new constraint {id} applies, as {why}", id=main_roots[0].element, why=why)
    elif kinds == {"opt-in"}:
        why = Phrase("the cluster is opt-in (symmetric-cluster=false), and no location constraint allows a node")
    elif kinds and kinds <= {*BAN_KINDS} and not blocking.links:
        why = Phrase("banned from {nodes}", nodes=listed(root.node for root in main_roots if root.node))
    else:
        return first.text
    absent = {root.node for root in blocking.roots if is_node_state(root)}
    absent_states = listed(
        node_state_sentence(node) for node in data.nodes if node.name in absent and node.state not in (None, "online")
    )
    if absent_states and len(why + absent_states) <= _LONGEST_REASONS:
        return Phrase("{why}, and {others}", why=why, others=absent_states)
    return why


def leftover_constraint_findings(data: ClusterData, explained: set[str | None]) -> Iterator[Finding]:
    """Yield a finding for each resource with constraints left by a manual move, except for the `explained` resources."""
    for name, move_constraints in _move_constraints_by_resource(data, explained).items():
        scores = [(constraint.node, constraint.score) for constraint in move_constraints if constraint.node]
        banned_from = listed(node for node, score in scores if score in MINUS_INFINITY)
        pinned_to = listed(node for node, score in scores if score not in MINUS_INFINITY)
        clauses = []
        bans = [ban for ban in bans_of(data, name) if ban.is_constraint]
        is_in_doubt = any(ban.may_be_lifted for ban in bans)
        if banned_from and is_in_doubt:
            clauses.append(Phrase("may still be banned from {nodes}", nodes=banned_from))
        elif banned_from:
            clauses.append(Phrase("is banned from {nodes}", nodes=banned_from))
        if pinned_to:
            clauses.append(Phrase("is pinned to {nodes}", nodes=pinned_to))
        bans_current_node = any(_bans_where_it_runs(data, name, constraint) for constraint in move_constraints)
        stated = ids_of(*(ban.fact for ban in bans))
        trouble = trouble_of_refusal(data, [name], context=stated)
        by_user = _ban_by_user(data, name, bans)
        proof = [*ban.proof for ban in bans] if by_user else [constraint.source for constraint in move_constraints]
        title = by_user or Phrase(
            "{name} {what}, because of constraints that an earlier move or ban left behind",
            name=name,
            what=listed(clauses),
        )
        is_shown = all(ban.is_certain for ban in bans) and (by_user or not is_in_doubt)  # an outage bears a ban out
        confidence = CERTAIN if is_shown else LIKELY
        offer = state_cause(title, confidence, _effect_sentence(name, move_constraints, is_banned=bool(banned_from)))
        # Without a configuration, there may be other bans, which somebody still needs.
        is_only_known_ban = len(bans) == len(move_constraints) == 1 and not has_configuration(data)
        removal = Step.run(
            Phrase("Remove the constraint that the move of {name} left behind, unless you still need it:", name=name),
            clear_bans(data, name, bans[0].node if is_only_known_ban else None),
        )
        draft = Finding(
            severity="warning" if bans_current_node else "notice",
            claim=Claim(stated=stated, scope=ClaimScope(is_mere_preference=not banned_from)),
            evidence=quotes(data, proof),
            steps=(replace(removal, only_tidies=not banned_from),),
            checks=(Step.run(Phrase("The constraint must no longer be listed:"), constraints_of(data, name)),),
        )
        yield decided_finding(data, trouble, draft, offer)


def unplaced_constraint_findings(data: ClusterData, explained: set[str | None]) -> Iterator[Finding]:
    """Yield a notice for each constraint of a move whose node no file shows, except on the `explained` resources."""
    skipped = {*name_and_parent_names(data, name) for name in explained if name}
    for constraint in constraints(data, "location"):
        if constraint.id or constraint.node or not constraint.is_score_assumed or constraint.resources[0] in skipped:
            continue
        name = constraint.resources[0]
        title = Phrase("A move or ban of {resource} left a constraint behind", resource=name)
        offer = state_cause(title, CERTAIN, Phrase("The files do not show for which node."))
        removal = Step.run(
            Phrase("Remove the constraint that the move of {name} left behind, unless you still need it:", name=name),
            clear_bans(data, name),
        )
        draft = Finding(severity="notice", evidence=quotes(data, [constraint.source]), steps=(removal,))
        yield decided_finding(data, trouble_of_refusal(data, [name]), draft, offer)


def _move_constraints_by_resource(data: ClusterData, explained: set[str | None]) -> dict[str, list[Constraint]]:
    """Return the constraints that manual moves have left, except those on the `explained` resources and their parents."""
    skipped: set[str] = set()
    for name in explained:
        if name:
            skipped.update(name_and_parent_names(data, name))
    leftovers: dict[str, list[Constraint]] = {}
    for constraint in constraints(data, "location"):
        is_from_move = constraint.id and constraint.id.startswith(MOVE_CONSTRAINT_PREFIXES)
        if is_from_move and constraint.node and constraint.resources and constraint.resources[0] not in skipped:
            leftovers.setdefault(constraint.resources[0], []).append(constraint)
    return leftovers


def _ban_by_user(data: ClusterData, name: str, bans: Sequence[Hold]) -> Phrase | None:
    """Return who banned a resource that is now down, if one user made all its bans."""
    if present_state(data).unintended_outages.isdisjoint(primitives_in(data, name)):
        return None
    users = {ban.user for ban in bans}
    if len(users) != 1 or None in users:
        return None
    nodes = listed(dict.fromkeys(str(ban.node) for ban in bans))
    return Phrase(
        "{user} banned {name} from {nodes}, and that ban is still in force", user=users.pop(), name=name, nodes=nodes
    )


def _bans_where_it_runs(data: ClusterData, name: str, constraint: Constraint) -> bool:
    """Say whether a constraint bans a resource, and not just its promoted role, from a node where a status shows it."""
    if constraint.score not in MINUS_INFINITY or _PROMOTED_ONLY.search(constraint.text) or not statuses(data):
        return False
    running = (state for state in data.resources if state.runs and not state.failed and state.node == constraint.node)
    return any(name in name_and_parent_names(data, base_name(state.id)) for state in running)


def _effect_sentence(name: str, move_constraints: list[Constraint], *, is_banned: bool) -> str:
    """Describe the future effect of the constraints. Unlike a ban, a preference excludes no node."""
    words = {"constraints": listed(constraint.id or constraint.text for constraint in move_constraints), "name": name}
    if is_banned:
        return Phrase.counted(
            "{constraints} remains until someone removes it. If no other node can run {name}, it stays stopped.",
            "{constraints} remain until someone removes them. If no other node can run {name}, it stays stopped.",
            len(move_constraints),
            **words,
        )
    return Phrase("Until someone removes {constraints}, {name} moves back there whenever it can.", **words)


def failure_ban_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the resources that the scheduler bans from a node for failures that are in no file."""
    failed = {failure.resource for failure in failures(data)}
    explained = failed | {holder.id for name in failed for holder in parents_of(data, name)}
    if not events_of(data, "banned-by-failures"):
        return
    for ban in (hold.fact for hold in lasting_holds(data) if hold.kind is HoldKind.FAILURES):
        name = ban.resource
        if name is None or ban.ban_cause is not BanCause.FAILURES:
            continue
        if name in explained or states_of(data, name):
            continue
        trouble = trouble_of_refusal(data, [name], node=ban.node, time_us=ban.time_us, context=ids_of(ban))
        offer = state_cause(
            state_headline([ban]),
            CAUSE_UNKNOWN,
            Phrase("It failed there too often. ha-report could not tell from these files how it failed."),
        )
        draft = Finding(
            severity="warning",
            claim=Claim(stated=ids_of(ban)),
            evidence=quotes(data, ban.sources),
            steps=(clean_up_step(cleanup(data, name, ban.node)),),
        )
        yield decided_finding(data, trouble, draft, offer)


def drbd_constraint_findings(data: ClusterData, findings: Sequence[Finding]) -> Iterator[Finding]:
    """Yield a finding for each DRBD constraint that forbids a promotion, unless one of `findings` quotes it."""
    quoted = {Source(line.file, line.line) for other in findings for line in other.evidence}
    for constraint in constraints(data, "location"):
        name = constraint.id
        if name is None or not name.startswith(DRBD_CONSTRAINT_PREFIX) or constraint.source in quoted:
            continue
        for clone in constraint.resources[:1]:
            trouble = trouble_of_state(TroubleKind.REFUSED_START)
            offer = state_cause(
                Phrase(
                    "{clone} cannot fail over to every node: the constraint {constraint} forbids its promotion there",
                    clone=clone,
                    constraint=name,
                ),
                CERTAIN,
                Phrase(
                    "DRBD set it when it lost the other node, whose data may now be outdated. DRBD removes it when the"
                    " data is in sync again. If it stays after that, the crm-unfence-peer handler is not configured or"
                    " has failed."
                ),
            )
            draft = Finding(
                severity="warning",
                evidence=quotes(data, [constraint.source]),
                steps=(
                    Step.run(
                        Phrase("Check that all disks are UpToDate and connected:"),
                        storage.DRBD_DISKS.on(Place.EACH_NODE),
                        storage.DRBD_CONNECTIONS.on(Place.EACH_NODE),
                    ),
                    Step.run(
                        Phrase(
                            "Remove the constraint {constraint} only if all disks are UpToDate and connected:",
                            constraint=name,
                        ),
                        *remove_constraint(data, name),
                    ),
                ),
                checks=(Step.run(Phrase("The constraint must no longer be listed:"), constraints_of(data, clone)),),
            )
            yield decided_finding(data, trouble, draft, offer)
