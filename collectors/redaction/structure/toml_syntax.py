"""The structure of TOML."""

from collections.abc import Iterator

from collectors.redaction.structure.json_syntax import BACKSLASH_ESCAPE, outline_of_data
from collectors.redaction.structure.model import Quoting, Slot, Syntax, is_secret_key
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.toml_files import parse_toml

_TOKEN = lazy_compile(
    rb'(?s)#([^\r\n]*)|"""((?:[^\\]|\\.)*?"{0,2})"""|' + rb"'''(.*?'{0,2})'''|'([^'\n]*)'|" + rb'"((?:[^"\\\n]|\\.)*)"'
    rb"|(?P<bare>(?:\d{4}-\d\d-\d\d (?=\d))?[\w+:.-]+)|(?P<sign>[=,\[\]{}\n])"
)
_PART_OF_DOTTED_KEY = lazy_compile(rb"[^.]+")


def _outline(text: bytes) -> object:
    try:
        return outline_of_data(parse_toml(text.decode()))
    except ValueError, RecursionError:
        return None


def _slots(text: bytes) -> Iterator[Slot]:
    brackets: list[bytes] = []  # the open arrays and inline tables
    is_value = False
    for token in _TOKEN.finditer(text):
        if sign := token["sign"]:
            if sign in b"[{" and is_value:
                brackets.append(sign)
            elif sign in b"]}" and brackets:
                brackets.pop()
            is_value = sign == b"=" or brackets[-1:] == [b"["]
        elif is_value or token[0].startswith(b"#") or is_secret_key(token[0].decode("utf-8", "replace")):
            yield Slot(*token.span(token.lastindex or 0), Quoting.ALWAYS if token["bare"] else Quoting.NEVER)
        elif token["bare"]:
            parts = _PART_OF_DOTTED_KEY.finditer(text, *token.span())
            yield from (Slot(*part.span(), Quoting.ALWAYS, is_name=True) for part in parts)
        else:
            yield Slot(*token.span(token.lastindex or 0), is_name=True)


TOML = Syntax(_outline, _slots, BACKSLASH_ESCAPE)
