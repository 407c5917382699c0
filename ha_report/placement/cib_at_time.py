"""Finds and evaluates the CIB for a given time: a scheduler input, or the CIB that was collected."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import TYPE_CHECKING, NamedTuple

from ha_report.cluster.cluster_data import per_cluster
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_order import known_times
from ha_report.common.time_bounds import is_later, last_of
from ha_report.common.times import instant
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of_resource
from ha_report.facts.model import Fact, FactKind
from ha_report.history.final_resources import final_resources
from ha_report.history.nodes.outside_views import is_outside_view
from ha_report.placement.cib.elements import child, children
from ha_report.placement.cib.values import whole_number
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason, SchedulerResult
lazy from ha_report.cluster.cluster_data import ClusterData
lazy from ha_report.placement.reasons.explain import Explainer
lazy from ha_report.placement.schedule import evaluate, scheduler_result

if TYPE_CHECKING:
    from ha_report.placement.cluster_model import ClusterModel

_VERSION_ATTRIBUTES = ("admin_epoch", "epoch", "num_updates")


class StateFile(NamedTuple):
    """A file with a whole CIB."""

    file: str
    time_us: int | None  # None: the state when the files were collected
    root: Element


class EvaluatedCib(NamedTuple):
    """A CIB file with the scheduler's result for it."""

    file: str
    time_us: int | None
    placement: SchedulerResult

    def explainer(self) -> Explainer:
        """Return an explainer for the placement in this CIB."""
        return Explainer(self.placement)


@per_cluster
def scheduler_inputs(data: ClusterData) -> list[tuple[int, str]]:
    """Return the times and files of the scheduler's inputs, in order.  If several nodes have a copy, the first is used.

    What a node decided outside the partition with quorum is left out.
    """
    file_by_time: dict[int, str] = {}
    for snapshot in data.snapshots:
        if snapshot.cluster.quorum is False and is_outside_view(data, snapshot.cluster.dc, snapshot.time_us):
            continue
        if snapshot.format == "cib" and snapshot.time_us is not None and snapshot.file in data.cibs:
            file_by_time.setdefault(snapshot.time_us, snapshot.file)
            if _sequence_number(snapshot.file) > _sequence_number(file_by_time[snapshot.time_us]):
                file_by_time[snapshot.time_us] = snapshot.file  # within one second, the later decision counts
    return sorted(file_by_time.items())


def _sequence_number(file: str) -> int:
    """Return the number in a name such as pe-input-12.bz2."""
    stem = file.rpartition("/")[2].partition(".")[0]
    digits = "".join(filter(str.isdigit, stem))
    return whole_number(digits) or 0


def latest_state(data: ClusterData) -> StateFile | None:
    """Return the newest CIB with a status section: a collected one, or else the scheduler's last input."""
    collected = [state for state in _collected_cibs(data) if _has_node_states(state.root)]
    if collected:
        return max(collected, key=lambda state: _cib_version(state.root))
    inputs = scheduler_inputs(data)
    return state_at(data, inputs[-1][0]) if inputs else None


def latest_configuration(data: ClusterData) -> StateFile | None:
    """Return the newest CIB that names nodes, with or without their state."""
    candidates = (state for state in _collected_cibs(data) if _has_configured_nodes(state.root))
    return max(candidates, key=lambda state: _cib_version(state.root), default=None)


def state_at(data: ClusterData, time_us: int) -> StateFile | None:
    """Return the scheduler's last input up to a time."""
    before = [entry for entry in scheduler_inputs(data) if entry[0] <= time_us]
    for input_us, file in reversed(before):
        root = data.cibs[file]()
        if root is not None and _has_node_states(root):
            return StateFile(file, input_us, root)
    return None


def _collected_cibs(data: ClusterData) -> Iterator[StateFile]:
    for snapshot in data.current_snapshots:
        if snapshot.format == "cib" and snapshot.time_us is None and snapshot.file in data.cibs:
            root = data.cibs[snapshot.file]()
            if root is not None:
                yield StateFile(snapshot.file, None, root)


def _has_configured_nodes(root: Element) -> bool:
    nodes = child(child(root, "configuration"), "nodes")
    return any(children(nodes, "node"))


def _has_node_states(root: Element) -> bool:
    return any(children(child(root, "status"), "node_state"))


def _cib_version(root: Element) -> tuple[int, ...]:
    return tuple(whole_number(root.attrib.get(name)) or 0 for name in _VERSION_ATTRIBUTES)


def evaluate_cib(data: ClusterData, state: StateFile) -> EvaluatedCib:
    """Return the evaluation of a CIB for its time, or for the time when the files were collected."""
    return EvaluatedCib(state.file, state.time_us, scheduled(state.root, time_of(data, state)))


def scheduled(root: Element, now: datetime | None) -> SchedulerResult:
    """Return the scheduler's decisions on a CIB."""
    return scheduler_result(*evaluate(root, now))


def time_of(data: ClusterData, state: StateFile) -> datetime | None:
    """Return the time of a CIB, or the last time in the files; rules on the time of day go by local time."""
    time_us = state.time_us or last_of(data.window_us[1], *known_times(data.snapshots))
    return instant(time_us).astimezone(data.zone) if time_us else None


@per_cluster
def latest_evaluation(data: ClusterData) -> EvaluatedCib | None:
    """Return the evaluation of the newest state; None if no file has one."""
    state = latest_state(data)
    return evaluate_cib(data, state) if state is not None else None


class LatestCib(NamedTuple):
    """The latest CIB as the scheduler reads it."""

    file: str
    cluster: ClusterModel
    has_state: bool

    def source(self, line: int | None) -> Source | None:
        """Return a line of its file."""
        return Source(self.file, line) if line else None


@per_cluster
def latest_cib(data: ClusterData) -> LatestCib | None:
    """Return the latest CIB, if possible one with the state of the nodes; None if there is none."""
    if state := latest_evaluation(data):
        return LatestCib(state.file, state.placement.cluster, has_state=True)
    for file, read in reversed(data.cibs.items()):
        if (root := read()) is not None:
            return LatestCib(file, evaluate(root)[0], has_state=False)
    return None


def with_later_stops(data: ClusterData, answers: Iterable[PlacementAnswer]) -> list[PlacementAnswer]:
    """Return the answers for the newest CIB, corrected where the history shows that a resource has stopped since."""
    corrected = []
    for answer in answers:
        if _has_stopped(data, answer):
            corrected.append(_as_stopped_answer(answer))
        elif _is_dead_but_active(data, answer):
            corrected.append(answer._replace(verdict=NodeVerdict.MAY_NOT_RUN, role=None, stays=False))
        else:
            corrected.append(answer)
    return corrected


def answer_at(data: ClusterData, answer: PlacementAnswer, time_us: int) -> PlacementAnswer:
    """Return the answer for a scheduler input, corrected by the starts and stops from then up to a later time."""
    runs_by_primitive = []
    for name in primitives_in(data, answer.resource):
        runs_by_primitive.append(
            [run for run in facts_of_resource(data, name, FactKind.RAN) if run.node == answer.node]
        )
    if answer.verdict == NodeVerdict.MAY_RUN and answer.stays:
        have_started = [any(_certainly_holds(run, time_us) for run in runs) for runs in runs_by_primitive]
        if have_started and all(have_started):
            return answer._replace(verdict=NodeVerdict.RUNS, reasons=())
    elif answer.verdict in (NodeVerdict.RUNS, NodeVerdict.UNKNOWN):
        begun = [run for runs in runs_by_primitive for run in runs if run.span[0] <= time_us]
        end_us = last_of(*(run.span[1] for run in begun))
        has_left = not answer.stays and end_us is not None and end_us < time_us
        if has_left or was_down_at(data, answer.resource, time_us):
            return _as_down_answer(answer)
    return answer


def was_down_at(data: ClusterData, resource: str, time_us: int) -> bool:
    """Say whether a resource, or a part of it, certainly ran nowhere at a time."""
    names = primitives_in(data, resource)
    outages = (outage for name in names for outage in facts_of_resource(data, name, FactKind.DOWN))
    return any(_certainly_holds(outage, time_us) for outage in outages)


def was_running_at(data: ClusterData, resource: str, time_us: int) -> bool:
    """Say whether a primitive certainly ran on some node at a time."""
    return any(_certainly_holds(run, time_us) for run in facts_of_resource(data, resource, FactKind.RAN))


def _certainly_holds(fact: Fact, time_us: int) -> bool:
    has_begun = fact.begin.latest_us is not None and fact.begin.latest_us < time_us
    return has_begun and (fact.end is None or is_later(fact.end.earliest_us, time_us))


def _as_down_answer(answer: PlacementAnswer) -> PlacementAnswer:
    if not answer.stays:
        return answer._replace(verdict=NodeVerdict.MAY_NOT_RUN, role=None)
    reason = Reason("stopped-since", Phrase("It was down at that time, which this scheduler input does not show yet"))
    return answer._replace(verdict=NodeVerdict.MAY_RUN, role=None, stays=False, reasons=(reason,))


def _has_stopped(data: ClusterData, answer: PlacementAnswer) -> bool:
    names = primitives_in(data, answer.resource)
    return answer.verdict == NodeVerdict.RUNS and any(
        answer.node in final_resources(data).location(name).stopped for name in names
    )


def _is_dead_but_active(data: ClusterData, answer: PlacementAnswer) -> bool:
    """Say whether a monitor found the resource of `answer` dead.  After a failed stop, the scheduler counts it as active."""
    names = primitives_in(data, answer.resource)
    return answer.verdict == NodeVerdict.RUNS and any(final_resources(data).is_down(name) for name in names)


def _as_stopped_answer(answer: PlacementAnswer) -> PlacementAnswer:
    if not answer.stays:  # its reasons already say why the cluster took it away
        return answer._replace(verdict=NodeVerdict.MAY_NOT_RUN, role=None)
    reason = Reason("stopped-since", Phrase("It has stopped there since the last CIB in these files was saved"))
    return answer._replace(verdict=NodeVerdict.UNKNOWN, role=None, stays=False, reasons=(reason,))


@per_cluster
def latest_answers(data: ClusterData, name: str) -> list[PlacementAnswer]:
    """Return the scheduler's answers for a resource in the newest CIB; none without one."""
    state = latest_evaluation(data)
    return state.explainer().answers(name) if state else []
