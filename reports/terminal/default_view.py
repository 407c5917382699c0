"""What `show` prints by default: the state, the headline with its deciding line, the account, and the steps.

Where that is too long, the least important parts are left to `--all`.  No sentence is cut.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Literal, NamedTuple

from ha_report.results.finding import Aspect, Finding, Topic
from ha_report.translation import Phrase
from reports.content.report_data import Report
from reports.findings.evidence_parts import MOST_CLUES, with_clues
from reports.findings.labelled_parts import labelled_parts, parts_not_in_account, parts_not_in_state_lines, row_title
from reports.findings.remedy_steps import RemedyStep, numbered_steps
from reports.incident_list.account_rows import MAX_LINKS, screen_rows
from reports.incident_list.entry_texts import notable_recovery_rows
from reports.summary.summary_data import Verdict
from reports.summary.unread_files import unread_file_notes
from reports.terminal.finding import (
    fault_lines,
    file_and_line,
    headline_lines,
    labelled_lines,
    lines_command,
    plan_lines,
    quotation,
    state_lines,
)
from reports.terminal.incident_lines import account_lines, other_incident_count_lines, other_incident_lines
from reports.terminal.style import Terminal

MAX_LINES = 40
MAX_LINES_IF_HEALTHY = 8
MAX_OTHER_FINDINGS = 3
MAX_FURTHER_OUTAGES = 20
MAX_NOTES = 3
_CLUES_BEFORE_STEPS = 5  # that matter more than the later steps, while the cause is not known
_MAIN_LINKS, _FEWEST_LINKS = 5, 2
_CLUES_OF_FAULT = 3  # where another finding gets the steps
_CITING_ASPECTS = (Aspect.SAID, Aspect.DIFFERS, Aspect.CHANGED)  # their parts are printed with their places
_ESSENTIAL_ASPECTS = frozenset({Aspect.CAUSE, Aspect.SAID, Aspect.CHANGED})


class _Selection(NamedTuple):
    """How much of a report is printed."""

    aspects: frozenset[Aspect]
    step_count: int
    link_count: int = MAX_LINKS
    clue_count: int = MOST_CLUES
    incidents: Literal["titles", "downtimes", "count"] = "titles"  # how the other incidents are listed


def lines(report: Report, terminal: Terminal, arguments: Sequence[str] = ()) -> list[str]:
    """Return as much as fits into MAX_LINES; a trouble that lasts always has its steps up to the first command.

    The headlines of further outages come on top of that, so that they do not displace the steps.
    With `arguments`, another command reads the same files.
    """
    report = report.in_local_time
    finding = report.verdict.finding or report.verdict.reminder
    plan = numbered_steps(finding, report.node_names) if finding else []
    if report.verdict.is_healthy:
        return _healthy_lines(report, len(plan), terminal)
    printed: list[str] = []
    others = {
        "titles": [*other_incident_lines(report, terminal), ""],
        "downtimes": [*other_incident_lines(report, terminal, has_titles=False), ""],
        "count": ["", *other_incident_count_lines(report, terminal)],
    }
    most_lines = MAX_LINES + len([*_headlines(_further_outage_findings(report), terminal)])
    knows_cause = finding is not None and finding.basis.names_cause
    is_over = finding is not None and finding.claim.over_us is not None
    for selection in _selections(plan, knows_cause=knows_cause, is_over=is_over):
        printed = [
            *state_lines(report, terminal),
            "",
            *_headline_lines(report.verdict, terminal, selection),
            *_explanation_lines(report, terminal, selection),
            *_account_lines(report, terminal, selection.link_count),
            *_other_finding_lines(report, terminal),
            *plan_lines(plan[: selection.step_count], terminal),
            *others[selection.incidents],
            *_note_lines(report, terminal),
            *_footer(len(plan) - selection.step_count, terminal),
            *lines_command(report, arguments, terminal),
        ]
        if len(printed) <= most_lines:
            break
    return printed


def _selections(plan: Sequence[RemedyStep], *, knows_cause: bool, is_over: bool) -> Iterator[_Selection]:
    """Yield shorter and shorter selections.  Steps are dropped from the end, as each may rely on those before it."""
    aspects = frozenset(Aspect) - {Aspect.RULED_OUT}
    yield _Selection(aspects, step_count=len(plan))
    remedy_count = sum(step.kind != "verify" for step in plan)
    selection = _Selection(aspects, step_count=remedy_count)
    yield selection
    selection = selection._replace(link_count=_MAIN_LINKS)
    yield selection
    selection = selection._replace(aspects=aspects - {Aspect.IMPACT, Aspect.MEANING})
    yield selection
    yield selection._replace(incidents="downtimes")
    needed_clues = 3 if knows_cause else _CLUES_BEFORE_STEPS
    selection = selection._replace(aspects=_ESSENTIAL_ASPECTS | {Aspect.DIFFERS})
    for clues in range(MOST_CLUES, needed_clues - 1, -1):
        yield selection._replace(clue_count=clues, incidents="downtimes")
    if knows_cause:  # the other incidents are news, whereas further clues only confirm it
        for clues in reversed(range(1, needed_clues)):
            yield selection._replace(clue_count=clues, incidents="downtimes")
    selection = selection._replace(clue_count=needed_clues, incidents="count")
    yield selection
    selection = selection._replace(aspects=_ESSENTIAL_ASPECTS)
    first_command = next((step.number for step in plan[:remedy_count] if step.commands), min(remedy_count, 1))
    if is_over:  # what happened then matters more than any step
        first_command = 0
    for count in range(remedy_count, first_command - 1, -1):
        yield selection._replace(step_count=count)
    selection = selection._replace(link_count=_FEWEST_LINKS)  # why it happened matters more than how it went on
    for clues in reversed(range(needed_clues + 1)):
        yield selection._replace(step_count=first_command, clue_count=clues)
    for links in reversed(range(selection.link_count)):
        yield selection._replace(step_count=first_command, clue_count=0, link_count=links)


def _headline_lines(verdict: Verdict, terminal: Terminal, selection: _Selection) -> Iterator[str]:
    """Yield the headline, and below it the finding that gets the steps, if that is another."""
    if fault := verdict.fault:
        aspects = _ESSENTIAL_ASPECTS if Aspect.MEANING in selection.aspects else {Aspect.SAID}
        groups = [group for group in labelled_parts(fault) if group.aspect in aspects]
        yield from fault_lines(fault, with_clues(groups, fault, _CLUES_OF_FAULT), terminal)
        verdict = verdict._replace(sentence=verdict.sequel)
    yield from headline_lines(verdict, terminal)


def _account_lines(report: Report, terminal: Terminal, link_count: int) -> Iterator[str]:
    entry = report.told_incident
    links = screen_rows(report, entry, report.verdict, link_count, has_fault=link_count > _MAIN_LINKS)
    return account_lines(links, notable_recovery_rows(entry), terminal)


def _healthy_lines(report: Report, optional_steps: int, terminal: Terminal) -> list[str]:
    """Return the lines for a healthy cluster, with details if there is room."""
    head = [*state_lines(report, terminal), *headline_lines(report.verdict, terminal)]
    foot = [*_other_finding_lines(report, terminal), *_note_lines(report, terminal), *_footer(optional_steps, terminal)]
    if reminder := report.verdict.reminder:
        return [*head, *terminal.wrapped(reminder.title), *foot]
    if not report.verdict.cause:
        return [*head, *foot]
    details = terminal.wrapped(report.verdict.cause)
    if len(head) + len(details) + len(foot) > MAX_LINES_IF_HEALTHY:
        return [*head, *foot]
    return [*head, *details, *foot]


def _explanation_lines(report: Report, terminal: Terminal, selection: _Selection) -> Iterator[str]:
    """Yield the chosen parts of the explanation, and the deciding line unless one of them cites it."""
    finding = report.verdict.finding
    if report.verdict.fault and finding and not (finding.claim.outages or finding.resource):
        return  # the room goes to the fault
    groups = [group for group in parts_not_in_state_lines(report.verdict, report) if group.aspect in selection.aspects]
    groups = with_clues(groups, report.verdict.finding, selection.clue_count)
    if told := report.told_incident:
        groups = parts_not_in_account(groups, told.account)
    title = report.verdict.sentence
    yield from labelled_lines(groups, terminal, "  ", title=title)
    proof = report.proof(report.verdict.evidence)
    if not proof.first or any(part.words for group in groups for part in group.parts):
        return
    line = (proof.deciding or proof.first)[0]
    if any(line in part.proof[:1] for group in groups if group.aspect in _CITING_ASPECTS for part in group.parts):
        return
    words = " … ".join(words for words in proof.highlighted_words if words in line.text) or line.text.strip()
    if words in title or not proof.deciding:
        text = Phrase("See {place}", place=file_and_line(line))
    else:
        text = Phrase("{label}: {text}", label=file_and_line(line), text=quotation(words))
    yield from terminal.wrapped(text, "  ", "    ", style="soft")


def _other_finding_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield the headlines of the other findings that need attention."""
    others = report.also_found
    if others:
        yield from terminal.heading(terminal.say("Also found"))
    listed = _listed_findings(report)
    yield from _headlines(listed, terminal)
    if more := len(others) - len(listed):
        yield f"  ... {terminal.say.counted('{count} more finding', '{count} more findings', more)}"


def _headlines(findings: Iterable[Finding], terminal: Terminal) -> Iterator[str]:
    for finding in findings:
        yield from terminal.wrapped(row_title(finding), "  ", "    ", style=finding.severity)


def _listed_findings(report: Report) -> list[Finding]:
    return [*report.also_found[:MAX_OTHER_FINDINGS], *_further_outage_findings(report)]


def _further_outage_findings(report: Report) -> list[Finding]:
    """Return the findings beyond the first few that say why yet another resource is down."""
    others, further_findings = report.also_found, []
    first = filter(None, (report.verdict.finding, *others[:MAX_OTHER_FINDINGS]))
    explained = {name for finding in first for name in finding.claim.outages}
    for finding in others[MAX_OTHER_FINDINGS:]:
        if not (finding.claim.is_cause_unknown or explained.issuperset(finding.claim.outages)):
            explained.update(finding.claim.outages)
            further_findings.append(finding)
    return further_findings[:MAX_FURTHER_OUTAGES]


def _note_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield which logs are missing, and what could not be read."""
    notes = unread_file_notes(report)
    if report.verdict.finding:
        gaps = (finding for finding in report.other_findings if finding.claim.topic is Topic.MISSING_DATA)
        notes[:0] = [gap.title for gap in gaps if gap not in report.also_found and not gap.claim.repeats_caveat]
    for text in notes[:MAX_NOTES]:
        yield from terminal.wrapped(text, "! ", "  ")
    if (more := len(notes) - MAX_NOTES) > 0:
        yield f"! {terminal.say.counted('{count} more note on the input', '{count} more notes on the input', more)}"


def _footer(steps_left: int, terminal: Terminal) -> Iterable[str]:
    if not steps_left:
        return terminal.wrapped(Phrase("Add --all for the proof, the timeline and the rest."), style="soft")
    text = Phrase.counted(
        "Add --all for {count} more step, the proof and the timeline.",
        "Add --all for {count} more steps, the proof and the timeline.",
        steps_left,
    )
    return terminal.wrapped(text, style="soft")
