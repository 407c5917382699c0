"""One piece of an undo, and the building blocks of its commands."""

from shlex import quote
from typing import NamedTuple
from xml.etree.ElementTree import Element, tostring

from ha_report.cluster.cluster_data import ClusterData
from ha_report.diagnosis.advice.shell_syntax import cluster_command, for_each_shell
from ha_report.diagnosis.advice.tools_and_versions import shells
from ha_report.knowledge.actions import Action
from ha_report.results.command import Command


class Part(NamedTuple):
    """The commands that reverse one change."""

    clause: str  # what they do, such as "take vip out of shop"; empty if another part's clause covers it
    commands: tuple[Command, ...]


class NoInverse(Exception):
    """The files do not determine the inverse of a change, or it would be unsafe."""


def spelt_for_shells(
    data: ClusterData, action: Action, *, crm: str | None, pcs: str | None, neutral: str | None
) -> tuple[Command, ...]:
    """Return the commands for `action`.  If a shell of the cluster has none, `neutral` does it with Pacemaker's tools."""
    texts = {"crm": crm, "pcs": pcs}
    if neutral and not any(texts[shell] for shell in shells(data)):
        return (cluster_command(neutral, action),)
    return for_each_shell(data, action, crm or neutral or "", pcs or neutral or "", neutral=neutral)


def xml_of(element: Element) -> str:
    """Return `element` as one line of XML."""
    return tostring(element, encoding="unicode").replace(" />", "/>")


def cibadmin(options: str, element: Element) -> str:
    """Return the command that passes `element` to cibadmin."""
    return f"cibadmin {options} --xml-text {quote(xml_of(element))}"
