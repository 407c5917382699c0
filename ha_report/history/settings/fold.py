"""The fold: puts records in order, and decides what held when.  The latest record wins.

A *record* is what one source reports of a setting, such as "web is disabled": on, off, or None for "may have changed".
It may be from a log, an output, a *request* (a typed command), or a *sign* (an effect, such as a start, that shows the
setting off). A key with None in a field is a *pattern* for many settings.

A *holder* is an element of the CIB that keeps a setting on, such as the target-role of web or that of its group.
*Suspects* are possible holders that an output cannot tell apart, and *released* ones are known to be removed.
"""

from collections import defaultdict
from collections.abc import Iterable
from operator import attrgetter

from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LONG_TRANSITION
from ha_report.common.time_bounds import UNKNOWN_TIME, Bounds, last_of, within
from ha_report.history.settings.model import (
    Certainty,
    Holder,
    Origin,
    Period,
    Setting,
    SettingKey,
    SettingRecord,
)


class Fold:
    """The settings after some records, and the periods in which each was on."""

    def __init__(self, records: Iterable[SettingRecord]) -> None:
        """Apply `records` in order of position; records with the same position keep the given order."""
        self.settings: dict[SettingKey, Setting] = {}
        self.periods: dict[SettingKey, list[Period]] = defaultdict(list)
        # By resource, the keys that a pattern can still change.  This keeps the work in step with the records.
        self._open_keys: dict[str | None, dict[SettingKey, None]] = defaultdict(dict)
        self._keys: dict[str | None, list[SettingKey]] = defaultdict(list)  # by resource
        self._interrupted: set[SettingKey] = set()  # they were on until they became unknown
        for record in sorted(records, key=attrgetter("position")):
            if record.key.is_pattern:
                for key in self._keys_changed_by(record):
                    self._apply(record._replace(key=key))
            else:
                self._apply(record)

    def keys_of(self, resource: str | None) -> list[SettingKey]:
        """Return the keys about `resource` that have any record; for None, all keys."""
        return list(self.settings) if resource is None else self._keys.get(resource, [])

    def _keys_changed_by(self, record: SettingRecord) -> list[SettingKey]:
        """Return the known keys that the pattern of `record` covers and does not spare.

        Keys that are already shown to be off are skipped, unless the record makes them unknown.
        """
        pattern = record.key
        if record.value is None:
            return [key for key in self.keys_of(pattern.resource) if pattern.covers(key) and key not in record.spared]
        groups = self._open_keys.values() if pattern.resource is None else [self._open_keys[pattern.resource]]
        return [key for keys in groups for key in keys if pattern.covers(key) and key not in record.spared]

    def _apply(self, record: SettingRecord) -> None:
        key = record.key
        before = self.settings.get(key)
        if before is None:
            before = Setting()
            self._keys[key.resource].append(key)
        after = self.settings[key] = setting_after(before, record)
        if after.value is False and after.certainty is Certainty.SHOWN:
            self._open_keys[key.resource].pop(key, None)
        else:
            self._open_keys[key.resource][key] = None
        if after.value != before.value:
            self._note_switch(before, after, record)
        elif after.value and after.certainty is Certainty.SHOWN and before.certainty is Certainty.REQUESTED:
            self.periods[key][-1] = self.periods[key][-1]._replace(is_requested=False)

    def _note_switch(self, before: Setting, after: Setting, record: SettingRecord) -> None:
        """Update the periods of a setting whose value `record` has changed from `before` to `after`.

        Turning the setting on begins a period, and turning it off or making it unknown ends one. There are three
        exceptions:

        - An output shows that the last typed command had no effect: the period that the command began is deleted, or
          the one that it ended is reopened.
        - The setting was on, then unknown, and is on again: the last period is reopened.
        - The very first record is a change to off: a period with an unknown beginning is added.
        """
        periods = self.periods[record.key]
        sources: tuple[Source, ...] = (record.source,) if record.source else ()
        # An output shows that the last command did not have its effect.
        was_in_vain = (
            before.certainty is Certainty.REQUESTED and record.origin is Origin.OUTPUT and not record.is_change
        )
        was_interrupted = record.key in self._interrupted
        self._interrupted.discard(record.key)
        if before.value and after.value is None:
            self._interrupted.add(record.key)
        if after.value and periods and (was_in_vain or was_interrupted):  # the last period goes on after all
            periods[-1] = periods[-1]._replace(end=None, ended_at=None, sources=periods[-1].sources[:1] or sources)
        elif after.value:
            periods.append(Period(after.since, None, sources, record, is_requested=record.is_from_sudo))
        elif before.value and was_in_vain:  # it was never on
            periods.pop()
        elif before.value or was_interrupted:
            end = after.since if after.value is False else Bounds(after.since.earliest_us, None)
            sources = (*periods[-1].sources, *sources)
            periods[-1] = periods[-1]._replace(end=end, sources=sources, ended_at=record.position)
        elif before.last is None and record.is_change:  # the first record turns it off, so it was on before
            periods.append(Period(UNKNOWN_TIME, after.since, sources, record, record.position))


def periods_in(records: Iterable[SettingRecord]) -> list[Period]:
    """Return when the one setting that `records` are about was on."""
    return next(iter(Fold(records).periods.values()), [])


def setting_after(setting: Setting, record: SettingRecord) -> Setting:
    """Return the state of `setting` after `record`.

    - A record that may only lag (`_is_stale`) changes nothing. Nor does a sign, unless the setting is on,
      or the end of a holder that the record needs to be known, and that is not.
    - A record without a value, or one that conflicts with a typed command in unknown order, makes the value unknown.
      The former holders become suspects.
    - Any other record turns the setting on or off, although a remaining holder can keep it on.

    `since` and `record` change only with the value. A value that comes from a request is REQUESTED, until another kind
    of record shows it.
    """
    if _is_stale(record, setting) or (record.origin is Origin.SIGN and not setting.value):
        return setting
    if record.is_for_known_holder and set(record.holders).isdisjoint(setting.holders):
        return setting
    if record.value is None or _is_unordered_conflict(record, setting):
        changed = Setting(suspects=(*setting.holders, *setting.suspects))
    else:
        changed = _turned_on(setting, record) if record.value else _turned_off(setting, record)
    is_same = changed.value == setting.value and setting.record is not None
    # A request for the present value, or a record that did not prevail, changes only the holders and suspects.
    if is_same and (record.origin is Origin.REQUEST or changed.value != record.value):
        return changed._replace(
            certainty=setting.certainty, since=setting.since, record=setting.record, last=setting.last
        )
    certainty = Certainty.REQUESTED if record.origin is Origin.REQUEST else Certainty.SHOWN
    known_until_us = setting.last.time.latest_us if setting.last else None
    since = within(last_of(record.time.earliest_us, known_until_us), record.time.latest_us)
    return changed._replace(
        certainty=Certainty.UNKNOWN if changed.value is None else certainty,
        since=setting.since if is_same else since,
        record=setting.record if is_same else record,
        last=record,
    )


def _turned_on(setting: Setting, record: SettingRecord) -> Setting:
    """Return `setting` as on, with the holders and suspects that follow from `record`."""
    if record.holders and record.origin in (Origin.OUTPUT, Origin.UNORDERED):
        # An output names all holders, except that those among its suspects may be hidden.
        hidden = tuple(holder for holder in setting.holders if holder in record.suspects)
        holders = (*record.holders, *hidden)
    elif record.suspects and not record.holders:
        holders = tuple(holder for holder in setting.holders if holder in record.suspects)
    else:
        holders = tuple(dict.fromkeys((*setting.holders, *record.holders)))
    suspects = _without(record.suspects or setting.suspects, holders)
    released = _without(setting.released, holders)
    if not (holders or _without(suspects, released)):  # somebody has set it anew
        released = ()
    return Setting(value=True, holders=holders, suspects=_without(suspects, released), released=released)


def _turned_off(setting: Setting, record: SettingRecord) -> Setting:
    """Return `setting` after `record` has removed some holders, or all if none is named.

    The setting stays on if a known holder is left, or if the record missed the one that most likely holds it.
    """
    if not record.holders:
        return Setting(value=False)
    holders, suspects = _without(setting.holders, record.holders), _without(setting.suspects, record.holders)
    released = tuple(dict.fromkeys((*setting.released, *record.holders)))
    if holders or (setting.value and setting.to_release and not set(setting.to_release) & set(record.holders)):
        return Setting(value=True, holders=holders, suspects=suspects, released=released)
    return Setting(value=False, suspects=suspects, released=released)


def _without(holders: tuple[Holder, ...], others: tuple[Holder, ...]) -> tuple[Holder, ...]:
    return tuple(holder for holder in holders if holder not in others) if others else holders


def _is_stale(record: SettingRecord, setting: Setting) -> bool:
    """Say whether `record` contradicts `setting` only because `record` has not caught up with the last change.

    - A sign is stale for `LONG_TRANSITION` after the change. Example: web is disabled at 10:00:00 and starts at
      10:00:05. That start was planned earlier, and does not show that web was enabled again. If either time is unknown,
      the sign is stale if the change was only requested, or if both have the same position.
    - A record with only a latest time, such as a status, is stale up to `CLOCK_SKEW` after the change or the last
      record, if that one is dated and is no request.
    - A request is never stale.
    """
    if setting.last is None or setting.record is None or record.value == setting.value:
        return False
    if record.origin is Origin.SIGN:
        changed = setting.record
        if changed.time.latest_us is None or record.time.latest_us is None:
            return setting.certainty is Certainty.REQUESTED or changed.position == record.position
        return record.time.latest_us - changed.time.latest_us < LONG_TRANSITION
    is_upper_bound = record.time.earliest_us is None and record.origin is not Origin.REQUEST
    return is_upper_bound and (_is_just_after(record, setting.last) or _is_just_after(record, setting.record))


def _is_just_after(record: SettingRecord, earlier: SettingRecord) -> bool:
    """Say whether `earlier` is dated, is no request, and is at most `CLOCK_SKEW` older than `record`."""
    logged_us, shown_us = earlier.time.latest_us, record.time.latest_us
    was_logged = earlier.origin is not Origin.REQUEST and earlier.time.earliest_us is not None
    return was_logged and bool(logged_us and shown_us and logged_us >= shown_us - CLOCK_SKEW)


def _is_unordered_conflict(record: SettingRecord, setting: Setting) -> bool:
    """Say whether `record`, of a configuration, contradicts a typed command, with no telling which came later."""
    was_typed = setting.record is not None and setting.record.origin is Origin.REQUEST
    return record.origin is Origin.UNORDERED and was_typed and record.value != setting.value
