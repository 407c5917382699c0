"""Steps that end what an operation waited for.  While that holds, a clean-up only leads to the next timeout."""

from collections.abc import Iterator

from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.fixed_commands import cluster_daemons, storage, system
from ha_report.results.step import Step


def thaw_steps(node: str, path: str) -> Iterator[Step]:
    """Yield the step for a frozen file system."""
    yield Step.run(
        Phrase(
            "{path} may still be frozen on {node}. Thaw it, and do not rely on a snapshot that is still being taken."
            ' "Invalid argument" means that it is no longer frozen:',
            path=path,
            node=node,
        ),
        storage.THAW.fill(path=path).on(node),
    )


def continue_steps(node: str, who: str, pid: str) -> Iterator[Step]:
    """Yield the steps for a process that a signal has stopped."""
    yield Step.run(
        Phrase("Check whether {who} is still suspended (state T) on {node}:", who=who, node=node),
        system.PROCESS.fill(pid=pid).on(node),
    )
    yield Step.run(
        Phrase("If {who} is still suspended, let it continue:", who=who),
        cluster_daemons.CONTINUE_PROCESS.fill(pid=pid).on(node),
    )


def holder_steps(node: str, who: str, pid: str) -> Iterator[Step]:
    """Yield the step for a process that holds a lock, or traces another.  Only people know whether it may be ended."""
    yield Step.by_hand(
        Phrase("If {who} still holds things up on {node}, let it finish or end it:", who=who, node=node),
        system.PROCESS.fill(pid=pid).on(node),
    )


def cgroup_steps(node: str, who: str) -> Iterator[Step]:
    """Yield the step for a process that is frozen with its cgroup."""
    yield Step(
        Phrase("If {who} is still frozen on {node}, thaw its unit or unpause its container.", who=who, node=node)
    )
