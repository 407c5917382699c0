"""Steps that end what an operation waited for.  While that holds, a clean-up only leads to the next timeout."""

from collections.abc import Iterator

from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.fixed_commands import cluster_daemons, storage, system


def thaw_steps(node: str, path: str) -> Iterator[str]:
    """Yield the step for a frozen file system."""
    yield Phrase(
        "{path} may still be frozen on {node}. Thaw it, and do not rely on a snapshot that is still being taken."
        ' "Invalid argument" means that it is no longer frozen:',
        path=path,
        node=node,
    )
    yield storage.THAW.fill(path=path).on(node)


def continue_steps(node: str, who: str, pid: str) -> Iterator[str]:
    """Yield the steps for a process that a signal has stopped."""
    yield Phrase("Check whether {who} is still suspended (state T) on {node}:", who=who, node=node)
    yield system.PROCESS.fill(pid=pid).on(node)
    yield Phrase("If it is, let it continue:")
    yield cluster_daemons.CONTINUE_PROCESS.fill(pid=pid).on(node)


def holder_steps(node: str, who: str, pid: str) -> Iterator[str]:
    """Yield the step for a process that holds a lock, or traces another.  Only people know whether it may be ended."""
    yield Phrase("If {who} still holds things up on {node}, let it finish or end it:", who=who, node=node)
    yield system.PROCESS.fill(pid=pid).on(node)


def cgroup_steps(node: str, who: str) -> Iterator[str]:
    """Yield the step for a process that is frozen with its cgroup."""
    yield Phrase("If {who} is still frozen on {node}, thaw its unit or unpause its container.", who=who, node=node)
