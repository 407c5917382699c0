"""The runs of operations that the recorder looked at, and what each waited for most of the time."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import agent_type
from ha_report.cluster.event_lookups import TimeIndex
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.time_tolerances import RECORDER_TICKS, ROUNDING
from ha_report.common.times import SECOND
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.logs.reader.recorder_lines import RecorderLine, records_of

UNSPECIFIC_WAITS = ("", "sleep", "busy")  # they name nothing that held the process up
_MEMORY_LIMIT_CHANNELS = ("mem_cgroup_oom", "mem_cgroup_handle_over_high")  # mm/memcontrol.c
_MAX_LOOKS, _MAX_PROCESSES, _MAX_CHAIN = 60, 100, 4


class Look(NamedTuple):
    """The processes of an operation at one moment."""

    heading: RecorderLine
    processes: list[RecorderLine]

    def with_role(self, role: str) -> list[RecorderLine]:
        """Return the processes that have a role."""
        return [process for process in self.processes if process.word("role") == role]

    def family(self, roots: Sequence[RecorderLine]) -> list[RecorderLine]:
        """Return some processes and their descendants."""
        members = {root.word("pid"): root for root in roots}
        for child in self.with_role("child"):
            if child.word("of") in members:
                members[child.word("pid")] = child
        return list(members.values())

    def own_processes(self) -> list[RecorderLine]:
        """Return the operation's processes, except those that only wait for another one in their pipeline."""
        own = self.family(self.with_role("own"))
        return [process for process in own if process.word("wait") != "pipe" or self.blocker_of(process) not in own]

    def blocker_of(self, process: RecorderLine) -> RecorderLine | None:
        """Return the holder, server or tracer that a process waits for."""
        return next((other for other in self.processes if other.word("pid") == process.word("blocker")), None)


@dataclass
class SlowRun:
    """One run of an operation."""

    heading: RecorderLine  # the latest line about it
    looks: list[Look] = field(default_factory=list)

    @property
    def span(self) -> tuple[int, int]:
        """When it began, and until when it may have run.  The older a run is, the rarer the looks."""
        age_us = round(abs(self.heading.number("age")) * SECOND)
        unseen_us = 0 if self.heading.kind == "ended" else age_us // 6
        return self.heading.time_us - age_us, self.heading.time_us + unseen_us + RECORDER_TICKS

    def is_of(self, resource: str, agent: str | None) -> bool:
        """Say whether it is a resource's.  Units, fence agents and init scripts are not told the resource's name."""
        if name := self.heading.word("resource"):
            return base_name(name) == resource
        if unit := self.heading.word("unit"):
            return unit in (unit_name(agent), agent_type(agent), f"{agent_type(agent)}.service")
        return self.heading.word("agent") == agent_type(agent)

    @property
    def operation(self) -> str:
        """Its operation; empty for a fence agent, which reads that from its input."""
        return self.heading.word("action").replace("status", "monitor")


class LastingWait(NamedTuple):
    """What a run waited for in at least half of the looks at it."""

    look: Look  # the last of them
    chain: tuple[RecorderLine, ...]  # its own waiting process, then those that waited in turn
    objects: tuple[str, ...]  # a resolver asks its name servers by turns
    seen: int
    looks: int

    @property
    def kind(self) -> str:
        """The kind of the operation's own wait."""
        return kind_of(self.chain[0])

    @property
    def lines(self) -> list[RecorderLine]:
        """The lines that show it."""
        pairs = ((process, self.look.blocker_of(process)) for process in self.chain)
        return list(dict.fromkeys(line for pair in pairs for line in pair if line))


@per_cluster
def slow_runs(data: ClusterData, node: str | None) -> list[SlowRun]:
    """Return the slow runs on a node."""
    runs: list[SlowRun] = []
    by_id: dict[str, SlowRun] = {}
    look = None
    for line in records_of(data, node):
        if line.kind == "start":
            by_id = {}
        elif line.kind == "operation":
            run = by_id.setdefault(line.word("id"), SlowRun(line))
            if not run.looks:
                runs.append(run)
            run.heading, look = line, Look(line, [])
            run.looks.append(look)
        elif line.kind == "ended" and line.word("id") in by_id:
            by_id[line.word("id")].heading = line
        elif (
            line.kind == "process"
            and look
            and look.heading.time_us == line.time_us
            and len(look.processes) < _MAX_PROCESSES
        ):
            look.processes.append(line)
    return runs


@per_cluster
def _run_index(data: ClusterData, node: str | None) -> TimeIndex[SlowRun]:
    return TimeIndex(slow_runs(data, node), lambda run: run.span)


def wait_of_trouble(data: ClusterData, trouble: Trouble) -> LastingWait | None:
    """Return what the failed run waited for; for a lost node, what its corosync did."""
    time_us = trouble.time_us or trouble.answered_us
    if time_us is None:
        return None
    runs = list(_run_index(data, trouble.node).overlapping(time_us, time_us))
    if trouble.kind is TroubleKind.LOST_NODE:
        runs = [run for run in runs if run.heading.word("by") == "corosync"]
    else:
        runs = [
            run
            for run in runs
            if run.is_of(trouble.resource, trouble.agent) and run.operation in ("", trouble.operation)
        ]
    waits = [lasting_wait([look for look in run.looks if look.heading.time_us <= time_us + ROUNDING]) for run in runs]
    found = {(wait.kind, wait.objects): wait for wait in waits if wait}
    return found.popitem()[1] if len(found) == 1 else None  # two devices can have one agent


def lasting_wait(looks: Sequence[Look]) -> LastingWait | None:
    """Return the wait that most looks show.  One that names something precedes a mere sleep."""
    looks = looks[-_MAX_LOOKS:]
    sightings: dict[tuple[str, str], list[tuple[Look, RecorderLine]]] = {}
    for look in looks:
        for key, process in {_key(process): process for process in look.own_processes()}.items():
            sightings.setdefault(key, []).append((look, process))
    lasting = [key for key in reversed(sightings) if 2 * len(sightings[key]) >= len(looks)]
    if not lasting:
        return None
    best = sightings[max(lasting, key=lambda key: (key[0] not in UNSPECIFIC_WAITS, bool(key[0]), len(sightings[key])))]
    chains = [(look, tuple(_chain(look, process))) for look, process in best]
    shapes = Counter(tuple(map(_key, chain)) for _, chain in chains)
    look, chain = max(reversed(chains), key=lambda pair: shapes[tuple(map(_key, pair[1]))])
    objects = tuple(dict.fromkeys(process.word("object") for _, process in best))
    return LastingWait(look, chain, objects, len(best), len(looks))


def kind_of(process: RecorderLine) -> str:
    """Return the kind of a process's wait."""
    kind = process.word("wait")
    if kind == "memory" and process.word("channel").lstrip("_").startswith(_MEMORY_LIMIT_CHANNELS):
        return "memory-limit"  # of a group that the recorder could not see
    return "dns" if kind == "peer" and process.word("object").endswith(":53") else kind


def _key(process: RecorderLine) -> tuple[str, str]:
    kind = kind_of(process)
    return kind, "" if kind == "dns" else process.word("object")


def _chain(look: Look, process: RecorderLine) -> Iterator[RecorderLine]:
    """Yield a process, and then each blocker that waits in turn, by itself or through all of its children."""
    seen: set[RecorderLine] = set()
    while process not in seen and len(seen) < _MAX_CHAIN:
        seen.add(process)
        yield process
        if (blocker := look.blocker_of(process)) is None:
            return
        family = look.family([blocker])
        parents = {member.word("of") for member in family[1:]}
        waiting = [member for member in family if member.word("pid") not in parents and kind_of(member) != "pipe"]
        if kind_of(blocker) not in UNSPECIFIC_WAITS:
            waiting = [blocker]
        if len(set(map(_key, waiting))) != 1 or kind_of(waiting[0]) in UNSPECIFIC_WAITS:
            return
        process = waiting[0]
