"""Finds nodes that lost all others at once and the quorum with them: most likely the node itself was cut off."""

from collections import defaultdict
from collections.abc import Iterator

from ha_report.diagnosis.advice import LINKS, QUORUM, networking
from ha_report.files.safe_regex import when_used
from ha_report.incident.event_lookups import logged_by, quotes
from ha_report.incident.finding import Aspect, Claim, Finding, Part
from ha_report.incident.incident import Incident
from ha_report.incident.model import Event
from ha_report.incident.nodes.lost_nodes import Departure, departures
from ha_report.incident.nodes.members_left import name_of
from ha_report.incident.nodes.partitions import seen_only_by_cut_off
from ha_report.incident.phrases import clock, listed
from ha_report.times import SECOND, utc
from ha_report.translation import Phrase

_SOON = 20 * SECOND
_MEMBERS = when_used(r"\bmembers=(\d+)|Members\[(\d+)\]")
_LINK = 60 * SECOND  # between the fault of an interface and the loss of the others: the token and consensus timeouts


def lonely_nodes(incident: Incident) -> Iterator[tuple[Finding, list[Departure]]]:
    """Yield the nodes that lost the quorum and several others in one moment, with these losses, which no other reports."""
    groups: dict[tuple[str | None, int], list[Departure]] = defaultdict(list)
    for departure in departures(incident):
        writers = {event.writer for event in departure.reports}
        if departure.kind in ("lost", "left") and len(writers) == 1:
            groups[next(iter(writers)), departure.time_us // SECOND].append(departure)
    for (node, _), lost in groups.items():
        if node is None or len(lost) == 1 or seen_only_by_cut_off(incident, lost[0]):
            continue
        for quorum in logged_by(incident, node, lost[0].time_us - _SOON, lost[0].time_us + _SOON, "quorum")[-1:]:
            if quorum.value in ("lost", "non-primary"):
                yield _cut_off(incident, node, lost, quorum), lost


def _is_alone(incident: Incident, node: str, at: int) -> bool:
    """Say whether no other member is left with the node, as far as the number of members is known."""
    near = logged_by(incident, node, at - _SOON, at + _SOON, "quorum", "membership")
    counts = [found[1] or found[2] for event in near if (found := _MEMBERS.search(event.text))]
    return not counts or counts[-1] == "1"


def _cut_off(incident: Incident, node: str, lost: list[Departure], quorum: Event) -> Finding:
    """Return the finding that a node lost all others: a fault of its own network explains that better than many crashes."""
    first = lost[0]
    near = logged_by(incident, node, first.time_us - _LINK, first.time_us + SECOND, "nic-link")
    faults = [event for event in near if event.value not in ("up", "Up", "Gained", "gained")]
    why = (
        Phrase("its network interface {name} failed", name=faults[0].reason)
        if faults
        else Phrase("most likely it is the one that was cut off")
        if _is_alone(incident, node, first.time_us)
        else Phrase("the network between the parts of the cluster failed, or these nodes went down together")
    )
    impact = Phrase(
        "Without quorum {node} starts nothing, and by default stops its resources. The other nodes may be healthy and"
        " see each other.",
        node=node,
    )
    return Finding(
        confidence="certain" if faults else "likely",
        title=Phrase(
            "{node} lost contact with {others} at {time}, and has no quorum: {why}",
            node=node,
            others=listed(departure.node for departure in lost),
            time=clock(first.time_us),
            why=why,
        ),
        cause=Phrase("It lost them all at the same moment."),
        parts=(Part(Aspect.IMPACT, impact),),
        node=name_of(node),
        claim=Claim(includes_quorum=True),
        time=utc(first.time_us),
        evidence=quotes(
            incident,
            [*faults[:1], *first.proof[:2], *(departure.reports[0] for departure in lost[:2]), quorum],
        ),
        remedy=(
            Phrase("Check the network on {node}: interface, driver, cable, switch port:", node=node),
            networking.INTERFACES.on(node),
            LINKS.on(node),
        ),
        verify=(Phrase("All nodes must be listed as members:"), QUORUM),
    )
