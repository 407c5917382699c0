"""Names what is down by its service, for the screen, the list and the postmortem alike.

An `Outage` is one resource or group in trouble now. Its `trouble` is the kind, such as "down" or "not promoted".
"""

from collections.abc import Iterable, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.config.whole_groups import collapse_groups
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.service_state import Outage
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.incidents.client_services import is_supporting, service_around, service_name, top_of

_OF_ONE_RESOURCE = ("runs twice", "not promoted")  # these troubles are named by the resource, not by the service
_MAX_SHOWN = 3  # a longer list is cut, so it begins with the services that have failed


def outage_name(data: ClusterData, service: str, primitives: Iterable[str]) -> str:
    """Return the name under which readers see the outage of some `primitives` of `service`.

    That is the service's own, unless what bears that name runs on, and another application is down.
    """
    down = sorted(set(primitives))
    if all(is_supporting(data, name) for name in down) or any(_is_member(data, name, service) for name in down):
        return service
    parts = listed(sorted(collapse_groups(data, down)), _MAX_SHOWN)  # only a constraint ties them to the others
    return Phrase("{parts} (service {service})", parts=parts, service=service)


def named_outages(data: ClusterData, outages: Sequence[Outage], trouble: str) -> dict[str, list[Outage]]:
    """Group the `outages` of the kind `trouble` by service name.

    If only a part of a service is affected, that part follows the name.
    """
    alike = [outage for outage in outages if outage.trouble == trouble]
    if trouble in _OF_ONE_RESOURCE:
        return {outage.name: [outage] for outage in alike}
    by_service = grouped(alike, lambda outage: service_name(data, outage.name))
    down = {service_name(data, outage.name) for outage in outages if outage.trouble == "down"}
    names = list(by_service)
    if len(names) > _MAX_SHOWN:
        names.sort(key=lambda name: not _has_failed(data, by_service[name]))
    named: dict[str, list[Outage]] = {}
    for name in names:
        own = by_service[name]
        if trouble != "down" and name in down:  # the service is listed as down, so name only these resources
            for outage in own:
                named[outage.name] = [outage]
        else:
            parts = sorted(outage.name for outage in own)
            named[_with_parts(data, name, parts)] = own
    return named


def _has_failed(data: ClusterData, outages: Sequence[Outage]) -> bool:
    for outage in outages:
        for name in (outage.name, *primitives_in(data, outage.name)):
            if failures_of_resource(data, name):
                return True
    return False


def _with_parts(data: ClusterData, name: str, parts: list[str]) -> str:
    """Return the service's `name`, with the affected `parts` added unless the whole service is affected."""
    service = service_around(data, parts[0])
    affected = set(parts)
    for part in parts:
        affected.update(primitives_in(data, part))
    # The outage of a whole group has either the group's name, or the names of all its members.
    is_whole = service is None or name in parts or affected.issuperset(service.resources)
    if is_whole:
        return name
    primitives = [*(primitives_in(data, part) or [part]) for part in parts]
    own_name = outage_name(data, name, primitives)
    if own_name != name:  # it has the parts already
        return own_name
    return Phrase("{service} (only {parts})", service=name, parts=listed(parts, _MAX_SHOWN))


def _is_member(data: ClusterData, part: str, name: str) -> bool:
    """Say whether `part` is in the group or clone `name`, by a configuration or by a status."""
    return part in primitives_in(data, name) or top_of(data, part) == name
