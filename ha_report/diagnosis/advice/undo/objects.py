"""Creates a deleted resource or constraint again, or gives a constraint its earlier form.

The shells get what they can express exactly. Anything else, such as a rule or a clone, goes to cibadmin as it was.

Sources: crm(8); pcs(8); cibadmin(8).
"""

from copy import deepcopy
from shlex import join
from xml.etree.ElementTree import Element, SubElement

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.crm_shell.syntax import one_line_statement
from ha_report.cluster.model.changes import DELETED, Change
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.shell_syntax import cluster_command, format_options
from ha_report.diagnosis.advice.undo.operations import pcs_operation
from ha_report.diagnosis.advice.undo.part import NoInverse, Part, cibadmin, spelt_for_shells, xml_of
from ha_report.files.masked_values import MASKED
from ha_report.history.changes.edits import former_element
from ha_report.knowledge.actions import Action, Verb

_PLAIN_STATEMENT = lazy_compile(r"[\w.:=/,@+ -]+")  # needs no quotes, for the shell or for crmsh
_PLAIN_PARTS = ("instance_attributes", "meta_attributes", "operations")


def known_former_element(data: ClusterData, change: Change) -> Element:
    """Return the object that `change` deleted or altered, which must be known and have no masked value."""
    element = former_element(data, change)
    if element is None or MASKED.search(xml_of(element)):
        raise NoInverse
    return element


def constraint_restored(data: ClusterData, change: Change) -> Part:
    """Return the part that brings back the constraint of `change`.  One that still exists is replaced in one step."""
    element = known_former_element(data, change)
    action = Action(Verb.RESTORE_CONSTRAINT, name=change.subject, value=xml_of(element))
    clause = Phrase("restore the constraint {name}", name=change.subject)
    if change.effect != DELETED:
        return Part(clause, (cluster_command(cibadmin("--replace --scope constraints", element), action),))
    neutral = cibadmin("--create --scope constraints", element)
    crm, pcs = _with_crm(element), _constraint_with_pcs(element)
    return Part(clause, spelt_for_shells(data, action, crm=crm, pcs=pcs, neutral=neutral))


def _with_crm(element: Element) -> str | None:
    statement = one_line_statement(element)
    return f"crm configure {statement}" if statement and _PLAIN_STATEMENT.fullmatch(statement) else None


def _constraint_with_pcs(element: Element) -> str | None:
    """Return the command for a plain constraint, in a form that pcs 0.9 to 0.12 accept."""
    values = dict(element.attrib)
    name = values.pop("id")
    if len(element):
        return None
    match element.tag, sorted(values):
        case "rsc_location", ["node", "rsc", "score"]:
            words = ["location", "add", name, values["rsc"], values["node"], values["score"]]
        case "rsc_colocation", ["rsc", "score", "with-rsc"]:
            words = ["colocation", "add", values["rsc"], "with", values["with-rsc"], values["score"], f"id={name}"]
        case "rsc_order", _ if {"first", "then"} <= values.keys() and "score" not in values:
            first = values.pop("first-action", "start"), values.pop("first")
            then = values.pop("then-action", first[0]), values.pop("then")
            words = ["order", *first, "then", *then, *(f"{key}={value}" for key, value in values.items()), f"id={name}"]
        case _:
            return None
    return join(["pcs", "constraint", *words])


def resource_recreated(data: ClusterData, element: Element, *, is_disabled: bool) -> Part:
    """Return the part that creates the resource `element` again, outside any group."""
    name = element.attrib["id"]
    if is_disabled:
        element = _disabled(element)
    action = Action(Verb.RESTORE_RESOURCE, name=name, value=xml_of(element))
    is_plain = element.tag == "primitive" and all(map(_is_plain, element))
    crm = _with_crm(element) if is_plain else None
    pcs = _resource_with_pcs(data, element) if is_plain else None
    neutral = cibadmin("--create --scope resources", element)
    commands = spelt_for_shells(data, action, crm=crm, pcs=pcs, neutral=neutral)
    return Part(Phrase("create {resource} again", resource=name), commands)


def _disabled(element: Element) -> Element:
    element, name = deepcopy(element), element.attrib["id"]
    meta = element.find("meta_attributes")
    if meta is None:
        meta = SubElement(element, "meta_attributes", id=f"{name}-meta_attributes")
    meta[:] = (pair for pair in meta if pair.get("name") != "target-role")
    SubElement(meta, "nvpair", id=f"{name}-meta_attributes-target-role", name="target-role", value="Stopped")
    return element


def _is_plain(part: Element) -> bool:
    """Say whether `part` of a primitive has only pairs or operations, without rules, scores or references."""
    has_plain_entries = all(each.tag in ("nvpair", "op") and not len(each) and "id" in each.attrib for each in part)
    return part.tag in _PLAIN_PARTS and part.attrib.keys() <= {"id"} and has_plain_entries


def _resource_with_pcs(data: ClusterData, element: Element) -> str | None:
    """Return the command for a primitive; None for a fence device, or if pcs would add a monitor of its own."""
    values = element.attrib
    has_monitor = element.find("operations/op[@name='monitor']") is not None
    is_usual = values.keys() - {"provider"} == {"id", "class", "type"} and values["class"] != "stonith"
    if not (has_monitor and is_usual):
        return None
    agent = ":".join(values[key] for key in ("class", "provider", "type") if key in values)
    words = [join(["pcs", "resource", "create", values["id"], agent]), format_options(pairs_in(element, "instance"))]
    words += (f"op {pcs_operation(data, each.attrib)}" for each in element.iterfind("operations/op"))
    if meta := pairs_in(element, "meta"):
        words.append(f"meta {format_options(meta)}")
    return " ".join(filter(None, [*words, "--no-default-ops"]))


def pairs_in(element: Element, kind: str) -> dict[str, str]:
    """Return the "instance" or "meta" attributes of the resource `element` itself."""
    return {pair.get("name", ""): pair.get("value", "") for pair in element.iterfind(f"{kind}_attributes/nvpair")}
