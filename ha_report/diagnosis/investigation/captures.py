"""Checks what the expression of a built-in row captured, before a text uses it."""

import re

from ha_report.files.safe_regex import when_used
from ha_report.incident.phrases import without_loose_end
from ha_report.incident.service_names import SERVICE_CLASSES
from ha_report.knowledge.model import Symptom

GROUP_NUMBER = when_used(r"_\d+$")  # of a group for a value that can be in several places
_OF_NODES = frozenset(("node", "peer", "target", "primary"))
_NODE_NAME = when_used(r"['\"]?\w[\w.:-]*['\"]?")
_NULL_POINTERS = ("(null)", "<null>")  # as C and Pacemaker print them


def has_usable_values(row: Symptom, match: re.Match[str]) -> bool:
    """Say whether the values in a row's title are what it takes them for.

    "directory '' does not exist" is about a setting that could not be read, not about a directory.
    """
    values = ((GROUP_NUMBER.sub("", name), value) for name, value in match.groupdict().items() if value is not None)
    return row.is_of_site or all(_is_usable(row, name, value) for name, value in values if name in row.title_names)


def _is_usable(row: Symptom, name: str, value: str) -> bool:
    if not value.strip():
        return f"{{{name}}}" not in row.title  # the title has other words for it
    if value in _NULL_POINTERS:
        return False
    return name not in _OF_NODES or _NODE_NAME.fullmatch(without_loose_end(value)) is not None


def is_of_other_unit(row: Symptom, match: re.Match[str], agent: str | None) -> bool:
    """Say whether a row's title would name something else as the unit that `agent` stands for.

    A unit that it requires counts as well: systemd then calls that a unit, and names both.
    """
    standard, _, name = (agent or "").partition(":")
    if standard not in SERVICE_CLASSES or row.is_of_site or "unit" not in row.title_names:
        return False
    own = _stem(name)
    units = (value for group, value in match.groupdict().items() if value and GROUP_NUMBER.sub("", group) == "unit")
    names_own = f"{own}.service" in match.string
    return any(_stem(unit) != own and not (names_own and f"Unit {unit}" in match[0]) for unit in units)


def _stem(unit: str) -> str:
    """Return the name of a service; Pacemaker completes "name@" with the name of the node."""
    return without_loose_end(unit).strip("'\"").removesuffix(".service").partition("@")[0]
