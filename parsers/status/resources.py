"""Reads resources in crm_mon's output: one line for each, or a list with the nodes of a whole clone.

    r_ip        (ocf::heartbeat:IPaddr2):       Started node01 (unmanaged) FAILED       1.0 to 1.1.10
    r_ip        (ocf::heartbeat:IPaddr2):       FAILED Master node01 (blocked)          1.1.11 on
    r_ip        (ocf::heartbeat:IPaddr2):       Started (unmanaged)[ node01 node02 ]    active on several nodes

The node is missing where resources are grouped by node.  Sources: lib/pengine/native.c
(native_print, common_print, pcmk__native_output_string), clone.c, group.c, bundle.c.

An argument `bare` is a line without its indentation and bullet. A *parent* is a group, clone or bundle.
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from ha_report.cluster.model.core import ResourceState
from ha_report.common.safe_regex import lazy_compile
from parsers.status.pasted_lines import AGENT

_RESOURCE = lazy_compile(
    rf"(?P<id>[^\s(]+)(?: \((?P<address>[0-9A-Fa-f.:]+)\))?\s*\((?P<agent>{AGENT})(?P<orphan> ORPHANED)?\)"
    r":?(?P<rest>(?:\s.*|(?<=:)[A-Z(].*)?)"  # a paste may have lost its tabs
)
_BRIEF = lazy_compile(rf"\d+(?:/\d+)?\s*\({AGENT}\):\s*Active\b.*")
_NAME = (
    r"(?!FAILED\b|ORPHANED\b)[A-Za-z0-9_@][A-Za-z0-9_@.:+-]*"  # ASCII only, since people add remarks in other scripts
)
_REST = lazy_compile(
    r"\s*(?P<orphan>ORPHANED\s+)?(?P<failed>FAILED\b\s*)?"
    r"(?P<role>(?:Started|Stopped|Master|Slave|Promoted|Unpromoted|Starting|Stopping|Migrating|Promoting|Demoting|Monitoring|Unknown)\b)?"
    rf"(?P<node>\s*(?<=\s){_NAME}(?![^\s(\[]))?(?P<more>.*)"
)
_NODES = lazy_compile(r"\[(?P<nodes>[^\]]*)\]?\s*$")
_FLAGS = lazy_compile(r"\(([^()]*)\)")

_SET = lazy_compile(
    r"(?P<kind>Resource Group|Clone Set|Master/Slave Set|Container bundle(?: set)?|[A-Za-z]+ container(?: set)?): (?P<id>\S+?)"
    r"(?: \[(?P<child>[^\]]*)\])?(?P<flags>(?: \([^()]*\))*):?"
)
_REPLICA = lazy_compile(r"Replica\[\d+\]:?")
_MEMBERS = lazy_compile(
    r"(?P<role>Started|Stopped|Masters|Slaves|Promoted|Unpromoted|Starting|Stopping)(?: \((?P<flags>[^()]*(?:\([^()]*\))?)\))?: *\[(?P<names>[^\]]*)\]?.*"
)
_ROLE = {"Masters": "Master", "Slaves": "Slave"}
_INSTANCE = lazy_compile(r".+:\d+")

UNMANAGED = frozenset({"unmanaged", "blocked", "maintenance"})  # each means that the cluster does not manage it


class Parent(NamedTuple):
    """A group, clone or bundle, as read from the line above the members."""

    indent: int
    id: str
    child: str | None  # the resource that a clone runs; not printed in 1.0
    promotable: bool  # whether it or a parent of it is promotable; True for bundles, whose content is unknown
    flags: frozenset[str]
    is_cloned: bool  # whether its members may be listed once for each instance

    @property
    def hides_members(self) -> bool:
        """Whether this is a group marked "(1 member inactive)"."""
        return not self.is_cloned and any(flag.endswith(" inactive") for flag in self.flags)


def read_parent(bare: str, indent: int, outer: Parent | None) -> Parent | None:
    """Read `bare` as the line above the members of a group, clone or bundle; `outer` is the enclosing parent."""
    match = _SET.fullmatch(bare)
    if match is None:
        return None
    flags = flags_in(match["flags"])
    is_bundle = "container" in match["kind"].lower()
    promotable = (
        is_bundle
        or match["kind"].startswith("Master")
        or "promotable" in flags
        or (outer is not None and outer.promotable)
    )
    child = None if is_bundle else match["child"]
    is_cloned = match["kind"] != "Resource Group" or outer is not None or _INSTANCE.fullmatch(match["id"]) is not None
    return Parent(indent, match["id"], child, promotable, flags, is_cloned)


def read_members(bare: str, parent: Parent) -> list[ResourceState] | None:
    """Read `Masters: [ node01 ]` below the clone `parent`; None if `bare` is another kind of line."""
    match = _MEMBERS.fullmatch(bare)
    if match is None:
        return None
    role = _ROLE.get(match["role"], match["role"])
    flags = parent.flags
    if match["flags"]:
        flags = flags | flags_in(f"({match['flags']})")
    members = (_member(name, role, parent, not UNMANAGED & flags) for name in match["names"].split())
    return [member._replace(disabled="disabled" in flags or None) for member in members]


def _member(name: str, role: str, parent: Parent, managed: bool) -> ResourceState:
    """Return a member of a clone; older versions list stopped ones by instance (`p_state:1`), not by node."""
    if role == "Stopped" and _INSTANCE.fullmatch(name):
        return ResourceState(
            id=name, agent=None, role=role, node=None, parent=parent.id, managed=managed, failed=False, orphaned=False
        )
    if parent.child is None:  # Pacemaker 1.0
        return ResourceState(
            id=parent.id, agent=None, role=role, node=name, parent=None, managed=managed, failed=False, orphaned=False
        )
    return ResourceState(
        id=parent.child,
        agent=None,
        role=role,
        node=name,
        parent=parent.id,
        managed=managed,
        failed=False,
        orphaned=False,
    )


def read_resource(bare: str, parent: Parent | None, node: str | None) -> list[ResourceState] | None:
    """Read `bare` as a resource's line; return a state for each active node, or None for another kind of line.

    `node` is the node in the heading above the line, if resources are grouped by node.
    """
    match = None if _BRIEF.fullmatch(bare) else _RESOURCE.fullmatch(bare)
    rest = _REST.fullmatch(match["rest"]) if match else None
    if match is None or rest is None:
        return None
    flags = flags_in(rest["more"])
    if parent:
        flags |= parent.flags
    failed = bool(rest["failed"]) or re.search(r"(?:^|[\s)])FAILED\b", _FLAGS.sub(" ", rest["more"])) is not None
    nodes = _nodes(rest, node)
    state = ResourceState(
        id=match["id"], agent=_agent(match), role=_role(rest["role"], failed, nodes, parent), node=None,
        parent=parent.id if parent else None, managed=not UNMANAGED & flags, failed=failed, blocked="blocked" in flags,
        orphaned=bool(match["orphan"] or rest["orphan"]), disabled="disabled" in flags or None,
    )  # fmt: skip
    return [state._replace(node=name) for name in nodes]


def _agent(match: re.Match[str]) -> str | None:
    """Return the agent in `match`; None for a bundle's replica, whose line has an address and the inner agent."""
    agent: str = match["agent"]
    return None if match["address"] else agent.replace("::", ":")


def is_ignored_line(bare: str) -> bool:
    """Return whether a line is known but names no resource: a count by agent, a replica of a bundle."""
    return _BRIEF.fullmatch(bare) is not None or _REPLICA.fullmatch(bare) is not None


def without_duplicates(states: Iterable[ResourceState]) -> list[ResourceState]:
    """Return each instance on each node once: views by node and of inactive resources list some twice."""
    merged: dict[tuple[str, str | None], ResourceState] = {}
    for state in states:
        before = merged.setdefault((state.id, state.node), state)
        missing = {
            name: getattr(state, name)
            for name in ("agent", "role", "parent", "blocked")
            if getattr(before, name) is None
        }
        merged[state.id, state.node] = before._replace(**missing)
    return list(merged.values())


def _nodes(rest: re.Match[str], heading_node: str | None) -> list[str | None]:
    """Return the nodes in `rest`, the text after the agent: a list, else `heading_node`, else one name or None."""
    node_list = _NODES.search(rest["more"])
    if node_list:
        return list(node_list["nodes"].split()) or [None]
    if heading_node is not None:
        return [heading_node]
    return [rest["node"].strip() if rest["node"] else None]


def _role(role: str | None, failed: bool, nodes: Iterable[str | None], parent: Parent | None) -> str | None:
    """Return `role`, or infer one if only FAILED is printed, which can mean started, unpromoted or stopped."""
    if role or not failed:
        return role
    return "Started" if any(nodes) and not (parent and parent.promotable) else None


def flags_in(text: str) -> frozenset[str]:
    """Return the words in parentheses in `text`, such as "disabled" and "unmanaged"."""
    return frozenset(flag.strip() for group in _FLAGS.findall(text) for flag in group.split(","))
