r"""Quotes and validates the tokens of the crm shell's syntax, and writes XML for what the syntax cannot express.

    params ip=192.168.200.50 restore_command="cp /arc/%f \"%p\""

crmsh (observed: 4.4) reads back each statement that it is about to print.  Where that would not give the same
configuration, it prints the element itself, so nothing is lost: `xml <rsc_order ... score="0" .../>`.  Here the
exception NotExpressible marks such an element.
"""

import re
from collections.abc import Callable, Iterator
from xml.etree.ElementTree import Element

from ha_report.common.safe_regex import lazy_compile

LINE_CONTINUATION = " \\\n"
COLLECTIVE_RESOURCES = ("group", "clone", "master", "bundle")
RESOURCES = ("primitive", *COLLECTIVE_RESOURCES)
SCORES = {"INFINITY": "inf", "+INFINITY": "+inf", "-INFINITY": "-inf"}
# Attributes with their default values: crmsh omits them, also from XML.
DEFAULTS = {
    "node": {"type": "normal"},
    "rule": {"boolean-op": "and"},
    "expression": {"type": "string"},
    "resource_set": {"sequential": "true", "require-all": "true"},
}

_UNQUOTED_VALUE = lazy_compile(r"[A-Za-z0-9_.-]+")
_UNREADABLE_TEXT = lazy_compile(r"\\\\|\\\"|\\$|[^\x20-\x7e]")  # crmsh misreads it, even between quotes
_WORD = lazy_compile(r"[^\s\"'\\]+", re.ASCII)
_NAME = lazy_compile(r"[^\s\"'\\=$@][^\s\"'\\=]*", re.ASCII)
_IDENTIFIER = lazy_compile(r"[A-Za-z_][A-Za-z0-9_.-]*")
_SCORE = lazy_compile(r"[+-]?(?:INFINITY|[0-9]+)")
_CONTROLS = {code: f"\\{code:03o}" for code in (*range(0x20), 0x7F)}
_CIBADMIN_ESCAPES = str.maketrans(_CONTROLS | {ord("\t"): "    ", ord("\n"): r"\n", ord("\r"): r"\r"})
_ENTITIES = str.maketrans({"&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;"})
_FRAGILE = lazy_compile(r"[^ -~]|[\\']|(?<= ) ")  # crmsh splits even XML into words, and joins them with one blank
_Escape = Callable[[str, int], str]  # of an attribute's text, at a depth


class NotExpressible(Exception):
    """The crm shell's syntax cannot express an element."""


def printable(text: str) -> str:
    """Return an attribute's text on one line, as cibadmin prints it for crmsh.

    cibadmin 2.1.5 stops at the first letter outside ASCII, which can break its XML; this function does not.
    """
    return text if text.isprintable() else text.translate(_CIBADMIN_ESCAPES)


def bare_word(text: str | None) -> str:
    """Return a text that needs no quotes, such as an id.  Raise NotExpressible for any other text."""
    if text is None:
        raise NotExpressible(text)
    escaped = printable(text)
    if not (escaped.isascii() and _WORD.fullmatch(escaped)):
        raise NotExpressible(text)
    return escaped


def identifier(text: str | None) -> str:
    """Return a name that crmsh cannot take for a keyword or option."""
    if text is None or not _IDENTIFIER.fullmatch(text):
        raise NotExpressible(text)
    return text


def word_without_colon(text: str | None) -> str:
    """Return a word before a colon, which must not contain another."""
    escaped = bare_word(text)
    if ":" in escaped:
        raise NotExpressible(text)
    return escaped


def quoted_value(text: str) -> str:
    """Return a text, in quotes if it needs them."""
    if _UNQUOTED_VALUE.fullmatch(text):
        return text
    escaped = printable(text)
    if _UNREADABLE_TEXT.search(escaped):
        raise NotExpressible(text)
    return '"' + escaped.replace('"', r"\"") + '"'


def render_pair(name: str, text: str) -> str:
    """Return `name=value`."""
    if not (name.isascii() and _NAME.fullmatch(name)):
        raise NotExpressible(name)
    return f"{name}={quoted_value(text)}"


def render_attributes(element: Element, *excluded: str) -> list[str]:
    """Return the attributes in their order, without those named in `excluded`."""
    return [render_pair(name, text) for name, text in element.attrib.items() if name not in excluded]


def render_score(text: str | None) -> str:
    """Return a score with its colon."""
    if text is None or not _SCORE.fullmatch(text):
        raise NotExpressible(text)
    return f"{SCORES.get(text, text)}:"


def require_only(element: Element, *allowed: str) -> None:
    """Raise NotExpressible if an element has other attributes than `allowed`."""
    if not element.attrib.keys() <= set(allowed):
        raise NotExpressible(element.tag)


def require_no_children(element: Element) -> None:
    """Raise NotExpressible if an element has children."""
    if len(element):
        raise NotExpressible(element.tag)


def ordered_children(element: Element) -> list[Element]:
    """Return an element's children, the members of a group or clone last, as crmsh prints them."""
    if element.tag in COLLECTIVE_RESOURCES:
        return sorted(element, key=lambda child: child.tag in RESOURCES)
    return list(element)


def description_lines(element: Element) -> list[str]:
    """Return the line of the description, if there is one."""
    text = element.get("description")
    return [] if text is None else [render_pair("description", text)]


def xml_statement(element: Element, *, is_exact: bool = False) -> str:
    """Return the statement that contains an element as XML; with `is_exact`, in a form that crmsh loads unchanged."""
    return "xml " + LINE_CONTINUATION.join(_xml_lines(element, _referenced if is_exact else _escaped))


def _xml_lines(element: Element, escape: _Escape) -> Iterator[str]:
    pending: list[tuple[int, Element | str]] = [(0, element)]  # no recursion, as a file may nest elements deeply
    while pending:
        depth, part = pending.pop()
        indent = "  " * depth
        if isinstance(part, str):
            yield f"{indent}</{part}>"
        elif len(part):
            yield f"{indent}<{_start_tag(part, depth, escape)}>"
            pending.append((depth, part.tag))
            pending.extend((depth + 1, child) for child in reversed(ordered_children(part)))
        else:
            yield f"{indent}<{_start_tag(part, depth, escape)}/>"


def _start_tag(element: Element, depth: int, escape: _Escape) -> str:
    defaults = DEFAULTS.get(element.tag, {})
    kept = ((name, text) for name, text in element.attrib.items() if defaults.get(name) != text)
    return " ".join([element.tag, *(f'{name}="{escape(text, depth)}"' for name, text in kept)])


def _referenced(text: str, _depth: int) -> str:
    """Return an attribute's text with a reference for each character that crmsh would change."""
    return _FRAGILE.sub(lambda character: f"&#{ord(character[0])};", printable(text).translate(_ENTITIES))


def _escaped(text: str, depth: int) -> str:
    """Return an attribute's text in ASCII; crmsh numbers characters in hexadecimal at the top, and in decimal below."""
    escaped = printable(text).translate(_ENTITIES)
    if escaped.isascii():
        return escaped
    form = "&#x{:X};" if depth == 0 else "&#{};"
    return "".join(letter if letter.isascii() else form.format(ord(letter)) for letter in escaped)
