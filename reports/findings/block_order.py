"""Arranges the blocks and the plan of an answer as one text, for the terminal and the ticket."""

from collections.abc import Sequence
from itertools import groupby
from typing import NamedTuple

from ha_report.results.step import Purpose
from reports.findings.remedy_steps import FURTHER_STEPS_HEADING, RemedyStep
from reports.summary.answer_data import Answer, Block, StateLine
from reports.text.formatting import list_text


class DividedPlan(NamedTuple):
    """A plan in its own order, cut where the next block begins."""

    by_block: list[list[RemedyStep]]
    closing: list[RemedyStep]  # after the last block and the events; all steps, if there is only one block


def divided_plan(blocks: Sequence[Block], plan: Sequence[RemedyStep]) -> DividedPlan:
    """Put each restoring step below the last block that needs it, so that it is told once and after all its causes."""
    if len(blocks) == 1:
        return DividedPlan([[]], list(plan))
    positions = _positions_by_resource(blocks)
    urgent_numbers = [step.number for step in plan if step.purpose in (Purpose.PROTECT, Purpose.RESTORE)]
    placed_count = max(urgent_numbers, default=0)  # the steps up to the last urgent one stand below the blocks
    by_block: list[list[RemedyStep]] = [[] for _ in blocks]
    position = 0  # it never decreases, so that the steps keep their order
    for restores, steps in groupby(plan[:placed_count], lambda step: step.restores):
        position = max([position, *(positions.get(name, 0) for name in restores)])
        by_block[position] += steps
    # If the plan restores the first block last, those steps become closing steps: they do not belong below another cause.
    last_steps = by_block[position]
    if position > 0 and not any(step.restores for step in by_block[0]):
        while last_steps and _restores_only_first_block(last_steps[-1], positions):
            last_steps.pop()
            placed_count -= 1
    # The heading "To fix the cause" would seem to refer to the last block, so such steps get a neutral one.
    closing = []
    for step in plan[placed_count:]:
        keeps_heading = step.is_urgent or step.is_spare_repair
        closing.append(step if keeps_heading else step._replace(heading=FURTHER_STEPS_HEADING))
    return DividedPlan(by_block, closing)


def _positions_by_resource(blocks: Sequence[Block]) -> dict[str, int]:
    """Return the position of the last block that has each resource."""
    positions = {}
    for position, block in enumerate(blocks):
        for name in block.resources:
            positions[name] = position
    return positions


def _restores_only_first_block(step: RemedyStep, positions: dict[str, int]) -> bool:
    restored = {positions[name] for name in step.restores if name in positions}
    return restored == {0}


def block_heading(block: Block, answer: Answer) -> str:
    """Return the state of one of several blocks as its heading."""
    if len(answer.blocks) == 1 or block.state is None:
        return ""
    return block.state.short_text


def state_above_blocks(answer: Answer) -> tuple[StateLine, ...]:
    """Return the state lines without the times that the headings of the blocks have."""
    if len(answer.blocks) == 1:
        return answer.state_lines
    headed = {*block.state.names for block in answer.blocks if block.state}

    def shortened(line: StateLine) -> StateLine:
        is_headed = line.names and headed.issuperset(line.names)
        return line._replace(text=list_text(line.names), since="") if is_headed and line.text else line

    return tuple(map(shortened, answer.state_lines))
