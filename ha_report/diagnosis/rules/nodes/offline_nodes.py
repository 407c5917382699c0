"""Findings about nodes that are offline at the end without a known departure, with the reason if the files show it."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.core import Evidence, NodeState, Snapshot
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.cluster.nodes.fence_devices import failed_devices, fencing_is_off
from ha_report.cluster.nodes.membership_changes import other_names
from ha_report.cluster.time_tolerances import RECURRENCE_PAUSE
from ha_report.common.command_effects import SHUTDOWNS, Effect
from ha_report.common.phrases import listed
from ha_report.common.time_bounds import Bounds, is_same_or_later
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    LINKS,
    QUORUM,
    add_fence_devices,
    cluster_daemons,
    confirm_off,
    fence_devices_now,
    fencing_history,
    start_cluster,
)
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.fact_sentences import awaiting_fencing_part, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.no_fence_device import no_device_evidence
from ha_report.diagnosis.findings.state_clauses import offline_clause
from ha_report.diagnosis.messages.daemon_problems import DaemonProblem, daemon_problems
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.episodes import lasting_absence
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.facts.specifics import NodeExit
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.daemon_deaths import COROSYNC, daemon_deaths
from ha_report.history.nodes.departures import departures, is_exit_with_error
from ha_report.history.nodes.fencing import fencings
from ha_report.history.nodes.idle_nodes import is_idle_outsider
from ha_report.history.nodes.node_views import unjoined_nodes
from ha_report.history.nodes.own_views import awaits_first_election, has_unjoined_view
from ha_report.history.nodes.pending_fencing import fencing_under_way
from ha_report.history.nodes.sbd_slots import uncleared_slots
from ha_report.history.remaining_effects import outside_cluster
from ha_report.history.transcripts import change_by, departure_command, is_fencing_off_at_end, present_departure
from ha_report.history.unlogged_operations import lone_starter_missing
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.reader.status_lines import (
    pcs_no_device_warning,
    status_line_of,
    status_lines_with_marks,
    unclean_nodes,
)
from ha_report.results.claim import Basis, Claim, Depth
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, StepKind, Steps
from ha_report.wording.recorded_absences import MissedLeave, no_shutdown_sentence

_LOST_STATES = ("lost", "dead")
_MEMBERSHIP_DAEMONS = frozenset(("corosync", "heartbeat"))


def offline_node_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the offline nodes that no departure, fencing or problem of a daemon explains."""
    explained = _explained_nodes(data)
    if _has_no_member(data):
        if not any(_may_prevent_joining(data, problem) for problem in daemon_problems(data)):
            yield _no_cluster_finding(data)
        return
    if pcs_no_device_warning(data):
        explained |= {node.name for node in unclean_nodes(data)}
    for node in data.nodes:
        state = node.lowercase_state
        is_shown_offline = "offline" in state or "unclean" in state
        if status := _status_unclean_anew(data, node):
            yield _unclean_finding(data, node, status)
        elif node.name in explained:
            continue
        elif state == "pending":
            yield _pending_finding(data, node)
        elif is_shown_offline and "guest" not in node.roles and not is_node_up(data, node.name):
            yield _offline_finding(data, node)


def _explained_nodes(data: ClusterData) -> set[str | None]:
    """Return the nodes whose absence needs no finding from this module."""
    explained: set[str | None] = {departure.node for departure in departures(data)}
    explained |= {fencing.node for fencing in fencings(data) if not present_departure(data, fencing.node)}
    explained |= {death.writer for death in daemon_deaths(data) if death.value == COROSYNC and not data.snapshots}
    explained |= {problem.node for problem in daemon_problems(data) if problem.restarted is None}
    explained |= {node.name for node in data.nodes if other_names(data, node.name)}
    explained |= {node.name for node in data.nodes if outside_cluster(data, node.name)}
    explained.update(data.stray_nodes)
    explained |= {name for name in unjoined_nodes(data) if is_idle_outsider(data, name)}
    return explained


def _may_prevent_joining(data: ClusterData, problem: DaemonProblem) -> bool:
    """Say whether a problem is from the time of the last status or, if that is not known, of the membership layer."""
    status_us = data.snapshots[-1].time_us if data.snapshots else None
    if status_us is None or problem.last_us is None:
        return not _MEMBERSHIP_DAEMONS.isdisjoint(problem.symptom.programs)
    return status_us - problem.last_us <= RECURRENCE_PAUSE


def _status_unclean_anew(data: ClusterData, node: NodeState) -> Snapshot | None:
    """Return the last status if it shows a node unclean long after its last fencing had made it clean."""
    if not node.is_unclean or pcs_no_device_warning(data):
        return None
    own = [fencing for fencing in fencings(data) if fencing.node == node.name]
    statuses = [snapshot for snapshot in data.snapshots if node in snapshot.nodes]
    if not (own and own[-1].succeeded and statuses):
        return None
    clean_us = own[-1].end_us + RECURRENCE_PAUSE
    status = statuses[-1]
    has_left_since = any(each.node == node.name and each.time_us > clean_us for each in departures(data))
    if has_left_since or status.time_us is None or status.time_us <= clean_us:
        return None
    return status


def _has_no_member(data: ClusterData) -> bool:
    """Say whether the daemons run where the last status was taken, but that node has joined no cluster."""
    is_alone_and_unclean = len(data.nodes) == 1 and data.nodes[0].is_unclean  # or it is an excerpt from the list
    return has_unjoined_view(data) or (is_alone_and_unclean and bool(status_line_of(data, "Current DC: NONE")))


def _pending_finding(data: ClusterData, node: NodeState) -> Finding:
    """Return the finding that a node is a member of corosync only (`determine_online_status()` of the scheduler)."""
    reasons = Phrase(
        "This is normal for a few seconds after startup. If it persists, Pacemaker is not running there, it knows the"
        " node by another name, or its large packets do not get through."
    )
    trouble = trouble_of_state(TroubleKind.LOST_NODE, node=node.name)
    offer = state_cause(
        Phrase("{name} is pending: corosync runs there, but Pacemaker has not joined the cluster", name=node.name),
        CAUSE_UNKNOWN,
    )
    draft = Finding(
        severity="warning",
        wording=FindingWording(parts=(Part(Aspect.OPEN, reasons),)),
        evidence=status_line_of(data, node.name, "pending"),
        steps=(
            Step.search(
                Phrase("On {name}, check whether Pacemaker is running, and what it logs:", name=node.name),
                cluster_daemons.CLUSTER_SERVICES,
                cluster_daemons.CLUSTER_LOG,
            ),
        ),
    )
    return decided_finding(data, trouble, draft, offer)


def _first_election(data: ClusterData, draft: Finding, checks: Sequence[Command]) -> tuple[Cause, Finding]:
    """Return the cause and the draft for a new cluster, with what it will lack once it has formed."""
    title = Phrase("The cluster has only just been started, and has not elected a DC yet")
    wait = Phrase("Wait a minute. If there is still no DC, check that corosync runs on each node and has quorum:")
    draft = draft._replace(steps=(Step.run(wait, *checks),))
    if not fencing_is_off(data) and (proof := no_device_evidence(data)):
        title = Phrase("{state}; it will start nothing until it has a fence device", state=title)
        proof += quotes(data, events_of(data, "setup-no-fencing")[-3:-1])  # the scheduler says it in three lines
        draft = draft._replace(evidence=(*draft.evidence, *proof), steps=(*draft.steps, *add_fence_devices(data)))
    return state_cause(title, LIKELY, Phrase("Until the election, it lists all nodes as offline.")), draft


def _no_cluster_finding(data: ClusterData) -> Finding:
    nodes = [node.name for node in data.nodes]
    trouble = trouble_of_state(TroubleKind.LOST_NODE, context=ids_of(*(lasting_absence(data, node) for node in nodes)))
    offer = state_cause(
        Phrase("The node that gave this status has not joined a cluster: it sees no DC, and no node online"),
        LIKELY,
        Phrase(
            "Pacemaker is running there. Until it joins, it lists {nodes} as offline, whatever they are running.",
            nodes=listed(nodes),
        ),
    )
    commands = QUORUM.on(Place.EACH_NODE), LINKS.on(Place.EACH_NODE)
    draft = Finding(
        evidence=_offline_status_lines(data, nodes[0]),
        claim=Claim(nodes=tuple(nodes), stated=trouble.context),
        steps=(Step.search(Phrase("Check whether corosync is running on each node and has quorum:"), *commands),),
    )
    if awaits_first_election(data):
        offer, draft = _first_election(data, draft, commands)
    return decided_finding(data, trouble, draft, offer)


def _offline_finding(data: ClusterData, node: NodeState) -> Finding:
    name = node.name
    stopped = [event for event in events_of(data, "stack-stopped") if event.writer == name][-1:]
    stopped = [event for event in stopped if not is_exit_with_error(event)]  # `daemon_error` reports such an exit
    lost = [event for event in events_of(data, "node-state") if event.node == name and event.value in _LOST_STATES][:1]
    unclean_leaves = events_of(data, "node-left-unclean")[:1] if lost else []
    snapshots = _snapshots_listing(data, name)
    if snapshots and not (stopped or lost):
        from_status = _finding_from_status(data, node, snapshots[-1])
        if from_status:
            return from_status
    unknown = Phrase(
        "ha-report found no reason in these files. Look for the reason in the logs of {name} itself.", name=name
    )
    if stopped:
        time_us = stopped[0].time_us
    elif snapshots and not lost:
        time_us = snapshots[-1].time_us
    else:
        time_us = None
    depth, severity = _depth_and_severity(was_stopped=bool(stopped), left_uncleanly=bool(unclean_leaves))
    if depth is Depth.STATE and _was_away_before_others_left(data, name):
        severity = "notice"
    loss = Fact(FactKind.ABSENT, Bounds(), None, node=name, specifics=NodeExit(Onset.LOST))  # its lines have no times
    trouble = trouble_of_state(
        TroubleKind.LOST_NODE,
        node=name,
        time_us=time_us,
        facts=ids_of(lasting_absence(data, name)) if stopped or lost else (),
        context=ids_of(lasting_absence(data, name)),
    )
    draft = Finding(
        severity=severity,
        wording=FindingWording(parts=() if stopped or unclean_leaves else (Part(Aspect.OPEN, unknown),)),
        claim=Claim(depth=depth, stated=trouble.context),
        evidence=quotes(data, [*stopped, *unclean_leaves, *lost]) or _offline_status_lines(data, name),
        steps=_steps_after_stop(data, name) if stopped and not unclean_leaves else _steps_after_loss(data, name),
    )
    offers = []
    if stopped:
        clause = Phrase("The cluster was stopped on {name}", name=name)
        offers.append(state_cause(clause, CERTAIN, Phrase("Its own log shows the cluster daemons shutting down.")))
    if unclean_leaves:
        clause = headline(loss, Phrase("it crashed, froze, or lost power or its network"))
        details = no_shutdown_sentence(MissedLeave(unclean_leaves[0]))
        offers.append(state_cause(clause, CAUSE_UNKNOWN, details))
    if lost:
        offers.append(state_cause(headline(loss), LIKELY, basis=Basis.NONE))
    offers.append(inferred_cause(_absence_clause(data, name), POSSIBLE, basis=Basis.NONE))
    return decided_finding(data, trouble, draft, *offers)


def _was_away_before_others_left(data: ClusterData, name: str) -> bool:
    """Say whether the node `name` was offline all along, while another is seen to leave later and is still away."""
    own = lasting_absence(data, name)
    if own is None or own.begin.earliest_us is not None or own.begin.latest_us is None:
        return False
    others = (lasting_absence(data, node.name) for node in data.nodes)
    return any(other and is_same_or_later(other.begin.earliest_us, own.begin.latest_us) for other in others)


def _absence_clause(data: ClusterData, name: str) -> Phrase:
    """Return that the node `name` is offline, or only that a node which started alone has not seen it."""
    if viewer := lone_starter_missing(data, name):
        return Phrase("{viewer} started alone and has not seen {name}, which may be running", viewer=viewer, name=name)
    return offline_clause(data, [name])


def _depth_and_severity(*, was_stopped: bool, left_uncleanly: bool) -> tuple[Depth, str]:
    if was_stopped and left_uncleanly:
        return Depth.CAUSE, "error"
    if was_stopped:
        return Depth.CAUSE, "notice"
    if left_uncleanly:
        return Depth.FAILURE, "error"
    return Depth.STATE, "warning"


def _finding_from_status(data: ClusterData, node: NodeState, snapshot: Snapshot) -> Finding | None:
    """Return the finding on a node that a status shows as unclean, or that a pasted command took out of the cluster."""
    if node in unclean_nodes(data):
        return _unclean_finding(data, node, snapshot)
    command = departure_command(data, snapshot, node.name)
    if command:
        return _commanded_finding(data, node.name, command, snapshot)
    return None


def _snapshots_listing(data: ClusterData, node: str) -> list[Snapshot]:
    snapshots = []
    for snapshot in data.snapshots:
        if any(state.name == node for state in snapshot.nodes):
            snapshots.append(snapshot)
    return snapshots


def _commanded_finding(data: ClusterData, name: str, command: TypedCommand, status: Snapshot) -> Finding:
    """Return the finding that a node is offline after somebody took it down in a pasted session."""
    is_fenced = _has_fenced(data, command, name)
    if command.effect is Effect.STOP:
        title = Phrase("The cluster was stopped on {name}", name=name)
    elif is_fenced:
        title = Phrase(
            "{name} was fenced after {change}, and has not rejoined", name=name, change=change_by(command).what
        )
    else:
        title = Phrase("{name} went offline after {change}", name=name, change=change_by(command).what)
    is_orderly = command.effect in SHUTDOWNS
    absence = ids_of(lasting_absence(data, name))
    trouble = trouble_of_state(TroubleKind.LOST_NODE, node=name, time_us=status.time_us, facts=absence, context=absence)
    draft = Finding(
        severity="notice" if is_orderly else "warning",
        claim=Claim(depth=Depth.CAUSE, stated=trouble.context),
        evidence=(*quotes(data, [command.source]), *_offline_status_lines(data, name)),
        steps=_steps_after_command(data, name, command),
    )
    confidence = CERTAIN if (is_orderly or is_fenced) and command.has_prompt else LIKELY
    return decided_finding(data, trouble, draft, state_cause(title, confidence))


def _has_fenced(data: ClusterData, command: TypedCommand, name: str) -> bool:
    """Say whether a typed fencing succeeded, by its own output or by a result between the statuses around it."""
    if command.has_fenced:
        return True
    if command.effect is not Effect.FENCE or command.earliest_us is None or command.latest_us is None:
        return False
    successes = (fencing for fencing in fencings(data) if fencing.node == name and fencing.succeeded)
    return any(command.earliest_us <= fencing.begin_us <= command.latest_us for fencing in successes)


def _steps_after_command(data: ClusterData, name: str, command: TypedCommand) -> Steps:
    if command.effect is Effect.STOP:
        sentence = Phrase("To bring {node} back, start the cluster there:", node=name)
    else:
        sentence = Phrase("If {node} is up and has not rejoined, start the cluster there:", node=name)
    return (Step.run(sentence, start_cluster(data).on(name)),)


def _steps_after_stop(data: ClusterData, name: str) -> Steps:
    sentence = Phrase("To bring {node} back, start the cluster there:", node=name)
    return (Step.run(sentence, start_cluster(data).on(name), cluster_daemons.CLUSTER_SERVICES.on(name)),)


def _steps_after_loss(data: ClusterData, name: str) -> Steps:
    look_at_node = Phrase("Check the state of {name} itself, and collect its logs.", name=name)
    if is_fencing_off_at_end(data):
        caution = Phrase(
            "Fencing is off, so the cluster has not made sure that {name} is down. Unless it stopped cleanly, it may"
            " still be running resources.",
            name=name,
        )
        return Step.caution(caution), Step(look_at_node, kind=StepKind.SEARCH)
    if name in uncleared_slots(data):  # its slot on the sbd disk shows the fencing
        return (Step(look_at_node, kind=StepKind.SEARCH),)
    ask_fencer = Step.search(Phrase("Check whether {node} was fenced:", node=name), fencing_history(data))
    return Step(look_at_node, kind=StepKind.SEARCH), ask_fencer


def _unclean_finding(data: ClusterData, node: NodeState, snapshot: Snapshot) -> Finding:
    """Return the finding that a status shows a node that must be fenced, and was not."""
    devices = failed_devices(data)
    is_member = "online" in node.lowercase_state
    command = None if is_member else departure_command(data, snapshot, node.name)
    if devices:
        fault = Phrase.counted(
            "the fence device {devices} failed",
            "the fence devices {devices} failed",
            len(devices),
            devices=listed(devices),
        )
    elif command:
        fault = Phrase("it was lost after {change}", change=change_by(command).what)
    else:
        fault = Phrase("the cluster does not know whether it is still running resources")
    if is_member:
        cause = Phrase(
            "The node is reachable, but the cluster wants to fence it: either a failure there requires fencing, or an"
            " administrator requested it."
        )
    else:
        cause = Phrase("The cluster lost contact with it.")
    look_at_node = Step(
        Phrase("Check the state of {name} itself, and collect its logs.", name=node.name), kind=StepKind.SEARCH
    )
    remedy = [
        Step.search(
            Phrase("Check whether fencing was attempted, and why it failed:"),
            fencing_history(data),
            fence_devices_now(data),
        ),
        look_at_node,
    ]
    if not is_member:
        remedy += confirm_off(data, node.name)
    if devices and not is_member:
        confidence = CERTAIN
    elif command:
        confidence = LIKELY
    else:
        confidence = CAUSE_UNKNOWN
    offer = state_cause(
        confidence=confidence,
        headline=Phrase("{name} is {state} and not fenced yet: {fault}", name=node.name, state=node.state, fault=fault),
        details=cause,
    )
    pending = fencing_under_way(data, node.name)
    if pending:
        title = Phrase("{name} is {state}, and is being fenced", name=node.name, state=node.state)
        offer, remedy = offer._replace(headline=title), [*confirm_off(data, node.name), look_at_node]
    trouble = trouble_of_state(
        TroubleKind.LOST_NODE, node=node.name, time_us=snapshot.time_us, facts=ids_of(lasting_absence(data, node.name))
    )
    draft = Finding(
        wording=FindingWording(parts=(awaiting_fencing_part(data, node.name),)),
        evidence=(*_offline_status_lines(data, node.name), *quotes(data, [pending])),
        steps=tuple(remedy),
    )
    return decided_finding(data, trouble, draft, offer)


def _offline_status_lines(data: ClusterData, name: str) -> tuple[Evidence, ...]:
    return status_lines_with_marks(data, name, "ffline", "OFFLINE", "UNCLEAN", 'online="false"')[:1]
