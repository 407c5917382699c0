"""The probes of processes: one that holds a service's lock, and its own if that was signalled."""

import posixpath
import re
from collections.abc import Iterable, Iterator

from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import LONGEST_JOB
from ha_report.common.phrases import format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import system
from ha_report.diagnosis.messages.service_endings import signal_cause
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.evidence.voice import voice_of
from ha_report.history.nodes.lock_holders import held_locks
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.logs.lines.collected_sections import collected_sections
from ha_report.logs.lines.named_things import Error
from ha_report.results.step import Purpose, Step

_KILL = lazy_compile(r"(?:\S*/)?kill (?!-0 |-(?:SIG)?(?:CONT|HUP|USR\d) )")


def lock_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the processes that hold a lock on a file that a locking error names, or else that the service uses."""
    paths = [*message.paths for message in inquiry.messages if "lock" in message.words.lower()]
    is_proved = bool(paths) and inquiry.reports(Error.LOCKED)
    if not paths and inquiry.reports(Error.LOCKED):
        needs = needs_of(inquiry.data, inquiry.node, inquiry.resource).paths("names", "writes")
        paths = [*(need.path for need in needs), *inquiry.parameters.values()]
        paths = [path for path in paths if posixpath.dirname(path) not in ("/", "/var")]
    if not paths:
        return
    for lock in held_locks(inquiry.data, inquiry.node):
        if lock.path in paths or posixpath.dirname(lock.path) in paths:
            words = {"process": lock.program, "path": lock.path, "node": inquiry.node}
            fact = Phrase("{process} still held it on {node} when the files were collected.", **words)
            instruction = Phrase(
                "On {node}, let {process} finish, or stop it. Do not delete the lock while it runs:", **words
            )
            confidence = CERTAIN if is_proved else LIKELY
            yield Fault(
                confidence,
                lock.path,
                Phrase("{process} holds the lock on {path}", **words),
                (inquiry.fact(fact, lock.source),),
                inquiry.on_node(Step.by_hand(instruction, system.PROCESS.fill(pid=str(lock.pid)))),
            )


def signal_command_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the kill command that named a process of the service since its last good monitor."""
    trouble = inquiry.trouble
    if trouble.operation != "monitor" or trouble.period is None or inquiry.node != trouble.node:
        return
    for change in inquiry.evidence.commands:
        if not change.command or not _KILL.match(change.command):
            continue
        if source := line_with_own_pid(inquiry, filter(str.isdecimal, change.command.split()), trouble.period.end_us):
            words = {"user": change.user, "command": change.command, "resource": inquiry.resource}
            title = Phrase('{user} ran "{command}" against a process of {resource}', **words)
            sentence = Phrase("{change} at {time}.", change=change.sentence, time=format_time(change.time_us))
            step = Step(
                Phrase(
                    "Do not kill the processes of {resource} by hand. "
                    "Stop it through the cluster, or put it into maintenance first.",
                    **words,
                ),
                purpose=Purpose.PREVENT,
            )
            yield Fault(CERTAIN, change.command, title, (inquiry.fact(sentence, *change.sources[:1], source),), (step,))


def line_with_own_pid(inquiry: Inquiry, pids: Iterable[str], failed_us: int) -> Source | None:
    """Return a line that the service wrote under one of some process IDs, or that names one as its own."""
    voice = voice_of(inquiry.data, inquiry.trouble)
    if not (numbers := "|".join(pids)):
        return None
    pattern = re.compile(rf"\[(?:{numbers})\]: |(?:process|PID:?) (?:{numbers})\b")
    signal = signal_cause(inquiry.data, inquiry.trouble)
    if signal and signal.message and pattern.search(signal.message.words):
        return signal.message.source
    messages = inquiry.evidence.logged(TimeRange(failed_us - LONGEST_JOB, failed_us), pattern.search)
    source = next((message.source for message in messages if voice.wrote(message)), None)
    return source or _line_of_last_start(inquiry, voice.unit, pattern)


def _line_of_last_start(inquiry: Inquiry, unit: str | None, pattern: re.Pattern[str]) -> Source | None:
    """Return a matching line that a unit's processes wrote at its last start before the logs begin."""
    if unit is None:
        return None
    for line in collected_sections(inquiry.data, inquiry.node, "last_starts.txt").get(unit, ()):
        if pattern.search(line.text) and inquiry.data.fields_of(line.text).program != "systemd":
            return Source(line.file, line.line)
    return None
