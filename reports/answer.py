"""The answer above the headline: what is down and since when, what recovered, and how many nodes are online."""

from collections.abc import Iterator, Sequence
from datetime import datetime, timezone
from typing import NamedTuple

from ha_report.incident.history.listing import Members, NodeOutage
from ha_report.incident.history.service_state import Outage, ServiceState
from ha_report.incident.wording.times import duration_text
from ha_report.times import SECOND, TimeWord, instant
from ha_report.translation import Phrase
from reports.formatting import list_text
from reports.summary_data import AnswerPart

LABELS = {
    "down": Phrase("Down now"),
    "runs twice": Phrase("Running on two nodes at once"),
    "not promoted": Phrase("Not promoted anywhere"),
    "not monitored": Phrase("May be down, not monitored"),
    "unsure": Phrase("May be down"),
}
CERTAIN = ("down", "runs twice", "not promoted")
TOGETHER_US = 60 * SECOND  # services that stopped within this time have one time
FEW_NODES = 3

NOTHING_FAILED = Phrase("nothing failed in this period")
NONE_LISTED = Phrase("no failure is listed, but no log for this period was read")


class Clock(NamedTuple):
    """Prints times for a reader who knows the window of the report."""

    window: tuple[datetime | None, datetime | None]
    zone: timezone

    def text(self, time_us: int) -> str:
        """Return "21:16:49", with the date unless the whole window is of that day."""
        days = {time.astimezone(self.zone).date() for time in (instant(time_us), *self.window) if time}
        return TimeWord(time_us, dated=len(days) > 1)


def answer_of(
    state: ServiceState,
    clock: Clock,
    *,
    has_failures: bool,
    is_healthy: bool = False,
    is_sure: bool = True,
    has_incidents: bool = False,
    has_logs: bool = True,
    has_reminder: bool = False,
) -> tuple[AnswerPart, ...]:
    """Return the parts of the answer, the gravest first.

    The headline of a healthy cluster has the numbers already.  It is not sure that nothing is down where the headline is
    about a service that the cluster considers healthy.
    """
    if is_healthy:
        is_done = not (has_reminder or state.members.standby)
        text = Phrase("Nothing is down, nothing to do") if is_done else nothing_down(state, is_sure=True)
        nothing = AnswerPart("good", text, None)
        interrupted = recovered_parts(state, Phrase("Interrupted"))
        return (nothing, *disabled_parts(state), *interrupted, *source_parts(state, clock))
    return (
        *outage_parts(state.outages, clock),
        *node_parts(state.members.down, clock),
        *weak_parts(state),
        *calm_parts(state, is_sure=is_sure),
        *count_parts(state),
        *recovered_parts(state, Phrase("Was down in one of the incidents") if has_incidents else Phrase("Was down")),
        *(() if has_failures or state.has_trouble else nothing_failed(state, has_logs=has_logs)),
        *source_parts(state, clock),
    )


def outage_parts(outages: Sequence[Outage], clock: Clock) -> Iterator[AnswerPart]:
    """Yield the services in trouble, a part for each kind of trouble."""
    for trouble, label in LABELS.items():
        found = [outage for outage in outages if outage.trouble == trouble]
        if found:
            names = list_text([outage.name for outage in found])
            since = [outage.since_us for outage in found if outage.since_us is not None]
            failed = [outage.failed_us for outage in found if outage.failed_us is not None]
            text = (
                with_time(names, since, clock)
                if since or not failed
                else Phrase("{names}, failed at {time}", names=names, time=clock.text(min(failed)))
            )
            yield AnswerPart("bad" if trouble in CERTAIN else "doubtful", label, text)


def node_parts(nodes: Sequence[NodeOutage], clock: Clock) -> Iterator[AnswerPart]:
    """Yield the nodes that are down, and those that others lost; each of a few has its own time."""
    for label, is_known in ((Phrase("Node down"), True), (Phrase("Node lost"), False)):
        found = [node for node in nodes if node.is_known is is_known]
        times = [node.since_us for node in found if node.since_us is not None]
        seconds = {node.since_us and node.since_us // SECOND for node in found}
        if len(seconds) > 1 and len(found) <= FEW_NODES:
            yield AnswerPart("bad", label, list_text([node_text(node, clock) for node in found]))
        elif found:
            names = list_text([node.name for node in found])
            yield AnswerPart("bad", label, with_time(names, times, clock, together_us=SECOND))


def node_text(node: NodeOutage, clock: Clock) -> str:
    """Return "node01 since 21:45:11"."""
    if node.since_us is None:
        return node.name
    return Phrase("{node} since {time}", node=node.name, time=clock.text(node.since_us))


def weak_parts(state: ServiceState) -> Iterator[AnswerPart]:
    """Yield the services that run, but fail again and again or lack instances."""
    flapping = [
        Phrase("{name} (fails every {length})", name=service.name, length=duration_text(service.every_us // SECOND))
        for service in state.flapping
    ]
    degraded = [
        Phrase("{name} (on {count} of {all} nodes)", name=clone.name, count=str(clone.running), all=str(clone.wanted))
        for clone in state.degraded
    ]
    for label, texts in ((Phrase("Flapping"), flapping), (Phrase("Degraded"), degraded)):
        if texts:
            yield AnswerPart("bad", label, list_text(texts))


def with_time(names: str, times_us: Sequence[int], clock: Clock, together_us: int = TOGETHER_US) -> str:
    """Return names with the time since when they are down, as far as it is known."""
    if not times_us:
        return names
    begin = clock.text(min(times_us))
    if max(times_us) - min(times_us) > together_us:
        return Phrase("{names}, the first since {time}", names=names, time=begin)
    return Phrase("{names}, since {time}", names=names, time=begin)


def calm_parts(state: ServiceState, *, is_sure: bool) -> Iterator[AnswerPart]:
    """Yield that nothing is down, or that the files do not show it."""
    if state.members.is_split:
        sides = Phrase.joined([list_text(side) for side in state.members.sides], " / ")
        yield AnswerPart("bad", Phrase("The nodes cannot see each other"), sides)
    if state.has_trouble:
        return
    if is_state_unknown(state):
        yield AnswerPart("doubtful", Phrase("Current state not known"), None)
    elif state.hidden:
        text = Phrase.counted("{count} resource that the status does not name",
                              "{count} resources that the status does not name", state.hidden)  # fmt: skip
        yield AnswerPart("doubtful", LABELS["down"], text)
    elif state.fence_devices_down:
        yield AnswerPart("doubtful", Phrase("Fence device down"), list_text(state.fence_devices_down))
        yield AnswerPart("good", Phrase("No service is down"), None)
    else:
        yield AnswerPart("good", nothing_down(state, is_sure=is_sure), None)


def is_state_unknown(state: ServiceState) -> bool:
    """Return whether no whole status shows the nodes or the resources."""
    return state.is_cut_off or not (state.has_status and (state.members.total or state.resources))


def nothing_down(state: ServiceState, *, is_sure: bool) -> str:
    """Return that nothing is down; on a node in maintenance mode, nobody would notice."""
    is_watched = not (state.in_maintenance and state.resources_unknown)
    return Phrase("Nothing is down") if is_sure and is_watched else Phrase("Nothing is reported down")


def count_parts(state: ServiceState) -> Iterator[AnswerPart]:
    """Yield how many nodes are online and how many resources run, where the files show any of that."""
    members = state.members
    if members.is_counted and (members.online or members.down):
        yield AnswerPart("plain", None, nodes_text(members, state.in_maintenance))
    if state.resources > state.resources_unknown or state.outages:
        resources = {"count": f"{state.resources_running:,}", "all": f"{state.resources:,}"}
        text = (
            Phrase("{count} of {all} resources known to be running", **resources)
            if state.resources_unknown or any(outage.trouble not in CERTAIN for outage in state.outages)
            else Phrase("{count} of {all} resources running", **resources)
        )
        yield from () if members.is_split else [AnswerPart("plain", None, text)]
    yield from disabled_parts(state)


def disabled_parts(state: ServiceState) -> Iterator[AnswerPart]:
    """Yield the resources that are stopped on purpose."""
    if state.disabled:
        yield AnswerPart("plain", Phrase("Disabled"), list_text(state.disabled))


def nodes_text(members: Members, in_maintenance: Sequence[str]) -> str:
    """Return "2 of 2 nodes online (node01 in standby)"."""
    nodes = {"count": f"{members.online:,}", "all": f"{members.total:,}"}
    if members.is_split:
        text = Phrase("{count} of {all} nodes up", **nodes)
    elif members.online + len(members.down) < members.total:
        text = Phrase("{count} of {all} nodes known to be online", **nodes)
    else:
        text = Phrase("{count} of {all} nodes online", **nodes)
    if standby := [name for name in members.standby if name not in in_maintenance]:
        text = Phrase("{nodes} ({names} in standby)", nodes=text, names=list_text(standby))
    if in_maintenance:
        text = Phrase("{nodes} ({names} in maintenance)", nodes=text, names=list_text(in_maintenance))
    return text


def recovered_parts(state: ServiceState, label: str) -> Iterator[AnswerPart]:
    """Yield the services that were down and run again, and apart from them those that only a request interrupted."""
    for heading, is_requested in ((label, False), (Phrase("Interrupted on request"), True)):
        found = [recovery for recovery in state.recoveries if recovery.is_requested is is_requested]
        if found:
            names = list_text([recovery.name for recovery in found])
            words = {"names": names, "length": duration_text(found[0].longest_us / SECOND)}
            text = (
                Phrase("{names}, for {length}", **words)
                if len(found) == 1
                else Phrase("{names}, for up to {length}", **words)
            )
            yield AnswerPart("plain", heading, text)


def nothing_failed(state: ServiceState, *, has_logs: bool) -> Iterator[AnswerPart]:
    """Yield that the files show no failure, where they show anything."""
    if state.members.online or state.resources > state.resources_unknown:
        yield AnswerPart("plain", None, NOTHING_FAILED if has_logs else NONE_LISTED)


def source_parts(state: ServiceState, clock: Clock) -> Iterator[AnswerPart]:
    """Yield for which time the answer holds, and whether it only follows from logs."""
    if state.time_us is None:
        return
    time = TimeWord(state.time_us, dated=True)  # nobody knows how old a report is when it is read
    if state.has_status:
        yield AnswerPart("source", None, Phrase("as of {time} {zone}", time=time, zone=clock.zone.tzname(None)))
    else:
        yield AnswerPart(
            "source",
            None,
            Phrase(
                "from logs up to {time} {zone}; no crm_mon output was read", time=time, zone=clock.zone.tzname(None)
            ),
        )
