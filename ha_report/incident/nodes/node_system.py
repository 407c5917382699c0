"""Joins what the files of one node have on its paths, accounts, packages and the like."""

from __future__ import annotations

from itertools import chain
from typing import TYPE_CHECKING

from ha_report.incident.cache import per_incident
from ha_report.incident.system_facts import SystemFacts

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


@per_incident
def system_of(incident: Incident, node: str) -> SystemFacts:
    """Return the rows of all files of a node, those of the newest file last."""
    files = [file.facts for file in incident.facts if file.node == node and isinstance(file.facts, SystemFacts)]
    return SystemFacts(*(tuple(chain.from_iterable(rows)) for rows in zip(*files, strict=True)))
