"""Says how to get what a collection lacks."""

import shlex
from collections.abc import Iterator
from pathlib import Path

from collectors.node.login_errors import may_be_down
from ha_report.commands.collect_options import CollectOptions
from ha_report.commands.login_options import Login
from ha_report.errors import UserError
from ha_report.files import bundle_format
from ha_report.files.bundle_format import Manifest, NodeRecord
lazy from ha_report.reading.read_sources import read_cluster_data

_UNTRUSTED_FILE = "could have put it there"  # in the reason that safe_reading.sh gives


def next_steps(options: CollectOptions, dest: Path, manifest: Manifest) -> Iterator[str]:
    """Yield lines with the commands that would collect what is missing, if there are any."""
    login = options.login._replace(from_node=None)  # the bundle lists the nodes
    if any(_UNTRUSTED_FILE in file["why"] for node in manifest.nodes for file in node.left_out):
        yield (
            "If you need a file that another user could have put there, check it, copy it to a directory owned by root, "
            "and collect again with -E COPY."
        )
    unreached = [node for node in manifest.nodes if node.state == bundle_format.UNREACHABLE]
    if any(node.denied_items() for node in manifest.nodes):
        login = login._replace(sudo=True)
        yield f"To collect it as root, run: {_retry_command(login, dest)}"
    elif any(node.state == bundle_format.PARTIAL for node in manifest.nodes):
        yield f"To fetch the rest, run: {_retry_command(login, dest)}"
    elif any(item.status == bundle_format.TIMED_OUT for node in manifest.nodes for item in node.items):
        longer = f"{_retry_command(login, dest)} --item-timeout {min(options.item_timeout * 6, 3600)}"
        yield f"To try again with more time, run: {longer}"
    if unreached:
        yield from _ways_to_reach(unreached, login, dest, manifest)


def _ways_to_reach(nodes: list[NodeRecord], login: Login, dest: Path, manifest: Manifest) -> Iterator[str]:
    online = _online_nodes(dest) if any(may_be_down(node.problem) for node in nodes) else {}
    absent = [node.name for node in nodes if may_be_down(node.problem) and online.get(node.name) is False]
    if absent:
        yield f"When {', '.join(absent)} {'is' if len(absent) == 1 else 'are'} back, run: {_retry_command(login, dest)}"
    others = [node for node in nodes if node.name not in absent]
    if not others:
        return
    yield "To get a whole report, do one of these:"
    yield f"- Once {', '.join(node.name for node in others)} can be reached, run: {_retry_command(login, dest)}"
    if login.user in (None, "root") and not all(may_be_down(node.problem) or node.over == "local" for node in others):
        yield f"- Log in as a user who has sudo: {_retry_command(login._replace(user='USER', sudo=True), dest)}"
        if not (login.ask_password or login.ask_sudo_password):
            yield "  Add --ask-password if ssh needs a password, and --ask-sudo-password if sudo does."
    yield from _collect_separately([node.name for node in others], dest, manifest)


def _collect_separately(nodes: list[str], dest: Path, manifest: Manifest) -> Iterator[str]:
    yield "- Collect without ssh, copy the result here, and read the bundles together:"
    command = ["ha-report", "collect", "-S", *_scope_arguments(manifest)]
    for node in nodes:
        yield f"    on {node}, as root: {shlex.join([*command, f'{dest.name}-{node}'])}"
    archives = [f"{dest.name}-{node}.tar.xz" for node in nodes]
    yield f"    here: {shlex.join(['ha-report', 'analyze', str(dest), *archives])}"


def _scope_arguments(manifest: Manifest) -> Iterator[str]:
    """Yield the options that collect the same period and logs."""
    yield from ("-f", manifest.begin.isoformat(timespec="seconds"))
    if manifest.end < manifest.created:
        yield from ("-t", manifest.end.isoformat(timespec="seconds"))
    for option, name in (("-l", "ha_logs"), ("-E", "extra_logs")):
        for path in manifest.asked.get(name, ()):
            yield from (option, path)


def _online_nodes(dest: Path) -> dict[str, bool]:
    """Return whether each node is online, according to the status of the nodes that answered."""
    statuses = [str(path) for path in sorted(dest.glob("*/crm_mon.txt"))]
    try:
        with read_cluster_data(statuses, None, lambda _: None) as (data, _):
            return {node.name: node.is_active for node in data.nodes}
    except UserError:
        return {}


def _retry_command(login: Login, dest: Path) -> str:
    """Return the command that completes the bundle, with the options for ssh that were given."""
    return shlex.join(["ha-report", "collect", "--retry", str(dest), *login.arguments()])
