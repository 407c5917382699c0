"""Finds and replaces the texts in plain data: rows, data classes, collections and phrases of any shape.

A long sequence of rows is handled column by column, since a report may have thousands of them.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import fields, is_dataclass, replace
from datetime import tzinfo
from enum import Enum
from functools import cache, partial
from itertools import chain, compress, islice
from operator import attrgetter, is_, is_not, itemgetter
from types import NoneType
from typing import Any, cast

from ha_report.cluster.model.configuration import Description
from ha_report.cluster.model.core import Evidence
from ha_report.common.times import TimeWord
from ha_report.common.translation import Phrase, with_words, words_in
from ha_report.knowledge.actions import Action
from ha_report.masking.secret_blanks import with_secret_as_blank
from ha_report.results.command import Command
from parsers.text.xml_tree import XmlElement


class TextKind(Enum):
    """The role of a text, derived from the name of its field."""

    LINE = "a whole line of a file"
    QUOTE = "a message or a value from a file"
    COMMAND = "a command to paste"
    SOURCE = "what the user gave to be read"
    VERSION = "a version, which may look like an address"
    DESCRIPTION = "the description of a resource"
    KEYWORD = "a word of ha-report that outputs compare or look up, whatever a password or a host is called"
    OTHER = "a name, or words in a sentence"


KEYWORD_FIELDS = (
    "kind severity confidence rule symptom state trouble role roles format effect level references tool".split()
)
TEXT_KIND_BY_FIELD = {
    **dict.fromkeys(KEYWORD_FIELDS, TextKind.KEYWORD),
    **dict.fromkeys(("text", "reason", "exit_reason", "exit_reasons", "value", "before", "after"), TextKind.QUOTE),
    **dict.fromkeys(("source", "sources"), TextKind.SOURCE),
    **dict.fromkeys(("version", "versions"), TextKind.VERSION),
}
_TEXT_KIND_BY_RECORD: dict[tuple[type, str], TextKind] = {
    (Command, "text"): TextKind.COMMAND,
    (Command, "blanks"): TextKind.COMMAND,
    (Action, "name"): TextKind.QUOTE,
}
VALUE_FIELDS = ("value", "before", "after")  # fields that hold the value belonging to their record's `name`
OUR_PACKAGES = ("ha_report.", "parsers.", "reports.", "collectors.")

Texts = dict[TextKind, list[bytes]]
_FieldPath = tuple[str, ...]  # the names of the fields that lead to a value
Replacements = Mapping[TextKind, Mapping[str, str]]


class TextWalker:
    """Traverses nested data: `collect` notes all texts, and `replaced` returns to the fields whose texts change."""

    def __init__(self) -> None:
        self.texts: dict[TextKind, dict[str, None]] = defaultdict(dict)  # in the order in which they were met
        self.lines: set[Evidence] = set()
        self.named: set[tuple[str, str]] = set()  # name and value
        self._path: _FieldPath = ()
        self._found_at: dict[_FieldPath, set[object]] = defaultdict(set)  # texts, and pairs of name and value
        self._unchanged: set[_FieldPath] = set()
        self._new_texts: Replacements = {}
        self._new_values: Mapping[tuple[str, str], str] = {}
        self._replaced_rows: dict[int, Any] = {}  # new rows, by the identity of the original
        self._originals: list[Any] = []  # kept alive, so that no other row gets that identity

    def collect(self, data: object) -> None:
        """Note the texts of `data`."""
        self._walk_column([data], TextKind.OTHER)

    def replaced[T](self, data: T, texts: Replacements, values: Mapping[tuple[str, str], str]) -> T:
        """Return the collected `data` with replacements; unchanged objects keep their identity, and shared rows stay shared.

        `values` maps (name, value) to a replacement that applies only in records with that name.
        """
        self._new_texts, self._new_values = texts, values
        old = {*values, *chain.from_iterable(texts.values())}
        self._unchanged = set(self._found_at)
        for path, found in self._found_at.items():
            if not old.isdisjoint(found):
                self._unchanged -= {path[:length] for length in range(len(path) + 1)}
        result: T = self._walk_column([data], TextKind.OTHER)[0]
        return result

    def _walk_column(self, values: Sequence[Any], text_kind: TextKind) -> Sequence[Any]:
        """Process a column of values; return the same sequence object if nothing is replaced."""
        kinds = set(map(type, values))
        if len(kinds) == 1:
            return self._walk_typed_column(type(values[0]), values, text_kind)
        if kinds == {str, NoneType}:
            return self._walk_strings(values, text_kind)
        if not any(map(_may_hold_text, kinds)):
            return values
        result = values
        for kind in filter(_may_hold_text, dict.fromkeys(map(type, values))):
            old = [value for value in values if type(value) is kind]
            if (new := self._walk_typed_column(kind, old, text_kind)) is not old:
                rebuilt = iter(new)
                result = [next(rebuilt) if type(was) is kind else now for was, now in zip(values, result, strict=True)]
        return result

    def _walk_typed_column(self, kind: type, values: Sequence[Any], text_kind: TextKind) -> Sequence[Any]:
        if kind is str:
            return self._walk_strings(values, text_kind)
        if not _may_hold_text(kind):
            return values
        if kind is Phrase and self._walk_column(words := words_in(_each_once(values)), TextKind.OTHER) is words:
            return values
        if issubclass(kind, str):
            return _original_if_unchanged(values, [self._walk_str_subclass(value, text_kind) for value in values])
        if hasattr(kind, "_fields") or is_dataclass(kind):
            return self._walk_rows(kind, values)
        if issubclass(kind, Mapping):
            return self._walk_mappings(values, text_kind)
        if kind in (tuple, list, set, frozenset):
            return self._walk_collections(kind, values, text_kind)
        raise TypeError(f"{kind.__qualname__} is no plain data, so its texts cannot be masked")

    def _walk_strings(self, texts: Sequence[Any], text_kind: TextKind) -> Sequence[Any]:
        """Note and replace texts; some may be None."""
        if text_kind is TextKind.KEYWORD:
            return texts
        distinct = dict.fromkeys(texts)
        distinct.pop(None, None)
        self.texts[text_kind].update(distinct)
        self._found_at[self._path].update(distinct)
        new = self._new_texts.get(text_kind)
        if not new or not any(map(new.__contains__, distinct)):
            return texts
        return [*map(new.get, texts, texts, strict=False)]

    def _walk_str_subclass(self, text: str, text_kind: TextKind) -> str:
        """Process a subclass of str: the arguments of a Phrase, or the text and attributes of another."""
        if isinstance(text, Phrase):
            return with_words(text, self._walk_word)
        if isinstance(text, Description):
            text_kind = TextKind.DESCRIPTION
        names = [*getattr(kind, "__slots__", ()) for kind in type(text).__mro__]
        old = [str.__str__(text), *(getattr(text, name) for name in names)]
        new = [self._walk_strings(old[:1], text_kind)[0], *map(self._walk_value, names, old[1:], strict=False)]
        if all(map(is_, old, new, strict=False)):
            return text
        rebuilt = str.__new__(type(text), new[0])
        for name, value in zip(names, new[1:], strict=True):
            setattr(rebuilt, name, value)
        return rebuilt

    def _walk_word(self, word: str) -> str:
        if type(word) is not str:
            return cast("str", self._walk_column([word], TextKind.OTHER)[0])
        self.texts[TextKind.OTHER][word] = None
        self._found_at[self._path].add(word)
        return self._new_texts.get(TextKind.OTHER, {}).get(word, word)

    def _walk_value(self, name: str, value: Any) -> Any:
        return self._walk_field(name, [value])[0]

    def _walk_field(self, name: str, values: Sequence[Any], text_kind: TextKind | None = None) -> Sequence[Any]:
        outer, path = self._path, (*self._path, name)
        if path in self._unchanged:
            return values
        self._path = path
        self._found_at.setdefault(path, set())
        result = self._walk_column(values, text_kind or TEXT_KIND_BY_FIELD.get(name, TextKind.OTHER))
        self._path = outer
        return result

    def _walk_rows(self, kind: Any, rows: Sequence[Any]) -> Sequence[Any]:
        """Process records; a repeated record gets one shared replacement, since pages refer to findings by identity."""
        if all(map(self._replaced_rows.__contains__, map(id, rows))):
            return [*map(self._replaced_rows.__getitem__, map(id, rows))]
        distinct = _each_once(rows)
        old = _columns_of(kind, distinct)
        new = self._walk_columns(kind, distinct, old)
        changed = [map(is_not, old[name], new[name], strict=False) for name in old if new[name] is not old[name]]
        if not changed:
            return rows
        flags = [*map(any, zip(*changed, strict=True))]
        originals, values = [*compress(distinct, flags)], compress(zip(*new.values(), strict=True), flags)
        if issubclass(kind, tuple):
            rebuilt: Iterable[Any] = map(partial(tuple.__new__, kind), values)
        else:
            rebuilt = (
                replace(row, **dict(zip(new, now, strict=True))) for row, now in zip(originals, values, strict=True)
            )
        if kind is Command:
            rebuilt = map(with_secret_as_blank, originals, rebuilt, strict=False)
        self._originals += originals
        for row, replacement in zip(originals, rebuilt, strict=True):
            self._replaced_rows.setdefault(id(row), replacement)
        return [*map(self._replaced_rows.get, map(id, rows), rows, strict=False)]

    def _walk_columns(
        self, kind: type, rows: Sequence[Any], old: Mapping[str, Sequence[Any]]
    ) -> dict[str, Sequence[Any]]:
        if kind is Evidence:
            self.lines.update(rows)
            return {
                name: self._walk_column(values, TextKind.LINE if name == "text" else TextKind.OTHER)
                for name, values in old.items()
            }
        named = {
            name: self._walk_named_values(old["name"], old[name])
            for name in VALUE_FIELDS
            if name in old and "name" in old
        }
        return {
            name: self._walk_field(name, named.get(name, values), _TEXT_KIND_BY_RECORD.get((kind, name)))
            for name, values in old.items()
        }

    def _walk_named_values(self, names: Sequence[Any], values: Sequence[Any]) -> Sequence[Any]:
        pairs = [
            pair if all(isinstance(text, str) for text in pair) else None for pair in zip(names, values, strict=True)
        ]
        self.named.update(filter(None, pairs))
        self._found_at[self._path].update(pairs)
        new = [self._new_values.get(pair, value) if pair else value for pair, value in zip(pairs, values, strict=True)]
        return _original_if_unchanged(values, new)

    def _walk_collections(self, kind: type, collections: Sequence[Any], text_kind: TextKind) -> Sequence[Any]:
        distinct = _each_once(collections)  # a thousand steps may share one list of a thousand resources
        is_column = kind is tuple and len(distinct) == 1
        old = distinct[0] if is_column else list(chain.from_iterable(distinct))
        if (new := self._walk_column(old, text_kind)) is old:
            return collections
        members = iter(new)
        parts = ((collection, list(islice(members, len(collection)))) for collection in distinct)
        changed = {
            id(collection): kind(part)
            for collection, part in parts
            if not all(map(is_, collection, part, strict=False))
        }
        return [changed.get(id(collection), collection) for collection in collections]

    def _walk_mappings(self, mappings: Sequence[Mapping[Any, Any]], text_kind: TextKind) -> Sequence[Any]:
        old = [tuple(mapping.items()) for mapping in mappings]
        new = self._walk_collections(tuple, old, text_kind)
        both = zip(mappings, old, new, strict=True)
        if new is old:
            return mappings
        return [mapping if now is was else dict(now) for mapping, was, now in both]


def encoded(text: str) -> bytes:
    """Encode a text as UTF-8, including lone surrogates; the redaction patterns work on bytes."""
    return text.encode("utf-8", "surrogatepass")


def _each_once[T](values: Sequence[T]) -> list[T]:
    """Drop repeats of the same object: the tabs of many incidents may share one large finding."""
    return [*dict(zip(map(id, values), values, strict=True)).values()]


def _columns_of(kind: Any, rows: Sequence[Any]) -> dict[str, Sequence[Any]]:
    if issubclass(kind, tuple):
        return {name: [*map(itemgetter(number), rows)] for number, name in enumerate(kind._fields)}
    return {field.name: [*map(attrgetter(field.name), rows)] for field in fields(kind) if field.init}


def _original_if_unchanged(old: Sequence[Any], new: Sequence[Any]) -> Sequence[Any]:
    return old if all(map(is_, old, new, strict=False)) else new


@cache
def _may_hold_text(kind: type) -> bool:
    """Return whether values of a type are traversed; numbers, times and third-party objects are not."""
    if issubclass(kind, (Enum, TimeWord, tzinfo)):
        return False
    if kind is XmlElement:  # a value from a CIB refers to its element, which no output shows
        return False
    return issubclass(kind, (str, tuple, list, set, frozenset, Mapping)) or kind.__module__.startswith(OUR_PACKAGES)
