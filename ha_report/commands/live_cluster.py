"""Reads the running cluster for `why` and `list`, as `status` does."""

import gc
import shutil
from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager
from datetime import tzinfo
from functools import cache
from pathlib import Path

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import FailedOperation
from ha_report.commands.login_options import Login
from ha_report.commands.status_close_look import confirms_every_cause
from ha_report.commands.status_queries import LiveState, last_fencings, live_state, state_of_quorate_peer
from ha_report.commands.status_scope import CloseLook, Scope, has_absent_node, lost_nodes, scope_of
from ha_report.errors import UserError
from ha_report.files.bundle_format import UNREACHABLE, Manifest
from ha_report.files.destination import temporary_folder
from ha_report.reading.read_sources import read_cluster_data
lazy from collectors.node.login_errors import may_be_down
lazy from ha_report.commands.status_collection import collect
lazy from ha_report.commands.status_split import has_unconfirmed_split

BUNDLE_FOLDER = "cluster"  # within the temporary directory


def logs_scope(
    folder: Path, login: Login, live: LiveState, asked: Scope | None, old: Collection[FailedOperation] = ()
) -> Scope:
    """Return which logs to read: those of the times that are `asked`, or else those that explain the CIB."""
    data = live.data
    if asked is None:
        asked = scope_of(data, last_fencings(folder, live.login) if has_absent_node(data) else {}, old)
    lost = lost_nodes(data)
    return asked._replace(lost=lost - {login.node_among(lost)})  # it has just answered


@contextmanager
def collected_logs(
    folder: Path, login: Login, scope: Scope, cib: bytes | None, zone: tzinfo | None = None
) -> Iterator[tuple[ClusterData, list[str], Manifest]]:
    """Collect a temporary bundle; yield its data, what it lacks, and its manifest.

    If the statuses in the bundle show a split that the nodes do not confirm, everything is collected once more.
    """
    bundle = folder / BUNDLE_FOLDER
    with ExitStack() as open_files:

        @cache
        def read() -> tuple[ClusterData, list[str]]:
            return open_files.enter_context(read_cluster_data([str(bundle)], zone, lambda _: None))

        def forget() -> None:
            read.cache_clear()
            open_files.close()
            gc.collect()  # the data has cycles, and would otherwise stay in memory beside the next

        def is_enough(look: CloseLook) -> bool:
            if confirms_every_cause(read()[0], look):
                return True
            forget()
            return False

        manifest = collect(bundle, scope, cib, login, is_enough)
        if has_unconfirmed_split(folder, login, read()[0]):
            forget()
            shutil.rmtree(bundle)
            manifest = collect(bundle, scope, cib, login, is_enough)
        data, problems = read()
        data.sources = [node.name for node in manifest.nodes]
        lacks = manifest.missing_without_limit_hints()
        if any(node.denied_items() for node in manifest.nodes):
            lacks.append("to read everything, run it as root or add --sudo")
        yield data, [*lacks, *_ways_around_ssh(manifest, data, login), *problems], manifest


def _ways_around_ssh(manifest: Manifest, data: ClusterData, login: Login) -> list[str]:
    """Say how to include the nodes that are up but could not be reached."""
    online = {node.name for node in data.nodes if node.is_active}
    unreached = [node for node in manifest.nodes if node.state == UNREACHABLE]
    names = ", ".join(node.name for node in unreached if node.name in online or not may_be_down(node.problem))
    if not names:
        return []
    can_help = login.user in (None, "root") and not all(may_be_down(node.problem) for node in unreached)
    as_user = "add -u USER --sudo; or " if can_help else ""
    separately = "run `ha-report collect -S` on each node, and give all the bundles to `ha-report show`"
    return [f"to include {names}, {as_user}{separately}"]


def problems_without_logs(live: LiveState, error: UserError) -> list[str]:
    """Return what an answer lacks that rests on the CIB, since no logs could be had."""
    return [*live.problems, "only the CIB was read", *error.message.splitlines()]


@contextmanager
def live_cluster_data(
    login: Login, asked: Scope | None, zone: tzinfo | None
) -> Iterator[tuple[ClusterData, list[str]]]:
    """Yield the data of the running cluster, and what it lacks; raises NotANode.

    The logs are those of the times that are `asked`.  Otherwise they are read only if they may explain the CIB.
    """
    with ExitStack() as stack:
        login = stack.enter_context(login.with_password())
        folder = stack.enter_context(temporary_folder())
        live = stack.enter_context(live_state(folder, login))
        if live is None:
            data, problems, _ = stack.enter_context(collected_logs(folder, login, asked or Scope(), None, zone))
            yield data, problems
            return
        if live.is_own_view:
            live = stack.enter_context(state_of_quorate_peer(folder, live)) or live
        data, problems = live.data, live.problems
        if asked or data.failed_operations or has_absent_node(data):
            scope = logs_scope(folder, login, live, asked)
            try:
                data, problems, _ = stack.enter_context(collected_logs(folder, login, scope, live.cib, zone))
            except UserError as error:
                if asked:
                    raise
                problems = problems_without_logs(live, error)
        yield data, problems
