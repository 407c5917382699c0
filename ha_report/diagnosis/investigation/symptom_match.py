"""Finds the symptom that explains an agent's messages, also if the agent is not known."""

import re
from collections.abc import Iterable, Iterator, Mapping
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.service_names import SERVICE_CLASSES
from ha_report.incident.lines.message_form import is_general
from ha_report.incident.wording.phrases import join_escaped_lines, strip_trailing_punctuation
from ha_report.knowledge.base import cached_by_site, symptoms
from ha_report.knowledge.confidence import LIKELY, POSSIBLE
from ha_report.knowledge.model import OF_FAMILY, OF_ONE_AGENT, Symptom
from ha_report.translation import Phrase

SEARCHED = 2048  # characters of a message: longer than a stack trace; only a crafted line is longer
# An error of the shell begins with the script that it runs: an OCF agent, or one of haresources or init.d.
_SHELL_ERROR = lazy_compile(r"/(?:resource\.d/+(?:[\w.-]+/+)?|init\.d/+)([\w.-]+): (?:line )?\d+: ")
_WILDCARD = lazy_compile(r"[*?]|\[.*\]")
_SHORTEST_MATCH = 10  # characters: if the agent is not known, less can be the words of any program
_STEM = lazy_compile(r"[A-Za-z]+")
_SHORTEST_STEM = 5
GROUP_NUMBER = lazy_compile(r"_\d+$")  # of a group for a value that can be in several places
_OF_NODES = frozenset(("node", "peer", "target", "primary"))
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
    """Return the most specific symptom of an agent's messages.

    If the agent is not known, an error of the shell names it by its script.  Else see `_without_agent`; the name of its
    `resource` then tells which rows cannot be meant.
    """
    messages = tuple(dict.fromkeys(searched(text) for text in texts if text))
    agent = agent or next((match[1] for text in messages if (match := _SHELL_ERROR.search(text))), None)
    found = _seen_in(agent, messages, operation, rc, None if agent else resource)
    if agent is not None and (found is None or found.symptom.restates) and _may_be_copy(agent):
        copied = _seen_in(None, messages, operation, rc, agent.rpartition(":")[2])
        if (
            copied
            and _is_of_stock_agent(copied.symptom)
            and _has_own_words(copied)
            and not (found and copied.symptom.restates)
        ):
            return copied
    return found


def searched(text: str) -> str:
    """Return the part of a message in which rows are searched."""
    return join_escaped_lines(text)[:SEARCHED]


def _is_of_stock_agent(row: Symptom) -> bool:
    """Say whether a row is a built-in one of a single agent; a site's own row names all agents for which it holds."""
    return row.breadth == OF_ONE_AGENT and not row.is_site_specific


def _has_own_words(found: FoundSymptom) -> bool:
    """Say whether a row knows a message by its words, and not by a form that many programs use, such as "FILE:LINE: bad"."""
    return any(len(anchor) >= _SHORTEST_MATCH and anchor in found.message for anchor in found.symptom.anchors)


@cached_by_site(256)
def _may_be_copy(agent: str) -> bool:
    """Say whether no row names an OCF agent: sites copy an agent under another name to change it, and keep its messages."""
    is_ocf = agent.startswith("ocf:") or ":" not in agent
    return is_ocf and all(row.breadth != OF_ONE_AGENT for row in _rows_for(agent, None, None))


@cached_by_site(256)  # repeated failures have the same messages
def _seen_in(
    agent: str | None, messages: tuple[str, ...], operation: str | None, rc: int | None, resource: str | None
) -> FoundSymptom | None:
    rows = _rows_for(agent, operation, rc) if messages else ()
    found = ((row, match) for row in rows if (match := _first_match(row, messages)))
    if agent is not None:
        return next((_seen(row, match, known=True) for row, match in found), None)
    chosen = _without_agent([(row, match) for row, match in found if _can_be_of(row, match, resource)])
    return _seen(*chosen, known=False) if chosen else None


def _can_be_of(row: Symptom, match: re.Match[str], resource: str | None) -> bool:
    """Say whether a row can be for a resource whose agent is not known: a name like "p_rabbitmq" speaks against iSCSI."""
    named = [stem for stem in _stems() if resource and stem in resource.lower()]
    if "ocf:*" not in row.agents and (len(match[0]) < _SHORTEST_MATCH or is_of_any_program(match)):
        return False
    if not named or row.breadth != OF_ONE_AGENT:
        return True
    return any(stem.startswith(name) or name.startswith(stem) for name in named for stem in _stems_of(row))


def is_of_any_program(match: re.Match[str]) -> bool:
    """Say whether a row matched only a text that any program writes, such as "Permission denied"."""
    return is_general(match[0]) and not any(match.groupdict().values())


@cached_by_site()
def _stems() -> frozenset[str]:
    """Return the first words of the agents' names, without short ones such as "ping" or "ip", which are in other words, too."""
    return frozenset(stem for row in symptoms() for stem in _stems_of(row) if len(stem) >= _SHORTEST_STEM)


def _stems_of(row: Symptom) -> Iterator[str]:
    for agent in row.agents:
        if not agent.startswith("stonith:") and (stem := _STEM.match(agent.rpartition(":")[2])):
            yield stem[0].lower()


def _without_agent(found: list[tuple[Symptom, re.Match[str]]]) -> tuple[Symptom, re.Match[str]] | None:
    """Return the row to use if the agent is not known: the only one for a single agent, else one for all or for a family."""
    causes = [candidate for candidate in found if not candidate[0].restates] or found
    of_one_agent = [candidate for candidate in causes if candidate[0].breadth == OF_ONE_AGENT]
    if len(of_one_agent) == 1:
        return of_one_agent[0]
    general = (candidate for candidate in causes if "ocf:*" in candidate[0].agents)
    of_family = (
        candidate
        for candidate in causes
        if candidate[0].breadth == OF_FAMILY and not candidate[0].agents[0].startswith("stonith:")
    )
    return next(general, None) or next(of_family, None)


@cached_by_site(256)
def _rows_for(agent: str | None, operation: str | None, rc: int | None) -> tuple[Symptom, ...]:
    return tuple(row for row in symptoms() if _applies(row, agent, operation, rc))


def _first_match(row: Symptom, messages: tuple[str, ...]) -> re.Match[str] | None:
    return next((match for text in messages if (match := row.search(text)) and has_usable_values(row, match)), None)


def _seen(row: Symptom, match: re.Match[str], *, known: bool) -> FoundSymptom:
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
        return _fits(agent if ":" in pattern else agent.rpartition(":")[2], pattern)
    name = pattern.rpartition(":")[2]
    return _fits(agent, name) and (name != "*" or pattern.startswith("ocf:"))


@lru_cache(maxsize=4096)
def _fits(name: str, pattern: str) -> bool:
    """Return whether a name matches a pattern; its ends rule out most, and fnmatch compiles an expression for each."""
    begin, *rest = _WILDCARD.split(pattern)
    may_fit = bool(rest) and name.startswith(begin) and name.endswith(rest[-1])
    return name == pattern or (may_fit and fnmatchcase(name, pattern))


def sentence(template: str, names: Mapping[str, str]) -> str:
    """Return a sentence with its names filled in; an unknown name becomes "its NAME"."""
    return Phrase(template, **{name: value for name, value in names.items() if value})


def has_usable_values(row: Symptom, match: re.Match[str]) -> bool:
    """Say whether the values in a row's title are what it takes them for.

    "directory '' does not exist" is about a setting that could not be read, not about a directory.
    """
    values = ((GROUP_NUMBER.sub("", name), value) for name, value in match.groupdict().items() if value is not None)
    return row.is_site_specific or all(
        _is_usable(row, name, value) for name, value in values if name in row.title_names
    )


def _is_usable(row: Symptom, name: str, value: str) -> bool:
    if not value.strip():
        return f"{{{name}}}" not in row.title  # the title has other words for it
    if value in _NULL_POINTERS:
        return False
    return name not in _OF_NODES or _NODE_NAME.fullmatch(strip_trailing_punctuation(value)) is not None


def is_of_other_unit(row: Symptom, match: re.Match[str], agent: str | None) -> bool:
    """Say whether a row's title would name something else as the unit that `agent` stands for.

    A unit that it requires counts as well: systemd then calls that a unit, and names both.
    """
    standard, _, name = (agent or "").partition(":")
    if standard not in SERVICE_CLASSES or row.is_site_specific or "unit" not in row.title_names:
        return False
    own = _stem(name)
    units = (value for group, value in match.groupdict().items() if value and GROUP_NUMBER.sub("", group) == "unit")
    names_own = f"{own}.service" in match.string
    return any(_stem(unit) != own and not (names_own and f"Unit {unit}" in match[0]) for unit in units)


def _stem(unit: str) -> str:
    """Return the name of a service; Pacemaker completes "name@" with the name of the node."""
    return strip_trailing_punctuation(unit).strip("'\"").removesuffix(".service").partition("@")[0]


def names_a_cause(symptom: str | None) -> bool:
    """Say whether the symptom with an id tells more than that something failed."""
    return symptom is not None and not any(row.restates for row in symptoms() if row.id == symptom)
