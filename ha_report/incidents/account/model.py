"""An account, and its links."""

from collections import Counter
from collections.abc import Sequence
from enum import Enum
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.time_tolerances import QUICK_RECOVERY
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind
from ha_report.history.time_bounds import Bounds
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.results.finding import Finding
from ha_report.wording.response_summaries import ResponseSummary
from ha_report.wording.statements import Statement, describe_end, describe_recurrence
from ha_report.wording.times import TimeFormatter


class LinkRole(Enum):
    """The part that something played in an incident."""

    TRIGGER = "trigger"  # the request or change that set it off
    FAULT = "fault"  # the first trouble, or a new one while the services were running
    RESPONSE = "response"  # what the cluster did
    OBSTACLE = "obstacle"  # what held the recovery up
    REPAIR = "repair"  # what people did about the fault or an obstacle
    AFTERMATH = "aftermath"  # what it left wrong


class Tie(Enum):
    """What connects a link with its incident.  One that only its time connects is never called a cause or a repair."""

    RECORD = "record"  # the cluster's own
    OBJECT = "object"  # a resource, file or setting that both concern
    TIME = "time"


_ROLES_BY_WEIGHT = (
    LinkRole.FAULT,
    LinkRole.OBSTACLE,
    LinkRole.TRIGGER,
    LinkRole.RESPONSE,
    LinkRole.REPAIR,
    LinkRole.AFTERMATH,
)
_ROLES_AT_ONE_TIME = (
    LinkRole.TRIGGER,
    LinkRole.FAULT,
    LinkRole.OBSTACLE,
    LinkRole.REPAIR,
    LinkRole.RESPONSE,
    LinkRole.AFTERMATH,
)


class AccountLink(NamedTuple):
    """One step of an account."""

    role: LinkRole
    time: Bounds  # when it played its role; unknown for a state at the end of the files
    statement: Statement
    kind: FactKind | None = None  # of its first fact
    node: str | None = None
    tie: Tie = Tie.RECORD
    holds: bool = False  # it is still wrong when the files end
    states_time: bool = False  # the statement has its own times
    row_text: str | None = None  # the statement without its first time, for a row that begins with that
    is_about_end: bool = False  # it is about the end of its facts, such as the return of an absent node
    is_restated: bool = False  # a state at the end of the files that an earlier link already shows
    is_decisive: bool = False  # it let the service start again
    weight: int = 0  # in a shortened account; the lowest stays longest
    brief: ResponseSummary | None = None  # its words in a row of `list`
    downtime: Bounds = Bounds()  # of the outage that it ended
    title: str | None = None  # of the finding that explains it
    claim: int | None = None  # the number of that finding's claim
    proof: tuple[Evidence, ...] = ()  # of the title; masking needs the lines that it quotes
    was_in_vain: bool = False  # of a repair: the resource failed again
    is_setback: bool = False  # the later trouble that prolonged the outage; an account has at most one
    is_outside_incident: bool = False  # an answer has it among its events, but its role is one in another incident
    step_number: int | None = None  # in a pasted session, whose order is known even without times

    @property
    def is_outage(self) -> bool:
        """Whether it says that a resource was, or may have been, out of service."""
        return self.kind in OUTAGES


class ExplainedLink(NamedTuple):
    """A link with the finding that explains it, if there is one."""

    link: AccountLink
    finding: Finding | None = None


class Recovery(NamedTuple):
    """Who brought a service back, and how."""

    is_by_hand: bool
    text: str
    facts: tuple[str, ...]

    @property
    def by(self) -> str:
        """Who did it, in JSON and CSV."""
        return "hand" if self.is_by_hand else "cluster"

    @property
    def label(self) -> str:
        """Who did it, for readers."""
        return Phrase("By hand") if self.is_by_hand else Phrase("By the cluster")


class IncidentAccount(NamedTuple):
    """The links of an incident, from its trigger to what it left behind."""

    explained_links: tuple[ExplainedLink, ...] = ()
    course: RecoveryCourse = RecoveryCourse()  # of its longest outage
    is_uncorrected: bool = False  # nothing that could remove the cause was changed after the last trouble
    response: str = ""  # what the cluster did, in a few words
    recovery: Recovery | None = None  # None if the main service is still down, or no record tells

    @property
    def links(self) -> tuple[AccountLink, ...]:
        """The links alone."""
        return tuple(link for link, _ in self.explained_links)

    @property
    def fault(self) -> ExplainedLink:
        """The first trouble.  Planned work has none."""
        return next(each for each in self.explained_links if each.link.role is LinkRole.FAULT)

    @property
    def setback(self) -> Finding | None:
        """The finding on the later trouble that prolonged the outage."""
        return next((finding for link, finding in self.explained_links if link.is_setback), None)

    @property
    def has_trigger(self) -> bool:
        """Whether a request or a change is known to have set it off."""
        return any(link.role is LinkRole.TRIGGER for link in self.links)

    @property
    def later_causes(self) -> list[tuple[AccountLink, Finding]]:
        """The other links that a finding explains."""
        return [(link, finding) for link, finding in self.explained_links if finding and link is not self.fault.link]


def position_of(link: AccountLink) -> tuple[int, int]:
    """Return the sort key for links: causes come before their effects, and what has no time comes last."""
    return link.time.time_us or END_OF_TIME, _ROLES_AT_ONE_TIME.index(link.role)


def link_of(role: LinkRole, time: Bounds, statement: Statement, facts: Sequence[Fact]) -> AccountLink:
    """Return the link for similar facts."""
    nodes = {fact.node for fact in facts}
    node = nodes.pop() if len(nodes) == 1 else None
    # A change is no cause until attribution.py has found what ties it.
    is_mere_change = (role, facts[0].kind) == (LinkRole.TRIGGER, FactKind.CHANGED)
    return AccountLink(
        role, time, statement, kind=facts[0].kind, node=node, tie=Tie.TIME if is_mere_change else Tie.RECORD
    )


def recurrence_link(role: LinkRole, facts: Sequence[Fact], clock: TimeFormatter) -> AccountLink:
    """Return the link for the same thing happening several times to one subject."""
    link = link_of(role, facts[0].begin, describe_recurrence(facts, clock), facts)
    return link._replace(states_time=True, row_text=describe_recurrence(facts, clock, is_dated=True).text)


def end_link(role: LinkRole, facts: Sequence[Fact]) -> AccountLink | None:
    """Return the link that says how similar facts ended; None if they have not, or no sentence says so."""
    statement, end = describe_end(facts, None), facts[0].end
    if statement is None or end is None:
        return None
    return link_of(role, end, statement, facts)._replace(is_about_end=True)


def in_vain(repair: AccountLink, resources: Sequence[str]) -> AccountLink:
    """Add to a repair that resources failed again after it."""
    text = Phrase("{what}, but {resource} failed again", what=repair.statement.text, resource=listed(resources))
    return repair._replace(statement=repair.statement._replace(text=text), was_in_vain=True)


def explained_by(link: AccountLink, finding: Finding | None) -> ExplainedLink:
    """Return a link with the title of its finding."""
    if finding is None:
        return ExplainedLink(link)
    return ExplainedLink(link._replace(title=finding.title, claim=finding.number, proof=finding.evidence), finding)


def main_links(links: Sequence[AccountLink], most: int) -> list[AccountLink]:
    """Shorten an account.

    Its fault, its outcome and both ends of the longest wait stay longest, then the best link of each role, and so on.
    """
    around_wait = _ends_of_longest_wait(links)
    merits = sorted(range(len(links)), key=lambda index: _merit_in_role(links[index]))
    earlier = Counter[LinkRole]()
    weights = {}
    for index in merits:
        link = links[index]
        is_first_fault = link.role is LinkRole.FAULT and all(each.role is not link.role for each in links[:index])
        # Both ends of the longest wait show where the time went.
        is_essential = is_first_fault or link.brief is not None or index in around_wait
        weights[index] = not is_first_fault, not is_essential, earlier[link.role], _ROLES_BY_WEIGHT.index(link.role)
        earlier[link.role] += link.brief is None
    ordered = sorted(weights, key=weights.__getitem__)
    kept = ordered[:most]
    # The ends of the wait must not push out what ended the outage, or what is still wrong.
    displaced = ordered[most : most + len(around_wait)]
    kept += [index for index in displaced if links[index].holds or links[index].is_decisive]
    return [links[index]._replace(weight=kept.index(index)) for index in sorted(kept)]


def _merit_in_role(link: AccountLink) -> tuple[bool, ...]:
    """Prefer what ended or prolonged the outage, then what has a cause of its own, then what more than its time connects."""
    return not link.is_decisive, not link.is_setback, link.title is None, link.tie is Tie.TIME


def _ends_of_longest_wait(links: Sequence[AccountLink]) -> tuple[int, ...]:
    """Return the positions of the neighbours that lie furthest apart, between the fault and the service's return."""
    first = next((index for index, link in enumerate(links) if link.role is LinkRole.FAULT), 0)
    last = next((index for index, link in enumerate(links) if link.brief), -1)
    times_us = {index: time_us for index in range(first, last + 1) if (time_us := links[index].time.time_us)}
    waits_us = {(before, after): times_us[after] - times_us[before] for before, after in pairwise(times_us)}
    notable = (ends for ends, wait_us in waits_us.items() if wait_us >= QUICK_RECOVERY)
    return max(notable, key=waits_us.__getitem__, default=())
