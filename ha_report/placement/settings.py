"""Finds the element of a CIB that an action must change.  The command and its rehearsal both ask here.

pcs edits only the first set of a resource or node, and neither shell follows a template or a reference:
arrange_first_nvset() in pcs/lib/cib/nvpair.py; set_deep_meta_attr_node() in crmsh/ui_resource.py.
"""

from collections.abc import Iterator
from enum import Enum, auto
from typing import NamedTuple

from ha_report.cluster.config.cib_tree import Element
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.cib.elements import IndexedCib, add_settings, child, children
from ha_report.placement.cib.rules import RuleInput
from ha_report.placement.cib.values import pair_of
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Resource, ResourceKind, with_ancestors

NODE_FIELDS = {"rsc_location": "node", "expression": "value"}  # in which these name a node
_META = "meta_attributes"
_INSTANCE = "instance_attributes"
# These are ended where they are set.  Any other inherited value is overridden, which leaves other resources alone.
_SUSPENSIONS = ("is-managed", "maintenance")
_SWITCHES = (*_SUSPENSIONS, "target-role")
_DEFAULT_VALUES = {"target-role": "Started", "standby": "off", "maintenance": "false"}


class Origin(Enum):
    """Where a value stands, if the shells' own commands would miss it."""

    OTHER_SET = auto()
    REFERENCE = auto()
    TEMPLATE = auto()
    DEFAULTS = auto()


class PairChange(NamedTuple):
    """An nvpair that must be changed by its id."""

    pair: Element
    value: str | None  # None deletes it
    origin: Origin


def resource_named(cluster: ClusterModel, name: str | None) -> Resource | None:
    """Return a resource; of one in a clone, the first instance."""
    return cluster.resource(name) or cluster.resource(f"{name}:0")


def meta_attribute_owner(resource: Resource, name: str) -> str:
    """Return the configured resource that has a meta attribute for this one: itself, or its group, clone or bundle."""
    pair = pair_of(resource.meta.get(name))
    if resource.is_connection and resource.launcher and pair is not None and "id" not in pair.attrib:
        return meta_attribute_owner(resource.launcher, name)  # the connection to a guest copies it from there
    sharing = [each for each in with_ancestors(resource) if pair is not None and pair_of(each.meta.get(name)) is pair]
    return (sharing[-1] if sharing else resource).element.attrib["id"]


def owners_of_value(resource: Resource, name: str) -> list[str]:
    """Return the owner of a meta attribute, after the clone or bundle around it if that has the same value.

    Managing an instance of a clone that is still unmanaged leaves the scheduler with an invalid transition.
    """
    value = resource.meta.get(name, "").lower()
    around = (each for each in reversed(with_ancestors(resource)) if each.kind >= ResourceKind.CLONE)
    alike = (each for each in (*around, resource) if each.meta.get(name, "").lower() == value)
    return [*dict.fromkeys(meta_attribute_owner(each, name) for each in alike)]


def pair_change(cluster: ClusterModel, action: Action) -> PairChange | None:
    """Return the change that carries out an action; None if it is enough to edit the resource or node itself."""
    for holder, origin in _holders(cluster, action):
        if (pair := pair_of(_value_in(cluster, holder, action))) is not None:
            found = origin or _own_origin(cluster.document, holder, _set_tag(action), pair)
            return PairChange(pair, explicit_value(action), found) if found and "id" in pair.attrib else None
    return None


def explicit_value(action: Action) -> str | None:
    """Return the value that an action asks for.  Deleting a switch could uncover another, so it gets its default."""
    if action.value is None and action.verb is not Verb.SET_PARAMETER:
        return _DEFAULT_VALUES.get(str(action.name))
    return action.value


def is_entangled(cluster: ClusterModel, action: Action) -> bool:
    """Say whether a shell's command for a meta attribute would change too much or too little.

    The shells go on to a resource's members or parents, and pcs deletes a value, which uncovers an inherited one.
    """
    resource, name = resource_named(cluster, action.resource), str(action.name)
    element = _definition(cluster, resource)
    if resource is None or element is None or action.verb is not Verb.SET_META:
        return False
    first_set = child(element, _META)
    if resource.is_bundled or (first_set is not None and not _is_plain(cluster.document, first_set)):
        return True
    if name not in _SWITCHES:
        return False
    members = [part.element for part in resource.walk() if part is not resource]
    if any(_value_in(cluster, member, action) for member in members):
        return True
    above = [each.element for each in with_ancestors(resource)[1:]] + [each for each, _ in _shared(cluster, element)]
    inherited = {value.lower() for each in above if (value := _value_in(cluster, each, action))}
    return action.resumes and not inherited <= {str(explicit_value(action)).lower()}


def overriding_members(cluster: ClusterModel, action: Action) -> list[str]:
    """Return the members whose own target-role would keep them running if an action disables their group or clone."""
    resource = resource_named(cluster, action.resource) if action.stops else None
    members = (_definition(cluster, part) for part in resource.walk() if part is not resource) if resource else ()
    roles = {each.attrib["id"]: _value_in(cluster, each, action) for each in members if each is not None}
    return [name for name, role in roles.items() if role and role.lower() != "stopped"]


def node_values(cluster: ClusterModel, action: Action) -> tuple[str | None, str | None]:
    """Return the permanent and the transient value of the node attribute that an action names."""
    nodes, status = cluster.document.section("configuration", "nodes"), cluster.document.section("status")
    transient = child(_of_node(status, "node_state", action.node), "transient_attributes")
    return _value_in(cluster, _of_node(nodes, "node", action.node), action), _value_in(cluster, transient, action)


def node_naming_element(cluster: ClusterModel, constraint: str | None) -> Element | None:
    """Return a location constraint if it names its node itself, or else the only expression that does."""
    element = cluster.document.find("rsc_location", constraint)
    if element is None or "node" in element.attrib:
        return element
    expressions = (each for rule in children(element, "rule") for each in children(rule, "expression"))
    naming = [each for each in expressions if each.attrib.get("attribute") == "#uname" and "id" in each.attrib]
    return naming[0] if len(naming) == 1 else None


def _holders(cluster: ClusterModel, action: Action) -> Iterator[tuple[Element, Origin | None]]:
    """Yield the elements whose value an action may change, in the order of their precedence."""
    if action.verb is Verb.SET_NODE_ATTRIBUTE:
        node = _of_node(cluster.document.section("configuration", "nodes"), "node", action.node)
        if node is not None:
            yield node, None
        return
    resource = resource_named(cluster, action.resource)
    element = _definition(cluster, resource)
    if resource is None or element is None:
        return
    yield element, None
    if action.resumes and action.name in _SUSPENSIONS:
        deciding = pair_of(resource.meta.get(action.name))  # which may be that of a parent
        yield from (
            each for each in _shared(cluster, element) if pair_of(_value_in(cluster, each[0], action)) is deciding
        )


def _shared(cluster: ClusterModel, element: Element) -> Iterator[tuple[Element, Origin]]:
    if (template := cluster.document.find("template", element.attrib.get("template"))) is not None:
        yield template, Origin.TEMPLATE
    if (defaults := cluster.document.section("configuration", "rsc_defaults")) is not None:
        yield defaults, Origin.DEFAULTS


def _own_origin(document: IndexedCib, holder: Element, tag: str, pair: Element) -> Origin | None:
    """Return None for the usual case: the only pair of its name, in the first set, which nothing else uses."""
    sets = [*children(holder, tag)]
    own_set = next((each for each in sets if any(inner is pair for inner in _pairs_in(each))), None)
    if own_set is None or document.is_referenced(own_set) or document.is_referenced(pair):
        return Origin.REFERENCE
    resolved = (document.resolved(entry) for each in sets for entry in _pairs_in(document.resolved(each)))
    namesakes = [each for each in resolved if each is not None and each.attrib.get("name") == pair.attrib["name"]]
    return None if len(namesakes) == 1 and own_set is sets[0] else Origin.OTHER_SET


def _pairs_in(block: Element | None) -> Iterator[Element]:
    return children(child(block, "attributes") or block, "nvpair")


def _is_plain(document: IndexedCib, block: Element) -> bool:
    """Say whether a new pair in a set would always apply, and only to its own resource."""
    return not ("id-ref" in block.attrib or document.is_referenced(block) or child(block, "rule"))


def _value_in(cluster: ClusterModel, holder: Element | None, action: Action) -> str | None:
    """Return the value that an element's own sets give the name of an action."""
    resource = resource_named(cluster, action.resource)
    rule_input = RuleInput(cluster.now, agent=resource.agent) if resource else RuleInput(cluster.now)
    values: dict[str, str] = {}
    add_settings(values, holder, _set_tag(action), cluster.document, rule_input)
    return values.get(str(action.name))


def _set_tag(action: Action) -> str:
    return _META if action.verb is Verb.SET_META else _INSTANCE


def _definition(cluster: ClusterModel, resource: Resource | None) -> Element | None:
    """Return a resource's element without its template; None if Pacemaker only derives the resource."""
    return cluster.document.find(resource.element.tag, resource.element.attrib.get("id")) if resource else None


def _of_node(parent: Element | None, tag: str, name: str | None) -> Element | None:
    return next((each for each in children(parent, tag) if each.attrib.get("uname") == name), None)
