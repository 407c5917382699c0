"""Asks the databases on some nodes for their status, at less cost than a collection."""

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

from collectors.node import collected_items, program, ssh, stream
from collectors.node.conversation import Conversation
from ha_report.errors import UserError
from ha_report.files.bundle_format import DATABASES_FILE

_MAX_BYTES = 1 << 20


def database_samples(nodes: Sequence[str], here: str | None, access: ssh.Access) -> dict[str, bytes]:
    """Return what a bundle would have from each node; nothing for one that cannot be reached.  `here` needs no ssh."""
    item = collected_items.ITEMS[DATABASES_FILE]
    item = item._replace(command=f'cibadmin -Q -o resources >"$work/cib.xml" && {item.command}')
    scope = program.CollectionScope(0, 0, 0, ask_databases=True)
    text = program.assemble_program(scope, {"query": (item,)}, ["phase query"])

    def samples_of(node: str) -> bytes:
        outputs = []

        def receive(member: stream.StreamMember) -> None:
            if member.kind == "out":
                outputs.append(member.read(_MAX_BYTES))

        try:
            Conversation(access, None if node == here else ssh.check_name(node), receive, lambda _: None).run(text)
        except UserError:
            return b""
        return b"".join(outputs)

    with ThreadPoolExecutor(len(nodes) or 1) as pool:
        return dict(zip(nodes, pool.map(samples_of, nodes), strict=True))
