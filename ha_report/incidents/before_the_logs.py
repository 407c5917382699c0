"""Recognises troubles from outside the logs of a bundle, which only a list such as the fencing history still shows."""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import LONGEST_BOOT, ROUNDING
from ha_report.facts.all_facts import facts_during
from ha_report.facts.effects import with_effects
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.history.coverage.collected_period import collected_since_us, cut_off_at_us
from ha_report.history.coverage.sources import coverage_of
from ha_report.incidents.model import of_kind
from ha_report.incidents.trouble_pieces import TroublePiece, troubles_in

_CRASHES = (Onset.ABRUPT, Onset.LOST, Onset.PANIC, Onset.WATCHDOG)


def is_before_logs(data: ClusterData, time_us: int | None) -> bool:
    """Say whether a time is before the logs of a bundle.  Excerpts that somebody chose define no such period."""
    begin_us = _begin_of_bundle_us(data)
    if begin_us is None or time_us is None:
        return False
    return time_us < begin_us - ROUNDING


def _is_after_cut(data: ClusterData, time_us: int | None) -> bool:
    """Say whether a time is known to be later than the period that somebody chose for the logs."""
    end_us = cut_off_at_us(data)
    return end_us is not None and time_us is not None and end_us < time_us < END_OF_TIME


def is_bygone(data: ClusterData, troubles: Sequence[Fact]) -> bool:
    """Say whether `troubles` lie outside a bundle's logs, with no effect that reaches the logs or still lasts.

    Either all came after the end of the period that was collected, and left nothing behind.  Or all came before the
    logs begin, and their effects were over by then.
    """
    if troubles and all(_is_after_cut(data, trouble.time_us) for trouble in troubles):
        return not any(fact.lasts for fact in with_effects(data, troubles))
    if not troubles or not all(is_before_logs(data, trouble.time_us) for trouble in troubles):
        return False
    effects = with_effects(data, troubles)
    return not any(_reaches_logs(data, fact) or _led_to_logged_boot(data, fact) for fact in effects)


def is_outside_logs(data: ClusterData, group: Sequence[TroublePiece]) -> bool:
    """Say whether `group` was over before a bundle's logs begin, or came and went after the logs were cut off.

    In any other gap, a CIB's stops and starts make no incident, but a recorded failure or fencing does.
    """
    troubles = troubles_in(group)
    if _is_after_cut(data, group[0].begin_us):
        facts = list(troubles)
        for piece in group:
            facts += piece.shared
        return not any(fact.lasts for fact in facts)
    if not troubles:
        return coverage_of(data).is_in_gap(group[0].begin_us, max(piece.end_us for piece in group))
    return is_bygone(data, troubles) and all(is_before_logs(data, piece.end_us) for piece in group if piece.outage)


def split_at_crash(data: ClusterData, group: list[TroublePiece]) -> list[list[TroublePiece]]:
    """Split `group` in two if failures from before the logs share only an outage with a crash in the logs.

    An outage of unknown beginning overlaps every old failure, and so joins it to a recent crash.  The first group gets
    the old failures and the outages that ended before the crash; the second gets the rest.
    """
    troubles = troubles_in(group)
    old = [fact for fact in of_kind(troubles, FactKind.FAILED) if is_before_logs(data, fact.time_us)]
    if not old:
        return [group]
    recent = [fact for fact in troubles if fact not in old]
    crash = min(recent, key=order_of, default=None)
    if crash is None or not _is_crash(crash):
        return [group]
    if crash in with_effects(data, old):  # such as the fencing after a failed stop
        return [group]
    earlier: list[TroublePiece] = []
    later: list[TroublePiece] = []
    for piece in group:
        ended_before_crash = piece.outage is not None and piece.end_us < crash.span[0]
        if piece.trouble in old or ended_before_crash:
            earlier.append(piece)
        elif piece.outage:
            later.append(piece._replace(begin_us=max(piece.begin_us, order_of(crash))))
        else:
            later.append(piece)
    return [_without_facts_of(earlier, later), sorted(later, key=_by_time_with_troubles_first)]


def _without_facts_of(pieces: Sequence[TroublePiece], others: Sequence[TroublePiece]) -> list[TroublePiece]:
    """Return `pieces`, with the facts that `others` have removed from the shared facts of each trouble."""
    taken: set[Fact] = set()
    for other in others:
        taken.update(other.shared)
    separated = []
    for piece in pieces:
        if piece.trouble:
            own = [fact for fact in piece.shared if fact not in taken]
            separated.append(piece._replace(shared=own))
        else:
            separated.append(piece)
    return separated


def _by_time_with_troubles_first(piece: TroublePiece) -> tuple[int, bool]:
    is_outage = piece.trouble is None
    return piece.begin_us, is_outage


def _is_crash(trouble: Fact) -> bool:
    """Say whether a node went down at a known time without being asked to, and without being fenced first."""
    return trouble.time_us is not None and trouble.onset in _CRASHES


def _reaches_logs(data: ClusterData, fact: Fact) -> bool:
    """Say whether `fact` still held when the logs of the bundle begin, or came later."""
    if fact.end is None:
        return True
    return not is_before_logs(data, fact.end.earliest_us or order_of(fact))


def _led_to_logged_boot(data: ClusterData, fact: Fact) -> bool:
    """Say whether `fact` is a fencing after which the logs show the node booting.

    A journal that is kept in memory begins only at that boot.
    """
    if fact.kind is not FactKind.FENCED:
        return False
    boots = facts_during(data, (order_of(fact), order_of(fact) + LONGEST_BOOT), FactKind.BOOTED)
    return any(boot.node == fact.node and not is_before_logs(data, boot.time_us) for boot in boots)


@per_cluster
def _begin_of_bundle_us(data: ClusterData) -> int | None:
    has_collected_log = any(entry.is_log and entry.path in data.collected for entry in data.inputs)
    return collected_since_us(data) if has_collected_log else None
