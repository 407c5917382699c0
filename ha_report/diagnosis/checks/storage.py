"""Checks of DRBD, of shared file systems, and of the replication of SAP HANA."""

import re

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import is_linked, outermost_resource
from ha_report.cluster.config.lookups import properties_of, property_source
from ha_report.cluster.model.configuration import ConfiguredResource, DrbdConnection
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Setting
from ha_report.cluster.nodes.drbd_status import (
    drbd_connections,
    drbd_statuses,
    has_differing_blocks,
    is_connected,
)
from ha_report.cluster.nodes.fence_devices import fencing_is_off
from ha_report.common.translation import Phrase
from ha_report.copies import hana_replication as hana
from ha_report.copies.asynchronous import drbd_options
from ha_report.copies.copy_sentences import witness_words
from ha_report.copies.drbd_health import DETACHED, is_paused, own_disk_state
from ha_report.copies.model import BROKEN, CopyState
from ha_report.copies.states import copies_at
from ha_report.diagnosis.advice import (
    add_colocation,
    add_order,
    sap,
    set_clone_meta,
    set_property,
    show_resource,
    storage,
    turn_on_fencing,
    watch_attributes,
)
from ha_report.diagnosis.checks.cluster import (
    TWO_NODES,
    clone_of,
    full_nodes,
    is_configuration_complete,
    meta_of,
    needs_configuration,
    resources_with_agent,
)
from ha_report.diagnosis.checks.verdicts import (
    NO_CIB,
    PASSED,
    MissingInput,
    Verdict,
    Verdicts,
    Violation,
    check,
    failing_if,
)
from ha_report.knowledge.actions import Place
from ha_report.knowledge.checks import check_texts
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.placement.cib.values import is_true, line_of, whole_number
from ha_report.placement.cib_at_time import latest_cib
from ha_report.results.step import Step

_CLUSTER_FILE_SYSTEMS = ("gfs2", "ocfs2")

_HANA = ("SAPHana", "SAPHanaController")


def _value(options: dict[str, Setting], name: str, default: str) -> str:
    return options[name].value if name in options else default


@check("drbd-fencing", needs_configuration)
def _check_drbd_fencing(data: ClusterData) -> Verdicts:
    for resource in resources_with_agent(data, "drbd"):
        if (drbd_config := drbd_options(data, resource)) is None:
            yield MissingInput("drbd.conf")
            continue
        options, source = drbd_config
        has_policy = _value(options, "fencing", "dont-care") != "dont-care"
        steps = [storage.DRBD_CONFIGURATION.fill(name=resource.parameters["drbd_resource"])]
        if _value(options, "quorum", "off") != "off" or (
            has_policy and {"fence-peer", "outdate-peer"} & options.keys()
        ):
            yield PASSED
        else:
            policy_source = options["fencing"].source if "fencing" in options else source
            sources = [policy_source]
            kind = "no-handler" if has_policy else "none"
            yield Violation(kind, sources, steps, resource=resource.id)


@check("drbd-protocol", needs_configuration)
def _check_drbd_protocol(data: ClusterData) -> Verdicts:
    for resource in resources_with_agent(data, "drbd"):
        if (drbd_config := drbd_options(data, resource)) is None:
            yield MissingInput("drbd.conf")
        elif (protocol := _value(drbd_config[0], "protocol", "C").upper()) == "C":
            yield PASSED
        else:
            steps = [storage.DRBD_CONFIGURATION.fill(name=resource.parameters["drbd_resource"])]
            yield Violation(
                "asynchronous", [drbd_config[0]["protocol"].source], steps, resource=resource.id, protocol=protocol
            )


@check("drbd-state", needs_configuration)
def _check_drbd_state(data: ClusterData) -> Verdicts:
    if not resources_with_agent(data, "drbd"):
        return
    yield PASSED if drbd_statuses(data) else MissingInput("drbd_info.txt")
    violations = {
        (node, connection.device): violation
        for node, connection in drbd_connections(data)
        if (violation := _drbd_violation(data, node, connection))
    }
    yield from violations.values()


def _drbd_violation(data: ClusterData, node: str | None, connection: DrbdConnection) -> Violation | None:
    steps = [storage.DRBD_CONNECTIONS.on(node), storage.DRBD_DISKS.on(node)]
    if connection.suspended:
        return Violation(
            "suspended", [connection.status_source or connection.source], steps, node=node, device=connection.device
        )
    if has_differing_blocks(connection) or is_paused(connection):
        return Violation("differs", [connection.source], steps, node=node, device=connection.device)
    if is_connected(connection) and connection.disk in ("UpToDate", "Diskless", None):
        return None
    if own_disk_state(connection) in (CopyState.STALE, CopyState.CATCHING_UP) and connection.disk not in DETACHED:
        # DRBD refuses to promote such a copy when it has no peer.  One that is being synchronized will recover.
        is_only_spare = (
            not is_connected(connection)
            and len(full_nodes(data)) == TWO_NODES
            and len(resources_with_agent(data, "drbd")) == 1
        )
        return Violation(
            "stale",
            [connection.source],
            steps,
            at_most=failing_if(is_only_spare),
            node=node,
            device=connection.device,
            disk=connection.disk,
        )
    if is_connected(connection):
        return None
    return Violation("apart", [connection.source], steps, node=node, device=connection.device, state=connection.state)


@check("drbd-clone", needs_configuration)
def _check_drbd_clone(data: ClusterData) -> Verdicts:
    for resource in resources_with_agent(data, "drbd"):
        clone = clone_of(data, resource.id)
        if clone is None or not is_configuration_complete(data):
            if not is_configuration_complete(data):
                yield NO_CIB
            continue
        yield PASSED
        is_waived = is_true(resource.parameters.get("ignore_missing_notifications"))
        if not is_waived and not is_true(meta_of(data, resource, "notify")[0]):
            yield Violation(
                "notify", [clone.source], set_clone_meta(data, resource.id, "notify", "true"), resource=clone.id
            )
        for name in ("clone-node-max", "promoted-node-max", "master-node-max"):
            if (whole_number(clone.meta.get(name)) or 1) > 1:
                steps = set_clone_meta(data, resource.id, name, "1")
                yield Violation(
                    "instances", [clone.source], steps, resource=clone.id, setting=f"{name}={clone.meta[name]}"
                )


def _cluster_file_systems(data: ClusterData) -> list[ConfiguredResource]:
    file_systems = resources_with_agent(data, "Filesystem")
    return [resource for resource in file_systems if resource.parameters.get("fstype") in _CLUSTER_FILE_SYSTEMS]


@check("freeze-without-quorum", needs_configuration)
def _check_freeze_without_quorum(data: ClusterData) -> Verdicts:
    policy = properties_of(data).get("no-quorum-policy", "stop")
    for resource in _cluster_file_systems(data)[:1]:
        if policy in ("stop", "demote") and is_configuration_complete(data):
            sources = [property_source(data, "no-quorum-policy"), resource.parameter_sources.get("fstype")]
            steps = set_property(data, "no-quorum-policy", "freeze")
            yield Violation(
                "stops", sources, steps, resource=resource.id, policy=policy, type=resource.parameters["fstype"]
            )
        else:
            yield PASSED if is_configuration_complete(data) else NO_CIB


@check("lock-manager", needs_configuration)
def _check_lock_manager(data: ClusterData) -> Verdicts:
    managers = resources_with_agent(data, "controld", "dlm", "dlm.service")  # the agent, or the unit
    for resource in _cluster_file_systems(data):
        if not is_configuration_complete(data):
            yield NO_CIB
        elif managers:
            yield _lock_manager_verdict(data, resource, managers[0])
        elif resource.parameters["fstype"] == "gfs2" and data.cluster.stack != "cman":  # OCFS2 has one of its own
            yield Violation("none", [resource.source], resource=resource.id)
    if managers and fencing_is_off(data):
        sources = [property_source(data, "fencing-enabled", "stonith-enabled"), managers[0].source]
        yield Violation("no-fencing", sources, turn_on_fencing(data), resource=managers[0].id)


def _lock_manager_verdict(data: ClusterData, resource: ConfiguredResource, manager: ConfiguredResource) -> Verdict:
    first, then = outermost_resource(data, manager.id), outermost_resource(data, resource.id)
    if clone_of(data, manager.id) is None:
        return Violation("no-clone", [manager.source], resource=manager.id)
    steps = () if is_linked(data, "order", then, first) else add_order(data, first, then)
    if not is_linked(data, "colocation", then, first):
        steps += add_colocation(data, then, first)
    if steps:
        return Violation("unbound", [resource.source, manager.source], steps, resource=then, first=first)
    return PASSED


@check("cloned-file-system", needs_configuration)
def _check_cloned_file_system(data: ClusterData) -> Verdicts:
    for resource in resources_with_agent(data, "Filesystem"):
        clone, kind = clone_of(data, resource.id), resource.parameters.get("fstype")
        if clone is None:
            continue
        types = check_texts("storage")["cloned-file-system"].values
        is_read_only = "ro" in resource.parameters.get("options", "").split(",") and kind not in types["local"]
        if not kind or kind in types["shared"] or is_read_only or clone.kind == "bundle":
            yield PASSED
            continue
        is_forced = is_true(resource.parameters.get("force_clones"))
        is_refused = kind in (*types["local"], *types["writable"])  # newer agents know more shared types
        sources, steps = [resource.parameter_sources.get("fstype"), clone.source], [show_resource(data, clone.id)]
        level = failing_if(is_refused)
        outcome = "forced" if is_forced else "refused"
        yield Violation(outcome, sources, steps, at_most=level, resource=resource.id, type=kind)


@check("hana-in-sync", needs_configuration)
def _check_hana_replication(data: ClusterData) -> Verdicts:
    for resource in resources_with_agent(data, *_HANA):
        yield _hana_verdict(data, resource.id, resource.parameters.get("SID", "").lower())


def _hana_verdict(data: ClusterData, resource: str, sid: str) -> Verdict:
    database, copies = hana.HanaDatabase(sid, resource), copies_at(data, resource)
    steps = [sap.HANA_REPLICATION.fill(sid=sid).on(Place.UNKNOWN)]
    verify = [Step.run(Phrase("The secondary must have the state SOK:"), watch_attributes(data))]
    if disputed := next((copy for copy in copies if copy.is_disputed and not copy.counts_as_broken), None):
        sources, state = [*disputed.sources, _sfail_line(data, sid)], witness_words(disputed)
        return Violation("disputed", sources, steps, resource=resource, node=disputed.node, state=state)
    readings = [*(each for copy in copies for each in copy.readings), *hana.readings_without_node(data, database)]
    broken = [reading.source for reading in readings if reading.state in BROKEN]
    is_any_in_sync = any(reading.state is CopyState.IN_SYNC for reading in readings)
    if broken or hana.lacks_secondary(hana.sites_at(data, database)):
        level = failing_if(not is_any_in_sync)  # else the hook and the agent disagree, or there is a third site
        source = _sfail_line(data, sid) or next(iter(broken), None)
        return Violation("failed", [source], steps, at_most=level, verify=verify, resource=resource)
    modes = _hana_attributes(data, re.compile(rf"hana_{re.escape(sid)}_(?:(?:glob_)?srmode|site_srMode_.+)"))
    if "async" in modes and not {"sync", "syncmem"} & modes.keys():
        return Violation("asynchronous", [modes["async"]], steps, resource=resource)
    return PASSED if is_any_in_sync else MissingInput("crm_mon.txt")


def _sfail_line(data: ClusterData, sid: str) -> Source | None:
    return _hana_attributes(data, re.compile(rf"hana_{re.escape(sid)}_.+")).get("SFAIL")


def _hana_attributes(data: ClusterData, names: re.Pattern[str]) -> dict[str, Source | None]:
    """Map the values of the matching node attributes and cluster properties to their source lines."""
    sources_by_value = {
        value: property_source(data, name) for name, value in properties_of(data).items() if names.fullmatch(name)
    }
    for node, attributes in data.attributes.items():
        for name in filter(names.fullmatch, attributes):
            sources_by_value.setdefault(attributes[name].strip(), _attribute_line(data, node, name))
    return sources_by_value


def _attribute_line(data: ClusterData, node: str, name: str) -> Source | None:
    value, cib = data.attributes[node][name].strip(), latest_cib(data)
    in_cib = cib.cluster.node(node) if cib else None
    if cib and in_cib and in_cib.attributes.get(name) == value:
        return cib.source(line_of(in_cib.attributes[name]))
    return next((Source(line.file, line.line) for line in status_line_of(data, "", name, value)), None)
