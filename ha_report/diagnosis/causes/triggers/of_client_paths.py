"""Finds the command that broke the clients' path to an address: it added or removed it, or closed its link or port.

Only the last command on that address, link or port counts, and only if the node has not booted since.
Sources: ip-address(8), ip-link(8), ifconfig(8), nmcli(1), iptables(8), nft(8), ufw(8), firewall-cmd(1).
"""

from collections.abc import Callable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import COMMAND, Change
from ha_report.cluster.nodes.node_network import ip_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.activities import changes_on_node
from ha_report.history.nodes.boots import boots_by_node
from ha_report.history.run_intervals import run_intervals_of

_IP_ADDRESS = r"ip (?:-\w+ )*a\w* "
_IFCONFIG = r"ifconfig \S+(?: inet6?)?"
_ADDRESS = r"(?:dev \S+ )?(?:local )?(?P<address>[0-9a-fA-F.:]{3,45})(?![^\s/])"
_ADDITION = lazy_compile(rf"(?:{_IP_ADDRESS}[ar]\w*|{_IFCONFIG}(?: add)?) {_ADDRESS}")
_REMOVAL = lazy_compile(rf"(?:{_IP_ADDRESS}d\w*|{_IFCONFIG} del) {_ADDRESS}")
_LINK_TOOL = lazy_compile(r"(?:ip (?:-\w+ )*l\w* s\w*|ifconfig|ifup|ifdown|nmcli|networkctl) ")
_LINK_DOWN = frozenset({"down", "ifdown", "disconnect"})
_LINK_UP = frozenset({"up", "ifup", "connect"})
_FIREWALL_TOOL = lazy_compile(r"(?:ip6?tables|nft|ufw|firewall-cmd) ")
_BLOCK = lazy_compile(
    r"ip6?tables (?:.* )?(?:-[AI]|--append|--insert) .* (?:DROP|REJECT)\b|nft '?(?:add|insert) rule .* (?:drop|reject)\b"
    r"|ufw (?:deny|reject) |firewall-cmd (?!.*--permanent).*--remove-port"
)
_PORT = lazy_compile(r"(?<![\w./])\d{1,5}(?![\w.])")


def removes_address(command: Change, address: str | None) -> bool:
    """Say whether `command` takes `address` off an interface."""
    removal = _REMOVAL.match(command.command_text)
    return removal is not None and _is_same(removal["address"], address)


def adding_command(data: ClusterData, resource: str, address: str, node: str) -> Change | None:
    """Return the command that added `address` on `node`, unless `resource` has run there since."""
    command = _last_command(data, node, lambda each: _adds_address(each, address) or removes_address(each, address))
    if command is None or not _adds_address(command, address):
        return None
    runs = (run for run in run_intervals_of(data, resource) if run.node == node)
    return None if any(run.end_us is None or run.end_us > command.time_us for run in runs) else command


def link_down_command(data: ClusterData, node: str, nic: str) -> Change | None:
    """Return the command that took the interface `nic` of `node` down."""

    def switches_link(command: Change) -> bool:
        words = command.command_text.split()
        return bool(_LINK_TOOL.match(command.command_text) and nic in words and (_LINK_DOWN | _LINK_UP) & set(words))

    command = _last_command(data, node, switches_link)
    return command if command and _LINK_DOWN.intersection(command.command_text.split()) else None


def blocking_command(data: ClusterData, node: str, port: int) -> Change | None:
    """Return the command that closed `port` in the firewall of `node`."""

    def names_port(command: Change) -> bool:
        return bool(_FIREWALL_TOOL.match(command.command_text)) and str(port) in _PORT.findall(command.command_text)

    command = _last_command(data, node, names_port)
    return command if command and _BLOCK.match(command.command_text) else None


def _adds_address(command: Change, address: str) -> bool:
    addition = _ADDITION.match(command.command_text)
    return addition is not None and _is_same(addition["address"], address)


def _is_same(typed: str, address: str | None) -> bool:
    return address is not None and (ip_of(typed) or typed) == (ip_of(address) or address)


def _last_command(data: ClusterData, node: str, is_wanted: Callable[[Change], bool]) -> Change | None:
    booted_us = max((boot.time_us for boot in boots_by_node(data).get(node, ())), default=0)
    commands = (change for change in reversed(changes_on_node(data, node)) if change.kind == COMMAND)
    return next((command for command in commands if command.time_us >= booted_us and is_wanted(command)), None)
