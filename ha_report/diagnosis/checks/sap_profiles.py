"""Checks of SAP's own settings: starts at boot, restarts of the enqueue server, the connector and the message server's port."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.node_system import SapFile, Setting
from ha_report.common.phrases import listed
from ha_report.diagnosis.advice import repairs, sap, system
from ha_report.diagnosis.checks.cluster import needs_configuration, system_facts_by_name
from ha_report.diagnosis.checks.sap_lookups import (
    CENTRAL_SERVICES,
    NO_SETTINGS,
    REPLICATOR,
    SapInstance,
    file_on,
    hana_instances,
    nodes_of,
    profiles_of,
    sap_instances,
)
from ha_report.diagnosis.checks.verdicts import PASSED, MissingInput, Verdicts, Violation, check

_CLUSTER_GROUP = "haclient"


def _enqueue_instances(data: ClusterData) -> list[SapInstance]:
    return [instance for instance in sap_instances(data) if instance.kind in (*CENTRAL_SERVICES, REPLICATOR)]


def _settings_in_effect(data: ClusterData, instance: SapInstance, node: str, profile: SapFile) -> dict[str, Setting]:
    settings = profile.settings
    if defaults := file_on(data, node, "DEFAULT.PFL", instance.sid):
        settings = (*defaults.settings, *settings)
    return {row.name: row for row in settings}


@check("sap-autostart", needs_configuration)
def _check_autostart(data: ClusterData) -> Verdicts:
    for instance in (*sap_instances(data), *hana_instances(data)):
        profiles = profiles_of(data, instance)
        yield PASSED if profiles else NO_SETTINGS
        for node, profile in profiles:
            setting = {row.name: row for row in profile.settings}.get("Autostart")
            if setting and setting.value == "1":
                steps = [sap.SETTING.fill(name=setting.name, path=profile.path).on(node)]
                yield Violation("profile", [setting.source], steps, resource=instance.resource.id, path=profile.path)
    for instance in _enqueue_instances(data):
        yield from _enabled_unit(data, instance)


def _enabled_unit(data: ClusterData, instance: SapInstance) -> Verdicts:
    name, sources = f"SAP{instance.sid}_{instance.number}.service", {}
    for node in nodes_of(data, instance):
        unit = system_facts_by_name(data, node, "unit_files").get(name)
        if unit and unit.state == "enabled":
            sources[node] = unit.source
    if sources:
        steps = [system.NOT_AT_BOOT.fill(unit=name).on(node) for node in sources]
        yield Violation(
            "unit", sources.values(), steps, resource=instance.resource.id, unit=name, nodes=listed(sources)
        )


@check("sap-enqueue-restart", needs_configuration)
def _check_enqueue_restart(data: ClusterData) -> Verdicts:
    instances = _enqueue_instances(data)
    replicated = {
        row.sid for row in instances if row.kind == REPLICATOR or "ERS_InstanceName" in row.resource.parameters
    }
    for instance in instances:
        if instance.sid not in replicated:
            continue
        kind = "replicator" if instance.kind == REPLICATOR else "restart"
        profiles = profiles_of(data, instance)
        yield PASSED if profiles else NO_SETTINGS
        for node, profile in profiles:
            for row in profile.settings:
                if row.name.startswith("Restart_Program"):
                    steps = [sap.SETTING.fill(name=row.name, path=profile.path).on(node)]
                    yield Violation(kind, [row.source], steps, resource=instance.resource.id, setting=row.name)


@check("sap-connector", needs_configuration)
def _check_connector(data: ClusterData) -> Verdicts:
    connected: dict[str, tuple[SapInstance, Setting]] = {}
    for instance in _enqueue_instances(data):
        profiles = profiles_of(data, instance)
        yield PASSED if profiles else NO_SETTINGS
        for node, profile in profiles:
            settings = _settings_in_effect(data, instance, node, profile)
            if "service/halib" in settings:
                connected.setdefault(instance.account, (instance, settings["service/halib"]))
            elif file_on(data, node, "DEFAULT.PFL", instance.sid):
                yield Violation(
                    "none", [profile.source], resource=instance.resource.id, path=profile.path, account=instance.account
                )
            else:
                yield NO_SETTINGS
    for instance, setting in connected.values():
        yield from _connector_group(data, instance, setting)


def _connector_group(data: ClusterData, instance: SapInstance, setting: Setting) -> Verdicts:
    for node in nodes_of(data, instance):
        account = system_facts_by_name(data, node, "accounts").get(instance.account)
        if account is None:
            yield MissingInput("accounts.txt")
        elif account.exists and _CLUSTER_GROUP not in account.groups:
            steps = [repairs.ADD_TO_GROUP.fill(group=_CLUSTER_GROUP, name=account.name).on(node)]
            yield Violation(
                "group",
                [account.source, setting.source],
                steps,
                resource=instance.resource.id,
                node=node,
                account=account.name,
            )


@check("sap-message-port", needs_configuration)
def _check_message_port(data: ClusterData) -> Verdicts:
    for instance in sap_instances(data):
        if instance.kind == "ASCS":
            yield from _port_on_each_node(data, instance)


def _port_on_each_node(data: ClusterData, instance: SapInstance) -> Verdicts:
    name, resource = f"sapms{instance.sid}", instance.resource.id
    for node, profile in profiles_of(data, instance):
        setting = _settings_in_effect(data, instance, node, profile).get("rdisp/msserv")
        if setting and setting.value.isdecimal():
            return
    ports, lacking = {}, {}
    for node in nodes_of(data, instance):
        services = file_on(data, node, "services", "etc")
        if services is None:
            yield NO_SETTINGS
        elif entry := next((row for row in services.settings if row.name == name), None):
            ports[node] = entry
        else:
            lacking[node] = services.source
    if not ports:  # a directory service may have it
        return
    other, known = next(iter(ports.items()))
    differing = lacking | {node: entry.source for node, entry in ports.items() if entry.value != known.value}
    yield PASSED
    for node, source in differing.items():
        steps = [sap.SETTING.fill(name=name, path="/etc/services").on(other)]
        yield Violation(
            "differs",
            [known.source, source],
            steps,
            resource=resource,
            node=node,
            other=other,
            name=name,
            port=known.value,
        )
