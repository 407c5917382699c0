"""An account: the chain of events of one incident, from what set it off to what it left behind.

Each *link* is one sentence with a time and a role.  For example: "mara moved g_files" (trigger), "fs_scans could not
stop" (fault), "node01 was fenced" (response).  An output with little room shortens the chain with `main_links`.
"""

from collections import Counter
from collections.abc import Sequence
from enum import Enum
from itertools import pairwise
from typing import NamedTuple

from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.model.core import Evidence
from ha_report.cluster.time_tolerances import QUICK_RECOVERY
from ha_report.common.phrases import listed
from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import Phrase
from ha_report.facts.effects import OUTAGES
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.circumstances import Circumstances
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
    """What connects a link with its incident.  A link that is connected only by time is never called a cause or repair."""

    RECORD = "record"  # the cluster's own logs
    OBJECT = "object"  # a resource, file or setting that both concern
    TIME = "time"


# When an account is shortened, the earlier roles are kept first.
_ROLES_BY_WEIGHT = (
    LinkRole.FAULT,
    LinkRole.OBSTACLE,
    LinkRole.TRIGGER,
    LinkRole.RESPONSE,
    LinkRole.REPAIR,
    LinkRole.AFTERMATH,
)
# The order of links that have the same time.
_ROLES_AT_ONE_TIME = (
    LinkRole.TRIGGER,
    LinkRole.FAULT,
    LinkRole.OBSTACLE,
    LinkRole.REPAIR,
    LinkRole.RESPONSE,
    LinkRole.AFTERMATH,
)


class AccountLink(NamedTuple):
    """One event of an account, or one state at the end of the files."""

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
    weight: int = 0  # its rank in a shortened account; the lowest is dropped last
    brief: ResponseSummary | None = None  # its words in a row of `list`; only the main service's return has them
    other_brief: ResponseSummary | None = None  # the same, if it is the return of a service besides the main one
    downtime: Bounds = Bounds()  # of the outage that it ended
    title: str | None = None  # of the finding that explains it
    claim: int | None = None  # the number of that finding
    proof: tuple[Evidence, ...] = ()  # of the title; masking needs the lines that it quotes
    was_in_vain: bool = False  # of a repair: the resource failed again
    is_setback: bool = False  # the later trouble that prolonged the outage; an account has at most one
    is_outside_incident: bool = False  # an answer lists it as an event, but its role belongs to another incident
    is_from_finding: bool = False  # a change or job that only a finding names; a chronicle has it, but no account
    step_number: int | None = None  # in a pasted session, whose order is known even without times

    @property
    def is_outage(self) -> bool:
        """Whether this link says that a resource was, or may have been, out of service."""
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
        """Who brought the service back, as a value for JSON and CSV: "hand" or "cluster"."""
        return "hand" if self.is_by_hand else "cluster"

    @property
    def label(self) -> str:
        """Who brought the service back, in words for readers."""
        return Phrase("By hand") if self.is_by_hand else Phrase("By the cluster")


class IncidentAccount(NamedTuple):
    """The links of an incident, from its trigger to what it left behind."""

    explained_links: tuple[ExplainedLink, ...] = ()
    course: RecoveryCourse = RecoveryCourse()  # of its longest outage
    is_uncorrected: bool = False  # nothing that could remove the cause was changed after the last trouble
    response: str = ""  # what the cluster did, in a few words
    recovery: Recovery | None = None  # None if the main service is still down, or no record tells
    circumstances: Circumstances = Circumstances()

    @property
    def links(self) -> tuple[AccountLink, ...]:
        """The links alone."""
        return tuple(link for link, _ in self.explained_links)

    @property
    def fault(self) -> ExplainedLink:
        """The first trouble.  Planned work has none."""
        for explained in self.explained_links:
            if explained.link.role is LinkRole.FAULT:
                return explained
        raise ValueError("The account has no fault.")

    @property
    def setback(self) -> Finding | None:
        """The finding on the later trouble that prolonged the outage."""
        for link, finding in self.explained_links:
            if link.is_setback:
                return finding
        return None

    @property
    def has_trigger(self) -> bool:
        """Whether a request or a change is known to have set the incident off."""
        return any(link.role is LinkRole.TRIGGER for link in self.links)

    @property
    def later_causes(self) -> list[tuple[AccountLink, Finding]]:
        """The other links that a finding explains."""
        causes = []
        for link, finding in self.explained_links:
            if finding is None or link is self.fault.link:
                continue
            causes.append((link, finding))
        return causes


def position_of(link: AccountLink) -> tuple[int, int]:
    """Return the sort key of `link`: by time, with causes before effects and undated links last."""
    return link.time.time_us or END_OF_TIME, _ROLES_AT_ONE_TIME.index(link.role)


def link_of(role: LinkRole, time: Bounds, statement: Statement, facts: Sequence[Fact]) -> AccountLink:
    """Return a link in `role` for `statement`, taking the kind and the node from the similar `facts`."""
    nodes = {fact.node for fact in facts}
    node = nodes.pop() if len(nodes) == 1 else None
    # A change does not count as a cause until attribution.py has found what connects it with the fault.
    is_mere_change = role is LinkRole.TRIGGER and facts[0].kind is FactKind.CHANGED
    tie = Tie.TIME if is_mere_change else Tie.RECORD
    return AccountLink(role, time, statement, kind=facts[0].kind, node=node, tie=tie)


def recurrence_link(role: LinkRole, facts: Sequence[Fact], clock: TimeFormatter) -> AccountLink:
    """Return one link for `facts`, in which the same thing happened several times to one resource or node."""
    link = link_of(role, facts[0].begin, describe_recurrence(facts, clock), facts)
    return link._replace(states_time=True, row_text=describe_recurrence(facts, clock, is_dated=True).text)


def end_link(role: LinkRole, facts: Sequence[Fact]) -> AccountLink | None:
    """Return the link on how the similar `facts` ended; None if there is no end yet, or no sentence for the end."""
    statement, end = describe_end(facts, None), facts[0].end
    if statement is None or end is None:
        return None
    return link_of(role, end, statement, facts)._replace(is_about_end=True)


def in_vain(repair: AccountLink, resources: Sequence[str]) -> AccountLink:
    """Return the link `repair` with a remark that `resources` failed again afterwards."""
    text = Phrase("{what}, but {resource} failed again", what=repair.statement.text, resource=listed(resources))
    return repair._replace(statement=repair.statement._replace(text=text), was_in_vain=True)


def explained_by(link: AccountLink, finding: Finding | None) -> ExplainedLink:
    """Return `link` paired with `finding`, and carrying the finding's title, number and proof."""
    if finding is None:
        return ExplainedLink(link)
    return ExplainedLink(link._replace(title=finding.title, claim=finding.number, proof=finding.evidence), finding)


class _Weight(NamedTuple):
    """The sort key by which an account is shortened: the lowest is dropped last, and an earlier field counts for more."""

    is_not_first_fault: bool
    is_dispensable: bool
    better_links_in_role: int
    role_rank: int


def main_links(links: Sequence[AccountLink], most: int) -> list[AccountLink]:
    """Shorten `links` to about `most`, keeping the order.

    The fault, the outcome and both ends of the longest wait are kept first, then the best link of each role, and so on.
    """
    around_wait = _ends_of_longest_wait(links)
    first_fault = _index_of_first_fault(links)
    by_merit = sorted(range(len(links)), key=lambda index: _merit_in_role(links[index]))
    seen_roles = Counter[LinkRole]()
    weights = {}
    for index in by_merit:
        link = links[index]
        # Both ends of the longest wait show where the time went.
        is_essential = index == first_fault or link.brief is not None or index in around_wait
        weights[index] = _Weight(
            is_not_first_fault=index != first_fault,
            is_dispensable=not is_essential,
            better_links_in_role=seen_roles[link.role],
            role_rank=_ROLES_BY_WEIGHT.index(link.role),
        )
        if link.brief is None:
            seen_roles[link.role] += 1
    ordered = sorted(weights, key=weights.__getitem__)
    kept = ordered[:most]
    # The ends of the wait must not push out what ended the outage, or what is still wrong.
    displaced = ordered[most : most + len(around_wait)]
    for index in displaced:
        must_stay = links[index].holds or links[index].is_decisive
        if must_stay:
            kept.append(index)
    return [links[index]._replace(weight=kept.index(index)) for index in sorted(kept)]


class _Merit(NamedTuple):
    """The sort key of the links in one role: the lowest is the best, and an earlier field counts for more."""

    did_not_end_outage: bool
    did_not_prolong_outage: bool
    is_unexplained: bool
    is_tied_only_by_time: bool


def _merit_in_role(link: AccountLink) -> _Merit:
    return _Merit(
        did_not_end_outage=not link.is_decisive,
        did_not_prolong_outage=not link.is_setback,
        is_unexplained=link.title is None,
        is_tied_only_by_time=link.tie is Tie.TIME,
    )


def _index_of_first_fault(links: Sequence[AccountLink]) -> int | None:
    for index, link in enumerate(links):
        if link.role is LinkRole.FAULT:
            return index
    return None


def _ends_of_longest_wait(links: Sequence[AccountLink]) -> tuple[int, ...]:
    """Return the positions of the two adjacent `links` furthest apart in time, between the fault and the recovery."""
    returns = [index for index, link in enumerate(links) if link.brief]
    if not returns:
        return ()
    times_us = {}
    for index in range(_index_of_first_fault(links) or 0, returns[0] + 1):
        time_us = links[index].time.time_us
        if time_us:
            times_us[index] = time_us
    ends: tuple[int, ...] = ()
    longest_us = 0
    for before, after in pairwise(times_us):
        wait_us = times_us[after] - times_us[before]
        if wait_us >= QUICK_RECOVERY and wait_us > longest_us:
            ends = before, after
            longest_us = wait_us
    return ends
