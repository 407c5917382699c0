"""Classifies any program's error message, and extracts the paths, ports and names that the error is about."""

import re

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.nodes.node_paths import is_program
from ha_report.knowledge.base import active_site, built_in_symptoms, cached_by_site
from ha_report.knowledge.model import Symptom

_MAX_SEARCHED_LENGTH = 2048  # characters of a message
_ENDPOINT = lazy_compile(r"(?<![\w./-])((?:\d{1,3}\.){3}\d{1,3}|localhost)['\")]?(?::|,? port |, )(\d{2,5})\b")
NETWORK_ERRORS = frozenset({Error.IN_USE, Error.NOT_LOCAL, Error.NO_ANSWER, Error.UNRESOLVED})
CONTENT_ERRORS = (Error.SYNTAX, Error.KEY, Error.UNSET)


@cached_by_site()
def _class_rows() -> tuple[Symptom, ...]:
    return tuple(row for row in (*active_site().symptoms, *built_in_symptoms()) if row.error_class)


def class_row(text: str) -> Symptom | None:
    """Return the symptom of the error class that a message explicitly states."""
    return next((row for row in _class_rows() if row.search(text[:_MAX_SEARCHED_LENGTH])), None)


@cached_by_site(1024)
def classified(text: str) -> Message:
    """Parse a message, and tag it with each error class that it states or suggests."""
    words = text[:_MAX_SEARCHED_LENGTH].replace(" /run/systemd/unit-root/", " /")  # where systemd prepares a sandbox
    rows = (
        row for row in _class_rows() if row.search(words) or (row.similar and re.search(row.similar, words.lower()))
    )
    return Message(words, frozenset(Error(row.error_class) for row in rows))


def words_of_class(error: Error) -> str:
    """Return an expression for the words that suggest a class, in lower case."""
    return "|".join(row.similar for row in built_in_symptoms() if row.error_class == error.value and row.similar)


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
        if path not in referring_files and not is_program(path) and not path.startswith("/usr/lib/python")
    ]
    return [*message.libraries, *others, *message.accounts] or message.paths


def values_of(text: str) -> dict[str, str]:
    """Return the unambiguous values in a message, keyed by the placeholders of the error classes' texts."""
    message = classified(text)
    candidates = {
        "port": [*map(str, message.ports)],
        "address": [*map(str, message.addresses)],
        "name": message.hosts,
        "account": message.accounts,
        "endpoint": [*message.hosts, *map(":".join, _ENDPOINT.findall(message.words))],
        "path": [path for path in subjects_of(message) if path.startswith("/") and not is_program(path)],
    }
    return {name: values[0] for name, values in candidates.items() if len(set(values)) == 1}
