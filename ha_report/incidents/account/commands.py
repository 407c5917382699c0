"""Finds the commands behind what the cluster logs without a name, such as a confirmed fencing.

The commands come from sudo's log.  Each is a fact of the kind CHANGED, and is matched to its effect by its words and by
having been typed shortly before.
"""

import re

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_about
from ha_report.cluster.model.changes import COMMAND, CONSTRAINT
from ha_report.cluster.model.core import Snapshot, base_name
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SETTLED, SLOW_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.facts.all_facts import facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.history.final_status import last_status
from ha_report.history.settings.lineage import lineage_of
from ha_report.history.transcripts import replaced_failure_lines
from ha_report.incidents.typed_requests import actions_of, clears_other_operation
from ha_report.knowledge.actions import Action, Verb

_ANY_COMMAND = lazy_compile(r"\S")
_CONFIRM = lazy_compile(r"\b(?:stonith_admin (?:--confirm|-C)|pcs stonith confirm)[ =](\S+)")
_STOP = lazy_compile(r"\bsystemctl stop (?:pacemaker|corosync)(?![\w-])|\b(?:crm|pcs) cluster stop\b")
_START = lazy_compile(r"\bsystemctl start (?:pacemaker|corosync)(?![\w-])|\b(?:crm|pcs) cluster start\b")
_NETWORK_CHANGE = lazy_compile(
    r"(?:\S*/)?(?:nft (?!list)|ip6?tables(?:-restore| -[DFP])|firewall-cmd --(?:add|reload)|ufw (?:allow|disable)|ifup "
    r"|ip link set .*\bup\b|nmcli .*\bup\b)"
)
_CLUSTER_TOOL = lazy_compile(r"(?:crm|pcs|cibadmin|stonith_admin)")
_CLEARING_VERBS = (Verb.CLEAR_FAILURES, Verb.REPROBE)


def command_of(data: ClusterData, fact: Fact) -> str:
    """Return the command that somebody ran; empty for any other fact."""
    return change_of(data, fact).command_text if fact.change_kind == COMMAND else ""


def is_cluster_command(data: ClusterData, change: Fact) -> bool:
    """Say whether `change` is a run of crm, pcs, cibadmin or stonith_admin, whose effects are logged separately."""
    return _CLUSTER_TOOL.match(command_of(data, change)) is not None


def is_clean_up_command(data: ClusterData, change: Fact) -> bool:
    """Say whether a change is the run of a command that clears failures."""
    return any(action.verb in _CLEARING_VERBS for action in actions_of(data, change))


def starts_cluster(data: ClusterData, change: Fact) -> bool:
    """Say whether `change` is the run of a command that starts the cluster software."""
    return _START.search(command_of(data, change)) is not None


def constraint_of(data: ClusterData, fact: Fact) -> str:
    """Return the id of the constraint that a ban or a change is about; empty for any other fact."""
    if fact.change_kind == CONSTRAINT:
        return change_of(data, fact).subject
    return fact.constraint or ""


def confirming_command(data: ClusterData, confirmation: Fact) -> Fact | None:
    """Return the command that declared a node to be off."""
    for command in _commands_before(data, order_of(confirmation), SLOW_COMMAND, _CONFIRM):
        if confirmation.node in _CONFIRM.findall(command_of(data, command)):
            return command
    return None


def clearing_command(data: ClusterData, ban: Fact) -> Fact | None:
    """Return the clean-up command that ended `ban`, or None."""
    for command in _commands_before(data, ban.span[1], SLOW_COMMAND, _ANY_COMMAND):
        is_cleared = any(_clears(data, action, ban) for action in actions_of(data, command))
        if is_cleared and order_of(command) > order_of(ban):
            return command
    return None


def unconfirmed_clean_up(data: ClusterData, ban: Fact) -> Fact | None:
    """Return the last command that should have ended the lasting `ban`, unless a later line or status shows that ban."""
    for command in reversed(facts_during(data, (order_of(ban), END_OF_TIME), FactKind.CHANGED)):
        if any(_clears(data, action, ban) for action in actions_of(data, command)):
            return None if _is_shown_after(data, ban, order_of(command)) else command
    return None


def _is_shown_after(data: ClusterData, ban: Fact, time_us: int) -> bool:
    """Say whether a log line or the last status shows, well after `time_us`, the failures on which `ban` rests."""
    since_us, status = time_us + SLOW_COMMAND, last_status(data)
    later_status = status if status and status.order_us > since_us else None
    if later_status and _lists_failure(data, later_status.snapshot, ban):
        return True
    lines = events_about(data, [str(ban.resource)], "fail-count", "banned-by-failures")
    return any(line.node == ban.node for line in between(lines, since_us, END_OF_TIME))


def _lists_failure(data: ClusterData, status: Snapshot, ban: Fact) -> bool:
    """Say whether `status` has a fail count or a failed action for the resource and the node of `ban`."""
    replaced = replaced_failure_lines(data)
    listed = [
        operation
        for operation in data.failed_operations
        if any(source.file == status.file and source not in replaced for source in operation.sources)
    ]
    counts = {(base_name(count.resource), count.node) for count in status.fail_counts}
    operations = {(base_name(operation.resource), operation.node) for operation in listed}
    return (ban.resource, ban.node) in counts | operations


def _clears(data: ClusterData, action: Action, ban: Fact) -> bool:
    """Say whether `action` clears the failures of the resource of `ban` on the node of `ban`."""
    if action.verb not in _CLEARING_VERBS or action.node not in (None, ban.node):
        return False
    if clears_other_operation(data, action, ban):
        return False
    if action.resource is None:
        return True
    lineage, name = lineage_of(data), base_name(action.resource)
    return ban.resource in (lineage.members(name) if action.value == "alone" else lineage.cleaned_with(name))


def leaving_command(data: ClusterData, absence: Fact) -> Fact | None:
    """Return the command that stopped the cluster software on the node of `absence`, or None."""
    if absence.onset is not Onset.REQUEST:
        return None
    for command in _commands_before(data, order_of(absence), SETTLED, _STOP):
        if command.node == absence.node:
            return command
    return None


def joining_command(data: ClusterData, absence: Fact) -> Fact | None:
    """Return the command that ended `absence` by starting the cluster software on the node, or None."""
    for command in _commands_before(data, absence.span[1], SETTLED, _START):
        if command.node == absence.node and order_of(command) > order_of(absence):
            return command
    return None


def reconnecting_command(data: ClusterData, separation: Fact) -> Fact | None:
    """Return the change to a firewall or a network card just before nodes saw each other again."""
    if separation.end is None:
        return None
    for command in _commands_before(data, separation.span[1], SETTLED, _NETWORK_CHANGE):
        if order_of(command) > order_of(separation):
            return command
    return None


def _commands_before(data: ClusterData, time_us: int, reach_us: int, pattern: re.Pattern[str]) -> list[Fact]:
    """Return the commands that match `pattern` within `reach_us` before `time_us`, the latest first."""
    changes = facts_during(data, (time_us - reach_us, time_us + CLOCK_SKEW), FactKind.CHANGED)
    return [fact for fact in reversed(changes) if pattern.search(command_of(data, fact))]
