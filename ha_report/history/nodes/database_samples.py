"""Reads what the collector learnt from the databases.  collectors/node/databases.sh describes the file.

The file has a section for each *sample*, one round of queries to one server. Each line is a name and a value, such as
"result answered". A `DatabaseLook` pairs the first and the last sample, to tell a lasting problem from a passing one.
"""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import PROMOTED, UNPROMOTED, Evidence, base_name
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.bundle_format import DATABASES_FILE
from ha_report.history.nodes.last_look import latest_sections

_AGENTS = ("pgsql", "pgsqlms", "redis", "galera")
_NUMBER = lazy_compile(r"[0-9]{1,20}")


class Sample(NamedTuple):
    """The answers of a database server to one round of queries."""

    lines: dict[str, list[Evidence]]  # by their first word

    def values(self, name: str) -> dict[str, Evidence]:
        """Return the lines whose first word is `name`, keyed by the rest of the line."""
        return {line.text.partition(" ")[2].strip(): line for line in self.lines.get(name, ())}

    def text(self, name: str) -> str:
        """Return the first value of `name`; empty if there is none."""
        return next(iter(self.values(name)), "")

    def number(self, name: str) -> int:
        """Return the first value of `name` as a number; 0 if there is none."""
        return int(self.text(name)) if _NUMBER.fullmatch(self.text(name)) else 0

    def proof(self, *names: str) -> tuple[Evidence, ...]:
        """Return the first line with each name."""
        return tuple(line for name in names for line in self.lines.get(name, [])[:1])


class DatabaseLook(NamedTuple):
    """The samples of one instance.  There is a second only if the first showed something wrong."""

    first: Sample
    last: Sample

    @property
    def has_answered(self) -> bool:
        """Whether the server answered the last query."""
        return self.last.text("result") == "answered"

    def lasting(self, name: str) -> dict[str, Evidence]:
        """Return the values of `name` that the first and the last sample share; none if there is only one sample."""
        before = {} if self.first is self.last else self.first.values(name)
        return {value: line for value, line in self.last.values(name).items() if value in before}

    def growth(self, name: str) -> int:
        """Return by how much the number `name` grew between the samples."""
        return self.last.number(name) - self.first.number(name)


def database_instances(data: ClusterData) -> list[tuple[str, str]]:
    """Return the resource and the node of each database server that can be queried.

    A Galera server runs only while its resource is promoted.
    """
    instances = []
    for row in data.resources:
        kind = agent_type(agent_of(data, row.id, row.agent))
        is_serving = row.role in PROMOTED or (kind != "galera" and row.role in ("Started", *UNPROMOTED))
        if kind in _AGENTS and row.node and is_serving and not row.failed:
            instances.append((base_name(row.id), row.node))
    return instances


@per_cluster
def database_looks(data: ClusterData) -> dict[tuple[str, str], DatabaseLook]:
    """Return the samples of the database instances that run at the end, by resource and node."""
    looks = {}
    for resource, node in database_instances(data):
        if samples := _samples_on(data, node, DATABASES_FILE).get(resource):
            looks[resource, node] = DatabaseLook(samples[0], samples[-1])
    return looks


def first_sample(data: ClusterData, resource: str, node: str, file: str) -> Sample:
    """Return the first sample in `file` of `resource` on `node`, which need not be running; empty if there is none."""
    return next(iter(_samples_on(data, node, file).get(resource, ())), Sample({}))


@per_cluster
def _samples_on(data: ClusterData, node: str, file: str) -> dict[str, list[Sample]]:
    samples: dict[str, list[Sample]] = {}
    for heading, lines in latest_sections(data, node, file):
        samples.setdefault(heading[0], []).append(Sample(grouped(lines, lambda line: line.text.partition(" ")[0])))
    return samples
