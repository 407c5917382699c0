"""The structure of JSON.  Source: RFC 8259."""

import json
from collections.abc import Iterator

from collectors.redaction.structure.model import Key, Quoting, Slot, Syntax, is_secret_key
from ha_report.common.safe_regex import lazy_compile

BACKSLASH_ESCAPE = rb"\\(?:x[0-9A-Fa-f]{2}|u[0-9A-Fa-f]{4}|U[0-9A-Fa-f]{8}|.)"
_TOKEN = lazy_compile(rb'"(?P<string>[^"\\]*(?:\\.[^"\\]*)*)"(?P<colon>\s*:)?|(?P<bare>[\w+.-]+)')


def outline_of_data(value: object) -> object:
    """Return parsed data without its values."""
    if isinstance(value, dict):
        value = tuple(value.items())
    if isinstance(value, tuple):
        return tuple((Key(key), outline_of_data(member)) for key, member in value)
    return [*map(outline_of_data, value)] if isinstance(value, list) else ""


def _outline(text: bytes) -> object:
    try:
        return outline_of_data(json.loads(text, object_pairs_hook=tuple))
    except ValueError, RecursionError:
        return None


def _slots(text: bytes) -> Iterator[Slot]:
    for token in _TOKEN.finditer(text):
        if token["bare"]:
            yield Slot(*token.span(), Quoting.ALWAYS)
        else:
            is_name = bool(token["colon"]) and not is_secret_key(token["string"].decode("utf-8", "replace"))
            yield Slot(*token.span("string"), is_name=is_name)


JSON = Syntax(_outline, _slots, BACKSLASH_ESCAPE)
