"""Reads the changes of the CIB that its daemon logged as diffs.

Sources: `xml_show_patchset()` in lib/common/patchset_display.c for Pacemaker 1.1.12 to 3.0, which logs a path for each edit;
`log_xml_diff()` in lib/common/xml.c for earlier versions, which log the old and the new elements, from 1.1.8 on without
their parents.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from html import unescape
from itertools import pairwise
from typing import NamedTuple
from xml.etree.ElementTree import Element

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.changes.limits import MOST_DIFFS
from ha_report.incident.event_lookups import events_of
from ha_report.incident.grouping import grouped
from ha_report.incident.incident import Incident
from ha_report.incident.model.core import Event, Evidence, Source

CREATE, SET, DELETE = "create", "set", "delete"
Path = tuple[tuple[str, str | None], ...]  # tags and ids below <configuration>

# How many lines around a diff's event are read: at first, in a compressed log, and at most.
_FIRST_READ, _COMPRESSED_DIFF, _LONGEST_DIFF = 12, 100, 1000
_MAX_BETWEEN = 10  # lines of other programs within a diff
_LINE = lazy_compile(r"\s*(?:[\w:]+:\s+){0,4}(?P<sign>\+\+|--|\+~|\+|-) +(?P<rest>[/<].*)")
_NEXT_DIFF = lazy_compile(r"Diff: --- |Local-only Change: |cib:diff: - <cib ")
_RESULT = lazy_compile(
    r"(?:Completed|complete: op) (?P<operation>cib_\w+) .*?origin=(?P<node>[^/ ]*)/(?P<client>[^/]*)/"
)
_STEP = lazy_compile(r"/([\w-]+)(?:\[@id='([^']*)'\])?")
_TAG = lazy_compile(r"<(?P<end>/?)(?P<tag>[\w-]+)")
_ATTRIBUTE = lazy_compile(r' ([\w-]+)="([^"]*)"')
_ASSIGNED = lazy_compile(r"(?:^|, )@([\w-]+)=?")
_MARKER = "__crm_diff_marker__"
DAEMONS = frozenset({"crmd", "cib", "attrd", "pacemaker-controld", "pacemaker-based", "pacemaker-attrd"})


class Edit(NamedTuple):
    """One step of a diff."""

    action: str
    path: Path | None  # of the element, or of the parent of a new one; None: the log has only the element
    element: Element  # what is created, the attributes that are set, or what is known of a deleted element
    source: Source
    old: Mapping[str, str | None] = {}  # of attributes that are set or removed


class PatchOrigin(NamedTuple):
    """The request that made a diff."""

    node: str | None = None
    client: str | None = None
    operation: str | None = None


class Patch(NamedTuple):
    """A change of the configuration, as one node logged it."""

    time_us: int
    epoch: int
    edits: tuple[Edit, ...]
    origin: PatchOrigin

    @property
    def is_made_by_daemon(self) -> bool:
        """Whether one of the cluster's daemons made it."""
        return self.origin.client in DAEMONS


def patches_of(incident: Incident) -> list[Patch]:
    """Return the logged changes in order of time, each once, though every node logs it."""
    found: dict[tuple[int, int], Patch] = {}
    counts: Counter[tuple[str, str | None, int]] = Counter()  # a cluster that is set up anew repeats its epochs
    heads = [event for event in events_of(incident, "cib-diff") if event.time_us is not None][-MOST_DIFFS:]
    read_ahead(incident, heads)
    for head in heads:
        epoch = int(head.value) if head.value else int(head.reason or 0) + 1
        counts[head.file, head.writer, epoch] += 1
        key = epoch, counts[head.file, head.writer, epoch]
        if key not in found:
            lines, origin = diff_at(incident, head)
            patch = Patch(head.time_us or 0, epoch, tuple(_edits(lines)), origin)
            if not (patch.is_made_by_daemon and origin.operation == "cib_replace"):  # a node that joins gets a copy
                found[key] = patch
    return list(found.values())


def read_ahead(incident: Incident, heads: Iterable[Event]) -> None:
    """Read the lines around some events in one pass through each compressed log."""
    for file, file_heads in grouped(heads, lambda head: head.file).items():
        incident.quotes.read_ahead(file, map(_compressed_range, file_heads))


class _Line(NamedTuple):
    sign: str
    rest: str
    source: Source


def diff_at(incident: Incident, head: Event) -> tuple[list[_Line], PatchOrigin]:
    """Return the lines of the diff to which an event belongs, and who asked for it."""
    host = incident.fields_of(next(_lines_from(incident, head, 1), Evidence("", 0, "")).text).node
    after, origin = _part_of_diff(incident, head, host, _lines_from(incident, head, 1))
    if "@epoch=" not in head.text:
        return after, origin
    # Deletions are logged before the new epoch.
    before, _ = _part_of_diff(incident, head, host, _lines_from(incident, head, -1))
    return [*reversed(before), *after], origin


def _part_of_diff(
    incident: Incident, head: Event, host: str | None, lines: Iterable[Evidence]
) -> tuple[list[_Line], PatchOrigin]:
    """Return the lines of a diff in one direction, skipping other hosts' lines in a central log."""
    found: list[_Line] = []
    last = head.line
    for line in lines:
        if abs(line.line - last) > _MAX_BETWEEN:
            break
        fields = incident.fields_of(line.text)
        message = fields.message.replace("#011", "\t") if fields.node == host else ""
        if line.line != head.line and _NEXT_DIFF.search(message):
            break
        if result := _RESULT.search(message):
            node = head.writer if result["node"] == "local" else result["node"]
            client = None if result["client"] == "(null)" else result["client"]
            return found, PatchOrigin(node or None, client, result["operation"])
        if edit := _LINE.match(message):
            found.append(_Line(edit["sign"], edit["rest"], Source(line.file, line.line)))
            last = line.line
    return found, PatchOrigin()


def _compressed_range(head: Event) -> tuple[int, int]:
    return max(head.line - _FIRST_READ, 1), head.line + _COMPRESSED_DIFF


def _lines_from(incident: Incident, head: Event, step: int) -> Iterator[Evidence]:
    """Yield the lines from an event on, or with a `step` of -1 those before it, the nearest first."""
    if incident.quotes.is_compressed(head.file):  # it was read ahead
        lines = incident.quotes.stretch(head.file, *_compressed_range(head))
        yield from [line for line in lines if (line.line >= head.line) == (step > 0)][::step]
        return
    for near, far in pairwise((0, _FIRST_READ, _COMPRESSED_DIFF, _LONGEST_DIFF)):
        first, end = sorted((head.line + step * near, head.line + step * far))
        yield from incident.quotes.stretch(head.file, max(first, 1), end - 1)[::step] if end > 1 else ()


def _edits(lines: Sequence[_Line]) -> Iterator[Edit]:
    if any(line.rest.startswith("/cib") for line in lines):
        return _edits_by_path(lines)
    return _edits_by_element(lines)


def _edits_by_path(lines: Sequence[_Line]) -> Iterator[Edit]:
    starts = [number for number, line in enumerate(lines) if line.rest.startswith("/")]
    for begin, end in zip(starts, [*starts[1:], len(lines)], strict=True):
        sign, rest, source = lines[begin]
        xpath, _, detail = rest.partition(":  ")
        steps = tuple((tag, name or None) for tag, name in _STEP.findall(xpath))
        if steps[1:2] != (("configuration", None),) or sign == "+~":
            continue
        path, detail = steps[2:], detail.strip()
        if sign == "++":
            # The first line closes its tag even if children follow.
            first = _Line(sign, detail.removesuffix("/>").removesuffix(">") + ">", source)
            yield from (Edit(CREATE, path, root, source) for root in _forest([first, *lines[begin + 1 : end]])[0])
        elif detail:
            parts = _ASSIGNED.split(detail)
            values = dict(zip(parts[1::2], parts[2::2], strict=True))
            yield Edit(SET, path, Element("", values if sign == "+" else {}), source, dict.fromkeys(values))
        elif sign == "--" and path:
            yield Edit(DELETE, path, Element(""), source)


def _forest(lines: Iterable[_Line]) -> tuple[list[Element], dict[Element, Source]]:
    """Return the outermost elements in lines that have one tag each, and the line of each element."""
    roots: list[Element] = []
    sources: dict[Element, Source] = {}
    opened: list[Element] = []
    for line in lines:
        found = _TAG.match(line.rest)
        if found and found["end"]:
            del opened[-1:]
        elif found:
            element = Element(found["tag"], {name: unescape(value) for name, value in _ATTRIBUTE.findall(line.rest)})
            (opened[-1] if opened else roots).append(element)
            sources[element] = line.source
            opened += [] if line.rest.rstrip().endswith("/>") else [element]
    return roots, sources


def _edits_by_element(lines: Sequence[_Line]) -> Iterator[Edit]:
    old, new = (_changed_elements([line for line in lines if line.sign[0] == sign]) for sign in "-+")
    for key, (edit, is_whole) in old.items():
        if key in new and (not is_whole or edit.path is None):
            changed = new.pop(key)[0]
            yield changed._replace(old=_without_id(edit.element))
        elif is_whole:
            yield edit._replace(action=DELETE)
        else:
            yield edit._replace(element=Element(""), old=_without_id(edit.element))
    for edit, is_whole in new.values():
        yield edit._replace(action=CREATE, path=edit.path and edit.path[:-1]) if is_whole else edit


def _without_id(element: Element) -> dict[str, str]:
    return {name: value for name, value in element.attrib.items() if name != "id"}


def _changed_elements(lines: Sequence[_Line]) -> dict[tuple[str, str | None], tuple[Edit, bool]]:
    """Return the elements that one side of a diff is about, and whether each was added or removed as a whole."""
    roots, sources = _forest(lines)
    found = {
        (root.tag, root.get("id")): (Edit(SET, None, root, sources[root]), True) for root in roots if root.tag != "cib"
    }
    pending: list[tuple[Path, Element]] = [
        ((), section) for root in roots if root.tag == "cib" for section in root.iterfind("configuration/*")
    ]
    for parents, element in pending:
        path = (*parents, (element.tag, element.get("id")))
        is_whole = element.attrib.pop(_MARKER, None) is not None
        if is_whole or not len(element):
            found[path[-1]] = Edit(SET, path, element, sources[element]), is_whole
        else:
            pending += [(path, child) for child in element]
    return found
