"""What a pasted session tells in order: the commands that changed something, and the outputs between them."""

from typing import NamedTuple

from ha_report.cluster.model.core import Snapshot, Source, base_name
from ha_report.common.command_effects import Effect
from ha_report.knowledge.actions import Action


class TypedCommand(NamedTuple):
    """A command that changed the cluster or a node.  It has no time, and is bounded by the statuses around it."""

    source: Source
    text: str
    effect: Effect
    host: str | None = None  # that ran it
    user: str | None = None
    nodes: tuple[str, ...] = ()  # that it acted on; empty if there are none, or the paste does not show them
    resource: str | None = None
    earliest_us: int | None = None
    latest_us: int | None = None
    other_resources: tuple[str, ...] = ()
    interrupts: bool = False  # a service may be down afterwards
    actions: tuple[Action, ...] = ()  # what it asks of the cluster
    has_prompt: bool = True  # without one, it may be a mere suggestion
    has_fenced: bool = False  # it is a fencing, and its output says that it succeeded

    @property
    def resources(self) -> tuple[str, ...]:
        """All resources that it names."""
        return (self.resource, *self.other_resources) if self.resource else ()


class SideCommand(NamedTuple):
    """A command that belongs to the story but tells nothing about the state: work on a node, or a change that was refused."""

    source: Source
    text: str
    host: str | None
    user: str | None
    was_refused: bool


class ShownStatus(NamedTuple):
    """A status in a session."""

    source: Source
    snapshot: Snapshot
    # For each offline node, the command that took it down, if one was typed since it was last shown online.
    departures: dict[str, TypedCommand]
    failures: tuple[Source, ...] = ()  # the lines of its failed actions
    is_outdated: bool = False  # a later status has replaced it
    is_one_sided: bool = False  # a node that is apart from its own printed another at the same moment


class ShownAddresses(NamedTuple):
    """The addresses that a host listed."""

    source: Source
    host: str
    addresses: tuple[str, ...]


class LostCluster(NamedTuple):
    """The last status command of a session, which found no cluster where nobody had stopped it."""

    source: Source  # of the error
    host: str | None
    command: TypedCommand | None = None  # that has crashed, rebooted or fenced the host since the last status


TranscriptStep = TypedCommand | SideCommand | ShownStatus | ShownAddresses


class Transcript(NamedTuple):
    """A pasted session in which somebody changed something, or looked several times."""

    steps: tuple[TranscriptStep, ...]
    # The lines that report no problem, whatever their words: commands, and the outputs that no longer hold.
    harmless_lines: frozenset[int] = frozenset()
    lost_cluster: LostCluster | None = None

    @property
    def commands(self) -> list[TypedCommand]:
        """Its commands in order."""
        return [step for step in self.steps if isinstance(step, TypedCommand)]

    @property
    def statuses(self) -> list[ShownStatus]:
        """Its statuses in order."""
        return [step for step in self.steps if isinstance(step, ShownStatus)]

    @property
    def hosts(self) -> list[str]:
        """The hosts and nodes that its steps name, which the last status may not have."""
        names: list[str | None] = []
        for step in self.steps:
            if isinstance(step, ShownStatus):
                names += [node.name for node in step.snapshot.nodes]
                names += [row.node for row in step.snapshot.resources]
            elif isinstance(step, TypedCommand):
                names += [step.host, *step.nodes]
            else:
                names.append(step.host)
        return [name for name in dict.fromkeys(names) if name]

    @property
    def users(self) -> list[str]:
        """The users who ran its commands."""
        names = [step.user for step in self.steps if isinstance(step, TypedCommand | SideCommand)]
        return [name for name in dict.fromkeys(names) if name]

    @property
    def resources(self) -> set[str]:
        """The resources, groups and clones that its steps name."""
        names = {command.resource for command in self.commands}
        for status in self.statuses:
            names.update(name for row in status.snapshot.resources for name in (base_name(row.id), row.parent))
        return {name for name in names if name}
