"""Chooses, among the changes before a recovery, those that touch what had failed.

Each comes with a *tie*, which says how firmly it is connected with the fault: OBJECT if it touched the faulty object or
the service's configuration, and TIME if it only may have helped.
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import (
    BOOT,
    COMMAND,
    CONFIGURATION_KINDS,
    DELETED,
    FILE,
    KERNEL,
    NODE_KINDS,
    RESOURCE,
    TICKET,
    Change,
)
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, ROUNDING, SLOW_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.edited_paths import edited_paths
from ha_report.evidence.used_things import concerns_network
from ha_report.evidence.validity.changes import can_repair, touches
from ha_report.facts.all_facts import fact_with_id, facts_during
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.of_failures import failures_by_fact
from ha_report.incidents.account.commands import is_cluster_command
from ha_report.incidents.account.model import Tie
from ha_report.incidents.action_targets import can_have_repaired
from ha_report.incidents.model import Incident
from ha_report.results.finding import Finding

_MAX_COMMANDS = 2  # the latest
_CLUSTER_SOFTWARE = lazy_compile(r"corosync|pacemaker|heartbeat|\bsbd\b|fence|drbd|booth")


def repairing_changes(
    data: ClusterData, incident: Incident, findings: Sequence[Finding], recovered_us: int
) -> list[tuple[Fact, Tie]]:
    """Return the changes between the last trouble of `incident` and `recovered_us` that may be repairs, with ties.

    A change must be to a troubled node or service.  Then:

    1. If it touches an object that one of `findings` proved faulty, the tie is OBJECT.
    2. If it only touches what failed (see `_touches_subject`), the tie is OBJECT for an edit of the cluster's
       configuration, and TIME for a change to the node, such as a file or a package.
    3. Any other change is left out.
    """
    troubles = [fact for fact in incident.troubles if order_of(fact) < recovered_us]
    if not troubles:
        return []
    culprits = set()
    messages: list[str] = []
    for finding in findings:
        if finding.claim.reasoning.faulty_object:
            culprits.add(finding.claim.reasoning.faulty_object)
        messages += [line.text for line in finding.evidence]
    latest = {(fact.resource, fact.node): fact for fact in troubles}.values()
    repairs = []
    for fact in facts_during(data, (order_of(troubles[-1]), recovered_us), FactKind.CHANGED):
        if deletion_behind(data, fact):
            continue
        change = change_of(data, fact)
        near = [trouble for trouble in latest if _is_to_troubled_node_or_service(data, fact, incident, trouble)]
        if near and any(touches(change, culprit) for culprit in culprits):
            repairs.append((fact, Tie.OBJECT))
        elif any(_touches_subject(data, change, trouble, messages) for trouble in near):
            repairs.append((fact, Tie.TIME if change.kind in NODE_KINDS else Tie.OBJECT))
    if any(tie is Tie.OBJECT for _, tie in repairs):  # a service touches its own files as it starts
        return [(fact, tie) for fact, tie in repairs if tie is Tie.OBJECT or not _is_anonymous_write(data, fact)]
    return repairs


def deletion_behind(data: ClusterData, fact: Fact) -> Fact | None:
    """Return the deletion of a resource, if the change `fact` only took that out of its group.  Both are one command."""
    change = change_of(data, fact)
    if change.name != "members":
        return None
    before, after = (change.before or "").split(), (change.after or "").split()
    deletions = {}
    for other in facts_during(data, (change.time_us - ROUNDING, change.time_us + ROUNDING), FactKind.CHANGED):
        edit = change_of(data, other)
        if (edit.kind, edit.effect) == (RESOURCE, DELETED) and edit.subject in before:
            deletions[edit.subject] = other
    remaining = [name for name in before if name not in deletions]
    return next(iter(deletions.values()), None) if after == remaining else None


def _is_anonymous_write(data: ClusterData, change: Fact) -> bool:
    return change.change_kind == FILE and change_of(data, change).user is None


def edits_after_recovery(data: ClusterData, findings: Sequence[Finding], recovered_us: int) -> list[Fact]:
    """Return the edits soon after `recovered_us` of a file whose earlier edit set off one of `findings`.

    People often move the service first, and then correct the file.  An edit that a failure follows is no correction.
    """
    triggers = (fact_with_id(data, each) for finding in findings for each in finding.claim.reasoning.triggers)
    files = {*_edited_files(data, trigger) for trigger in triggers}
    if not files:
        return []
    end_us = recovered_us + CAUSE_TO_EFFECT
    return [
        fact
        for fact in facts_during(data, (recovered_us + 1, end_us), FactKind.CHANGED)
        if files & _edited_files(data, fact) and not _is_followed_by_failure(data, fact, findings)
    ]


def _edited_files(data: ClusterData, fact: Fact) -> set[tuple[str | None, str]]:
    """Return the node and path of each file that a known person wrote in `fact`."""
    if fact.change_kind not in (FILE, COMMAND):
        return set()
    change = change_of(data, fact)
    return {(change.node, path) for path in edited_paths(data, change)}


def _is_followed_by_failure(data: ClusterData, edit: Fact, findings: Sequence[Finding]) -> bool:
    resources = {finding.resource for finding in findings}
    failures = facts_during(data, (order_of(edit), order_of(edit) + CAUSE_TO_EFFECT), FactKind.FAILED)
    return any(failure.resource in resources and order_of(failure) > order_of(edit) for failure in failures)


def with_commands_before(
    data: ClusterData, incident: Incident, ending: Fact | None, repairs: list[tuple[Fact, Tie]]
) -> list[tuple[Fact, Tie]]:
    """Return `repairs`, plus the last shell commands of the person who ended the outage with the change `ending`.

    For example, mara runs a script and then clears a ban: the script was probably the repair.  Such commands are added
    only if no repair has a known author, and get the tie TIME.  A repair with that tie is dropped if it is a file that
    changed right after one of the commands, as the command already stands for it.
    """
    if ending is None or not incident.troubles:
        return repairs
    if ending.kind is not FactKind.CHANGED:
        return repairs
    person = change_of(data, ending).user
    if person is None or any(change_of(data, fact).user for fact, _ in repairs):
        return repairs
    commands = []
    for fact in facts_during(data, (order_of(incident.troubles[0]), order_of(ending)), FactKind.CHANGED):
        is_own_command = fact.change_kind == COMMAND and change_of(data, fact).user == person
        if is_own_command and not is_cluster_command(data, fact):
            commands.append(fact)
    commands = commands[-_MAX_COMMANDS:]
    kept = []
    for fact, tie in repairs:
        is_replaced = tie is Tie.TIME and _changed_during(fact, commands)
        if not is_replaced:
            kept.append((fact, tie))
    kept += [(command, Tie.TIME) for command in commands]
    return sorted(kept, key=lambda repair: order_of(repair[0]))


def _changed_during(change: Fact, commands: Sequence[Fact]) -> bool:
    """Say whether `change` is to a file, and came right after one of `commands` on the same node."""
    if change.change_kind != FILE:
        return False
    for command in commands:
        delay_us = order_of(change) - order_of(command)
        if command.node == change.node and 0 <= delay_us <= SLOW_COMMAND:
            return True
    return False


def _is_to_troubled_node_or_service(data: ClusterData, change: Fact, incident: Incident, trouble: Fact) -> bool:
    """Say whether `change` is to the node of `trouble`, or to the configuration of the troubled service."""
    if change.change_kind in NODE_KINDS:
        # What `crm resource ...` changed has links of its own.
        return change.node == trouble.node and not is_cluster_command(data, change)
    if change.change_kind not in (*CONFIGURATION_KINDS, TICKET):
        return False
    if not (change.resource and trouble.resource):
        return False
    return can_have_repaired(data, change, incident, trouble.resource)


def _touches_subject(data: ClusterData, change: Change, trouble: Fact, messages: Sequence[str]) -> bool:
    """Say whether `change` touches what failed in `trouble`.  `messages` are the lines that prove the findings.

    A reboot or a new kernel touches everything.  For a failed operation, `can_repair` decides.  For any other trouble,
    an edit of the configuration must name the resource, and a change to the node must concern the network or the
    cluster software.
    """
    if change.kind in (BOOT, KERNEL):
        return True
    failure = failures_by_fact(data).get(trouble.id)
    if failure:
        return can_repair(data, change, failure, messages)
    if change.kind not in NODE_KINDS:
        return trouble.resource in change.resources
    words = f"{change.subject} {change.command_text}"
    return concerns_network(words) or _CLUSTER_SOFTWARE.search(words) is not None
