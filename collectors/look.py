"""Asks some nodes for a few items, at less cost than a collection."""

from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor

from collectors.node import collected_items, program, ssh, stream
from collectors.node.conversation import Conversation
from collectors.node.item import NOTHING, Item
from ha_report.errors import UserError
from ha_report.files.bundle_format import DATABASES_FILE

_MAX_BYTES = 16 << 20  # a firewall with large sets prints megabytes
SPACE_ITEM = Item("disks.txt", "local_space /proc/mounts", NOTHING, limit_s=2)


def database_item() -> Item:
    """Return the item that asks the databases, in a form that needs no other item."""
    item = collected_items.ITEMS[DATABASES_FILE]
    return item._replace(command=f'cibadmin -Q -o resources >"$work/cib.xml" && {item.command}')


def outputs_by_node(
    items: Mapping[str, Sequence[Item]], here: str | None, access: ssh.Access
) -> dict[str, dict[str, bytes]]:
    """Return the files that a bundle would have from each node.  `here` needs no ssh.

    An item that failed is left out, as a part of it could pass for the whole.  The files are not masked.
    """

    def outputs_of(node: str) -> dict[str, bytes]:
        try:
            return _outputs(items[node], None if node == here else ssh.check_name(node), access)
        except UserError:
            return {}

    with ThreadPoolExecutor(len(items) or 1) as pool:
        return dict(zip(items, pool.map(outputs_of, items), strict=True))


def _outputs(items: Sequence[Item], node: str | None, access: ssh.Access) -> dict[str, bytes]:
    outputs: dict[str, bytes] = {}
    statuses: dict[str, str] = {}
    incomplete: set[str] = set()

    def receive(member: stream.StreamMember) -> None:
        if member.kind == "out":
            outputs[member.name] = member.read(_MAX_BYTES)
            if member.read(1):
                incomplete.add(member.name)
        elif member.kind == "err" and "ha-report-gap:" in member.text():
            incomplete.add(member.name)
        elif member.kind == "status":
            rows = map(str.split, member.text().splitlines())
            statuses.update((row[0], row[1]) for row in rows if len(row) > 1)

    scope = program.CollectionScope(0, 0, 0, ask_databases=any(item.file == DATABASES_FILE for item in items))
    Conversation(access, node, receive).run(program.assemble_program(scope, {"query": tuple(items)}, ["phase query"]))
    whole = {name for name in outputs.keys() - incomplete if statuses.get(name) == "0"}
    if DATABASES_FILE in outputs:  # each of its samples stands by itself
        whole.add(DATABASES_FILE)
    return {item.file: outputs[item.file] for item in items if item.file in whole}
