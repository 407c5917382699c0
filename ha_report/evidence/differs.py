"""Of the things that a service uses or names: what differs from a node where it works, or has changed since it started.

The nodes were examined when the bundle was collected.  What has changed since the failure is no evidence of it.
"""

import posixpath
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import between, results_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import PathStatus
from ha_report.cluster.nodes.access_results import DIRECTORY, NOT_EMPTY, need_tests_on
from ha_report.cluster.nodes.node_differences import KINDS, differences_of
from ha_report.cluster.nodes.node_lookups import full_file_system, mount_of
from ha_report.cluster.nodes.node_paths import (
    cluster_links,
    cluster_mounts,
    has_fixed_content,
    is_below,
    is_log_path,
    is_volatile,
    owner_and_mode_of,
    status_of,
    statuses_of,
)
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_config_differences import LineDifference, config_files, differing_lines
from ha_report.cluster.nodes.service_needs import has_same_settings
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import RECENT_PAST, TROUBLE_ONSET
from ha_report.common.times import SECOND, TimeWord, instant, microseconds
from ha_report.common.translation import Phrase
from ha_report.copies.postgresql_layout import agent_directories, settings_files
from ha_report.evidence.clues import ranked
from ha_report.evidence.done import since_last_start
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.used_things import UsedThings
from ha_report.evidence.validity.node_facts import is_as_it_was, is_fresh
from ha_report.history.operations.failed_and_healthy_periods import last_good_run, last_good_start
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.run_intervals import run_intervals_of
from ha_report.logs.reader.merged_logs import nodes_of
from ha_report.results.trouble_evidence import Clue, Subsystem

_MAX_LINES_OF_FILE = 3
_USUAL_RIGHTS = ("root:root 644", "root:root 755")
_RESTRICTIONS = frozenset(("ro", "noexec"))
_SET_BY_PACEMAKER = (" DropInPaths", " Restart")  # of a unit, where it runs
_KINDS_OF_NETWORK = ("route", "interface", "host name")
_KINDS_OF_ANY_TROUBLE = ("route", "interface", "sysctl", "security", "system")  # no service says that it uses these


@dataclass(eq=False, repr=False)
class _Comparison:
    data: ClusterData
    node: str
    peer: str | None
    used: UsedThings
    since_us: int  # the last good start
    until_us: int  # the last failed run
    trouble: Trouble
    done: set[Source]  # the lines of the changes that are shown with their authors

    def path_clues(self, path: str) -> list[Clue]:
        """Return how a path differs from the other node's, or else that it has changed."""
        own = _status(self.data, self.node, path)
        if own is None and (text := config_files(self.data, self.node).get(path)):
            own = PathStatus(path, exists=True, source=text.source, kind="file")
        if own is None or not is_as_it_was(self.data, self.trouble, own, self.until_us):
            return []
        if own.kind == "other" and is_below(path, "/etc", "/run/systemd"):
            return []  # the status is that of /dev/null, to which a masked file is linked
        other = _status(self.data, self.peer, path) if self.peer else None
        sentence = self._status_sentence(own, other) if other else None
        if other and sentence:
            return [self._clue(own, sentence, own.source, other.source)]
        clues = self._content_clues(own, other)
        if other and (rights := self._rights_sentence(own, other)):  # a file that was replaced often differs in both
            clues.insert(0, self._clue(own, rights, own.source, other.source))
        if clues or self._changed_with_its_file(own, other):
            return clues
        changes = (clue._replace(is_change=True) for clue in self._change_clues(own))
        return [clue for clue in changes if not (clue.is_minor and self._works_on_peer(own, other))]

    def _changed_with_its_file(self, own: PathStatus, other: PathStatus | None) -> bool:
        """Say whether the directory `own` has the rights of `other`, and changed just when a file in it was written."""
        if own.kind != "directory" or other is None or owner_and_mode_of(own) != owner_and_mode_of(other):
            return False
        return any(
            file.kind == "file" and file.modified_us == own.changed_us and posixpath.dirname(file.path) == own.path
            for file in statuses_of(self.data, self.node).values()
        )

    def _works_on_peer(self, own: PathStatus, other: PathStatus | None) -> bool:
        """Say whether the resource has started on the other node, where the path had the same owner and mode."""
        if other is None or other.changed_us is None or owner_and_mode_of(own) != owner_and_mode_of(other):
            return False
        runs = run_intervals_of(self.data, self.trouble.resource)
        return any(run.node == self.peer and run.first.is_exact and run.begin_us > other.changed_us for run in runs)

    def _content_clues(self, own: PathStatus, other: PathStatus | None) -> list[Clue]:
        if lines := self._differing_lines(own.path):
            return [self._line_clue(own, line) for line in lines[:_MAX_LINES_OF_FILE]]
        if other and self._has_other_content(own, other):
            sentence = Phrase(
                "{path} ({size} bytes) differs from the copy on {peer} ({other} bytes)",
                path=own.path, peer=self.peer, size=own.size, other=other.size,
            )  # fmt: skip
            return [self._clue(own, sentence, own.source, other.source)]
        return []

    def _change_clues(self, own: PathStatus) -> list[Clue]:
        if (changed_us := self._changed_us(own)) is None or (
            own.source in self.done and own.size != 0 and not _is_binary_setting(own)
        ):
            return []
        is_as_installed = changed_us != own.modified_us and owner_and_mode_of(own) in _USUAL_RIGHTS
        if is_as_installed and own.path not in self.used.paths:
            return []
        if _is_binary_setting(own):
            return [self._clue(own, Phrase("{path} holds binary data", path=own.path), own.source)]
        when = Phrase("at {time}", time=self._time_word(changed_us))
        sentence = Phrase("{change} {when}", change=_change_sentence(own), when=when)
        clue = Clue(sentence, (self.data.quotes.evidence(own.source),), instant(changed_us), is_minor=is_as_installed)
        has_merely_changed = is_as_installed or (changed_us == own.modified_us and own.size != 0)
        return [clue._replace(is_bystander=has_merely_changed and not self._bears_on_failure(own.path))]

    def _bears_on_failure(self, path: str) -> bool:
        """Say whether the service's messages name a file, or it is a part of its configuration."""
        is_configuration = is_below(path, "/etc") or path in config_files(self.data, self.node)
        return is_configuration or self.is_blamed(path)

    def _time_word(self, time_us: int) -> TimeWord:
        days = {
            instant(each).astimezone(self.data.zone).date()
            for each in (time_us, self.until_us, self.data.window_us[1])
            if each
        }
        return TimeWord(time_us, dated=len(days) > 1)

    def mount_clues(self) -> Iterator[Clue]:
        """Yield the file systems of its paths that are full, or restricted only on this node."""
        folders, quote = self.used.with_folders, self.data.quotes.evidence
        for mount in system_of(self.data, self.node).mounts:
            if mount.directory not in folders:
                continue
            other = mount_of(self.data, self.peer, mount.directory) if self.peer else None
            if other and (options := _RESTRICTIONS.intersection(mount.options).difference(other.options)):
                sentence = Phrase(
                    "{path} is mounted with {options}, but not on {peer}",
                    path=mount.directory, options=",".join(sorted(options)), peer=self.peer,
                )  # fmt: skip
                yield Clue(sentence, (quote(mount.source), quote(other.source)), subsystem=Subsystem.STORAGE)
            if (full := full_file_system(self.data, self.node, mount.directory)) and full.mount == mount.directory:
                sentence = Phrase("The file system {path} is full", path=mount.directory)
                yield Clue(sentence, (quote(full.source),), subsystem=Subsystem.STORAGE)

    def setting_clues(self) -> Iterator[Clue]:
        """Yield the accounts, host names, packages and settings that differ; they have no time of change."""
        for kind, name, values, _ in differences_of(self.data):
            by_node = {value.node: value for value in values}
            if kind in ("path", "content") or self.node not in by_node or self.peer not in by_node:
                continue
            if name.endswith(_SET_BY_PACEMAKER):
                continue
            own, other = by_node[self.node], by_node[self.peer]
            is_used = name in self.used.said or self.used.is_named_in(name.partition(" ")[0])
            if own.text != other.text and (is_used or kind in _KINDS_OF_ANY_TROUBLE):
                sentence = Phrase(
                    "{name} ({kind}): {value}; on {peer}: {other}",
                    name=name, kind=KINDS[kind], value=own.text, peer=self.peer, other=other.text,
                )  # fmt: skip
                proof = tuple(map(self.data.quotes.evidence, filter(None, (own.source, other.source))))
                subsystem = Subsystem.NETWORK if kind in _KINDS_OF_NETWORK else None
                yield Clue(sentence, proof, is_minor=not is_used, subsystem=subsystem)

    def _changed_us(self, own: PathStatus) -> int | None:
        """Return when a path changed since the last good start, unless the service's own writing explains that."""
        if own.changed_us is None or not self.since_us < own.changed_us <= self.until_us or is_volatile(own.path):
            return None
        if own.path in settings_files(self.data, self.trouble.resource):
            return own.changed_us
        if is_below(own.path, *agent_directories(self.data, self.trouble.resource)):
            return None
        is_written = own.changed_us == own.modified_us
        is_data = (
            own.kind != "file" or is_log_path(own.path) or not (has_fixed_content(own.path) or self.is_said(own.path))
        )
        return None if is_written and is_data else own.changed_us

    def is_said(self, path: str) -> bool:
        """Say whether the service's messages name a path."""
        return path in self.used.said or posixpath.basename(path) in self.used.said

    def is_blamed(self, path: str) -> bool:
        """Like `is_said`, but not of its unit, which systemd names in every message."""
        return self.is_said(path) and not path.endswith(".service")

    def _status_sentence(self, own: PathStatus, other: PathStatus) -> Phrase | None:
        path, peer = own.path, self.peer
        if own.exists != other.exists:
            if is_below(path, *cluster_mounts(self.data)):  # it exists only where that is mounted
                return None
            if is_below(path, *cluster_links(self.data)) and path not in self.used.said:  # likewise
                return None
            parent = _status(self.data, self.node, posixpath.dirname(path))
            is_made_by_service = is_volatile(path) or (not has_fixed_content(path) and other.kind != "directory")
            is_made_by_service |= own.kind == "directory"
            if (parent and not parent.exists) or (is_made_by_service and path not in self.used.said):
                return None
            if own.exists:
                return Phrase("{path} exists, but not on {peer}", path=path, peer=peer)
            return Phrase("{path} is missing, but exists on {peer}", path=path, peer=peer)
        if own.kind == "directory" and other.kind == "file":
            return Phrase("{path} is a directory, but a file on {peer}", path=path, peer=peer)
        if own.kind == "file" and other.kind == "directory":
            return Phrase("{path} is a file, but a directory on {peer}", path=path, peer=peer)
        return self._content_sentence(own, other)

    def _content_sentence(self, own: PathStatus, other: PathStatus) -> Phrase | None:
        if own.kind != "file" or is_log_path(own.path):
            return None
        if own.size == 0 and other.size:
            return Phrase("{path} is empty, but not on {peer}", path=own.path, peer=self.peer)
        if own.content and other.content and own.content != other.content:
            return Phrase(
                "{path} holds {content} data; on {peer}: {other}",
                path=own.path,
                content=own.content,
                peer=self.peer,
                other=other.content,
            )
        return None

    def _rights_sentence(self, own: PathStatus, other: PathStatus) -> Phrase | None:
        rights, other_rights = owner_and_mode_of(own), owner_and_mode_of(other)
        if rights and other_rights and rights != other_rights:
            return Phrase(
                "{path} is {rights}; on {peer}: {other}",
                path=own.path,
                rights=rights,
                peer=self.peer,
                other=other_rights,
            )
        return None

    def _differing_lines(self, path: str) -> list[LineDifference]:
        if self.peer is None:
            return []
        return differing_lines_by_path(self.data, self.node, self.peer).get(path, [])

    def _has_other_content(self, own: PathStatus, other: PathStatus) -> bool:
        if self.peer is None or own.kind != "file" or None in (own.size, other.size) or is_log_path(own.path):
            return False
        if has_same_settings(self.data, own.path, self.node, self.peer) or is_volatile(own.path):
            return False
        has_other_checksum = None not in (own.checksum, other.checksum) and own.checksum != other.checksum
        return (has_other_checksum or own.size != other.size) and (
            has_fixed_content(own.path) or self.is_said(own.path)
        )

    def _line_clue(self, own: PathStatus, difference: LineDifference) -> Clue:
        path, local, other = difference
        lines = [line for line in (local, other) if line]
        words = {"path": f"{path}:{local.number}" if local and local.number else path, "peer": self.peer}
        if local and other:
            sentence = Phrase("{path} has “{line}”; on {peer}: “{other}”", line=local.text, other=other.text, **words)
        elif local:
            sentence = Phrase("{path} has “{line}”, which {peer} lacks", line=local.text, **words)
        else:
            sentence = Phrase("{path} lacks “{line}”, which {peer} has", line=lines[0].text, **words)
        return self._clue(own, sentence, *(line.source for line in lines))

    def _clue(self, own: PathStatus, sentence: str, *sources: Source) -> Clue:
        changed_us = self._changed_us(own)
        proof = tuple(map(self.data.quotes.evidence, sources))
        if changed_us is None:
            return Clue(sentence, proof)
        words = {"text": sentence, "node": self.node, "time": self._time_word(changed_us)}
        if len(sources) > 1:  # the sentence ends with the other node's value
            sentence = Phrase("{text} (changed on {node} at {time})", **words)
        else:
            sentence = Phrase("{text} (changed at {time})", **words)
        return Clue(sentence, proof, instant(changed_us))


def differences_for(
    data: ClusterData, trouble: Trouble, period: TimeRange, used: UsedThings, done: Iterable[Clue]
) -> tuple[Clue, ...]:
    """Return the differences, first those of what the service names in its messages, then the recent ones."""
    if trouble.node is None:
        return ()
    last_run = trouble.failure.operations[-1].time if trouble.failure else None
    comparison = _Comparison(
        data=data,
        node=trouble.node,
        peer=_peer_of(data, trouble),
        used=used,
        since_us=since_last_start(data, trouble, period),
        until_us=microseconds(last_run) if last_run else period.end_us,
        trouble=trouble,
        done={Source(line.file, line.line) for clue in done for line in clue.proof},
    )
    found = [(path, clue) for path in sorted(used.with_folders) for clue in comparison.path_clues(path)]
    found.sort(key=lambda pair: (not comparison.is_said(pair[0]), pair[1].time is None))
    worked_us = _worked_until_us(data, trouble, period)
    clues = [
        clue._replace(is_minor=True) if _is_lived_with(clue, worked_us) and not comparison.is_blamed(path) else clue
        for path, clue in found
    ]
    if trouble.lasts is not None and is_fresh(data, trouble):
        clues = [*comparison.mount_clues(), *clues, *comparison.setting_clues()]
    return ranked(clues, int)


def _worked_until_us(data: ClusterData, trouble: Trouble, period: TimeRange) -> int | None:
    """Return until when a service that failed while running had worked on its node; None if it had only just started."""
    if trouble.operation not in ("monitor", "stop", "demote") or (trouble.failure and trouble.failure.is_probe):
        return None
    recent = between(results_of(data, trouble.resource), period.begin_us - TROUBLE_ONSET, period.end_us)
    if any(result.node == trouble.node and result.operation == "start" for result in recent):
        return None
    if trouble.operation != "monitor":  # what only a stop reads has not been tried since the start
        return last_good_start(data, trouble.resource, trouble.node, period.end_us) or period.begin_us - RECENT_PAST
    return period.begin_us - TROUBLE_ONSET


def _is_lived_with(clue: Clue, worked_us: int | None) -> bool:
    """Say whether a difference or a change is older than the service's last time of good health."""
    return worked_us is not None and (clue.time is None or microseconds(clue.time) < worked_us)


def _peer_of(data: ClusterData, trouble: Trouble) -> str | None:
    """Return the node to compare with: best one where the resource has run and never failed."""
    resource = trouble.resource
    others = [
        node
        for node in nodes_of(data)
        if node != trouble.node and (statuses_of(data, node) or config_files(data, node))
    ]
    if resource:
        others.sort(
            key=lambda node: (
                bool(failures_at(data, resource, node)),
                not last_good_run(data, resource, node, None),
            )
        )
    return next(iter(others), None)


def _status(data: ClusterData, node: str, path: str) -> PathStatus | None:
    """Return the status of a path, from the list of paths or else from the tests of what services need."""
    if status := status_of(data, node, path):
        return status
    tests = need_tests_on(data, node)
    source, owned, letters = tests.source(path), tests.ownership(path), tests.access(path)
    if source is None or tests.is_provided(path):
        return None
    if owned is None or not owned.mode or owned.mode.strip("01234567"):
        return PathStatus(path, exists=letters != "-", source=source)
    return PathStatus(
        path,
        exists=True,
        source=owned.source,
        kind="directory" if DIRECTORY in letters else "file",
        owner=owned.owner,
        group=owned.group,
        mode=int(owned.mode, 8),
        size=None if NOT_EMPTY in letters else 0,
        modified_us=owned.modified_s * SECOND,
    )


def _is_binary_setting(own: PathStatus) -> bool:
    return own.content == "binary" and own.path.startswith("/etc/")


def _change_sentence(own: PathStatus) -> Phrase:
    if own.changed_us != own.modified_us:
        return Phrase(
            "{subject} was replaced or moved, or its owner or mode was set (now {after})",
            subject=own.path,
            after=owner_and_mode_of(own),
        )
    if own.size == 0:
        return Phrase("{path} was emptied", path=own.path)
    return Phrase("{subject} was modified", subject=own.path)


@per_cluster
def differing_lines_by_path(data: ClusterData, node: str, peer: str) -> dict[str, list[LineDifference]]:
    """Return the lines in which the configuration files of two nodes differ."""
    return grouped(differing_lines(data, node, peer), lambda line: line.path)
