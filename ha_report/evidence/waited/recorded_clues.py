"""The clues in the recorder's lines."""

from collections import Counter
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.time_tolerances import SIGN_TO_FAILURE
from ha_report.common.times import instant
from ha_report.common.translation import Phrase
from ha_report.evidence.troubles.model import Trouble
from ha_report.evidence.waited.node_silence import NodeSilence
from ha_report.evidence.waited.slow_runs import LastingWait, kind_of
from ha_report.evidence.waited.wait_words import awaited, halted_state, program_of, top_use, who
from ha_report.logs.reader.recorder_lines import RecorderLine, records_between
from ha_report.results.trouble_evidence import Clue


def recorded_clues(
    data: ClusterData, trouble: Trouble, wait: LastingWait | None, silence: NodeSilence | None
) -> Iterator[Clue]:
    """Yield what the recorder saw of a trouble, the most direct first."""
    if silence:
        yield _clue(data, silence.observation, *silence.lines)
    if wait:
        is_idle = wait.kind in ("", "sleep") and not awaited(wait)  # as most operations are, most of the time
        yield _clue(data, wait_sentence(wait), *wait.lines)._replace(is_minor=is_idle)
        yield from _bystanders(data, wait)
        if top := top_user_for(data, trouble.node, wait):
            yield _clue(data, top_use(top), top)


def wait_sentence(wait: LastingWait) -> str:
    """Return which process waited for what, and how often the recorder saw that."""
    process = wait.chain[0]
    if wait.look.heading.word("behind"):  # the processes are those of the other unit
        waiter = wait.look.heading.word("unit") or wait.look.heading.word("resource")
        clauses = [Phrase("{who} waited for {thing}", who=waiter, thing=awaited(wait))]
        clause = Phrase.joined([*clauses, Phrase("{who} had not ended", who=who(process))], "; ")
    elif wait.kind in ("stopped", "frozen"):
        clause = Phrase("{who} was {state}", who=process.word("program"), state=halted_state(wait.look, process))
    elif thing := awaited(wait):
        clause = Phrase("{who} waited for {thing}", who=process.word("program"), thing=thing)
    else:
        clause = activity(wait)
    return Phrase("{clause} (in {seen} of {looks} recorded snapshots)", clause=clause, seen=wait.seen, looks=wait.looks)


def activity(wait: LastingWait) -> Phrase:
    """Return what an operation did that waited for nothing in particular."""
    process = wait.chain[0]
    if wait.look.heading.word("phase").endswith(("sigterm", "sigkill")):
        return Phrase("{who} did not exit when systemd signalled it", who=wait.look.processes[0].word("program"))
    if wait.kind == "busy":
        return Phrase("{who} was still computing", who=process.word("program"))
    if wait.kind == "sleep":
        parents = (other for other in wait.look.processes if other.word("pid") == process.word("of"))
        sleeper = next(parents, process) if process.word("program") == "sleep" else process
        return Phrase("{who} was sleeping or polling", who=sleeper.word("program"))
    return Phrase("{who} had not ended", who=wait.look.processes[0].word("program"))


def top_user_for(data: ClusterData, node: str | None, wait: LastingWait) -> RecorderLine | None:
    """Return who used most of what a wait was for, if that is a resource of the node."""
    last = wait.chain[-1]
    resource = kind_of(last)
    if resource == "device" or (resource == "mount" and last.word("source").startswith("/dev/")):
        resource = "io"
    return top_user(data, node, resource, last.time_us)


def top_user(data: ClusterData, node: str | None, resource: str, time_us: int) -> RecorderLine | None:
    """Return the last line on the program that used most of "cpu", "io" or "memory" shortly before a time."""
    tops = records_between(data, node, time_us - SIGN_TO_FAILURE, time_us, "top")
    tops = [top for top in tops if top.word("of") == resource]
    totals: Counter[str] = Counter()
    for top in tops:
        totals[who(top)] += round(top.number("amount"))
    return max(reversed(tops), key=lambda top: totals[who(top)], default=None)


def _bystanders(data: ClusterData, wait: LastingWait) -> Iterator[Clue]:
    """Yield the state of a server and its other clients, and stopped processes of the operation's unit."""
    look, own = wait.look, wait.chain[0]
    server = look.blocker_of(own)
    if server and wait.kind == "queue":
        programs = Counter(map(program_of, look.family([server])))
        processes = ", ".join(f"{count} × {program}" for program, count in programs.items())
        sentence = Phrase(
            "the server's queue held {queue}; its processes included {processes}",
            queue=own.word("queue"),
            processes=processes,
        )
        yield _clue(data, sentence, server)
    if server and wait.kind == "server":
        for client in look.with_role("client"):
            yield _clue(
                data, Phrase("{who} was also connected: {command}", who=who(client), command=client.command), client
            )
        if server.command:
            yield _clue(data, Phrase("the server's process was: {command}", command=server.command), server)
    for neighbour in look.with_role("neighbour"):
        if kind_of(neighbour) == "stopped":
            yield _clue(
                data, Phrase("{who} was {state}", who=who(neighbour), state=halted_state(look, neighbour)), neighbour
            )


def _clue(data: ClusterData, sentence: str, *lines: RecorderLine) -> Clue:
    return Clue(sentence, quotes(data, [line.source for line in lines]), instant(lines[0].time_us))
