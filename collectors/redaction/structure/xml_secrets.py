"""Finds the secrets of an XML document with a parser, by element and attribute, whatever their layout and order."""

from collections.abc import Callable
from contextlib import suppress
from functools import cache
from xml.parsers import expat

from collectors.redaction.detect import Secret
from collectors.redaction.structure.xml_syntax import XML_START, new_parser
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.secret_names import is_secret_parameter

# expat gives only the offset of a tag.  It has checked the tag, so these cannot be misled.
_TAG_NAME = lazy_compile(rb"<[^\s/>]+")
_ATTRIBUTE = lazy_compile(rb"""\s+([^\s=/>]+)\s*=\s*(?:"([^"]*)"|'([^']*)')""")
_CUT_BEFORE_NAME = lazy_compile(rb'<nvpair(?: id="[^"]*")? value="([^"]+)(?:"(?![^>]{0,400}name="[^"]*")[^>]{0,400})?')
_NAMING_ATTRIBUTES = ("name", "key", "attribute")  # they say what the element's `value` or text is


def xml_secrets(text: bytes, is_secret_name: Callable[[bytes], bool]) -> list[Secret]:
    """Return the secrets of a document, up to any damage; none for other texts."""
    if not XML_START.match(text):
        return []
    start = text.index(b"<")
    reader = _Reader(text[start:], is_secret_name)
    with suppress(expat.ExpatError, ValueError):
        reader.parser.Parse(reader.text, False)
    del reader.parser  # its handlers refer to the reader, and that cycle would keep the text in memory
    reader.note_referenced_values()
    secrets = [secret.moved(start) for secret in reader.secrets]
    if cut := _CUT_BEFORE_NAME.fullmatch(text, text.rindex(b"<")):
        secrets.append(
            Secret(*cut.span(1), "a value without its name", masks_everywhere=False, context_begin=cut.start())
        )
    return secrets


class _Reader:
    """Notes the secrets while the parser runs."""

    def __init__(self, text: bytes, is_secret_name: Callable[[bytes], bool]) -> None:
        self.text = text
        self.secrets: list[Secret] = []
        self.parser = new_parser("iso-8859-1")  # in which every byte is a character
        self.parser.StartElementHandler = self._start
        self.parser.EndElementHandler = self._end
        self._is_secret = cache(lambda name: is_secret_name(name.encode()))
        self._harmless: set[str | None] = set()  # names of tags, attributes and settings
        self._open_secret: tuple[str, int] | None = None  # the name of an element, and where its text begins
        self._pair_offsets: dict[str | None, int] = {}  # by id
        self._references: dict[str, str] = {}  # the id of a pair, and the secret name that another gives to its value

    def note_referenced_values(self) -> None:
        """Note the values to which `<nvpair id-ref="ID" name="passwd"/>` refers, before or after it."""
        for pair, name in self._references.items():
            if pair in self._pair_offsets:
                self._note_attributes(self._pair_offsets[pair], {"value": name})

    def _start(self, tag: str, attributes: dict[str, str]) -> None:
        self._open_secret = None
        if tag == "nvpair":
            self._pair_offsets[attributes.get("id")] = self.parser.CurrentByteIndex
        words = (tag, *attributes, *map(attributes.get, _NAMING_ATTRIBUTES))
        if self._harmless.issuperset(words):
            return
        names = {key: key for key in filter(self._is_secret, attributes)}
        labels = (*filter(None, map(attributes.get, _NAMING_ATTRIBUTES)), tag)
        label = next(filter(self._is_secret, labels), None)
        if label:
            names["value"] = label
        if not names:
            self._harmless.update(words)
            return
        end = self._note_attributes(self.parser.CurrentByteIndex, names)
        if label and end:
            self._open_secret = label, self.text.index(b">", end) + 1
        if label and "id-ref" in attributes:
            self._references[attributes["id-ref"]] = label

    def _note_attributes(self, offset: int, names: dict[str, str]) -> int | None:
        """Note the attributes of the tag at `offset` that `names` labels, and return where its last attribute ends."""
        if not (last := _TAG_NAME.match(self.text, offset)):
            return None
        while attribute := _ATTRIBUTE.match(self.text, last.end()):
            if name := names.get(attribute[1].decode("latin-1")):
                self._note(name, *attribute.span(attribute.lastindex or 0))
            last = attribute
        return last.end()

    def _end(self, _tag: str) -> None:
        if self._open_secret:
            name, begin = self._open_secret
            content = self.text[begin : self.parser.CurrentByteIndex]
            value = content.strip().removeprefix(b"<![CDATA[").removesuffix(b"]]>")
            begin += content.rindex(value)
            self._note(name, begin, begin + len(value))
        self._open_secret = None

    def _note(self, name: str, begin: int, end: int) -> None:
        if is_secret_parameter(name.encode(), self.text[begin:end]):
            self.secrets.append(Secret(begin, end, name, masks_everywhere=True, context_begin=begin))
