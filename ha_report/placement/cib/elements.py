"""Elements of a CIB, references between them, and the sets of options and attributes that they hold.

Source: Pacemaker's lib/common/nvpair.c (pcmk__unpack_nvpair_blocks) and xml_idref.c.
"""

from collections.abc import Iterator
from copy import copy
from dataclasses import dataclass, field

from ha_report.cluster.config.cib_tree import Element
from ha_report.placement.cib.rules import RuleInput, is_met
from ha_report.placement.cib.values import CibValue, score_of


@dataclass(slots=True)
class ImplicitElement:
    """An element that is not in the CIB but is derived from it, such as the connection to a guest node."""

    tag: str
    attrib: dict[str, str]
    line: int
    children: list[Element] = field(default_factory=list)


_TAGS_REQUIRING_ID = frozenset(
    ("primitive", "group", "clone", "master", "master_slave", "bundle", "template", "resource_ref", "tag", "obj_ref")
)


class IndexedCib:
    """A CIB whose elements are found by their id."""

    def __init__(self, root: Element) -> None:
        """Index the elements of a CIB."""
        self.root = root
        self._by_id: dict[tuple[str, str], Element] = {}
        self._references: set[str] = set()
        waiting = [root]
        while waiting:
            element = waiting.pop()
            if "id" in element.attrib and element.tag != "node_state":
                self._by_id.setdefault((element.tag, element.attrib["id"]), element)
            elif "id-ref" in element.attrib:
                self._references.add(element.attrib["id-ref"])
            if element.tag != "lrm":  # nothing refers to the history
                waiting += element.children

    def with_root(self, root: Element) -> IndexedCib:
        """Return a changed copy of the CIB, whose references still lead to the elements of this one."""
        document = copy(self)
        document.root = root
        return document

    def find(self, tag: str, identifier: str | None) -> Element | None:
        """Return the element with a tag and an id."""
        return self._by_id.get((tag, identifier or ""))

    def is_referenced(self, element: Element) -> bool:
        """Say whether an id-ref leads to an element."""
        return element.attrib.get("id") in self._references

    def resolved(self, element: Element) -> Element | None:
        """Return the target of an element's id-ref, or the element itself if it has none."""
        reference = element.attrib.get("id-ref")
        if reference is None:
            return element
        return self._by_id.get((element.tag, reference))

    def section(self, *path: str) -> Element | None:
        """Return the element below the root to which a path of tags leads."""
        element: Element | None = self.root
        for tag in path:
            element = child(element, tag)
        return element


def children(element: Element | None, *tags: str) -> Iterator[Element]:
    """Yield the children with one of the tags; what needs an id and has none is left out."""
    if element is None:
        return
    for inner in element.children:
        if inner.tag in tags and (inner.tag not in _TAGS_REQUIRING_ID or inner.attrib.get("id")):
            yield inner


def child(element: Element | None, *tags: str) -> Element | None:
    """Return the first child with one of the tags."""
    return next(children(element, *tags), None)


def implied_settings(tag: str, values: dict[str, str], line: int) -> ImplicitElement:
    """Return a set of attributes that the cluster derives."""
    return ImplicitElement(
        tag,
        {},
        line,
        [ImplicitElement("nvpair", {"name": name, "value": value}, line) for name, value in values.items()],
    )


def add_settings(
    values: dict[str, str],
    parent: Element | None,
    tag: str,
    document: IndexedCib,
    rule_input: RuleInput,
    first: str | None = None,
) -> None:
    """Add the nvpairs from the `tag` children of `parent` to `values`, without overwriting existing names.

    The set with the id `first` takes precedence, then the one with the highest score, then the last one.
    """
    sets = [resolved_set for entry in children(parent, tag) if (resolved_set := document.resolved(entry)) is not None]
    if len(sets) > 1:
        sets.reverse()
        sets.sort(
            key=lambda block: (block.attrib.get("id") != first or first is None, -score_of(block.attrib.get("score")))
        )
    for block in sets:
        rule = child(block, "rule")
        if rule is None or is_met(document.resolved(rule), rule_input):
            _add_pairs(values, child(block, "attributes") or block, document)


def _add_pairs(values: dict[str, str], parent: Element, document: IndexedCib) -> None:
    for entry in children(parent, "nvpair"):
        pair = document.resolved(entry)
        name, value = (pair.attrib.get("name"), pair.attrib.get("value")) if pair is not None else (None, None)
        if pair is None or name is None or value is None:
            continue
        if value.lower() == "#default":
            values.pop(name, None)
        elif name not in values:
            values[name] = CibValue(value, pair.line, pair)
