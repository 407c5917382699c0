"""What `show` prints by default: the state, the cause with its proof, the events and the steps.

Whether a line is left to `--all` depends on what it says, never on the room that remains.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile

from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.files.bundle_format import MANIFEST
from ha_report.results.step import Purpose, Step
from ha_report.results.trouble_evidence import CLUES_ON_SCREEN
from reports.content.report_data import Report
from reports.findings.block_order import divided_plan, state_above_blocks
from reports.findings.block_parts import explanation_of, shown_messages, with_cited_line
from reports.findings.further_troubles import worth_listing
from reports.findings.labelled_parts import row_title
from reports.findings.remedy_steps import RemedyStep, numbered
from reports.findings.step_layout import first_screen_items, has_open_choices, step_items, without_repeated_sentences
from reports.incident_list.account_rows import UNDATED_HEADING, event_rows, undated_rows
from reports.summary.answer_data import Answer, StateLine
from reports.summary.told_state import without_told_state
from reports.summary.unread_files import notes_on_answer
from reports.terminal.block_lines import block_lines, omitted_count_lines
from reports.terminal.incident_lines import event_lines
from reports.terminal.state_lines import state_lines
from reports.terminal.step_lines import StepLayout, closing_lines, plan_lines
from reports.terminal.style import Terminal
from reports.text.formatting import common_folder

MAX_NOTES = 3


def lines(report: Report, terminal: Terminal, told: Sequence[StateLine] = ()) -> list[str]:
    """Return the answer.  `status` has `told` a part of the state already."""
    head = _state_lines(report, terminal, told)
    report = report.in_local_time
    plan = numbered(_plan_below_blocks(report))
    shown = _steps_to_show(report.answer, plan)
    members = report.state.members
    layout = partial(first_screen_items, absent_nodes={*members.starting, *(node.name for node in members.down)})
    return [
        *head,
        *_body_lines(report, terminal, shown, layout),
        "",
        *_note_lines(report, terminal),
        *terminal.wrapped(_footer(report, terminal, plan, shown), style="soft"),
    ]


def lines_for_ticket(report: Report, terminal: Terminal) -> list[str]:
    """Return the answer with all its commands and no hint on options; its times must be local."""
    answer = report.answer._replace(state_lines=state_above_blocks(report.answer))
    head = _head_lines(replace(report, answer=answer), terminal)
    body = _body_lines(report, terminal, numbered(_plan_below_blocks(report)), must_cite=True)
    return [*head, *body, *_note_lines(report, terminal)]


def diagnosis_lines(report: Report, terminal: Terminal) -> list[str]:
    """Return the answer without its steps, for people who do not run the cluster; its times must be local."""
    return [*_state_lines(report, terminal), *_body_lines(report, terminal, ())]


def _plan_below_blocks(report: Report) -> Iterator[Step]:
    """Yield the steps, without the messages that their blocks quote."""
    for step in report.answer.plan:
        blocks = [block for block in report.answer.blocks if step.quoted and step in block.steps]
        yield step.below(shown_messages(blocks[0], report, CLUES_ON_SCREEN)) if blocks else step


def _steps_to_show(answer: Answer, plan: list[RemedyStep]) -> list[RemedyStep]:
    """Return the steps, without the checks if there is a repair.

    A healthy cluster with no node to rejoin gets only those that protect data: the others would undo what somebody has
    set on purpose.
    """
    if answer.headline.is_healthy and not any(step.rejoin for step in answer.plan):
        return [step for step in plan if step.purpose is Purpose.PROTECT]
    has_repair = any(command.effect not in ("reads", "side effects") for step in plan for command in step.commands)
    return [step for step in plan if not (step.is_check and has_repair)]


def _state_lines(report: Report, terminal: Terminal, told: Sequence[StateLine] = ()) -> list[str]:
    local = report.in_local_time
    if told or len(report.answer.blocks) > 1:
        answer = report.answer._replace(state_lines=state_above_blocks(report.answer))
        untold = without_told_state(replace(report, answer=answer), told).state_lines
        local = replace(local, answer=local.answer._replace(state_lines=report.with_local_times(untold)))
    return _head_lines(local, terminal)


def _head_lines(report: Report, terminal: Terminal) -> list[str]:
    return [*terminal.wrapped(report.answer.maintenance or "", "", "  ", "head"), *state_lines(report, terminal)]


def _body_lines(
    report: Report,
    terminal: Terminal,
    plan: Sequence[RemedyStep],
    layout: StepLayout = step_items,
    *,
    must_cite: bool = False,
) -> Iterator[str]:
    """Yield the blocks, the events and the steps.  Each of several blocks has the steps that restore its services.

    With `must_cite`, each cause has a line of its proof, for readers who cannot ask for more.
    """
    answer, terminal = report.answer, terminal._replace(folder=_folder_of_bundle(report))
    steps = divided_plan(answer.blocks, plan)
    for block, own_steps in zip(answer.blocks, steps.by_block, strict=True):
        explanation = explanation_of(block, report, CLUES_ON_SCREEN)
        if must_cite:
            explanation = with_cited_line(explanation, block.headline, report)
        if not answer.maintenance:
            yield from block_lines(block, explanation, report, terminal)
        yield from plan_lines(without_repeated_sentences(own_steps), terminal, layout, spaced=False)
    if not steps.closing:
        yield from closing_lines(plan, terminal)
    yield from _event_lines(report, terminal)
    if others := list(_other_trouble_lines(answer, terminal)):
        yield from ("", *others)
    if steps.closing:
        closing = plan_lines(without_repeated_sentences(steps.closing), terminal, layout, spaced=False)
        yield from ("", *closing, *closing_lines(plan, terminal))


def _event_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    answer = report.answer
    yield from event_lines(undated_rows(answer), (), terminal, terminal.say(UNDATED_HEADING))
    if answer.maintenance and [link.kind for link in answer.cluster_events] == [FactKind.MAINTENANCE]:
        return
    title = terminal.say("What happened") if len(answer.blocks) > 1 else None
    yield from event_lines(event_rows(report), answer.notes, terminal, title)


def _folder_of_bundle(report: Report) -> str:
    """Return the folder that holds all files, without that of a node."""
    names = common_folder([entry.path for entry in report.inputs]).split("/")[:-1]
    return "".join(f"{name}/" for name in takewhile(lambda name: name not in report.node_names, names))


def _other_trouble_lines(answer: Answer, terminal: Terminal) -> Iterator[str]:
    listed, omitted_count = worth_listing(answer.remaining_troubles, answer)
    headed = {block.headline.finding.number for block in answer.blocks if block.headline.finding}
    rows = [(row_title(finding), finding.severity) for finding in listed]
    rows += [(alike.sentence, alike.others[0].severity) for alike in answer.alike if alike.first.number not in headed]
    for title, severity in rows:
        yield from terminal.wrapped(
            Phrase("{label}: {text}", label=Phrase("Also found"), text=title), "", "  ", severity
        )
    yield from omitted_count_lines(omitted_count, terminal)


def _note_lines(report: Report, terminal: Terminal) -> Iterator[str]:
    """Yield which logs are missing, and what could not be read."""
    notes = [*report.answer.gaps, *notes_on_answer(report, is_live=terminal.is_live)]
    for text in notes[:MAX_NOTES]:
        yield from terminal.wrapped(text, "! ", "  ")
    if (more := len(notes) - MAX_NOTES) > 0:
        yield "! " + terminal.say.counted("{count} more note on the input", "{count} more notes on the input", more)


def _footer(report: Report, terminal: Terminal, plan: Sequence[RemedyStep], shown: Sequence[RemedyStep]) -> str:
    """Return the one line on how to see more."""
    answer, steps_left = report.answer, len(plan) - len(shown)
    is_collected = terminal.is_live or any(entry.format == MANIFEST for entry in report.inputs)
    if not is_collected and any(map(has_open_choices, shown)):
        return Phrase.joined(
            [answer.other_incidents or "", Phrase("On a node, ha-report status can narrow this down.")]
        )
    rest = Phrase.counted("{count} more step", "{count} more steps", steps_left) if steps_left else Phrase("the rest")
    if answer.omits_outages:
        pointer = Phrase("Add --all for {rest}. Omit --incident for all that is down now.", rest=rest)
    elif report.incident_count > 1 and not (answer.other_incidents or answer.is_of_excerpt):
        count = f"{report.incident_count:,}"
        pointer = Phrase("Add --all for {rest}, or --incident N for one of {count} incidents.", rest=rest, count=count)
    else:
        pointer = Phrase("Add --all for {rest}.", rest=rest)
    return Phrase.joined([answer.other_incidents or "", pointer])
