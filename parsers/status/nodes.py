"""Reads nodes in crm_mon's output: lists of nodes by state, and single lines for nodes in other states.

An argument `bare` is a line without its indentation and bullet. A node's *roles* say whether it is a remote or a guest
node.
"""

import re
from typing import NamedTuple

from ha_report.cluster.model.core import NodeState
from ha_report.common.safe_regex import lazy_compile

_STATE_AND_ROLES_BY_LABEL: dict[str, tuple[str, tuple[str, ...]]] = {
    "online": ("online", ()),
    "offline": ("offline", ()),
    "standby": ("standby", ()),
    "maintenance": ("maintenance", ()),
    "pending": ("pending", ()),
    "remoteonline": ("online", ("remote",)),
    "remoteoffline": ("offline", ("remote",)),
    "guestonline": ("online", ("guest",)),
    "guestoffline": ("offline", ("guest",)),
    "containers": ("online", ("guest",)),  # 1.1.11: name:resource of the container
    "standby with resource(s) running": ("standby", ()),
}
_LIST = lazy_compile(r"(?P<kind>[A-Z][A-Za-z ()]+?) ?:\s*\[(?P<names>[^\]]*)\]?.*")
_PCS_LIST = lazy_compile(
    r"(?P<kind>Online|Standby|Standby with resource\(s\) running|Maintenance|Offline):(?P<names>.*)"
)  # pcs status nodes

_ROLES: dict[str, tuple[str, ...]] = {
    "RemoteNode": ("remote",),
    "GuestNode": ("guest",),
    "ContainerNode": ("guest",),
    "Node": (),
}
_NODE = lazy_compile(
    r"(?P<kind>Node|RemoteNode|GuestNode|ContainerNode) (?P<name>\S+?)(?: \((?P<id>[^()]*)\))?:(?: +(?P<state>.*?):?)?"
)
_STATE = lazy_compile(
    r"(?P<state>online|OFFLINE(?: \((?:standby|maintenance)\))?|standby(?: \(on-fail\))?|maintenance|pending"
    r"|UNCLEAN \((?:online|offline|pending)\))(?: \(with active resources\))?(?: \(health is \w+\))?(?:, feature set .*)?",
    re.IGNORECASE,
)
# "* Node node01:" and "* Node: node01 (1):" above a node's attributes or history.
_HEADING = lazy_compile(r"Node:? (?P<name>\S+?)(?: \([^()]*\))?:?(?: +\w+=\S+)?")


_IDS = lazy_compile(r" \(\d+\)")  # after the names in `pcs status --full`
_NAME_AND_ID = lazy_compile(r"(?<![^\s\[])([^\s\[]+) \((\d+)\)")


class NodeFlags(NamedTuple):
    """What the scheduler knows of a node."""

    online: bool
    unclean: bool
    pending: bool
    standby: bool
    maintenance: bool
    standby_on_fail: bool

    @property
    def state(self) -> str:
        """The state that crm_mon prints as text (lib/pengine/pe_output.c, node_text_status), with one difference.

        An offline node whose standby is that of on-fail is just "offline". "offline (standby)" would pass for a
        standby on request, which outlasts the node's return.
        """
        if self.unclean:
            if self.online:
                return "UNCLEAN (online)"
            return "UNCLEAN (pending)" if self.pending else "UNCLEAN (offline)"
        if self.pending:
            return "pending"
        if self.standby_on_fail:
            return "standby (on-fail)" if self.online else "offline"
        if self.standby or self.maintenance:
            mode = "standby" if self.standby else "maintenance"
            return mode if self.online else f"offline ({mode})"
        return "online" if self.online else "offline"


def read_list(bare: str) -> list[NodeState] | None:
    """Read `Online: [ a b ]`; None if the line is not a list of nodes."""
    match = _LIST.fullmatch(bare)
    kind = _STATE_AND_ROLES_BY_LABEL.get(match["kind"].lower()) if match else None
    return _nodes(match["names"], *kind) if match and kind else None


def read_pcs_list(bare: str) -> list[NodeState] | None:
    """Read `Online: a b` from `pcs status nodes`; None if the line `bare` is no such list."""
    match = _PCS_LIST.fullmatch(bare)
    if not match:
        return None
    return _nodes(match["names"], *_STATE_AND_ROLES_BY_LABEL[match["kind"].lower()])


def _nodes(names: str, state: str, roles: tuple[str, ...]) -> list[NodeState]:
    return [NodeState(_without_host(name, roles), state, roles) for name in _IDS.sub("", names).split()]


def ids_in_list(bare: str) -> dict[str, str]:
    """Return the id of each node in `Online: [ a (1) b (2) ]`."""
    return dict(_NAME_AND_ID.findall(bare))


def unlisted_count(listed: list[NodeState], configured: int | None) -> int:
    """Return how many of the `configured` nodes are not `listed`; 0 if there are guests, as some go unlisted."""
    if configured is None or not listed or any("guest" in node.roles for node in listed):
        return 0
    return max(configured - len(listed), 0)


def read_node(bare: str) -> NodeState | None:
    """Read `Node n (id): UNCLEAN (offline)`; the state is None where none is printed."""
    match = _NODE.fullmatch(bare)
    if match is None:
        return None
    roles = _ROLES[match["kind"]]
    name = _without_host(match["name"], roles)
    if not match["state"]:
        return NodeState(name, None, roles)
    state = _STATE.fullmatch(match["state"])
    if state is None:
        return None  # other text
    return NodeState(name, state["state"].replace("OFFLINE", "offline"), roles)


def read_heading(bare: str, guests: set[str]) -> str | None:
    """Return the node in `bare`, if that is the heading above attributes or a history; `guests` are the guest nodes."""
    match = _HEADING.fullmatch(bare)
    if match is None:
        return None
    name = match["name"]
    guest = name.rpartition("@")[0]  # a guest node is printed as guest@host
    return guest if guest in guests else name


def _without_host(name: str, roles: tuple[str, ...]) -> str:
    """Return a node's name without the host on which a guest runs: name@host, or name:container in 1.1.11."""
    if "guest" not in roles:
        return name
    return re.split(r"[@:](?=[^@:]*$)", name)[0] or name
