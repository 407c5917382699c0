"""Facts on nodes: when each was a member, absent, in standby or maintenance mode, booted, and the DC."""

from collections.abc import Iterator

from ha_report.incident.cluster_config.lookups import known_nodes
from ha_report.incident.event_lookups import END_OF_TIME, between, events_of, logged_about
from ha_report.incident.facts.model import Fact, FactKind, distinct_sources, numbered
from ha_report.incident.facts.of_failures import failure_effects
from ha_report.incident.history.absences import Absence, Onset, absence_at, absences, absences_of, is_view_of_minority
from ha_report.incident.history.dc_and_modes import dc_times
from ha_report.incident.history.mode_switches import (
    changes_of_setting,
    cluster_maintenance,
    switch_in_status,
    switched,
    times_on,
)
from ha_report.incident.history.model import Membership, Span
from ha_report.incident.history.periods import history_of
from ha_report.incident.history.reboot_causes import boot_ends
from ha_report.incident.history.statuses import statuses
from ha_report.incident.history.time_bounds import Bounds, at, last_of, within
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model.core import ACTIVE_NODE_STATES, Source
from ha_report.incident.nodes.membership_changes import label_of, node_names
from ha_report.incident.tolerances import LONGEST_TOKEN, NEW_MEMBERSHIP

_MAY_KEEP_RUNNING = (Onset.CUT_OFF, Onset.LOST)


@per_incident
def absent_facts(incident: Incident) -> dict[Absence, Fact]:
    """Return the fact of each absence."""
    ordered = sorted(absences(incident), key=lambda absence: absence.begin.time_us or END_OF_TIME)
    return dict(zip(ordered, numbered(map(_absent, ordered)), strict=True))


def absent(incident: Incident) -> list[Fact]:
    """Return when nodes were not members."""
    return list(absent_facts(incident).values())


def id_of_absence(incident: Incident, node: str | None, time_us: int | None) -> str | None:
    """Return the id of the absence to which a moment belongs."""
    absence = None if time_us is None else absence_at(incident, node, time_us)
    return absence and absent_facts(incident)[absence].id


def _absent(absence: Absence) -> Fact:
    departure, end = absence.departure, absence.boots[0] if absence.boots else None
    shutdown = None
    if end and end.request:
        shutdown = "reboot" if end.request.is_reboot else "power-off"
    return Fact(
        FactKind.ABSENT,
        absence.begin,
        absence.end,
        node=absence.node,
        others=absence.observers,
        how=absence.onset.value,
        detail=shutdown,
        sources=distinct_sources(
            absence.periods[0].source, *(departure.proof[:1] if departure else ()), *(end.sources[-1:] if end else ())
        ),
    )


def members(incident: Incident) -> list[Fact]:
    """Return when nodes were members, of the cluster or of their side of a split."""
    found = (fact for node in history_of(incident).nodes for fact in _as_member(incident, node))
    return numbered(part for fact in found for part in _unless_in_minority(incident, fact))


def _unless_in_minority(incident: Incident, fact: Fact) -> Iterator[Fact]:
    """Yield a membership without the periods in which the node had lost most others: it may have been cut off."""
    for lost in _minority_views(incident).get(fact.node, ()):
        if (fact.begin.latest_us or 0) <= (lost.noticed_us or 0) <= fact.span[1]:
            yield fact._replace(end=Bounds(last_of(lost.begin.earliest_us, fact.begin.latest_us), None))
            back_us = lost.end and lost.end.latest_us
            if not back_us or back_us >= fact.span[1]:
                return
            fact = fact._replace(begin=Bounds(None, back_us))
    yield fact


@per_incident
def _minority_views(incident: Incident) -> dict[str | None, list[Absence]]:
    found: dict[str | None, list[Absence]] = {}
    for absence in absences(incident):
        for node in absence.observers if is_view_of_minority(incident, absence) else ():
            found.setdefault(node, []).append(absence)
    return found


def _as_member(incident: Incident, node: str) -> Iterator[Fact]:
    periods = history_of(incident).nodes[node]
    away = {period: absence for absence in absences_of(incident, node) for period in absence.periods}
    doubtful = {period for period, absence in away.items() if is_view_of_minority(incident, absence)}
    current: Fact | None = None
    for before, period in zip([None, *periods], periods, strict=False):
        if current is None and period.state in (Membership.ONLINE, Membership.CUT_OFF) and period not in away:
            back = away[before].end if before in away and before else None
            back = None if before in doubtful else back
            current = Fact(
                FactKind.MEMBER,
                back or Bounds(None, period.begin_us),
                None,
                node=node,
                sources=distinct_sources(period.source),
            )
        elif current is not None and (period in away or period.state == Membership.UNKNOWN):
            end = away[period].begin if period in away else Bounds(current.begin.latest_us, None)
            yield current._replace(end=Bounds(end.earliest_us, None) if period in doubtful else end)
            current = None
    yield from [current] if current else []


def boots(incident: Incident) -> list[Fact]:
    """Return when machines booted."""
    return numbered(
        Fact(
            FactKind.BOOTED,
            at(boot.time_us),
            at(boot.time_us),
            node=boot.node,
            detail=boot.kernel,
            sources=(boot.source,),
            follows=id_of_absence(incident, boot.node, boot.time_us),
        )
        for boot in boot_ends(incident)
    )


def dcs(incident: Incident) -> list[Fact]:
    """Return when each node was the DC."""
    found = []
    for node, periods in history_of(incident).nodes.items():
        for span in dc_times(incident, node, periods):
            absence = None if span.lasts else absence_at(incident, node, span.end_us)
            end = None if span.lasts else at(span.end_us)
            if absence and (absence.begin.latest_us or 0) >= span.begin_us:
                end = within(max(absence.begin.earliest_us or 0, span.begin_us), span.end_us)
            elif absence:  # it was the DC of its side until it went down
                end = within(max(absence.halt.earliest_us or 0, span.begin_us), span.end_us)
            begin = within(span.begin_us, _accepted_as_dc_us(incident, node, span))
            if not history_of(incident).times.covers(node, span.begin_us):
                begin = begin if _has_seen_election(incident, span) else Bounds(None, span.begin_us)
                end = (
                    Bounds(end.earliest_us, None)
                    if end and (not absence or absence.onset in _MAY_KEEP_RUNNING)
                    else end
                )
            found.append(Fact(FactKind.DC, begin, end, node=node, sources=distinct_sources(span.source)))
    return numbered(found)


def _accepted_as_dc_us(incident: Incident, node: str, span: Span) -> int:
    """Return when a node that had won an election was named as the DC; that waits for a stable membership."""
    named = logged_about(incident, node, span.begin_us, min(span.end_us, span.begin_us + LONGEST_TOKEN), "dc-set")
    return (named[0].time_us if named else None) or span.begin_us


def _has_seen_election(incident: Incident, span: Span) -> bool:
    """Say whether the log shows the previous DC being unset: a joining node may name a DC that was elected long ago."""
    unset = between(events_of(incident, "dc-unset"), span.begin_us - NEW_MEMBERSHIP, span.begin_us)
    return any(span.source and event.file == span.source.file for event in unset)


def standbys(incident: Incident) -> list[Fact]:
    """Return when nodes were in standby: on request, or by the on-fail of a failed operation."""
    by_failure = [
        Fact(
            FactKind.STANDBY,
            failed.begin,
            end,
            node=failed.node,
            how="on-fail",
            follows=failed.id,
            sources=failed.sources[:1],
        )
        for failed, end in failure_effects(incident, "standby")
    ]
    return numbered([*_in_mode(incident, FactKind.STANDBY, "standby"), *by_failure])


def maintenances(incident: Incident) -> list[Fact]:
    """Return when the cluster, or a node, was in maintenance mode."""
    whole = (
        Fact(FactKind.MAINTENANCE, period.begin, period.end, sources=period.sources)
        for period in cluster_maintenance(incident)
    )
    return numbered([*whole, *_in_mode(incident, FactKind.MAINTENANCE, "maintenance")])


def _in_mode(incident: Incident, kind: FactKind, mode: str) -> Iterator[Fact]:
    names = node_names(incident)  # without a CIB, a change has only the id of its node
    by_subject = changes_of_setting(incident, f"attributes {mode}")
    changes = {
        names.get(node, label_of(node)) if node.isdecimal() else node: node_changes
        for node, node_changes in by_subject.items()
    }
    shown = _shown_modes(incident)
    for node in dict.fromkeys([*known_nodes(incident), *changes]):
        readings = [
            switch_in_status(time_us, source, is_on=what == mode) for time_us, what, source in shown.get(node, ())
        ]
        for period in times_on([*readings, *switched(changes.get(node, ()))]):
            yield Fact(kind, period.begin, period.end, node=node, how="request", sources=period.sources)


@per_incident
def _shown_modes(incident: Incident) -> dict[str, list[tuple[int | None, str, Source]]]:
    """Return the mode of each member in the scheduler's lines and in the statuses."""
    found: dict[str, list[tuple[int | None, str, Source]]] = {}
    for event in events_of(incident, "online-status"):
        if event.node and event.value in ACTIVE_NODE_STATES and event.time_us is not None:
            found.setdefault(event.node, []).append((event.time_us, event.value, Source(event.file, event.line)))
    for status in statuses(incident):
        for node, state in status.node_states.items():
            if state.startswith(ACTIVE_NODE_STATES) and "on-fail" not in state:
                time_us = None if status.time_us is None else status.order_us
                found.setdefault(node, []).append((time_us, state.partition(" ")[0], status.source))
    return found
