"""Reconstructs the changes of the configuration from epoch to epoch, using logged diffs and saved CIBs."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.changes.cib_diffs import DAEMONS, Patch, patches_of
from ha_report.incident.changes.limits import MOST_CIBS
from ha_report.incident.changes.model import ADDED, RESOURCE, SETTING, Change
from ha_report.incident.changes.revisions import SavedCib, saved_configurations
from ha_report.incident.changes.tree import Tree
from ha_report.incident.incident import Incident
from ha_report.incident.tolerances import INPUT_BEHIND_DIFF

# What the cluster and the agents of SAP HANA, PostgreSQL, MySQL, Redis and Galera keep in the configuration.
_STATE = lazy_compile(
    r"property (?:dc-version|cluster-infrastructure|have-watchdog|last-lrm-refresh|expected-quorum-votes|\S+_REPL_INFO|hana_\S+)"
    r"|attributes (?:lpa_\w+_lpt|hana_\S+|\S+-data-status|master-\S+|\S+-(?:last-committed|no-grastate|safe-to-bootstrap))"
)
_SWITCHES = ("attributes standby", "attributes maintenance", "property maintenance-mode")
_MAX_MANUAL_CHANGES = 20  # a property or node attribute that changes more often is set by a program


class ConfigurationHistory(NamedTuple):
    """The changes of the configuration."""

    changes: list[Change]
    first_resources_us: int | None = None  # when a new cluster got its first resources


def configuration_history(incident: Incident) -> ConfigurationHistory:
    """Return the changes in order of their epochs, without the state that programs keep in the configuration."""
    saved, patches = _sampled(saved_configurations(incident)), patches_of(incident)
    tracker = _ConfigurationTracker(incident, saved[0] if saved else None)
    logged = {patch.epoch: patch.time_us for patch in patches}
    steps: list[tuple[int, bool, Patch | SavedCib]] = [(patch.time_us, False, patch) for patch in patches]
    steps += [(logged.get(cib.revision.epoch, cib.seen_us), True, cib) for cib in saved]
    changes = [
        change
        for _, _, step in sorted(steps, key=lambda step: step[:2])
        for change in (tracker.after_patch(step) if isinstance(step, Patch) else tracker.after_cib(step))
    ]
    return ConfigurationHistory(_without_state(_with_users(changes, saved, logged)), tracker.first_resources_us)


def _sampled(saved: list[SavedCib]) -> list[SavedCib]:
    half = MOST_CIBS // 2
    return saved if len(saved) <= MOST_CIBS else saved[: -half : len(saved) // half] + saved[-half:]


class _ConfigurationTracker:
    """Keeps the current configuration while diffs and CIBs are applied in order."""

    def __init__(self, incident: Incident, first: SavedCib | None) -> None:
        self._incident = incident
        self._first = first, self._read(first) if first else None
        self._tree = Tree(self._first[1])
        self._epoch, self._time_us = -1, 0
        self._missed = 0  # epochs without a diff since the last whole CIB
        self._whole_us = 0  # when the last whole CIB was last seen
        self._is_new = False
        self.first_resources_us: int | None = None

    def _read(self, cib: SavedCib) -> Tree | None:
        root = self._incident.cibs[cib.file]()
        return None if root is None else Tree.of(root, cib.file)

    def after_patch(self, patch: Patch) -> list[Change]:
        """Return what a logged diff changes."""
        self._missed += abs(patch.epoch - self._epoch - 1)
        self._epoch, self._time_us = patch.epoch, patch.time_us
        node, client, _ = patch.origin
        changes = [
            change._replace(time_us=patch.time_us, node=node, command=client)
            for change in self._tree.apply(patch.edits)
        ]
        self._note_set_up(changes)
        return [] if patch.is_made_by_daemon else changes

    def after_cib(self, cib: SavedCib) -> list[Change]:
        """Return the changes that a saved CIB reveals beyond the logged diffs."""
        epoch = cib.revision.epoch
        if epoch < self._epoch and not (cib.is_input and cib.seen_us > self._time_us + INPUT_BEHIND_DIFF):
            return []
        tree = self._first[1] if cib is self._first[0] else self._read(cib)
        changes = []
        if tree is not None:
            changes = [*self._dated(self._tree.changes_until(tree), cib)] if self._tree.is_whole else []
            self._note_set_up(changes)
            self._is_new |= not tree.has_resources
            self._tree, self._epoch, self._missed, self._time_us = tree, epoch, 0, cib.seen_us
        self._whole_us = max(self._whole_us, cib.last_seen_us)
        return changes

    def _dated(self, changes: Iterator[Change], cib: SavedCib) -> Iterator[Change]:
        """Yield the changes with the time and the author of the CIB's last change, if there was no other one."""
        since_us, revision = min(self._whole_us, cib.seen_us), cib.revision
        is_dated = cib.written_us is not None and since_us <= cib.written_us <= cib.seen_us
        time_us = cib.written_us if is_dated and cib.written_us else cib.seen_us
        is_single = not self._missed and revision.epoch == self._epoch + 1
        for change in () if is_single and revision.client in DAEMONS else changes:
            dated = change._replace(time_us=time_us, since_us=None if is_single and is_dated else since_us)
            yield (
                dated._replace(node=revision.node, user=revision.user, command=revision.client) if is_single else dated
            )

    def _note_set_up(self, changes: Sequence[Change]) -> None:
        """Note when resources are added to a cluster that has just elected its first DC, or had none."""
        self._is_new |= any(change.name == "property dc-version" and change.effect == ADDED for change in changes)
        added = next((change for change in changes if (change.kind, change.effect) == (RESOURCE, ADDED)), None)
        if self._is_new and added and self.first_resources_us is None:
            self.first_resources_us = added.time_us


def _with_users(changes: list[Change], saved: Sequence[SavedCib], logged: dict[int, int]) -> list[Change]:
    """Add the account to logged changes: only the CIB of that epoch names it."""
    users = {logged[cib.revision.epoch]: cib.revision.user for cib in saved if cib.revision.epoch in logged}
    return [
        change if change.user or change.since_us else change._replace(user=users.get(change.time_us))
        for change in changes
    ]


def _without_state(changes: list[Change]) -> list[Change]:
    counts = Counter((change.subject, change.name) for change in changes)
    return [
        change
        for change in changes
        if change.kind != SETTING
        or change.resources
        or change.name in _SWITCHES
        or not (_STATE.fullmatch(change.name or "") or counts[change.subject, change.name] > _MAX_MANUAL_CHANGES)
    ]
