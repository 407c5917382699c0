"""What would prevent a repeat: a finding's own steps without their commands, or else a safeguard for its kind."""

from collections.abc import Iterator, Sequence

from ha_report.common.translation import Phrase, without_colon, without_lead_in
from ha_report.incidents.account.circumstances import Hindrance, HindranceKind
from ha_report.knowledge.error_classes import Error
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, StepKind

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


def _without_commands(step: Step) -> str:
    """Return what a step asks for.  If its commands only read, the sentence that introduces them is dropped, too."""
    return without_colon(step.sentence if step.is_done_by_commands else without_lead_in(step.sentence))
