"""Reads the resources of a CIB: primitives, groups and clones with their instances; container_bundles.py has the bundles.

Source: Pacemaker's lib/pengine/complex.c (pe__unpack_resource), clone.c, group.c.
"""

from ha_report.cluster.config.cib_tree import Element
from ha_report.placement.cib.elements import ImplicitElement, add_settings, child, children
from ha_report.placement.cib.options import is_on
from ha_report.placement.cib.rules import RuleInput
from ha_report.placement.cib.values import (
    INFINITY,
    CibValue,
    instance_count,
    is_true,
    milliseconds,
    score_of,
    whole_number,
)
from ha_report.placement.cluster_model import ClusterModel
from ha_report.placement.model import Node, NodeScore, Probes, Resource, ResourceKind, Role, with_ancestors

KINDS = {
    "primitive": ResourceKind.PRIMITIVE,
    "group": ResourceKind.GROUP,
    "clone": ResourceKind.CLONE,
    "master": ResourceKind.CLONE,
    "master_slave": ResourceKind.CLONE,
    "bundle": ResourceKind.BUNDLE,
}
ROLES = {
    "stopped": Role.STOPPED,
    "started": Role.STARTED,
    "slave": Role.UNPROMOTED,
    "unpromoted": Role.UNPROMOTED,
    "master": Role.PROMOTED,
    "promoted": Role.PROMOTED,
}
_UNIQUE_STANDARDS = ("ocf", "stonith", None)  # agents of others cannot tell instances apart
_TRUE = CibValue("true", 0)


def role_of(text: str | None) -> Role:
    """Return the role that a text means, in the words of any version."""
    return ROLES.get((text or "").lower(), Role.UNKNOWN)


def is_connection(element: Element) -> bool:
    """Return whether a primitive connects to a remote or guest node."""
    names = (element.attrib.get(name, "").lower() for name in ("class", "provider", "type"))
    return tuple(names) == ("ocf", "pacemaker", "remote")


def read_resource(
    cluster: ClusterModel, element: Element, parent: Resource | None = None, instance: str = ""
) -> Resource:
    """Read a primitive, group or clone with its children; `instance` is the clone instance number."""
    resource = read_settings(cluster, element, parent, instance)
    _add_children(cluster, resource, instance)
    allow_by_default(cluster, resource)
    return resource


def read_settings(cluster: ClusterModel, element: Element, parent: Resource | None, instance: str = "") -> Resource:
    """Read a resource without its children."""
    name = element.attrib["id"]
    if instance:
        name += f":{instance}"
    merged = _with_template(cluster, element)
    resource = Resource(name, merged, KINDS[element.tag], parent)
    _set_meta(cluster, resource)
    _set_operations(cluster, resource)
    _apply_meta_attributes(cluster, resource)
    _set_failure_handling(cluster, resource)
    resource.next_role = target_role(resource)
    capacity: dict[str, str] = {}
    add_settings(capacity, merged, "utilization", cluster.document, RuleInput(cluster.now))
    resource.utilization = {key: whole_number(value) or 0 for key, value in capacity.items()}
    cluster.by_id.setdefault(resource.id, resource)
    return resource


def _with_template(cluster: ClusterModel, element: Element) -> Element:
    """Merge a primitive with its template; the primitive's settings take precedence."""
    reference = element.attrib.get("template")
    if not reference:
        return element
    templates = children(cluster.document.section("configuration", "resources"), "template")
    template = next((candidate for candidate in templates if candidate.attrib.get("id") == reference), None)
    if template is None:
        return element
    users = cluster.templates.setdefault(reference, [])
    if element.attrib["id"] not in users:
        users.append(element.attrib["id"])
    attributes = {**template.attrib, **element.attrib}
    return ImplicitElement(element.tag, attributes, element.line, [*template.children, *element.children])


def _set_meta(cluster: ClusterModel, resource: Resource) -> None:
    """Set a resource's meta attributes from its element, its ancestors, rsc_defaults, and its clone's implicit values."""
    meta, rule_input = resource.meta, RuleInput(cluster.now, agent=resource.agent)
    meta |= {name: value for name, value in resource.element.attrib.items() if name != "description"}
    if resource.element.tag in ("master", "master_slave"):
        meta["promotable"] = _TRUE
    add_settings(meta, resource.element, "meta_attributes", cluster.document, rule_input)
    inherited: dict[str, str] = {}
    for ancestor in with_ancestors(resource)[1:]:
        add_settings(inherited, ancestor.element, "meta_attributes", cluster.document, rule_input)
    resource.meta = inherited | meta
    defaults = cluster.document.section("configuration", "rsc_defaults")
    add_settings(resource.meta, defaults, "meta_attributes", cluster.document, rule_input)
    if "is-managed-default" in cluster.options:  # of Pacemaker 1; later ones move it to rsc_defaults (upgrade-2.10.xsl)
        resource.meta.setdefault("is-managed", cluster.options["is-managed-default"])
    if resource.parent is not None:
        resource.meta = resource.parent.meta | resource.meta


def _set_operations(cluster: ClusterModel, resource: Resource) -> None:
    """Keep the operations; those of a template count where the primitive has none of this name and role."""
    for section in reversed(list(children(resource.element, "operations"))):
        seen = set(map(_operation_key, resource.operations))
        operations = children(cluster.document.resolved(section), "op")
        resource.operations += [each for each in operations if not seen or _operation_key(each) not in seen]


def _operation_key(element: Element) -> tuple[str | None, str | None]:
    role = element.attrib.get("role", "").lower()
    if role in ("", "started", "slave", "unpromoted"):
        return element.attrib.get("name"), None
    return element.attrib.get("name"), role


def _apply_meta_attributes(cluster: ClusterModel, resource: Resource) -> None:
    meta = resource.meta
    managed = meta.get("is-managed", "default")
    resource.managed = managed.lower() == "default" or is_true(managed)
    if is_true(meta.get("maintenance")) or is_on(cluster.options, "maintenance-mode"):
        resource.managed, resource.maintenance = False, True
    resource.priority = score_of(meta.get("priority"))
    resource.critical = "critical" not in meta or is_true(meta["critical"])
    resource.stickiness = score_of(meta.get("resource-stickiness"))
    resource.is_connection = resource.kind == ResourceKind.PRIMITIVE and is_connection(resource.element)
    resource.is_fence_device = resource.standard == "stonith"
    cluster.has_fencing = cluster.has_fencing or resource.is_fence_device
    resource.multiple_active = (meta.get("multiple-active") or "stop_start").lower()
    resource.unique = resource.top.kind != ResourceKind.CLONE or _is_unique(resource)
    resource.promotable = resource.top.kind == ResourceKind.CLONE and is_true(meta.get("promotable"))
    resource.requires = _effective_requires(cluster, resource)


def _is_unique(resource: Resource) -> bool:
    value = resource.meta.get("globally-unique")
    if value is not None:
        return is_true(value)
    return instance_count(resource.meta.get("clone-node-max"), 1) > 1


def _effective_requires(cluster: ClusterModel, resource: Resource) -> str:
    """Return the effective value of `requires`: nothing, quorum, fencing or unfencing."""
    fencing_enabled = is_on(cluster.options, "fencing-enabled")
    value = resource.meta.get("requires", "").lower()
    if value in ("nothing", "quorum", "fencing"):
        return value
    if value == "unfencing":
        return "quorum" if resource.is_fence_device or not fencing_enabled else value
    if resource.is_fence_device or resource.is_connection:
        return "quorum"
    if fencing_enabled:
        return "fencing"
    return "nothing" if cluster.no_quorum_policy == "ignore" else "quorum"


def _set_failure_handling(cluster: ClusterModel, resource: Resource) -> None:
    threshold = score_of(resource.meta.get("migration-threshold"), INFINITY)
    resource.migration_threshold = INFINITY if threshold < 0 else threshold
    resource.failure_timeout_ms = milliseconds(resource.meta.get("failure-timeout"))
    if resource.is_connection and "container" not in resource.meta:
        parameters: dict[str, str] = {}
        rule_input = RuleInput(cluster.now, agent=resource.agent)
        add_settings(parameters, resource.element, "instance_attributes", cluster.document, rule_input)
        if interval := parameters.get("reconnect_interval"):
            resource.reconnect_ms = resource.failure_timeout_ms = milliseconds(interval)


def target_role(resource: Resource) -> Role:
    """Return the target-role if it limits the resource (Stopped or Unpromoted), else UNKNOWN."""
    role = role_of(resource.meta.get("target-role"))
    if role == Role.STOPPED or (role == Role.UNPROMOTED and resource.top.promotable):
        return role
    return Role.UNKNOWN


def _add_children(cluster: ClusterModel, resource: Resource, instance: str) -> None:
    """Read the members of a group or the instances of a clone."""
    if resource.kind == ResourceKind.GROUP:
        resource.ordered = is_true(resource.meta.get("ordered", "true"))
        resource.colocated = is_true(resource.meta.get("collocated", "true"))
        for element in children(resource.element, "primitive"):
            resource.children.append(read_resource(cluster, element, resource, instance))
    elif resource.kind == ResourceKind.CLONE:
        _add_instances(cluster, resource)
    elif resource.standard not in _UNIQUE_STANDARDS and resource.unique and resource.top.kind == ResourceKind.CLONE:
        _make_anonymous(cluster, resource.top)
        resource.unique = False


def _make_anonymous(cluster: ClusterModel, clone: Resource) -> None:
    """Make a clone anonymous, because its agent's class does not support unique instances."""
    clone.node_max = 1
    clone.instance_max = min(clone.instance_max, len(cluster.nodes))
    for part in clone.walk():
        part.unique = False
        part.meta["globally-unique"] = CibValue("false", 0)


def _add_instances(cluster: ClusterModel, clone: Resource) -> None:
    meta = clone.meta
    if clone.promotable:
        clone.promoted_max = instance_count(meta.get("promoted-max", meta.get("master-max")), 1)
        clone.promoted_node_max = instance_count(meta.get("promoted-node-max", meta.get("master-node-max")), 1)
    clone.node_max = instance_count(meta.get("clone-node-max"), 1) if clone.unique else 1
    clone.instance_max = instance_count(meta.get("clone-max"), max(1, len(cluster.nodes)))
    clone.template = child(clone.element, "primitive", "group")
    meta.setdefault("resource-stickiness", CibValue("1", 0))
    meta["globally-unique"] = CibValue("true" if clone.unique else "false", 0)
    for _ in range(max(clone.instance_max, 1)):
        add_instance(cluster, clone)


def add_instance(cluster: ClusterModel, clone: Resource) -> Resource | None:
    """Add an instance to a clone; one above clone-max is to be removed."""
    if clone.template is None:
        return None
    is_surplus = clone.instance_count >= clone.instance_max
    instance = read_resource(cluster, clone.template, clone, str(clone.instance_count))
    clone.instance_count += 1
    clone.children.append(instance)
    if is_surplus:
        for part in instance.walk():
            part.removed = True
    return instance


def allow_by_default(cluster: ClusterModel, resource: Resource) -> None:
    """Allow a resource on all nodes, unless the cluster asks for a constraint first (symmetric-cluster=false)."""
    if is_on(cluster.options, "symmetric-cluster"):
        for node in cluster.nodes:
            if node.probes != Probes.NEVER:
                _allow_on_node(resource, node)
    elif resource.is_connection and "container" in resource.meta:
        cluster.add_score_on_all_nodes(resource, 0)


def _allow_on_node(resource: Resource, node: Node) -> None:
    if resource.exclusive_probes:
        return
    for inner in resource.children:
        _allow_on_node(inner, node)
    if node.id not in resource.node_scores:
        resource.node_scores[node.id] = NodeScore(node, node.score, node.probes)


def parameters_on(cluster: ClusterModel, resource: Resource, node: Node) -> dict[str, str]:
    """Return the parameters of a resource, with those of its group and clone; rules may choose other ones for each node."""
    rule_input = RuleInput(cluster.now, node_attributes=node.attributes)
    parameters: dict[str, str] = {}
    for ancestor in with_ancestors(resource):
        add_settings(parameters, ancestor.element, "instance_attributes", cluster.document, rule_input)
    return parameters
