"""The structure of YAML, from the tokens of PyYAML."""

from collections import deque
from collections.abc import Iterator
from itertools import pairwise

import yaml

from collectors.redaction.structure.json_syntax import BACKSLASH_ESCAPE
from collectors.redaction.structure.model import Key, Quoting, Slot, Syntax, is_secret_key
from ha_report.common.safe_regex import lazy_compile

_AS_ASCII = bytes.maketrans(bytes(range(0x80, 0x100)), b"_" * 0x80)  # so that offsets are those of bytes
_COMMENT = lazy_compile(rb"#([^\r\n]*)")
_LINE = lazy_compile(rb"\S(?:[^\r\n]*\S)?")


def _as_ascii(text: bytes) -> str:
    return text.replace(b"\xef\xbb\xbf", b"  \n", 1).translate(_AS_ASCII).decode()


def _tokens(text: bytes) -> Iterator[tuple[yaml.Token, yaml.Token]]:
    """Yield each token with the one before it."""
    return pairwise(yaml.scan(_as_ascii(text), yaml.SafeLoader))


def _outline(text: bytes) -> list[object] | None:
    try:
        deque(yaml.parse(_as_ascii(text), yaml.SafeLoader), maxlen=0)
        return [Key(token.value) if _is_key(before, token) else type(token) for before, token in _tokens(text)]
    except yaml.YAMLError:
        return None


def _is_key(before: yaml.Token, token: yaml.Token) -> bool:
    return isinstance(before, yaml.KeyToken) and isinstance(token, yaml.ScalarToken)


def _slots(text: bytes) -> Iterator[Slot]:
    for before, token in _tokens(text):
        begin, end = token.start_mark.index, token.end_mark.index
        yield from (Slot(*comment.span(1)) for comment in _COMMENT.finditer(text, before.end_mark.index, begin))
        if not isinstance(token, yaml.ScalarToken):
            continue
        is_name = _is_key(before, token) and not is_secret_key(token.value)
        if token.plain:
            yield Slot(begin, end, Quoting.ALWAYS if b"\n" in text[begin:end] else Quoting.AT_START, is_name)
        elif token.style in "|>":
            header, *lines = _LINE.finditer(text, begin, end)
            yield from (Slot(*comment.span(1)) for comment in _COMMENT.finditer(text, *header.span()))
            yield from (Slot(*line.span(), is_name=is_name) for line in lines)
        else:
            yield from (Slot(*line.span(), is_name=is_name) for line in _LINE.finditer(text, begin + 1, end - 1))


YAML = Syntax(_outline, _slots, BACKSLASH_ESCAPE + rb"|''")
