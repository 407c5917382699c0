"""Commands that repair or promote something by hand, which is safe only while the cluster has it stopped on all nodes.

While an instance is running, such a command can mount a file system twice, start a service twice or make a second primary.
That destroys data.
Sources: PostgreSQL's documentation on failover (26.3) and pg_rewind; `pgsql_notify_pre_demote()` of PAF; the lock file of
`pgsql_promote()` in heartbeat/pgsql of resource-agents.
"""

from collections.abc import Iterator
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import clone_of, states_of
from ha_report.cluster.event_lookups import END_OF_TIME, START_OF_TIME, between, results_of
from ha_report.cluster.model.core import PROMOTED, OcfRc
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.directories import data_directory
from ha_report.copies.drbd_recovery import has_unseen_disk, may_be_forced
from ha_report.copies.lock_files import collected_lock, lock_file
from ha_report.copies.model import CopyState
from ha_report.copies.sources import is_following, successor
from ha_report.copies.states import caught_up_us, copies_at, erased_primary, latest_primary, only_current_copy
from ha_report.diagnosis.advice.command_template import template_of
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.advice.fixed_commands import databases, storage
from ha_report.diagnosis.advice.nodes import watch
from ha_report.diagnosis.advice.recipes import steps_to_rejoin
from ha_report.diagnosis.advice.resources import cleanup, locate, start, stop
from ha_report.history.failure_onset import failure_times_us
from ha_report.history.operations.model import Failure
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Means, Place, Verb
from ha_report.knowledge.row_steps import Shell
from ha_report.results.command import Command
from ha_report.results.step import Rejoin, Step

UNLOCK_PRIMARY = "unlock-primary"  # the name of the step that removes a lock file, and keeps the data
_POSTGRESQL = ("pgsql", "pgsqlms")
_RECOVER_POSTGRESQL = Shell(
    "runuser -u {system_user|postgres} -- {postgres|postgres} --single -D {pgdata|PGDATA} {config_option|} postgres </dev/null",
    "destroys",
    Action(Verb.CHANGE_MACHINE, name="{pgdata}"),
)


def _steps_to_stop_everywhere(data: ClusterData, resource: str, condition: str) -> Iterator[Step]:
    step = Phrase(
        "This interrupts {resource} and everything that depends on it. Have the cluster stop it on all nodes:",
        resource=resource,
    )
    yield Step.run(Phrase.joined([condition, step]), *stop(data, clone_of(data, resource)))


def repair_file_system(data: ClusterData, resource: str, node: str, device: str) -> Iterator[Step]:
    """Yield the steps to repair a file system; none if a node has mounted it."""
    if present_state(data).location(resource).runs:
        yield Step.caution(Phrase("{resource} is mounted now. Do not repair it while it is in use.", resource=resource))
        return
    condition = Phrase("Do this only if no node has it mounted, and you have backed up the device.")
    top_resource = clone_of(data, resource)
    yield from _steps_to_stop_everywhere(data, resource, condition)
    yield Step.run(
        Phrase(
            "Continue only when this shows that {resource} is NOT running, and every other node is online or known to be off:",
            resource=resource,
        ),
        locate(data, top_resource),
        watch(data),
    )
    yield Step.run(
        Phrase.joined([condition, Phrase("Repair the file system on {node}, and on no other node:", node=node)]),
        Command(f"fsck {quote(device)}", "system", Action(Verb.CHANGE_MACHINE, resource), "destroys").on(node),
    )
    yield Step.run(Phrase("Let the cluster run {resource} again:", resource=resource), *start(data, top_resource))


def force_drbd_primary(data: ClusterData, resource: str, node: str, drbd_resource: str) -> Iterator[Step]:
    """Yield the advice on making a node primary, if the files show that no better copy is within reach."""
    if has_unseen_disk(data, resource):
        yield Step.run(
            Phrase(
                "Do not force a promotion yet: a diskless node may have the newest data on a detached disk. Compare the"
                " generation identifiers of all disks:"
            ),
            storage.DRBD_GENERATIONS.fill(drbd_resource=drbd_resource).on(Place.EACH_NODE),
        )
        return
    if not may_be_forced(data, resource, node):
        yield Step.caution(Phrase("Do not force a promotion while another node may have newer data."))
        return
    yield Step(
        Phrase(
            "Only if the newer data of the other node is lost for good, declare that of {node} good, while the cluster has"
            " {resource} stopped on all nodes. Changes that only the other node had are lost. ha-report has no tested"
            " commands for this: see “primary --force” in drbdsetup(8).",
            node=node,
            resource=resource,
        ),
        is_outline=True,
    )


def recover_crashed_primary(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield the steps for a crashed PostgreSQL primary whose data the agent (pgsqlms) rejects.

    It may recover only if the files show that no other node has taken its place.  A server in single-user mode
    recovers, takes no connections, and closes its data.  Source: postgres(1); `pgsql_start()` of PAF.
    """
    location = present_state(data).location(resource)
    if node in location.running:
        return
    is_stopped_elsewhere = location.every_node_known and not location.unknown and set(location.possibly) <= {node}
    if not is_stopped_elsewhere or _has_other_primary(data, resource, node):
        yield from rebuild_replica(data, resource, node)
        return
    yield from keep_newest_data(data, resource)
    configured = client_values(data, resource)
    condition = Phrase("Do this only if no other node has been promoted since the crash.")
    yield from _steps_to_stop_everywhere(data, resource, condition)
    yield Step.run(
        Phrase(
            "The status may still show it, because its stop fails. Continue only when this lists no server on each node:",
        ),
        databases.POSTGRESQL_PROCESSES.fill(**configured).on(Place.EACH_NODE),
    )
    yield Step.run(
        Phrase.joined([condition, Phrase("On {node}, start it only to run recovery. It exits when done:", node=node)]),
        template_of(_RECOVER_POSTGRESQL).fill(**configured).on(node),
    )
    yield Step.run(
        Phrase("Clean up, and let the cluster run {resource} again:", resource=resource),
        cleanup(data, resource, node),
        *start(data, clone_of(data, resource)),
    )


def _has_other_primary(data: ClusterData, resource: str, node: str) -> bool:
    """Say whether another node has the primary copy, or was the last to be promoted."""
    primaries = {copy.node for copy in copies_at(data, resource) if copy.state is CopyState.PRIMARY}
    last_promoted = present_state(data).last_promoted_node(resource)
    return any(other not in (node, None) for other in (*primaries, last_promoted))


def rebuild_replica(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield the steps for a PostgreSQL server that only a fresh copy can help."""
    if recipe := steps_to_rejoin(data, Rejoin(resource, node, Means.COPY)):
        yield from recipe
    elif not is_following(data, resource, node):
        yield from keep_newest_data(data, resource)
        yield from _copy_without_recipe(data, resource, node)


def _copy_without_recipe(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield an outline: without the state of the copies, no script can make its checks."""
    has_newest_data = node in (only_current_copy(data, resource), *present_state(data).promoted_nodes(resource))
    if has_newest_data or erased_primary(data, resource):
        return
    step = Phrase(
        "To follow the primary, {node} needs pg_rewind or a fresh copy. With PostgreSQL stopped on {node}, move its data"
        " directory aside and keep it. Do not move one that has a file system mounted inside. Then copy the data with"
        " pg_basebackup, as in “Log-Shipping Standby Servers” in PostgreSQL's manual, and put back that node's own settings.",
        node=node,
    )
    if not present_state(data).promoted_nodes(resource):
        step = Phrase.joined([Phrase("Do this only if another node is promoted."), step])
    yield Step(step)


def rebuild_mysql_replica(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield the steps to give a MySQL replica a fresh copy; none if it has been promoted since."""
    if recipe := steps_to_rejoin(data, Rejoin(resource, node, Means.COPY)):
        yield from recipe
    elif node not in present_state(data).promoted_nodes(resource):
        save = Phrase(
            "The replica on {node} may have changes that the source lacks. Once the cluster has stopped it there, save its"
            " data directory, and any binary, relay and InnoDB logs outside it.",
            node=node,
        )
        yield Step(save)
        yield Step(
            Phrase(
                "Rebuild the replica on {node} from a fresh backup of the promoted instance, and set its replication position to"
                " that of the backup.",
                node=node,
            )
        )


def keep_newest_data(data: ClusterData, resource: str) -> Iterator[Step]:
    """Yield the steps to find out which PostgreSQL server has the latest changes, before any are lost."""
    promoted = present_state(data).promoted_nodes(resource)
    if erased := erased_primary(data, resource):
        yield from steps_after_erasure(data, resource, erased[0])
        return
    if not promoted and (node := only_current_copy(data, resource)):
        yield keep_only_copy(node)
        return
    if promoted:
        sentence = Phrase(
            "Leave {nodes} promoted: new changes are being written there. A former primary may have changes that it never"
            " sent, so save its data before pg_rewind or pg_basebackup. Compare the timelines and checkpoints:",
            nodes=listed(promoted),
        )
    else:
        sentence = Phrase(
            "Keep the data of every node, and promote none by hand. The node that was promoted last is the one to go on"
            " with. Compare the timelines first, and then the checkpoints:"
        )
    comparison = databases.POSTGRESQL_DATA.fill(**_postgresql_settings(data, resource)).on(Place.EACH_NODE)
    yield Step.run(sentence, comparison).named("compare-copies", resource)


def steps_after_erasure(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield the steps for a last primary whose data is gone.  No command promotes an older copy: that gives it up."""
    yield Step(
        Phrase(
            "Write nothing to the disk of {path} on {node}. If the data was only moved, or its file system is not mounted,"
            " put it back. Otherwise restore it from a backup and the archived logs.",
            path=data_directory(data, resource, node),
            node=node,
        )
    )
    yield Step.caution(
        Phrase(
            "Keep the older data on {nodes}. Promoting it gives up all later changes, which is for the owner of the data to"
            " decide.",
            nodes=listed(copy.node for copy in copies_at(data, resource) if copy.node != node),
        )
    )


def keep_only_copy(node: str) -> Step:
    """Return the caution for a node whose data no other has."""
    return Step.caution(
        Phrase("{node} has the only current data: do not rebuild it, and promote no other node.", node=node)
    ).named("keep-only-copy", node)


def keep_lock(data: ClusterData, resource: str, node: str, standby: str) -> Step:
    """Return the caution for a last primary that is about to be replaced."""
    sentence = Phrase(
        "Leave {lock} on {node}: {standby} will take over, so {node} must get its data from there before it starts.",
        lock=lock_file(data, resource),
        node=node,
        standby=standby,
    )
    return Step.caution(sentence).named("keep-lock", resource, node)


def unlock_postgresql(data: ClusterData, resource: str, node: str, lock: str | None = None) -> Iterator[Step]:
    """Yield the steps that let a former primary start although pgsql has left its lock file; none if it is running."""
    if node in present_state(data).location(resource).running:
        return
    if erased := erased_primary(data, resource):
        yield from steps_after_erasure(data, resource, erased[0])
        return
    if recipe := steps_to_rejoin(data, Rejoin(resource, node, Means.COPY, lock)):
        yield from recipe
        return
    yield from rebuild_replica(data, resource, node)
    if collected_lock(data, resource, node) is not False:
        yield _unlocking_step(data, resource, node, _unlock_instruction(data, resource, node), lock)


def _unlock_instruction(data: ClusterData, resource: str, node: str) -> str:
    if only_current_copy(data, resource) == node:
        return Phrase(
            "If no other node has been promoted since, remove the lock file, so that {node} can be the primary again:",
            node=node,
        )
    return Phrase(
        "Remove the lock file only once {node} has a fresh copy, or if no other node was promoted after it. Otherwise"
        " changes are lost:",
        node=node,
    )


def _unlocking_step(data: ClusterData, resource: str, node: str, sentence: str, lock: str | None = None) -> Step:
    removal = databases.REMOVE_POSTGRESQL_LOCK.fill(lock=lock or lock_file(data, resource)).on(node)
    return Step.run(sentence, removal).named(UNLOCK_PRIMARY, resource, node)


def _postgresql_settings(data: ClusterData, resource: str) -> dict[str, str]:
    """Return the values for commands on the data itself.  With datadir, pgsqlms has only the configuration in pgdata."""
    values = client_values(data, resource)
    return values | {"pgdata": values["datadir"]} if "datadir" in values else values


def steps_for_data(data: ClusterData, failure: Failure) -> Iterator[Step]:
    """Yield what to do with the data of a PostgreSQL server that failed as the primary, and has not followed since."""
    if failure.agent_type not in _POSTGRESQL or not _was_promoted(data, failure):
        return
    resource, node = failure.resource, failure.node
    if node and failure.time_us and caught_up_us(data, resource, node, max(failure_times_us(failure))):
        return
    present = present_state(data)
    is_replaced = node in present.location(resource).stopped and present.promoted_nodes(resource)
    if failure.agent_type == "pgsql" and node and is_replaced:  # its lock file would fail the next start
        yield from unlock_postgresql(data, resource, node)
        return
    last_primary = latest_primary(data, resource) or node
    if failure.agent_type == "pgsql" and last_primary and present.is_stopped(resource):
        yield from unlock_last_primary(data, resource, last_primary)
    else:
        yield from keep_newest_data(data, resource)


def unlock_last_primary(data: ClusterData, resource: str, node: str) -> Iterator[Step]:
    """Yield the steps that let the node with the last writes start again, if it still has them."""
    if standby := successor(data, resource):
        if collected_lock(data, resource, node) is not False:
            yield keep_lock(data, resource, node, standby)
        return
    yield from keep_newest_data(data, resource)
    if erased_primary(data, resource):
        return
    has_lock = collected_lock(data, resource, node)
    instruction = _unlock_instruction(data, resource, node)
    if has_lock is None:
        reason = Phrase("If the agent has left PGSQL.lock on {node}, it refuses to start there.", node=node)
        yield _unlocking_step(data, resource, node, Phrase.joined([reason, instruction]))
    elif has_lock:
        yield _unlocking_step(data, resource, node, instruction)


def _was_promoted(data: ClusterData, failure: Failure) -> bool:
    """Say whether the failed instance was promoted, judging by its return code, the status or its last promotion."""
    if failure.rc in (OcfRc.RUNNING_PROMOTED, OcfRc.FAILED_PROMOTED):
        return True
    instances = states_of(data, failure.resource)
    if any(instance.role in PROMOTED and instance.failed and instance.node == failure.node for instance in instances):
        return True
    changes = [
        event.operation
        for event in between(results_of(data, failure.resource), START_OF_TIME, failure.time_us or END_OF_TIME)
        if event.node == failure.node and event.operation in ("start", "promote", "demote") and event.rc == OcfRc.OK
    ]
    if changes:
        return changes[-1] == "promote"
    if not (failure.node and failure.time_us):
        return False
    # The logs may begin after its promotion.  If it was promoted, its recovery begins with a demotion.
    later = between(results_of(data, failure.resource), failure.time_us, END_OF_TIME)
    operations = (event.operation for event in later if event.node == failure.node)
    return next((name for name in operations if name not in ("monitor", "notify")), None) == "demote"
