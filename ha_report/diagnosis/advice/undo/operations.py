"""Reverses the changes to the operations of one resource.

The tools give an operation a new id and a new place when they edit it, so operations are compared by their options.
crmsh has no command that adds any operation or removes one, so cibadmin does that.

Sources: resource_update() and resource_operation_remove() in pcs/resource.py; do_set() in crmsh/ui_configure.py.
"""

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from shlex import quote
from xml.etree.ElementTree import Element, SubElement

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.model.changes import ADDED, DELETED, Change
from ha_report.cluster.software_versions import accepts
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.shell_syntax import format_options, pcs_command_prefix, pcs_role
from ha_report.diagnosis.advice.undo.part import NoInverse, Part, cibadmin, spelt_for_shells
from ha_report.files.masked_values import MASKED
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.placement.cib.elements import child, children
from ha_report.placement.cib_at_time import latest_cib
from ha_report.results.command import Command

Options = dict[str, str]  # of an operation, with its name and without its id

# The schema allows only these in <op>.  Any other option is a parameter inside it.
_ATTRIBUTES = (
    *("name", "role", "interval", "timeout", "on-fail", "enabled", "record-pending"),
    *("start-delay", "interval-origin", "description", "requires"),
)


def operations_undone(data: ClusterData, resource: str, changes: Sequence[Change]) -> Iterator[Part]:
    """Yield the parts that give `resource` the operations that it had before `changes`."""
    before = [_options(change, change.before) for change in changes if change.effect != ADDED]
    after = [_options(change, change.after) for change in changes if change.effect != DELETED]
    missing = [options for options in before if options not in after]
    for present in (options for options in after if options not in before):
        former = next((options for options in missing if _kind_of(options) == _kind_of(present)), None)
        if former:
            missing.remove(former)
        yield _part(data, resource, present, former)
    yield from (_part(data, resource, None, former) for former in missing)


def _options(change: Change, text: str | None) -> Options:
    """Return the options of an operation.  Without an interval, only a part of them is known."""
    _, name, *qualifiers = change.name_text.split()
    try:
        words = shlex.split(text or "")
    except ValueError:
        raise NoInverse from None
    options = {key: value for key, _, value in (word.partition("=") for word in (*qualifiers, *words)) if key != "id"}
    if "interval" not in options or MASKED.search(text or ""):
        raise NoInverse
    return {"name": name, **options}


def _kind_of(options: Options) -> tuple[str, str | None]:
    return options["name"], options.get("role")


def _part(data: ClusterData, resource: str, present: Options | None, former: Options | None) -> Part:
    """Return the part that turns the operation `present` into `former`; None stands for no operation."""
    words = {"operation": (present or former or {})["name"], "resource": resource}
    if former is None:
        clause = Phrase("remove the new {operation} operation of {resource}", **words)
    else:
        clause = Phrase("restore the {operation} operation of {resource}", **words)
    return Part(clause, _commands(data, resource, present, former))


def _commands(data: ClusterData, resource: str, present: Options | None, former: Options | None) -> tuple[Command, ...]:
    name = (present or former or {})["name"]
    configured = resource_of(data, resource)
    is_only_one = configured is not None and [each.name for each in configured.operations].count(name) == 1
    crm = pcs = None
    if present and former and is_only_one:
        crm = _set_with_crm(data, resource, present, former)
    if all(key in _ATTRIBUTES for options in (present, former) for key in options or ()):
        pcs = _with_pcs(data, resource, present, former, is_only_one=is_only_one)
    action = Action(Verb.EDIT_OPERATION, resource, name=name)
    neutral = _with_cibadmin(data, resource, present, former)
    if neutral is None:  # the operation's id is not known
        crm, pcs = crm or f"crm configure edit {quote(resource)}", pcs or "pcs cluster edit scope=resources"
    commands = spelt_for_shells(data, action, crm=crm, pcs=pcs, neutral=neutral)
    return tuple(replace(command, neutral_text=None) for command in commands)  # the shells' are easier to read than XML


def _set_with_crm(data: ClusterData, resource: str, present: Options, former: Options) -> str | None:
    """Return the command for one option that has another value.  crmsh splits the path at each dot."""
    changed = [key for key in former if former[key] != present.get(key)]
    is_one_value = present.keys() == former.keys() and len(changed) == 1 and changed[0] in ("timeout", "interval")
    if not is_one_value or "." in resource or not accepts(data, Form.CRM_SET_OPERATION):
        return None
    return shlex.join(["crm", "configure", "set", f"{resource}.{former['name']}.{changed[0]}", former[changed[0]]])


def _with_pcs(
    data: ClusterData, resource: str, present: Options | None, former: Options | None, *, is_only_one: bool
) -> str:
    if present and former and is_only_one:
        return f"{pcs_command_prefix(data, 'update', resource)} op {pcs_operation(data, former)}"
    commands = []
    if present:  # pcs finds it by its options, as the CIB spells them
        options = {key: value for key, value in present.items() if key != "name"}
        prefix = pcs_command_prefix(data, "op remove", resource)
        commands.append(f"{prefix} {quote(present['name'])} {format_options(options)}")
    if former:  # without --force, it refuses a second monitor for one role
        force = " --force" if former["name"] == "monitor" else ""
        commands.append(f"{pcs_command_prefix(data, 'op add', resource)} {pcs_operation(data, former)}{force}")
    return " && ".join(commands)


def pcs_operation(data: ClusterData, operation: Options) -> str:
    """Return `operation` as pcs takes it after the word "op"."""
    options = {key: value for key, value in operation.items() if key not in ("name", "id")}
    if "role" in options:
        options["role"] = pcs_role(data, options["role"])
    return f"{quote(operation['name'])} {format_options(options)}"


def _with_cibadmin(data: ClusterData, resource: str, present: Options | None, former: Options | None) -> str | None:
    cib = latest_cib(data)
    operations = child(cib.cluster.document.find("primitive", resource), "operations") if cib else None
    if present is None and former:
        primitive = Element("primitive", id=resource)
        parent = SubElement(primitive, "operations", dict(operations.attrib) if operations else {})
        parent.append(_element(f"{resource}-{former['name']}-{former['interval']}-restored", former))
        return cibadmin("--modify --scope resources", primitive)
    wanted = {key: value for key, value in (present or {}).items() if key in _ATTRIBUTES}
    ids = [each.attrib.get("id") for each in children(operations, "op") if wanted.items() <= each.attrib.items()]
    if len(ids) != 1 or ids[0] is None:
        return None
    if former is None:
        return cibadmin("--delete", Element("op", id=ids[0]))
    return cibadmin("--replace", _element(ids[0], former))


def _element(name: str, options: Options) -> Element:
    element = Element("op", {"id": name} | {key: value for key, value in options.items() if key in _ATTRIBUTES})
    if parameters := {key: value for key, value in options.items() if key not in _ATTRIBUTES}:
        parent = SubElement(element, "instance_attributes", id=f"{name}-parameters")
        for key, value in parameters.items():
            SubElement(parent, "nvpair", id=f"{name}-parameters-{key}", name=key, value=value)
    return element
