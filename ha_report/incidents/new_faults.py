"""Begins a new incident where a service had run again, and something else then ended that run.

For example, node01 crashes, web starts on node02, and 20 seconds later its monitor fails there.  `joining.py` puts both
troubles into one *group* of pieces, as they are close in time.  But the crash did not cause the second outage.

A group is first cut into *spells*, between which nothing was down.  A spell then begins a new incident if it takes down
a service that had recovered, is another kind of fault than before, and shares no fact with the earlier spells.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.time_tolerances import ONE_MOMENT, QUICK_RECOVERY, ROUNDING
from ha_report.copies.replicated import replicated_resources
from ha_report.facts.all_facts import fact_with_id, facts_following
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.specifics import FailureMode, Operation
from ha_report.incidents.client_services import service_of
from ha_report.incidents.group_requests import cause_first
from ha_report.incidents.model import ServiceOutage, facts_of_outages
from ha_report.incidents.trouble_pieces import TroublePiece, troubles_in


def split_at_new_faults(data: ClusterData, group: list[TroublePiece]) -> list[list[TroublePiece]]:
    """Divide `group` wherever all services were running again, and a new fault then took one down."""
    first, *later = _spells(data, group)
    parts = [first]
    recovered = _recovered_services(data, first)
    faults = _kinds_of_faults(first)
    facts = _shared_ids(first)
    for spell in later:
        if _is_new_fault(data, spell, recovered, faults) and facts.isdisjoint(_shared_ids(spell)):
            parts.append([])
            recovered, faults, facts = set(), set(), set()
        parts[-1] += spell
        recovered |= _recovered_services(data, spell)
        faults |= _kinds_of_faults(spell)
        facts |= _shared_ids(spell)
    if len(parts) == 1:
        return [group]
    positions = {id(piece): position for position, piece in enumerate(group)}
    return [sorted(part, key=lambda piece: positions[id(piece)]) for part in parts]


def _spells(data: ClusterData, group: Sequence[TroublePiece]) -> list[list[TroublePiece]]:
    """Divide a group into spells: runs of pieces that overlap in time.  Between two spells, nothing was down."""
    spells: list[list[TroublePiece]] = []
    troubled_until_us = 0
    for piece in sorted(group, key=lambda piece: _well_until_us(data, piece)):
        well_until_us = _well_until_us(data, piece)
        is_after_pause = troubled_until_us + ROUNDING < well_until_us < END_OF_TIME
        if is_after_pause or not spells:
            spells.append([])
        spells[-1].append(piece)
        troubled_until_us = max(troubled_until_us, piece.end_us)
    return spells


def _well_until_us(data: ClusterData, piece: TroublePiece) -> int:
    """Return the last time before `piece` at which the service counts as well, so that `_spells` can find pauses.

    That is normally the beginning of the piece.  But an outage that a monitor found begins at the last good monitor,
    which may be the one right after the previous recovery, and would leave no pause.  So if the monitor failed only
    once, the service counts as well until just before it was known to be down.  If the monitor failed repeatedly, the
    service is taken never to have recovered, and the beginning stands.
    """
    first = piece.first_fact
    if piece.outage is None or first.follows is None:
        return piece.begin_us
    cause = fact_with_id(data, first.follows)
    if cause.operation is Operation.MONITOR and cause.occurrences == 1:
        return max(piece.begin_us, order_of(first) - ONE_MOMENT)
    return piece.begin_us


def _is_new_fault(
    data: ClusterData, spell: Sequence[TroublePiece], recovered: set[str], earlier_faults: set[tuple[object, ...]]
) -> bool:
    """Say whether `spell` took down one of the `recovered` services for a new reason.

    The reason is new if the spell's first trouble is not among `earlier_faults` (see `_kind_of_fault`), and has nothing
    to do with a resource running twice.  In a spell without a trouble, it is new if the service was left stopped,
    rather than moved.  An outage of replicated data never counts as new.
    """
    outages = [piece.outage for piece in spell if piece.outage and piece.outage.service in recovered]
    if not outages:
        return False
    if any(fact.resource in replicated_resources(data) for fact in facts_of_outages(outages)):
        return False  # what the first fault did to the copies of the data still matters
    troubles = troubles_in(spell)
    if troubles:
        first = min(troubles, key=cause_first)
        # A second running instance results from the trouble before it, and stopping it can break the first.
        ran_twice = first.kind is FactKind.RAN_TWICE or (first.resource,) in earlier_faults
        return not ran_twice and _kind_of_fault(first) not in earlier_faults
    return any(_was_left_stopped(data, outage) for outage in outages)


def _was_left_stopped(data: ClusterData, outage: ServiceOutage) -> bool:
    """Say whether a service was stopped for good, or for a while, and not just in order to move."""
    stop = outage.facts[0]
    if stop.kind is FactKind.UNSEEN:
        return False
    if outage.end is None:
        return True
    has_moved = bool(facts_following(data, stop, FactKind.MOVED))
    return not has_moved and (outage.length.earliest_us or 0) >= QUICK_RECOVERY


def _recovered_services(data: ClusterData, spell: Sequence[TroublePiece]) -> set[str]:
    """Return the services that ran again after `spell`.

    If the spell has outages, these are the services whose outage has a logged end.  A spell may have none because the
    node's own log is missing, so that a restart in place shows only as a failed monitor.  If all its pieces are
    failures with the result "not running", their services are assumed to have been restarted.
    """
    outages = [piece.outage for piece in spell if piece.outage]
    if outages:
        return {outage.service for outage in outages if outage.has_logged_end}
    services = set()
    for piece in spell:
        if piece.first_fact.kind is not FactKind.FAILED or piece.first_fact.failure_mode is not FailureMode.NOT_RUNNING:
            return set()
        service = service_of(data, str(piece.first_fact.resource))
        if service:
            services.add(service.name)
    return services


def _kinds_of_faults(spell: Sequence[TroublePiece]) -> set[tuple[object, ...]]:
    return set(map(_kind_of_fault, troubles_in(spell)))


def _kind_of_fault(trouble: Fact) -> tuple[object, ...]:
    """Return a key that is the same for the repeats of a failure on any node, and for all troubles of nodes and links."""
    if trouble.kind is FactKind.FAILED:
        return trouble.resource, trouble.operation, trouble.failure_mode
    return (trouble.resource,)


def _shared_ids(spell: Sequence[TroublePiece]) -> set[str]:
    ids: set[str] = set()
    for piece in spell:
        ids.update(fact.id for fact in piece.shared)
    return ids
