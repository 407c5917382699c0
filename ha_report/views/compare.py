"""Compares the data of a cluster at two times, for `diff`."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import values_differ
from ha_report.cluster.model.core import RUNNING, ResourceState, base_name
from ha_report.common.times import local
from ha_report.common.translation import Phrase
from ha_report.incidents.input_record import input_record
from ha_report.results.finding import Finding
from ha_report.views.configuration_table import settings_of, versions_of
from reports.difference.changes import (
    FAIL_COUNT,
    FAILURES,
    FINDINGS,
    NODES,
    NOWHERE,
    PLACEMENT,
    RESOURCES,
    UNKNOWN_ROLE,
    UNKNOWN_STATE,
    ChangedValue,
    ClusterDiff,
    DiffSection,
    Side,
    worst_first,
)
from reports.text.formatting import count_text, operation_text, result_text, window_text

Values = dict[tuple[str, str], str]  # subject and name -> value


def compare(
    before: tuple[ClusterData, Sequence[Finding]], after: tuple[ClusterData, Sequence[Finding]], *, version: str
) -> ClusterDiff:
    """Return what differs between two bundles, each given with its findings."""
    first, second = before[0], after[0]
    parts = (
        DiffSection(FINDINGS, changed_findings(before[1], after[1])),
        DiffSection(FAILURES, changed_values(failure_values(first), failure_values(second))),
        DiffSection(Phrase("Versions"), changed_values(version_values(first), version_values(second))),
        DiffSection(Phrase("Configuration"), changed_values(configuration_values(first), configuration_values(second))),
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
    """Return source, cluster and time of a bundle."""
    begin, end = data.window_us
    return Side(
        ", ".join(data.sources), data.cluster.name, window_text((local(begin, data.zone), local(end, data.zone)))
    )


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
    for failed in input_record(data).failed_operations:
        result = f"{operation_text(failed.operation, failed.interval_ms)}: {result_text(failed)}"
        counts[f"{failed.resource} on {failed.node or 'an unknown node'}", result] += 1
    return {key: count_text(number, "time") for key, number in counts.items()}


def version_values(data: ClusterData) -> Values:
    """Return the version of each package, with the nodes where they differ."""
    nodes: dict[str, dict[str, list[str | None]]] = defaultdict(lambda: defaultdict(list))
    for name, version, node, _ in versions_of(data):
        nodes[name][version].append(node)
    return {(name, Phrase("version")): version_text(by_version) for name, by_version in sorted(nodes.items())}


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
    return values | {(node.name, Phrase("state")): node.state or UNKNOWN_STATE for node in data.nodes}


def resource_values(data: ClusterData) -> Values:
    """Return state and agent of each resource, and its fail counts."""
    instances: dict[str, list[ResourceState]] = defaultdict(list)
    for resource in data.resources:
        instances[base_name(resource.id)].append(resource)
    values: Values = {
        (name, Phrase("state")): ", ".join(sorted(state_words(states))) for name, states in instances.items()
    }
    values |= {(name, Phrase("agent")): states[0].agent for name, states in instances.items() if states[0].agent}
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
    return {(name, Phrase("runs on")): ", ".join(sorted(names)) or NOWHERE for name, names in sorted(nodes.items())}
