"""Says what became of a lost node, as far as the files show it: whether it was fenced, and where its resources went."""

from __future__ import annotations

from typing import TYPE_CHECKING

from ha_report.incident.configuration_lookups import properties_of
from ha_report.incident.history.downtime import downtime_after_leaving
from ha_report.incident.nodes.fence_devices import fencing_is_off
from ha_report.incident.phrases import clock, listed
from ha_report.times import SECOND
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from collections.abc import Iterator

    from ha_report.incident.incident import Incident
    from ha_report.incident.model import Source
    from ha_report.incident.nodes.fencing import Fencing
    from ha_report.incident.nodes.lost_nodes import Departure


def how_it_was_fenced(incident: Incident, departure: Departure, fence: Fencing | None) -> Iterator[str]:
    """Yield whether the node was fenced; if not, it may only be cut off, and then it still runs its resources."""
    if fence is not None and fence.done:
        yield Phrase("{by} fenced it at {time}.", by=fence.fenced_by or Phrase("The cluster"), time=clock(fence.end_us))
        return
    if fence is not None:
        yield Phrase("Fencing it failed at {time}.", time=clock(fence.end_us))
    elif fencing_is_off(incident):
        yield Phrase(
            "Fencing is off, so nothing confirmed that it was down before its resources were started elsewhere."
        )
    elif departure.kind == "lost" and departure.back_us is None:
        yield (
            Phrase("Fencing is on, but these files do not show that it was fenced.")
            if properties_of(incident)
            else Phrase("These files do not show whether it was fenced.")
        )
    if departure.kind == "lost" and departure.back_us is None:
        yield Phrase("If it is only cut off, it may still be running its resources.")


def moves_from(incident: Incident, departure: Departure) -> tuple[list[str], list[Source]]:
    """Return sentences on the resources that ran on the node, with the lines that prove them."""
    gaps = downtime_after_leaving(incident, departure.node, departure.time_us)
    back = [gap for gap in gaps if gap.end_us is not None]
    never = [gap.resource for gap in gaps if gap.end_us is None]
    sentences: list[str] = []
    if back:
        longest = max((gap.end_us or 0) - gap.begin_us for gap in back) / SECOND
        sentences.append(
            Phrase.counted(
                "{resources} had {longest} s of downtime, then started on another node.",
                "{resources} had up to {longest} s of downtime, then started on another node.",
                len(back),
                resources=listed(gap.resource for gap in back),
                longest=f"{longest:.1f}",
            )
        )
    if never:
        sentences.append(
            Phrase.counted(
                "{resources} was not started elsewhere.",
                "{resources} were not started elsewhere.",
                len(never),
                resources=listed(never),
            )
        )
    return sentences, [gap.ended_by for gap in back if gap.ended_by is not None][:1]
