"""Compares two incidents of one cluster, and judges whether each change is for the worse or for the better.

Findings, settings and resources are matched by their subjects.  Different times alone are not a difference.
"""

import math
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Literal, NamedTuple

from ha_report.cluster.changes.model import values_differ
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import RUNNING, ResourceState, base_name
from ha_report.results.finding import Finding
from ha_report.times import utc
from reports.content.configuration_table import settings_of, versions_of
from reports.text.formatting import count_text, operation_text, result_text, window_text

Values = dict[tuple[str, str], str]  # subject and name -> value
Direction = Literal["worse", "better"]
FINDINGS, FAILURES, NODES = "Findings", "Failed operations", "Cluster and nodes"
RESOURCES, PLACEMENT = "Resources", "Placement"
NOWHERE, UNKNOWN_STATE, UNKNOWN_ROLE = "no node", "not known", "role not known"
FAIL_COUNT = "fail count"
BADNESS_BY_SEVERITY = {"error": 2.0, "warning": 1.0}
# In the order in which changes make the headline; a finding that is not an error comes after them.
HEADLINE_SECTIONS = (FINDINGS, PLACEMENT, NODES, RESOURCES)

NEW, GONE, CHANGED = "new", "gone", "changed"


class ChangedValue(NamedTuple):
    """One value that differs; None where one side lacks it."""

    subject: str
    name: str
    before: str | None
    after: str | None

    @property
    def kind(self) -> str:
        """NEW, GONE or CHANGED."""
        if self.before is None:
            return NEW
        return GONE if self.after is None else CHANGED


class DiffSection(NamedTuple):
    """The changes on one subject, such as the configuration."""

    title: str
    changes: tuple[ChangedValue, ...]  # those for the worse first

    def direction(self, change: ChangedValue) -> Direction | None:
        """Return whether one of its changes is for the "worse" or for the "better"; None if it is neither."""
        return direction_of(self.title, change)


def direction_of(section: str, change: ChangedValue) -> Direction | None:
    """Return "worse" or "better"; None for a change that is neither, such as that of a version."""
    before, after = badness(section, change, change.before), badness(section, change, change.after)
    if change.before is None and after:  # new and already faulty
        return "worse"
    if before is None or after is None or before == after:
        return None
    return "worse" if after > before else "better"


def badness(section: str, change: ChangedValue, value: str | None) -> float | None:
    """Return how bad a value is: 0 if it is good, None if it cannot be rated."""
    if section == FINDINGS:
        return BADNESS_BY_SEVERITY.get(change.subject, 0.0) if value else 0.0
    if section == FAILURES or change.name.startswith(FAIL_COUNT):
        return leading_number(value)
    if value is None:
        return None
    if section == PLACEMENT:
        return float(value == NOWHERE)
    if section == NODES:
        if change.name == "quorum":
            return {"yes": 0.0, "no": 1.0}.get(value)
        return node_badness(change, value)
    if section == RESOURCES and change.name == "state":
        return resource_badness(value)
    return None


def leading_number(value: str | None) -> float:
    """Return the number with which a value begins: "3 times", "INFINITY"; 0 for None."""
    if value is None:
        return 0.0
    if value.upper().startswith("INFINITY"):
        return math.inf
    digits = re.match(r"[\d,]+", value)
    return float(digits[0].replace(",", "")) if digits else 0.0


def node_badness(change: ChangedValue, state: str) -> float | None:
    """Return how bad the state of a node is."""
    if change.name != "state" or state == UNKNOWN_STATE:
        return None
    words = state.lower()
    if "offline" in words or "unclean" in words:
        return 2.0
    return float(not words.startswith("online"))


def resource_badness(state: str) -> float | None:
    """Return how bad the state of a resource is, which lists the roles of all instances."""
    words = set(state.split(", "))
    if UNKNOWN_ROLE in words:
        return None
    return 2.0 if words & {"failed", "blocked"} or words == {"Stopped"} else 0.0


def worst_first(section: str, changes: Iterable[ChangedValue]) -> tuple[ChangedValue, ...]:
    """Return the changes of a part: those for the worse, for the better, then the others."""
    order = ("worse", "better", None)
    return tuple(sorted(changes, key=lambda change: order.index(direction_of(section, change))))


def headline(parts: Iterable[DiffSection]) -> str | None:
    """Return the worst change as a sentence, else the best one; None if no change is either."""
    directed = [
        (direction_of(section.title, change), section.title, change) for section in parts for change in section.changes
    ]
    for wanted in ("worse", "better"):
        candidates = [(title, change) for direction, title, change in directed if direction == wanted]
        if candidates:
            return change_sentence(*min(candidates, key=lambda entry: headline_rank(*entry)), wanted)
    return None


def headline_rank(section: str, change: ChangedValue) -> int:
    """Return the rank of a change as a candidate for the headline; the lowest wins."""
    is_detail = section == FAILURES or change.name.startswith(FAIL_COUNT)
    if is_detail:
        return len(HEADLINE_SECTIONS) + 1
    if section == FINDINGS and change.subject != "error":
        return len(HEADLINE_SECTIONS)
    return HEADLINE_SECTIONS.index(section)


def change_sentence(section: str, change: ChangedValue, direction: str) -> str:
    """Return a change as a sentence."""
    is_worse = direction == "worse"
    if section == FINDINGS:
        if is_worse:
            return f"New: {change.after}"
        return f"No longer found: {change.before}"
    if section == PLACEMENT:
        if not is_worse:
            return f"{change.subject} runs again, on {change.after}"
        past = "is new, and runs nowhere"
        if change.before:
            past = f"runs nowhere now; before, it ran on {change.before}"
        return f"{change.subject} {past}"
    if change.name == "quorum":
        return "The cluster lost quorum" if is_worse else "The cluster has quorum again"
    if change.name == "state":
        past = f"; before, it was {change.before}" if change.before else ""
        return f"{change.subject} is {change.after} now{past}"
    if section == FAILURES:
        comparative = "more" if is_worse else "less"
        return f"{change.subject} failed {comparative} often: {change.name}"
    verb = "rose" if is_worse else "fell"
    return f"The {change.name} of {change.subject} {verb} to {change.after or 0}"


class Side(NamedTuple):
    """One of the two incidents that are compared."""

    source: str
    cluster: str | None
    window: str


class ClusterDiff(NamedTuple):
    """All differences between two incidents."""

    before: Side
    after: Side
    parts: tuple[DiffSection, ...]  # only those with changes
    common_findings: tuple[str, ...]  # titles of the findings that both have
    version: str  # of the program that compared them

    @property
    def headline(self) -> str:
        """The change that matters most, else the number of changes."""
        return headline(self.parts) or self.sentence

    @property
    def sentence(self) -> str:
        """The number of differences."""
        if not self.parts:
            return "Nothing differs."
        findings = [change.kind for section in self.parts if section.title == FINDINGS for change in section.changes]
        other_changes = sum(len(section.changes) for section in self.parts if section.title != FINDINGS)
        counts = [count_text(findings.count(kind), f"{kind} finding") for kind in (NEW, GONE) if kind in findings]
        if other_changes:
            counts.append(count_text(other_changes, "other change"))
        return ", ".join(counts).capitalize() + "."

    @property
    def notes(self) -> tuple[str, ...]:
        """A warning if the two incidents are of different clusters."""
        names = {self.before.cluster, self.after.cluster} - {None}
        if len(names) > 1:
            return (f"These are two clusters: {' and '.join(sorted(map(str, names)))}.",)
        return ()


def compare(
    before: tuple[ClusterData, Sequence[Finding]], after: tuple[ClusterData, Sequence[Finding]], *, version: str
) -> ClusterDiff:
    """Return what differs between two incidents, each given with its findings."""
    first, second = before[0], after[0]
    parts = (
        DiffSection(FINDINGS, changed_findings(before[1], after[1])),
        DiffSection(FAILURES, changed_values(failure_values(first), failure_values(second))),
        DiffSection("Versions", changed_values(version_values(first), version_values(second))),
        DiffSection("Configuration", changed_values(configuration_values(first), configuration_values(second))),
        DiffSection(NODES, changed_values(cluster_and_node_values(first), cluster_and_node_values(second))),
        DiffSection(RESOURCES, changed_values(resource_values(first), resource_values(second))),
        DiffSection(PLACEMENT, changed_values(placement_values(first), placement_values(second))),
    )
    old_findings = set(map(finding_key, before[1]))
    return ClusterDiff(
        before=describe_side(first),
        after=describe_side(second),
        parts=tuple(section._replace(changes=worst_first(*section)) for section in parts if section.changes),
        common_findings=tuple(finding.title for finding in after[1] if finding_key(finding) in old_findings),
        version=version,
    )


def describe_side(data: ClusterData) -> Side:
    """Return source, cluster and time of an incident."""
    begin, end = data.window_us
    return Side(", ".join(data.sources), data.cluster.name, window_text((utc(begin), utc(end))))


def changed_values(before: Values, after: Values) -> tuple[ChangedValue, ...]:
    """Return the values that differ: those of `after` in its order, then those that are gone."""
    keys = dict.fromkeys([*after, *before])
    return tuple(
        ChangedValue(*key, before.get(key), after.get(key))
        for key in keys
        if values_differ(before.get(key), after.get(key))
    )


def finding_key(finding: Finding) -> tuple[str, str | None, str | None, str | None]:
    """Return a key that is equal for findings about the same problem."""
    return finding.rule, finding.symptom, finding.resource, finding.node


def changed_findings(before: Sequence[Finding], after: Sequence[Finding]) -> tuple[ChangedValue, ...]:
    """Return the findings that only one side has, the new ones first."""
    old, new = set(map(finding_key, before)), set(map(finding_key, after))
    return (
        *(
            ChangedValue(finding.severity, finding.rule, None, finding.title)
            for finding in after
            if finding_key(finding) not in old
        ),
        *(
            ChangedValue(finding.severity, finding.rule, finding.title, None)
            for finding in before
            if finding_key(finding) not in new
        ),
    )


def failure_values(data: ClusterData) -> Values:
    """Return how often each operation failed with which result."""
    counts: Counter[tuple[str, str]] = Counter()
    for failed in data.failed_operations:
        result = f"{operation_text(failed.operation, failed.interval_ms)}: {result_text(failed)}"
        counts[f"{failed.resource} on {failed.node or 'an unknown node'}", result] += 1
    return {key: count_text(number, "time") for key, number in counts.items()}


def version_values(data: ClusterData) -> Values:
    """Return the version of each package, with the nodes where they differ."""
    nodes: dict[str, dict[str, list[str | None]]] = defaultdict(lambda: defaultdict(list))
    for name, version, node, _ in versions_of(data):
        nodes[name][version].append(node)
    return {(name, "version"): version_text(by_version) for name, by_version in sorted(nodes.items())}


def version_text(nodes_by_version: Mapping[str, Sequence[str | None]]) -> str:
    """Return "2.1.5", or "2.1.5 (node01), 2.1.6 (node02)"."""
    if len(nodes_by_version) == 1:
        return next(iter(nodes_by_version))
    return ", ".join(
        f"{version} ({', '.join(sorted(set(filter(None, nodes))))})"
        for version, nodes in sorted(nodes_by_version.items())
    )


def configuration_values(data: ClusterData) -> Values:
    """Return the configuration."""
    return {
        (setting.subject or "cluster", f"{setting.kind} {setting.name}"): setting.value for setting in settings_of(data)
    }


def cluster_and_node_values(data: ClusterData) -> Values:
    """Return name, stack, DC and quorum of the cluster, and the state of its nodes."""
    cluster = data.cluster
    quorum = {True: "yes", False: "no", None: None}[cluster.quorum]
    facts = {"name": cluster.name, "stack": cluster.stack, "DC": cluster.dc, "quorum": quorum}
    values = {("cluster", name): value for name, value in facts.items() if value is not None}
    return values | {(node.name, "state"): node.state or UNKNOWN_STATE for node in data.nodes}


def resource_values(data: ClusterData) -> Values:
    """Return state and agent of each resource, and its fail counts."""
    instances: dict[str, list[ResourceState]] = defaultdict(list)
    for resource in data.resources:
        instances[base_name(resource.id)].append(resource)
    values = {(name, "state"): ", ".join(sorted(state_words(states))) for name, states in instances.items()}
    values |= {(name, "agent"): states[0].agent for name, states in instances.items() if states[0].agent}
    values |= {(count.resource, f"{FAIL_COUNT} on {count.node}"): count.value for count in data.fail_counts}
    return dict(sorted(values.items()))


def state_words(instances: Sequence[ResourceState]) -> set[str]:
    """Return the roles of a resource's instances, and the problems that any of them has."""
    words = {instance.role or UNKNOWN_ROLE for instance in instances}
    for name in ("failed", "blocked", "orphaned"):
        if any(getattr(instance, name) for instance in instances):
            words.add(name)
    if any(instance.managed is False for instance in instances):
        return words | {"unmanaged"}
    return words


def placement_values(data: ClusterData) -> Values:
    """Return where each resource ran last."""
    nodes: dict[str, set[str]] = defaultdict(set)
    for resource in data.resources:
        running_on = nodes[base_name(resource.id)]  # stays empty for a resource that runs nowhere
        if resource.node and resource.role in RUNNING:
            running_on.add(resource.node)
    return {(name, "runs on"): ", ".join(sorted(names)) or NOWHERE for name, names in sorted(nodes.items())}
