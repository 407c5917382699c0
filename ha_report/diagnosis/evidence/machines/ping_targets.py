"""Finds location rules on node attributes that keep resources down, and nodes that do not reach their ping targets.

Sources: Pacemaker Explained, on rules and on moving resources due to connectivity changes; ocf:pacemaker:ping.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import agent_type, configurations, parents_of
from ha_report.incident.history.last_state import is_node_up

if TYPE_CHECKING:
    from ha_report.incident.configuration import Constraint
    from ha_report.incident.incident import Incident

_MINUS_INFINITY = ("-INFINITY", "-1000000")
_AGENTS = ("ping", "pingd")
_TEST = when_used(
    r"\b(?P<unary>not_defined|defined)\s+(?P<name>[\w.-]+)"
    r"|(?P<left>[\w.-]+)\s+(?P<operator>lte|gte|lt|gt|eq|ne)\s+(?:(?:integer|number|string|version)[: ]\s*)?'?(?P<right>[\w.-]+)"
)
_ALL = when_used(r"\band\b|boolean-op=and")


class AttributeBan(NamedTuple):
    """A location rule that bans a resource from every node because of a node attribute."""

    constraint: Constraint
    attribute: str
    values: dict[str, str | None]  # by node, of those that are up


def attribute_ban(incident: Incident, resource: str) -> AttributeBan | None:
    """Return the rule that bans a resource from each node that is up, with the attributes in the last status output."""
    holders = {resource, *(resource.id for resource in parents_of(incident, resource))}
    nodes = [node.name for node in incident.nodes if is_node_up(incident, node.name)]
    configured = next(configurations(incident), None)
    for constraint in configured.constraints if configured else ():
        tests = list(_TEST.finditer(constraint.text))
        if (
            constraint.kind != "location"
            or constraint.score not in _MINUS_INFINITY
            or not holders & set(constraint.resources)
        ):
            continue
        if not tests or not nodes or constraint.node is not None or not incident.attributes:
            continue
        if all(_is_true(constraint.text, tests, incident.attributes.get(node, {})) for node in nodes):
            name = tests[0]["name"] or tests[0]["left"]
            return AttributeBan(constraint, name, {node: incident.attributes.get(node, {}).get(name) for node in nodes})
    return None


def _is_true(text: str, tests: list[re.Match[str]], attributes: dict[str, str]) -> bool:
    results = [_holds(test, attributes) for test in tests]
    return all(results) if _ALL.search(text) else any(results)


def _holds(test: re.Match[str], attributes: dict[str, str]) -> bool:
    """Say whether an expression of a rule is true; a comparison with an unset attribute is false."""
    if test["unary"]:
        return (test["name"] in attributes) == (test["unary"] == "defined")
    value = attributes.get(test["left"])
    if value is None:
        return False
    left, right = _comparable(value, test["right"])
    equal, less = left == right, left < right  # type: ignore[operator]
    return {
        "eq": equal, "ne": not equal, "lt": less, "lte": less or equal, "gt": not (less or equal), "gte": not less
    }[test["operator"]]  # fmt: skip


def _comparable(value: str, other: str) -> tuple[float, float] | tuple[str, str]:
    try:
        return float(value), float(other)
    except ValueError:
        return value, other


def ping_attributes(incident: Incident) -> dict[str, str | None]:
    """Return the attributes that ping resources set, with the hosts that they ping, if known."""
    found: dict[str, str | None] = {}
    for configuration in configurations(incident):
        for resource in configuration.resources:
            if agent_type(resource.agent) in _AGENTS:
                found.setdefault(resource.parameters.get("name", "pingd"), resource.parameters.get("host_list"))
    named = {name for attributes in incident.attributes.values() for name in attributes if "ping" in name.lower()}
    return {**dict.fromkeys(sorted(named)), **found}


def nodes_without_ping(incident: Incident) -> Iterator[tuple[str, list[str], list[str]]]:
    """Yield each ping attribute that is 0 on any node in the last status, the nodes with 0, and the other nodes."""
    for name in ping_attributes(incident):
        values = {node: attributes[name] for node, attributes in incident.attributes.items() if name in attributes}
        lost = [node for node, value in values.items() if value == "0"]
        if lost:
            yield name, lost, [node for node in values if node not in lost]
