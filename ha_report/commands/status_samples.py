"""Adds to a CIB what the nodes show beyond it: the databases' own answers, and the path from each address to its server."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.core import base_name
from ha_report.commands.status_queries import LiveState, NodeFiles, new_folder
from ha_report.copies.gaps import lasting_gaps
from ha_report.evidence.unnoticed.all_faults import unnoticed_faults
from ha_report.files.bundle_format import ADDRESS_LOOK_FILE, DATABASES_FILE
from ha_report.history.nodes.address_look import UNREACHED_NOTE
from ha_report.history.nodes.database_samples import database_instances, database_looks
from ha_report.history.nodes.full_file_systems import full_file_systems
from ha_report.reading.read_sources import read_cluster_data
lazy from collectors import look
lazy from collectors.look import SPACE_ITEM, database_item
lazy from collectors.node.collected_items import ITEMS, PATH_ITEMS
lazy from collectors.node.item import Item


def has_running_address(data: ClusterData) -> bool:
    """Say whether the cluster runs an IP address."""
    names = {resource.id for resource, _ in address_resources(data)}
    return any(row.runs and base_name(row.id) in names for row in data.resources)


def nodes_on_paths(data: ClusterData) -> list[str]:
    """Return the nodes that hold the cluster's addresses, or may hold them wrongly.  Containers have no login."""
    if not address_resources(data):
        return []
    busy = {row.node for row in data.resources if row.runs}
    online = (node for node in data.nodes if node.is_active and "guest" not in node.roles)
    return [node.name for node in online if "remote" not in node.roles or node.name in busy]


def look_at(live: LiveState, *, addresses: bool, databases: bool, among: Collection[str] | None = None) -> NodeFiles:
    """Ask each node in one session.  A node that sends nothing gets a note that says so."""
    on_paths = [node for node in nodes_on_paths(live.data) if addresses and (among is None or node in among)]
    instances = grouped(database_instances(live.data) if databases else (), lambda instance: instance[1])
    if not (on_paths or instances):
        return {}
    items = {node: [database_item()] for node in instances}
    for node in on_paths:
        items.setdefault(node, []).extend(ITEMS[name] for name in PATH_ITEMS)
    files = files_from(live, {node: [*own, SPACE_ITEM] for node, own in items.items()})
    for node, sent in files.items():
        if node in on_paths and not sent:
            sent[ADDRESS_LOOK_FILE] = UNREACHED_NOTE
        if node in instances and not sent.get(DATABASES_FILE):
            sent[DATABASES_FILE] = _unreached(name for name, _ in instances[node])
    return files


def files_from(live: LiveState, items: Mapping[str, list[Item]]) -> dict[str, dict[str, bytes]]:
    """Return the outputs of each node's items.  A node's name must be able to name a directory."""
    named = {node: own for node, own in items.items() if node == Path(node).name != ".."}
    return look.outputs_by_node(named, live.local_node, live.login.access)


def _unreached(resources: Iterable[str]) -> bytes:
    sections = (
        f"==> {resource}\nresult unasked: nothing came from the node; that needs ssh and root\n"
        for resource in resources
    )
    return "".join(["# ha-report: databases\n", *sections]).encode()


@contextmanager
def with_files(folder: Path, live: LiveState, added: NodeFiles) -> Iterator[LiveState]:
    """Yield the state with more files of its nodes."""
    if not added:
        yield live
        return
    files = {node: {**live.files.get(node, {}), **added.get(node, {})} for node in {**live.files, **added}}
    root = new_folder(folder)
    (root / "cib.xml").write_bytes(live.cib)
    for node, contents in files.items():
        (root / node).mkdir()
        for name, content in contents.items():
            (root / node / name).write_bytes(content)
    with read_cluster_data([str(root)], None, lambda _: None) as (data, _):
        data.sources = live.data.sources
        yield live._replace(data=data, files=files, cib_data=live.without_look.data)


def only_files(files: NodeFiles, *names: str) -> NodeFiles:
    """Return the files with these names."""
    chosen = {node: {name: own[name] for name in names if name in own} for node, own in files.items()}
    return {node: own for node, own in chosen.items() if own}


def has_suspect_answer(data: ClusterData) -> bool:
    """Say whether a full file system or a database's answer needs the logs to be explained."""
    return bool(full_file_systems(data) or (database_looks(data) and (unnoticed_faults(data) or lasting_gaps(data))))
