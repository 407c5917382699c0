"""Finds what happened to the network just before a copy fell out of sync."""

import re

from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.time_tolerances import REPLICATION_REPORTED
from ha_report.common.translation import Phrase
from ha_report.copies.model import Copy
from ha_report.logs.reader.merged_logs import log_reader
from ha_report.logs.reader.message import is_outside_cluster
from ha_report.logs.reader.node_messages import MAX_LINES_READ
from ha_report.wording.statements import Statement

_NETWORK_CHANGES = {
    "kernel": r"(?i)\blink (?:is )?down",
    "systemd-networkd": r"Lost carrier|Link DOWN",
    "sudo": r"COMMAND=.*\b(?:ip6?tables .*(?:DROP|REJECT)|nft (?:add|insert|-f)|firewall-cmd .*--(?:reload|remove)"
    r"|ip (?:link set|\w+ del)|ifdown|nmcli .*\bdown|tc qdisc add)",
}


def network_change_before(data: ClusterData, copy: Copy) -> Statement | None:
    """Quote the last report of a lost link or a changed firewall, on any node, just before a copy fell out of sync."""
    if copy.since_us is None:
        return None
    window = Window(copy.since_us - REPLICATION_REPORTED, copy.since_us)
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
