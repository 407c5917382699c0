"""Reads the options of Pacemaker's own tools.  Sources: their --help-all, and tools/ of Pacemaker 1.0 to 3.0."""

import getopt
from collections.abc import Sequence

from ha_report.knowledge.actions import READ, Action, Verb
from ha_report.knowledge.cluster_tools import requests
from ha_report.knowledge.cluster_tools.requests import Actions

# The options of each tool: the long name, "=" if it takes a value, and after a colon the short ones.
_COMMON = "verbose:V output-as= output-to= version help-all"
_OF_ATTRIBUTES = (
    f"{_COMMON} name=:n attr-name= update=:v attr-value= delete:D delete-attr query:G get-value node=:NU node-uname="
    " uname= type=:t lifetime=:l id=:i set-name=:s default=:d quiet:qQ utilization:z"
)
_OPTIONS = {
    "crm_resource": f"{_COMMON} resource=:r node=:NH host-uname= quiet:Q force:f meta:m utilization:z resource-type=:t"
    " set-parameter=:p delete-parameter=:d get-parameter=:g parameter-value=:v property-value= set-name=:s nvpair=:i"
    " move:M migrate ban:B clear:U un-move un-migrate expired:e lifetime=:u promoted master cleanup:C refresh:R reprobe:P"
    " operation=:n interval=:I timeout=:T delete:D restart wait recursive list:L list-raw:l list-operations:O"
    " list-all-operations:o list-standards list-ocf-providers list-agents= show-metadata= query-xml:q query-xml-raw:w"
    " locate:W constraints:a stack:A why:Y validate digests force-check",
    "crm_attribute": _OF_ATTRIBUTES,
    "crm_standby": _OF_ATTRIBUTES,
    "crm_failcount": f"{_COMMON} resource=:r node=:NU operation=:n interval=:I delete:D query:G update=:v quiet:qQ"
    " delete-attr get-value resource-id= uname= attr-value= lifetime=:l",
    "attrd_updater": f"{_COMMON} name=:n update=:Uv delete:D query:Q node=:N all:A lifetime=:l delay=:d set=:s private:p",
}
_SYNONYMS = {
    "attr-name": "name",
    "attr-value": "update",
    "delete-attr": "delete",
    "host-uname": "node",
    "node-uname": "node",
    "uname": "node",
    "migrate": "move",
    "un-move": "clear",
    "un-migrate": "clear",
    "master": "promoted",
    "property-value": "parameter-value",
    "reprobe": "refresh",
    "resource-id": "resource",
}
TOOLS = tuple(_OPTIONS)


def actions_of(tool: str, arguments: Sequence[str]) -> Actions | None:
    """Return what one of the `TOOLS` does with `arguments`; None if this reader does not know an option."""
    try:
        options = _options_in(arguments, _OPTIONS[tool])
    except getopt.GetoptError:
        return None
    if tool == "crm_resource":
        return _resource_actions(options)
    if "update" not in options and "delete" not in options:
        return [READ]
    if tool == "crm_failcount":
        if options.get("update", "0") != "0":  # old versions set the count, and new ones ignore this
            return None
        return requests.clearing(Verb.CLEAR_FAILURES, options.get("resource"), options.get("node"), options)
    return _attribute_actions(tool, options)


def _options_in(arguments: Sequence[str], known: str) -> dict[str, str]:
    """Return the options among `arguments` by their long names."""
    short_options, long_options, long_names = "", [], {}
    for entry in known.split():
        name, _, letters = entry.partition(":")
        long_options.append(name)
        for letter in letters:
            short_options += f"{letter}:" if name.endswith("=") else letter
            long_names[letter] = name.removesuffix("=")
    found, _ = getopt.gnu_getopt(list(arguments), short_options, long_options)
    named = ((option[2:] if option.startswith("--") else long_names[option[1]], value) for option, value in found)
    return {_SYNONYMS.get(name, name): value for name, value in named}


def _attribute_actions(tool: str, options: dict[str, str]) -> Actions | None:
    name = "standby" if tool == "crm_standby" else options.get("name")
    value, section, lifetime = options.get("update"), options.get("type"), options.get("lifetime")
    nodes = [options["node"]] if "node" in options else []
    if name is None or section in ("rsc_defaults", "op_defaults", "tickets") or "utilization" in options:
        return None
    if tool == "crm_attribute" and not (nodes or lifetime or section in ("nodes", "status")):
        return [Action(Verb.SET_PROPERTY, name=name, value=value)]
    if tool == "attrd_updater" or section == "status":
        lifetime = "reboot"
    actions = requests.node_attribute(nodes, name, value, lifetime)
    if tool == "crm_standby" and value is None and lifetime is None:  # it then deletes both
        actions += requests.node_attribute(nodes, name, None, "reboot")
    return actions


def _resource_actions(options: dict[str, str]) -> Actions | None:
    resource, node = options.get("resource"), options.get("node")
    if "cleanup" in options or "refresh" in options:
        verb = Verb.CLEAR_FAILURES if "cleanup" in options else Verb.REPROBE
        return requests.clearing(verb, resource, node, options, is_alone="force" in options)
    if "clear" in options:
        return [Action(Verb.CLEAR_BANS, resource, node, value="expired" if "expired" in options else None)]
    if resource is None:
        return [READ]
    if "move" in options or "ban" in options:
        lifetime, is_for_role = options.get("lifetime"), "promoted" in options
        if "ban" in options:
            return requests.ban(resource, node, lifetime, is_for_promoted_role=is_for_role)
        departure = requests.ban(resource, None, lifetime, is_for_promoted_role=is_for_role)
        arrival = requests.move(resource, node, lifetime, is_for_promoted_role=is_for_role)
        return departure + arrival if node and "force" in options else arrival
    if name := options.get("set-parameter") or options.get("delete-parameter"):
        value = options.get("parameter-value")
        if "meta" in options or name.replace("_", "-") == "target-role":  # old versions needed no --meta for that
            return requests.deep_meta_attribute([resource], name, value)
        if "utilization" in options:
            return [Action(Verb.SET_UTILIZATION, resource, name=name, value=value)]
        return requests.parameters(resource, {name: value})
    if "restart" in options:
        return [Action(Verb.RESTART, resource, node)]
    return [Action(Verb.DELETE_RESOURCE, resource)] if "delete" in options else [READ]
