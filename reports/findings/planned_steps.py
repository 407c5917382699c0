"""The remedy of a finding as steps, each a sentence with its commands, and what each step is for."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.results.finding import Finding, Topic

SHELLS = ("crm", "pcs")
CLUSTER_TOOLS = ("pacemaker", *SHELLS)  # they act on the whole cluster from any of its nodes
CLEANUP_COMMAND = lazy_compile(r"\b(?:cleanup|refresh|crm_failcount)\b")
_STATUS_COMMAND = "$ crm_mon -1"
# The default sentence for a verification command, by the command's prefix.
_EXPECTED_RESULTS = {
    "crm_verify ": Phrase("The configuration must be valid, so this must report no errors:"),
    "corosync-quorumtool ": Phrase("The cluster must be quorate, with all nodes as members:"),
    "cl_status nodestatus ": Phrase("Each node must be active:"),
    "stonith_admin --list-registered": Phrase("Each fence device must be listed:"),
}


class PlannedStep(NamedTuple):
    """A step before it is laid out, so that its texts can still be masked."""

    sentence: str
    commands: tuple[str, ...] = ()  # each begins with "$ "
    kind: str = "fix"  # or "protect", "restore", "verify"
    node: str | None = None  # where commands run unless they or the sentence name another
    resource: str | None = None
    restores_only_nodes: bool = False  # of the kind "restore": no service depends on it


def steps_in(lines: Iterable[str], node: str | None = None, resource: str | None = None) -> list[PlannedStep]:
    """Group sentences and "$ " commands into steps."""
    groups: list[tuple[str, list[str]]] = []
    for line in lines:
        if not line.startswith("$ "):
            groups.append((line, []))
        elif groups:
            groups[-1][1].append(line)
        else:
            groups.append((Phrase("Run this command:"), [line]))
    return [PlannedStep(sentence, tuple(commands), node=node, resource=resource) for sentence, commands in groups]


def planned_steps(finding: Finding) -> list[PlannedStep]:
    """Return the steps of a finding.

    Saving data comes first, and then a workaround.  No other step moves, as it may rely on those before it.
    """
    # The node of a fencing finding may be the target, so commands cannot be assumed to run there.
    node = None if finding.claim.topic == Topic.FENCING else finding.node
    remedy = steps_in(finding.remedy, node, finding.resource)
    steps = [step._replace(kind="protect") for step in remedy if step.sentence in finding.protect]
    remedy = [step for step in remedy if step.sentence not in finding.protect]
    workarounds = [step for step in remedy if _appears_in(step, finding.workaround)]
    steps += [step._replace(kind="restore") for step in workarounds]
    for step in remedy:
        if not workarounds and _appears_in(step, finding.restore):
            steps.append(step._replace(kind="restore", restores_only_nodes=finding.restores_only_nodes))
        elif step not in workarounds:
            steps.append(step)
    checks = steps_in(_verification_lines(finding), node, finding.resource)
    return [*steps, *(check._replace(kind="verify") for check in checks)]


def _appears_in(step: PlannedStep, lines: Collection[str]) -> bool:
    return step.sentence in lines or any(command in lines for command in step.commands)


def _verification_lines(finding: Finding) -> list[str]:
    """Return one check, after the sentence on what it must show: the finding's own, or else the cluster's status."""
    sentences: list[str] = []
    commands: list[str] = []
    status_commands: list[str] = []
    for before, text in zip(("$ ", *finding.verify), finding.verify, strict=False):
        if text.startswith(_STATUS_COMMAND) and before.startswith("$ "):
            status_commands = [text]
        elif text.startswith("$ "):
            commands.append(text)
        elif commands:
            break
        else:
            sentences.append(text)
    if commands:
        expected = (text for start, text in _EXPECTED_RESULTS.items() if commands[0].startswith(f"$ {start}"))
        return [Phrase.joined(sentences) or next(expected, Phrase("Check that the fault is gone:")), *commands]
    if status_commands:
        return [Phrase.joined([_expected_status_sentence(finding), *sentences]), *status_commands]
    return [Phrase.joined(sentences)] if sentences else []


def _expected_status_sentence(finding: Finding) -> str:
    """Return what crm_mon must show after the steps of a remedy; only a clean-up removes failed actions from it."""
    commands = [text for text in finding.remedy if text.startswith("$ ")]
    has_cleanup = any(CLEANUP_COMMAND.search(command) for command in commands)
    if finding.resource and finding.severity == "error":
        if has_cleanup:
            return Phrase("Check that {resource} is running and no failed action is listed.", resource=finding.resource)
        return Phrase("Check that {resource} is running.", resource=finding.resource)
    return Phrase("Check that all nodes are online and all resources are running.")
