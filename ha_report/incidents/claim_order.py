"""Compares two findings by their times and their incidents, to tell whether one can have caused the other."""

from math import inf

from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.times import SECOND
from ha_report.results.finding import Finding


def quoted_messages(finding: Finding) -> list[str]:
    """Return the messages of programs that a finding quotes."""
    return [part.words for part in finding.wording.parts if part.words]


def are_of_different_incidents(first: Finding, second: Finding) -> bool:
    """Say whether both findings belong to incidents, and share none."""
    own, other = first.links.incidents, second.links.incidents
    return bool(own and other) and set(own).isdisjoint(other)


def can_follow(cause: Finding, effect: Finding, lead_s: float = 0, within_s: float = CAUSE_TO_EFFECT // SECOND) -> bool:
    """Say whether `effect` follows `cause` in the same incident, or was noticed at most `lead_s` earlier.

    If either finding belongs to no incident, the effect must instead come within `within_s`.
    """
    seconds = seconds_between(cause, effect)
    if seconds < -lead_s:
        return False
    if cause.links.incidents and effect.links.incidents:
        return not are_of_different_incidents(cause, effect)
    return seconds <= within_s


def seconds_between(first: Finding, second: Finding) -> float:
    """Return the seconds from the first finding to the second, or minus infinity if either has no time."""
    if first.time and second.time:
        return (second.time - first.time).total_seconds()
    return -inf
