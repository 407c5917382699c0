"""Resources that ran before the cluster started them, because another program starts them, too.

Sources: Pacemaker Explained, on probes and multiple-active; `abort_transition_graph()` of the controller for new resources;
`native_add_running()` and `pcmk__primitive_create_actions()` of the scheduler for resources that are active twice.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.advice import check, look_again, system, watch
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.evidence.machines.ipaddr2_starts import ADDRESS_AGENTS
from ha_report.diagnosis.rule import Rule
from ha_report.diagnosis.rules.held_back.start_refused import line_of
from ha_report.diagnosis.rules.network.contradicting_snapshots import separated_nodes
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import agent_of, agent_type, parameters_of, parents_of, states_of
from ha_report.incident.event_lookups import between, events_of, file_rank, quotes, results_of
from ha_report.incident.finding import Finding
from ha_report.incident.model import Event, OcfRc
from ha_report.incident.nodes.daemon_deaths import deaths
from ha_report.incident.nodes.partitions import partitions
from ha_report.incident.phrases import listed
from ha_report.incident.resource_names import base_name
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_SOON = 60 * SECOND
_UP = (OcfRc.OK, OcfRc.RUNNING_PROMOTED)
_CREATED = when_used(r"(?:primitive|group|clone|master)\.(\S+) 'create'")
_TWO = 2


class _Found(NamedTuple):
    """A resource that probes found running although the cluster had not started it, with one probe for each node."""

    resource: str
    probes: tuple[Event, ...]
    created: Event | None  # the change that added it to the configuration
    twice: Event | None  # the scheduler's message that it is active twice
    on_several: bool  # several nodes had it running, though it may run on one only and was never started

    @property
    def nodes(self) -> list[str]:
        return [probe.node or "" for probe in self.probes]


def started_outside(incident: Incident) -> Iterator[Finding]:
    """Say that a resource ran before the cluster started it, which means that another program also starts it.

    A probe that finds a resource running is no proof by itself, as it also happens after a refresh.  It is one if the
    resource was new in the configuration, or ran on several nodes without a partition.
    """
    if partitions(incident) or separated_nodes(incident) is not None or deaths(incident):
        return
    names = dict.fromkeys(base_name(event.resource) for event in events_of(incident, "probe-found", "operation-result")
                          if event.resource and _is_up(event))  # fmt: skip
    for name in names:
        found = _found(incident, name)
        if found is not None and (found.created is not None or found.twice is not None or found.on_several):
            yield _finding(incident, found)


def _is_up(event: Event) -> bool:
    return event.operation == "monitor" and event.interval_ms == 0 and event.rc in _UP


def _found(incident: Incident, name: str) -> _Found | None:
    probes: dict[str, Event] = {}
    started: dict[str, int] = {}
    for event in sorted(results_of(incident, name), key=lambda event: (event.time_us or 0, file_rank(event.file))):
        if event.node is None:
            continue
        if event.operation in ("start", "promote", "migrate_from") and event.rc == OcfRc.OK:
            started[event.node] = event.time_us or 0
        elif _is_up(event) and not _was_started(incident, event, started.get(event.node)):
            probes.setdefault(event.node, event)
    if not probes:
        return None
    first, last = next(iter(probes.values())), [*probes.values()][-1]
    is_known = any(time_us < (first.time_us or 0) for time_us in started.values())
    is_elsewhere = len(probes) >= _TWO or bool(started.keys() - probes.keys())
    is_single = not _is_clone(incident, name)
    return _Found(
        name,
        tuple(probes.values()),
        None if is_known else _created(incident, name, first.time_us or 0),
        _active_twice(incident, name, last.time_us or 0) if is_elsewhere and is_single else None,
        on_several=is_single and not is_known and len(probes) >= _TWO,
    )


def _was_started(incident: Incident, probe: Event, started_us: int | None) -> bool:
    """Say whether the cluster had started the resource on that node since the node's cluster last started."""
    if started_us is None:
        return False
    began = between(events_of(incident, "stack-started"), started_us, probe.time_us or 0)
    return not any(event.writer == probe.node for event in began)


def _is_clone(incident: Incident, name: str) -> bool:
    return any(resource.kind in ("clone", "master", "bundle") for resource in parents_of(incident, name))


def _created(incident: Incident, name: str, time_us: int) -> Event | None:
    """Return the line that shows that the resource, its group or clone had just been configured."""
    names = {name, *(resource.id for resource in parents_of(incident, name))}
    for event in between(events_of(incident, "transition-aborted"), time_us - _SOON, time_us):
        made = _CREATED.search(event.reason or "")
        if made is not None and made[1] in names:
            return event
    return None


def _active_twice(incident: Incident, name: str, time_us: int) -> Event | None:
    near = between(events_of(incident, "active-twice"), time_us - SECOND, time_us + _SOON)
    return next((event for event in near if base_name((event.resource or "").rpartition(":")[2]) == name), None)


def _finding(incident: Incident, found: _Found) -> Finding:
    agent = agent_of(incident, found.resource)
    address = (parameters_of(incident, found.resource) or {}).get("ip")
    is_address = agent_type(agent) in ADDRESS_AGENTS
    nodes = listed(found.nodes)
    finding = Finding(
        rule="started-outside",
        severity="error" if found.twice is not None or found.on_several else "warning",
        confidence="likely" if found.created is None else OPEN_CAUSE if found.on_several else "certain",
        title=Phrase(
            "{resource} was up on {nodes} before the cluster started it{twice}",
            resource=found.resource,
            nodes=nodes,
            twice=Phrase(", so it was active on two nodes") if found.twice is not None else "",
        ),
        cause=Phrase(
            "The address {address} is in the network configuration of {nodes} itself. When the cluster stops or moves the"
            " resource, the node loses it.",
            address=address or found.resource,
            nodes=nodes,
        )
        if is_address
        else Phrase(
            "Another program starts it on {nodes}, most often systemd at boot. The cluster stops it on nodes where it"
            " should not run. If it is active on two nodes, the cluster stops it everywhere and starts it again.",
            nodes=nodes,
        )
        + (_wrong_status() if found.on_several else ""),
        resource=found.resource,
        node=found.nodes[0],
        time=utc(found.probes[0].time_us),
        evidence=quotes(incident, [*found.probes, found.created, found.twice]),
        remedy=tuple(_address_remedy(address, nodes) if is_address else _service_remedy(incident, found, agent, nodes)),
        verify=(Phrase("After a reboot, before the cluster starts, it must not be running:"), watch(incident)),
        references=("Pacemaker Explained: services of the cluster must not be started by the system; multiple-active",),
    )
    blocked = [
        state.node for state in states_of(incident, found.resource) if state.blocked and state.runs and state.node
    ]
    return _left_running(incident, finding, found.resource, blocked) if len(blocked) >= _TWO else finding


def _left_running(incident: Incident, finding: Finding, resource: str, nodes: list[str]) -> Finding:
    """Return the finding on a resource that still runs twice, as the cluster was told not to recover from that."""
    return finding._replace(
        title=Phrase(
            "{resource} runs on {nodes} at once, and the cluster leaves it that way (multiple-active=block)",
            resource=resource,
            nodes=listed(nodes),
        ),
        cause=Phrase(
            "It was started outside the cluster on {node}. The cluster does not manage it while it runs on two nodes."
            " Shared data can be damaged.",
            node=finding.node,
        ),
        evidence=(*finding.evidence, *line_of(incident, resource, "blocked")),
        remedy=(
            Phrase(
                "Stop it on {node} the same way it was started there. This interrupts whatever uses that instance."
                " Then have the cluster probe it again:",
                node=finding.node,
            ),
            look_again(incident, resource),
            *finding.remedy,
        ),
    )


def _address_remedy(address: str | None, nodes: str) -> Iterator[str]:
    yield Phrase(
        "Give the resource an address that no host has. Or, if this address is meant to move, remove it from the"
        " network configuration of {nodes} (NetworkManager, systemd-networkd, /etc/network/interfaces):",
        nodes=nodes,
    )
    yield system.ADDRESS_AT_BOOT.given(ip=address or "ADDRESS")


def _wrong_status() -> Phrase:
    return Phrase(
        " Alternatively, the service is not running there, and the agent's status action wrongly reports that it is. Then the state that the cluster shows is not reliable."
    )


def _service_remedy(incident: Incident, found: _Found, agent: str | None, nodes: str) -> Iterator[str]:
    if found.on_several and (commands := check(incident, found.resource)):
        yield Phrase(
            "Run the agent's own check on a node where the service has no process. It must report the service as"
            " stopped (an init script exits with 3). If it reports it as running, correct the script:"
        )
        yield from commands
    kind, _, unit = (agent or "").partition(":")
    if kind in ("systemd", "lsb", "service"):
        yield Phrase(
            "On {nodes}, disable it at boot, so that only the cluster starts it. This does not stop it now:",
            nodes=nodes,
        )
        yield system.NOT_AT_BOOT.given(unit=unit)
    else:
        yield Phrase("Find what starts it at boot on {nodes}:", nodes=nodes)
        yield system.UNITS_AT_BOOT
        yield Phrase("Disable it at boot, so that only the cluster starts it. This does not stop it now:")
        yield system.NOT_AT_BOOT.given(unit=None)


RULES = (
    Rule(
        id="started-outside",
        find=started_outside,
        looks_at=(
            "probes that found a resource running which the cluster had not started",
            "that the resource was new in the configuration, or ran on several nodes",
            "that no partition and no death of a daemon explains it",
        ),
        example="Nov 23 14:36:00.865 node01 pacemaker-controld  [92] (log_executor_event) \tnotice: Result of probe operation for r_app on"
        " node01: ok | CIB update 350, graph action confirmed; call=114 key=r_app_monitor_0 rc=0",
    ),
)
