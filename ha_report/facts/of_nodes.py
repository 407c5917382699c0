"""Facts on nodes: when each was a member, absent, in standby or maintenance mode, booted, and the DC."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.configured_tolerances import longest_detection_us
from ha_report.cluster.event_lookups import END_OF_TIME, between, events_of, logged_about
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.time_tolerances import NEW_MEMBERSHIP
from ha_report.facts.model import Fact, FactKind, distinct_sources, sorted_with_ids
from ha_report.facts.of_failures import failures_with_on_fail
from ha_report.facts.specifics import BootedKernel, MachineShutdown, ModeCause, NodeExit
from ha_report.history.coverage.sources import coverage_of
from ha_report.history.last_state import has_node_list
from ha_report.history.model import Membership, Span
from ha_report.history.nodes.absences import Absence, Onset, absence_at, absences, absences_of, is_view_of_minority
from ha_report.history.nodes.away_periods import is_shown_online
from ha_report.history.nodes.dc_and_modes import dc_times
from ha_report.history.nodes.reboot_causes import boot_ends
from ha_report.history.periods import history_of
from ha_report.history.settings.folds import cluster_maintenance, fold_of
from ha_report.history.settings.model import Kind
from ha_report.history.time_bounds import Bounds, at, is_later, is_same_or_later, last_of, within

_MAY_KEEP_RUNNING = (Onset.CUT_OFF, Onset.LOST)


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


def _is_back_alone(data: ClusterData, absence: Absence) -> bool:
    """Say whether a node came back from a boot when all others had left, and none of them ever returned."""
    back_us = absence.end.earliest_us if absence.end else None
    if back_us is None or not absence.boots:
        return False
    nodes = {*known_nodes(data), *history_of(data).nodes} - {absence.node}
    return bool(nodes) and has_node_list(data) and all(_is_gone_for_good(data, node, back_us) for node in nodes)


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


def _mode_facts(data: ClusterData, kind: FactKind, mode: Kind) -> Iterator[Fact]:
    for key, periods in fold_of(data, mode).periods.items():
        for period in periods if key.node else ():
            yield Fact(
                kind, period.begin, period.end, node=key.node, specifics=ModeCause.REQUEST, sources=period.sources
            )
