"""Parses a block that is a whole CIB, to learn what its digests cover."""

from xml.etree import ElementTree as ET


class CibElement(ET.Element):
    """An element that the model of the scheduler can read."""

    line = 0  # nothing is quoted from it

    @property
    def children(self) -> list[CibElement]:
        """The elements in it."""
        return [child for child in self if isinstance(child, CibElement)]


def parse_cib(text: bytes) -> CibElement | None:
    """Return the root of a whole CIB; None for any other text, and for a document that declares entities."""
    if b"<cib" not in text or b"<!ENTITY" in text:
        return None
    parser = ET.XMLParser(target=ET.TreeBuilder(element_factory=CibElement), encoding="utf-8")  # noqa: S314 - no entities
    try:
        parser.feed(text[text.find(b"<") :].decode(errors="replace"))
        root = parser.close()
    except ET.ParseError, ValueError:
        return None
    return root if isinstance(root, CibElement) and root.tag == "cib" else None
