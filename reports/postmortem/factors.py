"""What made an incident worse than its cause alone, what prevents that, and what is left to do to end it.

Settings are judged by the checks of `ha-report audit`.  A check counts here only if the history shows its situation.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import pairwise, takewhile
from typing import NamedTuple

from ha_report.incident.check_result import CheckResult, Level
from ha_report.incident.configuration_lookups import group_of, is_disabled
from ha_report.incident.finding import Aspect, Topic
from ha_report.incident.history.model import Cause
from ha_report.incident.history.periods import history_of
from ha_report.incident.incident import Incident
from ha_report.incident.operations.failures import failures
from ha_report.times import TimeWord, microseconds
from ha_report.translation import Phrase
from reports.formatting import list_text
from reports.postmortem.subject import Subject
from reports.remedy_steps import CLEANS_UP, RemedyStep, all_steps

Checker = Callable[[Incident, str], Iterable[CheckResult]]  # returns the faults that the checks of a topic find

# By situation, the checks that bear on it: topic, id, and what prevents a repeat.
_FENCING = Phrase("Set up fencing for each node, test it, and turn it on.")
_TIE_BREAKER = Phrase("Add a quorum device or another node, so that one side keeps quorum.")
_CHECKS = {
    "needed fencing": (("fencing", "fencing-enabled", _FENCING), ("fencing", "device-for-each-node", _FENCING)),
    "lost quorum": (("corosync", "two-node", _TIE_BREAKER), ("corosync", "even-nodes", _TIE_BREAKER)),
    "fenced each other": (("fencing", "fence-delay", Phrase("Set a fencing delay that favours one node.")),),
    "ran twice": (("storage", "drbd-fencing", Phrase("Configure fencing or quorum in DRBD.")),),
    "blocked": (("resources", "on-fail-block", Phrase("Raise an alert when a service is blocked.")),),
    "worn out": (("resources", "failures-expire", Phrase("Set `failure-timeout`, so that old failures expire.")),),
    "timed out": (("resources", "advised-timeouts", Phrase("Use the timeouts that the agent recommends.")),),
    "moved back": (("resources", "stickiness", Phrase("Raise `resource-stickiness`, so that services stay put.")),),
    "found no node": (
        ("failover", "leftover-constraints", Phrase("Clear the constraint of a move or ban when the work is done.")),
    ),
}
MOST_REPAIRS = 3


class Factor(NamedTuple):
    """A fact that contributed to an incident."""

    fact: str  # "": the headline says it already
    prevention: str | None = None


def factors_of(subject: Subject, checker: Checker) -> list[Factor]:
    """Return what a check would have found, the settings that decided, and what else the history shows."""
    finders = (_standby, _group, _earlier_failures, _drift)
    return [
        *_foreseeable(subject, checker),
        *_settings(subject, checker),
        *(factor for find in finders for factor in find(subject)),
    ]


def _situations(subject: Subject) -> dict[str, object]:
    """Return for each key of `_CHECKS` whether it happened."""
    finding = subject.finding
    fenced = {step.node for step in subject.steps if step.sentence_key in ("fenced", "fenced-alive")}
    is_lost = subject.has_step("lost", "cut-off", "split")
    is_barred = any((step.sentence_key, step.resource) == ("barred", subject.resource) for step in subject.steps)
    return {
        "needed fencing": (is_lost or subject.failed("stop")) and not fenced,
        "lost quorum": is_lost and finding and finding.claim.includes_quorum,
        "fenced each other": len(fenced) > 1,
        "ran twice": subject.has_step("double"),
        "blocked": subject.failed("stop") and not fenced,
        "worn out": is_barred and not (subject.failed("start") or subject.failed("stop")),
        "timed out": any(failure.timed_out and failure.resource == subject.resource for failure in subject.failures),
        "moved back": subject.has_step("back") and any(gap.cause is Cause.PLACEMENT for gap in subject.gaps),
        "found no node": subject.down,
    }


def _settings(subject: Subject, checker: Checker) -> Iterator[Factor]:
    rows = (row for situation, happened in _situations(subject).items() if happened for row in _CHECKS[situation])
    for topic, check, prevention in rows:
        faults = (fault for fault in checker(subject.incident, topic) if fault.id == check)
        if fault := next((fault for fault in faults if not fault.resource or subject.affects(fault.resource)), None):
            yield Factor(Phrase.joined([Phrase("{sentence}.", sentence=fault.sentence), fault.why]), prevention)


def _foreseeable(subject: Subject, checker: Checker) -> Iterator[Factor]:
    """Yield that the audit sees, without a failure, why the resource cannot start on a node."""
    nodes = {failure.node for failure in subject.failed("start")}
    for fault in checker(subject.incident, "spares") if nodes and subject.is_cause_known else ():
        if fault.level is Level.WILL_FAIL and fault.resource == subject.resource and fault.node in (None, *nodes):
            text = Phrase("Run `ha-report audit` after each change. It finds this fault before a service fails.")
            yield Factor("", text)


def _standby(subject: Subject) -> Iterator[Factor]:
    """Yield the nodes in standby, which could not take over from another one."""
    finding = subject.finding
    failed = {failure.node for failure in subject.failures}
    nodes = [node.name for node in subject.report.nodes if node.state == "standby" and node.name not in failed]
    if not (nodes and subject.down and finding):
        return
    spans = (span for node in nodes for span in history_of(subject.incident).modes.get(node, ()) if span.lasts)
    is_recent = any(span.what == "standby" and span.is_exact and subject.covers(span.begin_us) for span in spans)
    alert = Phrase("Raise an alert when a node stays in standby.")
    if finding.claim.topic is Topic.HELD_BACK:
        is_cause = finding.node in nodes or not (finding.node or finding.claim.includes_quorum)
        is_wanted = not (finding.resource and is_disabled(subject.incident, finding.resource))
        yield from [Factor("", alert)] if is_cause and is_wanted and subject.is_cause_known else []
    elif subject.failures or subject.has_step("lost"):
        fact = Phrase.counted(
            "{nodes} was in standby, so it could not take over.",
            "{nodes} were in standby, so they could not take over.",
            len(nodes),
            nodes=list_text(nodes),
        )
        yield Factor(fact, None if is_recent else alert)


def _group(subject: Subject) -> Iterator[Factor]:
    """Yield why services were interrupted that did not fail."""
    name = subject.resource
    failed = {failure.resource for failure in subject.failures}
    if name in failed and name and (group := group_of(subject.incident, name)):
        first_us = min(failure.time_us or 0 for failure in subject.failures if failure.resource == name)
        gaps = (gap for gap in subject.gaps if gap.begin_us >= first_us and gap.cause is not Cause.REQUEST)
        interrupted = dict.fromkeys(gap.resource for gap in gaps)
        if others := [other for other in interrupted if other in group.children and other not in failed]:
            yield Factor(
                Phrase(
                    "{others} did not fail, but had to follow {resource}: the cluster keeps the group {group} together.",
                    others=list_text(others),
                    group=group.id,
                    resource=name,
                )
            )


def _earlier_failures(subject: Subject) -> Iterator[Factor]:
    name = subject.resource
    times = [
        microseconds(operation.time)
        for failure in failures(subject.incident)
        if failure.resource == name and not subject.covers(failure.time_us)
        for operation in failure.operations
        if operation.time and microseconds(operation.time) < (subject.onset_us or 0)
    ]
    if times:
        yield Factor(
            Phrase.counted(
                "{resource} had already failed once, at {time}.",
                "{resource} had already failed {count} times, first at {time}.",
                len(times),
                resource=name,
                time=TimeWord(min(times), dated=True),
            ),
            Phrase("Raise an alert on each failure of {resource}, even if the cluster recovers it.", resource=name),
        )


def _drift(subject: Subject) -> Iterator[Factor]:
    """Yield what would have shown a proven fault of one node, or of a change, before it mattered."""
    if not (subject.is_cause_known and subject.failed("start")):
        return
    if differs := any(part.proof for part in subject.parts(Aspect.DIFFERS)):
        yield Factor("", Phrase("Apply each change to all nodes, so that they do not drift apart again."))
    if differs or subject.changes:
        resource = subject.resource
        yield Factor(
            "", Phrase("After a change that affects {resource}, test that it starts on each node.", resource=resource)
        )


def repairs(subject: Subject) -> list[str]:
    """Return the steps of the remedy that correct a known cause: those before the clean-up that do more than look, or the first."""
    finding = subject.finding
    if finding is None or not (subject.is_cause_known or finding.claim.faulty):
        return []
    is_understood = finding.symptom or finding.claim.faulty
    if not is_understood and any(part.words and part.words in finding.title for part in finding.parts):
        return []  # the title only repeats a message, and the steps search for the fix
    steps = list(takewhile(lambda step: not _cleans_up(step), all_steps(finding, subject.report.node_names)[0]))
    continued = [before for before, step in pairwise(steps) if (step.sentence or "").startswith("Then ")]
    changing = [step for step in steps if step in continued or not _only_looks(step)]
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
