"""Words and steps on a machine that stood still, for the findings on lost nodes and on the network."""

from collections.abc import Iterator
from math import ceil

from ha_report.diagnosis.advice import cluster_daemons, system
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.fencing import Fencing
from ha_report.incident.nodes.lost_nodes import Departure
from ha_report.incident.nodes.partitions import Partition
from ha_report.incident.nodes.stalls import SECOND_MS, Stall, milliseconds, paused, token_timeout
from ha_report.incident.phrases import clock
from ha_report.translation import Phrase

WHY_STILL = Phrase("The machine was overloaded, or its hypervisor paused it for a snapshot, backup or migration.")
_MARGIN, _STEP_S = 1.5, 5  # an advised timeout is this much longer than the pause, in round seconds
_LONGEST_BRIDGED_MS = 40_000  # no value is advised for longer pauses: a failover would take minutes


def blind_title(departure: Departure, stall: Stall, fence: Fencing | None) -> Phrase:
    """Return the title on a node that was taken for lost by one that had stood still itself."""
    return Phrase(
        "{writer} was frozen {length}, and then considered {node} lost at {time}{fenced}",
        writer=stall.node,
        length=stall.length,
        node=departure.node,
        time=clock(departure.time_us),
        fenced=Phrase(" and had it fenced") if fence is not None and fence.done else "",
    )


def blind_cause(departure: Departure, stall: Stall) -> Iterator[Phrase]:
    """Yield what the stall of the node that reported a loss means."""
    yield Phrase(
        "{writer} was not running during that time, so it missed the messages from {node}, which may have been healthy.",
        writer=stall.node,
        node=departure.node,
    )
    yield WHY_STILL


def deciding_timeout(incident: Incident, node: str | None) -> tuple[Part, ...]:
    """Return the setting that decides whether a pause of a node is too long, if a file has it."""
    timeout = token_timeout(incident, node)
    return (Part(Aspect.CAUSE, timeout.sentence, quotes(incident, [timeout.source])),) if timeout else ()


def look_at_stall(incident: Incident, node: str, seconds: float | None) -> Iterator[str]:
    """Yield how to find out why a machine stood still, and how to make the cluster wait for it."""
    yield Phrase(
        "Find out why {node} was frozen: check its load, its kernel messages, and what the hypervisor did with it at"
        " that time:",
        node=node,
    )
    yield system.UPTIME.on(node)
    yield cluster_daemons.KERNEL_MESSAGES.on(node)
    timeout = token_timeout(incident, node)
    if timeout is None or seconds is None or not timeout.length_ms < seconds * SECOND_MS <= _LONGEST_BRIDGED_MS:
        yield Phrase("If such pauses cannot be avoided, set a longer token in corosync.conf (deadtime in ha.cf).")
        return
    wanted_s = ceil(seconds * _MARGIN / _STEP_S) * _STEP_S
    yield Phrase(
        'If such pauses cannot be avoided, set "{setting}" in {file} on all nodes. The cluster will then also take'
        " longer to detect a real failure.",
        setting=f"token: {wanted_s * SECOND_MS}" if timeout.is_token else f"deadtime {wanted_s}",
        file="corosync.conf" if timeout.is_token else "ha.cf",
    )


def stood_still(incident: Incident, partition: Partition) -> Iterator[str]:
    """Yield a sentence for each host of `paused`."""
    for event in paused(incident, partition):
        yield Phrase(
            "{writer} had been frozen for {seconds} s.",
            writer=event.writer,
            seconds=f"{milliseconds(event) / SECOND_MS:.1f}",
        )
