"""Tells the commands of a pasted session from text that only looks like them: a script, a history, a suggestion."""

from bisect import bisect_right
from collections.abc import Sequence

from ha_report.common.safe_regex import lazy_compile
from parsers.text.steps import Step

_PRINTS_TEXT = lazy_compile(r"(?:cat|tail|head|less|more|[ez]?grep|history|man|vim?|nano|crontab|diff)(?: |$)")


def without_printed_commands(steps: Sequence[Step]) -> list[Step]:
    """Clear the meaning of the changes that nobody typed: they are lines of a file that a command such as cat printed."""
    result = []
    printer: Step | None = None  # the last typed command, if it prints text
    for step in steps:
        shows_state = step.effect is not None and step.effect.is_output  # even "cat /proc/drbd" does
        if printer and _is_printed_by(printer, step):
            result.append(step if shows_state else step._replace(meaning=None))
            continue
        result.append(step)
        if step.has_prompt:
            printer = step if _PRINTS_TEXT.match(step.command) and not shows_state else None
    return result


def _is_printed_by(printer: Step, step: Step) -> bool:
    """Say whether a step lacks a real prompt.  A bare "#" is one only if the `printer` was typed after it, too."""
    is_comment = step.may_be_comment and not printer.may_be_comment
    return is_comment or not step.has_prompt


def doubtful_lines(steps: Sequence[Step], status_lines: Sequence[int]) -> set[int]:
    """Return the lines of the commands that may not have been run: they lack a prompt, though other prompts name hosts.

    A command is not in doubt if a status follows it before the next prompt.
    """
    prompts = [step.line for step in steps if step.has_prompt and not step.may_be_comment]
    if not any(step.host and step.has_prompt and not step.may_be_comment for step in steps):
        return set()
    statuses = sorted(status_lines)
    doubtful = set()
    for step in steps:
        if step.may_be_comment or not step.has_prompt:
            next_status, next_prompt = _first_after(statuses, step.line), _first_after(prompts, step.line)
            if next_status is None or (next_prompt is not None and next_prompt < next_status):
                doubtful.add(step.line)
    return doubtful


def _first_after(lines: Sequence[int], line: int) -> int | None:
    position = bisect_right(lines, line)
    return lines[position] if position < len(lines) else None
