"""Which resources start after which, and which run together, by groups and constraints."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.checks.cluster import TWO, configuration_of
from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.configuration import Constraint
from ha_report.incident.configuration_lookups import parents_of

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_OPTIONAL = ("Optional", "Serialize", "0")
_STOPS = when_used(r":(?:stop|demote)\b|\b(?:stop|demote) ")


class Relations(NamedTuple):
    """The constraints between the outermost resources."""

    before: Mapping[str, set[str]]  # what starts directly before each
    companions: Mapping[str, str]  # for each one, a name that all have which colocations connect with it


def outermost(incident: Incident, name: str) -> str:
    """Return the outermost group or clone that holds a resource, else the resource."""
    return next((parent.id for parent in reversed(parents_of(incident, name))), name)


def mandatory_pairs(incident: Incident, kind: str) -> Iterator[tuple[str, str, Constraint]]:
    """Yield what is needed and what needs it, for each "order" or "colocation" that must hold between two resources."""
    for constraint in configuration_of(incident).constraints:
        if constraint.kind != kind or len(constraint.resources) != TWO:
            continue
        first, second = constraint.resources
        if kind == "colocation" and constraint.score == "INFINITY":
            yield second, first, constraint
        elif kind == "order" and constraint.score not in _OPTIONAL and not _STOPS.search(constraint.text):
            yield first, second, constraint


@per_incident
def _relations(incident: Incident) -> Relations:
    before: dict[str, set[str]] = defaultdict(set)
    linked: dict[str, set[str]] = defaultdict(set)
    for constraint in configuration_of(incident).constraints:
        for first, second in pairwise(outermost(incident, name) for name in constraint.resources):
            if constraint.kind == "order":
                before[second].add(first)
            elif constraint.kind == "colocation":
                linked[first].add(second)
                linked[second].add(first)
    companions: dict[str, str] = {}
    for name in linked:
        if name not in companions:
            companions |= dict.fromkeys(_reached(linked, name), name)
    return Relations(dict(before), companions)


def _reached(edges: Mapping[str, set[str]], start: str) -> set[str]:
    seen, waiting = {start}, [start]
    while waiting:
        new = edges.get(waiting.pop(), set()) - seen
        seen |= new
        waiting += new
    return seen


def is_ordered(incident: Incident, first: str, then: str) -> bool:
    """Say whether a group holds both, or a chain of orders leads from `first` to `then`."""
    return outermost(incident, first) in _reached(_relations(incident).before, outermost(incident, then))


def is_colocated(incident: Incident, first: str, second: str) -> bool:
    """Say whether a group holds both, or a chain of colocations of any score connects them."""
    companions = _relations(incident).companions
    one, other = outermost(incident, first), outermost(incident, second)
    return companions.get(one, one) == companions.get(other, other)
