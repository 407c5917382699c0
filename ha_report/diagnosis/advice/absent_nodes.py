"""Steps for a machine that went down or was frozen: how to find out why, and how to bring it back."""

from collections.abc import Iterator
from math import ceil
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import collected_nodes, corosync_node_list
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.nodes.token_timeout import SECOND_MS, token_timeout, token_timeout_at
from ha_report.cluster.time_tolerances import STACK_START_OR_STOP, UNNOTICED_TROUBLE
from ha_report.common.times import instant
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.states import erased_primary
from ha_report.diagnosis.advice import cluster_daemons, journal, start_cluster, system
from ha_report.diagnosis.advice.logs_and_checks import SYSTEM_LOGS, has_log, log_before_boot
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import BrokenLink
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.boots import has_booted_since
from ha_report.history.nodes.reboot_causes import BootEnd, ShutdownKind
from ha_report.history.remaining_effects import outside_cluster, rejoined_after_boot
from ha_report.incidents.all_incidents import incidents_of
from ha_report.knowledge.actions import Place
from ha_report.results.command import Command
from ha_report.results.step import Purpose, Step, StepKind

_MARGIN = 1.5  # the advised timeout is the pause times this
_STEP_S = 5  # and is rounded up to a multiple of this
_MAX_TOLERATED_PAUSE_MS = 40_000  # no value is advised for longer pauses: a failover would take minutes


def unexplained_reset_steps(data: ClusterData, end: BootEnd) -> Iterator[Step]:
    """Yield the steps for a machine that went down without logging why, or whose last lines are missing."""
    node = end.boot.node
    if end.how is ShutdownKind.UNKNOWN:
        yield _previous_boot_search(data, node, end.time_us)
        return
    yield Step(
        Phrase(
            "Check the console of {node}, and the event log of its BMC or hypervisor."
            " Set up kdump to catch a panic next time.",
            node=node,
        ),
        kind=StepKind.SEARCH,
    )


def previous_boot_steps(data: ClusterData, node: str, time_us: int) -> Iterator[Step]:
    """Yield the steps to read what a machine logged before it went down; if the files have that, to look outside it."""
    if has_log(data, node, time_us, *SYSTEM_LOGS):
        sentence = Phrase("Check what the BMC or hypervisor of {node}, and its switches, recorded then.", node=node)
        yield Step(sentence, kind=StepKind.SEARCH)
    else:
        yield _previous_boot_search(data, node, time_us)


def _previous_boot_search(data: ClusterData, node: str, time_us: int) -> Step:
    if _was_out_of_reach(data, node):
        sentence = Phrase("Once {node} is up, read its logs to find out why it was lost:", node=node)
        return Step.search(sentence, _status_since_first_fault(data, time_us))
    return Step.search(
        Phrase("Find out what happened to {node}: power, hardware, kernel, hypervisor or network:", node=node),
        system.BOOT_HISTORY.on(node),
        *(command.on(node) for command in log_before_boot(data, time_us)),
    )


def _status_since_first_fault(data: ClusterData, time_us: int) -> Command:
    """Return the command that reads the logs of all nodes, from well before the incident at a time."""
    begin_us = time_us
    for incident in incidents_of(data.whole or data):
        first_us = incident.begin.latest_us
        if first_us is not None and first_us <= time_us and (incident.end_us is None or time_us <= incident.end_us):
            begin_us = min(begin_us, first_us)
    since = instant(begin_us - UNNOTICED_TROUBLE)
    text = f"{since:%Y-%m-%d %H:%M} UTC" if data.has_zone else f"{since.astimezone(data.zone):%Y-%m-%d %H:%M}"
    return Command(f"ha-report status --from {quote(text)}", "system").on(Place.ANY_NODE)


def _was_out_of_reach(data: ClusterData, node: str) -> bool:
    """Say whether a collection got nothing from a node that is down."""
    was_asked = any(each.name == node for each in collected_nodes(data))
    has_files = any(entry.node == node for entry in data.inputs)
    is_missing = was_asked and not has_files
    return is_missing and not is_node_up(data, node)


def corosync_stop_steps(data: ClusterData, node: str | None, time_us: int | None) -> Iterator[Step]:
    """Yield the step to read the system log for a clean stop of corosync, unless the files have that log."""
    if not has_log(data, node, time_us, *SYSTEM_LOGS):
        sentence = Phrase("Find out who or what stopped corosync on {node|the node}:", node=node)
        yield Step.search(sentence, journal(data, time_us).on(node))


def stall_steps(data: ClusterData, node: str, seconds: float | None, time_us: int | None = None) -> Iterator[Step]:
    """Yield the steps to find out why a machine froze, and to make the cluster tolerate such pauses."""
    yield _stall_search(data, node, time_us)
    timeout = token_timeout(data, node)
    pause_ms = (seconds or 0) * SECOND_MS
    is_tolerated_now = timeout and pause_ms and pause_ms < timeout.length_ms
    if is_tolerated_now and not token_timeout_at(data, node, time_us):
        return  # another timeout was in force then, so it has been raised since
    if timeout is None or seconds is None or not timeout.length_ms < pause_ms <= _MAX_TOLERATED_PAUSE_MS:
        yield Step(
            Phrase("If such pauses cannot be avoided, set a longer token in corosync.conf (deadtime in ha.cf).")
        ).with_purpose(Purpose.PREVENT)
        return
    wanted_s = ceil(seconds * _MARGIN / _STEP_S) * _STEP_S
    yield Step(
        Phrase(
            'If such pauses cannot be avoided, set "{setting}" in {file} on all nodes. The cluster will then also take'
            " longer to detect a real failure.",
            setting=f"token: {wanted_s * SECOND_MS}" if timeout.is_token else f"deadtime {wanted_s}",
            file="corosync.conf" if timeout.is_token else "ha.cf",
        )
    ).with_purpose(Purpose.PREVENT)


def _stall_search(data: ClusterData, node: str, time_us: int | None) -> Step:
    if has_log(data, node, time_us, *SYSTEM_LOGS):
        sentence = Phrase(
            "If {node} is a virtual machine, check whether its hypervisor paused, migrated or starved it then.",
            node=node,
        )
        return Step(sentence, kind=StepKind.SEARCH)
    commands: list[Command] = [system.UPTIME, cluster_daemons.KERNEL_MESSAGES]
    if time_us and has_booted_since(data, node, time_us):
        commands = [*log_before_boot(data, time_us)]
    return Step.search(
        Phrase(
            "Find out why {node} was frozen: check its load, its kernel messages, and what the hypervisor did with it at"
            " that time:",
            node=node,
        ),
        *(command.on(node) for command in commands),
    )


def rejoin(data: ClusterData, node: str, left_us: int | None = None) -> Iterator[Step]:
    """Yield the steps to rejoin a node that is up but has stayed outside the cluster, now and after each boot."""
    outside = outside_cluster(data, node)
    if outside is None or outside.is_refused_by_sbd or rejoined_after_boot(data, node, left_us):
        return
    for unit in (unit for unit in outside.disabled if unit.state == "masked"):
        yield Step.run(
            Phrase("If {unit} is no longer meant to be masked, unmask it:", unit=unit.name),
            system.UNMASK.fill(unit=unit.name).on(node),
        )
    if not outside.is_unit_state_known:
        yield Step.search(
            Phrase("On {name}, check whether Pacemaker is running, and what it logs:", name=node),
            *(command.on(node) for command in (cluster_daemons.CLUSTER_SERVICES, cluster_daemons.CLUSTER_LOG)),
        )
    yield Step.run(Phrase("Start the cluster on {nodes}:", nodes=node), start_cluster(data).on(node))
    if any(unit.state == "disabled" for unit in outside.disabled):
        yield Step.run(
            Phrase("If {node} should rejoin by itself after a boot, enable the cluster there:", node=node),
            cluster_daemons.START_AT_BOOT.on(node),
        ).with_purpose(Purpose.PREVENT)


def rejoin_after_fencing(data: ClusterData, node: str, failed_us: int) -> Iterator[Step]:
    """Yield the steps to bring back a node that was fenced after a failure, and has been away ever since."""
    absences = [fact for fact in facts_of(data, FactKind.ABSENT) if fact.node == node and fact.span[1] > failed_us]
    fencings = [fact for fact in facts_of(data, FactKind.FENCED) if fact.node == node and fact.span[1] >= failed_us]
    if not (fencings and absences and absences[-1].lasts) or is_node_up(data, node) is not False:
        return
    # A node that is back before its fencing is confirmed leaves again at once.
    if len(absences) > 1 and (absences[-1].begin.latest_us or 0) > fencings[0].span[1] + STACK_START_OR_STOP:
        return
    erasures = filter(None, (erased_primary(data, resource) for resource in replicated_resources(data)))
    if any(erased == node for erased, _ in erasures):  # a start could write over what is left of its data
        return
    if outside_cluster(data, node):
        yield from rejoin(data, node)
    elif node not in remote_nodes(data):
        yield Step.run(
            Phrase("If {node} has not rejoined since it was fenced, boot it and start the cluster there:", node=node),
            start_cluster(data).on(node),
        )


def second_link_advice(data: ClusterData) -> Iterator[Step]:
    """Yield the advice to add a link, unless corosync.conf or the logs show that the cluster has several."""
    numbers = {fact.specifics_as(BrokenLink).number for fact in facts_of(data, FactKind.LINK_DOWN)}
    logs_show_several = len(numbers) > 1 or "1" in numbers  # links are numbered from 0
    has_several = logs_show_several or any(len(node.addresses) > 1 for node in corosync_node_list(data))
    if not has_several:
        yield Step(
            Phrase("Give the cluster a second link over another card, so that it survives the loss of one.")
        ).with_purpose(Purpose.PREVENT)
