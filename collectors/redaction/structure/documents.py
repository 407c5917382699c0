"""Masks a document so that it still parses, with the same elements and keys, and checks that it does.

A bare value such as a number becomes a quoted mask.  Except in XML, a key that looks generated, as in a table of tokens,
is masked like a value.  XML and JSON are recognised by their content, and YAML and TOML by the file's name.
"""

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

from collectors.redaction.detect import MASK, Secret, apply_masks
from collectors.redaction.settings.masking import SERVICE_SETTING
from collectors.redaction.structure.json_syntax import JSON
from collectors.redaction.structure.known_names import is_known_name
from collectors.redaction.structure.model import Quoting, Slot, Syntax
from collectors.redaction.structure.xml_syntax import XML, XML_START
from ha_report.common.safe_regex import lazy_compile
lazy from collectors.redaction.structure.toml_syntax import TOML
lazy from collectors.redaction.structure.yaml_syntax import YAML

MAX_DOCUMENT_BYTES = 16 << 20  # a larger file is masked block by block, as plain text
_MAX_SETTINGS_BYTES = 1 << 18  # of YAML and TOML, whose parsers are slow
_JSON_START = lazy_compile(rb'(?:\xef\xbb\xbf)?\s*(?:\{\s*"|\[\s*[\[{"])')
_SETTINGS_NAME = lazy_compile(r"\.(ya?ml|toml)(?:\.(?:gz|bz2|xz|zst))?$")
_PLAIN_NAME = lazy_compile(rb"[\w.-]*")
_UP_TO_VALUE = lazy_compile(rb'<\w[\w-]*(?: [\w-]+="[^"]*")* [\w-]+="[^"]*')
_PLAIN_VALUE = lazy_compile(rb'"[^"<>&\x00-\x1f\x7f-\xff]*"')
_MAX_NAME_BYTES, _MAX_TAG_BYTES = 200, 2000
_UTF_8_CHARACTER = rb"[\xc0-\xff][\x80-\xbf]{1,3}"


class MaskedText(NamedTuple):
    """The result of masking."""

    text: bytes
    is_damaged: bool = False  # it was a document, and has lost its structure


def may_be_document(head: bytes) -> bool:
    """Return whether a file begins like XML or JSON, and so should be masked in one piece."""
    return bool(XML_START.match(head) or _JSON_START.match(head))


def mask_document(name: str, text: bytes, secrets: Sequence[Secret], counts: Counter[str]) -> MaskedText:
    """Mask the `secrets` of a text from the file `name`; a document, or a line of JSON, keeps its structure."""
    if not secrets:
        return MaskedText(text)
    if text.startswith(b"<cib ") and all(_is_plain_value(text, secret) for secret in secrets):
        return MaskedText(apply_masks(text, secrets, counts))  # parsing it twice would take ten times as long
    for syntax in _possible_syntaxes(name, text):
        if (outline := syntax.outline(text)) is not None:
            masked = apply_masks(text, _fitted(syntax, text, secrets), counts)
            return MaskedText(masked, is_damaged=syntax.outline(masked) != outline)
    return MaskedText(apply_masks(text, [*_fitted_to_json_lines(text, secrets)], counts))


def _is_plain_value(text: bytes, secret: Secret) -> bool:
    """Say whether `secret` lies in an attribute's value that has no escapes, so that a mask cannot damage the XML `text`."""
    quote = text.rfind(b'"', max(0, secret.begin - _MAX_TAG_BYTES), secret.begin)
    value = _PLAIN_VALUE.match(text, quote) if quote >= 0 else None
    if value is None or value.end() <= secret.end or not _is_in_attribute(text, secret.begin):
        return False
    return bool(text[secret.begin : secret.end].strip()) and _PLAIN_VALUE.fullmatch(b'"%b"' % secret.mask) is not None


def outside_markup(text: bytes, names: Iterable[tuple[int, int, bytes]]) -> list[tuple[int, int, bytes]]:
    """Drop the plain words that are names of XML's elements and attributes; a user may be called "epoch"."""
    spans = [*names]
    may_hit_markup = may_be_document(text) and any(
        text[begin:end].isalpha() and not _is_in_attribute(text, begin) for begin, end, _ in spans
    )
    slots = _xml_value_spans(text) if may_hit_markup else None
    if slots is None:
        return spans
    slot_ends = [slot.end for slot in slots]
    kept = []
    for begin, end, pseudonym in spans:
        slot = slots[bisect_right(slot_ends, begin)]  # the first that ends after the name begins
        is_in_slot = slot.begin <= begin
        if is_in_slot or not text[begin:end].isalpha():
            kept.append((begin, end, pseudonym))
    return kept


def _is_in_attribute(text: bytes, offset: int) -> bool:
    """Return whether an offset is plainly in a value, as most names are; the document then need not be parsed."""
    tag = text.rfind(b"<", max(0, offset - _MAX_TAG_BYTES), offset)
    return tag >= 0 and _UP_TO_VALUE.fullmatch(text, tag, offset) is not None


def _xml_value_spans(text: bytes) -> list[Slot] | None:
    """Return the parts of an XML document that may change, in order; None for any other text."""
    is_xml = XML_START.match(text) and XML.outline(text) is not None
    return [*XML.slots(text)] if is_xml else None


def _possible_syntaxes(name: str, text: bytes) -> Iterator[Syntax]:
    if XML_START.match(text):
        yield XML
    elif _JSON_START.match(text):
        yield JSON
    if len(text) <= _MAX_SETTINGS_BYTES and (ending := _SETTINGS_NAME.search(name)):
        if ending[1] == "toml":
            yield TOML
        else:
            yield YAML


def _fitted_to_json_lines(text: bytes, secrets: Sequence[Secret]) -> Iterator[Secret]:
    """Yield the secrets, of which those within a line of JSON are fitted to its values."""
    if not text.startswith(b'{"') and b'\n{"' not in text:
        yield from secrets
        return
    line_starts = [0, *(newline.end() for newline in re.finditer(b"\n", text)), len(text) + 1]
    for line_number, group in groupby(sorted(secrets), lambda secret: bisect_right(line_starts, secret.begin)):
        in_line = list(group)
        begin, end = line_starts[line_number - 1], line_starts[line_number]
        line = text[begin:end]
        if line.startswith(b'{"') and all(secret.end < end for secret in in_line) and JSON.outline(line) is not None:
            relative_to_line = [secret.moved(-begin) for secret in in_line]
            for part in _fitted(JSON, line, relative_to_line):
                yield part.moved(begin)
        else:
            yield from in_line


def _fitted(syntax: Syntax, text: bytes, secrets: Sequence[Secret]) -> list[Secret]:
    """Return the parts of the secrets that lie in the slots of a document: its values, comments and keys.

    A part grows to its whole slot if the mask needs quotes, and otherwise so that it splits no escape or character.
    """
    slots = list(syntax.slots(text))
    units = _Units(re.compile(syntax.escape + b"|" + _UTF_8_CHARACTER, re.DOTALL), text, {})
    parts = []
    for secret in secrets:
        index = bisect_right(slots, secret.begin, key=attrgetter("end"))
        while index < len(slots) and slots[index].begin < secret.end:
            slot = slots[index]
            index += 1
            if slot.is_name and not _is_secret_of_key(text, secret, slot):
                continue
            begin, end = max(secret.begin, slot.begin), min(secret.end, slot.end)
            needs_quotes = slot.quoting is Quoting.ALWAYS or (slot.quoting is Quoting.AT_START and begin == slot.begin)
            if needs_quotes:
                quoted_mask = b'"%b"' % (secret.mask or MASK)
                parts.append(secret._replace(begin=slot.begin, end=slot.end, mask=quoted_mask))
            elif text[begin:end].strip():
                begin, _ = units.around(slot, begin)
                _, end = units.around(slot, end)
                parts.append(secret._replace(begin=begin, end=end))
    return parts


def _is_secret_of_key(text: bytes, secret: Secret, key: Slot) -> bool:
    """Return whether a key has to be masked for a secret.

    It stays if the secret only reaches into it, is a setting that is masked by default, or is merely a known name.
    """
    if secret.begin < key.begin or secret.name == SERVICE_SETTING:
        return False
    if key.end - key.begin > _MAX_NAME_BYTES:
        return True
    name = text[key.begin : key.end]
    if not _PLAIN_NAME.fullmatch(name):  # a URL or a command, for example
        has_label = secret.context_begin < secret.begin
        return has_label or not is_known_name(text[secret.begin : secret.end])
    return secret.end <= key.end and not is_known_name(name) and not is_known_name(text[secret.begin : secret.end])


class _Units(NamedTuple):
    """Finds the escapes and the characters of several bytes in a text."""

    pattern: re.Pattern[bytes]
    text: bytes
    by_slot: dict[Slot, list[tuple[int, int]]]

    def around(self, slot: Slot, offset: int) -> tuple[int, int]:
        """Return the span of the unit that `offset` would split; an empty span if there is none."""
        if slot not in self.by_slot:
            self.by_slot[slot] = [unit.span() for unit in self.pattern.finditer(self.text, slot.begin, slot.end)]
        spans = self.by_slot[slot]
        index = bisect_right(spans, (offset, 0)) - 1
        return spans[index] if index >= 0 and offset < spans[index][1] else (offset, offset)
