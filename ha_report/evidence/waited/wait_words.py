"""Says what a recorded process waited for, without knowing any program."""

from itertools import pairwise

from ha_report.common.phrases import alternatives
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.evidence.waited.slow_runs import LastingWait, Look, kind_of
from ha_report.logs.reader.recorder_lines import RecorderLine

_TITLE = lazy_compile(r"([\w.-]+): ")
_SHARED_UNITS = ("pacemaker", "corosync", "cron", "ssh", "user@")  # they say nothing of who a process is


def program_of(process: RecorderLine) -> str:
    """Return the program of a process.  A server that sets its own title begins it with its name and a colon."""
    title = _TITLE.match(process.command)
    return title[1] if title else process.word("program")


def who(process: RecorderLine) -> str:
    """Return the name of a process, or of the job or unit that it belongs to."""
    if job := process.word("job"):
        return Phrase("the cron job {name}", name=job)
    unit = process.word("unit")
    if unit.endswith(".service") and not unit.startswith(_SHARED_UNITS):
        return Phrase("{program} ({unit})", program=program_of(process), unit=unit)
    return program_of(process)


def awaited(wait: LastingWait) -> str | None:
    """Return the words that follow "waited for"; None if the record names nothing."""
    return Phrase.joined(awaited_chain(wait), "; ") or None


def awaited_chain(wait: LastingWait) -> list[str]:
    """Return what was waited for, and then a clause for each process that held it up."""
    thing = _thing(wait.look, wait.chain[0], wait.objects)
    if unit := wait.look.heading.word("behind"):
        return [Phrase("{unit}, which waited for {thing}", unit=unit, thing=thing) if thing else unit]
    if thing is None:
        return []
    clauses = [thing]
    for waiter, process in pairwise(wait.chain):
        name = who(wait.look.blocker_of(waiter) or process)
        if kind_of(process) in ("stopped", "frozen"):
            clauses.append(Phrase("{who} was {state}", who=who(process), state=halted_state(wait.look, process)))
        elif further := _thing(wait.look, process, (process.word("object"),)):
            clauses.append(Phrase("{who} waited for {thing}", who=name, thing=further))
    return clauses


def halted_state(look: Look, process: RecorderLine) -> str:
    """Return how a process was kept from running."""
    if kind_of(process) == "frozen":
        return Phrase("frozen with its cgroup")
    if tracer := look.blocker_of(process):
        return Phrase("suspended by {who}", who=who(tracer))
    return Phrase("suspended by a signal")


def _thing(look: Look, process: RecorderLine, objects: tuple[str, ...]) -> str | None:
    kind, name, blocker = kind_of(process), process.word("object"), look.blocker_of(process)
    other = who(blocker) if blocker else Phrase("another process")
    if kind in ("stopped", "frozen"):
        return Phrase("{who}, which was {state}", who=program_of(process), state=halted_state(look, process))
    if kind == "lock":
        return Phrase("the lock on {path|a file}, which {who} held", path=name or None, who=other)
    if kind == "dns":
        return Phrase("the name server {address}", address=alternatives(address[:-3] for address in objects))
    if kind in ("connect", "queue", "peer", "server"):
        return _connection(process, other)
    if kind == "pipe":
        return Phrase("{who} at the other end of a pipe", who=other)
    if kind == "fifo":
        return Phrase("the other end of {path|a named pipe}", path=name or None)
    if kind in ("mount", "frozen-mount", "device"):
        storage, group = _storage(process), process.word("io_limit")
        return Phrase("{storage}, under the I/O limit of {group}", storage=storage, group=group) if group else storage
    return _kernel_resource(kind, name)


def _connection(process: RecorderLine, server: str) -> str:
    kind, others = kind_of(process), process.word("others")
    address = alternatives(filter(None, (process.word("object"), *others.split(","))))
    if kind == "connect":
        return Phrase("a connection to {address}, which did not answer", address=address)
    if kind == "queue":
        return Phrase("{who} to accept its connection to {address}", who=server, address=process.word("object"))
    if kind == "server" and not others:
        return Phrase("an answer from {who} at {address}", who=server, address=address)
    if process.number("retransmits"):
        return Phrase("{address}, which had stopped acknowledging its packets", address=address)
    return Phrase("an answer from {address}", address=address)


def _storage(process: RecorderLine) -> str:
    kind, name = kind_of(process), process.word("object")
    if not name:
        return Phrase("a file system or disk (which one is not known)")
    if kind == "device":
        return Phrase("the device {path}", path=name)
    if kind == "frozen-mount":
        return Phrase("the file system {path}, which was frozen", path=name)
    return Phrase(
        "the file system {path} ({type}, {source})", path=name, type=process.word("type"), source=process.word("source")
    )


def _kernel_resource(kind: str, name: str) -> str | None:
    if kind == "cpu-limit":
        return Phrase("processor time, as {group} had reached its limit", group=name)
    if kind == "memory-limit":
        return Phrase("memory, as {group} had reached its limit", group=name or Phrase("its cgroup"))
    if kind == "cpu":
        return Phrase("a free processor")
    if kind == "memory":
        return Phrase("free memory")
    if kind == "semaphore":
        return Phrase("a semaphore")
    if kind == "kernel" and name:
        return Phrase("the kernel, in {function}", function=name)
    return None


def top_use(top: RecorderLine) -> str:
    """Return who used most of the processors, the disks or the memory."""
    words = {"who": who(top), "amount": top.word("amount")}
    if top.word("of") == "cpu":
        return Phrase("{who} used the most processor time ({amount} % of a core)", **words)
    if top.word("of") == "io":
        return Phrase("{who} read and wrote the most ({amount} MB/s)", **words)
    return Phrase("{who} used the most memory ({amount} MB)", **words)
