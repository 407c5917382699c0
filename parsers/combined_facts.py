"""Combines the facts that one reader found in several outputs of a session.  Each function takes them in order."""

from collections.abc import Iterable, Sequence
from dataclasses import fields, replace
from itertools import chain
from typing import Any

from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import (
    Configuration,
    ConfiguredResource,
    Constraint,
    MachineFacts,
    NetworkFacts,
    StackFacts,
)
from ha_report.cluster.model.core import Snapshot
lazy from parsers.network.reader import without_repeats


def combined_networks(parts: Sequence[NetworkFacts]) -> NetworkFacts:
    """Return the rows of all `parts`, with one for each interface and address."""
    return without_repeats(NetworkFacts(*_joined_columns(parts)))


def combined_machines(parts: Sequence[MachineFacts]) -> MachineFacts:
    """Return the rows of all `parts`."""
    return MachineFacts(*_joined_columns(parts))


def combined_stacks(parts: Sequence[StackFacts]) -> StackFacts:
    """Return the rows of all `parts`, and the last value that they give for each setting."""
    values: dict[str, Any] = {}
    for field in fields(StackFacts):
        known = [value for part in parts if (value := getattr(part, field.name)) is not None]
        if not known:
            continue
        if field.default == ():
            values[field.name] = tuple(*rows for rows in known)
        elif isinstance(known[0], dict):
            values[field.name] = _last_values(known)
        else:
            values[field.name] = known[-1]
    first = next((part for part in parts if part.sources), parts[0])
    return replace(StackFacts(**values), source=first.source)


def combined_attributes(parts: Sequence[Snapshot]) -> Snapshot:
    """Return the properties, and the attributes of each node, as the last of `parts` that has them shows them."""
    return replace(
        parts[0],
        properties=_last_values(part.properties for part in parts),
        attributes=_last_values(part.attributes for part in parts),
    )


def combined_configurations(parts: Sequence[Configuration]) -> Configuration:
    """Return one configuration from `parts`.  The last output that shows a resource, a constraint or an option counts."""
    resources: dict[str, ConfiguredResource] = {}
    nodes: dict[str, dict[str, str]] = {}
    for part in parts:
        for resource in part.resources:
            lacks_template = resource.kind == "primitive" and resource.agent is None
            if not (lacks_template and resource.id in resources):
                resources.pop(resource.id, None)
                resources[resource.id] = resource
        for node, attributes in part.nodes.items():
            is_complete = part.source_format == "crm"  # pcs also lists nodes without their attributes
            nodes[node] = attributes if is_complete else nodes.get(node, {}) | attributes
    return Configuration(
        source_format=next(filter(has_entries, parts), parts[0]).source_format,
        resources=tuple(resources.values()),
        constraints=_last_constraints(parts),
        properties=_last_values(part.properties for part in parts),
        rsc_defaults=_last_values(part.rsc_defaults for part in parts),
        op_defaults=_last_values(part.op_defaults for part in parts),
        nodes=nodes,
        cluster_name=next((part.cluster_name for part in parts if part.cluster_name), None),
        property_sources=_last_values(part.property_sources for part in parts),
        rsc_default_sources=_last_values(part.rsc_default_sources for part in parts),
        op_default_sources=_last_values(part.op_default_sources for part in parts),
        undecoded=tuple(source for part in parts for source in part.undecoded),
    )


def has_entries(configuration: Configuration) -> bool:
    """Say whether `configuration` has a resource, a constraint or a property."""
    return bool(configuration.resources or configuration.constraints or configuration.properties)


def _last_constraints(parts: Sequence[Configuration]) -> tuple[Constraint, ...]:
    """Return the constraints of `parts`, each from the last that shows it.  One id can have several rows."""
    by_name = _last_values(grouped(part.constraints, lambda row: row.id or row.text) for part in parts)
    return tuple(*rows for rows in by_name.values())


def _joined_columns(parts: Sequence[Iterable[Any]]) -> list[tuple[Any, ...]]:
    return [tuple(chain.from_iterable(column)) for column in zip(*parts, strict=True)]


def _last_values[Value](tables: Iterable[dict[str, Value]]) -> dict[str, Value]:
    return {name: value for table in tables for name, value in table.items()}
