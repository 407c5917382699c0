"""Tells the commands of a pasted session from text that only looks like them: a script, a history, a suggestion."""

from bisect import bisect_right
from collections.abc import Sequence

from ha_report.common.safe_regex import lazy_compile
from parsers.text.steps import Step

_PRINTS_TEXT = lazy_compile(r"(?:cat|tail|head|less|more|[ez]?grep|history|man|vim?|nano|crontab|diff)(?: |$)")


def without_printed_commands(steps: Sequence[Step]) -> list[Step]:
    """Take the meaning from the changes that are lines of a file which an earlier command has printed."""
    result = []
    printer: Step | None = None
    for step in steps:
        is_like_text = not step.has_prompt or (step.may_be_comment and not (printer and printer.may_be_comment))
        if printer and is_like_text:
            is_output = step.effect is not None and step.effect.is_output
            result.append(step if is_output else step._replace(meaning=None))
            continue
        result.append(step)
        if step.has_prompt:
            is_output = step.effect is not None and step.effect.is_output  # "cat /proc/drbd"
            printer = step if _PRINTS_TEXT.match(step.command) and not is_output else None
    return result


def doubtful_lines(steps: Sequence[Step], status_lines: Sequence[int]) -> set[int]:
    """Return the lines of the commands that lack a prompt where their writer keeps the prompts.

    That is so if prompts name hosts, unless a status follows before the next such prompt.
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
