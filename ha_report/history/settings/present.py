"""The settings at the end of the files, and copies on which the planner tries out steps.

A *setting* is a standby, a maintenance, a target-role, a ban or a failure on record. Its *holders* are the elements of
the CIB that keep it on, such as the target-role of a group; *suspects* are possible holders.
"""

from enum import Enum
from itertools import chain
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.history.settings.failures import failure_fold
from ha_report.history.settings.fold import Fold, setting_after
from ha_report.history.settings.folds import fold_of
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.settings.model import Certainty, Kind, Setting, SettingKey, SettingRecord
from ha_report.history.settings.of_actions import records_of_action
from ha_report.history.transcripts import open_commands
from ha_report.knowledge.actions import Action, Verb

# These actions do more than change settings (a node leaves, a resource is probed), so their outcome is unknown.
_WITH_OTHER_EFFECTS = (Verb.STOP_NODE, Verb.FENCE, Verb.REPROBE, Verb.DELETE_RESOURCE, Verb.SITE_COMMAND, Verb.UNKNOWN)

_ByResource = dict[str | None, dict[SettingKey, Setting]]


class Outcome(Enum):
    """What an action would do to the settings."""

    CHANGES = "changes"
    VOID = "void"  # it would do nothing: all that it sets has that value already
    REQUESTED = "requested"  # somebody has typed the same, and no status follows
    UNKNOWN = "unknown"  # it sets no setting, or one whose value is not known


class Trial(NamedTuple):
    """The result of trying an action."""

    outcome: Outcome
    settings: Settings  # after the action


class Settings:
    """Answers what holds for each key.  An instance never changes."""

    def __init__(
        self, data: ClusterData, changed: _ByResource | None = None, done: frozenset[Action] = frozenset()
    ) -> None:
        """A copy has the keys that were `changed` by actions; `done` are the `requests` among those actions."""
        self._data, self._changed, self._done = data, changed or {}, done

    def setting(self, key: SettingKey) -> Setting:
        """Return the setting `key`, with value, certainty, start and proof."""
        return self._changed.get(key.resource, {}).get(key) or self._fold(key.kind).settings.get(key, Setting())

    def is_on(self, key: SettingKey) -> bool:
        """Say whether `key` is shown to be on, or was last requested to be."""
        return self.setting(key).value is True

    def is_disabled_by_command(self, name: str) -> bool:
        """Say whether a command of a pasted session has disabled the primitive `name`, and nothing has enabled it since."""
        setting = self.setting(SettingKey(Kind.DISABLED, name))
        return bool(setting.value and setting.record and setting.record.command)

    def matching(self, pattern: SettingKey) -> dict[SettingKey, Setting]:
        """Return the settings that have any record, and whose keys fit `pattern`."""
        groups = self._changed.values() if pattern.resource is None else [self._changed.get(pattern.resource, {})]
        keys = dict.fromkeys(chain(self._fold(pattern.kind).keys_of(pattern.resource), *groups))
        return {key: self.setting(key) for key in keys if pattern.covers(key)}

    def keys_on(self, kind: Kind) -> list[SettingKey]:
        """Return the keys of `kind` that are on."""
        return [key for key, setting in self.matching(SettingKey(kind, None, None, None)).items() if setting.value]

    @property
    def requests(self) -> list[Action]:
        """The actions that were typed after the last status."""
        return [*command.actions for command in open_commands(self._data)]

    def tried(self, action: Action) -> Trial:
        """Return what `action` would do, and the resulting settings.

        If the action sets several keys, the first of these outcomes that any key has counts: CHANGES, UNKNOWN,
        REQUESTED, VOID.
        """
        changed, outcomes = dict(self._changed), set()
        for record in records_of_action(action, lineage_of(self._data)):
            settings = self.matching(record.key) if record.key.is_pattern else {record.key: self.setting(record.key)}
            for key, before in settings.items():
                if key not in record.spared:
                    after = setting_after(before, record._replace(key=key))
                    changed[key.resource] = {**changed.get(key.resource, {}), key: after}
                    outcomes.add(self._outcome(before, after, record))
        if action.verb in _WITH_OTHER_EFFECTS or not outcomes:
            outcomes = {Outcome.UNKNOWN}
        if outcomes == {Outcome.UNKNOWN} and action in self.requests and action not in self._done:
            outcomes = {Outcome.REQUESTED}
        outcome = next(
            each for each in (Outcome.CHANGES, Outcome.UNKNOWN, Outcome.REQUESTED, Outcome.VOID) if each in outcomes
        )
        done = self._done | {action} if action in self.requests else self._done
        return Trial(outcome, Settings(self._data, changed, done))

    def _outcome(self, before: Setting, after: Setting, record: SettingRecord) -> Outcome:
        """Return what `record` does to one setting, by comparing the states `before` and `after`."""
        if before.value is None or after.value is None:
            return Outcome.UNKNOWN
        if before.value != after.value or not set(before.holders) <= set(after.holders):
            return Outcome.CHANGES
        if not record.value and not set(before.suspects).isdisjoint(record.holders):  # it removes a possible holder
            return Outcome.UNKNOWN
        defaults = {holder.attribute for holder in before.to_release if not holder.owner}
        if not record.value and any(holder.attribute in defaults for holder in record.holders):
            return Outcome.UNKNOWN  # the command may override the resource default, or change the default itself
        command = before.last.command if before.last and before.certainty is Certainty.REQUESTED else None
        return Outcome.REQUESTED if command in open_commands(self._data) else Outcome.VOID

    def _fold(self, kind: Kind) -> Fold:
        return failure_fold(self._data) if kind is Kind.FAILURE else fold_of(self._data, kind)


@per_cluster
def settings_of(data: ClusterData) -> Settings:
    """Return the settings at the end of the files in `data`."""
    return Settings(data)
