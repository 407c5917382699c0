"""Commands that add or change the operations of a resource.

Sources: crm(8); pcs(8).
"""

from collections.abc import Iterator
from dataclasses import replace
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.config.operation_timeouts import most_frequent_monitor
from ha_report.cluster.model.configuration import ConfiguredOperation
from ha_report.cluster.software_versions import accepts
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.bundles import bundle_implying, default_timeout_steps
from ha_report.diagnosis.advice.resources import show_resource
from ha_report.diagnosis.advice.shell_syntax import (
    cluster_command,
    for_each_shell,
    format_options,
    pcs_command_prefix,
    pcs_role,
)
from ha_report.diagnosis.advice.tools_and_versions import shells
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.tool_versions import Form
from ha_report.results.command import Command
from ha_report.results.step import Step, without_void

# pcs refuses any other option of an operation, such as trace_ra.  With --force it would write that as an attribute of
# <op>, which the CIB's schema does not allow: resource_operation_add() in pcs/resource.py.
_PCS_OPTIONS = {"id", "description", "start-delay", "interval-origin", "enabled", "record-pending", "OCF_CHECK_LEVEL"}
_PCS_EDITOR = "pcs cluster edit scope=resources"


def add_monitor(data: ClusterData, resource: str) -> tuple[Command, ...]:
    """Return the commands that add a recurring monitor to a resource."""
    quoted = quote(resource)
    return for_each_shell(
        data,
        Action(Verb.EDIT_OPERATION, resource, name="monitor"),
        f"crm configure monitor {quoted} 10s:30s",
        f"{pcs_command_prefix(data, 'op add', resource)} monitor interval=10s timeout=30s",
    )


def set_timeout(
    data: ClusterData,
    resource: str,
    operation: str,
    interval_s: int | None,
    seconds: int,
    *,
    pause_s: int | None = None,
) -> Iterator[Step]:
    """Yield the steps to set a longer timeout for an operation; `interval_s` is None if it is not known.

    `pause_s`: the operation is known to pause for that long.
    """
    if bundle_implying(data, resource):
        yield from default_timeout_steps(resource, operation, seconds)
        return
    configured = _operation(data, resource, operation, interval_s)
    pcs = _pcs_timeout_command(data, resource, operation, interval_s, seconds) if "pcs" in shells(data) else None
    crm = _crm_timeout_command(data, resource, configured, seconds) if "crm" in shells(data) else None
    if pcs and configured is None:
        yield Step.run(
            Phrase("pcs replaces the whole operation, so check which other options it has, and specify them again:"),
            show_resource(data, resource),
        )
    action = Action(Verb.EDIT_OPERATION, resource, name=operation)
    sentence = Phrase(
        "If the {operation} of {resource} only needs more time, raise its timeout to at least {seconds} s:",
        operation=operation,
        resource=resource,
        seconds=seconds,
    )
    if pause_s:
        sentence = Phrase(
            "Raise the {operation} timeout of {resource} to {seconds} s, or shorten its pause of {pause} s on every node."
            " Otherwise the next {operation} fails, too:",
            pause=pause_s,
            **sentence.words,
        )
    step = Step.run(
        sentence,
        cluster_command(crm, action, tool="crm") if crm else None,
        cluster_command(pcs, action, tool="pcs") if pcs else None,
    )
    if "pcs" in shells(data) and not pcs:
        by_hand = Phrase(
            "If the {operation} of {resource} only needs more time, raise its timeout to at least {seconds} s. With pcs,"
            " remove this operation by its id, and add it again with all its options. List them:",
            **sentence.words,
        )
        step = step.or_else(Step.by_hand(by_hand, show_resource(data, resource)))
    yield from without_void([step])


def _pcs_timeout_command(
    data: ClusterData, resource: str, operation: str, interval_s: int | None, seconds: int
) -> str | None:
    """Return the command of pcs that sets a timeout; None if it would change or add another operation.

    `pcs resource update` replaces the first operation with the same name and role, and resets options that are not given:
    `resource_update()` in pcs/resource.py.
    """
    configured = _operation(data, resource, operation, interval_s)
    if configured is None and operation == "monitor" and not interval_s:
        return None
    if configured is not None and not _PCS_OPTIONS.issuperset(configured.more):
        return _PCS_EDITOR
    if configured is not None and configured is not _first_of_role(data, resource, configured):
        return None
    if configured:
        options = _options(data, configured)
    elif interval_s:
        options = {"interval": f"{interval_s}s"}
    else:
        options = {}
    words = format_options(options | {"timeout": f"{seconds}s"})
    return f"{pcs_command_prefix(data, 'update', resource)} op {quote(operation)} {words}"


def _first_of_role(data: ClusterData, resource: str, operation: ConfiguredOperation) -> ConfiguredOperation:
    matching = [other for other in _operations(data, resource, operation.name) if other.role == operation.role]
    return matching[0]


def _crm_timeout_command(data: ClusterData, resource: str, operation: ConfiguredOperation | None, seconds: int) -> str:
    """Return the crmsh command that sets a timeout, or that opens the editor if the operation cannot be addressed."""
    configured = resource_of(data, resource)
    named = [operation.name for operation in configured.operations] if configured else []
    # crmsh splits the path at each dot.
    has_path = "." not in resource and accepts(data, Form.CRM_SET_OPERATION)
    if operation and has_path and named.count(operation.name) == 1:
        return f"crm configure set {quote(f'{resource}.{operation.name}.timeout')} {seconds}s"
    return f"crm configure edit {quote(resource)}"


def move_monitor(data: ClusterData, resource: str, monitor: ConfiguredOperation) -> Iterator[Step]:
    """Yield the steps to make the interval of a monitor one second longer."""
    action = Action(Verb.EDIT_OPERATION, resource, name="monitor")
    sentence = Phrase("Give one of the monitors of {resource} a different interval:", resource=resource)
    editors = for_each_shell(data, action, f"crm configure edit {quote(resource)}", _PCS_EDITOR)
    if "pcs" not in shells(data) or monitor.interval_ms is None or not _PCS_OPTIONS.issuperset(monitor.more):
        yield Step.run(sentence, *editors)
        return
    # pcs finds an operation by its id, or by all its options as in the CIB.
    removal = cluster_command(pcs_command_prefix(data, "op remove", resource, "ID"), action, tool="pcs")
    options = format_options(_options(data, monitor) | {"interval": f"{monitor.interval_ms // 1000 + 1}s"})
    with_pcs = Step.run(
        Phrase(
            "Look up the id of that monitor of {resource}, and replace it with one that has a different interval:",
            resource=resource,
        ),
        show_resource(data, resource),
        replace(removal, blanks=("ID",)),
        cluster_command(f"{pcs_command_prefix(data, 'op add', resource)} monitor {options}", action, tool="pcs"),
    )
    with_crm = Step.run(sentence, *(editor for editor in editors if editor.tool == "crm"))
    yield from without_void([with_crm.or_else(with_pcs)])


def _operation(data: ClusterData, resource: str, name: str, interval_s: int | None) -> ConfiguredOperation | None:
    """Return the configured operation. For a probe, return the monitor whose timeout it inherits."""
    matching = _operations(data, resource, name)
    if interval_s is None:
        return matching[0] if len(matching) == 1 else None
    exact = next((operation for operation in matching if (operation.interval_ms or 0) // 1000 == interval_s), None)
    if exact is None and name == "monitor" and interval_s == 0:
        return most_frequent_monitor(matching)
    return exact


def _operations(data: ClusterData, resource: str, name: str) -> list[ConfiguredOperation]:
    configured = resource_of(data, resource)
    if not configured:
        return []
    return [operation for operation in configured.operations if operation.name == name]


def _options(data: ClusterData, operation: ConfiguredOperation) -> dict[str, str]:
    """Return all options of an operation, as pcs needs them to find it."""
    milliseconds = {"interval": operation.interval_ms, "timeout": operation.timeout_ms}
    times = {
        name: f"{value // 1000}s" if value % 1000 == 0 else f"{value}ms"
        for name, value in milliseconds.items()
        if value is not None
    }
    named = {"role": operation.role and pcs_role(data, operation.role), "on-fail": operation.on_fail}
    return times | {name: value for name, value in named.items() if value} | operation.more
