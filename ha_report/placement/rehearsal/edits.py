"""What each action does to a CIB.  An edit that changes nothing returns the same object.

Sources: cleanup() in tools/crm_resource.c, and tools/crm_resource_ban.c, of Pacemaker.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from operator import is_

from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.model.core import base_name
from ha_report.cluster.software_versions import parse_version
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib.elements import ImplicitElement, child, children, implied_settings
from ha_report.placement.cib.fail_counts import FAILURE_ATTRIBUTE, expected_rc
from ha_report.placement.cib.resources import KINDS
from ha_report.placement.cib.values import whole_number
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, Role
from ha_report.placement.rehearsal.structure_edits import has_resource, join_group, leave_group, restore_element
from ha_report.placement.settings import (
    NODE_FIELDS,
    PairChange,
    node_naming_element,
    overriding_members,
    pair_change,
    resource_named,
)
from ha_report.placement.what_if import (
    NO_LINE,
    ONLINE,
    copy_with,
    copy_with_change_at,
    map_node_state,
    with_attribute,
    with_ban,
    with_node_offline,
    with_results,
)

_Edit = Callable[[Element, ClusterModel, Action], Element | None]
_Test = Callable[[Element], bool]
_GOOD_PROBE_RESULTS = (0, 7, 8)


def edited(root: Element, cluster: ClusterModel, action: Action) -> Element | None:
    """Return the CIB after an action; None if its consequences cannot be told."""
    if action.verb in _VERBS_WITHOUT_PLACEMENT:
        return root
    name = action.resource
    names_unknown_resource = name and not (resource_named(cluster, name) or has_resource(root, name))
    names_unknown_object = names_unknown_resource or (action.node and not cluster.node(action.node))
    edit = _EDITS.get(action.verb)
    return edit(root, cluster, action) if edit and not names_unknown_object else None


def affects_placement(action: Action) -> bool:
    """Say whether an action can change where resources run."""
    return action.verb not in _VERBS_WITHOUT_PLACEMENT


def needs_whole_cluster(action: Action) -> bool:
    """Say whether `edited` needs to know more of the cluster for `action` than the nodes and the resource that it names."""
    return action.verb is Verb.SET_CONSTRAINT_NODE or (action.verb is Verb.CLEAR_FAILURES and not action.resource)


def with_side_effects(actions: Iterable[Action]) -> list[Action]:
    """Add what may follow from actions: the scheduler clears the failures of a resource whose parameters change."""
    followed = []
    for action in actions:
        followed.append(action)
        if action.verb is Verb.SET_PARAMETER:
            followed.append(Action(Verb.CLEAR_FAILURES, action.resource))
    return followed


def recorded_failures(cluster: ClusterModel) -> Iterator[tuple[str, str]]:
    """Yield the resource and the node of each failure that a clean-up would clear."""
    for (node_name, name), history in cluster.histories.items():
        if any(map(_is_failure, history.children)):
            yield base_name(name), node_name
    for node in cluster.nodes:
        yield from ((name, node.name) for name in filter(None, map(_counted_resource, node.attributes)))


def cleared_with(cluster: ClusterModel, name: str) -> set[str]:
    """Return the resources that a clean-up of `name` covers: its whole group or clone, unless the DC is too old."""
    resource = resource_named(cluster, name)
    if resource is None:
        return {name}
    version = parse_version(cluster.options.get("dc-version", ""))
    since = Form.CLEANUP_OF_WHOLE_GROUP.value.pacemaker
    is_too_old = version and since and version < since
    covered = resource if is_too_old else resource.top
    return {base_name(part.id) for part in covered.walk()}


def _is_failure(result: Element) -> bool:
    rc = whole_number(result.attrib.get("rc-code"))
    is_probe = (result.attrib.get("operation"), result.attrib.get("interval")) == ("monitor", "0")
    is_pending = result.attrib.get("op-status") == "-1"
    return not is_pending and rc not in (_GOOD_PROBE_RESULTS if is_probe else (max(expected_rc(result), 0),))


def _counted_resource(attribute: str) -> str | None:
    match = FAILURE_ATTRIBUTE.match(attribute)
    return base_name(match[2]) if match else None


def _rewritten(element: Element, is_target: _Test, change: Callable[[Element], Element | None]) -> Element:
    """Apply `change` to the outermost descendants that pass a test; None removes one."""
    if not element.children:
        return element
    inner = [change(each) if is_target(each) else _rewritten(each, is_target, change) for each in element.children]
    if all(map(is_, inner, element.children, strict=False)):
        return element
    return copy_with(element, (each for each in inner if each is not None))


def _rewritten_at(element: Element, path: tuple[str, ...], change: Callable[[Element], Element]) -> Element:
    """Apply `change` to the descendant of `element` at `path`, if there is one."""
    if not path:
        return change(element)
    inner = [_rewritten_at(each, path[1:], change) if each.tag == path[0] else each for each in element.children]
    return element if all(map(is_, inner, element.children, strict=False)) else copy_with(element, inner)


def _without(element: Element, is_target: _Test) -> Element:
    return _rewritten(element, is_target, lambda _element: None)


def _having(tags: Collection[str], attribute: str, *values: str | None) -> _Test:
    return lambda element: element.tag in tags and element.attrib.get(attribute) in values


def _with_setting(element: Element, tag: str, action: Action) -> Element:
    """Set or delete a name in the element's own sets of a kind."""
    is_pair = _having(("nvpair",), "name", action.name)
    inner = [_without(each, is_pair) if each.tag == tag else each for each in element.children]
    if action.value is not None:
        inner.append(implied_settings(tag, {str(action.name): action.value}, NO_LINE))
    elif all(map(is_, inner, element.children, strict=False)):
        return element
    return copy_with(element, inner)


def _clear_failures(root: Element, cluster: ClusterModel, action: Action) -> Element:
    covered = cleared_with(cluster, action.resource) if action.resource else None
    failures = [each for each in recorded_failures(cluster) if covered is None or each[0] in covered]
    for node in cluster.nodes:
        names = {name for name, failed_on in failures if failed_on == node.name}
        if names and action.node in (None, node.name):
            root = _with_fresh_histories(root, cluster, node, names)
    return root


def _with_fresh_histories(root: Element, cluster: ClusterModel, node: Node, names: set[str]) -> Element:
    """Forget the failures of resources on a node.  The probes that follow find those that are running."""

    def is_forgotten(element: Element) -> bool:
        if element.tag == "lrm_resource":
            return base_name(element.attrib.get("id", "")) in names
        return element.tag == "nvpair" and _counted_resource(element.attrib.get("name", "")) in names

    def refreshed(state: Element) -> Element:
        state = _without(state, is_forgotten)
        for part in (part for top in cluster.resources for part in top.walk()):
            if base_name(part.id) in names and node in part.active_on and not part.failed:
                task = "promote" if part.role == Role.PROMOTED else "start"
                state = with_results(state, part.history_id or part.id, [(task, 0, 0)])
        return state

    return map_node_state(root, node, refreshed)


def _ban(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    resource, node = str(action.resource), str(action.node)
    return with_ban(root, f"cli-ban-{resource}-on-{node}", resource, node)


def _clear_bans(root: Element, cluster: ClusterModel, action: Action) -> Element:
    nodes = [action.node] if action.node else [node.name for node in cluster.nodes]
    bans = {f"cli-ban-{action.resource}-on-{node}" for node in nodes}
    if action.node is None:
        bans |= {f"cli-prefer-{action.resource}", f"cli-standby-{action.resource}"}
    return _without_constraints(root, bans)


def _remove_constraint(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    return _without_constraints(root, {action.name})


def _without_constraints(root: Element, ids: Collection[str | None]) -> Element:
    def change(section: Element) -> Element:
        kept = [each for each in section.children if each.attrib.get("id", "") not in ids]
        return section if len(kept) == len(section.children) else copy_with(section, kept)

    return _rewritten_at(root, ("configuration", "constraints"), change)


def _set_constraint_node(root: Element, cluster: ClusterModel, action: Action) -> Element | None:
    element = node_naming_element(cluster, action.name)
    if element is None:
        return None
    corrected = copy_with(element, None, **{NODE_FIELDS[element.tag]: str(action.node)})
    if corrected.attrib == element.attrib:
        return root
    return _rewritten(root, lambda each: each is element, lambda _old: corrected)


def _add_constraint(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    resource, other = str(action.resource), str(action.name)
    if action.verb is Verb.ADD_ORDER:
        tag = "rsc_order"
        values = {"first": other, "first-action": action.value or "start", "then": resource, "then-action": "start"}
    else:
        tag = "rsc_colocation"
        values = {"rsc": resource, "with-rsc": other, "with-rsc-role": action.value or "Started", "score": "INFINITY"}
    added = ImplicitElement(tag, {"id": f"{tag}-{resource}-{other}", **values}, NO_LINE)
    return copy_with_change_at(
        root, ("configuration", "constraints"), lambda old: copy_with(old, [*old.children, added])
    )


def _move_in_group(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    def reordered(group: Element) -> Element:
        members = {member.attrib.get("id"): member for member in children(group, "primitive")}
        if action.resource not in members or action.name not in members:
            return group
        inner = [each for each in group.children if each is not members[action.resource]]
        inner.insert(inner.index(members[action.name]), members[action.resource])
        return copy_with(group, inner)

    return _rewritten(root, lambda element: element.tag == "group", reordered)


def _with_changed_pair(root: Element, change: PairChange) -> Element:
    if change.pair.attrib["value"] == change.value:
        return root
    is_pair = _having(("nvpair",), "id", change.pair.attrib["id"])
    return _rewritten(root, is_pair, lambda pair: None if change.value is None else copy_with(pair, value=change.value))


def _set_meta(root: Element, cluster: ClusterModel, action: Action) -> Element:
    for member in overriding_members(cluster, action):
        root = _with_own_meta(root, action._replace(resource=member, value=None))
    change = pair_change(cluster, action)
    return _with_changed_pair(root, change) if change else _with_own_meta(root, action)


def _with_own_meta(root: Element, action: Action) -> Element:
    is_resource = _having(KINDS, "id", action.resource)
    return _rewritten(root, is_resource, lambda resource: _with_setting(resource, "meta_attributes", action))


def _set_utilization(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    is_owner = _having(KINDS, "id", action.resource) if action.resource else _having(("node",), "uname", action.node)
    return _rewritten(root, is_owner, lambda owner: _with_setting(owner, "utilization", action))


def _set_property(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    path = ("configuration", "crm_config")
    return copy_with_change_at(root, path, lambda old: _with_setting(old, "cluster_property_set", action))


def _set_resource_default(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    path = ("configuration", "rsc_defaults")
    return copy_with_change_at(root, path, lambda old: _with_setting(old, "meta_attributes", action))


def _set_node_attribute(root: Element, cluster: ClusterModel, action: Action) -> Element:
    if action.value is not None:  # its commands delete a transient value, which would take precedence
        root = _delete_transient_attribute(root, cluster, action)
    if change := pair_change(cluster, action):
        return _with_changed_pair(root, change)
    is_node = _having(("node",), "uname", action.node)
    return _rewritten(root, is_node, lambda node: _with_setting(node, "instance_attributes", action))


def _delete_transient_attribute(root: Element, _cluster: ClusterModel, action: Action) -> Element:
    is_pair = _having(("nvpair",), "name", action.name)
    return _rewritten(root, _having(("node_state",), "uname", action.node), lambda state: _without(state, is_pair))


def _set_ticket(root: Element, cluster: ClusterModel, action: Action) -> Element:
    name = str(action.name)
    change = {"granted": "true"} if action.verb is Verb.GRANT_TICKET else {"standby": "false"}
    ticket = ImplicitElement("ticket_state", {"id": name, **cluster.tickets.get(name, {}), **change}, NO_LINE)
    root = _without(root, _having(("ticket_state",), "id", name))
    return copy_with_change_at(root, ("status", "tickets"), lambda old: copy_with(old, [*old.children, ticket]))


def _start_node(root: Element, cluster: ClusterModel, action: Action) -> Element | None:
    node = cluster.node(action.node)
    if node is None or node.is_remote:
        return None
    if node.online and not node.shutdown:
        return root
    root = map_node_state(root, node, lambda state: copy_with(state, (), **ONLINE))
    members = {each.id for each in cluster.nodes if not each.is_remote}
    states = children(child(root, "status"), "node_state")
    joined = members & {state.attrib.get("id") for state in states if state.attrib.get("join") == "member"}
    return copy_with(root, None, **{"have-quorum": "1"}) if 2 * len(joined) > len(members) else root


def _stop_node(root: Element, cluster: ClusterModel, action: Action) -> Element | None:
    """Whether the others keep quorum is not in the CIB, unless they are a majority."""
    node = cluster.node(action.node)
    members = [each for each in cluster.nodes if not each.is_remote]
    remaining = [each for each in members if each.online and each is not node]
    if node is None or (node.online and 2 * len(remaining) <= len(members)):
        return None
    return with_attribute(root, node, "shutdown", "1") if node.online else root


def _declare_off(root: Element, cluster: ClusterModel, action: Action) -> Element | None:
    node = cluster.node(action.node)
    if node is None or node.is_remote or not node.unclean:
        return None
    return with_node_offline(root, node)


# A changed parameter restarts its resource where it is, and the command warns of that itself.
_VERBS_WITHOUT_PLACEMENT = (
    Verb.CHANGE_MACHINE,
    Verb.SET_PARAMETER,
    Verb.EDIT_OPERATION,
    Verb.SET_OPERATION_DEFAULT,
    Verb.RESTART,
)
_EDITS: dict[Verb, _Edit] = {
    Verb.ACTIVATE_TICKET: _set_ticket,
    Verb.ADD_COLOCATION: _add_constraint,
    Verb.ADD_ORDER: _add_constraint,
    Verb.BAN: _ban,
    Verb.CLEAR_BANS: _clear_bans,
    Verb.CLEAR_FAILURES: _clear_failures,
    Verb.CONFIRM_OFF: _declare_off,
    Verb.DELETE_TRANSIENT_ATTRIBUTE: _delete_transient_attribute,
    Verb.FENCE: _declare_off,
    Verb.GRANT_TICKET: _set_ticket,
    Verb.JOIN_GROUP: join_group,
    Verb.LEAVE_GROUP: leave_group,
    Verb.MOVE_IN_GROUP: _move_in_group,
    Verb.REMOVE_CONSTRAINT: _remove_constraint,
    Verb.RESTORE_CONSTRAINT: restore_element,
    Verb.RESTORE_RESOURCE: restore_element,
    Verb.SET_CONSTRAINT_NODE: _set_constraint_node,
    Verb.SET_META: _set_meta,
    Verb.SET_NODE_ATTRIBUTE: _set_node_attribute,
    Verb.SET_PROPERTY: _set_property,
    Verb.SET_RESOURCE_DEFAULT: _set_resource_default,
    Verb.SET_UTILIZATION: _set_utilization,
    Verb.START_NODE: _start_node,
    Verb.STOP_NODE: _stop_node,
}
