"""The look of `status` at what Pacemaker cannot see: a sample, a second one if that shows a fault, and then the tries."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.commands.status_queries import LiveState
from ha_report.commands.status_samples import look_at, nodes_on_paths, with_files
from ha_report.commands.status_second_sample import confirmed_look, path_faults
from ha_report.history.nodes.address_tries import has_bad_try
lazy from ha_report.commands.try_addresses import tries_after


class Look(NamedTuple):
    """What to look at."""

    addresses: bool
    tries: bool  # with packets
    databases: bool


@contextmanager
def looked_at(folder: Path, live: LiveState, look: Look) -> Iterator[LiveState]:
    """Yield the state with what the nodes show.  Its login keeps their connections open for all later sessions."""
    with ExitStack() as stack:
        others = [node for node in nodes_on_paths(live.data) if look.addresses and node != live.local_node]
        live = live._replace(login=stack.enter_context(live.login.shared_with(others)))
        files = look_at(live, addresses=look.addresses, databases=look.databases)
        live = stack.enter_context(with_files(folder, live, files))
        if look.addresses:
            live = stack.enter_context(confirmed_look(folder, live))
        if look.tries:
            live = stack.enter_context(with_files(folder, live, tries_after(live)))
        yield live


def has_suspect_address(data: ClusterData) -> bool:
    """Say whether a look has found anything wrong with an address."""
    return bool(path_faults(data)) or has_bad_try(data)
