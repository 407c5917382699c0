"""Facts on the cluster as a whole: links that were down, splits, quorum and tickets."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.configured_tolerances import loss_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, events_of, logged_by, time_or_end
from ha_report.cluster.grouping import grouped, in_runs
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, Event, Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES, join_times, label_for_node_id, node_names
from ha_report.cluster.nodes.token_timeout import token_timeout
from ha_report.cluster.time_order import follows_within, is_after, untimed_first
from ha_report.cluster.time_tolerances import CLOCK_SKEW, LOSS_REPORTED, NEW_MEMBERSHIP, ONE_MOMENT
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import (
    Bounds,
    at,
    first_bounds,
    first_of,
    is_later,
    is_same_or_later,
    last_of,
    within,
)
from ha_report.common.times import MILLISECOND
from ha_report.facts.model import Fact, FactKind, distinct_sources, sorted_with_ids, with_ids_by_key
from ha_report.facts.of_nodes import all_absence_facts
from ha_report.facts.specifics import BrokenLink, FoundApart, Ticket
from ha_report.history.changes.tickets_and_dates import ticket_changes
from ha_report.history.final_status import last_status, members_of
from ha_report.history.model import Membership
from ha_report.history.nodes.absences import absence_at, absences_of
from ha_report.history.nodes.links_after_leave import follows_clean_leave
from ha_report.history.nodes.node_views import nodes_with_contact, settled_views
from ha_report.history.nodes.partitions import Partition, partitions, quorum_regained_us
from ha_report.history.nodes.signs_of_life import in_ring_until, silent_since
from ha_report.history.periods import history_of
from ha_report.history.settings.fold import periods_in
from ha_report.history.settings.from_logs import record_of_change
from ha_report.history.settings.model import Kind, SettingKey, SettingRecord
from ha_report.history.settings.order import logged, shown
from ha_report.history.statuses import ClusterStatus

_KNET_LINK = lazy_compile(r"host: (?P<host>\d+) link: (?P<link>\d+)")
_LINK_DOWN_STATES, _LINK_UP_STATES = ("down", "dead", "faulty"), ("up", "recovered")


def links_down(data: ClusterData) -> list[Fact]:
    """Return when a link between two nodes was down while both were up, merging the reports of its two ends."""
    one_sided = (fact for fact in _links_by_writer(data) if not _is_due_to_absence(data, fact))
    merged: list[Fact] = []
    for link_facts in grouped(one_sided, lambda fact: (frozenset((fact.node, *fact.others)), fact.specifics)).values():
        ordered = sorted(link_facts, key=untimed_first)
        merged += map(_merge_link_reports, in_runs(ordered, _is_peer_report))
    return sorted_with_ids(merged)


def _links_by_writer(data: ClusterData) -> Iterator[Fact]:
    """Yield each period in which one node saw a link down; after a restart of its corosync, the end is unknown."""
    down_by_writer: dict[str | None, dict[tuple[str | None, str], Fact]] = {}
    for event in events_of(data, "link-state", "link-joined", "stack-started"):
        down_links = down_by_writer.setdefault(event.writer, {})
        if event.kind == "stack-started":
            if "Pacemaker" not in event.text:
                for fact in down_by_writer.pop(event.writer).values():
                    yield fact._replace(end=Bounds(fact.time_us, None))
            continue
        link = _link_of(data, event)
        if link is None:
            continue
        state = event.value_text.lower()
        if state in _LINK_DOWN_STATES:
            if not follows_clean_leave(data, event):
                down_links.setdefault(link, _link_down_fact(data, event, *link))
        elif link in down_links and (event.kind == "link-joined" or state in _LINK_UP_STATES):
            yield _ended_by_report(data, down_links.pop(link), event)
    for down_links in down_by_writer.values():
        yield from (_end_if_peer_rejoined(data, fact) for fact in down_links.values())


def _link_down_fact(data: ClusterData, event: Event, peer: str | None, number: str) -> Fact:
    return Fact(
        FactKind.LINK_DOWN,
        _link_change_bounds(data, event),
        None,
        node=event.writer,
        others=(peer,) if peer else (),
        specifics=BrokenLink(number),
        sources=distinct_sources(event),
    )


def _ended_by_report(data: ClusterData, fact: Fact, report: Event) -> Fact:
    """Give a link that was down the end that the `report` of its return shows."""
    end = _link_change_bounds(data, report)
    return fact._replace(
        end=within(last_of(end.earliest_us, fact.begin.latest_us), end.latest_us),
        sources=distinct_sources(*fact.sources, report),
    )


def _end_if_peer_rejoined(data: ClusterData, fact: Fact) -> Fact:
    """Give a link that was never reported up an unknown end, if its peer has joined since."""
    joined_us = last_of(*(time_us for peer in fact.others for time_us in join_times(data, peer)[-1:]))
    if fact.time_us and is_later(joined_us, fact.time_us):
        return fact._replace(end=Bounds(fact.time_us, None))
    return fact


def _link_of(data: ClusterData, event: Event) -> tuple[str | None, str] | None:
    """Return the node at the other end, if the link has only one, and the number or name of the link."""
    if event.kind == "link-joined" and event.reason and event.value:
        return node_names(data).get(event.reason) or label_for_node_id(event.reason), event.value
    if match := _KNET_LINK.search(event.text):
        return node_names(data).get(match["host"]) or label_for_node_id(match["host"]), match["link"]
    if "network interface" in event.text or event.reason is None:
        return None
    is_ring = event.value in ("FAULTY", "recovered")
    if is_ring:
        return None, event.reason
    return (event.node, event.reason) if event.node != event.writer else None


def _link_change_bounds(data: ClusterData, event: Event) -> Bounds:
    """Return when a link changed: corosync and Heartbeat take at most their timeout to notice."""
    timeout = token_timeout(data, event.writer)
    delay_us = round(timeout.length_ms * MILLISECOND) + CLOCK_SKEW if timeout else loss_detection_us(data)
    return Bounds(event.time_us and event.time_us - delay_us, event.time_us)


def _is_due_to_absence(data: ClusterData, fact: Fact) -> bool:
    """Say whether a link went down because a node at one of its ends did."""
    if not fact.time_us:
        return False
    for node in (fact.node, *fact.others):
        absence = absence_at(data, node, fact.time_us)
        if absence is None:
            continue
        has_halted = absence.halt.latest_us and not is_later(absence.halt.earliest_us, fact.time_us)
        if absence.onset is not Onset.CUT_OFF or has_halted:
            return True
    return False


def _is_peer_report(run: list[Fact], fact: Fact) -> bool:
    """Say whether `fact` is the other end's report of the same loss as the only one in `run`."""
    first = run[0]
    if len(run) > 1 or first.node == fact.node:
        return False
    return first.end is None or follows_within(first.end, fact, _begin_uncertainty_us(first))


def _begin_uncertainty_us(fact: Fact) -> int:
    return fact.begin.width_us or 0


def _merge_link_reports(run: list[Fact]) -> Fact:
    """Return a link that was down from when one node noticed until both had it again."""
    all_ends = [fact.end for fact in run if fact.end]
    dated_ends = [end for end in all_ends if end.latest_us]
    ends = dated_ends or all_ends
    end = None
    if ends:
        end = Bounds(first_of(*(time.earliest_us for time in ends)), last_of(*(time.latest_us for time in ends)))
    return run[0]._replace(end=end, sources=distinct_sources(*(source for fact in run for source in fact.sources)))


@per_cluster
def split_facts(data: ClusterData) -> dict[Partition | None, Fact]:
    """Return the fact of each partition; None stands for one that only the nodes' last outputs show."""
    by_partition: dict[Partition | None, Fact] = {
        partition: _split_fact(data, partition) for partition in partitions(data) if len(partition.sides) > 1
    }
    sides, status = members_of(data).sides, last_status(data)
    if sides and not any(fact.lasts for fact in by_partition.values()):
        shown_us = status.time_us if status else None
        begin = within(shown_us and _last_start_or_join_us(data, sides), shown_us)
        have_met = all(not nodes_with_contact(data).isdisjoint(side) for side in sides)
        by_partition[None] = Fact(
            FactKind.SPLIT,
            begin,
            None,
            sides=sides,
            specifics=None if have_met else FoundApart(),
            sources=distinct_sources(status and status.source),
        )
    return with_ids_by_key(by_partition)


def _last_start_or_join_us(data: ClusterData, sides: Sequence[Sequence[str]]) -> int | None:
    """Return when a node that is a side of its own last started or was seen to join: the split is no older."""
    lone_nodes = [side[0] for side in sides if len(side) == 1]
    periods = (period for node in lone_nodes for period in history_of(data).nodes.get(node, ()))
    starts = (period.begin_us for period in periods if period.state is Membership.STARTING)
    return last_of(*starts, *(time_us for node in lone_nodes for time_us in join_times(data, node)[-1:]))


def splits(data: ClusterData) -> list[Fact]:
    """Return when running nodes did not see each other."""
    return list(split_facts(data).values())


def _split_fact(data: ClusterData, partition: Partition) -> Fact:
    """Return a split.  It ends when its sides meet again, or when only one of them still runs."""
    earliest_us = first_of(*(in_ring_until(data, departure) for departure in partition.departures))
    begin = within(earliest_us, min(silent_since(data, departure) for departure in partition.departures))
    ends = [at(partition.end_us)] if partition.end_us else []
    if len(partition.sides) == 2:  # noqa: PLR2004 - with more sides, two are left when one is gone
        ends += filter(None, (_side_down_time(data, side, partition.begin_us) for side in partition.sides))
    end = first_bounds(ends) or _reunion_by_status(data, partition)
    return Fact(
        FactKind.SPLIT,
        begin,
        end,
        sides=partition.sides,
        sources=distinct_sources(*(departure.reports[0] for departure in partition.departures)),
    )


def reunion_us(data: ClusterData, partition: Partition) -> int | None:
    """Return by when the sides of a split had met again, by the logs or else by the last status."""
    if partition.end_us:
        return partition.end_us
    reunion = _reunion_by_status(data, partition)
    return reunion.latest_us if reunion else None


def _reunion_by_status(data: ClusterData, partition: Partition) -> Bounds | None:
    """Return by when a split was over, if the last output of crm_mon is later and has all its nodes as members."""
    status = last_status(data)
    if status is None or status.is_cib or not is_after(status, partition.begin_us + LOSS_REPORTED):
        return None
    states = (status.node_states.get(node, "") for side in partition.sides for node in side)
    if not all(state.startswith(ACTIVE_NODE_STATES) for state in states):
        return None
    return Bounds(partition.begin_us, status.order_us)


def _side_down_time(data: ClusterData, side: tuple[str, ...], since_us: int) -> Bounds | None:
    """Return when the last node of a side went down after a time; None if one never did."""
    halts = [_next_halt(data, node, since_us) for node in side]
    known_halts = [halt for halt in halts if halt]
    if len(known_halts) < len(halts):
        return None
    return Bounds(
        last_of(*(halt.earliest_us for halt in known_halts)), last_of(*(halt.latest_us for halt in known_halts))
    )


def _next_halt(data: ClusterData, node: str, since_us: int) -> Bounds | None:
    """Return when the cluster on a node next stopped running, from a time on."""
    for absence in absences_of(data, node):
        halt = absence.begin if absence.onset in (Onset.REQUEST, Onset.LEFT) else absence.halt
        if is_same_or_later(halt.latest_us, since_us):
            return within(last_of(halt.earliest_us, since_us), halt.latest_us)
    return None


@per_cluster
def quorum_loss_facts(data: ClusterData) -> list[Fact]:
    """Return the periods without quorum, except the wait for it after a node's start.

    Nodes that lost quorum together share one fact.
    """
    losses: list[Fact] = []
    for node, events in _quorum_events_by_node(data).items():
        losses += _quorum_losses_of(data, node, events)
    losses.sort(key=untimed_first)
    facts = []
    for same_losses in in_runs(losses, _is_same_loss):
        nodes: list[str] = []
        for loss in same_losses:
            nodes += loss.others
        facts.append(same_losses[0]._replace(others=tuple(sorted(nodes))))
    status = last_status(data)
    if status and status.snapshot.cluster.quorum is False:
        is_covered = any(fact.lasts or fact.span[0] <= status.order_us <= fact.span[1] for fact in facts)
        if not is_covered:
            facts.append(_quorum_loss_in_status(data, status))
    return sorted_with_ids(fact._replace(follows=_causing_absence_id(data, fact)) for fact in facts)


def _quorum_loss_in_status(data: ClusterData, status: ClusterStatus) -> Fact:
    """Return the loss of quorum that only a status shows."""
    nodes = [node for node, state in status.node_states.items() if state.startswith(ACTIVE_NODE_STATES)]
    if members_of(data).is_split:
        for view in settled_views(data):
            if view.snapshot.cluster.quorum is False:
                nodes += view.members
        nodes = sorted(set(nodes))
    regained_us = quorum_regained_us(data, status)
    return Fact(
        FactKind.NO_QUORUM,
        Bounds(None, status.time_us and status.order_us),
        at(regained_us) if regained_us else None,
        others=tuple(nodes),
        sources=(status.source,),
    )


def _quorum_events_by_node(data: ClusterData) -> dict[str | None, list[Event]]:
    return grouped(events_of(data, "quorum"), lambda event: event.writer)


def _quorum_losses_of(data: ClusterData, node: str | None, events: list[Event]) -> Iterator[Fact]:
    """Yield one node's periods without quorum.  A record is on if quorum is missing."""
    key = SettingKey(Kind.NO_QUORUM, node=node or "")
    observations = [
        logged(key, at(event.time_us), Source(event.file, event.line), value=event.value in NO_QUORUM_VALUES)
        for event in events
    ]
    status = last_status(data)
    if node and status and status.snapshot.cluster.quorum:
        is_member = status.node_states.get(node, "").startswith(ACTIVE_NODE_STATES)
        if is_member:
            observations.append(shown(key, status.time_us and status.order_us, status.source, value=False))
    nodes = (node,) if node else ()
    for period in periods_in(observations):
        lost_us, end = period.begin.time_us, period.end
        if node and lost_us:
            if end and _is_starting(data, node, lost_us):
                continue
            halt = _next_halt(data, node, lost_us)
            if halt and (end is None or time_or_end(halt) < (end.latest_us or END_OF_TIME)):
                end = halt
        # Ignore a loss that lasted only while a new membership formed.
        is_brief = lost_us and end and end.latest_us and end.latest_us - lost_us <= CLOCK_SKEW
        if not is_brief:
            yield Fact(FactKind.NO_QUORUM, period.begin, end, others=nodes, sources=period.sources)


def _is_starting(data: ClusterData, node: str, time_us: int) -> bool:
    """Say whether a node has just started its cluster, and has not had quorum since."""
    recent = logged_by(data, node, time_us - NEW_MEMBERSHIP, time_us, "stack-started", "quorum")
    kinds = {event.kind for event in recent if event.value not in NO_QUORUM_VALUES}
    return "stack-started" in kinds and "quorum" not in kinds


def _is_same_loss(run: list[Fact], fact: Fact) -> bool:
    first = run[0]
    if not follows_within(first, fact, ONE_MOMENT):
        return False
    if first.end is None or fact.end is None:
        return first.lasts and fact.lasts
    return first.end.is_near(fact.end, ONE_MOMENT)


def _causing_absence_id(data: ClusterData, fact: Fact) -> str | None:
    """Return the id of the absence that had begun last when quorum was lost, and still lasted."""
    time_us = (fact.time_us or END_OF_TIME) + CLOCK_SKEW
    ongoing = (
        absence
        for absence in reversed(all_absence_facts(data))
        if not is_after(absence, time_us) and time_us <= absence.span[1] + CLOCK_SKEW
    )
    return next((absence.id for absence in ongoing), None)


def tickets(data: ClusterData) -> list[Fact]:
    """Return when the cluster held a ticket."""
    by_ticket: dict[str, list[SettingRecord]] = {}
    for change in ticket_changes(data):
        if change.name == "granted":
            key = SettingKey(Kind.TICKET, name=change.subject)
            by_ticket.setdefault(change.subject, []).append(record_of_change(key, change, value=change.after == "true"))
    last = next(
        (snapshot for snapshot in reversed(data.snapshots) if snapshot.tickets and not snapshot.input_name), None
    )
    if last:
        for ticket in last.tickets:
            by_ticket.setdefault(ticket.name, []).append(
                shown(
                    SettingKey(Kind.TICKET, name=ticket.name), data.window_us[1], ticket.source, value=ticket.is_granted
                )
            )
    return sorted_with_ids(
        Fact(FactKind.TICKET, period.begin, period.end, specifics=Ticket(name), sources=period.sources)
        for name, observations in by_ticket.items()
        for period in periods_in(observations)
    )
