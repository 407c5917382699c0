"""Says whether another instance of a promotable resource, such as the replica of a database, took over after a failure."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import keep_newest_data
from ha_report.incident.configuration_lookups import states_of
from ha_report.incident.event_lookups import results_of
from ha_report.incident.model import PROMOTED, UNPROMOTED, OcfRc
from ha_report.incident.phrases import listed
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ha_report.incident.incident import Incident
    from ha_report.incident.operations.failure import Failure

_POSTGRESQL = ("pgsql", "pgsqlms")


def who_is_promoted(incident: Incident, failure: Failure) -> str | None:
    """Return the sentence on the promoted instance at the end of the files; None if the resource has no such role."""
    shown = [instance for instance in states_of(incident, failure.resource) if instance.node]
    promoted = [instance for instance in shown if instance.role in PROMOTED]
    healthy = [instance.node or "" for instance in promoted if not instance.failed]
    replicas = [instance.node or "" for instance in shown if instance.role in UNPROMOTED and not instance.failed]
    if healthy:
        return Phrase(
            "{resource} is promoted on {nodes} and is serving from there.",
            resource=failure.resource,
            nodes=listed(healthy),
        )
    if replicas:
        return Phrase.counted(
            "No other instance of {resource} is promoted: {nodes} is running it unpromoted and has not taken over.",
            "No other instance of {resource} is promoted: {nodes} are running it unpromoted and have not taken over.",
            len(replicas),
            resource=failure.resource,
            nodes=listed(replicas),
        )
    return None


def steps_for_data(incident: Incident, failure: Failure) -> Iterator[str]:
    """Yield what to do with the data of a PostgreSQL server that was the primary when it failed."""
    if failure.agent_type in _POSTGRESQL and _was_promoted(incident, failure):
        yield from keep_newest_data(incident, failure.resource)


def _was_promoted(incident: Incident, failure: Failure) -> bool:
    """Say whether the failed instance was the promoted one: by its answer, the status, or its last promotion."""
    if failure.rc in (OcfRc.RUNNING_PROMOTED, OcfRc.FAILED_PROMOTED):
        return True
    shown = states_of(incident, failure.resource)
    if any(instance.role in PROMOTED and instance.failed and instance.node == failure.node for instance in shown):
        return True
    changes = [
        event.operation
        for event in results_of(incident, failure.resource)
        if event.node == failure.node
        and event.operation in ("start", "promote", "demote")
        and event.rc == OcfRc.OK
        and (event.time_us or 0) <= (failure.time_us or 0)
    ]
    return changes[-1:] == ["promote"]
