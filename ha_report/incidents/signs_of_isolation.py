"""Looks for signs that a partition without quorum is merely cut off, in what its own nodes report.

Any such sign means that the missing nodes may be alive, so the plan must not offer to run without them.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import stack_facts
from ha_report.cluster.event_lookups import events_of
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES
from ha_report.common.safe_regex import lazy_compile

_KNET_LINK = lazy_compile(r"host: (\d+) link: (\d+) is ")


def may_be_isolated(data: ClusterData, members: int) -> bool:
    """Say whether other nodes may be running outside a partition that has `members` nodes."""
    return (
        _has_dead_card(data) or _hears_outsider(data, members) or _was_reset_by_peer(data) or _lacks_device_vote(data)
    )


def _has_dead_card(data: ClusterData) -> bool:
    """Say whether any network interface's link was not up when it was last logged."""
    states = {(event.writer, event.reason): event.value_text.lower() for event in events_of(data, "nic-link")}
    return not {"up", "gained"}.issuperset(states.values())


def _hears_outsider(data: ClusterData, members: int) -> bool:
    """Say whether a node has working knet links to more hosts than a partition of `members` nodes accounts for."""
    links: dict[str | None, dict[tuple[str, str], str | None]] = {}
    for event in events_of(data, "link-state", "stack-started"):
        if link := _KNET_LINK.search(event.text):
            links.setdefault(event.writer, {})[link[1], link[2]] = event.value
        elif event.kind == "stack-started" and event.program == "corosync":
            links.pop(event.writer, None)
    heard = ({host for (host, _), state in states.items() if state == "up"} for states in links.values())
    return any(len(hosts) >= max(members, 1) for hosts in heard)


def _was_reset_by_peer(data: ClusterData) -> bool:
    """Say whether a node was fenced through SBD, and no node has logged quorum since.

    The sender of the message has then carried on in another partition.
    """
    for event in reversed(events_of(data, "fencing-sbd-message", "quorum")):
        if event.kind == "quorum" and event.value not in NO_QUORUM_VALUES:
            return False
        if "Received command" in event.text:
            return True
    return False


def _lacks_device_vote(data: ClusterData) -> bool:
    """Say whether a partition without quorum lacks the quorum device's vote, which the other side may have."""
    return any(stack.quorate is False and stack.device_votes == 0 for stack in stack_facts(data))
