"""Commands that change exactly one element of the CIB, where those of crm and pcs would miss it or change others.

Sources: cibadmin(8); find_matching_attr_resources() in tools/crm_resource_runtime.c of Pacemaker.
"""

from dataclasses import replace
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.translation import Phrase
from ha_report.placement.cib.values import ATTRIBUTE_ESCAPES
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.settings import (
    Origin,
    PairChange,
    explicit_value,
    is_entangled,
    overriding_members,
    pair_change,
)
from ha_report.results.command import Command


def where_it_is_set(data: ClusterData, *usual: Command) -> tuple[Command, ...]:
    """Return the usual spellings of an action if they work in this configuration, and otherwise commands that do."""
    cib, model = latest_cib(data), usual[0]
    if cib is None:
        return usual
    action = model.action
    exact = replace(model, tool="pacemaker")
    if change := pair_change(cib.cluster, action):
        command = replace(exact, text=_pair_command(change), warnings=(*_reach(change), *model.warnings))
    elif is_entangled(cib.cluster, action):
        value = explicit_value(action)
        text = _meta_command(str(action.resource), str(action.name), value)
        command = replace(exact, text=text, action=action._replace(value=value))
    else:
        return usual
    members = overriding_members(cib.cluster, action)
    return command, *(replace(exact, text=_meta_command(name, "target-role", None)) for name in members)


def cibadmin_text(operation: str, tag: str, **values: str) -> str:
    """Return the command that modifies or deletes the element with a tag and an id."""
    attributes = " ".join(f'{name}="{text.translate(ATTRIBUTE_ESCAPES)}"' for name, text in values.items())
    return f"cibadmin --{operation} --xml-text {quote(f'<{tag} {attributes}/>')}"


def _pair_command(change: PairChange) -> str:
    names = {key: change.pair.attrib[key] for key in ("id", "name")}
    if change.value is None:
        return cibadmin_text("delete", "nvpair", **names)
    return cibadmin_text("modify", "nvpair", **names, value=change.value)


def _meta_command(resource: str, name: str, value: str | None) -> str:
    """Without --force, crm_resource goes to the resource's members or its clone instead."""
    change = f"--delete-parameter {quote(name)}"
    if value is not None:
        change = f"--set-parameter {quote(name)} --parameter-value {quote(value)}"
    return f"crm_resource --resource {quote(resource)} --meta {change} --force"


def _reach(change: PairChange) -> tuple[str, ...]:
    """Return a warning if the change can apply to more than its step names."""
    name = change.pair.attrib["name"]
    match change.origin:
        case Origin.TEMPLATE:
            return (Phrase("{name} is set in a template, so this applies to all resources that use it.", name=name),)
        case Origin.DEFAULTS:
            return (
                Phrase("{name} is set in the resource defaults, so this applies to all that inherit it.", name=name),
            )
        case Origin.REFERENCE:
            return (Phrase("{name} is shared through an id-ref, so this applies wherever that is used.", name=name),)
        case _:
            return ()
