"""Finds gaps in the audit's tests of spare nodes, and harmless differences between nodes.

A service's "needs" are the files, accounts and ports that it uses; `collect` records them and tests them on each node.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.nodes.access_results import are_needs_tested
from ha_report.cluster.nodes.feature_release import feature_release
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.checks.cluster import services
from ha_report.diagnosis.probes.can_start import inquiry_into, runs_elsewhere
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.diagnosis.probes.spares.all_faults import spare_faults
from ha_report.diagnosis.probes.spares.comparison import SpareComparison
from ha_report.diagnosis.probes.spares.file_contents import differing_package_versions

# The agents that needs.sh passes over, as they run no service.
_AGENTS_WITHOUT_NEEDS = lazy_compile(
    r"ocf:(?:pacemaker:|linbit:|heartbeat:(?:IP|LVM|Filesystem|Dummy|Delay|Stateful|Route|symlink))|lsb:/|(?!ocf|lsb|systemd|service)"
)
# The tests of ports, addresses and free space read these.
_SUPPORTING_FILES = {"sockets.txt", "ip_addr.txt", "disks.txt"}


def has_recorded_needs(data: ClusterData) -> bool:
    """Return whether the collector of these files tried to record needs."""
    return any(system_of(data, node).needs for node in known_nodes(data))


@per_cluster
def _takeovers(data: ClusterData) -> list[Inquiry]:
    """Return each pair of a running service and a spare node that could take it over."""
    with_needs = (row for row in services(data) if _may_have_needs(row.configured.agent))
    inquiries = (inquiry_into(data, row.configured.id, node) for row in with_needs for node in row.spares)
    return [inquiry for inquiry in inquiries if inquiry and runs_elsewhere(inquiry)]


def _may_have_needs(agent: str | None) -> bool:
    return agent is None or not _AGENTS_WITHOUT_NEEDS.match(agent)


@per_cluster
def untested_takeovers(data: ClusterData) -> frozenset[tuple[str, str]]:
    """Return each resource and spare for which a test is missing."""
    return frozenset((row.resource, row.node) for row in _takeovers(data) if not _is_fully_tested(row))


def _is_fully_tested(inquiry: Inquiry) -> bool:
    data, nodes = inquiry.data, (inquiry.peers[0], inquiry.node)
    return are_needs_tested(data, inquiry.resource, *nodes) and all(
        _has_supporting_files(data, node) and not needs_of(data, node, inquiry.resource).has("cut") for node in nodes
    )


@per_cluster
def _has_supporting_files(data: ClusterData, node: str) -> bool:
    inputs = grouped(data.current_inputs, lambda file: "/".join(file.path.split("/")[-2:]))
    files = [*inputs.get(f"{node}/{name}", [])[-1:] for name in _SUPPORTING_FILES]
    return sum(not (file.is_cut_off or file.skipped) for file in files) == len(_SUPPORTING_FILES)


def truncated_state_files(data: ClusterData) -> tuple[str, ...]:
    """Return the truncated files that describe the nodes' state; truncated logs do not affect the checks."""
    with_facts = {file.file for file in data.facts}
    return tuple(file.path for file in data.inputs if file.is_cut_off and file.path in with_facts)


def coverage_notes(data: ClusterData) -> Iterator[str]:
    """Yield a note on the tested resources of which no process was found."""
    tested = (row for row in _takeovers(data) if _is_fully_tested(row))
    if names := [row.resource for row in tested if not needs_of(data, row.peers[0], row.resource).has("process")]:
        yield Phrase("No process of {resources} was found: only declared needs were tested.", resources=listed(names))


def harmless_differences(data: ClusterData) -> tuple[str, ...]:
    """Return the files, packages and kernel settings that differ harmlessly between a service's node and a spare."""
    takeovers = [row for row in _takeovers(data) if _is_fully_tested(row)]
    faults = [*spare_faults(data, row.resource, row.node) for row in takeovers]
    faulty = {fault.culprit for fault in faults}
    faulty |= {word for fault in faults for line in fault.parts[0].proof[:1] for word in line.text.split()}
    names = {*_differing_items(SpareComparison(row)) for row in takeovers}
    return tuple(sorted(names - faulty))


def _differing_items(service: SpareComparison) -> Iterator[str]:
    yield from filter(service.has_other_settings, service.digests)
    if not spare_faults(service.data, service.inquiry.resource, service.inquiry.node):  # a fault may hide files
        yield from _files_on_one_node_only(service)
    yield from (
        name
        for name, here, there, _ in differing_package_versions(service)
        if feature_release(here) == feature_release(there)
    )
    spare_values, active_values = (
        {row.name: row.value for row in system_of(service.data, node).sysctls} for node in service.nodes.values()
    )
    yield from (name for name, value in spare_values.items() if active_values.get(name, value) != value)


def _files_on_one_node_only(service: SpareComparison) -> Iterator[str]:
    """Yield the files that only one node has, unless they move with the service or bear a node's name."""
    active_paths, spare_paths = (
        {row.path for row in rows} for rows in (service.on_active.digests, service.on_spare.digests)
    )
    for path in sorted(active_paths ^ spare_paths):
        is_on_both = all(tests.ownership(path) for tests in (service.active, service.spare))
        if not (is_on_both or service.active.is_provided(path) or any(node in path for node in service.nodes.values())):
            yield path
