"""What to do with the data of a PostgreSQL primary that crashed: the newest changes are there, or on the replica that took over.

Sources: PostgreSQL's documentation on failover (26.3) and pg_rewind; `pgsql_notify_pre_demote()` of PAF; the lock file of
`pgsql_promote()` in heartbeat/pgsql of resource-agents.
"""

from collections.abc import Iterator

from ha_report.diagnosis.advice.fixed_commands import databases
from ha_report.incident.configuration_lookups import parameters_of, states_of
from ha_report.incident.event_lookups import END_OF_TIME, between, results_of
from ha_report.incident.incident import Incident
from ha_report.incident.model import PROMOTED, OcfRc
from ha_report.incident.operations.failure import Failure
from ha_report.incident.phrases import listed
from ha_report.translation import Phrase

_POSTGRESQL = ("pgsql", "pgsqlms")


def keep_newest_data(incident: Incident, resource: str) -> Iterator[str]:
    """Yield how to bring back a PostgreSQL primary that crashed, without losing changes."""
    shown = states_of(incident, resource)
    new = [instance.node for instance in shown if instance.role in PROMOTED and not instance.failed and instance.node]
    configured = parameters_of(incident, resource) or {}
    look = databases.POSTGRESQL_DATA.filled({"pgdata": configured.get("pgdata", "")}) or databases.POSTGRESQL_DATA
    if new:
        yield Phrase(
            "Leave {nodes} promoted: new changes are being written there. Compare the timeline and the latest checkpoint of all nodes:",
            nodes=listed(new),
        )
        yield look
        yield Phrase(
            "If the old primary wrote more than the new one received, save its data first. It can only become a"
            " replica after pg_rewind or a new base backup (pg_basebackup), made while the cluster keeps it stopped"
            " there."
        )
        return
    yield Phrase(
        "Keep the data of the crashed server: it has the latest changes. PostgreSQL recovers by itself at its next"
        " start. Do not promote a replica by hand before you have compared the latest checkpoint of all nodes:"
    )
    yield look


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
        for event in between(results_of(incident, failure.resource), 0, failure.time_us or END_OF_TIME)
        if event.node == failure.node and event.operation in ("start", "promote", "demote") and event.rc == OcfRc.OK
    ]
    return changes[-1:] == ["promote"]
