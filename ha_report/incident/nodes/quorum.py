"""Says whether a missing quorum keeps the cluster from starting resources at the end of the files."""

from ha_report.incident.configuration import StackFacts
from ha_report.incident.configuration_lookups import properties_of
from ha_report.incident.event_lookups import events_of
from ha_report.incident.incident import Incident
from ha_report.incident.nodes.partitions import partitions


def needs_quorum(incident: Incident) -> bool:
    """Say whether the last state is a partition that starts nothing, because it has no quorum."""
    return _lacks_quorum(incident) and not _ignores_quorum(incident) and not _is_together_again(incident)


def is_quorum_known(incident: Incident) -> bool:
    """Say whether a status output of the cluster or of corosync shows whether there is quorum."""
    known = [file.facts.quorate for file in incident.facts if isinstance(file.facts, StackFacts)]
    return incident.cluster.quorum is not None or any(quorate is not None for quorate in known)


def _lacks_quorum(incident: Incident) -> bool:
    """Say whether the last status output shows no quorum; without one, corosync's own status counts."""
    if incident.cluster.quorum is not None:
        return not incident.cluster.quorum
    known = [file.facts.quorate for file in incident.facts if isinstance(file.facts, StackFacts)]
    return False in known and True not in known


def _ignores_quorum(incident: Incident) -> bool:
    """Say whether a partition without quorum goes on, by the configuration or else by what the scheduler logs."""
    policy = properties_of(incident).get("no-quorum-policy")
    logged = [event for event in events_of(incident, "setup-policy") if "uorum: " in event.text]
    return policy == "ignore" if policy else bool(logged) and (logged[-1].value or "").lower().startswith("ignore")


def _is_together_again(incident: Incident) -> bool:
    """Say whether the last that is known of quorum is its loss in a partition that has ended since."""
    if any(snapshot.cluster.quorum is not None for snapshot in incident.snapshots):
        return False
    losses = events_of(incident, "quorum")[-1:]
    return any(
        partition.end_us is not None and event.writer in partition.cut_off and (event.time_us or 0) <= partition.end_us
        for event in losses
        for partition in partitions(incident)
    )
