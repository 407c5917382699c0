"""A change holds from its time on, and only for what it touches."""

import posixpath
from bisect import bisect_right
from collections.abc import Iterable
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.model.changes import FILE, NODE_KINDS, Change
from ha_report.cluster.nodes.node_paths import has_fixed_content, is_below, is_system_directory
from ha_report.evidence.activities import changes_on_node
from ha_report.evidence.used_things import concerns_network, used_things
from ha_report.evidence.voice import voice_of_resource
from ha_report.history.operations.address_failures import is_address
from ha_report.history.operations.model import Failure


def changes_to(data: ClusterData, node: str, thing: str, after_us: int, until_us: int) -> list[Change]:
    """Return the changes of a period that name a path, a unit, a package or an account of a node, in order."""
    changes, time_of = _changes_by_word(data, node).get(_bare(thing), []), attrgetter("time_us")
    return changes[bisect_right(changes, after_us, key=time_of) : bisect_right(changes, until_us, key=time_of)]


@per_cluster
def _changes_by_word(data: ClusterData, node: str) -> dict[str, list[Change]]:
    by_word: dict[str, list[Change]] = {}
    for change in changes_on_node(data, node):
        for word in _words_of(change):
            by_word.setdefault(word, []).append(change)
    return by_word


def _words_of(change: Change) -> set[str]:
    return {_bare(word) for word in (change.subject, *change.command_text.split()[1:])} - {""}


def _bare(word: str) -> str:
    return word.strip("'\"").removesuffix(".service").rstrip("/")


def touches(change: Change, thing: str) -> bool:
    """Say whether a change is to an object itself or, for a path, to what it contains or lies in."""
    return any(word == _bare(thing) or _contains(word, thing) or _contains(thing, word) for word in _words_of(change))


def _contains(directory: str, path: str) -> bool:
    return directory.startswith("/") and not is_system_directory(directory) and is_below(path, directory)


def can_repair(data: ClusterData, change: Change, failure: Failure, said: Iterable[str] = ()) -> bool:
    """Say whether a change touches a failed resource, something that it uses, or a path in what it `said`."""
    used = used_things(data, voice_of_resource(data, failure.resource), (failure.reason or "", *said))
    if change.kind not in NODE_KINDS:
        names = name_and_parent_names(data, failure.resource)
        return not {change.subject, *change.resources}.isdisjoint(names) or used.is_named_in(change.after or "")
    if _may_be_own_writing(change) and change.subject not in used.said:
        return False
    if is_address(failure) and concerns_network(change.command_text):
        return True
    if used.is_named_in(" ".join(_words_of(change))):
        return True
    # A neighbour of its files may be included by them, or have filled their disk.
    return any(touches(change, path) or touches(change, posixpath.dirname(path)) for path in used.paths)


def _may_be_own_writing(change: Change) -> bool:
    """Say whether a file without a known author may just have been written by the service as it started."""
    is_written = (change.kind, change.effect, change.user) == (FILE, "modified", None)
    return is_written and not has_fixed_content(change.subject)
