"""Drops the steps that repeat earlier ones, and makes one step of successive clean-ups.

Steps are compared by their "work": what their commands do, however they are spelt (see `_work_in`). A "stop" here is
anything that a later step has to undo: disabling or unmanaging a resource, a standby, maintenance, or stopping a node.
"""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from ha_report.cluster.cluster_data import ClusterData, per_cluster, per_window
from ha_report.cluster.grouping import grouped
from ha_report.cluster.software_versions import accepts
from ha_report.diagnosis import advice
from ha_report.incidents.current_cib import current_cib
from ha_report.incidents.end_record import end_record
from ha_report.incidents.failure_records import failures_in_last_status
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.rehearsal.edits import affects_placement, cleared_with, recorded_failures
from ha_report.placement.rehearsal.settled_cluster import SettledCluster
from ha_report.placement.settings import resource_named
from ha_report.results.command import Command
from ha_report.results.step import Step, Steps, commands_in, without_void

_MAX_CLEAN_UPS = 4  # beyond this many commands, one for all resources is used if it does the same
_MAX_CLEAN_UPS_BY_STATUS = 20  # the same without a CIB: a pasted status may have lost its last lines
_SWITCHES = ("target-role", "standby", "maintenance", "maintenance-mode", "is-managed")

_Failure = tuple[str | None, str | None]  # a resource and a node; None stands for all


def each_once(data: ClusterData, steps: Iterable[Step]) -> Steps:
    """Return `steps` without repeats and without steps that have lost their commands; adjacent clean-ups are merged."""
    merged: list[Step] = []
    for (are_clean_ups, _), neighbours in groupby(_distinct(_with_all_choices(without_void(steps))), _clean_up_key):
        if are_clean_ups:
            merged.append(_one_clean_up(data, list(neighbours)))
        else:
            merged += neighbours
    return tuple(merged)


def is_repeat(step: Step, steps: Iterable[Step]) -> bool:
    """Say whether `steps` already run every command of `step`, on all the same nodes."""
    done = {*_work_in(other) for other in steps}
    return set(_work_in(step)) - {step.key} <= done


def _clean_up_key(step: Step) -> tuple[bool, Hashable]:
    """Return whether `step` is a plain clean-up, and the goal that neighbours must share to be merged."""
    is_plain = step.is_clean_up and not step.alternatives and all(each.effect == "changes" for each in step.commands)
    return is_plain, (step.purpose, step.restores, step.spares)


def _with_all_choices(steps: Steps) -> Iterator[Step]:
    """Yield `steps`.  One without alternatives gets those of a step with the same commands, which may go as a repeat."""
    choices = {step.commands: step.alternatives for step in steps if step.commands and step.alternatives}
    for step in steps:
        yield step if step.alternatives else step.or_else(*choices.get(step.commands, ()))


def _distinct(steps: Iterable[Step]) -> Iterator[Step]:
    """Yield `steps` without repeats, but keep a repeated stop that later work needs.

    Two repairs may each stop and start the same resource: "disable web, fix A, enable web, disable web, fix B, enable
    web". The second "disable web" is a repeat, but fixing B needs it. So a repeated stop is held back, together with
    the repeats after it. If new work (fix B) comes before the next start, they are all kept. Otherwise they are
    dropped.

    A repeated start is kept whenever its stop was kept, so that nothing stays stopped.
    """
    seen: set[Hashable] = set()
    stopped: set[Action] = set()
    held_back: list[Step] = []
    for step in steps:
        work = set(_work_in(step))
        is_needless = work <= seen and stopped.isdisjoint(_ended_stops(step)) and not step.has_site_command
        if is_needless:
            if _ended_stops(step):
                held_back = []
            elif held_back or not _stops(step) <= stopped:
                held_back.append(step)
            continue
        for needed in (*held_back, step):
            stopped = (stopped | _stops(needed)) - _ended_stops(needed)
            yield needed
        held_back = []
        seen |= work
        # Once this step has set a value, deleting that value is new work, even if an earlier step did the same.
        seen -= {action._replace(value=None) for action in step.actions if action.value is not None}


def _stops(step: Step) -> set[Action]:
    """Return what a step stops, puts in standby or takes from the cluster's control."""
    return {switch for action in step.actions if not action.resumes and (switch := _switch_of(action))}


def _ended_stops(step: Step) -> set[Action]:
    """Return the stops that a step undoes, in the same form as `_stops`."""
    return {switch for action in step.actions if action.resumes and (switch := _switch_of(action))}


def _switch_of(action: Action) -> Action | None:
    """Return the key that `action` shares with the opposite action, such as start with stop; None if there is none."""
    if action.verb in (Verb.START_NODE, Verb.STOP_NODE):
        return action._replace(verb=Verb.STOP_NODE)
    return action._replace(value=None) if action.name in _SWITCHES else None


def _work_in(step: Step) -> Iterator[Hashable]:
    """Yield a key for each thing that `step` asks for, so that equal keys mean the same work.

    Work by hand is known by the step's key. A command is known by its actions if they identify the work, and otherwise
    by the command itself, once for each node on which it runs. A blank, as in "ip link set INTERFACE up", may stand for
    something else with each resource, so such a command is new work in a step on other resources.
    """
    if not step.is_done_by_commands:
        yield step.key
    for command in step.commands:
        if command.blanks:
            yield from ((command.text, resource) for resource in step.resources)
        if _identifies_work(command.action):
            yield from command.actions
        else:
            yield from (replace(command, nodes=(node,), warnings=()) for node in command.nodes or ("",))


def _identifies_work(action: Action) -> bool:
    """Say whether any two commands with `action` do the same work, whatever the tool or spelling."""
    is_vague = action.only_reads or action.verb in (Verb.CHANGE_CLUSTER, Verb.SITE_COMMAND)
    return affects_placement(action) and not is_vague


def _one_clean_up(data: ClusterData, steps: Sequence[Step]) -> Step:
    """Return one step that does the work of all the clean-ups in `steps`."""
    first, *others = steps
    if not others and len(first.commands) == 1:
        return first
    asked = dict.fromkeys((each.action.resource, each.action.node) for each in commands_in(steps))
    return advice.clean_up_step(*_fewest_clean_ups(data, tuple(asked))).in_place_of(first)


@per_window  # each way that is tried has the clean-ups of its findings, and one finding may have a thousand
def _fewest_clean_ups(data: ClusterData, asked: tuple[_Failure, ...]) -> list[Command]:
    """Return the fewest commands that clear the failures `asked` for.

    - Members of a group that failed on different nodes are cleaned up as a group.
    - A resource is cleaned up on all nodes at once if it is asked for on several nodes, including all where it has failed.
      With one command for each node, the cluster could start it on the first before the second is open.
    - More than `_MAX_CLEAN_UPS` commands become a single one for the whole cluster, if they cover every recorded
      failure and this version of Pacemaker can clean up only what has failed.
    """
    state = current_cib(data)
    recorded = _recorded_failures(data)
    recorded_by_resource = grouped(recorded, lambda failure: failure[0])
    fewest: list[_Failure] = []
    for resource, failures in grouped(_by_group(state, asked), lambda failure: failure[0]).items():
        nodes = {node for _, node in failures}
        covered = cleared_with(state.cluster, resource) if state and resource else ()
        failed_on = {node for name in covered for _, node in recorded_by_resource.get(name, ())}
        names_all_failed_nodes = state is not None and len(nodes) > 1 and failed_on <= nodes
        if None in nodes or names_all_failed_nodes:
            fewest.append((resource, None))
        else:
            fewest += failures
    are_many = len(fewest) > (_MAX_CLEAN_UPS if state else _MAX_CLEAN_UPS_BY_STATUS)
    if are_many and _covers_all_failures(data, asked) and accepts(data, Form.CLEANUP_OF_FAILED_ONLY):
        fewest = [(None, None)]  # one command for all resources and nodes
    return [advice.cleanup(data, resource, node) for resource, node in fewest]


def _covers_all_failures(data: ClusterData, asked: Sequence[_Failure]) -> bool:
    """Say whether the CIB, or else a whole status, has no failure on record besides those `asked` for."""
    if current_cib(data):
        return _recorded_failures(data).issubset(asked)
    listed = failures_in_last_status(data)
    return listed is not None and not end_record(data).may_hide_failure and listed.issubset(asked)


@per_cluster
def _recorded_failures(data: ClusterData) -> set[_Failure]:
    state = current_cib(data)
    return set(recorded_failures(state.cluster)) if state else set()


def _by_group(state: SettledCluster | None, failures: Iterable[_Failure]) -> Iterator[_Failure]:
    """Yield `failures`, naming the group instead of the members where several failed on different nodes."""

    def outermost(failure: _Failure) -> str | None:
        resource = resource_named(state.cluster, failure[0]) if state and failure[0] else None
        return resource.top.id if resource else failure[0]

    for group, own in grouped(failures, outermost).items():
        is_spread = len({name for name, _ in own}) > 1 and len({node for _, node in own}) > 1
        yield from dict.fromkeys((group if is_spread else name, node) for name, node in own)
