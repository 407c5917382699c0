"""Divides the steps of findings into those that remove a cause, and those that let the cluster carry on.

The first part is "preparing", such as correcting a file's owner. The second is "resuming", such as a clean-up or the
end of a standby. Keeping them apart lets a plan do all repairs before the cluster tries any start. A "site's own
command" comes from the users' knowledge files, so its effect is not known.
"""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from itertools import chain
from typing import NamedTuple

from ha_report.cluster.grouping import grouped
from ha_report.diagnosis.advice import same_for_others_step
from ha_report.knowledge.actions import Action, Place, Verb
from ha_report.placement.rehearsal.edits import affects_placement
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.results.step import REACH_NODES, Purpose, Step, StepKind, Steps

_MAX_SPELT_OUT = 2  # if more resources than this share a cause, the steps for the first stand for all


class Procedure(NamedTuple):
    """Steps that belong together.  When procedures are joined, all that prepares comes before all that resumes."""

    preparing: Steps = ()
    resuming: Steps = ()

    @property
    def steps(self) -> Steps:
        """Both parts, in order."""
        return *self.preparing, *self.resuming


def distinct(findings: Iterable[Finding]) -> list[Finding]:
    """Return `findings` with each number once, keeping the last version."""
    return [*{each.number: each for each in findings}.values()]


def joined(procedures: Iterable[Procedure]) -> Procedure:
    """Return one procedure that does the work of all `procedures`."""
    parts = [*procedures]
    preparing = dict.fromkeys(procedure.preparing for procedure in parts)
    resuming = (procedure.resuming for procedure in parts)
    return Procedure(tuple(_in_lockstep(preparing)), tuple(chain(*resuming)))


def _in_lockstep(sequences: Iterable[Steps]) -> Iterator[Step]:
    """Yield the steps of `sequences`, one sequence after another.

    Adjacent sequences that share a site's own command are interleaved step by step, so that the shared commands run
    once.
    """
    runs: list[list[Steps]] = []
    for steps in sequences:
        if runs and _share_site_command(runs[-1][0], steps):
            runs[-1].append(steps)
        else:
            runs.append([steps])
    for run in runs:
        for parallel_steps in zip(*run, strict=True):
            step_by_work = {step.commands or step.key: step for step in parallel_steps}
            yield from step_by_work.values()


def _share_site_command(steps: Steps, others: Steps) -> bool:
    """Say whether `steps` and `others` are equally long, and have the same site's command at the same position."""
    if len(steps) != len(others):
        return False
    pairs = zip(steps, others, strict=True)
    return any(step.has_site_command and step.commands == other.commands for step, other in pairs)


def resumes(step: Step) -> bool:
    """Say whether a step lets the cluster carry on, and repairs nothing."""
    return bool(step.actions) and all(action.resumes or action.settles_fencing for action in step.actions)


def started_nodes(steps: Iterable[Step]) -> set[str | None]:
    """Return the nodes on which steps start the cluster."""
    return {action.node for step in steps for action in step.actions if action.verb is Verb.START_NODE}


def clean_ups_of(finding: Finding) -> set[Action]:
    """Return the clean-ups among the steps of a finding."""
    return {*step.actions for step in finding.steps if step.is_clean_up}


def divided(steps: Sequence[Step]) -> Procedure:
    """Split `steps` into a procedure, whose resuming part is the trailing steps that only let the cluster carry on."""
    boundary = len(steps)
    while boundary > 0 and resumes(steps[boundary - 1]):
        boundary -= 1
    return Procedure(tuple(steps[:boundary]), tuple(steps[boundary:]))


def repairs_of(finding: Finding) -> Steps:
    """Return the steps of `finding` that address the trouble: no workarounds, data protection or prevention."""
    return tuple(
        step
        for step in finding.steps
        if step.kind is not StepKind.WORKAROUND and step.purpose not in (Purpose.PROTECT, Purpose.PREVENT)
    )


def procedure_of(finding: Finding) -> Procedure:
    """Return the repairs of `finding` up to the last step that brings something back; all if none does.

    The steps after that one are left to `follow_up_of`. For an operation that is still pending, the finding's
    workaround is used instead, if there is one.
    """
    steps = repairs_of(finding)
    if finding.claim.at_end.is_pending:  # it only has to get what it waits for
        steps = tuple(step for step in finding.steps if step.kind is StepKind.WORKAROUND) or steps
    needed = list(steps)
    while needed and needed[-1].purpose is Purpose.REPAIR:
        needed.pop()
    if finding.claim.topic is Topic.LOST_NODE:  # the search for why it was lost can wait
        needed = [step for step in needed if step.kind is not StepKind.SEARCH]
    return divided(needed or steps)


def follow_up_of(finding: Finding) -> Steps:
    """Return the steps of `finding` that are still worth doing once the trouble no longer blocks a service.

    These are the repairs that restoring the service has not needed, without the clean-ups. If nothing failed and the
    cluster only held the service back, they are only the repairs of a machine.
    """
    if finding.claim.topic is Topic.HELD_BACK:
        return tuple(filter(_is_repair_of_machine, repairs_of(finding)))
    urgent = procedure_of(finding).preparing
    if finding.claim.topic is Topic.LOST_NODE:  # it remains to find out why
        urgent = without_searches(finding).steps
    return tuple(step for step in repairs_of(finding) if step not in urgent and not step.is_clean_up)


def _is_repair_of_machine(step: Step) -> bool:
    """Say whether a step repairs a machine, rather than changing where resources may run.

    Once a service is back, a standby or ban on another node is somebody's choice, but a fault there still needs repair.
    """
    is_on_machine = any(command.place is not Place.ANY_NODE for command in step.commands)
    return is_on_machine and step.kind is StepKind.TASK and not any(map(affects_placement, step.actions))


def cause_key(finding: Finding) -> Hashable:
    """Return a key that is equal for `finding` and every other finding on failures with the same cause."""
    claim = finding.claim
    if not claim.failures:
        return finding.number
    return finding.rule, finding.symptom, claim.reasoning.faulty_object, *claim.chosen_clauses


def shared_procedures(findings: Iterable[Finding]) -> Iterator[Procedure]:
    """Yield the procedure of each of `findings`.  Many resources with one cause share the steps of the first."""
    for first, *others in grouped(findings, cause_key).values():
        model = procedure_of(first)
        yield model
        procedures = [procedure_of(finding) for finding in others]
        names = [*dict.fromkeys(each.resource for each in others if each.resource and each.resource != first.resource)]
        if len(names) < _MAX_SPELT_OUT:
            yield from procedures
            continue
        if any(_work_of(each) != _work_of(model) for each in procedures):
            yield Procedure((same_for_others_step(names, str(first.resource), first.node),))
        yield from (Procedure(resuming=each.resuming) for each in procedures)


def _work_of(procedure: Procedure) -> list[Hashable]:
    return [step.commands or step.key for step in procedure.preparing]


def with_causes(finding: Finding, findings: Sequence[Finding]) -> list[Finding]:
    """Return the known causes among `findings` that would defeat the steps of `finding`, followed by `finding`.

    Such a cause is a lasting fault that either caused `finding`, or keeps out a node which the steps would start.
    """
    starts = started_nodes(finding.steps)

    def is_in_the_way(other: Finding) -> bool:
        if other.number == finding.number or not other.is_current or not other.basis.names_cause:
            return False
        if other.claim.topic not in (Topic.FAULT, Topic.MESSAGE, Topic.NETWORK):
            return False
        keeps_node_out = other.severity == "error" and other.node in starts - {None} and not other.claim.failures
        return keeps_node_out or other.number == finding.links.caused_by

    has_causes = starts or finding.links.caused_by is not None
    return [*filter(is_in_the_way, findings), finding] if has_causes else [finding]


def procedure_for(chosen: Iterable[Finding], findings: Sequence[Finding]) -> Procedure:
    """Return one procedure for the `chosen` findings, preceded by any causes among `findings`.

    The search for a cause is dropped if that cause is known.
    """
    needed: list[Finding] = []
    for finding in chosen:
        *causes, _ = with_causes(finding, findings)
        needed += causes
        if causes and not finding.basis.names_cause:
            needed.append(without_searches(without_guesses(finding, causes)))
        else:
            needed.append(without_guesses(finding, causes))
    return joined(shared_procedures(distinct(needed)))


def without_guesses(finding: Finding, findings: Iterable[Finding]) -> Finding:
    """Return `finding` without its searches and guesses, if its cause among `findings` is cured by restarting a node.

    They would be asked for while the cluster is stopped there.
    """
    cause = next((each for each in findings if each.number == finding.links.caused_by), None)
    if cause is None or not (cause.is_current and cause.basis.names_cause and _restarts_node(cause.steps)):
        return finding
    steps = without_searches(finding).steps
    return finding._replace(steps=tuple(step for step in steps if REACH_NODES not in step.name))


def _restarts_node(steps: Steps) -> bool:
    stopped = {action.node for step in steps for action in step.actions if action.verb is Verb.STOP_NODE}
    return not stopped.isdisjoint(started_nodes(steps))


def without_searches(finding: Finding) -> Finding:
    """Return `finding` without the steps that only search for the cause."""
    return finding._replace(steps=tuple(step for step in finding.steps if step.kind is not StepKind.SEARCH))
