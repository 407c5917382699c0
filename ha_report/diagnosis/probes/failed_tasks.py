"""Traces a full file system back to the task that should have moved files out of it, and to what stopped that task."""

import posixpath
from collections.abc import Iterator

from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LONG_JOB
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.copies.lock_files import is_locked
from ha_report.copies.sources import source_for
from ha_report.diagnosis.cause import MessageOrigin, ProgramMessage
from ha_report.diagnosis.messages.program_messages import messages_in
from ha_report.diagnosis.probes.access import probe_access
from ha_report.diagnosis.probes.file_systems import space_faults
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry, per_inquiry
from ha_report.logs.lines.named_things import Error, Message
from ha_report.results.step import Step

ENLARGE_DISK = "enlarge-disk"  # the name of a step
_FILE = lazy_compile(r"(?<![\w./-])[\w./-]{1,200}/[\w.-]+")
_FAILED_TASK = lazy_compile(r"(?i)\b((?:archiv|purg|rotat|prun|clean|upload|ship)[\w-]*(?: \w+)?) failed")


def traced_space_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the full file systems, each with the task that failed before, if any."""
    for fault in space_faults(inquiry):
        failed_task = next(_failed_tasks(inquiry), None)
        yield _with_task(inquiry, fault, *failed_task) if failed_task else fault


def _with_task(inquiry: Inquiry, fault: Fault, task: str, folder: str, line: ProgramMessage) -> Fault:
    words = {"task": task, "folder": folder, "node": inquiry.node, "mount": fault.culprit}
    title = Phrase("{mount} is full, after its {task} failed", **words)
    parts = [*fault.parts, inquiry.fact(Phrase("Before that, it logged: {words}.", words=line.words), line.source)]
    fix = [Step(Phrase("On {node}, make its {task} work again. Do not delete files in {folder} by hand.", **words))]
    if denial := _denied_target(inquiry, line):
        title = Phrase("{title}, because {why}", title=title, why=denial.title)
        fault = fault._replace(culprit=denial.culprit, is_new=True)  # so it stands for that fault, too
        parts += denial.parts
        fix = [*denial.fix]
    copy = inquiry.data, inquiry.resource, inquiry.node
    gets_new_data = is_locked(*copy) and source_for(*copy)
    if not gets_new_data:
        sentence = Phrase("Enlarge the file system of {mount} on {node}, so that it can start and catch up.", **words)
        fix.append(Step(sentence).named(ENLARGE_DISK, inquiry.node))
    return fault._replace(title=title, parts=tuple(parts), fix=tuple(fix))


def _denied_target(inquiry: Inquiry, task: ProgramMessage) -> Fault | None:
    """Return the fault of a directory in which the task was denied a file, if the service still may not write there."""
    denials = (line for line in _earlier_lines(inquiry) if "Permission denied" in line.words)
    denied = {*Message(line.words).paths for line in denials}
    for path in sorted(denied.intersection(Message(task.words).paths)):
        fault = probe_access(inquiry, posixpath.dirname(path), "wx").fault
        if fault and inquiry.held_then(fault):
            return fault
    return None


def _failed_tasks(inquiry: Inquiry) -> Iterator[tuple[str, str, ProgramMessage]]:
    texts = (message.words for message in inquiry.messages if Error.NO_SPACE in message.errors)
    folders = sorted({posixpath.dirname(path) for text in texts for path in _FILE.findall(text)})
    for line in _earlier_lines(inquiry) if folders else ():
        if "o space" not in line.words and (task := _FAILED_TASK.search(line.words)):
            yield from ((task[1], folder, line) for folder in folders if f"{folder}/" in line.words)


@per_inquiry
def _earlier_lines(inquiry: Inquiry) -> list[ProgramMessage]:
    if (end_us := inquiry.trouble.time_us) is None:
        return []
    lines = messages_in(inquiry.data, inquiry.trouble, inquiry.node, TimeRange(end_us - LONG_JOB, end_us))
    return [line for line in lines if line.origin is MessageOrigin.SERVICE]
