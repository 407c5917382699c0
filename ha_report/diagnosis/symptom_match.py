"""Matches messages against the symptoms: an agent's own, even if the agent is not known, and the classes of errors."""

import re
from collections.abc import Iterable, Iterator, Mapping
from fnmatch import fnmatchcase
from functools import lru_cache
from typing import NamedTuple

from ha_report.cluster.nodes.node_paths import is_program_path
from ha_report.cluster.service_names import SERVICE_CLASSES
from ha_report.common.phrases import join_escaped_lines, strip_trailing_punctuation
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.knowledge.base import active_site, built_in_symptoms, cached_by_site, symptoms
from ha_report.knowledge.confidence import LIKELY, POSSIBLE
from ha_report.knowledge.model import BREADTH_ALL_AGENTS, BREADTH_FAMILY, BREADTH_ONE_AGENT, Symptom
from ha_report.logs.lines.message_form import is_generic_error
from ha_report.logs.lines.named_things import Error, Message
from ha_report.logs.reader.message import LogMessage

MAX_SEARCHED_LENGTH = 2048  # characters of a message: longer than a stack trace; only a crafted line is longer
# An error of the shell begins with the script that it runs: an OCF agent, or one of haresources or init.d.
_SHELL_ERROR = lazy_compile(r"/(?:resource\.d/+(?:[\w.-]+/+)?|init\.d/+)([\w.-]+): (?:line )?\d+: ")
_WILDCARD = lazy_compile(r"[*?]|\[.*\]")
_SHORTEST_MATCH = 10  # characters; with an unknown agent, a shorter match could come from any program
# What several programs write: an error in a line of a file, and those of findif, which the address agents share.
_SHARED_WORDS = lazy_compile(r"/\S+(?::| line )\d+: |Unable to find (?:nic|cidr_netmask)|\[findif\] failed")
_STEM = lazy_compile(r"[A-Za-z]+")
_SHORTEST_STEM = 5
GROUP_NUMBER = lazy_compile(r"_\d+$")  # suffix of regex groups that are alternatives for one value
_NODE_PLACEHOLDERS = frozenset(("node", "peer", "target", "primary"))
_NODE_NAME = lazy_compile(r"['\"]?\w[\w.:-]*['\"]?")
_NULL_POINTERS = ("(null)", "<null>")  # as C and Pacemaker print them
_ENDPOINT = lazy_compile(r"(?<![\w./-])((?:\d{1,3}\.){3}\d{1,3}|localhost)['\")]?(?::|,? port |, )(\d{2,5})\b")
NETWORK_ERRORS = frozenset({Error.IN_USE, Error.NOT_LOCAL, Error.NO_ANSWER, Error.UNRESOLVED})
CONTENT_ERRORS = (Error.SYNTAX, Error.KEY, Error.UNSET)


class FoundSymptom(NamedTuple):
    """A symptom that was found, with the values in the message."""

    symptom: Symptom
    groups: Mapping[str, str]
    agent_known: bool  # if not, the message can be of another agent
    message: str
    is_from_service: bool = False  # the service wrote the message, not its agent
    logged: LogMessage | None = None  # that message, if it was read from the log of a replica
    details: str | None = None  # what the rule that offers the row knows in place of its general explanation

    @property
    def confidence(self) -> str:
        """Return the confidence in the cause."""
        confidence = self.symptom.confidence_with(self.groups)
        return confidence if self.agent_known or confidence == POSSIBLE else LIKELY


def symptom_in_messages(
    agent: str | None,
    texts: Iterable[str],
    operation: str | None = None,
    rc: int | None = None,
    resource: str | None = None,
) -> FoundSymptom | None:
    """Return the most specific symptom for an agent's messages.

    If the agent is not known, a shell error may name its script. Otherwise see `_choose_for_unknown_agent`.
    """
    messages = tuple(dict.fromkeys(searchable_text(text) for text in texts if text))
    agent = agent or next((match[1] for text in messages if (match := _SHELL_ERROR.search(text))), None)
    symptom_match = _find_symptom(agent, messages, operation, rc, None if agent else resource)
    if agent is not None and (symptom_match is None or symptom_match.symptom.restates) and _may_be_copy(agent):
        stock_match = _find_symptom(None, messages, operation, rc, agent.rpartition(":")[2])
        if (
            stock_match
            and _is_for_stock_agent(stock_match.symptom)
            and _has_distinctive_text(stock_match)
            and not (symptom_match and stock_match.symptom.restates)
        ):
            return stock_match
    return symptom_match


def searchable_text(text: str) -> str:
    """Return the part of a message that symptoms are matched against."""
    return join_escaped_lines(text)[:MAX_SEARCHED_LENGTH]


def _is_for_stock_agent(symptom: Symptom) -> bool:
    """Say whether a symptom is built in and specific to one agent.

    A site's symptoms list all their agents explicitly.
    """
    return symptom.breadth == BREADTH_ONE_AGENT and not symptom.is_site_specific


def _has_distinctive_text(symptom_match: FoundSymptom) -> bool:
    """Say whether a symptom matched distinctive text, rather than a common form such as "FILE:LINE: bad"."""
    return any(
        len(anchor) >= _SHORTEST_MATCH and anchor in symptom_match.message for anchor in symptom_match.symptom.anchors
    )


@cached_by_site(256)
def _may_be_copy(agent: str) -> bool:
    """Say whether an OCF agent has no symptoms of its own.

    It may be a renamed copy that keeps the original's messages.
    """
    is_ocf = agent.startswith("ocf:") or ":" not in agent
    return is_ocf and all(symptom.breadth != BREADTH_ONE_AGENT for symptom in applicable_symptoms(agent, None, None))


@cached_by_site(256)  # repeated failures have the same messages
def _find_symptom(
    agent: str | None, messages: tuple[str, ...], operation: str | None, rc: int | None, resource: str | None
) -> FoundSymptom | None:
    candidates = applicable_symptoms(agent, operation, rc) if messages else ()
    all_text = "\n".join(messages)
    hinted = (symptom for symptom in candidates if symptom.has_anchor_in(all_text))
    matches = ((symptom, match) for symptom in hinted if (match := _first_match(symptom, messages)))
    if agent is not None:
        return next((_found_symptom(symptom, match, is_agent_known=True) for symptom, match in matches), None)
    chosen = _choose_for_unknown_agent(
        [(symptom, match) for symptom, match in matches if _may_apply(symptom, match, resource)]
    )
    return _found_symptom(*chosen, is_agent_known=False) if chosen else None


def _may_apply(symptom: Symptom, match: re.Match[str], resource: str | None) -> bool:
    """Say whether a symptom can apply to a resource with an unknown agent.

    A name such as "p_rabbitmq" rules out iSCSI.  A message that several programs write must name the symptom's
    program, or else the resource must.
    """
    named = [stem for stem in _agent_name_stems() if resource and stem in resource.lower()]
    if "ocf:*" not in symptom.agents and (len(match[0]) < _SHORTEST_MATCH or is_generic_match(match)):
        return False
    if symptom.breadth != BREADTH_ONE_AGENT:
        return True
    if _SHARED_WORDS.match(match[0]) and not symptom.is_site_specific:
        return any(stem in f"{resource or ''} {match.string}".lower() for stem in _stems_of(symptom))
    if not named:
        return True
    return any(stem.startswith(name) or name.startswith(stem) for name in named for stem in _stems_of(symptom))


def is_generic_match(match: re.Match[str]) -> bool:
    """Say whether a symptom matched only generic text, such as "Permission denied"."""
    return is_generic_error(match[0]) and not any(match.groupdict().values())


@cached_by_site()
def _agent_name_stems() -> frozenset[str]:
    """Return the first words of the agents' names, without short ones such as "ping" or "ip", which are in other words, too."""
    return frozenset(stem for symptom in symptoms() for stem in _stems_of(symptom) if len(stem) >= _SHORTEST_STEM)


def _stems_of(symptom: Symptom) -> Iterator[str]:
    for agent in symptom.agents:
        if not agent.startswith("stonith:") and (stem := _STEM.match(agent.rpartition(":")[2])):
            yield stem[0].lower()


def _choose_for_unknown_agent(matches: list[tuple[Symptom, re.Match[str]]]) -> tuple[Symptom, re.Match[str]] | None:
    """Choose a symptom for an unknown agent: the only agent-specific match, or else one for all agents or a family."""
    causes = [candidate for candidate in matches if not candidate[0].restates] or matches
    specific = [candidate for candidate in causes if candidate[0].breadth == BREADTH_ONE_AGENT]
    general = [candidate for candidate in causes if "ocf:*" in candidate[0].agents]
    if len(specific) > 1:  # many agents miss a program in the same words; one row may be about that very program
        values = {*values_in(match).values() for _, match in general}
        specific = [candidate for candidate in specific if not values.isdisjoint(candidate[0].anchors)]
    if len(specific) == 1:
        return specific[0]
    for_family = (
        candidate
        for candidate in causes
        if candidate[0].breadth == BREADTH_FAMILY and not candidate[0].agents[0].startswith("stonith:")
    )
    return next(iter(general), None) or next(for_family, None)


@cached_by_site(256)
def applicable_symptoms(agent: str | None, operation: str | None, rc: int | None) -> tuple[Symptom, ...]:
    """Return the rows that can explain a result of an agent; None stands for any."""
    return tuple(symptom for symptom in symptoms() if _applies(symptom, agent, operation, rc))


def _first_match(symptom: Symptom, messages: tuple[str, ...]) -> re.Match[str] | None:
    return next(
        (match for text in messages if (match := symptom.search(text)) and has_usable_values(symptom, match)), None
    )


def _found_symptom(symptom: Symptom, match: re.Match[str], *, is_agent_known: bool) -> FoundSymptom:
    return FoundSymptom(symptom, values_in(match), is_agent_known, match.string)


def values_in(match: re.Match[str]) -> dict[str, str]:
    """Return the named groups of a match, as texts use them."""
    return {
        GROUP_NUMBER.sub("", name): stripped
        for name, value in match.groupdict().items()
        if value and "{" not in value and (stripped := strip_trailing_punctuation(value))
    }


def _applies(symptom: Symptom, agent: str | None, operation: str | None, rc: int | None) -> bool:
    if agent is not None and not any(_matches_agent_pattern(agent, pattern) for pattern in symptom.agents):
        return False
    if symptom.operations and operation is not None and operation not in symptom.operations:
        return False
    return not symptom.rcs or rc is None or rc in symptom.rcs


def _matches_agent_pattern(agent: str, pattern: str) -> bool:
    """Say whether `agent` matches a pattern. For an OCF agent, either may omit the class and provider."""
    if ":" in agent:
        comparable = agent if ":" in pattern else agent.rpartition(":")[2]
        return _matches_glob(comparable, pattern)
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


def fill_sentence(template: str, names: Mapping[str, str]) -> str:
    """Fill in a sentence's placeholders. An unknown one becomes "its NAME"."""
    return Phrase(template, **{name: value for name, value in names.items() if value})


def has_usable_values(symptom: Symptom, match: re.Match[str]) -> bool:
    """Say whether the captured values make sense in the symptom's title.

    "directory '' does not exist" is about a setting that could not be read, not about a directory.
    """
    values = ((GROUP_NUMBER.sub("", name), value) for name, value in match.groupdict().items() if value is not None)
    return symptom.is_site_specific or all(
        _is_usable(symptom, name, value) for name, value in values if name in symptom.title_names
    )


def _is_usable(symptom: Symptom, name: str, value: str) -> bool:
    if not value.strip():
        return f"{{{name}}}" not in symptom.title  # the title has a default for it
    if value in _NULL_POINTERS:
        return False
    return name not in _NODE_PLACEHOLDERS or _NODE_NAME.fullmatch(strip_trailing_punctuation(value)) is not None


def names_other_unit(symptom: Symptom, match: re.Match[str], agent: str | None) -> bool:
    """Say whether a symptom's title would name a different unit than the one that `agent` runs.

    A required unit is accepted if systemd's message names both.
    """
    if agent is None:
        return False
    standard, _, name = agent.partition(":")
    if standard not in SERVICE_CLASSES or symptom.is_site_specific or "unit" not in symptom.title_names:
        return False
    agent_unit = _service_name(name)
    units = (value for group, value in match.groupdict().items() if value and GROUP_NUMBER.sub("", group) == "unit")
    names_agent_unit = f"{agent_unit}.service" in match.string
    return any(
        _service_name(unit) != agent_unit and not (names_agent_unit and f"Unit {unit}" in match[0]) for unit in units
    )


def _service_name(unit: str) -> str:
    """Return the name of a service; Pacemaker completes "name@" with the name of the node."""
    return strip_trailing_punctuation(unit).strip("'\"").removesuffix(".service").partition("@")[0]


@cached_by_site()
def _error_class_symptoms() -> tuple[Symptom, ...]:
    return tuple(symptom for symptom in (*active_site().symptoms, *built_in_symptoms()) if symptom.error_class)


def error_class_symptom(text: str) -> Symptom | None:
    """Return the symptom of the error class that a message explicitly states."""
    return next((symptom for symptom in _error_class_symptoms() if symptom.search(text[:MAX_SEARCHED_LENGTH])), None)


@cached_by_site(1024)
def classify_message(text: str) -> Message:
    """Parse a message, and tag it with each error class that it states or suggests."""
    words = text[:MAX_SEARCHED_LENGTH].replace(" /run/systemd/unit-root/", " /")  # where systemd prepares a sandbox
    symptoms = (
        symptom
        for symptom in _error_class_symptoms()
        if symptom.search(words) or (symptom.similar and re.search(symptom.similar, words.lower()))
    )
    return Message(words, frozenset(Error(symptom.error_class) for symptom in symptoms))


def error_class_regex(error: Error) -> str:
    """Return an expression for the words that suggest a class, in lower case."""
    return "|".join(
        symptom.similar for symptom in built_in_symptoms() if symptom.error_class == error.value and symptom.similar
    )


def subjects_of(message: Message) -> list[str]:
    """Return the objects that an error is about, without the file that merely refers to them."""
    if Error.LOGIN in message.errors:
        return message.accounts
    if Error.IN_USE in message.errors and message.ports:
        return [*map(str, message.ports)]
    if message.errors & NETWORK_ERRORS and Error.LOCKED not in message.errors:  # a locked file is "in use", too
        sockets = (path for path in message.paths if "sock" in path)
        return [*message.hosts, *map(str, (*message.addresses, *message.ports)), *sockets]
    referring_files = {path for path, _ in message.lines}
    others = [
        path
        for path in message.paths
        if path not in referring_files and not is_program_path(path) and not path.startswith("/usr/lib/python")
    ]
    return [*message.libraries, *others, *message.accounts] or message.paths


def placeholder_values_in(text: str) -> dict[str, str]:
    """Return the unambiguous values in a message, keyed by the placeholders of the error classes' texts."""
    message = classify_message(text)
    candidates = {
        "port": [*map(str, message.ports)],
        "address": [*map(str, message.addresses)],
        "name": message.hosts,
        "account": message.accounts,
        "endpoint": [*message.hosts, *map(":".join, _ENDPOINT.findall(message.words))],
        "path": [path for path in subjects_of(message) if path.startswith("/") and not is_program_path(path)],
    }
    return {name: values[0] for name, values in candidates.items() if len(set(values)) == 1}


def fits_any_program(match: FoundSymptom) -> bool:
    """Say whether a row knows nothing of the writer: it is a class of errors, or has an agent's words for a service's."""
    symptom = match.symptom
    if symptom.is_site_specific or not symptom.agents or symptom.breadth != BREADTH_ALL_AGENTS:
        return False
    return bool(symptom.error_class) or match.is_from_service
