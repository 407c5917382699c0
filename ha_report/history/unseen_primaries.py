"""Says whether a clone may have had a promoted instance that the files do not show, as a member of Galera can be."""

from bisect import bisect_right
from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.promotion_support import promotes_several
from ha_report.history.last_state import cluster_nodes
from ha_report.history.model import ResourcePeriod, State, begin_order
from ha_report.history.periods import history_of
from ha_report.history.unlogged_operations import absence_spans


def may_have_unseen_primary(data: ClusterData, resource: str, time_us: int) -> bool:
    """Say whether `resource` may have several primaries, and the role at `time_us` is unknown on some member."""
    if promotes_several(data, resource) is False:
        return False
    periods_by_node = history_of(data).periods.get(resource, {})
    for node in cluster_nodes(data):
        is_away = absence_spans(data, node).touches(time_us, time_us)
        if not is_away and _may_be_promoted_unseen(periods_by_node.get(node, ()), time_us):
            return True
    return False


def _may_be_promoted_unseen(periods: Sequence[ResourcePeriod], time_us: int) -> bool:
    """Say whether an instance may have been promoted at `time_us`, although none of `periods` has the state then.

    It may if no known state follows, or if the next one is a demotion, or is "promoted" without a promotion.
    """
    index = bisect_right(periods, time_us, key=begin_order)
    if index and periods[index - 1].state is not State.UNKNOWN:
        return False
    following = next((period for period in periods[index : index + 2] if period.state is not State.UNKNOWN), None)
    if following is None or following.operation == "demote":
        return True
    return following.state is State.PROMOTED and following.operation != "promote"
