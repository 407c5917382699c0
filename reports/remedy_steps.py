"""The remedy of a finding as numbered steps: a sentence with its commands, each with its machine and its effect."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple, Protocol, cast

from ha_report.incident.claim import Topic
from ha_report.translation import Phrase
from reports.formatting import list_text

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

    from ha_report.incident.finding import Finding

EFFECTS = {
    "reads": Phrase("reads only"),
    "changes": Phrase("makes changes"),
    "interrupts": Phrase("interrupts a service"),
    "destroys": Phrase("can destroy data"),
    "powers off": Phrase("powers a node off"),
}
SHELLS = ("crm", "pcs")
OVERVIEW = "$ crm_mon -1"
ALL_WELL = Phrase("All resources that should run are started, and no failed action is listed:")
CLUSTER_TOOLS = ("pacemaker", *SHELLS)  # they act on the whole cluster from any of its nodes
NAME = re.compile(r"[\w.-]+")
CLIENTS = (
    "curl",
    "getent",
    "ipmitool",
    "openssl",
    "ping",
    "ssh-keyscan",
)  # they ask another machine, such as a fence device
PLACE = re.compile(  # the sentence says itself where
    r"\bon (?:an?|the|that|this|another) (?:\w+ )?(?:nodes?|machines?|sides?)\b|\bfrom another\b|\bwhich node|^where\b",
    re.IGNORECASE,
)
EACH_NODE = re.compile(r"\b(?:each|every|both|all)( the)? nodes?\b", re.IGNORECASE)


class Advised(Protocol):
    """What a command of the diagnosis knows of itself."""

    node: str | None

    @property
    def effect(self) -> str:
        """The worst that it can cause."""

    @property
    def side_effect(self) -> str | None:
        """Its label, if it is meant to show something and can do more."""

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

    @property
    def marks(self) -> tuple[str, ...]:
        """Where to run it and what it does, as far as that is known."""
        effect = self.side_effect or EFFECTS.get(self.effect or "")
        return tuple(mark for mark in (self.machine, effect) if mark)


class RemedyStep(NamedTuple):
    """A sentence and the commands that belong to it."""

    sentence: str | None
    commands: tuple[StepCommand, ...]


def remedy_steps(texts: Iterable[str], nodes: Collection[str], place: str | None = None) -> list[RemedyStep]:
    """Return the steps that the lines of a remedy make.

    `nodes` are the names of the cluster's nodes.  Commands run in `place` unless they or their sentence name another.
    """
    groups: list[tuple[str | None, list[str]]] = []
    for text in texts:
        if not text.startswith("$ "):
            groups.append((text, []))
        elif groups:
            groups[-1][1].append(text)
        else:
            groups.append((None, [text]))
    return [RemedyStep(sentence, _commands(sentence, lines, nodes, place)) for sentence, lines in groups]


def verify_steps(texts: Iterable[str], nodes: Collection[str], place: str | None = None) -> list[RemedyStep]:
    """Return the steps of a verification; where no sentence tells what crm_mon must show, one is added."""
    lines: list[str] = []
    for text in texts:
        if text.startswith(OVERVIEW) and (not lines or lines[-1].startswith("$ ")):
            lines.append(ALL_WELL)
        lines.append(text)
    return remedy_steps(lines, nodes, place)


def all_steps(finding: Finding, nodes: Collection[str]) -> tuple[list[RemedyStep], list[RemedyStep]]:
    """Return the steps of a finding's remedy, and those of its verification, which repeats commands on their machines."""
    # A finding on fencing has the node that was to be fenced, or that on which the device failed.
    place = None if finding.claim.topic == Topic.FENCING else finding.node
    remedy = remedy_steps(finding.remedy, nodes, place)
    machines = {command.text: command.machine for step in remedy for command in step.commands}
    return remedy, [
        step._replace(
            commands=tuple(
                command._replace(machine=command.machine or machines.get(command.text)) for command in step.commands
            )
        )
        for step in verify_steps(finding.verify, nodes, place)
    ]


def has_alternatives(steps: Iterable[RemedyStep]) -> bool:
    """Return whether a step has a command for crm and one for pcs."""
    return any(command.shell for step in steps for command in step.commands)


def _commands(
    sentence: str | None, lines: Sequence[str], nodes: Collection[str], place: str | None
) -> tuple[StepCommand, ...]:
    advised = [cast("Advised", line) if hasattr(line, "effect") else None for line in lines]
    tools = [None if command is None else command.tool for command in advised]
    has_both = set(SHELLS) <= set(tools)
    return tuple(
        StepCommand(
            text=line.removeprefix("$ "),
            effect=None if command is None else command.effect,
            machine=None if command is None else _machine(command, sentence or "", nodes, place),
            shell=tool if has_both and tool in SHELLS else None,
            side_effect=None if command is None else command.side_effect,
        )
        for line, command, tool in zip(lines, advised, tools, strict=True)
    )


def _machine(command: Advised, sentence: str, nodes: Collection[str], place: str | None) -> str | None:
    """Return where to run a command: by itself, its tool, or the nodes that the sentence before it names."""
    if command.node:
        return Phrase("on {node}", node=command.node)
    if command.tool in CLUSTER_TOOLS:
        return Phrase("on any online node")
    words = [word.rstrip(".") for word in NAME.findall(sentence)]
    named = [word for word in dict.fromkeys(words) if word in nodes]
    if named:
        return Phrase("on {node}", node=list_text(named))
    if EACH_NODE.search(sentence):
        return Phrase("on each node")
    program = str(command).removeprefix("$ ").partition(" ")[0]
    if command.tool == "fence agent" or program == "corosync-quorumtool":
        return Phrase("on any online node")
    if PLACE.search(sentence):
        return None
    if place:
        return Phrase("on {node}", node=place)
    return Phrase("on any online node") if program in CLIENTS else None
