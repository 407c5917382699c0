"""Words the state of a copy."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.common.translation import Phrase
from ha_report.copies.model import Copy, CopyState, ReplicationGap
from ha_report.copies.states import copy_at, states_between
from ha_report.wording.times import time_formatter


def copy_label(data: ClusterData, copy: Copy) -> str:
    """Return "SFAIL since 12:20:56", or only the state if no line shows when it was set."""
    if copy.since_us and not copy.is_disputed:
        return Phrase("{state} since {time}", state=witness_words(copy), time=time_formatter(data)(copy.since_us))
    return witness_words(copy)


def witness_words(copy: Copy) -> str:
    """Return what the deciding witness says, or what each says if they disagree."""
    if not copy.is_disputed:
        return next((reading.text for reading in copy.readings if reading.state is copy.state), "")
    return ", ".join(
        each.text if each.text.startswith(each.witness) else f"{each.witness}: {each.text}" for each in copy.readings
    )


def gap_clause(data: ClusterData, gap: ReplicationGap) -> str:
    """Return "db on node02 is out of sync (DISCONNECT)"."""
    words = {"resource": gap.resource, "node": gap.copy.node, "state": witness_words(gap.copy)}
    if gap.copy.is_disputed:
        return Phrase("{resource} on {node} may be out of sync ({state})", **words)
    if gap.end_us is None and copy_at(data, gap.resource, gap.copy.node).state is CopyState.CATCHING_UP:
        return Phrase("{resource} on {node} fell out of sync ({state}) and is still catching up", **words)
    if gap.end_us is None or _is_behind_ever_since(data, gap, gap.end_us):
        return Phrase("{resource} on {node} is out of sync ({state})", **words)
    if gap.begin_us is None or gap.may_have_ended_earlier or not gap.has_caught_up:
        return Phrase("{resource} on {node} was out of sync ({state})", **words)
    begin, end = map(time_formatter(data), (gap.begin_us, gap.end_us))
    return Phrase("{resource} on {node} was out of sync ({state}) from {begin} to {end}", begin=begin, end=end, **words)


def _is_behind_ever_since(data: ClusterData, gap: ReplicationGap, end_us: int) -> bool:
    """Say whether a copy is still behind from a gap that ended with a stop, or with the logs."""
    if gap.has_caught_up or not copy_at(data, gap.resource, gap.copy.node).counts_as_broken:
        return False
    later = states_between(data, gap.resource, gap.copy.node, end_us, END_OF_TIME)
    return all(copy.state is not CopyState.IN_SYNC for copy in later)
