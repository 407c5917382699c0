"""Renders `show --brief`: the default layout without its events and clues, on one screen.

Parts of the explanation are left out to make it fit.  Steps are never cut: a sentence may warn of the command that
follows it.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.results.finding_wording import Aspect
from reports.findings.block_order import block_heading, divided_plan, state_above_blocks
from reports.findings.block_parts import Explanation, explanation_of, full_headline, related_headline
from reports.findings.labelled_parts import LONGEST_TITLE, row_title
from reports.findings.remedy_steps import RemedyStep, first_steps, numbered
from reports.summary.answer_data import Headline
from reports.summary.summary_data import Summary
from reports.terminal.block_lines import lines_below_headline
from reports.terminal.finding import confidence_of
from reports.terminal.state_lines import state_lines
from reports.terminal.step_lines import closing_lines, plan_lines
from reports.terminal.style import Terminal, display_width

ROWS = 23  # of a screen of 24, so that the prompt after them leaves the first one visible
STATE_ROWS, TITLE_ROWS = 6, 3
EXPLANATION_ROWS = 6  # reserved for the explanation, unless that leaves no room for a command
MAX_OTHERS = 3  # findings; only the first is sure of its room
_FIRST_ROWS = 2  # of the explanation, and of each other finding
_IMPORTANCE = (Aspect.CAUSE, Aspect.SAID, Aspect.CHANGED, Aspect.DIFFERS, Aspect.MEANING, Aspect.OPEN)
_SENTENCE_END = lazy_compile(r"(?<=\.)(?= )|(?<=。)")
_OPEN_QUOTATION = lazy_compile(r"“[^”]*$|「[^」]*$")
_COLOUR = lazy_compile(r"\x1b\[[\d;]*m")


def state_and_headline(report: Summary, terminal: Terminal, *, may_cut: bool = True) -> list[str]:
    """Return what is down, and the headline.  Where no fuller output follows, the state must not be cut."""
    report = report.in_local_time
    title, finding = report.headline.sentence, report.headline.finding
    if finding and len(title) > LONGEST_TITLE:
        title = full_headline(finding)
    title = report.answer.heading(title)
    state = _state_rows(report, terminal) if may_cut else state_lines(report, terminal)
    return [*state, *_title_rows(title, report.headline, terminal)]


def lines(report: Summary, terminal: Terminal) -> list[str]:
    """Return lines that take at most ROWS rows of the terminal."""
    report = report.in_local_time
    head, plan = _head_rows(report, terminal), numbered(report.answer.plan)
    room = ROWS - len(head) - len(_footer(len(plan), terminal))
    rest = room - len(_other_finding_rows(report, terminal, 1))
    reserved = len(_explanation_rows(report, terminal, EXPLANATION_ROWS))
    own_steps = divided_plan(report.answer.blocks, plan).by_block[0] or plan  # the others need their causes
    shown = _fitting_steps(own_steps, terminal, rest - min(reserved, _FIRST_ROWS), rest - reserved)
    step_rows = _step_block(shown, terminal)
    body = [*_explanation_rows(report, terminal, rest - _row_count(step_rows, terminal)), *step_rows]
    closing = closing_lines(plan, terminal)
    if shown == plan and _row_count([*body, *closing], terminal) <= rest:
        body += closing
    others = (_other_finding_rows(report, terminal, count) for count in range(MAX_OTHERS, 0, -1))
    body += next((rows for rows in others if _row_count([*body, *rows], terminal) <= room), [])
    gap = [""] if _row_count(body, terminal) < room else []
    return [*head, *body, *gap, *_footer(sum(step not in shown for step in plan), terminal)]


def _head_rows(report: Summary, terminal: Terminal) -> list[str]:
    """Return the state and the headline; of several blocks, also what the first is about."""
    answer = report.answer
    above = replace(report, answer=answer._replace(state_lines=state_above_blocks(answer)))
    heading = terminal.wrapped(block_heading(answer.blocks[0], answer), "", "  ", "head")[:_FIRST_ROWS]
    title = answer.heading(answer.headline.text)
    return [*_state_rows(above, terminal), "", *heading, *_title_rows(title, answer.headline, terminal)]


def _state_rows(report: Summary, terminal: Terminal) -> list[str]:
    state = list(state_lines(report, terminal))
    return state if len(state) <= STATE_ROWS else [*state[: STATE_ROWS - 1], "  …"]


def _title_rows(title: str, headline: Headline, terminal: Terminal) -> list[str]:
    confidence = confidence_of(headline, terminal)
    title = terminal.say.text(title)
    rows = _wrap_and_truncate(title, TITLE_ROWS, terminal, after=terminal.say.aside(confidence), later="")
    return [terminal.paint(row, headline.severity) for row in rows]


def _explanation_rows(report: Summary, terminal: Terminal, room: int) -> list[str]:
    """Return what failed and the deciding line, with each further part that fits into `room` rows."""
    block = report.answer.blocks[0]
    explanation = explanation_of(block, report, most_clues=0, has_events=False)
    aspects: list[Aspect] = []
    rows = list(lines_below_headline(block, _with_only(explanation, aspects), report, terminal))
    if len(rows) > room:
        return [*rows[: room - 1], "  …"] if room > 1 else []
    for aspect in _IMPORTANCE:
        fuller = list(lines_below_headline(block, _with_only(explanation, [*aspects, aspect]), report, terminal))
        if _row_count(fuller, terminal) <= room:
            aspects, rows = [*aspects, aspect], fuller
    return rows


def _with_only(explanation: Explanation, aspects: Collection[Aspect]) -> Explanation:
    return explanation._replace(first=[group for group in explanation.first if group.aspect in aspects])


def _wrap_and_truncate(text: str, most: int, terminal: Terminal, *, later: str, after: str = "") -> list[str]:
    """Return a text and `after` in at most `most` rows: its first sentences, or else its first words."""
    if most <= 0:
        return []
    rows = terminal.wrapped(text + after, "", later)
    if len(rows) <= most:
        return rows
    start = text[: most * terminal.width]
    ends = [match.start() for match in _SENTENCE_END.finditer(start)]
    cuts = (
        *(start[:end] for end in reversed(ends) if not _OPEN_QUOTATION.search(start, 0, end)),
        *(f"{start[:end].rstrip()} …" for end in range(len(start) - 1, 0, -1) if _can_break_at(start, end)),
    )
    tried = (terminal.wrapped(cut + after, "", later) for cut in cuts)
    return next((fitting for fitting in tried if len(fitting) <= most), rows[:most])


def _can_break_at(text: str, index: int) -> bool:
    return text[index] == " " or display_width(text[index]) > 1


def _fitting_steps(plan: list[RemedyStep], terminal: Terminal, hard_limit: int, soft_limit: int) -> list[RemedyStep]:
    """Return the steps that fit on the screen.

    The urgent steps, the first repair and the first command may fill `hard_limit` rows. More are added up to `soft_limit`.
    """
    first = first_steps(plan)
    if _row_count(_step_block(first, terminal), terminal) > hard_limit:
        first = []
    shown = {step.number: step for step in first}
    for step in (step for step in plan if step.number not in shown):
        has_command = any(earlier.commands for earlier in shown.values())
        candidates: Iterable[RemedyStep]
        if has_command:
            candidates, max_rows = [step], soft_limit
        else:
            candidates, max_rows = _truncations(step), hard_limit
        fitting = (
            part
            for part in candidates
            if _row_count(_step_block([*shown.values(), part], terminal), terminal) <= max_rows
        )
        part = next(fitting, None)
        if part:
            shown |= {part.number: part}
        if part != step:
            break
    return list(shown.values())


def _truncations(step: RemedyStep) -> Iterator[RemedyStep]:
    """Yield a step, then its first choice with fewer and fewer commands."""
    yield step
    choice = step.choices[0]
    first_choice = step._replace(alternatives=(), choices=(choice,))
    yield first_choice
    counts = range(min(len(step.commands), ROWS) - 1, 0, -1)
    for count in counts:
        shorter = choice._replace(commands=choice.commands[:count])
        yield first_choice._replace(commands=step.commands[:count], choices=(shorter,))


def _step_block(shown: Iterable[RemedyStep], terminal: Terminal) -> list[str]:
    rows = list(plan_lines(sorted(shown, key=lambda step: step.number), terminal, spaced=False))
    return ["", *rows] if rows else []


def _other_finding_rows(report: Summary, terminal: Terminal, count: int) -> list[str]:
    """Return the rows of the first `count` other findings that need attention; the last one counts the rest."""
    answer, rows = report.answer, []
    first, *blocks = answer.blocks
    findings = [(related.label, related_headline(related.finding, first)) for related in first.related_troubles]
    others = (
        *(full_headline(block.headline.finding) if block.headline.finding else block.headline.text for block in blocks),
        *(row_title(related.finding) for block in blocks for related in block.related_troubles),
        *map(row_title, answer.remaining_troubles),
        *(alike.sentence for alike in answer.alike if alike.first is not answer.headline.finding),
    )
    findings += [(Phrase("Also found"), title) for title in others]
    for number, (label, title) in enumerate(findings[:count], 1):
        text = terminal.say("{label}: {text}", label=label, text=title)
        more = ""
        if number == count < len(findings):
            more = " " + terminal.say("(and {count} more)", count=len(findings) - count)
        rows += _wrap_and_truncate(text, _FIRST_ROWS, terminal, later="  ", after=more)
    return rows


def _footer(steps_left: int, terminal: Terminal) -> list[str]:
    if not steps_left:
        return terminal.wrapped(
            Phrase("For the full report, use {option}.", option=terminal.full_view_option), style="soft"
        )
    text = Phrase.counted(
        "For {count} more step and the full report, use {option}.",
        "For {count} more steps and the full report, use {option}.",
        steps_left,
        option=terminal.full_view_option,
    )
    return terminal.wrapped(text, style="soft")


def _row_count(text: Iterable[str], terminal: Terminal) -> int:
    """Return how many rows lines take; the terminal itself wraps a long command."""
    return sum(max(-(-display_width(_COLOUR.sub("", line)) // terminal.width), 1) for line in text)
