"""The knowledge base: events, symptoms, commands, harmless messages and known bugs, from the index of `data/`.

A site's own rows apply inside `using_site`.  They are in a context variable, as everything from the scanner to the
rules needs them.  Anything derived from symptoms must therefore be cached with `cached_by_site`.
"""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cache, lru_cache, wraps
from typing import Any, cast

from ha_report.knowledge.model import Affected, CausalLink, KnownIssue, Pattern, Refusal, Symptom, symptom_from
from ha_report.knowledge.row_steps import Shell, parse_built_in_command
from ha_report.knowledge.toml_files import INDEX


@dataclass(eq=False)  # it is the key of caches
class Site:
    """A site's own symptoms, with the names and contents of their files."""

    symptoms: tuple[Symptom, ...] = ()
    files: tuple[tuple[str, bytes], ...] = ()


_NO_SITE = Site()
_SITE = ContextVar("site", default=_NO_SITE)


def active_site() -> Site:
    """Return the site's knowledge that is in use."""
    return _SITE.get()


@contextmanager
def using_site(rows: Site | None) -> Iterator[None]:
    """Activate a site's rows inside the block, also in forked processes; None: use only the built-in rows."""
    token = _SITE.set(rows or _NO_SITE)
    try:
        yield
    finally:
        _SITE.reset(token)


def cached_by_site[Function: Callable[..., Any]](size: int = 2) -> Callable[[Function], Function]:
    """Return `lru_cache` for a function whose result depends on the site's rows, too."""

    def decorate(function: Function) -> Function:
        @lru_cache(size)
        def cached(_site: Site, *arguments: Any) -> Any:  # the site is only there to be a part of the key
            return function(*arguments)

        @wraps(function)
        def with_active_site(*arguments: Any) -> Any:
            return cached(_SITE.get(), *arguments)

        return cast("Function", with_active_site)

    return decorate


@cache
def _index() -> dict[str, list[Any]]:
    index: dict[str, list[Any]] = json.loads(INDEX.read_bytes())
    return index


@cache
def patterns() -> tuple[Pattern, ...]:
    """Return the patterns that turn messages into events, in the order in which they are tried."""
    return tuple(Pattern(**row) for row in _index()["events"])


@cache
def built_in_symptoms() -> tuple[Symptom, ...]:
    """Return the rows of all kinds, in the order of their files."""
    return tuple(map(symptom_from, _index()["symptoms"]))


def _all_symptoms() -> Iterator[Symptom]:
    """Yield the site's rows, then the built-in ones that they do not replace."""
    yield from active_site().symptoms
    replaced = {row.id for row in active_site().symptoms}
    yield from (row for row in built_in_symptoms() if row.id not in replaced)


@cached_by_site()
def symptoms() -> tuple[Symptom, ...]:
    """Return the symptoms of agents: first those that name a cause, and the agent-specific before the generic."""
    rows = (row for row in _all_symptoms() if row.agents)
    return tuple(sorted(rows, key=lambda row: (row.restates, row.breadth)))


@cached_by_site()
def daemon_symptoms() -> tuple[Symptom, ...]:
    """Return the symptoms of daemons, in the order of their files, which is from specific to general."""
    return tuple(row for row in _all_symptoms() if row.programs)


def event_symptoms() -> tuple[Symptom, ...]:
    """Return the symptoms for events that appear without any context, the most severe first."""
    return tuple(row for row in _all_symptoms() if row.event)


@cache
def commands() -> Mapping[str, Shell]:
    """Return the commands that are the same for all clusters, by names such as "system.disks"."""
    return {name: parse_built_in_command(entry) for name, entry in _index()["commands"]}


def needs_service(command: str) -> bool:
    """Say whether one of `commands` works only while the resource's service runs."""
    return command in _index()["needs_service"]


@cache
def causal_links() -> tuple[CausalLink, ...]:
    """Return the cause-and-effect links between rules."""
    return tuple(CausalLink(tuple(row["causes"]), tuple(row["effects"]), row["test"]) for row in _index()["links"])


@cache
def refusals() -> tuple[Refusal, ...]:
    """Return the lines with which databases turn clients away."""
    return tuple(Refusal(**row) for row in _index()["refusals"])


def typed_command_rows() -> list[dict[str, Any]]:
    """Return the table of the commands that people type."""
    return _index()["typed_commands"]


def decisive_words() -> list[str]:
    """Return the keywords that make the scanner keep a line below the level "error", as it may name a cause."""
    words: list[str] = _index()["decisive"]
    return words


def is_harmless(message: str) -> bool:
    """Say whether healthy clusters log an error message when they start, stop or move resources."""
    return _harmless_regex().search(message) is not None


@cache
def _harmless_regex() -> re.Pattern[str]:
    return re.compile("|".join(_index()["harmless"]))


@cache
def known_issues() -> tuple[KnownIssue, ...]:
    """Return the known bugs, security flaws first."""
    return tuple(map(_known_issue, _index()["known_issues"]))


def _known_issue(row: Mapping[str, Any]) -> KnownIssue:
    affected = tuple(Affected(**branch) for branch in row["affected"])
    return KnownIssue(
        id=row["id"],
        program=row["program"],
        affected=affected,
        cve=row.get("cve"),
        what=row["what"],
        reference=row["reference"],
    )
