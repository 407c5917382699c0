"""Finds the change that brought a fault about: one that was corrected to end the outage, or one that the fault names.

For example, somebody edits a file, the service fails, and it comes back after the next edit of that file.  The first
edit is the faulty change, and the second is its *correction*. The *object* of a change is the file, package, setting,
unit or interface that it was made to.
"""

from collections.abc import Sequence
from itertools import product
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.constraint_graph import name_and_parent_names
from ha_report.cluster.model.changes import (
    COMMAND,
    CONFIGURATION_KINDS,
    EDITORS,
    FILE,
    PACKAGE,
    RESOURCE,
    SETTING,
    describe_change,
)
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below
from ha_report.cluster.time_tolerances import ROUNDING, SLOW_COMMAND
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.facts.all_facts import fact_with_id, facts_during, facts_of
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.incidents.account.circumstances import FaultyChange, Hindrance, HindranceKind, dated
from ha_report.incidents.account.commands import is_cluster_command, starts_cluster
from ha_report.incidents.account.model import IncidentAccount, LinkRole, Tie
from ha_report.incidents.account.repairing_changes import deletion_behind
from ha_report.incidents.action_targets import targets_of
from ha_report.incidents.model import Incident
from ha_report.incidents.typed_requests import actions_of
from ha_report.knowledge.actions import Verb
from ha_report.wording.statements import statement_of

# These settings cannot break a resource.  A change to one may lead to a start that fails, but is not why it fails.
_REQUESTS = (
    *("target-role", "is-managed", "maintenance", "standby", "maintenance-mode"),
    *("priority", "resource-stickiness", "migration-threshold", "failure-timeout", "description"),
)
_EDITING_PROGRAMS = (*EDITORS, "sed", "tee", "echo", "printf")
_FOR_PEOPLE = ("/etc/motd", "/etc/motd.d", "/etc/issue", "/etc/issue.net")  # no service depends on these
# Commands that switch something off or on without a path.  The last word that each matches is its name.
_SWITCH = lazy_compile(r"(?:systemctl (?:--now )?(?:un)?mask|if(?:up|down)|ip link set(?: dev)?) (\w[\w.@-]*)")
# Commands that end a process, and leave nothing behind that could keep it from starting again.
_ONE_OFF = lazy_compile(r"(?:systemctl (?:stop|restart|kill)|p?kill|killall) |service \S+ (?:stop|restart)$")


class _Object(NamedTuple):
    """What a change was made to."""

    kind: str  # SETTING, FILE, PACKAGE, or COMMAND for a unit or an interface
    name: str
    resource: str | None = None  # whose setting it is


def faulty_change(data: ClusterData, incident: Incident, account: IncidentAccount) -> FaultyChange | None:
    """Return the change with which `incident` began, or None.  `account` is the chain of events of the incident.

    1. If nothing failed, it is the edit that stopped the service and was later undone.
    2. If the first trouble is no failed operation, such as a lost node, there is none.
    3. Otherwise it is the change whose correction ended the outage.
    4. Failing that, it is the last trigger in `account` that altered an object of the fault.  Raising a timeout does
       not count.
    """
    if not incident.troubles:
        return _undone_request(data, account)
    if incident.troubles[0].kind is not FactKind.FAILED:
        return None
    if corrected := _corrected_change(data, incident, account):
        return corrected
    for link in reversed(account.links):
        if (link.role, link.kind, link.tie) != (LinkRole.TRIGGER, FactKind.CHANGED, Tie.OBJECT):
            continue
        fact = fact_with_id(data, link.statement.facts[0])
        if can_alter(data, fact) and not change_of(data, fact).raises_timeout:
            successor = _successor_of(data, fact)
            is_setting = fact.change_kind == SETTING
            return _described(data, fact)._replace(is_setting=is_setting, successor=successor and dated(successor))
    return None


def broke_only_restart(account: IncidentAccount, change: FaultyChange, hindrances: Sequence[Hindrance]) -> bool:
    """Say whether the object of `change` is proved to be at fault in a failed restart among `hindrances` alone.

    A program can lose its execute bit and keep running.  The fault of `account`, a crash, then has another cause.
    """
    fault, restart = account.fault.finding, account.setback
    if fault is None or restart is None:
        return False
    if not any(each.kind is HindranceKind.BROKEN_SPARE for each in hindrances):
        return False
    return restart.claim.reasoning.faulty_object == change.subject and not change.is_named_in(fault.title)


def _successor_of(data: ClusterData, change: Fact) -> Fact | None:
    """Return the next change of an object of `change`.  The same edit on several nodes counts as one."""
    after_us = order_of(change) + SLOW_COMMAND
    same = (fact for each in _objects_of(data, change) for fact in _changes_by_object(data)[each])
    return min((fact for fact in same if order_of(fact) > after_us), key=order_of, default=None)


def _undone_request(data: ClusterData, account: IncidentAccount) -> FaultyChange | None:
    """Return the edit upon which the cluster stopped a service, if another edit of that setting ended the outage."""
    edits = [link for link in account.links if link.kind is FactKind.CHANGED]
    triggers = [fact_with_id(data, link.statement.facts[0]) for link in edits if link.role is LinkRole.TRIGGER]
    endings = [fact_with_id(data, link.statement.facts[0]) for link in edits if link.is_decisive]
    for trigger, ending in product(triggers, endings):
        made, undone = change_of(data, trigger), change_of(data, ending)
        # An attribute that a rule tests may be corrected on another node.
        is_same_subject = made.subject == undone.subject or made.name_text.startswith("attributes ")
        # Both edits must be of one named setting: an edit of another may end the outage without undoing the first.
        is_undone = made.kind in CONFIGURATION_KINDS and made.name and made.name == undone.name and is_same_subject
        if is_undone:
            return _described(data, trigger)._replace(correction=dated(ending), is_confirmed=True)
    return None


def can_alter(data: ClusterData, fact: Fact) -> bool:
    """Say whether the change `fact` alters a resource or a node, rather than asks for a start, a stop or a move."""
    if fact.change_kind == COMMAND and not is_cluster_command(data, fact):
        return True
    return fact.change_kind == RESOURCE or bool(_objects_of(data, fact))


def _corrected_change(data: ClusterData, incident: Incident, account: IncidentAccount) -> FaultyChange | None:
    """Return the faulty change of `incident`, as shown by a correction that ended the outage; or None.

    The main outage must be over, and not through the cluster's own recovery.  The changes between the last failure and
    the end of the outage are tried as corrections, the latest first.  One is accepted if both of these hold:

    - It concerns the fault.  A setting must belong to the failed resource or a parent.  For any other object, `account`
      must list the change as a repair, or no other object was changed in that time.
    - The same object was also changed before the fault (see `_untried_change`).  That earlier change is the result.

    The result is confirmed only if the object is a setting, and nothing but that resource's settings was repaired.
    """
    outage, fault = incident.main_outage, incident.troubles[0]
    is_by_cluster = account.recovery is not None and not account.recovery.is_by_hand
    if outage is None or not outage.has_logged_end:
        return None
    if is_by_cluster or fault.time_us is None:
        return None
    back_us = outage.span[1]
    failures = [fact for fact in incident.troubles if fact.kind is FactKind.FAILED and order_of(fact) < back_us]
    if not failures:
        return None
    changes = facts_during(data, (order_of(failures[-1]) + 1, back_us), FactKind.CHANGED)
    corrections = [(fact, each) for fact in changes for each in _objects_of(data, fact)]
    touched = {each for _, each in corrections}
    has_other_repair = any(_is_repair_without_object(data, fact) for fact in changes)
    repairs = {link.statement.facts[0] for link in account.links if link.role is LinkRole.REPAIR}
    for correction, changed in reversed(corrections):
        if changed.kind == SETTING:
            concerns_fault = changed.resource in name_and_parent_names(data, str(fault.resource))
        else:
            concerns_fault = correction.id in repairs or len(touched) == 1
        if concerns_fault and (cause := _untried_change(data, changed, fault)):
            # After a repair of anything else, the files do not tell which of them helped.
            is_only_repair = not has_other_repair and all(each.resource == changed.resource for each in touched)
            is_confirmed = changed.kind == SETTING and is_only_repair
            described = _described(data, cause, changed)
            done = dated(deletion_behind(data, correction) or correction)
            return described._replace(correction=done, is_confirmed=is_confirmed)
    return None


def _is_repair_without_object(data: ClusterData, change: Fact) -> bool:
    """Say whether `change` may have repaired something, though it has no object.  Starting the cluster is no repair."""
    return can_alter(data, change) and not (_objects_of(data, change) or starts_cluster(data, change))


def _untried_change(data: ClusterData, changed: _Object, fault: Fact) -> Fact | None:
    """Return the last change of the object `changed` before `fault`, if that change can be to blame; else None.

    The change must have reached the node of `fault`, as a setting or a file on a cluster file system always does.  It
    is not to blame if it raised a timeout, or if the resource started successfully on that node between the two.
    """
    earlier = [fact for fact in _changes_by_object(data)[changed] if order_of(fact) <= order_of(fault) + ROUNDING]
    is_on_all_nodes = changed.kind == SETTING or is_below(changed.name, *cluster_mounts(data))
    earlier = [fact for fact in earlier if is_on_all_nodes or fact.node in (None, fault.node)]
    if not earlier or change_of(data, earlier[-1]).raises_timeout:
        return None
    starts = facts_during(data, (order_of(earlier[-1]), order_of(fault)), FactKind.RAN)
    for run in starts:
        is_same_instance = (run.resource, run.node) == (fault.resource, fault.node)
        # A successful start between the change and the fault shows that the resource can run with the change.
        was_tried = is_same_instance and run.was_started and order_of(earlier[-1]) < order_of(run) < order_of(fault)
        if was_tried:
            return None
    return earlier[-1]


@per_cluster
def _changes_by_object(data: ClusterData) -> dict[_Object, list[Fact]]:
    by_object: dict[_Object, list[Fact]] = {}
    for fact in facts_of(data, FactKind.CHANGED):
        for changed in _objects_of(data, fact):
            by_object.setdefault(changed, []).append(fact)
    return by_object


def _objects_of(data: ClusterData, fact: Fact) -> list[_Object]:
    """Return the objects that the change `fact` was made to, so that a change can be matched with a later correction.

    - A changed file, package or setting is its own object.
    - `systemctl mask nginx` or `ifdown eth0` gives the unit or interface.
    - Any other shell command gives the files that it writes.
    - A cluster command, such as `pcs resource update web port=81`, gives each setting for each resource that it names.

    The files in `_FOR_PEOPLE` and the settings in `_REQUESTS` are left out.
    """
    change = change_of(data, fact)
    if change.kind in (FILE, PACKAGE):
        return [] if is_below(change.subject, *_FOR_PEOPLE) else [_Object(change.kind, change.subject)]
    if change.kind == SETTING:
        name = change.name_text.partition(" ")[2]
        return [_Object(SETTING, name, change.subject)] if name not in _REQUESTS else []
    if change.kind != COMMAND:
        return []
    if switch := _SWITCH.match(change.command_text):
        return [_Object(COMMAND, switch[1])]
    if not is_cluster_command(data, fact):
        return [_Object(FILE, path) for path in change.written_paths if not is_below(path, *_FOR_PEOPLE)]
    words = [word.strip("'\"") for word in change.command_text.split()[1:]]
    names = [word.partition("=")[0] for word in words if "=" in word and not word.startswith("-")]
    settings = [action.name for action in actions_of(data, fact) if action.verb is Verb.SET_PARAMETER]
    resources = sorted(targets_of(data, fact))
    changed = dict.fromkeys(name for name in (*names, *settings) if name and name not in _REQUESTS)
    return [_Object(SETTING, name, resource) for name in changed for resource in resources]


def _described(data: ClusterData, fact: Fact, changed: _Object | None = None) -> FaultyChange:
    """Return the change `fact` as a `FaultyChange`.  `changed` is the object to blame, if the caller knows which.

    A run of an editor is described as a change to the file.  If the same person made that edit on several nodes, the
    description covers them all, and `unrepaired_nodes` lists the nodes on which the file has not changed since.
    """
    change, made = change_of(data, fact), dated(fact)
    clause, unrepaired = made.statement.text, []
    is_edit = change.subject in _EDITING_PROGRAMS if change.kind == COMMAND else change.kind == FILE
    if is_edit and (paths := _objects_of(data, fact)):
        changed = changed or paths[-1]
        edits = _edits_on_all_nodes(data, fact, changed)
        nodes = listed(sorted(edit.node for edit in edits if edit.node))
        edited = (
            change._replace(kind=FILE, effect="modified", subject=changed.name) if change.kind == COMMAND else change
        )
        clause = describe_change(edited, nodes)
        if len(edits) > 1:
            made = made._replace(statement=statement_of(clause, edits))
            last = {each.node: each for each in _changes_by_object(data)[changed]}
            unrepaired = [str(edit.node) for edit in edits if last[edit.node] == edit]
    is_one_off = change.kind == COMMAND and _ONE_OFF.match(change.command_text) is not None
    subject = changed.name if changed else change.subject
    # For a parameter, `change.subject` is the resource.  The parameter's name identifies the change better.
    if change.name_text.startswith("params "):
        subject = change.name_text.removeprefix("params ")
    return FaultyChange(made, clause, subject, change.user, is_one_off=is_one_off, unrepaired_nodes=tuple(unrepaired))


def _edits_on_all_nodes(data: ClusterData, edit: Fact, file: _Object) -> list[Fact]:
    """Return `edit`, and each other node's edit of `file` that the same person made at about that time."""
    by_node, user = {edit.node: edit}, change_of(data, edit).user
    for other in _changes_by_object(data)[file]:
        is_by_same_person = user and change_of(data, other).user == user
        if is_by_same_person and abs(order_of(other) - order_of(edit)) <= SLOW_COMMAND:
            by_node.setdefault(other.node, other)
    return list(by_node.values())
