"""Enables and disables automatic collection on the nodes of a cluster.

Pacemaker calls an alert agent for each event ("Alerts" in Pacemaker Explained; since 1.1.15).  The agent must exist on
all nodes for as long as the CIB refers to it.
"""

import shlex
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import NamedTuple

from collectors.collect import this_node
from collectors.node import login_errors, ssh
from collectors.node.stream import escape_controls
from collectors.watch.recorder_service import UNIT_TEXT
from ha_report.errors import UserError

HOME = Path("/var/lib/ha-report")
SUDOERS = Path("/etc/sudoers.d/ha-report")  # as in node.sh
HERE = Path(__file__).parent
NODE_LIMIT_S = 60
REFUSED = 69  # the exit status of node.sh when its last line says what the node lacks
KEPT = "saved files stay"  # its last line when it has removed all but bundles and records
PRESSURE_FILE = "/proc/pressure/cpu"  # missing or unreadable unless the kernel keeps these figures
ADD_ALERT = f"""cibadmin --modify --allow-create -o configuration \
-X '<alerts><alert id="ha-report" path="{HOME}/alert" description="ha-report watch"/></alerts>'"""
REMOVE_ALERT = (
    """cibadmin --delete --xpath '//alerts/alert[@id="ha-report"]' && cibadmin --delete --xpath '//alerts[not(*)]'"""
)


class Removal(NamedTuple):
    """What `switch_off` has left."""

    with_saved_files: list[str]  # the nodes that still have bundles or records
    problems: Mapping[str, str]  # by node


def is_on() -> bool:
    """Return whether automatic collection is installed on this node."""
    return (HOME / "gather").exists()


def switch_on(
    access: ssh.Access,
    nodes: Iterable[str],
    program: str,
    keep: int,
    then: Path | None = None,
    *,
    secrets: Iterable[str] = (),
    vendor_traces: bool = True,
    asked: str | None = None,
) -> Mapping[str, str]:
    """Install the agent on all nodes, then add the alert to the CIB; return the errors by node.

    The CIB is changed on the node `asked`, by default this machine, and only if no node fails.  Raises UserError if the
    cluster rejects the change.
    """
    settings = {"program": program, "keep": str(keep), "alert": (HERE / "alert.sh").read_text("utf-8").rstrip("\n")}
    options = ["--then", str(then)] if then else []
    if not vendor_traces:
        options.append("--no-vendor-traces")
    settings["options"] = shlex.join([*options, *secret_options(secrets)])
    problems = _run_on_nodes(access, nodes, _program("install_watch", settings))
    if not problems:
        _change_cib(access, asked, ADD_ALERT)
    return problems


def secret_options(patterns: Iterable[str]) -> list[str]:
    """Return the options that pass the patterns of -p on to another command."""
    return [f"--secret={pattern}" for pattern in patterns]


def start_recorders(access: ssh.Access, nodes: Iterable[str], program: str) -> Mapping[str, str]:
    """Install and start the recorder's service on all nodes; return the errors by node."""
    return _run_on_nodes(access, nodes, _program("install_recorder", {"program": program, "unit_text": UNIT_TEXT}))


def nodes_without_pressure(access: ssh.Access, nodes: Iterable[str]) -> list[str]:
    """Return the nodes whose kernel keeps no pressure stall information."""
    answer = "no pressure"
    program = f"cat {PRESSURE_FILE} >/dev/null 2>&1 || {{ echo {answer} >&2; exit {REFUSED}; }}\n"
    return [node for node, problem in _run_on_nodes(access, nodes, program).items() if problem == answer]


def switch_off(
    access: ssh.Access, nodes: Iterable[str], *, delete_saved: bool = False, asked: str | None = None
) -> Removal:
    """Remove the alert from the CIB, then the agent and the recorder from all nodes."""
    _change_cib(access, asked, REMOVE_ALERT)
    answers = _run_on_nodes(access, nodes, _program("remove_watch", {"delete_saved": "yes" if delete_saved else ""}))
    return Removal(
        with_saved_files=[node for node, answer in answers.items() if answer == KEPT],
        problems={node: answer for node, answer in answers.items() if answer != KEPT},
    )


def _program(function: str, settings: Mapping[str, str]) -> str:
    assignments = "\n".join(f"{name}={shlex.quote(value)}" for name, value in settings.items())
    return f"{assignments}\n{(HERE / 'node.sh').read_text('utf-8')}\n{function}\n"


def _run_on_nodes(access: ssh.Access, nodes: Iterable[str], program: str) -> dict[str, str]:
    problems = {}
    for node in nodes:
        local = node == this_node()
        remote_node = None if local else node
        session = ssh.start(access, remote_node)
        session.feed(program)
        status, errors = session.end(NODE_LIMIT_S)
        if status == REFUSED:
            problems[node] = escape_controls(errors.strip().rpartition("\n")[2])
        elif status:
            remote_access = None if local else access
            problems[node] = escape_controls(login_errors.explain_failure(errors, status, node, remote_access))
    return problems


def _change_cib(access: ssh.Access, node: str | None, command: str) -> None:
    session = ssh.start(access, node)
    session.feed(f"{command}\n")
    status, errors = session.end(NODE_LIMIT_S)
    if status:
        raise UserError(
            f"The configuration of the cluster could not be changed: {escape_controls(errors.strip()) or status}.\n"
            f"The cluster must be running on {node or 'this node'}, with Pacemaker 1.1.15 or later."
        )
