"""Tries actions on a copy of the standbys, bans, target roles, maintenance modes and failures on record."""

from collections.abc import Iterable
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.history.settings.model import CLUSTER_MAINTENANCE, Kind, SettingKey
from ha_report.history.settings.present import Outcome, Settings, settings_of
from ha_report.knowledge.actions import Action


class SettingsTrial(NamedTuple):
    """The settings after some actions, and which of those would change nothing."""

    settings: Settings
    void: frozenset[Action] = frozenset()  # all that they set has that value already
    typed: frozenset[Action] = frozenset()  # somebody has typed the same, and no status shows the result

    @property
    def needless(self) -> frozenset[Action]:
        """The actions of the last `after` that need not be run."""
        return self.void | self.typed

    @property
    def is_in_maintenance(self) -> bool:
        """Whether the whole cluster is in maintenance mode."""
        return self.settings.is_on(CLUSTER_MAINTENANCE)

    @property
    def failures_on_record(self) -> set[tuple[str, str]]:
        """The resource and node of each failure that the cluster lists."""
        return {(key.resource, key.node) for key in self.settings.keys_on(Kind.FAILURE) if key.resource and key.node}

    def is_unmanaged(self, resource: str) -> bool:
        """Say whether the cluster has been told not to manage `resource`."""
        return self.settings.is_on(SettingKey(Kind.UNMANAGED, resource))

    def after(self, actions: Iterable[Action]) -> SettingsTrial:
        """Return the result of trying `actions` in turn."""
        settings, outcomes = self.settings, {}
        for action in actions:
            outcomes[action], settings = settings.tried(action)
        void = frozenset(action for action, outcome in outcomes.items() if outcome is Outcome.VOID)
        typed = frozenset(action for action, outcome in outcomes.items() if outcome is Outcome.REQUESTED)
        return SettingsTrial(settings, void, typed)


def settings_trial(data: ClusterData) -> SettingsTrial:
    """Return the settings at the end of the files, before any action."""
    return SettingsTrial(settings_of(data))
