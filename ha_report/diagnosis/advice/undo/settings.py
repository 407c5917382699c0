"""Reverses the change of a parameter, a meta attribute, a node's attribute, a utilization, a default or a property.

Sources: crm(8); pcs(8); crm_attribute(8).
"""

from collections.abc import Sequence
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.cib_tree import Element
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.model.changes import ADDED, Change
from ha_report.cluster.model.core import TRUE
from ha_report.cluster.software_versions import accepts
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.exact_settings import cibadmin_text, where_it_is_set
from ha_report.diagnosis.advice.nodes import set_attribute, set_property, set_utilization
from ha_report.diagnosis.advice.resources import delete_parameter, set_meta, set_parameter
from ha_report.diagnosis.advice.shell_syntax import cluster_command, for_each_shell, pcs_command_prefix
from ha_report.diagnosis.advice.undo.part import NoInverse, Part, spelt_for_shells
from ha_report.evidence.entered_settings import parameter_of
from ha_report.files.masked_values import MASKED
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib.elements import children
from ha_report.placement.cib_at_time import latest_cib
from ha_report.results.command import Blank, Command

_CIB_SECTIONS = {"property": "crm_config", "rsc_defaults": "rsc_defaults", "op_defaults": "op_defaults"}
_FENCING_SWITCHES = ("stonith-enabled", "fencing-enabled", "startup-fencing")


def setting_undone(data: ClusterData, change: Change) -> Part:
    """Return the part that gives a setting its earlier value.  For a parameter, an unknown or masked one is a blank."""
    section, _, name = change.name_text.partition(" ")
    owner, value = change.subject, change.before
    is_known = change.effect == ADDED if value is None else not MASKED.search(value)
    if section == "params" or not change.name:
        name = parameter_of(change) or Blank("NAME")
        value = value if is_known else Blank("VALUE")
    elif not is_known or _weakens_safety(name, value):
        raise NoInverse
    label = Phrase("the parameter") if isinstance(name, Blank) else name
    words = {"name": label, "owner": owner or Phrase("the cluster")}
    if value is None:
        clause = Phrase("remove {name} from {owner}", **words)
    else:
        clause = Phrase("set {name} of {owner} back to its earlier value", **words)
    commands = commands_to_set(data, section or "params", owner, name, value)
    if len(pairs := _cluster_wide_pairs(data, section, name)) > 1:
        commands = (_for_one_pair(change, pairs, commands[0].action),)
    return Part(clause, commands)


def _cluster_wide_pairs(data: ClusterData, section: str, name: str) -> list[Element]:
    """Return the pairs that set the property or default `name`.  crm and pcs each keep defaults in a set of their own."""
    cib = latest_cib(data) if section in _CIB_SECTIONS else None
    parent = cib.cluster.document.section("configuration", _CIB_SECTIONS[section]) if cib else None
    sets = children(parent, "cluster_property_set", "meta_attributes")
    return [pair for each in sets for pair in children(each, "nvpair") if pair.attrib.get("name") == name]


def _for_one_pair(change: Change, pairs: Sequence[Element], action: Action) -> Command:
    """Return the command for the one of `pairs` that `change` has set.  The usual ones would miss it, or change all."""
    changed = [pair for pair in pairs if pair.attrib.get("value") == change.after and "id" in pair.attrib]
    if len(changed) != 1:
        raise NoInverse
    names = {key: changed[0].attrib[key] for key in ("id", "name")}
    if action.value is not None:
        return cluster_command(cibadmin_text("modify", "nvpair", **names, value=action.value), action)
    uncovered = next(pair for pair in pairs if pair is not changed[0]).attrib.get("value")
    return cluster_command(cibadmin_text("delete", "nvpair", **names), action._replace(value=uncovered))


def _weakens_safety(name: str, value: str | None) -> bool:
    if name in _FENCING_SWITCHES:
        return value is not None and value.lower() not in TRUE
    return name == "no-quorum-policy" and (value or "").lower() == "ignore"


def commands_to_set(data: ClusterData, section: str, owner: str, name: str, value: str | None) -> tuple[Command, ...]:
    """Return the commands that set `name` in a `section` of the crm shell's syntax, or delete it if `value` is None."""
    match section:
        case "params":
            return delete_parameter(data, owner, name) if value is None else set_parameter(data, owner, name, value)
        case "meta":
            return _delete_meta(data, owner, name) if value is None else set_meta(data, owner, name, value)
        case "property":
            return _delete_property(data, name) if value is None else set_property(data, name, value)
        case "attributes":
            return _delete_attribute(data, owner, name) if value is None else set_attribute(data, owner, name, value)
        case "utilization" if value is None:
            return _delete_utilization(data, owner, name)
        case "utilization" if value is not None:
            return set_utilization(data, owner, name, value)
        case "rsc_defaults" | "op_defaults":
            return _set_default(data, section, name, value)
    raise NoInverse  # such as another agent


def _delete_meta(data: ClusterData, resource: str, name: str) -> tuple[Command, ...]:
    crm = f"crm resource meta {quote(resource)} delete {quote(name)}"
    pcs = f"{pcs_command_prefix(data, 'meta', resource)} {quote(name)}="
    neutral = f"crm_resource --resource {quote(resource)} --meta --delete-parameter {quote(name)}"
    action = Action(Verb.SET_META, resource, name=name)
    return where_it_is_set(data, *for_each_shell(data, action, crm, pcs, neutral=neutral))


def _delete_property(data: ClusterData, name: str) -> tuple[Command, ...]:
    neutral = f"crm_attribute --type crm_config --name {quote(name)} --delete"
    action = Action(Verb.SET_PROPERTY, name=name)
    return spelt_for_shells(data, action, crm=None, pcs=f"pcs property unset {quote(name)}", neutral=neutral)


def _delete_attribute(data: ClusterData, node: str, name: str) -> tuple[Command, ...]:
    text = f"crm_attribute --type nodes --node {quote(node)} --name {quote(name)} --delete"
    return where_it_is_set(data, cluster_command(text, Action(Verb.SET_NODE_ATTRIBUTE, node=node, name=name)))


def _delete_utilization(data: ClusterData, owner: str, name: str) -> tuple[Command, ...]:
    if resource_of(data, owner):
        noun, action = "resource", Action(Verb.SET_UTILIZATION, owner, name=name)
        neutral = f"crm_resource --resource {quote(owner)} --utilization --delete-parameter {quote(name)}"
    else:
        noun, action = "node", Action(Verb.SET_UTILIZATION, node=owner, name=name)
        neutral = f"crm_attribute --node {quote(owner)} --utilization --name {quote(name)} --delete"
    crm = f"crm {noun} utilization {quote(owner)} delete {quote(name)}"
    pcs = f"pcs {noun} utilization {quote(owner)} {quote(name)}=" if accepts(data, Form.PCS_UTILIZATION) else None
    return spelt_for_shells(data, action, crm=crm, pcs=pcs, neutral=neutral)


def _set_default(data: ClusterData, section: str, name: str, value: str | None) -> tuple[Command, ...]:
    setting = quote(f"{name}={value or ''}")
    noun = "resource defaults" if section == "rsc_defaults" else "resource op defaults"
    pcs = f"pcs {noun} update {setting}" if accepts(data, Form.PCS_DEFAULTS_UPDATE) else f"pcs {noun} {setting}"
    crm = None if value is None else f"crm configure {section} {setting}"
    change = "--delete" if value is None else f"--update {quote(value)}"
    neutral = f"crm_attribute --type {section} --name {quote(name)} {change}"
    verb = Verb.SET_RESOURCE_DEFAULT if section == "rsc_defaults" else Verb.SET_OPERATION_DEFAULT
    return spelt_for_shells(data, Action(verb, name=name, value=value), crm=crm, pcs=pcs, neutral=neutral)
