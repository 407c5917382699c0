"""Reads what a terminal shows of the cluster's services: a status command without an answer, and `systemctl status`.

[root@node01 ~]# pcs status
Error: cluster is not currently running on this node
[root@node01 ~]# systemctl status pacemaker
○ pacemaker.service - Pacemaker High Availability Cluster Manager
Loaded: loaded (/usr/lib/systemd/system/pacemaker.service; disabled; preset: disabled)
Active: inactive (dead)
"""

from collections.abc import Sequence

from ha_report.cluster.model.configuration import ClusterUnit, MachineFacts, UnansweredStatus
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from parsers.recognise import is_cluster_stopped
from parsers.text.plain_text import without_terminal_codes

_LOADED = lazy_compile(r"Loaded: loaded \(\S*/(?P<unit>corosync|pacemaker)\.service; (?P<at_boot>[\w-]+)[;)]")
_ACTIVE = lazy_compile(r"Active: (?P<state>\w+)")
_START = lazy_compile(
    r"\bcluster (?:re)?start\b|\bsystemctl (?:(?:re)?start|enable --now) .*\b(?:corosync|pacemaker)"
    r"|\b(?:corosync|pacemaker|heartbeat|openais|cman) (?:re)?start\b"
)


def read(lines: Sequence[str], file: str) -> MachineFacts:
    """Return what holds at the end of the text: nothing that precedes a start of the cluster on the same host."""
    unanswered: dict[str | None, UnansweredStatus] = {}
    units: dict[tuple[str | None, str], ClusterUnit] = {}
    host = None
    loaded = None  # the unit whose "Active" line is still to come
    for number, line in enumerate(lines, start=1):
        text, source = without_terminal_codes(line).strip(), Source(file, number)
        if prompt := parse_any_prompt(text):
            host, loaded = prompt.host, None
            if _START.search(prompt.command):
                if host is None or "--all" in prompt.command:
                    unanswered.clear()
                    units.clear()
                else:
                    unanswered.pop(host, None)
                    units = {key: unit for key, unit in units.items() if unit.host != host}
        elif text.startswith("Loaded: "):
            match = _LOADED.match(text)
            loaded = ClusterUnit(host, match["unit"], match["at_boot"], "", source) if match else None
        elif loaded and (match := _ACTIVE.match(text)):
            units[host, loaded.name] = loaded._replace(state=match["state"])
            loaded = None
        elif is_cluster_stopped(text):
            unanswered[host] = UnansweredStatus(host, source)
    return MachineFacts(unanswered_statuses=tuple(unanswered.values()), cluster_units=tuple(units.values()))
