"""Sentences for facts about nodes, fencing and the cluster: for their start, their end and their present state."""

from ha_report.cluster.model.state_causes import Onset
from ha_report.common.phrases import duration_text, listed
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.of_stalls import stall_seconds
from ha_report.facts.specifics import (
    BrokenLink,
    ChangeSummary,
    DaemonDeath,
    DaemonEnding,
    DeviceAnswer,
    FencingRequester,
    FencingSurvival,
    FoundApart,
    MachineShutdown,
    ModeCause,
    NamedJob,
    NodeExit,
    PingLoss,
    Ticket,
)
from ha_report.wording.resource_sentences import with_count_and_time
from ha_report.wording.slots import Slots, Wording


def _describe_departure(slots: Slots) -> Phrase:
    (onset, shutdown, _), words = slots.fact.specifics_as(NodeExit), slots.words
    if onset is Onset.REQUEST and shutdown is MachineShutdown.REBOOT:
        return Phrase.counted(
            "{node} was rebooted cleanly {when|}", "{node} were rebooted cleanly {when|}", len(slots.nodes), **words
        )
    if onset is Onset.LOST and slots.fact.others:
        return Phrase("{others} lost contact with {node} {when|}", others=listed(slots.fact.others), **words)
    return {
        Onset.REQUEST: Phrase("{node} left the cluster cleanly {when|}", **words),
        Onset.FENCED: Phrase("Fencing took {node} down {when|}", **words),
        Onset.CUT_OFF: Phrase.counted(
            "{node} was cut off from the others {when|}",
            "{node} were cut off from the others {when|}",
            len(slots.nodes),
            **words,
        ),
        Onset.PANIC: Phrase("The kernel of {node} panicked {when|}", **words),
        Onset.WATCHDOG: Phrase("The sbd watchdog reset {node} {when|}", **words),
        Onset.ABRUPT: Phrase("{node} went silent {when|}", **words),
        Onset.LOST: Phrase.counted("{node} was lost {when|}", "{node} were lost {when|}", len(slots.nodes), **words),
        Onset.LEFT: Phrase("{node} left the cluster {when|}", **words),
        Onset.UNKNOWN: Phrase.counted(
            "{node} was out of the cluster {when|}", "{node} were out of the cluster {when|}", len(slots.nodes), **words
        ),
    }[onset]


def _describe_rejoin(slots: Slots) -> Phrase | None:
    if not (slots.fact.end and slots.fact.end.latest_us):
        return None
    is_alone = slots.fact.specifics_as(NodeExit).is_back_alone
    if is_alone is None:
        return Phrase("{node} came back {when|}", **slots.words)
    if is_alone:
        return Phrase("{node} came back alone {when|}", **slots.words)
    return Phrase("{node} rejoined the cluster {when|}", **slots.words)


def _describe_ongoing_absence(slots: Slots) -> Phrase:
    if slots.since:
        return Phrase.counted(
            "{node} has been out of the cluster {since}",
            "{node} have been out of the cluster {since}",
            len(slots.nodes),
            **slots.words,
        )
    return Phrase.counted(
        "{node} is out of the cluster", "{node} are out of the cluster", len(slots.nodes), **slots.words
    )


def _describe_standby(slots: Slots) -> Phrase:
    if slots.fact.mode_cause is ModeCause.ON_FAIL:
        return Phrase("on-fail=standby put {node} in standby {when|}", **slots.words)
    return Phrase.counted(
        "{node} was put in standby {when|}", "{node} were put in standby {when|}", len(slots.nodes), **slots.words
    )


def _describe_ongoing_standby(slots: Slots) -> Phrase:
    if slots.fact.mode_cause is ModeCause.ON_FAIL:
        return Phrase("on-fail=standby keeps {node} in standby until the failure is cleared", **slots.words)
    if slots.fact.is_requested:
        return Phrase("A command asked for the standby of {node}", **slots.words)
    if slots.since:
        return Phrase.counted(
            "{node} has been in standby {since}", "{node} have been in standby {since}", len(slots.nodes), **slots.words
        )
    if len(slots.nodes) == 1:  # others use this text without a plural, and a catalogue cannot have it both ways
        return Phrase("{node} is in standby", **slots.words)
    return Phrase("{node} are in standby", **slots.words)


def _describe_ongoing_maintenance(slots: Slots) -> Phrase:
    if slots.since:
        return Phrase("{node|The cluster} has been in maintenance mode {since}", **slots.words)
    return Phrase("{node|The cluster} is in maintenance mode", **slots.words)


def _link_name(slots: Slots) -> Phrase:
    peers, link = slots.fact.others, slots.fact.specifics_as(BrokenLink).number
    if peers:
        return Phrase("Link {link} between {node|this node} and {peer}", link=link, peer=peers[0], **slots.words)
    return Phrase("Ring {link} of {node|this node}", link=link, **slots.words)


def _format_sides(slots: Slots) -> str:
    return Phrase.joined([listed(side) for side in slots.fact.sides], " / ")


def _describe_split(slots: Slots) -> Phrase:
    sides = slots.fact.sides
    if isinstance(slots.fact.specifics, FoundApart):
        return Phrase("The nodes were apart {when|} ({sides})", sides=_format_sides(slots), **slots.words)
    if all(len(side) == 1 for side in sides):
        return Phrase("{nodes} lost contact {when|}", nodes=listed(side[0] for side in sides), **slots.words)
    return Phrase("The cluster split {when|} ({sides})", sides=_format_sides(slots), **slots.words)


def _describe_quorum_loss(slots: Slots) -> Phrase:
    if slots.fact.begin.earliest_us is None and slots.fact.begin.latest_us:  # only a status shows it
        return Phrase("{nodes|The cluster} had no quorum {when|}", nodes=listed(slots.fact.others), **slots.words)
    return Phrase("{nodes|The cluster} lost quorum {when|}", nodes=listed(slots.fact.others), **slots.words)


def _describe_ongoing_quorum_loss(slots: Slots) -> Phrase:
    nodes = slots.fact.others
    return Phrase.counted(
        "{nodes|The cluster} has no quorum", "{nodes} have no quorum", len(nodes) or 1, nodes=listed(nodes)
    )


def _describe_fence_request(slots: Slots) -> Phrase:
    client = slots.fact.specifics_as(FencingRequester).client
    return Phrase("{client|The cluster} asked for {node} to be fenced {when|}", client=client, **slots.words)


def _describe_device_attempt(slots: Slots) -> Phrase:
    answer = slots.fact.specifics_as(DeviceAnswer)
    words = slots.words | {"device": answer.device}
    if answer.has_succeeded:
        return Phrase("The device {device} fenced {node} {when|}", **words)
    return with_count_and_time(Phrase("The device {device} failed to fence {node}", **words), slots)


def _describe_fencing(slots: Slots) -> Phrase:
    if slots.fact.others:
        return Phrase("{node} was fenced by {by} {when|}", by=listed(slots.fact.others), **slots.words)
    return Phrase("{node} was fenced {when|}", **slots.words)


def _describe_failed_fencing(slots: Slots) -> Phrase:
    return with_count_and_time(Phrase("The fencing of {node} failed", **slots.words), slots._replace(last=""))


def stall_duration_phrase(stall: Fact) -> Phrase:
    """Return how long a stall lasted, as in "for about 14 s".  The reported pause includes the wait of a timer."""
    return Phrase("for about {length}", length=duration_text(stall_seconds(stall)))


def _describe_stall(slots: Slots) -> Phrase:
    return Phrase(
        "{node|The host} was frozen {duration} {when|}", duration=stall_duration_phrase(slots.fact), **slots.words
    )


def _describe_daemon_death(slots: Slots) -> Phrase:
    death = slots.fact.specifics_as(DaemonDeath)
    words = slots.words | {"daemon": death.daemon}
    if death.ending is DaemonEnding.STOPPED:
        return Phrase("corosync on {node|this node} was stopped {when|} while Pacemaker was running", **words)
    if death.ending is DaemonEnding.SIGNAL:
        return Phrase("{daemon|A daemon} on {node|a node} died with signal {reason} {when|}", **words)
    return with_count_and_time(Phrase("{daemon|A daemon} on {node|a node} died", **words), slots)


def _describe_ping_loss(slots: Slots) -> Phrase:
    ping = slots.fact.specifics
    if isinstance(ping, PingLoss) and ping.host:
        return Phrase("{node} lost its ping node {host} {when|}", host=ping.host, **slots.words)
    return Phrase("{node} lost its connection to the ping target {when|}", **slots.words)


def _describe_ongoing_ping_loss(slots: Slots) -> Phrase:
    return Phrase.counted(
        "{node} cannot reach its ping target",
        "{node} cannot reach their ping target",
        len(slots.nodes) or 1,
        **slots.words,
    )


def _describe_fencing_notification(slots: Slots) -> Phrase:
    if slots.fact.specifics is FencingSurvival.AFTER_BOOT:
        return Phrase(
            "{node} was back before its fencing was confirmed, and stopped its cluster services {when|}", **slots.words
        )
    if slots.fact.specifics is FencingSurvival.KEPT_RUNNING:
        return Phrase(
            "{node} was fenced but not powered off: it kept running, and stopped its cluster services {when|}",
            **slots.words,
        )
    return Phrase(
        "{node|A node} was running when it was notified that it had been fenced, and stopped its cluster services {when|}",
        **slots.words,
    )


def _describe_grant(slots: Slots) -> Phrase:
    return Phrase("The ticket {ticket} was granted {when|}", ticket=slots.fact.specifics_as(Ticket).name, **slots.words)


def _describe_ongoing_grant(slots: Slots) -> Phrase:
    return Phrase("The ticket {ticket} is granted", ticket=slots.fact.specifics_as(Ticket).name)


def _describe_change(slots: Slots) -> Phrase:
    return Phrase("{what} {when|}", what=slots.fact.specifics_as(ChangeSummary).sentence, when=slots.when)


def _describe_job(slots: Slots) -> Phrase:
    job = slots.fact.specifics_as(NamedJob).name
    return Phrase("The scheduled job {job} ran on {node} {when|}", job=job, **slots.words)


START_WORDINGS: dict[FactKind, Wording] = {
    FactKind.MEMBER: lambda slots: Phrase("{node} was a member {when|}", **slots.words),
    FactKind.ABSENT: _describe_departure,
    FactKind.STANDBY: _describe_standby,
    FactKind.MAINTENANCE: lambda slots: Phrase("{node|The cluster} was put in maintenance mode {when|}", **slots.words),
    FactKind.BOOTED: lambda slots: Phrase("{node} booted {when|}", **slots.words),
    FactKind.DC: lambda slots: Phrase("{node} became the DC {when|}", **slots.words),
    FactKind.LINK_DOWN: lambda slots: Phrase("{link} went down {when|}", link=_link_name(slots), **slots.words),
    FactKind.STALLED: _describe_stall,
    FactKind.HUNG: lambda slots: Phrase("{node} hung {when|}", **slots.words),
    FactKind.DAEMON_DIED: _describe_daemon_death,
    FactKind.PING_LOST: _describe_ping_loss,
    FactKind.FENCING_NOTIFIED: _describe_fencing_notification,
    FactKind.SPLIT: _describe_split,
    FactKind.NO_QUORUM: _describe_quorum_loss,
    FactKind.FENCING_REQUESTED: _describe_fence_request,
    FactKind.DEVICE_TRIED: _describe_device_attempt,
    FactKind.FENCED: _describe_fencing,
    FactKind.FENCING_FAILED: _describe_failed_fencing,
    FactKind.FENCING_CONFIRMED: lambda slots: Phrase(
        "Someone confirmed by hand {when|} that {node} is off", **slots.words
    ),
    FactKind.TICKET: _describe_grant,
    FactKind.CHANGED: _describe_change,
    FactKind.JOB: _describe_job,
}
END_WORDINGS: dict[FactKind, Wording] = {
    FactKind.PING_LOST: lambda slots: Phrase("{node} reached its ping target again {when|}", **slots.words),
    FactKind.ABSENT: _describe_rejoin,
    FactKind.STANDBY: lambda slots: Phrase("{node} left standby {when|}", **slots.words),
    FactKind.MAINTENANCE: lambda slots: Phrase("{node|The cluster} left maintenance mode {when|}", **slots.words),
    FactKind.LINK_DOWN: lambda slots: Phrase("{link} came up again {when|}", link=_link_name(slots), **slots.words),
    FactKind.NO_QUORUM: lambda slots: Phrase(
        "{nodes} regained quorum {when|}", nodes=listed(slots.fact.others), **slots.words
    ),
    FactKind.SPLIT: lambda slots: Phrase("The nodes regained contact {when|}", **slots.words),
}
STATE_WORDINGS: dict[FactKind, Wording] = {
    FactKind.MEMBER: lambda slots: Phrase("{node} is a member", **slots.words),
    FactKind.ABSENT: _describe_ongoing_absence,
    FactKind.STANDBY: _describe_ongoing_standby,
    FactKind.MAINTENANCE: _describe_ongoing_maintenance,
    FactKind.DC: lambda slots: Phrase("{node} is the DC", **slots.words),
    FactKind.LINK_DOWN: lambda slots: Phrase("{link} is down", link=_link_name(slots)),
    FactKind.SPLIT: lambda slots: Phrase("The nodes cannot see each other ({sides})", sides=_format_sides(slots)),
    FactKind.NO_QUORUM: _describe_ongoing_quorum_loss,
    FactKind.PING_LOST: _describe_ongoing_ping_loss,
    FactKind.FENCING_FAILED: lambda slots: Phrase("The fencing of {node} has not succeeded", **slots.words),
    FactKind.TICKET: _describe_ongoing_grant,
}
