"""Sorts a message of any program into the classes of errors, and finds the things that such an error is about."""

import re

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.lines.named_things import Error, Message
from ha_report.incident.nodes.node_paths import is_program
from ha_report.knowledge.base import built_in_symptoms, cached_by_site, site
from ha_report.knowledge.model import Symptom

_SEARCHED = 2048  # characters of a message
_ENDPOINT = lazy_compile(r"(?<![\w./-])((?:\d{1,3}\.){3}\d{1,3}|localhost)['\")]?(?::|,? port |, )(\d{2,5})\b")
OF_NETWORK = frozenset({Error.IN_USE, Error.NOT_LOCAL, Error.NO_ANSWER, Error.UNRESOLVED})
OF_CONTENT = (Error.SYNTAX, Error.KEY, Error.UNSET)


@cached_by_site()
def _class_rows() -> tuple[Symptom, ...]:
    return tuple(row for row in (*site().symptoms, *built_in_symptoms()) if row.error_class)


def class_row(text: str) -> Symptom | None:
    """Return the row of the class that a message states in so many words."""
    return next((row for row in _class_rows() if row.search(text[:_SEARCHED])), None)


@cached_by_site(1024)
def classified(text: str) -> Message:
    """Return a message with each class that it states or suggests."""
    words = text[:_SEARCHED].replace(" /run/systemd/unit-root/", " /")  # where systemd prepares a sandbox
    rows = (
        row for row in _class_rows() if row.search(words) or (row.similar and re.search(row.similar, words.lower()))
    )
    return Message(words, frozenset(Error(row.error_class) for row in rows))


def words_of_class(error: Error) -> str:
    """Return an expression for the words that suggest a class, in lower case."""
    return "|".join(row.similar for row in built_in_symptoms() if row.error_class == error.value and row.similar)


def subjects_of(message: Message) -> list[str]:
    """Return what an error is about.  A message may also name the file that asked for that thing, which is not at fault."""
    if Error.LOGIN in message.errors:
        return message.accounts
    if Error.IN_USE in message.errors and message.ports:
        return [*map(str, message.ports)]
    if message.errors & OF_NETWORK:
        sockets = (path for path in message.paths if "sock" in path)
        return [*message.hosts, *map(str, (*message.addresses, *message.ports)), *sockets]
    places = {path for path, _ in message.lines}
    others = [
        path
        for path in message.paths
        if path not in places and not is_program(path) and not path.startswith("/usr/lib/python")
    ]
    return [*message.libraries, *others, *message.accounts] or message.paths


def values_of(text: str) -> dict[str, str]:
    """Return the things in a message by the names that the texts of a class have for them."""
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
