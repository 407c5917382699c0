"""The criterion for the trigger of a loss: a package change or a disruptive command just before the links went down."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import longest_detection_us, loss_detection_us
from ha_report.cluster.event_lookups import between, events_of, timed_between
from ha_report.cluster.model.changes import COMMAND, PACKAGE, Change
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.causes.triggers.model import Loss, Trigger
from ha_report.evidence.activities import activity_of_change
from ha_report.evidence.on_trouble import evidence_on
from ha_report.knowledge.model import CLUSTER_DAEMONS

_NETWORK_WORDS = lazy_compile(
    r"\b(?:eth|en[ospx]\w*|em|bond|team|br|vlan|ib)\d+\b|\b(?:iptables|nftables|firewalld?)\b"
)
_DISRUPTIVE_PROGRAM = lazy_compile(
    r"ip|if(?:down|up|config)|nmcli|netplan|networkctl|ethtool|ip6?tables\S*|nft|firewall-cmd|ufw|tc|modprobe|rmmod|sysctl"
    r"|systemctl|service|p?kill(?:all)?|dpkg|apt(?:-get)?|dnf|yum|rpm|zypper|ansible\S*|puppet|salt\S*|\S+\.(?:sh|py)"
)
_START_OF_CLUSTER = lazy_compile(
    r"(?:\S*/)?(?:systemctl start(?: (?:pacemaker|corosync)(?:\.service)?)+|service (?:pacemaker|corosync) start)"
)


def by_criterion(data: ClusterData, loss: Loss) -> Iterator[list[Trigger]]:
    """Yield the last disruptive change on one of the nodes.  Only its time connects it with the loss."""
    down_us = _links_down_us(data, loss.noticed_us)
    recent = evidence_on(data, loss.trouble).changes_in(TimeRange(down_us - loss_detection_us(data), down_us))
    changes = [change for change in recent if change.node in loss.nodes and _is_disruptive(change)]
    yield [
        Trigger(
            activity_of_change(change), touched_object=False, later_line=_line_on_network(data, loss, change, down_us)
        )
        for change in changes[-1:]
    ]


def _is_disruptive(change: Change) -> bool:
    if _START_OF_CLUSTER.fullmatch(change.command_text):
        return False
    return change.kind == PACKAGE or (change.kind == COMMAND and bool(_DISRUPTIVE_PROGRAM.fullmatch(change.subject)))


def _line_on_network(data: ClusterData, loss: Loss, change: Change, down_us: int) -> Evidence | None:
    """Return the first line after a change in which a program outside the cluster names a card or a firewall."""
    period = TimeRange(change.time_us, down_us)
    for message in evidence_on(data, loss.trouble).logged(period, _NETWORK_WORDS.search, change.node):
        line, text = message.line_texts[0]
        if message.program not in (*CLUSTER_DAEMONS, "sudo") and _NETWORK_WORDS.search(text):
            return line
    return None


def _links_down_us(data: ClusterData, time_us: int) -> int:
    """Return when the links went down, given when the cluster reported the loss after its token and consensus timeouts."""
    events = timed_between(events_of(data, "link-lost"), time_us - longest_detection_us(data), time_us)
    if not events:
        return time_us
    last_us = events[-1].time_us
    return between(events, last_us - NEW_MEMBERSHIP, last_us)[0].time_us
