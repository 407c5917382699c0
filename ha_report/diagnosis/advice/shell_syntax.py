"""Building blocks for the commands of Pacemaker, crm and pcs.

Sources: pcs/cli/routing/stonith.py and check_is_not_stonith() of pcs 0.9 to 0.12.
"""

from dataclasses import replace
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.software_versions import accepts
from ha_report.diagnosis.advice.command_template import blanks_of
from ha_report.diagnosis.advice.restarts import is_fence_device
from ha_report.diagnosis.advice.tools_and_versions import shells
from ha_report.knowledge.actions import READ, Action, Effect, Place, Tool
from ha_report.knowledge.tool_versions import Form
from ha_report.results.command import Command

_NEW_ROLES = {"Master": "Promoted", "Slave": "Unpromoted"}


def cluster_command(
    text: str,
    action: Action = READ,
    effect: Effect | None = None,
    *,
    tool: Tool = "pacemaker",
    warning: str | None = None,
) -> Command:
    """Return a command that works from any node.  Its blanks are those among the fields of its action."""
    effect = effect or ("reads" if action.only_reads else "changes")
    warnings = (warning,) if warning else ()
    return Command(text, tool, action, effect, place=Place.ANY_NODE, blanks=blanks_of(*action), warnings=warnings)


def for_each_shell(
    data: ClusterData, action: Action, crm: str, pcs: str, warning: str | None = None, *, neutral: str | None = None
) -> tuple[Command, ...]:
    """Return a command for each shell that the cluster has; `warning` says what it interrupts.

    `neutral` does the same with Pacemaker's own tool.
    """
    texts = {"crm": crm, "pcs": pcs}
    effect: Effect | None = "interrupts" if warning else None
    commands = (cluster_command(texts[shell], action, effect, tool=shell, warning=warning) for shell in shells(data))
    return tuple(replace(command, neutral_text=neutral) for command in commands)


def pcs_role(data: ClusterData, role: str) -> str:
    """Return a role by the name that this pcs accepts."""
    return _NEW_ROLES.get(role.capitalize(), role) if accepts(data, Form.PCS_PROMOTED_ROLE) else role


def pcs_command_prefix(data: ClusterData, verb: str, resource: str, subject: str | None = None) -> str:
    """Return the start of a pcs command for a resource or fence device. `subject` is used instead of its id."""
    has_verb = verb == "update" or accepts(data, Form.PCS_STONITH_META)
    noun = "stonith" if has_verb and is_fence_device(data, resource) else "resource"
    return f"pcs {noun} {verb} {quote(subject or resource)}"


def format_options(options: dict[str, str]) -> str:
    """Format options as shell-quoted "name=value" arguments."""
    return " ".join(quote(f"{name}={value}") for name, value in options.items())
