"""Reads values, references and places of elements in a CIB, for the readers of its sections."""

from typing import NamedTuple

from ha_report.incident import cib_tree
from ha_report.incident.model import Source
from parsers.configuration.builder import ConfigurationBuilder
from parsers.text.xml_tree import Element

TRUE = frozenset({"true", "yes", "on", "y", "1"})


class CibDocument(NamedTuple):
    """A document whose configuration is read: where its elements stand, and what they refer to."""

    builder: ConfigurationBuilder
    by_id: dict[str, Element]
    lines_before: int = 0  # lines of the file above the document

    def source(self, element: Element) -> Source:
        """Return the place of an element."""
        return self.builder.source(element.line + self.lines_before)

    def resolve(self, element: Element) -> Element:
        """Return the element that `element` refers to; the element itself if it refers to none."""
        return self.by_id.get(element.get("id-ref") or "", element)


def is_true(text: str | None) -> bool:
    """Return whether the cluster reads a text as true."""
    return (text or "").lower() in TRUE


def agent_of(element: cib_tree.Element) -> str | None:
    """Return class:provider:type, or class:type if there is no provider."""
    parts = [element.attrib.get(name) for name in ("class", "provider", "type")]
    return ":".join(part for part in parts if part) if parts[0] and parts[2] else None
