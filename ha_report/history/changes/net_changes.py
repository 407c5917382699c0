"""Reduces a series of changes to the net effect."""

from collections.abc import Iterable

from ha_report.cluster.model.changes import ADDED, CHANGED, CONFIGURATION_KINDS, DELETED, TICKET, Change, values_differ


def net_changes(changes: Iterable[Change]) -> list[Change]:
    """Return one of `changes` for each setting or object, leaving out whatever was reverted.

    Changing a timeout from 20 to 30 and then to 60 is one change from 20 to 60. Setting target-role back to Started
    counts as reverting. Changes outside the configuration and the tickets, such as of packages, are all kept.
    """
    net_by_key: dict[object, Change] = {}
    for number, change in enumerate(changes):
        if change.kind not in CONFIGURATION_KINDS and change.kind != TICKET:
            net_by_key[number] = change
            continue
        first = net_by_key.pop(key := (change.kind, change.subject, change.name), None)
        net = change if first is None else change._replace(before=first.before, effect=_net_effect(first, change))
        was_added_and_deleted = first is not None and first.effect == ADDED and change.effect == DELETED
        was_reverted = first is not None and net.before is not None and not values_differ(net.before, net.after)
        is_restarted = change.name == "meta target-role" and (change.after or "Started").lower() == "started"
        if not (was_added_and_deleted or was_reverted or is_restarted):
            net_by_key[key] = net
    return list(net_by_key.values())


def _net_effect(first: Change, last: Change) -> str:
    """Return the effect of the change `first` followed by `last`, both to the same setting or object."""
    if (first.effect, last.effect) == (ADDED, CHANGED):
        return ADDED
    if (first.effect, last.effect) == (DELETED, ADDED):
        return CHANGED
    return last.effect
