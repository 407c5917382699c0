"""Builds the `Trouble` to investigate when a node left the cluster or a machine went down."""

from dataclasses import dataclass, field

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import loss_detection_us
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import PROPAGATION_DELAY, SIGN_TO_FAILURE
from ha_report.evidence.troubles.model import NO_RESOURCE, Trouble, TroubleKind
from ha_report.facts.episodes import Episode, fact_of_boot, shutdown_of
from ha_report.facts.model import Fact, ids_of
from ha_report.facts.network_episodes import fact_of_partition
from ha_report.facts.of_nodes import absent_facts
from ha_report.history.nodes.absences import absence_at
from ha_report.history.nodes.partitions import Partition
from ha_report.history.nodes.reboot_causes import BootEnd, ShutdownKind, ShutdownRequest

_SBD = "sbd"  # logs its reason before it resets a node


@dataclass(frozen=True, eq=False)
class NodeTrouble(Trouble):
    """The loss of a node, with the data needed to find its cause."""

    node: str
    time_us: int = field()  # without the default of its base
    episode: Episode | None = None  # None: no other node saw it go
    boot_end: BootEnd | None = None
    request: ShutdownRequest | None = None  # if it was shut down


@per_cluster
def trouble_of_episode(data: ClusterData, episode: Episode) -> NodeTrouble:
    """Return the trouble of a departure.  Its period runs from before the node fell silent until the others reported it."""
    noticed_us, end = episode.departure.time_us, episode.boot_end
    silent_us = min(episode.fact.time_us or noticed_us, noticed_us)
    request = None
    if episode.departure.kind == "shutdown":
        request = shutdown_of(data, episode)
    elif end and episode.onset is Onset.REQUEST:
        request = end.request
    return NodeTrouble(
        kind=TroubleKind.LOST_NODE,
        resource=NO_RESOURCE,
        node=episode.node,
        time_us=noticed_us,
        period=TimeRange(silent_us - SIGN_TO_FAILURE, noticed_us + PROPAGATION_DELAY),
        agent=_SBD,
        speakers=frozenset({_SBD}),
        lasts=episode.fact.lasts,
        episode=episode,
        boot_end=end,
        request=request,
        facts=ids_of(episode.fact),
    )


@per_cluster
def trouble_of_boot(data: ClusterData, end: BootEnd) -> NodeTrouble:
    """Return the trouble of a machine that went down before a boot.  Its period is the machine's last moments."""
    period = TimeRange(end.time_us - SIGN_TO_FAILURE, end.time_us)
    return NodeTrouble(
        TroubleKind.LOST_NODE,
        NO_RESOURCE,
        end.boot.node,
        end.time_us,
        period,
        boot_end=end,
        request=end.request,
        facts=ids_of(absence_or_boot_fact(data, end)),
        context=ids_of(fact_of_boot(data, end.boot)),
    )


@per_cluster
def trouble_of_split(data: ClusterData, partition: Partition) -> Trouble:
    """Return the trouble of a split.  It has no node, as the fault can be on either side."""
    period = TimeRange(partition.begin_us - loss_detection_us(data), partition.begin_us)
    facts = ids_of(fact_of_partition(data, partition))
    return Trouble(TroubleKind.SPLIT, NO_RESOURCE, None, partition.begin_us, period, facts=facts, is_state=True)


def absence_or_boot_fact(data: ClusterData, end: BootEnd) -> Fact:
    """Return the absence that began when the machine went down.

    If the node had already left the cluster, return its boot instead.
    """
    absence = absence_at(data, end.boot.node, end.boot.time_us)
    is_first = absence is not None and absence.boots[:1] == (end,)
    if absence and is_first and absence.onset.value == end.how.value and end.how is not ShutdownKind.UNKNOWN:
        return absent_facts(data)[absence]
    return fact_of_boot(data, end.boot)
