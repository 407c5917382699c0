"""Finds the way back: the node on which a service ran well until somebody closed that node with a standby or a ban.

For example, web ran on node01 until an administrator put node01 in standby, and then failed to start on node02. Ending
the standby is surer than repairing node02. Such a standby or ban is called a closing here.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.asked_actions import actions_asked_by
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.cluster.event_lookups import END_OF_TIME, events_of
from ha_report.cluster.model.changes import COMMAND, NODE_KINDS, SETTING, Change
from ha_report.cluster.nodes.shared_volumes import shared_volume_of
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, CLOCK_SKEW
from ha_report.common.phrases import listed
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.copies.replicated import replicated_resources
from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.resources import ban
from ha_report.facts.all_facts import fact_with_id, facts_of_resource
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.facts.of_changes_and_jobs import change_of
from ha_report.facts.specifics import Operation
from ha_report.incidents.client_services import family_of, service_of, top_of
from ha_report.incidents.failure_records import FailureRecord, explained_records, failure_records
from ha_report.incidents.holds.all_holds import holds_of
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.input_record import change_record
from ha_report.incidents.node_records import node_record
from ha_report.incidents.settings_trial import settings_trial
from ha_report.knowledge.actions import CLUSTER_TOOLS, Verb
from ha_report.knowledge.error_classes import Error
from ha_report.plan.procedures import repairs_of, resumes
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Step, StepKind, Steps, commands_in
from ha_report.wording.times import is_vague, time_formatter, when_phrase

_CLUSTER_COMMANDS = ("pcs", "crm", "cibadmin")  # how their names begin


class ClosedNodes:
    """What the files tell of the nodes that people have closed to one service."""

    def __init__(
        self, data: ClusterData, resources: Sequence[str], causes: Sequence[Finding], findings: Sequence[Finding]
    ) -> None:
        """`causes` keep `resources` down.  Any of the `findings` may show that a node is broken."""
        self._data, self._resources, self._causes, self._findings = data, resources, causes, findings
        self._closings = [hold for hold in holds_of(data, resources) if hold.is_by_hand]
        self._after_good_runs = [each for each in self._closings if self._ended_good_run(each)]

    def ways_back(self) -> list[str]:
        """Return the nodes on which the service ran well until they were closed, the last to be closed first.

        A node is left out if the service would meet new parameters or a harmful change there. There are no nodes at all
        if the service's family has replicated data, since a copy grows stale while its node is closed, or if a cause
        would follow the service to any node.
        """
        families = {family_of(self._data, name) for name in self._resources}
        if any(family_of(self._data, name) in families for name in replicated_resources(self._data)):
            return []
        if self.has_cause_that_moves():
            return []
        closings = [each for each in self._after_good_runs if not self._has_changed_since_start(each)]
        closings.sort(key=lambda closing: closing.begin.latest_us or 0, reverse=True)
        return list(dict.fromkeys(str(closing.node) for closing in closings))

    def steps_to_reopen_rest(self, steps: Sequence[Step]) -> Iterator[Step]:
        """Yield the end of each standby or ban that `steps` leave, although it has helped to keep the service down.

        Only one that somebody is known to have set counts, as a node may be in standby for good. It stays if it may
        guard against something: any sign of a fault on the node, or replicated data, whose copy needs more to rejoin.
        """
        if replicated_resources(self._data):
            return
        ended = self._ended_by(tuple(steps))
        for closing in self._closings:
            if closing in ended or closing.node is None or closing.kind is HoldKind.CONFIGURED_BAN:
                continue
            is_on_record = closing.set_by is not None and closing.is_certain and not is_vague(closing.begin)
            has_fault = self._shows_fault(closing.node) or any(self._holds_on(each, closing) for each in self._causes)
            if is_on_record and not has_fault and node_record(self._data, closing.node).is_up:
                yield replace(self.attributed(self._step_to_end(closing, closing.node)), spares=(closing.node,))

    def _shows_fault(self, node: str) -> bool:
        """Say whether any resource has a failure on record on `node`, or its machine has had a fault at any time."""
        if any(place == node for _, place in settings_trial(self._data).failures_on_record):
            return True
        if any(error.writer == node for error in events_of(self._data, "disk-error", "kernel-bug")):
            return True
        return any(each.node == node and _is_lasting_fault_of_machine(each) for each in self._findings)

    def _step_to_end(self, closing: Hold, node: str) -> Step:
        if closing.resource:
            return step_to_lift_own_ban(self._data, closing.resource, node)
        return advice.end_standby_step(self._data, node)

    def has_cause_that_moves(self) -> bool:
        """Say whether a cause would follow the service to any node."""
        return any(map(self._moves_with_service, self._causes))

    def reopens_broken_node(self, steps: Steps) -> bool:
        """Say whether `steps` end a standby or ban that followed a fault of the node."""
        return any(map(self._follows_fault, self._ended_by(steps)))

    def meets_same_fault(self, steps: Steps, repaired: Sequence[Finding]) -> bool:
        """Say whether `steps` reopen a node on which a cause that is not among the `repaired` holds as well."""
        numbers = {finding.number for finding in repaired}
        left = [cause for cause in self._causes if cause.number not in numbers]
        return any(self._holds_on(cause, closing) for closing in self._ended_by(steps) for cause in left)

    def _ended_by(self, steps: Steps) -> list[Hold]:
        return [each for each in self._closings for step in steps if any(map(each.is_lifted_by, step.actions))]

    def _holds_on(self, cause: Finding, closing: Hold) -> bool:
        """Say whether `cause` lies on a shared file system, or in a change that has also reached the closed node."""
        return self._is_on_shared_volume(cause) or self._is_affected_by(closing, self._triggers_of(cause))

    def attributed(self, step: Step) -> Step:
        """Return `step`, saying who set the standby or ban that the step ends, and whether the service ran until then."""
        closing = next((each for each in self._closings if any(map(each.is_lifted_by, step.actions))), None)
        if closing is None or not resumes(step) or len(step.actions) > 1 or is_vague(closing.begin):
            return step
        words = {
            "node": closing.node,
            "resource": closing.resource,
            "user": closing.user,
            "when": when_phrase(closing.begin, time_formatter(self._data)),
        }
        if closing.resource:
            request = Phrase("Unless {resource} must still stay off {node}, lift that ban.", **words)
            origin = Phrase("{user|Someone} set the ban {when}", **words)
        else:
            request = Phrase("Take {node} out of standby when it is ready.", **words)
            origin = Phrase("{user|Someone} set the standby {when}", **words)
        if closing in self._after_good_runs:
            service = listed(collapse_groups(self._data, self._resources))
            origin = Phrase("{origin}; until then, {service} ran there", origin=origin, service=service)
        return replace(step, sentence=Phrase("{request} {origin}:", request=request, origin=origin))

    def _ended_good_run(self, closing: Hold) -> bool:
        """Say whether all of the service ran on the node until `closing`, with no recent failure on record."""
        if closing.begin.earliest_us is None or self._follows_fault(closing):
            return False
        for name in self._resources:
            run = self._last_run(name, closing.node)
            if run is None or not _lasted_until(run, closing):
                return False
        return not self._recent_failures(closing)

    def _last_run(self, resource: str, node: str | None) -> Fact | None:
        runs = [run for run in facts_of_resource(self._data, resource, FactKind.RAN) if run.node == node]
        return runs[-1] if runs else None

    def _recent_failures(self, closing: Hold) -> list[FailureRecord]:
        """Return the service's failures on the node that are on record, from shortly before `closing` on."""
        since_us = (closing.begin.earliest_us or closing.begin.latest_us or 0) - CAUSE_TO_EFFECT
        services = filter(None, (service_of(self._data, name) for name in self._resources))
        names = {*service.resources for service in services}
        records = (*failure_records(self._data, name, closing.node) for name in names)
        return [each for each in records if each.is_on_record and since_us <= each.fact.span[1] < END_OF_TIME]

    def _follows_fault(self, closing: Hold) -> bool:
        """Say whether `closing` looks like a reaction to a fault of the node, so that reopening the node is risky.

        The time of the closing must be known well. Within `CAUSE_TO_EFFECT` before it, one of these must have happened
        on the node:
        - The service failed more than once, or failed and did not start there again. Only failures on record count.
        - The machine had a lasting fault, a disk error or a kernel bug.
        """
        closed_us = closing.begin.latest_us
        if closed_us is None or is_vague(closing.begin):
            return False
        failures = [each for each in self._recent_failures(closing) if order_of(each.fact) <= closed_us]
        if sum(each.fact.occurrences for each in failures) > 1 or not all(each.was_restarted for each in failures):
            return True
        faults = (each for each in self._findings if each.node == closing.node and _is_lasting_fault_of_machine(each))
        times_us = [microseconds(fault.time) for fault in faults if fault.time]
        errors = (each for each in events_of(self._data, "disk-error", "kernel-bug") if each.writer == closing.node)
        times_us += [error.time_us for error in errors if error.time_us]
        return any(closed_us - CAUSE_TO_EFFECT <= time_us <= closed_us for time_us in times_us)

    def _moves_with_service(self, cause: Finding) -> bool:
        """Say whether the known `cause` of a failure would follow the service to any node.

        It would if it is a file on a shared volume, or lies in the CIB. The latter is inferred from its repair: every
        task consists of ready-to-run commands of the cluster's tools, and has no alternative.
        """
        if not (cause.claim.failures and cause.basis.names_cause):
            return False
        if self._is_on_shared_volume(cause):
            return True
        tasks = [step for step in repairs_of(cause) if step.kind is StepKind.TASK and not resumes(step)]
        is_complete = all(step.actions and not step.alternatives for step in tasks)
        is_in_cib = all(command.tool in CLUSTER_TOOLS and not command.blanks for command in commands_in(tasks))
        return bool(tasks) and is_complete and is_in_cib

    def _is_on_shared_volume(self, cause: Finding) -> bool:
        """Say whether `cause` is a faulty file on a volume that moves with the service, other than the mount point.

        Denied access does not count. Each node has its own accounts, so another node may be allowed to use that file.
        """
        if cause.claim.reasoning.defect is Error.DENIED:
            return False
        path = cause.claim.reasoning.faulty_object or ""
        volume = shared_volume_of(self._data, path)
        return bool(cause.claim.failures) and cause.basis.names_cause and volume not in (None, path.rstrip("/"))

    def _has_changed_since_start(self, closing: Hold) -> bool:
        """Say whether a parameter has changed since `closing`, or the node has got the change that broke another."""
        if any(self._is_later_parameter(change, closing) for change in change_record(self._data).changes):
            return True
        return any(self._is_affected_by(closing, self._triggers_of(cause)) for cause in self._causes)

    def _is_later_parameter(self, change: Change, closing: Hold) -> bool:
        """Say whether `change` has set a parameter with which the service has not run on the node of `closing`."""
        if change.time_us < (closing.begin.latest_us or 0):
            return False
        if change.kind == SETTING and change.name_text.startswith("params "):
            return change.subject in self._resources
        return any(
            each.verb is Verb.SET_PARAMETER and each.resource in self._resources for each in actions_asked_by(change)
        )

    def _is_affected_by(self, closing: Hold, triggers: Sequence[Change]) -> bool:
        """Say whether `triggers`, the changes that broke the service elsewhere, also affect the node of `closing`.

        A parameter that was set after the closing does, as the CIB is shared. A change to a machine does if the same
        change was also made on this node after the service last started there.
        """
        runs = filter(None, (self._last_run(name, closing.node) for name in self._resources))
        started_us = min((run.span[0] for run in runs), default=0)
        if any(self._is_later_parameter(change, closing) for change in triggers):
            return True
        harmful = {_work_of(change) for change in triggers if _changes_machine(change)}
        own = (change for change in change_record(self._data).changes if change.node == closing.node)
        return any(change.time_us > started_us and _work_of(change) in harmful for change in own)

    def _triggers_of(self, cause: Finding) -> list[Change]:
        facts = (fact_with_id(self._data, fact_id) for fact_id in cause.claim.reasoning.triggers)
        return [change_of(self._data, fact) for fact in facts if fact.kind is FactKind.CHANGED]


def _lasted_until(run: Fact, closing: Hold) -> bool:
    """Say whether `run` had begun, and had not ended, at the time of `closing`."""
    ended_us = run.end and (run.end.earliest_us or run.end.latest_us)
    earliest_us, latest_us = closing.begin
    if ended_us is None or earliest_us is None or latest_us is None:
        return False
    return run.span[0] <= latest_us and ended_us >= earliest_us - CLOCK_SKEW


def _is_lasting_fault_of_machine(finding: Finding) -> bool:
    """Say whether `finding` is an error of known cause that is current, and is about no failed operation."""
    claim = finding.claim
    is_fault = claim.topic in (Topic.FAULT, Topic.NETWORK, Topic.MESSAGE) and not claim.failures
    return is_fault and finding.is_current and finding.severity == "error" and finding.basis.names_cause


def _changes_machine(change: Change) -> bool:
    """Say whether `change` is to a node, unlike a cluster command, which is only typed on one."""
    return change.kind in NODE_KINDS and not (change.kind == COMMAND and change.subject.startswith(_CLUSTER_COMMANDS))


def _work_of(change: Change) -> tuple[str, str]:
    """Return what `change` has in common with the same change on another node."""
    return change.kind, change.command_text if change.kind == COMMAND else change.subject


def fatal_starts(data: ClusterData, causes: Sequence[Finding]) -> list[tuple[str, str]]:
    """Return each resource and node of `causes` whose failed start has banned the resource from all nodes."""
    records = (*explained_records(data, cause) for cause in causes)
    fatal = (each.fact for each in records if each.is_fatal and each.is_on_record)
    starts = (fact for fact in fatal if fact.operation is Operation.START)
    return list(dict.fromkeys((fact.resource, fact.node) for fact in starts if fact.resource and fact.node))


def steps_around_fatal_start(data: ClusterData, resource: str, node: str) -> Steps:
    """Return the steps that let `resource` start on another node than `node`; none if Pacemaker has no bans.

    After a clean-up alone, the cluster may try `node` again, and the same error would close all nodes again.
    """
    holder = top_of(data, resource)
    commands = ban(data, holder, node)
    if not commands:
        return ()
    sentence = Phrase(
        "Keep {holder} off {node}, where {resource} would fail again:", holder=holder, node=node, resource=resource
    )
    return Step.run(sentence, *commands), advice.clean_up_step(advice.cleanup(data, resource, node))


def step_to_lift_own_ban(data: ClusterData, holder: str, node: str) -> Step:
    """Return the step that lifts the ban of `holder` from `node`, which `steps_around_fatal_start` has set."""
    sentence = Phrase("Once {node} is repaired, allow {resource} there again:", node=node, resource=holder)
    return Step.run(sentence, advice.clear_bans(data, holder, node))
