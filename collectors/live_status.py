"""Asks a running Pacemaker for its state, at less cost than a collection."""

import os
import shlex
import subprocess
from collections.abc import Sequence

from ha_report.errors import UserError
lazy from collectors import cluster_members
lazy from collectors.node import conversation, item, program, stream
lazy from collectors.node.ssh import Access

CIB_QUERY = ("cibadmin", "--query")
CONTROLLER_QUERY = ("crmadmin", "-S")  # followed by a node
FENCING_QUERY = ("crm_mon", "-1", "--output-as=xml", "--inactive", "--fence-history=2")
_LIMIT_S = 10


def local_output(command: Sequence[str]) -> bytes | None:
    """Return what a command prints on this machine; None if it is missing, fails or hangs."""
    environment = os.environ | {"PATH": f"{os.environ.get('PATH') or os.defpath}:/usr/sbin:/sbin:/usr/local/sbin"}
    try:
        return subprocess.run(  # noqa: S603 - one of the queries above
            command, check=True, capture_output=True, stdin=subprocess.DEVNULL, timeout=_LIMIT_S, env=environment
        ).stdout
    except OSError, subprocess.SubprocessError:
        return None


def remote_output(command: Sequence[str], node: str | None, access: Access) -> bytes | None:
    """Like `local_output`, in a session on `node`, or here if it is None; raises UserError if the login fails."""
    outputs = []

    def receive(member: stream.StreamMember) -> None:
        if member.kind == "out":
            outputs.append(member.read(cluster_members.MAX_FILE_BYTES))

    query = item.Item("answer.xml", shlex.join(command), limit_s=_LIMIT_S)
    text = program.assemble_program(program.CollectionScope(0, 0, 0), {"query": (query,)}, ["phase query"])
    if problem := conversation.Conversation(access, node, receive, lambda _: None).run(text):
        raise UserError(f"{node or 'This machine'} could not be asked for the cluster's state: {problem}.")
    return b"".join(outputs) or None
