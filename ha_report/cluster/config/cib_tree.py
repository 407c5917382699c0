"""The interface of a parsed CIB, for code that needs the whole XML tree."""

from collections.abc import Mapping, Sequence
from typing import Protocol


class Element(Protocol):
    """An element of a CIB, as `parsers.text.xml_tree` reads it."""

    @property
    def tag(self) -> str:
        """Its name."""

    @property
    def attrib(self) -> Mapping[str, str]:
        """Its attributes."""

    @property
    def line(self) -> int:
        """The line of its start tag."""

    @property
    def children(self) -> Sequence[Element]:
        """The elements in it."""


class CibReader(Protocol):
    """Parses a CIB when it is asked for."""

    def __call__(self, *, needs_status: bool = True) -> Element | None:
        """Return its root; None once its file can no longer be read."""
