"""Judges what a report says of a trial, by the trial's patterns and by what its cures did."""

import re
from typing import NamedTuple

from tests.cures.node import INCLUDES
from tests.cures.ways import Way, ways_of

_RANKS = {"none": 0, "needless": 1, "prose": 1, "untried": 1, "some": 2, "first": 3}


class Attempt(NamedTuple):
    way: Way
    result: (
        str  # cures, falls short, starts wrongly, does not help, does harm, command fails; untried; prose: no command
    )
    why: str = ""


class Verdict(NamedTuple):
    """What one view of a trial gave."""

    view: str
    title: str
    names: tuple  # of the rule and the symptom
    cause: str  # right, unknown or false
    attempts: list
    bad: list  # the attempts that fail the trial
    wrong_steps: list
    has_recovered: bool  # the cluster's restart was enough, so that any harmless command would seem to cure

    @property
    def cure(self):
        """Which alternative cures: the first, or some.  Otherwise none, untried, prose or needless."""
        if self.has_recovered:
            return "needless"
        results = [attempt.result for attempt in self.attempts]
        if "cures" in results:
            return "first" if results[0] == "cures" else "some"
        if self.bad:
            return "none"
        return "untried" if "untried" in results else "prose"

    @property
    def rank(self):
        """How good the cure is.  Without the bundle's facts, the first of several conditions is no better."""
        is_by_chance = self.view != "bundle" and self.cure == "first" and self.attempts[0].way.is_conditional
        return _RANKS["some" if is_by_chance else self.cure]

    @property
    def failed_commands(self):
        return [attempt for attempt in self.attempts if attempt.result == "command fails"]


def judge(report, trial, view, try_cure, *, has_recovered):
    """Judge a report.  `try_cure` applies a cure to a new copy of the broken node."""
    cause = report["cause"] or {"title": "", "confidence": None, "rule": None, "symptom": None}
    attempts = [
        Attempt(way, *try_cure(way.cure)) if way.cure else Attempt(way, "untried" if way.cure is None else "prose")
        for way in ways_of(report["plan"], trial)
    ]
    texts = [choice["text"] for step in report["plan"] for choice in (step, *step["alternatives"])]
    return Verdict(
        view=view,
        title=cause["title"],
        names=tuple(filter(None, (cause["rule"], cause["symptom"]))),
        cause=_judge_cause(cause, trial),
        attempts=attempts,
        bad=[attempt for attempt in attempts if _is_bad(attempt, attempts, view)],
        wrong_steps=[text for text in texts if re.search(trial.never, text)],
        has_recovered=has_recovered,
    )


def _judge_cause(cause, trial):
    if re.search(trial.cause, cause["title"], re.IGNORECASE):
        return "right"
    is_vague = re.search(trial.vague, cause["title"], re.IGNORECASE)
    return "false" if cause["confidence"] in ("certain", "likely") and not is_vague else "unknown"


def _is_bad(attempt, attempts, view):
    """Say whether an attempt fails the trial.  Only a bundle has the facts to decide which condition holds."""
    other_cures = any(other.result == "cures" for other in attempts)
    if attempt.result == "does not help":
        return not (other_cures and attempt.way.is_conditional and view != "bundle")
    if attempt.result == "starts wrongly":
        return not other_cures
    return attempt.result in ("command fails", "does harm", "falls short")


def faults_in(trial, verdicts):
    """Yield why a trial fails, given the verdict of each view."""
    for view, verdict in verdicts.items():
        if verdict.cause == "false":
            yield f"{view}: false cause"
        for attempt in verdict.bad:
            yield f"{view}: {attempt.way.text}: {attempt.result}: {' '.join(attempt.why.split())}"
        yield from (f"{view}: wrong step: {text}" for text in verdict.wrong_steps)
        for smaller in INCLUDES[view]:
            if smaller in verdicts and verdicts[smaller].rank > verdict.rank:
                yield f"{view}: more files give a worse cure than {smaller}"
    cured = {name for verdict in verdicts.values() if verdict.cure in ("first", "some") for name in verdict.names}
    if set(verdicts) == set(trial.views):
        yield from (f"no view gets a cure from {name}" for name in trial.tries if name not in cured)
