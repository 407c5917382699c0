"""The sequence of an incident in a few lines, in plain words."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import groupby

from ha_report.incident.changes.change import OF_CONFIGURATION
from ha_report.incident.configuration_lookups import serves
from ha_report.incident.story.step import FAILURES, PLANS, Step
from ha_report.times import SECOND, microseconds
from ha_report.translation import Phrase
from reports.formatting import list_text
from reports.postmortem.subject import LEAD_IN_US, Subject

MOST_LINES = 16
LAST_LINES = 3  # of a longer sequence, which show how it ended
TOGETHER_US = 5 * SECOND  # services to which the same happens within this time share a line
_ROUTINE = frozenset({"start-up", "dc", "down", *PLANS})
_BEFORE_ONSET = frozenset({"standby", "shutdown", "lost", "cut-off", "left", "split", "stopped"})


def sequence_rows(subject: Subject) -> list[tuple[str, str]]:
    """Return time and sentence of each line."""
    runs = list(_runs(list(_relevant(subject))))

    def rows(some: list[list[Step]]) -> list[tuple[str, str]]:
        return [(subject.clock(run[0].time_us or 0), _sentence(run)) for run in some]

    if len(runs) <= MOST_LINES:
        return rows(runs)
    first = MOST_LINES - LAST_LINES - 1
    omitted = Phrase("({count} further events are omitted.)", count=f"{len(runs) - first - LAST_LINES:,}")
    return [*rows(runs[:first]), ("…", omitted), *rows(runs[-LAST_LINES:])]


def _relevant(subject: Subject) -> Iterator[Step]:
    """Yield the steps of the incident, with the last change that its finding names and those of the cluster's configuration."""
    named = {(line.file, line.line) for part in subject.changes[-1:] for line in part.proof}
    configured = [
        change
        for change in subject.report.changes
        if change.kind in OF_CONFIGURATION and subject.covers(change.time_us)
        if not change.resources or any(map(subject.affects, change.resources))
    ]
    named |= {source for change in configured for source in change.sources}
    told = {("standby", change.subject) for change in configured if change.name == "attributes standby"}
    stopped = set[str | None]()
    for step in subject.story:
        key = step.sentence_key
        may_lead_in = key in _BEFORE_ONSET and (step.resource is None or subject.affects(step.resource))
        is_in_time = subject.covers(step.time_us, LEAD_IN_US if may_lead_in else SECOND)
        if key == "changed":
            yield from [step] if step.source in named else []
        elif is_in_time and (key, step.node) not in told and _adds_something(subject, step, stopped):
            stopped = stopped | {step.resource} if key == "stopped" else stopped - {step.resource}
            yield step


def _adds_something(subject: Subject, step: Step, stopped: Collection[str | None]) -> bool:
    """Say whether a step is news to a reader who knows which services have just `stopped`."""
    key, resource = step.sentence_key, step.resource
    if key.startswith("barred"):  # after a failed start or stop it goes without saying
        place = resource, step.node
        return {failure.operation for failure in subject.failures if (failure.resource, failure.node) == place} == {
            "monitor"
        }
    if key == "back":  # corosync can join while Pacemaker fails to start
        errors = (error for error in subject.report.findings if error.severity == "error" and not error.claim.over_us)
        times = (error.time for error in errors if (error.node, error.resource) == (step.node, None))
        return all(microseconds(time) < (step.time_us or 0) - SECOND for time in times if time)
    if key in _ROUTINE or (key in ("down-for-good", "stopped") and resource in stopped):
        return False
    return resource is None or key in FAILURES or serves(subject.incident, resource)


def _runs(steps: Sequence[Step]) -> Iterator[list[Step]]:
    """Yield neighbouring steps that differ only in their service."""
    for _, alike in groupby(steps, lambda step: (step.sentence_key, step.node, _without_service(step.values))):
        run: list[Step] = []
        for step in alike:
            if run and (step.time_us or 0) - (run[0].time_us or 0) > TOGETHER_US:
                yield run
                run = []
            run.append(step)
        yield run


def _without_service(values: Mapping[str, str]) -> dict[str, str]:
    return {name: value for name, value in values.items() if name not in ("resource", "seconds", "why")}


def _sentence(run: Sequence[Step]) -> str:
    services = list_text(list(dict.fromkeys(step.resource or "" for step in run)), 6)
    step = run[0]._replace(values={**_without_service(run[0].values), "resource": services})
    if step.sentence_key in FAILURES or step.sentence_key == "agent-error":
        return Phrase("{sentence}.", sentence=_failure(step))
    return Phrase("{sentence}.", sentence=_in_plain_words(step) or step.sentence)


def _failure(step: Step) -> str:
    words, operation = {"resource": step.resource, "node": step.node or Phrase("its node")}, step.values["operation"]
    if step.sentence_key == "agent-error":
        return Phrase("{resource} reported an error on {node}", **words)
    sentence = {
        "monitor": Phrase("{resource} failed a health check on {node}", **words),
        "start": Phrase("{resource} failed to start on {node}", **words),
        "stop": Phrase("{resource} failed to stop on {node}", **words),
        "promote": Phrase("{resource} failed to become primary on {node}", **words),
    }.get(operation) or Phrase("The {operation} operation of {resource} failed on {node}", operation=operation, **words)
    if step.sentence_key == "timed-out":
        return Phrase("{failure} (timed out)", failure=sentence)
    if step.sentence_key == "failed-often":
        return Phrase("{failure} ({count} times in all)", failure=sentence, count=step.values["count"])
    return sentence


def _in_plain_words(step: Step) -> str | None:
    """Return the sentence of a step whose words in the story only an administrator knows."""
    words = step.values
    barred = Phrase("The cluster stopped using {node} for {resource}", **words)
    fenced = Phrase("The cluster fenced {node}", **words)
    not_fenced = Phrase("The cluster tried to fence {node}, but failed", **words)
    return {
        "barred": barred,
        "barred-for-a-time": barred,
        "fenced": fenced,
        "fenced-alive": fenced,
        "not-fenced": not_fenced,
        "not-fenced-often": not_fenced,
        "stopped-for-good": Phrase("{resource} stopped on {node} and did not run again", **words),
        "down-for-good": Phrase("{resource} went down and did not run again", **words),
        "not-seen": Phrase("From here on, no record shows {resource} running", **words),
        "restarted": Phrase("The cluster restarted {resource} on {node}", **words),
        "promoted": Phrase("{resource} became primary on {node}", **words),
        "demoted": Phrase("{resource} ceased to be primary on {node}", **words),
        "double": Phrase("{resource} ran on {source} and {node} at once", **words),
        "lost": Phrase("{node} dropped out of the cluster without a shutdown", **words),
        "back": Phrase("{node} rejoined the cluster", **words),
        "split": Phrase("The nodes lost contact with each other ({sides})", **words),
        "whole": Phrase("Contact between the nodes was restored"),
        "shutdown": Phrase("The cluster software on {node} was shut down", **words),
        "cleaned": Phrase("The recorded failures of {resource} on {node} were cleared", **words),
    }.get(step.sentence_key)
