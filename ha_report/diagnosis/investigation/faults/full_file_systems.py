"""Investigates "no space" errors: which file system is full, what fills it, and what kept the service from emptying it."""

import posixpath
from collections.abc import Iterator

from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.diagnosis.investigation.faults.paths import no_space_fault
from ha_report.diagnosis.investigation.program_messages import MessageOrigin, ProgramMessage, messages_in
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.lookups import machine_facts
from ha_report.incident.lines.gathered_sections import gathered_sections
from ha_report.incident.lines.named_things import Error
from ha_report.incident.model.configuration import FileSystem
from ha_report.incident.model.core import Source
from ha_report.incident.nodes.node_lookups import mount_of
from ha_report.incident.nodes.node_paths import is_below
from ha_report.incident.time_tolerances import DISK_FULL_LOOK_BACK
from ha_report.incident.troubles.model import TimeRange
from ha_report.knowledge.confidence import CERTAIN, LIKELY, Confidence, rank_of
from ha_report.translation import Phrase

_FULL_PERCENT = 100
_NEARLY_FULL_PERCENT = 90  # percent: a program deletes the file that did not fit, and ext4 keeps some space for root
_FILE = lazy_compile(r"(?<![\w./-])[\w./-]{1,200}/[\w.-]+")
_USAGE = lazy_compile(r"(\d{1,15})\t(/.*)")
_FAILED_TASK = lazy_compile(r"(?i)\b((?:archiv|purg|rotat|prun|clean|upload|ship)[\w-]*(?: \w+)?) failed")


def space_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the full file systems of the paths in the messages, or else of those that the resource uses."""
    machines = (facts for node, facts in machine_facts(inquiry.incident) if node == inquiry.node)
    disks = [disk for facts in machines for disk in facts.file_systems]
    threshold = _NEARLY_FULL_PERCENT if inquiry.reports(Error.NO_SPACE) else _FULL_PERCENT
    full = [disk for disk in disks if disk.used_percent >= threshold and _is_writable(inquiry, disk)]
    for disk in sorted(full, key=lambda disk: -disk.used_percent):
        if (confidence := _confidence(inquiry, disk, disks)) is not None:
            yield _with_failed_cleanup_task(
                inquiry, _with_largest_directory(inquiry, disk, no_space_fault(inquiry, disk, confidence))
            )


def _is_writable(inquiry: Inquiry, disk: FileSystem) -> bool:
    mount = mount_of(inquiry.incident, inquiry.node, disk.mount)
    return mount is None or "ro" not in mount.options


def _confidence(inquiry: Inquiry, disk: FileSystem, disks: list[FileSystem]) -> Confidence | None:
    """Return how strongly a full file system is linked to the failure; None if the resource is not known to use it."""
    other_mounts = [other.mount for other in disks if not is_below(disk.mount, other.mount)]
    confidences = [
        confidence
        for confidence, text in inquiry.texts(Error.NO_SPACE)
        if any(is_below(path, disk.mount) and not is_below(path, *other_mounts) for path in text.paths)
    ]
    if any(Error.NO_SPACE in message.errors and not message.paths for message in inquiry.messages):
        if confidences:
            return CERTAIN
        if disk.used_percent >= _FULL_PERCENT:
            return LIKELY
        return None
    return min(confidences, key=rank_of, default=None)


def _with_largest_directory(inquiry: Inquiry, disk: FileSystem, fault: Fault) -> Fault:
    """Return a fault with the deepest directory that holds more than half of what is used."""
    heading = f"{'inodes' if disk.of_inodes else 'space'} {disk.mount}"
    lines = gathered_sections(inquiry.incident, inquiry.node, "culprits.txt").get(heading, [])
    sizes = [(int(match[1]), match[2], line) for line in lines if (match := _USAGE.fullmatch(line.text))]
    total = next((size for size, path, _ in sizes if path == disk.mount), 0)
    large = [entry for entry in sizes if entry[1] != disk.mount and 0 < total < 2 * entry[0]]
    if not large:
        return fault
    size, path, line = max(large, key=lambda entry: len(entry[1]))
    fact = Phrase("{path} holds {percent} % of what is stored there.", path=path, percent=str(100 * size // total))
    title = Phrase("{title}, mostly because of {path}", title=fault.title, path=path)
    return fault._replace(
        culprit=path, title=title, parts=(*fault.parts, inquiry.fact(fact, Source(line.file, line.line)))
    )


def _with_failed_cleanup_task(inquiry: Inquiry, fault: Fault) -> Fault:
    """Return a fault with the task that failed to move files out of the directory in which the service ran out of space."""
    failed_task = next(_failed_tasks(inquiry), None)
    if failed_task is None:
        return fault
    task, folder, line = failed_task
    words = {"task": task, "folder": folder, "node": inquiry.node, "mount": fault.culprit}
    fact = inquiry.fact(Phrase("Before that, it logged: {words}.", words=line.words), line.source)
    fix = (
        Phrase("On {node}, make its {task} work again. Do not delete files in {folder} by hand.", **words),
        Phrase("Enlarge the file system of {mount} on {node}, so that it can start and catch up.", **words),
    )
    title = Phrase("{mount} is full, after its {task} failed", **words)
    return fault._replace(title=title, parts=(*fault.parts, fact), fix=fix)


def _failed_tasks(inquiry: Inquiry) -> Iterator[tuple[str, str, ProgramMessage]]:
    texts = (message.words for message in inquiry.messages if Error.NO_SPACE in message.errors)
    folders = sorted({posixpath.dirname(path) for text in texts for path in _FILE.findall(text)})
    if not folders or (end_us := inquiry.trouble.time_us) is None:
        return
    for line in messages_in(
        inquiry.incident, inquiry.trouble, inquiry.node, TimeRange(end_us - DISK_FULL_LOOK_BACK, end_us)
    ):
        if (
            line.origin is MessageOrigin.SERVICE
            and "o space" not in line.words
            and (task := _FAILED_TASK.search(line.words))
        ):
            yield from ((task[1], folder, line) for folder in folders if f"{folder}/" in line.words)
