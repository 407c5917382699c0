"""What is left to do to end an incident."""

import re
from collections.abc import Iterator, Sequence
from itertools import takewhile

from ha_report.translation import Phrase
from reports.formatting import list_text
from reports.postmortem.subject import Subject
from reports.remedy_steps import CLEANS_UP, RemedyStep, all_steps

MOST_REPAIRS = 3


def repairs(subject: Subject) -> list[str]:
    """Return the steps of the remedy that correct a known cause: those before the clean-up that do more than look, or the first."""
    finding = subject.finding
    if finding is None or not (subject.is_cause_known or finding.claim.faulty):
        return []
    is_understood = finding.symptom or finding.claim.faulty
    if not is_understood and any(part.words and part.words in finding.title for part in finding.parts):
        return []  # the title only repeats a message, and the steps search for the fix
    steps = list(takewhile(lambda step: not _cleans_up(step), all_steps(finding, subject.report.node_names)[0]))
    changing = [step for step in steps if not _only_looks(step)]
    return [_with_commands(step) for step in changing[:MOST_REPAIRS] or steps[: 1 if is_understood else 0]]


def _cleans_up(step: RemedyStep) -> bool:
    return any(CLEANS_UP.search(command.text) for command in step.commands)


def _only_looks(step: RemedyStep) -> bool:
    return bool(step.commands) and all(command.effect in ("reads", "side effects") for command in step.commands)


def _with_commands(step: RemedyStep) -> str:
    """Return a step in one line, with the commands of one shell."""
    commands = (Phrase("`{command}`", command=command.text) for command in step.commands if command.shell != "pcs")
    return Phrase.joined([step.sentence or "", Phrase.joined(commands, ", ")])


def recovery(subject: Subject, fixes: Sequence[str]) -> Iterator[str]:
    """Yield what brings nodes and services back after the `fixes`."""
    nodes = [node.name for node in subject.report.state.members.down]
    fencing = {step.node: step.sentence_key for step in subject.steps if "fenced" in step.sentence_key}
    if unfenced := [node for node in nodes if fencing.get(node, "").startswith("not-fenced")]:
        yield Phrase(
            "Make sure that {nodes} is powered off, and only then confirm that to the cluster, so that it can start the"
            " services elsewhere.",
            nodes=list_text(unfenced),
        )
    if absent := [node for node in nodes if not any(re.search(rf"\b{re.escape(node)}\b", fix) for fix in fixes)]:
        yield Phrase("Bring {nodes} back into the cluster.", nodes=list_text(absent))
    remedy = subject.finding.remedy if subject.finding else ()
    if subject.resource and any(CLEANS_UP.search(line) for line in remedy if line.startswith("$ ")):
        yield Phrase(
            "Once the cause is corrected, clear the failures that the cluster has recorded for {resource}.",
            resource=subject.resource,
        )
