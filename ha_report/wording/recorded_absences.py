"""The statements that something did not happen.  Each takes the record that proves it, and has no words without one.

A search that found nothing is no such record.  It is worded as what ha-report did not find, and where it looked.
"""

from collections.abc import Sequence
from typing import NewType

from ha_report.cluster.model.core import Event, Source
from ha_report.common.translation import Phrase
from ha_report.history.nodes.reboot_causes import BootEnd

CompleteRun = NewType("CompleteRun", Event)  # the executor's end of a run, in a log that has all that agents write
MissedLeave = NewType("MissedLeave", Event)  # corosync's "Failed to receive the leave message"
OrderlyLeave = NewType("OrderlyLeave", Event)  # corosync's new membership, after a leave message
LogEnd = NewType("LogEnd", BootEnd)  # a machine's last lines before its next boot, which are not those of a shutdown
LaterFencing = NewType("LaterFencing", Event)  # the request to fence a node that had already been lost
LastSuccess = NewType("LastSuccess", Event)  # a good result, with no stop between it and a failed monitor
CgroupKill = NewType("CgroupKill", Source)  # the kernel's line that names the cgroup which reached its memory limit


def silent_agent_clause(_run: CompleteRun, answer: str) -> Phrase:
    """Return the clause for a title."""
    return Phrase("its agent returned {answer} without a message", answer=answer)


def silent_agent_sentence(run: CompleteRun) -> Phrase:
    """Return what proves the silence."""
    return Phrase(
        "The executor's log shows the run{process}, but no message or output from the agent.",
        process=Phrase(" (process {pid})", pid=run.value) if run.value else "",
    )


def no_shutdown_sentence(_report: MissedLeave) -> Phrase:
    """Return that a node did not leave in order."""
    return Phrase("The node did not send the leave message of an orderly shutdown.")


def no_crash_sentence(_leave: OrderlyLeave) -> Phrase:
    """Return that a node did not just vanish."""
    return Phrase("corosync reports neither a lost token nor a missing leave message, as it would after a crash.")


def broken_off_clause(ends: Sequence[LogEnd]) -> Phrase:
    """Return what can be said of machines whose logs just end.  Only a peer's record shows that there was no shutdown."""
    return Phrase.counted(
        "its log breaks off, as after a crash, a reset or a loss of power",
        "their logs break off, as after a crash, a reset or a loss of power",
        len(ends),
    )


def not_by_fencing_sentence(_request: LaterFencing) -> Phrase:
    """Return that a fencing followed the loss of a node.  It may still be what powered the machine off."""
    return Phrase("The fencing is not the cause: it was requested after the node was lost.")


def no_stop_sentence(_result: LastSuccess) -> Phrase:
    """Return that a resource was meant to run.  The cluster cancels a monitor before it stops the resource."""
    return Phrase("The cluster had not stopped it.")


def only_cgroup_full_sentence(_kill: CgroupKill, node: str | None) -> Phrase:
    """Return that a process was killed at a limit of its own."""
    return Phrase("The limit was the reason, not a lack of memory on {node}.", node=node)
