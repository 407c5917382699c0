"""Risks in the configuration that have not caused a failure yet.

Sources: Pacemaker Explained; meta-data of resource-agents for advised timeouts.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import (
    CHECK_CONFIGURATION,
    QUORUM,
    add_monitor,
    forget_failures,
    move_monitor,
    networking,
    require_quorum,
    set_parameter,
    set_property,
    turn_on_fencing,
)
from ha_report.diagnosis.evidence.machines.ipaddr2_starts import addresses
from ha_report.diagnosis.rule import Rule
from ha_report.incident.claim import Depth, Topic
from ha_report.incident.configuration import Configuration, ConfiguredOperation, ConfiguredResource
from ha_report.incident.configuration_lookups import (
    agent_type,
    configurations,
    fencing_option,
    known_nodes,
    properties_of,
    property_source,
)
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.model import Source
from ha_report.incident.nodes.fence_devices import fence_devices, fencing_is_off
from ha_report.incident.nodes.lost_nodes import departures
from ha_report.incident.nodes.node_network import last_networks
from ha_report.incident.phrases import listed
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_SHORT_MS = 20_000  # Pacemaker's own default; agents of resource-agents advise as much or more
_TWO = 2
_NEVER_MONITORED = ("ping", "pingd", "SysInfo", "ClusterMon", "MailTo")


def risky_configuration(incident: Incident) -> Iterator[Finding]:
    """Say which settings are a risk in this cluster: fencing, quorum, monitors, thresholds, names of interfaces."""
    configuration = next(configurations(incident), None)
    if configuration is None:
        return
    yield from _fencing(incident)
    yield from _quorum(incident)
    yield from _nic(incident)
    primitives = [
        resource
        for resource in configuration.resources
        if resource.kind == "primitive" and not (resource.agent or "").startswith("stonith:")
    ]
    incomplete = {entry.path for entry in incident.inputs if not entry.is_whole}
    is_cut = any(file.facts is configuration and file.file in incomplete for file in incident.facts)
    yield from _unmonitored(incident, primitives[:-1] if is_cut else primitives)
    yield from _same_intervals(incident, primitives)
    yield from _thresholds(incident, configuration, primitives)
    yield from _operations(incident, primitives)


def _risk(incident: Incident, title: str, cause: str, sources: Sequence[Source | None], remedy: tuple[str, ...], *,
          severity: str = "notice", resource: str | None = None, verify: tuple[str, ...] = ()) -> Finding:  # fmt: skip
    return Finding(
        rule="risky-configuration",
        severity=severity,
        confidence="certain",
        title=title,
        cause=cause,
        resource=resource,
        evidence=quotes(incident, sources),
        remedy=remedy,
        verify=verify or (CHECK_CONFIGURATION,),
    )


def _fencing(incident: Incident) -> Iterator[Finding]:
    is_reported = any(departure.kind == "lost" for departure in departures(incident))  # by fencing-unconfigured
    enabled, is_enabled = fencing_option(incident, "enabled")
    action, after_fencing = fencing_option(incident, "action")
    if fencing_is_off(incident) and not is_reported:
        yield _risk(
            incident,
            Phrase("Fencing is off ({setting})", setting=f"{enabled}={is_enabled}"),
            Phrase(
                "When a node is lost, the cluster cannot make sure that it is down. Resources may then run twice, and"
                " a failed stop blocks its resource."
            ),
            [property_source(incident, enabled)],
            tuple(turn_on_fencing(incident)),
            severity="warning",
        )
    elif not fencing_is_off(incident) and fence_devices(incident) and after_fencing in ("off", "poweroff"):
        yield _risk(
            incident,
            Phrase("A fenced node is switched off and stays off ({setting})", setting=f"{action}={after_fencing}"),
            Phrase("It must be switched on by hand."),
            [property_source(incident, action)],
            (Phrase("Have a fenced node start again:"), *set_property(incident, action, "reboot")),
        )


def _quorum(incident: Incident) -> Iterator[Finding]:
    if properties_of(incident).get("no-quorum-policy") != "ignore":
        return
    nodes = len(known_nodes(incident))
    more = (
        Phrase("With three or more nodes there is no reason for this setting.")
        if nodes > _TWO
        else Phrase("With two nodes it is only safe where fencing works.")
    )
    if nodes <= _TWO and not fencing_is_off(incident):
        return
    yield _risk(
        incident,
        Phrase("A partition without quorum keeps running resources (no-quorum-policy=ignore)"),
        Phrase("When the network between the nodes fails, each partition starts all resources. {more}", more=more),
        [property_source(incident, "no-quorum-policy")],
        tuple(require_quorum(incident)) or tuple(turn_on_fencing(incident)),
        severity="warning",
        verify=(QUORUM,),
    )


def _nic(incident: Incident) -> Iterator[Finding]:
    """Yield the addresses without nic, if the interface in their segment has different names on the nodes."""
    for resource, address in addresses(incident):
        if resource.parameters.get("nic") or "nic" in resource.by_rule:
            continue
        places = {known.node: _devices(known, address) for known in last_networks(incident)}
        names = {devices[0] for devices in places.values() if devices}
        sources = [resource.parameter_sources["ip"], *_sources(incident, address)]
        if len(names) > 1:
            examples = listed(
                Phrase("{devices} on {node}", devices=devices[0], node=node)
                for node, devices in places.items()
                if devices
            )
            yield _risk(
                incident,
                Phrase(
                    "nic of {resource} is not set, and its interface has different names: {told}",
                    resource=resource.id,
                    told=examples,
                ),
                Phrase(
                    "The agent takes the interface from the routing table, so it works as long as each node has a"
                    ' connected route to {address}; where one is missing, the start fails with "unknown error".',
                    address=address,
                ),
                sources,
                (
                    Phrase("Give the interface the same name on every node, and set it:"),
                    *set_parameter(incident, resource.id, "nic", min(names)),
                ),
                severity="warning",
                resource=resource.id,
                verify=(networking.CONNECTED_ROUTE.given(ip=address),),
            )


def _devices(known: object, address: str) -> list[str]:
    """Return the interfaces in the segment of an address, or the one that has the address itself."""
    found = [name for name, _ in known.in_segment(address)]  # type: ignore[attr-defined]
    held = known.holds(address)  # type: ignore[attr-defined]
    return [name.partition(":")[0] for name in (found or ([held.interface] if held else []))]


def _sources(incident: Incident, address: str) -> list[Source]:
    """Return the lines that show the interfaces in the segment."""
    found = [known.in_segment(address)[:1] for known in last_networks(incident)]
    held = [holder.source for known in last_networks(incident) if (holder := known.holds(address))]
    return [source for interfaces in found for _, source in interfaces] + held[:2]


def _unmonitored(incident: Incident, primitives: list[ConfiguredResource]) -> Iterator[Finding]:
    bare = [resource for resource in primitives if agent_type(resource.agent) not in _NEVER_MONITORED and resource.kind == "primitive"
            and not any(operation.name == "monitor" and operation.interval_ms for operation in resource.operations)]  # fmt: skip
    if bare:
        names = listed(resource.id for resource in bare)
        yield _risk(
            incident,
            Phrase.counted(
                "{resources} has no recurring monitor",
                "{resources} have no recurring monitor",
                len(bare),
                resources=names,
            ),
            Phrase("The cluster starts it and never checks it again, so it does not notice a failure."),
            [resource.source for resource in bare[:3]],
            (
                Phrase("Add one:"),
                *add_monitor(incident, bare[0].id),
            ),
            severity="warning",
            resource=bare[0].id,
        )


def _same_intervals(incident: Incident, primitives: list[ConfiguredResource]) -> Iterator[Finding]:
    """Yield the resources with two monitors of the same interval, which the cluster cannot distinguish."""
    for resource in primitives:
        operations = [
            operation for operation in resource.operations if operation.name == "monitor" and operation.interval_ms
        ]
        first = {operation.interval_ms: operation for operation in reversed(operations)}
        twice = [operation for operation in operations if first[operation.interval_ms] is not operation]
        if twice:
            seconds = (twice[0].interval_ms or 0) // 1000
            yield _risk(
                incident,
                Phrase(
                    "{resource} has two monitors with the interval {seconds} s, and only one of them runs",
                    resource=resource.id,
                    seconds=seconds,
                ),
                Phrase(
                    "The cluster tells operations of a resource apart by name and interval. Where the two are for different roles,"
                    " instances of one role are not monitored."
                ),
                [first[twice[0].interval_ms].source, twice[0].source],
                (*move_monitor(incident, resource.id, twice[0]),),
                severity="warning",
                resource=resource.id,
            )


def _thresholds(
    incident: Incident, configuration: Configuration, primitives: list[ConfiguredResource]
) -> Iterator[Finding]:
    defaults = configuration.rsc_defaults
    if "failure-timeout" in defaults:
        return
    resources = [
        resource
        for resource in primitives
        if "migration-threshold" in resource.meta and "failure-timeout" not in resource.meta
    ]
    if resources or "migration-threshold" in defaults:
        first = resources[0].id if resources else None
        value = resources[0].meta["migration-threshold"] if resources else defaults["migration-threshold"]
        yield _risk(
            incident,
            Phrase("migration-threshold={value} without failure-timeout", value=value)
            + (
                Phrase(" ({resources})", resources=listed(resource.id for resource in resources[:4]))
                if resources
                else ""
            ),
            Phrase(
                "Failures never expire. Once a resource has reached the threshold on a node, it is banned from that"
                " node until a clean-up. After the next failure, there may be no node left for it."
            ),
            [resources[0].source if resources else configuration.rsc_default_sources.get("migration-threshold")],
            (Phrase("Have failures expire:"), *forget_failures(incident, first)),
            resource=first,
        )


def _operations(incident: Incident, primitives: list[ConfiguredResource]) -> Iterator[Finding]:
    operations = [(resource, operation) for resource in primitives for operation in resource.operations]
    blocks = [(resource, operation) for resource, operation in operations if operation.on_fail == "block"]
    if blocks:
        resource, operation = blocks[0]
        yield _risk(
            incident,
            Phrase(
                "on-fail=block: when {operation} of {resource} fails, the cluster does not recover it",
                operation=operation.name,
                resource=resource.id,
            ),
            Phrase("The cluster neither stops it nor starts it elsewhere until a clean-up."),
            [operation.source],
            (Phrase("Where fencing works, use the default of on-fail."),),
            resource=resource.id,
        )
    short = [(resource, operation) for resource, operation in operations if _is_short(operation)]
    if short:
        examples = listed(
            Phrase(
                "{operation} of {resource} {seconds} s",
                operation=operation.name,
                resource=resource.id,
                seconds=(operation.timeout_ms or 0) // 1000,
            )
            for resource, operation in short[:4]
        )
        yield _risk(
            incident,
            Phrase("Timeouts shorter than agents advise: {told}", told=examples),
            Phrase(
                "On a busy host the operation fails though nothing is wrong; for a stop that means fencing or a"
                " blocked resource."
            ),
            [operation.source for _, operation in short[:3]],
            (Phrase("Set at least 20 s, and at least what the agent's meta-data advises."),),
            resource=short[0][0].id,
        )


def _is_short(operation: ConfiguredOperation) -> bool:
    """Say whether the timeout of a start, stop, monitor, promote or demote is too short."""
    counted = operation.name in ("start", "stop", "monitor", "promote", "demote")
    return counted and operation.timeout_ms is not None and 0 < operation.timeout_ms < _SHORT_MS


RULES = (
    Rule(
        id="risky-configuration",
        find=risky_configuration,
        topic=Topic.RISK,
        depth=Depth.ADVICE,
        looks_at=(
            "stonith-enabled and stonith-action (fencing-enabled and fencing-action from 3.0.2 on), no-quorum-policy",
            "addresses without nic, and the interfaces of all nodes",
            "resources without a recurring monitor, or with two of the same interval; on-fail=block; timeouts below 20 s",
            "migration-threshold without failure-timeout",
        ),
        example="\tstonith-enabled=false \\",
    ),
)
