"""Renders steps and their commands for a terminal."""

from collections.abc import Callable, Iterable, Iterator, Sequence

from reports.findings.remedy_steps import (
    RemedyStep,
    StepChoice,
    StepCommand,
    closing_line,
    group_under_headings,
    scripts_in,
)
from reports.findings.scripts import HOW_TO_GET_SCRIPTS
from reports.findings.step_layout import CommandRun, StepItem, shell_label, step_items
from reports.terminal.style import Terminal, display_width
from reports.text.control_characters import one_line, visible

COMMAND_INDENT = "     "
_LABEL_STYLES = {"interrupts": "warning", "destroys": "error", "powers off": "error"}  # the others are dim


StepLayout = Callable[[RemedyStep], Sequence[StepItem]]


def plan_lines(
    plan: Iterable[RemedyStep], terminal: Terminal, layout: StepLayout = step_items, *, spaced: bool = True
) -> Iterator[str]:
    """Yield numbered steps below the heading of their purpose."""
    for heading, section_steps in group_under_headings(list(plan)):
        if spaced:
            yield ""
        yield from terminal.wrapped(heading, style="head")
        for step in section_steps:
            yield from step_lines(step, terminal, layout)
        yield from script_note_lines(section_steps, terminal)


def script_note_lines(steps: Iterable[RemedyStep], terminal: Terminal) -> list[str]:
    """Return where the scripts of some steps are, if they have any."""
    return terminal.wrapped(terminal.script_note or HOW_TO_GET_SCRIPTS, "  ") if scripts_in(steps) else []


def script_lines(plan: Iterable[RemedyStep], terminal: Terminal) -> Iterator[str]:
    """Yield each script below its name, unwrapped and without an indent, in the form that is safe to paste."""
    commands = {each.script.file: each for step in plan for each in step.all_commands if each.script}
    for file, command in commands.items():
        yield from terminal.heading(file)
        yield from visible(command.spelt_out.paste_safe_text).split("\n")


def closing_lines(plan: Sequence[RemedyStep], terminal: Terminal) -> list[str]:
    """Return what follows the last step of a whole plan.  Saved files may be old, or of another cluster."""
    line = closing_line(plan) if terminal.is_live else None
    return terminal.wrapped(line, "  ") if line else []


def step_lines(step: RemedyStep, terminal: Terminal, layout: StepLayout = step_items) -> Iterator[str]:
    """Yield a step with its number, and its choices with their letters."""
    for item in layout(step):
        start = f"{COMMAND_INDENT}{item.letter}. " if item.letter else f"  {step.number}. "
        indent = " " * len(start) if item.letter else COMMAND_INDENT
        sentence = terminal.wrapped(item.sentence, start, indent) or [start.rstrip()]
        yield from _with_label(sentence, item.runs[0], terminal, indent) if item.runs else sentence
        for position, run in enumerate(item.runs):
            if position:
                yield from _with_label([], run, terminal, indent)
            yield from (indent + command_line(command, terminal) for command in run.commands)
        yield from terminal.wrapped(item.outcome or "", indent)


def _with_label(sentence: Sequence[str], run: CommandRun, terminal: Terminal, indent: str) -> list[str]:
    """Return the lines of a sentence with a label behind it, or else below it."""
    if not run.label:
        return list(sentence)
    label, style = f"[{one_line(terminal.say.text(run.label))}]", _LABEL_STYLES.get(run.effect, "soft")
    if sentence and display_width(f"{sentence[-1]}  {label}") <= terminal.width:
        return [*sentence[:-1], f"{sentence[-1]}  {terminal.paint(label, style)}"]
    return [*sentence, *terminal.wrapped(label, indent, style=style)]


def compact_step_lines(step: RemedyStep, terminal: Terminal, indent: str) -> Iterator[str]:
    """Yield a step without its number, and with the labels in shell comments."""
    for choice in (StepChoice(step.sentence, step.commands), *step.alternatives):
        yield from terminal.wrapped(choice.sentence, indent)
        yield from _commented_lines(choice.commands, terminal, indent)


def _commented_lines(commands: Sequence[StepCommand], terminal: Terminal, indent: str) -> Iterator[str]:
    shared_label = ""  # printed on a separate line; it applies to all commands below it
    for command, label in zip(commands, _labels(commands, terminal), strict=True):
        comment = terminal.paint(f"# {one_line(label)}", _LABEL_STYLES.get(command.effect, "soft"))
        line = indent + command_line(command, terminal)
        if label == shared_label:
            yield line
        elif display_width(f"{line}  # {label}") <= terminal.width:
            yield f"{line}  {comment}"
        else:
            yield from (indent + comment, line)
            shared_label = label


def _labels(commands: Sequence[StepCommand], terminal: Terminal) -> Iterator[str]:
    first_shell = next((command.shell for command in commands if command.shell), None)
    for command in commands:
        yield terminal.say.joined((shell_label(command.shell, first_shell), *command.inline_labels))


def command_line(command: StepCommand, terminal: Terminal) -> str:
    """Return a command on one line, to be copied; with a placeholder it is a comment, which no shell runs."""
    if not command.blanks:
        return f"$ {terminal.paint(one_line(command.text), 'command')}"
    pieces = []
    for number, piece in enumerate(command.pieces):
        is_blank = number % 2 == 1
        if is_blank:
            text = piece if piece in command.guesses else f"<{piece}>"
            pieces.append(terminal.paint(one_line(text), "mark"))
        else:
            text = one_line(f"|{piece}|")[1:-1]  # the bars keep one_line from stripping the spaces at the ends
            pieces.append(terminal.paint(text, "command"))
    return f"$ # {''.join(pieces)}"
