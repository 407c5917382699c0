"""Finds stopped resources that only wait for another stopped one: by group, order or colocation.

Sources: Pacemaker Explained, on groups, ordering and colocation constraints.
"""

from __future__ import annotations

import re
from collections import defaultdict
from itertools import pairwise
from typing import TYPE_CHECKING, NamedTuple

from ha_report.files.safe_regex import when_used
from ha_report.incident.cache import per_incident
from ha_report.incident.configuration_lookups import configurations, parents_of, resource_of
from ha_report.incident.history.last_state import is_down_now, stopped_everywhere
from ha_report.incident.operations.failures import failures
from ha_report.incident.resource_names import base_name

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ha_report.incident.configuration import Constraint
    from ha_report.incident.incident import Incident

_OPTIONAL = ("Optional", "Serialize", "0")
_PAIR = 2
_OTHER_ACTIONS = when_used(r":(?:stop|demote|promote)\b|\b(?:stop|demote|promote) (?:resource )?\S+ then|(?:^| )[\[(] ")
_IN_A_ROLE = when_used(r":?(?:Master|Promoted|Slave|Unpromoted)\b", re.IGNORECASE)


class Dependency(NamedTuple):
    """A resource that does not run without another one."""

    dependent: str
    needed: str
    constraint: Constraint | None  # None: the order of their group


def roots_of(incident: Incident, stopped: list[str]) -> dict[str, list[Dependency]]:
    """Return the stopped resources that do not wait for another stopped one, each with those that wait for it."""
    needs = _needs(incident, stopped)
    known: dict[str, str] = {}
    roots: dict[str, list[Dependency]] = {}
    for name in stopped:
        root = _root(name, needs, known)
        waiting = roots.setdefault(root, [])
        if root != name:
            waiting.append(needs[name])
    return roots


def _root(name: str, needs: dict[str, Dependency], known: dict[str, str]) -> str:
    """Return the end of the chain from `name`; if the chain is a circle, the last one before it closes."""
    chain = dict.fromkeys([name])
    last = name
    while last not in known and last in needs and needs[last].needed not in chain:
        last = needs[last].needed
        chain[last] = None
    root = known.get(last, last)
    known.update(dict.fromkeys(chain, root))
    return root


def waiting_for(incident: Incident, name: str) -> list[Dependency]:
    """Return the resources that are down because they wait for `name`, directly or through others."""
    waiting = _waiting(incident)
    found: dict[str, Dependency] = {}
    names = [name]
    while names:
        for dependency in waiting.get(names.pop(), ()):
            if dependency.dependent != name and dependency.dependent not in found:
                found[dependency.dependent] = dependency
                names.append(dependency.dependent)
    return list(found.values())


@per_incident
def _waiting(incident: Incident) -> dict[str, list[Dependency]]:
    """Return for each resource that is not known to run the resources that are down and need it directly."""
    failed = {failure.resource for failure in failures(incident)}
    failed |= {base_name(state.id) for state in incident.resources if state.failed}
    down = [name for name in stopped_everywhere(incident) if is_down_now(incident, name)]
    found: dict[str, list[Dependency]] = defaultdict(list)
    for dependency in _needs(incident, list(dict.fromkeys([*failed, *down]))).values():
        if dependency.dependent not in failed:
            found[dependency.needed].append(dependency)
    return dict(found)


def _needs(incident: Incident, stopped: list[str]) -> dict[str, Dependency]:
    """Return for each stopped resource the first other stopped one that it needs."""
    needs: dict[str, Dependency] = {}
    for dependency in _dependencies(incident, stopped):
        needs.setdefault(dependency.dependent, dependency)
    return needs


def _dependencies(incident: Incident, stopped: list[str]) -> Iterator[Dependency]:
    """Yield the dependencies between stopped resources."""
    down = set(stopped)
    groups = {
        resource.id: resource for name in stopped for resource in parents_of(incident, name) if resource.kind == "group"
    }
    for group in groups.values():
        members = [name for name in group.children if name in down]
        yield from (Dependency(after, before, None) for before, after in pairwise(members))
    named: dict[str, list[str]] = defaultdict(list)  # by each name that constraints may use
    for name in stopped:
        for alias in _names(incident, name):
            named[alias].append(name)
    configured = next(configurations(incident), None)
    for constraint in configured.constraints if configured else ():
        for dependent, needed in _pairs(constraint):
            for first in named.get(needed, ())[:1]:
                waiting = [name for name in named.get(dependent, ()) if name != first]
                yield from (Dependency(name, first, constraint) for name in waiting)


def _pairs(constraint: Constraint) -> list[tuple[str, str]]:
    """Return the pairs of dependent and needed resource of a constraint; none if it is about a role or another action."""
    names = constraint.resources
    if constraint.kind == "colocation" and len(names) == _PAIR and constraint.score == "INFINITY":
        return [] if _IN_A_ROLE.search(constraint.text) else [(names[0], names[1])]
    if constraint.kind != "order" or constraint.score in _OPTIONAL or _OTHER_ACTIONS.search(constraint.text):
        return []
    return [(after, before) for before, after in pairwise(names)]


def _names(incident: Incident, name: str) -> set[str]:
    """Return the names by which constraints can refer to a resource: its own, and those of its groups and clones."""
    resource = resource_of(incident, name)
    return {name, *([resource.id] if resource else []), *(resource.id for resource in parents_of(incident, name))}
