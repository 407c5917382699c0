"""Steps as the terminal, the page and the ticket lay them out: lettered choices, and one label for commands that are alike."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import groupby
from string import ascii_lowercase
from typing import NamedTuple, get_args

from ha_report.common.translation import Phrase, with_full_stop, without_colon
from ha_report.knowledge.actions import SHELLS, Effect, Place
from reports.findings.remedy_steps import PLACES, RemedyStep, StepChoice, StepCommand

_MANY_CHOICES = 3
_MAX_FIRST_SCREEN_COMMANDS = 40
_MILDEST_FIRST = get_args(Effect)


class CommandRun(NamedTuple):
    """Successive commands with the same machine and effect."""

    label: str  # empty if nothing is known
    effect: Effect
    commands: tuple[StepCommand, ...]


class StepItem(NamedTuple):
    """A step or one of its choices.  The label of its first run stands behind its sentence."""

    letter: str  # empty for the step itself
    sentence: str
    runs: tuple[CommandRun, ...] = ()
    outcome: str | None = None

    @property
    def commands(self) -> list[StepCommand]:
        """The commands of all its runs."""
        return [*run.commands for run in self.runs]


def step_items(step: RemedyStep) -> list[StepItem]:
    """Return a step as one item, or as a lead-in and its choices."""
    if len(step.choices) == 1:
        return [_item("", step.choices[0])._replace(outcome=step.outcome)]
    first, *others = (_item(letter, choice) for letter, choice in _lettered(step))
    return [StepItem("", Phrase("Do one of these")), first._replace(outcome=step.outcome), *others]


def first_screen_items(step: RemedyStep, absent_nodes: Collection[str]) -> list[StepItem]:
    """Return a step in short form, with the commands of a single tool.

    Choices are listed without commands if the files leave them open, or if they only get a spare back.  So is a step
    with a command for each of very many resources.
    """
    can_wait = step.is_spare_repair and step.alternatives and step.all_commands
    if can_wait or has_open_choices(step):
        lead_in = StepItem("", Phrase("Do one of these. --all has the commands"), _worst_label(step))
        return [lead_in, *(StepItem(letter, with_full_stop(each.sentence)) for letter, each in _lettered(step))]
    if len(step.choices) == 1 and len(step.commands) > _MAX_FIRST_SCREEN_COMMANDS:
        sentence = Phrase("{step}. --all has the commands", step=without_colon(step.choices[0].sentence))
        return [StepItem("", sentence, _worst_label(step), step.outcome)]
    choices = (
        StepChoice(choice.sentence, _on_one_node(_with_one_tool(choice.commands), absent_nodes))
        for choice in step.choices
    )
    return step_items(step._replace(choices=tuple(choices)))


def _worst_label(step: RemedyStep) -> tuple[CommandRun, ...]:
    """Return the label for a step whose commands are left out."""
    worst = max(step.all_commands, key=lambda each: (_MILDEST_FIRST.index(each.effect), bool(each.interruption)))
    if worst.effect == "reads":  # the work that follows the reading may well make changes
        return ()
    return (CommandRun(worst.effect_label or "", worst.effect, ()),)


def without_repeated_sentences(plan: Iterable[RemedyStep]) -> Iterator[RemedyStep]:
    """Let successive steps that differ only in their commands point to the first.  A risky one keeps its warnings."""
    for _, (first, *repeats) in groupby(plan, _repeat_key):
        yield first
        pointer = Phrase("As in step {number}:", number=str(first.number))
        yield from (step._replace(choices=(StepChoice(pointer, step.commands),)) for step in repeats)


def _repeat_key(step: RemedyStep) -> str | int:
    """Return the sentence of a step that may point to an earlier one; otherwise its number, which no other step has."""
    # A command that only may interrupt a service says so in its label, which the pointer keeps.
    is_mild = all(command.effect in ("reads", "changes") or _may_interrupt(command) for command in step.commands)
    if step.sentence and step.commands and is_mild and len(step.choices) == 1:
        return step.choices[0].sentence
    return step.number


def _may_interrupt(command: StepCommand) -> bool:
    return command.effect == "interrupts" and not command.is_certain


def has_open_choices(step: RemedyStep) -> bool:
    """Say whether a step has many choices, and the files give the values for none of their commands."""
    with_commands = [choice for choice in step.choices if choice.commands]
    if len(step.choices) < _MANY_CHOICES or not with_commands:
        return False
    return all(map(_has_placeholder, with_commands))


def _has_placeholder(choice: StepChoice) -> bool:
    """Say whether a command has a blank for which not even a guess is known."""
    return any(command.blanks != command.guesses for command in choice.commands)


def _lettered(step: RemedyStep) -> Iterator[tuple[str, StepChoice]]:
    for index, choice in enumerate(step.choices):
        rounds, position = divmod(index, len(ascii_lowercase))
        yield ascii_lowercase[position] * (rounds + 1), choice


def _item(letter: str, choice: StepChoice) -> StepItem:
    runs = _runs(choice.commands)
    is_labelled = runs and runs[0].label
    sentence = Phrase.joined([choice.sentence, choice.background]) if choice.background else choice.sentence
    return StepItem(letter, without_colon(sentence) if is_labelled else sentence, runs)


def _with_one_tool(commands: Sequence[StepCommand]) -> tuple[StepCommand, ...]:
    """Replace the commands for crm and pcs by those of Pacemaker, if it has them all."""
    if not all(command.neutral_text for command in commands if command.shell):
        return tuple(commands)
    kept = []
    for command in commands:
        if command.shell is None:
            kept.append(command)
        elif command.shell == SHELLS[0]:  # its twin for the other shell is dropped
            kept.append(command._replace(text=command.neutral_text or "", shell=None))
    return tuple(kept)


def _on_one_node(commands: tuple[StepCommand, ...], absent_nodes: Collection[str]) -> tuple[StepCommand, ...]:
    """Move queries that work on any online node to the one on which the other queries run."""
    places = {(each.nodes, each.machine) for each in commands if each.machine != PLACES[Place.ANY_NODE]}
    if len(places) != 1 or any(each.effect != "reads" for each in commands):
        return commands
    [(nodes, machine)] = places
    if len(nodes) != 1 or nodes[0] in absent_nodes:
        return commands
    return tuple(each._replace(nodes=nodes, machine=machine) for each in commands)


def _runs(commands: Sequence[StepCommand]) -> tuple[CommandRun, ...]:
    first_shell = next((command.shell for command in commands if command.shell), None)
    runs = []
    previous: tuple[str, ...] = ()
    for (shell, *_), alike in groupby(commands, lambda each: (each.shell, each.machine, each.effect_label)):
        own = tuple(alike)
        labels = _labels_of(own)
        is_other_spelling = shell not in (None, first_shell) and labels == previous
        words = [shell_label(shell, first_shell)]
        if not is_other_spelling:  # the same commands for the other shell need no labels of their own
            words += labels
        runs.append(CommandRun(Phrase.joined(words, ", "), own[0].effect, own))
        previous = labels
    return tuple(runs)


def _labels_of(commands: Iterable[StepCommand]) -> tuple[str, ...]:
    """Return the labels of a run: those of its first command, with the blanks of all."""
    first, *others = commands
    blanks = dict.fromkeys(blank for command in (first, *others) for blank in command.blanks)
    return first._replace(blanks=tuple(blanks)).labels_with(first.effect_label)


def shell_label(shell: str | None, first_shell: str | None) -> str:
    """Return "with crm" or "or with pcs" for alternative commands, so that nobody runs both."""
    if shell is None:
        return ""
    return Phrase("with {shell}", shell=shell) if shell == first_shell else Phrase("or with {shell}", shell=shell)
