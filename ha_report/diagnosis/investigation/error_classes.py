"""Classifies any program's error message, and extracts the paths, ports and names that the error is about."""

import re

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.nodes.node_paths import is_program_path
from ha_report.knowledge.base import active_site, built_in_symptoms, cached_by_site
from ha_report.knowledge.model import Symptom

_MAX_SEARCHED_LENGTH = 2048  # characters of a message
_ENDPOINT = lazy_compile(r"(?<![\w./-])((?:\d{1,3}\.){3}\d{1,3}|localhost)['\")]?(?::|,? port |, )(\d{2,5})\b")
NETWORK_ERRORS = frozenset({Error.IN_USE, Error.NOT_LOCAL, Error.NO_ANSWER, Error.UNRESOLVED})
CONTENT_ERRORS = (Error.SYNTAX, Error.KEY, Error.UNSET)


@cached_by_site()
def _error_class_symptoms() -> tuple[Symptom, ...]:
    return tuple(symptom for symptom in (*active_site().symptoms, *built_in_symptoms()) if symptom.error_class)


def error_class_symptom(text: str) -> Symptom | None:
    """Return the symptom of the error class that a message explicitly states."""
    return next((symptom for symptom in _error_class_symptoms() if symptom.search(text[:_MAX_SEARCHED_LENGTH])), None)


@cached_by_site(1024)
def classify_message(text: str) -> Message:
    """Parse a message, and tag it with each error class that it states or suggests."""
    words = text[:_MAX_SEARCHED_LENGTH].replace(" /run/systemd/unit-root/", " /")  # where systemd prepares a sandbox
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
    if message.errors & NETWORK_ERRORS:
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
