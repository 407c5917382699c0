"""Finds resources that probes found running although the cluster had not started them.

Sources: Pacemaker Explained, on probes and multiple-active; `abort_transition_graph()` of the controller for new resources;
`native_add_running()` and `pcmk__primitive_create_actions()` of the scheduler for resources that are active twice.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.lookups import clone_of, parents_of
from ha_report.incident.event_lookups import between, events_of, file_rank, results_of
from ha_report.incident.incident import Incident
from ha_report.incident.model.core import Event, OcfRc, base_name
from ha_report.incident.nodes.conflicting_memberships import separated_nodes
from ha_report.incident.nodes.daemon_deaths import daemon_deaths
from ha_report.incident.nodes.partitions import partitions
from ha_report.incident.tolerances import PROBE_AND_DECISION
from ha_report.times import SECOND

_UP = (OcfRc.OK, OcfRc.RUNNING_PROMOTED)
_CREATED = lazy_compile(r"(?:primitive|group|clone|master)\.(\S+) 'create'")


class FoundRunning(NamedTuple):
    """A resource that probes found running although the cluster had not started it, with one probe for each node."""

    resource: str
    probes: tuple[Event, ...]
    created: Event | None  # the change that added it to the configuration
    twice: Event | None  # the scheduler's message that it is active twice
    on_several: bool  # several nodes had it running, though it may run on one only and was never started

    @property
    def nodes(self) -> list[str]:
        """The nodes on which it was found."""
        return [probe.node or "" for probe in self.probes]


def found_running(incident: Incident) -> Iterator[FoundRunning]:
    """Yield such resources if they were new or ran on several nodes, unless a partition or a dead daemon explains it."""
    if partitions(incident) or separated_nodes(incident) is not None or daemon_deaths(incident):
        return
    names = dict.fromkeys(base_name(event.resource) for event in events_of(incident, "probe-found", "operation-result")
                          if event.resource and _is_probe_finding_it_active(event))  # fmt: skip
    for name in names:
        found = _found_by_probes(incident, name)
        if found is not None and (found.created is not None or found.twice is not None or found.on_several):
            yield found


def _is_probe_finding_it_active(event: Event) -> bool:
    return event.operation == "monitor" and event.interval_ms == 0 and event.rc in _UP


def _found_by_probes(incident: Incident, name: str) -> FoundRunning | None:
    probes: dict[str, Event] = {}
    started: dict[str, int] = {}
    for event in sorted(results_of(incident, name), key=lambda event: (event.time_us or 0, file_rank(event.file))):
        if event.node is None:
            continue
        if event.operation in ("start", "promote", "migrate_from") and event.rc == OcfRc.OK:
            started[event.node] = event.time_us or 0
        elif _is_probe_finding_it_active(event) and not _was_started(incident, event, started.get(event.node)):
            probes.setdefault(event.node, event)
    if not probes:
        return None
    first, last = next(iter(probes.values())), [*probes.values()][-1]
    is_known = any(time_us < (first.time_us or 0) for time_us in started.values())
    is_elsewhere = len(probes) > 1 or bool(started.keys() - probes.keys())
    is_single = clone_of(incident, name) == name
    return FoundRunning(
        name,
        tuple(probes.values()),
        None if is_known else _created(incident, name, first.time_us or 0),
        _active_twice(incident, name, last.time_us or 0) if is_elsewhere and is_single else None,
        on_several=is_single and not is_known and len(probes) > 1,
    )


def _was_started(incident: Incident, probe: Event, started_us: int | None) -> bool:
    """Say whether the cluster had started the resource on that node since the node's cluster last started."""
    if started_us is None:
        return False
    began = between(events_of(incident, "stack-started"), started_us, probe.time_us or 0)
    return not any(event.writer == probe.node for event in began)


def _created(incident: Incident, name: str, time_us: int) -> Event | None:
    """Return the line that shows that the resource, its group or clone had just been configured."""
    names = {name, *(resource.id for resource in parents_of(incident, name))}
    for event in between(events_of(incident, "transition-aborted"), time_us - PROBE_AND_DECISION, time_us):
        match = _CREATED.search(event.reason or "")
        if match is not None and match[1] in names:
            return event
    return None


def _active_twice(incident: Incident, name: str, time_us: int) -> Event | None:
    near = between(events_of(incident, "active-twice"), time_us - SECOND, time_us + PROBE_AND_DECISION)
    return next((event for event in near if base_name((event.resource or "").rpartition(":")[2]) == name), None)
