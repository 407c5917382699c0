"""Retells steps without their commands: those that repair, and those that prevent a repeat, or else a safeguard."""

from collections.abc import Iterator, Sequence

from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase, without_colon, without_lead_in
from ha_report.incidents.account.circumstances import Hindrance, HindranceKind
from ha_report.knowledge.actions import Verb
from ha_report.knowledge.error_classes import Error
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Rejoin, Step, StepKind

_SAME_SOFTWARE = Phrase("Install the same software, files and accounts on every node, and compare the nodes regularly")
_TEST_SETTINGS = Phrase("Test the service's configuration after every change or release, before it is restarted")
SAFEGUARDS = {
    Error.MISSING: Phrase("Check regularly that every node has the files that the service needs"),
    Error.LIBRARY: _SAME_SOFTWARE,
    Error.DENIED: Phrase("Before owners or permissions are changed, check that the service's account keeps its access"),
    Error.NO_SPACE: Phrase("Raise an alert well before this disk fills up"),
    Error.KEY: Phrase("Watch when certificates expire, and test each new certificate or key on every node"),
    Error.LOGIN: Phrase("When an account or its password changes, update everything that uses it in the same change"),
    Error.UNRESOLVED: Phrase("Before a host name is changed or removed, check which services use it"),
    Error.IN_USE: Phrase("Reserve the service's port on every node, so that no other program takes it"),
    Error.SYNTAX: _TEST_SETTINGS,
    Error.UNSET: _TEST_SETTINGS,
}
_SPARE_SAFEGUARDS = {
    HindranceKind.BAN: Phrase("Clear the ban after every manual move, and check for bans before planned work"),
    HindranceKind.STANDBY: Phrase("End planned work with no node in standby, and raise an alert if a standby lasts"),
    HindranceKind.ABSENCE: Phrase("End planned work with all nodes online, and raise an alert if one stays offline"),
    HindranceKind.OLD_FAILURE: Phrase("Clean up each failure once it is repaired, so that its node is a spare again"),
}


def safeguards_against(hindrances: Sequence[Hindrance]) -> list[str]:
    """Return what would keep a spare available, for those `hindrances` that people had left behind."""
    return [_SPARE_SAFEGUARDS[each.kind] for each in hindrances if each.kind in _SPARE_SAFEGUARDS]


def proposals_for(finding: Finding) -> Iterator[str]:
    """Yield what would prevent a trouble whose cause is known."""
    if not finding.is_explained:
        return
    steps = [step for step in finding.steps if step.purpose is Purpose.PREVENT and step.kind is StepKind.TASK]
    yield from map(_without_commands, steps)
    if not steps and (defect := finding.claim.reasoning.defect) in SAFEGUARDS:
        yield SAFEGUARDS[defect]


def recommendations_in(steps: Sequence[Step]) -> Iterator[str]:
    """Yield what is still to be done.  A search counts only if no other step deals with the cause."""
    due = [step for step in steps if step.purpose not in (Purpose.PREVENT, Purpose.VERIFY) and not step.only_tidies]
    has_repair = any(step.kind is StepKind.TASK and not _only_releases(step) for step in due)
    restores = any(step.purpose is Purpose.RESTORE and step.kind is not StepKind.SEARCH for step in due)
    for step in due:
        if restores and step.spares and not step.rejoin:  # its sentence need not name its node
            yield Phrase("Then get {nodes} back as a spare", nodes=listed(step.spares))
        elif step.kind is StepKind.SEARCH:
            if not has_repair:
                yield Phrase("Investigate and correct the cause")
        elif step.rejoin and step.kind is StepKind.TASK:
            yield _summary_of(step.rejoin)
        elif step.rejoin or not (restores and step.purpose is Purpose.REJOIN):  # a spare node can wait
            yield _without_commands(step)


def _only_releases(step: Step) -> bool:
    """Say whether a step only lets the cluster try again, by clearing failures or lifting a ban."""
    return bool(step.actions) and all(action.verb in (Verb.CLEAR_FAILURES, Verb.CLEAR_BANS) for action in step.actions)


def _summary_of(rejoin: Rejoin) -> str:
    """Return one sentence for all steps of a recipe, whose own sentences are about their scripts."""
    words = {"resource": rejoin.resource, "node": rejoin.node}
    if not rejoin.means.replaces_data:
        return Phrase("Let {resource} rejoin on {node} as a replica", **words)
    return Phrase("Save the data of {resource} on {node}, and then rebuild that replica from the current data", **words)


def _without_commands(step: Step) -> str:
    """Return what a step asks for.  If its commands only read, the sentence that introduces them is dropped, too."""
    return without_colon(step.sentence if step.is_done_by_commands else without_lead_in(step.sentence))
