"""Judges the accounts of a history: each link must tell a recorded step, in its role and in its place.

Links that only give a finding or the scheduler's reasons are undecided.  What an account must have depends on the form
of the bundle (tests/incidents/bundle_forms.py):

- The whole bundle: each trigger, fault, failed start, fencing and exit after a late confirmation; a ban that kept a
  service down, and the repair.
- Logs alone, no detail logs, whole seconds, or a clock that is 8 s behind: each fault.
- Rotated logs, or one node alone: nothing; the first trouble in the files may pass for the fault.
"""

import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from itertools import combinations

from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.model import AccountLink, LinkRole
from tests.lab.truth import tolerances
from tests.lab.truth.claims import name_of
from tests.lab.truth.judge import NOT_RECORDED, Grade, Verdict
from tests.lab.truth.of_incidents import seconds_of
from tests.lab.truth.spans import Moment
from tests.lab.truth.steps import ARRIVALS, FAULT, REPAIR, RETURNS, Step, parent_of

# These links give a finding or the scheduler's reasons in words, or a state that the recorder does not note.
UNJUDGED = {"", "down", "not-promoted", "held", "end of held", *NOT_RECORDED} - {"changed"}
_STATES = (FactKind.ABSENT, FactKind.LINK_DOWN, FactKind.SPLIT, FactKind.BANNED, FactKind.HELD)


class Coverage(Enum):
    """How much of a history some files show, and so how much their accounts must tell."""

    WHOLE = "every needed step"
    ALL_LOGS = "the fault of each incident"
    PART = "nothing, and the first trouble that they show may pass for the fault"


@dataclass(frozen=True)
class Link:
    """A link of an account, as the judge reads it."""

    role: str
    kind: str
    moment: Moment
    nodes: frozenset[str]
    resources: frozenset[str]
    holds: bool
    text: str

    @classmethod
    def of(cls, link: AccountLink, facts: Mapping[str, Fact]) -> Link:
        own = [facts[name] for name in link.statement.facts if facts[name].kind is link.kind]
        nodes = {fact.node for fact in own if fact.kind is not FactKind.CHANGED}  # a change has its author's node
        nodes.update(node for fact in own if fact.kind is FactKind.LINK_DOWN for node in fact.others)
        return cls(
            role=link.role.value,
            kind=kind_of(link, own),
            moment=seconds_of(link.time),
            nodes=frozenset(name_of(node) for node in nodes if node),
            resources=frozenset(fact.resource for fact in own if fact.resource),
            holds=link.holds,
            text=str(link.statement.text),
        )

    def __str__(self) -> str:
        return f"{self.role} '{self.text}'" + (f" at {self.moment}" if self.has_time else "")

    @property
    def has_time(self) -> bool:
        return self.moment != Moment(0, math.inf)

    def is_about(self, step: Step) -> bool:
        names = {"", *self.resources, *map(parent_of, self.resources)}
        has_node = not self.nodes or step.node in ("", *self.nodes)
        return self.kind in step.kinds and has_node and (not self.resources or step.resource in names)


Account = Sequence[Link]


def kind_of(link: AccountLink, facts: Sequence[Fact]) -> str:
    if link.kind is None:
        return ""
    if link.kind is FactKind.FAILED:
        return f"failed {facts[0].detail}"
    if link.kind is FactKind.ABSENT and link.role is LinkRole.OBSTACLE and link.states_time:
        return "still absent"
    is_end = link.kind in _STATES and any(link.time == fact.end != fact.begin for fact in facts)
    return f"end of {link.kind.value}" if is_end else link.kind.value


@dataclass(frozen=True)
class AccountJudge:
    steps: Sequence[Step]
    coverage: Coverage
    skew_s: float = 0  # a time may be too early by so much, but the order must be the true one
    bystanders: frozenset[str] = frozenset()  # resources whose moves are not recorded

    def verdicts(self, accounts: Sequence[Account]) -> Iterator[Verdict]:
        """Judge the accounts of all incidents and all planned work."""
        for account in accounts:
            yield from (self.verdict_on(link, account) for link in account)
            yield from self.misplaced(account)
            yield from news_before_fencing(account)
        for step in filter(self.is_needed, self.steps):
            if not any(self.has_step(account, step) for account in accounts):
                yield Verdict(Grade.MISSING, f"the link for {step}")

    def steps_matching(self, link: Link) -> list[Step]:
        moment = link.moment.widened(tolerances.LINE_S, tolerances.LINE_S + tolerances.ROUNDING_S + self.skew_s)
        return [step for step in self.steps if link.is_about(step) and step.moment.meets(moment)]

    def verdict_on(self, link: Link, account: Account) -> Verdict:
        if link.holds and link.kind != "unseen":
            lasts = any(step.moment.latest == math.inf for step in self.steps_matching(link))
            if lasts and link.role == "aftermath":  # no obstacle, as a history ends with all services running
                return Verdict(Grade.TRUE, str(link))
            return Verdict(Grade.FALSE, f"{link} holds at the end", "it held nothing up" if lasts else "it was over")
        moves_bystanders = (
            link.kind in (*ARRIVALS, "ran-twice") and link.resources and link.resources <= self.bystanders
        )
        if link.kind in UNJUDGED or moves_bystanders or not link.has_time:
            return Verdict(Grade.UNDECIDED, str(link))
        steps = self.steps_matching(link)
        if not steps:
            return Verdict(Grade.FALSE, str(link), f"the recording has no such '{link.kind}' then")
        if not any(self.has_right_role(link, step, account) for step in steps):
            return Verdict(Grade.FALSE, str(link), f"it was {steps[0]}")
        return Verdict(Grade.TRUE, str(link))

    def has_right_role(self, link: Link, step: Step, account: Account) -> bool:
        fault = fault_of(account)
        lets_move_back = step.roles == REPAIR or link.kind in (*RETURNS, "end of banned")
        if fault is None and link.role == "trigger" and lets_move_back:
            return True
        if link is fault and self.coverage is Coverage.PART:
            return not lets_move_back and link.kind not in (*ARRIVALS, "changed")
        return link.role in step.roles

    def misplaced(self, account: Account) -> Iterator[Verdict]:
        """Yield each link whose step was over before that of an earlier link began."""
        latest: Step | None = None
        for link in account:
            steps = self.steps_matching(link) if link.has_time else []
            if not steps:
                continue
            if latest and all(step.moment.latest + tolerances.ROUNDING_S < latest.moment.earliest for step in steps):
                yield Verdict(Grade.FALSE, f"{link} is listed after {latest}", f"it was {steps[0]}")
            first = min(steps, key=lambda step: step.moment)
            latest = max(latest or first, first, key=lambda step: step.moment)

    def is_needed(self, step: Step) -> bool:
        if self.coverage is Coverage.ALL_LOGS:
            return step.is_needed and step.roles == FAULT
        return step.is_needed and self.coverage is Coverage.WHOLE

    def has_step(self, account: Account, step: Step) -> bool:
        """A fault must lead its account.  Any other step may share a link with an earlier one of its kind."""
        fault = fault_of(account)
        if fault is None:
            return False
        # Without the monitors' intervals, an outage may reach back to the incident before, so that the two are one.
        if step.roles == FAULT and self.coverage is Coverage.WHOLE:
            return step in self.steps_matching(fault)
        moments = [link.moment for link in account if link.has_time]
        period = Moment(min(moments, default=fault.moment).earliest, max(moments, default=fault.moment).latest)
        is_reported = any(link.is_about(step) and link.role in step.roles for link in account)
        return is_reported and step.moment.meets(period, tolerances.ROUNDING_S)


def news_before_fencing(account: Account) -> Iterator[Verdict]:
    """A fencing and the exit of the node that hears of it are too close together for their times to order them."""
    for news, fencing in combinations(account, 2):
        is_pair = (news.kind, fencing.kind) == ("fencing-notified", "fenced") and news.nodes == fencing.nodes
        if is_pair and news.moment.meets(fencing.moment, tolerances.RESULT_S):
            yield Verdict(Grade.FALSE, f"{news} is listed before {fencing}", "it came of that")


def fault_of(account: Account) -> Link | None:
    return next((link for link in account if link.role == "fault"), None)
