"""Adds the databases' own answers to a CIB that shows nothing wrong."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.commands.status_queries import LiveState
from ha_report.copies.gaps import lasting_gaps
from ha_report.evidence.unnoticed.all_faults import unnoticed_faults
from ha_report.files.bundle_format import DATABASES_FILE
from ha_report.history.nodes.database_samples import database_instances, database_looks
from ha_report.reading.read_sources import read_cluster_data

_FOLDER = "databases"  # within the temporary directory


@contextmanager
def with_database_answers(folder: Path, live: LiveState) -> Iterator[LiveState]:
    """Yield the state with the answers of the servers that it shows; without any, no node is asked."""
    by_node = grouped(database_instances(live.data), lambda instance: instance[1])
    if not by_node:
        yield live
        return
    from collectors.database_look import database_samples  # noqa: PLC0415 - other clusters need none of the collector

    here = None if live.login.from_node else live.node
    nodes = [node for node in by_node if node == Path(node).name != ".."]
    root = folder / _FOLDER
    root.mkdir()
    (root / "cib.xml").write_bytes(live.cib)
    for node, samples in database_samples(nodes, here, live.login.access).items():
        (root / node).mkdir()
        (root / node / DATABASES_FILE).write_bytes(samples or _unreached(name for name, _ in by_node[node]))
    with read_cluster_data([str(root)], None, lambda _: None) as (data, _):
        data.sources = live.data.sources
        yield live._replace(data=data)


def _unreached(resources: Iterable[str]) -> bytes:
    sections = (
        f"==> {resource}\nresult unasked: nothing came from the node; that needs ssh and root\n"
        for resource in resources
    )
    return "".join(["# ha-report: databases\n", *sections]).encode()


def has_suspect_answer(data: ClusterData) -> bool:
    """Say whether an answer needs the logs to be explained."""
    return bool(database_looks(data) and (unnoticed_faults(data) or lasting_gaps(data)))


def kept_answers(folder: Path) -> dict[str, bytes]:
    """Return what `with_database_answers` has left in `folder`, by node.  It is not masked yet."""
    return {file.parent.name: file.read_bytes() for file in sorted((folder / _FOLDER).glob(f"*/{DATABASES_FILE}"))}
