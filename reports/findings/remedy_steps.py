"""Steps as all outputs lay them out: numbered, under headings, and with labels on their commands."""

import re
from collections.abc import Iterable, Mapping, Sequence
from itertools import groupby
from typing import NamedTuple

from ha_report.common.translation import Phrase, with_full_stop
from ha_report.knowledge.actions import SHELLS, Effect, Place
from ha_report.results.command import MAY_INTERRUPT, Command
from ha_report.results.step import Purpose, Step, StepKind, without_void
from reports.findings.scripts import Script, script_of
from reports.text.formatting import list_text

EFFECTS = {
    "reads": Phrase("reads only"),
    "changes": Phrase("makes changes"),
    "interrupts": Phrase("interrupts a service"),
    "destroys": Phrase("can destroy data"),
    "powers off": Phrase("powers a node off"),
}
_CHANGES_BY_HAND = Phrase("makes changes by hand")
PLACES = {
    Place.ANY_NODE: Phrase("on any online node"),
    Place.EACH_NODE: Phrase("on each node"),
    Place.ANOTHER_NODE: Phrase("on another node"),
    Place.QUORUM_SERVER: Phrase("on the quorum server"),
    Place.HOST_AND_GUESTS: Phrase("on the host and each guest"),
}
HEADINGS = {
    Purpose.PROTECT: Phrase("First, protect the data"),
    Purpose.RESTORE: Phrase("To restore the service"),
    Purpose.REJOIN: Phrase("To rejoin the cluster"),
    Purpose.REPAIR: Phrase("To fix the cause"),
    Purpose.PREVENT: Phrase("To prevent a repeat"),
    Purpose.VERIFY: Phrase("Verify"),
}
FURTHER_STEPS_HEADING = Phrase("Further steps")
_CLEAN_UP_HEADING = Phrase("To clean up")


class StepCommand(NamedTuple):
    """A command to paste."""

    text: str
    effect: Effect
    machine: str | None  # "on node02"; None: not known
    shell: str | None  # "crm" or "pcs", if the step has the same command for the other
    side_effect: str | None = None
    blanks: tuple[str, ...] = ()
    script: Script | None = None  # `text` then only calls it
    nodes: tuple[str, ...] = ()  # those that `machine` names
    interruption: str | None = None  # "interrupts web"
    neutral_text: str | None = None  # the same with Pacemaker's own tool
    is_certain: bool = True  # false if it only may interrupt a service
    aids_change: bool = False  # it only reads, but its step asks for a change

    @property
    def guesses(self) -> tuple[str, ...]:
        """The blanks that hold an inferred value to confirm.  The others are placeholders, written in capitals."""
        return tuple(word for word in self.blanks if not (word.isupper() or re.search("[A-Z]{4}", word)))

    @property
    def labels(self) -> tuple[str, ...]:
        """What to fill in, where to run it and what it does, as far as that is known."""
        return tuple(filter(None, (*self._blank_labels, self.machine, self.effect_label)))

    @property
    def effect_label(self) -> str | None:
        """What it does, or whom it interrupts."""
        return self.interruption or self._plain_effect

    @property
    def _plain_effect(self) -> str | None:
        return _CHANGES_BY_HAND if self.aids_change else EFFECTS.get(self.effect, self.side_effect)

    @property
    def inline_labels(self) -> tuple[str, ...]:
        """The labels for a single line of text."""
        return self.labels_with(self._plain_effect if self.is_certain else MAY_INTERRUPT)

    def labels_with(self, effect: str | None) -> tuple[str, ...]:
        """Return the labels for a single line.  Machine and effect form one phrase, to be translated together."""
        if self.machine and effect:
            return *self._blank_labels, Phrase("{machine}, {effect}", machine=self.machine, effect=effect)
        return tuple(filter(None, (*self._blank_labels, self.machine, effect)))

    @property
    def _blank_labels(self) -> tuple[str, ...]:
        unknown = [word for word in self.blanks if word not in self.guesses]
        fill_in = Phrase("replace {names} first", names=list_text(unknown)) if unknown else None
        confirm = Phrase("confirm {values} first", values=list_text(self.guesses)) if self.guesses else None
        return tuple(filter(None, (fill_in, confirm)))

    @property
    def pieces(self) -> list[str]:
        """The text in pieces, of which every second one is a blank.  In "SID=SID", only the value is one."""
        if not self.blanks:
            return [self.text]
        words = "|".join(map(re.escape, sorted(self.blanks, key=len, reverse=True)))
        return re.split(f"(?<![A-Za-z$])({words})(?![A-Z=])", self.text)

    @property
    def spelt_out(self) -> StepCommand:
        """The command in a form that needs no file."""
        return self._replace(text=self.script.command, script=None) if self.script else self

    @property
    def paste_safe_text(self) -> str:
        """The command, commented out if it has a blank, so that pasting it runs nothing."""
        return "\n".join(f"# {line}" for line in self.text.splitlines()) if self.blanks else self.text


class StepChoice(NamedTuple):
    """One way to do a step."""

    sentence: str
    commands: tuple[StepCommand, ...]
    background: str = ""  # a further sentence, which the first screen leaves out


class RemedyStep(NamedTuple):
    """A step with its number and heading."""

    sentence: str
    commands: tuple[StepCommand, ...]
    purpose: Purpose
    number: int
    heading: str
    alternatives: tuple[StepChoice, ...] = ()  # for a step without a number: each sentence begins with "Or: "
    outcome: str | None = None  # of its first choice
    restores: tuple[str, ...] = ()
    choices: tuple[StepChoice, ...] = ()  # all of them, with the warnings that no label stands for
    is_spare_repair: bool = False  # it only repairs a node that no service is waiting for

    @property
    def is_urgent(self) -> bool:
        """Whether it saves data, or brings a service or a node back."""
        return self.purpose in (Purpose.PROTECT, Purpose.RESTORE, Purpose.REJOIN)

    @property
    def is_check(self) -> bool:
        """Whether it shows if the other steps have worked."""
        return self.purpose is Purpose.VERIFY

    @property
    def all_commands(self) -> tuple[StepCommand, ...]:
        """Its commands, and those of its alternatives."""
        return (*self.commands, *(command for choice in self.alternatives for command in choice.commands))


def numbered(steps: Iterable[Step]) -> list[RemedyStep]:
    """Lay out steps in their order."""
    steps = list(without_void(steps))
    headings = HEADINGS | {Purpose.REPAIR: _repair_heading(steps)}
    spares: set[str] = set()
    for step in steps:
        spares.update(step.spares)
    separate_clean_ups = _clean_ups_after_search(steps)
    laid_out = []
    for number, step in enumerate(steps, 1):
        heading = _CLEAN_UP_HEADING if number in separate_clean_ups else _heading_of(step, headings, len(spares))
        choices = [_choice(choice, is_lettered=bool(step.alternatives)) for choice in (step, *step.alternatives)]
        alternatives = [
            StepChoice(other.as_alternative, choice.commands)
            for other, choice in zip(step.alternatives, choices[1:], strict=True)
        ]
        laid_out.append(
            RemedyStep(
                sentence=step.full_sentence,
                commands=choices[0].commands,
                purpose=step.purpose,
                number=number,
                heading=heading,
                alternatives=tuple(alternatives),
                outcome=step.outcome.sentence if step.outcome else None,
                restores=step.restores,
                choices=tuple(choices),
                is_spare_repair=step.purpose is Purpose.REPAIR and bool(step.spares),
            )
        )
    return laid_out


def _choice(step: Step, *, is_lettered: bool) -> StepChoice:
    """Put the warnings first, unless the sentence is to begin with its condition."""
    labelled = set()  # the warnings that the label of a command already gives
    for command in step.commands:
        if command.interruption and _interruption_label(command):
            labelled.add(command.interruption.warning)
    warnings = []
    for command in step.commands:
        for text in command.warnings:
            if text not in labelled and text not in warnings:
                warnings.append(text)
    if is_lettered and warnings:
        sentence = Phrase.joined([with_full_stop(step.sentence), *warnings])
    else:
        sentence = Phrase.joined([*warnings, step.sentence])
    return StepChoice(sentence, labelled_commands(step), step.background)


def _interruption_label(command: Command) -> str | None:
    return command.interruption.label if command.interruption and command.effect == "interrupts" else None


def closing_line(plan: Sequence[RemedyStep]) -> str | None:
    """Return the line that ends a plan without a check of its own."""
    if not plan or any(step.is_check for step in plan):
        return None
    return Phrase("Then run ha-report status again.")


def group_under_headings(steps: Sequence[RemedyStep]) -> list[tuple[str, list[RemedyStep]]]:
    """Group consecutive steps under their heading; instead of repeating a heading, use "Further steps"."""
    by_heading: dict[str, list[RemedyStep]] = {}
    for heading, group in groupby(steps, lambda step: step.heading):
        run = list(group)
        # Once "Further steps" has begun, it takes all later steps but the checks.
        is_further = not run[0].is_check and (heading in by_heading or FURTHER_STEPS_HEADING in by_heading)
        shown_heading = FURTHER_STEPS_HEADING if is_further else heading
        by_heading.setdefault(shown_heading, []).extend(run)
    return list(by_heading.items())


def first_steps(plan: Sequence[RemedyStep]) -> list[RemedyStep]:
    """Return the urgent steps of a plan, and the first repair after them."""
    urgent_count = max((step.number for step in plan if step.is_urgent), default=0)
    return [step for step in plan[: urgent_count + 1] if not step.is_check]


def has_shell_alternatives(steps: Iterable[RemedyStep]) -> bool:
    """Return whether a step has a command for crm and one for pcs."""
    return any(command.shell for step in steps for command in step.all_commands)


def labelled_commands(step: Step) -> tuple[StepCommand, ...]:
    """Lay out the commands of a step's first choice."""
    has_both_shells = set(SHELLS) <= {command.tool for command in step.commands}
    return tuple(
        StepCommand(
            text=script.call if script else command.text,
            script=script,
            effect=command.effect,
            machine=_where(command),
            shell=command.tool if has_both_shells and command.tool in SHELLS else None,
            side_effect=command.side_effect,
            blanks=tuple(dict.fromkeys(command.blanks)),
            nodes=command.nodes,
            interruption=_interruption_label(command),
            neutral_text=command.neutral_text,
            is_certain=command.is_effect_certain,
            aids_change=step.changes_by_hand and command.effect == "reads" and not step.actions,
        )
        for command, script in zip(step.commands, map(script_of, step.commands), strict=True)
    )


def scripts_in(steps: Iterable[RemedyStep]) -> list[Script]:
    """Return the scripts that steps call, each once."""
    return list(dict.fromkeys(command.script for step in steps for command in step.all_commands if command.script))


def _where(command: Command) -> str | None:
    if command.nodes:
        return Phrase("on {machine}", machine=list_text(command.nodes))
    return PLACES.get(command.place) if command.place else None


def _repair_heading(steps: Sequence[Step]) -> Phrase:
    """Promise no fix where the steps only look for the cause, or clear failures and moves."""
    repairs = list(filter(_is_other_repair, steps))
    kinds = {step.kind for step in repairs if not _only_clears(step)}
    if not kinds:
        return _CLEAN_UP_HEADING
    changes = [step for step in repairs if step.kind is not StepKind.SEARCH and not _only_clears(step)]
    if changes and all(map(_enables, changes)):
        return Phrase("To start it again")
    if all(map(_ends_maintenance, repairs)):
        return Phrase("To end the maintenance")
    return Phrase("To find the cause") if kinds == {StepKind.SEARCH} else HEADINGS[Purpose.REPAIR]


def _is_other_repair(step: Step) -> bool:
    """Say whether a step is a repair, other than that of a spare."""
    return step.purpose is Purpose.REPAIR and not step.spares


def _enables(step: Step) -> bool:
    return any(action.resumes and action.name == "target-role" for action in step.actions)


def _ends_maintenance(step: Step) -> bool:
    return any(action.resumes and action.name in ("maintenance", "maintenance-mode") for action in step.actions)


def _clean_ups_after_search(steps: Sequence[Step]) -> set[int]:
    """Return the numbers of the last repairs, if they only clean up, and those before them examine something else."""
    repairs = {number: step for number, step in enumerate(steps, 1) if _is_other_repair(step)}
    others = [step for step in repairs.values() if not _only_clears(step)]
    if any(step.kind is not StepKind.SEARCH for step in others):
        return set()
    examined = {step.subject for step in others}
    numbers = set()
    for number, step in reversed(repairs.items()):
        if not _only_clears(step) or step.subject in examined:
            break
        numbers.add(number)
    return numbers


def _only_clears(step: Step) -> bool:
    return step.is_clean_up or step.only_tidies


def _heading_of(step: Step, headings: Mapping[Purpose, str], spare_count: int) -> str:
    if step.purpose is Purpose.RESTORE and step.subject:
        return Phrase("To restore {subject}", subject=step.subject)
    if step.purpose is Purpose.REJOIN and step.rejoin:
        return Phrase("To restore redundancy")
    if step.spares:
        return Phrase("To get the spare back") if spare_count == 1 else Phrase("To get the spares back")
    return headings[step.purpose]
