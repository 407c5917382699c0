"""Turns the options of `collect` into a job: the nodes, the time window and the destination."""

import time
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import click

from collectors import cluster_members
from collectors.archives import destination
from collectors.collect import NodeProgress, this_node
from collectors.node import ssh
from collectors.node.collected_items import FORMER_ITEMS
from collectors.node.program import CollectionScope
from collectors.node.ssh import Access
from ha_report import __version__
from ha_report.cluster.requested_window import AskedWindow
from ha_report.commands.collect_options import CollectOptions
from ha_report.commands.collect_progress import ProgressDisplay
from ha_report.commands.redact import pseudonym_map_path
from ha_report.common.times import local_zone, parse_time
from ha_report.errors import DestinationExists, NotANode, UserError
from ha_report.files import bundle_format
from ha_report.files.bundle_format import Manifest
from ha_report.files.destination import refuse_links


@dataclass
class CollectJob:
    """A planned collection: the items of each node, the time window and the destination."""

    options: CollectOptions
    dest: Path
    manifest: Manifest
    items_by_node: Mapping[str, Collection[str] | None]
    local_node: str | None
    wait_s: int = 0
    window_ends_now: bool = False  # the window ends "now"
    hints: tuple[str, ...] = ()  # on further machines that can be collected

    @property
    def scope(self) -> CollectionScope:
        """The time window and limits, in the form that the collector script on a node needs."""
        return CollectionScope(
            begin_s=int(self.manifest.begin.timestamp()),
            end_s=int(self.manifest.end.timestamp()),
            asked_s=int(datetime.now(UTC).timestamp()),
            ha_logs=tuple(self.manifest.asked["ha_logs"]),
            extra_logs=tuple(self.manifest.asked["extra_logs"]),
            quick=self.manifest.asked["quick"],
            service_config=self.manifest.asked.get(
                "service_config", "none"
            ),  # missing in the manifests of older bundles
            vendor_traces=self.manifest.asked.get("vendor_traces", False),
            ask_databases=self.options.ask_databases and self.manifest.asked.get("ask_databases", False),
            nodes=tuple(self.items_by_node),
            wait_s=self.wait_s,
            cap_bytes=self.manifest.asked["log_limit"] << 20,
            item_timeout_s=self.options.item_timeout,
            login_s=self.options.ssh_timeout
            * (ssh.IDLE_TIMEOUT_FACTOR + 1),  # a first attempt, then one with a longer timeout
            is_open=self.window_ends_now,
        )


def fresh_job(options: CollectOptions, access: Access, known: cluster_members.ClusterNodes | None = None) -> CollectJob:
    """Return the job of a new bundle; if the nodes are `known`, none is asked for them."""
    now = datetime.now(UTC).astimezone()
    begin, end = _parse_window(options, now)
    if options.anonymize and not options.sanitize:
        raise click.UsageError("--anonymize also masks secrets: leave out --no-redact.")
    dest = options.dest or Path(f"ha-report-{now:%Y%m%d-%H%M%S}")
    check_destination(options, dest)
    cluster, local_node = _choose_nodes(options, access, known)
    asked = repeated_options(options)
    if addresses := {node: address for node, address in cluster.remote.items() if address != node}:
        asked["addresses"] = addresses
    manifest = Manifest(
        version=__version__, cluster=options.cluster or cluster.name, begin=begin, end=end, created=now, asked=asked
    )
    items_by_node = dict.fromkeys(cluster.nodes)
    return CollectJob(
        options,
        dest,
        manifest,
        items_by_node,
        local_node,
        wait_s=options.wait or 0,
        window_ends_now=end >= now,
        hints=cluster.hints,
    )


def check_destination(options: CollectOptions, dest: Path) -> None:
    """Raise DestinationExists unless a new bundle, and the files beside it, may be written to `dest`."""
    destination.check_name(dest)
    if options.anonymize:
        refuse_links(pseudonym_map_path(dest))
    if options.anonymize and pseudonym_map_path(dest).exists():
        raise DestinationExists(
            f"{pseudonym_map_path(dest)} already exists.\nMove it, or choose another name for the bundle."
        )
    archive = destination.archive_of(dest, options.archive) if options.archive else None
    destination.check(dest, archive, force=options.force)


def repeated_options(options: CollectOptions) -> dict[str, Any]:
    """Return the options that a manifest records for --retry."""
    return {
        "ha_logs": list(options.ha_logs), "extra_logs": list(options.extra_logs), "quick": options.quick,
        "log_limit": options.log_limit, "secrets": list(options.secrets), "sanitize": options.sanitize,
        "service_config": options.service_config, "vendor_traces": options.vendor_traces,
        "ask_databases": options.ask_databases,
    }  # fmt: skip


def retry_job(options: CollectOptions) -> CollectJob:
    """Return the job that completes a bundle."""
    assert options.retry  # noqa: S101 - checked by the caller
    dest = options.retry if options.retry.name not in ("", "..") else options.retry.resolve()  # such as `.`
    refuse_links(dest)
    manifest = bundle_format.load(dest)
    items_by_node: dict[str, Collection[str] | None] = {}
    for node in manifest.nodes:
        node.items = [item for item in node.items if item.was_received or item.name not in FORMER_ITEMS]
        lacking = {item.name for item in node.items_to_retry()}
        if node.state == bundle_format.UNREACHABLE:
            items_by_node[node.name] = None
        elif lacking:
            items_by_node[node.name] = lacking
    if not items_by_node:
        raise UserError(f"Nothing is missing in {dest}.")
    local_node = next((node.name for node in manifest.nodes if node.over == "local"), None) or this_node()
    collected_locally = local_node if local_node in items_by_node else None
    return CollectJob(options, dest, manifest, items_by_node, collected_locally)


def _parse_window(options: CollectOptions, now: datetime) -> tuple[datetime, datetime]:

    zone = options.zone or local_zone()
    for text, option in ((options.begin, "-f"), (options.end, "-t")):
        try:
            parse_time(text, now, zone)
        except ValueError as error:
            raise click.BadParameter(f"{error}.", param_hint=option) from error
    begin, end = (moment or now for moment in AskedWindow(options.begin, options.end, zone).moments(now))
    if begin >= min(end, now):
        raise click.UsageError(
            f"The window is empty: it begins at {begin:%Y-%m-%d %H:%M:%S} and ends at {end:%Y-%m-%d %H:%M:%S}."
        )
    return begin, min(end, now.astimezone(end.tzinfo))


def _choose_nodes(
    options: CollectOptions, access: Access, known: cluster_members.ClusterNodes | None
) -> tuple[cluster_members.ClusterNodes, str | None]:
    """Return the nodes to collect from, and which of them is this machine."""
    local_node = this_node()
    if options.single:
        return cluster_members.ClusterNodes((local_node,), None, local_node), local_node
    named_nodes = cluster_members.unique(
        ssh.check_name(name) for names in options.nodes for name in names.replace(",", " ").split()
    )
    if named_nodes:
        named_local_node = local_node if local_node in named_nodes else None
        return cluster_members.ClusterNodes(named_nodes, None, local_node), named_local_node
    queried_node, begin = options.from_node or local_node, time.monotonic()
    display = ProgressDisplay([queried_node], terminal=False, quiet=options.quiet, verbose=0)
    cluster = known or cluster_members.discover(
        access,
        options.from_node,
        lambda what: display.update(NodeProgress(queried_node, "", 0, time.monotonic() - begin, waits_for=what)),
    )
    if not cluster.is_member:
        raise NotANode(
            f"No cluster runs on {options.from_node or 'this machine'}, and it is not configured as a cluster node.\n"
            "Name the nodes with -n, ask one of them with --from-node, or collect from this machine only with -S."
        )
    for name in cluster.nodes:
        ssh.check_name(name)
    if options.from_node or local_node not in cluster.nodes:
        return cluster, None
    return cluster, local_node
