"""A command that a report suggests, with its tool, machine, effect and action."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from ha_report.common.translation import Phrase
from ha_report.knowledge.actions import CLUSTER_TOOLS, READ, Action, Effect, Place, Tool, Verb

Where = str | Iterable[str] | Place | None  # a node, several nodes, or a description; None: not decided here
MAY_INTERRUPT = Phrase("may interrupt a service")


class Blank(str):
    """A word such as ADDRESS, which the reader must replace with a value that the files do not show."""

    __slots__ = ()


class Guess(Blank):
    """A value that was worked out from the files, and that the reader must confirm."""

    __slots__ = ()


class Interruption(NamedTuple):
    """What a command interrupts."""

    warning: str  # "This interrupts web."
    label: str | None = None  # "interrupts web", if that says as much
    is_certain: bool = True


@dataclass(frozen=True)
class Command:
    """A command to paste.  Only outputs use its `text`."""

    text: str
    tool: Tool
    action: Action = READ
    effect: Effect = "reads"
    nodes: tuple[str, ...] = ()  # it is to be run on each of these
    place: Place | None = None  # where to run it, without `nodes`; None: on the node of the trouble
    blanks: tuple[str, ...] = ()  # the words of `text` that must be replaced or confirmed before it can run
    warnings: tuple[str, ...] = ()  # sentences that precede that of its step
    side_effect: str | None = None  # the label for the effect "side effects"
    # The name of a recipe's script, without ".sh".  `text` is then all of it, between the lines "(" and ")".
    script: str | None = field(default=None, repr=False)
    further_actions: tuple[Action, ...] = field(default=(), repr=False)  # of a script
    interruption: Interruption | None = field(default=None, repr=False)  # its warning is among `warnings`
    neutral_text: str | None = field(default=None, repr=False)  # of crm or pcs: the same with Pacemaker's own tool
    syslog_text: str | None = field(
        default=None, repr=False, compare=False
    )  # of journalctl: the same for syslog's file

    def __hash__(self) -> int:
        """Hash only the text and the nodes, which nearly always tell commands apart."""
        return hash((self.text, self.nodes))

    @property
    def line(self) -> str:
        """The command as `remedy` and `verify` list it."""
        return f"$ {self.text}"

    @property
    def is_effect_certain(self) -> bool:
        """False if it only may interrupt a service."""
        return self.effect != "interrupts" or self.interruption is None or self.interruption.is_certain

    @property
    def has_machine(self) -> bool:
        """Whether it is decided where it runs."""
        return bool(self.nodes or self.place)

    @property
    def actions(self) -> tuple[Action, ...]:
        """All that it does.  If it starts or stops the cluster, that is an action for each of its nodes."""
        if self.action.verb in (Verb.START_NODE, Verb.STOP_NODE) and self.nodes:
            return tuple(self.action._replace(node=node) for node in self.nodes)
        return self.action, *self.further_actions

    @property
    def changes_machine(self) -> bool:
        """Whether it changes a machine, rather than the cluster's own state."""
        return self.tool not in CLUSTER_TOOLS and not (self.action.only_reads or self.action.resumes)

    def on(self, where: Where) -> Command:
        """Return the same command, to be run there."""
        if where is None:
            return self
        if isinstance(where, Place):
            return replace(self, nodes=(), place=where)
        return replace(self, nodes=(where,) if isinstance(where, str) else tuple(dict.fromkeys(where)), place=None)

    def by_default_on(self, where: Where) -> Command:
        """Return the same command, to be run there unless it has a machine."""
        return self if self.has_machine else self.on(where)

    def with_effect(self, effect: Effect) -> Command:
        """Return the same command with the effect that it has in this cluster's state."""
        return replace(self, effect=effect)

    def with_interruption(self, interruption: Interruption) -> Command:
        """Return the same command as one that interrupts a service."""
        return replace(self.with_warning(interruption.warning), effect="interrupts", interruption=interruption)

    def with_warning(self, warning: str) -> Command:
        """Return the same command with a further warning, which comes first."""
        return self if warning in self.warnings else replace(self, warnings=(warning, *self.warnings))
