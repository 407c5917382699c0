"""Lists the obstacles that keep a service off a node, and finds a `Removal` for each: the steps that clear it.

An obstacle is one of the scheduler's `Reason`s, such as a standby, a ban or a fail count. The steps of a removal form a
`Procedure`: first those that repair ("preparing"), then those that let the cluster carry on ("resuming"). Each removal
has a `Doubt`, by which the planner prefers the surest way. A "fault" on a node is no obstacle to the scheduler, but
would fail the next start there, as a missing file does.
"""

from collections.abc import Iterable, Iterator, Sequence
from enum import IntEnum
from functools import cached_property
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.grouping import grouped
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis import advice
from ha_report.diagnosis.causes.probed_causes import start_obstacles
from ha_report.diagnosis.reason_chain.attribute_agents import attribute_setters
from ha_report.diagnosis.reason_chain.making_room import step_to_make_room
from ha_report.diagnosis.reason_chain.obstacles import is_by_design
from ha_report.diagnosis.reason_chain.origins import with_origins
from ha_report.diagnosis.reason_chain.remedies import constraint_removal, is_after_failure, remedies
from ha_report.facts.all_facts import fact_with_id
from ha_report.incidents.failure_records import explained_records
from ha_report.knowledge.actions import Verb
from ha_report.placement.reasons.reason import Reason, without_dependencies
from ha_report.placement.reasons.without_cib import PLAIN_SETTINGS
from ha_report.placement.rehearsal.edits import affects_placement
from ha_report.placement.rehearsal.settled_cluster import SettledCluster
from ha_report.plan.lasting_causes import is_lasting_loss, needs_no_repair, with_shared_causes
from ha_report.plan.procedures import (
    Procedure,
    cause_key,
    clean_ups_of,
    distinct,
    divided,
    joined,
    procedure_for,
    started_nodes,
    without_searches,
)
from ha_report.plan.steps_from_account import with_undoing
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, StepKind, Steps, commands_in
lazy from ha_report.placement.reasons.explain import Explainer, units_of


class Doubt(IntEnum):
    """How much can go wrong in removing an obstacle, the least first."""

    NONE = 0  # it is only the cluster's own state
    COMMANDS = 1  # a known fault, and commands against it
    BY_HAND = 2  # some of the work has no command that is ready to run
    UNKNOWN_CAUSE = 3  # the steps may not help, as the cause is not known
    DISABLED_NODE = 4  # it starts a guest or remote node that somebody has switched off
    AGAINST_DESIGN = 5  # it overrides what somebody has configured


_DOUBT_BY_KIND = {"clone-max": Doubt.AGAINST_DESIGN, "health": Doubt.UNKNOWN_CAUSE}


class Removal(NamedTuple):
    """The steps against one obstacle."""

    procedure: Procedure
    doubt: Doubt
    findings: tuple[Finding, ...] = ()  # the findings whose repairs are among the steps


def obstacles_on(state: SettledCluster, resources: Sequence[str], node: str) -> list[Reason]:
    """Return the scheduler's reasons why `resources` do not serve on `node` in `state`.

    The reasons that keep a dependency off another node come last.
    """
    result = state.result_for(resources)
    explainer, host = Explainer(result), result.cluster.node(node)
    if host is None:
        return []
    reasons: list[Reason] = []
    for name in resources:
        if not state.serves(name) and (units := units_of(result.cluster.resources, name)):
            reasons += explainer.answer(name, units, host).reasons
    roots = dict.fromkeys(root for reason in reasons for root in without_dependencies(reason))
    return sorted(roots, key=lambda root: root.node not in (None, node))


class Removals:
    """Finds the removal of each obstacle, taking the steps from a finding where that knows more than the scheduler."""

    def __init__(self, data: ClusterData, findings: Sequence[Finding], undoing: Steps) -> None:
        """Index `findings` by cause.  The `undoing` steps reverse the changes that set the incident off."""
        self._data, self.findings, self._undoing = data, findings, undoing
        self._by_cause = grouped((each for each in findings if each.claim.outages), cause_key)
        steps = (*undoing, *(step for finding in findings for step in finding.steps))
        self._advised = {*step.actions for step in steps}

    @cached_property
    def _by_failure(self) -> dict[tuple[str | None, str | None], Finding]:
        """The finding on the latest failure of each resource on each node."""
        failures = [(fact_with_id(self._data, fact), each) for each in self.findings for fact in each.claim.failures]
        # The last entry of each key wins: an error before any other finding, and then the latest.
        failures.sort(key=lambda pair: (pair[1].severity == "error", pair[0].time_us or 0))
        return {(fact.resource, fact.node): finding for fact, finding in failures}

    def of(self, state: SettledCluster, reason: Reason) -> Iterator[Removal]:
        """Yield the removals that may clear the obstacle `reason` in `state`, to be tried in turn.

        The first case that applies decides: recorded failures are repaired and cleaned up; an offline node is brought
        back; room is made on a full node; a node gets the attribute that a rule asks for; a constraint is removed; or a
        setting such as a standby is ended. A constraint that looks intended is removed only if that undoes the
        incident's trigger.
        """
        if is_after_failure(reason):
            yield self._of_failures(state, reason)
        elif reason.kind == "node-offline":
            yield self._of_absence(reason)
        elif move := step_to_make_room(self._data, state, reason):
            yield Removal(Procedure(resuming=(move,)), Doubt.AGAINST_DESIGN)
        elif relabelling := self._relabelling(reason):
            yield Removal(Procedure(resuming=relabelling), Doubt.AGAINST_DESIGN)
        elif removal := constraint_removal(self._data, reason):
            undoes_trigger = any(step.actions == removal.actions for step in self._undoing)
            if undoes_trigger:
                yield Removal(Procedure(resuming=(removal,)), Doubt.COMMANDS)
            elif not (is_by_design(reason) or self._heeds_agent(reason) or self.needs_hands(reason)):
                yield Removal(Procedure(resuming=(removal,)), Doubt.AGAINST_DESIGN)
        elif setting := self._of_setting(reason):
            yield setting

    def of_records(self, reasons: Iterable[Reason]) -> list[Removal] | None:
        """Return the removals for `reasons` when no rehearsal can check the result; None if one would be a guess.

        Failures are skipped, as the repair of their cause clears them.
        """
        removals = []
        for reason in (each for each in reasons if not is_after_failure(each)):
            removal = self._of_setting(reason) if reason.kind in PLAIN_SETTINGS else None
            if removal is None:
                return None
            removals.append(removal)
        return removals

    def of_causes(self, causes: Sequence[Finding]) -> Removal:
        """Return one removal that repairs all the findings in `causes`."""
        faults = [each for each in causes if each.claim.topic is not Topic.HELD_BACK]
        repair = procedure_for(with_shared_causes(self._data, causes), self.findings)
        preparing = with_undoing(self._undoing if faults else (), causes, repair.preparing)
        doubt = _doubt_of(preparing) if all(each.basis.names_cause for each in causes) else Doubt.UNKNOWN_CAUSE
        return Removal(Procedure(preparing, repair.resuming), doubt, tuple(causes))

    def _of_setting(self, reason: Reason) -> Removal | None:
        """Return the removal that changes the setting behind `reason`; None if that cannot be rehearsed."""
        steps = () if self.needs_hands(reason) else self._remedies(reason)
        enables = any(action.name == "target-role" for step in steps for action in step.actions)
        enables_node = enables and reason.kind in ("guest-offline", "remote-offline")
        doubt = Doubt.DISABLED_NODE if enables_node else _DOUBT_BY_KIND.get(reason.kind, Doubt.NONE)
        return Removal(Procedure(resuming=steps), doubt) if steps else None

    def _heeds_agent(self, reason: Reason) -> bool:
        """Say whether the constraint in `reason` tests a node attribute that an agent such as ping sets.

        Such a constraint keeps the resource off a node that the agent has found unfit, so it must not be removed.
        """
        setters = attribute_setters(self._data)
        return any(cause.kind == "node-attribute" and cause.name in setters for cause in reason.because)

    def _relabelling(self, reason: Reason) -> Steps:
        """Return the steps that set the node attribute that the rule in `reason` needs, unless the rule is undone."""
        is_undone = any(action.name == reason.element for step in self._undoing for action in step.actions)
        if is_undone or not any(cause.wanted for cause in reason.because):
            return ()
        setting = {(Verb.SET_NODE_ATTRIBUTE, cause.name) for cause in reason.because}
        return tuple(
            step for step in self._remedies(reason) if setting & {(each.verb, each.name) for each in step.actions}
        )

    def is_advised(self, step: Step) -> bool:
        """Say whether a finding, or the undoing of the trigger, advises one of the actions of `step`."""
        return any(action in self._advised for action in step.actions)

    def needs_hands(self, reason: Reason) -> bool:
        """Say whether an obstacle has a remedy that cannot be rehearsed, such as repairing a network."""
        tasks = [step for step in self._remedies(reason) if step.kind is StepKind.TASK]
        return bool(tasks) and not any(affects_placement(action) for step in tasks for action in step.actions)

    def of_faults(self, resource: str, node: str, repaired: Sequence[Finding]) -> Iterator[Removal]:
        """Yield the repairs without which `resource` would fail to start on `node`, beyond the `repaired` findings.

        The scheduler does not know of such faults, as with a missing file. They come from the lasting findings that
        list `node` as faulty. If none of these calls for a repair, the probes examine the node instead, unless the
        resource has replicated data.
        """
        known = []
        for finding in self.findings:
            is_lasting = resource in finding.resources and finding.is_current
            if is_lasting and node in finding.claim.repair.faulty_nodes and not self._is_outdated(finding, node):
                known.append(finding)
        for finding in known:
            if all(finding.number != other.number for other in repaired):
                procedure = Procedure(procedure_for([finding], self.findings).preparing)
                doubt = _doubt_of(procedure.preparing) if finding.basis.names_cause else Doubt.UNKNOWN_CAUSE
                yield Removal(procedure, doubt, (finding,))
        has_known_repair = not all(needs_no_repair(self._data, finding) for finding in known)
        if not has_known_repair and resource not in replicated_resources(self._data):  # a peer's copy may be outdated
            yield from self._of_probed_faults(resource, node)

    def _of_probed_faults(self, resource: str, node: str) -> Iterator[Removal]:
        """Yield the repairs of what the probes find wrong on a node, where no finding calls for a repair."""
        for fault in start_obstacles(self._data, resource, node):
            if not fault.rc:
                continue
            steps = tuple(step.by_default_on(node) for step in fault.fix)
            # Work by hand is a guess here, as no failure has shown what it must achieve.
            is_runnable = _doubt_of(steps) is Doubt.COMMANDS
            yield Removal(Procedure(steps), Doubt.COMMANDS if is_runnable else Doubt.UNKNOWN_CAUSE)

    def _is_outdated(self, finding: Finding, node: str) -> bool:
        """Say whether `finding` no longer shows that a start on `node` would fail.

        That is so in two cases:
        - The finding names no cause, and another finding stands for the resource's latest failure on `node`.
        - Since the finding's last failure, the resource has begun a run on `node`, or on a node where it had failed.
        """
        latest = self._by_failure.get((finding.resource, node), finding)
        if latest is not finding and not finding.basis.names_cause:
            return True
        records = explained_records(self._data, finding)
        if not records:
            return False
        nodes = {node, *(record.fact.node for record in records)}
        return not nodes.isdisjoint(records[-1].later_nodes)

    def _remedies(self, reason: Reason) -> Steps:
        """Return the general steps against `reason`, which need no finding, without the steps that save data."""
        steps = remedies(self._data, with_origins(self._data, reason))
        return tuple(step for step in steps if step.purpose is not Purpose.PROTECT)

    def _of_failures(self, state: SettledCluster, reason: Reason) -> Removal:
        """Return the removal for `reason`, an obstacle that recorded failures have caused, such as a fail count.

        The removal first repairs the findings that explain those failures, the findings with the same cause, and the
        other faults that must be repaired before a clean-up. It then cleans up every recorded failure of these
        findings.

        Its doubt is UNKNOWN_CAUSE if no finding explains the failures, if one names no cause, or if the repair may only
        put the failure off. Otherwise the doubt depends on the repair's steps (see `_doubt_of`).
        """
        recorded = state.failures
        resource = reason.resource and reason.resource.partition(":")[0]
        # `own` are the failures that `reason` is about; `cleared` adds the other failures of the same findings.
        own = [(name, node) for name, node in recorded if resource in (None, name) and reason.node in (None, node)]
        explaining = [self._by_failure[failure] for failure in own if failure in self._by_failure]
        with_same_cause = (other for each in explaining for other in self._by_cause.get(cause_key(each), ()))
        findings = distinct([*explaining, *with_same_cause, *self._awaiting_clean_up(own)])
        numbers = {finding.number for finding in findings}
        explained = {failure for failure, finding in self._by_failure.items() if finding.number in numbers}
        cleared = [failure for failure in recorded if failure in own or failure in explained]
        clean_up = advice.clean_up_step(*(advice.cleanup(self._data, *each) for each in cleared))

        repair = procedure_for(findings, self.findings)
        fixes = with_undoing(self._undoing_for(explaining), explaining, repair.preparing)
        preparing = tuple(step for step in fixes if not step.is_clean_up)
        restarts_node = any(action.verb is Verb.STOP_NODE for step in preparing for action in step.actions)
        resuming = [step for step in repair.resuming if not step.is_clean_up]
        if not restarts_node:  # a node that is merely offline is an obstacle of its own
            resuming = [step for step in resuming if not started_nodes([step])]
        is_explained = bool(explaining) and all(each.basis.names_cause for each in explaining)
        is_sure = is_explained and not self._only_defers_failure(resource, preparing)
        doubt = _doubt_of(preparing) if is_sure else Doubt.UNKNOWN_CAUSE
        return Removal(Procedure(preparing, (clean_up, *resuming)), doubt, tuple(findings))

    def _only_defers_failure(self, resource: str | None, steps: Steps) -> bool:
        """Say whether `steps` only add constraints, while `resource` also has a lasting failure of unknown cause.

        It may then fail again on this node, in spite of the steps.
        """
        verbs = {action.verb for step in steps for action in step.actions}
        if not verbs or not verbs <= {Verb.ADD_ORDER, Verb.ADD_COLOCATION}:
            return False
        own = (finding for (name, _), finding in self._by_failure.items() if name == resource)
        return any(finding.is_current and not finding.basis.names_cause for finding in own)

    def _awaiting_clean_up(self, failures: Sequence[tuple[str, str]]) -> Iterator[Finding]:
        """Yield the lasting troubles, such as an unregistered replica, to repair before `failures` are cleaned up."""
        for finding in self.findings:
            claim = finding.claim
            is_further_fault = finding.is_current and not claim.failures and claim.topic is not Topic.HELD_BACK
            if is_further_fault and any((each.resource, each.node) in failures for each in clean_ups_of(finding)):
                yield finding

    def _undoing_for(self, findings: Sequence[Finding]) -> Steps:
        """Return the steps that undo the incident's trigger, if the files tie a change to one of `findings`."""
        return self._undoing if any(each.claim.reasoning.triggers for each in findings) else ()

    def _of_absence(self, reason: Reason) -> Removal:
        """Return the removal that brings back the offline node of `reason`.

        It always has the general steps for an offline node. These are joined with the steps of a lasting finding on
        that node, if there is one: preferably a finding that starts the node, or else an error on its loss.
        """
        lasting = [each for each in self.findings if each.is_current and each.node == reason.node]
        starting = [each for each in lasting if reason.node in started_nodes(each.steps)]
        unfenced = [each for each in lasting if is_lasting_loss(each) and each.severity == "error"]
        if not (starting or unfenced):
            return Removal(divided(self._remedies(reason)), Doubt.BY_HAND)
        finding = (starting or unfenced)[0]
        # A search for the cause is kept only if that cause may keep the node out.  That is not so for the cause of a
        # failed operation, or of a loss whose finding does not start the node.
        can_skip_searches = finding.claim.failures or not starting
        needed = without_searches(finding) if can_skip_searches else finding
        procedure = joined([procedure_for([needed], self.findings), divided(self._remedies(reason))])
        return Removal(procedure, Doubt.BY_HAND if finding.basis.names_cause else Doubt.UNKNOWN_CAUSE, (finding,))


def _doubt_of(steps: Steps) -> Doubt:
    """Return the doubt of the repair `steps`.

    It is UNKNOWN_CAUSE if they only search, COMMANDS if there are tasks and each has commands that are ready to run,
    and BY_HAND otherwise.
    """
    tasks = [step for step in steps if step.kind is StepKind.TASK]
    if not tasks and any(step.kind is StepKind.SEARCH for step in steps):
        return Doubt.UNKNOWN_CAUSE
    is_runnable = all(step.actions for step in tasks) and not any(command.blanks for command in commands_in(tasks))
    return Doubt.COMMANDS if tasks and is_runnable else Doubt.BY_HAND
