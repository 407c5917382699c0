"""The structure of XML.  Source: Extensible Markup Language (XML) 1.0, sections 2.4 to 2.8, 3.1 and 4.1."""

from collections.abc import Iterator
from xml.parsers import expat

from collectors.redaction.structure.model import Slot, Syntax
from ha_report.common.safe_regex import lazy_compile

XML_START = lazy_compile(rb"(?:\xef\xbb\xbf)?\s*<[?!A-Za-z_]")
_MARKUP = lazy_compile(
    rb"(?s)<!--(?P<comment>.*?)(?:-->|\Z)|<!\[CDATA\[(?P<data>.*?)(?:\]\]>|\Z)|<\?xml\s[^>]*>|<\?[^\s?]*(?P<instruction>.*?)(?:\?>|\Z)"
    rb"""|<(?P<tag>(?:[^>"']+|"[^"]*"?|'[^']*'?)*)>?"""
)
_ATTRIBUTE_VALUE = lazy_compile(rb""""([^"]*)"?|'([^']*)'?""")


class _HasEntities(ValueError):
    """The document declares entities, which can make it grow without end."""


def _refuse_entity(*_declaration: object) -> None:
    raise _HasEntities


def new_parser(encoding: str | None = None) -> expat.XMLParserType:
    """Return a parser that raises ValueError where an entity is declared."""
    parser = expat.ParserCreate(encoding)
    parser.EntityDeclHandler = _refuse_entity
    return parser


def _outline(text: bytes) -> list[object] | None:
    """Return the tags with the names of their attributes; a document that is cut short counts as far as it goes."""
    tags: list[object] = []
    parser = new_parser()
    parser.StartElementHandler = lambda tag, attributes: tags.append((tag, *attributes))
    parser.EndElementHandler = tags.append
    try:
        parser.Parse(text, False)
    except expat.ExpatError, ValueError, LookupError:
        return None
    return tags or None


def _slots(text: bytes) -> Iterator[Slot]:
    previous_end = None
    for markup in _MARKUP.finditer(text):
        if previous_end is not None:
            yield Slot(previous_end, markup.start())
        if markup.lastgroup == "tag":
            values = _ATTRIBUTE_VALUE.finditer(text, *markup.span("tag"))
            yield from (Slot(*value.span(value.lastindex or 0)) for value in values)
        elif markup.lastgroup:
            yield Slot(*markup.span(markup.lastgroup))
        previous_end = markup.end()
    yield Slot(previous_end or 0, len(text))


XML = Syntax(_outline, _slots, rb"&#?\w{1,32};")
