"""Who is behind a wait that the recorder followed only as far as a frozen file system or a named pipe."""

from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.activities import Activity, activities_before
from ha_report.evidence.waited.slow_runs import LastingWait, kind_of
from ha_report.evidence.waited.wait_words import program_of
from ha_report.logs.lines.collected_sections import collected_lines
from ha_report.logs.lines.named_things import Message
from ha_report.logs.reader.recorder_lines import RecorderLine

_FREEZE_TOOL = lazy_compile(r"\b(?:fsfreeze|xfs_freeze)\b(?! (?:-u|--unfreeze)\b)")
# A row of ps as the collector calls it, whose command follows the start and the processor time.
_PROCESS = lazy_compile(r" *(?P<pid>\d+) .* \d\d:\d\d:\d\d \d{4} [\d:-]+ (?:[ |]*\\_ )?(?P<command>\S.*)")
# A row of ss: the queues of received and of unsent bytes, both addresses, and the processes.
_UNSENT = lazy_compile(r"tcp +ESTAB +\d+ +(?P<bytes>[1-9]\d*) +\S+ +(?P<peer>\S+) +users:(?P<users>.*)")


class PipeEnd(NamedTuple):
    """The process that had a named pipe among its arguments when the files were collected."""

    program: str
    sources: tuple[Source, ...]
    peer: str = ""  # the address that had not taken what this process sent
    unsent: str = ""  # bytes


def freezer_of(data: ClusterData, node: str, wait: LastingWait) -> Activity | None:
    """Return the latest command or job that names both a tool for freezing and the frozen file system."""
    last = wait.chain[-1]
    if kind_of(last) != "frozen-mount":
        return None
    since_us = last.time_us - round(last.number("age") * 1e6) - CAUSE_TO_EFFECT
    for activity in reversed(activities_before(data, node, last.time_us, since_us)):
        text = " ".join(words for words, _ in activity.texts)
        if activity.begin_us >= since_us and _FREEZE_TOOL.search(text) and last.word("object") in Message(text).paths:
            return activity
    return None


def other_end_of(data: ClusterData, node: str, wait: LastingWait) -> PipeEnd | None:
    """Return the only other program that names the pipe for which a process waited."""
    last = wait.chain[-1]
    if kind_of(last) != "fifo" or not (path := last.word("object")):
        return None
    rows = (
        (line, _PROCESS.match(line.text)) for line in collected_lines(data, node, "sysstats.txt") if path in line.text
    )
    users = [(line, row) for line, row in rows if row and _is_other_user(row["command"], path, last)]
    if not users:
        return None
    line, row = users[-1]  # ps lists a shell before the program that it runs
    programs = {_program_in(row["command"]) for _, row in users} - {"sh", "bash", "sudo"}
    if len(programs) != 1:
        return None
    end = PipeEnd(programs.pop(), (Source(line.file, line.line),))
    for socket in collected_lines(data, node, "sockets.txt"):
        if (stuck := _UNSENT.match(socket.text)) and f"pid={row['pid']}," in stuck["users"]:
            return PipeEnd(end.program, (*end.sources, Source(socket.file, socket.line)), stuck["peer"], stuck["bytes"])
    return end


def _is_other_user(command: str, path: str, waiter: RecorderLine) -> bool:
    words = command.replace(":", " ").replace(",", " ").replace("=", " ").replace("<", " ").split()
    return path in words and _program_in(command) != program_of(waiter)


def _program_in(command: str) -> str:
    return command.split(maxsplit=1)[0].rpartition("/")[2].rstrip(":")
