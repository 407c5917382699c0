"""Look-ups shared by the checks of SAP: the instances, their settings on each node, and their colocations."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import MOVE_CONSTRAINT_PREFIXES, constraints, outermost_resource
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import Source, base_name
from ha_report.cluster.model.node_system import SapFile
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.service_names import HANA_AGENTS
from ha_report.common.safe_regex import lazy_compile
from ha_report.copies.hana_replication import is_true
from ha_report.diagnosis.checks.cluster import (
    allowed_nodes,
    full_nodes,
    instances_of,
    is_configuration_complete,
    resources_with_agent,
)
from ha_report.diagnosis.checks.verdicts import MissingInput
from ha_report.placement.cib_at_time import latest_cib
from ha_report.placement.model import Role

NO_SETTINGS = MissingInput("sap_settings.txt")
CENTRAL_SERVICES, REPLICATOR, DATABASE = ("ASCS", "SCS"), "ERS", "HDB"
ENSA1, ENSA2 = "ENSA1", "ENSA2"
_VERSION_BY_PROGRAM = {"local $(_EN)": ENSA1, "local $(_ENQ)": ENSA2}
_INSTANCE_NAME = lazy_compile(r"(?P<sid>[A-Z0-9]{3})_(?P<kind>[A-Z]+)(?P<number>\d\d)_")


class SapInstance(NamedTuple):
    """An instance that the cluster manages."""

    resource: ConfiguredResource
    sid: str
    kind: str  # "ASCS", "ERS", "HDB", "D", ...
    number: str

    @property
    def account(self) -> str:
        """The account of the system's administrator."""
        return f"{self.sid.lower()}adm"


class OuterColocation(NamedTuple):
    """A configured colocation, between the outermost groups or clones of its resources."""

    dependent: str
    primary: str
    score: int
    primary_role: Role
    source: Source | None


@per_cluster
def sap_instances(data: ClusterData) -> list[SapInstance]:
    """Return the instances of the agent SAPInstance."""
    instances = []
    for resource in resources_with_agent(data, "SAPInstance"):
        name = _INSTANCE_NAME.match(resource.parameters.get("InstanceName", ""))
        if name:
            instances.append(SapInstance(resource, **name.groupdict()))
    return instances


def hana_instances(data: ClusterData) -> list[SapInstance]:
    """Return the replicated databases."""
    return [
        SapInstance(resource, resource.parameters["SID"], DATABASE, resource.parameters.get("InstanceNumber", ""))
        for resource in resources_with_agent(data, *HANA_AGENTS)
        if "SID" in resource.parameters
    ]


def nodes_of(data: ClusterData, instance: SapInstance) -> list[str]:
    """Return the nodes that may run an instance, which a majority maker may not."""
    if placed := instances_of(data).get(instance.resource.id):
        return allowed_nodes(data, placed[0], MOVE_CONSTRAINT_PREFIXES)
    return full_nodes(data)


def file_on(data: ClusterData, node: str, name: str, folder: str) -> SapFile | None:
    """Return a node's file of this name, at any depth below a folder of that name."""
    files = reversed(system_of(data, node).sap_files)
    return next((file for file in files if file.path.endswith(f"/{name}") and f"/{folder}/" in file.path), None)


def profiles_of(data: ClusterData, instance: SapInstance) -> list[tuple[str, SapFile]]:
    """Return the profiles of an instance with a node that has each.  Equal copies count once."""
    profiles: dict[object, tuple[str, SapFile]] = {}
    for node in nodes_of(data, instance):
        for file in system_of(data, node).sap_files:
            content = (file.path, *((row.name, row.value) for row in file.settings))
            if _is_profile_of(instance, file.path.rpartition("/")[2]):
                profiles.setdefault(content, (node, file))
    return list(profiles.values())


def enqueue_version(data: ClusterData, ascs: SapInstance) -> str | None:
    """Return the version of the enqueue server that the profile starts."""
    programs = (row.value for _, profile in profiles_of(data, ascs) for row in profile.settings)
    return next(filter(None, map(_VERSION_BY_PROGRAM.get, programs)), None)


def _is_profile_of(instance: SapInstance, name: str) -> bool:
    parameters = instance.resource.parameters
    if configured := parameters.get("START_PROFILE", parameters.get("InstanceName")):
        return name == configured.rpartition("/")[2]
    return name.startswith(f"{instance.sid}_{instance.kind}{instance.number}")


@per_cluster
def outer_colocations(data: ClusterData) -> list[OuterColocation] | None:
    """Return the colocations as the scheduler reads them, with sets resolved; None without a whole CIB."""
    cib = latest_cib(data)
    if cib is None or not is_configuration_complete(data):
        return None
    sources = {constraint.id: constraint.source for constraint in constraints(data, "colocation")}
    resources = (inner for outer in cib.cluster.resources for inner in outer.walk())
    return [
        OuterColocation(
            dependent=outermost_resource(data, base_name(row.dependent.id)),
            primary=outermost_resource(data, base_name(row.primary.id)),
            score=row.score,
            primary_role=row.primary_role,
            source=sources.get(row.id),
        )
        for resource in resources
        for row in resource.this_with
        if row.explicit
    ]


def is_switched_on(resource: ConfiguredResource, parameter: str) -> bool:
    """Say whether the agent takes a parameter for true."""
    return is_true(resource.parameters.get(parameter, ""))
