"""Reads consecutive CIBs of one configuration, and works out the state only of the resources whose history has changed.

That takes a fifth of the time for a scheduler input with 30 resources.  The snapshots are those of `cib_snapshot.read`.

A resource is *settled* if it has no failure-timeout, or if each operation in its history has succeeded.  Its state then
depends neither on the time nor on fail counts or other resources.  It affects a node only by having it fenced or put in
standby.  So while no node is in either state, and the same nodes are online, the same history gives the same state.
Rules, references and remote nodes break this independence, so a configuration with any of them is always read whole.
"""

from collections.abc import Iterator
from datetime import datetime
from functools import lru_cache
from typing import NamedTuple

from ha_report.cluster.model.core import LastAction, OperationRecord, Snapshot, Source, base_name
from ha_report.common.times import utc
from ha_report.placement.cib.elements import ImplicitElement, IndexedCib, child
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Resource, ResourceKind
from ha_report.placement.schedule import read_cluster
from parsers.configuration import cib_history, cib_sections, cib_snapshot, cib_tree
from parsers.configuration.cib_snapshot import ResourceRows
from parsers.status.printed_times import epoch_us
from parsers.text import xml_tree
from parsers.text.xml_tree import XmlElement

_LIST_START, _LIST_END, _HISTORY_END = b"<lrm_resources>", b"</lrm_resources>", b"</lrm_resource>"
_SECTIONS_OF_MODEL = ("crm_config", "nodes", "resources", "rsc_defaults", "op_defaults")
_SELDOM_CHANGED = ("cluster", "nodes", "node_ids", "resources", "agents", "fail_counts")  # fields of a snapshot


class ParsedCib(NamedTuple):
    """The result for one CIB."""

    snapshot: Snapshot
    root: XmlElement  # with the whole configuration, but maybe without the history of settled resources


class _History(NamedTuple):
    """What an `lrm_resource` says."""

    resource: str  # its id
    name: str  # without the number of an instance
    line_ends: int
    has_succeeded: bool  # each of its operations
    has_operations: bool
    last_action: LastAction | None  # its line is counted from the beginning of the text
    failures: list[OperationRecord]  # so are theirs; they lack the node
    last_operation_us: int


class _Entry(NamedTuple):
    """The history of a resource on one node."""

    node_index: int
    text: bytes  # from the end of the one before
    lines_above: int
    history: _History


class _Status(NamedTuple):
    """A CIB, taken apart."""

    parts: list[bytes | _Entry]  # in order
    entries: list[_Entry]


class _Layout(NamedTuple):
    """What the configuration says of the outermost resources."""

    order: list[str]  # their ids, as the model sorts them
    owners: dict[str, str]  # by the id of each primitive
    history_ids: set[str]  # under which the primitives are recorded
    expiring: set[str]  # the ids of the primitives that have a failure-timeout
    fence_device: str | None  # one that is or contains a fence device; a failed stop depends on whether there is any


class _Outcome(NamedTuple):
    """What is kept of a CIB for the next one."""

    layout: _Layout
    snapshot: Snapshot
    nodes: tuple[object, ...]  # see `_state_of_nodes`
    histories: dict[str, list[tuple[int, bytes]]]  # by settled outermost resource
    rows: dict[str, ResourceRows]  # by outermost resource


class CibSeries:
    """Reads CIBs that have the same configuration, in the same lines."""

    def __init__(self) -> None:
        self._previous: _Outcome | None = None
        self._layout: _Layout | None = None
        self._is_first = True

    def read(self, data: bytes, file: str) -> ParsedCib | None:
        """Return the snapshot in `data`, the content of `file`; None if that is damaged."""
        return self._read_changes(data, file) or self._read_whole(data, file)

    def _read_whole(self, data: bytes, file: str) -> ParsedCib | None:
        root, error = cib_sections.parse(data)
        if root is None or error:
            return None
        model = cib_snapshot.cluster_model_of(root)
        rows = [cib_snapshot.resource_rows(top) for top in model.resources]
        if self._is_first:
            self._is_first, self._layout = False, _layout_of(root, model)
        snapshot, self._previous = cib_snapshot.read(root, file, model, rows), None
        if self._layout and _are_nodes_plain(model) and (status := _taken_apart(data, len(_listed_nodes(root)))):
            by_id = {top.id: row for top, row in zip(model.resources, rows, strict=True) if not top.removed}
            histories = _settled_histories(status, self._layout)
            self._previous = _Outcome(self._layout, snapshot, _state_of_nodes(root, model), histories, by_id)
        return ParsedCib(snapshot, root)

    def _read_changes(self, data: bytes, file: str) -> ParsedCib | None:
        """Read `data` without the resources that are as before; None if it has to be read whole."""
        previous = self._previous
        if previous is None or (status := _taken_apart(data)) is None:
            return None
        layout = previous.layout
        histories = _settled_histories(status, layout)
        unchanged = {top for top, history in histories.items() if history == previous.histories.get(top)}
        unchanged -= {layout.fence_device}
        root, error = cib_sections.parse(b"".join(_parts_without(unchanged, status, layout)))
        now = utc(epoch_us(root.get("execution-date"))) if root else None
        if root is None or error or now is None or not root.get("crm_feature_set"):
            return None
        model, nodes = _model_without(unchanged, root, now), _listed_nodes(root)
        has_same_nodes = _are_nodes_plain(model) and _state_of_nodes(root, model) == previous.nodes
        if not has_same_nodes or len(nodes) != data.count(_LIST_START):
            return None
        by_id = previous.rows | {top.id: cib_snapshot.resource_rows(top) for top in model.resources if not top.removed}
        rows = [by_id[top] for top in layout.order]
        rows += [cib_snapshot.resource_rows(top) for top in model.resources if top.removed]
        snapshot = cib_snapshot.read(root, file, model, rows)
        _set_operations(snapshot, status, nodes)
        _share_unchanged(snapshot, previous.snapshot)
        self._previous = previous._replace(snapshot=snapshot, histories=histories, rows=by_id)
        return ParsedCib(snapshot, root)


def read_settings(data: bytes, file: str) -> ParsedCib | None:
    """Return the time, revision and node attributes in `data`, the content of `file`; None if that is damaged."""
    head, *lists = data.split(_LIST_START)
    root, error = cib_sections.parse(b"".join([head, *(text.partition(_LIST_END)[2] for text in lists)]))
    status = root.find("status") if root else None
    if root is None or status is None or error:
        return None
    snapshot = Snapshot(
        file, "cib", epoch_us(root.get("execution-date")), revision=cib_snapshot.revision_of(root, file)
    )
    for state in status.findall("node_state"):
        pairs = {pair.attrib.get("name", ""): pair.attrib.get("value", "") for pair in state.iter("nvpair")}
        snapshot.attributes[state.get("uname") or ""] = pairs
    return ParsedCib(snapshot, root)


def _layout_of(root: XmlElement, model: ClusterModel) -> _Layout | None:
    """Return the layout of the resources in `model`; None if their states may depend on more than their histories."""
    elements = (element for section in root.iter(*_SECTIONS_OF_MODEL) for element in section.iter())
    if any(element.tag in ("rule", "bundle") or "id-ref" in element.attrib for element in elements):
        return None
    ids = [element.get("id") for element in root.iter("primitive", "group", "clone", "master", "master_slave")]
    if len(set(ids)) < len(ids) or any(":" in (name or "") for name in ids):
        return None
    tops = [top for top in model.resources if not top.removed]
    primitives = [(top, part) for top in tops for part in top.walk() if part.kind == ResourceKind.PRIMITIVE]
    if any(primitive.launcher or primitive.is_connection for _, primitive in primitives):
        return None
    return _Layout(
        order=[top.id for top in tops],
        owners={base_name(primitive.id): top.id for top, primitive in primitives},
        history_ids={_history_id(primitive) for _, primitive in primitives},
        expiring={base_name(primitive.id) for _, primitive in primitives if "failure-timeout" in primitive.meta},
        fence_device=next((top.id for top, primitive in primitives if primitive.is_fence_device), None),
    )


def _history_id(primitive: Resource) -> str:
    return primitive.id if primitive.unique else base_name(primitive.id)


def _are_nodes_plain(model: ClusterModel) -> bool:
    """Say whether `model` has only cluster nodes, no fencing or on-fail standby, and no leftover of a container."""
    has_leftover = any(top.is_orphan_in_container for top in model.resources)
    return not has_leftover and not any(node.unclean or node.standby_on_fail or node.is_remote for node in model.nodes)


def _state_of_nodes(root: XmlElement, model: ClusterModel) -> tuple[object, ...]:
    """Return all that the state of a settled resource takes from the nodes of `model`."""
    nodes = [(node.name, node.online, node.maintenance) for node in model.nodes]
    return model.quorate, model.has_fencing, nodes, _listed_nodes(root)


def _listed_nodes(root: XmlElement) -> list[tuple[str | None, str | None]]:
    """Return the id and name of each node that has a list of histories in `root`, in order."""
    states = (state for status in root.findall("status") for state in status.findall("node_state"))
    lists = ((state, child(child(state, "lrm"), "lrm_resources")) for state in states)
    return [(state.get("id"), state.get("uname")) for state, histories in lists if histories is not None]


def _taken_apart(data: bytes, node_count: int | None = None) -> _Status | None:
    """Return the histories in the CIB `data` and the text between them; None unless Pacemaker has laid it out."""
    head, *lists = data.split(_LIST_START)
    if node_count not in (None, len(lists)):
        return None
    status, lines_above = _Status([head], []), head.count(b"\n")
    for node_index, text in enumerate(lists):
        histories, list_end, rest = text.partition(_LIST_END)
        *texts, indent = histories.split(_HISTORY_END)
        if indent.strip() or b"<lrm_r" in rest:
            return None
        status.parts.append(_LIST_START)
        for history_text in texts:
            if (history := _read_history(history_text)) is None:
                return None
            entry = _Entry(node_index, history_text, lines_above, history)
            status.entries.append(entry)
            status.parts.append(entry)
            lines_above += history.line_ends
        status.parts.append(indent + list_end + rest)
        lines_above += indent.count(b"\n") + rest.count(b"\n")
    return None if b"<lrm_r" in head else status


@lru_cache(maxsize=8192)  # more than 500 resources on 16 nodes
def _read_history(text: bytes) -> _History | None:
    """Return what `text`, an `lrm_resource` without its end tag, says; None for any other text."""
    element, error = xml_tree.parse(text + _HISTORY_END)
    if element is None or error or element.tag != "lrm_resource" or not text.lstrip().startswith(b"<"):
        return None
    resource = element.attrib.get("id", "")
    operations = element.children
    if any(operation.tag != "lrm_rsc_op" or operation.children for operation in operations):
        return None
    return _History(
        resource=resource,
        name=base_name(resource),
        line_ends=text.count(b"\n"),
        has_succeeded=all(map(cib_history.has_succeeded, operations)),
        has_operations=bool(operations),
        last_action=cib_history.last_action(element, ""),
        failures=cib_history.failures_in(element, None, ""),
        last_operation_us=cib_history.last_operation_us(element) or 0,
    )


def _settled_histories(status: _Status, layout: _Layout) -> dict[str, list[tuple[int, bytes]]]:
    """Return the histories in `status` of each outermost resource that is settled."""
    histories: dict[str, list[tuple[int, bytes]]] = {top: [] for top in layout.order}
    for node_index, text, _, history in status.entries:
        top = layout.owners.get(history.name, "")
        may_expire = not history.has_succeeded and history.name in layout.expiring
        if may_expire or history.resource not in layout.history_ids:
            histories.pop(top, None)
        elif top in histories:
            histories[top].append((node_index, text))
    return histories


def _parts_without(tops: set[str], status: _Status, layout: _Layout) -> Iterator[bytes]:
    """Yield the text of `status`, with empty lines in place of the histories of the outermost resources `tops`."""
    for part in status.parts:
        if isinstance(part, bytes):
            yield part
        elif layout.owners.get(part.history.name) in tops:
            yield b"\n" * part.history.line_ends
        else:
            yield part.text + _HISTORY_END


def _model_without(tops: set[str], root: XmlElement, now: datetime) -> ClusterModel:
    """Return the state of the cluster in `root`, as if it lacked the outermost resources `tops`."""
    configuration, status = cib_tree.as_complete_cib(root).children
    sections = [section for section in configuration.children if section.tag in _SECTIONS_OF_MODEL]
    for index, section in enumerate(sections):
        if section.tag == "resources":
            others = [element for element in section.children if element.attrib.get("id") not in tops]
            sections[index] = ImplicitElement("resources", {}, section.line, others)
    smaller = [ImplicitElement("configuration", {}, root.line, sections), status]
    return read_cluster(IndexedCib(ImplicitElement("cib", root.attrib, root.line, smaller)), now)


def _share_unchanged(snapshot: Snapshot, previous: Snapshot) -> None:
    """Let `snapshot` use the parts of `previous` that are equal to its own, which saves a third of its memory."""
    for field in _SELDOM_CHANGED:
        if getattr(snapshot, field) == getattr(previous, field):
            setattr(snapshot, field, getattr(previous, field))
    if list(snapshot.last_actions) == list(previous.last_actions):
        snapshot.last_actions = dict(zip(previous.last_actions, snapshot.last_actions.values(), strict=True))


def _set_operations(snapshot: Snapshot, status: _Status, nodes: list[tuple[str | None, str | None]]) -> None:
    """Set what `snapshot` takes from the histories of all resources in `status`; `nodes` are those that have any."""
    names_by_id: dict[str | None, str] = {node_id: name for name, node_id in snapshot.node_ids.items()}
    names = [name or names_by_id.get(node_id) for node_id, name in nodes]
    snapshot.operations = [
        failure._replace(node=names[node_index], source=Source(snapshot.file, lines_above + failure.source.line))
        for node_index, _, lines_above, history in status.entries
        for failure in history.failures
    ]
    actions: dict[tuple[str, str], LastAction | None] = {}
    for node_index, _, lines_above, history in status.entries:
        if not history.has_operations:
            continue
        key, action = (history.name, names[node_index] or ""), history.last_action
        if action:
            time_us, operation, (_, line), duration_ms, is_dated_by_end = action
            action = LastAction(
                time_us, operation, Source(snapshot.file, lines_above + line), duration_ms, is_dated_by_end
            )
        actions[key] = cib_history.later_action(actions.get(key), action)
    snapshot.last_actions = actions
    snapshot.last_operation_us = max((entry.history.last_operation_us for entry in status.entries), default=0) or None
