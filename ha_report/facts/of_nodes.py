"""Facts on nodes: when each was a member, absent, in standby or maintenance mode, booted, and the DC."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.configured_tolerances import longest_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, any_between, between, events_of, logged_about
from ha_report.cluster.model.core import ACTIVE_NODE_STATES, Event, Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.membership_changes import MEMBER_STATES, node_names
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.cluster.time_tolerances import LOSS_REPORTED, NEW_MEMBERSHIP, ROUNDING
from ha_report.common.time_bounds import Bounds, at, is_later, is_same_or_later, last_of, within
from ha_report.facts.model import Fact, FactKind, distinct_sources, sorted_with_ids
from ha_report.facts.of_failures import failures_with_on_fail
from ha_report.facts.specifics import BootedKernel, MachineShutdown, ModeCause, NodeExit
from ha_report.history.coverage.lone_views import alone_until_us
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.last_state import has_node_list
from ha_report.history.model import Membership, Span
from ha_report.history.nodes.absences import Absence, absence_at, absences, absences_of, is_view_of_minority
from ha_report.history.nodes.away_periods import is_shown_online
from ha_report.history.nodes.dc_and_modes import dc_times
from ha_report.history.nodes.node_views import last_views
from ha_report.history.nodes.reboot_causes import boot_ends
from ha_report.history.periods import history_of
from ha_report.history.settings.folds import cluster_maintenance, fold_of, periods_of
from ha_report.history.settings.model import Kind, SettingKey
from ha_report.history.statuses import statuses

_MAY_KEEP_RUNNING = (Onset.CUT_OFF, Onset.LOST)
_MEMBERSHIP_KINDS = ("membership", "node-state", "online-status", "dc-set", "action-confirmed")


@per_cluster
def absent_facts(data: ClusterData) -> dict[Absence, Fact]:
    """Return the fact of each absence."""
    ordered = sorted(absences(data), key=lambda absence: absence.begin.time_us or END_OF_TIME)
    return dict(zip(ordered, sorted_with_ids(_absence_fact(data, absence) for absence in ordered), strict=True))


def all_absence_facts(data: ClusterData) -> list[Fact]:
    """Return when nodes were not members."""
    return list(absent_facts(data).values())


def id_of_absence(data: ClusterData, node: str | None, time_us: int | None) -> str | None:
    """Return the id of the absence to which a moment belongs."""
    absence = None if time_us is None else absence_at(data, node, time_us)
    return absence and absent_facts(data)[absence].id


def _absence_fact(data: ClusterData, absence: Absence) -> Fact:
    end = absence.boots[0] if absence.boots else None
    proof: list[Source | Event | None] = [absence.periods[0].source]
    if absence.departure:
        proof += absence.departure.proof[:1]
    if end:
        proof += end.sources[-1:]
    shutdown = None
    if end and end.request:
        shutdown = MachineShutdown.REBOOT if end.request.is_reboot else MachineShutdown.POWER_OFF
    return Fact(
        FactKind.ABSENT,
        absence.begin,
        absence.end,
        node=absence.node,
        others=absence.observers,
        specifics=NodeExit(absence.onset, shutdown, _is_back_alone(data, absence)),
        sources=distinct_sources(*proof),
    )


def _is_back_alone(data: ClusterData, absence: Absence) -> bool | None:
    """Say whether a node met no other when it came back; None if no witness shows whether it did."""
    if absence.end is None or absence.end.latest_us is None:
        return False
    node, back_us = absence.node, absence.end.latest_us
    others = {*known_nodes(data), *history_of(data).nodes} - {node}
    since_us = absence.end.earliest_us or back_us
    are_others_gone = bool(others) and all(_is_gone_for_good(data, other, since_us) for other in others)
    if absence.boots and are_others_gone and has_node_list(data):
        return True
    if absence == absences_of(data, node)[-1] and any(view.overlooked_by for view in last_views(data)):
        return None  # the nodes greeted each other, but share no membership
    first_contact_us = min([since_us - NEW_MEMBERSHIP, *(end.boot.time_us for end in absence.boots[-1:])])
    first_contact_us = last_of(first_contact_us, absence.noticed_us and absence.noticed_us + ROUNDING)
    if _has_met_others(data, node, first_contact_us, back_us + LOSS_REPORTED):
        return False
    if alone_until_us(data, node, back_us + NEW_MEMBERSHIP):
        return True
    return None


def _has_met_others(data: ClusterData, node: str, begin_us: int, end_us: int) -> bool:
    """Say whether a line or a status of a period shows a node in one membership with another."""
    if node in remote_nodes(data):  # it is back only when a member has connected to it
        return True
    events = between(events_of(data, *_MEMBERSHIP_KINDS), begin_us, end_us)
    is_logged = any(node in members and len(members) > 1 for members in (_members_in(data, each) for each in events))
    return is_logged or any_between(_times_in_company(data).get(node, []), begin_us, end_us)


def _members_in(data: ClusterData, event: Event) -> set[str | None]:
    """Return the nodes that a line shows in one membership."""
    if event.kind == "membership":
        joined = (event.reason or "").partition("joined:")[2].partition("left:")[0]
        ids = (event.value_text if "Members[" in event.text else joined).split()
        names = {node_names(data).get(node_id, node_id) for node_id in ids}
        return {event.writer, *names} if len(names) > 1 else set()
    is_member = event.kind in ("dc-set", "action-confirmed") or event.value in (*MEMBER_STATES, *ACTIVE_NODE_STATES)
    return {event.writer, event.node} if is_member else set()


@per_cluster
def _times_in_company(data: ClusterData) -> dict[str, list[int]]:
    """Return by node the times of the statuses that show it as a member together with another."""
    times_us: dict[str, list[int]] = {}
    for status in statuses(data):
        members = [node for node, state in status.node_states.items() if state.startswith(ACTIVE_NODE_STATES)]
        for node in members if len(members) > 1 else ():
            times_us.setdefault(node, []).append(status.order_us)
    return times_us


def _is_gone_for_good(data: ClusterData, node: str, time_us: int) -> bool:
    absence = absence_at(data, node, time_us) if node in history_of(data).nodes else None
    return absence is not None and absence.end is None and (absence.begin.latest_us or END_OF_TIME) < time_us


def member_facts(data: ClusterData) -> list[Fact]:
    """Return when nodes were members, of the cluster or of their side of a split."""
    facts = (fact for node in history_of(data).nodes for fact in _membership_facts(data, node))
    return sorted_with_ids(part for fact in facts for part in _without_minority_periods(data, fact))


def _without_minority_periods(data: ClusterData, fact: Fact) -> Iterator[Fact]:
    """Yield a membership without the periods in which the node had lost most others: it may have been cut off."""
    for lost in _minority_views(data).get(fact.node, ()):
        had_joined = fact.begin.latest_us is None or is_same_or_later(lost.noticed_us, fact.begin.latest_us)
        if had_joined and not is_later(lost.noticed_us, fact.span[1]):
            yield fact._replace(end=Bounds(last_of(lost.begin.earliest_us, fact.begin.latest_us), None))
            back_us = lost.end and lost.end.latest_us
            if not back_us or back_us >= fact.span[1]:
                return
            fact = fact._replace(begin=Bounds(None, back_us))
    yield fact


@per_cluster
def _minority_views(data: ClusterData) -> dict[str | None, list[Absence]]:
    """Return, by reporting node, the absences in which that node lost most of the cluster at once."""
    by_observer: dict[str | None, list[Absence]] = {}
    for absence in absences(data):
        if is_view_of_minority(data, absence):
            for node in absence.observers:
                by_observer.setdefault(node, []).append(absence)
    return by_observer


def _membership_facts(data: ClusterData, node: str) -> Iterator[Fact]:
    periods = history_of(data).nodes[node]
    absence_by_period = {period: absence for absence in absences_of(data, node) for period in absence.periods}
    doubtful = {period for period, absence in absence_by_period.items() if is_view_of_minority(data, absence)}
    current: Fact | None = None
    for before, period in zip([None, *periods], periods, strict=False):
        is_unclean_member = period is periods[-1] and period.state == Membership.UNCLEAN and is_shown_online(data, node)
        if (
            current is None
            and (period.state in (Membership.ONLINE, Membership.CUT_OFF) or is_unclean_member)
            and period not in absence_by_period
        ):
            rejoin = None
            if before and before in absence_by_period and before not in doubtful:
                rejoin = absence_by_period[before].end
            current = Fact(
                FactKind.MEMBER,
                rejoin or Bounds(None, period.begin_us),
                None,
                node=node,
                sources=distinct_sources(period.source),
            )
        elif current is not None and (period in absence_by_period or period.state == Membership.UNKNOWN):
            if period in doubtful:
                end = Bounds(absence_by_period[period].begin.earliest_us, None)
            elif period in absence_by_period:
                end = absence_by_period[period].begin
            else:
                end = Bounds(current.begin.latest_us, None)
            yield current._replace(end=end)
            current = None
    if current:
        yield current


def boots(data: ClusterData) -> list[Fact]:
    """Return when machines booted."""
    return sorted_with_ids(
        Fact(
            FactKind.BOOTED,
            at(boot.time_us),
            at(boot.time_us),
            node=boot.node,
            specifics=BootedKernel(boot.kernel),
            sources=(boot.source,),
            follows=id_of_absence(data, boot.node, boot.time_us),
        )
        for boot in boot_ends(data)
    )


def dc_terms(data: ClusterData) -> list[Fact]:
    """Return when each node was the DC."""
    facts = []
    for node, periods in history_of(data).nodes.items():
        for span in dc_times(data, node, periods):
            absence = None if span.lasts else absence_at(data, node, span.end_us)
            end = None if span.lasts else at(span.end_us)
            if absence and is_same_or_later(absence.begin.latest_us, span.begin_us):
                end = within(last_of(span.begin_us, absence.begin.earliest_us), span.end_us)
            elif absence:  # it was the DC of its side until it went down
                end = within(last_of(span.begin_us, absence.halt.earliest_us), span.end_us)
            begin = within(span.begin_us, _accepted_as_dc_us(data, node, span))
            if not coverage_of(data).is_logged(node, span.begin_us):
                if not _has_seen_election(data, span):
                    begin = Bounds(None, span.begin_us)
                if end and (not absence or absence.onset in _MAY_KEEP_RUNNING):
                    end = Bounds(end.earliest_us, None)
            facts.append(Fact(FactKind.DC, begin, end, node=node, sources=distinct_sources(span.source)))
    return sorted_with_ids(facts)


def _accepted_as_dc_us(data: ClusterData, node: str, span: Span) -> int:
    """Return when a node that had won an election was named as the DC; that waits for a stable membership."""
    dc_reports = logged_about(
        data, node, span.begin_us, min(span.end_us, span.begin_us + longest_detection_us(data)), "dc-set"
    )
    return dc_reports[0].time_us if dc_reports else span.begin_us


def _has_seen_election(data: ClusterData, span: Span) -> bool:
    """Say whether the log shows the previous DC being unset: a joining node may name a DC that was elected long ago."""
    unset = between(events_of(data, "dc-unset"), span.begin_us - NEW_MEMBERSHIP, span.begin_us)
    return any(span.source and event.file == span.source.file for event in unset)


def standbys(data: ClusterData) -> list[Fact]:
    """Return when nodes were in standby: on request, or by the on-fail of a failed operation."""
    by_failure = [
        Fact(
            FactKind.STANDBY,
            failed.begin,
            end,
            node=failed.node,
            specifics=ModeCause.ON_FAIL,
            follows=failed.id,
            sources=failed.sources[:1],
        )
        for failed, end in failures_with_on_fail(data, "standby")
    ]
    return sorted_with_ids([*_mode_facts(data, FactKind.STANDBY, Kind.STANDBY), *by_failure])


def maintenances(data: ClusterData) -> list[Fact]:
    """Return when the cluster, or a node, was in maintenance mode."""
    cluster_wide = (
        Fact(FactKind.MAINTENANCE, period.begin, period.end, sources=period.sources)
        for period in cluster_maintenance(data)
    )
    return sorted_with_ids([*cluster_wide, *_mode_facts(data, FactKind.MAINTENANCE, Kind.MAINTENANCE)])


def shows_beginning(data: ClusterData, period: Fact) -> bool:
    """Say whether the files show `period` begin.  For a maintenance, an earlier start or stop is not enough."""
    if period.kind is FactKind.MAINTENANCE:
        key = SettingKey(Kind.MAINTENANCE, node=period.node or "")
        if any(first.is_begin_inferred and first.begin == period.begin for first in periods_of(data, key)[:1]):
            return False
    return bool(period.begin.earliest_us)


def _mode_facts(data: ClusterData, kind: FactKind, mode: Kind) -> Iterator[Fact]:
    for key, periods in fold_of(data, mode).periods.items():
        for period in periods if key.node else ():
            fact = Fact(kind, period.begin, period.end, node=key.node, specifics=ModeCause.REQUEST)
            yield fact._replace(sources=period.sources, is_requested=period.is_requested)
