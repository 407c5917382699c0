"""Maps an action, whether typed or planned, to the settings affected.

Sources: tools/crm_resource.c, crm_resource_ban.c and crm_resource_runtime.c of Pacemaker; pcs/lib/cib/resource/common.py.

The result is *requests*: records that turn a setting on or off, or make it unknown (None). A key with None in a field
is a pattern for many settings. A *holder* is the element of the CIB that keeps a setting on, and the *levels* of a
primitive are itself and its parents, the nearest first.
"""

from collections.abc import Iterator

from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.cluster.model.core import FALSE, TRUE, UNPROMOTED, base_name
from ha_report.common.times import MILLISECOND
from ha_report.history.settings.lineage import Lineage
from ha_report.history.settings.model import (
    CLUSTER_MAINTENANCE,
    LEFT_BY_MOVE,
    UNMANAGED_BY_DEFAULT,
    UNTIL_REBOOT,
    WRITTEN,
    Holder,
    Kind,
    Origin,
    Position,
    SettingKey,
    SettingRecord,
)
from ha_report.knowledge.actions import Action, Verb

NODE_MODES = {"standby": Kind.STANDBY, "maintenance": Kind.MAINTENANCE}
# The meta attributes that are settings, and the values with which each is on.
META_SETTINGS = (
    (Kind.DISABLED, "target-role", ("stopped",)),
    (Kind.DEMOTED, "target-role", tuple(role.lower() for role in UNPROMOTED)),
    (Kind.UNMANAGED, "is-managed", FALSE),
    (Kind.UNMANAGED, "maintenance", TRUE),
)
# Likewise for the cluster's properties.
PROPERTY_SETTINGS = {
    CLUSTER_MAINTENANCE: ("maintenance-mode", TRUE),
    UNMANAGED_BY_DEFAULT: ("is-managed-default", FALSE),
}
CONSTRAINT_KINDS = (Kind.BAN, Kind.PREFERENCE)


def records_of_action(action: Action, lineage: Lineage) -> list[SettingRecord]:
    """Return a request for each key or pattern of keys that `action` sets.  The requests have no position yet."""
    match action.verb:
        case Verb.SET_NODE_ATTRIBUTE | Verb.SET_TRANSIENT_ATTRIBUTE | Verb.DELETE_TRANSIENT_ATTRIBUTE:
            return list(_node_requests(action))
        case _ if action.is_side_effect:
            return list(_side_effect_requests(action, lineage))
        case Verb.SET_PROPERTY:
            return list(_property_requests(action))
        case Verb.SET_META | Verb.SET_META_OF_MEMBERS if action.resource:
            return list(_meta_requests(action, action.resource, lineage))
        case Verb.CLEAR_FAILURES | Verb.REPROBE:
            return list(_clean_up_requests(action, lineage))
        case Verb.STOP_NODE | Verb.FENCE if action.node:
            return list(_ended_with_cluster(action.node))
        case Verb.UNKNOWN if action.resource:
            return [request._replace(value=None) for request in _clean_up_requests(action, lineage)]
        case Verb.UNKNOWN | Verb.SITE_COMMAND:
            of_resources = Kind.DISABLED, Kind.DEMOTED, Kind.UNMANAGED, Kind.UNMANAGED_BY_DEFAULT
            kinds = (*NODE_MODES.values(), *of_resources, *CONSTRAINT_KINDS)
            return [_request(SettingKey(kind, None, None, None), value=None) for kind in kinds]
    return list(_constraint_requests(action))


def _side_effect_requests(action: Action, lineage: Lineage) -> Iterator[SettingRecord]:
    match action.verb:
        case Verb.END_STANDBY if action.node:
            holder = Holder(action.node, UNTIL_REBOOT if action.value == "reboot" else Kind.STANDBY.value)
            # It stays a suspect: if the standby outlasts this, crmsh is older, or the attribute manager has restored it.
            request = _request(SettingKey(Kind.STANDBY, node=action.node), holder, value=False)
            yield request._replace(is_for_known_holder=True)
        case Verb.REPLACE_LOCATION:
            for kind in CONSTRAINT_KINDS:
                yield _request(SettingKey(kind, action.resource, action.node, None), value=False)
        case Verb.DROP_CONFLICTS:
            names: list[str | None] = [*lineage.primitives(action.resource)] if action.resource else [None]
            yield from (_request(SettingKey(Kind.UNMANAGED, name), value=None) for name in names)
            if action.name == "maintenance-mode":
                of_nodes = _request(SettingKey(Kind.MAINTENANCE, node=None), value=None)
                yield of_nodes._replace(spared=frozenset([CLUSTER_MAINTENANCE]))


def _ended_with_cluster(node: str) -> Iterator[SettingRecord]:
    """Yield the end of the transient attributes and the history of `node`, which a cluster stop there erases."""
    for kind in NODE_MODES.values():
        yield _request(SettingKey(kind, "", node, None), Holder(node, UNTIL_REBOOT), value=False)
    yield _request(SettingKey(Kind.FAILURE, None, node, None), value=False)


def without_unexpired_lifetime(action: Action, typed_us: int | None, end_us: int | None) -> Action:
    """Return a ban or a move as a lasting one if its lifetime, from `typed_us` on, goes beyond `end_us`."""
    lifetime_ms = parse_duration_ms(action.value or "") if action.verb in (Verb.BAN, Verb.PREFER) else None
    if lifetime_ms and typed_us and end_us and typed_us + lifetime_ms * MILLISECOND > end_us:
        return action._replace(value=None)
    return action


def holder_of_constraint(name: str) -> Holder:
    """Return what holds the ban or preference of the constraint `name`."""
    return Holder("", LEFT_BY_MOVE if name.startswith(MOVE_CONSTRAINT_PREFIXES) else WRITTEN)


def _request(key: SettingKey, *holders: Holder, value: bool | None) -> SettingRecord:
    return SettingRecord(key, value, Position(0), Origin.REQUEST, holders=holders)


def _property_requests(action: Action) -> Iterator[SettingRecord]:
    for key, (name, values) in PROPERTY_SETTINGS.items():
        if action.name == name:
            yield _request(key, value=(action.value or "").lower() in values)


def _node_requests(action: Action) -> Iterator[SettingRecord]:
    kind = NODE_MODES.get(action.name or "")
    if kind is None:
        return
    if action.node is None:  # the paste does not show where it was typed
        yield _request(SettingKey(kind, node=None), value=None)._replace(spared=frozenset([CLUSTER_MAINTENANCE]))
        return
    holder = Holder(action.node, kind.value if action.verb is Verb.SET_NODE_ATTRIBUTE else UNTIL_REBOOT)
    yield _request(SettingKey(kind, node=action.node), holder, value=(action.value or "").lower() in TRUE)


def _meta_requests(action: Action, resource: str, lineage: Lineage) -> Iterator[SettingRecord]:
    for kind, attribute, values in META_SETTINGS:
        if action.name != attribute:
            continue
        is_on = (action.value or "").lower() in values
        element = resource if attribute == "maintenance" else lineage.element_of(resource)
        for primitive in lineage.primitives(resource):
            owners = [element] if is_on else _released_levels(action, element, lineage.levels(primitive), lineage)
            yield _request(SettingKey(kind, primitive), *(Holder(owner, attribute) for owner in owners), value=is_on)


def _released_levels(action: Action, resource: str, levels: list[str], lineage: Lineage) -> list[str]:
    """Return the `levels` of a primitive that no longer hold a setting after `action` turns it off on `resource`.

    For the primitive web in the group g, `levels` is ["web", "g"]. The first case that applies decides:

    1. is-managed: all levels.
    2. The action is also applied to the members: `resource` and the levels inside it, so both for g.
    3. maintenance: only `resource`.
    4. target-role: `resource`, and also its parents if a value is set, which overrides theirs. Setting Started on web
       releases both levels, while deleting web's attribute releases only web.
    """
    if action.name == "is-managed":  # all tools apply it to the members, and a value overrides the parents'
        return levels
    if action.verb is Verb.SET_META_OF_MEMBERS:
        return levels[: levels.index(resource) + 1]
    if action.name == "maintenance":
        return [resource]
    own = [level for level in levels if resource in (level, lineage.element_of(level))]
    return [*own, *levels[levels.index(resource) + 1 :]] if action.value else own


def _clean_up_requests(action: Action, lineage: Lineage) -> Iterator[SettingRecord]:
    """Yield the failures that `action` clears: as a rule, those of the whole group or clone."""
    names: list[str | None] = [None]
    if action.resource:
        resource = base_name(action.resource)
        names = [*(lineage.members(resource) if action.value == "alone" else lineage.cleaned_with(resource))]
    for name in names:
        yield _request(SettingKey(Kind.FAILURE, name, action.node, action.name), value=False)
    if action.name and not action.resource:  # without a resource, the operation does not limit the fail counts
        yield _request(SettingKey(Kind.FAILURE, None, action.node, ""), value=False)


def _constraint_requests(action: Action) -> Iterator[SettingRecord]:
    """Yield the bans and preferences that `action` adds or removes. Deleting a resource ends other settings, too."""
    resource, node, by_move = action.resource, action.node, Holder("", LEFT_BY_MOVE)
    # Whether the new constraint still exists. With any other value it has a lifetime and may have expired: None.
    lasts = {None: True, "removed": False}.get(action.value)
    match action.verb:
        case Verb.BAN:
            name = f"cli-ban-{resource}-on-{node}" if node else ""
            yield _request(SettingKey(Kind.BAN, resource, node or "", name), by_move, value=lasts)
        case Verb.PREFER:
            yield _request(SettingKey(Kind.BAN, resource, node, None), by_move, value=False)
            yield _request(SettingKey(Kind.PREFERENCE, resource, None, None), by_move, value=False)
            yield _request(SettingKey(Kind.PREFERENCE, resource, node, f"cli-prefer-{resource}"), by_move, value=lasts)
        case Verb.ADD_BAN_CONSTRAINT:
            yield _request(SettingKey(Kind.BAN, resource, node, action.name), Holder("", WRITTEN), value=True)
        case Verb.CLEAR_BANS if action.value != "expired":
            for kind in CONSTRAINT_KINDS:
                yield _request(SettingKey(kind, resource, node, None), by_move, value=False)
            if node:  # this may be the node of a ban that names none
                yield _request(SettingKey(Kind.BAN, resource, "", None), value=None)
        case Verb.REMOVE_CONSTRAINT:
            yield from (_request(SettingKey(kind, None, None, action.name), value=False) for kind in CONSTRAINT_KINDS)
        case Verb.DELETE_RESOURCE:
            for kind in (*CONSTRAINT_KINDS, Kind.DISABLED, Kind.UNMANAGED, Kind.FAILURE):
                yield _request(SettingKey(kind, resource, None, None), value=False)
