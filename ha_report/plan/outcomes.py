"""Rehearses a finished plan on a copy of the CIB, and adds to each step what the cluster will then do.

A `SettledCluster` is the rehearsed cluster after the scheduler has nothing left to do. Its `places` say on which nodes
each resource runs, and whether it is promoted there. It is not "certain" if the cluster's next actions cannot be
predicted, as during a fencing. A step gets either a promise ("The cluster then starts web on node01") or, where the
rehearsal cannot be trusted, only a warning ("This may interrupt web").
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import multi_node_resources
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import base_name
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.agent_tables import PGSQL
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis.reason_chain.attribute_agents import attribute_setters
from ha_report.incidents.client_services import service_of
from ha_report.incidents.current_cib import current_cib
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.cib.values import is_true
from ha_report.placement.rehearsal.edits import affects_placement, with_side_effects
from ha_report.placement.rehearsal.possible_stops import possible_stops
from ha_report.placement.rehearsal.settled_cluster import Operation, SettledCluster, primitives_of
from ha_report.plan.starting_state import is_in_motion
from ha_report.plan.unpredicted import Restored, is_capacity_limited, with_unpredicted_risks
from ha_report.results.command import Command, Interruption
from ha_report.results.step import Outcome, Step, Steps, Transition, commands_in

_MAX_REHEARSED_STEPS = 40  # each runs the scheduler
_KINDS = ("start", "demote", "promote", "move", "restart", "stop")  # in the order in which they are told
# If the CIB is the same after these, they have nothing to do.
_DELETING_VERBS = (Verb.CLEAR_FAILURES, Verb.CLEAR_BANS, Verb.REMOVE_CONSTRAINT)


def with_outcomes(data: ClusterData, steps: Steps) -> Iterator[Step]:
    """Yield the `steps`, each with what the cluster then does or may do.

    The steps are rehearsed in order, each from the state that the one before has left. A step is treated as follows:
    - It is dropped if it only deletes failures, bans or constraints that are already gone, and the rehearsal is
      trusted.
    - It gets a promise if the rehearsal is trusted, and the result of the step is certain.
    - Otherwise, it only gets a warning about what the rehearsal shows that it may interrupt.

    The rehearsal is not trusted if the cluster was still in motion, or once a step could not be applied to the CIB.

    Where the rehearsal may miss an interruption, `with_unpredicted_risks` also warns on the step: without a usable CIB,
    after `_MAX_REHEARSED_STEPS`, from a step on that could not be applied, and if services compete for nodes.
    """
    if not any(affects_placement(command.action) for command in commands_in(steps)):
        yield from steps
        return
    state = current_cib(data)
    can_promise = not is_in_motion(data)  # the rehearsal can still be trusted to say what will happen
    is_modelled = True  # every step so far could be applied to the CIB
    restored = Restored(data)
    for number, step in enumerate(steps):
        restored.advance_to(step)
        if state is None or number >= _MAX_REHEARSED_STEPS:
            yield with_unpredicted_risks(data, step, restored)
            continue
        choices = [each for each in (step, *step.alternatives) if not (can_promise and _is_void(state, each))]
        if not choices:
            continue
        alternatives = tuple(_with_possible_interruptions(data, other, state) for other in choices[1:])
        first = replace(choices[0].in_place_of(step), alternatives=alternatives)
        after = state.after_each(first.actions)
        # From an uncertain state, only a step that settles the pending fencing has a predictable result.
        is_decisive = state.is_certain or any(action.settles_fencing for action in first.actions)
        if can_promise and is_decisive and after and after.is_certain:
            annotated = _with_outcome(data, first, state, after)
        else:
            annotated = _with_possible_interruptions(data, first, state)
        if after:
            annotated = _with_failed_instances(annotated, state, after)
        is_modelled = is_modelled and after is not None
        is_predicted = is_modelled and not _has_competition(data, state)
        yield annotated if is_predicted else with_unpredicted_risks(data, annotated, restored)
        can_promise = can_promise and after is not None and (is_decisive or not after.is_certain)
        state = _without_lost_scores(data, state, after) if after else state


def _failed_instances_stopped(before: SettledCluster, after: SettledCluster) -> list[Operation]:
    """Return the stops, from `before` to `after`, of the failed instances that the cluster has left alone so far.

    These are unmanaged, and so do not count as running, although they may still serve clients.
    """
    online = {node.name for node in before.nodes if node.online and not node.unclean}
    stops = (each for each in operations_between(before, after) if each.task == "stop" and each.node in online)
    unplaced = [stop for stop in stops if stop.node not in before.places.get(stop.resource, ())]
    instances = primitives_of(*before.resources) if unplaced else []
    failed = {(base_name(each.id), node.name) for each in instances if each.failed for node in each.active_on}
    return [stop for stop in unplaced if (stop.resource, stop.node) in failed]


def _with_failed_instances(step: Step, before: SettledCluster, after: SettledCluster) -> Step:
    """Return `step` with a warning if the cluster then stops a failed instance."""
    stops = _failed_instances_stopped(before, after)
    if not stops:
        return step
    warning = Phrase(
        "The cluster will stop what is left of {resources} on {nodes}, where it has failed.",
        resources=listed(dict.fromkeys(stop.resource for stop in stops)),
        nodes=listed(dict.fromkeys(stop.node for stop in stops)),
    )
    commands = (each if each.action.only_reads else each.with_warning(warning) for each in step.commands)
    return replace(step, commands=tuple(commands))


def _has_competition(data: ClusterData, state: SettledCluster) -> bool:
    """Say whether services compete for nodes in `state`, by capacity limits or a negative colocation.

    Versions of Pacemaker differ in which service wins, so the rehearsal may then be wrong.
    """
    if is_capacity_limited(data):
        return True
    return any(service_of(data, name) for name in state.kept_apart)


def _without_lost_scores(data: ClusterData, before: SettledCluster, after: SettledCluster) -> SettledCluster:
    """Return `after` without the promotion score of any PostgreSQL server stopped since `before`.

    The agent's pgsql_replication_stop() voids that score.
    """
    stops = (each for each in operations_between(before, after) if each.task == "stop")
    losses = [
        Action(Verb.DELETE_TRANSIENT_ATTRIBUTE, node=stop.node, name=f"master-{stop.resource}")
        for stop in stops
        if replicated_resources(data).get(stop.resource) is PGSQL
        and stop.node not in after.places.get(stop.resource, ())
    ]
    return (after.after(losses) or after) if losses else after


def _is_void(state: SettledCluster, step: Step) -> bool:
    """Say whether `step` only deletes failures, bans or constraints, and `state` has none of them."""
    only_deletes = bool(step.actions) and all(action.verb in _DELETING_VERBS for action in step.actions)
    return only_deletes and state.is_certain and state.after(step.actions) is state


def _with_possible_interruptions(data: ClusterData, step: Step, before: SettledCluster) -> Step:
    """Return `step` with a warning about what may be interrupted if the step is run in the state `before`."""
    after = before.after_each(with_side_effects(step.actions))
    if after is None:
        return step
    interrupted = _running_among(data, interrupted_resources(data, before, after), before)
    return _with_risk_to(data, step, [*interrupted, *_resources_at_risk(data, before, after)])


def _resources_at_risk(data: ClusterData, before: SettledCluster, after: SettledCluster) -> list[str]:
    """Return the running resources that the cluster may stop between `before` and `after`, beyond the rehearsal."""
    stops = (each for each in possible_stops(before, after) if _interrupts(before, after, each))
    names = dict.fromkeys(each.resource for each in stops)
    services = _running_among(data, [name for name in names if service_of(data, name)], before)
    resources = filter(None, map(after.resource, names))
    return [*services, *(each.outermost.id for each in resources if each.is_container)]


def _with_risk_to(data: ClusterData, step: Step, names: Sequence[str]) -> Step:
    """Return `step` with the warning that the resources in `names` may be interrupted, if there are any."""
    if not names:
        return step
    resources = listed(collapse_groups(data, dict.fromkeys(names)))
    warning = Phrase("This may interrupt {resources}.", resources=resources)
    label = Phrase("may interrupt {resources}", resources=resources)
    return _as_interrupting(step, Interruption(warning, label, is_certain=False))


def _running_among(data: ClusterData, names: Sequence[str], state: SettledCluster) -> list[str]:
    """Return `names` without the resources that are down now, and that no step leading to `state` has started."""
    operations = operations_between(current_cib(data) or state, state)
    started = {each.resource for each in operations if each.task == "start"}
    return [name for name in names if name in started or not present_state(data).is_down(name)]


def operations_between(before: SettledCluster, after: SettledCluster) -> Sequence[Operation]:
    """Return what the cluster did from one state to a later one."""
    return after.operations[len(before.operations) :]


def interrupted_resources(data: ClusterData, before: SettledCluster, after: SettledCluster) -> list[str]:
    """Return the resources that serve clients in `before`, and are stopped or demoted on the way to `after`."""
    return [
        name
        for name, operations in _operations_by_resource(data, before, after).items()
        if any(_interrupts(before, after, operation) for operation in operations)
    ]


def _interrupts(before: SettledCluster, after: SettledCluster, operation: Operation) -> bool:
    """Say whether `operation`, on the way from `before` to `after`, takes a serving instance from the clients.

    Only a stop or demotion can. Of a promotable clone, only the promoted instance counts. A live migration does not.
    """
    task, name, node = operation
    resource, nodes = before.resource(name), before.places.get(name, {})
    if resource is None or task not in ("stop", "demote") or node not in nodes:
        return False
    if resource.top.promotable:
        return nodes[node]  # whether it is promoted there
    is_moved = name in after.places and node not in after.places[name]
    return not (is_moved and is_true(resource.meta.get("allow-migrate")))


def _operations_by_resource(
    data: ClusterData, before: SettledCluster, after: SettledCluster
) -> dict[str, list[Operation]]:
    """Return the cluster's operations between `before` and `after`, for each resource that is part of a service."""
    operations = (each for each in operations_between(before, after) if service_of(data, each.resource))
    return grouped(operations, lambda operation: operation.resource)


def _with_outcome(data: ClusterData, step: Step, before: SettledCluster, after: SettledCluster) -> Step:
    """Return `step` with the promise of what the cluster does from `before` to `after`.

    If no service changes, see `_without_transitions`. Otherwise the step also gets the first of these that applies:
    1. "This may interrupt ...", if the cluster might stop more resources than the rehearsal does;
    2. "This interrupts ...", if the rehearsal stops or demotes a resource that serves clients;
    3. "No running service is interrupted.", if that can be promised.
    """
    transitions = [*_transitions(data, before, after)]
    if not transitions:
        return _without_transitions(data, step, before, after)
    sentences = [*_sentences(transitions)]
    interrupted, at_risk = interrupted_resources(data, before, after), _resources_at_risk(data, before, after)
    if not set(at_risk).issubset(interrupted):
        step = _with_risk_to(data, step, [*interrupted, *at_risk])
    elif interrupted:
        names = listed(collapse_groups(data, interrupted))
        warning = Phrase("This interrupts {resources}.", resources=names)
        step = _as_interrupting(step, Interruption(warning, Phrase("interrupts {resources}", resources=names)))
    elif _can_promise_no_interruption(data, step, before, after):
        sentences.append(Phrase("No running service is interrupted."))
    if _has_competition(data, before):
        sentences.append(Phrase("With capacity limits or anti-colocation, the result can differ."))
    return replace(step, outcome=Outcome(Phrase.joined(sentences), tuple(transitions)))


def _without_transitions(data: ClusterData, step: Step, before: SettledCluster, after: SettledCluster) -> Step:
    """Return `step`, after which no service changes.  If it starts a node, it says so: people expect a failback."""
    annotated = _with_possible_interruptions(data, step, before)
    starts_node = after is not before and any(action.verb is Verb.START_NODE for action in step.actions)
    if starts_node and annotated is step and _can_promise_no_interruption(data, step, before, after):
        return replace(step, outcome=Outcome(Phrase("With this configuration, no service moves back.")))
    return annotated


def _as_interrupting(step: Step, interruption: Interruption) -> Step:
    """Return `step` with `interruption` on each command that changes something.

    A destructive command keeps its graver label, and gets only the warning.
    """

    def warned(command: Command) -> Command:
        if command.effect == "changes":
            return command.with_interruption(interruption)
        return command.with_warning(interruption.warning) if command.effect == "destroys" else command

    return replace(step, commands=tuple(map(warned, step.commands)))


def _can_promise_no_interruption(data: ClusterData, step: Step, before: SettledCluster, after: SettledCluster) -> bool:
    """Say whether `step` can promise that no running service is interrupted.

    Other services must be running, and nothing may follow that was not rehearsed, such as an agent's new score.
    """
    if _failed_instances_stopped(before, after):
        return False
    setters = {resource.id for resource in attribute_setters(data).values()}
    for operation in operations_between(before, after):
        resource = after.resource(operation.resource)
        if operation.resource in setters or (resource and resource.top.promotable):
            return False
    is_mild = all(command.effect == "changes" and affects_placement(command.action) for command in step.commands)
    is_predicted = before.is_certain and not _has_competition(data, before)
    return is_mild and is_predicted and any(service_of(data, name) for name in before.places)


def _transitions(data: ClusterData, before: SettledCluster, after: SettledCluster) -> Iterator[Transition]:
    """Yield what happens to each resource between `before` and `after`, naming a group if all members fare alike."""
    singles = [
        Transition(kind, name, tuple(sorted(nodes)))
        for name, operations in _operations_by_resource(data, before, after).items()
        for kind, nodes in _nodes_by_kind(data, before, after, name, operations).items()
        if nodes
    ]
    singles.sort(key=lambda transition: _KINDS.index(transition.kind))
    for (kind, nodes), alike in grouped(singles, lambda each: (each.kind, each.nodes)).items():
        yield from (Transition(kind, name, nodes) for name in collapse_groups(data, (each.resource for each in alike)))


def _nodes_by_kind(
    data: ClusterData, before: SettledCluster, after: SettledCluster, name: str, operations: Sequence[Operation]
) -> dict[str, set[str]]:
    """Return the nodes on which the resource `name` starts, stops and so on, between `before` and `after`.

    A resource that is no clone, and leaves one node for another, has only a "move".
    """
    old, new = before.places.get(name, {}), after.places.get(name, {})
    left, joined = old.keys() - new.keys(), new.keys() - old.keys()
    if left and joined and name not in multi_node_resources(data):
        return {"move": joined}
    return {
        "start": joined,
        "stop": left,
        "restart": {each.node for each in operations if each.task == "stop"} & old.keys() & new.keys(),
        "promote": {node for node, is_promoted in new.items() if is_promoted and not old.get(node)},
        "demote": {node for node, is_promoted in new.items() if old.get(node) and not is_promoted},
    }


def _sentences(transitions: Iterable[Transition]) -> Iterator[str]:
    first, *others = (
        _clause(kind, resources=listed(each.resource for each in alike), nodes=listed(nodes))
        for (kind, nodes), alike in grouped(transitions, lambda each: (each.kind, each.nodes)).items()
    )
    yield Phrase("The cluster then {does}.", does=first)
    yield from (Phrase("It {does}.", does=clause) for clause in others)


def _clause(kind: str, **words: str) -> str:
    match kind:
        case "start":
            return Phrase("starts {resources} on {nodes}", **words)
        case "promote":
            return Phrase("promotes {resources} on {nodes}", **words)
        case "move":
            return Phrase("moves {resources} to {nodes}", **words)
        case "restart":
            return Phrase("restarts {resources} on {nodes}", **words)
        case "demote":
            return Phrase("demotes {resources} on {nodes}", **words)
        case _:
            return Phrase("stops {resources} on {nodes}", **words)
