"""Nodes that left the cluster without a shutdown: lost or fenced.

Sources: `crm_update_peer_state()` and `peer_update_callback()` of the controller, exec/totemsrp.c of corosync,
heartbeat.c of Heartbeat.
"""

from collections.abc import Iterator
from functools import partial

from ha_report.diagnosis.advice import look_for_node, watch
from ha_report.diagnosis.build_finding import joined
from ha_report.diagnosis.explained_finding import Frame, investigated
from ha_report.diagnosis.impact.absences import outages_of, parts_of
from ha_report.diagnosis.impact.booted_nodes import (
    cause_of_end,
    cause_of_panic,
    find_out,
    look_outside,
    rejoin,
    silent_end,
    what_followed,
)
from ha_report.diagnosis.impact.fenced_nodes import fenced_for, how_it_was_fenced
from ha_report.diagnosis.impact.frozen_nodes import blind_cause, blind_title, deciding_timeout, look_at_stall
from ha_report.diagnosis.investigation.before_loss import suspect_of_loss
from ha_report.diagnosis.investigation.hypothesis import Hypothesis
from ha_report.diagnosis.investigation.network_cards import card_fault
from ha_report.diagnosis.rule import OPEN_CAUSE, rule
from ha_report.diagnosis.rules.nodes.lonely_nodes import lonely_nodes
from ha_report.diagnosis.rules.nodes.offline_nodes import offline_nodes
from ha_report.incident import troubles
from ha_report.incident.event_lookups import END_OF_TIME, between, events_of, logged_by, quotes, written_by
from ha_report.incident.finding import Aspect, Claim, Depth, Finding, Part, Topic
from ha_report.incident.history.boot_ends import BootEnd, Ending, end_of, panic_of
from ha_report.incident.history.last_state import is_node_up
from ha_report.incident.history.present import rejoined_after_boot, starts_under_way
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import Event, base_name
from ha_report.incident.nodes.daemon_deaths import causing_death
from ha_report.incident.nodes.fence_devices import fencing_is_off
from ha_report.incident.nodes.fencing import Fencing, fencings_while_away
from ha_report.incident.nodes.lost_nodes import Departure, departures
from ha_report.incident.nodes.members_left import name_of
from ha_report.incident.nodes.partitions import seen_only_by_cut_off
from ha_report.incident.nodes.separated_nodes import separated_nodes
from ha_report.incident.nodes.stalls import Stall, blind_observer, stall_of
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures, failures_between, result_lines
from ha_report.incident.phrases import clock
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_SOON = 120 * SECOND
_CLOCKS = 2 * SECOND  # difference between the clocks of nodes, and because of whole seconds


@rule("node-lost", topic=Topic.LOST_NODE, until_node_returns=True, repeats=True)
def node_lost(incident: Incident) -> Iterator[Finding]:
    """Say that a node was lost without a shutdown: it crashed, froze, lost power or its network.

    Its own log ends abruptly, and corosync on the other nodes reports that no leave message came.  If a daemon on the node
    had just died, the loss is part of that finding (daemon-died).
    """
    lonely = list(lonely_nodes(incident))
    yield from (finding for finding, _ in lonely)
    of_lonely = {departure for _, lost in lonely for departure in lost}
    for departure in departures(incident):
        if departure in of_lonely or seen_only_by_cut_off(incident, departure):
            continue
        if causing_death(incident, departure) is not None:
            continue
        if departure.kind in ("lost", "left"):
            yield _lost(incident, departure)
        elif departure.kind == "fenced" and not _had_failure(incident, departure):
            yield _fenced(incident, departure)
    if separated_nodes(incident) is None:
        yield from offline_nodes(incident)


def _lost(incident: Incident, departure: Departure) -> Finding:
    fence = next((each for each in _fencings(incident, departure) if each.begin_us >= departure.time_us - _SOON), None)
    last = _last_line(incident, departure)
    remote = _failed_connections(incident, departure.node)
    end, own = end_of(incident, departure), _own_cause(incident, departure)
    sure = any(event.kind in ("node-left-unclean", "remote-node-lost") for event in departure.proof)
    sure = sure or bool(last or own or _is_silent(departure, end))
    corosync = _without_corosync(incident, departure)
    blind = blind_observer(incident, departure) if last is None or (fence is not None and fence.done) else None
    frozen = stall_of(incident, departure.node, departure.time_us)
    stalls = (stall.event for stall in (blind, frozen) if stall)
    sources = [*stalls, corosync, *departure.proof[:2], departure.reports[0], None if end else last]
    lines = [line for failure in remote for line in result_lines(incident, failure)]
    card = None if frozen else card_fault(incident, departure.node, departure.time_us)
    seen = Phrase("it was frozen {length}", length=frozen.length) if frozen else card.fault if card else None
    fault = own.clause if own else seen
    outages = outages_of(incident, departure)
    steps = _steps(incident, departure, fence, blind, own)
    draft = Finding(
        severity="notice"
        if departure.kind == "left"
        else "warning"
        if fence is not None and not fence.done
        else "error",
        confidence=own.confidence if own else "likely" if not sure else "certain" if fault or blind else OPEN_CAUSE,
        title=blind_title(departure, blind, fence) if blind and not fault else _lost_title(incident, departure, fault),
        cause=own.cause if own else Phrase.joined(blind_cause(departure, blind) if blind else ()),
        resource=departure.node if remote else None,
        node=name_of(departure.node),
        time=utc(departure.time_us),
        evidence=joined(
            lines,
            quotes(incident, [*(own.sources if own else ()), *sources, fence.results[0] if fence else None]),
            card.lines if card else (),
            quotes(incident, [source for outage in outages for source in outage.sources][:1]),
        ),
        remedy=(*steps, *(card.remedy if card else ())),
        verify=(
            Phrase("Check that the node is online again, and that fencing works:"),
            watch(incident),
        ),
        references=(
            'corosync: "Failed to receive the leave message" means that the node disappeared without shutting down',
        ),
        parts=(
            *(Part(Aspect.CAUSE, sentence) for sentence in _signs(incident, departure, None if end or own else last)),
            *(_before_fencing(incident, end, fence) if end and not own and _is_silent(departure, end) else ()),
            *_fate(incident, departure, fence, last),
            *parts_of(outages),
            *(deciding_timeout(incident, departure.node) if blind or frozen else ()),
        ),
        claim=Claim(
            depth=Depth.CAUSE if fault or blind or corosync or departure.kind == "left" else Depth.FAILURE,
            resources=_to_be_moved(incident, departure),
            faulty=own.thing if own else None,
            over_us=rejoined_after_boot(incident, departure.node, departure.time_us),
            includes_quorum=_lost_quorum(incident, departure) is not None,
        ),
    )
    if own:
        return draft
    trouble = troubles.of_lost_node(incident, departure.node, departure.time_us)
    finding = investigated(incident, draft, trouble, Frame(partial(_lost_title, incident, departure), steps))
    if not (frozen or blind) and (suspect := suspect_of_loss(incident, [departure.node], departure.time_us)):
        parts, remedy = (*finding.parts, *suspect.parts), (*suspect.steps, *finding.remedy)
        finding = finding._replace(title=finding.title + suspect.clause, parts=parts, remedy=remedy)
    return finding if sure else finding._replace(confidence="likely")


def _to_be_moved(incident: Incident, departure: Departure) -> tuple[str, ...]:
    """Return the resources that the scheduler is still moving off a lost node: the logs may begin after their start."""
    pending = {base_name(start.resource or "") for start, _ in starts_under_way(incident)}
    plans = (
        between(events_of(incident, "action-planned"), departure.time_us, departure.time_us + _SOON) if pending else ()
    )
    moved = (base_name(plan.resource or "") for plan in plans if f"{departure.node} ->" in (plan.value or ""))
    return tuple(dict.fromkeys(name for name in moved if name in pending))


def _own_cause(incident: Incident, departure: Departure) -> Hypothesis | None:
    """Return why the machine went down, if its last lines or a crash dump show it."""
    if end := end_of(incident, departure):
        return cause_of_end(end)
    panic = panic_of(incident, departure.node, departure.time_us, departure.time_us)
    return cause_of_panic(departure.node, panic) if panic else None


def _is_silent(departure: Departure, end: BootEnd | None) -> bool:
    """Say whether the system log of a node had ended, without a word, before the others lost it."""
    return end is not None and end.how is Ending.ABRUPT and (end.boot.last_us or 0) <= departure.time_us + _CLOCKS


def _before_fencing(incident: Incident, end: BootEnd, fence: Fencing | None) -> Iterator[Part]:
    yield from silent_end(incident, end)
    if fence is not None and fence.done:
        yield Part(Aspect.RULED_OUT, Phrase("The fencing is not the cause: the node had gone silent before it."))


def _steps(
    incident: Incident, departure: Departure, fence: Fencing | None, blind: Stall | None, own: Hypothesis | None
) -> tuple[str, ...]:
    node, observer, end = departure.node, departure.reports[0].writer, end_of(incident, departure)
    is_fenced = fence is not None and fence.done
    first = (
        *(() if end or is_node_up(incident, node) else look_for_node(incident, node, observer, fenced=is_fenced)),
        *(look_at_stall(incident, blind.node, blind.seconds) if blind else ()),
    )
    unknown = (
        look_outside(incident, end)
        if end and _is_silent(departure, end)
        else find_out(incident, node, departure.time_us)
    )
    return *first, *(own.fix if own else unknown), *rejoin(incident, node, departure.time_us)


def _lost_title(incident: Incident, departure: Departure, fault: str | None) -> Phrase:
    """Return the title: which node was lost, when, and why, as far as it is known."""
    words = {"node": departure.node, "time": clock(departure.time_us)}
    if fault is None:
        is_silent = _is_silent(departure, end_of(incident, departure))
        if _without_corosync(incident, departure):
            return Phrase("{node} was lost at {time}: corosync exited while the machine was up", **words)
        if departure.kind == "left":
            return Phrase("{node} left the cluster at {time}", **words)
        if alone := _lost_quorum(incident, departure):
            return Phrase(
                "{writer} lost contact with {node} at {time}, and has no quorum", writer=alone.writer, **words
            )
        if not (departure.proof or departure.back_us or is_silent or _last_line(incident, departure)):
            return Phrase("{node} was lost at {time}", **words)
    fault = fault or Phrase("it crashed, froze, or lost power or its network")
    return Phrase("{node} was lost at {time} without a shutdown: {fault}", fault=fault, **words)


def _without_corosync(incident: Incident, departure: Departure) -> Event | None:
    """Return the line in which the node's own Pacemaker reports, just before the loss, that corosync has ended."""
    near = logged_by(
        incident, departure.node, departure.time_us - _SOON, departure.time_us + _CLOCKS, "connection-lost"
    )
    return next((event for event in near if "cluster layer" in event.text), None)


def _fencings(incident: Incident, departure: Departure) -> list[Fencing]:
    during = fencings_while_away(incident, departure.time_us - _SOON, departure.back_us)
    return [fencing for fencing in during if fencing.node == departure.node]


@per_incident
def _failed_connections(incident: Incident, node: str) -> list[Failure]:
    return [failure for failure in failures(incident) if failure.resource == node and failure.is_remote_connection]


def _lost_quorum(incident: Incident, departure: Departure) -> Event | None:
    """Return the line that the node which reported the loss has no quorum since, if the lost node was not fenced."""
    writers = {event.writer for event in departure.reports}
    near = between(events_of(incident, "quorum"), departure.time_us - _SOON, departure.time_us + _SOON)
    last = next((event for event in reversed(near) if event.writer in writers), None)
    fenced = any(fencing.done for fencing in _fencings(incident, departure))
    return last if last is not None and last.value in ("lost", "non-primary") and not fenced else None


def _had_failure(incident: Incident, departure: Departure) -> bool:
    """Say whether the node was fenced for an operation that failed on it, so that the fencing is part of that finding."""
    before = failures_between(incident, departure.time_us - _SOON, departure.time_us)
    return any(failure.node == departure.node and fenced_for(incident, failure) is not None for failure in before)


def _fenced(incident: Incident, departure: Departure) -> Finding:
    """Return the finding that a node was fenced while it was a member, with the cluster's reason."""
    reason = next(
        (event.reason for event in departure.proof if event.kind == "fencing-scheduled" and event.reason), None
    )
    by_hand = "termination was requested" in (reason or "")
    requested = departure.proof[0].time_us or departure.time_us
    during = fencings_while_away(incident, requested, departure.back_us)
    done = next((fencing for fencing in during if fencing.node == departure.node), None)
    return Finding(
        severity="notice" if by_hand else "error",
        confidence="certain" if reason else "likely",
        title=Phrase("{node} was fenced at {time}", node=departure.node, time=clock(departure.time_us))
        + (
            Phrase(", as an administrator had requested")
            if by_hand
            else Phrase(": {reason}", reason=reason)
            if reason
            else Phrase(" while it was a member of the cluster")
        ),
        cause=Phrase("The request came from stonith_admin: an administrator or a script ran it, or pcs stonith fence.")
        if not reason and any("stonith_admin" in event.text for event in departure.proof)
        else Phrase("The cluster requested it at {time}", time=clock(departure.proof[0].time_us))
        + (Phrase(": {reason}.", reason=reason) if reason else "."),
        parts=(what_followed(incident, end.boot),) if (end := end_of(incident, departure)) else (),
        node=departure.node,
        time=utc(departure.time_us),
        evidence=quotes(incident, [*departure.proof[:2], departure.reports[0], *(done.results[:1] if done else [])]),
        remedy=(
            Phrase("If this was intended, there is nothing to do.")
            if by_hand
            else Phrase("Fix the problem that the cluster reports on {node}.", node=departure.node),
            *rejoin(incident, departure.node, departure.time_us),
        ),
    )


def _last_line(incident: Incident, departure: Departure) -> Event | None:
    """Return the last line of the node's own log before its loss; None if the log continues."""
    events = written_by(incident, departure.node)
    before = between(events, 0, departure.time_us)
    began = written_by(incident, departure.node, ("stack-started",))
    booted = next((event.time_us or 0 for event in between(began, departure.time_us, END_OF_TIME - 1)), END_OF_TIME)
    after = between(events, departure.time_us + _CLOCKS, min(departure.time_us + _SOON, booted) - 1)
    return before[-1] if before and not after else None


def _signs(incident: Incident, departure: Departure, last: Event | None) -> Iterator[str]:
    """Yield what shows how the node left."""
    links = [event for event in departure.proof if event.kind == "link-lost"]
    if links:
        yield Phrase(
            "The last link from {writer} to it went down at {time}.",
            writer=links[-1].writer,
            time=clock(links[-1].time_us),
        )
    if any(event.kind == "node-left-unclean" for event in departure.proof):
        yield Phrase("It did not send the leave message that a node sends when it shuts down.")
    corosync = _without_corosync(incident, departure)
    if corosync is not None:
        yield Phrase(
            "Pacemaker on {node} lost its connection to corosync at {time}.",
            node=departure.node,
            time=clock(corosync.time_us),
        )
    elif last is not None:
        yield Phrase("Its own log ends at {time}.", time=clock(last.time_us))


def _fate(incident: Incident, departure: Departure, fence: Fencing | None, last: Event | None) -> Iterator[Part]:
    """Yield what became of the node and of the cluster."""
    has_quorum, end = _lost_quorum(incident, departure) is None, end_of(incident, departure)
    if not has_quorum and (end or is_node_up(incident, departure.node)):
        yield Part(Aspect.IMPACT, Phrase("Without quorum it starts nothing, and by default stops its resources."))
    elif not has_quorum:
        sentence = Phrase(
            "Without quorum it starts nothing, and by default stops its resources. These files do not show whether"
            " {node} is still running.",
            node=departure.node,
        )
        yield Part(Aspect.IMPACT, sentence)
    elif not (departure.proof or last or fence or end or departure.back_us):
        yield Part(
            Aspect.OPEN, Phrase("These files do not show whether it was shut down, crashed or lost its network.")
        )
    if fence is not None or fencing_is_off(incident) or has_quorum:
        yield from (Part(Aspect.IMPACT, sentence) for sentence in how_it_was_fenced(incident, departure, fence))
    if end:
        yield what_followed(incident, end.boot)
    if departure.back_us is not None:
        yield Part(Aspect.IMPACT, Phrase("It was back at {time}.", time=clock(departure.back_us)))
