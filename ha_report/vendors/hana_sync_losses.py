"""The times at which a HANA secondary fell out of sync, and what happened to the network just before."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import SYNC_LOSS_NOTICED
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import FactKind
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import is_outside_cluster
from ha_report.logs.reader.node_messages import MAX_LINES_READ
from ha_report.translation import Phrase
from ha_report.vendors.hana_attributes import attribute_history
from ha_report.vendors.hana_replication import HanaDatabase, HanaSite, sites_at
from ha_report.wording.statements import Statement

_NETWORK_CHANGES = {
    "kernel": r"(?i)\blink (?:is )?down",
    "systemd-networkd": r"Lost carrier|Link DOWN",
    "sudo": r"COMMAND=.*\b(?:ip6?tables .*(?:DROP|REJECT)|nft (?:add|insert|-f)|firewall-cmd .*--(?:reload|remove)"
    r"|ip (?:link set|\w+ del)|ifdown|nmcli .*\bdown|tc qdisc add)",
}


class SyncLoss(NamedTuple):
    """A period from SOK to SFAIL and back."""

    site: HanaSite  # at its beginning
    begin_us: int
    end_us: int


def past_sync_losses(data: ClusterData, database: HanaDatabase) -> Iterator[SyncLoss]:
    """Yield the losses that are over, except those that a stop or a takeover explains."""
    times = {
        value.time_us
        for values in attribute_history(data).values()
        for value in values
        if value.text in ("SOK", "SFAIL", "PRIM")
    }
    in_sync: set[str] = set()
    lost: dict[str, tuple[HanaSite, int]] = {}
    for time_us in sorted(times - {END_OF_TIME}):
        sites = sites_at(data, database, time_us)
        for site in sites:
            if site.is_out_of_sync and site.node in in_sync:
                lost[site.node] = site, time_us
            elif not site.is_out_of_sync and site.node in lost:
                then, begin_us = lost.pop(site.node)
                if site.is_in_sync and _ran_undisturbed(data, database, (begin_us - SYNC_LOSS_NOTICED, time_us)):
                    yield SyncLoss(then, begin_us, time_us)
        in_sync = {site.node for site in sites if site.is_in_sync}


def _ran_undisturbed(data: ClusterData, database: HanaDatabase, span: tuple[int, int]) -> bool:
    runs = facts_during(data, span, FactKind.RAN, FactKind.PROMOTED)
    has_stopped = any(run.resource == database.resource and run.span[1] < span[1] for run in runs)
    return not has_stopped and not facts_during(data, span, FactKind.MAINTENANCE)


def network_change_before(data: ClusterData, site: HanaSite) -> Statement | None:
    """Quote the last report of a lost link or a changed firewall, on any node, just before a site fell out of sync."""
    if site.sync is None or not site.sync.is_change or site.sync.time_us == END_OF_TIME:
        return None
    window = Window(site.sync.time_us - SYNC_LOSS_NOTICED, site.sync.time_us)
    latest = log_reader(data).messages(window, wanted=is_outside_cluster, backwards=True, most_lines=MAX_LINES_READ)
    for message in latest:
        regex = _NETWORK_CHANGES.get(str(message.program))
        if regex and re.search(regex, message.text):
            text = Phrase(
                "Shortly before the replication failed, {program} on {node|a node} logged: {words}",
                program=message.program,
                node=message.node,
                words=message.text.strip(),
            )
            return Statement(text, (), (message.source,))
    return None
