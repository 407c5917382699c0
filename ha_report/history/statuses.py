"""The statuses of a cluster in order of time: outputs of crm_mon, CIBs and scheduler inputs, and what each shows.

A `Snapshot` is what was parsed from one output; a `ClusterStatus` adds its time, and which nodes it can speak for. A
`View` is the last status that one node printed. An `Observation` is the state of one resource on one node.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME, timed_events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import (
    ACTIVE_NODE_STATES,
    PROMOTED,
    RUNNING,
    SCHEDULER_INPUT,
    UNPROMOTED,
    LastAction,
    ResourceState,
    Snapshot,
    Source,
    base_name,
)
from ha_report.cluster.model.state_causes import PeriodCause
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.time_order import known_times
from ha_report.cluster.time_tolerances import (
    LONGEST_OPERATION,
    MAX_ZONE_OFFSET,
    ONE_COLLECTION,
    ROUNDING,
    SCHEDULER_RUN,
    ZONE_STEP,
)
from ha_report.common.time_bounds import UNKNOWN_TIME, Bounds, is_later, is_same_or_later, last_of
from ha_report.common.times import MILLISECOND, SECOND
from ha_report.history.changes.earlier_settings import was_fencing_off
from ha_report.history.model import ANY_NODE, Observation, State
from ha_report.history.nodes.node_views import View, last_views
from ha_report.history.nodes.own_views import has_not_joined, without_lone_inputs
from ha_report.history.results import STATE_AFTER_SUCCESS
from ha_report.history.transcripts import earlier_snapshots

_FORMATS_WORST_FIRST = ("cib", "crm_mon-text", "crm_mon-xml")


class ClusterStatus(NamedTuple):
    """A snapshot that shows the state of nodes or resources."""

    snapshot: Snapshot
    time_us: int | None  # when it was taken; for a CIB without a time, when it was collected, or its latest operation
    node_states: Mapping[str, str]  # in lower case, without the nodes that are up on the other side of a partition
    unobserved_nodes: frozenset[str]  # nodes whose resources it cannot see
    is_outdated: bool = False  # a later status of its pasted session has replaced it

    @property
    def source(self) -> Source:
        """The status's file and first line, to cite as proof."""
        return Source(self.snapshot.file, self.snapshot.line)

    @property
    def order_us(self) -> int:
        """The sort key among log lines: the end of the status's second, as a status has no fractions."""
        if self.time_us is None:
            return END_OF_TIME
        return self.time_us if self.time_us % SECOND else self.time_us + SECOND - 1

    @property
    def is_cib(self) -> bool:
        """Whether the status is a CIB or a scheduler input."""
        return self.snapshot.format == "cib"

    def was_read_before(self, node: str, result_us: int) -> bool:
        """Say whether this CIB may have been read before the result on `node` at `result_us`, despite a later date.

        A CIB without a time of its own is dated by its collection, but may have been read up to `ONE_COLLECTION`
        earlier. So it may predate a result from that time, if it records no operation that late, and shows `node` as a
        member.
        """
        is_undated = self.is_cib and self.snapshot.time_us is None and self.snapshot.input_name is None
        lacks_result = not is_later(self.snapshot.last_operation_us, result_us - ROUNDING)
        is_member = self.node_states.get(node, "").startswith(ACTIVE_NODE_STATES)
        return is_undated and lacks_result and is_member and self.order_us - result_us <= ONE_COLLECTION


@per_cluster
def statuses(data: ClusterData) -> tuple[ClusterStatus, ...]:
    """Return the statuses in order of time, undated ones last."""
    input_events = _events_by_input_name(data)
    collected = _times_of_collection(data)
    all_statuses = [
        _build_status(
            snapshot,
            _time_of(snapshot, input_events, collected),
            last_views(data),
            is_fencing_on=not was_fencing_off(data, snapshot.time_us),
        )
        for snapshot in without_lone_inputs(data.snapshots)
        if snapshot.shows_state
    ]
    earlier = [
        _build_status(snapshot, snapshot.time_us, (), is_fencing_on=not was_fencing_off(data, snapshot.time_us))
        for snapshot in earlier_snapshots(data)
        if snapshot.shows_state and not has_not_joined(snapshot)
    ]
    outdated = [status._replace(is_outdated=True) for status in earlier]
    current = _without_needless_undated(data, all_statuses) or all_statuses
    return tuple(sorted([*outdated, *current], key=_sort_key))


def _without_needless_undated(data: ClusterData, candidates: list[ClusterStatus]) -> list[ClusterStatus]:
    """Drop the CIBs that cannot be dated, and the undated outputs that lie beside crm_mon's XML.

    Such an output, for example crm_simulate's, adds nothing to the XML in the same folder, and may be older.
    """
    folders_with_xml = {
        _folder(output.file) for output in data.snapshots if output.time_us and output.format == "crm_mon-xml"
    }
    folders_with_xml.discard("")
    kept = []
    for status in candidates:
        if status.time_us is None and (status.is_cib or _folder(status.snapshot.file) in folders_with_xml):
            continue
        kept.append(status)
    return kept


def _folder(file: str) -> str:
    return file.rpartition("/")[0]


def _times_of_collection(data: ClusterData) -> dict[str, int | None]:
    """Return when each file was collected.

    A CIB without a time is dated no later than the outputs beside it, so that it does not overrule them, unless it
    records an operation that came after them.
    """
    times = {file.file: file.time_us for file in data.facts}
    outputs = grouped((output for output in data.snapshots if output.format != "cib"), lambda item: _folder(item.file))
    for cib in data.snapshots:
        is_undated_cib = cib.format == "cib" and cib.time_us is None
        if not is_undated_cib or not (collected_us := times.get(cib.file)):
            continue
        # It was read during the collection, but not before the last operation that it records.
        earliest_us = last_of(collected_us - ONE_COLLECTION, cib.last_operation_us)
        latest_us = collected_us + ONE_COLLECTION
        if collected_us < earliest_us <= latest_us:  # its node's clock is behind, so take another node's
            other_times = (file.time_us for file in data.facts if file.time_us)
            times[cib.file] = min(
                (each for each in other_times if earliest_us <= each <= latest_us), default=earliest_us
            )
        else:
            output_times = known_times(outputs.get(_folder(cib.file), ()))
            times[cib.file] = min([collected_us, *(each for each in output_times if each >= earliest_us)])
    return times


def _sort_key(status: ClusterStatus) -> tuple[int, int, int]:
    """Return the sort key of `status`: within a second, the best format and the latest scheduler input come last."""
    snapshot = status.snapshot
    number = int(snapshot.input_name.rpartition("-")[2]) if snapshot.input_name else END_OF_TIME
    rank = _FORMATS_WORST_FIRST.index(snapshot.format) if snapshot.format in _FORMATS_WORST_FIRST else 0
    return status.order_us, rank, number


def _events_by_input_name(data: ClusterData) -> dict[str, list[TimedEvent]]:
    """Return the lines that name a scheduler input, by the input's name."""
    by_input: dict[str, list[TimedEvent]] = defaultdict(list)
    for event in timed_events_of(data, "transition-calculated"):
        if name := SCHEDULER_INPUT.search(event.text):
            by_input[name[0]].append(event)
    return by_input


def _time_of(
    snapshot: Snapshot, input_events: Mapping[str, list[TimedEvent]], collected: Mapping[str, int | None]
) -> int | None:
    """Return when `snapshot` was taken; None if nothing dates the snapshot.

    - An output or a CIB with a time of its own has that time.
    - A CIB without one has its time of collection, from `collected`, or else that of its last operation.
    - A scheduler input has the time of the DC's line that names it, from `input_events`. Names are reused, so if the
      input has a time of its own, only a line from that moment counts; without one, the latest line does. If there is
      no such line, the input's own time is used, or else that of its last operation.
    """
    taken_us, name = snapshot.time_us, snapshot.input_name
    if name is None:
        is_undated_cib = snapshot.format == "cib" and taken_us is None
        if is_undated_cib:
            return collected.get(snapshot.file) or snapshot.last_operation_us
        return taken_us
    times = [line.time_us for line in input_events.get(name, ()) if line.writer in (snapshot.cluster.dc, None)]
    if taken_us is None:
        return max(times, default=snapshot.last_operation_us)
    return min((time_us for time_us in times if _is_same_instant(time_us, taken_us)), default=taken_us)


def _is_same_instant(logged_us: int, taken_us: int) -> bool:
    """Say whether two times are the same moment, possibly in different zones."""
    return abs(logged_us - taken_us) <= MAX_ZONE_OFFSET and (logged_us - taken_us) % ZONE_STEP <= SCHEDULER_RUN


def _build_status(
    snapshot: Snapshot, time_us: int | None, views: tuple[View, ...], *, is_fencing_on: bool
) -> ClusterStatus:
    """Return `snapshot` as a status at `time_us`, noting the nodes whose resources that snapshot cannot see.

    These are unclean nodes, offline ones if fencing is off, and those that are up according to their own `views`.
    """
    states = {node.name: node.state.lower() for node in snapshot.nodes if node.state}
    status_view = _view_of(snapshot, views)
    absent = {name for name, state in states.items() if not state.startswith(ACTIVE_NODE_STATES)}
    other_side = absent & _up_elsewhere(status_view, views) if status_view else set()
    uncertain_nodes = {
        name for name, state in states.items() if "unclean" in state or ("offline" in state and not is_fencing_on)
    }
    shown = {name: state for name, state in states.items() if name not in other_side}
    return ClusterStatus(snapshot, time_us, shown, frozenset(other_side | uncertain_nodes))


def _up_elsewhere(own: View, views: tuple[View, ...]) -> set[str]:
    """Return the nodes that are up by `views`, whatever the view `own` shows.

    A node speaks for itself. On the other side of a split, it also speaks for those of its members that have no view.
    """
    viewers = {view.node for view in views}
    nodes = set()
    for view in views:
        if _overrules(view, own):
            nodes.add(view.node)
        if view.is_apart_from(own):
            nodes.update(set(view.members) - viewers)
    return nodes


def _view_of(snapshot: Snapshot, views: tuple[View, ...]) -> View | None:
    """Return the one of `views` that has the same members as `snapshot`; a node's folder has several formats.

    The quiet output of crm_simulate has no list of members, so the status in the same folder is used.
    """
    if members := set(View("", snapshot).members):
        matching = [view for view in views if set(view.members) == members]
    else:
        folder = _folder(snapshot.file)
        matching = [view for view in views if folder and _folder(view.snapshot.file) == folder]
    for view in matching:
        if view.snapshot is snapshot:
            return view
    return matching[0] if matching else None


def _overrules(self_view: View, other: View) -> bool:
    """Say whether to believe `self_view`, in which a node is a member, although `other` shows that node as absent.

    The node is believed if its view contradicts `other`, or if `other` is not known to be newer.
    """
    self_us, other_us = self_view.snapshot.time_us, other.snapshot.time_us
    if not self_view.shows_itself_as_member or self_view is other:
        return False
    is_other_newer = self_us is not None and is_later(other_us, self_us)
    return self_view.contradicts(other) or not is_other_newer


def shown_resources(status: ClusterStatus) -> dict[str, list[ResourceState]]:
    """Return the instances of each resource whose state a status shows."""
    shown = (instance for instance in status.snapshot.resources if instance.role or instance.failed or instance.node)
    return grouped(shown, lambda instance: base_name(instance.id))


def status_observations(status: ClusterStatus, name: str, instances: list[ResourceState]) -> Iterator[Observation]:
    """Yield the state of a resource on each node that a status can know."""
    active = {instance.node or ANY_NODE: instance for instance in instances if instance.runs}
    nodes: list[str] = []
    if ANY_NODE not in active:
        nodes += status.node_states
    if not nodes and not active:
        nodes.append(ANY_NODE)
        # Without a list of nodes, it still shows that nothing is left where the resource has failed.
        failures = (failure for failure in status.snapshot.operations if base_name(failure.resource) == name)
        nodes += [failure.node for failure in failures if failure.node]
    source = status.source
    for node in dict.fromkeys([*nodes, *active]):
        if node in status.unobserved_nodes and node not in status.node_states:
            continue
        if node in active:
            state, role, cause = _state_of_instance(active[node], status.node_states.get(node, ""))
            yield Observation(
                time_us=status.time_us,
                resource=name,
                node=node,
                state=state,
                source=source,
                operation=None,
                role=role,
                cause=cause,
                is_exact=False,
            )
        elif node not in status.unobserved_nodes and not _awaits_probe(status, name, node):
            yield Observation(status.time_us, name, node, State.STOPPED, source, is_exact=False)


def _awaits_probe(status: ClusterStatus, name: str, node: str) -> bool:
    """Say whether `status` is a scheduler input with no history of the resource `name` on the active `node`.

    That is so after a clean-up or a restart, until the probe.
    """
    is_member = status.node_states.get(node, "").startswith((*ACTIVE_NODE_STATES, "pending"))
    return is_member and (name, node) not in status.snapshot.last_actions and status.snapshot.input_name is not None


def _state_of_instance(instance: ResourceState, node_state: str) -> tuple[State, str | None, PeriodCause | None]:
    """Return state, role and cause of the active `instance`.  On a node in maintenance mode, nothing is monitored."""
    if instance.role in PROMOTED:
        role = "Promoted"
    elif instance.role in UNPROMOTED:
        role = "Unpromoted"
    else:
        role = "Started"
    if node_state.startswith("offline") or node_state == "unclean (offline)":
        return State.POSSIBLY_RUNNING, None, PeriodCause.LOST_NODE
    if instance.failed or instance.blocked:
        return State.POSSIBLY_RUNNING, None, PeriodCause.FAILURE
    if instance.role not in RUNNING:
        return State.POSSIBLY_RUNNING, None, None
    if node_state.startswith(("unclean", "maintenance")):
        return State.POSSIBLY_RUNNING, role, None
    state = State.PROMOTED if role == "Promoted" else State.RUNNING
    return state, role, None


def with_recorded_begin(status: ClusterStatus, observation: Observation, after_us: int | None) -> Observation:
    """Return `observation` with the time and line of the operation that the CIB `status` records as the cause.

    The observation is unchanged unless that operation came after `after_us`.
    """
    action = status.snapshot.last_actions.get((observation.resource, observation.node))
    if action is None or STATE_AFTER_SUCCESS[action.operation][0] != observation.state:
        return observation
    if is_same_or_later(after_us, action.time_us + ROUNDING) or action.time_us > status.order_us:
        return observation
    return observation._replace(
        time_us=last_of(action.time_us, after_us), source=action.source, operation=action.operation, is_exact=True
    )


def recorded_operation_time(data: ClusterData, line: Source | None) -> Bounds:
    """Return when the start, stop or change of role took effect that `line` records; unknown unless that is in a CIB."""
    return _operation_times_in(data, line.file).get(line, UNKNOWN_TIME) if line else UNKNOWN_TIME


@per_cluster
def _operation_times_in(data: ClusterData, file: str) -> dict[Source, Bounds]:
    in_file = _statuses_by_file(data).get(file, ())
    actions = (action for status in in_file for action in status.snapshot.last_actions.values())
    return {action.source: _time_of_effect(action) for action in actions if action}


@per_cluster
def _statuses_by_file(data: ClusterData) -> dict[str, list[ClusterStatus]]:
    return grouped(statuses(data), lambda status: status.snapshot.file)


def _time_of_effect(action: LastAction) -> Bounds:
    """Return the earliest and latest time at which `action` took effect.

    The CIB has one time and a duration. For 10:00:00 and 5 s, the bounds are 09:59:55 to 10:00:00 if that time is known
    to be the end. Otherwise it may be the beginning or the end, so they are 09:59:55 to 10:00:05.
    """
    duration_us = min(max(action.duration_ms, 0) * MILLISECOND, LONGEST_OPERATION)
    duration_us = round(duration_us / SECOND) * SECOND  # the CIB's times have whole seconds
    if action.is_dated_by_end:
        return Bounds(action.time_us - duration_us, action.time_us)
    return Bounds(action.time_us - duration_us, action.time_us + duration_us)


def recorded_on_lost_nodes(status: ClusterStatus) -> Iterator[Observation]:
    """Yield the last operations that the CIB `status` records on lost nodes.

    If the logs of those nodes are missing, nothing else may show the operations.
    """
    if not status.unobserved_nodes:
        return
    for (name, node), action in status.snapshot.last_actions.items():
        if action and node in status.unobserved_nodes:
            state, role = STATE_AFTER_SUCCESS[action.operation]
            time_us = action.time_us
            if action.operation == "start":  # date it at the end of its second, after any stop in that second
                time_us += ROUNDING - 1
            yield Observation(
                time_us=time_us,
                resource=name,
                node=node,
                state=state,
                source=action.source,
                operation=action.operation,
                role=role,
            )
