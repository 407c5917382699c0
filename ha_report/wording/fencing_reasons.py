"""What the reasons mean that Pacemaker's scheduler and the lock manager (DLM) give for a fencing.

Sources: the callers of pe_fence_node() in lib/ of Pacemaker 2.1 and 3.0; reason_str() of dlm_controld.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import longest_detection_us
from ha_report.cluster.event_lookups import between, events_of
from ha_report.cluster.model.core import Event
from ha_report.cluster.nodes.membership_changes import node_names
from ha_report.common.translation import Phrase


class FencingReason(NamedTuple):
    """Why a node is fenced, and what to do about it."""

    clause: Phrase
    step: Phrase


REQUESTED = FencingReason(
    Phrase("an administrator requested it"),
    Phrase('If that was not intended, find out who set the node attribute "terminate", as "crm node fence" does.'),
)
_LEFT = FencingReason(
    Phrase("it had dropped out of corosync's membership"),
    Phrase("Read that node's logs for that time, to see whether it went down, lost its network or stopped corosync."),
)
_UNSEEN = FencingReason(
    Phrase("it had not joined since the cluster started"),
    Phrase("Start the cluster on all nodes together. If it was running on that node, check the network."),
)
_NO_PACEMAKER = FencingReason(
    Phrase("its Pacemaker was missing, though corosync still listed the node"),
    Phrase("Read Pacemaker's log on that node, to see why it ended or did not start."),
)
_BY_SCHEDULER = {
    "termination was requested": REQUESTED,
    "fencing was requested": REQUESTED,
    "peer has not been seen by the cluster": _UNSEEN,
    "peer process is no longer available": _NO_PACEMAKER,
    "peer pending timed out on joining the process group": _NO_PACEMAKER,
    "cluster does not have quorum": FencingReason(
        Phrase("its partition had no quorum, and no-quorum-policy calls for fencing"),
        Phrase("Find out why the other nodes were missing."),
    ),
    "resource failure(s)": FencingReason(
        Phrase("a resource had failed there"),
        Phrase("Read that node's logs for the operation that failed just before, most often a stop."),
    ),
    "deadman ticket was lost": FencingReason(
        Phrase("its site had lost a ticket with loss-policy=fence"),
        Phrase("Find out why the ticket was revoked or had expired."),
    ),
}
_BY_LOCK_MANAGER = {
    "nodedown": _LEFT,
    "startup": _UNSEEN,
    "procdown": FencingReason(
        Phrase("the lock manager (dlm_controld) had died there"),
        Phrase("Read that node's system log, to see why dlm_controld ended."),
    ),
}


def reason_for_fencing(data: ClusterData, event: Event) -> tuple[FencingReason, Event] | None:
    """Return the reason for a decision to fence, or for the result of a fencing, with the line that gives it."""
    if event.kind == "fencing-scheduled" and event.reason in _BY_SCHEDULER:
        return _BY_SCHEDULER[event.reason], event
    if event.kind != "fencing-result" or event.time_us is None:
        return None
    recent = between(
        events_of(data, "fencing-dlm", "fencing-result"), event.time_us - longest_detection_us(data), event.time_us
    )
    requests = [line for line in recent if line.kind == "fencing-dlm"]
    targets = {line.node for line in recent if line.kind == "fencing-result"}
    # DLM knows only the node's id.  Without its name, a request counts only if no other node can be meant.
    only_target = event.node if len(targets) == len({line.value for line in requests}) == 1 else None
    for request in requests:
        if (
            request.value
            and request.reason in _BY_LOCK_MANAGER
            and node_names(data).get(request.value, only_target) == event.node
        ):
            return _BY_LOCK_MANAGER[request.reason], request
    return None
