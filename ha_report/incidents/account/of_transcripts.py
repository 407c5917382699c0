"""The links for a pasted session: its commands and what its outputs showed, in the order of its lines.

A paste often has no times, so the links are numbered instead.  A *step* of the transcript is a typed cluster command,
another command (a *side command*), a status, or a listing of addresses.  A status is *one-sided* if it shows only how
one side of a split saw the cluster.
"""

from collections import defaultdict, deque
from collections.abc import Iterator, Sequence
from dataclasses import replace
from heapq import merge
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import NetworkFacts
from ha_report.cluster.model.core import NodeState, ResourceState, Snapshot, Source, base_name
from ha_report.cluster.model.transcript import ShownAddresses, ShownStatus, SideCommand, Transcript, TypedCommand
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.command_effects import Effect
from ha_report.common.phrases import abbreviated_list
from ha_report.common.time_bounds import Bounds, at
from ha_report.common.times import microseconds
from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import fact_with_id, facts_of
from ha_report.facts.model import Fact, FactKind, ids_of, order_of
from ha_report.facts.of_changes_and_jobs import change_facts
from ha_report.facts.of_failures import failed_facts
from ha_report.history.settings.derived import with_disabled_rows
from ha_report.history.transcripts import change_by, transcripts_of
from ha_report.incidents.account.model import AccountLink, LinkRole, Tie, link_of
from ha_report.wording.statements import Statement, describe_start
from ha_report.wording.status_changes import describe_changes, shows_trouble

_SHOWN_KINDS = (FactKind.RAN, FactKind.PROMOTED, FactKind.DOWN, FactKind.MEMBER, FactKind.ABSENT, FactKind.STANDBY)
_MAX_TROUBLES = 2  # a shortened session keeps the latest troubles, each with the link before it


@per_cluster
def session_links(data: ClusterData) -> list[AccountLink]:
    """Return the links of the only pasted session; none if the session just configures and shows the result."""
    if len(transcripts_of(data)) != 1:  # the order of several files is not known
        return []
    [(file, transcript)] = transcripts_of(data).items()
    if len(transcript.statuses) <= 1 and all(command.effect is Effect.CONFIGURE for command in transcript.commands):
        return []
    links = list(merge(_links(data, transcript), _ping_links(data, file), key=_line_of))
    if not transcript.commands and sum(link.kind is not FactKind.FAILED for link in links) <= 1:  # nothing changed
        return []
    return [link._replace(step_number=number) for number, link in enumerate(links, 1)]


def _line_of(link: AccountLink) -> int:
    return link.statement.sources[0].line


def _ping_links(data: ClusterData, file: str) -> Iterator[AccountLink]:
    """Yield a link for each ping in `file` that lost replies.

    The link is placed at the last reply, as the ping may have been running in another window for a long time.
    """
    for facts in data.facts:
        if (facts.file, facts.node) != (file, None) or not isinstance(facts.facts, NetworkFacts):
            continue
        for ping in facts.facts.pings:
            if not ping.lost_sequence:
                continue
            text = Phrase.counted(
                "The ping to {target} lost {count} reply (icmp_seq {numbers})",
                "The ping to {target} lost {count} replies (icmp_seq {numbers})",
                len(ping.lost_sequence),
                target=ping.target,
                numbers=abbreviated_list([str(number) for number in ping.lost_sequence]),
            )
            source = ping.replies[-1].source if ping.replies else ping.source
            yield AccountLink(LinkRole.RESPONSE, Bounds(), Statement(text, (), (source,)), tie=Tie.TIME)


def main_session_links(links: Sequence[AccountLink], most: int) -> list[AccountLink]:
    """Shorten a session's `links` to `most`: the latest troubles, the link before each, and the last links."""
    troubles = [position for position, link in enumerate(links) if link.role is LinkRole.FAULT]
    kept = set()
    for position in troubles[-_MAX_TROUBLES:]:
        kept.add(position)
        kept.add(max(position - 1, 0))
    for position in reversed(range(len(links))):
        if len(kept) < most:
            kept.add(position)
    return [links[position] for position in sorted(kept)]


def _links(data: ClusterData, transcript: Transcript) -> Iterator[AccountLink]:
    """Yield the links for the steps of `transcript`, in order.

    A command becomes a trigger.  A status gives links for its new failures, its new fencings, and what has changed
    since the status before.  A one-sided status, and the one after it, are described in full instead.
    """
    shown = _LastShown()
    was_split = False
    seen_failures: set[Fact] = set()
    fencings = _listed_fencings(data, transcript)
    moving = set() if transcript.statuses else _moving_addresses(transcript)
    holders: dict[str, str] = {}  # the host that last listed each floating address
    for step in transcript.steps:
        if isinstance(step, TypedCommand):
            fact = change_facts(data)[change_by(step)]
            statement = Statement(change_by(step).sentence, ids_of(fact), fact.sources)
            yield AccountLink(LinkRole.TRIGGER, Bounds(), statement, FactKind.CHANGED, step.host, Tie.TIME)
        elif isinstance(step, SideCommand):
            yield _side_link(step)
        elif isinstance(step, ShownStatus):
            previous = shown.before(step.snapshot)
            since_us = _earliest_news_us(previous, step.snapshot)
            failure_links = list(_failure_links(data, step, seen_failures, since_us, is_first=previous is None))
            yield from failure_links
            yield from _fencing_links(fencings, step, since_us)
            before = None if was_split or step.is_one_sided else previous
            if before and failure_links:  # where it runs after a failure is news, even if it is where it ran
                before = _without_failed(data, before, failure_links)
            link = _status_link(data, before, step)
            if link:
                yield link
            was_split = step.is_one_sided
            shown.add(step.snapshot)
        else:
            yield from _address_links(step, moving, holders)


def _address_links(listing: ShownAddresses, moving: set[str], holders: dict[str, str]) -> Iterator[AccountLink]:
    """Yield a link if floating addresses are new on a host, and record that host in `holders`."""
    arrived = []
    for address in listing.addresses:
        is_new_here = holders.get(address) != listing.host
        if address in moving and is_new_here:
            arrived.append(address)
    if arrived:
        holders.update(dict.fromkeys(arrived, listing.host))
        text = Phrase("{host} had {addresses}", host=listing.host, addresses=abbreviated_list(arrived))
        yield AccountLink(LinkRole.RESPONSE, Bounds(), Statement(text, (), (listing.source,)), tie=Tie.TIME)


def _side_link(command: SideCommand) -> AccountLink:
    words = {"user": command.user, "command": command.text, "host": command.host}
    if command.was_refused:
        text = Phrase('{user|Someone} tried "{command}", which failed', user=command.user, command=command.text)
    elif command.host:
        text = Phrase('{user|Someone} ran "{command}" on {host}', **words)
    else:
        text = Phrase('{user|Someone} ran "{command}"', user=command.user, command=command.text)
    return AccountLink(LinkRole.TRIGGER, Bounds(), Statement(text, (), (command.source,)), tie=Tie.TIME)


def _without_failed(data: ClusterData, status: Snapshot, failure_links: Sequence[AccountLink]) -> Snapshot:
    """Return `status` without the resources that failed in `failure_links`, so that their next state counts as new."""
    failed = {fact_with_id(data, link.statement.facts[0]).resource for link in failure_links}
    return replace(status, resources=[row for row in status.resources if base_name(row.id) not in failed])


class _ListedFencing(NamedTuple):
    fact: Fact
    source: Source  # of its entry
    status: Source  # that lists it


def _listed_fencings(data: ClusterData, transcript: Transcript) -> deque[_ListedFencing]:
    """Return the fencings that the statuses of a session list, in order of time."""
    facts_by_line = _facts_by_line(data, FactKind.FENCED, FactKind.FENCING_FAILED)
    listed = []
    for status in transcript.statuses:
        for event in status.snapshot.fencings:
            source = Source(event.file, event.line)
            listed += [_ListedFencing(fact, source, status.source) for fact in facts_by_line.get(source, ())]
    first_entries = {each.fact: each for each in reversed(listed)}
    return deque(sorted(first_entries.values(), key=lambda each: order_of(each.fact)))


def _precedes(fencing: _ListedFencing, status: ShownStatus) -> bool:
    """Say whether `fencing` had happened by the time of `status`, by the order of the paste or by the clock."""
    return fencing.status <= status.source or order_of(fencing.fact) <= (status.snapshot.time_us or START_OF_TIME)


def _fencing_links(untold: deque[_ListedFencing], status: ShownStatus, since_us: int) -> Iterator[AccountLink]:
    """Pop from `untold` the fencings that precede `status`, and yield a link for each one since `since_us`."""
    while untold and _precedes(untold[0], status):
        fact, source, _ = untold.popleft()
        if order_of(fact) >= since_us:
            statement = describe_start([fact], None)._replace(sources=(source,))
            yield link_of(LinkRole.RESPONSE, fact.begin, statement, [fact])


class _LastShown:
    """Remembers the state of each node and resource from the last status that listed it."""

    def __init__(self) -> None:
        self._status: Snapshot | None = None
        self._nodes: dict[str, NodeState] = {}
        self._rows: dict[str, dict[str, list[ResourceState]]] = defaultdict(dict)  # by resource, then by instance

    def add(self, status: Snapshot) -> None:
        self._status = status
        self._nodes |= {node.name: node for node in status.nodes if node.state}
        for instance, rows in grouped(status.resources, attrgetter("id")).items():
            self._rows[base_name(instance)][instance] = rows

    def before(self, status: Snapshot) -> Snapshot | None:
        """Return the previous status, with the last known state of just the resources and nodes that `status` lists."""
        if self._status is None:
            return None
        resources: list[ResourceState] = []
        for name in dict.fromkeys(base_name(row.id) for row in status.resources):
            for rows in self._rows[name].values():
                resources += rows
        names = [node.name for node in status.nodes]
        names += [row.node for row in resources if row.node]
        nodes = [self._nodes[name] for name in dict.fromkeys(names) if name in self._nodes]
        return replace(self._status, nodes=nodes, resources=resources)


def _earliest_news_us(previous: Snapshot | None, status: Snapshot) -> int:
    """Return the time from which a failure in `status` counts as new, given the `previous` status.

    An earlier failure predates the steps above that status.
    """
    if previous is None and status.time_us:
        return status.time_us - CAUSE_TO_EFFECT
    if previous and previous.time_us:
        return previous.time_us
    return START_OF_TIME


def _failure_links(
    data: ClusterData, status: ShownStatus, seen: set[Fact], since_us: int, *, is_first: bool
) -> Iterator[AccountLink]:
    """Yield links for the new failures of `status`, and record each failure in `seen`.

    An undated failure is new only if there was an earlier status, and that did not list it.
    """
    for source in status.failures:
        attempt = _attempts_by_line(data).get(source)
        if attempt is None or attempt in seen:
            continue
        seen.add(attempt)
        is_new = not is_first
        if attempt.time_us is not None:
            is_new = attempt.time_us >= since_us
        if is_new:
            statement = describe_start([attempt], None)._replace(sources=(source,))
            yield link_of(LinkRole.FAULT, attempt.begin, statement, [attempt])


@per_cluster
def _attempts_by_line(data: ClusterData) -> dict[Source, Fact]:
    """Return a separate fact for each failed attempt, by source line, as commands may lie between the repeats."""
    attempts: dict[Source, Fact] = {}
    for failure, fact in failed_facts(data).items():
        for operation in failure.operations:
            time = at(microseconds(operation.time)) if operation.time else fact.begin
            attempts |= dict.fromkeys(operation.sources, fact._replace(begin=time, end=time, occurrences=1))
    return attempts


def _status_link(data: ClusterData, previous: Snapshot | None, status: ShownStatus) -> AccountLink | None:
    """Return the link on how `status` differs from `previous`, or on all of `status` without one; None if no news."""
    clauses = describe_changes(previous, status.snapshot)
    if not clauses:
        return None
    facts = _facts_by_line(data, *_SHOWN_KINDS).get(status.source, ())
    text = Phrase.joined(clauses, "; ")
    if status.is_one_sided:
        viewer = status.snapshot.host or status.snapshot.cluster.dc
        text = Phrase("As {node|one side} saw it, {what}", node=viewer, what=text)
    statement = Statement(text, ids_of(*facts), (status.source,))
    role = (
        LinkRole.FAULT if status.is_one_sided or shows_trouble(with_disabled_rows(data, status)) else LinkRole.RESPONSE
    )
    return AccountLink(role, at(status.snapshot.time_us), statement, tie=Tie.TIME)


@per_cluster
def _facts_by_line(data: ClusterData, *kinds: FactKind) -> dict[Source, list[Fact]]:
    by_line = defaultdict(list)
    for fact in facts_of(data, *kinds):
        for source in fact.sources:
            by_line[source].append(fact)
    return dict(by_line)


def _moving_addresses(transcript: Transcript) -> set[str]:
    """Return the floating addresses in `transcript`: listed by several hosts, but not permanently by all.

    An address that each of those hosts always lists, such as that of a bridge, does not float.
    """
    listings = [step for step in transcript.steps if isinstance(step, ShownAddresses)]
    hosts: dict[str, set[str]] = defaultdict(set)
    permanent: dict[str, set[str]] = {}
    for listing in listings:
        permanent[listing.host] = permanent.get(listing.host, set(listing.addresses)).intersection(listing.addresses)
        for address in listing.addresses:
            hosts[address].add(listing.host)
    moving = set()
    for address, holders in hosts.items():
        is_permanent = all(address in permanent[host] for host in holders)
        if len(holders) > 1 and not is_permanent:
            moving.add(address)
    return moving
