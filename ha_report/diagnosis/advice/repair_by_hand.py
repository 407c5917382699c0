"""Commands that repair or promote something by hand, which is safe only while the cluster has it stopped on all nodes.

While an instance is running, such a command can mount a file system twice, start a service twice or make a second primary.
That destroys data.
Sources: PostgreSQL's documentation on failover (26.3) and pg_rewind; `pgsql_notify_pre_demote()` of PAF; the lock file of
`pgsql_promote()` in heartbeat/pgsql of resource-agents.
"""

from collections.abc import Iterator
from shlex import quote
from typing import NamedTuple

from ha_report.diagnosis.advice.command_type import Command
from ha_report.diagnosis.advice.fixed_commands import databases
from ha_report.diagnosis.advice.nodes import watch
from ha_report.diagnosis.advice.resources import cleanup, locate, start, stop
from ha_report.incident.cluster_config.lookups import clone_of, parameters_of, states_of
from ha_report.incident.event_lookups import END_OF_TIME, between, results_of
from ha_report.incident.incident import Incident
from ha_report.incident.model.core import PROMOTED, OcfRc
from ha_report.incident.operations.model import Failure
from ha_report.incident.wording.phrases import listed
from ha_report.knowledge.model import Effect
from ha_report.translation import Phrase

_POSTGRESQL = ("pgsql", "pgsqlms")


class ManualRepair(NamedTuple):
    """A sentence, and commands that need the resource stopped everywhere; only `_steps_while_stopped` prints them."""

    sentence: str
    texts: tuple[str, ...]
    effect: Effect = "destroys"


def _steps_while_stopped(
    incident: Incident, resource: str, node: str | None, introduction: str, *steps: ManualRepair
) -> Iterator[str]:
    """Wrap `steps` in stopping the resource, verifying the stop, and starting it again.

    The steps must leave it stopped.
    """
    top_resource = clone_of(incident, resource)
    yield introduction
    yield from _steps_to_stop_everywhere(incident, resource)
    yield Phrase(
        "Continue only when this shows that {resource} is NOT running, and every other node is online or known to be off:",
        resource=resource,
    )
    yield locate(incident, top_resource)
    yield watch(incident)
    for step in steps:
        yield step.sentence
        yield from (Command(text, step.effect, node) for text in step.texts)
    yield Phrase("Let the cluster run {resource} again:", resource=resource)
    yield from start(incident, top_resource)


def _steps_to_stop_everywhere(incident: Incident, resource: str) -> Iterator[str]:
    yield Phrase(
        "This interrupts {resource} and everything that depends on it. Have the cluster stop it on all nodes:",
        resource=resource,
    )
    yield from stop(incident, clone_of(incident, resource))


def repair_file_system(incident: Incident, resource: str, node: str, device: str) -> Iterator[str]:
    """Yield the steps to repair a file system, which must not be mounted on any node."""
    yield from _steps_while_stopped(
        incident,
        resource,
        node,
        Phrase("Back up the device. Then repair the file system while nothing is using it."),
        ManualRepair(
            Phrase("Repair the file system on {node}, and on no other node:", node=node), (f"fsck {quote(device)}",)
        ),
    )


def force_drbd_primary(incident: Incident, resource: str, node: str, drbd_resource: str) -> Iterator[str]:
    """Yield the steps to make a node primary after the data of the other node is lost."""
    name = quote(drbd_resource)
    yield from _steps_while_stopped(
        incident,
        resource,
        node,
        Phrase(
            "Only if the newer data of the other node is lost for good, declare the older data of {node} good.",
            node=node,
        ),
        ManualRepair(
            Phrase("Declare the data of {node} good. Changes that only the other node had are lost:", node=node),
            (f"drbdadm up {name}", f"drbdadm primary --force {name}"),
        ),
        ManualRepair(Phrase("Leave it stopped on {node}:", node=node), (f"drbdadm down {name}",), "interrupts"),
    )


def recover_crashed_primary(incident: Incident, resource: str, node: str) -> Iterator[str]:
    """Yield the steps to run crash recovery on a former PostgreSQL primary whose data the agent (pgsqlms) rejects.

    A server in single-user mode recovers, takes no connections, and closes its data.  Source: postgres(1); `pgsql_start()` of PAF.
    """
    configured = parameters_of(incident, resource) or {}
    pgdata = configured.get("pgdata") or "PGDATA"
    yield Phrase(
        "Only if no other node was promoted since the crash, let PostgreSQL recover once on {node}.", node=node
    )
    yield from _steps_to_stop_everywhere(incident, resource)
    yield Phrase(
        "The status may still show it, because its stop fails. Continue only when this lists no server on each node:",
    )
    yield databases.POSTGRESQL_PROCESSES.fill_or_none(configured) or databases.POSTGRESQL_PROCESSES
    yield Phrase("On {node}, start it only to run recovery. It exits when done:", node=node)
    yield Command(f"runuser -u postgres -- postgres --single -D {quote(pgdata)} postgres </dev/null", "destroys", node)
    yield Phrase("Clean up, and let the cluster run {resource} again:", resource=resource)
    yield cleanup(incident, resource, node)
    yield from start(incident, clone_of(incident, resource))


def keep_newest_data(incident: Incident, resource: str) -> Iterator[str]:
    """Yield the steps to bring back a PostgreSQL primary that crashed, without losing changes."""
    instances = states_of(incident, resource)
    promoted_nodes = [
        instance.node for instance in instances if instance.role in PROMOTED and not instance.failed and instance.node
    ]
    configured = parameters_of(incident, resource) or {}
    show_data = (
        databases.POSTGRESQL_DATA.fill_or_none({"pgdata": configured.get("pgdata", "")}) or databases.POSTGRESQL_DATA
    )
    if promoted_nodes:
        yield Phrase(
            "Leave {nodes} promoted: new changes are being written there. Compare the timeline and the latest checkpoint of all nodes:",
            nodes=listed(promoted_nodes),
        )
        yield show_data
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
    yield show_data


def steps_for_data(incident: Incident, failure: Failure) -> Iterator[str]:
    """Yield what to do with the data of a PostgreSQL server that was the primary when it failed."""
    if failure.agent_type in _POSTGRESQL and _was_promoted(incident, failure):
        yield from keep_newest_data(incident, failure.resource)


def _was_promoted(incident: Incident, failure: Failure) -> bool:
    """Say whether the failed instance was promoted, judging by its return code, the status or its last promotion."""
    if failure.rc in (OcfRc.RUNNING_PROMOTED, OcfRc.FAILED_PROMOTED):
        return True
    instances = states_of(incident, failure.resource)
    if any(instance.role in PROMOTED and instance.failed and instance.node == failure.node for instance in instances):
        return True
    changes = [
        event.operation
        for event in between(results_of(incident, failure.resource), 0, failure.time_us or END_OF_TIME)
        if event.node == failure.node and event.operation in ("start", "promote", "demote") and event.rc == OcfRc.OK
    ]
    return changes[-1:] == ["promote"]
