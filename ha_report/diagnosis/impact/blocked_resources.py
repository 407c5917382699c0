"""Resources that the cluster leaves alone after a failure: a status shows them as blocked.

Source: Pacemaker Explained, on-fail: with "block" the cluster performs no further operations on the resource.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ha_report.incident.configuration_lookups import configurations, serves, states_of
from ha_report.incident.history.last_state import is_left_alone, stopped_everywhere
from ha_report.incident.history.waiting import waiting_for
from ha_report.incident.phrases import listed, some
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident


def blocked_nodes(incident: Incident, name: str) -> list[str]:
    """Return the nodes on which the last status shows a resource as blocked."""
    return list(dict.fromkeys(state.node for state in states_of(incident, name) if state.blocked and state.node))


def until_clean_up(nodes: list[str]) -> Phrase:
    """Return that the cluster leaves a resource alone that is blocked on `nodes`."""
    return Phrase(
        "It is blocked on {nodes}: the cluster takes no further action on it there until a clean-up.",
        nodes=listed(nodes),
    )


def stopped_with_it(names: list[str]) -> Phrase:
    """Return that resources are down because they depend on the one that failed."""
    return Phrase.counted(
        "{resources} depends on it and is also stopped.",
        "{resources} depend on it and are also stopped.",
        len(names),
        resources=some(names),
    )


def held_up(incident: Incident, name: str) -> Iterator[Phrase]:
    """Yield which resources are down because they need a blocked one; without constraints, which may be."""
    waiting = [dependency.dependent for dependency in waiting_for(incident, name)]
    if waiting:
        yield stopped_with_it(waiting)
    elif not any(configuration.constraints for configuration in configurations(incident)):
        down = [
            other
            for other in stopped_everywhere(incident)
            if serves(incident, other) and not is_left_alone(incident, other)
        ]
        if down:
            yield Phrase.counted(
                "{resources} is not running, perhaps because it needs {name}.",
                "{resources} are not running, perhaps because they need {name}.",
                len(down),
                resources=some(down),
                name=name,
            )
