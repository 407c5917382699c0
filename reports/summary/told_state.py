"""Leaves out of the state lines what `status` has printed before it read the logs."""

from collections.abc import Sequence
from dataclasses import replace

from ha_report.common.translation import Phrase
from reports.summary.answer_data import StateLine
from reports.summary.summary_data import Summary


def without_told_state[S: Summary](summary: S, told: Sequence[StateLine]) -> S:
    """Return a summary whose state lines only add to those that were `told`.  They keep their facts."""
    if not told:
        return summary
    is_alone = sum(bool(line.names) for line in summary.state_lines) == 1
    lines = tuple(_news_in(line, told, is_alone=is_alone) for line in summary.state_lines)
    return replace(summary, answer=summary.answer._replace(state_lines=lines))


def _news_in(line: StateLine, told: Sequence[StateLine], *, is_alone: bool) -> StateLine:
    troubles = [(each.label, set(each.names)) for each in told if each.names]
    is_named = (line.label, set(line.names)) in troubles
    if (is_named and line.since == "") or any(each.short_text == line.short_text for each in told):
        return line._replace(label=None, text=None, basis=None)
    if not is_named:
        return line
    is_unambiguous = line.since and is_alone and len(troubles) == 1
    return line._replace(label=Phrase("How long"), text=line.since if is_unambiguous else line.text)
