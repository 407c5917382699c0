"""Builds the event table of an answer, from the incident, the recorded failures and the obstacles on the nodes.

Each row is a "link" (`AccountLink`): a statement of some facts, with a time and a role such as fault or response. A
link without a time states what holds when the files end. The table starts with the links of the answer's "subject",
which is usually an incident. Events from outside are added, and the least needed rows are then dropped down to
`MAX_ROWS`.

If the input is a pasted terminal session (a "transcript"), its commands and statuses may replace the table. These are
the transcript's "steps", as opposed to the steps of the plan in a `Block`.
"""

from collections.abc import Iterable, Sequence
from enum import IntEnum
from typing import NamedTuple

from ha_report.answer.causes import Causes
from ha_report.answer.failures_on_record import failures_with_steps, recent_failures_on_record
from ha_report.answer.healthy_headline import has_dated_messages
from ha_report.answer.incident_events import incident_events, unnoticed_events
from ha_report.answer.planned_events import planned_events
from ha_report.answer.subject import Choice
from ha_report.answer.surrounding_events import (
    RETURNS,
    is_about,
    joined_arrival,
    last_turn_links,
    lasting_stops,
    links_around,
    origin_link,
    stop_links,
)
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData
from ha_report.cluster.model.state_causes import BanCause, Onset
from ha_report.cluster.time_tolerances import SETTLED, SLOW_COMMAND
from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import Fact, FactKind, order_of
from ha_report.incidents.account.model import AccountLink, IncidentAccount, LinkRole, link_of, position_of
from ha_report.incidents.account.of_transcripts import main_session_links, session_links
from ha_report.incidents.account.trouble_links import links_for_failures
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.model import Incident
from ha_report.incidents.service_records import ServiceRecord
from ha_report.wording.statements import describe_facts
from reports.summary.answer_data import Block, StateLine

MAX_ROWS = 8
MAX_STEPS = 12  # of a transcript, in which each test takes two: a command and a status


class Events(NamedTuple):
    """The rows of an answer."""

    rows: tuple[AccountLink, ...]  # in order of time, and then the states that hold now
    undated_failures: tuple[AccountLink, ...]
    notes: tuple[tuple[str, str], ...] = ()  # on what the rows leave out, each with its label


class _Need(IntEnum):
    """How much a row is needed.  If there are too many, the oldest of the least needed goes."""

    CONTEXT = 0  # what surrounds a trouble of another incident
    ON_RECORD = 1  # a recorded failure that no step of the plan cleans up
    OF_INCIDENT = 2  # any other link of the answer's incident
    HAS_STEP = 3  # a failure that a step of the plan cleans up
    ESSENTIAL = 4  # the fault, the outcome, the origin of an hold, the last stop or move


class _Row(NamedTuple):
    link: AccountLink
    need: _Need


def events_of_answer(
    data: ClusterData,
    choice: Choice,
    causes: Causes,
    account: IncidentAccount | None,
    state_lines: Sequence[StateLine],
    blocks: Sequence[Block],
) -> Events:
    """Return the event table of the answer on `choice`.

    If the user has asked for an incident that is over, the table has only that incident's events.
    """
    incident = choice.subject.incident
    own = _events_of_subject(data, causes, account, state_lines)
    if _is_told_by_transcript(data, choice, own):
        return _events_of_transcript(data, own)
    undated_links = [link for link in own if link.kind is FactKind.FAILED and link.time.time_us is None]
    table = _Table(data, [link for link in own if link not in undated_links])
    is_over = incident is not None and not incident.lasts
    is_about_past = choice.is_chosen and is_over
    failures: dict[Fact, _Need] = {}
    if not (is_about_past or causes.headline.is_healthy):
        failures = _failures_to_tell(data, choice, causes, blocks)
        _add_surroundings(data, table, incident, causes.services, failures)
        table.restate_bans(causes.services, blocks)
    table.drop_covered_bans()
    table.join_arrivals()
    troubles = incident.troubles if incident else ()
    undated = [fact for fact in (*troubles, *failures) if _is_undated_failure(fact)]
    return Events(table.shortened(), _undated_failures(data, causes, undated, undated_links))


def _is_told_by_transcript(data: ClusterData, choice: Choice, own: Sequence[AccountLink]) -> bool:
    """Say whether the steps of a pasted transcript replace `own`, the subject's links, as the event table.

    1. They never do if the user has asked for one incident or period, or if there are no steps.
    2. They do if there is no alternative: the subject has no links, or the files have no dated log messages.
    3. Otherwise, they do if at least two steps are dated, and the steps mention every fault and failure in `own`.
    """
    steps = session_links(data)
    is_about_part = choice.is_chosen or data.asked != ALL_TIMES
    if is_about_part or not steps:
        return False
    if not (own and has_dated_messages(data)):
        return True
    dated_steps = sum(step.time.time_us is not None for step in steps)
    if dated_steps <= 1:
        return False
    in_transcript: set[str] = set()
    for step in steps:
        in_transcript.update(step.statement.facts)
    for link in own:
        is_fault = link.role is LinkRole.FAULT or link.kind is FactKind.FAILED
        if is_fault and in_transcript.isdisjoint(link.statement.facts):
            return False
    return True


def _events_of_transcript(data: ClusterData, own: Sequence[AccountLink]) -> Events:
    """Return the transcript's main steps, followed by the obstacles among `own` that remain at the end."""
    steps = session_links(data)
    shown = main_session_links(steps, MAX_STEPS)
    obstacles = []
    for link in own:
        is_present_state = link.holds and link.time.time_us is None
        if is_present_state and link.role is LinkRole.OBSTACLE:
            obstacles.append(link)
    if len(shown) == len(steps):
        return Events((*shown, *obstacles), ())
    omitted = Phrase.counted("{count} step of the paste", "{count} steps of the paste", len(steps) - len(shown))
    return Events((*shown, *obstacles), (), ((Phrase("Not shown"), omitted),))


def _events_of_subject(
    data: ClusterData, causes: Causes, account: IncidentAccount | None, state_lines: Sequence[StateLine]
) -> tuple[AccountLink, ...]:
    """Return the links of the incident's `account`, or else of an unnoticed outage, or else of planned work.

    Planned work is left out if the headline is an error.
    """
    if account:
        return incident_events(data, account, state_lines, causes.findings)
    if unnoticed := unnoticed_events(data, causes.headline.finding):
        return unnoticed
    if causes.headline.severity == "error":
        return ()
    return planned_events(data, causes.headline.finding)


def _failures_to_tell(data: ClusterData, choice: Choice, causes: Causes, blocks: Sequence[Block]) -> dict[Fact, _Need]:
    """Return the failures that are on record, that a step cleans up, or that bar a node."""
    resources = _resources_of(causes.services)
    needs = {}
    for fact in recent_failures_on_record(data):
        if not choice.is_chosen or fact.resource in resources:
            needs[fact] = _Need.ON_RECORD
    for block in blocks:
        needs |= dict.fromkeys(failures_with_steps(data, block.steps), _Need.HAS_STEP)
    for own in causes.services:
        for hold in own.holds:
            if hold.origin.kind is FactKind.FAILED:
                needs[hold.origin] = _Need.ESSENTIAL
    return needs


def _add_surroundings(
    data: ClusterData,
    table: _Table,
    incident: Incident | None,
    services: Sequence[ServiceRecord],
    failures: dict[Fact, _Need],
) -> None:
    """Add to `table` the `failures`, the origins of the obstacles, related events, and each last move or stop."""
    troubles = [fact for fact in failures if fact.time_us is not None]
    troubles.sort(key=order_of)
    table.add_failures(troubles, failures)
    for own in services:
        for hold in own.holds:
            if link := origin_link(data, own, hold):
                table.add([link], _Need.ESSENTIAL)
                troubles.append(hold.fact)
    table.add(links_around(data, troubles[-MAX_ROWS:], _resources_of(services), incident), _Need.CONTEXT)
    if incident is not None and table.rows:
        _add_last_starts_and_stops(data, table, incident, services)


def _add_last_starts_and_stops(
    data: ClusterData, table: _Table, incident: Incident, services: Sequence[ServiceRecord]
) -> None:
    """Add to `table` the last start or move of each of `services`, and any later stop that still lasts."""
    main_service = incident.main_outage.service if incident.main_outage else None
    stops: list[Fact] = []
    for own in services[:MAX_ROWS]:
        is_main = own.is_down or own.service.name == main_service
        table.add(last_turn_links(data, own, incident), _Need.ESSENTIAL if is_main else _Need.CONTEXT)
        back_us = table.final_return_us(own)
        if back_us is not None:
            stops += lasting_stops(data, own, back_us)
    table.add(stop_links(stops), _Need.ESSENTIAL)


def _resources_of(services: Sequence[ServiceRecord]) -> set[str]:
    resources: set[str] = set()
    for own in services:
        resources.update(own.service.resources)
    return resources


def _facts_in_node_lines(blocks: Sequence[Block]) -> set[str]:
    fact_ids: set[str] = set()
    for block in blocks:
        if block.node_lines:
            for line in block.node_lines.lines:
                fact_ids.update(line.facts)
    return fact_ids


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


def _is_undated_failure(fact: Fact) -> bool:
    return fact.kind is FactKind.FAILED and fact.time_us is None


def _undated_failures(
    data: ClusterData, causes: Causes, failures: Sequence[Fact], own_links: Sequence[AccountLink]
) -> tuple[AccountLink, ...]:
    """Return rows for the undated `failures`; none if the findings of `causes` already cover every failure."""
    explained: set[str] = set()
    for finding in causes.findings:
        explained.update(finding.claim.facts, finding.claim.failures)
    if all(fact.id in explained for fact in failures):
        return ()
    # Prefer the subject's own link on a failure, if that has the title of a finding.
    titled = {link.statement.facts: link for link in own_links if link.title}
    links = links_for_failures(data, list(dict.fromkeys(failures)))
    return tuple(titled.get(link.statement.facts, link) for link in links[:MAX_ROWS])


class _Table:
    """The rows of the event table.  Each fact appears only once."""

    def __init__(self, data: ClusterData, own: Sequence[AccountLink]) -> None:
        self._data = data
        self.rows = []
        faults = [link for link in own if link.role is LinkRole.FAULT]
        first_fault = faults[0] if faults else None
        for link in own:
            # How it began, how it ended, what ended it, and what is still wrong.
            is_essential = link is first_fault or link.brief or link.holds or link.is_decisive
            self.rows.append(_Row(link, _Need.ESSENTIAL if is_essential else _Need.OF_INCIDENT))

    def add(self, links: Iterable[AccountLink], need: _Need) -> None:
        """Insert dated links in order of time.  If a row already has the same event, only raise that row's need."""
        for link in links:
            position = self._position_of_same(link)
            if position is None:
                self._insert(link, need)
            else:
                self._raise_need(position, need)

    def add_failures(self, failures: Sequence[Fact], needs: dict[Fact, _Need]) -> None:
        """Add the failures that have no row yet."""
        positions: dict[str, int] = {}
        for position, row in enumerate(self.rows):
            if row.link.kind is FactKind.FAILED:
                positions |= dict.fromkeys(row.link.statement.facts, position)
        untold = {}
        for fact in failures:
            if fact.id in positions:
                self._raise_need(positions[fact.id], max(needs[fact], _Need.OF_INCIDENT))
            else:
                untold[fact.id] = fact
        new_rows = []
        for link in links_for_failures(self._data, list(untold.values())):
            need = max(needs[untold[fact_id]] for fact_id in link.statement.facts)
            new_rows.append(_Row(link, need))
        new_rows.sort(key=lambda row: (row.need, position_of(row.link)))
        for link, need in new_rows[-MAX_ROWS:]:
            self._insert(link, need)

    def final_return_us(self, own: ServiceRecord) -> int | None:
        """Return the time of the last row in which the service of `own` came back.

        The result is None if there is no such row, or if a later row shows a fault that may have stopped the service
        again: any fault but a failed operation of another service.
        """
        for link, _ in reversed(self.rows):
            if link.time.time_us is None:
                continue
            if link.kind in RETURNS and is_about(self._data, link, own.service.resources):
                return link.time.time_us
            bears_on_service = link.kind is not FactKind.FAILED or is_about(self._data, link, own.service.resources)
            if link.role is LinkRole.FAULT and bears_on_service:
                return None
        return None

    def restate_bans(self, services: Sequence[ServiceRecord], blocks: Sequence[Block]) -> None:
        """Rebuild the rows on the failure bans of `services`, omitting bans that the node lines of `blocks` explain."""
        on_nodes = _facts_in_node_lines(blocks)
        bans = {}
        for own in services:
            for hold in own.holds:
                is_told = hold.fact.id in on_nodes or self._shows_as_blocked(hold.fact)
                if hold.kind is HoldKind.FAILURES and not is_told:
                    bans[hold.fact.id] = hold.fact
        replaced = on_nodes | bans.keys()
        dated, states = [], []
        stated: set[str] = set()
        for row in self.rows:
            if row.link.time.time_us is not None:
                dated.append(row)
            elif not replaced.issuperset(row.link.statement.facts):
                states.append(row)
                stated.update(row.link.statement.facts)
        untold = [ban for ban in bans.values() if ban.id not in stated]
        self.rows = [*dated, *self._ban_rows(untold, services), *states]

    def drop_covered_bans(self) -> None:
        """Drop the row on a ban from some nodes if another row says that the resource is now banned from all."""
        bans_by_position = {}
        for position, (link, _) in enumerate(self.rows):
            if link.kind is FactKind.BANNED and link.time.time_us is None:
                facts = (fact_with_id(self._data, fact_id) for fact_id in link.statement.facts)
                bans_by_position[position] = [fact for fact in facts if fact.kind is FactKind.BANNED]
        everywhere = {ban.resource for bans in bans_by_position.values() for ban in bans if ban.node is None}
        covered = set()
        for position, bans in bans_by_position.items():
            has_constraint = any(ban.ban_cause is BanCause.CONSTRAINT for ban in bans)
            if not has_constraint and all(ban.node and ban.resource in everywhere for ban in bans):
                covered.add(position)
        self.rows = [row for position, row in enumerate(self.rows) if position not in covered]

    def join_arrivals(self) -> None:
        """Merge adjacent rows on resources that moved to one node together.

        Without a configuration, each resource counts as a separate service, and so has a separate row.
        """
        rows: list[_Row] = []
        for row in self.rows:
            joined = joined_arrival(self._data, rows[-1].link, row.link) if rows else None
            if joined:
                rows[-1] = _Row(joined, max(rows[-1].need, row.need))
            else:
                rows.append(row)
        self.rows = rows

    def shortened(self) -> tuple[AccountLink, ...]:
        """Return the links of the rows, dropping the least needed down to `MAX_ROWS`.  Essential rows always stay."""
        dispensable = [position for position, row in enumerate(self.rows) if row.need is not _Need.ESSENTIAL]
        dispensable.sort(key=lambda position: self.rows[position].need)
        excess = max(0, len(self.rows) - MAX_ROWS)
        dropped = set(dispensable[:excess])
        return tuple(row.link for position, row in enumerate(self.rows) if position not in dropped)

    def _ban_rows(self, bans: Sequence[Fact], services: Sequence[ServiceRecord]) -> list[_Row]:
        """Return undated rows for `bans`: obstacles if the service is down, and otherwise aftermath."""
        down = _resources_of([own for own in services if own.is_down])
        rows = []
        for statement in describe_facts(bans, None)[:MAX_ROWS]:
            facts = [fact_with_id(self._data, fact_id) for fact_id in statement.facts]
            role = LinkRole.OBSTACLE if facts[0].resource in down else LinkRole.AFTERMATH
            link = link_of(role, Bounds(), statement, facts)._replace(holds=True, states_time=True)
            rows.append(_Row(link, _Need.ESSENTIAL))
        return rows

    def _shows_as_blocked(self, ban: Fact) -> bool:
        """Say whether a row shows the resource of `ban` as blocked on that node, which says more than the ban."""
        if ban.ban_cause is BanCause.CONSTRAINT:
            return False
        for link, _ in self.rows:
            is_held_there = link.kind is FactKind.HELD and link.node == ban.node
            if is_held_there and is_about(self._data, link, [str(ban.resource)]):
                return True
        return False

    def _position_of_same(self, link: AccountLink) -> int | None:
        """Return the index of the dated row on the same event as `link`, or None.

        A request may appear either as a command or as the command's effect.
        """
        for position, (other, _) in enumerate(self.rows):
            if other.time.time_us is None or other.is_about_end != link.is_about_end:
                continue
            if link.statement.facts[0] in other.statement.facts or other.statement.facts[0] in link.statement.facts:
                return position
            if _is_made_by(link, other) or _follows_fencing(self._data, link, other):
                return position
        return None

    def _raise_need(self, position: int, need: _Need) -> None:
        row = self.rows[position]
        self.rows[position] = row._replace(need=max(row.need, need))

    def _insert(self, link: AccountLink, need: _Need) -> None:
        """Insert `link` before the first later row, and drop the undated rows whose facts `link` covers."""
        told = set(link.statement.facts)
        self.rows = [row for row in self.rows if row.link.time.time_us or not told.issuperset(row.link.statement.facts)]
        position = 0
        while position < len(self.rows) and position_of(self.rows[position].link) <= position_of(link):
            position += 1
        outside = link._replace(is_outside_incident=True, brief=None, holds=False)
        self.rows.insert(position, _Row(outside, need))
