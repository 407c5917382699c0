"""Checks that the cluster keeps SAP's locks when the central services (ASCS) move: their relation to the replicator (ERS)."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import constraints_on, name_and_parent_names, outermost_resource
from ha_report.cluster.model.configuration import ConfiguredResource, Constraint
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.advice import constraints_of, set_meta, set_parameter, show_resource
from ha_report.diagnosis.checks.cluster import (
    TWO_NODES,
    clone_of,
    is_configuration_complete,
    meta_of,
    needs_configuration,
    resources_with_agent,
)
from ha_report.diagnosis.checks.resources import stickiness_of
from ha_report.diagnosis.checks.sap_lookups import (
    CENTRAL_SERVICES,
    ENSA1,
    ENSA2,
    NO_SETTINGS,
    REPLICATOR,
    OuterColocation,
    SapInstance,
    enqueue_version,
    is_switched_on,
    nodes_of,
    outer_colocations,
    sap_instances,
)
from ha_report.diagnosis.checks.verdicts import NO_CIB, PASSED, Verdict, Verdicts, Violation, check
from ha_report.knowledge.checks import check_texts
from ha_report.placement.cib.values import INFINITY, milliseconds, score_of
from ha_report.results.check_result import CheckLevel

_STOPS = lazy_compile(r":stop\b|\bthen stop ")
_ONE_WAY = lazy_compile(r"(?i)symmetrical=(?:false|no|off|0)|non-symmetrical")


def _pairs(data: ClusterData) -> Iterator[tuple[SapInstance, SapInstance]]:
    """Yield each ASCS with its ERS.  If a system has several, only a constraint tells which belong together."""
    instances = [row for row in sap_instances(data) if clone_of(data, row.resource.id) is None]
    for ascs in instances:
        if ascs.kind not in CENTRAL_SERVICES:
            continue
        others = [
            row
            for row in instances
            if row.sid == ascs.sid and row.kind in (*CENTRAL_SERVICES, REPLICATOR) and row is not ascs
        ]
        named = {*row.resources for row in constraints_on(data, ascs.resource.id)}
        for ers in others:
            if ers.kind == REPLICATOR and (len(others) == 1 or named & name_and_parent_names(data, ers.resource.id)):
                yield ascs, ers


def _rule_to_follow_ers(data: ClusterData, ascs: SapInstance) -> Constraint | None:
    locations = constraints_on(data, ascs.resource.id, "location")
    return next((row for row in locations if f"runs_ers_{ascs.sid}" in row.text), None)


@check("ers-apart", needs_configuration)
def _check_ers_apart(data: ClusterData) -> Verdicts:
    for ascs, ers in _pairs(data):
        colocations = outer_colocations(data)
        if colocations is None:
            yield NO_CIB
        else:
            yield _separation(data, ascs, ers, colocations)


def _separation(data: ClusterData, ascs: SapInstance, ers: SapInstance, colocations: list[OuterColocation]) -> Verdict:
    server, replica = (outermost_resource(data, row.resource.id) for row in (ascs, ers))
    steps, nodes = [constraints_of(data, replica)], nodes_of(data, ascs)
    apart = next(
        (row for row in colocations if {row.dependent, row.primary} == {server, replica} and row.score < 0), None
    )
    if set(nodes).isdisjoint(nodes_of(data, ers)):
        return PASSED
    if apart is None:
        return Violation("none", [ascs.resource.source, ers.resource.source], steps, resource=server, ers=replica)
    must_meet = len(nodes) <= TWO_NODES or enqueue_version(data, ascs) == ENSA1
    if apart.score <= -INFINITY:
        if not must_meet:
            return PASSED
        kind = "never-together"
    elif apart.dependent == server:
        kind = "reversed"
    elif stickiness_of(data, replica) > -apart.score:
        kind = "weak"
    else:
        return PASSED
    return Violation(kind, [apart.source], steps, resource=server, ers=replica, score=apart.score)


@check("ers-order", needs_configuration)
def _check_ers_order(data: ClusterData) -> Verdicts:
    for ascs, ers in _pairs(data):
        server, replica = ascs.resource.id, ers.resource.id
        names = name_and_parent_names(data, replica)
        orders = [
            row
            for row in constraints_on(data, server, "order")
            if row.resources[-1] in names and _STOPS.search(row.text)
        ]
        if any(row.score in ("Optional", "0") and _ONE_WAY.search(row.text) for row in orders):
            yield PASSED
        elif orders:
            yield Violation("strict", [orders[0].source], resource=server, ers=replica)
        elif is_configuration_complete(data):
            yield Violation("none", [ascs.resource.source, ers.resource.source], resource=server, ers=replica)
        else:
            yield NO_CIB


@check("enqueue-version", needs_configuration)
def _check_enqueue_version(data: ClusterData) -> Verdicts:
    for ascs, _ in _pairs(data):
        version = enqueue_version(data, ascs)
        if not is_configuration_complete(data):
            yield NO_CIB
        elif version == ENSA1:
            yield from _first_version(data, ascs)
        elif version == ENSA2:
            yield from _second_version(data, ascs)
        else:
            yield NO_SETTINGS


def _first_version(data: ClusterData, ascs: SapInstance) -> Verdicts:
    resource = ascs.resource
    yield PASSED
    if _rule_to_follow_ers(data, ascs) is None:
        yield Violation("no-rule", [resource.source], resource=resource.id, sid=ascs.sid)
    threshold, source = meta_of(data, resource, "migration-threshold")
    if score_of(threshold) != 1:
        steps = set_meta(data, resource.id, "migration-threshold", "1")
        yield Violation("restarts", [source or resource.source], steps, resource=resource.id)
    advised = check_texts("sap_enqueue")["enqueue-version"].values["failure-timeout"]
    value, source = meta_of(data, resource, "failure-timeout")
    if milliseconds(value) > advised * 1000:  # the check "failures-expire" reports a missing one
        steps = set_meta(data, resource.id, "failure-timeout", str(advised))
        yield Violation("expiry", [source], steps, resource=resource.id, value=value, advised=advised)


def _second_version(data: ClusterData, ascs: SapInstance) -> Verdicts:
    resource = ascs.resource
    yield PASSED
    if rule := _rule_to_follow_ers(data, ascs):
        yield Violation(
            "leftover",
            [rule.source],
            [constraints_of(data, resource.id)],
            resource=resource.id,
            setting=f"runs_ers_{ascs.sid}",
        )
    if score_of(resource.meta.get("migration-threshold")) == 1:
        yield Violation(
            "leftover",
            [resource.source],
            [show_resource(data, resource.id)],
            resource=resource.id,
            setting="migration-threshold=1",
        )


@check("sap-parameters", needs_configuration)
def _check_parameters(data: ClusterData) -> Verdicts:
    for ascs, ers in _pairs(data):
        if not is_configuration_complete(data):
            yield NO_CIB
            return
        yield from _replicator_mark(data, ascs, ers)
        yield from _start_parameters(data, ascs.resource)
        yield from _start_parameters(data, ers.resource)
        name, advised = ascs.resource.id, check_texts("sap_enqueue")["sap-parameters"].values["stickiness"]
        value = stickiness_of(data, outermost_resource(data, name))
        if value < advised:
            steps = set_meta(data, name, "resource-stickiness", str(advised))
            yield Violation("stickiness", [ascs.resource.source], steps, resource=name, value=value, advised=advised)


def _replicator_mark(data: ClusterData, ascs: SapInstance, ers: SapInstance) -> Verdicts:
    version = enqueue_version(data, ascs)
    is_needed = version == ENSA1 or (version is None and _rule_to_follow_ers(data, ascs))
    level = CheckLevel.AT_RISK if is_needed else CheckLevel.ADVICE
    yield PASSED
    for resource, wanted in ((ers.resource, "true"), (ascs.resource, "false")):
        if is_switched_on(resource, "IS_ERS") != (wanted == "true"):
            steps = set_parameter(data, resource.id, "IS_ERS", wanted)
            yield Violation("is-ers", [resource.source], steps, at_most=level, resource=resource.id, advised=wanted)


def _start_parameters(data: ClusterData, resource: ConfiguredResource) -> Verdicts:
    if is_switched_on(resource, "AUTOMATIC_RECOVER"):
        steps = set_parameter(data, resource.id, "AUTOMATIC_RECOVER", "false")
        yield Violation("recover", [resource.parameter_sources.get("AUTOMATIC_RECOVER")], steps, resource=resource.id)
    for service in resources_with_agent(data, "SAPStartSrv"):
        is_simple_mount = service.parameters.get("InstanceName") == resource.parameters["InstanceName"]
        if is_simple_mount and not is_switched_on(resource, "MINIMAL_PROBE"):
            steps = set_parameter(data, resource.id, "MINIMAL_PROBE", "true")
            yield Violation("probe", [resource.source, service.source], steps, resource=resource.id)
