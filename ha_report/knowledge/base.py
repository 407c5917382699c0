"""The knowledge base: symptoms, commands, harmless messages and known bugs, from the index of `data/`."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from functools import cache
from typing import Any

from ha_report.knowledge.index import INDEX
from ha_report.knowledge.model import Affected, KnownIssue, Shell, Symptom, symptom_from


@cache
def _index() -> dict[str, list[Any]]:
    index: dict[str, list[Any]] = json.loads(INDEX.read_bytes())
    return index


@cache
def built_in_symptoms() -> tuple[Symptom, ...]:
    """Return the rows of all kinds, in the order of their files."""
    return tuple(map(symptom_from, _index()["symptoms"]))


@cache
def symptoms() -> tuple[Symptom, ...]:
    """Return the symptoms of agents: those that name a cause first, and among them those for fewer agents first."""
    rows = (row for row in built_in_symptoms() if row.agents)
    return tuple(sorted(rows, key=lambda row: (row.restates, row.breadth)))


@cache
def daemon_symptoms() -> tuple[Symptom, ...]:
    """Return the symptoms of daemons, in the order of their files, which is from specific to general."""
    return tuple(row for row in built_in_symptoms() if row.programs)


def lone_reports() -> tuple[Symptom, ...]:
    """Return what events mean that stand alone, the gravest first."""
    return tuple(row for row in built_in_symptoms() if row.event)


@cache
def commands() -> Mapping[str, Shell]:
    """Return the commands that are the same for all clusters, by names such as "system.disks"."""
    return {name: Shell(command, effect) for name, command, effect in _index()["commands"]}


def is_harmless(message: str) -> bool:
    """Say whether healthy clusters log an error message when they start, stop or move resources."""
    return _harmless().search(message) is not None


@cache
def _harmless() -> re.Pattern[str]:
    return re.compile("|".join(_index()["harmless"]))


@cache
def known_issues() -> tuple[KnownIssue, ...]:
    """Return the known bugs, security flaws first."""
    return tuple(map(_known_issue, _index()["known_issues"]))


def _known_issue(row: Mapping[str, Any]) -> KnownIssue:
    affected = tuple(Affected(**branch) for branch in row["affected"])
    return KnownIssue(row["id"], row["program"], affected, row.get("cve"), row["what"], row["reference"])
