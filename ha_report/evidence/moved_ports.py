"""Finds the services that listen on another port since they moved: by their start-up messages, or by their settings."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import configurations, multi_node_resources, parameters_of
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import USUAL_TIMEOUT
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.voice import voice_of_resource
from ha_report.history.client_path.node_look import FIRST_EPHEMERAL_PORT, sockets_on
from ha_report.history.client_path.ties import tie_of
from ha_report.history.run_intervals import RunInterval, all_run_intervals, run_intervals_of
from ha_report.logs.reader.node_messages import node_messages

_MAX_SERVICES = 10  # the latest to have moved; each costs a look into the logs
_MAX_EARLIER_RUNS = 3
_ANNOUNCEMENT = lazy_compile(
    r"(?i)\b(?:listen(?:s|ing)?|ready|serving|running|started|accepting connections)(?: \w+){0,3}? (?:on|at):? "
    r"(?P<where>[^\n]{0,60}?)(?:(?P<colon>(?<=[\w\]* ]):)|\bport[ :=]+)(?P<port>\d{2,5})(?![\w:-]|\.\d)"
)
# What stands before ":PORT", unlike a time or "pid:71": a host alone or in a URL, an IP address, a wildcard, or nothing.
_HOST = lazy_compile(r"(?i)(?:^(?!pid$)[a-z][\w.-]*|://[\w.-]+|\d+(?:\.\d+){3}|[\]* ]|^)$")
_NOT_FOR_CLIENTS = lazy_compile(r"(?i)\b127\.|localhost|::1\b|socket")
_NUMBER = lazy_compile(r"\b\d+\b")

Ports = dict[int, Source]  # each with the line that shows it


class PortChange(NamedTuple):
    """A running service that has given up ports for others."""

    run: RunInterval
    new: Ports
    earlier: RunInterval
    old: Ports
    is_logged: bool  # otherwise `old` is what the node of `earlier` has configured


def port_changes(data: ClusterData) -> Iterator[PortChange]:
    """Yield the services in `data` whose ports differ from those before their last move."""
    for run, earlier_runs in list(_moved_services(data))[-_MAX_SERVICES:]:
        change = _logged_change(data, run, earlier_runs) or _configured_change(data, run, earlier_runs[0])
        if change is None or not _agrees_with_nodes(data, change, earlier_runs[0].node):
            continue
        if not (_is_set_by_cluster(data, change) or _has_changed_in_place(data, change, earlier_runs[0])):
            yield change


def _is_set_by_cluster(data: ClusterData, change: PortChange) -> bool:
    """Say whether the resource's parameters have the new ports of `change`, which then hold on every node."""
    values = (parameters_of(data, change.run.resource) or {}).values()
    numbers = {*_NUMBER.findall(value) for value in values}
    return numbers.issuperset(map(str, change.new))


def _has_changed_in_place(data: ClusterData, change: PortChange, before_move: RunInterval) -> bool:
    """Say whether the service still used the old ports of `change` in its first run after `before_move`."""
    runs = run_intervals_of(data, change.run.resource)
    first = runs[runs.index(before_move) + 1]
    return first is not change.run and _announced_ports(data, first).keys() >= change.old.keys()


def _moved_services(data: ClusterData) -> Iterator[tuple[RunInterval, list[RunInterval]]]:
    """Yield the present run of each service that has moved, with the runs up to that move, the latest first."""
    has_configuration = next(configurations(data), None) is not None
    for run in all_run_intervals(data):
        if run.end_us is not None or run.resource in multi_node_resources(data):
            continue
        runs = run_intervals_of(data, run.resource)
        elsewhere = [position for position, each in enumerate(runs) if each.node != run.node and each.end_us]
        if run is not runs[-1] or not elsewhere:
            continue
        tie = tie_of(data, run.resource)
        if run.resource in tie.services and (tie.addresses or not has_configuration):
            yield run, runs[elsewhere[-1] :: -1][:_MAX_EARLIER_RUNS]


def _logged_change(data: ClusterData, run: RunInterval, earlier_runs: Sequence[RunInterval]) -> PortChange | None:
    if present := _announced_ports(data, run):
        for earlier in earlier_runs:
            if former := _announced_ports(data, earlier):
                return _change_between(run, present, earlier, former, is_logged=True)
    return None


def _configured_change(data: ClusterData, run: RunInterval, earlier: RunInterval) -> PortChange | None:
    """Return how the settings differ between the nodes of `run` and `earlier`, if a socket shows the new port."""
    if not _listening_ports(data, run):
        return None
    present, former = (_configured_ports(data, run.resource, each.node) for each in (run, earlier))
    return _change_between(run, present, earlier, former, is_logged=False)


def _change_between(
    run: RunInterval, present: Ports, earlier: RunInterval, former: Ports, *, is_logged: bool
) -> PortChange | None:
    new = {port: source for port, source in present.items() if port not in former}
    old = {port: source for port, source in former.items() if port not in present}
    return PortChange(run, new, earlier, old, is_logged) if new and old else None


def _agrees_with_nodes(data: ClusterData, change: PortChange, last_node: str) -> bool:
    """Say whether no socket contradicts `change`, and `last_node` has not been given the new ports, too."""
    listening = _listening_ports(data, change.run)
    if listening and not (listening.issuperset(change.new) and listening.isdisjoint(change.old)):
        return False
    return not _configured_ports(data, change.run.resource, last_node).keys() >= change.new.keys()


def _listening_ports(data: ClusterData, run: RunInterval) -> set[int]:
    return {socket.port for socket in sockets_on(data, run.node) if socket.resource == run.resource}


def _configured_ports(data: ClusterData, resource: str, node: str) -> Ports:
    needs = needs_of(data, node, resource)
    ports = {need.value: need.source for need in needs.numbers("port")}
    return ports | {need.port: need.source for need in needs.endpoints("binds") if need.port}


def port_settings_file(data: ClusterData, resource: str, node: str, port: int) -> str | None:
    """Return the file that sets `port` for `resource` on `node`, if that node has recorded one."""
    needs = needs_of(data, node, resource)
    origins = [need.origin for need in needs.numbers("port") if need.value == port]
    origins += [need.origin for need in needs.endpoints("binds") if need.port == port]
    return next((origin for origin in origins if origin.startswith("/")), None)


def _announced_ports(data: ClusterData, run: RunInterval) -> Ports:
    """Return the ports on which the service said that it listens when `run` began."""
    if not run.first.is_exact:
        return {}
    voice = voice_of_resource(data, run.resource)
    ends_us = (each.end_us for each in run_intervals_of(data, run.resource) if each.node == run.node)
    last_end_us = max((end_us for end_us in ends_us if end_us and end_us <= run.begin_us), default=0)
    end_us = run.begin_us + USUAL_TIMEOUT
    period = TimeRange(max(run.begin_us - USUAL_TIMEOUT, last_end_us), min(end_us, run.end_us or end_us))
    ports = {}
    for message in node_messages(data, run.node, period, _ANNOUNCEMENT.search):
        match = _ANNOUNCEMENT.search(message.text) if message.has_own_time and voice.wrote(message) else None
        if match is None or (match["colon"] and not _HOST.search(match["where"])):
            continue
        if int(match["port"]) < FIRST_EPHEMERAL_PORT and not _NOT_FOR_CLIENTS.search(match["where"]):
            ports[int(match["port"])] = message.source
    return ports
