"""The places in which a setting can stand, and the tools that put it there."""

from typing import NamedTuple
from xml.etree import ElementTree as ET

PCS_VERBS = {"is-managed": "unmanage", "target-role": "disable"}
CRM_VERBS = {"is-managed": "unmanage", "target-role": "stop", "maintenance": "maintenance"}
OPPOSITES = {"is-managed": "true", "target-role": "Started", "maintenance": "false"}
META, INSTANCE = "meta_attributes", "instance_attributes"


class Setting(NamedTuple):
    owner: str  # a group, clone or bundle, or a node
    name: str
    value: str


def add(cib, parent, tag, **attributes):
    """Add an element with an id of its own."""
    ids = {each.get("id") for each in cib.iter()}
    identifier = next(name for number in range(len(ids) + 1) if (name := f"{tag}-{number}") not in ids)
    return ET.SubElement(parent, tag, id=identifier, **attributes)


def add_set(cib, parent, tag, name, value):
    block = add(cib, parent, tag)
    add(cib, block, "nvpair", name=name, value=value)
    return block


def resource_in(cib, setting):
    return cib.find(f".//resources/*[@id='{setting.owner}']")


def last_member(cib, setting):
    """A bundle without a primitive stands for itself."""
    top = resource_in(cib, setting)
    return [top, *top.iter("primitive")][-1]


def add_template(cib):
    return add(cib, cib.find(".//resources"), "template", **{"class": "ocf", "provider": "pacemaker", "type": "Dummy"})


def by_crm_resource(cluster, setting):
    cluster.tool("crm_resource", "--resource", setting.owner, "--meta", "-p", setting.name, "-v", setting.value)


def by_pcs(cluster, setting):
    """pcs unmanages each member.  It has no verb for maintenance."""
    if setting.name in PCS_VERBS:
        cluster.tool("pcs", "-f", cluster.path, "resource", PCS_VERBS[setting.name], setting.owner)
    else:
        by_crm_resource(cluster, setting)


def by_crm(cluster, setting):
    cluster.tool("crm", "resource", CRM_VERBS[setting.name], setting.owner)


def on_member(cluster, setting):
    with cluster.edit() as cib:
        add_set(cib, last_member(cib, setting), META, setting.name, setting.value)


def on_parent_and_member(cluster, setting):
    by_crm_resource(cluster, setting)
    on_member(cluster, setting)


def in_second_set(cluster, setting):
    with cluster.edit() as cib:
        add_set(cib, resource_in(cib, setting), META, "owner", "operations")
        add_set(cib, resource_in(cib, setting), META, setting.name, setting.value)


def in_template(cluster, setting):
    with cluster.edit() as cib:
        holder = member = last_member(cib, setting)
        if "type" in member.attrib:
            holder = add_template(cib)
            holder.attrib |= {name: member.attrib.pop(name) for name in ("class", "provider", "type")}
            member.set("template", holder.get("id"))
        add_set(cib, holder, META, setting.name, setting.value)


def in_defaults(cluster, setting):
    """All other resources override it."""
    with cluster.edit() as cib:
        add_set(cib, cib.find(".//rsc_defaults"), META, setting.name, setting.value)
        for top in cib.find(".//resources"):
            is_other = top.tag != "template" and top.get("id") != setting.owner
            if is_other and top.find(f"{META}/nvpair[@name='{setting.name}']") is None:
                add_set(cib, top, META, setting.name, OPPOSITES[setting.name])


def in_referenced_set(cluster, setting):
    with cluster.edit() as cib:
        block = add_set(cib, add_template(cib), META, setting.name, setting.value)
        ET.SubElement(resource_in(cib, setting), META, {"id-ref": block.get("id")})


def in_referenced_pair(cluster, setting):
    with cluster.edit() as cib:
        [pair] = add_set(cib, add_template(cib), META, setting.name, setting.value)
        ET.SubElement(add(cib, resource_in(cib, setting), META), "nvpair", {"id-ref": pair.get("id")})


def by_crm_attribute(cluster, setting):
    cluster.tool("crm_attribute", "--node", setting.owner, "--name", setting.name, "--update", setting.value)


def by_pcs_node(cluster, setting):
    cluster.tool("pcs", "-f", cluster.path, "node", setting.name, setting.owner)


def in_second_node_set(cluster, setting):
    with cluster.edit() as cib:
        add_set(cib, cib.find(f".//node[@uname='{setting.owner}']"), INSTANCE, setting.name, setting.value)


def until_reboot(cluster, setting):
    cluster.set_attribute(*setting)


def until_reboot_by_crm(cluster, setting):
    """crmsh writes a standby straight to the CIB.  It has no such form of maintenance."""
    cluster.set_attribute(*setting)
    if setting.name == "standby":
        cluster.unknown_to_attrd.add((setting.owner, setting.name))


def permanent_and_until_reboot(cluster, setting):
    by_crm_attribute(cluster, setting)
    until_reboot(cluster, setting)


RESOURCE_FORMS = (
    by_crm_resource,
    by_pcs,
    by_crm,
    on_member,
    on_parent_and_member,
    in_second_set,
    in_template,
    in_defaults,
    in_referenced_set,
    in_referenced_pair,
)
NODE_FORMS = (
    by_crm_attribute,
    by_pcs_node,
    in_second_node_set,
    until_reboot,
    until_reboot_by_crm,
    permanent_and_until_reboot,
)
