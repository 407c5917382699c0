"""What is left to do after an incident: what ends it, and what keeps it from happening again."""

from __future__ import annotations

from itertools import takewhile
from typing import TYPE_CHECKING

from ha_report.incident.claim import Topic
from ha_report.incident.finding import Aspect
from ha_report.incident.phrases import listed
from ha_report.incident.resource_names import base_name
from ha_report.translation import Phrase
from reports.formatting import list_text
from reports.remedy_steps import CLEANS_UP, all_steps

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from ha_report.incident.finding import Finding
    from reports.postmortem.factors import Factor
    from reports.postmortem.subject import Subject
    from reports.remedy_steps import RemedyStep

MOST_REPAIRS = 3


def actions_now(subject: Subject) -> list[str]:
    """Return what ends the incident."""
    finding, state = subject.finding, subject.report.state
    banned = [
        count for count in subject.report.fail_counts if finding and base_name(count.resource) == finding.resource
    ]
    actions = list(_on_cause(subject, finding, is_lasting=state.has_trouble or bool(banned)))
    nodes = [node.name for node in state.members.down]
    fencing = {step.node: step.sentence_key for step in subject.steps if "fenced" in step.sentence_key}
    if unfenced := [node for node in nodes if fencing.get(node, "").startswith("not-fenced")]:
        actions.append(
            Phrase(
                "Make sure that {nodes} is powered off, and only then confirm that to the cluster, so that it can start the"
                " services elsewhere.",
                nodes=list_text(unfenced),
            )
        )
    if nodes:
        actions.append(Phrase("Bring {nodes} back into the cluster.", nodes=list_text(nodes)))
    if finding and any(CLEANS_UP.search(line) for line in finding.remedy if line.startswith("$ ")):
        actions.append(
            Phrase("Then clear the failures that the cluster has recorded, and check that all services run.")
        )
    return actions


def _on_cause(subject: Subject, finding: Finding | None, *, is_lasting: bool) -> Iterator[str]:
    """Yield the steps of the remedy that repair something; without a known cause, that it has to be found."""
    nodes = listed(
        failure.node
        for failure in subject.failures
        if failure.node and finding and failure.resource == finding.resource
    ) or (finding and finding.node)
    if finding is None or finding.claim.is_cause_unknown:
        yield Phrase("Investigate the cause on {nodes|the nodes}.", nodes=nodes)
        return
    is_open = any(part.aspect is Aspect.OPEN for part in finding.parts)
    repairs = _repairs(subject, finding) if is_lasting and not is_open else []
    if is_open or (finding.confidence != "certain" and not repairs):
        yield Phrase("Confirm the cause on {nodes|the nodes}, and correct it.", nodes=nodes)
    elif not repairs:
        yield Phrase("Correct the fault on {nodes|the nodes}.", nodes=nodes)
    yield from map(_with_commands, repairs)


def _repairs(subject: Subject, finding: Finding) -> list[RemedyStep]:
    """Return the steps before the clean-up that change something, if the fault is known; its first step is the fix."""
    is_certain = finding.confidence == "certain"
    if not (is_certain or finding.claim.faulty or finding.claim.topic is Topic.FENCING):
        return []
    steps = list(takewhile(lambda step: not _cleans_up(step), all_steps(finding, subject.report.node_names)[0]))
    repairs = [step for step in steps if _is_repair(step)] or steps[: 1 if finding.claim.faulty else 2]
    return repairs[: 1 if finding.claim.topic is Topic.FENCING else MOST_REPAIRS]


def _cleans_up(step: RemedyStep) -> bool:
    return any(CLEANS_UP.search(command.text) for command in step.commands)


def _is_repair(step: RemedyStep) -> bool:
    is_change = any(command.effect not in ("reads", "side effects") for command in step.commands)
    return is_change and not any(command.blanks or "`" in command.text for command in step.commands)


def _with_commands(step: RemedyStep) -> str:
    """Return a step in one line, with the commands of one shell."""
    commands = (Phrase("`{command}`", command=command.text) for command in step.commands if command.shell != "pcs")
    return Phrase.joined([step.sentence or "", Phrase.joined(commands, ", ")])


def preventions(subject: Subject, factors: Iterable[Factor]) -> list[str]:
    """Return what the facts of the incident suggest against a repeat."""
    aspects = {part.aspect for part in subject.finding.parts if part.proof} if subject.finding else set()
    found = [factor.prevention for factor in factors if factor.prevention]
    if Aspect.DIFFERS in aspects:
        found.insert(0, Phrase("Apply each change to all nodes, so that they do not drift apart again."))
    if Aspect.CHANGED in aspects:
        found.insert(0, Phrase("Review how the changes under “Root cause” were approved and tested."))
    return found
