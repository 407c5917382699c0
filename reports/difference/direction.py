"""Changes: whether one is for the worse or for the better, and which one matters most."""

import math
import re
from collections.abc import Iterable
from typing import Literal, NamedTuple

Direction = Literal["worse", "better"]
FINDINGS, FAILURES, NODES = "Findings", "Failed operations", "Cluster and nodes"
RESOURCES, PLACEMENT = "Resources", "Placement"
NOWHERE = "no node"
SEVERITIES = {"error": 2.0, "warning": 1.0}
# In the order in which changes make the headline; a finding that is no error comes after them.
PARTS = (FINDINGS, PLACEMENT, NODES, RESOURCES)

NEW, GONE, CHANGED = "new", "gone", "changed"


class Change(NamedTuple):
    """One value that differs; None where one side lacks it."""

    subject: str
    name: str
    before: str | None
    after: str | None

    @property
    def kind(self) -> str:
        """NEW, GONE or CHANGED."""
        return NEW if self.before is None else GONE if self.after is None else CHANGED


class Part(NamedTuple):
    """The changes on one subject, such as the configuration."""

    title: str
    changes: tuple[Change, ...]  # those for the worse first

    def direction(self, change: Change) -> Direction | None:
        """Return whether one of its changes is for the "worse" or for the "better"; None if it is neither."""
        return direction_of(self.title, change)


def direction_of(part: str, change: Change) -> Direction | None:
    """Return "worse" or "better"; None for a change that is neither, such as that of a version."""
    before, after = trouble(part, change, change.before), trouble(part, change, change.after)
    if change.before is None and after:  # what is new and does not work
        return "worse"
    if before is None or after is None or before == after:
        return None
    return "worse" if after > before else "better"


def trouble(part: str, change: Change, value: str | None) -> float | None:
    """Return how bad a value is, 0 for a good one; None if that cannot be said."""
    if part == FINDINGS:
        return SEVERITIES.get(change.subject, 0.0) if value else 0.0
    if part == FAILURES or change.name.startswith("fail count"):
        return number(value)
    if value is None:
        return None
    if part == PLACEMENT:
        return float(value == NOWHERE)
    if part == NODES:
        return {"yes": 0.0, "no": 1.0}.get(value) if change.name == "quorum" else node_trouble(change, value)
    return resource_trouble(value) if part == RESOURCES and change.name == "state" else None


def number(value: str | None) -> float:
    """Return the number with which a value begins: "3 times", "INFINITY"; 0 for None."""
    if value and value.upper().startswith("INFINITY"):
        return math.inf
    digits = re.match(r"[\d,]+", value or "")
    return float(digits[0].replace(",", "")) if digits else 0.0


def node_trouble(change: Change, state: str) -> float | None:
    """Return how bad the state of a node is."""
    if change.name != "state" or state == "not known":
        return None
    words = state.lower()
    return 2.0 if "offline" in words or "unclean" in words else float(not words.startswith("online"))


def resource_trouble(state: str) -> float | None:
    """Return how bad the state of a resource is, which lists the roles of all instances."""
    words = set(state.split(", "))
    if "role not known" in words:
        return None
    return 2.0 if words & {"failed", "blocked"} or words == {"Stopped"} else 0.0


def worst_first(part: str, changes: Iterable[Change]) -> tuple[Change, ...]:
    """Return the changes of a part: those for the worse, for the better, then the others."""
    order = ("worse", "better", None)
    return tuple(sorted(changes, key=lambda change: order.index(direction_of(part, change))))


def headline(parts: Iterable[Part]) -> str | None:
    """Return the worst change as a sentence, else the best one; None if no change is either."""
    directed = [(direction_of(part.title, change), part.title, change) for part in parts for change in part.changes]
    for wanted in ("worse", "better"):
        found = [(title, change) for direction, title, change in directed if direction == wanted]
        if found:
            return sentence(*min(found, key=lambda entry: importance(*entry)), wanted)
    return None


def importance(part: str, change: Change) -> int:
    """Return the place of a change among those that may be the headline, 0 for the first."""
    is_detail = part == FAILURES or change.name.startswith("fail count")
    if is_detail:
        return len(PARTS) + 1
    return len(PARTS) if part == FINDINGS and change.subject != "error" else PARTS.index(part)


def sentence(part: str, change: Change, direction: str) -> str:
    """Return a change as a sentence."""
    is_worse = direction == "worse"
    if part == FINDINGS:
        return f"New: {change.after}" if is_worse else f"No longer found: {change.before}"
    if part == PLACEMENT:
        if not is_worse:
            return f"{change.subject} runs again, on {change.after}"
        past = f"runs nowhere now; before, it ran on {change.before}" if change.before else "is new, and runs nowhere"
        return f"{change.subject} {past}"
    if change.name == "quorum":
        return "The cluster lost quorum" if is_worse else "The cluster has quorum again"
    if change.name == "state":
        past = f"; before, it was {change.before}" if change.before else ""
        return f"{change.subject} is {change.after} now{past}"
    if part == FAILURES:
        return f"{change.subject} failed {'more' if is_worse else 'less'} often: {change.name}"
    return f"The {change.name} of {change.subject} {'rose' if is_worse else 'fell'} to {change.after or 0}"
