"""Names the services that are in trouble when the files end, with the parts that are affected.

An `Outage` is one resource or group in trouble now. Its `trouble` is the kind, such as "down" or "not promoted".
"""

from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.service_state import Outage
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.incidents.client_services import service_around, service_name
from ha_report.incidents.outage_names import MAX_SHOWN, outage_name
from ha_report.incidents.present_state import present_state

_OF_ONE_RESOURCE = ("runs twice", "not promoted")  # these troubles are named by the resource, not by the service


def named_outages(data: ClusterData, outages: Sequence[Outage], trouble: str) -> dict[str, list[Outage]]:
    """Group the `outages` of the kind `trouble` by service name.

    If only a part of a service is affected, that part follows the name.
    """
    alike = [outage for outage in outages if outage.trouble == trouble]
    if trouble in _OF_ONE_RESOURCE:
        return {outage.name: [outage] for outage in alike}
    by_service = grouped(alike, lambda outage: service_name(data, outage.name))
    down = {service_name(data, outage.name) for outage in outages if outage.trouble == "down"}
    unpromoted = {service_name(data, outage.name) for outage in outages if outage.trouble == "not promoted"}
    names = list(by_service)
    if len(names) > MAX_SHOWN:  # the list is cut, so it begins with the services that have failed
        names.sort(key=lambda name: not _has_failed(data, by_service[name]))
    named: dict[str, list[Outage]] = {}
    for name in names:
        own = by_service[name]
        if trouble != "down" and name in down:  # the service is listed as down, so name only these resources
            for outage in own:
                named[outage.name] = [outage]
        else:
            parts = sorted(outage.name for outage in own)
            named[_with_parts(data, name, parts, is_unpromoted=name in unpromoted)] = own
    return named


def _has_failed(data: ClusterData, outages: Sequence[Outage]) -> bool:
    for outage in outages:
        for name in (outage.name, *primitives_in(data, outage.name)):
            if failures_of_resource(data, name):
                return True
    return False


def _with_parts(data: ClusterData, name: str, parts: list[str], *, is_unpromoted: bool) -> str:
    """Return the service's `name`, with the affected `parts` added unless the whole service is affected."""
    service = service_around(data, parts[0])
    affected = set(parts)
    for part in parts:
        affected.update(primitives_in(data, part))
    if service is None:
        return name
    # The outage of a whole group has either the group's name, or the names of all its members.
    if name in parts or affected.issuperset(service.resources):
        return name
    primitives = [*(primitives_in(data, part) or [part]) for part in parts]
    own_name = outage_name(data, name, primitives)
    words = {"service": name, "parts": listed(parts, MAX_SHOWN)}
    if own_name != name:  # it has the parts already, but implies that the rest of the service works
        return Phrase("{service} (at least {parts})", **words) if is_unpromoted else own_name
    others = (resource for resource in service.resources if resource not in affected)
    if all(present_state(data).location(resource).running for resource in others):
        return Phrase("{service} (only {parts})", **words)
    return Phrase("{service} (at least {parts})", **words)
