"""Finds the resources that run but that no client can reach, and since when.

A *path* has the checks of one address on its node: link, listener, firewall and so on. A check *cuts* the path if it
proves that no client gets through.
"""

from collections.abc import Collection, Iterator
from re import Pattern
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, Window, per_cluster
from ha_report.cluster.config.lookups import group_of, primitives_in
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, logged_by
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.client_path import Check, Path, Question
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.node_network import base_interface_name, ip_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import Bounds, at, is_later, last_of
from ha_report.history.client_path.paths import present_paths
from ha_report.history.client_path.ties import runs_everywhere
from ha_report.history.final_resources import final_resources
from ha_report.history.periods import history_of
from ha_report.history.run_intervals import run_intervals_of
from ha_report.logs.reader.merged_logs import log_reader

# How avahi-daemon, ntpd and sudo (for `ip addr del`) log the removal of an address.
_REMOVAL = lazy_compile(
    r"(?:Withdrawing address record for |Deleting interface #\d+ \S+ |\bip (?:-\w+ )?a\w* d\w* (?:dev \S+ )?)([0-9a-f.:]{3,45})"
)
_REMOVAL_WORDS = ("withdrawing address", "deleting interface", "/ip ")
_ADDITION = lazy_compile(r"\bip (?:-\w+ )?a\w* a\w* (?:dev \S+ )?([0-9a-f.:]{3,45})")  # sudo's line for `ip addr add`
_LINK_IS_UP = {"down": False, "lost": False, "up": True, "gained": True}


class Cut(NamedTuple):
    """A resource that clients cannot reach, with the first fault on the clients' path."""

    resource: str
    path: Path
    check: Check


@per_cluster
def cuts_of(data: ClusterData) -> dict[str, Cut]:
    """Return the unreachable resources.  A service that listens on several addresses needs only one to work."""
    cuts: dict[str, Cut] = {}
    reached: set[str] = set()
    for path in present_paths(data):
        own = [Cut(name, path, check) for check in path.checks for name in resources_behind(path, check)]
        reached |= set(path.services) - {cut.resource for cut in own}
        for cut in own:
            cuts.setdefault(cut.resource, cut)
    return {name: cut for name, cut in cuts.items() if name not in reached and not runs_everywhere(data, name)}


def with_whole_groups(data: ClusterData, unreachable: Collection[str]) -> Iterator[str]:
    """Yield the `unreachable` resources, and the running members of each group whose addresses are all unreachable."""
    by_group = grouped(present_paths(data) if unreachable else (), lambda path: _group_id(data, path.resource))
    lost = {group for group, paths in by_group.items() if all(path.resource in unreachable for path in paths)}
    yield from unreachable
    members = (name for group in sorted(filter(None, lost)) for name in primitives_in(data, group))
    yield from (name for name in members if final_resources(data).is_down(name) is False)


def _group_id(data: ClusterData, resource: str) -> str | None:
    return group.id if (group := group_of(data, resource)) else None


def resources_behind(path: Path, check: Check) -> tuple[str, ...]:
    """Return the resources that `check` makes unreachable on `path`, with the address if no service is left."""
    if not check.cuts:
        return ()
    services = check.services or path.services
    return (path.resource, *services) if set(services) >= set(path.services) else services


@per_cluster
def onset_of(data: ClusterData, path: Path, question: Question) -> tuple[Bounds, Source | None]:
    """Return when the fault under `question` began to cut `path`, and the line that shows the time.

    Without such a line, the fault began between the start of the address on that node and the collection.  A service
    that does not listen on the address may have failed its clients on an earlier node, too.
    """
    started_us = start_of(data, path)
    dated = {Question.CARRIER: _lost_link, Question.HELD: _removal, Question.ALONE: _addition}.get(question)
    for time_us, source in dated(data, path) if dated else ():
        return at(last_of(time_us, started_us)), source
    if question is Question.LISTENER and (runs := run_intervals_of(data, path.resource)):
        started_us = runs[0].begin_us if runs[0].first.is_exact else None
    return Bounds(started_us if path.time_us else None, path.time_us), None


def start_of(data: ClusterData, path: Path) -> int | None:
    """Return when the address of `path` was started on the present node; None if the files do not show that."""
    run = history_of(data).last(path.resource).get(path.node)
    return run.begin_us if run and run.is_exact else None


def _lost_link(data: ClusterData, path: Path) -> Iterator[tuple[int, Source]]:
    """Yield the time and line at which the interface of `path` lost the link, unless the link came back."""
    name = base_interface_name(path.interface.name) if path.interface else None
    events = logged_by(data, path.node, START_OF_TIME, path.time_us or END_OF_TIME, "nic-link")
    changes = [event for event in events if event.reason == name and event.value_text.lower() in _LINK_IS_UP]
    for last in changes[-1:]:
        if last.time_us and not _LINK_IS_UP[last.value_text.lower()]:
            yield last.time_us, Source(last.file, last.line)


def _removal(data: ClusterData, path: Path) -> Iterator[tuple[int, Source]]:
    """Yield the time and line of each removal of the address of `path` since the last start."""
    return _lines_on_address(data, path, [path.node], _REMOVAL, _REMOVAL_WORDS)


def _addition(data: ClusterData, path: Path) -> Iterator[tuple[int, Source]]:
    """Yield the time and line at which somebody last added the address of `path` on another node that now has it."""
    others = [node for node in path.check(Question.ALONE).nodes if node != path.node]
    yield from [*_lines_on_address(data, path, others, _ADDITION, ("/ip ",))][-1:]


def _lines_on_address(
    data: ClusterData, path: Path, nodes: list[str], pattern: Pattern[str], words: tuple[str, ...]
) -> Iterator[tuple[int, Source]]:
    """Yield the messages of `nodes` in which `pattern` finds the address of `path`, since the last start."""
    if (started_us := start_of(data, path)) is None:
        return
    for message in log_reader(data).messages(Window(started_us, path.time_us), nodes, near_words=words):
        found = pattern.search(message.text)
        if found and ip_of(found[1]) == ip_of(path.address) and is_later(message.time_us, started_us):
            yield message.time_us, message.source
