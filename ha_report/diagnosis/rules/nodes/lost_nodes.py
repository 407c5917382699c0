"""Nodes that left the cluster without a shutdown: lost or fenced.

Sources: `crm_update_peer_state()` and `peer_update_callback()` of the controller, exec/totemsrp.c of corosync,
heartbeat.c of Heartbeat.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import (
    logged_during,
    quotes,
)
from ha_report.cluster.grouping import in_runs
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.fence_devices import fencing_is_off
from ha_report.cluster.nodes.membership_changes import name_if_known
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import lost_node_steps, status_check
from ha_report.diagnosis.advice.absent_nodes import (
    corosync_stop_steps,
    previous_boot_steps,
    rejoin,
    unexplained_reset_steps,
)
from ha_report.diagnosis.cause import WHO_STOPPED_IT, Cause, CauseKind
from ha_report.diagnosis.causes.triggers.model import Loss, Trigger
from ha_report.diagnosis.causes.triggers.search import triggers_of
from ha_report.diagnosis.causes.triggers.wording import loss_clause, loss_parts, loss_steps
from ha_report.diagnosis.findings.fact_sentences import headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import merge_evidence
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.trouble_context import fault_of_network
from ha_report.diagnosis.reason_chain.origins import missing_vote_reasons
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.nodes.isolated_nodes import isolated_node_findings
from ha_report.diagnosis.rules.nodes.lost_together import is_lost_with
from ha_report.diagnosis.rules.nodes.offline_nodes import offline_node_findings
from ha_report.diagnosis.rules.nodes.shutdown_sentences import (
    abrupt_log_end_part,
    log_end_of,
    loss_headline,
    no_rejoin_parts,
)
from ha_report.evidence.loss_records import later_fencing, missed_leave, orderly_leave
from ha_report.evidence.troubles.from_lost_nodes import trouble_of_episode
from ha_report.evidence.troubles.from_states import as_state
from ha_report.facts.episodes import (
    Episode,
    episodes,
    episodes_during,
    fact_of_fencing,
    is_fenced_for_failure,
    quorum_lost_in,
)
from ha_report.facts.model import Fact, ids_of
from ha_report.facts.of_failures import failure_ids
from ha_report.facts.of_fencing import request_facts
from ha_report.history.changes.earlier_settings import was_fencing_off
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.partitions import is_reported_only_by_cut_off_nodes
from ha_report.history.nodes.reboot_causes import ShutdownKind
from ha_report.history.operations.folded_failures import failures, result_lines
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import starts_under_way
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.results.claim import Basis, Claim, ClaimScope, Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step
from ha_report.wording.fencing_reasons import REQUESTED, reason_for_fencing
from ha_report.wording.recorded_absences import (
    broken_off_clause,
    no_crash_sentence,
    no_shutdown_sentence,
    not_by_fencing_sentence,
)
from ha_report.wording.statements import describe_start

_BY_STONITH_ADMIN = Phrase(
    "The request came from stonith_admin: an administrator or a script ran it, or pcs stonith fence."
)


@rule("node-lost", topic=Topic.LOST_NODE, until_node_returns=True, repeats=True)
def node_lost(data: ClusterData) -> Iterator[Finding]:
    """Say that a node was lost without a shutdown: it crashed, froze, lost power or its network.

    Its own log ends abruptly, and corosync on the other nodes reports that no leave message came.  If a daemon on the node
    had just died, the loss is part of that finding (daemon-died).
    """
    isolated = list(isolated_node_findings(data))
    yield from (finding for finding, _ in isolated)
    explained = {episode.fact for _, lost in isolated for episode in lost}
    losses = []
    for departure, episode in episodes(data).items():
        if departure.kind in ("shutdown", "cut off") or episode.fact in explained:
            continue
        explained.add(episode.fact)
        if is_reported_only_by_cut_off_nodes(data, departure) or episode.death:
            continue
        was_member = departure.kind == "fenced" or episode.onset is Onset.FENCED
        if (was_member or episode.fenced) and is_fenced_for_failure(data, episode):
            continue
        if was_member and _was_fenced_for_earlier_loss(data, episode):
            continue
        if was_member:
            yield _fenced_finding(data, episode)
        else:
            losses.append((episode, _lost_finding(data, episode)))
    for together in in_runs(losses, partial(is_lost_with, data)):
        (first, finding), *others = together
        yield _common_finding(data, first, [episode for episode, _ in others]) if others else finding
    if separated_nodes(data) is None:
        yield from offline_node_findings(data)


def _was_fenced_for_earlier_loss(data: ClusterData, episode: Episode) -> bool:
    """Say whether the node had come back while its fencing was pending.  The finding on that loss tells the fencing."""
    request = episode.absence.request if episode.absence else None
    if request is None:
        return False
    losses = (other.departure for other in episodes_during(data, (request.time_us, request.time_us)))
    return any(
        loss.node == episode.node
        and loss.kind in ("lost", "cut off")
        and loss.back_us is not None
        and loss.time_us <= request.time_us < loss.back_us <= episode.departure.time_us
        for loss in losses
    )


def _common_finding(data: ClusterData, first: Episode, others: Sequence[Episode]) -> Finding:
    """Return one finding for nodes that were lost together."""
    together, noticed_us = (first, *others), first.departure.time_us
    draft = _common_draft(data, together)
    trouble = trouble_of_episode(data, first)
    triggers = triggers_of(data, Loss(trouble, frozenset(episode.node for episode in together), noticed_us))
    is_recorded = all(episode.departure.proof for episode in together)
    why = Phrase("they crashed, froze, or lost power or their network") if is_recorded and not triggers else None
    clause = headline(first.fact, why, [episode.fact for episode in others])
    offer = _offer(data, first, has_trigger=False)._replace(clause=clause)
    if quorum := None if first.fenced else quorum_lost_in(data, first):
        clause = headline(first.fact, None, [episode.fact for episode in others])
        offer = offer._replace(clause=_with_lost_quorum(data, clause, quorum))
    finding = decided_finding(data, trouble, draft, offer, frame=FindingFrame(occasion=loss_clause(triggers)))
    return _with_triggers(data, finding, triggers)


def _common_draft(data: ClusterData, together: Sequence[Episode]) -> Finding:
    drafts = [_draft(data, episode) for episode in together]
    claims = [draft.claim for draft in drafts]
    ends = [claim.over_us for claim in claims if claim.over_us]
    claim = claims[0]._replace(
        nodes=tuple(episode.node for episode in together[1:]),
        resources=tuple(dict.fromkeys(name for claim in claims for name in claim.resources)),
        facts=tuple(dict.fromkeys(fact for claim in claims for fact in claim.facts)),
        over_us=max(ends) if len(ends) == len(claims) else None,
    )
    on_one_node = [no_shutdown_sentence(report) for report in map(missed_leave, together) if report]
    parts = (part for draft in drafts for part in draft.wording.parts if part.sentence not in on_one_node)
    steps = (
        *(step for episode in together for step in _steps_to_reach_node(data, episode)),
        *(step for episode in together for step in _steps_to_find_cause(data, episode)),
        *(step for episode in together for step in rejoin(data, episode.node, episode.departure.time_us)),
    )
    return (
        drafts[0]
        ._replace(
            severity="error" if any(draft.severity == "error" for draft in drafts) else drafts[0].severity,
            evidence=merge_evidence(*(draft.evidence for draft in drafts)),
            steps=steps,
            claim=claim,
        )
        .reworded(parts=tuple(dict.fromkeys(parts)))
    )


def _lost_finding(data: ClusterData, episode: Episode) -> Finding:
    """Return the finding for a lost node, with the cause shown by the logs of its absence, or a change just before it."""
    node, noticed_us = episode.node, episode.departure.time_us
    first_steps, last_steps = tuple(_steps_to_reach_node(data, episode)), tuple(rejoin(data, node, noticed_us))
    draft = _draft(data, episode)._replace(steps=(*first_steps, *_steps_to_find_cause(data, episode), *last_steps))
    frame = FindingFrame(partial(loss_headline, episode.fact), first_steps, last_steps)
    is_machine_fault = episode.onset in (Onset.PANIC, Onset.WATCHDOG) or episode.stall
    trouble = trouble_of_episode(data, episode)
    if not trouble.facts:  # the node is known only by its number
        trouble = replace(trouble, context=fault_of_network(data, noticed_us))
    triggers = [] if is_machine_fault else triggers_of(data, Loss(trouble, frozenset({node}), noticed_us))
    frame = frame._replace(occasion=loss_clause(triggers))
    offer = _offer(data, episode, has_trigger=bool(triggers))
    return _with_triggers(data, decided_finding(data, trouble, draft, offer, frame=frame), triggers)


def _with_triggers(data: ClusterData, finding: Finding, triggers: Sequence[Trigger]) -> Finding:
    finding = finding._replace(steps=(*loss_steps(triggers), *finding.steps))
    return finding.reworded(parts=(*finding.wording.parts, *loss_parts(data, triggers)))


def _offer(data: ClusterData, episode: Episode, *, has_trigger: bool) -> Cause:
    """Return what the way in which a node left says by itself."""
    has_left = episode.departure.kind == "left"
    if has_trigger and not has_left:  # what was done says more than the list of usual causes
        clause, why = loss_headline(episode.fact, None), None
    else:
        clause, why = _title(data, episode, None if episode.fenced else quorum_lost_in(data, episode))
    return Cause(
        kind=CauseKind.RULE,
        basis=Basis.STATED if has_left and not _is_unclean(episode) else Basis.NONE,
        confidence=CAUSE_UNKNOWN if _is_unclean(episode) else LIKELY,
        clause=clause,
        chain=(why,) if why else (),
        is_presumed=not _is_unclean(episode),
        open_question=WHO_STOPPED_IT if orderly_leave(data, episode) else None,
    )


def _draft(data: ClusterData, episode: Episode) -> Finding:
    departure, absence = episode.departure, episode.absence
    quorum = None if episode.fenced else quorum_lost_in(data, episode)
    remote = _failed_connections(data, episode.node)
    last_sign = absence.last_sign if absence and episode.onset is Onset.ABRUPT and not episode.boot_end else None
    results = [fencing.results[0] for fencing in absence.fencings[:1]] if absence else []
    return Finding(
        severity=_severity(episode),
        resource=episode.node if remote else None,
        node=name_if_known(episode.node),
        time=utc(departure.time_us),
        evidence=merge_evidence(
            (line for failure in remote for line in result_lines(data, failure)),
            quotes(data, [*departure.proof[:2], departure.reports[0], last_sign, *results]),
        ),
        references=(
            'corosync: "Failed to receive the leave message" means that the node disappeared without shutting down',
        ),
        wording=FindingWording(parts=(*_circumstance_parts(data, episode), *no_rejoin_parts(data, episode.boot_end))),
        checks=(status_check(data),),
        claim=Claim(
            depth=Depth.CAUSE if departure.kind == "left" else Depth.FAILURE,
            resources=_resources_being_moved(data, episode),
            over_us=_superseded_us(data, episode),
            facts=ids_of(episode.fact, quorum),
            failures=failure_ids(data, remote),
            stated=ids_of(episode.stall, episode.reporter_stall),
            scope=ClaimScope(includes_quorum=quorum is not None),
        ),
    )


def _superseded_us(data: ClusterData, episode: Episode) -> int | None:
    """Return when the node rejoined, if it is down again at the end: this loss does not explain the later one."""
    end = episode.fact.end
    if end and is_node_up(data, episode.node) is False:
        return end.latest_us
    return None


def _severity(episode: Episode) -> str:
    """Return the severity of a loss. While the node cannot be fenced, the failed fencing is the error instead."""
    if episode.departure.kind == "left":
        return "notice"
    is_unfenced = episode.absence and episode.absence.fencings and not episode.fenced
    return "warning" if is_unfenced and episode.fact.lasts else "error"


def _is_unclean(episode: Episode) -> bool:
    """Say whether the files prove that the node did not shut down."""
    is_reported = any(event.kind in ("node-left-unclean", "remote-node-lost") for event in episode.departure.proof)
    return is_reported or episode.onset in (Onset.ABRUPT, Onset.PANIC, Onset.WATCHDOG)


def _title(data: ClusterData, episode: Episode, quorum: Fact | None) -> tuple[Phrase, Phrase | None]:
    """Return the title of a loss whose cause is not known, and its part on how the node left if that can stand alone.

    A node without quorum may itself be the one that is cut off.
    """
    departure = episode.departure
    if quorum and departure.kind == "lost":
        return _with_lost_quorum(data, headline(episode.fact), quorum), None
    if orderly_leave(data, episode):
        why = Phrase("its corosync was stopped before Pacemaker had shut down")
        return loss_headline(episode.fact, why), why
    if departure.proof and episode.onset not in (Onset.LEFT, Onset.REQUEST):
        why = Phrase("it crashed, froze, or lost power or its network")
        return loss_headline(episode.fact, why), why
    if episode.onset is Onset.ABRUPT and (log_end := log_end_of(episode.boot_end)):
        return loss_headline(episode.fact, broken_off_clause([log_end])), None
    return headline(episode.fact), None


def _with_lost_quorum(data: ClusterData, title: Phrase, quorum: Fact) -> Phrase:
    effect = describe_start([quorum], None).text
    if quorum.lasts and any(reason.node is None for reason in missing_vote_reasons(data)):
        effect = Phrase("{effect}, and the quorum device gives no vote", effect=effect)
    return Phrase("{title}; {effect}", title=title, effect=effect)


def _circumstance_parts(data: ClusterData, episode: Episode) -> Iterator[Part]:
    """Yield what shows how the node left, and what the files leave open."""
    departure, end, fenced = episode.departure, episode.boot_end, episode.fenced
    if end and end.how is ShutdownKind.ABRUPT and episode.onset is Onset.ABRUPT:
        yield abrupt_log_end_part(data, end)
        if request := later_fencing(data, episode):
            yield Part(Aspect.RULED_OUT, not_by_fencing_sentence(request))
    elif (report := missed_leave(episode)) and not end:
        yield Part(Aspect.CAUSE, no_shutdown_sentence(report))
    elif leave := orderly_leave(data, episode):
        yield Part(Aspect.CAUSE, no_crash_sentence(leave), quotes(data, [leave]))
    elif episode.onset is Onset.LOST and not (departure.proof or end):
        yield Part(
            Aspect.OPEN,
            Phrase("ha-report could not tell from these files whether it was shut down, crashed or lost its network."),
        )
    if departure.kind == "lost" and fencing_is_off(data) and was_fencing_off(data, departure.time_us):
        yield Part(Aspect.MEANING, Phrase("Fencing is off, so nothing makes sure that a lost node is down."))
    if departure.kind == "lost" and episode.fact.lasts and not (fenced or end):
        sentence = Phrase("If {node} is only cut off, it may still be running its resources.", node=episode.node)
        yield Part(Aspect.MEANING, sentence)


def _resources_being_moved(data: ClusterData, episode: Episode) -> tuple[str, ...]:
    """Return the resources that the scheduler is still moving off a lost node: the logs may begin after their start."""
    pending = {start.base_resource for start, _ in starts_under_way(data)}
    if not pending:
        return ()
    observers = episode.fact.others
    plans = (plan for node in observers for plan in logged_during(data, node, episode.fact.span, "action-planned"))
    moved = (plan.base_resource for plan in plans if f"{episode.node} ->" in plan.value_text)
    return tuple(dict.fromkeys(name for name in moved if name in pending))


def _steps_to_reach_node(data: ClusterData, episode: Episode) -> Iterator[Step]:
    if episode.fact.lasts and not (episode.boot_end or is_node_up(data, episode.node)):
        observer = episode.departure.reports[0].writer
        yield from lost_node_steps(data, episode.node, observer, fenced=episode.fenced is not None)


def _steps_to_find_cause(data: ClusterData, episode: Episode) -> Iterator[Step]:
    if episode.boot_end and episode.onset is Onset.ABRUPT:
        yield from unexplained_reset_steps(data, episode.boot_end)
    elif orderly_leave(data, episode):
        yield from corosync_stop_steps(data, episode.node, episode.departure.time_us)
    else:
        yield from previous_boot_steps(data, episode.node, episode.departure.time_us)


@per_cluster
def _failed_connections(data: ClusterData, node: str) -> list[Failure]:
    return [failure for failure in failures(data) if failure.resource == node and failure.is_remote_connection]


def _fenced_finding(data: ClusterData, episode: Episode) -> Finding:
    """Return the finding that a member was fenced, or was to be, with the cluster's reason."""
    departure, request = episode.departure, episode.absence and episode.absence.request
    decisions = (request.decision if request else None, *departure.proof)
    decision: Event | None = next(
        (event for event in decisions if event and event.kind == "fencing-scheduled" and event.reason), None
    )
    reason = decision.reason if decision else None
    step = Phrase("Fix the problem that the cluster reports on {node}.", node=episode.node)
    line = decision
    if line is None and episode.fenced:
        line = episode.fenced.results[0]
    if line and (stated := reason_for_fencing(data, line)):
        (reason, step), decision = stated
    by_hand = reason is REQUESTED.clause
    is_from_stonith_admin = not reason and any("stonith_admin" in event.text for event in departure.proof)
    fact = request_facts(data)[request] if request else episode.fact
    if episode.fenced:
        fact = fact_of_fencing(data, episode.fenced)
    if by_hand or is_from_stonith_admin:
        step = Phrase("If this was intended, there is nothing to do.")
    offer = Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED if reason or is_from_stonith_admin else Basis.NONE,
        confidence=CERTAIN if reason else LIKELY,
        clause=headline(fact, reason),
        details=_BY_STONITH_ADMIN if is_from_stonith_admin else "",
    )
    draft = Finding(
        severity="notice" if by_hand else "error",
        node=episode.node,
        time=utc(departure.time_us),
        evidence=quotes(data, [*departure.proof[:2], departure.reports[0], *fact.sources, decision]),
        steps=(Step(step), *rejoin(data, episode.node, departure.time_us)),
        claim=Claim(depth=Depth.CAUSE if reason or is_from_stonith_admin else Depth.FAILURE),
    )
    trouble = as_state(trouble_of_episode(data, episode), facts=ids_of(fact, episode.fact))
    return decided_finding(data, trouble, draft, offer)
