"""The differences between two times of one cluster, and whether each is for the worse or for the better.

Findings, settings and resources are matched by their subjects.  Different times alone are not a difference.
"""

import math
import re
from collections.abc import Iterable
from typing import Literal, NamedTuple

from ha_report.common.translation import Phrase

Direction = Literal["worse", "better"]
FINDINGS, FAILURES, NODES = Phrase("Findings"), Phrase("Failed operations"), Phrase("Cluster and nodes")
RESOURCES, PLACEMENT = Phrase("Resources"), Phrase("Placement")
NOWHERE, UNKNOWN_STATE, UNKNOWN_ROLE = Phrase("no node"), Phrase("not known"), "role not known"
FAIL_COUNT = "fail count"
BADNESS_BY_SEVERITY = {"error": 2.0, "warning": 1.0}
# In the order in which changes make the headline; a finding that is not an error comes after them.
HEADLINE_SECTIONS = (FINDINGS, PLACEMENT, NODES, RESOURCES)

NEW, GONE, CHANGED = "new", "gone", "changed"


class ChangedValue(NamedTuple):
    """One value that differs; None where one side lacks it."""

    subject: str
    name: str
    before: str | None
    after: str | None

    @property
    def kind(self) -> str:
        """NEW, GONE or CHANGED."""
        if self.before is None:
            return NEW
        return GONE if self.after is None else CHANGED


class DiffSection(NamedTuple):
    """The changes on one subject, such as the configuration."""

    title: str
    changes: tuple[ChangedValue, ...]  # those for the worse first

    def direction(self, change: ChangedValue) -> Direction | None:
        """Return whether one of its changes is for the "worse" or for the "better"; None if it is neither."""
        return direction_of(self.title, change)


def direction_of(section: str, change: ChangedValue) -> Direction | None:
    """Return "worse" or "better"; None for a change that is neither, such as that of a version."""
    before, after = badness(section, change, change.before), badness(section, change, change.after)
    if change.before is None and after:  # new and already faulty
        return "worse"
    if before is None or after is None or before == after:
        return None
    return "worse" if after > before else "better"


def badness(section: str, change: ChangedValue, value: str | None) -> float | None:
    """Return how bad a value is: 0 if it is good, None if it cannot be rated."""
    if section == FINDINGS:
        return BADNESS_BY_SEVERITY.get(change.subject, 0.0) if value else 0.0
    if section == FAILURES or change.name.startswith(FAIL_COUNT):
        return leading_number(value)
    if value is None:
        return None
    if section == PLACEMENT:
        return float(value == NOWHERE)
    if section == NODES:
        if change.name == "quorum":
            return {"yes": 0.0, "no": 1.0}.get(value)
        return node_badness(change, value)
    if section == RESOURCES and change.name == "state":
        return resource_badness(value)
    return None


def leading_number(value: str | None) -> float:
    """Return the number with which a value begins: "3 times", "INFINITY"; 0 for None."""
    if value is None:
        return 0.0
    if value.upper().startswith("INFINITY"):
        return math.inf
    digits = re.match(r"[\d,]+", value)
    return float(digits[0].replace(",", "")) if digits else 0.0


def node_badness(change: ChangedValue, state: str) -> float | None:
    """Return how bad the state of a node is."""
    if change.name != "state" or state == UNKNOWN_STATE:
        return None
    words = state.lower()
    if "offline" in words or "unclean" in words:
        return 2.0
    return float(not words.startswith("online"))


def resource_badness(state: str) -> float | None:
    """Return how bad the state of a resource is, which lists the roles of all instances."""
    words = set(state.split(", "))
    if UNKNOWN_ROLE in words:
        return None
    return 2.0 if words & {"failed", "blocked"} or words == {"Stopped"} else 0.0


def worst_first(section: str, changes: Iterable[ChangedValue]) -> tuple[ChangedValue, ...]:
    """Return the changes of a part: those for the worse, for the better, then the others."""
    order = ("worse", "better", None)
    return tuple(sorted(changes, key=lambda change: order.index(direction_of(section, change))))


def headline(parts: Iterable[DiffSection]) -> str | None:
    """Return the worst change as a sentence, else the best one; None if no change is either."""
    directed = [
        (direction_of(section.title, change), section.title, change) for section in parts for change in section.changes
    ]
    for wanted in ("worse", "better"):
        candidates = [(title, change) for direction, title, change in directed if direction == wanted]
        if candidates:
            return change_sentence(*min(candidates, key=lambda entry: headline_rank(*entry)), wanted)
    return None


def headline_rank(section: str, change: ChangedValue) -> int:
    """Return the rank of a change as a candidate for the headline; the lowest wins."""
    is_detail = section == FAILURES or change.name.startswith(FAIL_COUNT)
    if is_detail:
        return len(HEADLINE_SECTIONS) + 1
    if section == FINDINGS and change.subject != "error":
        return len(HEADLINE_SECTIONS)
    return HEADLINE_SECTIONS.index(section)


def change_sentence(section: str, change: ChangedValue, direction: str) -> str:
    """Return a change as a sentence."""
    is_worse = direction == "worse"
    words = {"subject": change.subject, "name": change.name, "before": change.before, "after": change.after}
    if section == FINDINGS:
        return Phrase("New: {after}", **words) if is_worse else Phrase("No longer found: {before}", **words)
    if section == PLACEMENT:
        return _placement_sentence(change, is_worse=is_worse)
    if change.name == "quorum":
        return Phrase("The cluster lost quorum") if is_worse else Phrase("The cluster has quorum again")
    if change.name == "state":
        if change.before:
            return Phrase("{subject} is {after} now; before, it was {before}", **words)
        return Phrase("{subject} is {after} now", **words)
    if section == FAILURES:
        if is_worse:
            return Phrase("{subject} failed more often: {name}", **words)
        return Phrase("{subject} failed less often: {name}", **words)
    if is_worse:
        return Phrase("The {name} of {subject} rose to {after}", **words)
    return Phrase("The {name} of {subject} fell to {after|0}", **words)


def _placement_sentence(change: ChangedValue, *, is_worse: bool) -> str:
    if not is_worse:
        return Phrase("{subject} runs again, on {after}", subject=change.subject, after=change.after)
    if change.before:
        return Phrase(
            "{subject} is not running now; before, it ran on {before}", subject=change.subject, before=change.before
        )
    return Phrase("{subject} is new, and is not running", subject=change.subject)


class Side(NamedTuple):
    """One of the two bundles that are compared."""

    source: str
    cluster: str | None
    window: str


class ClusterDiff(NamedTuple):
    """All differences between two bundles."""

    before: Side
    after: Side
    parts: tuple[DiffSection, ...]  # only those with changes
    common_findings: tuple[str, ...]  # titles of the findings that both have
    version: str  # of the program that compared them

    @property
    def headline(self) -> str:
        """The change that matters most, else the number of changes."""
        return headline(self.parts) or self.sentence

    @property
    def sentence(self) -> str:
        """The number of differences."""
        if not self.parts:
            return Phrase("Nothing differs.")
        findings = [change.kind for section in self.parts if section.title == FINDINGS for change in section.changes]
        other_changes = sum(len(section.changes) for section in self.parts if section.title != FINDINGS)
        counts = []
        if NEW in findings:
            counts.append(Phrase.counted("{count} new finding", "{count} new findings", findings.count(NEW)))
        if GONE in findings:
            counts.append(
                Phrase.counted(
                    "{count} finding no longer reported", "{count} findings no longer reported", findings.count(GONE)
                )
            )
        if other_changes:
            counts.append(Phrase.counted("{count} other change", "{count} other changes", other_changes))
        return Phrase.joined(counts, ", ") + "."

    @property
    def notes(self) -> tuple[str, ...]:
        """A warning if the two bundles are of different clusters."""
        names = {self.before.cluster, self.after.cluster} - {None}
        if len(names) > 1:
            return (
                Phrase(
                    "These are two clusters: {first} and {second}.",
                    first=min(map(str, names)),
                    second=max(map(str, names)),
                ),
            )
        return ()
