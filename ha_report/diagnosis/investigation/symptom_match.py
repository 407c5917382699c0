"""Finds the symptom that matches an agent's messages, even if the agent is not known."""

import re
from collections.abc import Iterable, Iterator, Mapping
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.service_names import SERVICE_CLASSES
from ha_report.incident.lines.message_form import is_generic_error
from ha_report.incident.wording.phrases import join_escaped_lines, strip_trailing_punctuation
from ha_report.knowledge.base import cached_by_site, symptoms
from ha_report.knowledge.confidence import LIKELY, POSSIBLE
from ha_report.knowledge.model import BREADTH_FAMILY, BREADTH_ONE_AGENT, Symptom
from ha_report.translation import Phrase

MAX_SEARCHED_LENGTH = 2048  # characters of a message: longer than a stack trace; only a crafted line is longer
# An error of the shell begins with the script that it runs: an OCF agent, or one of haresources or init.d.
_SHELL_ERROR = lazy_compile(r"/(?:resource\.d/+(?:[\w.-]+/+)?|init\.d/+)([\w.-]+): (?:line )?\d+: ")
_WILDCARD = lazy_compile(r"[*?]|\[.*\]")
_SHORTEST_MATCH = 10  # characters; with an unknown agent, a shorter match could come from any program
_STEM = lazy_compile(r"[A-Za-z]+")
_SHORTEST_STEM = 5
GROUP_NUMBER = lazy_compile(r"_\d+$")  # suffix of regex groups that are alternatives for one value
_NODE_PLACEHOLDERS = frozenset(("node", "peer", "target", "primary"))
_NODE_NAME = lazy_compile(r"['\"]?\w[\w.:-]*['\"]?")
_NULL_POINTERS = ("(null)", "<null>")  # as C and Pacemaker print them


class FoundSymptom(NamedTuple):
    """A symptom that was found, with the values in the message."""

    symptom: Symptom
    groups: Mapping[str, str]
    agent_known: bool  # if not, the message can be of another agent
    message: str
    of_service: bool = False  # the service wrote the message, not its agent

    @property
    def proof(self) -> str:
        """Return the confidence in the cause."""
        proof = self.symptom.confidence_with(self.groups)
        return proof if self.agent_known or proof == POSSIBLE else LIKELY


def symptom_in_messages(
    agent: str | None,
    texts: Iterable[str],
    operation: str | None = None,
    rc: int | None = None,
    resource: str | None = None,
) -> FoundSymptom | None:
    """Return the most specific symptom for an agent's messages.

    If the agent is not known, a shell error may name its script. Otherwise see `_without_agent`.
    """
    messages = tuple(dict.fromkeys(searchable_text(text) for text in texts if text))
    agent = agent or next((match[1] for text in messages if (match := _SHELL_ERROR.search(text))), None)
    found = _find_symptom(agent, messages, operation, rc, None if agent else resource)
    if agent is not None and (found is None or found.symptom.restates) and _may_be_copy(agent):
        copied = _find_symptom(None, messages, operation, rc, agent.rpartition(":")[2])
        if (
            copied
            and _is_for_stock_agent(copied.symptom)
            and _has_distinctive_text(copied)
            and not (found and copied.symptom.restates)
        ):
            return copied
    return found


def searchable_text(text: str) -> str:
    """Return the part of a message that symptoms are matched against."""
    return join_escaped_lines(text)[:MAX_SEARCHED_LENGTH]


def _is_for_stock_agent(row: Symptom) -> bool:
    """Say whether a symptom is built in and specific to one agent.

    A site's symptoms list all their agents explicitly.
    """
    return row.breadth == BREADTH_ONE_AGENT and not row.is_site_specific


def _has_distinctive_text(found: FoundSymptom) -> bool:
    """Say whether a symptom matched distinctive text, rather than a common form such as "FILE:LINE: bad"."""
    return any(len(anchor) >= _SHORTEST_MATCH and anchor in found.message for anchor in found.symptom.anchors)


@cached_by_site(256)
def _may_be_copy(agent: str) -> bool:
    """Say whether an OCF agent has no symptoms of its own.

    It may be a renamed copy that keeps the original's messages.
    """
    is_ocf = agent.startswith("ocf:") or ":" not in agent
    return is_ocf and all(row.breadth != BREADTH_ONE_AGENT for row in _rows_for(agent, None, None))


@cached_by_site(256)  # repeated failures have the same messages
def _find_symptom(
    agent: str | None, messages: tuple[str, ...], operation: str | None, rc: int | None, resource: str | None
) -> FoundSymptom | None:
    rows = _rows_for(agent, operation, rc) if messages else ()
    found = ((row, match) for row in rows if (match := _first_match(row, messages)))
    if agent is not None:
        return next((_found_symptom(row, match, known=True) for row, match in found), None)
    chosen = _without_agent([(row, match) for row, match in found if _may_apply(row, match, resource)])
    return _found_symptom(*chosen, known=False) if chosen else None


def _may_apply(row: Symptom, match: re.Match[str], resource: str | None) -> bool:
    """Say whether a symptom can apply to a resource with an unknown agent.

    A name such as "p_rabbitmq" rules out iSCSI.
    """
    named = [stem for stem in _stems() if resource and stem in resource.lower()]
    if "ocf:*" not in row.agents and (len(match[0]) < _SHORTEST_MATCH or is_generic_match(match)):
        return False
    if not named or row.breadth != BREADTH_ONE_AGENT:
        return True
    return any(stem.startswith(name) or name.startswith(stem) for name in named for stem in _stems_of(row))


def is_generic_match(match: re.Match[str]) -> bool:
    """Say whether a symptom matched only generic text, such as "Permission denied"."""
    return is_generic_error(match[0]) and not any(match.groupdict().values())


@cached_by_site()
def _stems() -> frozenset[str]:
    """Return the first words of the agents' names, without short ones such as "ping" or "ip", which are in other words, too."""
    return frozenset(stem for row in symptoms() for stem in _stems_of(row) if len(stem) >= _SHORTEST_STEM)


def _stems_of(row: Symptom) -> Iterator[str]:
    for agent in row.agents:
        if not agent.startswith("stonith:") and (stem := _STEM.match(agent.rpartition(":")[2])):
            yield stem[0].lower()


def _without_agent(found: list[tuple[Symptom, re.Match[str]]]) -> tuple[Symptom, re.Match[str]] | None:
    """Choose a symptom for an unknown agent: the only agent-specific match, or else one for all agents or a family."""
    causes = [candidate for candidate in found if not candidate[0].restates] or found
    specific = [candidate for candidate in causes if candidate[0].breadth == BREADTH_ONE_AGENT]
    if len(specific) == 1:
        return specific[0]
    general = (candidate for candidate in causes if "ocf:*" in candidate[0].agents)
    for_family = (
        candidate
        for candidate in causes
        if candidate[0].breadth == BREADTH_FAMILY and not candidate[0].agents[0].startswith("stonith:")
    )
    return next(general, None) or next(for_family, None)


@cached_by_site(256)
def _rows_for(agent: str | None, operation: str | None, rc: int | None) -> tuple[Symptom, ...]:
    return tuple(row for row in symptoms() if _applies(row, agent, operation, rc))


def _first_match(row: Symptom, messages: tuple[str, ...]) -> re.Match[str] | None:
    return next((match for text in messages if (match := row.search(text)) and has_usable_values(row, match)), None)


def _found_symptom(row: Symptom, match: re.Match[str], *, known: bool) -> FoundSymptom:
    return FoundSymptom(row, values_in(match), known, match.string)


def values_in(match: re.Match[str]) -> dict[str, str]:
    """Return the named groups of a match, as texts use them."""
    return {
        GROUP_NUMBER.sub("", name): tidy
        for name, value in match.groupdict().items()
        if value and "{" not in value and (tidy := strip_trailing_punctuation(value))
    }


def _applies(row: Symptom, agent: str | None, operation: str | None, rc: int | None) -> bool:
    if agent is not None and not any(_is_agent(agent, pattern) for pattern in row.agents):
        return False
    if row.operations and operation is not None and operation not in row.operations:
        return False
    return not row.rcs or rc is None or rc in row.rcs


def _is_agent(agent: str, pattern: str) -> bool:
    """Say whether `agent` matches a pattern; of an OCF agent, a log or a row may have only the last part of the name."""
    if ":" in agent:
        return _matches_glob(agent if ":" in pattern else agent.rpartition(":")[2], pattern)
    name = pattern.rpartition(":")[2]
    return _matches_glob(agent, name) and (name != "*" or pattern.startswith("ocf:"))


@lru_cache(maxsize=4096)
def _matches_glob(name: str, pattern: str) -> bool:
    """Say whether a name matches a glob.

    The prefix and suffix are checked first, since fnmatch compiles each pattern.
    """
    begin, *rest = _WILDCARD.split(pattern)
    may_fit = bool(rest) and name.startswith(begin) and name.endswith(rest[-1])
    return name == pattern or (may_fit and fnmatchcase(name, pattern))


def sentence(template: str, names: Mapping[str, str]) -> str:
    """Fill in a sentence's placeholders. An unknown one becomes "its NAME"."""
    return Phrase(template, **{name: value for name, value in names.items() if value})


def has_usable_values(row: Symptom, match: re.Match[str]) -> bool:
    """Say whether the captured values make sense in the symptom's title.

    "directory '' does not exist" is about a setting that could not be read, not about a directory.
    """
    values = ((GROUP_NUMBER.sub("", name), value) for name, value in match.groupdict().items() if value is not None)
    return row.is_site_specific or all(
        _is_usable(row, name, value) for name, value in values if name in row.title_names
    )


def _is_usable(row: Symptom, name: str, value: str) -> bool:
    if not value.strip():
        return f"{{{name}}}" not in row.title  # the title has a default for it
    if value in _NULL_POINTERS:
        return False
    return name not in _NODE_PLACEHOLDERS or _NODE_NAME.fullmatch(strip_trailing_punctuation(value)) is not None


def names_other_unit(row: Symptom, match: re.Match[str], agent: str | None) -> bool:
    """Say whether a symptom's title would name a different unit than the one that `agent` runs.

    A required unit is accepted if systemd's message names both.
    """
    standard, _, name = (agent or "").partition(":")
    if standard not in SERVICE_CLASSES or row.is_site_specific or "unit" not in row.title_names:
        return False
    agent_unit = _stem(name)
    units = (value for group, value in match.groupdict().items() if value and GROUP_NUMBER.sub("", group) == "unit")
    names_agent_unit = f"{agent_unit}.service" in match.string
    return any(_stem(unit) != agent_unit and not (names_agent_unit and f"Unit {unit}" in match[0]) for unit in units)


def _stem(unit: str) -> str:
    """Return the name of a service; Pacemaker completes "name@" with the name of the node."""
    return strip_trailing_punctuation(unit).strip("'\"").removesuffix(".service").partition("@")[0]


def names_a_cause(symptom: str | None) -> bool:
    """Say whether the symptom with this id gives a cause, rather than restating the failure."""
    return symptom is not None and not any(row.restates for row in symptoms() if row.id == symptom)
