"""Steps as all outputs lay them out: a sentence with its commands, each with its machine and its effect."""

import re
from collections.abc import Collection, Iterable, Sequence
from itertools import groupby, pairwise
from typing import NamedTuple, Protocol, cast

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.results.finding import Finding
from reports.findings.planned_steps import CLEANUP_COMMAND, CLUSTER_TOOLS, SHELLS, PlannedStep, planned_steps, steps_in
from reports.text.formatting import list_text

EFFECTS = {
    "reads": Phrase("reads only"),
    "changes": Phrase("makes changes"),
    "interrupts": Phrase("interrupts a service"),
    "destroys": Phrase("can destroy data"),
    "powers off": Phrase("powers a node off"),
}
HEADINGS = {
    "protect": Phrase("First, protect the data"),
    "restore": Phrase("To restore the service"),
    "fix": Phrase("To fix the cause"),
    "verify": Phrase("Verify"),
}
REJOIN_HEADING = Phrase("To rejoin the cluster")
FURTHER_STEPS_HEADING = Phrase("Further steps")
MILD_EFFECTS = ("reads", "side effects", "changes")  # a command with any other effect is preceded by a warning
# Words that commands have in place of a value that the files do not show.
PLACEHOLDERS = frozenset({
    "ADDRESS", "CIDR_NETMASK", "CLONE", "COMMAND", "DAEMON", "DBTYPE", "DEVICE", "DEVICES", "DIRECTORY", "DISK", "DOMAIN",
    "DRBD_RESOURCE", "FILE", "IMAGE", "INTERFACE", "IP", "KEY", "MODE", "NAME", "NETWORK", "NIC", "NODE", "NUMBER", "PATH", "PGDATA",
    "PID", "PLUG", "POLICY", "PORT", "PREFIX", "PROFILE", "PROGRAM", "REASON", "REGION", "RESOURCE", "SCRIPT", "SID",
    "SID_INSTANCE_HOST", "SYSTEM_ID", "TYPE", "UNIT", "VALUE",
})  # fmt: skip
# A word in capitals that is an argument, the value of one, or its beginning; neither quoted text nor the name of a variable.
UPPER_CASE_ARGUMENT = lazy_compile(
    r"""'[^']*'|"[^"]*"|(?:(?<=[ =,@])|(?<=ADDRESS/)|(?<=NETWORK/)|(?<=IP/)|(?<=:))(?!SID SYSTEM_ID)([A-Z_]+)(?![\w=.-])"""
)
NAME = lazy_compile(r"[\w.-]+")
NETWORK_CLIENTS = (
    "curl",
    "getent",
    "ipmitool",
    "openssl",
    "ping",
    "ssh-keyscan",
)  # they ask another machine, such as a fence device
NAMES_LOCATION = lazy_compile(  # the sentence already says where to run the command
    r"\bon (?:an?|the|that|this|another) (?:\w+ )?(?:nodes?|machines?|sides?)\b|\bfrom another\b|\bwhich node|^where\b",
    re.IGNORECASE,
)
EACH_NODE = lazy_compile(r"\b(?:each|every|both|all)( the)? nodes?\b", re.IGNORECASE)


class AdvisedCommand(Protocol):
    """The attributes of the diagnosis' `Command`, which this layer may not import."""

    node: str | None

    @property
    def effect(self) -> str:
        """The worst that it can cause."""

    @property
    def side_effect(self) -> str | None:
        """A label for the side effect of a command that is mainly meant to read."""

    @property
    def tool(self) -> str:
        """The tool to which the program belongs."""


class StepCommand(NamedTuple):
    """A command to paste."""

    text: str
    effect: str | None  # a key of EFFECTS, or "side effects"; None: not known
    machine: str | None  # "on node02"; None: not known
    shell: str | None  # "crm" or "pcs", if the step has the same command for the other
    side_effect: str | None = None
    placeholder_spans: tuple[tuple[int, int], ...] = ()  # begin and end of each placeholder in `text`

    @property
    def labels(self) -> tuple[str, ...]:
        """What to fill in, where to run it and what it does, as far as that is known."""
        effect = self.side_effect
        if not effect and self.effect:
            effect = EFFECTS.get(self.effect)
        names = list(dict.fromkeys(self.pieces[1::2]))
        fill_in = Phrase("replace {names} first", names=list_text(names)) if names else None
        return tuple(mark for mark in (fill_in, self.machine, effect) if mark)

    @property
    def inline_labels(self) -> tuple[str, ...]:
        """The labels for a single line of text. Machine and effect form one phrase, to be translated together."""
        marks = self.labels
        if self.machine is None or marks[-1] == self.machine:
            return marks
        return (*marks[:-2], Phrase("{machine}, {effect}", machine=self.machine, effect=marks[-1]))

    @property
    def pieces(self) -> list[str]:
        """The text in pieces, of which every second one is a placeholder."""
        cuts = [0, *(offset for blank in self.placeholder_spans for offset in blank), len(self.text)]
        return [self.text[begin:end] for begin, end in pairwise(cuts)]

    @property
    def paste_safe_text(self) -> str:
        """The command, commented out if it has a placeholder, so that pasting it runs nothing."""
        return f"# {self.text}" if self.placeholder_spans else self.text


class RemedyStep(NamedTuple):
    """A sentence and the commands that belong to it."""

    sentence: str
    commands: tuple[StepCommand, ...]
    kind: str = "fix"  # a key of HEADINGS
    number: int = 0
    restores_only_nodes: bool = False  # of the kind "restore": no service depends on it


def remedy_steps(
    texts: Iterable[str], nodes: Collection[str], default_node: str | None = None, resource: str | None = None
) -> list[RemedyStep]:
    """Group the sentences and "$ " commands of a remedy into steps.

    `nodes` are the names of the cluster's nodes.  Commands run in `default_node` unless they or their sentence name another.
    The name of a node or of the `resource` is never taken for a placeholder.
    """
    return numbered(steps_in(texts, default_node, resource), nodes)


def numbered_steps(finding: Finding, nodes: Collection[str]) -> list[RemedyStep]:
    """Return the steps of a single finding."""
    return numbered(planned_steps(finding), nodes)


def numbered(plan: Iterable[PlannedStep], nodes: Collection[str]) -> list[RemedyStep]:
    """Lay out steps.  A check that repeats an earlier command runs on the same machine."""
    steps: list[RemedyStep] = []
    machines: dict[str, str | None] = {}
    for number, step in enumerate(plan, 1):
        commands = _step_commands(step.sentence, step.commands, nodes, step.node, step.resource)
        if step.kind == "verify":
            commands = tuple(each._replace(machine=each.machine or machines.get(each.text)) for each in commands)
        machines |= {command.text: command.machine for command in commands}
        steps.append(RemedyStep(step.sentence, commands, step.kind, number, step.restores_only_nodes))
    return steps


def group_under_headings(steps: Sequence[RemedyStep]) -> list[tuple[str, list[RemedyStep]]]:
    """Group consecutive steps of one kind under a heading; instead of repeating a heading, use "Further steps"."""
    by_heading: dict[str, list[RemedyStep]] = {}
    for kind, (first, *others) in groupby(steps, lambda step: step.kind):
        heading = _heading_of(first)
        belongs_to_further_steps = kind != "verify" and (heading in by_heading or FURTHER_STEPS_HEADING in by_heading)
        shown_heading = FURTHER_STEPS_HEADING if belongs_to_further_steps else heading
        by_heading.setdefault(shown_heading, []).extend((first, *others))
    return list(by_heading.items())


def _heading_of(step: RemedyStep) -> str:
    return REJOIN_HEADING if step.restores_only_nodes else HEADINGS[step.kind]


def first_steps(steps: Sequence[RemedyStep]) -> list[RemedyStep]:
    """Return the first step that restores and the first that fixes, with the steps before them.

    A clean-up is shown without the earlier steps, since running it too early only makes the resource fail again.
    """
    shown: list[RemedyStep] = []
    for index, step in enumerate(steps):
        if step.kind != "verify" and all(step.kind != other.kind for other in shown):
            shown = [*shown, step] if _is_clean_up(step, steps[:index]) else [*steps[: index + 1]]
    return shown


def _is_clean_up(step: RemedyStep, before: Iterable[RemedyStep]) -> bool:
    """Return whether a step only cleans up, and follows none that stops, destroys or powers off anything."""
    is_mild = all(command.effect in MILD_EFFECTS for earlier in before for command in earlier.commands)
    return is_mild and bool(step.commands) and all(CLEANUP_COMMAND.search(command.text) for command in step.commands)


def has_shell_alternatives(steps: Iterable[RemedyStep]) -> bool:
    """Return whether a step has a command for crm and one for pcs."""
    return any(command.shell for step in steps for command in step.commands)


def _step_commands(
    sentence: str, lines: Sequence[str], nodes: Collection[str], default_node: str | None, resource: str | None
) -> tuple[StepCommand, ...]:
    advised = [cast("AdvisedCommand", line) if hasattr(line, "effect") else None for line in lines]
    tools = [None if command is None else command.tool for command in advised]
    has_both_shells = set(SHELLS) <= set(tools)
    return tuple(
        StepCommand(
            text=line.removeprefix("$ "),
            effect=None if command is None else command.effect,
            machine=None if command is None else _machine_label(command, sentence, nodes, default_node),
            shell=tool if has_both_shells and tool in SHELLS else None,
            side_effect=None if command is None else command.side_effect,
            placeholder_spans=tuple(
                match.span(1)
                for match in UPPER_CASE_ARGUMENT.finditer(line.removeprefix("$ "))
                if match[1] in PLACEHOLDERS and match[1] not in nodes and match[1] != resource
            ),
        )
        for line, command, tool in zip(lines, advised, tools, strict=True)
    )


def _machine_label(
    command: AdvisedCommand, sentence: str, nodes: Collection[str], default_node: str | None
) -> str | None:
    """Return where to run a command, based on its node, its tool, or the nodes that the preceding sentence names."""
    if command.node:
        return Phrase("on {machine}", machine=command.node)
    if command.tool in CLUSTER_TOOLS:
        return Phrase("on any online node")
    words = [word.rstrip(".") for word in NAME.findall(sentence)]
    named_nodes = [word for word in dict.fromkeys(words) if word in nodes]
    if named_nodes:
        return Phrase("on {machine}", machine=list_text(named_nodes))
    if EACH_NODE.search(sentence):
        return Phrase("on each node")
    program = str(command).removeprefix("$ ").partition(" ")[0]
    if command.tool == "fence agent" or program == "corosync-quorumtool":
        return Phrase("on any online node")
    if NAMES_LOCATION.search(sentence):
        return None
    if default_node:
        return Phrase("on {machine}", machine=default_node)
    if program == "corosync-cfgtool":  # it shows only the links of the node on which it runs
        return Phrase("on each node")
    return Phrase("on any online node") if program in NETWORK_CLIENTS else None
