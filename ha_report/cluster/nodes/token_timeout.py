"""The time after which the cluster reacts to a silent node: corosync's token, or Heartbeat's deadtime.

Sources: corosync.conf(5), and exec/totemconfig.c of corosync 2.3 and 3.1 for the defaults.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import corosync_node_list
from ha_report.cluster.event_lookups import between, events_of
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import TROUBLE_ONSET
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase

SECOND_MS = 1000
OLD_DEFAULT_TOKEN_MS, DEFAULT_TOKEN_MS = 1000, 3000  # before corosync 3.1, and since
TOKEN_AND_CONSENSUS = lazy_compile(r"token timed out \((\d{1,9})ms\), waiting (\d{1,9})ms")
_TWO_NODES = 2


class TokenTimeout(NamedTuple):
    """The configured timeout."""

    setting: str  # as in the file: "token: 1000"
    length_ms: float
    source: Source
    is_token: bool = True
    grows: bool = False  # corosync adds token_coefficient for each node after the second

    @property
    def sentence(self) -> Phrase:
        """The setting with its meaning."""
        return Phrase(
            'The cluster is configured with "{setting}", so it begins to react after {seconds} s of silence{more}.',
            setting=self.setting,
            seconds=f"{self.length_ms / 1000:g}",
            more=Phrase(", plus token_coefficient for each node after the second") if self.grows else "",
        )


def token_timeout(data: ClusterData, node: str | None) -> TokenTimeout | None:
    """Return the timeout in the file of a node, else in that of another one; None if no file sets it."""
    for file in sorted(data.facts, key=lambda file: file.node != node):
        if not isinstance(facts := file.facts, StackFacts):
            continue
        if facts.token_ms:
            source, grows = facts.sources.get("token_ms", facts.source), len(corosync_node_list(data)) > _TWO_NODES
            return TokenTimeout(f"token: {facts.token_ms}", facts.token_ms, source, grows=grows)
        if facts.deadtime_s:
            length_ms, source = facts.deadtime_s * 1000, facts.sources.get("deadtime_s", facts.source)
            return TokenTimeout(f"deadtime {facts.deadtime_s:g}", length_ms, source, is_token=False)
    return None


def token_timeout_at(data: ClusterData, node: str | None, time_us: int | None) -> TokenTimeout | None:
    """Return the configured timeout; None if corosync logged another one at that time, so that it was changed since."""
    timeout = token_timeout(data, node)
    if timeout is None or time_us is None:
        return timeout
    for line in between(events_of(data, "token-lost"), time_us - TROUBLE_ONSET, time_us + TROUBLE_ONSET):
        if match := TOKEN_AND_CONSENSUS.search(line.text):
            added_ms = int(match[1]) - timeout.length_ms
            if added_ms < 0 or (added_ms > 0 and not timeout.grows):
                return None
    return timeout
