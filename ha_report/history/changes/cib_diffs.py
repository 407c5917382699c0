"""Reads the changes of the CIB that pacemaker-based (formerly cib) logged as diffs.

One diff becomes a `Patch`, which leads to a new *epoch*: the CIB's version number for the configuration.  A patch is a
list of `Edit`s, each of which creates, sets, deletes or moves one XML element.  tree.py applies them.

Sources: `xml_show_patchset()` in lib/common/patchset_display.c for Pacemaker 1.1.12 to 3.0, which logs a path for each edit;
`log_xml_diff()` in lib/common/xml.c for earlier versions, which log the old and the new elements, from 1.1.8 on without
their parents.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from html import unescape
from typing import NamedTuple
from xml.etree.ElementTree import Element

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import timed_events_of
from ha_report.cluster.model.core import Event, Evidence, Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.changes.limits import MAX_DIFFS
from ha_report.logs.reader.positions import lines_from, lines_upwards

CREATE, SET, DELETE, MOVE = "create", "set", "delete", "move"
Path = tuple[tuple[str, str | None], ...]  # tags and ids below <configuration>

_MAX_DIFF_LINES = 1000  # in each direction from its event
_MAX_INTERLEAVED_LINES = 10  # lines of other programs within a diff
_DIFF_LINE = lazy_compile(r"\s*(?:[\w:]+:\s+){0,4}(?P<sign>\+\+|--|\+~|\+|-) +(?P<rest>[/<].*)")
_NEXT_DIFF = lazy_compile(r"Diff: --- |Local-only Change: |cib:diff: - <cib ")
_REQUEST_RESULT = lazy_compile(
    r"(?:Completed|complete: op) (?P<operation>cib_\w+) .*?origin=(?P<node>[^/ ]*)/(?P<client>[^/]*)/"
)
_XPATH_STEP = lazy_compile(r"/([\w-]+)(?:\[@id='([^']*)'\])?")
_TAG = lazy_compile(r"<(?P<end>/?)(?P<tag>[\w-]+)")
_ATTRIBUTE = lazy_compile(r' ([\w-]+)="([^"]*)"')
_ASSIGNMENT = lazy_compile(r"(?:^|, )@([\w-]+)=?")
_MARKER = "__crm_diff_marker__"
DAEMONS = frozenset({"crmd", "cib", "attrd", "pacemaker-controld", "pacemaker-based", "pacemaker-attrd"})


class Edit(NamedTuple):
    """One step of a diff."""

    action: str
    path: Path | None  # of the element, or of the parent of a new one; None: the log has only the element
    element: Element  # what is created, the attributes that are set, or what is known of a deleted element
    source: Source
    old: Mapping[str, str | None] = {}  # the previous values of the attributes that are set or removed


class PatchOrigin(NamedTuple):
    """The request that made a diff."""

    node: str | None = None
    client: str | None = None
    operation: str | None = None


class Patch(NamedTuple):
    """A change of the configuration, as logged by one node."""

    time_us: int
    epoch: int
    edits: tuple[Edit, ...]
    origin: PatchOrigin

    @property
    def is_made_by_daemon(self) -> bool:
        """Whether one of the cluster's daemons made the change."""
        return self.origin.client in DAEMONS


def patches_of(data: ClusterData) -> list[Patch]:
    """Return the logged changes in order of time, without the copies that the other nodes log."""
    patches: dict[tuple[int, int], Patch] = {}
    counts: Counter[tuple[str, str | None, int]] = Counter()  # a cluster that is set up anew repeats its epochs
    diff_events = timed_events_of(data, "cib-diff")[-MAX_DIFFS:]
    for diff_event in diff_events:
        epoch = int(diff_event.value) if diff_event.value else int(diff_event.reason or 0) + 1
        counts[diff_event.file, diff_event.writer, epoch] += 1
        key = epoch, counts[diff_event.file, diff_event.writer, epoch]
        if key not in patches:
            lines, origin = diff_at(data, diff_event)
            patch = Patch(diff_event.time_us, epoch, tuple(_edits(lines)), origin)
            if not (patch.is_made_by_daemon and origin.operation == "cib_replace"):  # a node that joins gets a copy
                patches[key] = patch
    return list(patches.values())


class _DiffLine(NamedTuple):
    sign: str
    rest: str
    source: Source


def diff_at(data: ClusterData, diff_event: Event) -> tuple[list[_DiffLine], PatchOrigin]:
    """Return the lines of the diff to which `diff_event` belongs, and the request that made the change."""
    source = Source(diff_event.file, diff_event.line)
    host = data.fields_of(data.quotes.evidence(source).text).node
    after, origin = _part_of_diff(data, diff_event, host, lines_from(data, source, _MAX_DIFF_LINES))
    if "@epoch=" not in diff_event.text:
        return after, origin
    # Deletions are logged before the new epoch.
    before, _ = _part_of_diff(data, diff_event, host, lines_upwards(data, source, _MAX_DIFF_LINES))
    return [*reversed(before), *after], origin


def _part_of_diff(
    data: ClusterData, diff_event: Event, host: str | None, lines: Iterable[Evidence]
) -> tuple[list[_DiffLine], PatchOrigin]:
    """Return the diff's lines among `lines`, which lead up or down from `diff_event`, and the request if logged.

    Lines of other hosts than `host` are skipped, as a central log mixes them in. The diff ends at the next diff, at the
    request's result, or after too many unrelated lines.
    """
    diff_lines: list[_DiffLine] = []
    last = diff_event.line
    for line in lines:
        if abs(line.line - last) > _MAX_INTERLEAVED_LINES:
            break
        fields = data.fields_of(line.text)
        message = fields.message.replace("#011", "\t") if fields.node == host else ""
        if line.line != diff_event.line and _NEXT_DIFF.search(message):
            break
        if result := _REQUEST_RESULT.search(message):
            node = diff_event.writer if result["node"] == "local" else result["node"]
            client = None if result["client"] == "(null)" else result["client"]
            return diff_lines, PatchOrigin(node or None, client, result["operation"])
        if edit := _DIFF_LINE.match(message):
            diff_lines.append(_DiffLine(edit["sign"], edit["rest"], Source(line.file, line.line)))
            last = line.line
    return diff_lines, PatchOrigin()


def _edits(lines: Sequence[_DiffLine]) -> Iterator[Edit]:
    if any(line.rest.startswith("/cib") for line in lines):
        return _edits_by_path(lines)
    return _edits_by_element(lines)


def _edits_by_path(lines: Sequence[_DiffLine]) -> Iterator[Edit]:
    """Yield the edits in the `lines` of a diff that gives an XPath for each, as from Pacemaker 1.1.12 on.

    "++" creates an element, "--" deletes one, "+~" moves one, and "+" sets attributes. Edits of the status are skipped.
    """
    starts = [number for number, line in enumerate(lines) if line.rest.startswith("/")]
    for begin, end in zip(starts, [*starts[1:], len(lines)], strict=True):
        sign, rest, source = lines[begin]
        xpath, _, detail = rest.partition(":  ")
        steps = tuple((tag, name or None) for tag, name in _XPATH_STEP.findall(xpath))
        # The path begins with /cib/configuration; `Path` leaves out both steps.
        if steps[1:2] != (("configuration", None),):
            continue
        path, detail = steps[2:], detail.strip()
        if sign == "+~":
            yield Edit(MOVE, path, Element(""), source)
        elif sign == "++":
            # The first line closes its tag even if children follow.
            first = _DiffLine(sign, detail.removesuffix("/>").removesuffix(">") + ">", source)
            yield from (
                Edit(CREATE, path, root, source) for root in _parse_elements([first, *lines[begin + 1 : end]])[0]
            )
        elif detail:
            parts = _ASSIGNMENT.split(detail)
            values = dict(zip(parts[1::2], parts[2::2], strict=True))
            new_values = values if sign == "+" else {}
            yield Edit(SET, path, Element("", new_values), source, dict.fromkeys(values))
        elif sign == "--" and path:
            yield Edit(DELETE, path, Element(""), source)


def _parse_elements(lines: Iterable[_DiffLine]) -> tuple[list[Element], dict[Element, Source]]:
    """Return the outermost elements in lines that have one tag each, and the line of each element."""
    roots: list[Element] = []
    sources: dict[Element, Source] = {}
    open_elements: list[Element] = []
    for line in lines:
        tag_match = _TAG.match(line.rest)
        if tag_match and tag_match["end"]:
            del open_elements[-1:]
        elif tag_match:
            element = Element(
                tag_match["tag"], {name: unescape(value) for name, value in _ATTRIBUTE.findall(line.rest)}
            )
            if open_elements:
                open_elements[-1].append(element)
            else:
                roots.append(element)
            sources[element] = line.source
            if not line.rest.rstrip().endswith("/>"):
                open_elements.append(element)
    return roots, sources


def _edits_by_element(lines: Sequence[_DiffLine]) -> Iterator[Edit]:
    """Yield the edits in the `lines` of an old diff, which lists the old elements ("-") and the new ones ("+").

    An element on both sides had attributes set. One that is only on the old side was deleted or lost attributes, and
    one that is only on the new side was created or gained some.
    """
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


def _changed_elements(lines: Sequence[_DiffLine]) -> dict[tuple[str, str | None], tuple[Edit, bool]]:
    """Return the elements that one side of a diff is about, and whether each was added or removed as a whole."""
    roots, sources = _parse_elements(lines)
    changed = {
        (root.tag, root.get("id")): (Edit(SET, None, root, sources[root]), True) for root in roots if root.tag != "cib"
    }
    pending: list[tuple[Path, Element]] = [
        ((), section) for root in roots if root.tag == "cib" for section in root.iterfind("configuration/*")
    ]
    for parents, element in pending:
        path = (*parents, (element.tag, element.get("id")))
        is_whole = element.attrib.pop(_MARKER, None) is not None
        if is_whole or not len(element):
            changed[path[-1]] = Edit(SET, path, element, sources[element]), is_whole
        else:
            pending += [(path, child) for child in element]
    return changed
