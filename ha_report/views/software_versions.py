"""Chooses the versions that a maintainer asks for first."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.configuration import VersionFacts
from ha_report.common.translation import Phrase
from ha_report.incidents.input_record import input_record
from ha_report.incidents.node_records import node_record
from ha_report.views.configuration_table import versions_of
from reports.content.report_data import SoftwareVersion

VersionsByNode = Mapping[str | None, str]  # None: the file does not name its node
MAX_AGENT_PACKAGES = 5
# The packages that may have an agent, the most specific first; the last is the usual name.  The first match wins.
_AGENT_PACKAGES = (
    (r"ocf:+heartbeat:pgsqlms", ("resource-agents-paf",)),
    (r"ocf:+\w+:SAPHana.*", ("resource-agents-sap-hana", "saphanasr-angi", "saphanasr-scaleout", "saphanasr")),
    (r"ocf:+heartbeat:SAP.*", ("resource-agents-sap", "resource-agents")),
    (r"ocf:+heartbeat:.*", ("resource-agents-base", "resource-agents")),
    (r"ocf:+pacemaker:.*", ("pacemaker-resource-agents", "pacemaker")),
    (r"ocf:+linbit:.*", ("drbd-pacemaker", "drbd-utils")),
    (r"stonith:+fence_(.*)", ("fence-agents-{}", "fence-agents-common", "fence-agents")),
    (r"stonith:+.*", ("cluster-glue",)),
)
_SERVICE = r"(?:systemd|service|lsb):+([^@]+?)(?:@.*|\.service)?"  # often has the name of its package


def software_versions(data: ClusterData, agents: Iterable[str]) -> tuple[SoftwareVersion, ...]:
    """Return the versions of the cluster's software, of the packages of `agents`, and of the system."""
    known = _versions_by_name(data)
    uses_heartbeat = (data.cluster.stack or "").lower() == "heartbeat"
    labels = {"pacemaker": "Pacemaker"} | ({"heartbeat": "Heartbeat"} if uses_heartbeat else {"corosync": "corosync"})
    packages = dict.fromkeys(_package_of(agent, known) for agent in agents)
    labels |= {package: package for package in [*packages][:MAX_AGENT_PACKAGES] if package not in labels}
    stock_package = _package_of("ocf:heartbeat:", known)
    if stock_package in known:  # maintainers ask for it whatever has failed
        labels.setdefault(stock_package, stock_package)
    labels |= {"distribution": Phrase("distribution"), "kernel": Phrase("kernel")}
    nodes = known_nodes(data)
    return tuple(row for name, label in labels.items() for row in _rows(label, known.get(name, {}), nodes))


def package_version(data: ClusterData, agent: str, node: str | None) -> SoftwareVersion | None:
    """Return the package of an agent with its version on a node; None if the files do not tell."""
    known = _versions_by_name(data)
    package = _package_of(agent, known)
    versions = known.get(package, {})
    version = versions.get(node) or versions.get(None)
    return SoftwareVersion(package, version) if version else None


@per_cluster
def _versions_by_name(data: ClusterData) -> dict[str, VersionsByNode]:
    versions: dict[str, dict[str | None, str]] = defaultdict(dict)
    for name, version, node, _ in versions_of(data):
        # A program reports the release alone; its package adds the distribution's revision.
        versions[name][node] = max(versions[name].get(node, ""), version, key=len)
    for file in data.facts:
        if isinstance(file.facts, VersionFacts):
            for name, program in file.facts.programs.items():  # it may have been built from source
                versions[name].setdefault(file.node, program.version)
    for node in input_record(data).node_names:
        if kernel := node_record(data, node).kernel:
            versions["kernel"].setdefault(node, kernel)
    return dict(versions)


def _package_of(agent: str, known: Mapping[str, VersionsByNode]) -> str:
    """Return the name of the package that distributions ship an agent in, or else the agent's own name."""
    for regex, names in _AGENT_PACKAGES:
        if match := re.fullmatch(regex, agent):
            candidates = [name.format(*match.groups()).replace("_", "-") for name in names]
            return next((name for name in candidates if name in known), candidates[-1])
    service = re.fullmatch(_SERVICE, agent)
    if service and service[1] in known:
        return service[1]
    return agent


def _rows(name: str, versions: VersionsByNode, nodes: list[str]) -> Iterator[SoftwareVersion]:
    """Yield one row, or one for each version if the nodes differ or the files do not cover them all."""
    named_nodes = [node for node in versions if node]
    nodes_by_version: dict[str | None, list[str]] = defaultdict(list)
    for node in sorted({*nodes, *named_nodes}) if named_nodes else ():
        nodes_by_version[versions.get(node)].append(node)
    if len(nodes_by_version) <= 1:
        yield SoftwareVersion(name, next(iter(nodes_by_version), versions.get(None)))
        return
    for version, its_nodes in nodes_by_version.items():
        yield SoftwareVersion(name, version, tuple(its_nodes))
