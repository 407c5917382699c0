"""Steps for the containers, addresses and connections that Pacemaker derives from a bundle: nobody can edit these.

Source: lib/pengine/bundle.c of Pacemaker.
"""

from collections.abc import Iterator
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import resource_of, states_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.shell_syntax import cluster_command
from ha_report.knowledge.actions import SHELLS, Action, Verb
from ha_report.results.command import Command
from ha_report.results.step import Step

_IMPLICIT_ID = lazy_compile(r"(?P<bundle>.{1,200}?)-(?:(?P<engine>docker|podman|rkt)-\d+|ip-[\da-fA-F._]+|\d+)")
_EDITS = (Verb.SET_PARAMETER, Verb.SET_META, Verb.EDIT_OPERATION)


def bundle_implying(data: ClusterData, resource: str) -> str | None:
    """Return the bundle from which Pacemaker derives a resource; None if the resource has its own definition."""
    match = _IMPLICIT_ID.fullmatch(resource)
    if match is None or resource_of(data, resource):
        return None
    bundle: str = match["bundle"]
    if configured := resource_of(data, bundle):
        is_implicit = configured.kind == "bundle"
    elif match["engine"]:
        is_implicit = not data.snapshots or all(state.parent == bundle for state in states_of(data, resource))
    else:
        is_implicit = any(node.name == resource and "guest" in node.roles for node in data.nodes)
    return bundle if is_implicit else None


def redirect_to_bundle(data: ClusterData, command: Command) -> Command:
    """Replace a command that edits an implicit resource with one that opens its bundle in the editor."""
    action = command.action
    is_edit = command.tool in SHELLS and action.verb in _EDITS and not (action.resumes or action.stops)
    if not (is_edit and action.resource and (bundle := bundle_implying(data, action.resource))):
        return command
    warning = Phrase(
        "{resource} gets its settings from the bundle {bundle}. A change there can restart all its containers.",
        resource=action.resource,
        bundle=bundle,
    )
    text = f"crm configure edit {quote(bundle)}" if command.tool == "crm" else "pcs cluster edit scope=resources"
    return cluster_command(text, Action(Verb.CHANGE_CLUSTER, bundle), "interrupts", tool=command.tool, warning=warning)


def default_timeout_steps(resource: str, operation: str, seconds: int) -> Iterator[Step]:
    """Yield the step to give an implicit resource more time."""
    yield Step.by_hand(
        Phrase(
            "{resource} is part of a bundle, and takes its timeouts from op_defaults. If its {operation} only needs more"
            " time, set a timeout of at least {seconds} s there. It applies to all operations without their own. Show the defaults:",
            resource=resource,
            operation=operation,
            seconds=seconds,
        ),
        cluster_command("cibadmin --query --scope op_defaults"),
    )
