"""The probe of file systems: one that is full, and what fills it; one that is mounted read-only or noexec, or not at all."""

from collections.abc import Iterator
from pathlib import PurePosixPath

from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.model.configuration import FileSystem
from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import Mount
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_lookups import mount_of
from ha_report.cluster.nodes.node_paths import has_fixed_content, is_below, provider_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.postgresql_layout import linked_directories
from ha_report.diagnosis.advice import repairs, set_parameter, system
from ha_report.diagnosis.probes.inquiry import NOT_KNOWN, Fault, Inquiry, ProbeResult, broken, sound
from ha_report.knowledge.confidence import CERTAIN, LIKELY, POSSIBLE, Confidence
from ha_report.logs.lines.collected_sections import collected_sections
from ha_report.logs.lines.named_things import Error
from ha_report.results.step import Step

_FULL_PERCENT = 100
NEARLY_FULL_PERCENT = 90  # percent: a program deletes the file that did not fit, and ext4 keeps some space for root
_USAGE = lazy_compile(r"(\d{1,15})\t(/.*)")


def probe_file_system(inquiry: Inquiry, path: str) -> ProbeResult:
    """Probe whether the file system of a path has space and inodes left."""
    disks = [disk for disk in disks_of(inquiry) if is_below(path, disk.mount)]
    disk = max(disks, key=lambda disk: (len(disk.mount), disk.used_percent), default=None)
    if disk is None:
        return NOT_KNOWN
    mount = mount_of(inquiry.data, inquiry.node, path)
    threshold = NEARLY_FULL_PERCENT if inquiry.reports(Error.NO_SPACE) else _FULL_PERCENT
    if disk.used_percent < threshold or (mount and "ro" in mount.options):  # images are always full
        return sound(disk.source)
    return broken(_no_space_fault(inquiry, disk))


def disks_of(inquiry: Inquiry) -> list[FileSystem]:
    """Return what df showed on the node."""
    return [*facts.file_systems for node, facts in machine_facts(inquiry.data) if node == inquiry.node]


def space_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the full file systems of the paths in the messages, or else of those that the resource uses."""
    disks = disks_of(inquiry)
    if all(disk.used_percent < NEARLY_FULL_PERCENT for disk in disks):
        return
    needs = needs_of(inquiry.data, inquiry.node, inquiry.resource)
    programs = {need.path for need in needs.paths("program")}  # a script begins its messages with its own path
    named = ((confidence, path) for confidence, text in inquiry.texts(Error.NO_SPACE) for path in text.paths)
    paths = [*_linked_directories(inquiry), *((confidence, path) for confidence, path in named if path not in programs)]
    written = {need.path for need in needs.paths("writes", "names", "made") if not has_fixed_content(need.path)}
    paths += [(POSSIBLE, path) for path in sorted(written - programs)]
    if any(Error.NO_SPACE in message.errors and programs.issuperset(message.paths) for message in inquiry.messages):
        full = {
            disk.mount
            for disk in disks
            if probe_file_system(inquiry, disk.mount).fault and disk.used_percent >= _FULL_PERCENT
        }
        paths = [(CERTAIN, path) for _, path in paths]
        if len(full) == 1:
            paths.append((LIKELY, full.pop()))
    for confidence, path in paths:
        if confidence == LIKELY and has_fixed_content(path) and not inquiry.reports(Error.NO_SPACE):
            continue  # it only reads that
        if fault := probe_file_system(inquiry, path).fault_with(confidence):
            disk = max((disk for disk in disks if disk.mount == fault.culprit), key=lambda disk: disk.used_percent)
            yield _with_largest_directory(inquiry, disk, fault._replace(is_new=path in written))


def _linked_directories(inquiry: Inquiry) -> Iterator[tuple[Confidence, str]]:
    """Yield the targets of the links in a data directory through which a message names a file, as in pg_wal/NAME."""
    links = linked_directories(inquiry.data, inquiry.resource, inquiry.node)
    for confidence, text in inquiry.texts(Error.NO_SPACE):
        yield from ((confidence, target) for name, target in links.items() if f"{name}/" in text.words)


def _with_largest_directory(inquiry: Inquiry, disk: FileSystem, fault: Fault) -> Fault:
    """Return a fault with the deepest directory that holds more than half of what is used."""
    heading = f"inodes {disk.mount}" if disk.of_inodes else f"space {disk.mount}"
    lines = collected_sections(inquiry.data, inquiry.node, "culprits.txt").get(heading, [])
    sizes = [(int(match[1]), match[2], line) for line in lines if (match := _USAGE.fullmatch(line.text))]
    total = next((size for size, path, _ in sizes if path == disk.mount), 0)
    large = [entry for entry in sizes if entry[1] != disk.mount and 0 < total < 2 * entry[0]]
    if not large:
        return fault
    size, path, line = max(large, key=lambda entry: len(entry[1]))
    fact = Phrase("{path} holds {percent} % of what is stored there.", path=path, percent=str(100 * size // total))
    return fault._replace(culprit=path, parts=(*fault.parts, inquiry.fact(fact, Source(line.file, line.line))))


def _no_space_fault(inquiry: Inquiry, disk: FileSystem) -> Fault:
    """Report that a file system has no space or no inodes left."""
    words = {"mount": disk.mount, "node": inquiry.node}
    if disk.of_inodes:
        title = Phrase("the file system {mount} has no inodes left", **words)
        fact = Phrase("df shows that {mount} has no inodes left on {node}.", **words)
        instruction = Phrase(
            "Delete unneeded files from {mount} on {node}, but never a database's transaction logs. This lists the directories with the most files:",
            **words,
        )
    else:
        title = Phrase("the file system {mount} is full", **words)
        fact = Phrase("df shows that {mount} is full on {node}.", **words)
        instruction = Phrase(
            "Free up space in {mount} on {node}, or enlarge it. Never delete a database's transaction logs. This lists what takes the most:",
            **words,
        )
    search = repairs.MOST_FILES if disk.of_inodes else repairs.LARGEST_FOLDERS
    show_free = system.FREE_INODES if disk.of_inodes else system.FREE_SPACE
    verify = (Step.run(Phrase("{mount} must be below 100 %:", **words), show_free),)
    fix = inquiry.on_node(Step.by_hand(instruction, search.fill(path=disk.mount)))
    return Fault(
        POSSIBLE,
        disk.mount,
        title,
        parts=(inquiry.fact(fact, disk.source),),
        fix=fix,
        verify=inquiry.on_node(*verify),
        kind="no-space",
    )


def noexec_mount_fault(inquiry: Inquiry, path: str) -> Fault | None:
    """Return a fault if a program is on a noexec file system, even one that the cluster has since unmounted."""
    data = inquiry.data
    provider, mount = provider_of(data, path, inquiry.resource), _real_mount(inquiry, path)
    options = provider.parameters.get("options", "").split(",") if provider else []
    if provider and "noexec" in options:
        directory, source = provider.parameters.get("directory", ""), provider.parameter_sources.get("options")
        others = ",".join(option for option in options if option != "noexec") or "defaults"
        instruction = Phrase("Remove noexec from the options of {resource}:", resource=provider.id)
        fix = (Step.run(instruction, *set_parameter(data, provider.id, "options", others)),)
    elif mount and "noexec" in mount.options and not provider:
        directory, source = mount.directory, mount.source
        words = {"path": path, "node": inquiry.node, "mount": directory}
        fix = (Step(Phrase("Move {path} to another file system, or mount {mount} on {node} without noexec.", **words)),)
    else:
        return None
    fact = Phrase(
        "{mount} is mounted noexec on {node}, so no program can be run from it.", mount=directory, node=inquiry.node
    )
    title = Phrase("{path} is on {mount}, which is mounted noexec", path=path, mount=directory)
    return Fault(POSSIBLE, path, title, (inquiry.fact(fact, source),), fix, kind="other-mount", is_new=True)


def read_only_mount_fault(inquiry: Inquiry, path: str) -> Fault | None:
    """Return a fault if a path is on a file system that is mounted read-only."""
    mount = _real_mount(inquiry, path)
    if mount is None or "ro" not in mount.options:
        return None
    words = {"mount": mount.directory, "node": inquiry.node}
    fact = inquiry.fact(Phrase("{mount} is mounted read-only on {node}.", **words), mount.source)
    step = Step(
        Phrase(
            "Make {mount} writable again on {node}. If a disk error made it read-only, check the file system first.",
            **words,
        )
    )
    title = Phrase("{mount} is mounted read-only", **words)
    return Fault(POSSIBLE, mount.directory, title, (fact,), (step,), kind="other-mount", is_new=True)


def _real_mount(inquiry: Inquiry, path: str) -> Mount | None:
    return mount_of(inquiry.data, inquiry.node, need_tests_on(inquiry.data, inquiry.node).real_path(path))


def probe_mount(inquiry: Inquiry, path: str) -> ProbeResult:
    """Probe whether the file systems that /etc/fstab has for a path are mounted."""
    facts = system_of(inquiry.data, inquiry.node)
    if not (path and facts.fstab and facts.mounts):
        return NOT_KNOWN
    mounted = {PurePosixPath(mount.directory) for mount in facts.mounts}
    enclosing = (mount for mount in facts.fstab if is_below(path, mount.directory) and "noauto" not in mount.options)
    missing = next((mount for mount in enclosing if PurePosixPath(mount.directory) not in mounted), None)
    if missing is None or provider_of(inquiry.data, path, inquiry.resource):
        return sound()
    words = {"path": path, "mount": missing.directory, "node": inquiry.node}
    fact = inquiry.fact(Phrase("/etc/fstab of {node} has {mount}, but it is not mounted.", **words), missing.source)
    title = Phrase("{path} is missing, because {mount} is not mounted", **words)
    step = Step(Phrase("Mount {mount} on {node}.", **words))
    return broken(Fault(POSSIBLE, missing.directory, title, (fact,), (step,), kind="no-path"))


def step_to_mount_as_on(inquiry: Inquiry, peer: str, mount: Mount) -> Step:
    """Return the step for a file system that only a peer has mounted."""
    words = {"mount": mount.directory, "device": mount.device, "peer": peer, "node": inquiry.node}
    return Step(
        Phrase(
            "{peer} has {device} mounted on {mount}; {node} has nothing mounted there. Give {node} that storage, but"
            " never mount an ordinary file system on two nodes at once.",
            **words,
        )
    )
