"""A chronicle in the making: it takes events from several sources, and keeps each once."""

from collections.abc import Collection, Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.state_causes import BanCause, Onset
from ha_report.cluster.time_tolerances import SETTLED, SLOW_COMMAND
from ha_report.common.time_bounds import Bounds
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind
from ha_report.incidents.account.model import AccountLink, LinkRole, link_of, position_of
from ha_report.incidents.account.trouble_links import links_for_failures
from ha_report.incidents.chronicle.model import ChronicleEvent, Rank
from ha_report.incidents.chronicle.surroundings import RETURNS, is_about, joined_arrival
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.service_records import ServiceRecord
from ha_report.wording.statements import describe_facts

MAX_ON_SCREEN = 8


def is_same_event(data: ClusterData, link: AccountLink, other: AccountLink) -> bool:
    """Say whether `link` repeats `other`.  A request may appear either as a command or as the command's effect."""
    if other.is_about_end != link.is_about_end:
        return False
    if link.statement.facts[0] in other.statement.facts or other.statement.facts[0] in link.statement.facts:
        return True
    return _is_made_by(link, other) or _follows_fencing(data, link, other)


def _is_made_by(standby: AccountLink, change: AccountLink) -> bool:
    """Say whether the link `standby` is a standby, and `change` is the configuration change that set the standby."""
    if (standby.kind, change.kind) != (FactKind.STANDBY, FactKind.CHANGED):
        return False
    return standby.role is change.role is LinkRole.TRIGGER and change.time.is_near(standby.time, SLOW_COMMAND)


def _follows_fencing(data: ClusterData, absence: AccountLink, fencing: AccountLink) -> bool:
    """Say whether the link `absence` is a node's absence, and `fencing` is the fencing that caused the absence."""
    if (absence.kind, fencing.kind) != (FactKind.ABSENT, FactKind.FENCED) or absence.node != fencing.node:
        return False
    onset = fact_with_id(data, absence.statement.facts[0]).onset
    delay_us = position_of(absence)[0] - position_of(fencing)[0]
    return onset is Onset.FENCED or 0 <= delay_us <= SETTLED


class Draft:
    """The events that compete for the screen, in order.  Each fact appears only once."""

    def __init__(self, data: ClusterData, main: Sequence[AccountLink]) -> None:
        self._data = data
        self.events: list[ChronicleEvent] = []
        faults = [link for link in main if link.role is LinkRole.FAULT]
        first_fault = faults[0] if faults else None
        for link in main:
            # How it began, how it ended, what ended it, and what is still wrong.
            is_essential = link is first_fault or link.brief or link.holds or link.is_decisive
            self.events.append(ChronicleEvent(link, Rank.ESSENTIAL if is_essential else Rank.MAIN))

    @property
    def _links(self) -> list[AccountLink]:
        return [event.link for event in self.events]

    def add(self, links: Iterable[AccountLink], rank: Rank) -> None:
        """Insert dated links in order of time.  One that is already there only gets the higher rank."""
        for link in links:
            position = self._position_of_same(link)
            if position is None:
                self._insert(link, rank)
            else:
                self._raise_rank(position, rank)

    def add_failures(self, failures: Sequence[Fact], ranks: dict[Fact, Rank]) -> None:
        """Add the failures that are not there yet."""
        positions: dict[str, int] = {}
        for position, event in enumerate(self.events):
            if event.link.kind is FactKind.FAILED:
                positions |= dict.fromkeys(event.link.statement.facts, position)
        untold = {}
        for fact in failures:
            if fact.id in positions:
                self._raise_rank(positions[fact.id], max(ranks[fact], Rank.MAIN))
            else:
                untold[fact.id] = fact
        new_events = []
        for link in links_for_failures(self._data, list(untold.values())):
            rank = max(ranks[untold[fact_id]] for fact_id in link.statement.facts)
            new_events.append(ChronicleEvent(link, rank))
        new_events.sort(key=lambda event: (event.rank, position_of(event.link)))
        for event in new_events[-MAX_ON_SCREEN:]:
            self._insert(event.link, event.rank)

    def final_return_us(self, record: ServiceRecord) -> int | None:
        """Return the time of the last event in which the service of `record` came back.

        The result is None if there is no such event, or if a later event shows a fault that may have stopped the service
        again: any fault but a failed operation of another service.
        """
        for link in reversed(self._links):
            if link.time.time_us is None:
                continue
            if link.kind in RETURNS and is_about(self._data, link, record.service.resources):
                return link.time.time_us
            bears_on_service = link.kind is not FactKind.FAILED or is_about(self._data, link, record.service.resources)
            if link.role is LinkRole.FAULT and bears_on_service:
                return None
        return None

    def restate_bans(self, services: Sequence[ServiceRecord], in_node_lines: Collection[str]) -> None:
        """Rebuild the events on the failure bans of `services`, omitting those `in_node_lines`."""
        bans = {}
        for record in services:
            for hold in record.holds:
                is_told = hold.fact.id in in_node_lines or self._shows_as_blocked(hold.fact)
                if hold.kind is HoldKind.FAILURES and not is_told:
                    bans[hold.fact.id] = hold.fact
        replaced = {*in_node_lines, *bans}
        dated, states = [], []
        stated: set[str] = set()
        for event in self.events:
            if event.link.time.time_us is not None:
                dated.append(event)
            elif not replaced.issuperset(event.link.statement.facts):
                states.append(event)
                stated.update(event.link.statement.facts)
        untold = [ban for ban in bans.values() if ban.id not in stated]
        self.events = [*dated, *self._ban_events(untold, services), *states]

    def drop_covered_bans(self) -> None:
        """Drop the event on a ban from some nodes if another event says that the resource is now banned from all."""
        bans_by_position = {}
        for position, link in enumerate(self._links):
            if link.kind is FactKind.BANNED and link.time.time_us is None:
                facts = (fact_with_id(self._data, fact_id) for fact_id in link.statement.facts)
                bans_by_position[position] = [fact for fact in facts if fact.kind is FactKind.BANNED]
        everywhere = {ban.resource for bans in bans_by_position.values() for ban in bans if ban.node is None}
        covered = set()
        for position, bans in bans_by_position.items():
            has_constraint = any(ban.ban_cause is BanCause.CONSTRAINT for ban in bans)
            if not has_constraint and all(ban.node and ban.resource in everywhere for ban in bans):
                covered.add(position)
        self.events = [event for position, event in enumerate(self.events) if position not in covered]

    def join_arrivals(self) -> None:
        """Merge adjacent events on resources that moved to one node together.

        Without a configuration, each resource counts as a separate service, and so has a separate event.
        """
        events: list[ChronicleEvent] = []
        for event in self.events:
            joined = joined_arrival(self._data, events[-1].link, event.link) if events else None
            if joined:
                events[-1] = ChronicleEvent(joined, max(events[-1].rank, event.rank))
            else:
                events.append(event)
        self.events = events

    def finished(self) -> tuple[ChronicleEvent, ...]:
        """Return the events, of which only the best `MAX_ON_SCREEN` and the essential ones keep their rank.

        Among equals, the oldest goes first.
        """
        dispensable = [position for position, event in enumerate(self.events) if event.rank is not Rank.ESSENTIAL]
        dispensable.sort(key=lambda position: self.events[position].rank)
        events = list(self.events)
        for position in dispensable[: max(0, len(events) - MAX_ON_SCREEN)]:
            is_minor = events[position].rank < Rank.MAIN
            events[position] = events[position]._replace(rank=Rank.MINOR if is_minor else Rank.DETAIL)
        return tuple(events)

    def _ban_events(self, bans: Sequence[Fact], services: Sequence[ServiceRecord]) -> list[ChronicleEvent]:
        """Return undated events for `bans`: obstacles if the service is down, and otherwise aftermath."""
        down = {*record.service.resources for record in services if record.is_down}
        events = []
        for statement in describe_facts(bans, None)[:MAX_ON_SCREEN]:
            facts = [fact_with_id(self._data, fact_id) for fact_id in statement.facts]
            role = LinkRole.OBSTACLE if facts[0].resource in down else LinkRole.AFTERMATH
            link = link_of(role, Bounds(), statement, facts)._replace(holds=True, states_time=True)
            events.append(ChronicleEvent(link, Rank.ESSENTIAL))
        return events

    def _shows_as_blocked(self, ban: Fact) -> bool:
        """Say whether an event shows the resource of `ban` as blocked on that node, which says more than the ban."""
        if ban.ban_cause is BanCause.CONSTRAINT:
            return False
        for link in self._links:
            is_held_there = link.kind is FactKind.HELD and link.node == ban.node
            if is_held_there and is_about(self._data, link, [str(ban.resource)]):
                return True
        return False

    def _position_of_same(self, link: AccountLink) -> int | None:
        """Return the index of the dated event that `link` would repeat, or None."""
        for position, event in enumerate(self.events):
            if event.link.time.time_us is not None and is_same_event(self._data, link, event.link):
                return position
        return None

    def _raise_rank(self, position: int, rank: Rank) -> None:
        event = self.events[position]
        self.events[position] = event._replace(rank=max(event.rank, rank))

    def _insert(self, link: AccountLink, rank: Rank) -> None:
        """Insert `link` before the first later event, and drop the undated events whose facts `link` covers."""
        told = set(link.statement.facts)
        self.events = [
            event for event in self.events if event.link.time.time_us or not told.issuperset(event.link.statement.facts)
        ]
        position = 0
        while position < len(self.events) and position_of(self.events[position].link) <= position_of(link):
            position += 1
        outside = link._replace(is_outside_incident=True, brief=None, holds=False)
        self.events.insert(position, ChronicleEvent(outside, rank))
