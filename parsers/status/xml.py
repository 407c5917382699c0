"""Reads crm_mon's XML: `<crm_mon>` of --as-xml (1.1 to 2.0) and `<pacemaker-result>` of --output-as=xml (2.0.3 on).

Schemas: Pacemaker's xml/api/crm_mon-*.rng.  Both have the same elements; newer ones have more attributes.
"""

from collections.abc import Iterator
from datetime import tzinfo

from ha_report.cluster.model.core import (
    ClusterFacts,
    FailCount,
    NodeState,
    OperationRecord,
    ResourceState,
    Snapshot,
    Source,
)
from ha_report.cluster.model.return_codes import normalised_status
from ha_report.common.numerals import integer
from parsers.status.failed_actions import reason_of
from parsers.status.fencing import fencing_events, pending_targets
from parsers.status.history import fail_count, failure_in_history, merge_with_history
from parsers.status.marks import marks_in_xml
from parsers.status.nodes import NodeFlags
from parsers.status.operation_results import split_key
from parsers.status.printed_times import epoch_us, read_time
from parsers.status.resources import without_duplicates
from parsers.text.xml_tree import XmlElement

FORMAT = "crm_mon-xml"

# xml.sax.saxutils could undo these escapes, but importing it loads half of the standard library.
_ESCAPES = {"&apos;": "'", "&quot;": '"', "&lt;": "<", "&gt;": ">", "&amp;": "&"}
_PARENTS = frozenset({"group", "clone", "bundle"})


def read(root: XmlElement, file: str, zone: tzinfo) -> Snapshot:
    """Return the snapshot in a document; times without a zone are in `zone`."""
    summary = root.find("summary") or XmlElement("summary", {}, root.line)
    snapshot = Snapshot(file, FORMAT, _update_time(summary, zone), _cluster_facts(summary))
    snapshot.is_cut_off = (root.find("resources") or root).is_cut_off
    snapshot.nodes = [_node(node) for node in _section_children(root, "nodes", "node") if node.get("name")]
    snapshot.resources = without_duplicates(_resources(root))
    snapshot.lists_all_resources = not snapshot.is_cut_off and _lists_each_instance(root, summary)
    snapshot.agents = {state.id: state.agent for state in snapshot.resources if state.agent}
    for node in _section_children(root, "node_attributes", "node"):
        if name := node.get("name"):
            snapshot.attributes[name] = _attributes(node)
    for node_name, history in _histories(root):
        if count := _fail_count(node_name, history):
            snapshot.fail_counts.append(count)
    snapshot.marks = marks_in_xml(root, file)
    snapshot.fencings = list(fencing_events(root.find("fence_history"), file, zone))
    snapshot.pending_fencings = pending_targets(root.find("fence_history"), file)
    records = []
    for failure in _section_children(root, "failures", "failure"):
        if record := _failure_record(failure, file, zone):
            records.append(record)
    snapshot.operations = merge_with_history(records, _failures_in_history(root, file, zone))
    return snapshot


def _section_children(root: XmlElement, section: str, tag: str) -> Iterator[XmlElement]:
    parent = root.find(section)
    return parent.findall(tag) if parent else iter(())


def _flag(element: XmlElement, name: str) -> bool | None:
    """Return the boolean attribute `name` of `element`; None if this version does not print one."""
    value = element.get(name)
    return None if value is None else value.lower() in ("true", "1", "yes")


def _lists_each_instance(root: XmlElement, summary: XmlElement) -> bool:
    """Say whether `root` has as many resource instances as its `summary` counts."""
    counted = summary.find("resources_configured")
    listed = {(row.id, row.parent and row.node) for row in _resources(root) if not row.orphaned}
    return counted is not None and counted.get("number") == str(len(listed))


def _update_time(summary: XmlElement, zone: tzinfo) -> int | None:
    updated = summary.find("last_update")
    return read_time(updated.get("time"), zone) if updated else None


def _cluster_facts(summary: XmlElement) -> ClusterFacts:
    stack, dc = summary.find("stack"), summary.find("current_dc")
    kind = (stack.get("type") or None) if stack else None
    if dc is None or _flag(dc, "present") is False:
        return ClusterFacts(stack=kind)
    version = dc.get("version")
    return ClusterFacts(
        stack=kind,
        dc=dc.get("name") or None,
        quorum=_flag(dc, "with_quorum"),
        versions={"pacemaker": version} if version else {},
    )


def _node(node: XmlElement) -> NodeState:
    kind = "guest" if node.get("id_as_resource") else node.get("type")  # a guest is of type remote, too
    roles = []
    if _flag(node, "is_dc"):
        roles.append("DC")
    if kind in ("remote", "guest"):
        roles.append(kind)
    return NodeState(node.attrib["name"], _state(node), tuple(roles))


def _state(node: XmlElement) -> str | None:
    flags = ("online", "unclean", "pending", "standby", "maintenance", "standby_onfail")
    if _flag(node, "online") is None:
        return None
    return NodeFlags(*(bool(_flag(node, flag)) for flag in flags)).state


def _resources(root: XmlElement) -> Iterator[ResourceState]:
    """Yield a state for each resource under `root`, one for each node on which the resource is active."""
    section = root.find("resources")
    # Each element comes with the id of its parent and the name of its node.
    to_read: list[tuple[XmlElement, str | None, str | None]] = [(section, None, None)] if section else []
    for node_element in _section_children(root, "nodes", "node"):  # --group-by-node lists the resources here
        to_read.append((node_element, None, node_element.get("name")))
    while to_read:
        element, parent, node = to_read.pop(0)
        if element.is_cut_off and element.tag in ("resource", "clone", "bundle"):
            continue  # the instance that runs may be in the missing part
        if element.tag == "resource":
            yield from _resource_states(element, parent, node)
            continue
        inner_parent = element.get("id") if element.tag in _PARENTS else parent
        to_read[:0] = [(child, inner_parent, node) for child in element.children]


def _resource_states(element: XmlElement, parent: str | None, node: str | None) -> Iterator[ResourceState]:
    removed = _flag(element, "removed")
    for name in [child.get("name") for child in element.findall("node")] or [node]:
        yield ResourceState(
            id=element.attrib.get("id", ""), agent=element.attrib.get("resource_agent", "").replace("::", ":") or None,
            role=element.get("role"), node=name, parent=parent, managed=_flag(element, "managed"), failed=_flag(element, "failed"),
            blocked=_flag(element, "blocked"), orphaned=_flag(element, "orphaned") if removed is None else removed,
            disabled=element.attrib.get("target_role", "").lower() == "stopped" or None,
        )  # fmt: skip


def _attributes(node: XmlElement) -> dict[str, str]:
    return {
        name: attribute.attrib.get("value", "")
        for attribute in node.findall("attribute")
        if (name := attribute.get("name"))
    }


def _histories(root: XmlElement) -> Iterator[tuple[str, XmlElement]]:
    """Yield (node name, `<resource_history>` element) for each resource on each node under `root`."""
    for node in _section_children(root, "node_history", "node"):
        for history in node.findall("resource_history"):
            yield node.attrib.get("name", ""), history


def _fail_count(node: str, history: XmlElement) -> FailCount | None:
    value, last = fail_count(history.get("fail-count")), history.get("last-failure")
    if value is None and last is None:
        return None
    return FailCount(history.attrib.get("id", ""), node, value or "0", history.get("migration-threshold"), last)


def _failures_in_history(root: XmlElement, file: str, zone: tzinfo) -> Iterator[OperationRecord | None]:
    for node, history in _histories(root):
        for entry in history.findall("operation_history"):
            yield failure_in_history(entry.attrib, node, history.attrib.get("id", ""), zone, Source(file, entry.line))


def _failure_record(element: XmlElement, file: str, zone: tzinfo) -> OperationRecord | None:
    key = split_key(element.get("op_key")) or split_key(element.get("id")) or _key_from_task(element)
    if key is None:
        return None
    resource, operation, interval_ms = key
    changed = element.get("last-rc-change")
    return OperationRecord(
        node=element.get("node") or None, resource=resource, operation=operation, interval_ms=interval_ms, call=integer(element.get("call")),
        rc=integer(element.get("exitcode")), rc_text=element.get("exitstatus") or None, status=normalised_status(element.get("status") or None),
        exit_reason=_reason(element), time_us=read_time(changed, zone) or epoch_us(changed),
        exec_ms=integer(element.get("exec")), expected_rc=None, reported_by="crm_mon", source=Source(file, element.line),
    )  # fmt: skip


def _reason(element: XmlElement) -> str | None:
    """Return the exit reason, which versions up to 2.1 escape twice."""
    text = element.attrib.get("exitreason", "")
    for escape, character in _ESCAPES.items():
        text = text.replace(escape, character)
    return reason_of(text)


def _key_from_task(element: XmlElement) -> tuple[str, str, int] | None:
    """Return resource, operation and interval from `task` and the id of a history entry."""
    name, task = element.get("op_key") or element.attrib.get("id", ""), element.get("task")
    resource = name.removesuffix("_last_failure_0").removesuffix("_last_0")
    if task and resource:
        return resource, task, integer(element.get("interval")) or 0
    return None
