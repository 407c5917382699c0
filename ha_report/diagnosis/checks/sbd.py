"""Checks of SBD, with and without disks."""

import re
from collections import defaultdict

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.corosync import corosync_settings, has_quorum_device
from ha_report.cluster.config.lookups import (
    agent_type,
    fencing_option,
    machine_facts,
    properties_of,
    property_source,
)
from ha_report.cluster.model.configuration import ConfiguredResource, SbdHeader, SbdSetting, SbdSlot
from ha_report.cluster.nodes.fence_devices import fences_by_watchdog, fencing_is_off
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.advice import cluster_daemons, fence_devices, set_property
from ha_report.diagnosis.advice.fencing import set_fencing_timeout
from ha_report.diagnosis.checks.cluster import (
    TWO_NODES,
    corosync_number,
    corosync_source,
    devices,
    format_seconds,
    format_values_by_node,
    full_nodes,
    is_configuration_complete,
    node_count,
    resources_with_agent,
    system_facts_by_name,
)
from ha_report.diagnosis.checks.fencing import fencing_timeout_ms, timeout_setting
from ha_report.diagnosis.checks.verdicts import (
    NO_CIB,
    PASSED,
    MissingInput,
    UnmetCondition,
    Verdict,
    Verdicts,
    Violation,
    Words,
    check,
    failing_if,
)
from ha_report.knowledge.actions import Place
from ha_report.placement.cib.values import boolean, is_true, milliseconds, whole_number

_NO_SETTINGS, _NO_HEADER = MissingInput("sbd.env"), MissingInput("sbd.txt")
_DISK = lazy_compile(r"[^\s,;]+")
_UNSTABLE_DISK_NAME = lazy_compile(r"/dev/(?:(?:sd|vd|xvd|hd)[a-z]+\d*|nvme\d+n\d+(?:p\d+)?|dm-\d+)")
_DEFAULT_WATCHDOG_S = 5
_DEFAULT_SYNC_MS = 30_000  # corosync-qdevice(8)
_SYNC_MARGIN_S = 5


def _sbd_devices(data: ClusterData) -> list[ConfiguredResource]:
    return resources_with_agent(data, "external/sbd", "fence_sbd")


@per_cluster
def _settings(data: ClusterData) -> dict[str | None, dict[str, SbdSetting]]:
    """Return the variables of sbd on each node."""
    files = ((node, facts.sbd_settings) for node, facts in machine_facts(data))
    return {node: {row.name: row for row in rows} for node, rows in files if rows}


def _setting_by_node(data: ClusterData, name: str) -> dict[str | None, SbdSetting]:
    """Return an sbd variable by node, for the nodes that set it."""
    return {node: rows[name] for node, rows in _settings(data).items() if name in rows and rows[name].value}


def _needs_sbd(data: ClusterData) -> UnmetCondition:
    """Require that the cluster uses sbd. A settings file is not enough, since the package installs one."""
    if is_true(properties_of(data).get("have-watchdog")) or _sbd_devices(data):
        return None
    return [] if is_configuration_complete(data) else [NO_CIB]


def _needs_disks(data: ClusterData) -> UnmetCondition:
    return None if _has_disks(data) else []


def _has_disks(data: ClusterData) -> bool:
    return bool(_sbd_devices(data) or _setting_by_node(data, "SBD_DEVICE"))


def _settings_verdict(data: ClusterData) -> Verdict:
    return PASSED if _settings(data) else _NO_SETTINGS


def _headers(data: ClusterData) -> list[SbdHeader]:
    """Return the newest header of each disk."""
    return list({row.disk: row for _, facts in machine_facts(data) for row in facts.sbd_headers}.values())


@check("sbd-watchdog", _needs_sbd)
def _check_watchdog(data: ClusterData) -> Verdicts:
    yield _settings_verdict(data)
    watchdogs_by_node = {node: facts.watchdogs for node, facts in machine_facts(data) if facts.watchdogs}
    for node, setting in _setting_by_node(data, "SBD_WATCHDOG_DEV").items():
        path = None
        if node:
            path = system_facts_by_name(data, node, "paths").get(setting.value)
        is_numbered = re.fullmatch(r"/dev/watchdog\d+", setting.value)
        others = watchdogs_by_node.get(node, ()) if is_numbered else ()
        steps = [cluster_daemons.WATCHDOG_FILES.on(node)]
        if setting.value == "/dev/null":
            yield Violation("off", [setting.source], steps, node=node)
        elif (path and not path.exists) or (others and setting.value not in {row.name for row in others}):
            sources = [setting.source, *(row.source for row in others)]
            if path:
                sources.append(path.source)
            yield Violation("missing", sources, steps, node=node, device=setting.value)
    if boolean(properties_of(data).get("have-watchdog")) is False:
        yield Violation("not-seen", [property_source(data, "have-watchdog")], [fence_devices.SBD_SERVICE])


@check("sbd-msgwait", _needs_sbd, _needs_disks)
def _check_msgwait(data: ClusterData) -> Verdicts:
    yield PASSED if _headers(data) else _NO_HEADER
    for header in _headers(data):
        if header.msgwait_s < 2 * header.watchdog_s:
            steps = [fence_devices.SBD_HEADER.fill(sbd_device=header.disk).on(Place.ANY_NODE)]
            times: Words = {"msgwait": header.msgwait_s, "watchdog": header.watchdog_s, "least": 2 * header.watchdog_s}
            yield Violation("short", header.sources, steps, disk=header.disk, **times)


@check("sbd-fencing-timeout", _needs_sbd)
def _check_fencing_timeout(data: ClusterData) -> Verdicts:
    header = max(_headers(data), key=lambda row: row.msgwait_s, default=None)
    for device in _sbd_devices(data):
        yield _timeout_verdict(data, device, header) if header else _NO_HEADER


def _timeout_verdict(data: ClusterData, device: ConfiguredResource, header: SbdHeader) -> Verdict:
    name, _ = timeout_setting(data, device)
    timeout_ms, msgwait_ms = fencing_timeout_ms(data, device), header.msgwait_s * 1000
    if timeout_ms >= msgwait_ms * 6 // 5:
        return PASSED
    advised = f"{2 * header.msgwait_s}s"
    # external/sbd refuses once, and then raises the property itself: sbd_validate_timeout() in agent/sbd.in.
    has_no_fallback = agent_type(device.agent) == "fence_sbd" and len(devices(data)) == 1
    steps = set_fencing_timeout(data, device.id, advised)
    return Violation(
        "short",
        [device.parameter_sources.get(name) or property_source(data, name), header.sources[1]],
        steps,
        at_most=failing_if(timeout_ms < msgwait_ms and has_no_fallback and not fences_by_watchdog(data)),
        resource=device.id,
        setting=name,
        timeout=format_seconds(timeout_ms),
        msgwait=header.msgwait_s,
    )


@check("sbd-disk-names", _needs_sbd, _needs_disks)
def _check_disk_names(data: ClusterData) -> Verdicts:
    yield _settings_verdict(data)
    for setting in {row.value: row for row in _setting_by_node(data, "SBD_DEVICE").values()}.values():
        disks = _DISK.findall(setting.value)
        if unstable := [disk for disk in disks if _UNSTABLE_DISK_NAME.fullmatch(disk)]:
            yield Violation("unstable", [setting.source], [cluster_daemons.SBD_SETTINGS], disks=listed(unstable))
        if len(disks) > len([part for part in setting.value.split(";") if part.strip()]):
            yield Violation("separator", [setting.source], [cluster_daemons.SBD_SETTINGS])


@check("sbd-slots", _needs_sbd, _needs_disks)
def _check_slots(data: ClusterData) -> Verdicts:
    disks: dict[str | None, dict[str, SbdSlot]] = defaultdict(dict)
    for slot in (slot for _, facts in machine_facts(data) for slot in facts.sbd_slots):
        disks[slot.disk][slot.node.lower()] = slot
    yield PASSED if disks else _NO_HEADER
    for node in full_nodes(data):
        if lacking := [disk for disk, slots in disks.items() if node.lower() not in slots]:
            yield _missing_slot_violation(data, node, {disk: disks[disk] for disk in lacking}, len(disks))
        messages = (slots[node.lower()] for slots in disks.values() if node.lower() in slots)
        if uncleared_slots := [slot for slot in messages if slot.message not in ("clear", "test")]:
            steps = [fence_devices.CLEAR_SBD_SLOT.fill(sbd_device=slot.disk, target=node) for slot in uncleared_slots]
            yield Violation(
                "message",
                [slot.source for slot in uncleared_slots],
                steps,
                node=node,
                message=uncleared_slots[0].message,
            )


def _missing_slot_violation(
    data: ClusterData, node: str, lacking: dict[str | None, dict[str, SbdSlot]], listed_disks: int
) -> Violation:
    configured = max(
        (len(_DISK.findall(row.value)) for row in _setting_by_node(data, "SBD_DEVICE").values()), default=0
    )
    # A message must reach most disks, and a host map may give the slot another name.
    is_majority = None not in lacking and 2 * len(lacking) >= max(configured, listed_disks)
    has_no_fallback = all(row in _sbd_devices(data) and "pcmk_host_map" not in row.parameters for row in devices(data))
    return Violation(
        "missing",
        [slot.source for slots in lacking.values() for slot in slots.values()],
        [fence_devices.ALLOCATE_SBD_SLOT.fill(sbd_device=disk, target=node) for disk in lacking],
        at_most=failing_if(is_majority and has_no_fallback and not fences_by_watchdog(data)),
        node=node,
        disks=listed(filter(None, lacking)),
    )


@check("sbd-same-disks", _needs_sbd, _needs_disks)
def _check_same_disks(data: ClusterData) -> Verdicts:
    lists = {
        node or row.source.file: (row.value, row.source) for node, row in _setting_by_node(data, "SBD_DEVICE").items()
    }
    for device in _sbd_devices(data):
        for name in {"sbd_device", "devices"} & device.parameters.keys():
            lists[device.id] = device.parameters[name], device.parameter_sources[name]
    disks = {place: ";".join(sorted(_DISK.findall(value))) for place, (value, _) in lists.items()}
    if len(set(disks.values())) > 1:
        sources = [source for _, source in lists.values()]
        yield Violation("differ", sources, [cluster_daemons.SBD_SETTINGS], values=format_values_by_node(disks))
    elif without_disks := [node for node in _settings(data) if node and node not in lists]:
        sources = [next(iter(_settings(data)[node].values())).source for node in without_disks]
        yield Violation("unset", sources, [cluster_daemons.SBD_SETTINGS], nodes=listed(without_disks))
    else:
        yield PASSED if len(lists) > 1 else _NO_SETTINGS


@check("sbd-watches-pacemaker", _needs_sbd)
def _check_watches_pacemaker(data: ClusterData) -> Verdicts:
    yield _settings_verdict(data)
    for node, setting in _setting_by_node(data, "SBD_PACEMAKER").items():
        if not is_true(setting.value):
            yield Violation(
                "off", [setting.source], [cluster_daemons.SBD_SETTINGS.on(node)], node=node, value=setting.value
            )


def _watchdog_timeouts(data: ClusterData) -> list[tuple[int, SbdSetting | None]]:
    """Return the seconds of SBD_WATCHDOG_TIMEOUT on each node, with its line if it is set."""
    rows = (settings.get("SBD_WATCHDOG_TIMEOUT") for settings in _settings(data).values())
    return [(whole_number(row.value if row else None) or _DEFAULT_WATCHDOG_S, row) for row in rows]


@check("sbd-diskless-timeout", _needs_sbd)
def _check_diskless_timeout(data: ClusterData) -> Verdicts:
    name, value = fencing_option(data, "watchdog-timeout")
    is_derived = value is not None and value.startswith("-")  # Pacemaker then takes twice the watchdog's
    if _has_disks(data) or fencing_is_off(data) or (devices(data) and not fences_by_watchdog(data)):
        return
    if not _settings(data):
        yield _NO_SETTINGS
        return
    watchdog_s, setting = max(_watchdog_timeouts(data), key=lambda row: row[0])
    if is_derived or milliseconds(value) >= 2 * watchdog_s * 1000:
        yield PASSED
        return
    margin_ms = milliseconds(value) - watchdog_s * 1000
    if not milliseconds(value):
        kind = "unset"
    elif margin_ms < 0:
        kind = "short"
    elif margin_ms:
        kind = "tight"
    else:
        kind = "equal"
    setting_source = setting.source if setting else None
    yield Violation(
        kind,
        [property_source(data, name, "have-watchdog"), setting_source],
        set_property(data, name, f"{2 * watchdog_s}s"),
        at_most=failing_if(is_configuration_complete(data)),
        setting=name,
        timeout=format_seconds(milliseconds(value)),
        watchdog=watchdog_s,
    )


@check("sbd-diskless-quorum", _needs_sbd)
def _check_diskless_quorum(data: ClusterData) -> Verdicts:
    if _has_disks(data) or not fences_by_watchdog(data):
        return
    if not corosync_settings(data):
        yield MissingInput("corosync.conf")
    elif node_count(data) != TWO_NODES or has_quorum_device(data):
        yield PASSED
    elif not _settings(data):
        yield _NO_SETTINGS
    else:
        sources = [corosync_source(data, "quorum.two_node", "quorum.auto_tie_breaker", "quorum.provider")]
        yield Violation("two-nodes", [*sources, property_source(data, "have-watchdog")])


@check("sbd-quorum-device", _needs_sbd)
def _check_quorum_device(data: ClusterData) -> Verdicts:
    if _has_disks(data):
        return
    if not corosync_settings(data):
        yield MissingInput("corosync.conf")
    elif has_quorum_device(data) and not _settings(data):
        yield _NO_SETTINGS
    elif has_quorum_device(data):
        watchdog_s, setting = min(_watchdog_timeouts(data), key=lambda row: row[0])
        sync_ms = corosync_number(data, "quorum.device.sync_timeout") or _DEFAULT_SYNC_MS
        setting_source = setting.source if setting else None
        sources = [
            setting_source,
            corosync_source(data, "quorum.device.sync_timeout", "quorum.device.model"),
        ]
        times: Words = {
            "watchdog": watchdog_s,
            "sync": format_seconds(sync_ms),
            "least": sync_ms // 1000 + _SYNC_MARGIN_S,
        }
        if watchdog_s * 1000 > sync_ms:
            yield PASSED
        else:
            yield Violation("short", sources, [cluster_daemons.SBD_SETTINGS], **times)
