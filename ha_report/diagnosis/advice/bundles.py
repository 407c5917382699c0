"""Steps for the containers, addresses and connections that Pacemaker derives from a bundle: nobody can edit these.

Source: lib/pengine/bundle.c of Pacemaker.
"""

from collections.abc import Iterator
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import resource_of, states_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.command_type import Command

_IMPLICIT_ID = lazy_compile(r"(?P<bundle>.{1,200}?)-(?:(?P<engine>docker|podman|rkt)-\d+|ip-[\da-fA-F._]+|\d+)")
_EDIT = lazy_compile(
    r"(?:crm (?:configure (?:edit|monitor)|resource (?:param|meta))|pcs resource (?:update|meta|op add)) (\S+)"
)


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
    edit = _EDIT.match(command.text)
    if edit is None or (bundle := bundle_implying(data, edit[1])) is None:
        return command
    warning = Phrase(
        "{resource} gets its settings from the bundle {bundle}. A change there can restart all its containers.",
        resource=edit[1],
        bundle=bundle,
    )
    text = f"crm configure edit {quote(bundle)}" if command.tool == "crm" else "pcs cluster edit scope=resources"
    return Command(text, "interrupts", warning=warning)


def default_timeout_steps(resource: str, operation: str, seconds: int) -> Iterator[str]:
    """Yield the step to give an implicit resource more time."""
    yield Phrase(
        "{resource} is part of a bundle, and takes its timeouts from op_defaults. If its {operation} only needs more"
        " time, set a timeout of at least {seconds} s there. It applies to all operations without their own. Show the defaults:",
        resource=resource,
        operation=operation,
        seconds=seconds,
    )
    yield Command("cibadmin --query --scope op_defaults")
