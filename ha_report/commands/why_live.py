"""Reads as much of the running cluster as a question of `why` needs."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import tzinfo

import click

from ha_report.cluster.cluster_data import ClusterData
from ha_report.commands import options
from ha_report.commands.live_cluster import live_cluster_data
from ha_report.commands.login_options import Login
from ha_report.commands.status_scope import Scope, scope_since
from ha_report.errors import NotANode


@contextmanager
def running_cluster(
    login: Login, resource: str | None, at: str | None, zone: tzinfo | None, *, needs_history: bool
) -> Iterator[tuple[ClusterData, list[str]]]:
    """Yield the data of the running cluster, and what it lacks."""
    scope = Scope() if needs_history else None
    if at is not None:
        scope = scope_since(options.parse_time_option("--at", at, zone))
    try:
        with live_cluster_data(login, scope, zone) as result:
            yield result
    except NotANode as error:
        reason = f"{login.from_node or 'this machine'} is not a node of a cluster"
        if resource and not login.from_node:
            reason = f"{resource}: no such file or directory, and {reason}"
        elif not login.from_node:
            raise click.UsageError(f"No SOURCE is given, and {reason}. Name a node with --from-node.") from error
        raise NotANode(f"{reason}.\nGive a bundle or a CIB, run it on a node, or name one with --from-node.") from error
