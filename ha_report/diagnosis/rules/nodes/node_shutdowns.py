"""Nodes on which the cluster was shut down: cleanly, or corosync before Pacemaker."""

from bisect import bisect_right
from collections.abc import Iterator

from ha_report.diagnosis.advice import is_1_0, journal, start_cluster, watch
from ha_report.diagnosis.advice.tools_and_versions import is_heartbeat
from ha_report.diagnosis.impact.booted_nodes import rejoin, title_of_shutdown, what_followed, who_asked
from ha_report.diagnosis.rule import rule
from ha_report.incident.event_lookups import END_OF_TIME, between, quotes, written_by
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.history.boot_ends import Request, boot_after, shutdown_between, with_requester
from ha_report.incident.history.downtime import downtime_after_leaving
from ha_report.incident.history.model import Membership
from ha_report.incident.history.periods import history_of
from ha_report.incident.history.present import has_returned
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.incident.nodes.daemon_deaths import stops_under_pacemaker
from ha_report.incident.nodes.lost_nodes import Departure, departures
from ha_report.incident.phrases import clock, listed
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_SOON = 120 * SECOND


@rule("node-shutdown", until_node_returns=True, repeats=True)
def node_shutdown(incident: Incident) -> Iterator[Finding]:
    """Say that the cluster was shut down cleanly on a node, or that corosync was stopped while Pacemaker ran."""
    unclean = stops_under_pacemaker(incident)
    yield from (_out_of_order(incident, stop, losses) for stop, losses in unclean.items())
    for departure in departures(incident):
        if departure.kind == "shutdown" and unclean.keys().isdisjoint(departure.proof):
            yield _shut(incident, departure)


def _out_of_order(incident: Incident, stop: Event, losses: list[Event]) -> Finding:
    words = {"node": stop.writer, "time": clock(stop.time_us)}
    return Finding(
        confidence="certain",
        title=Phrase("corosync on {node|this node} was stopped at {time} while Pacemaker was running", **words),
        cause=Phrase("Pacemaker cannot run without corosync, and exits without stopping its resources."),
        node=stop.writer,
        time=utc(stop.time_us),
        evidence=quotes(incident, [stop, *losses[:4]]),
        remedy=(
            Phrase("Always stop Pacemaker before corosync. Find out who or what stopped corosync:"),
            journal(incident, stop.time_us).on(stop.writer),
        ),
    )


def _time_of_shutdown(incident: Incident, departure: Departure) -> int | None:
    """Return when the history has a node shut down: its own log can show that before the others notice."""
    periods = history_of(incident).nodes.get(departure.node, ())
    before = bisect_right(periods, departure.time_us, key=lambda period: period.begin_us or END_OF_TIME)
    last = periods[before - 1] if before else None
    return last.begin_us if last and last.state == Membership.SHUT_DOWN else departure.time_us


def _shut(incident: Incident, departure: Departure) -> Finding:
    events = [event for event in departure.proof if event.kind in ("stack-stopping", "stack-stopped")]
    back = Phrase("It was back at {time}.", time=clock(departure.back_us)) if departure.back_us is not None else ""
    program = "Heartbeat" if is_1_0(incident) or is_heartbeat(incident) else Phrase("Pacemaker and corosync")
    gaps = downtime_after_leaving(incident, departure.node, departure.time_us, _SOON)
    begin_us = min(each.time_us or 0 for each in departure.proof)
    moved = [gap for gap in gaps if (gap.end_us or 0) > begin_us]
    went = Phrase("{resources} moved.", resources=listed(gap.resource for gap in moved)) if moved else ""
    node, boot = departure.node, boot_after(incident, departure)
    until_us = min(departure.time_us + _SOON, boot.time_us) if boot else departure.time_us + SECOND
    request = shutdown_between(incident, node, (departure.proof[0].time_us or 0) - _SOON, until_us)
    if events and not request:
        stop = Request(events[0].time_us or 0, is_reboot=False, sources=(events[0],), of_machine=False)
        request = with_requester(incident, node, stop)
    restarts = between(written_by(incident, node, ("stack-started",)), departure.time_us + SECOND, END_OF_TIME)
    is_back = (
        departure.back_us
        or has_returned(incident, node, departure.time_us)
        or any(each.program != "corosync" for each in restarts)
    )
    start = (
        Phrase("Nothing failed. To bring {node} back, start the cluster there:", node=node),
        start_cluster(incident).on(node),
    )
    return Finding(
        severity="notice",
        confidence="certain" if events or request else "likely",
        title=title_of_shutdown(node, _time_of_shutdown(incident, departure), request),
        cause=""
        if request and (request.of_machine or request.reason or request.job)
        else Phrase("An administrator, or a system shutdown, stopped {program} on it.", program=program),
        parts=(
            *(who_asked(request) if request else ()),
            Part(Aspect.IMPACT, went),
            *([what_followed(incident, boot)] if boot else ()),
            Part(Aspect.IMPACT, back),
        ),
        node=node,
        time=utc(departure.proof[0].time_us),
        evidence=quotes(incident, [*(request.sources if request else ()), *departure.proof[:4], departure.reports[0]]),
        remedy=() if is_back else tuple(rejoin(incident, node)) or start,
        verify=(watch(incident),),
    )
