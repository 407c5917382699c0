"""Finds nodes that lost all others at once and the quorum with them: most likely the node itself was cut off."""

from collections import defaultdict
from typing import NamedTuple

from ha_report.diagnosis.advice import LINKS, QUORUM, networking
from ha_report.files.safe_regex import when_used
from ha_report.incident.event_lookups import logged_by, quotes
from ha_report.incident.finding import Aspect, Claim, Finding, Part
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.incident.nodes.lost_nodes import Departure, departures
from ha_report.incident.nodes.members_left import name_of
from ha_report.incident.phrases import clock, listed
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_SOON = 20 * SECOND
_MEMBERS = when_used(r"\bmembers=(\d+)|Members\[(\d+)\]")
_LINK = 60 * SECOND  # between the fault of an interface and the loss of the others: the token and consensus timeouts


class Lonely(NamedTuple):
    """A node that lost several others at once."""

    node: str
    lost: tuple[Departure, ...]
    quorum: Event  # its report that it has no quorum


def lonely_nodes(incident: Incident) -> list[Lonely]:
    """Return the nodes that lost two or more others in one moment, and the quorum; no other node reports these losses."""
    groups: dict[tuple[str | None, int], list[Departure]] = defaultdict(list)
    for departure in departures(incident):
        writers = {event.writer for event in departure.reports}
        if departure.kind in ("lost", "left") and len(writers) == 1:
            groups[next(iter(writers)), departure.time_us // SECOND].append(departure)
    return [
        Lonely(node, tuple(lost), quorum)
        for (node, _), lost in groups.items()
        if node is not None and len(lost) > 1 and (quorum := _without_quorum(incident, node, lost[0].time_us))
    ]


def _without_quorum(incident: Incident, node: str, time_us: int) -> Event | None:
    last = logged_by(incident, node, time_us - _SOON, time_us + _SOON, "quorum")[-1:]
    return next((event for event in last if event.value in ("lost", "non-primary")), None)


def _is_alone(incident: Incident, lonely: Lonely) -> bool:
    """Say whether no other member is left with the node, as far as the number of members is known."""
    at = lonely.lost[0].time_us
    near = logged_by(incident, lonely.node, at - _SOON, at + _SOON, "quorum", "membership")
    counts = [found[1] or found[2] for event in near if (found := _MEMBERS.search(event.text))]
    return not counts or counts[-1] == "1"


def cut_off(incident: Incident, lonely: Lonely) -> Finding:
    """Return the finding that a node lost all others: a fault of its own network explains that better than many crashes."""
    first = lonely.lost[0]
    near = logged_by(incident, lonely.node, first.time_us - _LINK, first.time_us + SECOND, "nic-link")
    faults = [event for event in near if event.value not in ("up", "Up", "Gained", "gained")]
    why = (
        Phrase("its network interface {name} failed", name=faults[0].reason)
        if faults
        else Phrase("most likely it is the one that was cut off")
        if _is_alone(incident, lonely)
        else Phrase("the network between the parts of the cluster failed, or these nodes went down together")
    )
    impact = Phrase(
        "Without quorum {node} starts nothing, and by default stops its resources. The other nodes may be healthy and"
        " see each other.",
        node=lonely.node,
    )
    return Finding(
        confidence="certain" if faults else "likely",
        title=Phrase(
            "{node} lost contact with {others} at {time}, and has no quorum: {why}",
            node=lonely.node,
            others=listed(departure.node for departure in lonely.lost),
            time=clock(first.time_us),
            why=why,
        ),
        cause=Phrase("It lost them all at the same moment."),
        parts=(Part(Aspect.IMPACT, impact),),
        node=name_of(lonely.node),
        claim=Claim(includes_quorum=True),
        time=utc(first.time_us),
        evidence=quotes(
            incident,
            [*faults[:1], *first.proof[:2], *(departure.reports[0] for departure in lonely.lost[:2]), lonely.quorum],
        ),
        remedy=(
            Phrase("Check the network on {node}: interface, driver, cable, switch port:", node=lonely.node),
            networking.INTERFACES.on(lonely.node),
            LINKS.on(lonely.node),
        ),
        verify=(Phrase("All nodes must be listed as members:"), QUORUM),
    )
