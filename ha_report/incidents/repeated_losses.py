"""Keeps the losses of a node apart if the cluster had recovered between them, however vague their beginnings are.

The time of a crash is often known only within wide bounds, so its piece may overlap an earlier loss and be joined to
it.  These two rules of `grouping.py` divide such a group again.
"""

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import filterfalse

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, TimeIndex
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SETTLED
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.model import first_of_kind, of_kind
from ha_report.incidents.trouble_pieces import TroublePiece, troubles_in


def split_at_recoveries(_data: ClusterData, group: list[TroublePiece]) -> list[list[TroublePiece]]:
    """Divide `group` between two losses of a node, if the node was back for a while with no service down."""
    returns_us = sorted(_returns_before_losses(group))
    if not returns_us:
        return [group]
    troubled = TimeIndex(filterfalse(_is_merely_unseen, group), lambda piece: (_known_by_us(piece), piece.end_us))
    # Cut after each return that was followed by a quiet time.
    cuts_us = [time_us + SETTLED for time_us in returns_us if not troubled.touches(time_us + 1, time_us + SETTLED)]
    return list(grouped(group, lambda piece: bisect_left(cuts_us, _known_by_us(piece))).values())


def split_at_new_partition(_data: ClusterData, group: list[TroublePiece]) -> list[list[TroublePiece]]:
    """Divide a `group` that began with a crash at the first network split, if everything had recovered by then."""
    partition = first_of_kind(troubles_in(group), FactKind.SPLIT)
    if partition is None or partition.begin.earliest_us is None:
        return [group]
    cut_us = order_of(partition) - CLOCK_SKEW
    earlier = [piece for piece in group if _known_by_us(piece) < cut_us]
    absences = of_kind(troubles_in(earlier), FactKind.ABSENT)
    ends_us = [fact.span[1] for fact in absences]
    ends_us += [piece.end_us for piece in earlier]
    if not any(fact.onset is Onset.ABRUPT for fact in absences) or max(ends_us) >= cut_us:
        return [group]
    return [earlier, [piece for piece in group if _known_by_us(piece) >= cut_us]]


def _returns_before_losses(group: Sequence[TroublePiece]) -> Iterator[int]:
    """Yield each time at which a node of `group` rejoined the cluster, if that node was later lost again."""
    last_absences: dict[str | None, Fact] = {}
    for fact in of_kind(troubles_in(group), FactKind.ABSENT):
        before = last_absences.get(fact.node)
        last_absences[fact.node] = fact
        is_loss = fact.onset is not Onset.UNKNOWN and order_of(fact) != END_OF_TIME
        was_back = before is not None and before.span[1] < order_of(fact)
        is_lost_again = is_loss and was_back
        if before and is_lost_again:
            yield before.span[1]


def _is_merely_unseen(piece: TroublePiece) -> bool:
    return piece.outage is not None and all(fact.kind is FactKind.UNSEEN for fact in piece.outage.facts)


def _known_by_us(piece: TroublePiece) -> int:
    """Return the time by which `piece` had certainly begun."""
    return order_of(piece.first_fact)
