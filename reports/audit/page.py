"""An audit as one self-contained page, in the style of a report.

Its matrix has a row for each service, a column for the loss of each node, and one for the service's own failure.
"""

from enum import Enum
from typing import NamedTuple

from ha_report.common.translation import Phrase
from ha_report.results.audit import (
    Audit,
    AuditedService,
    Objection,
    OutageState,
    Precondition,
    PreconditionState,
    Problem,
    ServiceImpact,
    ServiceOutcome,
)
from ha_report.results.check_result import CheckLevel
from reports.audit import sentences
from reports.findings.remedy_steps import RemedyStep, has_shell_alternatives, numbered
from reports.html.environment import environment, render_page
from reports.text.language import language_of

STYLES = ("page.css", "answer.css", "cards.css", "tables.css", "evidence.css", "sections.css", "print.css", "audit.css")
SCRIPTS = ("page_data.js", "copy.js")


class Sign(Enum):
    """A sign of the matrix, with its colour and its one meaning; the worst first."""

    WILL_FAIL = "✕", "bad", Phrase("will fail")
    AT_RISK = "!", "warn", Phrase("at risk")
    NOT_KNOWN = "?", "warn", Phrase("not known")
    INTENDED = "=", "soft", Phrase("accepted, or as configured")
    NOT_TRIED = "○", "soft", Phrase("not tried")
    TURNED_OFF = "∅", "soft", Phrase("not used")
    CHECKED = "✓", "good", Phrase("checked")
    UNAFFECTED = "–", "none", Phrase("not affected")

    def __init__(self, symbol: str, style: str, meaning: str) -> None:
        self.symbol, self.style, self.meaning = symbol, style, meaning


_SIGNS_OF_PRECONDITIONS = {
    PreconditionState.YES: Sign.CHECKED,
    PreconditionState.NO: Sign.WILL_FAIL,
    PreconditionState.NOT_KNOWN: Sign.NOT_KNOWN,
    PreconditionState.NOT_USED: Sign.TURNED_OFF,
}


class Cell(NamedTuple):
    """What one failure does to one service, to quorum or to fencing."""

    sign: Sign
    text: str
    remark: str | None = None
    problem: int | None = None  # its number on the page
    proof: str = ""  # when the service last ran there


_NOT_REHEARSED = Cell(Sign.NOT_TRIED, Phrase("not rehearsed"))


class ServiceRow(NamedTuple):
    """A service with a cell for each lost node, and one for its own failure; None where that does not affect it."""

    service: AuditedService
    losses: list[Cell | None]
    resource_failure: Cell | None


def service_rows(audit: Audit) -> list[ServiceRow]:
    """Return the services that run or should, those with problems first."""
    numbered = list(enumerate(audit.scenarios))
    problems: dict[tuple[int, str], int] = {}
    for number, problem in enumerate((*audit.problems, *audit.accepted), 1):
        problems = {(scenario, name): number for scenario in problem.scenarios for name in problem.resources} | problems

    def cell(index: int, impact: ServiceImpact) -> Cell:
        number = problems.get((index, impact.service))
        return _cell(impact, number, is_accepted=number is not None and number > len(audit.problems))

    losses = [
        {impact.service: cell(index, impact) for impact in simulated.impacts}
        for index, simulated in numbered
        if not simulated.resources
    ]
    failure_cells: dict[str, list[Cell]] = {}
    for index, simulated in numbered:
        if simulated.service is not None:
            failure_cells.setdefault(simulated.service, []).extend(
                cell(index, impact) for impact in simulated.impacts if impact.service == simulated.service
            )
    rows = []
    for service in audit.services:
        if service.nodes or service.outage:
            unaffected = _cell_of_outage(service)
            own_failure = unaffected if service.name in failure_cells else _NOT_REHEARSED
            own_failure = min(failure_cells.get(service.name, ()), key=_cell_rank, default=own_failure)
            rows.append(ServiceRow(service, [loss.get(service.name, unaffected) for loss in losses], own_failure))
    return sorted(rows, key=_row_rank)


def _cell_of_outage(service: AuditedService) -> Cell | None:
    """Return the cell for a failure that changes nothing for `service`; None if that is good news."""
    if service.outage is None:
        return None
    if service.outage is OutageState.UNSURE:
        return Cell(Sign.NOT_KNOWN, Phrase("may be down already"))
    if service.outage is OutageState.RUNS_TWICE:
        return Cell(Sign.WILL_FAIL, Phrase("Running on two nodes at once"))
    return Cell(Sign.WILL_FAIL, Phrase("is out of service already"))


def _row_rank(row: ServiceRow) -> tuple[bool, int]:
    """Put what is out first, and then go by the worst cell; all rows without a problem have the same rank."""
    cells = filter(None, (*row.losses, row.resource_failure))
    return row.service.outage is None, min([list(Sign).index(Sign.NOT_KNOWN), *map(_cell_rank, cells)])


def _cell_rank(cell: Cell) -> int:
    return list(Sign).index(cell.sign)


def _cell(impact: ServiceImpact, problem: int | None, *, is_accepted: bool) -> Cell:
    if impact.objection:
        return _cell_of_objection(impact.objection, sentences.outcome_text(impact))._replace(proof=impact.proof)
    if is_accepted:
        return Cell(Sign.INTENDED, sentences.outcome_text(impact), Phrase("accepted"), problem)
    return Cell(_sign_of(impact), sentences.outcome_text(impact), sentences.start_remark(impact), problem, impact.proof)


def _cell_of_objection(objection: Objection, text: str) -> Cell:
    alarm = Sign.WILL_FAIL if objection.rules_out else Sign.AT_RISK
    sign = Sign.INTENDED if objection.is_accepted else alarm
    return Cell(sign, text, sentences.objection_text(objection), objection.number)


def _sign_of(impact: ServiceImpact) -> Sign:
    if impact.level is CheckLevel.WILL_FAIL:
        return Sign.WILL_FAIL
    if impact.level is CheckLevel.AT_RISK or impact.ending is ServiceOutcome.NOT_NOTICED:
        return Sign.AT_RISK
    if impact.level is CheckLevel.ADVICE:
        return Sign.INTENDED
    if impact.ending is ServiceOutcome.NOT_KNOWN:
        return Sign.NOT_KNOWN
    runs_already = impact.ending is ServiceOutcome.CONTINUES and impact.start is None
    return Sign.CHECKED if runs_already and impact.is_certain else Sign.NOT_TRIED


def precondition_cell(precondition: Precondition | None, *, needs_trial: bool) -> Cell | None:
    """Return the cell for `precondition`; with `needs_trial`, only a device that has answered gets a tick."""
    if precondition is None:
        return None
    if precondition.objection:
        return _cell_of_objection(precondition.objection, precondition.sentence)
    if needs_trial and precondition.holds is PreconditionState.YES and not precondition.is_tried:
        return Cell(Sign.NOT_TRIED, precondition.sentence, Phrase("Not tried."))
    return Cell(_SIGNS_OF_PRECONDITIONS[precondition.holds], precondition.sentence)


def render(audit: Audit, language: str = "en") -> str:
    """Return the text of the page."""

    def steps_of(problem: Problem) -> list[RemedyStep]:
        return numbered(problem.fix)

    return render_page(
        environment(say=language_of(language)).get_template("audit.html.j2"),
        STYLES,
        SCRIPTS,
        audit=audit,
        words=sentences,
        steps_of=steps_of,
        levels=list(CheckLevel),
        signs=Sign,
        precondition_cell=precondition_cell,
        rows=service_rows(audit),
        losses=[scenario for scenario in audit.scenarios if not scenario.resources],
        has_shells=any(has_shell_alternatives(steps_of(problem)) for problem in (*audit.problems, *audit.accepted)),
    )
