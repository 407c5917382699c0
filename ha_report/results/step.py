"""A step of a remedy or a plan: a sentence with its commands, its purpose, and what the cluster does after it."""

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum
from functools import cached_property
from operator import is_
from typing import NamedTuple

from ha_report.common.translation import Phrase, with_full_stop, with_template
from ha_report.knowledge.actions import Action, Means, Verb
from ha_report.results.command import Command, Where

LOCK_NOTICE = "lock-notice"  # the name of the step that warns of the lock file on a node in standby
REACH_NODES = "reach-nodes"  # the name of the step that guesses why nodes are silent: no power, or no network
MISSING_ORDER = "missing-order"  # the name of the step that adds an order for lack of which a start failed


class Purpose(Enum):
    """What a step is for."""

    PROTECT = "protect"  # saves a copy of data; no other step may precede it
    RESTORE = "restore"  # brings a service back
    REJOIN = "rejoin"  # brings back a node or a replica that no service is waiting for
    REPAIR = "repair"
    PREVENT = "prevent"
    VERIFY = "verify"


class StepKind(Enum):
    """What a step asks of the reader."""

    TASK = "task"  # to change something, or to make sure of a condition that the next step relies on
    SEARCH = "search"  # only to look for the cause; no later step relies on it
    CAUTION = "caution"  # to refrain from something
    WORKAROUND = "workaround"  # to bring the service back at once, whatever the cause


class Transition(NamedTuple):
    """What the cluster does to a resource."""

    kind: str  # "start", "stop", "move", "restart", "promote", "demote"
    resource: str
    nodes: tuple[str, ...]  # of a move: where it goes


class Outcome(NamedTuple):
    """What the cluster does after a step, according to a rehearsal."""

    sentence: str
    transitions: tuple[Transition, ...] = ()


class Rejoin(NamedTuple):
    """A copy of replicated data, and how it is to be brought back."""

    resource: str
    node: str
    means: Means
    lock: str | None = None  # the lock file that its agent has named


class QuotedMessage(NamedTuple):
    """The words of a program that a step's sentence quotes."""

    words: str
    pointer: Phrase  # the sentence for a reader who has just seen them


@dataclass(frozen=True)
class Step:
    """One thing to do.  Successive steps are all to be done, so a choice stands inside one step."""

    sentence: str
    commands: tuple[Command, ...] = ()
    kind: StepKind = StepKind.TASK
    purpose: Purpose = Purpose.REPAIR
    needs_commands: bool = False  # the sentence only introduces them, so the step is void without any
    alternatives: tuple[Step, ...] = ()  # what to do instead
    subject: str | None = None  # the resource or node that it is about; in a plan, the services that it restores
    outcome: Outcome | None = None
    only_tidies: bool = False  # what it removes keeps nothing from running
    doubted_value: str | None = None  # its sentence says that it applies only if this value is right
    restores: tuple[str, ...] = ()  # in a plan: the primitives that it helps to bring back
    background: str = field(default="", repr=False)  # of a step without commands: what the first screen leaves out
    spares: tuple[str, ...] = field(default=(), repr=False)  # in a plan: the nodes that it gets back as spares
    rejoin: Rejoin | None = field(default=None, repr=False)  # whose recipe it is a part of
    is_outline: bool = field(default=False, repr=False)  # it has data replaced by hand, so no command shows the risk
    changes_by_hand: bool = field(default=False, repr=False)  # its sentence asks for a change that no command makes
    precedes_start: bool = field(default=False, repr=False)  # of a check: it tells whether a start can succeed
    quoted: QuotedMessage | None = field(default=None, repr=False, compare=False)
    stands_for: tuple[Step, ...] = field(default=(), repr=False, compare=False)  # in a plan: one for each of its nodes
    name: tuple[str, ...] = field(default=(), repr=False)  # see `named`

    def __hash__(self) -> int:
        """Hash only what usually tells steps apart: `restores` and `commands` may name a thousand resources."""
        return hash((self.sentence, self.subject, self.commands[:1]))

    @classmethod
    def run(cls, sentence: str, *commands: Command | None) -> Step:
        """Return a step whose sentence introduces commands."""
        return cls(sentence, tuple(filter(None, commands)), needs_commands=True)

    @classmethod
    def by_hand(cls, sentence: str, *commands: Command | None) -> Step:
        """Return a step whose sentence asks for a change, while its commands only show what to change."""
        return cls.run(sentence, *commands).asking_for_change()

    @classmethod
    def search(cls, sentence: str, *commands: Command | None) -> Step:
        """Return a step whose commands only look for the cause."""
        return replace(cls.run(sentence, *commands), kind=StepKind.SEARCH)

    @classmethod
    def caution(cls, sentence: str) -> Step:
        """Return a step that says what not to do."""
        return cls(sentence, kind=StepKind.CAUTION)

    @property
    def key(self) -> Hashable:
        """What it shares with the steps that ask for the same: its name, or else the commands that do its work.

        Work by hand that has no name is described by nothing but its sentence.
        """
        if self.name:
            return self.name
        if self.is_done_by_commands:
            return frozenset((command.text, command.nodes) for command in self.commands)
        return self.sentence

    @property
    def is_done_by_commands(self) -> bool:
        """Whether its commands are all that it asks for.  Beside commands that only read, a task is work by hand."""
        return bool(self.commands) and (self.kind is StepKind.SEARCH or bool(self.actions))

    @property
    def is_void(self) -> bool:
        """Whether it has none of the commands that it introduces."""
        return self.needs_commands and not self.commands

    @property
    def full_sentence(self) -> str:
        """The sentence, after the warnings of its commands and before its background."""
        if not (self._warnings or self.background):
            return self.sentence
        return Phrase.joined([*self._warnings, self.sentence, self.background])

    @property
    def sentence_before_warnings(self) -> str:
        """The sentence, then its background and warnings, for an output in which no heading introduces the step."""
        if not self._warnings:
            return self.full_sentence
        return Phrase.joined([with_full_stop(self.sentence), self.background, *self._warnings])

    @property
    def _warnings(self) -> list[str]:
        return list(dict.fromkeys(warning for command in self.commands for warning in command.warnings))

    @property
    def as_alternative(self) -> str:
        """The sentence as it is printed below the first choice.  "Or" is followed by the action, not by a warning."""
        choice = Phrase("Or: {step}", step=self.sentence)
        return Phrase.joined([with_full_stop(choice), *self._warnings]) if self._warnings else choice

    @property
    def all_commands(self) -> tuple[Command, ...]:
        """Its commands, and those of its alternatives."""
        return tuple(command for choice in (self, *self.alternatives) for command in choice.commands)

    @cached_property
    def actions(self) -> tuple[Action, ...]:
        """What its first choice changes.  The spellings for crm and pcs are one action."""
        actions = (action for command in self.commands for action in command.actions)
        return tuple(dict.fromkeys(action for action in actions if not action.only_reads))

    @cached_property
    def resources(self) -> frozenset[str]:
        """The resources that the step's commands read or change.

        If a command has a blank, those of the alternatives count too: the value to fill in depends on them.
        """
        commands = self.all_commands if self.has_blank else self.commands
        return frozenset(filter(None, (command.action.resource for command in commands)))

    @property
    def has_blank(self) -> bool:
        """Whether the reader must fill in a value in a command of the step's first choice."""
        return any(command.blanks for command in self.commands)

    @cached_property
    def is_clean_up(self) -> bool:
        """Whether it clears failures, and does nothing else."""
        return {command.action.verb for command in self.commands} == {Verb.CLEAR_FAILURES}

    @property
    def has_site_command(self) -> bool:
        """Whether it has a command of unknown action, so that a repeat may be needed."""
        return any(command.action.verb is Verb.SITE_COMMAND for command in self.commands)

    def or_else(self, *others: Step) -> Step:
        """Return a choice between this step and others.  Outputs put "or" between them, so each sentence stands alone."""
        if not others:
            return self
        choices = (choice for other in others for choice in (replace(other, alternatives=()), *other.alternatives))
        return replace(self, alternatives=(*self.alternatives, *choices))

    def below(self, messages: Collection[str]) -> Step:
        """Return the step as it reads below some messages: it points to one of them instead of quoting it again."""
        if self.quoted is None or self.quoted.words not in messages:
            return self
        values = self.sentence.words if isinstance(self.sentence, Phrase) else {}
        if "words" not in values:  # a condition has been put before it
            return self
        return replace(self, sentence=with_template(self.quoted.pointer, str, values))  # it may name more nodes by now

    def named(self, name: str, *about: str) -> Step:
        """Return the step with a key that stays the same if its words or commands change.  `about`: its resource and node."""
        return replace(self, name=(name, *about))

    def asking_for_change(self) -> Step:
        """Return the same step as one whose sentence asks for a change that no command makes."""
        return replace(self, changes_by_hand=True)

    def with_purpose(self, purpose: Purpose) -> Step:
        """Return the same step with another purpose."""
        return replace(self, purpose=purpose)

    def in_place_of(self, other: Step) -> Step:
        """Return the same step with the purpose, the subject, the services and the spares of another."""
        return replace(self, purpose=other.purpose, subject=other.subject, restores=other.restores, spares=other.spares)

    def with_commands(self, change: Callable[[Command], Command | None]) -> Step:
        """Change each command, also in the alternatives.  One for which `change` returns None is dropped."""
        commands = tuple(filter(None, map(change, self.commands)))
        if len(commands) > 1 and not self.has_site_command:
            commands = tuple(dict.fromkeys(commands))
        alternatives = tuple(each.with_commands(change) for each in self.alternatives)
        if _are_identical(commands, self.commands) and _are_identical(alternatives, self.alternatives):
            return self
        return replace(self, commands=commands, alternatives=alternatives)

    def by_default_on(self, where: Where) -> Step:
        """Give a machine to the commands that have none."""
        return self.with_commands(lambda command: command.by_default_on(where))


Steps = tuple[Step, ...]


def _are_identical(new: Sequence[object], old: Sequence[object]) -> bool:
    """Say whether `new` holds the very objects of `old`.  Equal commands may still differ in their translations."""
    return len(new) == len(old) and all(map(is_, new, old, strict=False))


def without_void(steps: Iterable[Step]) -> Steps:
    """Drop the steps and alternatives that have none of the commands that they introduce."""
    kept = []
    for step in steps:
        choices = [choice for choice in (step, *step.alternatives) if not choice.is_void]
        if len(choices) > len(step.alternatives):
            kept.append(step)
        elif choices:
            first, *others = choices
            kept.append(replace(first.in_place_of(step), alternatives=tuple(others)))
    return tuple(kept)


def commands_in(steps: Iterable[Step]) -> Iterator[Command]:
    """Yield all commands of the steps and their alternatives."""
    return (command for step in steps for command in step.all_commands)


def lines_of(steps: Iterable[Step]) -> tuple[str, ...]:
    """Return steps as the released fields list them: sentences, and commands that begin with "$ "."""
    lines: list[str] = []
    for step in without_void(steps):
        lines += filter(None, (step.full_sentence, *(command.line for command in step.commands)))
        for other in step.alternatives:
            lines += other.as_alternative, *(command.line for command in other.commands)
    return tuple(lines)
