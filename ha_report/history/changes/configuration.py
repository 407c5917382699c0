"""Reconstructs the changes of the configuration from epoch to epoch, using logged diffs and saved CIBs.

The *epoch* is the CIB's version number for the configuration. Each *step* is a logged diff (`Patch`) or a saved CIB,
and the steps are replayed in order of time. A diff gives the exact time of a change. Comparing a saved CIB with the
replayed configuration finds the changes that no log has, often with only bounds for their time.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.model.changes import ADDED, RESOURCE, SETTING, Change
from ha_report.cluster.time_tolerances import CLUSTER_REACTION
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.changes.cib_diffs import CREATE, DAEMONS, DELETE, MOVE, Patch, Path, patches_of
from ha_report.history.changes.limits import MAX_COMPARED_CIBS
from ha_report.history.changes.revisions import SavedCib, saved_configurations
from ha_report.history.changes.tree import Tree

# What the cluster and the agents of SAP HANA, PostgreSQL, MySQL, Redis and Galera keep in the configuration.
_STATE_SETTING = lazy_compile(
    r"property (?:dc-version|cluster-infrastructure|have-watchdog|last-lrm-refresh|expected-quorum-votes|\S+_REPL_INFO|hana_\S+)"
    r"|attributes (?:lpa_\w+_lpt|hana_\S+|\S+-data-status|master-\S+|\S+-(?:last-committed|no-grastate|safe-to-bootstrap))"
)
_MODE_SETTINGS = ("attributes standby", "attributes maintenance", "property maintenance-mode")
_MAX_MANUAL_CHANGES = 20  # a property or node attribute that changes more often is set by a program


class ConfigurationHistory(NamedTuple):
    """The changes of the configuration."""

    changes: list[Change]
    first_resources_us: int | None = None  # when a new cluster got its first resources


def configuration_history(data: ClusterData) -> ConfigurationHistory:
    """Return the changes in epoch order, without the state that programs keep in the configuration."""
    saved, patches = _sample_cibs(saved_configurations(data)), patches_of(data)
    tracker = _ConfigurationTracker(data, saved[0] if saved else None)
    patch_times = {patch.epoch: patch.time_us for patch in patches}
    # Sort by time; the flag puts a saved CIB after the patch that made its epoch.
    steps: list[tuple[int, bool, Patch | SavedCib]] = [(patch.time_us, False, patch) for patch in patches]
    steps += [(patch_times.get(cib.revision.epoch, cib.seen_us), True, cib) for cib in saved]
    changes: list[Change] = []
    ordered = [step for _, _, step in sorted(steps, key=lambda step: step[:2])]
    for step, next_cibs in zip(ordered, _cibs_that_show_order(ordered), strict=True):
        if isinstance(step, Patch):
            changes += tracker.apply_patch(step, next_cibs)
        else:
            changes += tracker.apply_cib(step)
    return ConfigurationHistory(
        _without_state_settings(_with_users(changes, saved, patch_times)), tracker.first_resources_us
    )


def _cibs_that_show_order(steps: Sequence[Patch | SavedCib]) -> list[dict[str, SavedCib]]:
    """Return, for each of `steps`, the next CIB for every group to which the step adds a member.

    That CIB shows the order of the members. A group that is reordered before then is left out.
    """
    found: list[dict[str, SavedCib]] = []
    next_cib, reordered = None, set[str | None]()
    for step in reversed(steps):
        grown = set()
        if isinstance(step, SavedCib):
            next_cib, reordered = step, set()
        else:
            grown = {
                _group_at(edit.path) for edit in step.edits if edit.action == CREATE and edit.element.tag == "primitive"
            }
        found.append({group: next_cib for group in grown - reordered if group and next_cib})
        if isinstance(step, Patch):
            reordered |= {
                _group_at(edit.path[:-1]) for edit in step.edits if edit.action in (MOVE, DELETE) and edit.path
            }
    return found[::-1]


def _group_at(path: Path | None) -> str | None:
    return path[-1][1] if path and path[-1][0] == "group" else None


def _sample_cibs(saved: list[SavedCib]) -> list[SavedCib]:
    """Return `saved`, or if there are too many to compare, the latest ones and an even sample of the older ones."""
    half = MAX_COMPARED_CIBS // 2
    if len(saved) <= MAX_COMPARED_CIBS:
        return saved
    return saved[: -half : len(saved) // half] + saved[-half:]


class _ConfigurationTracker:
    """Keeps the current configuration while diffs and CIBs are applied in order."""

    def __init__(self, data: ClusterData, first: SavedCib | None) -> None:
        self._data = data
        self._last_read: tuple[SavedCib, Tree | None] | None = None
        self._tree = Tree(self._read(first) if first else None)
        self._epoch, self._time_us = -1, 0
        self._missed_epochs = 0  # epochs without a diff since the last whole CIB
        self._last_cib_us = START_OF_TIME  # when the last whole CIB was last seen
        self._is_new_cluster = False
        self.first_resources_us: int | None = None

    def _read(self, cib: SavedCib) -> Tree | None:
        if self._last_read is None or self._last_read[0] is not cib:
            root = self._data.cibs[cib.file](needs_status=False)
            self._last_read = cib, None if root is None else Tree.of(root, cib.file)
        return self._last_read[1]

    def apply_patch(self, patch: Patch, next_cibs: Mapping[str, SavedCib]) -> list[Change]:
        """Apply `patch` and return the changes.  `next_cibs` show the member order of the groups that grow."""
        trees = {group: self._read(cib) for group, cib in next_cibs.items()}
        orders = {group: tree.members_of(group) for group, tree in trees.items() if tree}
        self._missed_epochs += abs(patch.epoch - self._epoch - 1)
        self._epoch, self._time_us = patch.epoch, patch.time_us
        node, client, _ = patch.origin
        changes = [
            change._replace(time_us=patch.time_us, node=node, command=client)
            for change in self._tree.apply(patch.edits, orders)
        ]
        self._note_set_up(changes)
        return [] if patch.is_made_by_daemon else changes

    def apply_cib(self, cib: SavedCib) -> list[Change]:
        """Make a saved CIB the current configuration, and return the changes that no logged diff showed."""
        epoch = cib.revision.epoch
        # A lower epoch is an outdated copy, unless the scheduler used it later: then the numbering began anew.
        if epoch < self._epoch and not (cib.is_input and cib.seen_us > self._time_us + CLUSTER_REACTION):
            return []
        tree = self._read(cib)
        changes = []
        if tree is not None:
            changes = [*self._with_time_and_author(self._tree.changes_until(tree), cib)] if self._tree.is_whole else []
            self._note_set_up(changes)
            self._is_new_cluster |= not tree.has_resources
            self._tree, self._epoch, self._missed_epochs, self._time_us = tree, epoch, 0, cib.seen_us
        self._last_cib_us = max(self._last_cib_us, cib.last_seen_us)
        return changes

    def _with_time_and_author(self, changes: Iterator[Change], cib: SavedCib) -> Iterator[Change]:
        """Yield `changes`, which only the comparison with the saved `cib` revealed, with a time and perhaps an author.

        The time is when `cib` was written, if that is plausible, and else when it was seen.

        - If `cib` is just one epoch after the tracked configuration, and no diff was missed, one edit made all changes.
          They get the author that `cib` names, and the time of writing is exact. If the author is a daemon, nothing is
          yielded.
        - Otherwise the author is unknown.

        A change without an exact time gets `since_us`, the time at which the previous CIB was last seen.
        """
        since_us, revision = min(self._last_cib_us, cib.seen_us), cib.revision
        has_write_time = cib.written_us is not None and since_us <= cib.written_us <= cib.seen_us
        time_us = cib.written_us if has_write_time and cib.written_us else cib.seen_us
        is_single_epoch = not self._missed_epochs and revision.epoch == self._epoch + 1
        if is_single_epoch and revision.client in DAEMONS:
            return
        for change in changes:
            dated = change._replace(time_us=time_us, since_us=None if is_single_epoch and has_write_time else since_us)
            if is_single_epoch:
                dated = dated._replace(node=revision.node, user=revision.user, command=revision.client)
            yield dated

    def _note_set_up(self, changes: Sequence[Change]) -> None:
        """Note when `changes` add resources to a cluster that has just elected a first DC, or had no resources."""
        self._is_new_cluster |= any(
            change.name == "property dc-version" and change.effect == ADDED for change in changes
        )
        added = next((change for change in changes if (change.kind, change.effect) == (RESOURCE, ADDED)), None)
        if self._is_new_cluster and added and self.first_resources_us is None:
            self.first_resources_us = added.time_us


def _with_users(changes: list[Change], saved: Sequence[SavedCib], patch_times: dict[int, int]) -> list[Change]:
    """Return `changes`, adding to each logged one the user named in the `saved` CIB of that epoch."""
    users = {patch_times[cib.revision.epoch]: cib.revision.user for cib in saved if cib.revision.epoch in patch_times}
    return [
        change if change.user or change.since_us else change._replace(user=users.get(change.time_us))
        for change in changes
    ]


def _without_state_settings(changes: list[Change]) -> list[Change]:
    """Return `changes` without the properties and node attributes that programs set, known by name or frequency."""
    counts = Counter((change.subject, change.name) for change in changes)
    return [
        change
        for change in changes
        if change.kind != SETTING
        or change.resources
        or change.name in _MODE_SETTINGS
        or not (_STATE_SETTING.fullmatch(change.name_text) or counts[change.subject, change.name] > _MAX_MANUAL_CHANGES)
    ]
