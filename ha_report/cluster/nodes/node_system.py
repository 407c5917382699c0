"""Merges the system data of one node (paths, accounts, packages and so on) from all its files."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.model.node_system import PackageChange, PathStatus, SudoCommand, SystemFacts
from ha_report.cluster.time_order import follows_within, untimed_first
from ha_report.cluster.time_tolerances import LONGEST_JOB, SIGN_TO_FAILURE
from ha_report.common.times import SECOND


@per_cluster
def system_of(data: ClusterData, node: str) -> SystemFacts:
    """Return the rows of all files of a node, the newest file's last, without duplicate changes and commands."""
    files = [file.facts for file in data.facts if file.node == node and isinstance(file.facts, SystemFacts)]
    merged = SystemFacts(*(tuple(chain.from_iterable(rows)) for rows in zip(*files, strict=True)))
    key = _common_checksum_key(data)
    paths_with_stat = {
        row.path for row in merged.paths if row.changed_us is not None
    }  # more detailed than a directory listing
    paths = (
        row for row in merged.paths if row.changed_us is not None or not row.exists or row.path not in paths_with_stat
    )
    return merged._replace(
        paths=tuple(row if _checksum_key(row) in ("", key) else row._replace(checksum=None) for row in paths),
        accounts=tuple({row.name: row for row in merged.accounts}.values()),
        packages=tuple({row.name: row for row in merged.packages}.values()),
        package_changes=tuple(_distinct_changes(merged.package_changes)),
        sudo_commands=tuple(sorted(_distinct_commands(merged.sudo_commands), key=untimed_first)),
    )


def denials_near(data: ClusterData, node: str | None, time_us: int | None) -> list[Evidence]:
    """Return what auditd logged as denied on a node about that time."""
    if node is None or time_us is None:
        return []
    near = (row for row in system_of(data, node).denials if abs(row.time_us - time_us) <= SIGN_TO_FAILURE)
    return [Evidence(*row.source, row.text) for row in near]


@per_cluster
def _common_checksum_key(data: ClusterData) -> str:
    """Return the id of the hash key that most nodes' checksums use.

    Each collection has a new key, so checksums with different keys cannot be compared.
    """
    systems = ((file.node, file.facts) for file in data.facts if isinstance(file.facts, SystemFacts))
    keys = dict.fromkeys((node, _checksum_key(row)) for node, facts in systems for row in facts.paths if row.checksum)
    counts = Counter(key for _, key in keys)
    return max(counts, key=counts.__getitem__, default="")


def _checksum_key(row: PathStatus) -> str:
    if row.checksum is None or "-" not in row.checksum:
        return ""
    return row.checksum.partition("-")[0]


def _distinct_changes(changes: Sequence[PackageChange]) -> list[PackageChange]:
    """Return the changes by time.  dpkg repeats what apt logged, with the exact time but without the user."""
    kept: dict[int, PackageChange] = {}
    latest: dict[str, int] = {}
    for index, change in enumerate(sorted(changes, key=lambda row: (untimed_first(row), row.user is None))):
        before, latest[change.package] = latest.get(change.package), index
        earlier = kept.pop(before) if before is not None and _is_repeat(kept[before], change) else change
        kept[index] = change._replace(user=change.user or earlier.user)
    return list(kept.values())


def _is_repeat(earlier: PackageChange, later: PackageChange) -> bool:
    is_alike = (earlier.action, earlier.new_version) == (later.action, later.new_version)
    return is_alike and follows_within(earlier, later, LONGEST_JOB)


def _distinct_commands(commands: Iterable[SudoCommand]) -> Iterator[SudoCommand]:
    """Yield each command once, from the most complete source: the journal, syslog or the collector."""
    by_second: dict[tuple[int | None, str, str], dict[str, list[SudoCommand]]] = defaultdict(lambda: defaultdict(list))
    for row in commands:
        second = None if row.time_us is None else row.time_us // SECOND
        by_second[second, row.user, row.command.partition(" ")[0]][row.source.file].append(row)
    for by_file in by_second.values():
        yield from max(by_file.values(), key=lambda rows: sum(len(row.command) for row in rows))
