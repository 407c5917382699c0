"""Traces a scheduler's reason back to its origin: an agent, a daemon, a missing node, or a person."""

from collections.abc import Callable, Iterator
from posixpath import dirname

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes, parameters_of, stack_facts
from ha_report.cluster.event_lookups import START_OF_TIME, events_about, time_or_end
from ha_report.cluster.model.core import has_name
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_order import untimed_first
from ha_report.common.phrases import shortened
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import QUORUM, cluster_daemons, watch_attributes
from ha_report.diagnosis.advice.resources import reprobe_command
from ha_report.diagnosis.advice.symptom_steps import expand_steps
from ha_report.diagnosis.messages.daemon_problems import DaemonProblem, daemon_problems
from ha_report.diagnosis.reason_chain.attribute_agents import attribute_setters, reason_for_attribute_value
from ha_report.diagnosis.reason_chain.blocked_connections import blocked_quorum_server_reasons
from ha_report.diagnosis.reason_chain.changes import last_change, last_promotion_us
from ha_report.diagnosis.reason_chain.remedies import health_reset, is_after_failure, remedies
from ha_report.facts.all_facts import facts_of, facts_of_resource
from ha_report.facts.episodes import lasting_absence
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import Ticket
from ha_report.history.final_status import members_of
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.node_views import configured_non_members
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.logs.lines.message_form import bare_message
from ha_report.placement.cib.values import is_true
from ha_report.placement.cib_at_time import latest_answers, latest_evaluation
from ha_report.placement.intended_stops import NO_OWNER
from ha_report.placement.reasons.for_all_nodes import merge_across_nodes
from ha_report.placement.reasons.nodes import node_reasons
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason, configured_id
from ha_report.results.step import Step

_MAX_DEPTH = 8  # prevents loops: a rule can ban the resource that sets its attribute


@per_cluster
def with_origins(data: ClusterData, reason: Reason, depth: int = 0) -> Reason:
    """Attach the full chain of causes to a reason that applies at the end of the files."""
    if reason.kind == "node-offline" and any(reason.node in side for side in members_of(data).sides):
        return reason._replace(kind="node-apart", text=Phrase("{node} runs apart from the others", node=reason.node))
    causes = reason.because
    if not causes and depth < _MAX_DEPTH and (find := _ORIGINS.get(reason.kind)):
        causes = tuple(find(data, reason))
    deeper = (with_origins(data, cause, depth + 1) for cause in causes)
    return reason._replace(because=(*deeper, *last_change(data, reason)))


def _why_stopped(data: ClusterData, name: str, node: str | None = None) -> list[Reason]:
    """Return why a resource may not run on a node, or on any cluster node."""
    answers = [answer for answer in latest_answers(data, name) if node in (None, answer.node) and answer.node != name]
    if any(answer.verdict != NodeVerdict.MAY_NOT_RUN for answer in answers):
        return []
    main_reasons = (reason for answer in answers for reason in answer.reasons[:1])
    return list(
        dict.fromkeys(
            reason for reason in main_reasons if reason.kind not in ("remote-node", "remote-offline", "guest-offline")
        )
    )


def _attribute_origins(data: ClusterData, reason: Reason) -> Iterator[Reason]:
    setter = attribute_setters(data).get(reason.name)
    if setter is None:
        return
    is_stopped = reason.node in present_state(data).location(setter.id).stopped
    if reason.kind == "health":
        measured = reason_for_attribute_value(data, setter, reason)
        yield _stale_health_reason(data, reason, measured) if is_stopped else measured
    elif is_stopped or reason.value is None:
        yield _not_measured_reason(data, setter.id, reason, is_stopped=is_stopped)
    else:
        yield reason_for_attribute_value(data, setter, reason)


def _stale_health_reason(data: ClusterData, health: Reason, measured: Reason) -> Reason:
    """Mark a health value as stale: without allow-unhealthy-nodes, bad health also stops the agent that measures it."""
    words = {"resource": measured.resource, "node": health.node}
    text = Phrase("{resource} is stopped on {node}, so it cannot report a recovery", **words)
    if measured.clause:
        clause = Phrase("{resource} last reported that {state}", state=measured.clause, **words)
        measured = measured._replace(text=clause, clause=clause)
    step = Phrase("Fix what {resource} reported. Then delete the attribute, which nothing else resets:", **words)
    because = *measured.because, Reason("not-measured", text, node=health.node)
    return measured._replace(because=because, steps=(Step.run(step, health_reset(data, health)),))


def _not_measured_reason(data: ClusterData, setter: str, reason: Reason, *, is_stopped: bool) -> Reason:
    words = {"resource": setter, "name": reason.name, "node": reason.node}
    if is_stopped:
        clause = Phrase("{resource}, which sets {name}, is not running on {node}", **words)
    else:
        clause = Phrase("{resource} has not set {name} on {node}", **words)
    causes = tuple(_why_stopped(data, setter, reason.node))
    check = Step.run(
        Phrase("Make sure that {resource} runs on each node. Then check {name}:", **words),
        watch_attributes(data),
    )
    repair = remedies(data, causes[0]) if causes else ()
    steps = repair or (check,)
    return Reason("not-measured", clause, resource=setter, node=reason.node, because=causes, clause=clause, steps=steps)


def _promotion_score_origins(data: ClusterData, reason: Reason) -> Iterator[Reason]:
    """Yield the agent's latest warning about the node since the last promotion, or else the latest logged there."""
    name, node = reason.resource, reason.node
    if name is None or node is None:
        return
    starts = (fact.span[0] for fact in facts_of_resource(data, name, FactKind.RAN) if fact.node == node)
    since_us = max([last_promotion_us(data, name), *starts])
    warnings = events_about(data, [name], "agent-warning", "agent-error")
    recent = [event for event in warnings if time_or_end(event) >= since_us]
    warnings_about_node = [event for event in recent if has_name(event.text, node, of_node=True)]
    candidates = warnings_about_node or [event for event in recent if event.writer == node]
    if candidates:
        event = candidates[-1]
        text = Phrase("The agent reported: {reason}", reason=shortened(bare_message(event.text)))
        yield Reason("agent-message", text, event.line, file=event.file)


def _ticket_origins(data: ClusterData, reason: Reason) -> Iterator[Reason]:
    state, ticket = latest_evaluation(data), reason.name
    if ticket is None:
        return
    recorded = state.placement.cluster.tickets.get(ticket, {}) if state else {}
    grant_times = (fact.span[0] for fact in facts_of(data, FactKind.TICKET) if fact.specifics == Ticket(ticket))
    if is_true(recorded.get("granted")):
        clause = Phrase("the ticket {ticket} is in standby", ticket=ticket)
        step = Step.run(
            Phrase("Confirm that no other site runs the service, then activate the ticket:"),
            cluster_daemons.ACTIVATE_TICKET.fill(ticket=ticket),
        )
        yield Reason("ticket-standby", Phrase("The ticket is granted, but in standby"), clause=clause, steps=(step,))
    elif problems := list(daemon_problem_reasons(data, "boothd", max(grant_times, default=0))):
        yield problems[0]._replace(clause=problems[0].text)
    elif recorded.get("owner") in NO_OWNER:
        clause = Phrase("booth has granted the ticket {ticket} to no site", ticket=ticket)
        yield Reason("ticket-unowned", clause, clause=clause)
    elif "owner" in recorded:
        steps = (Step.run(Phrase("Check which site holds the ticket:"), cluster_daemons.BOOTH_TICKETS),)
        yield Reason("ticket-owned", Phrase("booth has granted the ticket, and decides where it goes"), steps=steps)


def daemon_problem_reasons(data: ClusterData, program: str, since_us: int) -> Iterator[Reason]:
    """Yield the problems that a daemon has reported since `since_us`: errors first, and newest first."""
    problems = (problem for problem in daemon_problems(data) if program in problem.symptom.programs)
    recent = (problem for problem in problems if time_or_end(problem.events[-1]) >= since_us)
    for problem in sorted(
        recent, key=lambda problem: (problem.severity != "error", -untimed_first(problem.events[-1]))
    ):
        yield _reason_from_problem(data, problem)


def _reason_from_problem(data: ClusterData, problem: DaemonProblem) -> Reason:
    names, event = {"node": problem.node or Phrase("this node"), **problem.names}, problem.events[-1]
    steps = tuple(expand_steps(data, problem.symptom.remedy, names))
    return Reason("daemon-problem", Phrase(problem.symptom.title, **names), event.line, file=event.file, steps=steps)


def missing_vote_reasons(data: ClusterData) -> Iterator[Reason]:
    """Yield the nodes and the quorum device whose votes a partition lacks."""
    for node in dict.fromkeys((*known_nodes(data), *configured_non_members(data))):
        if is_node_up(data, node) is not True and node not in remote_nodes(data):
            yield Reason("missing-vote", Phrase("There is no vote from {node}", node=node), node=node)
    without_device_vote = [stack for stack in stack_facts(data) if stack.quorate is False and stack.device_votes == 0]
    if without_device_vote:
        file, line = without_device_vote[-1].sources["device_votes"]
        causes = tuple(why_no_device_vote(data))
        check = Step.run(
            Phrase("Check on each node whether the device is connected, and if not, why:"),
            cluster_daemons.QDEVICE_STATUS.on(Place.EACH_NODE),
        )
        text = Phrase("The quorum device is not providing a vote")
        yield Reason("missing-device-vote", text, line, file=file, because=causes[:1], steps=() if causes else (check,))


def why_no_device_vote(data: ClusterData) -> Iterator[Reason]:
    """Yield the firewall rules that cut off the quorum server, and then what corosync-qdevice reports."""
    yield from (with_origins(data, reason) for reason in merge_across_nodes(blocked_quorum_server_reasons(data)))
    yield from daemon_problem_reasons(data, "corosync-qdevice", 0)
    yield from _withheld_vote_reasons(data)


def _withheld_vote_reasons(data: ClusterData) -> Iterator[Reason]:
    """Yield that the device is connected on a node without quorum: its server votes for one partition only."""
    stacks = stack_facts(data)
    # The votes and the device's state can be in two files, which are of one node if they share a folder.
    folders = {dirname(stack.source.file) for stack in stacks if stack.quorate is False and stack.device_votes == 0}
    states = [stack for stack in stacks if stack.device_connected is not None and dirname(stack.source.file) in folders]
    if states and all(stack.device_connected for stack in states):
        file, line = states[-1].sources["device_connected"]
        text = Phrase("The quorum device is connected, so it has most likely voted for another partition")
        caution = Step.caution(Phrase("Do not force quorum here: the other nodes may be running the services."))
        check = Step.by_hand(
            Phrase("Check whether the other nodes have quorum. If so, repair the network between them and this one:"),
            QUORUM.on(Place.ANOTHER_NODE),
        )
        yield Reason("missing-device-vote", text, line, file=file, steps=(caution, check))


def _capacity_origins(data: ClusterData, reason: Reason) -> Iterator[Reason]:
    """Yield the resource that takes most of the capacity which another one lacks on a node."""
    state, name = latest_evaluation(data), reason.name
    if state is None or name is None:
        return
    resources = [*top.walk() for top in state.placement.cluster.resources]
    placed = (
        resource
        for resource in resources
        if not resource.children and resource.assigned_to and resource.assigned_to.name == reason.node
    )
    user = max(placed, key=lambda resource: resource.utilization.get(name, 0), default=None)
    if user is None or not user.utilization.get(name):
        return
    words = {"resource": configured_id(user), "amount": str(user.utilization[name]), "name": name, "node": reason.node}
    if any(configured_id(resource) == reason.resource and resource.priority < user.priority for resource in resources):
        text = Phrase("{resource} has a higher priority, and takes {amount} of {name} on {node}", **words)
    else:
        text = Phrase("{resource} takes {amount} of {name} on {node}", **words)
    yield Reason(
        "capacity-taken",
        text,
        user.element.line,
        element=configured_id(user),
        resource=configured_id(user),
        node=reason.node,
    )


def _pending_fencing_origins(data: ClusterData, reason: Reason) -> Iterator[Reason]:
    """Yield the nodes that have to be fenced before a planned start (`requires` in Pacemaker Explained)."""
    state = latest_evaluation(data)
    if not state or reason.name != "requires":
        return
    for node in state.placement.cluster.nodes:
        if node.unclean and not node.is_guest:
            text = Phrase("The start waits until {node} is fenced", node=node.name)
            lost = next(node_reasons(state.placement.cluster, node))
            yield Reason("fencing-pending", text, node=node.name, because=(lost,))


def _connection_origins(data: ClusterData, reason: Reason) -> Iterator[Reason]:
    """Yield why a remote node's connection, or a guest node's container, is down."""
    name = reason.resource
    if name is None:
        return
    causes = _why_stopped(data, name)
    since_us = max((fact.span[0] for fact in facts_of_resource(data, name, FactKind.RAN)), default=START_OF_TIME)
    problems = [problem for problem in daemon_problems(data) if remote_node_of(data, problem) == name]
    if not causes or any(map(is_after_failure, causes)):
        yield from (
            _reason_from_problem(data, problem) for problem in problems if time_or_end(problem.events[-1]) >= since_us
        )
    yield from causes


def unconnected_remote_reasons(data: ClusterData, answers: list[PlacementAnswer]) -> Iterator[Reason]:
    """Yield the remote nodes that have shut down, but on which the scheduler would start a resource at its next run."""
    for answer in answers:
        node = answer.node
        is_planned = any(reason.kind == "starts" for reason in answer.reasons)
        absence = lasting_absence(data, node) if is_planned and node in remote_nodes(data) else None
        if absence and absence.onset is Onset.REQUEST:
            text = Phrase("Pacemaker Remote on {node} was shut down, and the cluster has not reconnected", node=node)
            step = Phrase(
                "Make sure that pacemaker_remote is running on {node}. Then have the cluster reconnect:", node=node
            )
            file, line = next(iter(absence.sources), (None, None))
            steps = (Step.run(step, reprobe_command(data, node)),)
            yield Reason("remote-offline", text, line, file=file, node=node, resource=node, clause=text, steps=steps)


def remote_node_of(data: ClusterData, problem: DaemonProblem) -> str | None:
    """Return the remote node that a daemon's report names, by its name or its address."""
    for node in sorted(remote_nodes(data)):
        server = (parameters_of(data, node) or {}).get("server", node)
        if any(value in (node, server) for value in problem.names.values()):
            return node
    return None


_ORIGINS: dict[str, Callable[[ClusterData, Reason], Iterator[Reason]]] = {
    "node-attribute": _attribute_origins,
    "health": _attribute_origins,
    "no-promotion-score": _promotion_score_origins,
    "capacity": _capacity_origins,
    "ticket": _ticket_origins,
    "no-quorum": lambda data, _reason: missing_vote_reasons(data),
    "remote-offline": _connection_origins,
    "guest-offline": _connection_origins,
    "starts": _pending_fencing_origins,
}
