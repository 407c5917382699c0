"""Checks of SAP HANA with system replication: its hook, takeover settings, timeouts, clones and address."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import constraints_on, is_linked, outermost_resource
from ha_report.cluster.config.lookups import is_promotable, primitives_in, resource_of
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.nodes.node_system import system_of
from ha_report.diagnosis.advice import (
    constraints_of,
    sap,
    set_clone_meta,
    set_meta,
    set_parameter,
    set_timeout,
    show_resource,
)
from ha_report.diagnosis.checks.agent_metadata import advised_ms
from ha_report.diagnosis.checks.cluster import (
    clone_of,
    format_seconds,
    is_configuration_complete,
    meta_of,
    needs_configuration,
    resources_with_agent,
    timeout_ms,
)
from ha_report.diagnosis.checks.sap_lookups import (
    DATABASE,
    NO_SETTINGS,
    OuterColocation,
    SapInstance,
    file_on,
    hana_instances,
    is_switched_on,
    nodes_of,
    outer_colocations,
    sap_instances,
)
from ha_report.diagnosis.checks.verdicts import NO_CIB, PASSED, Verdicts, Violation, check
from ha_report.knowledge.checks import check_texts
from ha_report.placement.cib.values import INFINITY, boolean, score_of
from ha_report.placement.model import Role

_HOOKS = ("saphanasr", "sushanasr")  # the providers for several targets begin alike


@check("hana-hook", needs_configuration)
def _check_hook(data: ClusterData) -> Verdicts:
    for database in hana_instances(data):
        nodes = nodes_of(data, database)
        if not nodes:
            yield NO_SETTINGS
        for node in nodes:
            yield from _hook_on(data, database, node)


def _hook_on(data: ClusterData, database: SapInstance, node: str) -> Verdicts:
    name, account = database.resource.id, database.account
    settings = file_on(data, node, "global.ini", database.sid)
    sudo_answers = [row for file in system_of(data, node).sap_files for row in file.settings if row.name == account]
    if settings is None:
        yield NO_SETTINGS
    elif not any(row.value.lower().startswith(_HOOKS) for row in settings.settings):
        steps = [sap.PROVIDERS.fill(path=settings.path).on(node)]
        yield Violation("none", [settings.source], steps, resource=name, node=node)
    elif sudo_answers and sudo_answers[-1].value == "no":
        steps = [sap.HANA_RIGHTS.fill(sid=database.sid.lower()).on(node)]
        yield Violation("sudo", [sudo_answers[-1].source], steps, resource=name, node=node, account=account)
    else:
        yield PASSED


@check("hana-takeover", needs_configuration)
def _check_takeover_settings(data: ClusterData) -> Verdicts:
    for database in hana_instances(data):
        resource = database.resource
        yield from _takeover_preference(data, resource)
        guide, name = check_texts("hana")["hana-takeover"].values, "DUPLICATE_PRIMARY_TIMEOUT"
        value = resource.parameters.get(name, "")
        if value.isdecimal() and score_of(value) < guide["shortest"]:
            steps = set_parameter(data, resource.id, name, str(guide["advised"]))
            source = resource.parameter_sources.get(name)
            yield Violation("duplicate", [source], steps, resource=resource.id, value=value, **guide)
        if "AUTOMATED_REGISTER" not in resource.parameters and is_configuration_complete(data):
            yield Violation("undecided", [resource.source], resource=resource.id)


def _takeover_preference(data: ClusterData, resource: ConfiguredResource) -> Verdicts:
    name = "PREFER_SITE_TAKEOVER"
    value, sources = resource.parameters.get(name), [resource.parameter_sources.get(name)]
    steps = set_parameter(data, resource.id, name, "true")
    if is_switched_on(resource, name) or (value is None and not is_configuration_complete(data)):
        yield PASSED
    elif value and value.lower() == "never":
        yield Violation("never", sources, steps, resource=resource.id)
    elif _is_cost_optimised(data):
        yield PASSED
    elif value is None:  # the agents give it no default, whatever their meta-data says
        yield Violation("unset", [resource.source], steps, resource=resource.id)
    else:
        yield Violation("local", sources, steps, resource=resource.id, value=value)


def _is_cost_optimised(data: ClusterData) -> bool:
    """Say whether the cluster also runs a database without replication, which a takeover would displace."""
    has_hana = any(instance.kind == DATABASE for instance in sap_instances(data))
    return has_hana or bool(resources_with_agent(data, "SAPDatabase"))


@check("hana-timeouts", needs_configuration)
def _check_timeouts(data: ClusterData) -> Verdicts:
    for agent, seconds in check_texts("hana")["hana-timeouts"].values.items():
        for resource in resources_with_agent(data, agent):
            yield from _timeouts_of(data, resource, seconds)


def _timeouts_of(data: ClusterData, resource: ConfiguredResource, seconds: dict[str, int]) -> Verdicts:
    if not is_configuration_complete(data):
        yield NO_CIB
        return
    yield PASSED
    for name, advised in seconds.items():
        sources = {row.interval_ms or 0: row.source for row in resource.operations if row.name == name}
        if not sources and name != "monitor":
            sources = {0: resource.source}
        by_agent_ms = advised_ms(data, resource, name)
        if by_agent_ms is not None and timeout_ms(data, resource, name) < by_agent_ms:
            continue  # the check "advised-timeouts" reports it
        for interval_ms, source in sources.items():
            timeout = timeout_ms(data, resource, name, interval_ms)
            if timeout < advised * 1000:
                steps = set_timeout(data, resource.id, name, interval_ms // 1000, advised)
                yield Violation(
                    "short",
                    [source],
                    steps,
                    resource=resource.id,
                    operation=name,
                    timeout=format_seconds(timeout),
                    advised=advised,
                )


@check("hana-clones", needs_configuration)
def _check_clones(data: ClusterData) -> Verdicts:
    for database in hana_instances(data):
        resource = database.resource
        if not is_configuration_complete(data):
            yield NO_CIB
        elif is_promotable(data, resource.id):
            yield from _clone_settings(data, resource)
            yield from _topology_of(data, database)
        else:
            yield Violation(
                "not-promotable", [resource.source], [show_resource(data, resource.id)], resource=resource.id
            )


def _topology_of(data: ClusterData, database: SapInstance) -> Verdicts:
    name, source = database.resource.id, database.resource.source
    for topology in resources_with_agent(data, "SAPHanaTopology"):
        if topology.parameters.get("SID") == database.sid and clone_of(data, topology.id):
            yield from _clone_settings(data, topology)
            if not is_linked(data, "order", name, topology.id):
                yield Violation("no-order", [topology.source, source], resource=name, first=topology.id)
            return
    yield Violation("no-topology", [source], resource=name)


def _clone_settings(data: ClusterData, resource: ConfiguredResource) -> Verdicts:
    clone = clone_of(data, resource.id) or resource
    steps = [show_resource(data, clone.id)]
    yield PASSED
    if clone.meta.get("clone-max") == "1":
        yield Violation("single", [clone.source], steps, resource=clone.id)
    if score_of(clone.meta.get("clone-node-max")) > 1:
        yield Violation(
            "crowded", [clone.source], set_clone_meta(data, clone.id, "clone-node-max", "1"), resource=clone.id
        )
    if not boolean(meta_of(data, clone, "interleave")[0]):
        yield Violation("interleave", [clone.source], set_meta(data, clone.id, "interleave", "true"), resource=clone.id)


@check("hana-address", needs_configuration)
def _check_address(data: ClusterData) -> Verdicts:
    for database in hana_instances(data):
        colocations = outer_colocations(data)
        if colocations is None:
            yield NO_CIB
            return
        clone = outermost_resource(data, database.resource.id)
        together = [row for row in colocations if row.score > 0]
        for row in together:
            if row.dependent == clone and not _is_plain_clone(data, row.primary):
                yield Violation(
                    "follows", [row.source], [constraints_of(data, clone)], resource=clone, other=row.primary
                )
        yield from _addresses_of(data, clone, [row for row in together if row.primary == clone])


def _is_plain_clone(data: ClusterData, name: str) -> bool:
    resource = resource_of(data, name)
    return resource is not None and resource.kind == "clone" and not is_promotable(data, name)


def _addresses_of(data: ClusterData, clone: str, followers: list[OuterColocation]) -> Verdicts:
    agents = check_texts("hana")["hana-address"].values["agents"]
    addresses = {resource.id: resource for resource in resources_with_agent(data, *agents)}
    tied = [row for row in followers if addresses.keys() & primitives_in(data, row.dependent)]
    with_primary = [row for row in tied if row.primary_role == Role.PROMOTED]
    steps = [constraints_of(data, clone)]
    yield PASSED
    for row in with_primary:
        if row.score >= INFINITY:
            yield Violation("infinite", [row.source], steps, resource=row.dependent, other=clone)
    if with_primary:
        return
    for row in tied:
        yield Violation("untied", [row.source], steps, resource=row.dependent, other=clone)
    for name, source in {outermost_resource(data, row.id): row.source for row in addresses.values()}.items():
        members = primitives_in(data, name)
        is_placed = any(constraints_on(data, member) for member in members)
        if not is_placed and addresses.keys() >= set(members):  # otherwise it may serve something else
            yield Violation("untied", [source], steps, resource=name, other=clone)
