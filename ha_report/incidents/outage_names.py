"""Names what is down by its service, for the screen, the list and the postmortem alike."""

from collections.abc import Iterable

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.incidents.client_services import is_supporting, top_of

MAX_SHOWN = 3  # names in a list; a longer one is cut


def outage_name(data: ClusterData, service: str, primitives: Iterable[str]) -> str:
    """Return the name under which readers see the outage of some `primitives` of `service`.

    That is the service's own, unless what bears that name runs on, and another application is down.
    """
    down = sorted(set(primitives))
    if all(is_supporting(data, name) for name in down) or any(_is_member(data, name, service) for name in down):
        return service
    parts = listed(sorted(collapse_groups(data, down)), MAX_SHOWN)  # only a constraint ties them to the others
    return Phrase("{parts} (service {service})", parts=parts, service=service)


def _is_member(data: ClusterData, part: str, name: str) -> bool:
    """Say whether `part` is in the group or clone `name`, by a configuration or by a status."""
    return part in primitives_in(data, name) or top_of(data, part) == name
