"""Building blocks for crm and pcs commands.

Sources: pcs/cli/routing/stonith.py and check_is_not_stonith() of pcs 0.9 to 0.12.
"""

from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.advice.restarts import is_fence_device
from ha_report.diagnosis.advice.tools_and_versions import has_pacemaker, package_version, shells
from ha_report.knowledge.model import Effect

_PCS_WITH_STONITH_META = (
    0,
    11,
    3,
)  # pcs: "stonith meta" and "stonith op"; from 0.12 on, "resource" refuses fence devices


def for_each_shell(data: ClusterData, crm: str, pcs: str, warning: str | None = None) -> tuple[Command, ...]:
    """Return the command that changes a setting, for each shell that the cluster has; `warning` says what it interrupts."""
    texts = {"crm": crm, "pcs": pcs}
    effect: Effect = "interrupts" if warning else "changes"
    return tuple(Command(texts[shell], effect, warning=warning) for shell in shells(data))


def pcs_command_prefix(data: ClusterData, verb: str, resource: str, subject: str | None = None) -> str:
    """Return the start of a pcs command for a resource or fence device. `subject` is used instead of its id."""
    version = package_version(data, "pcs")
    if verb == "update":
        has_verb = True
    elif version:
        has_verb = version >= _PCS_WITH_STONITH_META
    else:
        has_verb = has_pacemaker(data, 3)
    noun = "stonith" if has_verb and is_fence_device(data, resource) else "resource"
    return f"pcs {noun} {verb} {quote(subject or resource)}"


def format_options(options: dict[str, str]) -> str:
    """Format options as shell-quoted "name=value" arguments."""
    return " ".join(quote(f"{name}={value}") for name, value in options.items())
