"""Confirms a split.  The nodes print their statuses at different moments, and a node may join or leave in between."""

import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

from collectors import live_status
from ha_report.cluster.cluster_data import ClusterData
from ha_report.commands.login_options import Login
from ha_report.commands.status_queries import output_of, read_cib
from ha_report.commands.status_second_sample import BETWEEN_SAMPLES_S
from ha_report.errors import UserError
from ha_report.history.conflicting_memberships import separated_nodes


def has_unconfirmed_split(folder: Path, login: Login, data: ClusterData) -> bool:
    """Say whether the bundle `data` shows two nodes apart that do not say so again when both are asked at once."""
    separated = separated_nodes(data)
    if separated is None:
        return False
    time.sleep(BETWEEN_SAMPLES_S)
    asked = login.node_among(separated.nodes)
    logins = [login if node == asked else login._replace(from_node=node) for node in separated.nodes]
    with ThreadPoolExecutor(len(logins)) as pool:
        cibs = list(pool.map(_cib_of, logins))
    return not all(
        cib and _shows_only(folder, own_login, cib, node, separated.nodes)
        for node, own_login, cib in zip(separated.nodes, logins, cibs, strict=True)
    )


def _cib_of(login: Login) -> bytes | None:
    with suppress(UserError):
        return output_of(login, live_status.CIB_QUERY)
    return None


def _shows_only(folder: Path, login: Login, cib: bytes, node: str, pair: tuple[str, str]) -> bool:
    """Say whether `node` is the only one of the `pair` that its `cib` shows as a member."""
    with read_cib(folder, login, cib) as live:
        return {row.name for row in live.data.nodes if row.is_active}.intersection(pair) == {node}
