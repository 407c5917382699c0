"""Traces a disk error up the storage stack, through LVM and DRBD, to the file system that a resource uses.

Sources: block/blk-core.c, fs/ext4/super.c, fs/xfs/xfs_fsops.c and drivers/block/drbd of Linux; lsblk(8), pvs(8),
xfs_repair(8).
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import linked_resources
from ha_report.cluster.config.lookups import agent_type, resource_of
from ha_report.cluster.event_lookups import END_OF_TIME, between
from ha_report.cluster.model.configuration import ConfiguredResource
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.nodes.node_paths import provider_of
from ha_report.cluster.time_tolerances import HANG_NOTICED
from ha_report.common.phrases import format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repair_file_system, storage, system
from ha_report.diagnosis.advice.resources import restart
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.lines.named_things import Error
from ha_report.results.finding_wording import Part
from ha_report.results.step import Step

_FILE_SYSTEM_MESSAGE = lazy_compile(r"(?:EXT[234]-fs|XFS) \(([^)]+)\)")
_IO_ERROR = lazy_compile(r"(?i)input/output error|\bI/O error|\bEIO\b|structure needs cleaning")
_LSBLK = lazy_compile(r"([ |`│├└─-]*)(\w[\w.+-]*) +\d+:(\d+) +[01] +\S+ +[01] +(\w+)")
_PVS = lazy_compile(r" +/dev/(?:mapper/)?(\S+) +(\S+) +lvm2 ")
_DRBD = lazy_compile(r'\b(device|disk)\s+"?(?:/dev/(?:mapper/)?|minor\s+)([\w/.+-]+)"?[^;]*;')
_RESOURCE = lazy_compile(r'\s*resource\s+"?([\w.-]+)')
_THREAD = lazy_compile(r"jbd2/(.+)-\d+|xfs[a-z-]+/(.+)")
_MAX_LINES = 2000
_DEVICE_MAPPER = ("lvm", "mpath", "crypt", "dm")


class Layer(NamedTuple):
    """A device on top of another, or another name of it."""

    upper: str
    lower: str
    source: Source


def storage_faults(inquiry: Inquiry, storage_events: list[Event]) -> Iterator[Fault]:
    """Report the file system of the resource, if the kernel had reported trouble with it or with a device below it."""
    trouble = inquiry.trouble
    if trouble.period is None:
        return
    begin_us = min(inquiry.last_good_start_us or trouble.period.begin_us - HANG_NOTICED, trouble.period.begin_us)
    events = between(storage_events, begin_us, trouble.period.end_us + SECOND)
    node_events = [event for event in events if event.writer == inquiry.node]
    errors = [event for event in node_events if event.kind == "disk-error"]
    if not node_events:
        return
    for resource in _file_systems(inquiry):
        stack = _device_stack(inquiry.data, inquiry.node, resource.parameters.get("device", ""))
        if len(stack) == 1 and (volume := _unnamed_volume(inquiry, resource, errors)):
            stack[volume] = None
        ends = (event for event in errors if event.value != _file_system_of(event))  # the others are of its device
        file_system_error = next((event for event in ends if _file_system_of(event) in stack), None)
        disk_error = next((event for event in errors if _disk_of(event, stack)), None)
        if file_system_error or disk_error:
            yield _disk_error_fault(inquiry, resource, stack, disk_error, file_system_error)
        if trouble.timed_out:
            yield from _hung_io_faults(inquiry, resource, stack, node_events)


def _unnamed_volume(inquiry: Inquiry, resource: ConfiguredResource, errors: list[Event]) -> str | None:
    """Return the only mapped volume that failed, if no file has its name and the service got I/O errors there."""
    failed = {name for name in map(_file_system_of, errors) if name and name.startswith("dm-")}
    paths = (path for message in inquiry.messages if _IO_ERROR.search(message.words) for path in message.paths)
    is_mapped = "/" in resource.parameters.get("device", "").removeprefix("/dev/")
    is_affected = any(provider_of(inquiry.data, path, None) == resource for path in paths)
    return failed.pop() if is_mapped and is_affected and len(failed) == 1 else None


def _hung_io_faults(
    inquiry: Inquiry, resource: ConfiguredResource, stack: dict[str, Source | None], events: list[Event]
) -> Iterator[Fault]:
    """Report that DRBD had suspended the I/O of a file system.  A blocked thread of the kernel proves it."""
    states = [
        event
        for event in events
        if event.kind == "drbd-suspended" and {event.reason, f"drbd {event.reason}"} & stack.keys()
    ]
    suspended = [event for event in states[-1:] if event.value not in ("0", "no")]
    failed_us = inquiry.failed_us
    recent = events if failed_us is None else between(events, failed_us - HANG_NOTICED, END_OF_TIME)
    tasks = (event for event in recent if event.kind == "task-blocked")
    blocked = [
        event for event in tasks if (match := _THREAD.fullmatch(event.reason_text)) and (match[1] or match[2]) in stack
    ]
    if not suspended:
        return
    words = {"device": resource.parameters.get("device", ""), "node": inquiry.node}
    title = Phrase("DRBD had suspended the I/O to {device}", **words)
    instruction = Phrase(
        "DRBD does that on request (drbdadm suspend-io), or until it has quorum or its peer is fenced. Check its state on {node}:",
        **words,
    )
    fix = inquiry.on_node(Step.run(instruction, storage.DRBD_STATE))
    parts = [_kernel_message_part(inquiry, event) for event in (*suspended, *blocked[:1])]
    parts.append(
        inquiry.fact(Phrase("A process that waits for I/O cannot be killed, so a longer timeout does not help."))
    )
    confidence = CERTAIN if blocked or resource.id == inquiry.resource else LIKELY
    yield Fault(confidence, words["device"], title, tuple(parts), fix, kind="storage")


def _kernel_message_part(inquiry: Inquiry, event: Event) -> Part:
    sentence = Phrase(
        "At {time} the kernel logged: {words}.", time=format_time(event.time_us), words=event.text.rstrip(". ")
    )
    return inquiry.fact(sentence, Source(event.file, event.line))


def _file_systems(inquiry: Inquiry) -> list[ConfiguredResource]:
    """Return the relevant Filesystem resources: the failed one, those with a mentioned path, and those ordered before it."""
    data = inquiry.data
    paths = (path for message in (*inquiry.messages, *inquiry.context) for path in message.paths)
    resources = [resource_of(data, inquiry.resource), *(provider_of(data, path, None) for path in paths)]
    resources += [resource_of(data, name) for name in linked_resources(data, "order", inquiry.resource)]
    return list(
        {
            resource.id: resource for resource in resources if resource and agent_type(resource.agent) == "Filesystem"
        }.values()
    )


def _file_system_of(event: Event) -> str | None:
    match = _FILE_SYSTEM_MESSAGE.search(event.text)
    return match[1] if match else None


def _disk_of(event: Event, stack: dict[str, Source | None]) -> str | None:
    """Return the device of an I/O error, if that device or one of its partitions is in `stack`."""
    disk = event.value_text
    if not any(re.fullmatch(rf"{re.escape(disk)}(?:(?<=\d)p\d+|(?<!\d)\d+)?", name) for name in stack):
        return None
    return disk


def _device_stack(data: ClusterData, node: str, device: str) -> dict[str, Source | None]:
    """Return the names of a device and of all below it, each with the line that shows it there."""
    devices: dict[str, Source | None] = {_kernel_name(device.removeprefix("/dev/").removeprefix("mapper/")): None}
    pending = [*devices]
    while pending:
        name = pending.pop()
        group = re.split(r"(?<!-)-(?!-)", name)[0].replace("--", "-") + "/"
        for layer in _layers(data, node):
            if layer.upper in (name, group) and layer.lower not in devices:
                devices[layer.lower] = layer.source
                pending.append(layer.lower)
    return devices


def _kernel_name(name: str) -> str:
    """Return the name that device-mapper has for "vg/lv"."""
    if name.count("/") == 1:
        return "-".join(part.replace("-", "--") for part in name.split("/"))
    return name


@per_cluster
def _layers(data: ClusterData, node: str) -> list[Layer]:
    """Return the storage layers that lsblk, pvs and drbd.conf show.

    lsblk omits inactive volumes, so each volume group is also a layer, named "group/".
    """
    layers: list[Layer] = []
    lsblk_parents: list[tuple[int, str]] = []
    drbd: dict[str, str] = {}
    resource = "drbd"
    files = (entry.path for entry in data.inputs if entry.node == node)
    for file in (path for path in files if path.endswith(("/disks.txt", "/drbd.conf", "/lsblk"))):
        for line in data.quotes.line_range(file, 1, _MAX_LINES):
            source = Source(line.file, line.line)
            if match := _LSBLK.match(line.text):
                lsblk_parents = [
                    *(entry for entry in lsblk_parents if entry[0] < len(match[1])),
                    (len(match[1]), match[2]),
                ]
                layers += [Layer(match[2], lower, source) for _, lower in lsblk_parents[-2:-1]]
                if match[4] in _DEVICE_MAPPER:
                    layers.append(Layer(match[2], f"dm-{match[3]}", source))
            elif match := _PVS.match(line.text):
                layers.append(Layer(f"{match[2]}/", match[1], source))
            elif match := _RESOURCE.match(line.text):
                resource = f"drbd {match[1]}"
            for key, name in _DRBD.findall(line.text.partition("#")[0]):
                drbd[key] = f"drbd{name}" if name.isdecimal() else _kernel_name(name)
                if drbd.keys() == {"device", "disk"}:
                    device = drbd.pop("device")
                    layers += [Layer(device, drbd.pop("disk"), source), Layer(device, resource, source)]
    return layers


def _xfs_steps(inquiry: Inquiry, resource: str, device: str) -> Iterator[Step]:
    """Yield the steps after a shutdown of XFS.  Its fsck does nothing, and xfs_repair needs a log that a mount has replayed."""
    words = {"resource": resource, "device": device}
    yield Step.caution(
        Phrase(
            "XFS replays its log when {resource} next starts. Do not run xfs_repair -L on {device} before that: it discards the log.",
            **words,
        )
    )
    if inquiry.node in present_state(inquiry.data).location(resource).running:
        yield Step.run(
            Phrase(
                "Unless {resource} has been mounted again since, restart it. This interrupts whatever depends on it:",
                **words,
            ),
            *restart(inquiry.data, resource, inquiry.node),
        )


def _disk_error_fault(
    inquiry: Inquiry,
    resource: ConfiguredResource,
    stack: dict[str, Source | None],
    disk_error: Event | None,
    file_system_error: Event | None,
) -> Fault:
    device, folder = resource.parameters.get("device", ""), resource.parameters.get("directory", "")
    disk = disk_error.value if disk_error else None
    words = {"disk": disk, "folder": folder, "node": inquiry.node, "device": device, "provider": resource.id}
    is_read_only = file_system_error is not None and "read-only" in file_system_error.text
    state = Phrase("{folder} went read-only", **words) if is_read_only else Phrase("{folder} was shut down", **words)
    if file_system_error and disk_error:
        title = Phrase("the file system {state} after I/O errors on {disk}", state=state, **words)
    elif file_system_error:
        title = Phrase("the file system {state}", state=state)
    else:
        title = Phrase("the disk {disk} below {folder} had I/O errors", **words)
    parts = [_kernel_message_part(inquiry, event) for event in (disk_error, file_system_error) if event]
    mounts = Phrase("{provider} mounts {device} on {folder}.", **words)
    if disk and disk != device.removeprefix("/dev/"):
        mounts = Phrase("{provider} mounts {device} on {folder}, and {device} lies on {disk}.", **words)
    parts.append(inquiry.fact(mounts, resource.source, *stack.values()))
    check = Phrase("Repair or replace {disk} on {node}, or the paths to it, first. Check their state:", **words)
    fix = inquiry.on_node(Step.by_hand(check, system.DISKS, system.DISK_PATHS)) if disk else ()
    if file_system_error and inquiry.trouble.lasts is not False and inquiry.trouble.operation != "stop":
        is_xfs = "XFS (" in file_system_error.text
        fix += tuple(
            _xfs_steps(inquiry, resource.id, device)
            if is_xfs
            else repair_file_system(inquiry.data, resource.id, inquiry.node, device)
        )
    is_reported = inquiry.reports(Error.READ_ONLY) or any(
        _IO_ERROR.search(message.words) for message in inquiry.messages
    )
    is_sure = is_reported or (file_system_error is not None and resource.id == inquiry.resource)
    # multipath and DRBD hide the errors of one path or disk.
    if is_sure:
        confidence = CERTAIN
    elif file_system_error:
        confidence = LIKELY
    else:
        confidence = POSSIBLE
    return Fault(confidence, disk or device, title, tuple(parts), fix, kind="storage")
