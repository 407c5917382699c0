"""Checks of SAP HANA with system replication: its hook, takeover settings, timeouts, clones and address."""

from ha_report.cluster.cluster_data import Incident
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
def _check_hook(incident: Incident) -> Verdicts:
    for database in hana_instances(incident):
        nodes = nodes_of(incident, database)
        if not nodes:
            yield NO_SETTINGS
        for node in nodes:
            yield from _hook_on(incident, database, node)


def _hook_on(incident: Incident, database: SapInstance, node: str) -> Verdicts:
    name, account = database.resource.id, database.account
    settings = file_on(incident, node, "global.ini", database.sid)
    sudo_answers = [row for file in system_of(incident, node).sap_files for row in file.settings if row.name == account]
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
def _check_takeover_settings(incident: Incident) -> Verdicts:
    for database in hana_instances(incident):
        resource = database.resource
        yield from _takeover_preference(incident, resource)
        guide, name = check_texts("hana")["hana-takeover"].values, "DUPLICATE_PRIMARY_TIMEOUT"
        value = resource.parameters.get(name, "")
        if value.isdecimal() and score_of(value) < guide["shortest"]:
            steps = set_parameter(incident, resource.id, name, str(guide["advised"]))
            source = resource.parameter_sources.get(name)
            yield Violation("duplicate", [source], steps, resource=resource.id, value=value, **guide)
        if "AUTOMATED_REGISTER" not in resource.parameters and is_configuration_complete(incident):
            yield Violation("undecided", [resource.source], resource=resource.id)


def _takeover_preference(incident: Incident, resource: ConfiguredResource) -> Verdicts:
    name = "PREFER_SITE_TAKEOVER"
    value, sources = resource.parameters.get(name), [resource.parameter_sources.get(name)]
    steps = set_parameter(incident, resource.id, name, "true")
    if value is None or is_switched_on(resource, name):
        yield PASSED
    elif value.lower() == "never":
        yield Violation("never", sources, steps, resource=resource.id)
    elif _is_cost_optimised(incident):
        yield PASSED
    else:
        yield Violation("local", sources, steps, resource=resource.id, value=value)


def _is_cost_optimised(incident: Incident) -> bool:
    """Say whether the cluster also runs a database without replication, which a takeover would displace."""
    has_hana = any(instance.kind == DATABASE for instance in sap_instances(incident))
    return has_hana or bool(resources_with_agent(incident, "SAPDatabase"))


@check("hana-timeouts", needs_configuration)
def _check_timeouts(incident: Incident) -> Verdicts:
    for agent, seconds in check_texts("hana")["hana-timeouts"].values.items():
        for resource in resources_with_agent(incident, agent):
            yield from _timeouts_of(incident, resource, seconds)


def _timeouts_of(incident: Incident, resource: ConfiguredResource, seconds: dict[str, int]) -> Verdicts:
    if not is_configuration_complete(incident):
        yield NO_CIB
        return
    yield PASSED
    for name, advised in seconds.items():
        sources = {row.interval_ms or 0: row.source for row in resource.operations if row.name == name}
        if not sources and name != "monitor":
            sources = {0: resource.source}
        by_agent_ms = advised_ms(incident, resource, name)
        if by_agent_ms is not None and timeout_ms(incident, resource, name) < by_agent_ms:
            continue  # the check "advised-timeouts" reports it
        for interval_ms, source in sources.items():
            timeout = timeout_ms(incident, resource, name, interval_ms)
            if timeout < advised * 1000:
                steps = set_timeout(incident, resource.id, name, interval_ms // 1000, advised)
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
def _check_clones(incident: Incident) -> Verdicts:
    for database in hana_instances(incident):
        resource = database.resource
        if not is_configuration_complete(incident):
            yield NO_CIB
        elif is_promotable(incident, resource.id):
            yield from _clone_settings(incident, resource)
            yield from _topology_of(incident, database)
        else:
            yield Violation(
                "not-promotable", [resource.source], [show_resource(incident, resource.id)], resource=resource.id
            )


def _topology_of(incident: Incident, database: SapInstance) -> Verdicts:
    name, source = database.resource.id, database.resource.source
    for topology in resources_with_agent(incident, "SAPHanaTopology"):
        if topology.parameters.get("SID") == database.sid and clone_of(incident, topology.id):
            yield from _clone_settings(incident, topology)
            if not is_linked(incident, "order", name, topology.id):
                yield Violation("no-order", [topology.source, source], resource=name, first=topology.id)
            return
    yield Violation("no-topology", [source], resource=name)


def _clone_settings(incident: Incident, resource: ConfiguredResource) -> Verdicts:
    clone = clone_of(incident, resource.id) or resource
    steps = [show_resource(incident, clone.id)]
    yield PASSED
    if clone.meta.get("clone-max") == "1":
        yield Violation("single", [clone.source], steps, resource=clone.id)
    if score_of(clone.meta.get("clone-node-max")) > 1:
        yield Violation(
            "crowded", [clone.source], set_clone_meta(incident, clone.id, "clone-node-max", "1"), resource=clone.id
        )
    if not boolean(meta_of(incident, clone, "interleave")[0]):
        yield Violation(
            "interleave", [clone.source], set_meta(incident, clone.id, "interleave", "true"), resource=clone.id
        )


@check("hana-address", needs_configuration)
def _check_address(incident: Incident) -> Verdicts:
    for database in hana_instances(incident):
        colocations = outer_colocations(incident)
        if colocations is None:
            yield NO_CIB
            return
        clone = outermost_resource(incident, database.resource.id)
        together = [row for row in colocations if row.score > 0]
        for row in together:
            if row.dependent == clone and not _is_plain_clone(incident, row.primary):
                yield Violation(
                    "follows", [row.source], [constraints_of(incident, clone)], resource=clone, other=row.primary
                )
        yield from _addresses_of(incident, clone, [row for row in together if row.primary == clone])


def _is_plain_clone(incident: Incident, name: str) -> bool:
    resource = resource_of(incident, name)
    return resource is not None and resource.kind == "clone" and not is_promotable(incident, name)


def _addresses_of(incident: Incident, clone: str, followers: list[OuterColocation]) -> Verdicts:
    agents = check_texts("hana")["hana-address"].values["agents"]
    addresses = {resource.id: resource for resource in resources_with_agent(incident, *agents)}
    tied = [row for row in followers if addresses.keys() & primitives_in(incident, row.dependent)]
    with_primary = [row for row in tied if row.primary_role == Role.PROMOTED]
    steps = [constraints_of(incident, clone)]
    yield PASSED
    for row in with_primary:
        if row.score >= INFINITY:
            yield Violation("infinite", [row.source], steps, resource=row.dependent, other=clone)
    if with_primary:
        return
    for row in tied:
        yield Violation("untied", [row.source], steps, resource=row.dependent, other=clone)
    for name, source in {outermost_resource(incident, row.id): row.source for row in addresses.values()}.items():
        members = primitives_in(incident, name)
        is_placed = any(constraints_on(incident, member) for member in members)
        if not is_placed and addresses.keys() >= set(members):  # otherwise it may serve something else
            yield Violation("untied", [source], steps, resource=name, other=clone)
