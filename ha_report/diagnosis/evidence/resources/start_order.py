"""Finds the resource that provides a path, and whether the configuration ties another resource to it."""

from __future__ import annotations

from collections import defaultdict
from itertools import pairwise
from pathlib import PurePosixPath
from typing import TYPE_CHECKING

from ha_report.incident.cache import per_incident
from ha_report.incident.configuration_lookups import (
    agent_type,
    configurations,
    parents_of,
    primitives_in,
    resource_of,
)

if TYPE_CHECKING:
    from ha_report.incident.configuration import ConfiguredResource
    from ha_report.incident.incident import Incident

_PAIR = 2


def provider_of(incident: Incident, path: str, user: str | None) -> ConfiguredResource | None:
    """Return the resource, other than `user`, that mounts the file system or activates the volume group of a path."""
    configured, own = next(configurations(incident), None), resource_of(incident, user) if user else None
    found = [
        (length, resource)
        for resource in (configured.resources if configured else ())
        if (own is None or resource.id != own.id) and (length := _provided(resource, path))
    ]
    return max(found, key=lambda pair: pair[0])[1] if found else None


def _provided(resource: ConfiguredResource, path: str) -> int:
    """Return the length of the part of a path that a resource provides; 0 if none."""
    kind, values = agent_type(resource.agent), resource.parameters
    if kind == "Filesystem" and (directory := values.get("directory", "").rstrip("/")):
        return len(directory) if PurePosixPath(path).is_relative_to(directory) else 0
    if kind in ("LVM", "LVM-activate") and (group := values.get("vgname") or values.get("volgrpname")):
        volume, mapped = values.get("lvname", ""), f"/dev/mapper/{group.replace('-', '--')}-"
        starts = (f"/dev/{group}/{volume}", mapped + volume.replace("-", "--"))
        return len(path) if (path in starts if volume else path.startswith(starts)) else 0
    return 0


def outermost(incident: Incident, name: str) -> str:
    """Return the id by which constraints refer to a resource: that of its group or clone, if it has one."""
    parents = parents_of(incident, name)
    return parents[-1].id if parents else name


def is_tied(incident: Incident, kind: str, name: str, needed: str) -> bool:
    """Say whether groups and constraints of a kind, "order" or "colocation", lead from a resource to another."""
    needs, resource = _needs(incident, kind), resource_of(incident, name)
    seen: set[str] = set()
    names = [resource.id if resource else name]
    while names:
        new = needs.get(names.pop(), set()) - seen
        seen |= new
        names += new
    return needed in seen


@per_incident
def _needs(incident: Incident, kind: str) -> dict[str, set[str]]:
    """Return what each primitive directly follows or stays with.  In doubt there is a tie, so a missing one is certain."""
    configured = next(configurations(incident), None)
    if configured is None:
        return {}
    pairs = [pair for group in configured.resources if group.kind == "group" for pair in pairwise(group.children)]
    for constraint in configured.constraints:
        if constraint.kind == kind and not (constraint.score or "").startswith("-"):
            names = constraint.resources
            pairs += [(names[0], names[1])] if len(names) == _PAIR else pairwise(names)
            pairs += pairwise(names[::-1]) if len(names) > _PAIR else ()  # sets need not be in sequence
    pairs += [(then, first) for first, then in pairs] if kind == "colocation" else []
    needs: dict[str, set[str]] = defaultdict(set)
    for first, then in pairs:
        for name in primitives_in(incident, then):
            needs[name].update(primitives_in(incident, first))
    return dict(needs)
